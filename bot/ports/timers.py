"""The kinds of timers, and a timer that is due.

A timer is a stored row that makes the scheduler act on a subject at a given time, such as closing a vote.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable
from dataclasses import dataclass
from datetime import datetime
from enum import StrEnum

from bot.domain.community import Community
from bot.domain.meetings.sessions import Occurrence


class TimerKind(StrEnum):
    ABSENCE_BEGINS = "absence-begins"
    AGENDA_FREEZE = "agenda-freeze"
    CALL_STEP = "call-step"
    CONNECTION_CUT = "connection-cut"
    DELETED_UPDATE = "deleted-update"
    ENDORSEMENT_END = "endorsement-end"
    GROUP_LIFE = "group-life"
    MEETING_CHANGED = "meeting-changed"
    MEETING_DAY = "meeting-day"
    MEETING_OVER = "meeting-over"
    NOMINATIONS_CLOSE = "nominations-close"
    MINUTES_DRAFT = "note-draft"
    MINUTES_INDEX = "note-index"
    PROMPTS = "prompts"
    QUICK_POLL_CLOSE = "quick-poll-close"
    RETENTION = "retention"
    ROUTINE = "routine"
    ROUTINE_DRAFT = "routine-draft"
    ROUTINE_FINAL = "routine-final"
    ROUTINE_OPEN = "routine-open"
    ROUTINE_PUBLISH = "routine-publish"
    SECRET_EXPIRES = "secret-expires"  # noqa: S105 - a name
    STANDING_SETTLE = "standing-settle"
    STANDING_WARN = "standing-warn"
    TERM_ENDING = "term-ending"
    TERMS_BEGIN = "terms-begin"
    UNREPRESENTED = "unrepresented"
    VOTE_CERTIFY = "vote-certify"
    VOTE_CLOSE = "vote-close"
    VOTE_LOT = "vote-lot"
    VOTE_OBJECTIONS = "vote-objections"
    VOTE_OPEN = "vote-open"
    VOTE_REQUESTS = "vote-requests"
    VOTE_TIE = "vote-tie"


@dataclass(frozen=True, slots=True)
class Timer:
    """A due timer. Moving a timer keeps its `key`, so there is never a second one."""

    key: str
    kind: str
    """The value of a `TimerKind`, or an unknown one that a newer version has stored."""
    subject_id: int
    due_at: datetime


ListOccurrences = Callable[[Community, datetime], Iterable[Occurrence]]
"""A function that yields the meetings of a community's calendar rule that end after an instant.

They come in order, and there may be infinitely many.
"""
