"""Announces changes of a meeting to the people and channels that know of it.

`Facts` is a snapshot of a meeting as a map of texts, such as "start" to a time. A message about a change
stores the old values of the facts that have changed. When it is rendered, it names only those that still
differ from the meeting. Messages are delayed a little, so that quick corrections share one.

For private messages, the base class `ChangeNotice` does this merging. For channels, the old values are
collected in the meeting's “pending” change, which a timer then posts.
"""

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
from bot.meetings.cards.changes import render_current_times, render_invited_change, render_meeting_change
from bot.meetings.cards.notices import MeetingNotice
from bot.meetings.sign_up_reminders import SignUpLastCall, SignUpReminder
from bot.notifications.changes import ChangeNotice
from bot.notifications.notification import Notification, RenderContext
from bot.notifications.options import Position, Timing
from bot.phrases import gettext_noop
from bot.ports import Transaction
from bot.ports.timers import TimerKind
from bot.views import Card

TRAVEL_LEAD_TIME = timedelta(days=1)
"""From this long before a meeting, a new date or location is announced even outside working hours."""


class MeetingChangeMessage(Notification):
    """The base class of messages that compare a meeting with the details that their reader received."""

    timing = Timing.IN_WORKING_HOURS
    position = Position.FIRST

    def read_change(self, tx: Transaction) -> tuple[int, Facts]:
        """Returns the id of the meeting, and the old values of the facts that have changed."""
        raise NotImplementedError

    def render(self, ctx: RenderContext) -> Card | None:
        meeting_id, old_facts = self.read_change(ctx.tx)
        meeting = read_meeting(ctx.tx, meeting_id)
        return render_meeting_change(ctx.tx, meeting, old_facts, ctx.reader, ctx.l10n)

    def render_expired(self, ctx: RenderContext) -> Card:
        meeting_id, _ = self.read_change(ctx.tx)
        return render_current_times(read_meeting(ctx.tx, meeting_id), ctx.l10n)

    def list_calendar_events(self, ctx: RenderContext) -> list[Event]:
        meeting_id, _ = self.read_change(ctx.tx)
        return list_meeting_events(ctx, meeting_id)


class MeetingChanged(ChangeNotice, MeetingChangeMessage):
    """Tells the people who know of a meeting that it has changed or is cancelled.

    It inherits two fields: `subject_id` is the meeting's id, and `previous_facts` has the old values.
    """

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
    """In ISO format, as in `Facts`."""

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


_MEETING_MESSAGE_KINDS: tuple[type[Notification], ...] = (
    MeetingNotice,
    SignUpReminder,
    SignUpLastCall,
    ScheduledBriefing,
    LateBriefing,
    BriefingCopy,
    MeetingStartReminder,
    MeetingChanged,
    MeetingLinkChanged,
)
"""The messages from which people know of a meeting. Their subject is the meeting's id."""


def list_informed(tx: Transaction, meeting: Meeting, *, with_declined: bool) -> set[int]:
    """Returns the ids of the people who know of a meeting.

    They have got a message about it, answered whether they are coming, or proposed a vote or an agenda item.
    """
    answers = tx.sign_ups.answers(meeting.id)
    kind_names = [name for kind in _MEETING_MESSAGE_KINDS for name in kind.list_names()]
    people = {
        *tx.messages.list_readers(kind_names, meeting.id),
        *answers,
        *(vote.mover_id for vote in list_unopened_votes(tx, meeting)),
        *(item.member_id for item in tx.agenda.of_meeting(meeting.id) if item.member_id),
    }
    return {person for person in people if with_declined or answers.get(person) is not Attendance.NO}


def announce_meeting_change(tx: Transaction, meeting: Meeting, before: Facts, actor_id: int | None) -> None:
    """Notifies everybody who knows of a meeting, except the actor, of what differs from `before`.

    It also sets the timer that posts the change in channels. People who have declined are notified only if
    the change affects travel, that is, the date or the location.
    """
    after = collect_meeting_facts(tx, meeting)
    changed = find_differences(before, after)
    if not changed:
        return
    is_major = affects_travel(changed)
    readers = list_informed(tx, meeting, with_declined=is_major) - {actor_id}
    starts_at = _find_first_affected_start(tx, meeting, changed, after)
    lead_time = TRAVEL_LEAD_TIME if is_major else timedelta(0)
    # The message waits for its reader's working hours only if they begin more than `lead_time` before
    # `starts_at`.
    MeetingChanged.send_change(tx, meeting.id, before, after, readers, starts_at, lead_time)
    tx.meeting_changes.add_to_pending(meeting.id, changed)
    key = Key.MEETING.of(meeting.id, "changed")
    tx.timers.cancel(key)  # to restart the wait, because `ensure_due_by` never moves a timer to later
    tx.timers.ensure_due_by(
        key, TimerKind.MEETING_CHANGED, meeting.id, find_change_notice_time(tx.now, starts_at)
    )


def _find_first_affected_start(tx: Transaction, meeting: Meeting, changed: Facts, after: Facts) -> datetime:
    """Returns the earliest old or new start of the sessions that a change affects."""
    coming_sessions = [session for session in tx.sessions.of_meeting(meeting.id) if session.ends_at > tx.now]
    times: list[datetime] = []
    # `changed` has the old values, such as "session:7" with the old start of session 7, or "" if it is new.
    for session_id, old_start in Fact.SESSION.select(changed):
        new_start = after.get(Fact.SESSION.of(session_id))
        times += [datetime.fromisoformat(start) for start in (old_start, new_start) if start]
    affects_all_sessions = affects_travel(changed) or Fact.LINK in changed
    if affects_all_sessions or not times:
        times += [session.starts_at for session in coming_sessions]
    return min(times, default=tx.now)


def post_meeting_change(tx: Transaction, meeting_id: int) -> None:
    """Posts the collected changes in the channels that already have a message about the meeting.

    It needs a new message, because editing the old ones notifies nobody.
    """
    change = tx.meeting_changes.take_pending(meeting_id)
    session_ids = [session.id for session in tx.sessions.of_meeting(meeting_id, with_cancelled=True)]
    channel_ids: set[int] = set()
    for key in _list_shown_keys(tx, meeting_id, session_ids):
        channel_ids.update(tx.slots.conversations_showing(key))
    if not change:
        return
    # These are the values that the channels were last told.
    old_facts = change.old_facts
    current_facts = collect_meeting_facts(tx, read_meeting(tx, meeting_id))
    if not find_outdated_facts(old_facts, current_facts):  # the changes have been undone
        return
    for channel in tx.conversations.list_followers(tx.groups.plenary.id):
        if channel.id in channel_ids:
            tx.slots.show(Key.CHANGE.of(change.id), channel.id)


def _list_shown_keys(tx: Transaction, meeting_id: int, session_ids: list[int]) -> list[str]:
    """Returns the keys of the channel messages (“slots”) that are about this meeting or its sessions.

    A key begins with a kind and an id, such as "session:7".
    """
    subjects = {
        *((kind, str(meeting_id)) for kind in (Key.AGENDA, "briefing", "digest")),
        *(("session", str(session_id)) for session_id in session_ids),
        *((Key.CHANGE, str(change.id)) for change in tx.meeting_changes.of_meeting(meeting_id)),
    }
    return [key for key in tx.slots.list_keys() if split_key(key) in subjects]
