"""Decides who gets the briefing of a meeting, and when.

The briefing is what members read before a meeting: the agenda, the groups' reports and the votes. A “round”
is one occasion on which it is sent to everybody, either at the planned time or because a secretary sends it
early or again. A round skips the people who have got a briefing since its `since` time.
"""

from __future__ import annotations

from collections.abc import Iterator
from datetime import datetime

from bot.domain.calendar_events import Event
from bot.domain.keys import join_key
from bot.domain.meetings.meetings import Attendance, Meeting
from bot.domain.people.people import Member
from bot.domain.prompts.prompts import Deadline
from bot.facts.briefing import (
    BRIEFING_COPY_KIND,
    LATE_BRIEFING_KIND,
    RESEND_THRESHOLD,
    find_briefing_time,
    find_latest_round,
    list_manual_briefing_times,
)
from bot.facts.meetings import find_own_answer, list_coming_meetings, read_meeting
from bot.meetings.audience import explain_meeting_message, find_unmoved_meeting, format_stamp, list_unnotified
from bot.meetings.cards.briefing_message import (
    adapt_briefing_for_email,
    render_briefing,
    render_briefing_for_invited,
)
from bot.meetings.cards.calendar_feeds import list_meeting_events
from bot.meetings.cards.status_lines import describe_meeting_end
from bot.notifications.audience import Recipient, list_community_member_ids, list_recipients
from bot.notifications.notification import Notification, RenderContext
from bot.notifications.overtaken import mark_outdated
from bot.notifications.reminder import PlanningContext, Reminder
from bot.phrases import gettext_noop
from bot.ports import Transaction
from bot.ports.outgoing import PromptState
from bot.views import Card, Text


def list_briefing_readers(tx: Transaction, meeting: Meeting) -> set[int]:
    """Returns the ids of everybody who has not declined. A colleague's answer does not count."""
    answers = tx.sign_ups.answers(meeting.id)
    return {
        member_id
        for member_id in list_community_member_ids(tx)
        if answers.get(member_id) is not Attendance.NO
    }


class BriefingMessage(Notification):
    """The briefing of a meeting. The subclasses differ in who gets it, and when."""

    topic = gettext_noop("Briefing")

    meeting_id: int

    def render(self, ctx: RenderContext) -> Card | None:
        meeting = read_meeting(ctx.tx, self.meeting_id)
        is_ahead = meeting.is_ahead(ctx.tx.now)
        return render_briefing(ctx.tx, meeting, ctx.l10n, ctx.due_at) if is_ahead else None

    def render_expired(self, ctx: RenderContext) -> Card:
        meeting = read_meeting(ctx.tx, self.meeting_id)
        card = render_briefing(ctx.tx, meeting, ctx.l10n, ctx.due_at)
        status = describe_meeting_end(meeting, ctx.tx.now, ctx.l10n)
        return mark_outdated(card, status, *(() if meeting.dropped_at else card.buttons))

    def explain(self, ctx: RenderContext) -> Text:
        return explain_meeting_message(ctx, self.meeting_id)

    def adapt_for_mail(self, ctx: RenderContext, card: Card) -> Card:
        return adapt_briefing_for_email(
            ctx.tx, read_meeting(ctx.tx, self.meeting_id), ctx.reader, card, ctx.l10n
        )


