"""The time limit behaves like asyncio's own."""

from __future__ import annotations

import asyncio

import pytest

from bot.service.timing import TimeLimit


async def wait_for_ever(seconds: float) -> None:
    with TimeLimit(seconds):
        await asyncio.Event().wait()


def test_a_block_that_takes_too_long_ends_and_its_task_goes_on() -> None:
    async def go_on() -> int:
        with pytest.raises(TimeoutError):
            await wait_for_ever(0)
        with TimeLimit(0):
            pass
        await asyncio.sleep(0.01)  # the second limit has passed, but its block has ended
        task = asyncio.current_task()
        assert task
        return task.cancelling()

    assert asyncio.run(go_on()) == 0


@pytest.mark.parametrize("seconds", [0, 3600])
def test_a_task_that_somebody_else_cancels_stays_cancelled(seconds: float) -> None:
    async def cancel() -> bool:
        task = asyncio.create_task(wait_for_ever(seconds))
        await asyncio.sleep(0)
        task.cancel()
        await asyncio.wait([task])
        return task.cancelled()

    assert asyncio.run(cancel())
