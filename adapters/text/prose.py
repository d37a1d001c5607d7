"""Reads the Markdown that Plenary stores, and prepares its lines for the renderers.

Each line is read separately, as in a chat: a line after a list is not part of its last item. markdown-it
reads a single line. It knows only bold, italics and links, so that everything else stays text.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from functools import cache, lru_cache
from html import escape
from typing import TYPE_CHECKING
from urllib.parse import urlsplit

from bot.domain.prose import BULLET, DEEPEST, Lines, ProseLine, Run, join_lines

if TYPE_CHECKING:
    from linkify_it import LinkifyIt
    from markdown_it import MarkdownIt
    from markdown_it.rules_inline import StateInline

LONGEST_URL = 3000  # Slack takes no more
_ITEM = re.compile(r"([ \t]*)(?:[-+*]|([1-9]\d{0,2})[.)])[ \t]+(?=\S)")
_FOLLOWABLE = re.compile(r"https?://[\w.:\[\]-]+(?:[/?#][^\s<>\\]*)?|mailto:[^\s<>\\]+", re.IGNORECASE)
_AFTER_ADDRESS = re.compile(r"[\s“”«»…]")
_ASTERISK_IN_WORD = re.compile(r"(?<=[^\W_])\*(?=[^\W_])")
_MARKUP = re.compile(r"[\\*_\[<]")


def is_followable(url: str) -> bool:
    """Whether an address leads to the web or to a mailbox, and cannot hide its host behind a user's name."""
    return len(url) <= LONGEST_URL and _FOLLOWABLE.fullmatch(url) is not None


def name_file(name: str, url: str) -> Run:
    """An attached file as a link; without an address if nobody could follow it."""
    url = url.replace(" ", "%20")
    return Run(" ".join(name.split()) or url, url=url) if is_followable(url) else Run(name)


@cache
def _load_linkify() -> LinkifyIt:
    """Only complete addresses become links: “report.md” is a file, although .md is a domain."""
    from linkify_it import LinkifyIt  # noqa: PLC0415 - most starts never need it

    schemas = dict.fromkeys(("ftp:", "//", "mailto:"))
    linkify = LinkifyIt(schemas, {"fuzzy_link": False, "fuzzy_email": False, "fuzzy_ip": False})
    match_at_start = linkify.match_at_start
    linkify.match_at_start = lambda text: match_at_start(_AFTER_ADDRESS.split(text, 1)[0])
    return linkify


@cache
def _load_parser() -> MarkdownIt:
    from markdown_it import MarkdownIt  # noqa: PLC0415

    parser = MarkdownIt("zero", {"linkify": True}).enable(["escape", "emphasis", "link", "autolink"])
    parser.inline.ruler.enable("linkify")  # an underscore or asterisk in an address is no emphasis
    parser.inline.ruler.before("emphasis", "asterisk", _keep_asterisk)
    parser.linkify = _load_linkify()
    vars(parser).update(validateLink=is_followable, normalizeLink=str, normalizeLinkText=str)
    return parser


def _keep_asterisk(state: StateInline, silent: bool) -> bool:
    """An asterisk inside a word is text. Markdown would turn “3*4 and 5*6” into “34 and 56”."""
    if not _ASTERISK_IN_WORD.match(state.src, state.pos):
        return False
    state.pending += "" if silent else "*"
    state.pos += 1
    return True


def find_addresses(text: str) -> Iterator[tuple[str, bool]]:
    """The text in pieces, each with whether it is an address."""
    at = 0
    for address in (_load_linkify().match(text) or ()) if "://" in text else ():
        url = _AFTER_ADDRESS.split(address.raw, 1)[0]
        if is_followable(url):
            yield from ((text[at : address.index], False), (url, True))
            at = address.index + len(url)
    yield text[at:], False


@lru_cache(256)
def read_markdown(markdown: str) -> Lines:
    sources = markdown.split("\n")
    items = [_ITEM.match(source) for source in sources]
    if sum(1 for item in items if item and item[2]) == 1:  # “1. Mai” begins no list
        items = [None if item and item[2] else item for item in items]
    lines: list[ProseLine] = []
    indents: list[int] = []
    for source, item in zip(sources, items, strict=True):
        if item is None:
            indents = [] if source.strip() else indents
            lines.append(ProseLine(_read_runs(source.strip())))
            continue
        indent = len(item[1].expandtabs(4))
        indents = [*(outer for outer in indents if outer < indent), indent]
        marker = f"{item[2]}." if item[2] else BULLET
        lines.append(
            ProseLine(_read_runs(source[item.end() :].strip()), marker, min(len(indents), DEEPEST) - 1)
        )
    return join_lines(lines)


def _read_runs(source: str) -> tuple[Run, ...]:
    runs = parse_runs(source) if _MARKUP.search(source) else (Run(source),)
    return tuple(piece for line in join_lines([ProseLine(runs)]) for piece in _link_addresses(line.runs))


