"""Simultaneous casting and closing on PostgreSQL."""

import asyncio
import threading
import time
from collections.abc import Callable
from dataclasses import dataclass, field
from datetime import UTC, datetime, timedelta
from itertools import count

import psycopg

from bot.domain.expecting import expect
from bot.domain.people.delegations import Rank
from bot.domain.votes.ballots import CastOutcome
from bot.domain.votes.votes import Ballot, Result, Vote
from bot.ports import Transaction
from bot.ports.viewed_store import viewed_by
from bot.ports.viewers import EVERYTHING
from tests.rigs.databases import libpq_url
from tests.rigs.waiting import PATIENCE, comes, until
from tests.store.scene import (
    DAY,
    VOTERS,
    Database,
    cast,
    delegate,
    facts_for,
    identity,
    organisation,
    person,
    release_when_blocked,
    together,
    waiting,
)

Work = Callable[[Transaction], object]


def run_behind(database: Database, holder: Work, waiter: Work, between: Work = lambda tx: None) -> object:
    """The result of `waiter`, which must be seen to wait until the transaction of `holder` ends."""
    has_begun, may_go = threading.Event(), threading.Event()

    def hold(tx: Transaction) -> None:
        holder(tx)
        has_begun.set()
        assert may_go.wait(PATIENCE)

    async def scene() -> object:
        holding = asyncio.create_task(database.submit(viewed_by(EVERYTHING, hold)))
        await asyncio.to_thread(has_begun.wait, PATIENCE)
        await database.submit(viewed_by(EVERYTHING, between))
        blocked = asyncio.create_task(database.submit(viewed_by(EVERYTHING, waiter)))
        await asyncio.to_thread(until, lambda: waiting(database) == 1)
        may_go.set()
        await holding
        return await blocked

    return asyncio.run(scene())


def test_a_close_is_seen_to_wait_for_whoever_casts(postgres: Database, live_vote: Vote) -> None:
    was_cast, may_go = threading.Event(), threading.Event()
    order: list[str] = []

    def caster(tx: Transaction) -> None:
        cast(tx, live_vote.id, "Voter 0")
        was_cast.set()
        assert may_go.wait(PATIENCE)
        order.append("cast")

    def closer(tx: Transaction) -> int:
        assert was_cast.wait(PATIENCE)
        assert tx.votes.lock(live_vote.id)
        order.append("closed")
        tx.votes.close(live_vote.id, tx.now, Result.PASSED)
        return len(tx.ballots.list_current(live_vote.id))

    def watcher(tx: Transaction) -> None:
        until(lambda: waiting(postgres) == 1)
        assert order == []
        may_go.set()

    results = asyncio.run(together(postgres, caster, closer, watcher))

    assert results == [None, 1, None]
    assert order == ["cast", "closed"]


def test_whoever_casts_is_seen_to_wait_for_a_close_and_finds_it_closed(
    postgres: Database, live_vote: Vote
) -> None:
    is_locked, may_go = threading.Event(), threading.Event()

    def closer(tx: Transaction) -> datetime:
        tx.votes.lock(live_vote.id)
        is_locked.set()
        assert may_go.wait(PATIENCE)
        tx.votes.close(live_vote.id, tx.now, Result.PASSED)
        return tx.now

    def caster(tx: Transaction) -> tuple[str, bool]:
        assert is_locked.wait(PATIENCE)
        before = tx.now
        facts = facts_for(tx, live_vote.id, "Voter 0")
        return facts.vote.state.value, facts.now > before

    watcher = release_when_blocked(postgres, may_go)
    closed_at, cast_as, watched = asyncio.run(together(postgres, closer, caster, watcher))

    assert isinstance(closed_at, datetime)
    assert watched is None
    # It reads the current vote and time, not those from before it waited.
    assert cast_as == ("closed", True)


def test_casters_do_not_wait_for_one_another(postgres: Database, live_vote: Vote) -> None:
    both_have = threading.Barrier(2, timeout=PATIENCE)

    def caster(name: str) -> Callable[[Transaction], None]:
        def work(tx: Transaction) -> None:
            cast(tx, live_vote.id, name)
            both_have.wait()

        return work

    assert asyncio.run(together(postgres, caster("Voter 1"), caster("Voter 2"))) == [None, None]


def test_two_ballots_of_one_unit_come_one_after_the_other(postgres: Database, live_vote: Vote) -> None:
    """An older press that arrives while a newer one is being written must see that one."""
    now = datetime.now(UTC)

    last_click = run_behind(
        postgres,
        lambda tx: cast(tx, live_vote.id, "Voter 0", "no", now),
        lambda tx: facts_for(tx, live_vote.id, "Voter 0").last_click,
    )

    assert last_click == now


def test_a_new_delegate_waits_for_the_ballot_that_the_last_one_is_casting(
    postgres: Database, live_vote: Vote
) -> None:
    choice = run_behind(
        postgres,
        lambda tx: cast(tx, live_vote.id, "Voter 0", "no"),
        lambda tx: expect(facts_for(tx, live_vote.id, "New").current).choice,
        between=lambda tx: delegate(tx, "New", "Organisation 0"),
    )

    assert choice == "no"


