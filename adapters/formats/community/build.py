"""Builds a community from its checked file."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import timedelta

from adapters.formats.community import values
from adapters.formats.community.defaults import list_implicit_rules, read_usual_phases
from adapters.formats.community.profile_schema import SHORTEST_CALL, ProfileShape, QuorumShape
from adapters.formats.community.schema import (
    CalendarShape,
    CommunityShape,
    GroupShape,
    MandateShape,
    PhasesShape,
    PromptShape,
    RecordShape,
    SeatShape,
    SourceShape,
    number_seats,
)
from bot.domain.community import (
    CalendarRule,
    Charter,
    Community,
    Deliverable,
    GroupEntry,
    GroupKind,
    MandateSource,
    MemberKind,
    Names,
    Objective,
    OrganisationKind,
    PhasePlan,
    PromptRule,
    RecordRule,
    SeatEntry,
    StandingRule,
)
from bot.domain.people.retention import DEFAULT_RETENTION
from bot.domain.profiles import Body, ElectionRules, Kind, Profile, Quorum, QuorumOf, Threshold
from bot.domain.prompts.prompts import LAST_REPORT_NOTICE
from bot.groups.cards.report_messages import ReportReminder
from bot.prompts.kinds import REMINDERS_BY_NAME

_CHALLENGE = timedelta(days=5)
_SHORTEST = timedelta(hours=48)
_JOINED_FOR = {MemberKind.ORGANISATIONS: timedelta(days=14), MemberKind.PEOPLE: timedelta(0)}
_TERM = timedelta(days=2 * 365)


def build_community(shape: CommunityShape) -> Community:
    name = _build_names(shape.name)
    groups = tuple(_build_group(slug, group) for slug, group in shape.groups.items())
    meeting = next(group.names for group in groups if group.kind is GroupKind.PLENARY)
    profiles = shape.profiles | shape.more_profiles
    return Community(
        slug=shape.community,
        names=name,
        languages=shape.languages,
        zone=shape.zone,
        operator=_build_names(shape.operator) or name,
        kinds=tuple(
            OrganisationKind(slug, _build_names(kind.name), kind.votes is True, kind.votes != "nowhere")
            for slug, kind in shape.organisations.items()
        ),
        groups=groups,
        seats=tuple(seat for slug, entry in shape.seats.items() for seat in _build_seats(slug, entry)),
        profiles=tuple(_build_profile(slug, entry, shape) for slug, entry in profiles.items()),
        calendar=_build_calendar(shape.calendar, shape.zone, meeting) if shape.calendar else None,
        prompts=tuple(_build_prompts(slug, entry) for slug, entry in _add_later_prompts(shape) if entry.sent),
        pillar=_build_names(shape.strategy),
        standing=StandingRule(**dict(shape.standing)),
        record=_build_record(shape.record) if shape.record else None,
        keep={kept: getattr(shape.keep, kept.value) for kept in DEFAULT_RETENTION},
        members=shape.members,
        runs_itself=shape.runs_itself,
        logo=shape.logo,
        phases=_build_phases(shape),
    )


def _build_names(texts: dict[str, str] | None) -> Names:
    return tuple((texts or {}).items())


def _build_group(slug: str, group: GroupShape) -> GroupEntry:
    charter = _build_charter(group.mandate) if group.mandate else None
    names = _build_names(group.name)
    purpose = _build_names(group.purpose)
    return GroupEntry(slug, group.kind, names, group.aliases, charter, group.contact, purpose)


def _build_charter(mandate: MandateShape) -> Charter:
    return Charter(
        purpose=_build_names(mandate.purpose),
        objectives=tuple(Objective(n, _build_names(text)) for n, text in enumerate(mandate.objectives, 1)),
        start=mandate.start,
        end=mandate.end,
        review=mandate.review,
        minimum_units=mandate.minimum_units,
        deliverables=tuple(
            Deliverable(n, _build_names(promised.title), promised.due)
            for n, promised in enumerate(mandate.deliverables, 1)
        ),
        pillar=_build_source(mandate.pillar),
        plan=_build_source(mandate.plan),
    )


def _build_source(shape: SourceShape | None) -> MandateSource | None:
    return MandateSource(_build_names(shape.title), shape.link) if shape else None


def _build_seats(slug: str, seat: SeatShape) -> Iterator[SeatEntry]:
    term = seat.term if seat.term is not None else _TERM if seat.kind == "elected" else timedelta(0)
    for number, name in enumerate(number_seats(slug, seat.count), 1):
        mark = f" {number}" if seat.count > 1 else ""
        called = tuple((language, text + mark) for language, text in seat.name.items())
        yield SeatEntry(
            slug=name,
            body=seat.body,
            names=called,
            kind=seat.kind,
            constituency=seat.constituency,
            term=term,
            chair=seat.chair,
            term_limit=seat.term_limit,
        )


def _build_calendar(calendar: CalendarShape, zone: str, meeting: Names) -> CalendarRule:
    return CalendarRule(
        rule=calendar.rule,
        first=calendar.first,
        at=calendar.at,
        zone=calendar.zone or zone,
        days=calendar.days,
        names=_build_names(calendar.name) or meeting,
        lasts=calendar.lasts,
        place=calendar.place,
        link=calendar.link,
    )


def _build_phases(shape: CommunityShape) -> PhasePlan:
    """The file's own times, and the defaults for the others."""
    usual = PhasesShape.model_validate(read_usual_phases(shape.members))
    written = shape.calendar.phases if shape.calendar else PhasesShape()
    own = {name: getattr(written, name) for name in written.model_fields_set}
    if "freeze" in own and "papers" in usual.model_fields_set:  # reports keep their distance to the briefing
        own.setdefault("papers", own["freeze"] + usual.papers - usual.freeze)
    return PhasePlan(**dict(usual) | own)


