"""Turns a picture upright, shrinks it, and writes it again without its metadata."""

from __future__ import annotations

from io import BytesIO
from typing import IO

from PIL import Image, ImageOps

from adapters.uploads.file_types import JPEG, PNG, FileType
from bot.domain.files import FileProblem
from bot.ports.files import FileNotKept

LONGEST_SIDE = 1024
LARGEST_PICTURE = 1_000_000
"""Pixels and bytes that Teams allows for a picture in a card."""
MOST_PIXELS = 16_000_000


def rewrite_picture(file: IO[bytes]) -> tuple[FileType, bytes]:
    """Raises `FileNotKept` if the picture is damaged or too large."""
    try:
        with Image.open(file, formats=("JPEG", "PNG", "WEBP")) as original:
            original.draft(None, (LONGEST_SIDE, LONGEST_SIDE))
            if original.width * original.height > MOST_PIXELS:
                raise FileNotKept(FileProblem.TOO_MANY_PIXELS)
            is_png = original.format == "PNG"
            original.thumbnail((LONGEST_SIDE, LONGEST_SIDE))
            picture = ImageOps.exif_transpose(original).convert("RGBA" if is_png else "RGB")
    except Image.DecompressionBombError:
        raise FileNotKept(FileProblem.TOO_MANY_PIXELS) from None
    except (OSError, SyntaxError, ValueError):
        raise FileNotKept(FileProblem.DAMAGED) from None
    picture.info.clear()
    if is_png and len(content := _encode(picture, "PNG")) <= LARGEST_PICTURE:
        return PNG, content
    return JPEG, _encode(picture.convert("RGB"), "JPEG")


def _encode(picture: Image.Image, file_format: str) -> bytes:
    content = BytesIO()
    picture.save(content, file_format)
    return content.getvalue()
