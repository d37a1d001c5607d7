"""The pydantic models of a community file: its keys, their types and defaults, and the checks of each entry.

`CommunityShape` is the whole file, and every other `…Shape` is one mapping in it. The fields are the file's
keys, which docs/community-file.md explains. `list_faults` runs once an entry's fields are valid, and yields
the conflicts between them. A `Fault` has a description, a remedy, and the keys that lead to the wrong value.
`Name` and `Text` are texts with a translation for each of the file's languages.
"""

from collections.abc import Iterable, Iterator
from datetime import date, time, timedelta
from typing import Annotated, Literal

from pydantic import AfterValidator, Field, PlainValidator, WithJsonSchema

from adapters.file_problems import suggest_word
from adapters.formats.community import values
from adapters.formats.community.logo import parse_logo
from adapters.formats.community.profile_schema import ProfileShape, Voters
from adapters.formats.community.values import Duration, Entry, Fault, Language, Line, Link, Name, Slug, Text
from bot.domain.community import GroupKind, Logo, MemberKind, Milestone, PhasePlan
from bot.domain.meetings.proxies import MAX_PROXIES_PER_HOLDER
from bot.domain.people.retention import DEFAULT_RETENTION, MIN_RETENTION, PersonalDataKind
from bot.domain.profiles import Quorum
from bot.domain.spelling import quote_text
from bot.prompts.kinds import REMINDERS_BY_NAME

_LEADS = "leads"
"""The `whom` of reminders for a group's leads. If they do not answer, `_DEFAULT_ESCALATION` is asked too."""
_DEFAULT_ESCALATION = ("co-lead", "focal-point", "secretary")

_Day = Annotated[date, PlainValidator(values.parse_day)]
_LocalTime = Annotated[time, PlainValidator(values.parse_time)]
_Zone = Annotated[str, PlainValidator(values.parse_zone)]
_RecurrenceRule = Annotated[str, PlainValidator(values.parse_rule)]


class OrganisationsShape(Entry):
    """A category of organisations, such as members or observers."""

    name: Name
    votes: Annotated[bool | Literal["nowhere"], PlainValidator(values.parse_votes)] = True
    """True: in groups and in the plenary. False: only in groups. "nowhere": they have no vote."""


class SourceShape(Entry):
    """A document on which a mandate is based."""

    title: Text
    link: Link = ""


class DeliverableShape(Entry):
    """A result that a group has promised, with its date."""

    title: Text
    due: _Day


class MandateShape(Entry):
    """A group's first mandate."""

    purpose: Text
    pillar: SourceShape | None = None
    """`pillar` and `plan` are up to two documents on which the mandate is based."""
    plan: SourceShape | None = None
    objectives: tuple[Text, ...] = Field(min_length=1)
    deliverables: tuple[DeliverableShape, ...] = ()
    start: _Day
    end: _Day
    review: Duration = timedelta(weeks=26)
    """How often the members review the mandate."""
    minimum_units: int = Field(default=3, ge=1, le=1000)
    """How many organisations the group needs to remain viable."""

    def list_faults(self) -> Iterator[Fault]:
        if self.end <= self.start:
            yield Fault(f"{self.end} is not after the start, {self.start}", "use a later date", ("end",))
        if not self.review:
            yield Fault(
                "the review interval cannot be zero", "use a duration such as `26 weeks`", ("review",)
            )


class GroupShape(Entry):
    kind: GroupKind = GroupKind.WORKING
    name: Name
    purpose: Text | None = None
    aliases: tuple[Line, ...] = ()
    contact: Line = ""
    mandate: MandateShape | None = None
    private: bool = False

    def list_faults(self) -> Iterator[Fault]:
        if self.kind is GroupKind.PLENARY and self.private:
            yield Fault("the group of all members cannot be private", "remove this key", ("private",))
        if self.kind is GroupKind.INFORMATION and self.mandate:
            remedy = "remove it, or write `kind: working`"
            yield Fault("an information-sharing group cannot have a mandate", remedy, ("mandate",))


class SeatShape(Entry):
    """A seat on a board, council or committee, or `count` equal ones. `body` is the slug of that group."""

    body: Slug
    name: Name
    kind: Literal["elected", "permanent", "observer"] = "elected"
    constituency: Slug = ""
    """Who the seat is for, such as a category of organisations. Empty means everybody."""
    term: Duration | None = None
    term_limit: int = Field(default=0, ge=0, le=99)
    chair: bool = False
    count: int = Field(default=1, ge=1, le=99)

    def list_faults(self) -> Iterator[Fault]:
        if self.chair and self.count > 1:
            yield Fault("a body can have only one chair", "remove it", ("count",))
        if self.chair and self.kind == "observer":
            yield Fault("an observer cannot be the chair", "write `kind: permanent`", ("kind",))
        if self.term_limit and self.kind == "permanent":
            yield Fault(
                "a permanent seat cannot have a term limit",
                "remove it, or write `kind: elected`",
                ("term_limit",),
            )