def _add_later_prompts(shape: CommunityShape) -> Iterator[tuple[str, PromptShape]]:
    own = shape.prompts
    yield from own.items()
    for slug, rule in list_implicit_rules({slug: entry.about for slug, entry in own.items()}, shape.members):
        yield slug, PromptShape.model_validate(rule)


def _build_prompts(slug: str, entry: PromptShape) -> PromptRule:
    whom = REMINDERS_BY_NAME[entry.about].whom
    before = entry.before
    if entry.about == ReportReminder.name and all(time > LAST_REPORT_NOTICE for time in before):
        before = (*before, LAST_REPORT_NOTICE)  # also for files whose times once counted from the meeting
    return PromptRule(
        slug, entry.about, before, whom, entry.at, entry.apart, entry.afterwards, entry.stops_after
    )


def _build_profile(slug: str, entry: ProfileShape, shape: CommunityShape) -> Profile:
    challenge = entry.challenge if entry.challenge is not None else _CHALLENGE * entry.is_certified
    least = SHORTEST_CALL if entry.kind is Kind.CONSENSUS else _SHORTEST
    breaks = entry.body is Body.SEATS and entry.is_simple and any(s.chair for s in shape.seats.values())
    is_club_plenary = shape.members is MemberKind.PEOPLE and entry.body is Body.PLENARY
    return Profile(
        slug=slug,
        names=_build_names(entry.name),
        body=entry.body,
        group_kinds=tuple(kind.value for kind in entry.kinds or _list_kinds(entry.body, shape)),
        kind=entry.kind,
        quorum=_build_quorum(entry.quorum),
        threshold=Threshold(**dict(entry.threshold)),
        secrecy=entry.secrecy,
        window=entry.window,
        shortest=entry.shortest if entry.shortest is not None else min(least, entry.window),
        from_meeting=entry.from_meeting,
        challenge=challenge,
        certified=entry.is_certified,
        tie_break=breaks if entry.tie_break is None else entry.tie_break,
        early_close=entry.early_close,
        recorded=entry.recorded,
        entered_in_room=entry.entered_in_room,
        endorses=entry.endorses,
        joined_for=entry.joined_for if entry.joined_for is not None else _JOINED_FOR[shape.members],
        seats=entry.seats,
        straw=entry.straw,
        recusal=entry.recusal,
        election=ElectionRules(**dict(entry.election)) if entry.election else None,
        people=shape.members is MemberKind.PEOPLE and entry.body is not Body.SEATS,
        roll=entry.roll,
        closes_when_all_voted=entry.closes_when_all_voted,
        binds_meeting=entry.shortest is not None or not is_club_plenary,
    )


def _list_kinds(body: Body, shape: CommunityShape) -> tuple[GroupKind, ...]:
    """The kinds of groups that can use a profile without `for:`."""
    if body is Body.PLENARY:
        return (GroupKind.PLENARY,)
    if body in (Body.GROUP, Body.PERSONS):
        return (GroupKind.WORKING,)
    return tuple(dict.fromkeys(shape.groups[seat.body].kind for seat in shape.seats.values()))


def _build_quorum(quorum: QuorumShape) -> Quorum:
    counts = quorum.of in {QuorumOf.NONE, QuorumOf.NUMBER} or quorum.number
    return Quorum(quorum.of, None if counts else quorum.share or values.HALF, quorum.number)


def _build_record(shape: RecordShape) -> RecordRule:
    return RecordRule(_build_names(shape.name) if shape.name else (), shape.series)
