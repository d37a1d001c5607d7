"""A club of people, from `plenary setup` to its published minutes. Nobody reads about organisations."""

import re
from collections.abc import Iterator
from dataclasses import dataclass, field
from pathlib import Path
from unittest.mock import Mock

import pytest

from tests.rigs.forker import Forker
from tests.rigs.waiting import until
from tests.scenarios.new_town import NewTown, set_up_town
from tests.scenarios.people import Person, await_result, counted, sure, told
from tests.scenarios.slack_person import SlackPerson
from tests.scenarios.teams_person import TeamsPerson
from tests.scenarios.town import TEAM
from tests.scenarios.web_person import WebPerson
from tests.standins.teams import Channel, text_of

FOREIGN = re.compile(r".{0,60}(?:organi[sz]a[tc]i|d[eé]l[eé]g|\bmandat).{0,40}", re.IGNORECASE)
PAGES = ("/", "/chat", "/me", "/groups", "/groups/woodwork", "/people", "/meetings", "/votes/2", "/decisions")
CHANNEL = "C0WOOD001"
OUTSIDE_THE_CHAT = (
    "install Plenary",
    "plenary setup, with its questions",
    "create the app",
    "install it and copy its tokens",
    "plenary serve",
    "add it to the channel",
)


@dataclass
class Club:
    """Sol sets it up, and Ana leads its group. Ben reads French, and Cleo Spanish."""

    town: NewTown
    chat: str
    channel: Channel | None = None
    meeting: str = ""
    read: list[str] = field(default_factory=list)
    """the answers and pages that people have seen"""

    def __post_init__(self) -> None:
        self.sol = self.town.newcomer(self.chat, name="Sol Okafor")
        self.ana = self.town.newcomer(self.chat, name="Ana Ruiz")
        self.ben = self.town.newcomer(self.chat, name="Ben Okoro", locale="fr-FR")
        self.cleo = self.town.newcomer(self.chat, name="Cleo Vega", locale="es-ES")
        for person in self.people:
            person._sent = Mock(wraps=person._sent)

    def count_acts(self) -> int:
        """How many lines, presses and forms these people have sent."""
        return sum(person._sent.call_count for person in self.people)

    @property
    def people(self) -> tuple[Person, ...]:
        return self.sol, self.ana, self.ben, self.cleo

    def notes(self, answer: str) -> str:
        self.read.append(answer)
        return answer

    def does(self, person: Person, line: str) -> str:
        return self.notes(sure(person, self.notes(person.says(line))))

    def presses(self, person: Person, button: str, containing: str = "") -> str:
        return self.notes(sure(person, self.notes(person.presses(button, containing))))

    def read_channel(self) -> list[str]:
        if self.chat == "slack":
            return self.town.read_channel(CHANNEL)
        there = (m for m in self.town.teams.log.all() if m.place.channel is self.channel and not m.only_for)
        return [text_of(message.seen_by(self.sol.user)) for message in there]

    def shows_in_channel(self, words: str) -> None:
        until(lambda: any(words in text for text in self.read_channel()))


@pytest.fixture(params=["slack", "teams"])
def club(forker: Forker, tmp_path: Path, request: pytest.FixtureRequest) -> Iterator[Club]:
    with set_up_town(forker, tmp_path, request.param, translated=True) as town:
        yield Club(town, request.param)


def create_group(club: Club) -> None:
    sol = club.sol
    users = [person.user for person in club.people]
    if isinstance(sol, SlackPerson):
        club.town.slack.add_channel(TEAM, CHANNEL, "woodwork", users)
        club.notes(sol.says("new group", channel=CHANNEL))
        values = {"purpose": "Keep the workshop running", "lead.picked": club.ana.user}
        sol._sent(lambda: sol.client.submit(sol.user, values=values))  # its answer is in the channel
    elif isinstance(sol, TeamsPerson):
        team = club.town.teams.add_team(club.town.teams.tenant, "Makers", *users)
        club.channel = club.town.teams.add_channel(team, "Woodwork")
        sol.client.install(team, by=sol.user)
        sol.says_in(club.channel, "new group")
        sol.front = sol.sees("Create group")
        lead = {"lead.picked.person": club.ana.user.aad_id}
        club.notes(sol.fills(purpose="Keep the workshop running", visibility="open", **lead))
    club.shows_in_channel("Woodwork is a new working group")


