"""Reads Office Open XML, as Excel, Google Sheets and LibreOffice save it. Each sheet is a part."""

from __future__ import annotations

import posixpath
import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from string import ascii_uppercase
from xml.etree.ElementTree import Element
from zipfile import ZipFile

from adapters.formats.spreadsheets.parts import WIDEST, NeverCalculated, Row, Sheet, read_elements

_ESCAPED = re.compile(r"_x([0-9A-Fa-f]{4})_")
_FIRST_DAY = datetime(1899, 12, 30)  # noqa: DTZ001 - a spreadsheet's dates know no zone
_FIRST_DAY_ON_A_MAC = datetime(1904, 1, 1)  # noqa: DTZ001
"""The day from which a workbook counts if it was made by an old Excel for Mac."""
_DAY = 86_400
_DATES = (*range(14, 23), *range(27, 37), *range(45, 48), *range(50, 59))
_BUILT_IN = {"9": "%", "10": "%"} | {str(number): "d" for number in _DATES}
"""Number formats that files need not describe."""
_LITERAL = re.compile(r'"[^"]*"|\[[^]]*]|[\\_*].')
"""Parts of a number format that are shown literally."""


def read_sheets(file: ZipFile) -> Iterator[Sheet]:
    """Yields the visible sheets."""
    workbook = dict(_read_links(file, "").values())["officeDocument"]
    links = _read_links(file, workbook)
    parts = dict(links.values())
    strings = [_read_text(string) for string in _read_optional(file, parts.get("sharedStrings"), "si")]
    formats = _read_formats(_read_optional(file, parts.get("styles"), "numFmt", "cellXfs"))
    first_day = _FIRST_DAY
    for sheet in read_elements(file, workbook, "workbookPr", "sheet"):
        if sheet.tag.endswith("workbookPr"):
            first_day = _FIRST_DAY_ON_A_MAC if sheet.get("date1904") in ("1", "true") else _FIRST_DAY
            continue
        kind, part = next(links[value] for name, value in sheet.items() if name.endswith("}id"))
        if kind == "worksheet" and sheet.get("state", "visible") == "visible":
            table = Sheet(sheet.get("name", ""))
            areas = (area.get("ref", "").partition(":") for area in read_elements(file, part, "mergeCell"))
            merged = {first: last for first, _, last in areas}
            elements = read_elements(file, part, "row", "col")
            table.rows = _read_rows(elements, _Book(strings, formats, first_day), table, merged)
            yield table


def _read_links(file: ZipFile, part: str) -> Mapping[str, tuple[str, str]]:
    """The parts to which a part refers: kind and name by id."""
    folder, name = posixpath.split(part)
    links = read_elements(file, posixpath.join(folder, "_rels", f"{name}.rels"), "Relationship")
    return {
        link.attrib["Id"]: (
            posixpath.basename(link.attrib["Type"]),
            posixpath.join("/", folder, link.attrib["Target"])[1:],
        )
        for link in links
    }


def _read_optional(file: ZipFile, part: str | None, *names: str) -> Iterator[Element]:
    return read_elements(file, part, *names) if part else iter(())


def _read_formats(styles: Iterator[Element]) -> Sequence[str]:
    """The number format of each cell style, without its literal parts."""
    formats, by_style = dict(_BUILT_IN), list[str]()
    for element in styles:
        if number := element.get("numFmtId"):
            formats[number] = _LITERAL.sub("", element.get("formatCode", "")).lower()
        by_style += (formats.get(style.get("numFmtId", ""), "") for style in element)
    return by_style


@dataclass(frozen=True, slots=True)
class _Book:
    """What the cells of all sheets refer to."""

    strings: Sequence[str]
    formats: Sequence[str]
    first_day: datetime


def _read_rows(
    parts: Iterator[Element], book: _Book, sheet: Sheet, merged: Mapping[str, str]
) -> Iterator[Row]:
    """Yields the rows. `merged` has the last cell of each merged area by its first."""
    number = 0
    for part in parts:
        is_hidden = part.get("hidden") in ("1", "true")
        if part.tag.endswith("col"):
            columns = range(int(part.get("min", 1)), int(part.get("max", 1)) + 1)
            sheet.hidden_columns.update(columns[:WIDEST] if is_hidden else ())
            continue
        number = int(part.get("r", number + 1))
        column, cells = 0, dict[int, str]()
        for cell in part:
            place = cell.get("r", "")
            column = _read_column(place) or column + 1
            if value := _read_value(cell, book):
                cells[column] = value
                if _read_column(last := merged.get(place, "")) == column:
                    sheet.merged[column] = int(last.lstrip(ascii_uppercase)), value
        cells = sheet.repeat_merged(number, cells)
        sheet.hidden_rows.update((number,) if is_hidden and cells else ())
        yield number, cells


def _read_column(place: str) -> int:
    """The column's number in a cell reference such as AB12."""
    number = 0
    for letter in place.rstrip("0123456789"):
        number = 26 * number + ord(letter) - ord("A") + 1
    return number


def _read_value(cell: Element, book: _Book) -> str:
    kind, parts = cell.get("t", "n"), {part.tag.rpartition("}")[2]: part for part in cell}
    if "is" in parts:
        return _read_text(parts["is"])
    value = (parts["v"].text or "") if "v" in parts else ""
    if not value:
        if "f" in parts and kind != "str":  # only texts may be empty
            raise NeverCalculated
        return ""
    match kind:
        case "s":
            return book.strings[int(value)]
        case "b":
            return {"1": "TRUE", "0": "FALSE"}[value]
        case "n":
            return _read_number(
                value, book.formats[int(cell.get("s") or 0)] if book.formats else "", book.first_day
            )
        case _:
            return _unescape(value)


def _read_number(value: str, number_format: str, first_day: datetime) -> str:
    """A number as text; a share or a date must not pass for another number."""
    if "%" in number_format:
        return f"{100 * float(value):g}%"
    if re.search("[dmyhs]", number_format):
        return str(first_day + timedelta(seconds=round(_DAY * float(value)))).removesuffix(" 00:00:00")
    return value.removesuffix(".0")


def _read_text(string: Element) -> str:
    """Reads a text without its pronunciation guide."""
    runs = (run.text or "" for path in ("{*}t", "{*}r/{*}t") for run in string.iterfind(path))
    return _unescape("".join(runs))


def _unescape(text: str) -> str:
    return _ESCAPED.sub(lambda escaped: chr(int(escaped[1], 16)), text)
