"""The stand-in has the rate limits of Teams."""

import json
from contextlib import closing
from http.client import HTTPConnection
from urllib.parse import quote, urlsplit

from tests.rigs.hand import Hand
from tests.standins.teams import FakeTeams, Team


def add_team(teams: FakeTeams) -> Team:
    team = teams.add_team(teams.tenant, "Water", teams.add_user(teams.tenant, "Amina Odhiambo"))
    teams.directory.install(teams.app, team)
    return team


def send(teams: FakeTeams, conversation: str) -> int:
    """The status for a message of the bot."""
    address = urlsplit(f"{teams.service_url}v3/conversations/{quote(conversation)}/activities")
    headers = {"Authorization": f"Bearer {teams.login.mint(teams.app)}", "Content-Type": "application/json"}
    with closing(HTTPConnection(address.netloc)) as connection:
        connection.request("POST", address.path, json.dumps({"type": "message", "text": "hi"}), headers)
        return connection.getresponse().status


def test_a_conversation_takes_seven_messages_in_a_second(teams: FakeTeams, clock: Hand) -> None:
    team = add_team(teams)
    assert [send(teams, team.id) for _ in range(8)] == [201] * 7 + [429]
    clock.now += 1.5
    assert send(teams, team.id) == 201


def test_a_conversation_takes_sixty_messages_in_half_a_minute(teams: FakeTeams, clock: Hand) -> None:
    team = add_team(teams)
    statuses = []
    for _ in range(70):
        clock.now += 0.3
        statuses.append(send(teams, team.id))

    assert statuses == [201] * 60 + [429] * 10


def test_all_conversations_share_the_tenants_thirty_in_a_second(teams: FakeTeams) -> None:
    team = add_team(teams)
    channels = [teams.add_channel(team, str(number)) for number in range(5)]

    assert [send(teams, channel.id) for channel in channels for _ in range(7)] == [201] * 30 + [429] * 5
