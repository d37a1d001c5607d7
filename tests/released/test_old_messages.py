"""Buttons, forms and links in old messages still have their effect, or say that they are out of date."""

import json
import re
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
import vobject

from tests.released.acts import Json, again, carried, heading, in_dialog
from tests.released.mailed import Mailed
from tests.released.opening import CALENDAR, Opened
from tests.released.reworded import shows
from tests.released.versions import NEWEST, for_versions_with
from tests.rigs.waiting import until
from tests.scenarios.people import Person, sure
from tests.scenarios.slack_person import SlackPerson


def rows(version: Path, name: str) -> Iterator[dict[str, Any]]:
    """The examples in a file."""
    yield from map(json.loads, (version / f"{name}.jsonl").read_text("utf-8").splitlines())


REPLAYED = for_versions_with("{}/buttons.jsonl")

_UPDATE_FORM = re.compile(r"""((?:command|form)\\?": ?\\?")update(?=\\?")""")
"""The command of the form for an update, as each platform sends it."""

_POLL_CLOSED = "This poll is closed"

_CONFIRMED = re.compile(r"""["'](?:vote|admit)["']""")
"""The commands of buttons whose answer is a short confirmation."""

_HAS_DIGEST = re.compile(r"""["'](?:arg-)?shown["']""")
"""A button that carries a digest of its question's words."""
_QUESTION_CHANGED = (
    "The details have changed since you were asked to confirm",
    "Les informations ont changé depuis la demande de confirmation",
)


def press_yes(person: Person, question: str) -> str:
    return sure(person, question, "" if isinstance(person, Mailed) else heading(person))


def repeat(person: Person, row: Json) -> str:
    """The answer to an old act, after one more press if its button had agreed to a question in other words.

    If the released version asked again too, its answer carries `sure`, and that question is the answer.
    """
    answer = again(person, row["act"])
    has_digest = _HAS_DIGEST.search(json.dumps(row["act"]).replace("\\", ""))
    is_asked_again = has_digest and any(notice in answer for notice in _QUESTION_CHANGED)
    if not is_asked_again or "sure" in row.get("carries", ()):
        return answer
    answer = press_yes(person, answer)
    assert not any(notice in answer for notice in _QUESTION_CHANGED), answer
    return answer


def lacks(answer: str, says: list[str]) -> list[str]:
    """The texts that are missing in an answer."""
    return [words for words in says if not shows(answer, words)]


def test_every_old_link_leads_to_its_page(community: Opened, version: Path) -> None:
    reader = community.people["Rosa"]
    assert isinstance(reader, Mailed)
    wrong = [
        row
        for row in rows(version, "links")
        if not shows(reader.follows(row["link"]), row["says"], f"{version.name} Rosa link")
    ]
    assert not wrong, "\n".join(map(str, wrong))


def test_a_subscribed_calendar_keeps_its_events_and_their_instants(community: Opened, version: Path) -> None:
    def read_events(calendar: str) -> set[tuple[str, float, float]]:
        events = vobject.readOne(calendar).vevent_list
        return {(e.uid.value, e.dtstart.value.timestamp(), e.dtend.value.timestamp()) for e in events}

    released = read_events((version / "meetings.ics").read_text("utf-8"))

    assert released <= read_events(community.people["Rosa"].opens(CALENDAR).html)


def test_an_old_link_to_sign_in_signs_in(community: Opened, version: Path) -> None:
    link = json.loads((version / "scene.json").read_text("utf-8"))["sign_in"]
    browser = Mailed(community.server.url, "", "")

    assert "Ines Marlow" in browser.signs_in(link.partition("=")[2])


@REPLAYED
def test_a_client_of_teams_that_shows_a_buttons_fallback_opens_the_same_in_a_dialog(
    community: Opened, version: Path
) -> None:
    for row in rows(version, "buttons"):
        person = community.people[row["who"]]
        data = row["act"].get("data", {})
        if data.get("command") in ("mandate", "show") and "menu" not in data:
            again(person, row["act"])
            assert heading(person) in in_dialog(person, row["act"]), row


@REPLAYED
@pytest.mark.timeout(600)
def test_every_old_button_is_answered_by_the_same_card_about_the_same(
    community: Opened, version: Path
) -> None:
    wrong = []
    for line, row in enumerate(rows(version, "buttons"), 1):
        person = community.people[row["who"]]
        reader = f"{version.name} {row['who']} {line}"
        answer = repeat(person, row)
        if isinstance(person, SlackPerson) and "[More] [" in answer:
            answer = person.unfolds()
        if isinstance(person, SlackPerson) and row["says"][0] == _POLL_CLOSED:
            answer = wait_for_refusal(person)
        if not is_same_card(person, row, answer, reader):
            wrong.append(f"{reader}: {row}\n{heading(person)}\n{answer}")
    assert not wrong, "\n\n".join(wrong)


def wait_for_refusal(person: SlackPerson) -> str:
    """Slack first gets the current poll, and then the note that says why the press did not count."""
    until(lambda: _POLL_CLOSED in person.slack.text_of(person.private()[-1]))
    return person.slack.text_of(person.private()[-1])


def is_same_card(person: Person, row: Json, answer: str, reader: str) -> bool:
    """Whether an answer has the title, the subject and the values that the released version's had."""
    title, about = row["says"]
    titled = shows(heading(person), title, reader) or (about and about in heading(person))
    if not titled or not shows(answer, about, reader):
        return False
    # A refusal only names its subject in the title. A confirmation does not repeat the buttons.
    brief = title == "Not done" or _CONFIRMED.search(str(row["act"]))
    return bool(brief) or carried(person, row["carries"]) == row["carries"]


@REPLAYED
def test_old_ballots_objections_registrations_updates_and_other_forms_have_their_effect(
    community: Opened, version: Path
) -> None:
    wrong = []
    for row in rows(version, "acts"):
        person = community.people[row["who"]]
        answer = repeat(person, row)
        if missing := lacks(answer, row["says"]):
            wrong.append(f"{row}\nlacks {missing}:\n{answer}")
    assert not wrong, "\n\n".join(wrong)


@pytest.mark.parametrize("version", [NEWEST], indirect=True)
def test_a_form_whose_command_is_gone_gives_its_text_back_on_every_platform(
    community: Opened, version: Path
) -> None:
    forms = (row for row in rows(version, "acts") if _UPDATE_FORM.search(json.dumps(row["act"])))
    by_platform = {type(community.people[row["who"]]): row for row in reversed([*forms])}
    assert len(by_platform) == 3

    for row in by_platform.values():
        person = community.people[row["who"]]
        (text,) = row["says"]

        answer = again(person, json.loads(_UPDATE_FORM.sub(r"\1gone", json.dumps(row["act"]))))

        assert f"This button is out of date Nothing was changed. You wrote: {text}" in answer
        assert answer.count(text) == 1
        assert isinstance(person, Mailed) or "Home" in person.offered()  # a page has it in its header
        assert text not in person.says("updates")
