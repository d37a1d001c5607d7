"""The discussion of a vote is the same on all platforms, including replies to the vote's messages."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass

import pytest
from sqlalchemy import NullPool, create_engine, select

from store.schema.outgoing import slots
from tests.rigs.waiting import until
from tests.scenarios.people import Person, counted, tidy
from tests.scenarios.slack_person import SlackPerson
from tests.scenarios.teams_person import TeamsPerson
from tests.scenarios.town import CHANNEL, TEAM, Town
from tests.scenarios.web_person import WebPerson
from tests.standins import slack, teams

DATABASES = ("sqlite", "postgres")
GROUP = "procurement"


@dataclass
class Said:
    """A person's message in a thread, which they can edit and delete."""

    becomes: Callable[[str], object]
    goes: Callable[[], object]


@dataclass
class Circle:
    """Three delegates of a group with a channel on each chat platform."""

    town: Town
    slack: SlackPerson
    teams: TeamsPerson
    web: WebPerson
    channel: teams.Channel

    def on(self, platform: str) -> Person:
        people: dict[str, Person] = {"slack": self.slack, "teams": self.teams, "web": self.web}
        return people[platform]

    def asks(self, question: str, among: str = "") -> int:
        """Opens a vote and waits until both channels show it."""
        number = self.town.opens(GROUP, question, among=among)
        until(lambda: self._posted(number) == 2)
        return number

    def _posted(self, number: int) -> int:
        posted = select(slots.c.id).where(slots.c.key == f"vote:{number}", slots.c.reference != "")
        engine = create_engine(self.town.server.database_url, poolclass=NullPool)
        with engine.connect() as connection:
            return len(connection.execute(posted).all())

    def in_slack(self, words: str) -> slack.Message | None:
        shown = self.town.slack.messages(TEAM, CHANNEL)
        return next((m for m in shown if words in tidy(self.town.slack.text_of(m))), None)

    def in_teams(self, words: str) -> teams.Message | None:
        shown = self.town.teams.channel(self.channel)
        return next((m for m in shown if words in tidy(teams.text_of(m))), None)

    def says_in_thread(self, platform: str, question: str, words: str) -> Said:
        """Replies to the message of a vote."""
        if platform == "slack":
            person, (message, told) = self.slack, self._talks(question, words)
            assert told.ok
            return Said(lambda to: person.client.rewrite(message, to), lambda: person.client.erase(message))
        one, client = self.teams.user, self.teams.client
        first = self.in_teams(question)
        typed = self.teams._sent(lambda: client.talk(one, self.channel, words, thread=first))
        return Said(lambda to: client.edit(typed, to), lambda: client.erase(typed))

    def _talks(self, question: str, words: str) -> tuple[slack.Message, slack.Delivery]:
        return self.slack.client.talk(self.slack.user, CHANNEL, words, thread=self.in_slack(question))

    def echoed(self, platform: str, words: str) -> bool:
        """Whether the bot repeats the text in that channel."""
        if platform == "teams":
            return self.in_teams(words) is not None
        shown = self.town.slack.messages(TEAM, CHANNEL)
        return any(words in self.town.slack.text_of(m) for m in shown if m.author != self.slack.user)

    def is_read(self, question: str, words: str, number: int, *, but: str = "") -> None:
        """Checks that everybody can read it, in the thread of the vote's message and on its page."""
        if but != "slack":
            first, reply = self.in_slack(question), until(lambda: self.in_slack(words))
            assert first
            assert reply.content["thread_ts"] == first.ts
        if but != "teams":
            notice, answer = self.in_teams(question), until(lambda: self.in_teams(words))
            assert notice
            assert answer.thread == notice.id
        assert words in self.web.opens(f"/votes/{number}").whole.text


