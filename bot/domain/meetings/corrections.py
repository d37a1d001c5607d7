"""Corrections of minutes that were sent round: the facts that can be corrected, and what has changed."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import datetime
from enum import StrEnum


class FactKind(StrEnum):
    ENTRY = "entry"
    """a decision or a note, by its id. `detail` is its `HandCount`, or else `PLAIN` if it is not Markdown"""
    TEXT = "text"
    """a `MinuteText`, by its key and language with a space between them. `detail` is its source"""
    ACTION = "action"
    CHAIR = "chair"
    PLACE = "place"
    ATTENDANCE = "attendance"
    """`detail` is the number of marks, because a correction only adds marks"""
    APOLOGY = "apology"
    """one that was entered after the meeting, by its id. `detail` is the id of its organisation"""
    GUEST = "guest"
    """one who came, by their id. `detail` is their presence"""


PLAIN = "plain"


@dataclass(frozen=True, slots=True)
class MinutedFact:
    """A fact as it was when the latest version of the minutes was stored."""

    kind: FactKind
    key: str = ""
    text: str | None = None
    detail: str = ""
    member_id: int | None = None
    due_at: datetime | None = None


class Change(StrEnum):
    """What a correction changes. Versions store these words, so they must never change."""

    TITLE = "title"
    REPORT = "report"
    DISCUSSION = "discussion"
    NEW_DECISION = "new-decision"
    DECISION = "decision"
    WITHDRAWN_DECISION = "withdrawn-decision"
    NEW_ACTION = "new-action"
    ACTION = "action"
    WITHDRAWN_ACTION = "withdrawn-action"
    RESULTS = "results"
    ATTENDANCE = "attendance"
    CHAIR = "chair"
    MEETING = "meeting"
    LAYOUT = "layout"


@dataclass(frozen=True, slots=True)
class Correction:
    change: Change
    item: int = 0
    """the number of its item on the agenda; 0 if it has none"""
