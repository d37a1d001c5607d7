"""Turns a picture upright, shrinks it, and writes it again without its metadata.

The limits keep the memory for decoding a picture near 100 MB, however small its file is.
"""

from __future__ import annotations

import os
import warnings
from contextlib import suppress
from functools import partial
from io import BytesIO
from math import ceil
from typing import IO

from PIL import ExifTags, Image, ImageOps, PngImagePlugin
from PIL.JpegImagePlugin import JpegImageFile

from adapters.uploads.file_types import JPEG, PNG, WEBP, FileType
from bot.domain.files import MEGABYTE, FileProblem
from bot.ports.files import FileNotKept

LONGEST_SIDE = 1024
LARGEST_PICTURE = 1_000_000
"""Pixels and bytes that Teams allows for a picture in a card."""

MOST_PIXELS = {JPEG: 210_000_000, PNG: 16_000_000, WEBP: 5_000_000}
"""A JPEG is decoded at a smaller scale. The decoder for WebP keeps four copies."""
LONGEST_ORIGINAL_SIDE = 65_535
MOST_SAMPLES = 40_000_000
"""For a JPEG with several scans, such as a progressive one. Its decoder keeps two bytes for each sample."""
MOST_SCANS = 1000
"""Each scan takes a pass over the whole picture. Encoders write about ten."""

_START_OF_SCAN = b"\xff\xda"

Image.MAX_IMAGE_PIXELS = MOST_PIXELS[PNG]
PngImagePlugin.MAX_TEXT_MEMORY = 8 * MEGABYTE
warnings.simplefilter("error", Image.DecompressionBombWarning)


def rewrite_picture(file: IO[bytes], kind: FileType) -> tuple[FileType, bytes]:
    """The new type and content; raises `FileNotKept`. Of an animation, only the first frame stays."""
    try:
        picture = _read_picture(file, kind)
    except FileNotKept:
        raise
    except (Image.DecompressionBombError, Image.DecompressionBombWarning):
        raise FileNotKept(FileProblem.TOO_MANY_PIXELS) from None
    except Exception as error:  # Pillow's readers raise many kinds
        raise FileNotKept(FileProblem.DAMAGED) from error
    return _write_picture(picture, is_lossless=kind is PNG)


def _write_picture(picture: Image.Image, *, is_lossless: bool) -> tuple[FileType, bytes]:
    """PNG keeps screenshots sharp and logos transparent. A large one becomes a JPEG on white."""
    opaque = Image.new("RGB", picture.size, "white")
    opaque.paste(picture, mask=picture)
    is_transparent = picture.getchannel("A").getextrema() != (255, 255)
    if is_lossless or is_transparent:
        content = _encode(picture if is_transparent else opaque, "PNG")
        if len(content) <= LARGEST_PICTURE:
            return PNG, content
    content = _encode(opaque, "JPEG", quality=85)
    return JPEG, content if len(content) <= LARGEST_PICTURE else _encode(opaque, "JPEG", quality=50)


def _read_picture(file: IO[bytes], kind: FileType) -> Image.Image:
    """A new RGBA picture that has only the pixels of the original."""
    file.seek(0)
    original = _open_jpeg(file) if kind is JPEG else Image.open(file, formats=("PNG", "WEBP"))
    copies = 2 if original.get_format_mimetype() == "image/apng" else 1
    pixels = copies * original.width * original.height
    if pixels > MOST_PIXELS[kind] or max(original.size) > LONGEST_ORIGINAL_SIDE:
        raise FileNotKept(FileProblem.TOO_MANY_PIXELS)
    original.draft(None, _fit(*original.size))
    picture = _reduce(original)
    with suppress(SyntaxError, ValueError, OSError):  # broken metadata does not spoil a picture
        picture.getexif()[ExifTags.Base.Orientation] = original.getexif().get(ExifTags.Base.Orientation, 1)
    del original  # frees its memory before the next copy is made
    picture.thumbnail((LONGEST_SIDE, LONGEST_SIDE), Image.Resampling.LANCZOS)
    ImageOps.exif_transpose(picture, in_place=True)
    return picture


def _open_jpeg(file: IO[bytes]) -> JpegImageFile:
    """Unlike `Image.open`, this accepts all pixels of a phone, and reads only the first picture of an MPO."""
    original = JpegImageFile(file)
    file.seek(-(8 + 2 * original.layers), os.SEEK_CUR)  # the length of a scan's header with all components
    has_one_scan = file.read(2) == _START_OF_SCAN and not original.info.get("progressive")
    if has_one_scan:
        return original
    samplings = [across * down for _, across, down, _ in original.layer]
    if original.width * original.height * sum(samplings) > MOST_SAMPLES * max(samplings):
        raise FileNotKept(FileProblem.TOO_MANY_PIXELS)
    if sum(piece.count(_START_OF_SCAN) for piece in iter(partial(file.read, MEGABYTE), b"")) > MOST_SCANS:
        raise FileNotKept(FileProblem.DAMAGED)
    return original


def _fit(width: int, height: int) -> tuple[int, int]:
    scale = min(LONGEST_SIDE / max(width, height), 1)
    return max(round(width * scale), 1), max(round(height * scale), 1)


def _reduce(original: Image.Image) -> Image.Image:
    """Shrinks a picture by a whole factor. It converts one strip at a time, to save a copy of the whole."""
    factor = max(max(original.size) // LONGEST_SIDE, 1)
    width, height = original.size
    reduced = Image.new("RGBA", (ceil(width / factor), ceil(height / factor)))
    for top in range(0, height, 16 * factor):
        strip = original.crop((0, top, width, min(top + 16 * factor, height)))
        if strip.mode.startswith("I"):  # a conversion would cut off 16 bits, instead of scaling them
            strip = strip.convert("I").point(lambda value: value / 257)
        reduced.paste(strip.convert("RGBA").reduce(factor), (0, top // factor))
    return reduced


def _encode(picture: Image.Image, file_format: str, **options: int) -> bytes:
    content = BytesIO()
    picture.save(content, file_format, **options)
    return content.getvalue()
