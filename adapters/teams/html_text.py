"""Reads the HTML of a Teams message into lines."""

from __future__ import annotations

import re
from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from html import escape
from html.parser import HTMLParser

from adapters.teams.html_tables import Cell, lay_out_table
from adapters.text.prose import is_safe_url
from bot.domain.prose import (
    BULLET,
    EMPTY_CHECKBOX,
    MAX_LIST_DEPTH,
    TICKED_CHECKBOX,
    Lines,
    ProseLine,
    Run,
    normalise_lines,
    split_into_lines,
)

MOST_OPEN = 100
"""Levels of elements. Deeper ones give only their words."""

_NO_MARKUP = re.compile(r"&(?!#?\w+;)|<(?![^<>]*>)")
"""Python's parser would read “&region=” as “®ion=”, and is slow with tags that never end."""
_BLANKS = re.compile(r"[ \t\r\n]+")
_BOX = re.compile(f"\\s*([{EMPTY_CHECKBOX}{TICKED_CHECKBOX}☒])\ufe0f?\\s*")
_RAISED = str.maketrans("0123456789", "⁰¹²³⁴⁵⁶⁷⁸⁹")
_HEADINGS = frozenset({"h1", "h2", "h3", "h4", "h5", "h6"})
_CODE = frozenset({"codeblock", "pre"})
_APART = _CODE | {"blockquote", "hr"}
_BLOCKS = _HEADINGS | _APART | {"caption", "dd", "div", "dt", "li", "ol", "p", "ul"}
_CELLS = frozenset({"td", "th"})
_BOLD = frozenset({"b", "strong"})
_ITALIC = frozenset({"em", "i"})
_STRUCK = frozenset({"del", "s", "strike"})
_UNSEEN = frozenset({"script", "style", "title"})
_KNOWN = (_BLOCKS - {"hr"}) | _BOLD | _ITALIC | _STRUCK | _UNSEEN | {"a", "at", "span", "sup"}
_EMBEDDED = frozenset({"attachment", "audio", "iframe", "object", "video"})
_EMBEDDED_KINDS = frozenset({"FluidEmbedCard", "InputExtension"})


@dataclass(slots=True)
class Reading:
    """What people see of a message, apart from the message to which it replies."""

    lines: Lines = ()
    pictures: int = 0
    emoji: set[str] = field(default_factory=set)
    """the addresses of the pictures that are emoji"""
    embedded: int = 0
    """how many cards, Loop components and the like it has"""
    quoted: str = ""
    """the words of the message to which it replies"""
    quoted_author: str = ""
    """the id of that message's author"""


@dataclass(slots=True)
class _Table:
    """A table that is being read. `outer` are the lines before it, and `level` the elements around it."""

    outer: list[ProseLine]
    level: int
    rows: list[list[Cell]] = field(default_factory=lambda: [[]])
    cell: Cell | None = None


def read_html(html: str, tags: Mapping[str, str]) -> Reading:
    """`tags` are what to write for the mention of each name."""
    reader = _Reader(tags)
    # Python's parser raises an error for some of the sections that Word begins with “<![”.
    source = html.replace("\0", "").replace("<![", "<! [")
    reader.feed(_NO_MARKUP.sub(lambda sign: escape(sign[0]), source))
    return reader.finish()


def _read_number(text: str) -> int:
    return max(int(text), 1) if text.isdecimal() and len(text) < 4 else 1


def _get_kind(attributes: Mapping[str, str]) -> str:
    return attributes.get("itemtype", "").rpartition("/")[2]


def _collapse(blanks: re.Match[str]) -> str:
    """Tabs within a line separate cells. Those after a line break only indent the HTML."""
    return " " if "\n" in blanks[0] else "\t" * blanks[0].count("\t") or " "