def test_casting_waits_for_a_concurrent_leave_and_then_finds_no_unit(
    postgres: Database, live_vote: Vote
) -> None:
    leaver = postgres.read(lambda tx: identity(tx, "Voter 0")).member_id

    def leave(tx: Transaction) -> None:
        tx.people.set(leaver, organisation_id=None)
        tx.delegations.end_all(leaver)

    assert run_behind(postgres, leave, lambda tx: facts_for(tx, live_vote.id, "Voter 0").unit) is None


def test_the_clock_is_read_again_even_for_those_who_have_no_ballot(
    postgres: Database, live_vote: Vote
) -> None:
    postgres.run(lambda tx: delegate(tx, "Outsider", "Elsewhere"))
    postgres.run(lambda tx: person(tx, "Nobody"))

    def elapsed(name: str) -> Callable[[Transaction], timedelta]:
        def work(tx: Transaction) -> timedelta:
            before = tx.now
            return facts_for(tx, live_vote.id, name).now - before

        return work

    for name in ("Outsider", "Nobody"):
        assert postgres.run(elapsed(name)) > timedelta(0)


def test_a_person_cannot_cast_for_two_units_at_once(postgres: Database, live_vote: Vote) -> None:
    moved = postgres.read(lambda tx: identity(tx, "Voter 0")).member_id

    def move(tx: Transaction) -> None:
        tx.delegations.end_all(moved)
        tx.delegations.appoint(organisation(tx, "Organisation 1").id, moved, Rank.DELEGATE, None)

    assert run_behind(
        postgres,
        lambda tx: cast(tx, live_vote.id, "Voter 0"),
        lambda tx: facts_for(tx, live_vote.id, "Voter 0").has_voted_for_other_unit,
        between=move,
    )


@dataclass
class Race:
    """Ten people vote as fast as they can while the vote closes."""

    database: Database
    vote: Vote
    acknowledged: dict[str, str] = field(default_factory=dict)
    counted: dict[str, str] = field(default_factory=dict)
    refused: int = 0
    over: bool = False

    async def run(self) -> None:
        await asyncio.gather(self.closer(), *(self.voter(f"Voter {number}") for number in range(VOTERS)))

    async def voter(self, name: str) -> None:
        for number in count():
            if self.over:
                return
            try:
                unit = await self.database.submit(
                    viewed_by(EVERYTHING, lambda tx, n=number: self.press(tx, name, str(n)))
                )
            except LookupError:
                self.refused += 1
            else:
                self.acknowledged[unit] = str(number)

    async def closer(self) -> None:
        await comes(lambda: len(self.acknowledged) > 3)
        self.counted = await self.database.submit(viewed_by(EVERYTHING, self.close))
        await comes(lambda: self.refused > 3)
        self.over = True

    def press(self, tx: Transaction, name: str, choice: str) -> str:
        facts = facts_for(tx, self.vote.id, name)
        assert facts.unit is not None
        if facts.vote.state != "open":
            raise LookupError("closed")
        ballot = Ballot(facts.unit.id, Rank.DELEGATE, choice, facts.identity_id, 1, facts.now)
        tx.casting.cast(self.vote.id, ballot, CastOutcome.COUNTED)
        return facts.unit.id

    def close(self, tx: Transaction) -> dict[str, str]:
        tx.votes.lock(self.vote.id)
        ballots = {ballot.unit: ballot.choice for ballot in tx.ballots.list_current(self.vote.id)}
        tx.votes.close(self.vote.id, tx.now, Result.PASSED)
        return ballots


def test_a_ballot_that_races_the_close_is_either_counted_or_refused(
    postgres: Database, live_vote: Vote
) -> None:
    race = Race(postgres, live_vote)

    asyncio.run(race.run())

    assert race.counted == race.acknowledged
    assert len(race.acknowledged) > 3
    assert race.refused > 3
    stored = postgres.read(lambda tx: {b.unit: b.choice for b in tx.ballots.list_current(live_vote.id)})
    assert stored == race.counted


def test_a_new_ballot_queues_behind_a_close_that_waits_for_the_lock(
    postgres: Database, live_vote: Vote
) -> None:
    """Voters share their lock, so many of them could delay a close forever."""
    was_cast, may_go = threading.Event(), threading.Event()

    def first(tx: Transaction) -> None:
        cast(tx, live_vote.id, "Voter 0")
        was_cast.set()
        assert may_go.wait(PATIENCE)

    def closer(tx: Transaction) -> None:
        assert was_cast.wait(PATIENCE)
        tx.votes.lock(live_vote.id)
        tx.votes.close(live_vote.id, tx.now, Result.PASSED)

    def second(tx: Transaction) -> str:
        until(lambda: waiting(postgres) == 1)
        return facts_for(tx, live_vote.id, "Voter 1").vote.state.value

    def watcher(tx: Transaction) -> None:
        until(lambda: waiting(postgres) == 2)
        may_go.set()

    assert asyncio.run(together(postgres, first, closer, second, watcher)) == [None, None, "closed", None]


def test_the_databases_clock_is_the_clock(postgres: Database) -> None:
    def readings(tx: Transaction) -> tuple[datetime, datetime]:
        first = tx.now
        time.sleep(0.02)
        return first, tx.now

    postgres.now = None
    with psycopg.connect(libpq_url(postgres.url)) as connection:
        (before,) = connection.execute("SELECT clock_timestamp()").fetchone() or (None,)
        first, second = postgres.run(readings)
        (after,) = connection.execute("SELECT clock_timestamp()").fetchone() or (None,)

    assert before < first == second < after
    assert after - before < timedelta(days=1) < 2 * DAY
