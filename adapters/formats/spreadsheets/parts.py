"""Reads XML from the ZIP archive of a spreadsheet."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from io import BytesIO
from typing import Literal
from xml.etree.ElementTree import Element, iterparse
from zipfile import ZipFile, ZipInfo

LARGEST = 20_000_000
"""Bytes that an unpacked part may have, and characters that the table may have."""
MOST_ELEMENTS = 1_500_000
"""Elements that a part may have. Real cells fill `LARGEST` before they reach this."""
MOST_HELD = 100_000
"""Elements that a row or a text may have."""
WIDEST, TALLEST = 16_384, 1_048_576
"""The numbers of columns and rows that no spreadsheet program exceeds."""

Row = tuple[int, Mapping[int, str]]
"""A row's number, and its cells by column. Both count from 1."""


@dataclass(slots=True)
class Sheet:
    """Read all rows before you ask for the next sheet."""

    name: str
    rows: Iterator[Row] = field(init=False)
    hidden_rows: set[int] = field(default_factory=set)
    """complete after `rows`, like the columns"""
    hidden_columns: set[int] = field(default_factory=set)
    merged: dict[int, tuple[int, str]] = field(default_factory=dict)
    """the last row and the text of a cell that spans several rows, by column"""

    def repeat_merged(self, number: int, cells: dict[int, str]) -> dict[int, str]:
        """Adds cells from above that also span this row, because people see them in each."""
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
    file: ZipFile, part: str, names: Collection[str], which: Sequence[Literal["start", "end"]]
) -> Iterator[tuple[str, Element]]:
    """Yields the `start` or `end` of elements with these names. It keeps nothing that has ended."""
    member = _find_part(file, part)
    if member.file_size > LARGEST:  # zipfile never unpacks more than this, even if the size is wrong
        raise TooLarge
    source = file.read(member)
    if source.count(b"<") - source.count(b"</") > MOST_ELEMENTS:
        raise TooLarge
    if b"\0" not in source[:4] and not any(name.encode() in source for name in names):
        return  # zeros would mean UTF-16
    path: list[Element] = []
    wanted = held = 0
    for event, element in iterparse(BytesIO(source), ("start", "end")):  # noqa: S314 - expat loads no external entities and limits their expansion
        is_wanted = element.tag.rpartition("}")[2] in names
        if is_wanted and event in which:
            yield event, element
        if event == "start":
            path.append(element)
            wanted, held = wanted + is_wanted, held + 1 if wanted and not is_wanted else 0
            if held > MOST_HELD:
                raise TooLarge
            continue
        path.pop()
        wanted -= is_wanted
        if path and (is_wanted or not wanted):
            path[-1].remove(element)


def _find_part(file: ZipFile, part: str) -> ZipInfo:
    """Finds a part. Some programs write its name with backslashes or other capitals."""
    for member in file.infolist():
        if member.filename.replace("\\", "/").casefold() == part.casefold():
            return member
    raise KeyError(part)
