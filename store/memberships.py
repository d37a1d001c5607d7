"""Stores memberships: who belongs to which group, and in which role.

A membership lasts from `since` to `until`, and is current while `until` is NULL. Ended ones stay in the
table. A member with two roles in a group has two memberships.
"""

from collections.abc import Collection, Mapping, Sequence
from datetime import datetime
from functools import partial
from typing import Any

from sqlalchemy import Select, bindparam, exists, func, select, update

from bot.domain.groups.groups import NON_VOTING_ROLES, Role
from bot.domain.groups.memberships import Membership
from store.schema.groups import memberships
from store.schema.people import members
from store.seats import select_seats_of_member
from store.statements.queries import is_in_parameter, read_row
from store.statements.subject import Subject, cached_read

_OFFICER_ROLES = tuple(role.value for role in Role if role is not Role.REPRESENTATIVE)
_ROLES_WITHOUT_VOTE = tuple(sorted(role.value for role in NON_VOTING_ROLES))


class Memberships(Subject):
    def of_group(self, group_id: int) -> Sequence[Membership]:
        """Returns a group's current memberships, oldest first."""
        return [_read_membership(row) for row in self._sql.rows(_select_of_group, group_id=group_id)]

    @cached_read
    def list_ids_joined_before(self, group_id: int, at: datetime) -> frozenset[int]:
        """Returns the ids of a group's current members who joined before `at`."""
        return frozenset(
            row.member_id for row in self._sql.rows(_select_of_group, group_id=group_id) if row.since < at
        )

    def list_officers(self, group_id: int) -> Sequence[Membership]:
        """Returns a group's current memberships in every role except representative.

        There can be thousands of representatives, so this is cheaper than `of_group`.
        """
        return [
            _read_membership(row)
            for row in self._sql.rows(_select_officers, group_id=group_id, roles=_OFFICER_ROLES)
        ]

    @cached_read
    def is_role_held(self, role: Role) -> bool:
        """Whether anybody has this role in any group."""
        return self._has(select(memberships.c.id).filter_by(role=role.value, until=None))

    def list_ids_without_vote(self, group_id: int, since: datetime | None = None) -> frozenset[int]:
        """Returns the member ids of a group's observers and guests.

        With `since`, it also includes former observers and guests who left at that time or later, unless they
        have a role in the group again.
        """
        rows = self._sql.rows(
            _select_ids_without_vote, group_id=group_id, roles=_ROLES_WITHOUT_VOTE, since=since
        )
        return frozenset(row.member_id for row in rows)

    def list_representatives(self, group_id: int, organisation_id: int) -> Sequence[Membership]:
        """Returns one organisation's current representatives in a group, oldest first."""
        rows = self._sql.rows(_select_of_organisation, organisation_id=organisation_id)
        return [_read_membership(r) for r in rows if (r.group_id, r.role) == (group_id, Role.REPRESENTATIVE)]

    def count_organisations(self, group_id: int) -> int:
        """Counts the organisations that currently have a representative in a group."""
        count = select(func.count(memberships.c.organisation_id.distinct()))
        query = count.filter_by(group_id=group_id, role=Role.REPRESENTATIVE, until=None)
        return self._sql.execute(query).scalar() or 0

    def count_people(self, group_ids: Collection[int]) -> Mapping[int, int]:
        """Returns the number of current members by group id. Empty groups are left out."""
        count = select(memberships.c.group_id, func.count(memberships.c.member_id.distinct()).label("people"))
        query = count.where(memberships.c.group_id.in_(group_ids), memberships.c.until.is_(None))
        return {row.group_id: row.people for row in self._sql.execute(query.group_by(memberships.c.group_id))}

    def list_ended(self, group_id: int, since: datetime) -> Sequence[Membership]:
        """Returns a group's memberships that ended at `since` or later, in the order of their end."""
        return list(
            map(_read_membership, self._sql.rows_since(_select_ended, "until", since, group_id=group_id))
        )

    def find_last_change(self, group_id: int, roles: Collection[Role]) -> datetime | None:
        """Returns when somebody last took or left one of these roles, or None if nobody has."""
        last: datetime | None = self._sql.row(_select_last_change, group_id=group_id, roles=tuple(roles)).at
        return last

    def of_member(self, member_id: int) -> Sequence[Membership]:
        """Returns a member's current memberships, oldest first."""
        return [_read_membership(row) for row in self._sql.rows(_select_of_member, member_id=member_id)]

    def list_group_ids(self, member_id: int) -> set[int]:
        """Returns the ids of the groups in which a member has any role or, in a private one, a seat."""
        group_ids = {membership.group_id for membership in self.of_member(member_id)}
        if private_ids := self._sql.list_private_groups():
            own_seats = self._sql.rows(select_seats_of_member, member_id=member_id)
            group_ids |= {seat.group_id for seat in own_seats if seat.group_id in private_ids}
        return group_ids

    def list_during(
        self, group_id: int, organisation_ids: Collection[int], since: datetime | None
    ) -> Sequence[Membership]:
        """Returns these organisations' memberships in a group that have not ended before `since`.

        Without `since`, it returns the current ones. The oldest comes first. People who have left their
        organisation are left out.
        """
        rows = self._sql.rows(
            _select_during, group_id=group_id, organisations=tuple(organisation_ids), since=since
        )
        return list(map(_read_membership, rows))

    def join(
        self, group_id: int, member_id: int, organisation_id: int, role: Role, *, founder: bool = False
    ) -> Membership:
        """Adds a membership from now on. If the member already has this role, returns that membership.

        A `founder` may vote at once, without the waiting period for newcomers.
        """
        for membership in self.of_member(member_id):
            if (membership.group_id, membership.role) == (group_id, role):
                return membership
        row = self._sql.insert_returning(
            memberships,
            group_id=group_id,
            member_id=member_id,
            organisation_id=organisation_id,
            role=role,
            founder=founder,
            since=self._sql.now,
        )
        return _read_membership(row)

    def change_organisation(self, member_id: int, organisation_id: int) -> None:
        """Moves a member's current memberships to another organisation, with the same groups and roles."""
        current = update(memberships).filter_by(member_id=member_id, until=None)
        self._sql.execute(current.values(organisation_id=organisation_id))

    def leave(self, group_id: int, member_id: int, roles: Collection[Role] = tuple(Role)) -> None:
        """Ends a member's memberships in a group, by default in all roles."""
        current = update(memberships).filter_by(group_id=group_id, member_id=member_id, until=None)
        self._sql.execute(current.where(memberships.c.role.in_(sorted(roles))).values(until=self._sql.now))


