"""What is new: in a group during one week, and for a member since their last visit."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from dataclasses import dataclass
from datetime import datetime, time, timedelta

from bot.domain.groups.groups import Group
from bot.domain.groups.outputs import Output
from bot.domain.groups.updates import Update
from bot.domain.instants import add_in_local_time, from_local, to_local
from bot.domain.meetings.actions import ActionPoint, sort_own_first
from bot.domain.meetings.decisions import Entry
from bot.domain.meetings.meetings import MeetingMove
from bot.domain.people.people import Member
from bot.domain.prompts.daytime import FRIDAY
from bot.domain.votes.votes import COUNTED_STATES, Vote, VoteState
from bot.ports import Transaction

WEEKLY = "news"
"""The kind of message with a group's week."""


@dataclass(frozen=True, slots=True)
class Week:
    group: Group
    updates: Sequence[Update]
    """newest first"""
    outputs: Sequence[Output]
    closed: Sequence[Vote]


def find_week_start(tx: Transaction, at: datetime) -> datetime:
    """When the week of an instant has begun. A week ends when Friday begins."""
    day = to_local(at, tx.community.zone).date()
    friday = day - timedelta(days=(day.weekday() - FRIDAY) % 7)
    return from_local(datetime.combine(friday, time()), tx.community.zone)


def add_weeks(tx: Transaction, at: datetime, weeks: int) -> datetime:
    return add_in_local_time(at, timedelta(weeks=weeks), tx.community.zone)


def _find_week(tx: Transaction, deadline: datetime) -> tuple[datetime, datetime]:
    """The start and the end of the week whose news can be sent until `deadline`."""
    return add_weeks(tx, deadline, -2), add_weeks(tx, deadline, -1)


def collect_week(tx: Transaction, group_id: int, deadline: datetime) -> Week:
    since, until = _find_week(tx, deadline)
    over = tx.votes.list_in_state(states=COUNTED_STATES, latest=True)
    outputs = tx.outputs.list_latest(group_id)
    return Week(
        tx.groups.get(group_id),
        list_updates_of_week(tx, [group_id], deadline),
        [output for output in outputs if any(since <= version.at < until for version in output.versions)],
        [vote for vote in over if vote.group_id == group_id and since <= vote.ended_at < until],
    )


def list_updates_of_week(tx: Transaction, group_ids: Collection[int], deadline: datetime) -> list[Update]:
    since, until = _find_week(tx, deadline)
    posted = _list_updates(tx, group_ids, since - datetime.resolution)
    return [update for update in posted if update.posted_at < until]


def _list_updates(tx: Transaction, group_ids: Collection[int], after: datetime) -> list[Update]:
    """Newest first, without a member's “nothing to report”."""
    posted = reversed(tx.updates.list_since(after, group_ids))
    return [update for update in posted if update.text or update.is_report]


FIRST_LOOK = timedelta(weeks=4)
"""How far back somebody sees who has never looked before."""


def find_last_visit(tx: Transaction, member: Member) -> datetime:
    """The time of a member's last visit. What happened since is new to them."""
    return tx.last_visits.get(member.id) or tx.now - FIRST_LOOK


@dataclass(frozen=True, slots=True)
class News:
    """What has happened since an instant in a member's groups and at the global meeting."""

    moves: Sequence[MeetingMove]
    opened: Sequence[Vote]
    closed: Sequence[Vote]
    decisions: Sequence[Entry]
    actions: Sequence[ActionPoint]
    """given or done; the member's own come first"""
    updates: Sequence[Update]
    """newest first"""


def collect_news(tx: Transaction, member: Member, at: datetime) -> News:
    groups = {tx.groups.plenary.id, *tx.memberships.list_group_ids(member.id)}
    under_way = tx.votes.list_in_state(states=(VoteState.OPEN,))
    over = tx.votes.list_in_state(states=COUNTED_STATES, latest=True)
    return News(
        moves=tx.meetings.list_moves_since(at),
        opened=[v for v in under_way if v.group_id in groups and v.opened_at and v.opened_at > at],
        closed=[v for v in over if v.group_id in groups and v.closed_at and v.closed_at > at],
        decisions=tx.decisions.list_changed_since(at),
        actions=sort_own_first(tx.actions.list_changed_since(at), member.id),
        updates=_list_updates(tx, groups, at),
    )
