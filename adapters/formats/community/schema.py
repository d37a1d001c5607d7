"""The structure of a community's file: its keys, their types and defaults, and the checks of each entry."""

from __future__ import annotations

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
from bot.domain.people.retention import DEFAULT_RETENTION, MIN_RETENTION, PersonalDataKind
from bot.domain.profiles import Quorum
from bot.domain.spelling import quote_text
from bot.prompts.kinds import REMINDERS_BY_NAME

_LEADS = "leads"
"""Prompts for these people go on to `_THEN` if nobody answers."""
_THEN = ("co-lead", "focal-point", "secretary")

_Day = Annotated[date, PlainValidator(values.parse_day)]
_Wall = Annotated[time, PlainValidator(values.parse_time)]
_Zone = Annotated[str, PlainValidator(values.parse_zone)]
_Rule = Annotated[str, PlainValidator(values.parse_rule)]


class OrganisationsShape(Entry):
    """A class of organisations."""

    name: Name
    votes: Annotated[bool | Literal["nowhere"], PlainValidator(values.parse_votes)] = True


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
    plan: SourceShape | None = None
    objectives: tuple[Text, ...] = Field(min_length=1)
    deliverables: tuple[DeliverableShape, ...] = ()
    start: _Day
    end: _Day
    review: Duration = timedelta(weeks=26)
    minimum_units: int = Field(default=3, ge=1, le=1000)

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

    def list_faults(self) -> Iterator[Fault]:
        if self.kind is GroupKind.INFORMATION and self.mandate:
            remedy = "remove it, or write `kind: working`"
            yield Fault("an information-sharing group cannot have a mandate", remedy, ("mandate",))


class SeatShape(Entry):
    """A seat in a body, or `count` equal ones."""

    body: Slug
    name: Name
    kind: Literal["elected", "permanent", "observer"] = "elected"
    constituency: Slug = ""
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


def number_seats(slug: str, count: object) -> list[str]:
    """The short names of the seats in an entry. An invalid `count` means one seat."""
    text = str(count)
    many = int(text) if text.isdecimal() and len(text) < 3 else 1
    return [slug] if many < 2 else [f"{slug}-{number}" for number in range(1, many + 1)]


_PLAN = PhasePlan()


class PhasesShape(Entry):
    """The time between a meeting and each of its phases."""

    papers: Duration = _PLAN.papers
    freeze: Duration = _PLAN.freeze
    voting: Duration = _PLAN.voting
    record: Duration = _PLAN.record


class CalendarShape(Entry):
    rule: _Rule
    first: _Day
    at: _Wall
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


_Days = Annotated[Duration, AfterValidator(_check_days)]


class RemindersShape(Entry):
    """How long before a meeting people are asked to come, reports are due, and the briefing goes out."""

    notice: _Days | None = None
    reports: _Days | None = None
    briefing: _Days | None = None
    day_before: bool | None = None
    """whether those who come get a reminder on the day before"""


class VotesShape(Entry):
    """The rules for the votes of all members of a club."""

    quorum: Annotated[Quorum | None, PlainValidator(values.parse_quorum)] = None
    open_for: _Days | None = None


class RecordShape(Entry):
    name: Name | None = None
    series: Line = "NFR"


def _parse_kind(value: object) -> str:
    """Parses a kind of prompt. Older files call an update `meeting`."""
    word = "update" if value == "meeting" else str(value)
    if word not in REMINDERS_BY_NAME:
        raise values.make_single_error(
            f"{quote_text(word)} is not allowed here", suggest_word(word, REMINDERS_BY_NAME)
        )
    return word


def _list_words(among: Iterable[str]) -> WithJsonSchema:
    """Adds the possible words to the file's schema."""
    return WithJsonSchema({"enum": sorted({*among})})


class PromptShape(Entry):
    """A rule of the prompt plan."""

    about: Annotated[str, PlainValidator(_parse_kind), _list_words(REMINDERS_BY_NAME)]
    at: tuple[Milestone, ...] = ()
    before: tuple[Duration, ...] = ()
    apart: Duration = timedelta(hours=24)
    whom: Annotated[str | None, _list_words(kind.whom for kind in REMINDERS_BY_NAME.values())] = None
    then: tuple[Literal["co-lead", "focal-point", "secretary"], ...] | None = None
    stops_after: int | None = Field(default=None, ge=1, le=99)
    sent: bool = True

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
        if Milestone.OPENING in self.at and not (kind.opening_kind or kind.asks_nothing):
            yield Fault(f"`{self.about}` has no opening to announce", "write `at: [half-way]`", ("at",))
        if self.then and whom != _LEADS:
            yield Fault(f"prompts about `{self.about}` go to {whom} only", "remove it", ("then",))
        if self.stops_after and kind.asks_nothing:
            yield Fault(f"`{self.about}` does not ask for an answer", "remove it", ("stops_after",))

    @property
    def afterwards(self) -> tuple[str, ...]:
        """Who is asked next if nobody answers."""
        return (
            self.then
            if self.then is not None
            else _THEN
            if REMINDERS_BY_NAME[self.about].whom == _LEADS
            else ()
        )


class StandingShape(Entry):
    """What keeps an organisation active in a group."""

    acts: int = Field(default=1, ge=1, le=99)
    within: Duration = timedelta(days=365)
    warning: Duration = timedelta(weeks=8)

    def list_faults(self) -> Iterator[Fault]:
        if not self.within:
            yield Fault("this period cannot be zero", "use a duration such as `365 days`", ("within",))
        if not self.warning:
            yield Fault("the warning would come too late", "use a duration such as `8 weeks`", ("warning",))


class KeepShape(Entry):
    """How long personal data is kept."""

    people: Duration = DEFAULT_RETENTION[PersonalDataKind.PEOPLE]
    words: Duration = DEFAULT_RETENTION[PersonalDataKind.WORDS]
    messages: Duration = DEFAULT_RETENTION[PersonalDataKind.MESSAGES]
    wordings: Duration = DEFAULT_RETENTION[PersonalDataKind.WORDINGS]
    absences: Duration = DEFAULT_RETENTION[PersonalDataKind.ABSENCES]
    reads: Duration = DEFAULT_RETENTION[PersonalDataKind.READS]

    def list_faults(self) -> Iterator[Fault]:
        for kept in DEFAULT_RETENTION:
            if getattr(self, kept.value) < MIN_RETENTION:
                yield Fault("this period is too short", "use at least `90 days`", (kept.value,))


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
    logo: Annotated[Logo | None, PlainValidator(parse_logo), WithJsonSchema({"type": "string"})] = None
    operator: Name | None = None
    strategy: Name | None = None
    organisations: dict[Slug, OrganisationsShape] = Field(default={})
    groups: dict[Slug, GroupShape]
    seats: dict[Slug, SeatShape] = Field(default={})
    who_votes: Voters | None = None
    profiles: dict[Slug, ProfileShape] = Field(default={})
    more_profiles: dict[Slug, ProfileShape] = Field(default={})
    calendar: CalendarShape | None = None
    reminders: RemindersShape = RemindersShape()
    votes: VotesShape = VotesShape()
    record: RecordShape | None = None
    prompts: dict[Slug, PromptShape] = Field(default={})
    standing: StandingShape = StandingShape()
    keep: KeepShape = KeepShape()
