"""A group's updates. A report is stored as an update of its own kind."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import dataclass
from datetime import datetime
from enum import StrEnum

from bot.domain.prose import quote_plain
from bot.domain.refusal import Refusal
from bot.domain.spelling import read_number
from bot.domain.text_limits import Wording

_HIGHEST_OBJECTIVE = 9999


class UpdateKind(StrEnum):
    NEWS = "news"
    REPORT = "report"
    """the group's one report for a meeting"""
    ENTERED = "entered"
    """a report that a secretary has entered for the group"""
    EARLIER = "earlier"
    """an update for a meeting that began before there were reports; the meeting shows it in their place"""
    ANNOUNCEMENT = "announcement"
    """is delivered at once, and is nobody's news. One to everybody belongs to the plenary group"""


class ReportState(StrEnum):
    ON_TRACK = "on-track"
    NEEDS_HELP = "needs-help"
    STALLED = "stalled"


@dataclass(frozen=True, slots=True)
class Update:
    """An update or a report of a group, with its author's organisation at that time."""

    id: int
    group_id: int
    member_id: int
    organisation_id: int
    text: str
    """of a report, its “In short”"""
    posted_at: datetime
    meeting_id: int | None = None
    objective: int | None = None
    """number of the objective in the mandate of that time"""
    withdrawn_at: datetime | None = None
    version: int = 1
    """greater than 1 after an edit"""
    kind: UpdateKind = UpdateKind.NEWS
    state: ReportState | None = None
    request: str = ""
    """what a report asks of the meeting"""
    links: tuple[str, ...] = ()
    """the slides and papers of a report"""
    hidden: str = ""
    """why a lead has hidden it; it then counts as withdrawn"""
    markdown_from: int | None = 1
    """its first version that is Markdown; earlier ones, or all if None, are plain text"""
    left_out: tuple[int, ...] = ()
    """the updates that are not attached to a report"""
    is_deleted: bool = False
    """whether it is withdrawn only because its chat message was deleted, which its author can undo"""
    output_id: int | None = None
    output_version: int | None = None
    """the version whose publication it announces. Its text is then Plenary's, for short quotations"""
    via: str | None = None
    """the name of the API token that posted it"""

    @property
    def is_publication(self) -> bool:
        return self.output_id is not None

    @property
    def is_report(self) -> bool:
        return self.kind in (UpdateKind.REPORT, UpdateKind.ENTERED)

    @property
    def is_announcement(self) -> bool:
        return self.kind is UpdateKind.ANNOUNCEMENT

    @property
    def is_nothing(self) -> bool:
        """Whether it says “Nothing to report”."""
        return not (self.text or self.state or self.request or self.links)

    @property
    def author_organisation_id(self) -> int | None:
        """None for an entered report, an announcement or a publication, which no organisation has written."""
        has_none = self.is_publication or self.kind in (UpdateKind.ENTERED, UpdateKind.ANNOUNCEMENT)
        return None if has_none else self.organisation_id

    @property
    def is_markdown(self) -> bool:
        return self.markdown_from is not None

    @property
    def markdown(self) -> str:
        return self.text if self.is_markdown else quote_plain(self.text)

    @property
    def content(self) -> ReportContent:
        return ReportContent(self.markdown, self.state, self.request, self.links, self.left_out)

    def quote_wording(self, wording: Wording) -> str:
        """An earlier version as Markdown."""
        is_markdown = self.markdown_from is not None and wording.number >= self.markdown_from
        return wording.text if is_markdown else quote_plain(wording.text)


@dataclass(frozen=True, slots=True)
class ReportContent:
    """What a report says. The group's updates are attached to it, except those that are `left_out`."""

    text: str = ""
    state: ReportState | None = None
    request: str = ""
    links: tuple[str, ...] = ()
    left_out: tuple[int, ...] = ()
    """numbers of updates, newest first"""

    @property
    def is_nothing(self) -> bool:
        """Whether it says “Nothing to report”."""
        return not (self.text or self.state or self.request or self.links)


@dataclass(frozen=True, slots=True)
class UpdateContent:
    """What an update says. An empty text means “Nothing to report”."""

    text: str = ""
    objective: int | None = None
    """the number of an objective in the group's mandate"""
    file_ids: tuple[int, ...] = ()


@dataclass(frozen=True, slots=True)
class UpdateDraft:
    """An update that its author has not confirmed yet."""

    id: int
    member_id: int
    content: UpdateContent
    origin: str | None = None
    """the chat message in which it was typed"""
    update_id: int | None = None
    """the update that it has become"""

    @property
    def text(self) -> str:
        """Empty once it is posted or dropped."""
        return self.content.text

    @property
    def is_question(self) -> bool:
        return self.text.rstrip("*_ ").endswith("?")


def read_objective(typed: str) -> int | None:
    """The number in words such as “#2”; None if nothing was typed."""
    word = typed.strip().lstrip("#")
    if word and not 0 < read_number(word) <= _HIGHEST_OBJECTIVE:
        raise _refuse_objective(word)
    return read_number(word) or None


def check_objective(number: int | None, objectives: Collection[int]) -> None:
    if number is not None and number not in objectives:
        raise _refuse_objective(str(number))


def _refuse_objective(word: str) -> Refusal:
    return Refusal(
        "Objective {number} was not found in this group.",
        number=word,
        remedy="The objective number is optional.",
    )
