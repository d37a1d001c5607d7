"""Writes private files and zip archives."""

from __future__ import annotations

import os
import secrets
from collections.abc import Mapping
from io import BytesIO
from pathlib import Path
from zipfile import ZIP_DEFLATED, ZipFile, ZipInfo


def write_private(file: Path, content: bytes) -> None:
    """Writes a new file that only its owner can read, and waits until the disk has it; raises OSError."""
    descriptor = os.open(file, os.O_WRONLY | os.O_CREAT | os.O_EXCL | os.O_CLOEXEC, 0o600)
    with os.fdopen(descriptor, "wb") as opened:
        opened.write(content)
        opened.flush()
        os.fsync(opened.fileno())


def replace_private(file: Path, content: bytes) -> None:
    """Like `write_private`, but replaces an existing file, whole or not at all."""
    draft = file.with_name(f"{file.name}.{secrets.token_hex(8)}")
    try:
        write_private(draft, content)
        draft.replace(file)
    finally:
        draft.unlink(missing_ok=True)


def write_zip(contents: Mapping[str, bytes], compression: int = ZIP_DEFLATED) -> bytes:
    """Packs files by name. They get no date, so the same files always give the same bytes."""
    packed = BytesIO()
    with ZipFile(packed, "w") as archive:
        for name, content in contents.items():
            archive.writestr(ZipInfo(name), content, compression)
    return packed.getvalue()