class ScheduledBriefing(BriefingMessage, Reminder):
    """Goes to everybody who has not declined, at the planned time or when the secretariat sends it."""

    name = "briefing"
    label = BriefingMessage.topic
    whom = "participants"
    has_start = True
    asks_nothing = True

    stamp: str
    """The time of its round, from `format_stamp`."""

    @classmethod
    def deadlines(cls, tx: Transaction) -> Iterator[Deadline]:
        """Yields each coming meeting's latest round, and its planned round if that is still to come."""
        for meeting in list_coming_meetings(tx):
            if latest_round := find_latest_round(tx, meeting):
                yield Deadline(meeting.id, latest_round.at, meeting.starts_at)
            if (planned_at := find_briefing_time(tx, meeting)) > tx.now:
                yield Deadline(meeting.id, planned_at, meeting.starts_at)

    @classmethod
    def recipients(cls, ctx: PlanningContext) -> list[Recipient]:
        meeting = read_meeting(ctx.tx, ctx.deadline.subject_id)
        round_at = ctx.deadline.runs_from
        latest_round = find_latest_round(ctx.tx, meeting)
        since = (
            latest_round.since
            if latest_round and latest_round.at == round_at
            else round_at - RESEND_THRESHOLD
        )
        member_ids = list_unnotified(
            ctx.tx, _BRIEFINGS, meeting.id, since, list_briefing_readers(ctx.tx, meeting)
        )
        return list_recipients(ctx.tx, member_ids, cls(meeting.id, format_stamp(round_at)))

    @classmethod
    def build_channel_key(cls, tx: Transaction, deadline: Deadline) -> str:
        manual_times = list_manual_briefing_times(tx, read_meeting(tx, deadline.subject_id))
        return join_key("briefing", deadline.subject_id, f"{deadline.runs_from:%Y%m%d}", len(manual_times))

    def render(self, ctx: RenderContext) -> Card | None:
        meeting = find_unmoved_meeting(ctx, self.meeting_id)
        latest_round = find_latest_round(ctx.tx, meeting) if meeting else None
        if meeting is None or latest_round is None or self.stamp != format_stamp(latest_round.at):
            return None
        if find_own_answer(ctx.tx, meeting, ctx.reader) is Attendance.NO:
            return None
        if _has_briefing(ctx.tx, meeting, ctx.reader, latest_round.since, LateBriefing, BriefingCopy):
            return None
        return render_briefing(ctx.tx, meeting, ctx.l10n, ctx.due_at)

    def render_for_invited(self, ctx: RenderContext) -> Card:
        return render_briefing_for_invited(ctx.tx, read_meeting(ctx.tx, self.meeting_id), ctx.l10n, ctx.url)


class LateBriefing(BriefingMessage):
    """Goes to a member who signs up after the others got it. They are awake, so it is sent at once."""

    name = LATE_BRIEFING_KIND

    def list_calendar_events(self, ctx: RenderContext) -> list[Event]:
        return list_meeting_events(ctx, self.meeting_id)


class BriefingCopy(BriefingMessage):
    """The copy for the secretary who sends the briefing early or again."""

    name = BRIEFING_COPY_KIND


_BRIEFINGS = (ScheduledBriefing, LateBriefing, BriefingCopy)


def send_late_briefing(tx: Transaction, meeting: Meeting, member: Member) -> None:
    """Sends the briefing to a member who has signed up after the others got it."""
    can_send = tx.now < meeting.starts_at and ScheduledBriefing.is_switched_on(tx)
    latest_round = find_latest_round(tx, meeting) if can_send else None
    if latest_round and not _has_briefing(tx, meeting, member, latest_round.since, *_BRIEFINGS):
        key = join_key(LateBriefing.name, meeting.id, format_stamp(latest_round.at))
        LateBriefing(meeting.id).send(tx, [member.id], key=key, deadline=meeting.starts_at)


def list_briefing_times(tx: Transaction, meeting: Meeting) -> dict[int, list[datetime]]:
    """Maps member ids to the times at which they got the briefing, or at which a queued one is due."""
    times: dict[int, list[datetime]] = {}
    for delivery in tx.deliveries.list_about([kind.name for kind in _BRIEFINGS], meeting.id):
        at = delivery.prompt.due_at if delivery.state is PromptState.NEW else delivery.sent_at
        if at and delivery.prompt.member_id:
            times.setdefault(delivery.prompt.member_id, []).append(at)
    return times


def _has_briefing(
    tx: Transaction, meeting: Meeting, member: Member, since: datetime, *kinds: type[Notification]
) -> bool:
    """Whether the member has been sent one of these kinds of briefing for the meeting since `since`."""
    recent_messages = tx.messages.list_sent_to(member.id, 3, [kind.name for kind in kinds])
    return any(prompt.subject_id == meeting.id and sent_at >= since for prompt, sent_at in recent_messages)
