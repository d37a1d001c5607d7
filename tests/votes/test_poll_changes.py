"""Its author can correct a quick poll, and a secretary can also close or delete it."""

from collections.abc import Iterator
from pathlib import Path

import pytest

from bot.domain.expecting import expect
from bot.domain.high_water import Removal
from bot.domain.votes.quick_polls import QuickPoll
from bot.requests import Reply
from bot.service.removals import reapply_removals
from bot.views import OptionRows
from tests.crowd.screens import read_view
from tests.rigs.chat_club import ChatClub
from tests.rigs.office import WORDS, as_form, read_untouched


@pytest.fixture
def club(tmp_path: Path) -> Iterator[ChatClub]:
    with ChatClub(tmp_path) as club:
        club.platform.channels["C1"] = []
        club.chats("Kim", "poll Lunch? Pizza, Shushi", "C1")
        club.settle()
        yield club


def edit(club: ChatClub, number: int = 1, **touched: str) -> Reply:
    return club.submits("Kim", as_form(club.chats_form("Kim", f"poll edit {number}")), **touched)


def read_poll(club: ChatClub, number: int = 1) -> QuickPoll:
    return expect(club.do(lambda tx: tx.quick_polls.get(number)))


def list_labels(club: ChatClub, name: str) -> list[str]:
    return [button.label for button in club.chats(name, "poll show 1", "C1").buttons]


def test_a_corrected_typo_leaves_the_channel_and_the_close_stays(club: ChatClub) -> None:
    closes_at = read_poll(club).closes_at

    edit(club, options="Pizza\nSushi")
    club.settle()

    assert "Sushi" in club.read_all()
    assert "Shushi" not in club.read_all()
    assert read_poll(club).closes_at == closes_at


def test_the_authors_answer_follows_its_option_when_options_are_reordered(club: ChatClub) -> None:
    club.chats("Kim", "answer 1 1", "C1")

    edit(club, options="Sushi\nCurry\nPizza")
    poll = read_poll(club)

    assert club.do(lambda tx: tx.quick_polls.tally(poll)) == (1, [0, 0, 1])
    assert "You will need to answer again" in read_view(edit(club, options="Sushi\nCurry").view)


def test_after_another_answer_options_can_only_be_added(club: ChatClub) -> None:
    early_form = as_form(club.chats_form("Kim", "poll edit"))
    club.chats("Lee", "answer 1 2", "C1")

    assert club.submits("Kim", early_form, question="Who is laziest?").refused
    assert club.submits("Kim", early_form, options="Shushi\nPizza").refused
    edit(club, added="Curry\nPIZZA")
    club.chats("Jo", "answer 1 3", "C1")

    poll = read_poll(club)
    assert (poll.question, poll.options) == ("Lunch?", ("Pizza", "Shushi", "Curry"))
    assert club.do(lambda tx: tx.quick_polls.tally(poll)) == (2, [0, 1, 1])


def test_it_closes_at_its_new_time(club: ChatClub) -> None:
    edit(club, closes="2026-09-08 12:00")

    club.jump_to("09-08 11:00")
    assert read_poll(club).closed_at is None
    club.jump_to("09-08 12:00")
    assert read_poll(club).closed_at


def test_a_limit_also_holds_for_added_options(club: ChatClub) -> None:
    club.chats("Kim", 'poll "Tools?" "Saw" "Drill" limit 2', "C1")
    edit(club, 2, options="Saw\nDrill\nLathe")

    answers = [club.chats("Lee", f"answer 2 {option}", "C1") for option in (1, 2, 3)]

    assert "You can choose up to 2" in read_view(answers[-1])


def test_a_poll_for_a_date_takes_only_more_dates(club: ChatClub) -> None:
    club.chats("Kim", "poll When? 2026-09-10 15:00, 2026-09-11 15:00", "C1")
    club.chats("Lee", "answer 2 1", "C1")

    assert edit(club, 2, added="12 people").refused
    edit(club, 2, added="12 September 16:00")

    assert read_poll(club, 2).options[2:] == ("2026-09-12T16:00:00+00:00",)