def start(club: Club) -> None:
    assert "You are the secretary of Riverside Makers" in club.does(club.sol, f"start {club.town.code}")
    create_group(club)
    club.notes(club.ben.presses("Join Woodwork"))
    club.does(club.ben, "update: The bench is repaired.")
    club.shows_in_channel("The bench is repaired")


def join_with_one_press(club: Club) -> None:
    for count, person in enumerate((club.cleo, club.sol), 3):
        club.notes(person.presses("Join Woodwork"))
        club.shows_in_channel(f"{count} people have joined")


def vote_in_the_group(club: Club) -> None:
    club.notes(club.ana.says("motion woodwork “Buy a second lathe?”"))
    club.presses(club.ana, "Open voting")
    club.shows_in_channel("Woodwork decides")
    assert counted(club.does(club.ana, "vote 1 yes"), "Yes")
    for person in (club.ben, club.cleo):
        club.does(person, "vote 1 yes")
    club.shows_in_channel("3 of 4")
    club.town.later(days=6)
    assert "assed" in club.notes(await_result(club.sol, 1))


def hold_the_meeting(club: Club) -> None:
    club.does(club.sol, "meeting new “Spring” date 2027-01-30 10:00")
    club.meeting = re.findall(r"number is (\d+)", club.read[-1])[0]
    for person in club.people:
        club.does(person, f"attend {club.meeting} in")
    club.does(club.ana, "report woodwork on track: The lathe has come.")
    club.does(club.sol, "motion plenary “Raise the fee?” as show-of-hands")
    club.town.later(days=18)
    told(club.ana, "Briefing for")
    for person in club.people:
        club.does(person, "briefing")
    club.town.later(days=2, hours=1.5)
    club.does(club.sol, f"attendance {club.meeting} Sol Okafor, Ana Ruiz, Ben Okoro in")
    club.does(club.sol, "open 2")
    for person in (club.ana, club.ben, club.sol):
        club.does(person, "vote 2 yes")
    club.town.later(hours=0.05)
    assert "assed" in club.notes(await_result(club.sol, 2))


def publish_the_minutes(club: Club) -> None:
    club.town.later(days=15)
    told(club.sol, "Minutes to correct")
    club.does(club.sol, f"note {club.meeting}")
    assert "sent to all voters for review" in club.presses(club.sol, "Send for review")
    club.town.awaits_consensus()
    told(club.sol, "will be published tomorrow")
    club.town.rests()
    assert not any("have been published" in text for text in club.ana.reads())
    club.town.later(days=1, hours=1)
    told(club.ana, "have been published")


def read_the_pages(club: Club) -> None:
    """In Teams there is a public address."""
    for person in club.people if club.chat == "teams" else ():
        person.says("web")
        code = re.findall(r"sign-in\?code=([\w-]+)", repr(person.front.seen_by(person.user)))[0]
        reader = WebPerson(club.town.server.url, person.name, person.mail, "en")
        reader.signs_in(code)
        for path in PAGES:
            club.notes(re.sub(r"<[^>]*>", " ", reader.opens(path).html))


@pytest.mark.timeout(400)
def test_a_club_gets_from_its_setup_to_its_minutes_without_a_word_about_organisations(club: Club) -> None:
    start(club)
    steps = club.count_acts()
    assert len(OUTSIDE_THE_CHAT) + steps <= 12
    join_with_one_press(club)
    assert club.count_acts() == steps + 2
    vote_in_the_group(club)
    hold_the_meeting(club)
    publish_the_minutes(club)
    read_the_pages(club)

    club.town.rests()
    for person in club.people:
        club.does(person, "home everything")
        club.does(person, "help")
    messages = [text for person in club.people for text in person.reads()]
    assert FOREIGN.findall("\n".join((*club.read, *messages, *club.read_channel()))) == []
