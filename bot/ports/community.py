"""The port through which the store reads a community."""

from __future__ import annotations

from typing import Protocol

from bot.domain.community import Community
from bot.domain.settings import Settings


class ReadCommunity(Protocol):
    def __call__(self, source: str, settings: Settings = ..., /) -> Community:
        """Reads the text of a file with the values from chat. Raises FileRefused if they do not fit it."""
