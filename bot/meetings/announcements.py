"""Defines the private messages that announce a meeting, its sessions, its outcome and its minutes.

Each class says when its message is due and who gets it; `cards/announcements.py` has most of the wording.
Once `render` returns None, an unsent message is skipped, and a sent one is replaced by `render_expired`. That
usually adds a line that says what has happened since.

The “briefing” is the message with the agenda and the reports that members get before a meeting. The “last
call” is the last request to sign up. The “attendees” are the people who have said that they are coming.

A `Deadline` has a subject's id, and the start (`runs_from`) and end (`at`) of the period for its messages.
While a message is rendered, `ctx.deadline` is the end for which it was planned.

The classes declare:

- `whom`: the word that the community file uses for the readers. Only `recipients` selects them.
- `label`: the name under *What Plenary will do* on a meeting's page. `belongs_to` says which deadlines are
  listed there.
- `asks_nothing`: the message only informs, and so is on nobody's to-do list.
- `has_start`: a rule may send the message at the start of the period.
- `Audience(is_optional=True)`: people who have asked for fewer messages are left out.
"""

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
from bot.meetings.audience import explain_meeting_message, find_unmoved_meeting, format_stamp, list_unnotified
from bot.meetings.briefing import LateBriefing, ScheduledBriefing, list_briefing_times, send_late_briefing
from bot.meetings.cards import announcements as cards
from bot.meetings.cards.announcements import count_calendar_days
from bot.meetings.cards.routine import PublishMinutesNotice
from bot.meetings.cards.status_lines import describe_meeting_status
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


def brief_after_sign_up(tx: Transaction, meeting: Meeting, member: Member) -> None:
    """Sends the briefing to a member who has answered after it went out, unless they have declined."""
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
        """Returns the attendees, except those who learn the time from the briefing or the last call."""
        tx = ctx.tx
        deadline = ctx.deadline
        meeting = read_meeting(tx, deadline.subject_id)
        attendees = list_attendees(tx, meeting)
        if tx.community.is_club:
            return list(_exclude_briefed(ctx, meeting, list_recipients(tx, attendees)))
        # Only a recent message replaces the reminder. The rule's first reminder is due `max(ctx.rule.before)`
        # before the meeting, and a message is recent from half a day before that (`RESEND_THRESHOLD` is a
        # day).
        recent_since = deadline.at - max(ctx.rule.before) - RESEND_THRESHOLD / 2
        recent_deliveries = tx.deliveries.list_recent(
            [LateBriefing.name, SignUpLastCall.name], deadline, recent_since
        )
        informed_ids = {delivery.prompt.member_id for delivery in recent_deliveries}
        return list_recipients(tx, attendees.keys() - informed_ids)

    def render(self, ctx: RenderContext) -> Card | None:
        meeting = find_unmoved_meeting(ctx, self.meeting_id)
        if meeting is None or not _is_coming(ctx, meeting):
            return None
        if ctx.tx.community.is_club and _was_just_briefed(ctx, meeting):
            return None
        return cards.render_start_reminder(ctx.tx, meeting, ctx.reader, ctx.sent_at, ctx.l10n)

    def render_expired(self, ctx: RenderContext) -> Card:
        l10n = ctx.l10n
        meeting = read_meeting(ctx.tx, self.meeting_id)
        card = cards.render_start_reminder(ctx.tx, meeting, ctx.reader, ctx.sent_at, l10n)
        status = describe_meeting_status(meeting, ctx.deadline, ctx.tx.now, l10n)
        # A meeting that is over or cancelled needs no buttons.
        if not meeting.is_ahead(ctx.tx.now):
            return mark_outdated(card, status)
        if not _is_coming(ctx, meeting):
            change = l10n.button("Change", "attend", str(meeting.id), form=True)
            return mark_outdated(card, l10n.say("You are not attending."), change)
        return mark_outdated(card, status, *card.buttons)

    def explain(self, ctx: RenderContext) -> Text:
        return explain_meeting_message(ctx, self.meeting_id)


