"""Recognises the type of an uploaded file by its content, and refuses types that Plenary does not store.

The *head*, a file's first bytes, identifies most types, so a bad upload can be stopped early. An office
document is a *container* (a ZIP archive or Microsoft's compound file), whose type only the whole file shows.
A file is also refused if its extension belongs to another type.
"""

import codecs
import re
from functools import partial
from typing import IO

from adapters.uploads import file_types, office, old_office
from adapters.uploads.file_types import FileType
from bot.domain.files import KILOBYTE, FileProblem, split_extension
from bot.ports.files import FileNotKept

HEAD_BYTES = 4 * KILOBYTE
"""How much of a file's beginning is enough to identify most types."""

_SIGNATURES = {
    re.compile(rb"\xff\xd8\xff"): file_types.JPEG,
    re.compile(rb"\x89PNG\r\n\x1a\n"): file_types.PNG,
    re.compile(rb"RIFF....WEBP", re.DOTALL): file_types.WEBP,
    re.compile(rb"(\xef\xbb\xbf)?[\s\0]*%PDF-"): file_types.PDF,
}
_REFUSED_SIGNATURES = {
    re.compile(rb"GIF8[79]a.[\0-\x1f]|II\*\0|MM\0\*|BM....\0\0\0\0", re.DOTALL): FileProblem.OTHER_TYPE,
    re.compile(rb"....ftyp(avi[fs]|M4[ABP] |crx )", re.DOTALL): FileProblem.OTHER_TYPE,
    re.compile(rb"....ftyp(he[iv][cmsx]|m[is]f1)", re.DOTALL): FileProblem.HEIC,
    re.compile(rb"\0...(ftyp|moov|mdat)|RIFF....AVI |\x1aE\xdf\xa3", re.DOTALL): FileProblem.VIDEO,
}
"""The first match counts: GIF, TIFF and BMP; AVIF, MPEG-4 audio and Canon raw files; HEIC; then videos."""
_CONTROL_CHARACTER = re.compile(r"[\x00-\x08\x0e-\x19\x1c-\x1f]")
"""Characters that text does not contain. White space, escape and the end-of-file mark of DOS are allowed."""
_MARKUP = re.compile(
    r"\s*(<!--.*?-->\s*)?(<\?xml|<!doctype|<(html|head|body|script|svg|iframe|meta)[\s>/]|\{\\rtf)",
    re.IGNORECASE | re.DOTALL,
)
"""The beginning of an XML, HTML, SVG or RTF file, which is not accepted as plain text."""


def check_head(name: str, head: bytes) -> None:
    """Raises `FileNotKept` if the first bytes already show a problem."""
    _recognise_head(name, head)


def recognise(name: str, file: IO[bytes]) -> FileType:
    """Returns the type of a complete file. Raises `FileNotKept` if Plenary does not store it."""
    file.seek(0)
    head = file.read(HEAD_BYTES)
    kind = _recognise_head(name, head) or _recognise_container(file, head)
    if kind is None or (kind in (file_types.CSV, file_types.TEXT) and not _is_text(file, head)):
        raise _build_unknown_type_error(name)
    _check_name(name, kind)
    return kind


def _recognise_head(name: str, head: bytes) -> FileType | None:
    """Returns the type that the head shows, or raises `FileNotKept`.

    None means a container that may be an Office or OpenDocument file.
    """
    if not head:
        raise FileNotKept(FileProblem.EMPTY)
    if head.startswith((office.SIGNATURE, old_office.SIGNATURE)):
        _check_container_name(name)
        return None
    for signature, problem in _REFUSED_SIGNATURES.items():
        if signature.match(head):
            raise FileNotKept(problem)
    kinds = (kind for signature, kind in _SIGNATURES.items() if signature.match(head))
    kind = next(kinds, None) or _recognise_text(name, head)
    _check_name(name, kind)
    return kind


def _check_container_name(name: str) -> None:
    """Refuses a container by its name.

    It is refused if the extension is for macros, such as .docm, or for a type that is not an office document,
    such as .zip. An unknown extension is accepted.
    """
    if split_extension(name)[1] in file_types.MACRO_EXTENSIONS:
        raise FileNotKept(FileProblem.MACROS)
    if all(file_types.is_mislabelled(name, kind) for kind in (*office.TYPES, *old_office.TYPES)):
        raise _build_unknown_type_error(name)


def _recognise_container(file: IO[bytes], head: bytes) -> FileType | None:
    return office.recognise(file) if head.startswith(office.SIGNATURE) else old_office.recognise(file)


def _recognise_text(name: str, head: bytes) -> FileType:
    """Returns CSV or plain text, depending on the extension.

    Refuses binary data, markup and refused extensions.
    """
    text = _make_decoder(head).decode(head)
    if _CONTROL_CHARACTER.search(text) or _MARKUP.match(text) or file_types.has_refused_extension(name):
        raise _build_unknown_type_error(name)
    return file_types.CSV if split_extension(name)[1] in file_types.CSV.extensions else file_types.TEXT


def _is_text(file: IO[bytes], head: bytes) -> bool:
    """Whether the whole file is free of control characters."""
    decoder = _make_decoder(head)
    file.seek(0)
    pieces = iter(partial(file.read, 64 * KILOBYTE), b"")
    return not any(_CONTROL_CHARACTER.search(decoder.decode(piece)) for piece in pieces)


def _make_decoder(head: bytes) -> codecs.IncrementalDecoder:
    """Returns a decoder for UTF-16 if the head has its byte order mark, and otherwise for UTF-8.

    Only ASCII characters matter here, so UTF-8 also serves for Windows-1252 and other code pages.
    """
    is_utf16 = head.startswith((codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE))
    return codecs.getincrementaldecoder("utf-16" if is_utf16 else "utf-8-sig")("replace")


def _check_name(name: str, kind: FileType) -> None:
    if file_types.is_mislabelled(name, kind):
        raise FileNotKept(FileProblem.MISLABELLED)


def _build_unknown_type_error(name: str) -> FileNotKept:
    """Returns the error for content that Plenary does not recognise.

    If the name promises a type that Plenary accepts, the file counts as mislabelled. Otherwise it is simply
    of another type.
    """
    is_mislabelled = file_types.has_accepted_extension(name)
    return FileNotKept(FileProblem.MISLABELLED if is_mislabelled else FileProblem.OTHER_TYPE)
