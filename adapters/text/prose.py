"""Reads the Markdown that Plenary stores, and finds the addresses in a text.

Outside tables each line is read separately, as in a chat: a line after a list is not part of its last item.
markdown-it reads a single line or cell. It knows only bold, italics and links; the rest stays text.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator
from dataclasses import replace
from functools import cache, lru_cache
from typing import TYPE_CHECKING

from adapters.text.tables import find_table
from bot.domain.prose import (
    BULLET,
    EMPTY_CHECKBOX,
    MAX_LIST_DEPTH,
    TICKED_CHECKBOX,
    Lines,
    ProseLine,
    Run,
    build_table,
    normalise_lines,
)

if TYPE_CHECKING:
    from linkify_it import LinkifyIt
    from markdown_it import MarkdownIt
    from markdown_it.rules_inline import StateInline

LONGEST_URL = 3000  # Slack takes no more
_ITEM = re.compile(r"([ \t]*)(?:[-*]|\+(?![ \t]+\d)|([1-9]\d{0,2})[.)])[ \t]+(?=\S)")
"""The start of an item. In “+ 20 tents” the plus belongs to the figure."""
_BOX = re.compile(r"(?:\\?\[(?: ?|([xX]))\\?\]|☐|([☑☒])\ufe0f?)[ \t]+(?=\S)")
_HEADING = re.compile(r"(#{1,6})[ \t]+(?=\S)")
_CLOSING_MARKS = re.compile(r" #{2,6}$")
_COUNT = re.compile(r"\d{1,3}(?![\d.])|.*[:=]\s*\d")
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

    def match_address(text: str) -> object:
        start = _AFTER_ADDRESS.split(text[: LONGEST_URL + 1], 1)[0]
        return match_at_start(start) if len(start) <= LONGEST_URL else None

    linkify.match_at_start = match_address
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


@lru_cache(1024)  # more than the updates in a briefing's file, or each file would read them all again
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
            lines.append(_read_item(item, min(len(indents), MAX_LIST_DEPTH) - 1))
        else:
            indents = [] if sources[at].strip() else indents
            table = build_table([_read_runs(cell.strip()) for cell in row] for row in rows)
            if table and lines and lines[-1].is_row:
                lines.append(ProseLine(()))
            lines += table or [_read_line(sources[at].strip())]
        at += length or 1
    return normalise_lines(lines)


def _read_item(item: re.Match[str], depth: int) -> ProseLine:
    source = item.string[item.end() :].strip()
    box = ""
    if marks := _BOX.match(source):
        box = TICKED_CHECKBOX if any(marks.groups()) else EMPTY_CHECKBOX
        source = source[marks.end() :]
    if item[2]:
        return ProseLine(_read_runs(f"{box} {source}".lstrip()), f"{item[2]}.", depth)
    return ProseLine(_read_runs(source), box or BULLET, depth)


def _read_line(source: str) -> ProseLine:
    """One “#” often means “number”, as in “# of trucks”, “# Trucks: 5” or “# 4 is broken”."""
    if marks := _HEADING.match(source):
        title = _CLOSING_MARKS.sub("", source[marks.end() :]).strip()
        if len(marks[1]) > 1 or not (title[0].islower() or _COUNT.match(title)):
            return ProseLine(_read_runs(title), is_heading=True)
    return ProseLine(_read_runs(source))


def _read_runs(source: str) -> tuple[Run, ...]:
    if source.strip() and not _MARKUP.search(source) and "://" not in source:
        return (Run(source),)
    runs = parse_runs(source) if _MARKUP.search(source) else (Run(source),)
    return tuple(piece for line in normalise_lines([ProseLine(runs)]) for piece in _link_addresses(line.runs))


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