def _exclude_briefed(ctx: PlanningContext, meeting: Meeting, readers: list[Recipient]) -> Iterator[Recipient]:
    """Yields the readers who still need the reminder, because no briefing replaces it.

    A reader is left out in two cases:

    - They have a briefing, sent or in the outbox, on the day of their reminder or later.
    - The planned briefing will reach them on the day of their reminder.

    Both messages are moved into the reader's working hours, so the days are calculated for each reader.
    """
    tx = ctx.tx
    briefing_times = list_briefing_times(tx, meeting)
    planned_briefing_at = find_briefing_time(tx, meeting) if ScheduledBriefing.is_switched_on(tx) else None
    last_send_time = list_send_times(ctx.rule, ctx.deadline)[-1]
    for reader in readers:
        member = reader.member
        remind_at = move_into_hours(last_send_time, ctx.deadline, member.zone, member.hours)
        is_briefed = any(
            count_calendar_days(remind_at, sent_at, member.zone) >= 0
            for sent_at in briefing_times.get(member.id, ())
        )
        is_planned_for_same_day = False
        if planned_briefing_at:
            briefing_at = choose_send_time(planned_briefing_at, meeting.starts_at, member.zone, member.hours)
            is_planned_for_same_day = count_calendar_days(remind_at, briefing_at, member.zone) == 0
        if not (is_briefed or is_planned_for_same_day):
            yield reader


def _was_just_briefed(ctx: RenderContext, meeting: Meeting) -> bool:
    """Whether the reader gets the briefing on the same day as this reminder.

    A secretary can send the briefing while the reminder is already in the outbox.
    """
    times = list_briefing_times(ctx.tx, meeting).get(ctx.reader.id, ())
    return any(count_calendar_days(at, ctx.sent_at, ctx.reader.zone) == 0 for at in times)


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
            for session in tx.sessions.of_meeting(meeting.id):
                if session.starts_at > tx.now:
                    yield Deadline(session.id, runs_from=BEGINNING_OF_TIME, at=session.starts_at)

    @classmethod
    def recipients(cls, ctx: PlanningContext) -> list[Recipient]:
        tx = ctx.tx
        session = tx.sessions.get(ctx.deadline.subject_id)
        attendees = list_attendees(tx, read_meeting(tx, session.meeting_id)) if session else {}
        online_ids = [member_id for member_id, answer in attendees.items() if answer is Attendance.ONLINE]
        return list_recipients(tx, online_ids)

    @classmethod
    def build_channel_key(cls, _tx: Transaction, deadline: Deadline) -> str:
        """Returns the key of the reminder that is also posted in the global meeting's channels."""
        return join_key("session", deadline.subject_id, format_stamp(deadline.at))

    @classmethod
    def belongs_to(cls, tx: Transaction, deadline: Deadline, meeting: Meeting) -> bool:
        return any(session.id == deadline.subject_id for session in tx.sessions.of_meeting(meeting.id))

    def render(self, ctx: RenderContext) -> Card | None:
        """Returns None once the session has begun, so that the message is skipped after an outage."""
        tx = ctx.tx
        session = tx.sessions.get(self.session_id)
        if session is None or session.cancelled_at:
            return None
        has_moved = session.starts_at != ctx.deadline
        if has_moved or session.starts_at <= tx.now:
            return None
        if find_own_answer(tx, read_meeting(tx, session.meeting_id), ctx.reader) is not Attendance.ONLINE:
            return None
        return cards.render_session_reminder(tx, session, ctx.reader, ctx.l10n, has_moved=False)

    def render_expired(self, ctx: RenderContext) -> Card | None:
        session = ctx.tx.sessions.get(self.session_id)
        if session is None:
            return None
        has_moved = session.starts_at != ctx.deadline
        return cards.render_session_reminder(ctx.tx, session, ctx.reader, ctx.l10n, has_moved=has_moved)


def render_session_notice(tx: Transaction, session: Session, key: str, l10n: Localizer) -> Card:
    """Renders a session's reminder for a channel. `key` ends with the start that it announced."""
    has_moved = not key.endswith(format_stamp(session.starts_at))
    return cards.render_session_reminder(tx, session, reader=None, l10n=l10n, has_moved=has_moved)


