"""Meetings, changes of their date, and registrations (RULES §3)."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from enum import StrEnum
from zoneinfo import ZoneInfo

from bot.domain.community import Names, PhasePlan
from bot.domain.instants import add_by_clock, from_local, to_local


class Attendance(StrEnum):
    IN = "in"
    ONLINE = "online"
    NO = "no"


@dataclass(frozen=True, slots=True)
class Meeting:
    """A global meeting, from its first session to its last. It is announced in the IANA zone `zone`."""

    id: int
    title: str
    starts_at: datetime
    ends_at: datetime
    zone: str
    link: str = ""
    """link for taking part online, for members only"""
    dropped_at: datetime | None = None
    names: Names = ()
    """from the calendar rule. If there are any, people read them and the month instead of the title"""
    place: str = ""
    """where people meet in person, such as “Rome”"""
    chair: str = ""
    """the name of the person who chairs it, for members only"""
    adjourned_at: datetime | None = None
    """when the chair or the secretariat ended it, if they did"""

    def is_ahead(self, now: datetime) -> bool:
        """Whether it is not over yet, and not cancelled."""
        return self.dropped_at is None and self.ends_at > now

    def has_begun(self, now: datetime) -> bool:
        """Whether it is under way or over, and not cancelled."""
        return self.dropped_at is None and self.starts_at <= now

    def move_to(self, starts_at: datetime) -> Meeting:
        """The meeting at another time. The month at the end of a title from the calendar rule changes too."""
        was, becomes = (f"{to_local(at, self.zone):%Y-%m}" for at in (self.starts_at, starts_at))
        title = self.title.removesuffix(was) + becomes if self.title.endswith(was) else self.title
        ends_at = shift_instant(self.ends_at, self.zone, self.starts_at, starts_at)
        return replace(self, title=title, starts_at=starts_at, ends_at=ends_at)


def shift_instant(at: datetime, zone: str, was: datetime, becomes: datetime) -> datetime:
    """Moves an instant with the start of its meeting, at the same distance by the clocks of `zone`."""
    begins = becomes.astimezone(ZoneInfo(zone))
    local = begins.replace(tzinfo=None) + (to_local(at, zone) - to_local(was, zone))
    return from_local(local.replace(fold=begins.fold), zone)


@dataclass(frozen=True, slots=True)
class Move:
    """A change of a meeting's start."""

    id: int
    meeting_id: int
    was: datetime
    becomes: datetime

    @property
    def shift(self) -> timedelta:
        return self.becomes - self.was


@dataclass(frozen=True, slots=True)
class Change:
    """A change of a meeting with its corrections, as one message in its channels."""

    id: int
    meeting_id: int
    heard: Mapping[str, str]
    """the earlier values of the facts that have changed"""


@dataclass(frozen=True, slots=True)
class Registration:
    """An answer to “Are you coming?”: that of an organisation, or the own answer of `member_id`."""

    meeting_id: int
    organisation_id: int
    attendance: Attendance
    member_id: int
    at: datetime


class Phase(StrEnum):
    """Something that is due at a time that depends on the meeting."""

    PAPERS = "papers"
    FREEZE = "freeze"
    VOTING = "voting"
    """the voting window, which opens with the first session, closes"""
    RECORD = "record"


def schedule_phases(
    plan: PhasePlan, meeting: Meeting, given: Mapping[Phase, datetime]
) -> Mapping[Phase, datetime]:
    """When each phase is, unless it is `given`. All but the voting window keep the hour of the meeting."""
    counted = {
        Phase.PAPERS: add_by_clock(meeting.starts_at, -plan.papers, meeting.zone),
        Phase.FREEZE: add_by_clock(meeting.starts_at, -plan.freeze, meeting.zone),
        Phase.VOTING: meeting.starts_at + plan.voting,
        Phase.RECORD: add_by_clock(meeting.ends_at, plan.record, meeting.zone),
    }
    return {phase: given.get(phase, at) for phase, at in counted.items()}


def can_be_at(phase: Phase, at: datetime, meeting: Meeting) -> bool:
    """Whether a phase may be at this time."""
    match phase:
        case Phase.PAPERS | Phase.FREEZE:
            return at <= meeting.starts_at
        case Phase.VOTING:
            return at > meeting.starts_at
        case Phase.RECORD:
            return at > meeting.ends_at
