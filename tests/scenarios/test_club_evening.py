"""A club decides and elects with what `plenary setup` has written. Nobody opens a file."""

import re
from collections.abc import Iterator
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from pathlib import Path
from zoneinfo import ZoneInfo

import pytest

from tests.rigs.forker import Forker
from tests.scenarios.new_town import NewTown, set_up_town
from tests.scenarios.people import Person, counted, shown, sure, told
from tests.scenarios.slack_person import SlackPerson
from tests.scenarios.town import CHANNEL, TEAM

NAMES = ("Sol Okafor", "Ana Ruiz", "Ben Okoro", "Cleo Vega", "Dev Rao", "Eli Stone")
EVENING = datetime(2027, 3, 11, 18, tzinfo=ZoneInfo("Europe/Dublin"))
"""The first meeting that the setup plans."""
WORDS = r"consensus call|focal point|phase|site|session|output|seat|code"
CODE = r"(?<!Receipt: )\b\w{4}-\w{4}-\w{4}\b|[0-9a-f]{64}"
UNUSED = re.compile(rf".{{0,50}}(?:\b(?:{WORDS})s?\b|{CODE}).{{0,30}}", re.IGNORECASE)


@dataclass
class Club:
    """Sol is the secretary. Eli does not come to the meeting, and votes from home."""

    town: NewTown
    read: list[str] = field(default_factory=list)
    """the answers and forms that people have seen"""

    def __post_init__(self) -> None:
        self.people = [self.town.newcomer("slack", name=name) for name in NAMES]
        self.sol = self.people[0]

    def notes(self, answer: str) -> str:
        self.read.append(answer)
        return answer

    def agrees(self, person: Person, answer: str) -> str:
        return self.notes(sure(person, self.notes(answer)))

    def does(self, person: Person, line: str) -> str:
        return self.agrees(person, person.says(line))

    def presses(self, person: Person, button: str, containing: str = "") -> str:
        return self.agrees(person, person.presses(button, containing))

    def fills(self, person: Person, **fields: str) -> str:
        return self.agrees(person, person.fills(**fields))

    def go_to(self, at: datetime) -> None:
        self.town.later(seconds=(at - self.town.now).total_seconds())


@pytest.fixture
def club(forker: Forker, tmp_path: Path) -> Iterator[Club]:
    with set_up_town(forker, tmp_path, "slack") as town:
        yield Club(town)


def start(club: Club) -> None:
    club.town.slack.add_channel(TEAM, CHANNEL, "general", [person.user for person in club.people])
    sol = club.sol
    assert isinstance(sol, SlackPerson)
    club.notes(sol.says(f"start {club.town.code}", channel=CHANNEL))
    sol._sent(
        lambda: sol.client.press(
            sol.user, sol.sees("Link this channel to meetings"), "Link this channel to meetings"
        )
    )
    club.town.await_in_channel("meeting")
    for person in club.people[1:]:
        club.does(person, "")


def vote_in_secret_between_meetings(club: Club) -> None:
    club.notes(club.sol.says("vote Buy a bandsaw for 400 euro?"))
    preview = club.notes(club.sol.fills(secret="secret"))
    assert "All 6 members can vote" in preview
    assert "This is a secret vote." in preview
    club.presses(club.sol, "Open voting")
    assert "(secret vote)" in club.town.await_in_channel("or until everyone has")
    for person in club.people:
        assert counted(club.presses(person, "Yes", "bandsaw"))
    club.town.await_in_channel("Passed")


def call_the_election(club: Club) -> None:
    club.notes(club.sol.says("call-election"))
    club.fills(club.sol, office="Treasurer", when="1")
    club.town.await_in_channel("Nominations close")
    for person in club.people[1:3]:
        club.presses(person, "Stand for election")


def open_the_meeting(club: Club) -> None:
    club.go_to(EVENING - timedelta(days=2, hours=6))
    told(club.people[1], "Briefing for")
    club.does(club.people[1], "briefing")
    club.go_to(EVENING + timedelta(minutes=1))
    club.does(club.sol, f"attendance 1 {', '.join(NAMES[:5])} in")
    club.does(club.sol, "agenda")


def ask_the_room(club: Club) -> None:
    club.presses(club.sol, "Next item")
    club.notes(club.sol.presses("Ask the room"))
    club.fills(club.sol, question="Which evening do we open?", options="Monday\nFriday")
    club.town.await_in_channel("0 of 5 have voted")  # the meeting's message may name the question earlier
    for person in club.people[:5]:
        assert counted(club.presses(person, "Friday", "Which evening"))
    club.notes(shown(club.sol, "decisions", "Friday"))


