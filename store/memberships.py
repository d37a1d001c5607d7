"""Memberships: who belongs to which group, and in which role."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from datetime import datetime
from functools import partial
from typing import Any

from sqlalchemy import Select, bindparam, exists, func, select, update

from bot.domain.groups.groups import NON_VOTING_ROLES, Role
from bot.domain.groups.memberships import Membership
from store.schema.groups import memberships
from store.statements.queries import among, read_row
from store.statements.subject import Subject, remembered

_OFFICES = tuple(role.value for role in Role if role is not Role.REPRESENTATIVE)
_WITHOUT_VOTE = tuple(sorted(role.value for role in NON_VOTING_ROLES))


class Memberships(Subject):
    def of_group(self, group_id: int) -> Sequence[Membership]:
        """Memberships in force now, oldest first."""
        return [_read_membership(row) for row in self._sql.rows(_members_of, group_id=group_id)]

    @remembered
    def list_joined_before(self, group_id: int, at: datetime) -> frozenset[int]:
        """The ids of a group's current people who have been in it since before an instant."""
        return frozenset(
            row.member_id for row in self._sql.rows(_members_of, group_id=group_id) if row.since < at
        )

    def list_officers(self, group_id: int) -> Sequence[Membership]:
        """The same without representatives, of whom there can be thousands."""
        return [
            _read_membership(row) for row in self._sql.rows(_officers_of, group_id=group_id, roles=_OFFICES)
        ]

    @remembered
    def is_held(self, role: Role) -> bool:
        """Whether anybody has this role in any group."""
        return self._has(select(memberships.c.id).filter_by(role=role.value, until=None))

    def list_ids_without_vote(self, group_id: int, since: datetime | None = None) -> frozenset[int]:
        """The ids of a group's observers and guests, also of those who have left it `since` an instant."""
        rows = self._sql.rows(_without_vote, group_id=group_id, roles=_WITHOUT_VOTE, since=since)
        return frozenset(row.member_id for row in rows)

    def list_representatives(self, group_id: int, organisation_id: int) -> Sequence[Membership]:
        """The current representatives of one organisation, oldest first."""
        rows = self._sql.rows(_memberships_of, organisation_id=organisation_id)
        return [_read_membership(r) for r in rows if (r.group_id, r.role) == (group_id, Role.REPRESENTATIVE)]

    def count_represented(self, group_id: int) -> int:
        """How many organisations have a representative now."""
        count = select(func.count(memberships.c.organisation_id.distinct()))
        held = count.filter_by(group_id=group_id, role=Role.REPRESENTATIVE, until=None)
        return self._sql.execute(held).scalar() or 0

    def count_people(self, group_ids: Collection[int]) -> Mapping[int, int]:
        """How many people each of these groups has now."""
        count = select(memberships.c.group_id, func.count(memberships.c.member_id.distinct()).label("people"))
        held = count.where(memberships.c.group_id.in_(group_ids), memberships.c.until.is_(None))
        return {row.group_id: row.people for row in self._sql.execute(held.group_by(memberships.c.group_id))}

    def list_ended(self, group_id: int, since: datetime) -> Sequence[Membership]:
        """Memberships that ended at `since` or later, in the order of their end."""
        return list(map(_read_membership, self._sql.rows_since(_ended, "until", since, group_id=group_id)))

    def find_last_change(self, group_id: int, roles: Collection[Role]) -> datetime | None:
        """When somebody last took or left one of these roles."""
        last: datetime | None = self._sql.row(_last_change, group_id=group_id, roles=tuple(roles)).at
        return last

    def of_member(self, member_id: int) -> Sequence[Membership]:
        """A member's memberships in force now, oldest first."""
        return [_read_membership(row) for row in self._sql.rows(_groups_of, member_id=member_id)]

    def list_group_ids(self, member_id: int) -> set[int]:
        """The groups in which a member has any role now."""
        return {held.group_id for held in self.of_member(member_id)}

    def join(
        self, group_id: int, member_id: int, organisation_id: int, role: Role, *, founder: bool = False
    ) -> Membership:
        """Adds a membership from now on, or returns the current one in this role."""
        for held in self.of_member(member_id):
            if (held.group_id, held.role) == (group_id, role):
                return held
        row = self._sql.add(
            memberships,
            group_id=group_id,
            member_id=member_id,
            organisation_id=organisation_id,
            role=role,
            founder=founder,
            since=self._sql.now,
        )
        return _read_membership(row)

    def transfer(self, member_id: int, organisation_id: int) -> None:
        """Lets a member keep their groups and roles for another member of the community."""
        held = update(memberships).filter_by(member_id=member_id, until=None)
        self._sql.execute(held.values(organisation_id=organisation_id))

    def leave(self, group_id: int, member_id: int, roles: Collection[Role] = tuple(Role)) -> None:
        """Ends a member's memberships in a group, by default in all roles."""
        held = update(memberships).filter_by(group_id=group_id, member_id=member_id, until=None)
        self._sql.execute(held.where(memberships.c.role.in_(sorted(roles))).values(until=self._sql.now))


_read_membership = partial(read_row, Membership)


def _members_of() -> Select[Any]:
    return _current_memberships().where(memberships.c.group_id == bindparam("group_id"))


def _officers_of() -> Select[Any]:
    return _members_of().where(among(memberships.c.role, "roles"))


def _without_vote() -> Select[Any]:
    held, other = memberships.c, memberships.alias().c
    is_in = exists().where(other.member_id == held.member_id, other.group_id == held.group_id)
    has_left = (held.until >= bindparam("since")) & ~is_in.where(other.until.is_(None))
    named = select(held.member_id).where(held.group_id == bindparam("group_id"), among(held.role, "roles"))
    return named.where(held.until.is_(None) | has_left)


def _ended() -> Select[Any]:
    held = memberships.c
    ended = select(memberships).where(
        held.group_id == bindparam("group_id"), held.until >= bindparam("since")
    )
    return ended.order_by(held.until, held.id)


def _last_change() -> Select[Any]:
    held = memberships.c
    last = select(func.max(func.coalesce(held.until, held.since)).label("at"))
    return last.where(held.group_id == bindparam("group_id"), among(held.role, "roles"))


def _memberships_of() -> Select[Any]:
    return _current_memberships().where(memberships.c.organisation_id == bindparam("organisation_id"))


def _groups_of() -> Select[Any]:
    return _current_memberships().where(memberships.c.member_id == bindparam("member_id"))


def _current_memberships() -> Select[Any]:
    held = select(memberships).where(memberships.c.until.is_(None))
    return held.order_by(memberships.c.since, memberships.c.id)
