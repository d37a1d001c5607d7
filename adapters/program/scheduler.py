"""Runs periodic work with APScheduler, also when somebody sets the system clock."""

from __future__ import annotations

import asyncio
import logging
import time
from collections.abc import Awaitable, Callable
from datetime import UTC, datetime, timedelta

from apscheduler.schedulers.asyncio import AsyncIOScheduler
from apscheduler.triggers.interval import IntervalTrigger

from bot.sending import log_failure

log = logging.getLogger("plenary.clock")
logging.getLogger("apscheduler").setLevel(logging.ERROR)  # it warns whenever a job outlasts its interval

Step = Callable[[], Awaitable[None]]

REST = 0.3
"""Shortest pause in seconds before a woken job, because hundreds of ballots a second may wake it."""
GUARD_SECONDS = 1.0
"""Seconds between two checks whether the system clock was set back."""
JUMP = 3600.0
"""Seconds from which a change of the clock counts as a jump. NTP corrects far less."""
DOUBT = 600.0
"""Seconds after which a clock that was set ahead is believed."""


class Scheduler:
    """Runs jobs from `start` to `stop`. A missed run does no harm, because what is due is in the store."""

    def __init__(self) -> None:
        self._scheduler = AsyncIOScheduler(timezone=UTC, job_defaults={"misfire_grace_time": None})
        self._jumps = Jumps()
        self._jobs: list[Job] = []
        self._guard: asyncio.Task[None] | None = None

    def repeat(self, step: Step, seconds: float = 1.0, *, is_final: bool = False) -> Job:
        """Runs `step` at the start and then every `seconds`, never twice at once.

        A step that `is_final` cannot be undone, so it pauses after the clock has jumped ahead.
        """

        async def step_unless_doubtful() -> None:
            if not self._jumps.is_doubtful():
                await step()

        self._jobs.append(Job(self._scheduler, step_unless_doubtful if is_final else step, seconds))
        return self._jobs[-1]

    def start(self) -> None:
        self._scheduler.start()
        self._guard = asyncio.create_task(self._guard_jobs())

    async def stop(self) -> None:
        """Waits for running jobs, so that the store knows what they have done."""
        if self._guard:
            self._guard.cancel()
            self._scheduler.pause()
            for job in self._jobs:
                await job.stop()
            self._scheduler.shutdown(wait=False)

    async def _guard_jobs(self) -> None:
        """If the system clock is set back, APScheduler would wait until the old time returns."""
        while True:
            await asyncio.sleep(GUARD_SECONDS)
            for job in self._jobs:
                if job.is_stranded:
                    job.run_in(0)


class Job:
    """A step that the scheduler repeats."""

    def __init__(self, scheduler: AsyncIOScheduler, step: Step, seconds: float) -> None:
        self._step = step
        self._seconds = seconds
        self._running = asyncio.Lock()
        self._is_woken = self._is_stopped = False
        self._rested_at = 0.0
        self._job = scheduler.add_job(self._run, _Pause(seconds=seconds), next_run_time=datetime.now(UTC))

    @property
    def is_stranded(self) -> bool:
        """Whether the next run is further away than it can have been planned."""
        return bool(self._job.next_run_time > datetime.now(UTC) + timedelta(seconds=self._seconds + REST))

    def wake(self) -> None:
        """Runs the step soon. If it is running, its next regular run follows."""
        if not (self._is_woken or self._is_stopped or self._running.locked()):
            self._is_woken = True
            self.run_in(max(0, self._rested_at - time.monotonic()))

    def run_in(self, seconds: float) -> None:
        self._job = self._job.modify(next_run_time=datetime.now(UTC) + timedelta(seconds=seconds))

    async def stop(self) -> None:
        async with self._running:
            self._is_stopped = True

    async def _run(self) -> None:
        async with self._running:
            try:
                if not self._is_stopped:
                    await self._step()
            except Exception as error:  # noqa: BLE001 - the next run may succeed
                log_failure(log, "a repeated step failed", error, step=repr(self._step))
        self._is_woken, self._rested_at = False, time.monotonic() + REST


class _Pause(IntervalTrigger):  # type: ignore[misc]
    """Counts from now. Otherwise APScheduler lists every missed second after the clock has jumped ahead."""

    def get_next_fire_time(self, _: datetime | None, now: datetime) -> datetime:
        return now + timedelta(seconds=self.interval_length)


class Jumps:
    """Notices that the system clock was set ahead, because a vote that closes cannot be opened again.

    A pause of a virtual machine looks the same. Work is then some minutes late.
    """

    def __init__(self) -> None:
        self._usual = _read_difference()
        self._doubted_at: float | None = None

    def is_doubtful(self) -> bool:
        """Whether the clock was set ahead a short time ago, and may be set back."""
        difference, now = _read_difference(), time.monotonic()
        if difference - self._usual > JUMP:
            if self._doubted_at is None:
                self._doubted_at = now
                log.error(
                    "the system clock jumped ahead by %.0f s; nothing closes for %.0f s, in case it is wrong",
                    difference - self._usual,
                    DOUBT,
                )
            if now - self._doubted_at < DOUBT:
                return True
        self._usual, self._doubted_at = difference, None
        return False


def _read_difference() -> float:
    """Seconds between the system clock and one that nobody can set."""
    return time.time() - time.clock_gettime(getattr(time, "CLOCK_BOOTTIME", time.CLOCK_MONOTONIC))
