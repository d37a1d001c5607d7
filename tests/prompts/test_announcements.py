"""The messages around a meeting: each once, at its hour, and moved with the meeting."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import closing
from datetime import UTC, datetime, timedelta
from pathlib import Path

import pytest

from adapters import community
from adapters.community import read_community, write_community
from bot.domain.people.people import IdentityKey, Platform
from bot.meetings.agenda import keep_agenda_open
from bot.meetings.calendar import plan_meeting
from bot.ports import Transaction, Uncertain
from bot.prompts.upcoming import list_sendings
from bot.requests import ConversationKey, Hints
from tests.prompts.prompted import DAY, HOUR, Prompted
from tests.rigs.recorder import Sent

BEGINS = datetime(2026, 10, 27, 13, tzinfo=UTC)
"""14:00 in Rome, two days after the clocks went back."""
TITLES = ("Briefing", "cannot vote", "begins", "decided")


class Coming(Prompted):
    """Ana and Ben are delegates. Ana joins online, her colleague Al in the room, and Ben says nothing."""

    wants_fewer = False

    def __init__(self, folder: Path, begins: datetime = BEGINS) -> None:
        super().__init__(folder)
        self.now = max(self.now, begins - 22 * DAY)
        self.person("ana", "A", "delegate", zone="Europe/Rome")
        self.person("al", "A")
        self.person("ben", "B", "delegate")
        self.person("bo", "B")

        def plan(tx: Transaction) -> None:
            meeting = tx.meetings.add("Meeting", begins, begins + 4 * HOUR, "Europe/Rome", "m")
            tx.meetings.set_link(meeting.id, "https://call.example.org/1")
            keep_agenda_open(tx, meeting)
            plan_meeting(tx, meeting)
            channel = ConversationKey(Platform.WEB, "web", "general", personal=False)
            tx.accounts.meet(IdentityKey(Platform.WEB, "web", "clerk"), channel, Hints(reference="there"))
            known = tx.conversations.get(channel)
            assert known
            tx.conversations.follow(known.id, tx.groups.plenary.id, ("en",))

        self.do(plan)
        self.says("ana", "attend 1 online")
        self.says("al", "attend 1 in")

    def got(self, user: str, word: str = "") -> list[Sent]:
        words = [word] if word else TITLES
        return [one for one in self.platform.sent if one.user == user and any(w in one.text for w in words)]

    def times(self, user: str, word: str) -> list[datetime]:
        return [one.at.replace(second=0) for one in self.got(user, word)]


@pytest.fixture
def bot(tmp_path: Path) -> Iterator[Coming]:
    with closing(Coming(tmp_path)) as made:
        yield made


def test_everybody_gets_their_messages_once_at_the_right_hour_across_a_clock_change(bot: Coming) -> None:
    bot.until(BEGINS + HOUR)
    bot.says("clerk", "decide “The next meeting is in Nairobi”")
    bot.until(BEGINS + 9 * DAY)

    closed, eve, call = BEGINS - 7 * DAY - HOUR, BEGINS - DAY, BEGINS - HOUR / 4
    for user in ("ana", "al", "ben", "general"):
        assert bot.times(user, "Briefing") == [closed], user
    assert [bot.times(user, "begins tomorrow") for user in ("ana", "al", "ben")] == [[eve], [eve], []]
    assert "tomorrow at 14:00\nYou join online. You vote for A." in bot.got("ana", "tomorrow")[0].text
    assert [bot.times(user, "B cannot vote tomorrow") for user in ("ben", "bo")] == [[eve], []]
    assert [bot.times(user, "Session 1 begins") for user in ("ana", "general", "al")] == [[call], [call], []]
    assert all(len(bot.got(user, "Agreed: The next meeting")) == 1 for user in ("ana", "al", "ben", "bo"))
    assert len(bot.got("bo")) == 1
    assert bot.platform.edited[bot.got("ana", "Session 1")[0].mark].card.title == "Session 1 is over"


def test_the_outcome_waits_for_the_last_vote(bot: Coming) -> None:
    bot.until(BEGINS + HOUR)
    bot.says("clerk", "motion GLM “Adopt the list?” closes in 3d")
    bot.says("clerk", "open 1")
    bot.says("ana", "vote 1 yes")
    bot.until(BEGINS + 3 * DAY + HOUR / 2)
    bot.confirms("clerk", "extend 1 by 1 day because Of the holiday")
    bot.until(BEGINS + 9 * DAY)

    closes_at = bot.do(lambda tx: tx.votes.get(1).ended_at)  # type: ignore[union-attr]
    assert closes_at > BEGINS + 4 * DAY
    assert bot.times("bo", "decided") == [closes_at.replace(second=0)]
    assert "Adopt the list? Passed. 1 for" in bot.got("bo")[0].text


def test_somebody_who_signs_up_late_gets_the_briefing_at_once_and_only_once(bot: Coming) -> None:
    night = BEGINS - 3 * DAY - 11 * HOUR
    bot.until(night)
    for text in ("attend 1 online", "attend 1 in"):
        bot.says("bo", text)
        bot.says("ben", text)
    bot.until(BEGINS)

    assert bot.times("bo", "Briefing") == [night]
    assert len(bot.got("ben", "Briefing")) == 1


def test_the_secretary_sends_the_briefing_early_and_again_and_may_press_twice(bot: Coming) -> None:
    bot.until(BEGINS - 10 * DAY)
    assert "to 3 people and 1 channel" in bot.says("clerk", "brief 1")
    assert not bot.later(minutes=1)
    for until in (BEGINS - 7 * DAY + HOUR, BEGINS):
        bot.confirms("clerk", "brief 1")
        bot.later(minutes=2)
        bot.confirms("clerk", "brief 1")
        bot.until(until)

    assert [len(bot.got(user, "Briefing")) for user in ("ana", "ben", "general", "clerk")] == [3, 3, 3, 2]


@pytest.mark.parametrize("notice", [3 * DAY, 5 * HOUR])
def test_a_meeting_at_short_notice_still_gets_its_briefing(tmp_path: Path, notice: timedelta) -> None:
    begins = datetime(2026, 9, 1, 10, tzinfo=UTC) + notice
    bot = Coming(tmp_path, begins)
    bot.until(begins)
    bot.close()

    assert [len(bot.got(user, "Briefing")) for user in ("ana", "al", "ben", "general")] == [1, 1, 1, 1]
    assert len(bot.got("ana", "global meeting begins")) == (notice > DAY)
    assert all([b.command for b in one.buttons].count("attend") in (0, 3) for one in bot.got("ben"))


@pytest.mark.parametrize(("shift", "briefings"), [(3 * HOUR, 1), (14 * DAY, 2)])
def test_the_messages_move_with_the_meeting(bot: Coming, shift: timedelta, briefings: int) -> None:
    bot.until(BEGINS - DAY - HOUR / 2)  # the reminders for the old date are already stored
    bot.confirms("clerk", f"meeting 1 date {BEGINS + shift:%Y-%m-%d %H:%M} UTC")
    bot.until(BEGINS + shift)

    assert bot.times("al", "begins tomorrow") == bot.times("ben", "cannot vote") == [BEGINS + shift - DAY]
    assert bot.times("ana", "Session 1 begins") == [BEGINS + shift - HOUR / 4]
    assert [len(bot.got(user, "Briefing")) for user in ("ana", "general")] == [briefings, briefings]


def test_the_call_to_a_session_is_never_sent_late(bot: Coming) -> None:
    bot.until(BEGINS - HOUR / 4 - timedelta(seconds=1))
    bot.outage(seconds=1)
    bot._runner.run(bot.duties.round())  # stored, and then the platform is away
    bot.outage(minutes=20)
    bot.later(hours=1)

    assert not bot.got("ana", "Session 1") + bot.got("general", "Session 1")
    assert not bot.do(lambda tx: tx.slots.list_parked())


def test_a_briefing_whose_answer_was_lost_is_not_sent_twice(bot: Coming) -> None:
    bot.until(BEGINS - 7 * DAY - HOUR - timedelta(seconds=1))
    bot.platform.failures += [Uncertain("no answer")] * 4
    bot.later(days=2)

    assert [len(bot.got(user, "Briefing")) for user in ("ana", "al", "ben", "general")] == [1, 1, 1, 1]


def test_a_delegate_without_a_sign_up_has_something_to_do_during_the_meeting(bot: Coming) -> None:
    bot.until(BEGINS + HOUR)

    assert "B cannot vote unless it signs up" in bot.says("ben", "home")
    assert "Nothing to do" not in bot.says("ben", "home")


def test_the_secretary_sees_what_is_still_to_come(bot: Coming) -> None:
    bot.until(BEGINS - 20 * DAY)

    coming = bot.do(lambda tx: list_sendings(tx, tx.meetings.upcoming()[0]))

    rows = {one.kind: (one.first, len(one.readers), one.channels) for one in coming}
    assert rows["briefing"] == (BEGINS - 7 * DAY - HOUR, 3, 1)
    assert rows["last-call"] == (BEGINS - DAY, 1, 0)
    assert [*rows][-2:] == ["session", "outcome"]


@pytest.mark.parametrize("ahead", [365 * DAY, 10 * HOUR])
def test_plans_made_while_the_clock_was_ahead_are_made_again(bot: Coming, ahead: timedelta) -> None:
    right = BEGINS - 7 * DAY - 3 * HOUR
    bot.until(right)
    bot.now += ahead
    bot.fire()
    bot.now = right
    bot.ticks()

    assert bot.do(lambda tx: tx.agenda.get_freeze(1)) is None
    bot.until(BEGINS)
    assert bot.times("ana", "Briefing") == [BEGINS - 7 * DAY - HOUR]
    assert bot.do(lambda tx: tx.agenda.get_freeze(1))


def test_a_file_with_its_own_prompts_gets_the_later_kinds_unless_it_switches_them_off() -> None:
    source = community.find("steering")[0] + (
        "prompts:\n  briefing: {about: missing, before: [1 day]}\n  quiet: {about: eve, sent: no}\n"
    )

    read = read_community(source, "x.yaml")

    slugs = {rule.about: rule.slug for rule in read.prompts}
    assert (slugs["missing"], slugs["briefing"], slugs["session"]) == ("briefing", "briefing-2", "session")
    assert not slugs.keys() & {"eve", "vote", "registration"}
    assert read_community(write_community(read), "again.yaml") == read
