"""Reads OpenDocument spreadsheets (.ods), as LibreOffice saves them. All sheets are in `content.xml`."""

from __future__ import annotations

from collections.abc import Iterator
from xml.etree.ElementTree import Element
from zipfile import ZipFile

from adapters.formats.spreadsheets.parts import (
    MAX_COLUMNS,
    MAX_ROWS,
    NeverCalculated,
    Row,
    Sheet,
    TooLarge,
    read_events,
)

_OFFICE = "{urn:oasis:names:tc:opendocument:xmlns:office:1.0}"
_STYLE = "{urn:oasis:names:tc:opendocument:xmlns:style:1.0}"
_TABLE = "{urn:oasis:names:tc:opendocument:xmlns:table:1.0}"
_STYLE_NAME = f"{_TABLE}style-name"
_TEXT = "{urn:oasis:names:tc:opendocument:xmlns:text:1.0}"
_WHITESPACE = {f"{_TEXT}s": " ", f"{_TEXT}tab": "\t", f"{_TEXT}line-break": "\n"}
"""The character that each whitespace element represents."""


def read_sheets(file: ZipFile) -> Iterator[Sheet]:
    """Yields the visible sheets."""
    events = read_events(
        file, "content.xml", {"style", "table", "table-column", "table-row"}, ("start", "end")
    )
    hidden_styles = set[str | None]()
    for event, element in events:
        if event == "end" and element.tag == f"{_STYLE}style":
            if any(part.get(f"{_TABLE}display") == "false" for part in element):
                hidden_styles.add(element.get(f"{_STYLE}name"))
        elif (
            event == "start"
            and element.tag == f"{_TABLE}table"
            and not hidden_styles & {element.get(_STYLE_NAME)}
        ):
            sheet = Sheet(element.get(f"{_TABLE}name", ""))
            sheet.rows = _read_rows(events, sheet)
            yield sheet


def _read_rows(events: Iterator[tuple[str, Element]], sheet: Sheet) -> Iterator[Row]:
    """Yields the rows up to the end of the sheet, and notes its hidden rows and columns in `sheet`.

    The format stores equal neighbouring rows, columns or cells once, with a number of repetitions.
    """
    number, next_column = 1, 1
    for event, element in events:
        if event == "start":
            continue
        if element.tag == f"{_TABLE}table":
            return
        is_hidden = element.get(f"{_TABLE}visibility", "visible") != "visible"
        if element.tag == f"{_TABLE}table-column":
            repeat_count = min(int(element.get(f"{_TABLE}number-columns-repeated", 1)), MAX_COLUMNS)
            sheet.hidden_columns.update(range(next_column, next_column + repeat_count) if is_hidden else ())
            next_column += repeat_count
            continue
        column, cells = 1, dict[int, str]()
        for cell in element:
            repeat_count = int(cell.get(f"{_TABLE}number-columns-repeated", 1))
            if value := _read_cell(cell):
                if column + repeat_count > MAX_COLUMNS:
                    raise TooLarge
                cells |= dict.fromkeys(range(column, column + repeat_count), value)
                row_span = int(cell.get(f"{_TABLE}number-rows-spanned", 1))
                if row_span > 1 and cell.get(f"{_TABLE}number-columns-spanned", "1") == "1":
                    sheet.merged[column] = number + row_span - 1, value
            column += repeat_count
        cells = sheet.repeat_merged(number, cells)
        repeat_count = int(element.get(f"{_TABLE}number-rows-repeated", 1))
        if cells and number + repeat_count > MAX_ROWS:
            raise TooLarge
        # An empty row is yielded only once, however often it repeats.
        for _ in range(repeat_count if cells else 1):
            sheet.hidden_rows.update((number,) if is_hidden and cells else ())
            yield number, cells
            number += 1
        number += 0 if cells else repeat_count - 1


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
        part.text = _WHITESPACE.get(part.tag, part.text)
    return "".join(paragraph.itertext())