def list_seat_slugs(slug: str, count: object) -> list[str]:
    """Returns the slugs of an entry's seats: `slug` for one, or `slug-1`, `slug-2` and so on for several.

    `count` may come from a file that is not validated yet. An invalid value means one seat.
    """
    text = str(count)
    seat_count = int(text) if text.isdecimal() and len(text) < 3 else 1
    return [slug] if seat_count < 2 else [f"{slug}-{number}" for number in range(1, seat_count + 1)]


_DEFAULT_PHASES = PhasePlan()


class PhasesShape(Entry):
    """The deadlines around a meeting.

    - `papers`: reports are due this long before the meeting.
    - `freeze`: the agenda closes and the briefing goes out this long before the meeting.
    - `voting`: people can vote for this long, from the first session.
    - `record`: the minutes are drafted this long after the meeting.
    """

    papers: Duration = _DEFAULT_PHASES.papers
    freeze: Duration = _DEFAULT_PHASES.freeze
    voting: Duration = _DEFAULT_PHASES.voting
    record: Duration = _DEFAULT_PHASES.record


class CalendarShape(Entry):
    """When and where the regular meetings are.

    Each has `days` daily sessions, which begin `at` a local time.
    """

    rule: _RecurrenceRule
    first: _Day
    at: _LocalTime
    zone: _Zone | None = None
    days: int = Field(default=1, ge=1, le=31)
    lasts: Duration = timedelta(hours=4)
    name: Name | None = None
    place: values.Place = ""
    link: Link = ""
    phases: PhasesShape = PhasesShape()

    def list_faults(self) -> Iterator[Fault]:
        first_day = values.find_first_day(self.rule, self.first)
        if first_day is None:
            yield Fault("this rule matches no date", "check that its days occur in its months", ("rule",))
        elif first_day != self.first:
            yield Fault(
                f"{self.first} does not match the rule",
                f"the next date that matches is {first_day}",
                ("first",),
            )
        if not timedelta(0) < self.lasts <= timedelta(days=1):
            yield Fault(
                "a session must be longer than zero and at most one day",
                "use a duration such as `4h`",
                ("lasts",),
            )


def _check_days(period: timedelta) -> timedelta:
    if not timedelta(days=1) <= period <= timedelta(days=365):
        raise values.make_single_error(
            "must be between one day and one year", "use a duration such as `7 days`"
        )
    return period


_DayToYear = Annotated[Duration, AfterValidator(_check_days)]


class RemindersShape(Entry):
    """How long before a meeting each step happens.

    At `notice`, people are first asked to sign up. At `reports`, the reports are due. At `briefing`, the
    agenda closes and the briefing goes out.
    """

    notice: _DayToYear | None = None
    reports: _DayToYear | None = None
    briefing: _DayToYear | None = None
    day_before: bool | None = None
    """Whether participants get a reminder on the day before."""


class VotesShape(Entry):
    """The rules for the votes of all members of a club."""

    quorum: Annotated[Quorum | None, PlainValidator(values.parse_quorum)] = None
    open_for: _DayToYear | None = None
    proxies: Annotated[int, Field(ge=0, le=MAX_PROXIES_PER_HOLDER)] = 0
    """How many proxies one member may hold at a meeting."""
    proxies_in_quorum: bool = True


class RecordShape(Entry):
    """What the minutes of a meeting are called. `series` is the prefix of their number."""

    name: Name | None = None
    series: Line = "NFR"


def _parse_reminder_kind(value: object) -> str:
    """Parses the `about` of a reminder rule. In older files, `meeting` means `update`."""
    word = "update" if value == "meeting" else str(value)
    if word not in REMINDERS_BY_NAME:
        raise values.make_single_error(
            f"{quote_text(word)} is not allowed here", suggest_word(word, REMINDERS_BY_NAME)
        )
    return word


def _build_enum_schema(words: Iterable[str]) -> WithJsonSchema:
    """Returns an annotation that lists a field's allowed words in the JSON schema."""
    return WithJsonSchema({"enum": sorted({*words})})


