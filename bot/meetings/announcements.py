"""The reminders of a meeting and its sessions, and the news of its outcome and its minutes."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace

from bot.domain.keys import join_key
from bot.domain.meetings.attendance import list_people_present
from bot.domain.meetings.meetings import Attendance, Meeting
from bot.domain.meetings.sessions import Session
from bot.domain.people.people import Member
from bot.domain.prompts.daytime import choose_send_time
from bot.domain.prompts.prompts import BEGINNING_OF_TIME, Deadline, list_send_times, move_into_hours
from bot.domain.settings import DAY_BEFORE_REMINDER
from bot.facts import decisions as facts
from bot.facts.briefing import RESEND_THRESHOLD, find_briefing_time
from bot.facts.meetings import (
    find_own_answer,
    list_all_delegates,
    list_attendees,
    list_coming_meeting_starts,
    read_meeting,
)
from bot.facts.prompts import NEWS_LIFETIME
from bot.meetings.audience import explain_coming, find_unmoved_meeting, list_untold, write_stamp
from bot.meetings.briefing import LateBriefing, ScheduledBriefing, list_briefing_times, send_late_briefing
from bot.meetings.cards import announcements as cards
from bot.meetings.cards.announcements import count_days
from bot.meetings.cards.fates import say_meeting_fate
from bot.meetings.cards.routine import PublishMinutesNotice
from bot.meetings.sign_up_reminders import SignUpLastCall
from bot.minutes.cards.minutes import render_minutes_published
from bot.notifications.audience import Recipient, list_community_member_ids, list_recipients
from bot.notifications.notification import RenderContext
from bot.notifications.options import Audience, Timing
from bot.notifications.overtaken import mark_outdated
from bot.notifications.reminder import PlanningContext, Reminder
from bot.phrases import Localizer, gettext_noop
from bot.ports import Transaction
from bot.views import Card, Style, Text


def follow_answer(tx: Transaction, meeting: Meeting, member: Member) -> None:
    """Sends the briefing to somebody who signs up late."""
    if find_own_answer(tx, meeting, member) is Attendance.NO:
        return
    send_late_briefing(tx, meeting, member)


class MeetingStartReminder(Reminder):
    """Tells the people who are coming when the meeting begins, usually on the day before."""

    name = DAY_BEFORE_REMINDER
    topic = gettext_noop("The meeting starts soon")
    label = topic
    whom = "participants"
    asks_nothing = True

    meeting_id: int

    @classmethod
    def deadlines(cls, tx: Transaction) -> list[Deadline]:
        return list_coming_meeting_starts(tx)

    @classmethod
    def recipients(cls, ctx: PlanningContext) -> list[Recipient]:
        """If the briefing or the last call has just told somebody the time, they need no reminder."""
        tx = ctx.tx
        deadline = ctx.deadline
        meeting = read_meeting(tx, deadline.subject_id)
        coming = list_attendees(tx, meeting)
        if tx.community.is_club:
            return list(_drop_briefed(ctx, meeting, list_recipients(tx, coming)))
        lately = deadline.at - max(ctx.rule.before) - RESEND_THRESHOLD / 2
        late = tx.deliveries.list_recent([LateBriefing.name, SignUpLastCall.name], deadline, lately)
        return list_recipients(tx, coming.keys() - {posted.prompt.member_id for posted in late})

    def render(self, ctx: RenderContext) -> Card | None:
        meeting = find_unmoved_meeting(ctx, self.meeting_id)
        if meeting is None or not _is_coming(ctx, meeting):
            return None
        if ctx.tx.community.is_club and _was_just_briefed(ctx, meeting):
            return None
        return cards.render_eve(ctx.tx, meeting, ctx.reader, ctx.sent_at, ctx.l10n)

    def render_expired(self, ctx: RenderContext) -> Card:
        l10n = ctx.l10n
        meeting = read_meeting(ctx.tx, self.meeting_id)
        card = cards.render_eve(ctx.tx, meeting, ctx.reader, ctx.sent_at, l10n)
        fate = say_meeting_fate(meeting, ctx.deadline, ctx.tx.now, l10n)
        if not meeting.is_ahead(ctx.tx.now):
            return mark_outdated(card, fate)
        if not _is_coming(ctx, meeting):
            change = l10n.button("Change", "attend", str(meeting.id), form=True)
            return mark_outdated(card, l10n.say("You are not attending."), change)
        return mark_outdated(card, fate, *card.buttons)

    def explain(self, ctx: RenderContext) -> Text:
        return explain_coming(ctx, self.meeting_id)


def _drop_briefed(ctx: PlanningContext, meeting: Meeting, readers: list[Recipient]) -> Iterator[Recipient]:
    """Leaves out those whose briefing is planned for their reminder's day, or has come on it or later."""
    tx = ctx.tx
    briefed = list_briefing_times(tx, meeting)
    planned = find_briefing_time(tx, meeting) if ScheduledBriefing.is_switched_on(tx) else None
    last = list_send_times(ctx.rule, ctx.deadline)[-1]
    for reader in readers:
        member = reader.member
        at = move_into_hours(last, ctx.deadline, member.zone, member.hours)
        has_come = any(count_days(at, sent_at, member.zone) >= 0 for sent_at in briefed.get(member.id, ()))
        arrival = planned and choose_send_time(planned, meeting.starts_at, member.zone, member.hours)
        is_planned = arrival is not None and count_days(at, arrival, member.zone) == 0
        if not (has_come or is_planned):
            yield reader


