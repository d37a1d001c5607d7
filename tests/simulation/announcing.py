"""Calculates the messages around the meeting from the documented rules, and compares them with those sent."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import datetime

from tests.simulation.checking import LATE
from tests.simulation.reckoning import FOREVER, HALF_AN_HOUR, MINUTE, first_after, last_before
from tests.simulation.script import DAY, HOUR, MISSED, MOVED, PUBLISHED, WEEK
from tests.simulation.society import Person
from tests.simulation.stage import Stage

WORDS = {
    "briefing": "Briefing for",
    "last call": "unless it signs up",
    "eve": "You join online",
    "session": "Session ",
    "outcome": "meeting decided",
    "minutes": "are published",
}
SESSIONS = [MOVED + day * DAY for day in range(3)]
OVER = SESSIONS[-1] + 4 * HOUR + HOUR
"""The last session takes four hours, and may take one more."""


def assert_announced(stage: Stage) -> None:
    """Everybody got each message once and in time, and nobody got another."""
    messages = [(person, sent) for person, sent in stage.messages() if not sent.repeat]
    for person in stage.people:
        own = [sent for reader, sent in messages if reader is person]
        got = sorted((kind, sent.at) for sent in own for kind, words in WORDS.items() if words in sent.text)
        expected = sorted(_list_expected(stage, person))
        assert [kind for kind, _ in got] == [kind for kind, _ in expected], (person, got, expected)
        for (kind, at), (_, due) in zip(got, expected, strict=True):
            assert due <= at <= due + LATE, (person, kind, at, due)
    assert all(any(words in sent.text for _, sent in messages) for words in WORDS.values())


def _list_expected(stage: Stage, person: Person) -> Iterator[tuple[str, datetime]]:
    sign_ups = {stage.by_name[act.who]: act.at for act in stage.script.acts if act.does == "registers"}
    comes = sign_ups.get(person, FOREVER)
    answered = min(
        (at for who, at in sign_ups.items() if who.organisation == person.organisation), default=FOREVER
    )
    closes, eve = MOVED - WEEK, last_before(MOVED - DAY, person)
    briefed = first_after(closes, person) if person.rank == "delegate" or comes < closes else FOREVER
    if (briefed := min(briefed, comes if comes >= closes else FOREVER)) < FOREVER:
        yield "briefing", briefed
        yield "minutes", first_after(PUBLISHED, person)
    if person.rank and eve < answered:
        yield "last call", eve
    if comes < FOREVER:
        morning = first_after(max(eve, comes), person)
        yield "eve", morning if MOVED - morning >= HALF_AN_HOUR else max(eve, comes)
        yield from (("session", at - 15 * MINUTE) for at in SESSIONS if not MISSED.start < at < MISSED.end)
    yield "outcome", first_after(OVER, person)
