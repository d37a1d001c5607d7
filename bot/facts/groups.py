"""Questions about groups: their state, their people, and which owe an update."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Collection, Container, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import datetime
from typing import TypeVar

from bot.domain.community import GroupKind, Objective
from bot.domain.expecting import expect
from bot.domain.groups import standing as rules
from bot.domain.groups.groups import (
    ACTIVE_STATES,
    ENDED_STATES,
    IN_CHARGE,
    LEADING,
    UNREPRESENTED,
    Group,
    Membership,
    Role,
    unrepresented_since_last,
    vacant_roles,
)
from bot.domain.groups.lifecycle import IDLE_FOR, GroupLife
from bot.domain.groups.mandates import ends_at, is_outdated, version_at
from bot.domain.meetings.attendance import Mark, list_present
from bot.domain.meetings.meetings import Meeting
from bot.domain.people.delegations import organisation_unit, represent_self
from bot.domain.people.people import Member, Organisation
from bot.domain.profiles import Body, Secrecy
from bot.domain.votes.rolls import unit_of
from bot.domain.votes.votes import COUNTED_STATES, Vote
from bot.facts.prompts import list_secretary_ids
from bot.phrases import Speech
from bot.ports import Transaction
from bot.views import Spans, Strong, Style, Text

K = TypeVar("K")
T = TypeVar("T")


def list_reporting_groups(tx: Transaction) -> list[Group]:
    """The groups that have to write an update for every meeting."""
    return [g for g in tx.groups.all() if g.kind is GroupKind.WORKING and g.state not in ENDED_STATES]


def list_vacant_roles(tx: Transaction, group: Group) -> list[Role]:
    """The vacant roles of a group. Only communities with an advisory group have focal points."""
    advised = any(other.kind is GroupKind.ADVISORY for other in tx.groups.all())
    vacant = vacant_roles(group, tx.memberships.list_officers(group.id))
    return [role for role in vacant if advised or role is not Role.FOCAL_POINT]


def list_roles(tx: Transaction, group: Group, member: Member) -> frozenset[str]:
    """The roles in which a member acts for a group, including that of a secretary."""
    held = {m.role.value for m in tx.memberships.of_member(member.id) if m.group_id == group.id}
    return frozenset((held & IN_CHARGE) | (member.community_roles & {"secretary"}))


def list_groups_of(tx: Transaction, member: Member) -> list[Group]:
    """The groups to which somebody belongs. Everybody with an organisation belongs to the global meeting."""
    own = {m.group_id for m in tx.memberships.of_member(member.id)}
    own |= {seat.group_id for seat in tx.seats.of_member(member.id)}
    everywhere = member.organisation_id is not None
    return [g for g in tx.groups.all() if g.id in own or (everywhere and g.kind is GroupKind.PLENARY)]


def list_without_channel(tx: Transaction, group_id: int, members: Collection[int]) -> set[int]:
    """The members who have no account in a workspace with a channel that follows the group."""
    channels = (channel.key for channel in tx.conversations.followers(group_id) if not channel.key.personal)
    workspaces = {(key.platform, key.tenant) for key in channels}
    tx.read_people(members)
    return {
        member
        for member in members
        if workspaces.isdisjoint(
            (identity.key.platform, identity.key.tenant) for identity in tx.accounts.of_member(member)
        )
    }


def list_last_representatives(tx: Transaction, group: Group) -> tuple[Membership, ...]:
    """The last representative of each listed organisation that has none at the moment."""
    recently = tx.memberships.list_ended(group.id, tx.now - UNREPRESENTED)
    last = unrepresented_since_last([*tx.memberships.of_group(group.id), *recently], tx.now)
    return tuple(
        membership for membership in last if not tx.organisations.get(membership.organisation_id).unlisted
    )


def list_ended_memberships(tx: Transaction, member: Member, at: datetime) -> list[Membership]:
    """The memberships that ended at an instant, when somebody left their organisation."""
    ended = (m for group in tx.groups.all() for m in tx.memberships.list_ended(group.id, at))
    return [m for m in ended if m.member_id == member.id and m.until == at]


def list_groups_with(tx: Transaction, organisations: Container[int]) -> list[Group]:
    """The groups with one of these organisations, also if it has no representative there now."""
    return [
        group
        for group in tx.groups.all()
        if any(
            m.organisation_id in organisations and m.role is Role.REPRESENTATIVE
            for m in (*tx.memberships.of_group(group.id), *list_last_representatives(tx, group))
        )
    ]


def list_people_in_charge(tx: Transaction, group: Group) -> list[Member]:
    """The people to ask about a group: its leads and focal point, then the secretariat."""
    named = [m.member_id for m in tx.memberships.of_group(group.id) if m.role in IN_CHARGE]
    secretaries = list_secretary_ids(tx)
    return [tx.people.member(member) for member in dict.fromkeys([*named, *secretaries])]


def list_lead_ids(tx: Transaction, group_id: int) -> set[int]:
    """The lead and the co-leads."""
    return {
        officer.member_id for officer in tx.memberships.list_officers(group_id) if officer.role in LEADING
    }


def find_lead(tx: Transaction, group: Group) -> Member | None:
    """The lead of a group, or else a co-lead."""
    held = {m.role: m.member_id for m in tx.memberships.list_officers(group.id) if m.role in LEADING}
    lead_id = held.get(Role.LEAD) or held.get(Role.COLEAD)
    return tx.people.member(lead_id) if lead_id else None


def find_objectives(tx: Transaction, group: Group, at: datetime) -> Mapping[int, Objective]:
    """The objectives of the mandate in force at an instant, by number. Empty without a mandate."""
    mandate = version_at(tx.mandates.versions(group.id), at)
    return {objective.number: objective for objective in mandate.charter.objectives} if mandate else {}


def find_mandate_life(tx: Transaction, group: Group) -> GroupLife:
    """The life of a group without its activity and its lead, which take long to find in a large one."""
    mandate = tx.mandates.get_current(group.id)
    zone = tx.community.zone
    over_at = ends_at(mandate.charter, zone) if mandate and not is_outdated(mandate, zone) else None
    return GroupLife(group, tx.groups.steps(group.id), over_at, None, None, mandate)


def list_outdated_groups(tx: Transaction) -> list[Group]:
    """The working groups whose mandates had already ended when they were loaded."""
    ended = (
        mandate for mandate in tx.mandates.all_current().values() if is_outdated(mandate, tx.community.zone)
    )
    groups = (tx.groups.get(mandate.group_id) for mandate in ended)
    return [group for group in groups if group.state in ACTIVE_STATES]


def find_group_life(tx: Transaction, group: Group) -> GroupLife:
    acted = [at for at in (tx.groups.last_active_at(group.id), *_list_attended(tx, group)) if at is not None]
    life = find_mandate_life(tx, group)
    return replace(life, acted_at=max(acted, default=None), led_until=_find_end_of_lead(tx, group))


def _list_attended(tx: Transaction, group: Group) -> list[datetime]:
    """The ends of recent meetings that an organisation of the group attended."""
    belonging = {m.organisation_id for m in tx.memberships.of_group(group.id)}
    meetings = tx.meetings.list_ended(tx.now - 2 * IDLE_FOR)
    return [m.ends_at for m in meetings if belonging & list_present(tx.attendance.of_meeting(m.id))]


def _find_end_of_lead(tx: Transaction, group: Group) -> datetime | None:
    if list_lead_ids(tx, group.id):
        return None
    ended = (m.until for m in tx.memberships.list_ended(group.id, group.founded_at) if m.role in LEADING)
    return max((at for at in ended if at is not None), default=group.founded_at)


LOOKED_BACK = 2
"""How many times the period of the rule counts and charts look back."""


@dataclass(frozen=True, slots=True)
class Period:
    """The period between the ends of two meetings."""

    ends_at: datetime
    meeting: Meeting | None = None
    """None if no meeting is planned"""


def find_group_engagements(tx: Transaction, group_id: int) -> dict[int, rules.Engagement]:
    organisations = tx.organisations.by_id()
    representatives = (m for m in tx.memberships.of_group(group_id) if m.role is Role.REPRESENTATIVE)
    since = tx.now - LOOKED_BACK * tx.community.standing.within
    acts = (*tx.standings.list_acts(group_id, since), *_list_attendances(tx, since, tx.attendance.of_meeting))
    done = _group_by(acts, lambda act: act.unit)
    steps = _group_by(tx.standings.steps(group_id), lambda step: step.organisation_id)
    absences = tx.absences.of_group(group_id)
    return {
        organisation_id: _build_engagement(
            members, _list_units(members, organisations), done, steps[organisation_id], absences
        )
        for organisation_id, members in _group_by(representatives, lambda m: m.organisation_id).items()
    }


def find_engagement(tx: Transaction, group_id: int, organisation_id: int) -> rules.Engagement | None:
    """The same for one organisation, without reading the others. None if it is not represented."""
    members = tx.memberships.list_representatives(group_id, organisation_id)
    if not members:
        return None
    ancestors: dict[int, Organisation] = {}
    above: int | None = organisation_id
    while above is not None and above not in ancestors:
        ancestors[above] = tx.organisations.get(above)
        above = ancestors[above].parent_id
    units = _list_units(members, ancestors)
    since = tx.now - LOOKED_BACK * tx.community.standing.within
    attended = _list_attendances(
        tx, since, lambda meeting_id: tx.attendance.of_organisation(meeting_id, organisation_id)
    )
    done = _group_by((*tx.standings.list_acts(group_id, since, units), *attended), lambda act: act.unit)
    steps = tx.standings.steps(group_id, organisation_id)
    return _build_engagement(members, units, done, steps, tx.absences.of_group(group_id))


def find_own_engagements(tx: Transaction, organisation: Organisation) -> dict[Group, rules.Engagement]:
    groups = filter(rules.has_standing, tx.groups.all())
    engagements = ((group, find_engagement(tx, group.id, organisation.id)) for group in groups)
    return {group: engagement for group, engagement in engagements if engagement}


def _group_by(values: Iterable[T], key: Callable[[T], K]) -> defaultdict[K, list[T]]:
    grouped = defaultdict(list)
    for value in values:
        grouped[key(value)].append(value)
    return grouped


def _list_attendances(
    tx: Transaction, since: datetime, read_marks: Callable[[int], Iterable[Mark]]
) -> Iterator[rules.Act]:
    """The organisations at each meeting that has begun. An attendance is dated by the meeting's start."""
    coming = tx.meetings.next()
    under_way = (coming,) if coming and coming.starts_at <= tx.now else ()
    for meeting in (*tx.meetings.list_ended(since), *under_way):
        for organisation in list_present(read_marks(meeting.id)):
            yield rules.Act(organisation_unit(organisation), rules.Deed.ATTENDANCE, meeting.starts_at)


