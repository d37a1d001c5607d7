"""Builds the roll of a vote: the list of the units that may vote in it (RULES §4).

Here a `Unit` is a person or an organisation. Each roll is sorted by name.
"""

from collections.abc import Container, Iterable, Iterator, Mapping
from datetime import datetime, timedelta

from bot.domain.groups.groups import NON_VOTING_ROLES, Role
from bot.domain.groups.memberships import Membership
from bot.domain.meetings.attendance import list_coming
from bot.domain.meetings.meetings import Registration
from bot.domain.people.delegations import build_personal_voter, organisation_unit
from bot.domain.people.organisations import Organisation, find_ancestors
from bot.domain.votes.votes import Unit


def find_top_organisation(organisation_id: int, organisations: Mapping[int, Organisation]) -> Organisation:
    """Returns the organisation that votes for this one: its topmost parent, or else itself."""
    return find_ancestors(organisation_id, organisations)[-1]


def as_unit(organisation: Organisation) -> Unit:
    return Unit(organisation_unit(organisation.id), organisation.name)


def build_plenary_roll(
    registrations: Iterable[Registration], organisations: Mapping[int, Organisation]
) -> tuple[Unit, ...]:
    """Returns the units of the organisations that have signed up for the meeting and may vote there."""
    return build_members_roll(list_coming(registrations), organisations)


def build_members_roll(
    organisation_ids: Iterable[int], organisations: Mapping[int, Organisation]
) -> tuple[Unit, ...]:
    """Returns the units of those among these organisations that have a vote in the plenary."""
    candidates = (organisations[organisation_id] for organisation_id in organisation_ids)
    voting_members = (o for o in candidates if o.votes and not o.unlisted)  # unlisted ones are not members
    top_ids = {find_top_organisation(o.id, organisations).id for o in voting_members}
    return _sort_units(organisations[top_id] for top_id in top_ids)


def build_group_roll(
    memberships: Iterable[Membership],
    organisations: Mapping[int, Organisation],
    now: datetime,
    waiting_period: timedelta,
    inactive_ids: Container[int] = (),
) -> tuple[Unit, ...]:
    """Returns the units that have had a representative in the group for at least `waiting_period`.

    Founders need not wait. The organisations in `inactive_ids` are left out.
    """
    representatives = _list_representatives(memberships, now, waiting_period, inactive_ids)
    top_ids = {find_top_organisation(m.organisation_id, organisations).id for m in representatives}
    return _sort_units(organisations[top_id] for top_id in top_ids)


def build_persons_roll(
    memberships: Iterable[Membership],
    names: Mapping[int, str],
    now: datetime,
    waiting_period: timedelta,
    inactive_ids: Container[int] = (),
) -> tuple[Unit, ...]:
    """Returns a unit for each representative in person, under the conditions of `build_group_roll`."""
    member_ids = {m.member_id for m in _list_representatives(memberships, now, waiting_period, inactive_ids)}
    # `names` has the members' names by id.
    units = (Unit(build_personal_voter(member).unit, names[member]) for member in member_ids)
    # A unit's id is a letter and a number, such as "m7".
    return tuple(sorted(units, key=lambda unit: (unit.name.casefold(), int(unit.id[1:]))))


def _list_representatives(
    memberships: Iterable[Membership], now: datetime, waiting_period: timedelta, inactive_ids: Container[int]
) -> Iterator[Membership]:
    """Yields the memberships of the representatives who may vote. Observers and guests may not."""
    all_memberships = tuple(memberships)
    non_voter_ids = {
        membership.member_id for membership in all_memberships if membership.role in NON_VOTING_ROLES
    }
    for membership in all_memberships:
        has_waited = membership.founder or membership.since <= now - waiting_period
        if (
            membership.role is Role.REPRESENTATIVE
            and membership.member_id not in non_voter_ids
            and has_waited
            and membership.organisation_id not in inactive_ids
        ):
            yield membership


def _sort_units(organisations: Iterable[Organisation]) -> tuple[Unit, ...]:
    return tuple(as_unit(o) for o in sorted(organisations, key=lambda o: (o.name.casefold(), o.id)))
