"""Plans the regular requests for news."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import datetime, timedelta
from functools import cache, partial

from bot.domain.groups.groups import ACTIVE_STATES
from bot.domain.groups.news_schedules import RECENT_POST_WINDOW, NewsSchedule
from bot.domain.instants import to_local
from bot.domain.keys import join_key
from bot.domain.prompts.prompts import Prompt
from bot.groups.cards.news_schedules import ScheduledNewsRequest
from bot.groups.news_requests import REQUEST_KIND
from bot.notifications.audience import choose_audience, list_recipients
from bot.ports import Transaction

LATEST = timedelta(hours=12)
"""A request that could not be planned within this time is left out, so downtime leaves no backlog."""
OPEN_FOR = timedelta(days=4)
"""It can wait over a weekend for its reader's hours, but it ends before the next one comes."""


def list_scheduled_requests(tx: Transaction, *, late_by: timedelta = LATEST) -> Iterator[Prompt]:
    """Each member's next request, or one that is at most so late. Its card skips people with fresh posts."""
    for schedule in tx.news_schedules.list_all():
        if tx.groups.get(schedule.group_id).state in ACTIVE_STATES:
            yield from _list_requests(tx, schedule, tx.now - late_by)


def _list_requests(tx: Transaction, schedule: NewsSchedule, after: datetime) -> Iterator[Prompt]:
    group_id = schedule.group_id
    joined_at = {held.member_id: held.since for held in tx.memberships.of_group(group_id)}
    people = list_recipients(tx, joined_at.keys() - tx.news_schedules.list_muted_member_ids(group_id))
    just_asked = tx.messages.map_times_since(
        (ScheduledNewsRequest.name, REQUEST_KIND), group_id, tx.now - RECENT_POST_WINDOW
    )
    find_time = cache(partial(schedule.find_next, after))
    for recipient, way in choose_audience(tx, ScheduledNewsRequest, people):
        member = recipient.member
        at = find_time(member.zone)
        rests_until = (sent_at + RECENT_POST_WINDOW for sent_at in just_asked.get(member.id, ()))
        earliest = max(joined_at[member.id], member.snoozed_until or at, *rests_until)
        if way.is_reachable and at >= earliest:
            key = join_key(ScheduledNewsRequest.name, group_id, f"{to_local(at, member.zone):%F}", member.id)
            yield ScheduledNewsRequest(group_id).to_prompt(key, member.id, at, at + OPEN_FOR)
