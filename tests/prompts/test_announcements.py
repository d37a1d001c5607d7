"""The messages around a meeting: each once, at its hour, and moved with the meeting."""

from datetime import UTC, datetime, timedelta
from pathlib import Path

import pytest

from adapters.formats import community
from adapters.formats.community import read_community, write_community
from bot.ports import Uncertain
from bot.prompts.upcoming import list_upcoming_messages
from tests.prompts.prompted import BEGINS, DAY, HOUR, Coming

pytestmark = pytest.mark.slow


def test_everybody_gets_their_messages_once_at_the_right_hour_across_a_clock_change(coming: Coming) -> None:
    coming.until(BEGINS + HOUR)
    coming.does("clerk", "decide “The next meeting is in Nairobi”")
    coming.until(BEGINS + 9 * DAY)

    closed = BEGINS - 7 * DAY - HOUR
    eve = BEGINS - DAY
    call = BEGINS - HOUR / 4
    for user in ("ana", "al", "ben", "bo", "general"):
        assert coming.times(user, "Briefing") == [closed], user
    assert [coming.times(user, "starts tomorrow") for user in ("ana", "al", "ben")] == [[eve], [eve], []]
    assert (
        "14:00 (Rome time)\nYou are attending online and will vote for A."
        in coming.got("ana", "tomorrow")[0].text
    )
    assert [coming.times(user, "B cannot vote") for user in ("ben", "bo")] == [[eve - DAY], []]
    assert [coming.times(user, "Session 1 starts") for user in ("ana", "general", "al")] == [
        [call],
        [call],
        [],
    ]
    assert all(len(coming.got(user, "Agreed: The next meeting")) == 1 for user in ("ana", "al", "ben", "bo"))
    assert len(coming.got("bo")) == 2
    assert "This session has ended." in coming.platform.edited[coming.got("ana", "Session 1")[0].mark].text


def test_the_outcome_waits_for_the_last_vote(coming: Coming) -> None:
    coming.until(BEGINS + HOUR)
    coming.open_motion("clerk", "GLM “Adopt the list?” closes in 3d")
    coming.says("ana", "vote 1 yes")
    coming.until(BEGINS + 3 * DAY + HOUR / 2)
    coming.confirms("clerk", "extend 1 by 1 day because Of the holiday")
    coming.until(BEGINS + 9 * DAY)

    closes_at = coming.do(lambda tx: tx.votes.get(1).ended_at)  # type: ignore[union-attr]
    assert closes_at > BEGINS + 4 * DAY
    assert coming.times("bo", "Decisions made") == [closes_at.replace(second=0)]
    assert "Adopt the list? Passed. 1 for" in coming.got("bo", "Decisions made")[0].text


def test_somebody_who_signs_up_late_gets_the_briefing_at_once_and_only_once(coming: Coming) -> None:
    night = BEGINS - 3 * DAY - 11 * HOUR
    coming.says("bo", "attend 1 no")
    coming.until(night)
    for text in ("attend 1 online", "attend 1 in"):
        coming.says("bo", text)
        coming.says("ben", text)
    coming.until(BEGINS)

    assert coming.times("bo", "Briefing") == [night]
    assert len(coming.got("ben", "Briefing")) == 1


def test_the_secretary_sends_the_briefing_early_and_again_and_may_press_twice(coming: Coming) -> None:
    coming.until(BEGINS - 10 * DAY)
    assert "to 5 people and 1 channel" in coming.says("clerk", "brief 1")
    assert not coming.later(minutes=1)
    for until in (BEGINS - 7 * DAY + HOUR, BEGINS):
        coming.confirms("clerk", "brief 1")
        coming.later(minutes=2)
        coming.confirms("clerk", "brief 1")
        coming.until(until)

    assert [len(coming.got(user, "Briefing")) for user in ("ana", "ben", "general", "clerk")] == [3, 3, 3, 3]


@pytest.mark.parametrize("notice", [3 * DAY, 5 * HOUR])
def test_a_meeting_at_short_notice_still_gets_its_briefing(tmp_path: Path, notice: timedelta) -> None:
    begins = datetime(2026, 9, 1, 10, tzinfo=UTC) + notice
    with Coming(tmp_path, begins) as coming:
        coming.until(begins)

    assert [len(coming.got(user, "Briefing")) for user in ("ana", "al", "ben", "general")] == [1, 1, 1, 1]
    assert len(coming.got("ana", "global meeting starts")) == (notice > DAY)
    assert all([b.command for b in one.buttons].count("attend") in (0, 3) for one in coming.got("ben"))


