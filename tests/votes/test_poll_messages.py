"""A poll has a row for each option, and voters see what they chose."""

from collections.abc import Iterator
from pathlib import Path

import pytest

from adapters.text.bars import format_bar
from bot.views import Card, OptionRows
from tests.crowd.screens import read_view
from tests.rigs.chat_club import ChatClub

DATES = "askgroup woodwork When? 2026-09-17 15:00, 2026-09-18 10:00"


@pytest.fixture
def club(tmp_path: Path) -> Iterator[ChatClub]:
    with ChatClub(tmp_path) as club:
        club.platform.channels["C1"] = []
        yield club


def find_rows(card: Card) -> OptionRows:
    (options,) = (part for part in card.body if isinstance(part, OptionRows))
    return options


def read_shared(club: ChatClub, question: str) -> Card:
    club.settle()
    sent = club.find_sent(question)[0]
    return club.platform.edited.get(sent.mark, sent).card


def test_a_row_names_five_people_and_counts_the_others(club: ChatClub) -> None:
    poll = club.chats("Kim", "poll Lunch? Pizza, Curry, Soup", "C1")
    guests = ["Ada", "Bo", "Cy", "Di", "Ed", "Flo", "Gus"]
    club.members(*guests)
    for name in guests:
        club.presses(name, poll, "Pizza", "C1")
    club.presses("Lee", poll, "Curry", "C1")

    assert read_view(read_shared(club, "Lunch?")).splitlines()[:5] == [
        "Lunch?",
        "Pizza: 7 · Ada, Bo, Cy, Di, Ed and 2 more [Pizza]",
        "Curry: 1 · Lee [Curry]",
        "Soup: 0 [Soup]",
        "Names are visible · Asked by Kim · 8 responses · closes 2026-09-04 09:00 UTC",
    ]


def test_a_bar_is_the_share_of_the_people_who_answered(club: ChatClub) -> None:
    poll = club.chats("Kim", 'poll "Days?" "Mon" "Wed" --several', "C1")
    for name, option in (("Jo", "Mon"), ("Jo", "Wed"), ("Lee", "Wed")):
        club.presses(name, poll, option, "C1")

    options = find_rows(read_shared(club, "Days?"))

    assert (options.total, [row.names for row in options.rows]) == (2, ["Jo", "Jo, Lee"])


@pytest.mark.parametrize(
    ("count", "total", "filled"), [(0, 0, 0), (0, 9, 0), (1, 200, 1), (5, 9, 6), (199, 200, 9), (4, 4, 10)]
)
def test_a_bar_is_only_empty_for_nobody_and_only_full_for_all(count: int, total: int, filled: int) -> None:
    assert format_bar(count, total) == "█" * filled + "░" * (10 - filled)


def test_an_anonymous_poll_names_nobody_open_or_closed(club: ChatClub) -> None:
    poll = club.chats("Kim", 'poll "Happy?" "Yes" "No" anonymous', "C1")
    club.presses("Lee", poll, "No", "C1")
    while_open = read_shared(club, "Happy?")

    club.chats("Kim", "endpoll 1", "C1")

    for card in (while_open, read_shared(club, "Happy?")):
        assert "No: 1" in read_view(card)
        assert "Lee" not in repr(card)


def test_show_my_answer_says_what_the_reader_chose_or_that_they_have_not(club: ChatClub) -> None:
    poll = club.chats("Kim", 'poll "Happy?" "Yes" "No" anonymous', "C1")
    club.presses("Lee", poll, "No", "C1")

    assert "You chose No." in read_view(club.presses("Lee", poll, "Show my answer", "C1"))
    assert "You have not selected an option." in read_view(club.presses("Jo", poll, "Show my answer", "C1"))


def test_a_closed_poll_keeps_its_rows_without_buttons(club: ChatClub) -> None:
    club.presses("Lee", club.chats("Kim", "poll Lunch? Pizza, Curry", "C1"), "Curry", "C1")

    club.jump_to("09-05 09:00")

    assert read_view(read_shared(club, "Lunch?")).splitlines()[1:5] == [
        "Top choice: Curry, with 1 of 1 response.",
        "Pizza: 0",
        "Curry: 1 · Lee",
        "Names are visible · 1 response · poll closed",
    ]


def test_a_private_request_shows_no_counts_before_the_close(club: ChatClub) -> None:
    club.does("Jo", DATES)
    club.settle()
    (request,) = (sent.card for sent in club.find_sent("When?") if sent.user == "Lee")
    club.chats("Kim", "answer 1 1")

    answered = club.presses("Lee", request, "Fri, 18 Sept, 10:00 UTC")

    assert [(row.count, row.names) for row in find_rows(answered).rows] == [(None, ""), (None, "")]
    assert "You chose 2026-09-18 10:00 UTC.\n[Deselect Fri, 18 Sept, 10:00]" in read_view(answered)


def test_a_stale_button_for_removing_changes_no_other_choice(club: ChatClub) -> None:
    poll = club.chats("Kim", 'poll "Day?" "Mon" "Wed" anonymous', "C1")
    stale = club.presses("Lee", poll, "Mon", "C1")
    club.presses("Lee", poll, "Wed", "C1")

    assert "You chose Wed." in read_view(club.presses("Lee", stale, "Deselect Mon", "C1"))
    club.chats("Kim", "endpoll 1", "C1")
    assert club.presses("Lee", stale, "Deselect Mon", "C1").title == "This poll is closed"
    assert [*club.do(lambda tx: tx.quick_polls.answers(1)).values()] == [(2,)]


def test_a_button_for_removing_does_nothing_once_the_options_are_reworded(club: ChatClub) -> None:
    poll = club.chats("Kim", 'poll "Day?" "Mon" "Wed" --several', "C1")
    stale = club.presses("Kim", poll, "Mon", "C1")
    club.chats("Kim", 'editpoll 1 "Day?" "Tue" "Wed"', "C1")
    club.chats("Kim", "answer 1 1", "C1")

    assert club.presses("Kim", stale, "Deselect Mon", "C1").title == "This poll has been edited"
    assert [*club.do(lambda tx: tx.quick_polls.answers(1)).values()] == [(1,)]


def test_a_favourite_that_has_passed_is_named_in_the_result(club: ChatClub) -> None:
    club.chats("Jo", 'poll "When?" "3 September 10:00" "10 September 10:00" closes 4 September 12:00', "C1")
    for name, option in (("Jo", 1), ("Kim", 1), ("Lee", 1), ("Lee", 2)):
        club.chats(name, f"answer 1 {option}", "C1")

    club.jump_to("09-05 09:00")

    assert read_view(club.chats("Jo", "answers 1 own", "C1")).splitlines()[1] == (
        "The most popular date (2026-09-03 10:00 UTC) has already passed. "
        "Most popular of the remaining dates: 2026-09-10 10:00 UTC."
    )
