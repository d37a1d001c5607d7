"""The types that describe corrections to minutes that have been sent for review.

A `MinutedFact` is a snapshot of something that the minutes report, to compare with its current value. A
`Correction` names a change for the voters who review the minutes.
"""

from __future__ import annotations

from dataclasses import dataclass
from datetime import datetime
from enum import StrEnum


class FactKind(StrEnum):
    """What a `MinutedFact` is about. The kind determines the meaning of its `key` and `detail`."""

    ENTRY = "entry"
    """A decision or a note, with its id as the key.

    `detail` is its `HandCount`, or else `PLAIN_TEXT_DETAIL` if it is not Markdown.
    """
    TEXT = "text"
    """A `MinuteText`. The key is its key and language, separated by a space, and `detail` is its source."""
    ACTION = "action"
    CHAIR = "chair"
    PLACE = "place"
    ATTENDANCE = "attendance"
    """`detail` is the number of attendance marks, because a correction only adds marks."""
    APOLOGY = "apology"
    """An apology that was entered after the meeting, by its id. `detail` is the id of its organisation."""
    GUEST = "guest"
    """A guest who came, by their id. `detail` is their presence."""


PLAIN_TEXT_DETAIL = "plain"


@dataclass(frozen=True, slots=True)
class MinutedFact:
    """A fact as it was when the latest version of the minutes was stored."""

    kind: FactKind
    key: str = ""
    text: str | None = None
    detail: str = ""
    member_id: int | None = None
    due_at: datetime | None = None


class CorrectionKind(StrEnum):
    """What a correction changes. Versions of the minutes store these values, so they must never change."""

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
    change: CorrectionKind
    item: int = 0
    """The number of the agenda item that it concerns, or 0 if there is none."""
