"""A group's call on every platform, from the poll for its date to the lead's two lines."""

from __future__ import annotations

from datetime import timedelta

from tests.adapters.web_rig import Browser
from tests.rigs.waiting import until
from tests.scenarios.people import Person
from tests.scenarios.slack_person import SlackPerson
from tests.scenarios.town import CHANNEL, TEAM, Town
from tests.scenarios.web_person import WebPerson

DATABASES = ("sqlite", "postgres")
LINK = "https://meet.example.org/j/7"


def _wait_for(person: Person, words: str) -> str:
    return until(lambda: next((text for text in person.reads() if words in text), ""))


def _wait_in_channel(stage: Town, words: str) -> str:
    def find() -> str:
        texts = map(stage.slack.text_of, stage.slack.messages(TEAM, CHANNEL))
        return next((text for text in texts if words in text), "")

    return until(find)


def _ask_for_date(stage: Town, lead: SlackPerson) -> None:
    begins = (stage.now + timedelta(days=3)).replace(minute=0)
    lead.client.command(
        lead.user, "/wg", f"poll When? {begins:%F %R} UTC, {begins:%F} 23:00 UTC", channel=CHANNEL
    )
    _wait_in_channel(stage, "When?")
    lead.presses("A", "When?")
    lead.client.command(lead.user, "/wg", "endpoll 1", channel=CHANNEL)
    stage.rests()


def test_a_call_reaches_everybody_and_ends_as_an_update(stage: Town) -> None:
    lead, teams, web = people = [stage.delegate(platform) for platform in ("slack", "teams", "web")]
    assert isinstance(lead, SlackPerson)
    assert isinstance(web, WebPerson)
    for person in people:
        person.says("join training")
    stage.makes_lead(lead, "training")
    _ask_for_date(stage, lead)
    lead.says("follow training in en", channel=CHANNEL)

    lead.presses("Plan the call")
    assert "Planned: Training call" in lead.fills(link=LINK, topic="The French module")

    assert "The French module" in _wait_in_channel(stage, "Training call")
    assert all(_wait_for(person, "Training call") for person in (teams, web))
    for path in ("/calendar/calls/1.ics", "/calls/1", "/groups/training"):
        assert LINK in web.opens(path).html
    visitor = Browser(stage.server.url)
    for path in (
        "/calendar/calls/1.ics",
        "/calls/1",
        "/groups/training",
        "/calendar/meetings.ics",
        "/decisions",
    ):
        assert not any(words in visitor.get(path).html for words in (LINK, "French module")), path

    stage.later(days=2)
    _wait_for(lead, "Training call")
    stage.later(days=1)
    _wait_in_channel(stage, "Now: Training call")
    stage.rests()
    for person in people:
        assert "counts as taking part" in person.presses("I am here")

    stage.later(hours=2)
    _wait_in_channel(stage, "Over: Training call")
    _wait_for(lead, "What came of the Training call?")
    lead.says("We agreed on the French terms.")
    lead.presses("Post it")
    _wait_in_channel(stage, "We agreed on the French terms")
    assert "Planned: Training call" in lead.presses("Again in 4 weeks")
