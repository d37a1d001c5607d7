"""A store whose threads are all busy, and its answers in this state."""

import asyncio
import threading
import time
from collections.abc import AsyncIterator, Callable, Iterator
from contextlib import asynccontextmanager, contextmanager
from typing import Any

import pytest

from bot.ports import Overloaded, Transaction
from tests.rigs import waiting
from tests.rigs.waiting import comes
from tests.store.scene import Database

PATIENCE = 1.0
"""Seconds; the product's is longer."""


@asynccontextmanager
async def busy(database: Database, threads: int) -> AsyncIterator[None]:
    """Keeps all writing threads busy while the block runs."""
    begun, may_go = list[Transaction](), threading.Event()

    def work(tx: Transaction) -> None:
        begun.append(tx)
        assert may_go.wait(waiting.PATIENCE)

    under_way = [asyncio.create_task(database.store.run(work)) for _ in range(threads)]
    await comes(lambda: len(begun) == threads)
    yield
    may_go.set()
    await asyncio.gather(*under_way)


@contextmanager
def usual_patience() -> Iterator[None]:
    """Uses the product's time-outs while the block runs."""
    with pytest.MonkeyPatch.context() as patch:
        for module in ("store.engine.jobs", "store.engine.writer"):
            patch.setattr(f"{module}.MAX_QUEUE_SECONDS", PATIENCE)
        yield


async def refused(database: Database, work: Callable[[Transaction], Any]) -> None:
    """Checks that the store refuses work, neither too early nor too late."""
    began = time.monotonic()
    late = asyncio.create_task(database.store.run(work))
    # If the process pauses, both timers pause, so their order is certain.
    longest = asyncio.create_task(asyncio.sleep(PATIENCE + 0.3))
    await asyncio.wait({late, longest}, return_when=asyncio.FIRST_COMPLETED)
    assert late.done()
    assert time.monotonic() - began > PATIENCE - 0.1
    longest.cancel()
    with pytest.raises(Overloaded):
        await late
