"""Reads text files as editors and spreadsheet programs save them, and writes private files and archives."""

from __future__ import annotations

import codecs
import os
import re
import secrets
from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from io import BytesIO
from pathlib import Path
from zipfile import ZIP_DEFLATED, ZipFile, ZipInfo

from adapters import spreadsheets
from bot.domain import tables
from bot.domain.refusal import Phrase, phrase
from bot.domain.spelling import find_nearest, quote_text
from bot.domain.tables import ListRefused

_OLD_OFFICE = b"\xd0\xcf\x11\xe0"
_ENCRYPTED = "EncryptedPackage".encode("utf-16-le")
_BEGINNINGS = {
    b"<": phrase("a web page or XML file"),
    b"%PDF": phrase("a PDF file"),
    b"{\\rtf": phrase("formatted text (.rtf)"),
}
"""First bytes of files that people confuse with tables, and the names of their formats."""
_AS_UTF_8 = phrase("save it as UTF-8; in a spreadsheet: File, Save as, {kind}", kind="`CSV UTF-8`")
_FOREIGN = re.compile(rb"[\xc0-\xff]{3}|[\x80-\xff]{5}|\xc3[\x80-\xbf]")
"""Bytes that no Western text contains in a row, but Cyrillic, Greek, Asian and damaged UTF-8 texts do."""


_MOST_LINES = 5
"""How many further lines with the same problem are listed."""


@dataclass(frozen=True, slots=True)
class Saved:
    text: str
    note: str = ""
    """how the file was read, if there was another possibility"""


def read_table_text(source: bytes) -> Saved:
    """Returns the text of a table or a list of ballots; the file may also be a spreadsheet.

    Raises ListRefused if it is another kind of file, or if its encoding is unclear.
    """
    if source.startswith(spreadsheets.ZIP):
        return Saved(*spreadsheets.read_spreadsheet(source))
    if source.startswith(b"{") and b'"doc_id"' in source:
        remedy = phrase("in Google Sheets: File, Download, {kind}", kind="`CSV`")
        raise _refuse_file(0, phrase("only a link to a Google spreadsheet"), remedy)
    if other := _name_format(source):
        raise _refuse_file(0, other, spreadsheets.SAVE_AS)
    saved = _guess_encoding(source)
    before, nothing, _ = saved.text.partition("\0")
    if nothing:
        raise _refuse_file(before.count("\n") + 1, phrase("not a text file"), _AS_UTF_8)
    return saved


def _name_format(source: bytes) -> Phrase | None:
    """Names the format if the file is neither text nor a spreadsheet that Plenary reads."""
    if source.startswith(_OLD_OFFICE):
        return spreadsheets.LOCKED if _ENCRYPTED in source else phrase("an old Excel file (.xls)")
    begun = source[:99].removeprefix(codecs.BOM_UTF8).lstrip()
    return next((what for mark, what in _BEGINNINGS.items() if begun.startswith(mark)), None)


def _guess_encoding(source: bytes) -> Saved:
    try:
        return Saved(decode_text(source))
    except UnicodeDecodeError as error:
        if _FOREIGN.search(source) or error.encoding != "utf-8":
            raise _refuse_file(line_of(error), phrase("not UTF-8"), _AS_UTF_8) from None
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


def write_private(file: Path, content: bytes) -> None:
    """Writes a new file that only its owner can read, and waits until the disk has it; raises OSError."""
    descriptor = os.open(file, os.O_WRONLY | os.O_CREAT | os.O_EXCL | os.O_CLOEXEC, 0o600)
    with os.fdopen(descriptor, "wb") as opened:
        opened.write(content)
        opened.flush()
        os.fsync(opened.fileno())


def replace_private(file: Path, content: bytes) -> None:
    """Like `write_private`, but replaces an existing file, whole or not at all."""
    draft = file.with_name(f"{file.name}.{secrets.token_hex(8)}")
    try:
        write_private(draft, content)
        draft.replace(file)
    finally:
        draft.unlink(missing_ok=True)


def write_zip(contents: Mapping[str, bytes], compression: int = ZIP_DEFLATED) -> bytes:
    """Packs files by name. They get no date, so the same files always give the same bytes."""
    packed = BytesIO()
    with ZipFile(packed, "w") as archive:
        for name, content in contents.items():
            archive.writestr(ZipInfo(name), content, compression)
    return packed.getvalue()


def line_of(error: UnicodeDecodeError) -> int:
    """Returns the number of the line that cannot be decoded."""
    return error.object.count(b"\n", 0, error.start) + 1


def _refuse_file(line: int, what: Phrase, remedy: Phrase) -> ListRefused:
    return ListRefused([tables.Problem(line, what, remedy)])


@dataclass(frozen=True, slots=True)
class Problem:
    """An error in a file. `line` counts from 1; 0 means that no single line is wrong."""

    file: str
    line: int
    what: str
    remedy: str

    def __str__(self) -> str:
        place = f"{self.file}:{self.line}" if self.line else self.file
        return f"{place}: {self.what}; {self.remedy}"


class Problems(Exception):
    """The file was refused. `problems` contains all errors, sorted by line."""

    def __init__(self, problems: Iterable[Problem]) -> None:
        self.problems = tuple(sorted(problems, key=lambda p: p.line))
        super().__init__("\n".join(str(problem) for problem in self.problems))


def place_problem(file: str, problem: tables.Problem) -> Problem:
    """Converts a problem of a list to English, the language of all messages to operators."""
    also = ", ".join(map(str, problem.also[:_MOST_LINES])) + ("…" if len(problem.also) > _MOST_LINES else "")
    what = f"{_write_english(problem.what)} (also on line {also})" if also else _write_english(problem.what)
    return Problem(file, problem.line, what, _write_english(problem.remedy))


def _write_english(text: Phrase) -> str:
    values = {name: _write_english(v) if isinstance(v, Phrase) else v for name, v in text.values.items()}
    return text.message.format(**values)


def suggest_word(word: str, among: Iterable[str]) -> str:
    """The remedy for an unknown word: the most similar known word, or all of them."""
    known = tuple(among)
    near = find_nearest(word, known)
    if near:
        return f"did you mean {quote_text(near)}?"
    return f"known here: {', '.join(known)}" if known else "nothing may stand here"
