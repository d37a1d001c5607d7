"""Text that keeps its shape: lines, headings, lists, tables, emphasis and links. It is stored as Markdown.

This module writes that Markdown and shortens the lines. `Localizer.prose` reads it.
"""

from __future__ import annotations

import re
import unicodedata
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from itertools import groupby

BULLET = "•"
BOX = "☐"
TICKED = "☑"
DEEPEST = 3
"""Levels of lists. Deeper items join the last level."""
INDENT = "    "
LONGEST_SHAPE = 20_000
"""Characters of a message whose shape is read. No command takes a longer text."""
MOST_COLUMNS = 60
MOST_PADDED = 4
"""A table may grow to this many times its cells when its short rows are filled up."""
SHORTEST_PART = 80
"""Characters of a later line that are worth showing in an excerpt."""
LONGEST_WORD = 30
"""An excerpt may end inside anything longer, because some languages have no spaces."""

_MARKUP = re.compile(r"[\\*\[\]]|(?<![^\W_])_|_(?![^\W_])|<(?=[a-zA-Z][\w+.-]+:)")
_ADDRESSES = re.compile(r"https?://\S+", re.IGNORECASE)
"""An address, and any others that follow it without a space."""
_SIMPLE_ADDRESS = re.compile(r"https?://(?:[a-z0-9]+[.-])+[a-z]{2,}(?:[/?#=&_.%+-][a-zA-Z0-9]+)*/?")
_ENDS_ADDRESS = re.compile(r"[.,;:!?]?(?:\s|$)")
_ITEM_MARK = re.compile(r"^([ \t]*\d*)([-+.)])(?=[ \t])", re.MULTILINE)
_HEADING_MARK = re.compile(r"^[ \t]*+(?=#+[ \t])", re.MULTILINE)
_TABLE_RULE = re.compile(r"^(?=.*[-–—])((?:[-–—:]|[^\S\n])*+)\|(?=(?:[-–—|:]|[^\S\n])*+$)", re.MULTILINE)
_FIGURE = re.compile(r"(?:[A-Z]{3}\b(?!-))?\W*+\d[\d\W]*+(?:[^\W\d]{1,3}\W*+)?")
"""A number, perhaps with a sign, a currency or a short unit."""
_QUOTED_CELL = re.compile(r'(?<![^\t\n])"((?:[^"\t]|"")*+)"(?![^\t\n])')
_WRITTEN_MARKERS = {BULLET: "-", BOX: "- [ ]", TICKED: "- [x]"}
_SPACES = re.compile("[ \t\r\n\v\f\x85\u2028\u2029]+")
_BREAK = re.compile("\r\n?|[\v\f\x85\u2028\u2029]")
# Word writes the bullets of its second and third level as “o” and “§”, or as characters of a symbol font.
_PASTED_BULLET = re.compile(
    "^([ \t]*)(?:([◦▪■\uf0a7]|[o§](?=\t| {2}|\xa0{2}))|[•·●‣\uf0b7\uf0d8\uf0fc]|[–—](?=\t[^\t\n]*$))"
    "[ \t\xa0]*(?=\\S)",
    re.MULTILINE,
)


@dataclass(frozen=True, slots=True)
class Run:
    """Words with one look. With a `url` they are a link."""

    text: str
    bold: bool = False
    italic: bool = False
    url: str = ""


Cells = tuple[tuple[Run, ...], ...]


def join_words(runs: Iterable[Run]) -> str:
    return "".join(run.text for run in runs)


@dataclass(frozen=True, slots=True)
class ProseLine:
    runs: tuple[Run, ...]
    marker: str = ""
    """`BULLET`, `BOX`, `TICKED` or a number such as "2." for an item of a list"""
    depth: int = 0
    """how many lists are around the item's own list"""
    gap: bool = False
    """whether an empty line comes before it"""
    is_heading: bool = False
    is_row: bool = False
    """whether it is a row of a table, with a tab between its cells. The first row is the header"""

    @property
    def words(self) -> str:
        return join_words(self.runs)

    @property
    def number(self) -> int:
        """The number of an item; 0 if it has none."""
        return int(self.marker[:-1]) if self.marker.endswith(".") else 0

    @property
    def cells(self) -> Cells:
        cells: list[list[Run]] = [[]]
        for run in self.runs:
            first, *others = run.text.split("\t")
            cells[-1].append(replace(run, text=first))
            cells += [[replace(run, text=other)] for other in others]
        return tuple(map(_join_runs, cells))

    @property
    def inline(self) -> tuple[Run, ...]:
        """The runs for a place without tables and headings."""
        if self.is_row:
            return _join_cells(self.cells, " | ")
        return tuple(replace(run, bold=True) for run in self.runs) if self.is_heading else self.runs


