"""High-water marks of databases, kept next to the keys. Backups leave them out and so reveal old copies."""

from __future__ import annotations

import json
import re
from collections.abc import Mapping
from dataclasses import dataclass
from datetime import datetime
from pathlib import Path

from adapters.files import replace_private
from bot.domain.high_water import HighWater, join_marks

_FILE = re.compile(r"numbers-([0-9a-f]+)\.json")


@dataclass(frozen=True, slots=True)
class Marks:
    """The marks in a folder by `HighWater.life`, and files that cannot be read."""

    known: Mapping[str, HighWater]
    unreadable: tuple[Path, ...] = ()


def read_marks(folder: Path) -> Marks:
    """Reads all marks. A missing folder has none."""
    known: dict[str, HighWater] = {}
    unreadable = []
    for file in sorted(folder.iterdir()) if folder.is_dir() else ():
        if name := _FILE.fullmatch(file.name):
            try:
                known[name[1]] = _parse_mark(name[1], file.read_text("utf-8"))
            except (OSError, ValueError, LookupError, TypeError):
                unreadable.append(file)
    return Marks(known, tuple(unreadable))


def raise_mark(folder: Path, reached: HighWater) -> None:
    """Raises a database's mark, but never lowers it.

    Does nothing without the folder, which is created together with the first key. Raises OSError if the file
    cannot be written; the old mark then stays.
    """
    if not folder.is_dir():
        return
    before = read_marks(folder).known.get(reached.life)
    mark = join_marks(reached, before) if before else reached
    if mark == before:
        return
    file = folder / f"numbers-{mark.life}.json"
    content = {
        "entries": mark.entries,
        "at": mark.at and mark.at.isoformat(),
        "numbers": {**mark.numbers},
        "birth": mark.birth,
        "forgotten": sorted(mark.forgotten),
    }
    replace_private(file, json.dumps(content, indent=1).encode())


def _parse_mark(life: str, text: str) -> HighWater:
    content = json.loads(text)
    numbers = {str(name): int(number) for name, number in content["numbers"].items()}
    gone = frozenset(map(int, content.get("forgotten", ())))
    return HighWater(
        life,
        int(content["entries"]),
        datetime.fromisoformat(content["at"]),
        numbers,
        content.get("birth", ""),
        gone,
    )
