"""Who is on the roll of a vote: registered organisations, organisations in a group, or persons."""

from __future__ import annotations

from collections.abc import Container, Iterable, Iterator, Mapping
from datetime import datetime, timedelta

from bot.domain.groups.groups import WITHOUT_VOTE, Role
from bot.domain.groups.memberships import Membership
from bot.domain.meetings.attendance import list_coming
from bot.domain.meetings.meetings import Registration
from bot.domain.people.delegations import organisation_unit, represent_self
from bot.domain.people.organisations import Organisation, find_ancestors
from bot.domain.votes.votes import Unit


def find_top_organisation(organisation_id: int, organisations: Mapping[int, Organisation]) -> Organisation:
    """The voting unit of an organisation: its topmost parent."""
    return find_ancestors(organisation_id, organisations)[-1]


def as_unit(organisation: Organisation) -> Unit:
    return Unit(organisation_unit(organisation.id), organisation.name)


def build_plenary_roll(
    registrations: Iterable[Registration], organisations: Mapping[int, Organisation]
) -> tuple[Unit, ...]:
    """The organisations that are registered for the meeting and whose class may vote."""
    return build_members_roll(list_coming(registrations), organisations)


def build_members_roll(ids: Iterable[int], organisations: Mapping[int, Organisation]) -> tuple[Unit, ...]:
    """The units of those among these organisations that have a vote in the plenary."""
    among = (organisations[number] for number in ids)
    tops = {find_top_organisation(o.id, organisations).id for o in among if o.votes and not o.unlisted}
    return _sort_units(organisations[top] for top in tops)


def build_group_roll(
    memberships: Iterable[Membership],
    organisations: Mapping[int, Organisation],
    now: datetime,
    joined_for: timedelta,
    inactive: Container[int] = (),
) -> tuple[Unit, ...]:
    """Units represented in the group for `joined_for`, except `inactive` ones. Founders need not wait."""
    representatives = _list_representatives(memberships, now, joined_for, inactive)
    tops = {find_top_organisation(m.organisation_id, organisations).id for m in representatives}
    return _sort_units(organisations[top] for top in tops)


def build_persons_roll(
    memberships: Iterable[Membership],
    names: Mapping[int, str],
    now: datetime,
    joined_for: timedelta,
    inactive: Container[int] = (),
) -> tuple[Unit, ...]:
    """The representatives themselves, under the same conditions."""
    member_ids = {m.member_id for m in _list_representatives(memberships, now, joined_for, inactive)}
    units = (Unit(represent_self(member).unit, names[member]) for member in member_ids)
    return tuple(sorted(units, key=lambda unit: (unit.name.casefold(), int(unit.id[1:]))))


def _list_representatives(
    memberships: Iterable[Membership], now: datetime, joined_for: timedelta, inactive: Container[int]
) -> Iterator[Membership]:
    known = tuple(memberships)
    barred = {membership.member_id for membership in known if membership.role in WITHOUT_VOTE}
    for membership in known:
        long_enough = membership.founder or membership.since <= now - joined_for
        if (
            membership.role is Role.REPRESENTATIVE
            and membership.member_id not in barred
            and long_enough
            and membership.organisation_id not in inactive
        ):
            yield membership


def _sort_units(organisations: Iterable[Organisation]) -> tuple[Unit, ...]:
    return tuple(as_unit(o) for o in sorted(organisations, key=lambda o: (o.name.casefold(), o.id)))
