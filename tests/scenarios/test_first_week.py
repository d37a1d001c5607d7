"""Follows the page “The first week”, then a lead's endorsement, with all that people press, type and see."""

from __future__ import annotations

import re
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from tests.rigs.forker import Forker
from tests.rigs.server import ROOT
from tests.rigs.waiting import until
from tests.scenarios.installation import LIST, PEOPLE, Week, install
from tests.scenarios.people import tidy
from tests.scenarios.web_person import WebPerson
from tests.standins.mail import read_text

PAGE = (ROOT / "docs" / "first-week.md").read_text("utf-8")
COMMUNITY = PAGE.partition("```yaml\n")[2].partition("```")[0]
ENDORSING = (ROOT / "docs" / "leads.md").read_text("utf-8").partition("## Get your work endorsed")[2]
STEPS = tidy(
    PAGE.partition("\n### Day 1")[2].partition("\n## After that")[0] + ENDORSING.partition("\nUnder")[0]
)


@contextmanager
def set_up(forker: Forker, tmp_path: Path) -> Iterator[tuple[Week, WebPerson]]:
    """A new installation whose secretary has opened the link that `setup` prints."""
    with install(forker, tmp_path, COMMUNITY) as (made, printed):
        yield made, made.person("Sol Secretary", "sol@example.org", printed)


def test_the_first_week_goes_as_its_page_says(forker: Forker, tmp_path: Path) -> None:
    with set_up(forker, tmp_path) as (office, sol):
        people = _invited(office, sol)
        office.later(1)
        _prepared(office, sol, *people)
        office.later(1)
        _decided(office, *people)
        office.later(1)
        _asked(office, sol, people[0])
        office.later(1.3)  # the meeting begins in the afternoon
        _endorsed(office, sol, *people)

    told = {*re.findall(r"`[^`]+`|(?<!\w)\*[^*]+\*", STEPS)}
    assert told - office.done == set()
    seen = tidy(" ".join(office.seen))
    assert [words for words in re.findall("“([^”]+)”", STEPS) if words not in seen] == []


def _invited(office: Week, sol: WebPerson) -> list[WebPerson]:
    assert "To do: secretariat" in sol.front.whole.text
    office.uploads(sol, LIST)
    office.presses(sol, "Load them", "Invite them all")
    office.writes(sol, "Send invitations")
    office.presses(sol, "Home")
    assert "Next for you" in sol.front.whole.text
    assert "Sol Secretary" in office.types(sol, "name Sol Secretary")
    assert "You get mail at sol@example.org" in sol.says("mail")
    return _comes(office)


def _prepared(office: Week, sol: WebPerson, ana: WebPerson, marie: WebPerson, tom: WebPerson) -> None:
    office.presses(sol, "Secretariat", "Invite a person")
    office.presses(sol, "Secretariat", "Plan a meeting")
    office.writes(sol, "Plan the meeting", title="First General Assembly", date="in 3 days")
    for person, place in ((ana, "In the room"), (marie, "In the room"), (tom, "Online")):
        office.presses(office.sees(person, "/chat"), place)
        assert "First General Assembly" in person.front.whole.text
    office.presses(sol, "Secretariat", "Name a lead")
    office.writes(sol, "Name the lead", person="ana@example.org")
    office.writes(office.sees(ana, "/groups/training"), "Post", text="We tested the module in Dakar.")
    assert "We tested the module in Dakar." in tom.opens("/groups/training").whole.text


def _decided(office: Week, ana: WebPerson, marie: WebPerson, tom: WebPerson) -> None:
    office.presses(office.sees(ana, "/chat"), "Start a vote", "Decide formally")
    question = "Adopt the common vocabulary?"
    office.writes(ana, "Preview", group="training", question=question, closes="in 2 days")
    office.presses(ana, "Open the vote")
    _vote(office, (ana, "Yes"), (marie, "Yes"), (tom, "No"))


def _asked(office: Week, sol: WebPerson, ana: WebPerson) -> None:
    office.presses(office.sees(ana, "/groups/training"), "Publish an output")
    output = {"title": "Common vocabulary", "link": "https://example.org/vocabulary"}
    office.writes(ana, "Publish the output", **output)
    office.presses(ana, "Ask for endorsement")
    office.presses(ana, "Put it on the agenda")
    office.presses(sol, "Secretariat", "See the draft", "Open the vote")
    assert "with the meeting" in sol.front.whole.text


def _endorsed(office: Week, sol: WebPerson, ana: WebPerson, marie: WebPerson, tom: WebPerson) -> None:
    _result(office, sol, 1, "Passed. 2 for, 1 against")
    until(lambda: "Endorse “Common vocabulary”?" in tom.opens("/chat").whole.text)
    _vote(office, (ana, "Yes"), (marie, "Yes"), (tom, "Abstain"))
    office.later(5)
    _result(office, sol, 2, "Passed. 2 for, 0 against, 1 abstained.")
    office.later(5)
    until(lambda: "1 result to make final" in office.sees(sol, "/desk").front.whole.text)
    office.presses(sol, "Make vote 2 final", "Make it final")
    assert "Endorsed by the General Assembly: vote 2" in tom.says("outputs")
    office.sees(tom)


def _comes(office: Week) -> list[WebPerson]:
    """The delegates open the links in their mails and choose their group."""
    until(lambda: len(office.host.received) == len(PEOPLE))
    letters = dict(zip(office.host.recipients, office.host.received, strict=True))
    people = []
    for short, name in PEOPLE.items():
        mail = f"{short}@example.org"
        person = office.person(name, mail, read_text(letters[mail]))
        form = next(form for form in person.front.forms if form.action.startswith("/welcome"))
        person.sends(form, **{"group-training": "yes"})
        people.append(person)
    return people


def _vote(office: Week, *ballots: tuple[WebPerson, str]) -> None:
    for person, choice in ballots:
        office.presses(office.sees(person, "/chat"), choice)


def _result(office: Week, reader: WebPerson, number: int, words: str) -> None:
    until(lambda: words in office.types(reader, f"result {number}"))
