"""Background work waits for a busy store, and only warns if the store stays busy."""

from __future__ import annotations

import asyncio
from collections.abc import Awaitable, Callable
from dataclasses import dataclass
from logging import Logger
from typing import TypeVar

from bot import ports

T = TypeVar("T")

PAUSES = (0.2, 0.5, 1.0, 2.0, 4.0)
"""Seconds between attempts. Together they are 8 seconds, less than `BEGINS`; a busy store takes longer."""


@dataclass(frozen=True, slots=True)
class RetryingStore:
    """Tries again if the store is busy or away for some seconds. Only for work that may be done twice.

    Without this, claimed messages would wait for the end of their lease, and sent ones would be sent again.
    """

    store: ports.Store

    async def run(self, work: Callable[[ports.Transaction], T]) -> T:
        return await _run_with_retries(lambda: self.store.run(work))

    async def read(self, work: Callable[[ports.Transaction], T]) -> T:
        return await _run_with_retries(lambda: self.store.read(work))


async def _run_with_retries(step: Callable[[], Awaitable[T]]) -> T:
    for pause in PAUSES:
        try:
            return await step()
        except (ports.Overloaded, ports.CommitUnknown):
            await asyncio.sleep(pause)
    return await step()


def log_failure(log: Logger, what: str, error: BaseException, **extra: str) -> None:
    """Logs that `what` failed. A busy or absent store is only a warning, because the work is tried again."""
    if isinstance(error, ports.Overloaded | ports.CommitUnknown):
        log.warning("%s: %s", what, error, extra=extra)
    else:
        log.error(what, exc_info=error, extra=extra)