def _list_units(members: Sequence[Membership], organisations: Mapping[int, Organisation]) -> set[str]:
    """The units whose ballots count for an organisation: itself, its voting unit and its representatives."""
    own = members[0].organisation_id
    top = unit_of(own, organisations).id
    return {*map(organisation_unit, (own, top)), *(represent_self(m.member_id).unit for m in members)}


def _build_engagement(
    members: Sequence[Membership],
    units: Iterable[str],
    done: Mapping[str, Sequence[rules.Act]],
    steps: Iterable[rules.StandingStep],
    absences: Sequence[rules.Absence],
) -> rules.Engagement:
    own = members[0].organisation_id
    unit = organisation_unit(own)
    acts = (a for u in units for a in done.get(u, ()) if a.deed is rules.Deed.BALLOT or u == unit)
    return rules.Engagement(
        own,
        min(m.since for m in members),
        tuple(sorted(acts, key=lambda act: act.at)),
        tuple(steps),
        rules.common_absences(absences, {m.member_id for m in members}) if absences else (),
    )


def find_standing(tx: Transaction, engagement: rules.Engagement) -> rules.Standing:
    return rules.current_standing(engagement, tx.community.standing, tx.meetings.next(), tx.now)


def list_inactive(tx: Transaction, group_id: int) -> dict[int, rules.Engagement]:
    """The organisations that are inactive in a group, and therefore not on its roll."""
    if not any(step.standing is rules.Standing.INACTIVE for step in tx.standings.steps(group_id)):
        return {}
    known = find_group_engagements(tx, group_id)
    return {
        organisation_id: e
        for organisation_id, e in known.items()
        if find_standing(tx, e) is rules.Standing.INACTIVE
    }


