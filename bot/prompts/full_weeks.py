"""Keeps news until Monday for people who have had enough messages this week."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime, timedelta

from bot.domain.instants import from_local, to_local
from bot.domain.people.people import Member
from bot.domain.prompts.daytime import FRIDAY, MIDNIGHT, find_next_within_hours
from bot.domain.prompts.prompts import Prompt
from bot.meetings.calendar_invitations import CalendarInvitation
from bot.notifications.notification import MessageEdit
from bot.notifications.options import Timing
from bot.ports import Transaction
from bot.prompts.kinds import KINDS, LOOKED_AT, WITH_SECRET

ENOUGH = 3
"""How many private messages fill a week."""
_COUNTED = tuple(name for name in KINDS if name != MessageEdit.name and name not in WITH_SECRET)


def find_time_after_full_week(tx: Transaction, prompts: Sequence[Prompt], member: Member) -> datetime | None:
    """Monday morning, if the reader's week is full and nearly over, and all of a message can wait."""
    today = to_local(tx.now, member.zone).date()
    can_wait = all(KINDS[prompt.kind].timing is Timing.UNLESS_WEEK_IS_FULL for prompt in prompts)
    if today.weekday() < FRIDAY or not can_wait:
        return None
    monday = datetime.combine(today - timedelta(days=today.weekday()), MIDNIGHT)
    at = find_next_within_hours(
        from_local(monday + timedelta(weeks=1), member.zone), member.zone, member.hours
    )
    if any(prompt.deadline <= at for prompt in prompts):
        return None
    return at if _count_messages(tx, member, from_local(monday, member.zone)) >= ENOUGH else None


def _count_messages(tx: Transaction, member: Member, since: datetime) -> int:
    """Prompts that were sent together count once. An invitation counts as soon as it is due."""
    sent = [one for one in tx.messages.list_sent_to(member.id, LOOKED_AT, _COUNTED) if one[1] >= since]
    waiting = (one.prompt for one in tx.deliveries.list_pending_for(member.id) if one.prompt.due_at <= tx.now)
    invitations = [
        p for p in (*waiting, *(prompt for prompt, _ in sent)) if p.kind == CalendarInvitation.name
    ]
    return len(invitations) + len({at for prompt, at in sent if prompt.kind != CalendarInvitation.name})
