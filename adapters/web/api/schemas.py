"""The objects that the API returns.

The OpenAPI document is generated from them, so their names, docstrings and field descriptions are public.
`Shape` is the base class of all objects. `Weighed` adds the status (`worth`) of a text, for example whether
the global meeting has endorsed it.
"""

from datetime import date, datetime
from enum import StrEnum
from typing import Annotated

from pydantic import AfterValidator, BaseModel, ConfigDict, Field

Texts = Annotated[
    dict[str, str],
    Field(description="Keyed by language code. If a translation is missing, the original text is used."),
]
Instant = Annotated[datetime, AfterValidator(lambda at: at.replace(microsecond=0))]
"""A time in UTC, without fractions of a second."""


class Worth(StrEnum):
    """The status of a decision."""

    SHARED = "shared-not-endorsed"
    PENDING = "not-final"
    DECIDED = "decided-by-global-meeting"
    ENDORSED = "endorsed-by-global-meeting"
    CANCELLED = "cancelled"


class Shape(BaseModel):
    """An object in a response. Within a version, fields may be added but never removed."""

    model_config = ConfigDict(frozen=True)


class Weighed(Shape):
    """A text that must not be quoted without its status."""

    worth: Worth = Field(description="Only `endorsed-by-global-meeting` is endorsed.")
    notice: Texts = Field(description="The status in words. Show it wherever you show the text.")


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
    private: bool = Field(description="Whether only its members can read its updates, votes and calls.")
    organisations: int = Field(
        description=(
            "The number of organisations represented, or the number of people if the members are people."
        )
    )
    mandate: Mandate | None
    url: str = Field(description="The group's page, or the list of groups if it has no page.")


class Session(Shape):
    """One session of a meeting."""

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
    online_url: str | None = Field(description="The link to join online. Members only.")
    note_url: str | None = Field(description="The meeting's published minutes.")
    url: str


class Call(Shape):
    """A call of a group, or for all members."""

    id: int
    group: str = Field(description="The `id` of a group; the plenary’s if the call is for all members.")
    series: int | None = Field(description="For a recurring call, the `id` of the first call in the series.")
    topic: str
    cancelled: bool
    starts_at: Instant
    ends_at: Instant
    place: str | None = Field(description="The location of the call.")
    online_url: str | None = Field(description="The link to join.")
    url: str


class File(Shape):
    """A file attached to an update, a report or a version of an output."""

    name: str = Field(description="Written by a member. May be empty if the file is not stored.")
    state: str = Field(
        description="`kept`, `waiting` (still being downloaded from the chat platform) or `not-kept`."
    )
    size: int | None = Field(
        description="In bytes. This and the next two fields are null unless the file is `kept`."
    )
    media_type: str | None
    sha256: str | None
    url: str = Field(
        description=(
            "The download URL. If the file is `not-kept`, this links to another site, so do "
            "not send your token."
        )
    )


class Update(Weighed):
    """An update of a group, or its report for a meeting. It names the organisation, never the person."""

    id: int
    kind: str = Field(description="`update`, `report` or `announcement`.")
    group: str = Field(description="The `id` of a group.")
    organisation: str | None = Field(
        description="Null if the secretariat entered the report, or if the members are people."
    )
    meeting: int | None = Field(description="The `id` of the meeting that the report is for.")
    posted_at: Instant
    version: int = Field(description="Greater than 1 after an edit.")
    text: str = Field(description="In Markdown. For a report, this is its summary, which may be empty.")
    nothing_to_report: bool = Field(description="True if there is neither a text nor a state.")
    state: str | None = Field(description="For a report: `on-track`, `needs-help` or `stalled`.")
    request: str | None = Field(description="The report's request to the meeting.")
    links: list[str] = Field(description="The slides and papers of a report.")
    files: list[File]
    via: str | None = Field(description="The name of the token that posted it.")
    url: str


class Version(Weighed):
    """A version of an output."""

    version: int
    added_at: Instant
    link: str | None = Field(description="Where the group has published this version, if anywhere.")
    files: list[File]


