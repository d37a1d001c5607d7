"""What the reminders about groups share: whom they ask, for which groups, and by when."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import datetime, timedelta

from bot.domain.groups.groups import ACTIVE_STATES, Group, Role
from bot.domain.people.people import Member
from bot.domain.prompts.prompts import MAX_UNANSWERED_REMINDERS, REMINDER_MERGE_WINDOW, list_send_times
from bot.facts.groups import list_reporting_groups
from bot.facts.meetings import find_meeting_at, find_report_deadline
from bot.notifications.audience import Recipient
from bot.notifications.options import Audience, IfAway
from bot.notifications.reminder import PlanningContext, Reminder
from bot.ports import Transaction

SECRETARY = "secretary"


class GroupLeadReminder(Reminder):
    """Asks a group's leads, and other people if the leads do not answer."""

    audience = Audience(if_away=IfAway.SKIP)
    whom = "leads"

    group_id: int

    @classmethod
    def recipients(cls, ctx: PlanningContext) -> Iterable[Recipient]:
        """The leads first. After two unanswered prompts, each occasion adds the next role that is held."""
        roles = (Role.LEAD.value, *ctx.rule.then)
        rungs = (
            (role, held) for role in roles if (held := _list_holders(ctx.tx, ctx.deadline.subject_id, role))
        )
        first, leads = next(rungs, (SECRETARY, []))
        if first == SECRETARY:
            return
        yield from map(Recipient, leads)
        unanswered = max((ctx.history.get(member.id, ()) for member in leads), key=len)
        if len(unanswered) < MAX_UNANSWERED_REMINDERS:
            return
        sent = unanswered[MAX_UNANSWERED_REMINDERS - 1]
        times = [time.at for time in list_send_times(ctx.rule, ctx.deadline)]
        covered = max((at for at in times if at <= sent + REMINDER_MERGE_WINDOW), default=sent)
        turns = (covered, *(at for at in times if at > covered))
        for turn, (_, rung) in zip(turns, rungs, strict=False):
            yield from (Recipient(member, since=turn + timedelta(minutes=1)) for member in rung)


def _list_holders(tx: Transaction, group_id: int, role: str) -> list[Member]:
    """Who holds a role in a group, or the secretariat, without those who are away."""
    if role == SECRETARY:
        return [member for member in tx.people.list_with_role(role) if not member.find_absence_end(tx.now)]
    among = tx.memberships.of_group if role == Role.REPRESENTATIVE else tx.memberships.list_officers
    held = (tx.people.member(m.member_id) for m in among(group_id) if m.role == role)
    return [member for member in held if not member.find_absence_end(tx.now)]


def list_active_groups(tx: Transaction) -> list[Group]:
    return [group for group in list_reporting_groups(tx) if group.state in ACTIVE_STATES]


def find_report_due_time(tx: Transaction, starts_at: datetime) -> datetime:
    """When the reports are due for the meeting that begins then; that time itself if there is no meeting."""
    meeting = find_meeting_at(tx, starts_at)
    return find_report_deadline(tx, meeting) if meeting else starts_at
