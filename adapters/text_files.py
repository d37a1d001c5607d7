"""Decodes text files and tables in the formats in which editors and spreadsheet programs save them.

A file that is not Unicode is in a *code page* such as Windows-1252. The same bytes mean other letters in each
code page, so it can only be guessed, and every caller must say that to the user.

A spreadsheet is converted to CSV. If somebody supplies another kind of file by mistake, such as a PDF, the
error names that format and says how to save the table instead.
"""

import codecs
from dataclasses import dataclass, replace

from charset_normalizer import from_bytes

from adapters.formats import spreadsheets
from bot.domain import tables
from bot.domain.garbled_text import list_accented_cells, list_cells_with_lost_letters
from bot.domain.refusal import Phrase, phrase
from bot.domain.spelling import quote_text
from bot.domain.tables import ListRefused

_OLD_OFFICE_SIGNATURE = b"\xd0\xcf\x11\xe0"
"""The first bytes of an .xls file, and also of a spreadsheet that is protected by a password."""
_ENCRYPTION_MARKER = "EncryptedPackage".encode("utf-16-le")
_WRONG_FORMATS = {
    b"<": phrase("this is a web page or an XML file"),
    b"%PDF": phrase("this is a PDF file"),
    b"{\\rtf": phrase("this is a rich text file (.rtf)"),
}
"""The first bytes of files that people confuse with tables, each with a description of the format."""
_SAVE_AS_UTF_8 = phrase(
    "save the file as UTF-8 (in a spreadsheet app, choose File > Save As > {kind})", kind="`CSV UTF-8`"
)
_UNICODE = ["utf_8", "utf_16", "utf_16_le", "utf_16_be", "utf_32"]
_CODE_PAGES = {
    "cp1252": "Windows-1252",
    "cp1251": "Windows-1251",
    "cp1253": "Windows-1253",
    "cp1256": "Windows-1256",
    "mac_roman": "Mac-Roman",
}
"""The code pages that may be guessed, the likeliest first. With more, most Western lists are misread."""


@dataclass(frozen=True, slots=True)
class DecodedFile:
    """The text of a file. For a spreadsheet it is CSV."""

    text: str
    note: str = ""
    """Says how the file was read, if it could have been read in another way."""
    sheets: str = ""
    """The names of the sheets that `read_all_sheets` has read, if the file has several."""
    code_page: str = ""
    """The name of the code page that was guessed; empty for Unicode."""


def read_all_sheets(source: bytes) -> DecodedFile:
    """Like `read_table_text`, but also appends a spreadsheet's later sheets that have the same headings."""
    decoded = read_table_text(source)
    if not source.startswith(spreadsheets.ZIP_SIGNATURE):
        return decoded
    # These are (name, CSV) pairs, including the sheet in `decoded`. There are none if no other sheet has
    # content.
    sheets = spreadsheets.find_sheets_like(source, decoded.text)
    if not sheets:
        return decoded
    names = ", ".join(name for name, _ in sheets)
    text = "\n".join(text for _, text in sheets)
    return _note_lost_letters(
        DecodedFile(text, f"these sheets are read, with any hidden rows: {names}", names)
    )


def read_table_text(source: bytes) -> DecodedFile:
    """Returns the text of a table or a list of ballots.

    From a spreadsheet, it reads the first sheet with a table. Raises ListRefused if it is another kind of
    file, or if its encoding is unclear.
    """
    if source.startswith(spreadsheets.ZIP_SIGNATURE):
        return _note_lost_letters(DecodedFile(*spreadsheets.read_spreadsheet(source)))
    if source.startswith(b"{") and b'"doc_id"' in source:
        remedy = phrase("in Google Sheets, choose File > Download > {kind}", kind="`CSV`")
        raise _refuse_file(0, phrase("this is only a link to a Google spreadsheet"), remedy)
    if wrong_format := _describe_wrong_format(source):
        raise _refuse_file(0, wrong_format, spreadsheets.SAVE_AS_CSV_REMEDY)
    decoded = _decode_table(source)
    before, nul, _ = decoded.text.partition("\0")
    if nul:
        raise _refuse_file(before.count("\n") + 1, phrase("this is not a text file"), _SAVE_AS_UTF_8)
    return _note_lost_letters(decoded)


def _note_lost_letters(decoded: DecodedFile) -> DecodedFile:
    cells = list_cells_with_lost_letters(decoded.text)
    if not cells:
        return decoded
    note = (
        f"letters seem to have been lost when the file was saved: {', '.join(map(quote_text, cells))}; "
        "use the original spreadsheet, or save that as `CSV UTF-8`"
    )
    return replace(decoded, note="; ".join(filter(None, (decoded.note, note))))


def _describe_wrong_format(source: bytes) -> Phrase | None:
    """Describes the format of a file that is known to be unreadable, such as a PDF.

    It returns None for any other file.
    """
    if source.startswith(_OLD_OFFICE_SIGNATURE):
        return (
            spreadsheets.PASSWORD_PROTECTED
            if _ENCRYPTION_MARKER in source
            else phrase("this is an old Excel file (.xls)")
        )
    beginning = source[:99].removeprefix(codecs.BOM_UTF8).lstrip()
    return next(
        (description for signature, description in _WRONG_FORMATS.items() if beginning.startswith(signature)),
        None,
    )


def _decode_table(source: bytes) -> DecodedFile:
    try:
        return DecodedFile(decode_text(source))
    except UnicodeDecodeError as error:
        first_wrong_line = get_error_line(error)
    encoding = _guess_code_page(source)
    if encoding is None:
        raise _refuse_file(first_wrong_line, phrase("the encoding is not UTF-8"), _SAVE_AS_UTF_8)
    text = source.decode(encoding)
    code_page = _CODE_PAGES[encoding]
    examples = ", ".join(map(quote_text, list_accented_cells(text)))
    note = (
        f"not UTF-8: read as {code_page}, which gives {examples}; if that is wrong, save the file as UTF-8, "
        "in a spreadsheet app with File > Save As > `CSV UTF-8`"
    )
    return DecodedFile(text, note, code_page=code_page)


def _guess_code_page(source: bytes) -> str | None:
    """Returns the key of the code page that fits best, or None if none fits."""
    # The library reads only a few samples, which would miss the accents of a long list that has few.
    accented_lines = [line for line in source.splitlines() if not line.isascii()]
    if any(line.decode(errors="ignore").encode() == line for line in accented_lines):
        return None  # some lines are UTF-8, and any code page would garble them
    encodings = [*_CODE_PAGES]
    matches = from_bytes(b"\n".join(accented_lines), cp_isolation=encodings)
    # Several code pages fit a short list equally well. The library would then choose by the alphabet.
    best = min(sorted(matches, key=lambda match: encodings.index(match.encoding)), default=None)
    return best.encoding if best else None


def decode_text(source: bytes) -> str:
    """Decodes Unicode, with or without a byte order mark. Raises UnicodeDecodeError for anything else."""
    # Only UTF-16 and UTF-32 have zero bytes. UTF-8 needs no guess, and a guess would misread some of it.
    match = from_bytes(source, cp_isolation=_UNICODE).best() if b"\0" in source else None
    return str(match) if match else source.decode("utf-8-sig")


def get_error_line(error: UnicodeDecodeError) -> int:
    """Returns the number of the line that cannot be decoded."""
    return error.object.count(b"\n", 0, error.start) + 1


def _refuse_file(line: int, description: Phrase, remedy: Phrase) -> ListRefused:
    """Returns the exception to raise. `line` is 0 if the problem concerns the whole file."""
    return ListRefused([tables.Problem(line, description, remedy)])
