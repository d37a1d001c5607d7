"""The base class of reminders to a group's leads, and helpers for the reminders about groups.

If the leads do not answer, a reminder escalates to the roles that its rule in the community file lists under
`then`.
"""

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

SECRETARY_ROLE = "secretary"


class GroupLeadReminder(Reminder):
    """Asks a group's leads, and other people if the leads do not answer."""

    audience = Audience(if_away=IfAway.SKIP)
    whom = "leads"

    group_id: int

    @classmethod
    def recipients(cls, ctx: PlanningContext) -> Iterable[Recipient]:
        """Yields the leads. After two unanswered reminders, each further one also goes to one more role.

        A role is skipped if nobody holds it or all its holders are away. If that leaves the secretariat
        first, or no role at all, nobody is reminded.
        """
        roles = (Role.LEAD.value, *ctx.rule.then)
        levels = (
            (role, holders)
            for role in roles
            if (holders := _list_holders(ctx.tx, ctx.deadline.subject_id, role))
        )
        first_role, first_holders = next(levels, (SECRETARY_ROLE, []))
        if first_role == SECRETARY_ROLE:
            return
        yield from map(Recipient, first_holders)
        # The history of the lead who has had the most reminders.
        reminder_times = max((ctx.history.get(member.id, ()) for member in first_holders), key=len)
        if len(reminder_times) < MAX_UNANSWERED_REMINDERS:
            return
        last_sent_at = reminder_times[MAX_UNANSWERED_REMINDERS - 1]
        times = [time.at for time in list_send_times(ctx.rule, ctx.deadline)]
        # The second reminder may have been sent off schedule, and then replaces those planned soon after it.
        covered_until = max(
            (at for at in times if at <= last_sent_at + REMINDER_MERGE_WINDOW), default=last_sent_at
        )
        escalation_times = (covered_until, *(at for at in times if at > covered_until))
        # Each remaining role gets only the reminders that are due after its escalation time.
        for escalation_time, (_, members) in zip(escalation_times, levels, strict=False):
            yield from (Recipient(member, since=escalation_time + timedelta(minutes=1)) for member in members)


def _list_holders(tx: Transaction, group_id: int, role: str) -> list[Member]:
    """Returns the holders of a role in a group, or the secretaries, except those who are away."""
    if role == SECRETARY_ROLE:
        return [member for member in tx.people.list_with_role(role) if not member.find_absence_end(tx.now)]
    list_memberships = (
        tx.memberships.of_group if role == Role.REPRESENTATIVE else tx.memberships.list_officers
    )
    holders = (
        tx.people.member(membership.member_id)
        for membership in list_memberships(group_id)
        if membership.role == role
    )
    return [member for member in holders if not member.find_absence_end(tx.now)]


def list_active_groups(tx: Transaction) -> list[Group]:
    """Returns the active groups among those that send reports."""
    return [group for group in list_reporting_groups(tx) if group.state in ACTIVE_STATES]


def find_report_due_time(tx: Transaction, starts_at: datetime) -> datetime:
    """Returns when reports are due for the meeting at `starts_at`, or `starts_at` if there is no meeting."""
    meeting = find_meeting_at(tx, starts_at)
    return find_report_deadline(tx, meeting) if meeting else starts_at
