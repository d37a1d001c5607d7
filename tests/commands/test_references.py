"""Each command and parameter that the source names by a string is declared."""

import ast
from collections.abc import Iterator
from functools import cache
from typing import NamedTuple

import pytest

from adapters.text.catalogues import load_localizers
from bot.args import Args
from bot.commands.command import Takes
from bot.commands.parsing import NameMatcher, assign_words
from bot.commands.registry import Registry
from bot.home.cards.offers import OFFERS
from bot.requests import PROPOSE_LINE_COMMAND, TYPED_LINE_COMMAND
from bot.service.all_commands import all_commands
from bot.views import OPEN_URL_COMMAND
from tests.call_graph import parse_module
from tests.labels import ROOT, UNKNOWN, _evaluate, _list_page_buttons

pytestmark = pytest.mark.slow

NOT_DECLARED = {UNKNOWN, OPEN_URL_COMMAND, PROPOSE_LINE_COMMAND, TYPED_LINE_COMMAND}
ASK_FOR_SUBJECT = {"change-session", "vacate"}
"""Hidden commands that have a button without a subject, so that their form asks for it."""
NAMES = dict.fromkeys(Takes, NameMatcher([UNKNOWN]))


class Reference(NamedTuple):
    place: str
    command: str
    args: list[str] | None = None
    """None if the source does not show how many there are."""
    opens_form: bool = False


@cache
def registry() -> Registry:
    return all_commands([load_localizers()("en")])


@cache
def list_calls() -> list[tuple[str, ast.Call]]:
    paths = sorted((*ROOT.glob("bot/**/*.py"), *ROOT.glob("adapters/**/*.py")))
    trees = {".".join(path.relative_to(ROOT).with_suffix("").parts): parse_module(path) for path in paths}
    return [(module, n) for module, tree in trees.items() for n in ast.walk(tree) if isinstance(n, ast.Call)]


def list_references() -> Iterator[Reference]:
    for module, call in list_calls():
        match call:
            case (
                ast.Call(func=ast.Attribute(attr="button" | "offer"), args=[_, command, *args])
                | ast.Call(func=ast.Name(id="Button"), args=[_, command, ast.Tuple(elts=args), *_])
            ) if not any(isinstance(arg, ast.Starred) for arg in args):
                words = [_evaluate(arg, module) for arg in args]
            case (
                ast.Call(func=ast.Attribute(attr="button" | "offer"), args=[_, command, *_])
                | ast.Call(func=ast.Name(id="Button" | "Offer" | "open_other_form"), args=[_, command, *_])
                | ast.Call(func=ast.Name(id="Intent" | "Route" | "command_hint"), args=[command, *_])
            ):
                words = None
            case _:
                continue
        if ast.unparse(call.func) == "Route" and module.startswith("adapters"):  # a route of the web server
            continue
        opens_form = any(keyword.arg == "form" for keyword in call.keywords)
        yield Reference(f"{module}:{call.lineno}", _evaluate(command, module), words, opens_form)
    for label, name, page_words in _list_page_buttons():
        yield Reference(f"the page button “{label}”", name, list(page_words), opens_form=True)
    for offer in (offer for offers in OFFERS.values() for offer in offers):
        words = [UNKNOWN if "{" in word else word for word in offer.args.split()]
        yield Reference(f"the offer “{offer.label}”", offer.command, words, opens_form=True)


def find_mistake(reference: Reference) -> str:
    command, args = registry().resolve(reference.command, Args.from_button(*reference.args or ()))
    if command is None or reference.command not in registry().commands:
        return "no such command"
    if reference.args is None:
        return ""
    values, leftover = assign_words(command, args, registry().keywords, NAMES)
    if leftover:
        return f"no parameter takes {leftover}"
    # Any other missing value is asked for by the command's form.
    may_ask = reference.opens_form or not command.hidden or command.name in ASK_FOR_SUBJECT
    needs_subject = command.subject in command.required_params and not may_ask
    return "its subject is missing" if needs_subject and command.subject.name not in values else ""


def test_every_button_fits_the_declaration_of_its_command() -> None:
    references = [r for r in list_references() if r.command not in NOT_DECLARED]

    assert len(references) > 1000, "the buttons are no longer found"
    assert [f"{r.place} {r.command!r}: {mistake}" for r in references if (mistake := find_mistake(r))] == []


def list_reads() -> Iterator[tuple[str, str]]:
    for module, call in list_calls():
        match call:
            case ast.Call(
                func=ast.Attribute(value=ast.Name(id="ctx"), attr="text" | "number" | "group" | "person"),
                args=[ast.Constant(value=str(name))],
            ):
                yield f"{module}:{call.lineno}", name


def test_every_argument_that_is_read_is_a_parameter_of_some_command() -> None:
    declared = {param.name for command in registry().commands.values() for param in command.params}

    assert [f"{place} {name!r}" for place, name in list_reads() if name not in declared] == []