_read_membership = partial(read_row, Membership)


def _select_of_group() -> Select[Any]:
    return _select_current().where(memberships.c.group_id == bindparam("group_id"))


def _select_officers() -> Select[Any]:
    return _select_of_group().where(is_in_parameter(memberships.c.role, "roles"))


def _select_ids_without_vote() -> Select[Any]:
    membership = memberships.c
    other = memberships.alias().c
    in_same_group = exists().where(
        other.member_id == membership.member_id, other.group_id == membership.group_id
    )
    # The membership ended at `since` or later, and the member has no current role in the group.
    has_left = (membership.until >= bindparam("since")) & ~in_same_group.where(other.until.is_(None))
    query = select(membership.member_id).where(
        membership.group_id == bindparam("group_id"), is_in_parameter(membership.role, "roles")
    )
    return query.where(membership.until.is_(None) | has_left)


def _select_ended() -> Select[Any]:
    membership = memberships.c
    ended = select(memberships).where(
        membership.group_id == bindparam("group_id"), membership.until >= bindparam("since")
    )
    return ended.order_by(membership.until, membership.id)


def _select_during() -> Select[Any]:
    membership = memberships.c
    query = select(memberships).join(members, members.c.id == membership.member_id)
    return query.where(
        membership.group_id == bindparam("group_id"),
        is_in_parameter(membership.organisation_id, "organisations"),
        membership.until.is_(None) | (membership.until >= bindparam("since")),
        members.c.organisation_id == membership.organisation_id,
    ).order_by(membership.since, membership.id)


def _select_last_change() -> Select[Any]:
    membership = memberships.c
    last = select(func.max(func.coalesce(membership.until, membership.since)).label("at"))
    return last.where(membership.group_id == bindparam("group_id"), is_in_parameter(membership.role, "roles"))


def _select_of_organisation() -> Select[Any]:
    return _select_current().where(memberships.c.organisation_id == bindparam("organisation_id"))


def _select_of_member() -> Select[Any]:
    return _select_current().where(memberships.c.member_id == bindparam("member_id"))


def _select_current() -> Select[Any]:
    query = select(memberships).where(memberships.c.until.is_(None))
    return query.order_by(memberships.c.since, memberships.c.id)
