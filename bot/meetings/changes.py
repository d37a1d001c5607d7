"""Who hears that a meeting has changed: people, channels, and the readers of its earlier messages."""

from __future__ import annotations

from datetime import datetime, timedelta

from bot.domain.calendar_events import Event
from bot.domain.expecting import expect
from bot.domain.keys import Key, split_key
from bot.domain.meetings.meetings import Attendance, Meeting
from bot.facts.changes import Facts, find_change_notice_time, find_differences, find_outdated_facts
from bot.facts.meeting_changes import Fact, affects_travel, collect_meeting_facts
from bot.facts.meetings import list_unopened_votes, read_meeting
from bot.meetings.announcements import MeetingStartReminder
from bot.meetings.briefing import BriefingCopy, LateBriefing, ScheduledBriefing
from bot.meetings.cards.calendar_feeds import list_meeting_events
from bot.meetings.cards.changes import render_change, render_current, render_invited_change
from bot.meetings.sign_up_reminders import SignUpLastCall, SignUpReminder
from bot.notifications.changes import ChangeNotice
from bot.notifications.notification import Notification, RenderContext
from bot.notifications.options import Position, Timing
from bot.phrases import gettext_noop
from bot.ports import Transaction
from bot.ports.timers import TimerKind
from bot.views import Card

TIME_TO_TRAVEL = timedelta(days=1)
"""From this long before a meeting, news of its date or place does not wait for the reader's hours."""


class MeetingChangeMessage(Notification):
    """Compares a meeting with what its reader has heard of it."""

    timing = Timing.IN_WORKING_HOURS
    position = Position.FIRST

    def read_change(self, tx: Transaction) -> tuple[int, Facts]:
        """The id of the meeting, and the changed facts as the reader knew them."""
        raise NotImplementedError

    def render(self, ctx: RenderContext) -> Card | None:
        meeting_id, heard = self.read_change(ctx.tx)
        return render_change(ctx.tx, read_meeting(ctx.tx, meeting_id), heard, ctx.reader, ctx.l10n)

    def render_expired(self, ctx: RenderContext) -> Card:
        meeting_id, _ = self.read_change(ctx.tx)
        return render_current(read_meeting(ctx.tx, meeting_id), ctx.l10n)

    def list_calendar_events(self, ctx: RenderContext) -> list[Event]:
        meeting_id, _ = self.read_change(ctx.tx)
        return list_meeting_events(ctx, meeting_id)


class MeetingChanged(ChangeNotice, MeetingChangeMessage):
    """Tells the people who know of a meeting that it has changed or is cancelled."""

    name = "meeting-changed"
    reason = gettext_noop(
        "You are receiving this message because you were notified of this meeting or are attending it."
    )

    def read_change(self, _tx: Transaction) -> tuple[int, Facts]:
        return self.subject_id, self.previous_facts

    def render_for_invited(self, ctx: RenderContext) -> Card | None:
        meeting = read_meeting(ctx.tx, self.subject_id)
        return render_invited_change(ctx.tx, meeting, self.previous_facts, ctx.l10n, ctx.url)


class MeetingMoved(MeetingChangeMessage):
    """A meeting has a new date. Only earlier versions sent this."""

    name = "meeting-moved"

    move_id: int

    def read_change(self, tx: Transaction) -> tuple[int, Facts]:
        move = tx.meetings.get_move(self.move_id)
        return move.meeting_id, {Fact.START: move.was.isoformat()}


class MeetingCancelled(MeetingChangeMessage):
    """A meeting is cancelled. Only earlier versions sent this."""

    name = "meeting-dropped"

    meeting_id: int

    def read_change(self, _tx: Transaction) -> tuple[int, Facts]:
        return self.meeting_id, {Fact.CANCELLED: ""}


class SessionChanged(MeetingChangeMessage):
    """A session has changed. Only earlier versions sent this."""

    name = "session-changed"

    session_id: int
    old_start: str
    """in ISO format, as in `Facts`"""

    def read_change(self, tx: Transaction) -> tuple[int, Facts]:
        session = expect(tx.sessions.get(self.session_id))
        return session.meeting_id, {Fact.SESSION.of(session.id): self.old_start}

    def list_calendar_events(self, ctx: RenderContext) -> list[Event]:
        session = ctx.tx.sessions.get(self.session_id)
        return list_meeting_events(ctx, session.meeting_id) if session else []


