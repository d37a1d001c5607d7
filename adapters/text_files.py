"""Reads text files as editors and spreadsheet programs save them."""

from __future__ import annotations

import codecs
import re
from dataclasses import dataclass

from adapters.formats import spreadsheets
from bot.domain import tables
from bot.domain.refusal import Phrase, phrase
from bot.domain.tables import ListRefused

_OLD_OFFICE = b"\xd0\xcf\x11\xe0"
_ENCRYPTED = "EncryptedPackage".encode("utf-16-le")
_BEGINNINGS = {
    b"<": phrase("this is a web page or an XML file"),
    b"%PDF": phrase("this is a PDF file"),
    b"{\\rtf": phrase("this is a rich text file (.rtf)"),
}
"""First bytes of files that people confuse with tables, and the names of their formats."""
_AS_UTF_8 = phrase(
    "save the file as UTF-8 (in a spreadsheet app, choose File > Save As > {kind})", kind="`CSV UTF-8`"
)
_FOREIGN = re.compile(rb"[\xc0-\xff]{3}|[\x80-\xff]{5}|\xc3[\x80-\xbf]")
"""Bytes that no Western text contains in a row, but Cyrillic, Greek, Asian and damaged UTF-8 texts do."""


@dataclass(frozen=True, slots=True)
class Saved:
    text: str
    note: str = ""
    """how the file was read, if there was another possibility"""
    sheets: str = ""
    """the names of the sheets that `read_all_sheets` has read, if the file has several"""


def read_all_sheets(source: bytes) -> Saved:
    """Like `read_table_text`, and appends the later sheets that have the same headings."""
    saved = read_table_text(source)
    if not source.startswith(spreadsheets.ZIP):
        return saved
    sheets = spreadsheets.find_sheets_like(source, saved.text)
    if not sheets:
        return saved
    names = ", ".join(name for name, _ in sheets)
    text = "\n".join(text for _, text in sheets)
    return Saved(text, f"these sheets are read, with any hidden rows: {names}", names)


def read_table_text(source: bytes) -> Saved:
    """Returns the text of a table or a list of ballots; the file may also be a spreadsheet.

    Raises ListRefused if it is another kind of file, or if its encoding is unclear.
    """
    if source.startswith(spreadsheets.ZIP):
        return Saved(*spreadsheets.read_spreadsheet(source))
    if source.startswith(b"{") and b'"doc_id"' in source:
        remedy = phrase("in Google Sheets, choose File > Download > {kind}", kind="`CSV`")
        raise _refuse_file(0, phrase("this is only a link to a Google spreadsheet"), remedy)
    if other := _name_format(source):
        raise _refuse_file(0, other, spreadsheets.SAVE_AS)
    saved = _guess_encoding(source)
    before, nothing, _ = saved.text.partition("\0")
    if nothing:
        raise _refuse_file(before.count("\n") + 1, phrase("this is not a text file"), _AS_UTF_8)
    return saved


def _name_format(source: bytes) -> Phrase | None:
    """Names the format if the file is neither text nor a spreadsheet that Plenary reads."""
    if source.startswith(_OLD_OFFICE):
        return spreadsheets.LOCKED if _ENCRYPTED in source else phrase("this is an old Excel file (.xls)")
    begun = source[:99].removeprefix(codecs.BOM_UTF8).lstrip()
    return next((what for mark, what in _BEGINNINGS.items() if begun.startswith(mark)), None)


def _guess_encoding(source: bytes) -> Saved:
    try:
        return Saved(decode_text(source))
    except UnicodeDecodeError as error:
        if _FOREIGN.search(source) or error.encoding != "utf-8":
            raise _refuse_file(line_of(error), phrase("the encoding is not UTF-8"), _AS_UTF_8) from None
    # Only Excel's “CSV (Macintosh)” still ends lines with a carriage return.
    guess = "Mac-Roman" if b"\r" in source and b"\n" not in source else "Windows-1252"
    return Saved(source.decode(guess, "replace"), f"not UTF-8: read as {guess}")


def decode_text(source: bytes) -> str:
    """Decodes UTF-8 or UTF-16, with or without a byte order mark; raises UnicodeDecodeError."""
    if source.startswith((codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE)):
        return source.decode("utf-16")
    high, low = source[::2].count(0), source[1::2].count(0)
    if 20 * max(high, low) > len(source) and 10 * min(high, low) < max(high, low):
        # In UTF-16 every space, digit, comma and line end contains a zero byte.
        return source.decode("utf-16-be" if high > low else "utf-16-le")
    return source.decode("utf-8-sig")


def line_of(error: UnicodeDecodeError) -> int:
    """Returns the number of the line that cannot be decoded."""
    return error.object.count(b"\n", 0, error.start) + 1


def _refuse_file(line: int, what: Phrase, remedy: Phrase) -> ListRefused:
    return ListRefused([tables.Problem(line, what, remedy)])