@pytest.fixture(scope="module")
def circle(town: Town) -> Circle:
    on_slack, on_teams, on_web = (town.delegate(platform) for platform in ("slack", "teams", "web"))
    for person in (on_slack, on_teams, on_web):
        person.says(f"join {GROUP}")
    town.settle()
    team = town.teams.add_team(town.teams.tenant, "Procurement", on_teams.user)
    on_teams.client.install(team, by=on_teams.user)
    town.teams.directory.consent(town.teams.app, team)
    town.makes_lead(on_teams, GROUP)
    on_teams.says_in(team.general, f"follow {GROUP} in en")
    town.secretary.says(f"follow {GROUP} in en", channel=CHANNEL)
    return Circle(town, on_slack, on_teams, on_web, team.general)


def test_what_one_says_everybody_reads(stage: Town, circle: Circle, platform: str) -> None:
    person, question = circle.on(platform), f"Buy a van, {platform}?"
    number = circle.asks(question)

    assert "Your comment is posted" in person.says(f"comment {number} Who pays <b>{platform}</b> & @here?")
    circle.is_read(question, f"Who pays <b>{platform}</b> & @here?", number)

    assert counted(person.says(f"vote {number} yes"), "Yes")
    person.presses("Add a reason", question)
    assert "is shown next to your vote" in person.fills(text=f"It saves fuel, {platform}")
    circle.is_read(question, f"It saves fuel, {platform}", number)
    assert counted(person.says(f"vote {number} no because it is old, {platform}"), "No")
    circle.is_read(question, f"it is old, {platform}", number)
    assert not circle.in_slack(f"It saves fuel, {platform}")

    assert "Its author gets a message" in person.says(f"unclear {number} Which van, {platform}?")
    until(lambda: any(f"“Which van, {platform}?”" in text for text in _clerks(stage)))
    until(
        lambda: "1 person finds the question unclear" in tidy(stage.slack.text_of(circle.in_slack(question)))
    )


def _clerks(stage: Town) -> list[str]:
    return [text for clerk in stage.clerks for text in clerk.reads()]


@pytest.mark.parametrize("platform", ["slack", "teams"])
def test_what_is_said_in_a_thread_reaches_the_others_and_is_followed(
    stage: Town, circle: Circle, platform: str
) -> None:
    question = f"Sell the van, {platform}?"
    number = circle.asks(question)
    said = circle.says_in_thread(platform, question, f"Not before May, {platform}")
    circle.is_read(question, f"Not before May, {platform}", number, but=platform)

    said.becomes(f"Not before June, {platform}")
    circle.is_read(question, f"Not before June, {platform}", number, but=platform)
    assert not circle.echoed(platform, f"before June, {platform}")

    said.goes()
    other = circle.in_teams if platform == "slack" else circle.in_slack
    until(lambda: not other(f"Not before June, {platform}"))
    assert "Not before June" not in circle.web.opens(f"/votes/{number}").whole.text


def test_a_mention_in_the_thread_is_a_comment_and_a_choice_there_a_ballot(
    stage: Town, circle: Circle
) -> None:
    question, person = "Lend the van?", circle.slack
    number = circle.asks(question)
    first, seen = circle.in_slack(question), len(person.private())
    assert first

    person.client.mention(person.user, CHANNEL, "Who would drive it to the port?", thread=first)
    assert "Your comment is posted" in tidy(stage.slack.text_of(until(lambda: person.private()[seen:])[0]))
    circle.is_read(question, "Who would drive it to the port?", number, but="slack")

    person.client.talk(person.user, CHANNEL, "yes", thread=first)
    assert counted(tidy(stage.slack.text_of(until(lambda: person.private()[seen + 1 :])[0])), "Yes")
    person.client.talk(person.user, CHANNEL, "no", thread=first)  # to somebody else
    assert "You voted Yes" in person.says(f"vote {number}")


def test_what_people_say_elsewhere_is_neither_kept_nor_answered(stage: Town, circle: Circle) -> None:
    circle.asks("Wash the van?")
    person, secret = circle.slack, "The code of the safe is canary-4711"

    with stage.unchanged():
        first, told = person.client.talk(person.user, CHANNEL, secret)
        _, answer = person.client.talk(person.user, CHANNEL, secret, thread=first)

    assert told.ok
    assert answer.ok
    assert secret not in stage.server.log.read_text("utf-8")