class _Reader(HTMLParser):
    def __init__(self, tags: Mapping[str, str]) -> None:
        super().__init__()
        self._tags = tags
        self._reading = Reading()
        self._lines: list[ProseLine] = []
        self._runs: list[Run] = []
        self._item = ProseLine(())
        self._open: list[tuple[str, dict[str, str]]] = []
        self._tables: list[_Table] = []

    def finish(self) -> Reading:
        self.close()
        while self._tables:
            self._end_table()
        self._end_line()
        return replace(self._reading, lines=normalise_lines(self._lines))

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        attributes = {name: value or "" for name, value in attrs}
        if self._is_quoting():
            if attributes.get("itemprop") == "mri":
                self._reading.quoted_author = attributes.get("itemid", "")
        elif tag in ("table", "tr", *_CELLS):
            self._begin_table_part(tag, attributes)
        elif tag in _BLOCKS:
            self._begin_block(tag)
        else:
            self._read_inline(tag, attributes)
        if tag in _KNOWN and len(self._open) < MOST_OPEN:
            self._open.append((tag, attributes))

    def handle_endtag(self, tag: str) -> None:
        places = [at for at, (name, _) in enumerate(self._open) if name == tag]
        if not self._is_quoting():
            self._end_element(tag, self._open[places[-1]][1] if places else {})
        if places:
            del self._open[places[-1] :]

    def handle_data(self, data: str) -> None:
        tags = {tag for tag, _ in self._open}
        if tags & _UNSEEN:
            return
        if self._is_quoting():
            if any(attributes.get("itemprop") == "preview" for _, attributes in self._open):
                self._reading.quoted += data
            return
        if "at" in tags or any(_get_kind(attributes) == "Mention" for _, attributes in self._open):
            self._runs.append(Run(self._tags.get(data.strip(), data)))
            return
        words = data.replace("\xa0", " ") if tags & _CODE else _BLANKS.sub(_collapse, data)
        link = next((attributes for tag, attributes in self._open if tag == "a"), {})
        url = link.get("href", "").replace(" ", "%20")
        look = Run("", bool(tags & _BOLD), bool(tags & _ITALIC), url if is_safe_url(url) else "")
        self._runs.append(replace(look, text=words.translate(_RAISED) if "sup" in tags else words))

    def _is_quoting(self) -> bool:
        return any(_get_kind(attributes) == "Reply" for _, attributes in self._open)

    def _read_inline(self, tag: str, attributes: Mapping[str, str]) -> None:
        if tag == "br":
            self._end_line()
        elif tag == "emoji" or (tag == "img" and "Emoji" in _get_kind(attributes)):
            self._reading.emoji.add(attributes.get("src", ""))
            self.handle_data(attributes.get("alt", ""))
        elif tag in ("img", "customemoji"):
            self._reading.pictures += 1
        elif tag in _EMBEDDED or _get_kind(attributes) in _EMBEDDED_KINDS:
            self._reading.embedded += 1
        elif tag == "input" and attributes.get("type") == "checkbox":
            self._runs.append(Run(f"{TICKED_CHECKBOX if 'checked' in attributes else EMPTY_CHECKBOX} "))
        elif tag in _STRUCK:
            self.handle_data("~")  # unmarked, struck words would look valid

    def _begin_block(self, tag: str) -> None:
        self._end_words()
        if tag in _APART:
            self._lines.append(ProseLine(()))
        if tag != "li":
            return
        lists = [(tag, attributes) for tag, attributes in self._open if tag in ("ol", "ul")] or [("ul", {})]
        kind, attributes = lists[-1]
        number = _read_number(attributes.get("start", ""))
        attributes["start"] = str(number + 1)
        self._item = ProseLine(
            (), f"{number}." if kind == "ol" else BULLET, min(len(lists), MAX_LIST_DEPTH) - 1
        )

    def _end_element(self, tag: str, attributes: Mapping[str, str]) -> None:
        if tag in _STRUCK:
            self.handle_data("~")
        elif tag == "a":
            self._name_address(attributes.get("href", ""))
        elif tag == "table" and self._tables:
            self._end_table()
        elif tag in ("tr", *_CELLS) and self._tables:
            self._end_cell()
        elif tag in _BLOCKS:
            if any(run.text.strip() or "\xa0" in run.text for run in self._runs):
                self._end_line()
            if tag in _APART:
                self._lines.append(ProseLine(()))
            if tag == "li":
                self._item = ProseLine(())

    def _name_address(self, url: str) -> None:
        """An address that cannot be a link, such as that of a shared folder, is kept as words."""
        title = self._runs[-1].text.strip() if self._runs else ""
        is_shown = title in (url, url.partition(":")[2])
        if ":" in url and not is_shown and not is_safe_url(url.replace(" ", "%20")):
            self._runs.append(Run(f" ({url})"))

    def _begin_table_part(self, tag: str, attributes: Mapping[str, str]) -> None:
        self._end_words()
        if tag == "table" and len(self._tables) < MOST_OPEN:
            self._tables.append(_Table(self._lines, len(self._open)))
            self._lines = []
            self._item = ProseLine(())
        elif self._tables:
            self._end_cell()
            if tag in _CELLS:
                columns, rows = (_read_number(attributes.get(name, "")) for name in ("colspan", "rowspan"))
                self._tables[-1].cell = Cell((), columns, rows)
            else:
                self._tables[-1].rows.append([])

    def _end_cell(self) -> None:
        """Words outside the cells, such as a caption, go above the table."""
        self._end_words()
        self._item = ProseLine(())
        table = self._tables[-1]
        lines = normalise_lines(self._lines)
        if table.cell:
            table.rows[-1].append(replace(table.cell, lines=lines))
            del self._open[table.level :]
        else:
            table.outer += lines
        table.cell = None
        self._lines = []

    def _end_table(self) -> None:
        self._end_cell()
        table = self._tables.pop()
        self._lines = table.outer
        self._lines += (*lay_out_table(table.rows), ProseLine(()))

    def _end_words(self) -> None:
        if any(run.text.strip() for run in self._runs):
            self._end_line()
        self._runs = []

    def _end_line(self) -> None:
        first, *others = split_into_lines(self._runs)
        is_heading = any(tag in _HEADINGS for tag, _ in self._open) and not self._item.marker
        line = replace(self._item, runs=_trim(first.runs), is_heading=is_heading)
        self._lines += [_read_box(line), *others]
        self._runs = []
        self._item = ProseLine(())


def _trim(runs: tuple[Run, ...]) -> tuple[Run, ...]:
    """Drops the blanks that the HTML has between its elements."""
    words = "".join(run.text for run in runs)
    return _drop_start(runs, len(words) - len(words.lstrip(" ")))


def _read_box(line: ProseLine) -> ProseLine:
    box = _BOX.match(line.plain_text)
    if not box or line.number or line.is_heading or box.end() == len(line.plain_text):
        return line
    return replace(
        line,
        runs=_drop_start(line.runs, box.end()),
        marker=EMPTY_CHECKBOX if box[1] == EMPTY_CHECKBOX else TICKED_CHECKBOX,
    )


def _drop_start(runs: tuple[Run, ...], length: int) -> tuple[Run, ...]:
    kept = []
    for run in runs:
        kept.append(replace(run, text=run.text[length:]))
        length = max(length - len(run.text), 0)
    return tuple(kept)
