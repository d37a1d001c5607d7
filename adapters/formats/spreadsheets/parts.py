"""Streams XML from a spreadsheet's ZIP archive within size limits, for the .xlsx and .ods readers.

A "part" is one file in the archive.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from io import BytesIO
from typing import Literal
from xml.etree.ElementTree import Element, iterparse
from zipfile import ZipFile, ZipInfo

MAX_UNPACKED_SIZE = 20_000_000
"""Bytes that an unpacked part may have, and characters that the table may have."""
MAX_ELEMENTS = 1_500_000
"""Elements that a part may have. Real cells reach `MAX_UNPACKED_SIZE` before they reach this."""
MAX_NESTED_ELEMENTS = 100_000
"""Elements that a row or a text may contain. They are all in memory at once."""
MAX_COLUMNS, MAX_ROWS = 16_384, 1_048_576
"""The numbers of columns and rows that no spreadsheet program exceeds."""

Row = tuple[int, Mapping[int, str]]
"""A row's number, and its cells by column. Both count from 1."""


@dataclass(slots=True)
class Sheet:
    """One sheet, whose rows are parsed lazily. Read all of them before you ask for the next sheet."""

    name: str
    rows: Iterator[Row] = field(init=False)
    hidden_rows: set[int] = field(default_factory=set)
    """The numbers of the hidden rows.

    Like `hidden_columns`, it is complete only after `rows` has been read.
    """
    hidden_columns: set[int] = field(default_factory=set)
    merged: dict[int, tuple[int, str]] = field(default_factory=dict)
    """For each column, the latest cell that spans several rows, as (its last row, its text)."""

    def repeat_merged(self, number: int, cells: dict[int, str]) -> dict[int, str]:
        """Returns the cells of row `number`, plus merged cells from above that span it, because people see
        them there.
        """
        above = {column: text for column, (last, text) in self.merged.items() if number <= last}
        return above | cells


class TooLarge(Exception):
    """The unpacked file is larger than any list."""


class NeverCalculated(Exception):
    """A program wrote formulas, but no spreadsheet program has calculated them yet."""


def read_elements(file: ZipFile, part: str, *names: str) -> Iterator[Element]:
    """Yields the elements with these names."""
    return (element for _, element in read_events(file, part, names, ("end",)))


def read_events(
    file: ZipFile, part: str, names: Collection[str], events: Sequence[Literal["start", "end"]]
) -> Iterator[tuple[str, Element]]:
    """Yields (event, element) at the start or end of each element with one of these local names.

    To save memory, an element is dropped once it has ended, unless a wanted element still needs it as its
    content. Raises `TooLarge` if the part exceeds a limit.
    """
    member = _find_part(file, part)
    if (
        member.file_size > MAX_UNPACKED_SIZE
    ):  # zipfile never unpacks more than this, even if the size is wrong
        raise TooLarge
    source = file.read(member)
    if source.count(b"<") - source.count(b"</") > MAX_ELEMENTS:
        raise TooLarge
    # A part that contains none of the names need not be parsed. Zero bytes mean UTF-16, in which this search
    # would not find them.
    if b"\0" not in source[:4] and not any(name.encode() in source for name in names):
        return
    open_elements: list[Element] = []
    wanted_depth = nested_count = 0
    for event, element in iterparse(BytesIO(source), ("start", "end")):  # noqa: S314 - expat loads no external entities and limits their expansion
        is_wanted = element.tag.rpartition("}")[2] in names
        if is_wanted and event in events:
            yield event, element
        if event == "start":
            open_elements.append(element)
            wanted_depth, nested_count = (
                wanted_depth + is_wanted,
                nested_count + 1 if wanted_depth and not is_wanted else 0,
            )
            if nested_count > MAX_NESTED_ELEMENTS:
                raise TooLarge
            continue
        open_elements.pop()
        wanted_depth -= is_wanted
        if open_elements and (is_wanted or not wanted_depth):
            open_elements[-1].remove(element)


def _find_part(file: ZipFile, part: str) -> ZipInfo:
    """Finds a part. Some programs write its name with backslashes or other capitals."""
    for member in file.infolist():
        if member.filename.replace("\\", "/").casefold() == part.casefold():
            return member
    raise KeyError(part)
