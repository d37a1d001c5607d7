"""A poll with places takes no more answers for an option than it has places."""

from collections.abc import Iterator
from pathlib import Path

import pytest

from adapters.formats.community import read_community
from bot.domain.votes.quick_polls import Answers
from bot.people.founding import load_community
from bot.views import Button
from tests.crowd.screens import read_view
from tests.rigs.chat_club import ChatClub
from tests.rigs.club import CLUB
from tests.rigs.office import as_form, find_group


@pytest.fixture
def club(tmp_path: Path) -> Iterator[ChatClub]:
    """Kim and Lee have filled the bar, and Sam is at the door."""
    with ChatClub(tmp_path) as club:
        club.chats("Jo", 'poll "Who helps?" "Bar" "Door" "Till" places 2', "C1")
        for name, option in (("Kim", 1), ("Lee", 1), ("Sam", 2)):
            press(club, name, option)
        yield club


def press(club: ChatClub, name: str, option: int) -> str:
    return read_view(club.chats(name, Button("", "answer", ("1", str(option))), "C1"))


def read_answers(club: ChatClub) -> list[tuple[int, ...]]:
    answers: Answers = club.do(lambda tx: tx.quick_polls.answers(1))
    return sorted(answers.values())


def test_the_channel_sees_how_full_each_option_is(club: ChatClub) -> None:
    club.settle()

    assert (
        "Bar: 2 of 2 · Full · Kim, Lee [Bar]\nDoor: 1 of 2 · Sam [Door]\nTill: 0 of 2 [Till]"
        in club.read_all()
    )


def test_a_full_option_refuses_and_the_earlier_answer_stays(club: ChatClub) -> None:
    note = press(club, "Sam", 1)

    assert "This option is full" in note
    assert "You chose Door." in note
    assert read_answers(club) == [(1,), (1,), (2,)]


def test_pressing_ones_own_full_option_again_is_harmless(club: ChatClub) -> None:
    assert "is full" not in press(club, "Kim", 1)
    assert read_answers(club) == [(1,), (1,), (2,)]


@pytest.mark.parametrize("line", ["unanswer 1", "answer 1 3"])
def test_a_place_that_is_given_up_can_be_taken(club: ChatClub, line: str) -> None:
    club.chats("Kim", line, "C1")

    assert "is full" not in press(club, "Sam", 1)
    assert "is full" in press(club, "Jo", 1)


def test_the_place_of_an_erased_member_can_be_taken_once(club: ChatClub) -> None:
    club.do(lambda tx: tx.erasures.erase(tx.people.find_by_name("Kim")[0].id, "Gone"))

    assert "is full" not in press(club, "Sam", 1)
    assert "is full" in press(club, "Jo", 1)


def test_a_private_card_has_no_button_for_a_full_or_a_chosen_option(club: ChatClub) -> None:
    card = read_view(club.chats("Sam", "poll 1", "C1"))

    assert "Bar: 2 of 2 · Full · Kim, Lee\nDoor: 1 of 2 · Your answer · Sam\nTill: 0 of 2 [Till]" in card
    assert "Withdraw my answer" in card
    assert "Withdraw my answer" not in read_view(club.chats("Jo", "poll 1", "C1"))


@pytest.mark.parametrize(
    ("places", "is_taken"), [("3", True), ("", True), ("1", False), ("0", False), ("x", False)]
)
def test_the_places_can_be_raised_but_not_lowered_below_the_answers(
    club: ChatClub, places: str, is_taken: bool
) -> None:
    reply = club.submits("Jo", as_form(club.chats_form("Jo", "editpoll 1", "C1")), places=places)

    assert reply.refused != is_taken
    assert ("is full" not in press(club, "Sam", 1)) == is_taken


def test_a_closed_poll_counts_its_places_and_keeps_them_when_asked_again(club: ChatClub) -> None:
    closed = club.chats("Jo", "endpoll 1", "C1")

    assert "Places taken: 3 of 6." in read_view(closed)
    assert "Bar: 0 of 2" in read_view(club.presses("Jo", closed, "Ask again", "C1"))


def test_a_private_message_says_what_is_full_but_shows_no_counts(club: ChatClub) -> None:
    club.does("Jo", 'poll woodwork "Who drives?" "Van" "Car" --places 1')
    club.chats("Kim", "answer 2 1")
    club.settle()

    (message,) = (one for one in club.find_sent("Who drives?") if one.user == "Lee")
    assert "Van: Full\nCar [Car]" in read_view(message.card)


def test_the_word_places_in_a_question_is_no_setting(club: ChatClub) -> None:
    assert club.chats("Jo", "poll Which places do we visit? Rome, Lima", "C1").title.startswith(
        "Which places"
    )


@pytest.mark.parametrize(("name", "line"), [("Kim", "leave woodwork"), ("Sam", "end role woodwork Kim")])
def test_somebody_who_leaves_the_group_frees_their_place(club: ChatClub, name: str, line: str) -> None:
    club.does("Jo", 'poll woodwork "Who drives?" "Van" "Car" --places 1')
    club.chats("Kim", "answer 2 1")

    club.does(name, line)

    assert "You chose Van." in read_view(club.chats("Lee", "answer 2 1"))


@pytest.mark.parametrize(("is_private", "answers"), [(True, []), (False, [(1,)])])
def test_after_a_switch_to_organisations_only_those_who_will_rejoin_keep_their_place(
    club: ChatClub, *, is_private: bool, answers: list[tuple[int, ...]]
) -> None:
    club.does("Jo", 'poll woodwork "Who drives?" "Van" "Car" --places 1')
    club.chats("Kim", "answer 2 1")
    club.do(lambda tx: tx.groups.set_private(find_group(tx, "woodwork").id, is_private=is_private))
    source = Path(CLUB).read_text("utf-8").replace("members: people", "members: organisations")

    club.do(lambda tx: load_community(tx, read_community(source, "file"), source))

    assert [*club.do(lambda tx: tx.quick_polls.answers(2)).values()] == answers


def test_shifts_take_one_answer_unless_the_author_allows_several(club: ChatClub) -> None:
    club.chats("Jo", 'poll "Who rows?" "Saturday 10:00" "Saturday 14:00" places 2', "C1")
    for option in (1, 2):
        club.chats("Kim", f"answer 2 {option}", "C1")

    assert [*club.do(lambda tx: tx.quick_polls.answers(2)).values()] == [(2,)]
