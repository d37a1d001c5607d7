"""Meetings, changes to them, sign-ups, and the deadlines that depend on their dates (RULES §3).

The calendar rule in the community file creates the regular meetings. A “phase” is one of a meeting's
deadlines, and the community's `PhasePlan` says how long before or after the meeting each one is.
"""

import re
from collections.abc import Mapping
from dataclasses import dataclass, replace
from datetime import date, datetime, timedelta
from enum import StrEnum
from zoneinfo import ZoneInfo

from bot.domain.community import Names, PhasePlan
from bot.domain.instants import add_in_local_time, from_local, to_local

_MONTH_AT_END = re.compile(r"(\d{4})-(0[1-9]|1[0-2])$")
"""A title from the calendar rule ends in its month, such as "2027-05"."""


class Attendance(StrEnum):
    """An answer to “Are you coming?”: in person, online or not at all."""

    IN = "in"
    ONLINE = "online"
    NO = "no"


@dataclass(frozen=True, slots=True)
class Meeting:
    """A meeting of the whole community, from its first session to its last.

    `zone` is the IANA time zone in which it is announced.
    """

    id: int
    title: str
    starts_at: datetime
    ends_at: datetime
    zone: str
    link: str = ""
    """The URL for taking part online. Only members see it."""
    cancelled_at: datetime | None = None
    names: Names = ()
    """The calendar rule's name in each language.

    If set, people see it with the month, in place of `title`.
    """
    place: str = ""
    """Where people meet in person, such as “Rome”."""
    chair: str = ""
    """The name of the person who chairs it. Only members see it."""
    adjourned_at: datetime | None = None
    """When the chair or the secretariat ended it, if they did."""
    notice_days: int = 0
    """How many days before it its formal notice is due, or 0 if it has none."""
    notice_sent_at: datetime | None = None
    notified_start: datetime | None = None
    """The start that the notice gave."""
    minuted_start: datetime | None = None
    """When it began, if a secretary has entered that for the minutes."""
    minuted_end: datetime | None = None

    @property
    def named_month(self) -> date:
        """A day in the month that it is named after. That stays the same if somebody moves the meeting."""
        if match := _MONTH_AT_END.search(self.title):
            return date(int(match[1]), int(match[2]), 1)
        return to_local(self.starts_at, self.zone).date()

    def is_ahead(self, now: datetime) -> bool:
        """Whether it is not over yet, and not cancelled."""
        return self.cancelled_at is None and self.ends_at > now

    def has_begun(self, now: datetime) -> bool:
        """Whether it is under way or over, and not cancelled."""
        return self.cancelled_at is None and self.starts_at <= now

    def move_to(self, starts_at: datetime) -> Meeting:
        """Returns the meeting with a new start."""
        ends_at = shift_instant(self.ends_at, self.zone, self.starts_at, starts_at)
        return replace(self, starts_at=starts_at, ends_at=ends_at)


def shift_instant(at: datetime, zone: str, old_start: datetime, new_start: datetime) -> datetime:
    """Moves `at` along with a meeting's start, so that their distance in local time stays the same."""
    local_start = new_start.astimezone(ZoneInfo(zone))
    distance = to_local(at, zone) - to_local(old_start, zone)
    local = local_start.replace(tzinfo=None) + distance
    # When the clocks go back, an hour occurs twice. `fold` says which of the two is meant, but the addition
    # resets it.
    return from_local(local.replace(fold=local_start.fold), zone)


@dataclass(frozen=True, slots=True)
class MeetingMove:
    """A change of a meeting's start, from `was` to `becomes`."""

    id: int
    meeting_id: int
    was: datetime
    becomes: datetime

    @property
    def shift(self) -> timedelta:
        return self.becomes - self.was


@dataclass(frozen=True, slots=True)
class AnnouncedChange:
    """A change of a meeting that one message in its channels announces, including later corrections."""

    id: int
    meeting_id: int
    old_facts: Mapping[str, str]
    """The values that the channels showed before the change.

    It has the old value of each changed fact, such as the start or the location, by the fact's name.
    """


@dataclass(frozen=True, slots=True)
class Registration:
    """An answer to “Are you coming?”, either for an organisation or for the member `member_id` alone."""

    meeting_id: int
    organisation_id: int
    attendance: Attendance
    member_id: int
    at: datetime


class Phase(StrEnum):
    """A deadline whose time depends on the date of a meeting."""

    PAPERS = "papers"
    """Reports and papers are due."""
    FREEZE = "freeze"
    """The agenda closes."""
    VOTING = "voting"
    """The voting window closes. It opens with the first session."""
    RECORD = "record"
    """The minutes are drafted."""


def schedule_phases(
    plan: PhasePlan, meeting: Meeting, overrides: Mapping[Phase, datetime]
) -> Mapping[Phase, datetime]:
    """Returns the time of each phase: the one in `overrides`, or else the one that follows from `plan`.

    All but the voting window keep the meeting's local hour when the clocks change.
    """
    defaults = {
        Phase.PAPERS: add_in_local_time(meeting.starts_at, -plan.papers, meeting.zone),
        Phase.FREEZE: add_in_local_time(meeting.starts_at, -plan.freeze, meeting.zone),
        Phase.VOTING: meeting.starts_at + plan.voting,
        Phase.RECORD: add_in_local_time(meeting.ends_at, plan.record, meeting.zone),
    }
    return {phase: overrides.get(phase, at) for phase, at in defaults.items()}


def is_valid_phase_time(phase: Phase, at: datetime, meeting: Meeting) -> bool:
    """Whether `at` is on the right side of the meeting's start or end for this phase."""
    match phase:
        case Phase.PAPERS | Phase.FREEZE:
            return at <= meeting.starts_at
        case Phase.VOTING:
            return at > meeting.starts_at
        case Phase.RECORD:
            return at > meeting.ends_at
