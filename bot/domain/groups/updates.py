"""Updates: the posts that members write in a group, and their drafts.

A group's report for a meeting and an announcement are stored as updates too, each with its own `UpdateKind`.
"""

from collections.abc import Collection
from dataclasses import dataclass
from datetime import datetime
from enum import StrEnum

from bot.domain.markdown_writing import escape_plain_text
from bot.domain.refusal import Refusal
from bot.domain.spelling import read_number
from bot.domain.text_limits import TextVersion

_MAX_OBJECTIVE_NUMBER = 9999


class UpdateKind(StrEnum):
    NEWS = "news"
    """An ordinary update."""
    REPORT = "report"
    """The group's one report for a meeting."""
    ENTERED = "entered"
    """A report that a secretary has entered on the group's behalf."""
    EARLIER = "earlier"
    """An update for a meeting that began before Plenary had reports.

    That meeting shows it in place of a report.
    """
    ANNOUNCEMENT = "announcement"
    """A message that is delivered at once, and does not count as anybody's update.

    An announcement to all members belongs to the plenary group.
    """


class CallPart(StrEnum):
    """What an update is to the call that it belongs to."""

    AGENDA = "agenda"
    NOTES = "notes"


@dataclass(frozen=True, slots=True)
class UpdateOrigin:
    """The chat message in which an update was typed."""

    message: str
    is_copy: bool
    """Whether it was not addressed to Plenary. The replies under it are then not shared."""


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
    """For a report, the summary that is labelled “In short”."""
    posted_at: datetime
    meeting_id: int | None = None
    objective: int | None = None
    """The number of an objective in the mandate that was in force at the time."""
    withdrawn_at: datetime | None = None
    version: int = 1
    """Greater than 1 after an edit."""
    kind: UpdateKind = UpdateKind.NEWS
    state: ReportState | None = None
    request: str = ""
    """What a report asks of the meeting."""
    links: tuple[str, ...] = ()
    """The URLs of a report's slides and papers."""
    hidden: str = ""
    """The reason why a lead has hidden it, or "". A hidden update counts as withdrawn."""
    markdown_from: int | None = 1
    """The first version that is Markdown. Earlier versions are plain text, and so are all if this is None."""
    left_out: tuple[int, ...] = ()
    """For a report, the ids of the group's updates that are not attached to it."""
    is_deleted: bool = False
    """Whether it is withdrawn only because its chat message was deleted.

    Its author can undo that withdrawal.
    """
    output_id: int | None = None
    output_version: int | None = None
    """The version of the output whose publication it announces.

    Plenary then writes the update's text itself, for use in short quotations.
    """
    via: str | None = None
    """The name of the API token that posted it."""
    call_id: int | None = None
    call_part: CallPart | None = None
    is_quiet: bool = False
    """Whether it is an announcement that only adds a document, and was sent to nobody."""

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
    def is_nothing_to_report(self) -> bool:
        return not (self.text or self.state or self.request or self.links)

    @property
    def author_organisation_id(self) -> int | None:
        """None for an entered report, an announcement or a publication, which no organisation has written."""
        has_no_author = self.is_publication or self.kind in (UpdateKind.ENTERED, UpdateKind.ANNOUNCEMENT)
        return None if has_no_author else self.organisation_id

    @property
    def is_markdown(self) -> bool:
        return self.markdown_from is not None

    @property
    def markdown(self) -> str:
        """The text as Markdown. Plain text is escaped."""
        return self.text if self.is_markdown else escape_plain_text(self.text)

    @property
    def content(self) -> ReportContent:
        return ReportContent(self.markdown, self.state, self.request, self.links, self.left_out)

    def wording_as_markdown(self, wording: TextVersion) -> str:
        """Returns the text of one of the update's earlier versions as Markdown."""
        is_markdown = self.markdown_from is not None and wording.number >= self.markdown_from
        return wording.text if is_markdown else escape_plain_text(wording.text)


@dataclass(frozen=True, slots=True)
class ReportContent:
    """What a report says. The group's updates are attached to it, except those that are `left_out`."""

    text: str = ""
    state: ReportState | None = None
    request: str = ""
    links: tuple[str, ...] = ()
    left_out: tuple[int, ...] = ()
    """The ids of updates, newest first."""

    @property
    def is_nothing_to_report(self) -> bool:
        return not (self.text or self.state or self.request or self.links)


@dataclass(frozen=True, slots=True)
class UpdateContent:
    """What an update says. An empty text means “Nothing to report”."""

    text: str = ""
    objective: int | None = None
    """The number of an objective in the group's mandate."""
    file_ids: tuple[int, ...] = ()


@dataclass(frozen=True, slots=True)
class UpdateDraft:
    """An update that its author has not confirmed yet."""

    id: int
    member_id: int
    content: UpdateContent
    origin: UpdateOrigin | None = None
    update_id: int | None = None
    """The update that it has become, once it is posted."""

    @property
    def text(self) -> str:
        """Empty once the draft is posted or discarded."""
        return self.content.text

    @property
    def is_question(self) -> bool:
        # Markdown's emphasis marks may follow the question mark.
        return self.text.rstrip("*_ ").endswith("?")


def read_objective(text: str) -> int | None:
    """Returns the objective's number in a text such as “#2”, or None if it is empty. Refuses other text."""
    word = text.strip().lstrip("#")
    # `read_number` returns 0 for a text that is not a number.
    if word and not 0 < read_number(word) <= _MAX_OBJECTIVE_NUMBER:
        raise _build_objective_refusal(word)
    return read_number(word) or None


def check_objective(number: int | None, objectives: Collection[int]) -> None:
    if number is not None and number not in objectives:
        raise _build_objective_refusal(str(number))


def _build_objective_refusal(word: str) -> Refusal:
    return Refusal(
        "Objective {number} was not found in this group.",
        number=word,
        remedy="The objective number is optional.",
    )
