"""Memberships: who is in a group, and how long an organisation stays without a representative."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import datetime, timedelta

from bot.domain.community import GroupKind
from bot.domain.groups.groups import ACTIVE_STATES, LEADING, Group, Role

UNREPRESENTED = timedelta(weeks=4)
"""An organisation without a representative leaves the group after this time."""


@dataclass(frozen=True, slots=True)
class Membership:
    """The role of a member in a group. `founder` is exempt from the waiting time of the roll."""

    id: int
    group_id: int
    member_id: int
    organisation_id: int
    role: Role
    since: datetime
    founder: bool = False
    until: datetime | None = None

    @property
    def unrepresented_until(self) -> datetime | None:
        """When the organisation leaves the group if nobody else represents it."""
        return None if self.until is None else self.until + UNREPRESENTED


def find_vacant_roles(group: Group, memberships: Iterable[Membership]) -> tuple[Role, ...]:
    """Lead and focal point, if nobody has that role now. A co-lead counts as a lead."""
    if group.kind is not GroupKind.WORKING or group.state not in ACTIVE_STATES:
        return ()
    held = {m.role for m in memberships}
    needed = ((Role.LEAD, LEADING), (Role.FOCAL_POINT, {Role.FOCAL_POINT}))
    return tuple(role for role, by in needed if not held & by)


def find_represented(memberships: Iterable[Membership]) -> frozenset[int]:
    return frozenset(
        m.organisation_id for m in memberships if m.role is Role.REPRESENTATIVE and m.until is None
    )


def find_last_representatives(memberships: Iterable[Membership], now: datetime) -> tuple[Membership, ...]:
    """The last of the former representatives of each organisation that is still in the group without one."""
    known = tuple(memberships)
    present = find_represented(known)
    ended = sorted((m.until, m.id, m) for m in known if m.role is Role.REPRESENTATIVE and m.until is not None)
    last = {m.organisation_id: m for until, _, m in ended if now < until + UNREPRESENTED}
    return tuple(m for organisation, m in last.items() if organisation not in present)