def is_stale_session_notice(tx: Transaction, key: str) -> bool:
    """Whether `key` is a channel's reminder of a session that has begun, moved or been cancelled."""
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
    """The time for which it was planned, from `format_stamp`. It is skipped if that time has changed."""

    @classmethod
    def deadlines(cls, tx: Transaction) -> Iterator[Deadline]:
        """Yields the week (`NEWS_LIFETIME`) after the outcome of the last meeting and of each coming one.

        The outcome is known once the meeting is over and its last vote has a result.
        """
        meetings = [*tx.meetings.upcoming()]
        last_meeting = tx.meetings.current_or_last()
        if last_meeting and last_meeting not in meetings:
            meetings.insert(0, last_meeting)
        for meeting in meetings:
            outcome_at = facts.find_outcome_time(tx, meeting)
            if tx.now < outcome_at + NEWS_LIFETIME:
                yield Deadline(meeting.id, outcome_at, outcome_at + NEWS_LIFETIME)

    @classmethod
    def recipients(cls, ctx: PlanningContext) -> list[Recipient]:
        tx = ctx.tx
        outcome_at = ctx.deadline.runs_from
        meeting = read_meeting(tx, ctx.deadline.subject_id)
        has_outcome = bool(
            facts.list_motions(tx, meeting)
            or facts.list_unopposed_winners(tx, meeting)
            or facts.list_decisions(tx, meeting)
        )
        people = list_community_member_ids(tx) if has_outcome else ()
        # If the outcome's time has moved by less than `RESEND_THRESHOLD`, nobody gets the message again.
        member_ids = list_unnotified(tx, (cls,), meeting.id, outcome_at - RESEND_THRESHOLD, people)
        return list_recipients(tx, member_ids, cls(meeting.id, format_stamp(outcome_at)))

    @classmethod
    def belongs_to(cls, _tx: Transaction, deadline: Deadline, meeting: Meeting) -> bool:
        return deadline.subject_id == meeting.id

    def render(self, ctx: RenderContext) -> Card | None:
        meeting = read_meeting(ctx.tx, self.meeting_id)
        outcome_at = facts.find_outcome_time(ctx.tx, meeting)
        is_due = outcome_at <= ctx.tx.now and self.stamp == format_stamp(outcome_at)
        return cards.render_meeting_outcome(ctx.tx, meeting, ctx.reader, ctx.l10n) if is_due else None

    def render_expired(self, ctx: RenderContext) -> Card | None:
        meeting = read_meeting(ctx.tx, self.meeting_id)
        return cards.render_meeting_outcome(ctx.tx, meeting, ctx.reader, ctx.l10n)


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
        for minutes in tx.minutes.list_latest(limit=3):
            if minutes.published_at and tx.now < minutes.published_at + NEWS_LIFETIME:
                yield Deadline(minutes.meeting_id, minutes.published_at, minutes.published_at + NEWS_LIFETIME)

    @classmethod
    def recipients(cls, ctx: PlanningContext) -> list[Recipient]:
        """Returns everybody, except the secretaries whom Plenary has told that it will publish these minutes.

        People who see the announcement in a channel usually get no private message. Delegates and
        participants get one all the same (`despite_channel`).
        """
        tx = ctx.tx
        meeting_id = ctx.deadline.subject_id
        signed_up = list_attendees(tx, read_meeting(tx, meeting_id))
        present = list_people_present(tx.attendance.of_meeting(meeting_id))
        involved = {*signed_up, *present, *list_all_delegates(tx)}
        notified = tx.messages.list_readers(PublishMinutesNotice.list_names(), meeting_id)
        everybody = list_recipients(tx, list_community_member_ids(tx).difference(notified))
        return [
            replace(recipient, despite_channel=recipient.member.id in involved) for recipient in everybody
        ]

    @classmethod
    def list_channel_groups(cls, tx: Transaction, _subject_id: int) -> tuple[int]:
        """Returns the id of the group whose channels show the same announcement."""
        return (tx.groups.plenary.id,)

    def render(self, ctx: RenderContext) -> Card | None:
        minutes = ctx.tx.minutes.get(self.meeting_id)
        if minutes is None or minutes.published_at is None:
            return None
        read_button = ctx.l10n.button(
            "Read the minutes", "web", f"notes/{minutes.meeting_id}", style=Style.PRIMARY
        )
        return render_minutes_published(ctx.tx, minutes, ctx.l10n, read_button)
