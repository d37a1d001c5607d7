"""Recognises Office and OpenDocument files, and their macros. Only the list of their parts is unpacked."""

from __future__ import annotations

import zlib
from typing import IO
from zipfile import BadZipFile, ZipFile

from adapters.uploads.file_types import DOCX, ODP, ODS, ODT, PPTX, XLSX, FileType
from bot.domain.files import MEGABYTE, FileProblem
from bot.ports.files import FileNotKept

SIGNATURES = (b"PK\x03\x04",)
TYPES = (DOCX, XLSX, PPTX, ODT, ODS, ODP)


def recognise(file: IO[bytes]) -> FileType | None:
    """None for another archive. Raises `FileNotKept` if it is damaged or has macros."""
    try:
        with ZipFile(file) as archive:
            names = archive.namelist()
            if "[Content_Types].xml" in names:
                with archive.open("[Content_Types].xml") as part:
                    types = part.read(MEGABYTE)
                if b"macroEnabled.main" in types or b"vbaProject" in types:
                    raise FileNotKept(FileProblem.MACROS)
                return next((kind for kind in TYPES if f"{kind.media_type}.main".encode() in types), None)
            if "mimetype" in names:
                with archive.open("mimetype") as part:
                    media_type = part.read(100)
                if any(name.startswith(("Basic/", "Scripts/")) for name in names):
                    raise FileNotKept(FileProblem.MACROS)
                return next((kind for kind in TYPES if kind.media_type.encode() == media_type), None)
    except (BadZipFile, zlib.error, EOFError, RuntimeError, ValueError):
        raise FileNotKept(FileProblem.DAMAGED) from None
    return None
