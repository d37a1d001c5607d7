"""The options of a poll stay as they were typed, unless each names a day."""

from collections.abc import Iterator
from datetime import UTC, datetime
from pathlib import Path

import pytest

from bot.args import Args
from bot.domain.expecting import expect
from bot.domain.votes.quick_polls import DEFAULT_POLL_DURATION, PollSettings, QuickPoll
from tests.crowd.screens import read_view
from tests.rigs.chat_club import ChatClub
from tests.rigs.office import as_form
from tests.votes.voters import get_vote


@pytest.fixture
def club(tmp_path: Path) -> Iterator[ChatClub]:
    with ChatClub(tmp_path) as club:
        yield club


def read_poll(club: ChatClub) -> QuickPoll:
    return expect(club.do(lambda tx: tx.quick_polls.get(1)))


def ask_group(club: ChatClub, options: tuple[str, ...]) -> QuickPoll:
    form = {"group": "woodwork", "question": "Which one?", "options": "\n".join(options)}
    club.agrees("Jo", club.asks("Jo", "askgroup", Args.from_form(form)))
    return read_poll(club)


@pytest.mark.parametrize(
    "options",
    [("10.00", "12.50", "15.00"), ("£10.00", "£12.50"), ("18:00", "19:00"), ("14/9", "21/9"), ("Wed", "Thu")],
)
def test_numbers_and_weekdays_take_one_answer_and_the_usual_deadline(
    club: ChatClub, options: tuple[str, ...]
) -> None:
    poll = ask_group(club, options)

    assert (poll.options, poll.several, poll.closes_at - club.now) == (options, False, DEFAULT_POLL_DURATION)


def test_dates_with_a_remark_keep_it_and_take_several_answers(club: ChatClub) -> None:
    options = ("Friday 10:00 (online)", "Friday 15:00 (workshop)")

    poll = ask_group(club, options)

    assert (poll.options, poll.several) == (options, True)


@pytest.mark.parametrize("tail", ["pick 2", "pick one", "until Friday"])
def test_a_setting_at_the_end_of_a_list_is_not_posted_as_an_option(club: ChatClub, tail: str) -> None:
    club.chats_form("Kim", f"poll Which topics? budget, travel, food, {tail}", "C1")
    club.settle()

    assert club.find_sent(f"[{tail}]") == []


@pytest.mark.parametrize(
    ("text", "options"),
    [
        ("Which fee? 10.00, 12.50", ["10.00", "12.50"]),
        ("Which fee? £10, £12.50", ["£10", "£12.50"]),
        ("When? Friday 18:00, Friday 19:00, neither", ["Friday 18:00", "Friday 19:00", "neither"]),
        ("Buy a saw? It costs 12.50, delivery included", ["Yes", "No", "Abstain"]),
    ],
)
def test_a_typed_vote_has_prices_and_times_as_its_options(
    club: ChatClub, text: str, options: list[str]
) -> None:
    club.says("Jo", f"motion woodwork {text}")

    assert [option.names[0][1] for option in get_vote(club).rule.options] == options


def test_an_edit_does_not_turn_prices_into_times(club: ChatClub) -> None:
    ask_group(club, ("Low", "High"))

    club.submits("Jo", as_form(club.chats_form("Jo", "poll edit 1")), options="10.00\n12.50")

    assert (read_poll(club).options, read_poll(club).dates) == (("10.00", "12.50"), False)


def test_a_time_without_a_day_cannot_be_added_to_a_date_poll(club: ChatClub) -> None:
    poll = ask_group(club, ("Friday 10:00", "Friday 15:00"))

    assert "needs a date and a time" in club.does("Jo", "addoption 1 18:00")
    assert read_poll(club) == poll


def test_a_stored_poll_of_times_keeps_its_meaning(club: ChatClub) -> None:
    """Release 38cba9a6 stored “18:00, 19:00” in this way."""
    times = ("2026-09-01T18:00:00+00:00", "2026-09-01T19:00:00+00:00")
    first = ask_group(club, ("Low", "High"))
    stored = club.do(
        lambda tx: tx.quick_polls.add(
            first.asker_id,
            "When tonight?",
            times,
            datetime(2026, 9, 1, 15, 45, tzinfo=UTC),
            conversation_id=first.conversation_id,
            settings=PollSettings(several=True),
            dates=True,
            group_id=first.group_id,
        )
    )

    club.submits("Jo", as_form(club.chats_form("Jo", "poll edit 2")), question="When?")
    club.says("Kim", "answer 2 1")
    answer = club.chats("Kim", "answer 2 2")

    poll = expect(club.do(lambda tx: tx.quick_polls.get(2)))
    assert (poll.question, poll.options, poll.closes_at) == ("When?", times, stored.closes_at)
    assert "You chose 2026-09-01 18:00 UTC and 2026-09-01 19:00 UTC" in read_view(answer)
    club.does("Jo", "endpoll 2")
    assert "Schedule call" in read_view(club.chats("Jo", "poll 2"))
