"""Says in one line which meeting it is, when and where. People who are only invited may read it too."""

from __future__ import annotations

from datetime import timedelta

from bot.domain.instants import to_local
from bot.domain.meetings.meetings import Meeting
from bot.domain.meetings.sessions import list_places
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.views import Spans, Strong, Text

MOST_SITES = 3


def describe_when_and_where(tx: Transaction, meeting: Meeting, l10n: Localizer) -> Text:
    """For example “Autumn meeting, 20 to 22 October, in Rome and online”."""
    name = Strong(l10n.title(meeting, is_dated=True))
    place = name_place(tx, meeting, l10n, in_sentence=True)
    return l10n.paragraph(name, ", ", *_say_days(meeting, l10n), f", {place}." if place else ".")


def _say_days(meeting: Meeting, l10n: Localizer) -> Spans:
    """The days by the meeting's own clock. For a single day it is the start, by the reader's clock."""
    first = to_local(meeting.starts_at, meeting.zone).date()
    last = to_local(meeting.ends_at - timedelta(seconds=1), meeting.zone).date()
    if last <= first:
        return l10n.say("{at}", at=meeting.starts_at)
    if first.month != last.month:
        return l10n.say("{first_day} to {last_day}", first_day=first, last_day=last)
    return l10n.say("{first} to {last} {month}", first=first.day, last=last.day, month=l10n.month(first))


def name_place(tx: Transaction, meeting: Meeting, l10n: Localizer, *, in_sentence: bool = False) -> str:
    """For example “Rome and online”, or `in_sentence` “in Rome and online”. Empty if nothing is known."""
    sites = tx.sites.of_meeting(meeting.id)
    places = list_places(meeting, sites)
    if not places:
        return l10n.name("attendance", "online") if meeting.link else ""
    names = l10n.join_some(places[:MOST_SITES], len(places))
    if not (meeting.link or sites):  # sites always meet each other online
        return l10n.words("in {sites}", sites=names) if in_sentence else names
    if in_sentence:
        return l10n.words("in {sites} and online", sites=names)
    return l10n.words("{sites} and online", sites=names)
