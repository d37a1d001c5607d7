"""Prepares a received file for storage: detects its type, re-encodes a picture, and computes the hash."""

import hashlib
import secrets
from dataclasses import replace
from io import BufferedRandom

from adapters.uploads.file_types import PICTURES, FileType, correct_extension
from adapters.uploads.recognition import recognise
from bot.domain.files import StoredFile


def inspect_file(file: StoredFile, spool: BufferedRandom) -> StoredFile:
    """Returns `file` with its corrected name, size, media type and hash, or raises `FileNotKept`.

    `spool` is the temporary file with the content.
    """
    kind = recognise(file.name, spool)
    return _rewrite_picture(file, spool, kind) if kind in PICTURES else _describe_content(file, spool, kind)


def _rewrite_picture(file: StoredFile, spool: BufferedRandom, kind: FileType) -> StoredFile:
    """Replaces the content of `spool` by the re-encoded picture, followed by its thumbnail."""
    from adapters.uploads.pictures import rewrite_picture  # noqa: PLC0415 - Pillow would delay the start

    picture = rewrite_picture(spool, kind)
    spool.seek(0)
    spool.truncate()
    spool.write(picture.whole.content)
    described = _describe_content(file, spool, picture.whole.kind)
    thumbnail_kind = (picture.thumbnail or picture.whole).kind
    return replace(
        described,
        thumbnail_size=spool.write(picture.thumbnail.content) if picture.thumbnail else 0,
        secret=f"{secrets.token_hex(16)}.{thumbnail_kind.extensions[0]}",
        is_scaled_down=picture.is_scaled_down,
    )


def _describe_content(file: StoredFile, spool: BufferedRandom, kind: FileType) -> StoredFile:
    spool.seek(0)
    sha256 = hashlib.file_digest(spool, "sha256").hexdigest()
    name = correct_extension(file.name, kind)
    return replace(file, name=name, size=spool.tell(), media_type=kind.media_type, sha256=sha256)
