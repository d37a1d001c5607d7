"""Reads the logo of a community.

The image is copied into the text of the community's file. The database keeps that text, so every replica,
backup and export has the logo.
"""

from __future__ import annotations

import base64
import struct
import zlib
from pathlib import Path

from adapters.file_problems import Problem
from adapters.formats.community.document import CommunityErrors, locate_value
from adapters.formats.community.values import make_single_error
from bot.domain.community import Logo
from bot.domain.spelling import quote_text

LARGEST = 200_000
"""Bytes that a logo may have."""
LONGEST_SIDE = 2000
"""In pixels. A small file can hold a huge image, which would need too much memory."""
_INLINE = "data:"
_PNG = b"\x89PNG\r\n\x1a\n"
_JPEG_FRAMES = (0xC0, 0xC1, 0xC2)


class _Unusable(Exception):
    def __init__(self, what: str, remedy: str) -> None:
        self.what = what
        self.remedy = remedy


def embed_logo(source: str, file: str) -> str:
    """The text with the image in place of its path, which is relative to `file`."""
    node = locate_value(source, "logo")
    if node is None or node.value.startswith(_INLINE):
        return source
    try:
        logo = _check_image(_read_file(Path(file).parent / node.value))
    except _Unusable as error:
        what = f"logo: {quote_text(node.value)} {error.what}"
        raise CommunityErrors([Problem(file, node.start_mark.line + 1, what, error.remedy)]) from None
    written = source[node.start_mark.index : node.end_mark.index]
    breaks = "\n" * written.count("\n")  # later errors keep their line numbers
    return f'{source[: node.start_mark.index]}"{write_logo(logo)}"{breaks}{source[node.end_mark.index :]}'


def _read_file(path: Path) -> bytes:
    try:
        with path.open("rb") as file:
            return file.read(LARGEST + 1)
    except (OSError, ValueError) as error:
        why = getattr(error, "strerror", None) or "invalid path"
        remedy = "put the image in the same folder as this file, and use its file name"
        raise _Unusable(f"cannot be read ({why})", remedy) from None


def write_logo(logo: Logo) -> str:
    return f"{_INLINE}{logo.media};base64,{base64.b64encode(logo.image).decode()}"


def parse_logo(value: object) -> Logo | None:
    """Parses what `write_logo` has written."""
    if value is None:
        return None
    text = value if isinstance(value, str) else ""
    try:
        image = base64.b64decode(text.partition(",")[2]) if text.startswith(_INLINE) else b""
    except ValueError:
        image = b""
    if not image:
        raise make_single_error(
            "this is not an image", "use the name of a PNG or JPEG file, such as `logo.png`"
        )
    try:
        return _check_image(image)
    except _Unusable as error:
        raise make_single_error(f"the image {error.what}", error.remedy) from None


def _check_image(image: bytes) -> Logo:
    if len(image) > LARGEST:
        raise _Unusable(
            f"is larger than {LARGEST // 1000} KB", "scale it down; a width of 600 pixels is enough"
        )
    is_png = image.startswith(_PNG)
    is_jpeg = image.startswith(b"\xff\xd8") and image[6:10] in (b"JFIF", b"Exif")  # Word files need these
    if not is_png and not is_jpeg:
        raise _Unusable("is not a PNG or JPEG that documents can display", "save it as PNG")
    try:
        width, height = _measure_png(image) if is_png else _measure_jpeg(image)
    except (struct.error, ValueError):
        width = height = 0
    if not width or not height:
        raise _Unusable("is damaged", "save it again as PNG")
    if max(width, height) > LONGEST_SIDE:
        raise _Unusable(
            f"is {width} by {height} pixels", f"scale it down to at most {LONGEST_SIDE} pixels per side"
        )
    return Logo(image, "image/png" if is_png else "image/jpeg", width, height)


def _measure_png(image: bytes) -> tuple[int, int]:
    """Width and height. Raises an error unless every chunk is there and has its checksum."""
    at = len(_PNG)
    kinds: list[bytes] = []
    while kinds[-1:] != [b"IEND"]:
        length, kind = struct.unpack_from(">I4s", image, at)
        end = at + 8 + length
        if struct.unpack_from(">I", image, end) != (zlib.crc32(image[at + 4 : end]),):
            raise ValueError
        kinds.append(kind)
        at = end + 4
    if kinds[0] != b"IHDR" or b"IDAT" not in kinds:
        raise ValueError
    width, height = struct.unpack_from(">II", image, 16)
    return width, height


def _measure_jpeg(image: bytes) -> tuple[int, int]:
    at = 2
    while True:
        mark, kind, length = struct.unpack_from(">BBH", image, at)
        if mark != 0xFF or b"\xff\xd9" not in image[at:]:
            raise ValueError
        if kind in _JPEG_FRAMES:
            height, width = struct.unpack_from(">HH", image, at + 5)
            return width, height
        at += 2 + length
