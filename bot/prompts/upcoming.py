"""What Plenary will send about a meeting, when, and to how many."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass, replace
from datetime import datetime

from bot.domain.meetings.meetings import Meeting
from bot.meetings.announcements import OUTCOME, SESSION
from bot.phrases import Speech, marked
from bot.ports import Transaction
from bot.prompts.planning import Case, find_history, list_cases

_LABELS = {
    "any-news": marked("Request for news"),
    "update": marked("Report due"),
    "registration": marked("“Are you coming?”"),
    "briefing": marked("Briefing"),
    "last-call": marked("Last call to sign up"),
    "eve": marked("The meeting begins soon"),
    "session": marked("The link, shortly before each session"),
    "outcome": marked("What was decided"),
}
"""The kinds that members get. The secretariat's own reminders are left out."""


@dataclass(frozen=True, slots=True)
class Sending:
    """A message that is still to come. Each reader gets it at the nearest time that suits them."""

    kind: str
    first: datetime
    last: datetime
    """later than `first` if it comes before each session"""
    readers: frozenset[int]
    """the members who would get it today"""
    channels: int

    def name(self, speech: Speech) -> str:
        return speech.words(_LABELS[self.kind])


def list_sendings(tx: Transaction, meeting: Meeting) -> list[Sending]:
    """The coming messages in order. Requests that nobody needs any more are left out."""
    merged: dict[tuple[str, datetime | None], Sending] = {}
    for sending in (
        s for case in list_cases(tx) if _concerns(tx, case, meeting) for s in _forecast(tx, case)
    ):
        key = sending.kind, None if sending.kind == SESSION.name else sending.first
        known = merged.get(key, sending)
        merged[key] = replace(known, last=sending.last, readers=known.readers | sending.readers)
    return sorted(merged.values(), key=lambda sending: sending.first)


def _concerns(tx: Transaction, case: Case, meeting: Meeting) -> bool:
    if case.kind is SESSION:
        return any(session.id == case.deadline.subject_id for session in tx.sessions.of_meeting(meeting.id))
    if case.kind is OUTCOME:
        return case.deadline.subject_id == meeting.id
    return case.kind.name in _LABELS and case.deadline.at == meeting.starts_at


def _forecast(tx: Transaction, case: Case) -> Iterator[Sending]:
    asked = case.kind.readers(tx, case.deadline, case.rule, find_history(tx, case))
    readers = frozenset(recipient.member.id for recipient in asked)
    channels = len(tx.conversations.followers(tx.groups.plenary.id)) if case.kind.channel_key else 0
    for occasion in case.occasions:
        if occasion.at > tx.now and (readers or case.kind.asks_nothing):
            yield Sending(case.kind.name, occasion.at, occasion.at, readers, channels)


def count_audience(people: int, channels: int, speech: Speech) -> str:
    """For example “to 96 people and 2 channels”."""
    readers = speech.count_words("to {count} person", "to {count} people", people)
    places = speech.count_words("and {count} channel", "and {count} channels", channels)
    return f"{readers} {places}" if channels else readers
