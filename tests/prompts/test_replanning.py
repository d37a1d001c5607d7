"""Reminders are planned again after a write, without a call from the command, and not too often."""

from collections.abc import Callable
from datetime import timedelta
from pathlib import Path
from unittest.mock import DEFAULT, Mock

import pytest

from bot.facts.prompts import replan_prompts
from bot.meetings.calendar_invitations import build_invitation_prompts
from bot.ports import Transaction
from bot.prompts import planning
from bot.service.scheduling.planner import MAX_DEBOUNCE_SECONDS, MIN_DEBOUNCE_SECONDS
from store.reminder_sources import UNREAD_TABLES
from tests.prompts.prompted import BEGINS, DAY, HOUR, Coming, Prompted

PROPOSAL = {
    "name": "Cash",
    "kind": "working",
    "purpose": "Agree how to pay in cash.",
    "objectives": "Compare providers",
    "end": "2028-12-31",
}


@pytest.fixture
def plannings(monkeypatch: pytest.MonkeyPatch) -> Mock:
    counted = Mock(wraps=planning.compute_plan)
    monkeypatch.setattr(planning, "compute_plan", counted)
    return counted


def add_meeting(bot: Prompted, ahead: timedelta) -> None:
    begins = bot.now + ahead
    bot.do(lambda tx: tx.meetings.add("Meeting", begins, begins + HOUR, "UTC", "m"))
    bot.do(replan_prompts)


def serve(bot: Prompted, after: float = 0) -> None:
    """Lets some seconds pass, and runs one round as `plenary serve` does."""
    bot.outage(seconds=after)
    bot._runner.run(bot.jobs.round())
    bot._runner.run(bot.jobs.workers.round())


def read_new(bot: Prompted, user: str, **span: float) -> str:
    return " ".join(one.text for one in bot.later(**span) if one.user == user)


def test_a_lead_who_withdraws_the_report_is_asked_for_one(bot: Prompted) -> None:
    bot.person("lea", "A", "delegate", roles=("lead",))
    add_meeting(bot, 20 * DAY)
    bot.does("lea", "update training: nothing to report")
    bot.later(minutes=30)

    bot.does("lea", "withdraw 1")

    assert "report" in read_new(bot, "lea", minutes=1)
    bot.do(replan_prompts)
    assert bot.later(minutes=1) == []


def test_a_reminder_follows_its_reader_into_another_time_zone(with_ana: Prompted) -> None:
    """The reminder is due at 15:00 UTC, when the working day in Dhaka is over."""
    bot = with_ana
    bot.until(bot.now.replace(hour=9, minute=0) + DAY)
    (ana,) = bot.do(lambda tx: tx.people.find_by_name("ana"))
    due_at = bot.now + 7 * DAY + 6 * HOUR
    bot.do(lambda tx: tx.actions.add("Book the hall", ana.id, None, due_at, 1, None))
    bot.do(replan_prompts)
    assert read_new(bot, "ana", minutes=1) == ""

    bot.does("ana", "timezone Asia/Dhaka")

    assert "Book the hall" in read_new(bot, "ana", hours=4)


def test_the_secretary_is_reminded_of_the_vacant_roles_of_an_approved_group(with_ana: Prompted) -> None:
    bot = with_ana
    add_meeting(bot, 20 * DAY)
    bot.fills("ana", "propose", PROPOSAL)
    bot.later(minutes=30)

    bot.does("clerk", "group cash approve under “Decision 9”")

    assert "Vacant role in Cash" in read_new(bot, "clerk", minutes=1)


def test_a_burst_of_writes_causes_few_plannings_and_reaches_everybody(bot: Prompted, plannings: Mock) -> None:
    add_meeting(bot, 20 * DAY)
    people = set()

    for number in range(200):  # five seconds, with a round after every tenth person
        people.add(bot.person(f"person{number}", "A"))
        if number % 10 == 0:
            bot.outage(seconds=0.25)
            bot._runner.run(bot.jobs.round())
    bot.outage(seconds=MIN_DEBOUNCE_SECONDS)
    bot._runner.run(bot.jobs.round())

    assert plannings.call_count == 4
    asked = bot.do(lambda tx: tx.deliveries.list_about(["registration"], 1))
    assert people <= {one.prompt.member_id for one in asked}


def test_a_slow_planning_delays_a_request_to_vote_by_seconds_only(
    with_ana: Prompted, plannings: Mock
) -> None:
    def take_long(_: Transaction) -> object:
        with_ana.outage(seconds=3)
        return DEFAULT

    plannings.side_effect = take_long
    serve(with_ana)
    with_ana.opens("Shall we?")

    serve(with_ana, after=MAX_DEBOUNCE_SECONDS - 1)
    assert plannings.call_count == 1

    serve(with_ana, after=1)
    assert any("Shall we?" in one.text for one in with_ana.platform.sent)


def test_tick_and_fire_plan_without_the_debounce(bot: Prompted, plannings: Mock) -> None:
    serve(bot)

    bot.person("ana", "A")
    bot.ticks()
    bot.person("ben", "A")
    bot.fire()

    assert plannings.call_count == 3


def test_sending_voting_and_looking_cause_no_planning(
    tmp_path: Path, database_url: str, plannings: Mock
) -> None:
    with Prompted(tmp_path, database_url) as bot:
        bot.person("ana", "A", "delegate")
        bot.person("ben", "B", "delegate")
        bot.says("ana", "me")  # the first request stores her conversation
        bot.opens("Shall we?")
        assert "Shall we?" in read_new(bot, "ana", minutes=1)

        for line in ("vote 1 yes", "vote 1 no", "votes"):
            bot.does("ana", line)
            bot.later(minutes=1)

    assert plannings.call_count == 1


@pytest.mark.parametrize("is_log_emptied", [False, True])
def test_a_write_that_the_snapshot_misses_is_planned_next(
    tmp_path: Path, database_url: str, monkeypatch: pytest.MonkeyPatch, *, is_log_emptied: bool
) -> None:
    """Another replica may empty the write log before this one has stored its plan."""
    with Prompted(tmp_path, database_url) as bot:
        bot.person("lea", "A", "delegate")
        begins = bot.now + 20 * DAY
        read = bot.store.read

        async def read_then_write(work: Callable[[Transaction], object]) -> object:
            found = await read(work)
            if isinstance(found, planning.PromptPlan):
                await bot.store.run(lambda tx: tx.meetings.add("Meeting", begins, begins + HOUR, "UTC", "m"))
                if is_log_emptied:
                    await bot.store.run(lambda tx: tx.writes.process())
            return found

        with monkeypatch.context() as patch:
            patch.setattr(bot.store, "read", read_then_write)
            bot.fire()

        assert "coming" in read_new(bot, "lea", seconds=1)


def test_planning_reads_no_table_whose_writes_are_ignored(coming: Coming) -> None:
    def list_sources(tx: Transaction) -> set[object]:
        planning.compute_plan(tx)
        build_invitation_prompts(tx)
        return {*tx._sql.sources}

    coming.opens("Shall we?")
    coming.does("ana", "update training: The course is ready.")
    sources: set[object] = set()
    while coming.now < BEGINS + 7 * DAY:
        coming.fire()
        sources |= coming.do(list_sources)
        coming.outage(days=1)

    assert "sign_ups" in sources
    assert sources & UNREAD_TABLES == set()
