"""The holder of two proxies votes for herself and then for both givers, on each platform."""

import re
from collections.abc import Iterator
from datetime import datetime
from pathlib import Path
from zoneinfo import ZoneInfo

import pytest

from adapters.program.setup_community import NewCommunity
from tests.rigs.forker import ForkedServer, Forker
from tests.scenarios.people import Person, await_result, counted, do
from tests.scenarios.slack_person import SlackPerson
from tests.scenarios.teams_person import TeamsPerson
from tests.scenarios.town import CLOCKED, FIRST_DAY, PLATFORMS, Town, settings, stand_ins
from tests.scenarios.web_person import WebPerson

EVENING = datetime(2027, 2, 11, 18, 1, tzinfo=ZoneInfo("Europe/Dublin"))
"""A minute after the first meeting has begun."""


@pytest.fixture
def club(forker: Forker, tmp_path: Path) -> Iterator[Town]:
    """The club that `plenary setup` writes, with Slack, Teams and the web."""
    file = tmp_path / "club.yaml"
    club = NewCommunity("Riverside Makers", "people", "monthly", "Europe/Dublin")
    file.write_text(club.format_file(FIRST_DAY.date()), "utf-8")
    with stand_ins() as (slack, teams):
        given = settings(tmp_path, slack, teams, str(file))
        server = ForkedServer(tmp_path, f"sqlite:///{tmp_path / 'plenary.db'}", given, CLOCKED, forker=forker)
        with server:
            town = Town(server, slack, teams, tmp_path / "clock")
            town.secretary.says("help")
            town.newcomer("teams")
            assert "take part" in town.secretary.says(f"admit {teams.tenant}")
            yield town
        town.assert_nothing_went_wrong()


def list_proxy_inputs(holder: Person) -> list[str]:
    """The names of the inputs in the open form, in their order."""
    match holder:
        case SlackPerson():
            form = repr(holder.wait_for_modal().blocks)
        case TeamsPerson():
            form = repr(holder._find_answer())
        case _:
            assert isinstance(holder, WebPerson)
            form = holder.front.html
    return list(dict.fromkeys(re.findall(r"for_o\d+", form)))


def open_meeting(club: Town, holder: Person) -> list[Person]:
    """Puts a motion and an election on the agenda, and returns the others who are present."""
    secretary = club.secretary
    ben, *givers = (club.newcomer("slack", name=name) for name in ("Ben Okoro", "Dev Rao", "Eli Stone"))
    for person in (holder, ben, *givers):
        person.says("")
    for line in ("set-proxies 2", "motion plenary “Sell the tent?”", "hand in 1", "elect Treasurer at 1"):
        do(secretary, line)
    for candidate in (holder, ben):
        assert "You are a candidate" in do(candidate, "nominate 1 me")
    for giver in givers:
        assert "Your proxy has been recorded" in do(giver, "proxy “Ana Ruiz”")
    club.later(seconds=(EVENING - club.now).total_seconds())
    do(secretary, "item 1 now")
    for person in (secretary, holder, ben):
        assert "You are checked in" in do(person, "attend 1 in")
    return [secretary, ben]


def open_proxy_form(holder: Person) -> list[str]:
    """Presses the button under the holder's own ballot, and returns the names of the form's inputs."""
    form = holder.presses("Vote for Dev Rao and Eli Stone")
    assert "For Dev Rao" in form
    assert "For Eli Stone" in form
    return list_proxy_inputs(holder)


@pytest.mark.parametrize("platform", PLATFORMS)
def test_the_holder_votes_for_two_members_in_one_form(club: Town, platform: str) -> None:
    holder = club.newcomer(platform, name="Ana Ruiz")
    others = open_meeting(club, holder)

    do(club.secretary, "item 2 now")
    club.rests()
    assert counted(holder.presses("Yes", "Sell the tent?"), "Yes")
    for_dev, for_eli = open_proxy_form(holder)
    answer = holder.fills(**{for_dev: "yes", for_eli: "no"})

    assert "You voted Yes for Dev Rao" in answer
    assert "You voted No for Eli Stone" in answer
    for person in others:
        assert counted(person.says("vote 1 yes"))
    assert "4 for, 1 against" in await_result(club.secretary, 1, "Closed")

    do(club.secretary, "item 3 now")  # the election is secret
    assert counted(holder.says("vote 2 Ana Ruiz"))
    for_dev, for_eli = open_proxy_form(holder)
    answer = holder.fills(**{for_dev: "b", for_eli: "b"})

    assert "You have voted for Dev Rao" in answer
    assert "You have voted for Eli Stone" in answer
    for person, candidate in zip(others, ("Ana Ruiz", "Ben Okoro"), strict=True):
        assert counted(person.says(f"vote 2 {candidate}"))
    assert "Ben Okoro is elected Treasurer" in await_result(club.secretary, 2, "Closed")
