"""The answer to a lead's question is in the first line, and an answer about a vote names its question."""

from collections.abc import Iterator
from datetime import timedelta
from pathlib import Path

import pytest

from bot.domain.groups.groups import Role
from tests.rigs.club import CLUB
from tests.rigs.office import Office
from tests.rigs.reading import lines

pytestmark = pytest.mark.slow

FEE = "Raise the annual fee?"
OARS = "Buy four oars from the budget so soon?"


@pytest.fixture
def team(tmp_path: Path) -> Iterator[Office]:
    """Lea leads Training, Mia is in it, and Sol is a secretary."""
    with Office(tmp_path) as office:
        office.add_voting_lead("Lea")
        office.member("Mia")
        office.joins("Mia", Role.REPRESENTATIVE)
        office.member("Sol", "secretary")
        yield office


@pytest.fixture
def two_votes(team: Office) -> Office:
    """Vote 1 has passed, and vote 2 is open."""
    team.says("Lea", f"vote {team.open_motion('Lea', f'training “{OARS}”')} yes")
    team.pass_time(timedelta(days=8))
    team.open_motion("Lea", f"training “{FEE}”")
    return team


@pytest.mark.parametrize(
    "line", ["do we have a quorum now?", "how many have voted so far", "on a déjà le quorum ?"]
)
def test_the_turnout_of_the_open_vote_is_the_title(two_votes: Office, line: str) -> None:
    card = two_votes.chats("Lea", line)

    assert card.title == "0 of 1 have voted. 1 more vote is needed."
    assert FEE in lines(card)


@pytest.mark.parametrize("line", ["who has not voted?", "quién falta por votar", "result 2 missing"])
def test_only_the_secretariat_learns_who_has_not_voted(two_votes: Office, line: str) -> None:
    name = two_votes.do(Office.home).name

    assert two_votes.chats("Sol", line).title == f"Not yet voted: {name}"
    assert name not in repr(two_votes.chats("Lea", line))
    assert "Only the secretariat can see" in lines(two_votes.chats("Lea", line))


def test_with_several_open_votes_each_has_its_turnout(two_votes: Office) -> None:
    name = two_votes.do(Office.home).name
    two_votes.says("Lea", f"vote {two_votes.open_motion('Lea', 'training “Paint the shed?”')} yes")

    shown = lines(two_votes.chats("Sol", "who has not voted?"))

    assert f"{FEE} — 0 of 1" in shown
    assert "Paint the shed? — 1 of 1" in shown
    assert shown.count(name) == 1
    assert name not in lines(two_votes.chats("Lea", "who has not voted?"))


@pytest.mark.parametrize(
    "line", ["did the oars vote pass", "did the budget pass?", "what was the turnout in the budget vote?"]
)
def test_a_closed_vote_is_found_by_its_question(two_votes: Office, line: str) -> None:
    card = two_votes.chats("Mia", line)

    assert card.title == "Vote 1 passed"
    assert OARS in lines(card)


def test_a_vote_without_a_result_names_its_question(two_votes: Office) -> None:
    assert FEE in lines(two_votes.chats("Mia", "did the fee vote pass"))


def test_a_result_is_not_guessed_among_several_votes(two_votes: Office) -> None:
    assert two_votes.chats("Mia", "did the vote pass?").title == "Votes"


def test_a_choice_in_a_closed_vote_is_not_proposed_for_the_open_one(two_votes: Office) -> None:
    shown = lines(two_votes.chats("Lea", "we vote yes on the oars"))

    assert OARS in shown
    assert FEE not in shown


def test_the_deadline_of_reports_is_the_title(team: Office) -> None:
    assert team.chats("Lea", "when's our report due?").title == "No meeting is scheduled yet"
    team.says("Sol", "meeting new “Global meeting” date 2026-10-05")

    card = team.chats("Lea", "when's our report due?")

    assert card.title.startswith("Reports are due on ")
    assert card.buttons[0].args == ("training",)


def test_only_hosts_learn_who_cannot_come_to_a_call(team: Office) -> None:
    team.does("Lea", "call training 2026-09-03 14:00")
    team.does("Mia", "miss call 1")
    team.member("Tom")

    card = team.chats("Lea", "who comes to the call?")

    assert card.title == "1 of 2 people is expected at the Training call"
    assert "Mia" in lines(card)
    assert "Mia" not in lines(team.chats("Tom", "who comes to the training call?"))


@pytest.mark.parametrize("line", ["what's new?", "what is new?"])
def test_what_is_new_is_counted_and_not_searched(team: Office, line: str) -> None:
    team.does("Lea", "update training: We trained 24 staff.")

    assert team.chats("Mia", line).title == "What’s new: 1 update"


def test_a_club_has_no_proxies(tmp_path: Path) -> None:
    with Office(tmp_path, CLUB) as club:
        club.member("Mia")
        club.member("Sue", "secretary")

        card = club.chats("Mia", "can Tom vote for me? I'm on a trip")

    assert card.title == "Proxy voting is not available"
    assert [button.command for button in card.buttons] == ["votes", "away", "contact"]
