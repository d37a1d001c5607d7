"""Unpacks the files of a released version."""

from __future__ import annotations

import tarfile
from pathlib import Path


def extract_all(archive: tarfile.TarFile, folder: Path) -> None:
    """Debian 12's Python has no filters yet, and newer ones warn if none is set."""
    archive.extraction_filter = getattr(tarfile, "data_filter", None)
    archive.extractall(folder)
