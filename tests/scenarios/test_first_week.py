"""Follows the page “The first week”, then a lead's endorsement, with all that people press, type and see."""

import re
from pathlib import Path

from tests.rigs.forker import Forker
from tests.rigs.server import ROOT
from tests.rigs.waiting import until
from tests.scenarios.first_week import PAGE, invite_delegates, prepare_meeting, set_up
from tests.scenarios.installation import Week
from tests.scenarios.people import tidy
from tests.scenarios.web_person import WebPerson

ENDORSING = (ROOT / "docs" / "leads.md").read_text("utf-8").partition("## Get your work endorsed")[2]
STEPS = tidy(PAGE.partition("\n## Day 1")[2].partition("\n## After that")[0] + ENDORSING.partition("\n#")[0])


def test_the_first_week_goes_as_its_page_says(forker: Forker, tmp_path: Path) -> None:
    with set_up(forker, tmp_path) as (office, sol):
        people = invite_delegates(office, sol)
        office.later(1)
        prepare_meeting(office, sol, *people)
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


def _decided(office: Week, ana: WebPerson, marie: WebPerson, tom: WebPerson) -> None:
    office.presses(office.sees(ana, "/chat"), "Start a vote", "New formal vote")
    question = "Adopt the common vocabulary?"
    office.writes(ana, "Preview", group="training", question=question, closes="in 2 days")
    office.presses(ana, "Open voting")
    _vote(office, (ana, "Yes"), (marie, "Yes"), (tom, "No"))


def _asked(office: Week, sol: WebPerson, ana: WebPerson) -> None:
    office.presses(office.sees(ana, "/groups/training"), "Publish an output")
    output = {"title": "Common vocabulary", "link": "https://example.org/vocabulary"}
    office.writes(ana, "Publish output", **output)
    office.presses(ana, "Request endorsement")
    office.presses(ana, "Add vote to agenda")
    office.presses(sol, "Secretariat", "View draft", "Open voting")
    assert "when the meeting " in sol.front.whole.text


def _endorsed(office: Week, sol: WebPerson, ana: WebPerson, marie: WebPerson, tom: WebPerson) -> None:
    _result(office, sol, 1, "Passed. 2 for, 1 against")
    until(lambda: "Endorse “Common vocabulary”, version 1?" in tom.opens("/chat").whole.text)
    _vote(office, (ana, "Yes"), (marie, "Yes"), (tom, "Abstain"))
    office.later(5)
    _result(office, sol, 2, "Passed. 2 for, 0 against, 1 abstained.")
    office.later(5)
    until(lambda: "1 result is ready to be made final" in office.sees(sol, "/desk").front.whole.text)
    office.presses(sol, "Make vote 2 final", "Make result final")
    assert "Endorsed by the General Assembly (vote 2" in tom.says("outputs")
    office.sees(tom)


def _vote(office: Week, *ballots: tuple[WebPerson, str]) -> None:
    for person, choice in ballots:
        office.presses(office.sees(person, "/chat"), choice)


def _result(office: Week, reader: WebPerson, number: int, words: str) -> None:
    until(lambda: words in office.types(reader, f"result {number}"))