@pytest.mark.parametrize(("shift", "briefings"), [(3 * HOUR, 1), (14 * DAY, 2)])
def test_the_messages_move_with_the_meeting(coming: Coming, shift: timedelta, briefings: int) -> None:
    coming.until(BEGINS - DAY - HOUR / 2)  # the reminders for the old date are already stored
    coming.confirms("clerk", f"meeting 1 date {BEGINS + shift:%Y-%m-%d %H:%M} UTC")
    coming.until(BEGINS + shift)

    assert coming.times("al", "starts tomorrow") == [BEGINS + shift - DAY]
    last_call = BEGINS + shift - 2 * DAY if shift > DAY else BEGINS - 2 * DAY  # a recent one is not repeated
    assert coming.times("ben", "cannot vote")[-1] == last_call
    assert coming.times("ana", "Session 1 starts") == [BEGINS + shift - HOUR / 4]
    assert [len(coming.got(user, "Briefing")) for user in ("ana", "general")] == [briefings, briefings]


def test_the_call_to_a_session_is_never_sent_late(coming: Coming) -> None:
    coming.until(BEGINS - HOUR / 4 - timedelta(seconds=1))
    coming.outage(seconds=1)
    coming._runner.run(coming.jobs.round())  # stored, and then the platform is away
    coming.outage(minutes=20)
    coming.later(hours=1)

    assert not coming.got("ana", "Session 1") + coming.got("general", "Session 1")
    assert not coming.do(lambda tx: tx.slots.list_parked())


def test_a_briefing_whose_answer_was_lost_is_not_sent_twice(coming: Coming) -> None:
    coming.until(BEGINS - 7 * DAY - HOUR - timedelta(seconds=1))
    coming.platform.failures += [Uncertain("no answer")] * 4
    coming.later(days=2)

    assert [len(coming.got(user, "Briefing")) for user in ("ana", "al", "ben", "general")] == [1, 1, 1, 1]


def test_a_delegate_without_a_sign_up_has_something_to_do_during_the_meeting(coming: Coming) -> None:
    coming.until(BEGINS + HOUR)

    assert "B cannot vote unless it signs up" in coming.says("ben", "home")
    assert "Nothing to do" not in coming.says("ben", "home")


def test_the_secretary_sees_what_is_still_to_come(coming: Coming) -> None:
    coming.until(BEGINS - 20 * DAY)

    sendings = coming.do(lambda tx: list_upcoming_messages(tx, tx.meetings.upcoming()[0]))

    rows = {one.kind: (one.first_at, len(one.readers), one.channel_count) for one in sendings}
    assert rows["briefing"] == (BEGINS - 7 * DAY - HOUR, 5, 1)
    assert rows["last-call"] == (BEGINS - 2 * DAY, 1, 0)
    assert [*rows][-2:] == ["session", "outcome"]


@pytest.mark.parametrize("ahead", [365 * DAY, 10 * HOUR])
def test_plans_made_while_the_clock_was_ahead_are_made_again(coming: Coming, ahead: timedelta) -> None:
    right = BEGINS - 7 * DAY - 3 * HOUR
    coming.until(right)
    coming.now += ahead
    coming.fire()
    coming.now = right
    coming.ticks()

    assert coming.do(lambda tx: tx.agenda.get_freeze(1)) is None
    coming.until(BEGINS)
    assert coming.times("ana", "Briefing") == [BEGINS - 7 * DAY - HOUR]
    assert coming.do(lambda tx: tx.agenda.get_freeze(1))


def test_a_file_with_its_own_prompts_gets_the_later_kinds_unless_it_switches_them_off() -> None:
    source = community.load_community_text("steering")[0] + (
        "prompts:\n  briefing: {about: missing, before: [1 day]}\n  quiet: {about: eve, sent: no}\n"
    )

    read = read_community(source, "x.yaml")

    slugs = {rule.about: rule.slug for rule in read.prompts}
    assert (slugs["missing"], slugs["briefing"], slugs["session"]) == ("briefing", "briefing-2", "session")
    assert not slugs.keys() & {"eve", "vote", "registration"}
    assert read_community(write_community(read), "again.yaml") == read


def test_the_forecast_counts_channels_only_for_the_last_time_of_a_rule(coming: Coming) -> None:
    rule = "\nprompts:\n  early-briefing: {about: briefing, before: [5 days, 2 days]}\n"
    source, _ = community.load_community_text("logistics")
    assert "\nprompts:" in source
    source = source.replace("\nprompts:", rule.rstrip("\n"), 1)
    coming.do(lambda tx: tx.load_community(read_community(source, "x.yaml"), source))

    sendings = coming.do(lambda tx: list_upcoming_messages(tx, tx.meetings.upcoming()[0]))

    assert [one.channel_count for one in sendings if one.kind == "briefing"][-2:] == [0, 1]
