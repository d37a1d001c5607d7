"""What has happened in a group during one week."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime

from bot.domain.groups.groups import Group, Membership
from bot.domain.groups.publications import Update
from bot.domain.votes.votes import COUNTED_STATES, Vote
from bot.ports import Transaction


@dataclass(frozen=True, slots=True)
class Week:
    group: Group
    updates: Sequence[Update]
    """with a text, newest first"""
    closed: Sequence[Vote]
    joined: Sequence[Membership]
    """one for each person who is new"""
    earlier: frozenset[int]
    """the organisations that were in the group before"""


def collect_week(tx: Transaction, group_id: int, since: datetime, until: datetime) -> Week:
    members = tx.memberships.of_group(group_id)
    before = [held for held in (*members, *tx.memberships.list_ended(group_id, since)) if held.since < since]
    known = {held.member_id for held in before}
    over = tx.votes.list_in_state(states=COUNTED_STATES, latest=True)
    posted = tx.updates.since(since - datetime.resolution, [group_id])
    return Week(
        tx.groups.get(group_id),
        [update for update in reversed(posted) if update.text and update.posted_at < until],
        [vote for vote in over if vote.group_id == group_id and since <= vote.ended_at < until],
        [*{m.member_id: m for m in members if m.since < until and m.member_id not in known}.values()],
        frozenset(held.organisation_id for held in before),
    )