def parse_runs(source: str) -> tuple[Run, ...]:
    """The runs of one line of Markdown."""
    runs: list[Run] = []
    levels, url = {"strong": 0, "em": 0}, ""
    for token in _load_parser().parseInline(source)[0].children or ():
        if token.tag in levels:
            levels[token.tag] += token.nesting
        elif token.tag == "a":
            if token.nesting < 0 and not (runs and runs[-1].url == url):  # a link without words
                runs.append(Run(url, url=url))
            url = str(token.attrs.get("href", ""))
        elif token.content.strip() or not url:
            runs.append(Run(token.content, levels["strong"] > 0, levels["em"] > 0, url))
        elif runs and runs[-1].url == url:
            runs.append(replace(runs[-1], text=token.content))
    return tuple(runs)


def _link_addresses(runs: Iterable[Run]) -> Iterator[Run]:
    for run in runs:
        pieces = ((run.text, False),) if run.url else find_addresses(run.text)
        yield from (
            replace(run, text=text, url=text if is_url else run.url) for text, is_url in pieces if text
        )


def show_hosts(runs: Sequence[Run]) -> tuple[Run, ...]:
    """Names the host after each link whose words are not its address, so that no link deceives."""
    with_hosts: list[Run] = []
    for run, following in zip(runs, (*runs[1:], Run("")), strict=False):
        with_hosts.append(run)
        if run.url and following.url != run.url and run.url not in (run.text, f"mailto:{run.text}"):
            with_hosts.append(Run(f" ({_name_host(run.url)})"))
    return tuple(with_hosts)


def _name_host(url: str) -> str:
    try:
        parts = urlsplit(url)
        return (parts.hostname or parts.path).encode("idna").decode().removeprefix("www.")
    except ValueError:
        return url


def draw_lines(lines: Lines) -> Iterator[tuple[Run, ...]]:
    """The lines for places without lists: markers and indents are text, and a gap is an empty line."""
    for at, line in enumerate(lines):
        if at and line.gap:
            yield ()
        marker = "\u2003" * line.depth + ("◦" if line.depth and line.marker == BULLET else line.marker)
        yield (Run(f"{marker} "), *line.runs) if marker else line.runs


@dataclass(frozen=True, slots=True)
class Item:
    runs: tuple[Run, ...]
    number: int
    """0 for a bullet"""
    inner: tuple[Block, ...]


@dataclass(frozen=True, slots=True)
class Block:
    """A paragraph with its `lines`, or a list with its `items`. Their links show their hosts."""

    lines: tuple[tuple[Run, ...], ...] = ()
    items: tuple[Item, ...] = ()


def nest_blocks(lines: Sequence[ProseLine]) -> tuple[Block, ...]:
    """The paragraphs and lists, for pages and documents."""
    blocks: list[Block] = []
    at = 0
    while at < len(lines):
        line, last, end = lines[at], blocks[-1] if blocks else Block(), at + 1
        if line.marker:
            while end < len(lines) and lines[end].depth > line.depth:
                end += 1
            number = 0 if line.marker == BULLET else int(line.marker[:-1])
            item = Item(show_hosts(line.runs), number, nest_blocks(lines[at + 1 : end]))
            continues = bool(last.items) and bool(last.items[-1].number) == bool(number)
            block = Block(items=(*last.items, item) if continues else (item,))
        else:
            continues = bool(last.lines) and not line.gap
            block = Block(lines=(*(last.lines if continues else ()), show_hosts(line.runs)))
        blocks[len(blocks) - continues :] = [block]
        at = end
    return tuple(blocks)


def write_html(blocks: Iterable[Block]) -> str:
    """HTML for pages and mails, with all words and addresses escaped."""
    return "".join(map(_write_block, blocks))


def _write_block(block: Block) -> str:
    if block.lines:
        return f'<p dir="auto">{"<br>".join(map(_write_line, block.lines))}</p>'
    items = []
    for item in block.items:
        number = f' value="{item.number}"' if item.number else ""
        items.append(f"<li{number}>{_write_line(item.runs)}{write_html(item.inner)}</li>")
    tag = "ol" if block.items[0].number else "ul"
    return f'<{tag} dir="auto">{"".join(items)}</{tag}>'


def _write_line(runs: Iterable[Run]) -> str:
    return "".join(map(_write_run, runs))


def _write_run(run: Run) -> str:
    html = escape(run.text)
    html = f"<em>{html}</em>" if run.italic else html
    html = f"<strong>{html}</strong>" if run.bold else html
    return f'<a href="{escape(run.url)}" rel="noopener noreferrer">{html}</a>' if run.url else html


def write_plain(lines: Lines) -> str:
    """Plain text for mails, with each address after its words."""

    def write_run(run: Run) -> str:
        return f"{run.text} <{run.url}>" if run.url and run.url != run.text else run.text

    return "\n".join("".join(map(write_run, runs)) for runs in draw_lines(lines))
