"""An extension at the same time as the close: either it counts, or it is refused and the vote is over."""

import asyncio
import threading
import time
from datetime import UTC, datetime, timedelta
from pathlib import Path

import pytest

from bot.args import split_command
from bot.domain.votes.votes import VoteState
from bot.votes.commands import extending
from tests.rigs.timely import Timely
from tests.store.scene import waiting
from tests.votes import running
from tests.votes.voters import get_vote

pytestmark = pytest.mark.slow

EXTENSION = "extend {} by 2 days because Two delegates are travelling."
BEFORE = 0.3
"""Seconds before the close at which a race starts."""
DELAYS = (0.0, 0.28, 0.3, 0.6)
"""Seconds after which Ana extends the vote."""


class Racing(Timely):
    """A clock that runs after the test has started it."""

    ahead: timedelta | None = None

    def clock(self, reading: datetime) -> datetime:
        return self.now if self.ahead is None else reading + self.ahead

    def starts(self, at: datetime) -> None:
        """Starts the clock at this time."""
        self.ahead = at - datetime.now(UTC)

    def stops(self, at: datetime) -> None:
        self.now = at
        self.ahead = None

    def race(self, number: int, delay: float) -> bool:
        """Closes the vote, extends it `delay` seconds after the start, and returns whether it was
        extended.
        """

        async def extended() -> bool:
            await asyncio.sleep(delay)
            return not (await self.answer("ana", *split_command(EXTENSION.format(number)))).refused

        async def both() -> bool:
            asked = asyncio.ensure_future(extended())
            end = time.monotonic() + max(BEFORE, delay) + 0.2
            while time.monotonic() < end or not asked.done():
                await self.jobs.fire_timers_and_plan()
            return await asked

        return self._runner.run(both())

    def vote(self, number: int) -> tuple[VoteState, datetime]:
        vote = get_vote(self, number)
        return vote.state, vote.closes_at


def test_an_extension_that_races_the_close_holds_or_is_refused(tmp_path: Path, database_url: str) -> None:
    with Racing(tmp_path, url=database_url) as racing:
        running.begin(racing)
        outcomes = set()
        for number, delay in enumerate(DELAYS, 1):
            if number > 1:
                racing.open_motion("ana", 'training "Shall we?" closes in 5d')
            _, closes = racing.vote(number)
            begins = closes - timedelta(seconds=BEFORE)
            if delay:
                racing.starts(begins)
            else:
                racing.stops(begins)  # so that one extension is certainly in time
            extended = racing.race(number, delay)
            racing.stops(closes + timedelta(days=1))
            outcomes.add(extended)

            if extended:
                assert racing.vote(number) == (VoteState.OPEN, closes + timedelta(days=2))
            racing.later(days=int(extended), minutes=1)
            assert racing.vote(number)[0] is VoteState.CLOSED
        assert outcomes == {True, False}


@pytest.mark.parametrize("database_url", ["postgres"], indirect=True)
def test_a_close_that_waits_for_an_extension_finds_the_vote_open(
    tmp_path: Path, database_url: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The timer has locked its own row and wants the vote's. The extension does the opposite."""
    with Racing(tmp_path, url=database_url) as racing:
        running.begin(racing)
        _, closes = racing.vote(1)
        refuse = extending._check_new_deadline
        waited = threading.Event()

        def slowly(*arguments: object) -> None:
            refuse(*arguments)  # type: ignore[arg-type]
            racing.now = closes
            while not waited.is_set() and not waiting(racing):
                time.sleep(0.01)
            waited.set()

        monkeypatch.setattr(extending, "_check_new_deadline", slowly)
        racing.now = closes - timedelta(seconds=1)

        assert racing.race(1, 0)

        assert waited.is_set()
        assert racing.vote(1) == (VoteState.OPEN, closes + timedelta(days=2))
        racing.later(days=2, minutes=1)
        assert racing.vote(1)[0] is VoteState.CLOSED