def _was_just_briefed(ctx: RenderContext, meeting: Meeting) -> bool:
    """A secretary can send the briefing while the reminder already waits in the outbox."""
    times = list_briefing_times(ctx.tx, meeting).get(ctx.reader.id, ())
    return any(count_days(at, ctx.sent_at, ctx.reader.zone) == 0 for at in times)


def _is_coming(ctx: RenderContext, meeting: Meeting) -> bool:
    return find_own_answer(ctx.tx, meeting, ctx.reader) in (Attendance.IN, Attendance.ONLINE)


class SessionStartReminder(Reminder):
    """Sends the link to the people who join online, shortly before each session."""

    name = "session"
    topic = gettext_noop("Meeting link, sent shortly before each session")
    label = topic
    reason = gettext_noop("You are receiving this message because you are attending online.")
    timing = Timing.PUNCTUAL
    whom = "participants"
    asks_nothing = True

    session_id: int

    @classmethod
    def deadlines(cls, tx: Transaction) -> Iterator[Deadline]:
        for meeting in tx.meetings.upcoming():
            coming = (session for session in tx.sessions.of_meeting(meeting.id) if session.starts_at > tx.now)
            yield from (Deadline(session.id, BEGINNING_OF_TIME, session.starts_at) for session in coming)

    @classmethod
    def recipients(cls, ctx: PlanningContext) -> list[Recipient]:
        tx = ctx.tx
        session = tx.sessions.get(ctx.deadline.subject_id)
        coming = list_attendees(tx, read_meeting(tx, session.meeting_id)) if session else {}
        return list_recipients(tx, [member for member, how in coming.items() if how is Attendance.ONLINE])

    @classmethod
    def build_channel_key(cls, _tx: Transaction, deadline: Deadline) -> str:
        return join_key("session", deadline.subject_id, write_stamp(deadline.at))

    @classmethod
    def belongs_to(cls, tx: Transaction, deadline: Deadline, meeting: Meeting) -> bool:
        return any(session.id == deadline.subject_id for session in tx.sessions.of_meeting(meeting.id))

    def render(self, ctx: RenderContext) -> Card | None:
        """None once the session has begun: after an outage the message is left out."""
        tx = ctx.tx
        session = tx.sessions.get(self.session_id)
        if session is None or session.dropped_at or not tx.now < session.starts_at == ctx.deadline:
            return None
        if find_own_answer(tx, read_meeting(tx, session.meeting_id), ctx.reader) is not Attendance.ONLINE:
            return None
        return cards.render_session(tx, session, ctx.reader, ctx.l10n, has_moved=False)

    def render_expired(self, ctx: RenderContext) -> Card | None:
        session = ctx.tx.sessions.get(self.session_id)
        if session is None:
            return None
        has_moved = session.starts_at != ctx.deadline
        return cards.render_session(ctx.tx, session, ctx.reader, ctx.l10n, has_moved=has_moved)


def render_session_notice(tx: Transaction, session: Session, key: str, l10n: Localizer) -> Card:
    """What the channel's message with this key says now."""
    has_moved = not key.endswith(write_stamp(session.starts_at))
    return cards.render_session(tx, session, None, l10n, has_moved=has_moved)


def is_too_late(tx: Transaction, key: str) -> bool:
    """Whether a notice calls to a session that has begun, moved or been cancelled."""
    if not key.startswith("session:"):
        return False
    starts = SessionStartReminder.deadlines(tx)
    return key not in (SessionStartReminder.build_channel_key(tx, start) for start in starts)