Lines = tuple[ProseLine, ...]


def make_table(rows: Iterable[Sequence[Iterable[Run]]]) -> Lines:
    """Rows of equal length, without empty rows and columns. Line breaks and tabs in a cell become spaces.

    Rows that are too wide or too ragged for a table become ordinary lines.
    """
    tidy = ([_tidy_cell(cell) for cell in row] for row in rows)
    filled = [row for row in tidy if any(row)]
    columns = sorted({at for row in filled for at, cell in enumerate(row) if cell})
    if len(columns) > MOST_COLUMNS or len(columns) * len(filled) > MOST_PADDED * sum(map(len, filled)):
        return tuple(ProseLine(_join_cells(row, " | ")) for row in filled)
    padded = ([row[at] if at < len(row) else () for at in columns] for row in filled)
    return tuple(ProseLine(_join_cells(row, "\t"), is_row=True) for row in padded)


def find_figures(rows: Sequence[Cells]) -> tuple[bool, ...]:
    """For each column of a table, whether it is aligned to the right: most of its cells are figures."""

    def has_figures(cells: Iterable[tuple[Run, ...]]) -> bool:
        texts = [text for text in map(join_words, cells) if any(map(str.isalnum, text))]
        return 2 * sum(1 for text in texts if _FIGURE.fullmatch(text)) > len(texts)

    return tuple(has_figures(column[1:]) for column in zip(*rows, strict=True))


def _join_cells(cells: Iterable[Iterable[Run]], separator: str) -> tuple[Run, ...]:
    return _join_runs([run for cell in cells for run in (Run(separator), *cell)][1:])


def _tidy_cell(runs: Iterable[Run]) -> tuple[Run, ...]:
    cell = [replace(run, text=_SPACES.sub(" ", run.text)) for run in _join_runs(runs)]
    if cell:
        cell[0] = replace(cell[0], text=cell[0].text.lstrip())
        cell[-1] = replace(cell[-1], text=cell[-1].text.rstrip())
    return _join_runs(cell)


def read_plain(text: str) -> Lines:
    """The lines of a text without any markup."""
    return join_lines(split_runs([Run(text)]))


def split_tables(lines: Lines) -> list[Lines]:
    """Each table, and each passage of other lines."""
    passages: list[list[ProseLine]] = []
    for line in lines:
        if not passages or line.is_row != passages[-1][0].is_row or (line.is_row and line.gap):
            passages.append([])
        passages[-1].append(line)
    return [tuple(passage) for passage in passages]


def split_runs(runs: Iterable[Run]) -> list[ProseLine]:
    """A line for each line break in the runs, and one more."""
    lines: list[list[Run]] = [[]]
    for run in runs:
        first, *others = _BREAK.sub("\n", run.text).split("\n")
        lines[-1].append(replace(run, text=first))
        lines += [[replace(run, text=other)] for other in others]
    return [ProseLine(tuple(line)) for line in lines]


def join_lines(lines: Iterable[ProseLine]) -> Lines:
    """The lines with a gap instead of empty ones, and with one run for neighbours that look alike."""
    joined: list[ProseLine] = []
    gap = False
    for line in lines:
        if is_filled := bool(line.words.strip()):
            gap = bool(joined) and (gap or line.gap or _is_other_table(joined[-1], line))
            joined.append(replace(line, runs=_join_runs(line.runs), gap=gap))
        gap = not is_filled
    return tuple(joined)


def _is_other_table(before: ProseLine, line: ProseLine) -> bool:
    return before.is_row and line.is_row and before.words.count("\t") != line.words.count("\t")


