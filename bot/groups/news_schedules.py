"""Plans the recurring update requests that leads have scheduled for their groups.

An update request asks a member “Any news?”, and a `NewsSchedule` says when a group sends them. The planner
calls `list_scheduled_requests`, and queues the prompts that are due soon. Each member is asked at the
scheduled time in their own time zone.
"""

from collections.abc import Iterator
from datetime import datetime, timedelta
from functools import cache
from itertools import islice

from bot.domain.groups.groups import ACTIVE_STATES
from bot.domain.groups.news_schedules import RECENT_POST_WINDOW, NewsSchedule
from bot.domain.instants import to_local
from bot.domain.keys import join_key
from bot.domain.prompts.prompts import BEGINNING_OF_TIME, Prompt
from bot.groups.cards.news_schedules import ScheduledUpdateRequest
from bot.groups.news_requests import UPDATE_REQUEST_KIND
from bot.notifications.audience import choose_audience, list_recipients
from bot.ports import Transaction

MAX_PLANNING_DELAY = timedelta(hours=12)
"""A request that could not be planned within this time is skipped, so downtime leaves no backlog."""


def list_scheduled_requests(tx: Transaction, *, late_by: timedelta = MAX_PLANNING_DELAY) -> Iterator[Prompt]:
    """Yields each member's next two requests in each active group, in order.

    The first may be overdue by up to `late_by`. The second then says when to plan again. Members who have
    posted recently are skipped later, when the message is rendered.
    """
    for schedule in tx.news_schedules.list_all():
        if tx.groups.get(schedule.group_id).state in ACTIVE_STATES:
            yield from _list_requests(tx, schedule, tx.now - late_by)


def _list_requests(tx: Transaction, schedule: NewsSchedule, after: datetime) -> Iterator[Prompt]:
    """Yields the two requests after `after` for each member who can be reached and has not muted them."""
    group_id = schedule.group_id
    joined_at = {membership.member_id: membership.since for membership in tx.memberships.of_group(group_id)}
    people = list_recipients(tx, joined_at.keys() - tx.news_schedules.list_muted_member_ids(group_id))
    # By member id, when they recently got a request: a scheduled one, or one that a lead sent by hand.
    recent_request_times = tx.messages.map_times_since(
        (ScheduledUpdateRequest.name, UPDATE_REQUEST_KIND), group_id, tx.now - RECENT_POST_WINDOW
    )
    start = max(after, schedule.set_at)

    @cache  # many members share a time zone
    def list_due_times(zone: str) -> list[datetime]:
        return [*islice(schedule.timetable.iterate_times(start, zone), 2)]

    for recipient, reachability in choose_audience(tx, ScheduledUpdateRequest, people):
        member = recipient.member
        if not reachability.is_reachable:
            continue
        last_asked_at = max(recent_request_times.get(member.id, ()), default=BEGINNING_OF_TIME)
        for due_at in list_due_times(member.zone):
            # Skip a request that is due before the member joined, while they have snoozed reminders, or soon
            # after another request.
            is_early = due_at < max(joined_at[member.id], member.snoozed_until or due_at)
            if is_early or last_asked_at > schedule.find_recent_start(due_at, member.zone):
                continue
            if send_at := schedule.find_send_time(due_at, member, tx.now):
                local_day = f"{to_local(due_at, member.zone):%F}"  # such as "2027-05-14"
                key = join_key(ScheduledUpdateRequest.name, group_id, local_day, member.id)
                deadline = schedule.find_deadline(due_at, member.zone)
                yield ScheduledUpdateRequest(group_id).to_prompt(key, member.id, send_at, deadline)
