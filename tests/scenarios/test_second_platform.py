"""A club's member also writes from Teams, or gets a new email address from the secretary."""

from collections.abc import Iterator
from pathlib import Path

import pytest

from tests.rigs.forker import ForkedServer, Forker
from tests.rigs.server import ROOT
from tests.scenarios.mail_person import MailPerson, enter
from tests.scenarios.people import Person, do, told
from tests.scenarios.teams_person import TeamsPerson
from tests.scenarios.town import CLOCKED, Town, settings, stand_ins
from tests.standins.mail import MailHost

NAME = "Mei Tanaka"
QUESTION = "Is this Teams account yours?"
ANNOUNCEMENT = "Your profile has changed"
UPDATE = "The new lathe has come and is bolted to the floor."
NEW_ADDRESS = "mei@new.example"


@pytest.fixture
def club(forker: Forker, tmp_path: Path, mail_settings: dict[str, str]) -> Iterator[Town]:
    """A club with Slack, Teams and an email server."""
    with stand_ins() as (slack, teams):
        given = settings(tmp_path, slack, teams, str(ROOT / "tests" / "rigs" / "club.yaml")) | mail_settings
        server = ForkedServer(tmp_path, f"sqlite:///{tmp_path / 'plenary.db'}", given, CLOCKED, forker=forker)
        server.settings = {**given, "PLENARY_URL": server.url}
        with server:
            town = Town(server, slack, teams, tmp_path / "clock")
            town.secretary.says("help")
            town.newcomer("teams")
            town.secretary.says(f"admit {teams.tenant}")
            yield town
        town.assert_nothing_went_wrong()


def join_by_email(club: Town, mailboxes: MailHost) -> MailPerson:
    person = MailPerson(club.server.url, NAME, "mei@old.example", host=mailboxes)
    club.secretary.says(f"invite {person.name} {person.mail}")
    person.follows("Accept invitation", "has invited you to")
    enter(person)
    return person


def add_chat(club: Town, platform: str, known: Person) -> Person:
    """Links a new account of the same name to a member, who agrees in `known`."""
    chat = club.newcomer(platform, name=known.name)
    chat.says("")
    chat.presses("That is me")
    known.says("link pending")
    assert "Accounts linked" in known.presses("Yes, link it")
    told(chat, "Accounts linked")
    return chat


def write_from_teams(club: Town) -> TeamsPerson:
    teams = club.newcomer("teams", name=NAME)
    answer = teams.writes(f"update woodwork: {UPDATE}")
    assert f"Somebody called {NAME} already uses Plenary" in answer
    return teams


def post_held_update(teams: TeamsPerson) -> None:
    told(teams, "This update has not been posted yet", UPDATE)
    teams.presses("Post", "This update has not been posted yet")


def read_secretaries(club: Town) -> list[list[str]]:
    club.lets_bot_look()
    return [secretary.reads() for secretary in (club.secretary, *club.clerks)]


def test_a_member_in_slack_adds_teams_with_two_presses_and_no_secretary(club: Town) -> None:
    slack = club.newcomer("slack", name=NAME)
    do(slack, "join woodwork")
    before = read_secretaries(club)
    teams = write_from_teams(club)

    assert "Select “Yes, link it” there" in teams.presses("That is me")
    told(slack, QUESTION)
    assert "You still have only one vote" in slack.presses("Yes, link it")

    told(teams, "Accounts linked")
    assert read_secretaries(club) == before
    assert NAME not in club.secretary.says("secretariat")
    post_held_update(teams)
    assert UPDATE in slack.says("updates woodwork")


@pytest.mark.parametrize("minutes", [0, 11], ids=["at once", "later, when it needs a sign-in"])
def test_a_member_without_a_chat_admits_teams_from_her_email(
    club: Town, mailboxes: MailHost, minutes: int
) -> None:
    browser = join_by_email(club, mailboxes)
    do(browser, "join woodwork")
    before = read_secretaries(club)
    teams = write_from_teams(club)

    teams.presses("That is me")
    told(browser, QUESTION)
    club.later(seconds=60 * minutes)
    browser.jar.clear()
    page = browser.follows("Yes, link it", QUESTION)
    if minutes:
        assert QUESTION not in page
        page = browser.signs_in_by_mail()
    # Email scanners open links, so the link alone must change nothing.
    assert QUESTION in page
    browser.presses("Yes, link it")
    assert "You still have only one vote" in browser.front.whole.text

    told(teams, "Accounts linked")
    assert read_secretaries(club) == before
    post_held_update(teams)
    assert UPDATE in teams.says("updates woodwork")


@pytest.mark.parametrize("platforms", [("slack",), ("slack", "teams")], ids=["one chat", "two chats"])
def test_an_unanswered_new_address_is_announced_to_the_old_one_and_in_each_chat(
    club: Town, mailboxes: MailHost, platforms: tuple[str, ...]
) -> None:
    old_mailbox = join_by_email(club, mailboxes)
    chats = [add_chat(club, platform, old_mailbox) for platform in platforms]

    assert "Waiting for agreement" in do(club.secretary, f"person {old_mailbox.mail} mail {NEW_ADDRESS}")
    club.rests()
    assert NEW_ADDRESS not in chats[0].says("me")
    club.later(days=3, hours=1)

    for reader in (old_mailbox, *chats):
        told(reader, ANNOUNCEMENT, f"is now {NEW_ADDRESS}")


def test_a_new_address_to_which_she_agrees_in_one_chat_is_announced_everywhere_else(
    club: Town, mailboxes: MailHost
) -> None:
    old_mailbox = join_by_email(club, mailboxes)
    slack, teams = (add_chat(club, platform, old_mailbox) for platform in ("slack", "teams"))
    do(club.secretary, f"person {old_mailbox.mail} mail {NEW_ADDRESS}")

    slack.says("link pending")
    assert "Your email address has been changed" in slack.presses("Yes, use this address")

    for reader in (old_mailbox, teams):
        told(reader, ANNOUNCEMENT, f"is now {NEW_ADDRESS}")
    club.rests()
    assert not any(f"is now {NEW_ADDRESS}" in text for text in slack.reads())