class PromptShape(Entry):
    """A rule that says when one kind of reminder is sent.

    `about` names the kind, and `REMINDERS_BY_NAME` has its class. `before` has durations before the deadline.
    `at` has milestones: the opening, for example of a vote, and the point half-way to its deadline.
    """

    about: Annotated[str, PlainValidator(_parse_reminder_kind), _build_enum_schema(REMINDERS_BY_NAME)]
    at: tuple[Milestone, ...] = ()
    before: tuple[Duration, ...] = ()
    apart: Duration = timedelta(hours=24)
    """The minimum time between two reminders to one person."""
    whom: Annotated[str | None, _build_enum_schema(kind.whom for kind in REMINDERS_BY_NAME.values())] = None
    """Who gets the reminder. It follows from `about`, so it is only checked."""
    then: tuple[Literal["co-lead", "focal-point", "secretary"], ...] | None = None
    """The roles that are asked too if the leads do not answer."""
    stops_after: int | None = Field(default=None, ge=1, le=99)
    """How many reminders a person may ignore before they only get the last one."""
    sent: bool = True
    """False turns the reminder off."""

    def list_faults(self) -> Iterator[Fault]:
        kind = REMINDERS_BY_NAME[self.about]
        whom = kind.whom
        if self.whom not in (None, whom):
            yield Fault(f"prompts about `{self.about}` go to {whom}", f"write `whom: {whom}`", ("whom",))
        if len(set(self.before)) < len(self.before) or len(set(self.at)) < len(self.at):
            yield Fault("the same prompt is listed twice", "remove the duplicate", ("before",))
        if not all(self.before):
            yield Fault(
                "a prompt cannot be sent at the deadline itself",
                "set how long before the deadline to send it, such as `3h`",
                ("before",),
            )
        if self.sent and not self.at and not self.before:
            yield Fault(
                "this prompt would never be sent",
                "set how long before the deadline to send it, such as `[24h, 3h]`",
                ("before",),
            )
        if self.at and not kind.has_start:
            yield Fault(f"`{self.about}` has no start time to count from", "write `before`", ("at",))
        # `opening_kind` is the message that is sent instead of the reminder at the opening, such as the
        # announcement of a vote. A reminder that only informs (`asks_nothing`) needs no such message.
        if Milestone.OPENING in self.at and not (kind.opening_kind or kind.asks_nothing):
            yield Fault(f"`{self.about}` has no opening to announce", "write `at: [half-way]`", ("at",))
        if self.then and whom != _LEADS:
            yield Fault(f"prompts about `{self.about}` go to {whom} only", "remove it", ("then",))
        if self.stops_after and kind.asks_nothing:
            yield Fault(f"`{self.about}` does not ask for an answer", "remove it", ("stops_after",))

    @property
    def escalation_roles(self) -> tuple[str, ...]:
        """The roles that are asked next if nobody answers: `then`, or its default."""
        if self.then is not None:
            return self.then
        return _DEFAULT_ESCALATION if REMINDERS_BY_NAME[self.about].whom == _LEADS else ()


class StandingShape(Entry):
    """What keeps an organisation active in a group.

    It needs `acts` updates, votes or attendances in the period `within`.
    """

    acts: int = Field(default=1, ge=1, le=99)
    within: Duration = timedelta(days=365)
    warning: Duration = timedelta(weeks=8)
    """How long before a meeting an organisation is warned that it would become inactive after it."""

    def list_faults(self) -> Iterator[Fault]:
        if not self.within:
            yield Fault("this period cannot be zero", "use a duration such as `365 days`", ("within",))
        if not self.warning:
            yield Fault("the warning would come too late", "use a duration such as `8 weeks`", ("warning",))


class KeepShape(Entry):
    """How long each kind of personal data is kept."""

    people: Duration = DEFAULT_RETENTION[PersonalDataKind.PEOPLE]
    words: Duration = DEFAULT_RETENTION[PersonalDataKind.WORDS]
    """Comments, and reasons given with a vote."""
    messages: Duration = DEFAULT_RETENTION[PersonalDataKind.MESSAGES]
    wordings: Duration = DEFAULT_RETENTION[PersonalDataKind.WORDINGS]
    """Earlier versions of edited texts."""
    absences: Duration = DEFAULT_RETENTION[PersonalDataKind.ABSENCES]
    reads: Duration = DEFAULT_RETENTION[PersonalDataKind.READS]
    """The log of who has exported which votes."""

    def list_faults(self) -> Iterator[Fault]:
        for data_kind in DEFAULT_RETENTION:
            if getattr(self, data_kind.value) < MIN_RETENTION:
                yield Fault("this period is too short", "use at least `90 days`", (data_kind.value,))


def _check_unique(languages: tuple[str, ...]) -> tuple[str, ...]:
    if len(set(languages)) < len(languages):
        raise values.make_single_error("a language is listed twice", "remove the duplicate")
    return languages


_Languages = Annotated[tuple[Language, ...], Field(min_length=1), AfterValidator(_check_unique)]


class CommunityShape(Entry):
    """The whole file."""

    community: Slug
    name: Name
    languages: _Languages = ("en",)
    zone: _Zone = "UTC"
    members: MemberKind = MemberKind.ORGANISATIONS
    runs_itself: bool = False
    """Whether Plenary automatically opens accepted votes, makes results final and publishes the minutes."""
    logo: Annotated[Logo | None, PlainValidator(parse_logo), WithJsonSchema({"type": "string"})] = None
    operator: Name | None = None
    """Who runs the server."""
    strategy: Name | None = None
    organisations: dict[Slug, OrganisationsShape] = Field(default={})
    groups: dict[Slug, GroupShape]
    seats: dict[Slug, SeatShape] = Field(default={})
    who_votes: Voters | None = None
    profiles: dict[Slug, ProfileShape] = Field(default={})
    more_profiles: dict[Slug, ProfileShape] = Field(default={})
    """Adds or changes single vote profiles, while `profiles` replaces all the default ones."""
    calendar: CalendarShape | None = None
    reminders: RemindersShape = RemindersShape()
    votes: VotesShape = VotesShape()
    record: RecordShape | None = None
    prompts: dict[Slug, PromptShape] = Field(default={})
    standing: StandingShape = StandingShape()
    keep: KeepShape = KeepShape()
