"""Extending an open vote: messages, effects of the later close, and extensions that come too late."""

from datetime import datetime, timedelta

import pytest

from bot.args import Args, split_command
from bot.domain.groups.groups import Role
from bot.domain.instants import parse_postponement
from bot.domain.people.delegations import Rank
from bot.domain.votes.votes import VoteState
from tests.rigs.office import add_delegate, as_form, find_group
from tests.rigs.timely import Timely
from tests.votes import running
from tests.votes.voters import get_vote

EXTENSION = "extend 1 by 2 days because Two delegates are travelling."
DAY = timedelta(days=1)


def test_an_extended_vote_takes_ballots_until_its_later_close_and_is_counted_then(
    timely: Timely, closes: datetime
) -> None:
    assert running.read(closes + 2 * DAY) in timely.reads("ana", EXTENSION)

    timely.later(days=6)
    assert get_vote(timely).state is VoteState.OPEN
    timely.says("ana", "vote 1 yes")

    timely.later(days=1, minutes=1)
    assert get_vote(timely).state is VoteState.CLOSED
    sheet = timely.reads("ana", "result 1")
    assert "1 of 1 voted" in sheet
    assert "deadline extended" in sheet
    assert "Two delegates are travelling." in sheet


def test_without_a_number_the_only_open_vote_is_chosen_in_the_form(timely: Timely, closes: datetime) -> None:
    form = as_form(timely.asks("ana", *split_command("extend the vote by 2 days")).view)

    assert [getattr(one, "value", "") for one in form.inputs] == ["by 2 days", ""]
    assert dict(form.args)["vote"] == "1"
    assert running.close(timely) == closes


def test_everybody_else_who_was_asked_is_told_once_with_the_reason(timely: Timely, closes: datetime) -> None:
    timely.delegate("ben", Rank.ALTERNATE)
    timely.now = closes - DAY / 2  # an alternate is asked on the last day
    timely.told("ben")

    assert "Extend vote 1?" in timely.says("ana", EXTENSION)
    assert running.close(timely) == closes
    timely.confirms("ana", EXTENSION)

    told = timely.told("ben")
    assert f"The new deadline is {running.read(closes + 2 * DAY)}" in told
    assert "Two delegates are travelling." in told
    assert not timely.told("ben")


def test_an_extension_does_not_resend_earlier_reminders(timely: Timely, closes: datetime) -> None:
    timely.later(days=3)
    assert "[vote 1" in timely.told("ana")

    timely.says("ana", EXTENSION)
    timely.later(minutes=1)

    assert not timely.told("ana")
    timely.now = closes + 2 * DAY - timedelta(hours=3)
    timely.later(minutes=1)
    assert running.read(closes + 2 * DAY) in timely.told("ana")


def test_at_the_closing_instant_an_extension_comes_too_late(timely: Timely, closes: datetime) -> None:
    timely.now = closes

    assert "is not open" in timely.says("ana", EXTENSION)
    timely.later(seconds=1)
    assert get_vote(timely).state is VoteState.CLOSED


def test_the_button_for_a_closed_vote_opens_no_form(timely: Timely, closes: datetime) -> None:
    timely.later(days=6)

    assert "Vote 1 is not open" in timely.reads("ana", "extend 1")


def test_a_vote_is_not_made_shorter(timely: Timely, closes: datetime) -> None:
    for until in ("in 2 days", f"{closes:%Y-%m-%d %H:%M}"):
        assert "must be later than the current one" in timely.says(
            "ana", f"extend 1 {until} because We are done."
        )
        assert running.close(timely) == closes


def test_only_who_may_open_the_vote_extends_it(timely: Timely, closes: datetime) -> None:
    timely.member("ben")

    timely.says("ben", EXTENSION)

    assert running.close(timely) == closes


@pytest.mark.parametrize(
    ("words", "days"),
    [("by 2 days", 7), ("2d", 7), ("de 2 jours", 7), ("in 8 days", 8), ("to 2027-01-10 00:00", 9)],
)
def test_a_length_counts_from_the_close_unless_it_says_from_now(words: str, days: int) -> None:
    now = datetime.fromisoformat("2027-01-01T00:00:00+00:00")

    assert parse_postponement(words, now + 5 * DAY, now, "UTC") == now + days * DAY


def test_a_form_shows_first_who_is_told_of_the_later_close(timely: Timely) -> None:
    timely.delegate("ben", Rank.ALTERNATE)
    other, cara = timely.do(lambda tx: add_delegate(tx, "cara", "Harbour Aid"))
    timely.do(
        lambda tx: tx.memberships.join(find_group(tx).id, cara, other, Role.REPRESENTATIVE, founder=True)
    )
    running.begin(timely)
    closes = running.close(timely)
    form = as_form(timely.asks("ana", "extend", Args.from_button("1")).view)
    filled = {**dict(form.args), "vote": "1", "until": "2 days", "reason": "Two delegates are travelling."}

    question = timely.asks("ana", "extend", Args.from_form(filled))

    assert "cara" in repr(question)
    assert running.close(timely) == closes

    timely.agrees("ana", question)

    assert running.close(timely) == closes + 2 * DAY


@pytest.mark.parametrize(
    ("words", "later"),
    [
        ("a week", timedelta(days=7)),
        ("two weeks", timedelta(days=14)),
        ("2 days and 3 hours", timedelta(days=2, hours=3)),
        ("by 1 day and 2 hours", timedelta(days=1, hours=2)),
        ("+1 week", timedelta(days=7)),
        ("by 1h30", timedelta(minutes=90)),
    ],
)
def test_every_length_counts_from_the_close(
    timely: Timely, closes: datetime, words: str, later: timedelta
) -> None:
    timely.says("ana", f"extend 1 {words} because Two delegates are travelling.")

    assert running.close(timely) == closes + later