class MeetingLinkChanged(MeetingChangeMessage):
    """A meeting has a new link. Only earlier versions sent this."""

    name = "link-changed"

    meeting_id: int

    def read_change(self, _tx: Transaction) -> tuple[int, Facts]:
        return self.meeting_id, {Fact.LINK: ""}


_ABOUT_MEETING: tuple[type[Notification], ...] = (
    SignUpReminder,
    SignUpLastCall,
    ScheduledBriefing,
    LateBriefing,
    BriefingCopy,
    MeetingStartReminder,
    MeetingChanged,
    MeetingLinkChanged,
)
"""The messages that tell people of the meeting that is their subject."""


def list_informed(tx: Transaction, meeting: Meeting, *, with_declined: bool) -> set[int]:
    """The people who got a message about a meeting, answered its question, or prepared something for it."""
    answers = tx.sign_ups.answers(meeting.id)
    people = {
        *tx.messages.list_readers(
            [name for kind in _ABOUT_MEETING for name in kind.list_names()], meeting.id
        ),
        *answers,
        *(vote.mover_id for vote in list_unopened_votes(tx, meeting)),
        *(item.member_id for item in tx.agenda.of_meeting(meeting.id) if item.member_id),
    }
    return {person for person in people if with_declined or answers.get(person) is not Attendance.NO}


def tell_meeting_change(tx: Transaction, meeting: Meeting, before: Facts, actor_id: int | None) -> None:
    """Tells everybody who knows of a meeting, except the actor, what differs from `before`."""
    after = collect_meeting_facts(tx, meeting)
    changed = find_differences(before, after)
    if not changed:
        return
    is_major = affects_travel(changed)
    readers = list_informed(tx, meeting, with_declined=is_major) - {actor_id}
    starts_at = _find_first_affected(tx, meeting, changed, after)
    lead_time = TIME_TO_TRAVEL if is_major else timedelta(0)
    MeetingChanged.send_change(tx, meeting.id, before, after, readers, starts_at, lead_time)
    tx.meeting_changes.add_to_pending(meeting.id, changed)
    key = Key.MEETING.of(meeting.id, "changed")
    tx.timers.cancel(key)
    tx.timers.ensure_due_by(
        key, TimerKind.MEETING_CHANGED, meeting.id, find_change_notice_time(tx.now, starts_at)
    )


def _find_first_affected(tx: Transaction, meeting: Meeting, changed: Facts, after: Facts) -> datetime:
    """The earliest old or new start of the sessions that a change affects."""
    coming = [session for session in tx.sessions.of_meeting(meeting.id) if session.ends_at > tx.now]
    times = [
        datetime.fromisoformat(start)
        for number, was in Fact.SESSION.select(changed)
        for start in (was, after.get(Fact.SESSION.of(number)))
        if start
    ]
    if affects_travel(changed) or Fact.LINK in changed or not times:
        times += [session.starts_at for session in coming]
    return min(times, default=tx.now)


def show_meeting_change(tx: Transaction, meeting_id: int) -> None:
    """Posts a change in the channels that show something about the meeting, because edits are silent."""
    change = tx.meeting_changes.take_pending(meeting_id)
    sessions = [session.id for session in tx.sessions.of_meeting(meeting_id, with_cancelled=True)]
    channels: set[int] = set()
    for key in _list_shown_keys(tx, meeting_id, sessions):
        channels.update(tx.slots.conversations_showing(key))
    if change and find_outdated_facts(change.heard, collect_meeting_facts(tx, read_meeting(tx, meeting_id))):
        for channel in tx.conversations.list_followers(tx.groups.plenary.id):
            if channel.id in channels:
                tx.slots.show(Key.CHANGE.of(change.id), channel.id)


def _list_shown_keys(tx: Transaction, meeting_id: int, session_ids: list[int]) -> list[str]:
    """The keys of the messages in channels that show a meeting."""
    subjects = {
        *((kind, str(meeting_id)) for kind in (Key.AGENDA, "briefing", "digest")),
        *(("session", str(number)) for number in session_ids),
        *((Key.CHANGE, str(change.id)) for change in tx.meeting_changes.of_meeting(meeting_id)),
    }
    return [key for key in tx.slots.list_keys() if split_key(key) in subjects]