class Output(Shape):
    """A document that a group has produced."""

    id: int
    group: str = Field(description="The `id` of a group.")
    title: str
    versions: list[Version] = Field(description="Newest first. A public token gets only endorsed versions.")
    url: str


class Hands(Shape):
    """The count of a show of hands. A coalition counts organisations."""

    yes: int
    no: int
    abstained: int
    needs_two_thirds: bool
    quorum: int = Field(description="The number of voters who had to take part; 0 if there was no such rule.")


class Headcount(Shape):
    """How many voters were present when a decision was made in the room."""

    present: int
    represented: int = Field(description="How many more voters had a proxy there.")
    quorum: int = Field(description="The number of voters who had to be present; 0 in a coalition.")
    has_quorum: bool = Field(description="Whether there were enough. A club's proxies may count for that.")
    recorded_later: bool = Field(description="If true, `present` counts all who attended the meeting.")


class Decision(Weighed):
    """A decision, made by a vote that has ended or during a meeting."""

    id: str = Field(description="`vote-12`, or `room-34`.")
    decided_at: Instant
    text: Texts
    outcome: str | None = Field(description="See `Result`. Null if the room agreed without counting hands.")
    hands: Hands | None = Field(description="Null unless hands were counted in the room.")
    headcount: Headcount | None = Field(description="Null for a vote, or if attendance was not taken.")
    group: str | None = Field(description="The `id` of a group.")
    meeting: int | None = Field(description="The `id` of a meeting.")
    result_url: str | None = Field(description="Where to read the result of the vote.")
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
    """An option in a vote."""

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
    figures: Figures | None = Field(description="Only for yes/no questions.")
    options: list[Option] | None = Field(
        description="Only for choices between options. Never contains people's names."
    )
    url: str


class PollOption(Shape):
    """An option in a poll."""

    number: int = Field(description="It stays the same when another option is removed.")
    text: str = Field(description="For a date, this is the time in RFC 3339.")
    starts_at: Instant | None = Field(description="Null unless the option is a date with a time.")
    count: int = Field(description="How many people have chosen it.")


class Poll(Weighed):
    """A poll to a group or to all members. It decides nothing, and never says who has answered."""

    id: int
    group: str = Field(description="The `id` of a group; the plenary’s if the poll is for all members.")
    state: str = Field(description="`open` or `closed`. A closed poll can be reopened.")
    question: str
    options: list[PollOption]
    responses: int = Field(description="How many people have answered.")
    several: bool = Field(description="Whether a person can choose several options.")
    limit: int | None = Field(description="How many options a person can choose, if `several` has a limit.")
    places: int | None = Field(description="How many people can choose each option, if that is limited.")
    anonymous: bool = Field(description="Whether members cannot see who chose what.")
    additions: bool = Field(description="Whether anybody can add an option.")
    opened_at: Instant
    closes_at: Instant = Field(description="If the poll was closed early, the time at which that happened.")
    via: str | None = Field(description="The name of the token that posted it.")
    url: str


class Page[T: Shape](Shape):
    """One page of a list."""

    items: list[T] = Field(
        description="May contain fewer than `limit` items, or none, even if more pages follow."
    )
    next: str | None = Field(description="URL of the next page; null on the last page.")


class Groups(Page[Group]):
    """One page of groups."""


class Meetings(Page[Meeting]):
    """One page of meetings."""


class Calls(Page[Call]):
    """One page of calls."""


class Updates(Page[Update]):
    """One page of updates or reports."""


class Outputs(Page[Output]):
    """One page of outputs."""


class Decisions(Page[Decision]):
    """One page of decisions."""


class Results(Page[Result]):
    """One page of results."""


class Polls(Page[Poll]):
    """One page of polls."""


class Created(Shape):
    """The post that was created."""

    id: int = Field(
        description="Updates and announcements share one series of ids. Read either at `/updates/{id}`."
    )
    url: str = Field(description="The post's page, for members who are signed in.")


class Problem(Shape):
    """Why a request failed (RFC 9457)."""

    title: str
    status: int
    detail: str
    parameter: str | None = Field(None, description="The parameter, field or header that is invalid.")
