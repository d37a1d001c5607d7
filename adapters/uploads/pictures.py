"""Turns a picture upright, encodes it again without its metadata, and makes its thumbnail.

A small file can contain a huge picture. The limits here keep the memory for decoding one near 100 MB.
"""

import errno
import os
import warnings
from collections.abc import Iterator
from contextlib import suppress
from dataclasses import dataclass
from functools import partial
from io import BytesIO
from math import ceil, floor, sqrt
from tempfile import TemporaryFile
from typing import IO

from PIL import ExifTags, Image, ImageOps, PngImagePlugin
from PIL.JpegImagePlugin import JpegImageFile

from adapters.uploads.file_types import JPEG, PNG, WEBP, FileType
from bot.domain.files import (
    MAX_JPEG_MEGAPIXELS,
    MAX_PNG_MEGAPIXELS,
    MAX_STORED_MEGAPIXELS,
    MAX_WEBP_MEGAPIXELS,
    MEGABYTE,
    MEGAPIXEL,
    FileProblem,
)
from bot.ports.files import FileNotKept

MAX_THUMBNAIL_SIDE_PIXELS = 1024
MAX_THUMBNAIL_BYTES = 1_000_000
"""This and `MAX_THUMBNAIL_SIDE_PIXELS` are the limits of Teams for a picture in a card."""
MAX_STORED_PIXELS = MAX_STORED_MEGAPIXELS * MEGAPIXEL
MIN_SCALED_PIXELS = 2 * MEGAPIXEL
"""Scaling a picture down leaves at least this many."""
RESAMPLED_PIXELS = 3 * MEGAPIXEL
"""The size for a picture that its decoder has not made small enough."""
STRIP_ROWS = 16
"""How many rows of a copy are made at a time."""
LANCZOS_RADIUS = 3
"""How many pixels around it, counted in the copy, contribute to a resampled pixel."""
MAX_STORED_BYTES = 4 * MEGABYTE
"""A screenshot is far smaller. A photo that is larger as a PNG becomes a JPEG."""
MAX_JPEG_SIDE_PIXELS = 65_500
"""The limit of the encoder."""

MAX_DECODED_PIXELS = MAX_PNG_MEGAPIXELS * MEGAPIXEL
MAX_ORIGINAL_PIXELS = {
    JPEG: MAX_JPEG_MEGAPIXELS * MEGAPIXEL,
    PNG: MAX_DECODED_PIXELS,
    WEBP: MAX_WEBP_MEGAPIXELS * MEGAPIXEL,
}
MAX_ORIGINAL_SIDE_PIXELS = 65_535
MAX_JPEG_SAMPLES = 40_000_000
"""The limit for a JPEG with several scans, such as a progressive one.

Its decoder keeps two bytes for each sample (one colour component of one pixel).
"""
MAX_JPEG_SCANS = 1000
"""Each scan takes a pass over the whole picture. Encoders write about ten."""

_START_OF_SCAN = b"\xff\xda"

Image.MAX_IMAGE_PIXELS = max(MAX_ORIGINAL_PIXELS.values())
PngImagePlugin.MAX_TEXT_MEMORY = 8 * MEGABYTE
warnings.simplefilter("error", Image.DecompressionBombWarning)


@dataclass(frozen=True, slots=True)
class Encoded:
    kind: FileType
    content: bytes


@dataclass(frozen=True, slots=True)
class RewrittenPicture:
    whole: Encoded
    thumbnail: Encoded | None
    """None if the whole picture fits into a card."""
    is_scaled_down: bool


def rewrite_picture(file: IO[bytes], kind: FileType) -> RewrittenPicture:
    """Returns the picture as it is stored, or raises `FileNotKept`. An animation keeps its first frame."""
    try:
        with TemporaryFile() as scratch:
            picture, is_scaled_down = _read_picture(file, kind, scratch)
    except FileNotKept:
        raise
    except Image.DecompressionBombError, Image.DecompressionBombWarning:
        raise FileNotKept(FileProblem.TOO_MANY_PIXELS) from None
    except Exception as error:  # Pillow's readers raise many kinds
        if isinstance(error, OSError) and error.errno in (errno.ENOSPC, errno.EDQUOT):
            raise
        raise FileNotKept(FileProblem.DAMAGED) from error
    is_lossless = kind is PNG
    whole = _encode_within_limit(picture, MAX_STORED_BYTES, is_lossless=is_lossless)
    if max(picture.size) <= MAX_THUMBNAIL_SIDE_PIXELS and len(whole.content) <= MAX_THUMBNAIL_BYTES:
        return RewrittenPicture(whole, None, is_scaled_down)
    small = picture.resize(_fit_into_card(*picture.size), Image.Resampling.LANCZOS)
    thumbnail = _encode_within_limit(small, MAX_THUMBNAIL_BYTES, is_lossless=is_lossless)
    return RewrittenPicture(whole, thumbnail, is_scaled_down)


def _encode_within_limit(picture: Image.Image, max_bytes: int, *, is_lossless: bool) -> Encoded:
    """Encodes a lossless or transparent picture as PNG, which keeps screenshots sharp and logos transparent.

    Any other picture, and one that is too large as a PNG, becomes a JPEG on a white background.
    """
    is_transparent = picture.mode == "RGBA" and picture.getchannel("A").getextrema() != (255, 255)
    if is_lossless or is_transparent:
        content = _encode(picture if is_transparent else _flatten(picture), "PNG")
        if len(content) <= max_bytes or max(picture.size) > MAX_JPEG_SIDE_PIXELS:
            return Encoded(PNG, content)
    opaque = _flatten(picture)
    content = _encode(opaque, "JPEG", quality=85)
    return Encoded(JPEG, content if len(content) <= max_bytes else _encode(opaque, "JPEG", quality=50))


