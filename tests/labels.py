"""Finds the command behind each label, and writes `bot/locales/labels.tsv`. `make texts` runs it."""

import ast
from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from importlib import import_module
from operator import attrgetter
from pathlib import Path
from urllib.parse import urlencode

from jinja2 import Environment, nodes

from adapters.text.catalogues import list_shipped_languages, load_localizers
from bot.args import Args
from bot.commands.command import Takes
from bot.commands.parsing import NameMatcher, assign_words
from bot.commands.registry import Registry
from bot.home.cards.offers import OFFERS
from bot.service.all_commands import all_commands

ROOT = Path(__file__).parent.parent
TABLE = ROOT / "bot" / "locales" / "labels.tsv"
UNKNOWN = "987"
"""Stands for an argument that depends on the message, such as the number of a vote."""
_NO_ACT = "Continue"
"""The label of many forms that only lead to their next step."""
_LAST = 2
"""The rank of a button that ends with a keyword, which a row cannot hold: `meeting 1 date`."""

Found = tuple[str, str, Sequence[str]]
"""A label, a command and its arguments."""


def write_table() -> str:
    """One line for each label and command, with the values that its button always has.

    An offer is made for typed words, so that of a listed command replaces other buttons with its label.
    """
    registry = all_commands(map(load_localizers(), list_shipped_languages()))
    names = dict.fromkeys(Takes, NameMatcher([UNKNOWN]))
    buttons = [*_list_buttons(), *_list_page_buttons(), *_list_forms(registry)]
    rows: dict[str, dict[int, dict[str, str]]] = defaultdict(lambda: defaultdict(dict))
    for rank, found in enumerate((_list_offers(registry), buttons)):
        for label, name, args in found:
            command, meant = registry.resolve(name, Args.from_button(*args))
            if command and not (name == "web" and UNKNOWN in args):
                values = (
                    {} if command.casts_ballot else assign_words(command, meant, registry.keywords, names)[0]
                )
                place = max(rank, command.hidden) if all(values.values()) else _LAST
                rows[label][place].setdefault(command.name, _write_values(values))
    best = ((label, *row) for label, ranked in rows.items() for row in ranked[min(ranked)].items())
    return "".join("\t".join(row).rstrip() + "\n" for row in sorted(best))


def _write_values(values: Mapping[str, str]) -> str:
    """An empty value is a thing that the reader must choose. No row says “yes” to a question in advance."""
    given = {name: words for name, words in values.items() if words and name != "yes"}
    known = {name: words.replace(UNKNOWN, "").strip() for name, words in given.items()}
    return urlencode(known) if any(known.values()) or "person" in known else ""


def _list_offers(registry: Registry) -> Iterator[Found]:
    for command in registry.commands.values():
        yield from ((label, command.name, ()) for label in command.labels)
    for offer in (offer for offers in OFFERS.values() for offer in offers):
        yield offer.label, offer.command, [UNKNOWN if "{" in word else word for word in offer.args.split()]


def _list_forms(registry: Registry) -> Iterator[Found]:
    for command in registry.commands.values():
        title = command.title or (command.summary if command.submit and command.hidden else "")
        yield from (
            (label, command.name, ()) for label in (title, command.submit) if label not in ("", _NO_ACT)
        )


def _list_buttons() -> Iterator[Found]:
    for path in sorted((ROOT / "bot").rglob("*.py")):
        module = ".".join(path.relative_to(ROOT).with_suffix("").parts)
        for definition in ast.parse(path.read_text("utf-8")).body:
            for node in ast.walk(definition):
                match node:
                    case (
                        ast.Call(func=ast.Attribute(attr="button" | "offer"), args=[label, command, *args])
                        | ast.Call(
                            func=ast.Name(id="Button"), args=[label, command, ast.Tuple(elts=args), *_]
                        )
                        | ast.Call(func=ast.Name(id="Button"), args=[label, command, *args])
                    ):
                        for text in _find_texts(label, definition):
                            yield text, _evaluate(command, module), [_evaluate(arg, module) for arg in args]


def _find_texts(label: ast.expr, definition: ast.stmt) -> Iterator[str]:
    """The English texts that an expression may have."""
    match label:
        case ast.Constant(value=str(text)) if text:
            yield text
        case ast.Call(
            func=ast.Attribute(attr="words") | ast.Name(id="gettext_noop" | "phrase"), args=[text, *_]
        ):
            yield from _find_texts(text, definition)
        case ast.IfExp(body=body, orelse=orelse):
            yield from (*_find_texts(body, definition), *_find_texts(orelse, definition))
        case ast.Name(id=name):
            for node in ast.walk(definition):
                if isinstance(node, ast.Assign) and ast.unparse(node.targets[0]) == name:
                    yield from _find_texts(node.value, ast.Pass())


def _evaluate(argument: ast.expr, module: str) -> str:
    """The value of a literal or a constant, such as `Role.LEAD.value`."""
    match argument:
        case ast.Constant(value=str(text)):
            return text
        case ast.Name() | ast.Attribute() if (path := ast.unparse(argument)).lstrip("_")[0].isupper():
            return str(attrgetter(path)(import_module(module)))
        case _:
            return UNKNOWN


def _list_page_buttons() -> Iterator[Found]:
    for path in sorted((ROOT / "adapters").rglob("*.html")):
        for call in Environment(autoescape=True).parse(path.read_text("utf-8")).find_all(nodes.Call):
            match call:
                case nodes.Call(
                    node=nodes.Getattr(attr="button"),
                    args=[nodes.Call(args=[nodes.Const(value=label)]), nodes.Const(value=command), *rest],
                ):
                    yield label, command, [a.value if isinstance(a, nodes.Const) else UNKNOWN for a in rest]
