"""A time limit for the steps of every ballot, where `asyncio.timeout` would take three times as long."""

from __future__ import annotations

import asyncio


class TimeLimit:
    """Cancels the task if its `with` block takes longer than `seconds`, and raises TimeoutError instead."""

    def __init__(self, seconds: float) -> None:
        self._seconds = seconds
        self._cancelled: asyncio.Task[object] | None = None

    def __enter__(self) -> None:
        self._timer = asyncio.get_running_loop().call_later(
            self._seconds, self._cancel, asyncio.current_task()
        )

    def __exit__(self, kind: type[BaseException] | None, *_: object) -> None:
        self._timer.cancel()
        if self._cancelled and not self._cancelled.uncancel() and kind is asyncio.CancelledError:
            raise TimeoutError

    def _cancel(self, task: asyncio.Task[object] | None) -> None:
        if task and task.cancel():
            self._cancelled = task