class MeetingOutcome(Reminder):
    """Tells everybody after a meeting what it has decided."""

    name = "outcome"
    topic = gettext_noop("Meeting outcomes")
    label = topic
    reason = gettext_noop("You are receiving this message because it is sent to everyone after each meeting.")
    audience = Audience(is_optional=True)
    whom = "everybody"
    has_start = True
    asks_nothing = True

    meeting_id: int
    stamp: str
    """the time for which it was planned, from `write_stamp`"""

    @classmethod
    def deadlines(cls, tx: Transaction) -> Iterator[Deadline]:
        meetings = [*tx.meetings.upcoming()]
        last = tx.meetings.current_or_last()
        if last and last not in meetings:
            meetings.insert(0, last)
        for meeting in meetings:
            at = facts.find_outcome_time(tx, meeting)
            if tx.now < at + NEWS_LIFETIME:
                yield Deadline(meeting.id, at, at + NEWS_LIFETIME)

    @classmethod
    def recipients(cls, ctx: PlanningContext) -> list[Recipient]:
        tx = ctx.tx
        at = ctx.deadline.runs_from
        meeting = read_meeting(tx, ctx.deadline.subject_id)
        outcomes = (facts.list_motions, facts.list_unopposed_winners, facts.list_decisions)
        has_outcome = any(list_outcomes(tx, meeting) for list_outcomes in outcomes)
        people = list_community_member_ids(tx) if has_outcome else ()
        untold = list_untold(tx, (cls,), meeting.id, at - RESEND_THRESHOLD, people)
        return list_recipients(tx, untold, cls(meeting.id, write_stamp(at)))

    @classmethod
    def belongs_to(cls, _tx: Transaction, deadline: Deadline, meeting: Meeting) -> bool:
        return deadline.subject_id == meeting.id

    def render(self, ctx: RenderContext) -> Card | None:
        meeting = read_meeting(ctx.tx, self.meeting_id)
        at = facts.find_outcome_time(ctx.tx, meeting)
        is_due = at <= ctx.tx.now and self.stamp == write_stamp(at)
        return cards.render_outcome(ctx.tx, meeting, ctx.reader, ctx.l10n) if is_due else None

    def render_expired(self, ctx: RenderContext) -> Card | None:
        return cards.render_outcome(ctx.tx, read_meeting(ctx.tx, self.meeting_id), ctx.reader, ctx.l10n)


class MinutesPublished(Reminder):
    """Tells everybody that the minutes of a meeting are published."""

    name = "minutes"
    topic = gettext_noop("Minutes")
    reason = gettext_noop("You are receiving this message because it is sent to everyone after each meeting.")
    audience = Audience(is_optional=True)
    whom = "participants"
    has_start = True
    asks_nothing = True

    meeting_id: int

    @classmethod
    def deadlines(cls, tx: Transaction) -> Iterator[Deadline]:
        for minutes in tx.minutes.list_latest(3):
            if minutes.published_at and tx.now < minutes.published_at + NEWS_LIFETIME:
                yield Deadline(minutes.meeting_id, minutes.published_at, minutes.published_at + NEWS_LIFETIME)

    @classmethod
    def recipients(cls, ctx: PlanningContext) -> list[Recipient]:
        """Everybody. Delegates and those who came get their own message, even if they are in a channel.

        Secretaries need none if Plenary has told them that it will publish these minutes.
        """
        tx = ctx.tx
        meeting_id = ctx.deadline.subject_id
        coming = list_attendees(tx, read_meeting(tx, meeting_id))
        present = list_people_present(tx.attendance.of_meeting(meeting_id))
        involved = {*coming, *present, *list_all_delegates(tx)}
        notified = tx.messages.list_readers(PublishMinutesNotice.list_names(), meeting_id)
        everybody = list_recipients(tx, list_community_member_ids(tx).difference(notified))
        return [replace(one, despite_channel=one.member.id in involved) for one in everybody]

    @classmethod
    def list_channel_groups(cls, tx: Transaction, _subject_id: int) -> tuple[int]:
        return (tx.groups.plenary.id,)

    def render(self, ctx: RenderContext) -> Card | None:
        minutes = ctx.tx.minutes.get(self.meeting_id)
        if minutes is None or minutes.published_at is None:
            return None
        read = ctx.l10n.button("Read the minutes", "web", f"notes/{minutes.meeting_id}", style=Style.PRIMARY)
        return render_minutes_published(ctx.tx, minutes, ctx.l10n, read)
