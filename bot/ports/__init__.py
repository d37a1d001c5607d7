"""The interfaces through which the core uses the store and the messengers, and their values.

`store/` and `adapters/` implement them, so that `bot/` does not have to import either.
"""

from collections.abc import Callable, Hashable
from typing import TYPE_CHECKING, Protocol

from bot.ports.messenger import (
    EMAIL_TENANT,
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
    "EMAIL_TENANT",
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


class Overloaded(Exception):
    """The work could not begin in time, usually because the store is busy. The caller can try again."""


class CommitUnknown(Exception):
    """The connection or the disk failed during the commit, so it is unknown whether the work was saved."""


class WouldWrite(Exception):
    """Stops a dry run at its first write.

    A transaction raises it once its `forbid_writing` has been called.
    """


class Store(Protocol):
    """The database. Asynchronous code can only use it through `run` and `read`."""

    async def run[T](self, work: Callable[[Transaction], T], *, batched: bool = False) -> T:
        """Runs `work` in a durable transaction, and returns its result after the commit.

        An exception rolls the transaction back. After a conflict with another transaction, `work` is rolled
        back and run again, so it must have no other side effects.

        With `batched`, `work` may share its transaction with other batched work, which the database's locks
        cannot keep out. So it must also reserve a key for whatever it locks, with `claim`. Other work of the
        batch that claims the same key is deferred.

        Raises `Overloaded` if the work could not begin in time, or if the database was lost before the
        commit; nothing was saved then. Raises `CommitUnknown` if the outcome is unknown.
        """

    async def read[T](self, work: Callable[[Transaction], T]) -> T:
        """Runs `work` on a snapshot; writing in it is an error. Never waits for the writer."""

    async def read_version(self) -> Hashable:
        """Returns a value that differs from all earlier ones once any process has committed a change."""

    def listen(self, on_event: Callable[[], None]) -> None:
        """Calls `on_event` in the running event loop whenever another process has added events to the record.

        It may also be called for this process's own events, and after a reconnect.
        """

    async def healthy(self) -> bool:
        """Queries the database, and returns whether it answers."""

    async def close(self) -> None:
        """Finishes all work and closes the database."""
