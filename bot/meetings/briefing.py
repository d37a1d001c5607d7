"""Decides who gets the briefing of a meeting, and when.

The briefing is what members read before a meeting: the agenda, the groups' reports and the votes. A “round”
is one occasion on which it is sent to everybody, either at the planned time or because a secretary sends it
early or again.

A round skips the people who have got a briefing since its `since` time. For a secretary's round, that is the
round's own time. For the planned round it is a day earlier (`RESEND_THRESHOLD`), so that the briefing is not
sent again if the planned time moves a little.

Each round has a `Deadline`, which `runs_from` the round's time and ends `at` the meeting's start.
"""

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
        """Returns what a sent briefing shows once `render` returns None.

        It says if the meeting is over or cancelled.
        """
        meeting = read_meeting(ctx.tx, self.meeting_id)
        card = render_briefing(ctx.tx, meeting, ctx.l10n, ctx.due_at)
        status = describe_meeting_end(meeting, ctx.tx.now, ctx.l10n)
        buttons = [] if meeting.cancelled_at else card.buttons
        return mark_outdated(card, status, *buttons)

    def explain(self, ctx: RenderContext) -> Text:
        return explain_meeting_message(ctx, self.meeting_id)

    def adapt_for_mail(self, ctx: RenderContext, card: Card) -> Card:
        meeting = read_meeting(ctx.tx, self.meeting_id)
        return adapt_briefing_for_email(ctx.tx, meeting, ctx.reader, card, ctx.l10n)


class ScheduledBriefing(BriefingMessage, Reminder):
    """Goes to everybody who has not declined, at the planned time or when the secretariat sends it."""

    name = "briefing"
    label = BriefingMessage.topic
    whom = "participants"
    # A rule may send it at the start of its period (`has_start`). It is on nobody's to-do list
    # (`asks_nothing`).
    has_start = True
    asks_nothing = True

    stamp: str
    """The time of its round, from `format_stamp`."""

    @classmethod
    def deadlines(cls, tx: Transaction) -> Iterator[Deadline]:
        """Yields each coming meeting's latest round, and its planned round if that is still to come."""
        for meeting in list_coming_meetings(tx):
            if latest_round := find_latest_round(tx, meeting):
                yield Deadline(meeting.id, runs_from=latest_round.at, at=meeting.starts_at)
            planned_at = find_briefing_time(tx, meeting)
            if planned_at > tx.now:
                yield Deadline(meeting.id, runs_from=planned_at, at=meeting.starts_at)

    @classmethod
    def recipients(cls, ctx: PlanningContext) -> list[Recipient]:
        meeting = read_meeting(ctx.tx, ctx.deadline.subject_id)
        round_at = ctx.deadline.runs_from
        latest_round = find_latest_round(ctx.tx, meeting)
        if latest_round and latest_round.at == round_at:
            since = latest_round.since
        else:  # the planned round, which is still to come
            since = round_at - RESEND_THRESHOLD
        reader_ids = list_briefing_readers(ctx.tx, meeting)
        member_ids = list_unnotified(ctx.tx, _BRIEFINGS, meeting.id, since, reader_ids)
        return list_recipients(ctx.tx, member_ids, cls(meeting.id, format_stamp(round_at)))

    @classmethod
    def build_channel_key(cls, tx: Transaction, deadline: Deadline) -> str:
        """Returns the key of the message for the global meeting's channels.

        Each round of a secretary changes it.
        """
        manual_times = list_manual_briefing_times(tx, read_meeting(tx, deadline.subject_id))
        return join_key("briefing", deadline.subject_id, f"{deadline.runs_from:%Y%m%d}", len(manual_times))

    def render(self, ctx: RenderContext) -> Card | None:
        """Returns the briefing, or None.

        It returns None if the meeting has moved or begun, another round applies, or the reader needs no
        briefing.
        """
        meeting = find_unmoved_meeting(ctx, self.meeting_id)
        if meeting is None:
            return None
        latest_round = find_latest_round(ctx.tx, meeting)
        if latest_round is None or self.stamp != format_stamp(latest_round.at):
            return None
        if find_own_answer(ctx.tx, meeting, ctx.reader) is Attendance.NO:
            return None
        if _has_briefing(ctx.tx, meeting, ctx.reader, latest_round.since, LateBriefing, BriefingCopy):
            return None
        return render_briefing(ctx.tx, meeting, ctx.l10n, ctx.due_at)

    def render_for_invited(self, ctx: RenderContext) -> Card:
        """Returns the email for somebody who has been invited to Plenary and has never signed in."""
        return render_briefing_for_invited(ctx.tx, read_meeting(ctx.tx, self.meeting_id), ctx.l10n, ctx.url)


class LateBriefing(BriefingMessage):
    """Goes to a member who signs up after the others got it. They are awake, so it is sent at once."""

    name = LATE_BRIEFING_KIND

    def list_calendar_events(self, ctx: RenderContext) -> list[Event]:
        """Returns the sessions, so that an email can include their calendar invitation."""
        return list_meeting_events(ctx, self.meeting_id)


class BriefingCopy(BriefingMessage):
    """The copy for the secretary who sends the briefing early or again."""

    name = BRIEFING_COPY_KIND


_BRIEFINGS = (ScheduledBriefing, LateBriefing, BriefingCopy)


def send_late_briefing(tx: Transaction, meeting: Meeting, member: Member) -> None:
    """Sends the briefing to a member who has signed up after the others got it."""
    if meeting.starts_at <= tx.now or not ScheduledBriefing.is_switched_on(tx):
        return
    latest_round = find_latest_round(tx, meeting)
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
    recent_messages = tx.messages.list_sent_to(member.id, limit=3, kinds=[kind.name for kind in kinds])
    return any(prompt.subject_id == meeting.id and sent_at >= since for prompt, sent_at in recent_messages)
