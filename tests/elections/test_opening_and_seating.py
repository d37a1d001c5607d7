"""An election opens when it says it will, and nobody loses or doubles a seat without a warning."""

from pathlib import Path

import pytest

from bot.args import split_command
from bot.domain.votes.votes import VoteState
from tests.elections.electing import HARBOUR, Founded, Harbour
from tests.rigs.communities import described


@pytest.fixture
def harbour(founded: Founded) -> Harbour:
    """It runs itself, and the nominations of two elections for its next meeting have closed."""
    harbour = founded("abcde")
    source = f"{Path(HARBOUR).read_text('utf-8')}runs_itself: yes\n"
    harbour.do(lambda tx: tx.load_community(described(source), source))
    for seat in ("pilot", "crew-1"):
        election = harbour.call(f"{seat} until “in 2d” as timely", "a", "b")
    assert "reaches its agenda item" in harbour.reads("c", f"election {election}")
    harbour.later(days=2)
    return harbour


def begin_meeting(harbour: Harbour) -> None:
    harbour.now = harbour.do(lambda tx: tx.meetings.upcoming()[0].starts_at)
    harbour.fire()


def list_states(harbour: Harbour) -> list[VoteState]:
    return [vote.state for election in (1, 2) for vote in harbour.votes(election)]


def test_an_election_says_that_it_opens_at_its_item_and_does(harbour: Harbour) -> None:
    assert "opens when the meeting reaches its agenda item" in harbour.reads("c", "election 1")
    assert "then open the vote" not in harbour.told("clerk")
    begin_meeting(harbour)
    harbour.does("clerk", "item 1 now")
    harbour.later(minutes=2)
    assert list_states(harbour) == [VoteState.DRAFT, VoteState.DRAFT]

    harbour.does("clerk", "item 3 now")

    assert list_states(harbour) == [VoteState.OPEN, VoteState.DRAFT]


def test_an_election_that_a_secretary_has_scheduled_opens_with_the_first_session(harbour: Harbour) -> None:
    assert "when the meeting starts" in harbour.does("clerk", "open 2")

    begin_meeting(harbour)

    assert list_states(harbour) == [VoteState.DRAFT, VoteState.OPEN]


def test_seat_asks_before_it_replaces_an_elected_holder(founded: Founded) -> None:
    harbour = founded("abcde")
    vote = harbour.opens(harbour.call("pilot until “in 2d” as plain", "a", "b"))
    harbour.rank(vote, a="a", b="a", c="a", d="b", e="b")
    harbour.later(days=5)

    question = harbour.asks("clerk", *split_command("seat pilot d"))

    assert (question.is_question, question.view.title) == (True, "Replace a with d?")
    assert harbour.seats()["pilot"] == "a"
    harbour.agrees("clerk", question)
    assert harbour.seats()["pilot"] == "d"
    assert "Seat filled" in harbour.says("clerk", "seat pilot e")  # d was only appointed


def test_seat_warns_if_the_person_holds_another_seat_of_the_body(founded: Founded) -> None:
    harbour = founded("ab")

    assert "another seat" not in harbour.reads("clerk", "seat keeper-1 a")
    assert "a also holds another seat on this body" in harbour.reads("clerk", "seat pilot a")
