"""Whom a call is for. A call of the plenary is for all members, although nobody joins that group."""

from __future__ import annotations

from bot.domain.people.people import Member
from bot.ports import Transaction


def is_for_everybody(tx: Transaction, group_id: int) -> bool:
    return group_id == tx.groups.plenary.id


def list_call_group_ids(tx: Transaction, member: Member) -> set[int]:
    """The groups whose calls are for a member."""
    own = tx.memberships.list_group_ids(member.id)
    return own | {tx.groups.plenary.id} if member.is_in_community else own
