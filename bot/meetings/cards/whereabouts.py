"""Says in one line which meeting it is, when and where. People who are only invited may read it too."""

from __future__ import annotations

from datetime import timedelta

from bot.domain.instants import to_local
from bot.domain.meetings.meetings import Meeting
from bot.domain.meetings.sessions import list_places
from bot.phrases import Speech
from bot.ports import Transaction
from bot.views import Spans, Strong, Text

MOST_SITES = 3


def describe_when_and_where(tx: Transaction, meeting: Meeting, speech: Speech) -> Text:
    """For example “Autumn meeting, 20 to 22 October, in Rome and online”."""
    name = Strong(speech.title(meeting, is_dated=True))
    place = name_place(tx, meeting, speech, in_sentence=True)
    return speech.paragraph(name, ", ", *_say_days(meeting, speech), f", {place}." if place else ".")


def _say_days(meeting: Meeting, speech: Speech) -> Spans:
    """The days by the meeting's own clock. For a single day it is the start, by the reader's clock."""
    first = to_local(meeting.starts_at, meeting.zone).date()
    last = to_local(meeting.ends_at - timedelta(seconds=1), meeting.zone).date()
    if last <= first:
        return speech.say("{at}", at=meeting.starts_at)
    if first.month != last.month:
        return speech.say("{first_day} to {last_day}", first_day=first, last_day=last)
    return speech.say("{first} to {last} {month}", first=first.day, last=last.day, month=speech.month(first))


def name_place(tx: Transaction, meeting: Meeting, speech: Speech, *, in_sentence: bool = False) -> str:
    """For example “Rome and online”, or `in_sentence` “in Rome and online”. Empty if nothing is known."""
    sites = tx.sites.of_meeting(meeting.id)
    places = list_places(meeting, sites)
    if not places:
        return speech.name("attendance", "online") if meeting.link else ""
    names = speech.join_some(places[:MOST_SITES], len(places))
    if not (meeting.link or sites):  # sites always meet each other online
        return speech.words("in {sites}", sites=names) if in_sentence else names
    if in_sentence:
        return speech.words("in {sites} and online", sites=names)
    return speech.words("{sites} and online", sites=names)