@pytest.mark.parametrize("name", ["Kim", "Sam"])
def test_deleting_removes_its_words_also_from_an_old_message(club: ChatClub, name: str) -> None:
    club.jump_to("09-05 09:00")
    club.jump_to("12-01 09:00")

    club.presses(name, club.chats(name, "poll delete", "C1"), "Delete poll", "C1")
    club.settle()

    assert "This poll was deleted" in club.read_all()
    assert "Lunch" not in club.read_all()
    assert club.chats("Lee", "repoll 1", "C1").title == "This poll was deleted"


def test_a_poll_that_was_deleted_after_a_backup_is_deleted_again(club: ChatClub) -> None:
    removed = frozenset({Removal("poll", 1, is_hidden=False)})

    club.do(lambda tx: reapply_removals(tx, removed, WORDS))

    assert club.do(lambda tx: tx.removals.list_all()) == removed


@pytest.mark.parametrize(("name", "command"), [("Lee", "endpoll"), ("Jo", "deletepoll"), ("Sam", "editpoll")])
def test_others_are_refused(club: ChatClub, name: str, command: str) -> None:
    assert "Only Kim" in read_view(club.chats(name, f"{command} 1", "C1"))


def test_a_secretary_ends_a_poll_of_another_conversation_without_reading_it(club: ChatClub) -> None:
    assert "Lunch" not in club.says("Sam", "deletepoll 1")
    assert "Lunch" not in club.says("Sam", "endpoll 1")
    assert read_poll(club).closed_at


def test_a_poll_says_that_names_are_visible_and_can_be_repeated_once_closed(club: ChatClub) -> None:
    assert "Names are visible" in club.read_all()
    assert list_labels(club, "Lee") == ["Pizza", "Shushi", "See who answered"]

    club.chats("Sam", "endpoll 1", "C1")

    assert list_labels(club, "Lee") == ["See who answered", "Ask again"]


@pytest.mark.parametrize(
    ("touched", "counted"),
    [
        ({"options": "Sushi\nPizza"}, 0),
        ({"question": "Never again?"}, 0),
        ({"options": "Pizza\nShushi\nDal"}, 1),
    ],
)
def test_an_old_button_counts_only_if_it_still_means_the_same(
    club: ChatClub, touched: dict[str, str], counted: int
) -> None:
    old = club.chats("Lee", "poll show 1", "C1").buttons[0]
    edit(club, 1, **touched)

    answer = club.chats("Lee", old, "C1")

    assert len(club.do(lambda tx: tx.quick_polls.answers(1))) == counted
    assert ("has been edited" in read_view(answer)) == (not counted)
    (options,) = (
        part for part in club.chats("Lee", "poll show 1", "C1").body if isinstance(part, OptionRows)
    )
    club.chats("Lee", expect(options.rows[1].button), "C1")
    assert list(club.do(lambda tx: tx.quick_polls.answers(1)).values()) == [(2,)]


@pytest.mark.parametrize("line", ["delete my poll", "delete the poll", "supprimer mon sondage"])
def test_a_small_word_before_the_noun_changes_nothing(club: ChatClub, line: str) -> None:
    assert club.chats("Kim", line).title == "Delete this poll?"


def test_a_second_press_on_ask_again_posts_no_second_poll(club: ChatClub) -> None:
    club.chats("Kim", "endpoll 1", "C1")

    for _ in range(2):
        club.chats("Kim", "repoll 1", "C1")

    assert read_poll(club, 2).question == "Lunch?"
    assert club.do(lambda tx: tx.quick_polls.get(3)) is None


def test_an_option_that_the_poll_has_is_not_added(club: ChatClub) -> None:
    club.chats("Lee", "answer 1 1", "C1")

    assert "already has these options" in read_view(edit(club, added="pizza").view)


def test_a_limit_at_the_end_of_an_unquoted_line_is_no_part_of_the_last_option(club: ChatClub) -> None:
    form = as_form(club.chats_form("Kim", "poll Days? Mon, Wed, Sat limit 2", "C1"))

    assert read_untouched(form).items() >= {"options": "Mon\nWed\nSat", "limit": "2"}.items()
