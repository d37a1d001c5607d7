"""Recognises Office and OpenDocument files, which are ZIP archives, and finds their macros.

Only the small part that names the type is unpacked.
"""

from __future__ import annotations

import os
import re
from typing import IO
from xml.etree.ElementTree import fromstring
from zipfile import ZIP_DEFLATED, ZIP_STORED, ZipFile, ZipInfo

from adapters.uploads.file_types import DOCX, ODP, ODS, ODT, PPTX, XLSX, FileType
from bot.domain.files import MEGABYTE, FileProblem
from bot.ports.files import FileNotKept

SIGNATURE = b"PK\x03\x04"
TYPES = (DOCX, XLSX, PPTX, ODT, ODS, ODP)
LONGEST_LIST = MEGABYTE
"""Bytes of the list of parts or of their types. That is enough for thousands of slides."""

_MACRO_TYPE = re.compile(r"macroenabled\w*\.main|vbaproject|macrosheet")
_MACRO_PART = re.compile(r"vbaproject\.bin$|(^|/)(basic|scripts)/(?!(.*/)?(script-l[bc]\.xml)?$)")
"""LibreOffice also writes folders and lists for libraries that have no macro."""


class _ShortReads:
    """A file that refuses a long read, because `ZipFile` reads the whole list of parts at once."""

    def __init__(self, file: IO[bytes]) -> None:
        self._file = file
        self.tell = file.tell
        self.seekable = file.seekable

    def seek(self, offset: int, whence: int = os.SEEK_SET, /) -> int:
        return self._file.seek(offset, whence)

    def read(self, size: int = -1, /) -> bytes:
        if size > LONGEST_LIST:
            raise ValueError("the archive has too many parts")
        return self._file.read(size)


def recognise(file: IO[bytes]) -> FileType | None:
    """None for another archive. Raises `FileNotKept` if it is damaged or has macros."""
    try:
        with ZipFile(_ShortReads(file)) as archive:
            parts = {part.filename.replace("\\", "/").lower(): part for part in archive.infolist()}
            media_types = _list_media_types(archive, parts)
    except Exception as error:  # zipfile, zlib and expat raise many kinds
        raise FileNotKept(FileProblem.DAMAGED) from error

    kinds = (kind for kind in TYPES if media_types & {kind.media_type, f"{kind.media_type}.main+xml"})
    kind = next(kinds, None)
    if any(map(_MACRO_TYPE.search, media_types)) or (kind and any(map(_MACRO_PART.search, parts))):
        raise FileNotKept(FileProblem.MACROS)
    return kind


def _list_media_types(archive: ZipFile, parts: dict[str, ZipInfo]) -> set[str]:
    """The type of an OpenDocument file, or the types of the parts of an Office file."""
    if part := parts.get("[content_types].xml"):
        entries = fromstring(_unpack(archive, part))  # noqa: S314 - expat loads no external entities and limits their expansion
        embedded = {kind.media_type for kind in TYPES}
        return {entry.get("ContentType", "").lower() for entry in entries} - embedded
    if part := parts.get("mimetype"):
        return {_unpack(archive, part).decode(errors="replace").strip()}
    return set()


def _unpack(archive: ZipFile, part: ZipInfo) -> bytes:
    """With other methods of compression, zipfile does not limit what it unpacks."""
    if part.compress_type not in (ZIP_STORED, ZIP_DEFLATED):
        raise ValueError("no office program compresses like this")
    with archive.open(part) as content:
        return content.read(LONGEST_LIST)
