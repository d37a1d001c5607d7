"""A club's secretary creates a group in its channel. Its lead has never written to the bot."""

from collections.abc import Iterator
from pathlib import Path

import pytest

from tests.rigs.club import CLUB
from tests.rigs.forker import ForkedServer, Forker
from tests.rigs.waiting import until
from tests.scenarios.people import do, told
from tests.scenarios.slack_person import SlackPerson
from tests.scenarios.teams_person import TeamsPerson
from tests.scenarios.town import CLOCKED, TEAM, Town, settings, stand_ins
from tests.standins.teams import text_of

CHANNEL = "C0BOOKS01"


@pytest.fixture
def club(forker: Forker, tmp_path: Path) -> Iterator[Town]:
    with stand_ins() as (slack, teams):
        given = settings(tmp_path, slack, teams, CLUB)
        with ForkedServer(
            tmp_path, f"sqlite:///{tmp_path / 'plenary.db'}", given, CLOCKED, forker=forker
        ) as server:
            town = Town(server, slack, teams, tmp_path / "clock")
            town.secretary.says("help")
            yield town
        town.assert_nothing_went_wrong()


def test_a_group_is_created_and_joined_in_a_channel_of_slack(club: Town) -> None:
    sam = club.secretary
    ana = club.newcomer("slack", name="Ana Ruiz")
    ben = club.newcomer("slack", name="Ben Okoro")
    assert isinstance(ana, SlackPerson)
    assert isinstance(ben, SlackPerson)
    club.slack.add_channel(TEAM, CHANNEL, "book-club", [sam.user, ana.user, ben.user])

    form = sam.says("new group", channel=CHANNEL)
    assert "The group’s updates and votes will appear in #book-club." in form
    refused = sam.fills(
        **{"purpose": "Read together", "lead.picked": club.slack.world.workspaces[TEAM].bot_user}
    )
    assert "The person you mentioned has not used Plenary yet" in refused
    sam.client.submit(sam.user, values={"purpose": "Read together", "lead.picked": ana.user})

    notice = club.await_in_channel("Book club is a new working group", CHANNEL)
    assert "Read together." in notice
    assert "1 person has joined" in notice
    told(ana, "You have the lead role in Book club.")
    assert "Welcome to Book club" in ben.presses("Join Book club")
    club.await_in_channel("2 people have joined", CHANNEL)
    assert "Ben Okoro" in sam.says("show book-club everything")
    ana.says("update book-club: We begin with Ulysses.")
    club.await_in_channel("Ulysses", CHANNEL)
    assert not any("private" in text for text in club.read_channel(CHANNEL))


def create_in_channel(club: Town, name: str) -> None:
    sam = club.secretary
    sam.says("new group", channel=CHANNEL)
    values = {"name": name, "purpose": "Keeps order", "lead.picked": sam.user, "visibility": "open"}
    sam.client.submit(sam.user, values=values)


def test_a_private_channel_learns_once_that_each_of_its_groups_is_not_private(club: Town) -> None:
    sam = club.secretary
    club.slack.add_channel(TEAM, CHANNEL, "committee", [sam.user], private=True)

    create_in_channel(club, "Committee")
    club.secretary.shares_with_all()
    warning = club.await_in_channel("This channel is private, but Committee is not a private group", CHANNEL)
    create_in_channel(club, "Finance")
    club.await_in_channel("This channel is private, but Finance is not a private group", CHANNEL)
    do(sam, "new group “Choir” purpose “Sings” with " + sam.name)
    sam.says("follow choir", channel=CHANNEL)
    club.secretary.shares_with_all()
    club.await_in_channel("This channel is private, but Choir is not a private group", CHANNEL)
    club.later(hours=7)
    club.rests()

    assert "All members can read the group’s updates and votes" in warning
    assert sum("is private" in text for text in club.read_channel(CHANNEL)) == 3


def test_a_channel_that_becomes_private_is_warned_too(club: Town) -> None:
    club.slack.add_channel(TEAM, CHANNEL, "committee", [club.secretary.user])
    create_in_channel(club, "Committee")
    club.await_in_channel("Committee is a new working group", CHANNEL)
    club.rests()

    club.slack.world.workspaces[TEAM].channels[CHANNEL].kind = "private"
    club.later(hours=7)

    assert club.await_in_channel("This channel is private, but Committee is not a private group", CHANNEL)


def appoint_secretary_in_teams(club: Town) -> TeamsPerson:
    sam = club.newcomer("teams", name="Sam Lee")
    assert isinstance(sam, TeamsPerson)
    club.secretary.says(f"admit {club.teams.tenant}")
    sam.says("me")
    do(club.secretary, f"office {sam.mail} as secretary")
    return sam


def test_a_private_channel_of_teams_is_warned_too(club: Town) -> None:
    sam = appoint_secretary_in_teams(club)
    team = club.teams.add_team(club.teams.tenant, "Makers", sam.user)
    board = club.teams.add_channel(team, "Board", sam.user)
    sam.client.install(team, by=sam.user)
    club.teams.directory.install(club.teams.app, board)

    sam.says_in(board, "follow plenary")
    sam.presses("Share with all members")

    def read_board() -> str:
        posted = (message for message in club.teams.log.all() if message.place.channel is board)
        return " ".join(text_of(message.seen_by(sam.user)) for message in posted)

    assert until(lambda: "All members can read the group’s updates and votes" in read_board())


def test_a_group_is_created_and_joined_in_a_channel_of_teams(club: Town) -> None:
    sam = appoint_secretary_in_teams(club)
    ana, ben = (club.teams.add_user(club.teams.tenant, n, locale="en-GB") for n in ("Ana Ruiz", "Ben Okoro"))
    team = club.teams.add_team(club.teams.tenant, "Makers", sam.user, ana, ben)
    channel = club.teams.add_channel(team, "Pottery")
    sam.client.install(team, by=sam.user)
    reader = TeamsPerson(club.teams, sam.client, ben)

    def find_notice(words: str) -> bool:
        public = (m for m in club.teams.log.all() if m.place.channel is channel and m.only_for is None)
        return any(words in text_of(message.seen_by(ben)) for message in public)

    sam.says_in(channel, "new group")
    sam.front = sam.sees("Create group", "The group’s updates and votes will appear in #Pottery.")
    assert sam.sees("Create group", "Required: choose above or type here.")
    sam.fills(**{"lead.picked.person": ana.aad_id, "visibility": "open"})

    until(lambda: find_notice("Pottery is a new working group"))
    reader.presses("Join Pottery")
    until(lambda: find_notice("2 people have joined"))
    assert not find_notice("private")
    assert "Ana Ruiz: lead" in sam.says("show pottery")
