"""The objects that the API returns. Its description is generated from them."""

from __future__ import annotations

from datetime import date, datetime
from enum import StrEnum
from typing import Annotated, Generic, TypeVar

from pydantic import AfterValidator, BaseModel, ConfigDict, Field

Texts = Annotated[
    dict[str, str],
    Field(description="By language code. If a translation is missing, it is the original."),
]
Instant = Annotated[datetime, AfterValidator(lambda at: at.replace(microsecond=0))]
"""In UTC, without fractions of a second."""


class Worth(StrEnum):
    """What a decision is worth."""

    SHARED = "shared-not-endorsed"
    PENDING = "not-final"
    DECIDED = "decided-by-global-meeting"
    ENDORSED = "endorsed-by-global-meeting"
    CANCELLED = "cancelled"


class Shape(BaseModel):
    """An object in an answer. Within a version, fields may be added but never removed."""

    model_config = ConfigDict(frozen=True)


class Weighed(Shape):
    """A text that must not be quoted without saying what it is worth."""

    worth: Worth = Field(description="Only `endorsed-by-global-meeting` is endorsed.")
    notice: Texts = Field(description="The same in words. Show it wherever you show the text.")


class Mandate(Weighed):
    """The purpose of a group."""

    version: int
    starts_on: date
    ends_on: date
    purpose: Texts
    objectives: list[Texts]


class Group(Shape):
    """A group of the community."""

    id: str
    kind: str
    state: str
    name: Texts
    organisations: int = Field(
        description="How many organisations are represented, or how many people if they are the members."
    )
    mandate: Mandate | None
    url: str = Field(description="Its page, or the list of groups if it has none.")


class Session(Shape):
    """One sitting of a meeting."""

    id: int
    title: str
    starts_at: Instant
    ends_at: Instant


class Meeting(Shape):
    """A global meeting."""

    id: int
    title: str
    cancelled: bool
    starts_at: Instant
    ends_at: Instant
    zone: str = Field(description="Time zone of the meeting (IANA).")
    sessions: list[Session]
    online_url: str | None = Field(description="The link to take part online. Only for members.")
    note_url: str | None = Field(description="Its published minutes.")
    url: str


class Call(Shape):
    """A call of a group, or for all members."""

    id: int
    group: str = Field(description="The `id` of a group; the plenary’s if the call is for all members.")
    series: int | None = Field(description="If it repeats, the `id` of the first call of its series.")
    topic: str
    cancelled: bool
    starts_at: Instant
    ends_at: Instant
    place: str | None = Field(description="Where people meet.")
    online_url: str | None = Field(description="The link to join.")
    url: str


class File(Shape):
    """A file of an update, a report or a version of an output."""

    name: str = Field(description="Written by a member. It may be empty if the file is not kept.")
    state: str = Field(description="`kept`, `waiting` while it arrives from a chat, or `not-kept`.")
    size: int | None = Field(description="In bytes. Null unless it is kept, like the next two fields.")
    media_type: str | None
    sha256: str | None
    url: str = Field(
        description="Its download. If it is `not-kept`, a link to another site: send no token there."
    )


class Update(Weighed):
    """An update of a group, or its report for a meeting. It names the organisation, never the person."""

    id: int
    kind: str = Field(description="`update`, `report` or `announcement`.")
    group: str = Field(description="The `id` of a group.")
    organisation: str | None = Field(
        description="Null for a report that the secretariat has entered, and if the members are people."
    )
    meeting: int | None = Field(description="The `id` of the meeting that it is for.")
    posted_at: Instant
    version: int = Field(description="Greater than 1 after an edit.")
    text: str = Field(description="In Markdown. Of a report, its “In short”, which may be empty.")
    nothing_to_report: bool = Field(description="Whether it has neither a text nor a state.")
    state: str | None = Field(description="Of a report: `on-track`, `needs-help` or `stalled`.")
    request: str | None = Field(description="What a report asks of the meeting.")
    links: list[str] = Field(description="The slides and papers of a report.")
    files: list[File]
    via: str | None = Field(description="The name of the token that posted it.")
    url: str


