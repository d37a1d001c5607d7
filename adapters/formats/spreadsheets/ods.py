"""Reads OpenDocument spreadsheets, as LibreOffice saves them. All sheets are in one part."""

from __future__ import annotations

from collections.abc import Iterator
from xml.etree.ElementTree import Element
from zipfile import ZipFile

from adapters.formats.spreadsheets.parts import (
    TALLEST,
    WIDEST,
    NeverCalculated,
    Row,
    Sheet,
    TooLarge,
    read_events,
)

_OFFICE = "{urn:oasis:names:tc:opendocument:xmlns:office:1.0}"
_STYLE = "{urn:oasis:names:tc:opendocument:xmlns:style:1.0}"
_TABLE = "{urn:oasis:names:tc:opendocument:xmlns:table:1.0}"
_STYLED = f"{_TABLE}style-name"
_TEXT = "{urn:oasis:names:tc:opendocument:xmlns:text:1.0}"
_GAPS = {f"{_TEXT}s": " ", f"{_TEXT}tab": "\t", f"{_TEXT}line-break": "\n"}


def read_sheets(file: ZipFile) -> Iterator[Sheet]:
    """Yields the visible sheets."""
    parsed = read_events(
        file, "content.xml", {"style", "table", "table-column", "table-row"}, ("start", "end")
    )
    hidden = set[str | None]()
    for event, element in parsed:
        if event == "end" and element.tag == f"{_STYLE}style":
            if any(part.get(f"{_TABLE}display") == "false" for part in element):
                hidden.add(element.get(f"{_STYLE}name"))
        elif event == "start" and element.tag == f"{_TABLE}table" and not hidden & {element.get(_STYLED)}:
            sheet = Sheet(element.get(f"{_TABLE}name", ""))
            sheet.rows = _read_rows(parsed, sheet)
            yield sheet


def _read_rows(parsed: Iterator[tuple[str, Element]], sheet: Sheet) -> Iterator[Row]:
    """Yields the rows up to the end of the sheet."""
    number, width = 1, 1
    for event, element in parsed:
        if event == "start":
            continue
        if element.tag == f"{_TABLE}table":
            return
        is_hidden = element.get(f"{_TABLE}visibility", "visible") != "visible"
        if element.tag == f"{_TABLE}table-column":
            repeated = min(int(element.get(f"{_TABLE}number-columns-repeated", 1)), WIDEST)
            sheet.hidden_columns.update(range(width, width + repeated) if is_hidden else ())
            width += repeated
            continue
        column, cells = 1, dict[int, str]()
        for cell in element:
            repeated = int(cell.get(f"{_TABLE}number-columns-repeated", 1))
            if value := _read_cell(cell):
                if column + repeated > WIDEST:
                    raise TooLarge
                cells |= dict.fromkeys(range(column, column + repeated), value)
                spanned = int(cell.get(f"{_TABLE}number-rows-spanned", 1))
                if spanned > 1 and cell.get(f"{_TABLE}number-columns-spanned", "1") == "1":
                    sheet.merged[column] = number + spanned - 1, value
            column += repeated
        cells = sheet.repeat_merged(number, cells)
        repeated = int(element.get(f"{_TABLE}number-rows-repeated", 1))
        if cells and number + repeated > TALLEST:
            raise TooLarge
        for _ in range(repeated if cells else 1):
            sheet.hidden_rows.update((number,) if is_hidden and cells else ())
            yield number, cells
            number += 1
        number += 0 if cells else repeated - 1


def _read_cell(cell: Element) -> str:
    match cell.get(f"{_OFFICE}value-type"):
        case "float":
            return cell.get(f"{_OFFICE}value", "")
        case "boolean":
            return cell.get(f"{_OFFICE}boolean-value", "").upper()
        case None if cell.get(f"{_TABLE}formula"):
            raise NeverCalculated
        case _:
            return "\n".join(map(_read_paragraph, cell.iterfind(f"{_TEXT}p")))


def _read_paragraph(paragraph: Element) -> str:
    for part in paragraph.iter():
        part.text = _GAPS.get(part.tag, part.text)
    return "".join(paragraph.itertext())
