"""Vacant seats have buttons, and equal seats whose terms end together lead to one election."""

import re
from pathlib import Path

import pytest

from bot.args import Args
from bot.prompts.cards.tasks import list_secretariat_tasks
from bot.views import Button
from tests.elections.electing import Founded, Harbour
from tests.rigs.guessing import save
from tests.rigs.makers import Makers
from tests.rigs.office import WORDS, as_form
from tests.rigs.timely import Timely

WARDENS = "[call-election board warden-1,warden-2,warden-3]"


def seat_wardens(founded: Founded, *days: int) -> Harbour:
    harbour = founded("abcde")
    for number, (name, left) in enumerate(zip("abc", days, strict=False), 1):
        harbour.says("clerk", f"seat warden-{number} {name} until “in {left}d”")
    return harbour


def find_calls(text: str) -> list[str]:
    return re.findall(r"\[call-election [^]]*\]", text)


def read_tasks(office: Timely) -> dict[str, Button]:
    """The tasks that can call an election, with that button."""
    tasks = office.do(lambda tx: list_secretariat_tasks(tx, WORDS("en"), can_send_email=True))
    return {task.title: one for task in tasks for one in task.buttons if one.command == "call-election"}


def press(office: Timely, name: str, button: Button, **inputs: str) -> None:
    form = as_form(office.asks(name, button.command, Args.from_button(*button.args)).view)
    answer = office.agrees(name, save(office, name, form, **inputs))
    assert not answer.refused, answer


def test_one_reminder_and_one_task_call_one_election_for_three_seats(founded: Founded) -> None:
    harbour = seat_wardens(founded, 100, 100, 100)
    assert not read_tasks(harbour)

    harbour.later(days=11)

    told = harbour.told("clerk")
    assert find_calls(told) == [WARDENS]
    assert "The terms of a, b, c" in told
    (title,) = tasks = read_tasks(harbour)
    assert title == "Terms ending soon: 3 × Warden"
    press(harbour, "clerk", tasks[title], until="in 2d")
    assert harbour.election(1).seats == ("warden-1", "warden-2", "warden-3")
    assert not read_tasks(harbour)


def test_terms_that_end_some_days_apart_wait_for_the_last(founded: Founded) -> None:
    harbour = seat_wardens(founded, 110, 100, 120)
    harbour.later(days=21)
    assert not find_calls(harbour.told("clerk"))
    assert not read_tasks(harbour)

    harbour.later(days=10)

    assert find_calls(harbour.told("clerk")) == [WARDENS]


def test_a_later_term_and_another_kind_of_seat_have_their_own_election(founded: Founded) -> None:
    harbour = seat_wardens(founded, 100, 100, 465)
    harbour.says("clerk", "seat keeper-1 d until “in 100d”")

    harbour.later(days=11)

    assert sorted(find_calls(harbour.told("clerk"))) == [
        "[call-election board keeper-1,keeper-2]",  # the second one is vacant
        "[call-election board warden-1,warden-2]",
    ]


def test_the_list_of_seats_has_buttons_for_the_secretariat_until_an_election_is_called(
    founded: Founded,
) -> None:
    harbour = founded("a")

    shown = harbour.reads("clerk", "show board")

    assert f"Vacant: 3 × Warden {WARDENS} [seat warden-1]" in shown
    assert "Fill seat" in [button.label for button in harbour.chats("clerk", "show board").buttons]
    assert "Vacant:" not in harbour.reads("a", "show board")
    harbour.call("warden until “in 2d” as timely", "a")
    assert "warden" not in harbour.reads("clerk", "show board")
    harbour.later(days=2)  # the winner waits for the meeting
    assert "[call-election board warden-2,warden-3]" in harbour.reads("clerk", "show board")


def test_a_new_vacancy_is_a_task_for_ninety_days(founded: Founded) -> None:
    harbour = seat_wardens(founded, 700, 700, 700)
    harbour.confirms("clerk", "vacate warden-1 Resigned")

    answer = harbour.reads("clerk", "vacate warden-3 Resigned", is_sure=True)

    assert "[call-election board warden-1,warden-3] [seat warden-3]" in answer
    assert list(read_tasks(harbour)) == ["Vacant: 2 × Warden"]
    harbour.later(days=91)
    assert not read_tasks(harbour)


def test_the_ballot_says_how_many_people_it_elects(founded: Founded) -> None:
    harbour = founded("abcde")
    vote = harbour.opens(harbour.call("crew until “in 2d” as plain", *"abcd"))

    for line in (f"vote {vote.id}", f"fill {vote.id}"):
        assert "3 people will be elected." in harbour.says("e", line), line
    harbour.later(days=1)
    assert "3 people will be elected." in harbour.told("e")


def test_a_ballot_for_one_seat_has_no_such_line(founded: Founded) -> None:
    harbour = founded("abc")
    vote = harbour.opens(harbour.call("pilot until “in 2d” as plain", *"ab"))

    assert "will be elected" not in harbour.says("c", f"fill {vote.id}")


@pytest.mark.parametrize("change", ["vacate {seat} Resigned", "seat {seat} {name} until “in 60d”"])
def test_a_club_elects_two_of_its_three_trustees_at_once(tmp_path: Path, change: str) -> None:
    with Makers(tmp_path) as club:
        club.call("Trustee", "Ana", "Ben", "Cleo", people=3)
        club.later(hours=1)
        holders = club.holders()
        for seat in ("trustee", "trustee-3"):
            club.does("Sam", change.format(seat=seat, name=holders[seat]))

        (button,) = read_tasks(club).values()
        press(club, "Sam", button, when="now")

        election = club.do(lambda tx: tx.elections.get(2))
        assert election is not None
        assert election.seats == ("trustee", "trustee-3")
        assert not read_tasks(club)
