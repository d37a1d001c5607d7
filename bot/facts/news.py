"""What is new: in a group during one week, and for a member since their last visit."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta

from bot.domain.groups.groups import Group
from bot.domain.groups.memberships import Membership
from bot.domain.groups.updates import Update
from bot.domain.meetings.actions import ActionPoint, sort_own_first
from bot.domain.meetings.decisions import Entry
from bot.domain.meetings.meetings import Move
from bot.domain.people.people import Member
from bot.domain.votes.votes import COUNTED_STATES, Vote, VoteState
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


FIRST_LOOK = timedelta(weeks=4)
"""How far back somebody sees who has never looked before."""


def find_last_visit(tx: Transaction, member: Member) -> datetime:
    """The time of a member's last visit. What happened since is new to them."""
    return tx.last_visits.last_at(member.id) or tx.now - FIRST_LOOK


@dataclass(frozen=True, slots=True)
class News:
    """What has happened since an instant in a member's groups and at the global meeting."""

    moves: Sequence[Move]
    opened: Sequence[Vote]
    closed: Sequence[Vote]
    decisions: Sequence[Entry]
    actions: Sequence[ActionPoint]
    """given or done; the member's own come first"""
    updates: Sequence[Update]


def collect_news(tx: Transaction, member: Member, at: datetime) -> News:
    groups = {tx.groups.plenary.id, *tx.memberships.list_group_ids(member.id)}
    under_way = tx.votes.list_in_state(states=(VoteState.OPEN,))
    over = tx.votes.list_in_state(states=COUNTED_STATES, latest=True)
    return News(
        moves=tx.meetings.moves_since(at),
        opened=[v for v in under_way if v.group_id in groups and v.opened_at and v.opened_at > at],
        closed=[v for v in over if v.group_id in groups and v.closed_at and v.closed_at > at],
        decisions=tx.decisions.since(at),
        actions=sort_own_first(tx.actions.changed_since(at), member.id),
        updates=tx.updates.since(at, groups),
    )
