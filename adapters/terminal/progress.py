"""Shows how far the clock has moved, in one line that disappears afterwards."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from datetime import datetime
from typing import TextIO

from adapters.text.bars import format_bar


class Progress:
    """Writes nothing unless the stream is a terminal."""

    def __init__(self, stream: TextIO, now: Callable[[], datetime]) -> None:
        self._stream = stream
        self._now = now
        self._journey: tuple[str, datetime, datetime] | None = None
        self._line = ""

    @contextmanager
    def measure(self, label: str, end: datetime) -> Iterator[None]:
        self._journey = (label, self._now(), end)
        self.draw()
        try:
            yield
        finally:
            self._journey = None
            self._write("")

    def draw(self) -> None:
        if self._journey:
            label, start, end = self._journey
            percent = min(int(100 * ((self._now() - start) / (end - start))), 100)
            self._write(f"{label} {format_bar(percent, 100)} {percent} %")

    def _write(self, line: str) -> None:
        if self._stream.isatty() and line != self._line:
            self._stream.write(f"\r{' ' * len(self._line)}\r{line}")
            self._stream.flush()
        self._line = line
