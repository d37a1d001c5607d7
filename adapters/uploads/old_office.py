"""Recognises the files of Office 97 to 2003, and refuses those with macros.

Such a file is a *compound file*: a container whose entries are named streams and folders. The name of the
main stream shows whether it is a Word, Excel or PowerPoint file. The container consists of sectors, and its
allocation table (FAT) gives the next sector of a stream or of the directory.
"""

import os
import re
import struct
from collections.abc import Iterator, Sequence
from typing import IO, Protocol, cast, override

from olefile.olefile import DEFECT_INCORRECT, ENDOFCHAIN, MAGIC, STGTY_EMPTY, OleDirectoryEntry, OleFileIO

from adapters.uploads.file_types import DOC, PPT, XLS, FileType
from bot.domain.files import MAX_FILE_BYTES, FileProblem
from bot.ports.files import FileNotKept

SIGNATURE = MAGIC
TYPES = (DOC, XLS, PPT)
MAX_ENTRIES = 10_000
MAX_FAT_BYTES = MAX_FILE_BYTES // 64
"""Twice as much as the largest upload needs."""

_MAIN_STREAMS = {"worddocument": DOC, "workbook": XLS, "book": XLS, "powerpoint document": PPT}
_MACRO_FOLDERS = frozenset({"vba", "_vba_project_cur"})

# Record types of [MS-XLS]: EOF, FilePass and BoundSheet8.
_END_RECORD = 0x000A
_PASSWORD_RECORD = 0x002F
_SHEET_RECORD = 0x0085
_PLAIN_SHEET_TYPES = (0, 2)
"""Worksheets and charts. The other types of sheet have macros."""

# The VBAInfoAtom of [MS-PPT] with fHasMacros, and the token of an encrypted presentation
_PRESENTATION_MACROS = re.compile(rb"\x00\x04\x0c\0\0\0....\x01\0\0\0[\x01\x02]\0\0\0", re.DOTALL)
_ENCRYPTED_PRESENTATION = b"\xdf\xc4\xd1\xf3"


class _Entry(Protocol):
    """A stream or a folder. The type stubs of olefile lack these attributes."""

    name: str
    entry_type: int
    size: int
    isectStart: int  # noqa: N815 - olefile's name for the first sector


class _LimitedFile(OleFileIO):  # type: ignore[type-arg]  # it is generic only in the stubs
    """A compound file with limits on its tables and streams. It raises `ValueError` if one is exceeded.

    olefile trusts the sizes that a file declares, and does not notice a chain of sectors that loops. Without
    these limits, a file of 3 kB could ask it for gigabytes of memory.
    """

    sector_size: int
    num_fat_sectors: int
    fat: Sequence[int]
    direntries: Sequence[_Entry | None]

    def __init__(self, file: IO[bytes]) -> None:
        self._unread_bytes = file.seek(0, os.SEEK_END)
        super().__init__(file, raise_defects=DEFECT_INCORRECT)

    @override
    def loadfat(self, header: bytes) -> None:
        if self.num_fat_sectors * self.sector_size > MAX_FAT_BYTES:
            raise ValueError("the allocation table is too long")
        super().loadfat(header)

    @override
    def loaddirectory(self, sect: int) -> None:
        sector = sect
        for _ in range(MAX_ENTRIES * OleDirectoryEntry.DIRENTRY_SIZE // self.sector_size):
            sector = self.fat[sector]
            if sector == ENDOFCHAIN:
                return super().loaddirectory(sect)
        raise ValueError("the directory is too long")

    def list_entries(self) -> Iterator[_Entry]:
        """Yields all streams and folders, including those that no folder lists."""
        for index, listed_entry in enumerate(self.direntries):
            entry = listed_entry or cast(_Entry, self._load_direntry(index))
            if entry.entry_type != STGTY_EMPTY:
                yield entry

    def read(self, entry: _Entry) -> bytes:
        """Returns a stream's content. All streams that are read must together fit into the file."""
        self._unread_bytes -= entry.size
        if self._unread_bytes < 0:
            raise ValueError("the streams are larger than the file")
        return self._open(entry.isectStart, entry.size).read()


def recognise(file: IO[bytes]) -> FileType | None:
    """Returns the document's type, or None for another program's compound file.

    Raises `FileNotKept` if the file is damaged or may have macros.
    """
    try:
        compound = _LimitedFile(file)
        for entry in compound.list_entries():
            if problem := _find_problem(compound, entry):
                raise FileNotKept(problem)
    except (OSError, ValueError, LookupError, RecursionError, struct.error) as error:
        raise FileNotKept(FileProblem.DAMAGED) from error
    # Only the root folder counts, because other folders contain embedded documents.
    return next((kind for name, kind in _MAIN_STREAMS.items() if compound.exists(name)), None)


def _find_problem(compound: _LimitedFile, entry: _Entry) -> FileProblem | None:
    """Returns the reason why this entry makes the file unacceptable, or None.

    A password would hide macros, so an encrypted file counts as damaged. Encrypted files of newer Office
    versions are compound files too, with the stream "encryptedpackage".
    """
    name = entry.name.rstrip("\0").lower()
    kind = _MAIN_STREAMS.get(name)
    if name in _MACRO_FOLDERS:
        return FileProblem.MACROS
    if name == "encryptedpackage":
        return FileProblem.DAMAGED
    if name == "current user" and compound.read(entry)[12:16] == _ENCRYPTED_PRESENTATION:
        return FileProblem.DAMAGED
    if kind is PPT and _PRESENTATION_MACROS.search(compound.read(entry)):
        return FileProblem.MACROS
    return _find_workbook_problem(compound.read(entry)) if kind is XLS else None


def _find_workbook_problem(workbook: bytes) -> FileProblem | None:
    """Looks for a password or a macro sheet in the workbook's first section, which lists the sheets."""
    start = 0
    while True:
        # Each record begins with four bytes: its type, and the length of the rest.
        record, length = struct.unpack_from("<HH", workbook, start)
        if record == _END_RECORD:
            return None
        if record == _PASSWORD_RECORD:
            return FileProblem.DAMAGED
        # Byte 9 of a sheet's record is the type of the sheet.
        if record == _SHEET_RECORD and workbook[start + 9] not in _PLAIN_SHEET_TYPES:
            return FileProblem.MACROS
        start += 4 + length
