"""The types that describe corrections to minutes that have been sent for review.

When a version of the minutes is stored, so is a `MinutedFact` for each thing that it reports, such as the
chair or a decision. Comparing these snapshots with the current values shows what has been corrected since. A
`Correction` names such a change for the voters who review the minutes.
"""

from dataclasses import dataclass
from datetime import datetime
from enum import StrEnum


class FactKind(StrEnum):
    """What a `MinutedFact` is about. The kind determines the meaning of its `key` and `detail`."""

    ENTRY = "entry"
    """A decision or a discussion note, with its id as the key.

    `detail` has the numbers of its show of hands. Without one, it is `PLAIN_TEXT_DETAIL` if the text is not
    Markdown.
    """
    TEXT = "text"
    """A text in the minutes that the secretariat has reworded or translated (a `MinuteText`).

    The key names the text and its language, such as "report-7 fr". For a translation, `detail` is the digest
    of the original.
    """
    ACTION = "action"
    """An action item, by its id. Its owner and due date are in `member_id` and `due_at`."""
    CHAIR = "chair"
    PLACE = "place"
    HOURS = "hours"
    """The start and the end that a secretary has entered. `detail` has both in ISO format."""
    ATTENDANCE = "attendance"
    """`detail` is the number of check-ins and roll-call entries.

    These are only ever added, so their number reveals a correction.
    """
    APOLOGY = "apology"
    """An apology for absence that was entered after the meeting, by its id.

    `detail` is the id of its organisation.
    """
    GUEST = "guest"
    """A guest who came, by their id. `detail` says whether they were in the room or online."""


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
    is_rejected: bool = False
    """Whether it is a proposal that was rejected without a show of hands."""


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