def _join_runs(runs: Iterable[Run]) -> tuple[Run, ...]:
    alike = groupby((run for run in runs if run.text), lambda run: (run.bold, run.italic, run.url))
    return tuple(Run(join_words(same), *look) for look, same in alike)


def quote_plain(text: str) -> str:
    """Markdown that shows exactly this text, such as one that an earlier version has stored."""
    escaped = _ITEM_MARK.sub(r"\1\\\2", _escape(_BREAK.sub("\n", text)))
    return _TABLE_RULE.sub(r"\1\\|", _HEADING_MARK.sub(r"\\", escaped))


def _escape(text: str, *, is_followed: bool = False) -> str:
    """An address would take in a backslash, or a mark that follows it, unless its colon is escaped too."""
    escaped = _MARKUP.sub(r"\\\g<0>", text)
    end = len(escaped.rstrip()) if is_followed else None

    def escape_colons(addresses: re.Match[str]) -> str:
        is_at_risk = "\\" in addresses[0] or addresses.end() == end
        return addresses[0].replace("://", "\\://") if is_at_risk else addresses[0]

    return _ADDRESSES.sub(escape_colons, escaped)


def mend_paste(markdown: str) -> str:
    """Turns the line breaks, bullets and cells of other programs into those of Markdown."""

    def write_bullet(bullet: re.Match[str]) -> str:
        return f"{bullet[1] or (INDENT if bullet[2] else '')}- "

    joined = _QUOTED_CELL.sub(_join_quoted_cell, _BREAK.sub("\n", markdown))
    return _PASTED_BULLET.sub(write_bullet, joined)


def _join_quoted_cell(quoted: re.Match[str]) -> str:
    """A spreadsheet puts a cell with several lines in quotation marks."""
    is_cell = quoted.string.endswith("\t", 0, quoted.start()) or quoted.string.startswith("\t", quoted.end())
    has_lines = "\n" in quoted[1].strip()
    return quoted[1].replace('""', '"').replace("\n", " ") if is_cell and has_lines else quoted[0]


def write_markdown(lines: Lines) -> str:
    """The Markdown to store. Lists, headings and tables that people have typed as text get their shape."""
    written: list[str] = []
    for before, line in zip((None, *lines), lines, strict=False):
        if written and line.gap:
            written.append("")
        if not line.is_row:
            written.append(_write_marker(line) + _write_line(_unlink_addresses(line.runs)).rstrip(" "))
            continue
        written.append(_write_row(_write_line(_unlink_addresses(cell)) for cell in line.cells))
        if line.gap or before is None or not before.is_row:
            written.append(_write_row("---" for _ in line.cells))
    return "\n".join(written)


def _write_marker(line: ProseLine) -> str:
    if line.marker:
        return f"{INDENT * line.depth}{_WRITTEN_MARKERS.get(line.marker, line.marker)} "
    return "## " if line.is_heading else ""


def _write_row(cells: Iterable[str]) -> str:
    escaped = (cell.replace("|", "\\|") for cell in cells)
    return f"| {' | '.join(escaped)} |"


def _unlink_addresses(runs: Sequence[Run]) -> tuple[Run, ...]:
    """Makes text of the addresses that every reader of Markdown recognises, because people edit it."""
    plain = list(runs)
    for at, run in enumerate(runs):
        before = runs[at - 1].text[-1:] if at else ""
        after = "".join(r.text for r in runs[at + 1 : at + 3])
        is_apart = not before.strip() and _ENDS_ADDRESS.match(after)
        if run == Run(run.url, url=run.url) and is_apart and _SIMPLE_ADDRESS.fullmatch(run.url):
            plain[at] = Run(run.url)
    return _join_runs(plain)


def _write_line(runs: Sequence[Run]) -> str:
    def is_followed(run: Run) -> bool:
        return run.bold or run.italic or not (run is runs[-1] or run.text[-1].isspace())

    return write_runs(runs, lambda run: _write_link(run) or _escape(run.text, is_followed=is_followed(run)))


def _write_link(run: Run) -> str:
    if not (run.url and run.text.strip()):
        return ""
    url = run.url.replace("<", "%3C").replace(">", "%3E").replace(" ", "%20").replace("\\", "%5C")
    if run.text == run.url:
        return f"<{url}>"
    return f"[{_escape(run.text)}]({f'<{url}>' if '(' in url or ')' in url else url})"


