"""Who gets the briefing of a meeting, and when."""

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
from bot.meetings.audience import explain_coming, find_unmoved_meeting, list_untold, write_stamp
from bot.meetings.cards.briefing_message import adapt_briefing, render_briefing, render_invited_notice
from bot.meetings.cards.calendar_feeds import list_meeting_events
from bot.meetings.cards.fates import say_meeting_end
from bot.notifications.audience import Recipient, list_community_member_ids, list_recipients
from bot.notifications.notification import Notification, RenderContext
from bot.notifications.overtaken import mark_outdated
from bot.notifications.reminder import PlanningContext, Reminder
from bot.phrases import gettext_noop
from bot.ports import Transaction
from bot.ports.outgoing import PromptState
from bot.views import Card, Text


def list_briefed(tx: Transaction, meeting: Meeting) -> set[int]:
    """Everybody who has not declined. The answer of a colleague does not count."""
    answers = tx.sign_ups.answers(meeting.id)
    return {member for member in list_community_member_ids(tx) if answers.get(member) is not Attendance.NO}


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
        fate = say_meeting_end(meeting, ctx.tx.now, ctx.l10n)
        return mark_outdated(card, fate, *(() if meeting.dropped_at else card.buttons))

    def explain(self, ctx: RenderContext) -> Text:
        return explain_coming(ctx, self.meeting_id)

    def adapt_for_mail(self, ctx: RenderContext, card: Card) -> Card:
        return adapt_briefing(ctx.tx, read_meeting(ctx.tx, self.meeting_id), ctx.reader, card, ctx.l10n)


class ScheduledBriefing(BriefingMessage, Reminder):
    """Goes to everybody who has not declined, at the planned time or when the secretariat sends it."""

    name = "briefing"
    label = BriefingMessage.topic
    whom = "participants"
    has_start = True
    asks_nothing = True

    stamp: str
    """the time of its round, from `write_stamp`"""

    @classmethod
    def deadlines(cls, tx: Transaction) -> Iterator[Deadline]:
        """The latest round of each briefing, and the planned one if it is still to come."""
        for meeting in list_coming_meetings(tx):
            if latest := find_latest_round(tx, meeting):
                yield Deadline(meeting.id, latest.at, meeting.starts_at)
            if (planned := find_briefing_time(tx, meeting)) > tx.now:
                yield Deadline(meeting.id, planned, meeting.starts_at)

    @classmethod
    def recipients(cls, ctx: PlanningContext) -> list[Recipient]:
        meeting = read_meeting(ctx.tx, ctx.deadline.subject_id)
        at = ctx.deadline.runs_from
        latest = find_latest_round(ctx.tx, meeting)
        since = latest.since if latest and latest.at == at else at - RESEND_THRESHOLD
        untold = list_untold(ctx.tx, _BRIEFINGS, meeting.id, since, list_briefed(ctx.tx, meeting))
        return list_recipients(ctx.tx, untold, cls(meeting.id, write_stamp(at)))

    @classmethod
    def build_channel_key(cls, tx: Transaction, deadline: Deadline) -> str:
        manual = list_manual_briefing_times(tx, read_meeting(tx, deadline.subject_id))
        return join_key("briefing", deadline.subject_id, f"{deadline.runs_from:%Y%m%d}", len(manual))

    def render(self, ctx: RenderContext) -> Card | None:
        meeting = find_unmoved_meeting(ctx, self.meeting_id)
        latest = find_latest_round(ctx.tx, meeting) if meeting else None
        if meeting is None or latest is None or self.stamp != write_stamp(latest.at):
            return None
        if find_own_answer(ctx.tx, meeting, ctx.reader) is Attendance.NO:
            return None
        if _has_briefing(ctx.tx, meeting, ctx.reader, latest.since, LateBriefing, BriefingCopy):
            return None
        return render_briefing(ctx.tx, meeting, ctx.l10n, ctx.due_at)

    def render_for_invited(self, ctx: RenderContext) -> Card:
        return render_invited_notice(ctx.tx, read_meeting(ctx.tx, self.meeting_id), ctx.l10n, ctx.url)


class LateBriefing(BriefingMessage):
    """Goes at once to somebody who signs up after the others got it, and who is therefore awake."""

    name = LATE_BRIEFING_KIND

    def list_calendar_events(self, ctx: RenderContext) -> list[Event]:
        return list_meeting_events(ctx, self.meeting_id)


class BriefingCopy(BriefingMessage):
    """The copy for the secretary who sends the briefing early or again."""

    name = BRIEFING_COPY_KIND


_BRIEFINGS = (ScheduledBriefing, LateBriefing, BriefingCopy)


def send_late_briefing(tx: Transaction, meeting: Meeting, member: Member) -> None:
    """Sends the briefing to a member who has signed up after the others got it."""
    is_sent = tx.now < meeting.starts_at and ScheduledBriefing.is_switched_on(tx)
    latest = find_latest_round(tx, meeting) if is_sent else None
    if latest and not _has_briefing(tx, meeting, member, latest.since, *_BRIEFINGS):
        key = join_key(LateBriefing.name, meeting.id, write_stamp(latest.at))
        LateBriefing(meeting.id).send(tx, [member.id], key=key, deadline=meeting.starts_at)


def list_briefing_times(tx: Transaction, meeting: Meeting) -> dict[int, list[datetime]]:
    """When members have got the briefing, or when it is due if it waits in the outbox. By their ids."""
    times: dict[int, list[datetime]] = {}
    for posted in tx.deliveries.list_about([kind.name for kind in _BRIEFINGS], meeting.id):
        at = posted.prompt.due_at if posted.state is PromptState.NEW else posted.sent_at
        if at and posted.prompt.member_id:
            times.setdefault(posted.prompt.member_id, []).append(at)
    return times


def _has_briefing(
    tx: Transaction, meeting: Meeting, member: Member, since: datetime, *kinds: type[Notification]
) -> bool:
    sent = tx.messages.list_sent_to(member.id, 3, [kind.name for kind in kinds])
    return any(prompt.subject_id == meeting.id and at >= since for prompt, at in sent)