def list_left_off(tx: Transaction, vote: Vote) -> dict[int, rules.Engagement]:
    """The organisations missing on the roll of a group's vote because they are inactive."""
    return list_inactive(tx, vote.group_id) if vote.rule.body in (Body.GROUP, Body.PERSONS) else {}


def list_periods(tx: Transaction) -> tuple[Period, ...]:
    """The periods up to each recent meeting and up to the next one, or up to now if none is planned."""
    coming = tx.meetings.next()
    ended = tx.meetings.list_ended(tx.now - LOOKED_BACK * tx.community.standing.within)
    last = Period(coming.ends_at, coming) if coming else Period(tx.now)
    return (*(Period(meeting.ends_at, meeting) for meeting in ended), last)


def list_disclosed_votes(tx: Transaction, known: Iterable[rules.Engagement]) -> frozenset[int]:
    """The votes among these acts whose results show who voted."""
    numbers = {act.vote_id for engagement in known for act in engagement.acts if act.vote_id is not None}
    votes = (tx.votes.get(number) for number in numbers)
    return frozenset(
        v.id for v in votes if v and v.rule.secrecy is Secrecy.OPEN and v.state in COUNTED_STATES
    )


def describe_last_act(engagement: rules.Engagement, speech: Speech) -> Spans:
    if not engagement.acts:
        return speech.say("It has no update, vote or meeting so far.")
    last = engagement.acts[-1]
    return speech.say("Its latest activity: {deed}, {at}.", deed=speech.name("deed", last.deed), at=last.at)


def explain_standing(tx: Transaction, engagement: rules.Engagement, speech: Speech) -> tuple[Text, ...]:
    """Explains a standing: who set it, until when it lasts, or what the organisation did last."""
    if override := rules.current_override(engagement, tx.now):
        return (
            speech.text(
                "{person} has decided this until {at}: {reason}",
                person=Strong(tx.people.member(expect(override.member_id)).name),
                at=override.until or tx.now,
                reason=override.reason,
            ),
        )
    if find_standing(tx, engagement) is rules.Standing.ACTIVE:
        at = rules.lapses_at(engagement, tx.community.standing)
        return (speech.text("Its latest activity counts until {at}.", Style.MUTED, at=at),)
    return (speech.paragraph(*describe_last_act(engagement, speech)),)
