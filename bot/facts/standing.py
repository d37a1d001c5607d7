"""Collects what each organisation has done in a group, and derives its standing from that.

The standing is active, at risk or inactive; an inactive organisation cannot vote in the group. An
organisation stays active through acts: an update, a ballot, a call, or attendance at a meeting. It must act
once in the time that `community.standing.within` sets. An `Engagement` has one organisation's recent acts in
one group, and its earlier changes of standing (`steps`). An override is a standing that a person has set.

Acts are stored by the id of a `Unit`.
"""

from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime

from bot.domain.expecting import expect
from bot.domain.groups.groups import Group, Role
from bot.domain.groups.memberships import Membership
from bot.domain.groups.standing import (
    Absence,
    Act,
    ActKind,
    Engagement,
    Standing,
    StandingStep,
    calculate_standing,
    find_common_absences,
    find_lapse_time,
    find_override,
    has_standing,
)
from bot.domain.meetings.attendance import Mark, list_present
from bot.domain.meetings.meetings import Meeting
from bot.domain.people.delegations import build_personal_voter, organisation_unit
from bot.domain.people.organisations import Organisation
from bot.domain.profiles import Body, Secrecy
from bot.domain.votes.rolls import find_top_organisation
from bot.domain.votes.votes import COUNTED_STATES, Vote
from bot.facts.organisations import has_organisations
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.views import Spans, Strong, Style, Text

LOOK_BACK_FACTOR = 2
"""Counts and charts cover this multiple of the period in which an organisation must act."""


@dataclass(frozen=True, slots=True)
class Period:
    """The period between the ends of two meetings."""

    ends_at: datetime
    meeting: Meeting | None = None
    """The meeting with which the period ends, or None if none is planned."""


def list_groups_with_standing(tx: Transaction) -> list[Group]:
    """Returns the groups that track participation.

    A club has none: only organisations can become inactive.
    """
    return list(filter(has_standing, tx.groups.all())) if has_organisations(tx) else []


def find_group_engagements(tx: Transaction, group_id: int) -> dict[int, Engagement]:
    """Returns the engagement of each organisation that is represented in a group, by its id."""
    organisations = tx.organisations.by_id()
    representatives = (m for m in tx.memberships.of_group(group_id) if m.role is Role.REPRESENTATIVE)
    since = tx.now - LOOK_BACK_FACTOR * tx.community.standing.within
    attendances = _list_attendances(tx, since, read_marks=tx.attendance.of_meeting)
    acts = (*tx.standings.list_acts(group_id, since), *attendances)
    acts_by_unit = _group_by(acts, lambda act: act.unit)
    steps = _group_by(tx.standings.steps(group_id), lambda step: step.organisation_id)
    absences = tx.absences.of_group(group_id)
    engagements = {}
    for organisation_id, memberships in _group_by(representatives, lambda m: m.organisation_id).items():
        units = _list_units(memberships, organisations)
        own_steps = steps[organisation_id]
        engagements[organisation_id] = _build_engagement(
            memberships, units, acts_by_unit, own_steps, absences
        )
    return engagements


def find_engagement(tx: Transaction, group_id: int, organisation_id: int) -> Engagement | None:
    """Returns one organisation's engagement without reading the others, or None if it is not represented."""
    memberships = tx.memberships.list_representatives(group_id, organisation_id)
    if not memberships:
        return None
    units = _list_units(memberships, tx.organisations.of_unit(organisation_id))
    since = tx.now - LOOK_BACK_FACTOR * tx.community.standing.within
    attendances = _list_attendances(
        tx, since, lambda meeting_id: tx.attendance.of_organisation(meeting_id, organisation_id)
    )
    acts = (*tx.standings.list_acts(group_id, since, units), *attendances)
    acts_by_unit = _group_by(acts, lambda act: act.unit)
    steps = tx.standings.steps(group_id, organisation_id)
    return _build_engagement(memberships, units, acts_by_unit, steps, tx.absences.of_group(group_id))


def find_own_engagements(tx: Transaction, organisation: Organisation) -> dict[Group, Engagement]:
    """Returns an organisation's engagement in each of its groups that tracks participation."""
    groups = list_groups_with_standing(tx)
    engagements = ((group, find_engagement(tx, group.id, organisation.id)) for group in groups)
    return {group: engagement for group, engagement in engagements if engagement}


def _group_by[T, K](values: Iterable[T], key: Callable[[T], K]) -> defaultdict[K, list[T]]:
    grouped = defaultdict(list)
    for value in values:
        grouped[key(value)].append(value)
    return grouped


def _list_attendances(
    tx: Transaction, since: datetime, read_marks: Callable[[int], Iterable[Mark]]
) -> Iterator[Act]:
    """Yields an act for each organisation at each meeting that has begun, dated by the meeting's start.

    `read_marks` returns the attendance records for a meeting's id.
    """
    coming = tx.meetings.current_or_next()
    under_way = (coming,) if coming and coming.starts_at <= tx.now else ()
    for meeting in (*tx.meetings.list_ended(since), *under_way):
        for organisation_id in list_present(read_marks(meeting.id)):
            yield Act(organisation_unit(organisation_id), ActKind.ATTENDANCE, meeting.starts_at)