def _flatten(picture: Image.Image) -> Image.Image:
    """Returns the picture on a white background."""
    if picture.mode == "RGB":
        return picture
    opaque = Image.new("RGB", picture.size, "white")
    opaque.paste(picture, mask=picture)
    return opaque


def _read_picture(file: IO[bytes], kind: FileType, scratch: IO[bytes]) -> tuple[Image.Image, bool]:
    """Returns an upright copy without the original's metadata, and whether it is scaled down.

    A large picture is scaled by its area, so that a long screenshot keeps a readable width. The copy's pixels
    pass through the empty file `scratch`, so that they are never in memory together with the original's.
    """
    file.seek(0)
    original = _open_jpeg(file) if kind is JPEG else Image.open(file, formats=("PNG", "WEBP"))
    copies = 2 if original.get_format_mimetype() == "image/apng" else 1
    pixels = copies * original.width * original.height
    if pixels > MAX_ORIGINAL_PIXELS[kind] or max(original.size) > MAX_ORIGINAL_SIDE_PIXELS:
        raise FileNotKept(FileProblem.TOO_MANY_PIXELS)
    is_too_large = original.width * original.height > MAX_STORED_PIXELS
    if is_too_large:  # this lets the JPEG decoder work at a smaller scale
        original.draft(None, _scale_to_area(original, MIN_SCALED_PIXELS))
    if original.width * original.height > MAX_DECODED_PIXELS:  # a lossless JPEG keeps its size
        raise FileNotKept(FileProblem.TOO_MANY_PIXELS)
    needs_resampling = original.width * original.height > MAX_STORED_PIXELS
    size = _scale_to_area(original, RESAMPLED_PIXELS) if needs_resampling else original.size
    mode = "RGBA" if original.has_transparency_data else "RGB"
    scratch.writelines(_list_strips(original, mode, size))
    orientation = 1  # upright
    with suppress(SyntaxError, ValueError, OSError):  # broken metadata does not spoil a picture
        orientation = original.getexif().get(ExifTags.Base.Orientation, orientation)
    del original  # frees its memory before the copy is made
    scratch.seek(0)
    picture = Image.frombytes(mode, size, scratch.read())
    picture.getexif()[ExifTags.Base.Orientation] = orientation
    ImageOps.exif_transpose(picture, in_place=True)
    return picture, is_too_large


def _open_jpeg(file: IO[bytes]) -> JpegImageFile:
    """Opens a JPEG, and refuses it if it has several scans that would take too much memory or time to decode.

    Unlike `Image.open`, this reads only the first picture of a multi-picture (MPO) file.
    """
    original = JpegImageFile(file)
    # Pillow has stopped after the first scan's header. If that scan has all colour components, its marker is
    # this many bytes back.
    file.seek(-(8 + 2 * original.layers), os.SEEK_CUR)
    has_one_scan = file.read(2) == _START_OF_SCAN and not original.info.get("progressive")
    if has_one_scan:
        return original
    # Each colour component has a sampling factor. The one with the highest has a sample for every pixel, so
    # the picture has width * height * sum / max samples.
    samplings = [across * down for _, across, down, _ in original.layer]
    if original.width * original.height * sum(samplings) > MAX_JPEG_SAMPLES * max(samplings):
        raise FileNotKept(FileProblem.TOO_MANY_PIXELS)
    pieces = iter(partial(file.read, MEGABYTE), b"")
    scan_count = sum(piece.count(_START_OF_SCAN) for piece in pieces)
    if scan_count > MAX_JPEG_SCANS:
        raise FileNotKept(FileProblem.DAMAGED)
    return original


def _fit_into_card(width: int, height: int) -> tuple[int, int]:
    """Returns the size scaled down so that no side exceeds `MAX_THUMBNAIL_SIDE_PIXELS`."""
    scale = min(MAX_THUMBNAIL_SIDE_PIXELS / max(width, height), 1)
    return max(round(width * scale), 1), max(round(height * scale), 1)


def _scale_to_area(picture: Image.Image, pixels: int) -> tuple[int, int]:
    """Returns the size that has the picture's shape, and at least this many pixels."""
    scale = sqrt(pixels / (picture.width * picture.height))
    return ceil(picture.width * scale), ceil(picture.height * scale)


def _list_strips(original: Image.Image, mode: str, size: tuple[int, int]) -> Iterator[bytes]:
    """Yields the pixels in this mode and size, from the top down.

    It works on one strip at a time, because converting or resampling the whole picture takes further copies.
    """
    width, height = size
    scale = original.height / height
    for top in range(0, height, STRIP_ROWS):
        bottom = min(top + STRIP_ROWS, height)
        first_row = max(floor((top - LANCZOS_RADIUS) * scale), 0)
        end_row = min(ceil((bottom + LANCZOS_RADIUS) * scale), original.height)
        strip = original.crop((0, first_row, original.width, end_row))
        if strip.mode.startswith("I"):  # a conversion would clip 16-bit values instead of scaling them
            strip = strip.convert("I").point(lambda value: value / 257)  # 65535 becomes 255
        box = (0, top * scale - first_row, strip.width, min(bottom * scale - first_row, strip.height))
        yield strip.convert(mode).resize((width, bottom - top), Image.Resampling.LANCZOS, box).tobytes()


def _encode(picture: Image.Image, file_format: str, **options: int) -> bytes:
    content = BytesIO()
    picture.save(content, file_format, **options)
    return content.getvalue()
