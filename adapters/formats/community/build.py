"""Converts a validated community file into the `Community` that the rest of Plenary uses.

The `…Shape` classes are the pydantic models of the file's sections, and docs/community-file.md explains their
keys. This module also fills in the defaults that depend on other values, such as the term of an elected seat.

`Names` is one text in several languages, as (language, text) pairs. A `Charter` is the content of a mandate,
and a `PromptRule` says when a reminder is sent. A profile's `body` says who votes: the plenary, the
organisations in a group (`GROUP`), their representatives individually (`PERSONS`), or the holders of `SEATS`.
A seat's `body` is something else: the slug of the seat's group.

Each `kind` belongs to its own section: a category of organisations, a group's type (such as working group),
how a seat is filled (such as "elected"), or a profile's voting method (such as consensus).
"""

from collections.abc import Iterator
from datetime import timedelta

from adapters.formats.community import values
from adapters.formats.community.defaults import list_implicit_rules, read_default_phases
from adapters.formats.community.profile_schema import MIN_CONSENSUS_WINDOW, ProfileShape, QuorumShape
from adapters.formats.community.schema import (
    CalendarShape,
    CommunityShape,
    GroupShape,
    MandateShape,
    OrganisationsShape,
    PhasesShape,
    PromptShape,
    RecordShape,
    SeatShape,
    SourceShape,
    list_seat_slugs,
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

_DEFAULT_CHALLENGE_PERIOD = timedelta(days=5)
_DEFAULT_MIN_WINDOW = timedelta(hours=48)
"""The shortest voting period that a proposer can choose, unless the profile sets `shortest`."""
_DEFAULT_JOINED_FOR = {MemberKind.ORGANISATIONS: timedelta(days=14), MemberKind.PEOPLE: timedelta(0)}
"""How long a member must have been in a group to vote there, unless the profile sets `joined_for`."""
_DEFAULT_ELECTED_TERM = timedelta(days=2 * 365)


def build_community(shape: CommunityShape) -> Community:
    name = _build_names(shape.name)
    groups = tuple(_build_group(slug, group) for slug, group in shape.groups.items())
    plenary_names = next(group.names for group in groups if group.kind is GroupKind.PLENARY)
    profiles = shape.profiles | shape.more_profiles
    return Community(
        slug=shape.community,
        names=name,
        languages=shape.languages,
        zone=shape.zone,
        operator=_build_names(shape.operator) or name,
        kinds=tuple(_build_organisation_kind(slug, entry) for slug, entry in shape.organisations.items()),
        groups=groups,
        seats=tuple(seat for slug, entry in shape.seats.items() for seat in _build_seats(slug, entry)),
        profiles=tuple(_build_profile(slug, entry, shape) for slug, entry in profiles.items()),
        calendar=_build_calendar(shape.calendar, shape.zone, plenary_names) if shape.calendar else None,
        prompts=tuple(
            _build_prompt_rule(slug, entry) for slug, entry in _list_prompt_entries(shape) if entry.sent
        ),
        pillar=_build_names(shape.strategy),  # the name of the strategy that the mandates belong to
        standing=StandingRule(**dict(shape.standing)),
        record=_build_record(shape.record) if shape.record else None,
        keep={data_kind: getattr(shape.keep, data_kind.value) for data_kind in DEFAULT_RETENTION},
        members=shape.members,
        runs_itself=shape.runs_itself,
        logo=shape.logo,
        phases=_build_phases(shape),
    )


def _build_names(texts: dict[str, str] | None) -> Names:
    return tuple((texts or {}).items())


def _build_organisation_kind(slug: str, kind: OrganisationsShape) -> OrganisationKind:
    """In the file, `votes` is True (in the plenary and in groups), False (only in groups) or "nowhere"."""
    return OrganisationKind(
        slug, _build_names(kind.name), votes=kind.votes is True, votes_in_groups=kind.votes != "nowhere"
    )


def _build_group(slug: str, group: GroupShape) -> GroupEntry:
    charter = _build_charter(group.mandate) if group.mandate else None
    names = _build_names(group.name)
    purpose = _build_names(group.purpose)
    return GroupEntry(slug, group.kind, names, group.aliases, charter, group.contact, purpose, group.private)


def _build_charter(mandate: MandateShape) -> Charter:
    return Charter(
        purpose=_build_names(mandate.purpose),
        objectives=tuple(Objective(n, _build_names(text)) for n, text in enumerate(mandate.objectives, 1)),
        start=mandate.start,
        end=mandate.end,
        review=mandate.review,
        minimum_units=mandate.minimum_units,
        deliverables=tuple(
            Deliverable(n, _build_names(deliverable.title), deliverable.due)
            for n, deliverable in enumerate(mandate.deliverables, 1)
        ),
        pillar=_build_source(mandate.pillar),
        plan=_build_source(mandate.plan),
    )


def _build_source(shape: SourceShape | None) -> MandateSource | None:
    return MandateSource(_build_names(shape.title), shape.link) if shape else None


def _build_seats(slug: str, seat: SeatShape) -> Iterator[SeatEntry]:
    """Yields the `count` seats of one entry. If there are several, their slugs and names are numbered."""
    default_term = _DEFAULT_ELECTED_TERM if seat.kind == "elected" else timedelta(0)
    term = seat.term if seat.term is not None else default_term
    for number, seat_slug in enumerate(list_seat_slugs(slug, seat.count), 1):
        suffix = f" {number}" if seat.count > 1 else ""
        names = tuple((language, text + suffix) for language, text in seat.name.items())
        yield SeatEntry(
            slug=seat_slug,
            body=seat.body,
            names=names,
            kind=seat.kind,
            constituency=seat.constituency,
            term=term,
            chair=seat.chair,
            term_limit=seat.term_limit,
        )


def _build_calendar(calendar: CalendarShape, zone: str, default_names: Names) -> CalendarRule:
    return CalendarRule(
        rule=calendar.rule,
        first=calendar.first,
        at=calendar.at,
        zone=calendar.zone or zone,
        days=calendar.days,
        names=_build_names(calendar.name) or default_names,
        lasts=calendar.lasts,
        place=calendar.place,
        link=calendar.link,
    )


def _build_phases(shape: CommunityShape) -> PhasePlan:
    """Returns the deadlines around a meeting: the file's values, and the defaults for the others.

    `papers` is how long before the meeting reports are due. `freeze` is how long before it the agenda closes
    and the briefing is sent.
    """
    defaults = PhasesShape.model_validate(read_default_phases(shape.members))
    file_phases = shape.calendar.phases if shape.calendar else PhasesShape()
    overrides = {name: getattr(file_phases, name) for name in file_phases.model_fields_set}
    # A club's defaults put `papers` a day before `freeze`. If its file sets only `freeze`, `papers` moves too
    # and keeps that gap. The defaults of other communities do not set `papers`, so there it stays fixed.
    if "freeze" in overrides and "papers" in defaults.model_fields_set:
        overrides.setdefault("papers", overrides["freeze"] + defaults.papers - defaults.freeze)
    phases = dict(defaults) | overrides
    return PhasePlan(**phases)


def _list_prompt_entries(shape: CommunityShape) -> Iterator[tuple[str, PromptShape]]:
    """Yields the file's own reminder rules, then the default rules that apply without being listed."""
    yield from shape.prompts.items()
    reminder_names = {slug: entry.about for slug, entry in shape.prompts.items()}
    for slug, rule in list_implicit_rules(reminder_names, shape.members):
        yield slug, PromptShape.model_validate(rule)


def _build_prompt_rule(slug: str, entry: PromptShape) -> PromptRule:
    # `about` is the reminder's name, which determines who gets it. `before` has the times before its
    # deadline.
    whom = REMINDERS_BY_NAME[entry.about].whom
    before = entry.before
    if entry.about == ReportReminder.name and all(time > LAST_REPORT_NOTICE for time in before):
        # The times count back from when reports are due. If all are earlier than `LAST_REPORT_NOTICE` (two
        # days), a last reminder is added. Some older files need it, because their authors counted back from
        # the meeting, so that their reminders go out earlier than they meant.
        before = (*before, LAST_REPORT_NOTICE)
    return PromptRule(
        slug=slug,
        about=entry.about,
        before=before,
        whom=whom,
        at=entry.at,
        apart=entry.apart,
        then=entry.escalation_roles,  # who is reminded too if the readers do not answer
        stops_after=entry.stops_after,
    )


def _build_profile(slug: str, entry: ProfileShape, shape: CommunityShape) -> Profile:
    """Builds a vote profile, which is the set of rules for one kind of vote."""
    # `entry.kinds` is `for:` in the file: the kinds of group that can use the profile.
    group_kinds = entry.kinds or _list_default_group_kinds(entry.body, shape)
    default_challenge = _DEFAULT_CHALLENGE_PERIOD if entry.is_certified else timedelta(0)
    min_window = MIN_CONSENSUS_WINDOW if entry.kind is Kind.CONSENSUS else _DEFAULT_MIN_WINDOW
    chair_breaks_ties = (
        entry.body is Body.SEATS and entry.is_simple_majority and any(s.chair for s in shape.seats.values())
    )
    is_club_plenary = shape.members is MemberKind.PEOPLE and entry.body is Body.PLENARY
    return Profile(
        slug=slug,
        names=_build_names(entry.name),
        body=entry.body,
        group_kinds=tuple(kind.value for kind in group_kinds),
        kind=entry.kind,
        quorum=_build_quorum(entry.quorum),
        threshold=Threshold(**dict(entry.threshold)),
        secrecy=entry.secrecy,
        window=entry.window,
        shortest=entry.shortest if entry.shortest is not None else min(min_window, entry.window),
        from_meeting=entry.from_meeting,
        challenge=entry.challenge if entry.challenge is not None else default_challenge,
        certified=entry.is_certified,
        tie_break=chair_breaks_ties if entry.tie_break is None else entry.tie_break,
        early_close=entry.early_close,
        recorded=entry.recorded,
        entered_in_room=entry.entered_in_room,
        endorses=entry.endorses,
        joined_for=entry.joined_for if entry.joined_for is not None else _DEFAULT_JOINED_FOR[shape.members],
        seats=entry.seats,
        straw=entry.straw,
        recusal=entry.recusal,
        election=ElectionRules(**dict(entry.election)) if entry.election else None,
        # Whether the voters are people, and not organisations or seats.
        people=shape.members is MemberKind.PEOPLE and entry.body is not Body.SEATS,
        roll=entry.roll,
        closes_when_all_voted=entry.closes_when_all_voted,
        # Whether `shortest` also applies to a vote on a meeting's agenda item. A club's meeting can end such
        # a vote while it runs, which the default `shortest` would prevent. So in a club's plenary, it applies
        # only if the file sets it.
        binds_meeting=entry.shortest is not None or not is_club_plenary,
    )


def _list_default_group_kinds(body: Body, shape: CommunityShape) -> tuple[GroupKind, ...]:
    """Returns the kinds of group that can use a profile which has no `for:`."""
    if body is Body.PLENARY:
        return (GroupKind.PLENARY,)
    if body in (Body.GROUP, Body.PERSONS):
        return (GroupKind.WORKING,)
    return tuple(dict.fromkeys(shape.groups[seat.body].kind for seat in shape.seats.values()))


def _build_quorum(quorum: QuorumShape) -> Quorum:
    """Builds a quorum. The share defaults to more than half, unless there is no quorum or a fixed number."""
    if quorum.of in {QuorumOf.NONE, QuorumOf.NUMBER} or quorum.number:
        return Quorum(quorum.of, share=None, number=quorum.number)
    return Quorum(quorum.of, share=quorum.share or values.MORE_THAN_HALF, number=quorum.number)


def _build_record(shape: RecordShape) -> RecordRule:
    return RecordRule(_build_names(shape.name) if shape.name else (), shape.series)