def _list_units(memberships: Sequence[Membership], organisations: Mapping[int, Organisation]) -> set[str]:
    """Returns the units whose ballots count for an organisation.

    These are the organisation itself, its topmost parent and its representatives, whose `memberships` are
    given.
    """
    organisation_id = memberships[0].organisation_id
    top_id = find_top_organisation(organisation_id, organisations).id
    return {
        *map(organisation_unit, (organisation_id, top_id)),
        *(build_personal_voter(m.member_id).unit for m in memberships),
    }


def _build_engagement(
    memberships: Sequence[Membership],
    units: Iterable[str],
    acts_by_unit: Mapping[str, Sequence[Act]],
    steps: Iterable[StandingStep],
    absences: Sequence[Absence],
) -> Engagement:
    organisation_id = memberships[0].organisation_id
    own_unit = organisation_unit(organisation_id)
    # Ballots count from all of these units, but other acts only from the organisation itself.
    acts = (
        act
        for unit in units
        for act in acts_by_unit.get(unit, ())
        if act.kind is ActKind.BALLOT or unit == own_unit
    )
    # The periods during which all its representatives were away.
    pauses = find_common_absences(absences, {m.member_id for m in memberships}) if absences else ()
    return Engagement(
        organisation_id,
        since=min(m.since for m in memberships),
        acts=tuple(sorted(acts, key=lambda act: act.at)),
        steps=tuple(steps),
        pauses=pauses,
    )


def find_standing(tx: Transaction, engagement: Engagement) -> Standing:
    return calculate_standing(engagement, tx.community.standing, tx.meetings.current_or_next(), tx.now)


def list_inactive_organisations(tx: Transaction, group_id: int) -> dict[int, Engagement]:
    """Returns the engagements of the organisations that are inactive in a group, and so cannot vote there."""
    if tx.groups.get(group_id).is_private:
        return {}
    # Becoming inactive is stored as a step, so without such a step the acts need not be read.
    if not any(step.standing is Standing.INACTIVE for step in tx.standings.steps(group_id)):
        return {}
    engagements = find_group_engagements(tx, group_id)
    return {
        organisation_id: engagement
        for organisation_id, engagement in engagements.items()
        if find_standing(tx, engagement) is Standing.INACTIVE
    }


def list_excluded_as_inactive(tx: Transaction, vote: Vote) -> dict[int, Engagement]:
    """Returns the engagements of the organisations that cannot take part in a vote because they are inactive.

    This only affects votes of a group's organisations (`GROUP`) or of its representatives (`PERSONS`).
    """
    if vote.rule.body not in (Body.GROUP, Body.PERSONS):
        return {}
    return list_inactive_organisations(tx, vote.group_id)


def list_periods(tx: Transaction) -> tuple[Period, ...]:
    """Returns the periods up to each recent meeting and up to the next one.

    If no meeting is planned, the last period ends now.
    """
    coming = tx.meetings.current_or_next()
    ended = tx.meetings.list_ended(tx.now - LOOK_BACK_FACTOR * tx.community.standing.within)
    last = Period(coming.ends_at, coming) if coming else Period(tx.now)
    return (*(Period(meeting.ends_at, meeting) for meeting in ended), last)


def list_disclosed_votes(tx: Transaction, engagements: Iterable[Engagement]) -> frozenset[int]:
    """Returns the ids of the votes among these acts whose results show who voted."""
    vote_ids = {
        act.vote_id for engagement in engagements for act in engagement.acts if act.vote_id is not None
    }
    votes = (tx.votes.get(vote_id) for vote_id in vote_ids)
    return frozenset(
        v.id for v in votes if v and v.rule.secrecy is Secrecy.OPEN and v.state in COUNTED_STATES
    )


def describe_last_act(engagement: Engagement, l10n: Localizer) -> Spans:
    if not engagement.acts:
        return l10n.say("No recent updates, votes or meeting attendance.")
    last = engagement.acts[-1]
    return l10n.say("Latest activity: {deed}, {at}.", deed=l10n.name("deed", last.kind), at=last.at)


def explain_standing(tx: Transaction, engagement: Engagement, l10n: Localizer) -> tuple[Text, ...]:
    """Explains a standing: who set it, until when it lasts, or what the organisation did last."""
    if override := find_override(engagement, tx.now):
        return (
            l10n.text(
                "{person} set this status, which applies until {at}. Reason: {reason}",
                person=Strong(tx.people.member(expect(override.member_id)).name),
                at=override.until or tx.now,
                reason=override.reason,
            ),
        )
    if find_standing(tx, engagement) is Standing.ACTIVE:
        at = find_lapse_time(engagement, tx.community.standing)
        return (
            l10n.text(
                "Based on its latest activity, the organisation counts as active until {at}.",
                Style.MUTED,
                at=at,
            ),
        )
    return (l10n.paragraph(*describe_last_act(engagement, l10n)),)