def elect_the_treasurer(club: Club) -> None:
    club.does(club.sol, "agenda")
    club.presses(club.sol, "Next: hold the election “Election: Treasurer”")
    club.town.await_in_channel("0 of 5 have voted")
    for person in club.people[:5]:
        assert counted(club.does(person, "vote 3 Ana Ruiz"))
    told(club.people[1], "You have been elected")
    assert re.search(r"Treasurer\W+Ana Ruiz", club.does(club.people[5], "show assembly"))


def let_the_minutes_stand(club: Club) -> None:
    club.town.later(days=15)
    told(club.sol, "Minutes to correct")
    club.does(club.sol, "note 1")
    club.presses(club.sol, "Send for review")
    club.town.later(days=11)
    told(club.sol, "will be published tomorrow")
    club.town.later(days=1, hours=1)
    club.town.await_in_channel("have been published")


@pytest.mark.timeout(400)
def test_a_club_has_its_decision_and_its_treasurer_on_the_same_evening(club: Club) -> None:
    start(club)
    vote_in_secret_between_meetings(club)
    call_the_election(club)
    open_the_meeting(club)
    ask_the_room(club)
    elect_the_treasurer(club)
    assert club.town.now < EVENING + timedelta(hours=2)
    let_the_minutes_stand(club)

    club.town.rests()
    messages = [text for person in club.people for text in person.reads()]
    assert UNUSED.findall("\n".join((*club.read, *messages, *club.town.read_channel()))) == []


def set_the_bylaws(club: Club) -> None:
    club.sol.says("settings")
    for form, fields in (
        ("Reminders", {"notice": "14"}),
        ("Meetings", {"rhythm": "months:", "weekday": "1"}),
        ("Votes", {"quorum": "at least 1/4"}),
    ):
        club.sol.presses(form)
        assert "Settings saved" in club.fills(club.sol, **fields)


@pytest.mark.timeout(400)
def test_a_club_sets_its_bylaws_in_chat_and_a_restore_keeps_them(club: Club) -> None:
    tuesday = EVENING.replace(month=2, day=9)
    server = club.town.server
    start(club)
    set_the_bylaws(club)
    club.town.later(hours=24)
    told(club.people[1], "We now meet on the second Tuesday of each month")
    server.cli("backup", "bylaws.plenary")
    assert "Settings saved" in club.does(club.sol, "set-reminders 5")

    server.stop()
    server.cli("restore", "bylaws.plenary", "--replace")
    assert "reminders.notice: 14d was set in chat" in server.cli("community", "check", "community.yaml")
    server.start()

    club.go_to(tuesday - timedelta(days=13, hours=6))
    told(club.people[1], "Are you coming")
    club.sol.says("vote Buy a bandsaw?")
    club.sol.fills(secret="secret")
    assert "Quorum: 2 of 6" in club.sol.presses("Details")
    club.go_to(tuesday + timedelta(minutes=1))
    club.does(club.sol, f"attendance 1 {', '.join(NAMES[:2])} in")
    club.does(club.sol, "agenda")
    club.presses(club.sol, "Next item")
    club.sol.presses("Ask the room")
    club.fills(club.sol, question="Open on Fridays?", two_thirds="--two-thirds")
    club.town.await_in_channel("(two-thirds majority required)")
    for person in club.people[:2]:
        assert counted(club.presses(person, "Yes", "Fridays"))
    club.town.await_in_channel("Passed")


def test_the_secretary_enters_the_hand_of_a_member_without_a_phone(club: Club) -> None:
    start(club)
    sol, ana, ben, cleo, dev, _ = club.people
    club.go_to(EVENING + timedelta(minutes=1))
    club.town.rests()
    club.does(sol, f"attendance 1 {', '.join(NAMES[:5])} in")
    sol.says("agenda")
    club.presses(sol, "Next item")
    sol.presses("Ask the room")
    club.fills(sol, question="Pay a soloist?")
    club.town.await_in_channel("0 of 5 have voted")
    assert sol.offered().count("Enter a ballot") == 1

    form = sol.presses("Enter a ballot")
    assert sol.says("ballot") == form
    assert "Ballot entered for Dev Rao: Yes" in sol.fills(organisation="Dev Rao", choice="Yes")
    told(dev, "The secretariat entered your ballot")
    for person in (sol, ana, ben, cleo):
        assert counted(person.says("vote 1 yes"))
    sol.says("agenda")
    club.presses(sol, "Close vote 1 in 1 min")
    club.town.later(seconds=61)

    club.town.await_in_channel("The secretariat entered 1 ballot.")
