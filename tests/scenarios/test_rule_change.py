"""A club changes its rules, and its minutes show that the decision was valid."""

from __future__ import annotations

import re
from collections.abc import Iterator
from datetime import datetime, timedelta
from pathlib import Path
from zoneinfo import ZoneInfo

import pytest

from tests.rigs.forker import Forker
from tests.scenarios.new_town import NewTown, set_up_town
from tests.scenarios.people import sure, told
from tests.scenarios.slack_person import SlackPerson
from tests.scenarios.town import CHANNEL, TEAM

NAMES = ("Ruth Okafor", "Ana Ruiz", "Ben Hall", "Mia Chen", "Paul King")
EVENING = datetime(2027, 3, 11, 18, tzinfo=ZoneInfo("Europe/Dublin"))


@pytest.fixture
def town(forker: Forker, tmp_path: Path) -> Iterator[NewTown]:
    with set_up_town(forker, tmp_path, "slack") as town:
        yield town


def start(town: NewTown) -> list[SlackPerson]:
    """Five members, of whom the first is the secretary. All but the last are in #general."""
    newcomers = (town.newcomer("slack", name=name, zone="Europe/Dublin") for name in NAMES)
    people = [person for person in newcomers if isinstance(person, SlackPerson)]
    town.slack.add_channel(TEAM, CHANNEL, "general", [person.user for person in people[:-1]])
    ruth = people[0]
    ruth.says(f"start {town.code}", channel=CHANNEL)
    ruth.client.press(ruth.user, ruth.sees("Show meetings here"), "Show meetings here")
    town.await_in_channel("meeting")
    for person in people[1:]:
        sure(person, person.says(""))
    return people


def open_meeting(town: NewTown, ruth: SlackPerson, present: tuple[str, ...]) -> None:
    town.later(seconds=(EVENING + timedelta(minutes=1) - town.now).total_seconds())
    town.rests()
    sure(ruth, ruth.says(f"attendance 1 {', '.join(present)} in"))
    ruth.says("agenda")
    sure(ruth, ruth.presses("Next item"))


def test_the_minutes_show_that_a_change_of_the_rules_was_valid(town: NewTown) -> None:
    ruth, *others, paul = start(town)
    town.later(seconds=(EVENING - timedelta(days=5, hours=6) - town.now).total_seconds())
    told(paul, "Are you coming")
    paul.presses("Not coming")
    open_meeting(town, ruth, NAMES[:-1])
    ruth.presses("Ask the room")
    sure(ruth, ruth.fills(question="Change rule 4?", two_thirds="--two-thirds"))
    town.await_in_channel("0 of 4 have voted")
    for person in (ruth, *others):
        person.presses("Yes", "Change rule 4")
    town.await_in_channel("Passed")
    sure(ruth, ruth.says("meeting close"))
    town.later(days=1)
    town.rests()

    ruth.says("minutes 1")
    minutes = ruth.presses("Read the minutes", "Version 1")

    assert "Change rule 4?" in minutes
    assert re.search(r"Start: 18:01\. End: 18:0\d \(Dublin time\)\. Chair: Ruth Okafor\.", minutes)
    assert "Quorum: 3 of 5 members. It was met, with 4 present." in minutes
    assert re.search(r"Apologies\W+Paul King", minutes)
    assert "Required majority: at least 2/3 of the votes for and against." in minutes


def test_counted_hands_reject_a_change_that_needs_two_thirds(town: NewTown) -> None:
    ruth, *_ = start(town)
    open_meeting(town, ruth, NAMES)
    assert "5 members are present. The quorum is 3." in ruth.presses("Record a decision")
    refused = ruth.fills(text="Change rule 4", hands_for="3", hands_against="2", two_thirds="yes")
    assert "all three numbers" in refused

    sure(ruth, ruth.fills(abstentions="0"))

    town.await_in_channel("It needed two thirds.")
    ruth.presses("Correct")
    assert re.search(r"Passed\W+Change rule 4", sure(ruth, ruth.fills(two_thirds="")))