def write_runs(runs: Sequence[Run], write: Callable[[Run], str]) -> str:
    """One line of Markdown with its bold and italics. `write` escapes the words and writes the links."""

    def write_italics(part: Sequence[Run], before: str, after: str) -> str:
        return "".join(
            _emphasise("_" * same[0].italic, "".join(map(write, same)), left or before, right or after)
            for same, left, right in _group_runs(part, lambda run: run.italic)
        )

    return "".join(
        _emphasise("**" * same[0].bold, write_italics(same, left, right), left, right)
        for same, left, right in _group_runs(runs, lambda run: run.bold)
    )


def _group_runs(runs: Sequence[Run], key: Callable[[Run], bool]) -> Iterator[tuple[list[Run], str, str]]:
    """Groups of runs, each with the characters before and after it."""
    groups = [list(same) for _, same in groupby(runs, key)]
    for at, same in enumerate(groups):
        following = groups[at + 1][0].text[:1] if at + 1 < len(groups) else ""
        yield same, groups[at - 1][-1].text[-1:] if at else "", following


def _emphasise(mark: str, written: str, before: str, after: str) -> str:
    """Puts marks around the words. Where Markdown would show the marks themselves, the words stay plain."""
    core = written.strip()
    if not mark or not core:
        return written
    start, _, end = written.partition(core)
    edges = ((start or before)[-1:], core[0]), ((end or after)[:1], core[-1])
    is_read = all(_is_apart(outer) or (mark == "**" and inner.isalnum()) for outer, inner in edges)
    return f"{start}{mark}{core}{mark}{end}" if is_read else written


def _is_apart(character: str) -> bool:
    return not character or unicodedata.category(character)[0] in "PZ"


def flatten_lines(lines: Lines) -> Lines:
    """All lines as one, for a place that has no more room."""
    runs: list[Run] = []
    for before, line in zip((*lines[:1], *lines), lines, strict=False):
        is_apart = any(one.marker or one.is_row or one.is_heading for one in (before, line))
        separator = " · " if is_apart and not before.words.endswith((":", ",")) else " "
        marker = "" if line.marker in ("", BULLET) else f"{line.marker} "
        runs += (Run(separator if runs else ""), Run(marker), *line.inline)
    return join_lines([ProseLine(tuple(replace(run, text=_SPACES.sub(" ", run.text)) for run in runs))])


def cut_lines(lines: Lines, most: int, characters: int) -> Lines:
    """The first whole lines and an ellipsis.

    A long line ends after a word or a link if it is the first, or if most of the room would stay empty.
    """
    kept: list[ProseLine] = []
    room = characters
    for line in lines[:most]:
        if len(line.words) > room:
            start = replace(line, runs=_cut_runs(line.inline, room), is_row=False)
            has_room = room >= max(SHORTEST_PART, characters // 2, len(start.words))
            if not kept or (has_room and not line.is_row):
                kept.append(start)
            break
        kept.append(line)
        room -= len(line.words)
    if tuple(kept) == lines or not kept:
        return tuple(kept)
    if kept[-1].is_row:  # in a cell, it would look like a part of the figure
        return (*kept, ProseLine((Run("…"),)))
    ellipsis = Run("…" if kept[-1].words.endswith(" ") else " …")
    return (*kept[:-1], replace(kept[-1], runs=_join_runs((*kept[-1].runs, ellipsis))))


def _cut_runs(runs: Sequence[Run], room: int) -> tuple[Run, ...]:
    kept: list[Run] = []
    for run in runs:
        if len(run.text) > room:
            words = "" if run.url else _cut_words(run.text, room)
            first = run.text if run.url else run.text[:room]
            return (*kept, replace(run, text=words if kept else words or first))
        kept.append(run)
        room -= len(run.text)
    return tuple(kept)


def _cut_words(text: str, room: int) -> str:
    words, _, rest = text[: room + 1].rpartition(" ")
    return text[:room] if len(rest) > LONGEST_WORD else words.rstrip(" ·")
