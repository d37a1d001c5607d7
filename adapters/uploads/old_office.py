"""Recognises the files of Office 97 to 2003, and finds their macros."""

from __future__ import annotations

import re
import struct
from typing import IO

from adapters.uploads.compound_file import CompoundFile, Entry
from adapters.uploads.file_types import DOC, PPT, XLS, FileType
from bot.domain.files import FileProblem
from bot.ports.files import FileNotKept

TYPES = (DOC, XLS, PPT)

_MAIN_STREAMS = {"worddocument": DOC, "workbook": XLS, "book": XLS, "powerpoint document": PPT}
_MACRO_FOLDERS = frozenset({"vba", "_vba_project_cur"})

# The records of [MS-XLS]
_END = 0x000A
_PASSWORD = 0x002F
_SHEET = 0x0085
_PLAIN_SHEETS = (0, 2)
"""Worksheets and charts. The others have macros."""

# The VBAInfoAtom of [MS-PPT] with fHasMacros, and the token of an encrypted presentation
_PRESENTATION_MACROS = re.compile(rb"\x00\x04\x0c\0\0\0....\x01\0\0\0[\x01\x02]\0\0\0", re.DOTALL)
_ENCRYPTED_PRESENTATION = b"\xdf\xc4\xd1\xf3"


def recognise(file: IO[bytes]) -> FileType | None:
    """None for another program's file. Raises `FileNotKept` if it is damaged or may have macros."""
    try:
        compound = CompoundFile(file)
        for entry in compound.entries:
            if problem := _find_problem(compound, entry):
                raise FileNotKept(problem)
        names = compound.list_top_names()
    except (ValueError, LookupError, struct.error) as error:
        raise FileNotKept(FileProblem.DAMAGED) from error
    return next((kind for name, kind in _MAIN_STREAMS.items() if name in names), None)


def _find_problem(compound: CompoundFile, entry: Entry) -> FileProblem | None:
    """A password hides macros, so it counts as damage. Newer encrypted files have this container too."""
    kind = _MAIN_STREAMS.get(entry.name)
    if entry.name in _MACRO_FOLDERS:
        return FileProblem.MACROS
    if entry.name == "encryptedpackage":
        return FileProblem.DAMAGED
    if entry.name == "current user" and compound.read(entry)[12:16] == _ENCRYPTED_PRESENTATION:
        return FileProblem.DAMAGED
    if kind is PPT and _PRESENTATION_MACROS.search(compound.read(entry)):
        return FileProblem.MACROS
    return _find_workbook_problem(compound.read(entry)) if kind is XLS else None


def _find_workbook_problem(workbook: bytearray) -> FileProblem | None:
    """Reads the first section, which lists the sheets."""
    start = 0
    while True:
        record, length = struct.unpack_from("<HH", workbook, start)
        if record == _END:
            return None
        if record == _PASSWORD:
            return FileProblem.DAMAGED
        if record == _SHEET and workbook[start + 9] not in _PLAIN_SHEETS:
            return FileProblem.MACROS
        start += 4 + length