class Version(Weighed):
    """A version of an output."""

    version: int
    added_at: Instant
    link: str | None = Field(description="Where the group has published it, if anywhere.")
    files: list[File]


class Output(Shape):
    """A document that a group has produced."""

    id: int
    group: str = Field(description="The `id` of a group.")
    title: str
    versions: list[Version] = Field(description="The newest first. A public token only gets endorsed ones.")
    url: str


class Hands(Shape):
    """The hands that were counted in the room. A coalition counts organisations."""

    yes: int
    no: int
    abstained: int
    needs_two_thirds: bool
    quorum: int = Field(description="How many had to take part; 0 if there was no such rule.")


class Headcount(Shape):
    """How many voters were present when a decision of the room was recorded."""

    present: int
    quorum: int = Field(description="How many had to be present; 0 in a coalition.")
    recorded_later: bool = Field(description="If true, `present` counts all who attended the meeting.")


class Decision(Weighed):
    """A decision, by a vote that has ended or in the room of a meeting."""

    id: str = Field(description="`vote-12`, or `room-34`.")
    decided_at: Instant
    text: Texts
    outcome: str | None = Field(description="The outcome of a vote or of counted hands; see `Result`.")
    hands: Hands | None = Field(description="Null unless hands were counted in the room.")
    headcount: Headcount | None = Field(description="Null for a vote, and without attendance.")
    group: str | None = Field(description="The `id` of a group.")
    meeting: int | None = Field(description="The `id` of a meeting.")
    result_url: str | None = Field(description="Where to read the figures of the vote.")
    url: str


class Turnout(Shape):
    """How many have voted."""

    voted: int
    eligible: int
    stayed_out: int


class Figures(Shape):
    """The answers to a question."""

    yes: int
    no: int
    abstained: int


class Option(Shape):
    """An option to choose."""

    text: Texts
    chosen: bool
    votes: int | None = Field(description="First preferences; null if the method compares pairs.")


class Result(Weighed):
    """A vote that has opened. Secret values are null, as on its result sheet."""

    id: int
    state: str = Field(description="`open`, `suspended`, `closed`, `final` or `cancelled`.")
    question: Texts
    kind: str
    secrecy: str
    group: str
    meeting: int | None
    opened_at: Instant | None
    closes_at: Instant
    outcome: str | None = Field(description="`passed`, `not-passed`, `no-quorum`, `decided` and others.")
    turnout: Turnout | None
    figures: Figures | None = Field(description="Only for questions with yes and no.")
    options: list[Option] | None = Field(
        description="Only for choices between options. Never names of people."
    )
    url: str


T = TypeVar("T", bound=Shape)


class Page(Shape, Generic[T]):
    """A part of a list."""

    items: list[T] = Field(description="There may be fewer than `limit`, or none, even if more follow.")
    next: str | None = Field(description="Address of the next part; null at the end.")


class Groups(Page[Group]):
    """A part of the groups."""


class Meetings(Page[Meeting]):
    """A part of the meetings."""


class Calls(Page[Call]):
    """A part of the calls."""


class Updates(Page[Update]):
    """A part of the updates or reports."""


class Outputs(Page[Output]):
    """A part of the outputs."""


class Decisions(Page[Decision]):
    """A part of the decisions."""


class Results(Page[Result]):
    """A part of the results."""


class Created(Shape):
    """What a token has posted."""

    id: int = Field(description="Updates and announcements share their ids, and are read at `/updates/{id}`.")
    url: str = Field(description="Its page, for members who are signed in.")


class Problem(Shape):
    """Why a request failed (RFC 9457)."""

    title: str
    status: int
    detail: str
    parameter: str | None = Field(None, description="The parameter, field or header that is wrong.")
