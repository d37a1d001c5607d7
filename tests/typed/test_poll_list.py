"""`polls` lists the open polls that the reader may see."""

import pytest

from tests.crowd.screens import read_view
from tests.rigs.office import Office, as_card
from tests.typed.slash import CHANNEL, slash


@pytest.mark.parametrize(
    "line", ["polls", "poll list", "list polls", "sondages", "sondage liste", "sondeos", "encuestas"]
)
def test_each_open_poll_has_a_button(team: Office, line: str) -> None:
    slash(team, "Mia", "poll Lunch? Soup, Rice")
    slash(team, "Mia", "poll Dinner? Soup, Rice")
    team.does("Mia", "endpoll 2")

    card = as_card(slash(team, "Sam", line).reply.view)

    shown = [team.chats("Sam", one, CHANNEL).title for one in card.buttons if one.command == "answers"]
    assert shown == ["Dinner?", "Tea?"]


def test_the_poll_of_another_conversation_is_not_listed(team: Office) -> None:
    team.chats("Mia", "poll Gift for Lea? Book, Wine", "C2")

    assert "Gift" not in read_view(slash(team, "Lea", "polls").reply.view)
    assert "Gift" in read_view(slash(team, "Mia", "polls").reply.view)


def test_an_old_poll_is_listed_while_it_is_open(team: Office) -> None:
    for number in range(2, 23):
        slash(team, "Mia", f"poll Lunch {number}? Soup, Rice")
        team.does("Mia", f"endpoll {number}")

    assert "Tea?" in read_view(slash(team, "Mia", "polls").reply.view)


def test_open_straw_polls_and_votes_are_listed_too(team: Office) -> None:
    team.does("Mia", "endpoll 1")
    assert slash(team, "Mia", "polls").reply.view.title == "There are no open polls."
    team.open_motion("Lea", "training “Venue?” “Rome” “Lima” as straw-poll")

    card = as_card(slash(team, "Mia", "polls").reply.view)

    assert card.title == "Open polls"
    assert "Venue?" in read_view(card)
    assert "Adopt the plan?" in read_view(card)
    assert "votes" in [button.command for button in card.buttons]
