"""How the content of a file gets from a platform into the store."""

from __future__ import annotations

from collections.abc import AsyncGenerator
from dataclasses import dataclass
from typing import Protocol, runtime_checkable

from bot.domain.files import FileProblem, StoredFile
from bot.ports.messenger import Connection

Content = AsyncGenerator[bytes, None]
"""The bytes of a file in pieces, so that no file has to fit into memory."""


class FileNotKept(Exception):
    """A file cannot be kept, and trying again would not help."""

    def __init__(self, problem: FileProblem) -> None:
        super().__init__(problem.value)
        self.problem = problem


@dataclass(frozen=True, slots=True)
class DueDownload:
    """A download that one process has leased."""

    file: StoredFile
    connection: Connection
    source: str
    attempts: int
    """including this one"""


@runtime_checkable
class FileSource(Protocol):
    """A messenger whose platform has files."""

    def download(self, connection: Connection, source: str) -> Content:
        """The content of a `Download.source`.

        Raises `FileNotKept` if the platform refuses, and `Undelivered` if a later attempt may succeed.
        """


class FileStorage(Protocol):
    """Checks the content of files, and stores it."""

    async def save(self, file: StoredFile, content: Content) -> None:
        """Stores the content of a waiting file, and marks it as kept. It closes `content`.

        Raises `FileNotKept`, or the error of `content`. The file is then still waiting. If the file
        has stopped waiting in the meantime, this changes nothing.
        """
