"""Who hears that a meeting has changed: people, channels, and the readers of its earlier messages."""

from __future__ import annotations

from datetime import datetime, timedelta
from functools import partial

from bot.domain.expecting import expect
from bot.domain.keys import Key, split_key
from bot.domain.meetings.meetings import Attendance, Meeting
from bot.domain.people.people import Member
from bot.domain.policy import Action
from bot.domain.prompts.prompts import Prompt
from bot.facts.changes import Facts, find_differences, find_outdated, find_telling_time
from bot.facts.meeting_changes import Fact, affects_travel, collect_facts
from bot.facts.meetings import list_unopened_votes, read_meeting
from bot.meetings.announcements import EVE, LAST_CALL
from bot.meetings.briefing import BRIEFING, BRIEFING_AGAIN, BRIEFING_NOW
from bot.meetings.cards.calendar_feeds import list_meeting_events, list_moved_events, list_session_events
from bot.meetings.cards.changes import render_change, render_current, render_invited_change
from bot.meetings.cards.rescheduling import render_open_at_move
from bot.meetings.prompts import REGISTRATION
from bot.notifications.legacy import PromptKind, read_heard, tell_change
from bot.phrases import Localizer, gettext_noop
from bot.ports import Transaction
from bot.ports.timers import TimerKind
from bot.views import Card

TIME_TO_TRAVEL = timedelta(days=1)
"""From this long before a meeting, news of its date or place does not wait for the reader's hours."""


def _read_change(tx: Transaction, prompt: Prompt) -> tuple[int, Facts]:
    """The meeting of a prompt and what its reader has heard, also for the kinds of earlier versions."""
    if prompt.kind == MEETING_MOVED.name:
        move = tx.meetings.get_move(prompt.subject_id)
        return move.meeting_id, {Fact.START: move.was.isoformat()}
    if prompt.kind == SESSION_CHANGED.name:
        session = expect(tx.sessions.get(prompt.subject_id))
        return session.meeting_id, {Fact.SESSION.of(session.id): prompt.data}
    if prompt.kind == LINK_CHANGED.name:
        return prompt.subject_id, {Fact.LINK: ""}
    if prompt.kind == MEETING_DROPPED.name:
        return prompt.subject_id, {Fact.CANCELLED: ""}
    return prompt.subject_id, read_heard(prompt)


def _render_change(
    tx: Transaction, prompt: Prompt, member: Member, l10n: Localizer, _url: str
) -> Card | None:
    meeting_id, heard = _read_change(tx, prompt)
    return render_change(tx, read_meeting(tx, meeting_id), heard, member, l10n)


def _render_for_invited(
    tx: Transaction, prompt: Prompt, _member: Member, l10n: Localizer, invitation: str
) -> Card | None:
    return render_invited_change(
        tx, read_meeting(tx, prompt.subject_id), read_heard(prompt), l10n, invitation
    )


def _render_current(tx: Transaction, prompt: Prompt, _member: Member, l10n: Localizer, _url: str) -> Card:
    meeting_id, _ = _read_change(tx, prompt)
    return render_current(read_meeting(tx, meeting_id), l10n)


MEETING_CHANGED = PromptKind(
    "meeting-changed",
    _render_change,
    afterwards=_render_current,
    waits=True,
    collects=True,
    comes_first=True,
    for_invited=_render_for_invited,
    why=gettext_noop("You get this because you have heard of this meeting or take part in it."),
    calendar=list_meeting_events,
)
OPEN_AT_MOVE = PromptKind(
    "open-at-move",
    render_open_at_move,
    topic=gettext_noop("New date for the meeting"),
    right=Action.OPEN_PLENARY_VOTE,
)

# Only earlier versions have planned these four.
_declare_earlier = partial(
    PromptKind, card=_render_change, afterwards=_render_current, waits=True, comes_first=True
)
MEETING_MOVED = _declare_earlier("meeting-moved", calendar=list_moved_events)
MEETING_DROPPED = _declare_earlier("meeting-dropped", calendar=list_meeting_events)
SESSION_CHANGED = _declare_earlier("session-changed", calendar=list_session_events)
LINK_CHANGED = _declare_earlier("link-changed", calendar=list_meeting_events)

_ABOUT_MEETING = (
    REGISTRATION, LAST_CALL, BRIEFING, BRIEFING_NOW, BRIEFING_AGAIN, EVE, MEETING_CHANGED, LINK_CHANGED,
)  # fmt: skip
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
    after = collect_facts(tx, meeting)
    changed = find_differences(before, after)
    if not changed:
        return
    is_major = affects_travel(changed)
    readers = list_informed(tx, meeting, with_declined=is_major) - {actor_id}
    starts_at = _find_first_affected(tx, meeting, changed, after)
    notice = TIME_TO_TRAVEL if is_major else timedelta(0)
    tell_change(tx, MEETING_CHANGED, meeting.id, before, after, readers, starts_at, notice)
    tx.meeting_changes.collect(meeting.id, changed)
    key = Key.MEETING.of(meeting.id, "changed")
    tx.timers.cancel(key)
    tx.timers.hasten(key, TimerKind.MEETING_CHANGED, meeting.id, find_telling_time(tx.now, starts_at))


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
    change = tx.meeting_changes.take_collected(meeting_id)
    sessions = [session.id for session in tx.sessions.of_meeting(meeting_id, dropped=True)]
    channels: set[int] = set()
    for key in _list_shown_keys(tx, meeting_id, sessions):
        channels.update(tx.slots.conversations_showing(key))
    if change and find_outdated(change.heard, collect_facts(tx, read_meeting(tx, meeting_id))):
        for channel in tx.conversations.followers(tx.groups.plenary.id):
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
