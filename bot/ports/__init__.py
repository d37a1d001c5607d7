"""What the core needs from outside: the store, messengers, and the values they exchange."""

from __future__ import annotations

from collections.abc import Callable, Hashable
from typing import TYPE_CHECKING, Protocol, TypeVar

from bot.ports.messenger import (
    MAIL,
    Address,
    ConnectionBroken,
    ContentRejected,
    Deferred,
    Forbidden,
    Gone,
    Messenger,
    Missing,
    Throttled,
    Uncertain,
    Undelivered,
)

if TYPE_CHECKING:
    from store.transaction import Transaction
else:
    Transaction = object  # the core needs the type, but must not import the store

__all__ = [
    "MAIL",
    "Address",
    "CommitUnknown",
    "ConnectionBroken",
    "ContentRejected",
    "Deferred",
    "Forbidden",
    "Gone",
    "Messenger",
    "Missing",
    "Overloaded",
    "Store",
    "Throttled",
    "Transaction",
    "Uncertain",
    "Undelivered",
    "WouldWrite",
]  # fmt: skip

T = TypeVar("T")


class Overloaded(Exception):
    """The work could not begin in time, usually because the store is busy. The caller can try again."""


class CommitUnknown(Exception):
    """The connection or the disk failed during the commit. Nobody knows yet whether the work is done."""


class WouldWrite(Exception):
    """Work has come to its first change after `forbid_writing`."""


class Store(Protocol):
    """The store. Asynchronous code can only use it through `run` and `read`."""

    async def run(self, work: Callable[[Transaction], T], *, batched: bool = False) -> T:
        """Runs `work` in a durable transaction and answers after its commit; an exception rolls back.

        If it conflicts with another transaction, it is rolled back and runs again, so it must change nothing
        else. Work that is `batched` may share its transaction with other such work. It claims what it locks.

        Raises `Overloaded` if the work could not begin in time or the database was lost before the commit. It
        was not done then. Raises `CommitUnknown` if nobody can tell.
        """

    async def read(self, work: Callable[[Transaction], T]) -> T:
        """Runs `work` on a snapshot; writing in it is an error. Never waits for the writer."""

    async def read_version(self) -> Hashable:
        """A value that differs from all earlier ones once anybody has committed a change."""

    def listen(self, heard: Callable[[], None]) -> None:
        """Calls `heard` in the running event loop whenever another process has numbered events."""

    async def healthy(self) -> bool:
        """Whether the database answers, asked now."""

    async def close(self) -> None:
        """Finishes all work and closes the database."""
