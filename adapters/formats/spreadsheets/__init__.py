"""Reads the table in an .xlsx or .ods file as CSV, and keeps its line numbers."""

from __future__ import annotations

import csv
import re
import zlib
from collections.abc import Iterator, Sequence
from io import BytesIO, StringIO
from itertools import islice
from xml.etree.ElementTree import ParseError
from zipfile import BadZipFile, ZipFile

from adapters.formats.spreadsheets import ods, xlsx
from adapters.formats.spreadsheets.parts import LARGEST, NeverCalculated, Row, Sheet, TooLarge
from bot.domain.counting.choices import build_option_key
from bot.domain.refusal import Phrase, phrase
from bot.domain.spelling import fold_text, quote_text
from bot.domain.tables import ListRefused, Problem

ZIP = b"PK\x03\x04"
SAVE_AS = phrase("in your spreadsheet app, choose File > Save As > {kind}", kind="`CSV UTF-8`")
LOCKED = phrase("the spreadsheet is password-protected")
UNREADABLE = (
    BadZipFile, EOFError, LookupError, NotImplementedError, OverflowError, ParseError, RuntimeError,
    ValueError, zlib.error,
)  # fmt: skip
"""Exceptions that the standard library raises for damaged files and other formats."""

_OTHERS = (
    (
        "index",
        phrase("this is an Apple Numbers file"),
        phrase("in Numbers, choose File > Export To > {kind}", kind="`CSV`"),
    ),
    ("xl/workbook.bin", phrase("this is a binary Excel file (.xlsb)"), SAVE_AS),
    ("word/", phrase("this is a Word document"), phrase("copy the table into a spreadsheet")),
)
"""Other formats that are ZIP archives: a file in them, the format's name and the remedy."""
_SUMMARY = re.compile(r"\s*[^\n]*Numbers[^\n]*Excel")
"""How the list of sheets begins that Apple Numbers puts in front, in every language."""
_MOST = 20
"""hidden rows that are listed"""
_TOP = 10
"""rows in which the headings can be"""
_TO_QUOTE = re.compile(r'[,;\t"\r\n]')


def read_spreadsheet(source: bytes) -> tuple[str, str]:
    """Returns the first sheet with a table as CSV, and a note if there are other sheets or hidden cells.

    Hidden sheets are ignored, but hidden rows and columns are read. Raises ListRefused if the file is not a
    spreadsheet, or is locked, damaged or too large.
    """
    what = phrase("the spreadsheet could not be read")
    remedy = SAVE_AS
    try:
        with ZipFile(BytesIO(source)) as file:
            if other := _name_format(file):
                raise ListRefused([Problem(0, *other)])
            return _choose_sheet(_read_sheets(file))
    except UNREADABLE:
        pass
    except TooLarge:
        what = phrase("the spreadsheet is too large")
    except NeverCalculated:
        what = phrase("some formulas have no calculated values")
        remedy = phrase("open the file in a spreadsheet app and save it again")
    raise ListRefused([Problem(0, what, remedy)])


def find_sheets_like(source: bytes, first: str) -> list[tuple[str, str]]:
    """The name and CSV of each sheet with the headings of `first`. Empty if only one sheet is filled."""
    alike: list[tuple[str, str]] = []
    size = 0
    try:
        headings = _find_headings(first)
        with ZipFile(BytesIO(source)) as file:
            for sheet in _read_sheets(file):
                text, _ = _write_csv(sheet.rows)
                if _find_headings(text) == headings:
                    alike.append((sheet.name, text))
                size += len(text)
                if size > LARGEST:
                    break
    except (*UNREADABLE, csv.Error, TooLarge, NeverCalculated):
        return alike  # a later sheet must not stop the list; the preview names those that were read
    return alike if size > len(first) else []


def _find_headings(text: str) -> dict[int, str]:
    """The folded cells of the first row that is as full as any at the top, by their places."""
    top = islice(csv.reader(StringIO(text, newline="")), _TOP)
    rows = [{at: fold_text(cell) for at, cell in enumerate(cells) if cell} for cells in top]
    return max(rows, key=len, default={})


def _read_sheets(file: ZipFile) -> Iterator[Sheet]:
    return ods.read_sheets(file) if "content.xml" in file.namelist() else xlsx.read_sheets(file)


def _name_format(file: ZipFile) -> tuple[Phrase, Phrase] | None:
    """Names the format if the file is not a spreadsheet that Plenary reads, and the remedy."""
    names = file.namelist()
    if "META-INF/manifest.xml" in names:
        with file.open("META-INF/manifest.xml") as manifest:
            if b"encryption-data" in manifest.read(100_000):
                return LOCKED, SAVE_AS
    for begins, what, remedy in _OTHERS:
        if any(name.lower().startswith(begins) for name in names):
            return what, remedy
    if not {"[Content_Types].xml", "content.xml"} & set(names):
        return phrase("this is a ZIP archive"), phrase("unzip the file first")
    return None


def _choose_sheet(sheets: Iterator[Sheet]) -> tuple[str, str]:
    """Chooses the first sheet with two cells in a row. If there is none, the first that is not empty."""
    passed: list[str] = []
    for sheet in sheets:
        text, width = _write_csv(sheet.rows)
        if width > 1 and not _SUMMARY.match(text):
            columns = [build_option_key(at - 1).upper() for at in sorted(sheet.hidden_columns) if at <= width]
            is_one = not passed and not any(sheets)
            notes = (
                "" if is_one else f"only the sheet {quote_text(sheet.name)} is read",
                _name_hidden("rows", sorted(sheet.hidden_rows)),
                _name_hidden("columns", columns),
            )
            return text, "; ".join(filter(None, notes))
        if text:
            passed.append(text)
    return passed[0] if passed else "", ""


def _name_hidden(what: str, names: Sequence[int | str]) -> str:
    listed = ", ".join(map(str, names[:_MOST])) + (" …" if len(names) > _MOST else "")
    return f"hidden {what} are read too: {listed}" if names else ""


def _write_csv(rows: Iterator[Row]) -> tuple[str, int]:
    """Writes rows as CSV, each as wide as those above it; also returns the width, or 0 for single cells."""
    lines: list[str] = []
    size, width, wide = 0, 0, False
    for number, cells in rows:
        if not cells:
            continue
        width = max(width, *cells)
        size += width + sum(map(len, cells.values())) + number - len(lines)
        if size > LARGEST:
            raise TooLarge
        lines += [""] * (number - 1 - len(lines))
        lines.append(",".join(_quote(cells.get(column, "")) for column in range(1, width + 1)))
        wide = wide or len(cells) > 1
    return "\n".join(lines), width if wide else 0


def _quote(cell: str) -> str:
    return '"' + cell.replace('"', '""') + '"' if _TO_QUOTE.search(cell) else cell
