"""Reads the Markdown that Plenary stores, and prepares its lines for the renderers.

Outside tables each line is read separately, as in a chat: a line after a list is not part of its last item.
markdown-it reads a single line or cell. It knows only bold, italics and links; the rest stays text.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from functools import cache, lru_cache
from html import escape
from typing import TYPE_CHECKING
from urllib.parse import urlsplit

from adapters.text.tables import find_table
from bot.domain.prose import BOX, BULLET, DEEPEST, TICKED, Lines, ProseLine, Run, join_lines, make_table

if TYPE_CHECKING:
    from linkify_it import LinkifyIt
    from markdown_it import MarkdownIt
    from markdown_it.rules_inline import StateInline

LONGEST_URL = 3000  # Slack takes no more
_ITEM = re.compile(r"([ \t]*)(?:[-+*]|([1-9]\d{0,2})[.)])[ \t]+(?=\S)")
_BOX = re.compile(r"\\?\[([ xX])\\?\][ \t]+(?=\S)")
_HEADING = re.compile(r"(#{1,6})[ \t]+(?=\S)")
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
    at = 0
    while at < len(sources):
        rows, length = find_table(sources, at)
        item = None if rows else items[at]
        if item:
            indent = len(item[1].expandtabs(4))
            indents = [*(outer for outer in indents if outer < indent), indent]
            lines.append(_read_item(item, min(len(indents), DEEPEST) - 1))
        else:
            indents = [] if sources[at].strip() else indents
            table = make_table([_read_runs(cell.strip()) for cell in row] for row in rows)
            lines += table or [_read_line(sources[at].strip())]
        at += length or 1
    return join_lines(lines)


def _read_item(item: re.Match[str], depth: int) -> ProseLine:
    source = item.string[item.end() :].strip()
    if box := None if item[2] else _BOX.match(source):
        return ProseLine(_read_runs(source[box.end() :]), BOX if box[1] == " " else TICKED, depth)
    return ProseLine(_read_runs(source), f"{item[2]}." if item[2] else BULLET, depth)


def _read_line(source: str) -> ProseLine:
    """One “#” often means “number”, as in “# of trucks” or “# Trucks: 5”."""
    if marks := _HEADING.match(source):
        title = source[marks.end() :]
        if len(marks[1]) > 1 or (title[0].isalpha() and not title[0].islower() and ":" not in title):
            return ProseLine(_read_runs(title), is_heading=True)
    return ProseLine(_read_runs(source))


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
    """A paragraph, a list, a table or a heading. Only one field is set. Links show their hosts."""
    for at, line in enumerate(lines):
        if at and line.gap:
            yield ()
        marker = "\u2003" * line.depth + ("◦" if line.depth and line.marker == BULLET else line.marker)
        yield (Run(f"{marker} "), *line.runs) if marker else line.inline


@dataclass(frozen=True, slots=True)
class Item:
    runs: tuple[Run, ...]
    number: int
    """0 for a bullet or a box"""
    inner: tuple[Block, ...]
    box: str = ""
    """`BOX` or `TICKED`, which takes the place of the bullet"""


@dataclass(frozen=True, slots=True)
class Block:
    """A paragraph (`lines`), a list (`items`), a table (`rows`) or a heading. Links show their hosts."""

    lines: tuple[tuple[Run, ...], ...] = ()
    items: tuple[Item, ...] = ()
    rows: tuple[tuple[tuple[Run, ...], ...], ...] = ()
    """the cells of a table, with the header first"""
    heading: tuple[Run, ...] = ()


def nest_blocks(lines: Sequence[ProseLine]) -> tuple[Block, ...]:
    """The paragraphs, lists, tables and headings, for pages and documents."""
    blocks: list[Block] = []
    at = 0
    while at < len(lines):
        end = at + 1
        while end < len(lines) and _continues(lines[at], lines[end]):
            end += 1
        blocks.append(_make_block(lines[at:end]))
        at = end
    return tuple(blocks)


def _continues(first: ProseLine, line: ProseLine) -> bool:
    if first.marker:
        return bool(line.marker) and (line.depth > first.depth or bool(line.number) == bool(first.number))
    is_apart = line.marker or line.gap or line.is_heading or first.is_heading
    return not is_apart and line.is_row == first.is_row


def _make_block(lines: Sequence[ProseLine]) -> Block:
    first = lines[0]
    if first.is_row:
        return Block(rows=tuple(tuple(map(show_hosts, line.cells)) for line in lines))
    if first.is_heading:
        return Block(heading=show_hosts(first.runs))
    if not first.marker:
        return Block(lines=tuple(show_hosts(line.runs) for line in lines))
    items: list[Item] = []
    at = 0
    while at < len(lines):
        line = lines[at]
        end = at + 1
        while end < len(lines) and lines[end].depth > line.depth:
            end += 1
        box = line.marker if line.marker in (BOX, TICKED) else ""
        items.append(Item(show_hosts(line.runs), line.number, nest_blocks(lines[at + 1 : end]), box))
        at = end
    return Block(items=tuple(items))


def write_html(blocks: Iterable[Block]) -> str:
    """HTML for pages and mails, with all words and addresses escaped."""
    return "".join(map(_write_block, blocks))


def _write_block(block: Block) -> str:
    if block.lines:
        return f'<p dir="auto">{"<br>".join(map(_write_line, block.lines))}</p>'
    if block.heading:
        return f'<p dir="auto"><strong>{_write_line(block.heading)}</strong></p>'
    if block.rows:
        header, *rows = block.rows
        body = "".join(_write_row(row, "td") for row in rows)
        return f'<table dir="auto">{_write_row(header, "th")}{body}</table>'
    items = []
    for item in block.items:
        number = f' value="{item.number}"' if item.number else ""
        runs = (Run(f"{item.box} "), *item.runs) if item.box else item.runs
        items.append(f"<li{number}>{_write_line(runs)}{write_html(item.inner)}</li>")
    tag = "ol" if block.items[0].number else "ul"
    return f'<{tag} dir="auto">{"".join(items)}</{tag}>'


def _write_row(cells: Iterable[Iterable[Run]], tag: str) -> str:
    return f"<tr>{''.join(f'<{tag}>{_write_line(cell)}</{tag}>' for cell in cells)}</tr>"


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
