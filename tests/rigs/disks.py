"""A disk of a given size, which only one folder fills."""

import shutil
from pathlib import Path
from types import SimpleNamespace

import pytest


def limit_disk(monkeypatch: pytest.MonkeyPatch, folder: Path, total_bytes: int) -> None:
    def measure(_path: Path) -> SimpleNamespace:
        return SimpleNamespace(free=total_bytes - sum(file.stat().st_size for file in folder.glob("*")))

    monkeypatch.setattr(shutil, "disk_usage", measure)
