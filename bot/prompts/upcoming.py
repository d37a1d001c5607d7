"""What Plenary will send and do about a meeting, and when."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass, replace
from datetime import datetime

from bot.domain.meetings.agenda import SourceKind
from bot.domain.meetings.meetings import Meeting
from bot.domain.meetings.routine import ROUTINE_NOTICE_PERIOD, Routine
from bot.domain.votes.drafts import calculate_deadline
from bot.domain.votes.votes import Vote, VoteState
from bot.facts.agenda import build_timetable
from bot.facts.routine import find_notice, is_step_automatic
from bot.meetings.announcements import SessionStartReminder
from bot.notifications.audience import list_reached_ids
from bot.notifications.reminder import PlanningContext
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.prompts.kinds import REMINDERS
from bot.prompts.planning import Schedule, find_history, list_needed, list_schedules


@dataclass(frozen=True, slots=True)
class Sending:
    """A message that is still to come. Each reader gets it at the nearest time that suits them."""

    kind: str
    first: datetime
    last: datetime
    """later than `first` if it comes before each session"""
    readers: frozenset[int]
    """the members who would get it if nobody acted"""
    channels: int

    def name(self, l10n: Localizer) -> str:
        return l10n.words(REMINDERS[self.kind].label)


@dataclass(frozen=True, slots=True)
class Forecast:
    """A routine step that is still to come."""

    at: datetime
    name: str
    hold: tuple[Routine, int] | None = None
    """the step and its subject, once a secretary can keep it with *Wait for me*"""


def list_sendings(tx: Transaction, meeting: Meeting, *, mails: bool = True) -> list[Sending]:
    """The coming messages in order. Requests that nobody needs any more are left out."""
    merged: dict[tuple[str, datetime | None], Sending] = {}
    listed = (schedule for schedule in list_schedules(tx) if schedule.kind.label)
    schedules = (schedule for schedule in listed if schedule.kind.belongs_to(tx, schedule.deadline, meeting))
    for sending in (sending for schedule in schedules for sending in _forecast(tx, schedule, mails=mails)):
        key = sending.kind, None if sending.kind == SessionStartReminder.name else sending.first
        known = merged.get(key, sending)
        merged[key] = replace(known, last=sending.last, readers=known.readers | sending.readers)
    return sorted(merged.values(), key=lambda sending: sending.first)


def _forecast(tx: Transaction, schedule: Schedule, *, mails: bool) -> Iterator[Sending]:
    history = find_history(tx, schedule)
    concerned = [*schedule.kind.recipients(PlanningContext(tx, schedule.deadline, schedule.rule, history))]
    ignored = {one.member.id: [*history.get(one.member.id, ())] for one in concerned}
    times = [replace(time, is_last=time == schedule.times[-1]) for time in schedule.times]
    channels = (
        len(tx.conversations.list_followers(tx.groups.plenary.id)) if schedule.is_posted_in_channels else 0
    )
    for time in (time for time in times if time.at > tx.now):
        asked = (one for one in concerned if one.since <= time.at)
        needing = (one for one in asked if time in list_needed(schedule, times, ignored[one.member.id]))
        readers = list_reached_ids(
            tx, schedule.kind, needing, schedule.deadline.subject_id, at=time.at, can_send_email=mails
        )
        for reader in readers:
            ignored[reader].append(time.at)
        if readers or schedule.kind.asks_nothing:
            yield Sending(schedule.kind.name, time.at, time.at, frozenset(readers), channels)


def forecast_steps(tx: Transaction, meeting: Meeting, l10n: Localizer) -> Iterator[Forecast]:
    """When Plenary expects to take each routine step of a meeting."""
    starts = {
        item.source.id: starts_at
        for item, starts_at in build_timetable(tx, meeting)
        if item.source and item.source.kind is SourceKind.VOTE
    }
    for vote in tx.votes.of_meeting(meeting.id):
        yield from _forecast_vote(tx, vote, starts.get(vote.id) or meeting.ends_at, l10n)
    if is_step_automatic(tx, Routine.DRAFT, meeting.id):
        yield Forecast(meeting.ends_at, l10n.words("Draft the minutes"))
    notice = find_notice(tx, Routine.PUBLISH, meeting.id)
    if notice and is_step_automatic(tx, Routine.PUBLISH, meeting.id):
        at = notice.announced_at + ROUTINE_NOTICE_PERIOD
        yield Forecast(at, l10n.words("Publish the minutes"), (Routine.PUBLISH, meeting.id))


def _forecast_vote(tx: Transaction, vote: Vote, item_at: datetime, l10n: Localizer) -> Iterator[Forecast]:
    closes_at = vote.closed_at or vote.closes_at
    if vote.state is VoteState.DRAFT:
        profile = tx.community.find_profile(vote.rule.profile)
        if profile is None or not is_step_automatic(tx, Routine.OPEN, vote.id):
            return
        yield Forecast(item_at, l10n.words("Open vote {number}", number=vote.id))
        closes_at = calculate_deadline(vote, profile, item_at)
    if is_step_automatic(tx, Routine.FINAL, vote.id):
        notice = find_notice(tx, Routine.FINAL, vote.id)
        earliest = (notice.announced_at if notice else tx.now) + ROUTINE_NOTICE_PERIOD
        at = max(closes_at + vote.rule.challenge, earliest)
        hold = (Routine.FINAL, vote.id) if vote.result else None
        yield Forecast(at, l10n.words("Make the results final"), hold)


def count_audience(people: int, channels: int, l10n: Localizer) -> str:
    """For example “to 96 people and 2 channels”."""
    readers = l10n.count_words("to {count} person", "to {count} people", people)
    places = l10n.count_words("and {count} channel", "and {count} channels", channels)
    return f"{readers} {places}" if channels else readers
