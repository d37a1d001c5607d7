"""Who gets the last call, the reminders of a meeting and its sessions, its outcome and its minutes."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace

from bot.domain.community import PromptRule
from bot.domain.keys import join_key
from bot.domain.meetings.attendance import list_people_present
from bot.domain.meetings.meetings import Attendance, Meeting
from bot.domain.meetings.sessions import Session
from bot.domain.people.delegations import Rank
from bot.domain.people.people import Member
from bot.domain.prompts.prompts import BEGINNING_OF_TIME, Deadline, Prompt
from bot.facts import decisions as facts
from bot.facts.briefing import NOT_RESENT_WITHIN
from bot.facts.meetings import (
    find_own_answer,
    list_all_delegates,
    list_attendees,
    list_coming_meeting_starts,
    list_delegates,
    read_meeting,
)
from bot.facts.prompts import NEWS_FOR
from bot.meetings.audience import (
    explain_coming,
    explain_delegate,
    find_unmoved_meeting,
    list_untold,
    write_stamp,
)
from bot.meetings.briefing import BRIEFING_NOW, send_late_briefing
from bot.meetings.cards import announcements as cards
from bot.meetings.cards.sign_ups import render_registration_over
from bot.meetings.prompts import REGISTRATION, SIGNED_OFF
from bot.meetings.routine import PUBLISH_NOTICE
from bot.notifications.audience import Recipient, list_everybody, list_recipients
from bot.notifications.legacy import OldReminder
from bot.notifications.reminder import History
from bot.phrases import Localizer, gettext_noop
from bot.ports import Transaction
from bot.views import Card


def follow_answer(tx: Transaction, meeting: Meeting, member: Member) -> None:
    """Sends the briefing to somebody who signs up late."""
    if find_own_answer(tx, meeting, member) is Attendance.NO:
        return
    send_late_briefing(tx, meeting, member)


def _list_undecided(tx: Transaction, deadline: Deadline, *_: object) -> list[Recipient]:
    """The delegates and alternates who have not answered themselves."""
    organisations = tx.organisations.all()
    tx.read_people(organisations)
    asked = {member for own in organisations for member in list_delegates(tx, own.id, *Rank)}
    return list_recipients(tx, asked - tx.sign_ups.answers(deadline.subject_id).keys())


LAST_CALL = OldReminder(
    "last-call",
    cards.render_last_call,
    afterwards=render_registration_over,
    topic=gettext_noop("Last call to sign up"),
    deadlines=list_coming_meeting_starts,
    readers=_list_undecided,
    whom="delegates",
    why=explain_delegate,
    label=gettext_noop("Last call to sign up"),
    repeats=REGISTRATION,
    skips_absent=True,
    is_to_do=False,  # the list finds a missing sign-up without this message
)


def _list_coming(tx: Transaction, deadline: Deadline, rule: PromptRule, _history: History) -> list[Recipient]:
    """Those who come. If the briefing or the last call has just told them when, they need no reminder."""
    lately = deadline.at - max(rule.before) - NOT_RESENT_WITHIN / 2
    late = tx.deliveries.list_recent([BRIEFING_NOW.name, LAST_CALL.name], deadline, lately)
    coming = list_attendees(tx, read_meeting(tx, deadline.subject_id))
    return list_recipients(tx, coming.keys() - {posted.prompt.member_id for posted in late})


def _render_eve(tx: Transaction, prompt: Prompt, member: Member, l10n: Localizer, _url: str) -> Card | None:
    meeting = find_unmoved_meeting(tx, prompt)
    return cards.render_eve(tx, meeting, member, l10n) if meeting else None


EVE = OldReminder(
    "eve",
    _render_eve,
    afterwards=cards.render_eve_over,
    topic=gettext_noop("The meeting begins soon"),
    deadlines=list_coming_meeting_starts,
    readers=_list_coming,
    whom="participants",
    why=explain_coming,
    asks_nothing=True,
    label=gettext_noop("The meeting begins soon"),
)


def _list_sessions(tx: Transaction) -> Iterator[Deadline]:
    for meeting in tx.meetings.upcoming():
        coming = (session for session in tx.sessions.of_meeting(meeting.id) if session.starts_at > tx.now)
        yield from (Deadline(session.id, BEGINNING_OF_TIME, session.starts_at) for session in coming)


def _list_online(tx: Transaction, deadline: Deadline, *_: object) -> list[Recipient]:
    session = tx.sessions.get(deadline.subject_id)
    coming = list_attendees(tx, read_meeting(tx, session.meeting_id)) if session else {}
    return list_recipients(tx, [member for member, how in coming.items() if how is Attendance.ONLINE])


def _render_coming_session(
    tx: Transaction, prompt: Prompt, member: Member, l10n: Localizer, url: str
) -> Card | None:
    """None once the session has begun: after an outage the message is left out."""
    session = tx.sessions.get(prompt.subject_id)
    if session is None or session.dropped_at or not tx.now < session.starts_at == prompt.deadline:
        return None
    is_online = find_own_answer(tx, read_meeting(tx, session.meeting_id), member) is Attendance.ONLINE
    return _render_session(tx, prompt, member, l10n, url) if is_online else None


def _render_session(
    tx: Transaction, prompt: Prompt, member: Member, l10n: Localizer, _url: str
) -> Card | None:
    session = tx.sessions.get(prompt.subject_id)
    if session is None:
        return None
    return cards.render_session(tx, session, member, l10n, has_moved=session.starts_at != prompt.deadline)


def render_session_notice(tx: Transaction, session: Session, key: str, l10n: Localizer) -> Card:
    """What the channel's message with this key says now."""
    has_moved = not key.endswith(write_stamp(session.starts_at))
    return cards.render_session(tx, session, None, l10n, has_moved=has_moved)


def _build_session_key(_tx: Transaction, deadline: Deadline) -> str:
    return join_key("session", deadline.subject_id, write_stamp(deadline.at))


def is_too_late(tx: Transaction, key: str) -> bool:
    """Whether a notice calls to a session that has begun, moved or been cancelled."""
    if not key.startswith("session:"):
        return False
    return key not in (_build_session_key(tx, start) for start in _list_sessions(tx))


def _is_session_of(tx: Transaction, deadline: Deadline, meeting: Meeting) -> bool:
    return any(session.id == deadline.subject_id for session in tx.sessions.of_meeting(meeting.id))


SESSION = OldReminder(
    "session",
    _render_coming_session,
    afterwards=_render_session,
    topic=gettext_noop("The link, shortly before each session"),
    deadlines=_list_sessions,
    readers=_list_online,
    whom="participants",
    why=gettext_noop("You get this because you join online."),
    channel_key=_build_session_key,
    asks_nothing=True,
    punctual=True,
    waits=False,
    label=gettext_noop("The link, shortly before each session"),
    belongs_to=_is_session_of,
)


def _list_outcomes(tx: Transaction) -> Iterator[Deadline]:
    last = tx.meetings.last()
    for meeting in dict.fromkeys([*([last] if last else []), *tx.meetings.upcoming()]):
        at = facts.find_outcome_time(tx, meeting)
        if tx.now < at + NEWS_FOR:
            yield Deadline(meeting.id, at, at + NEWS_FOR)


def _list_outcome_readers(tx: Transaction, deadline: Deadline, *_: object) -> list[Recipient]:
    meeting = read_meeting(tx, deadline.subject_id)
    outcomes = (facts.list_motions, facts.list_unopposed, facts.list_decisions)
    has_outcome = any(list_outcomes(tx, meeting) for list_outcomes in outcomes)
    people = list_everybody(tx) if has_outcome else ()
    return list_untold(tx, (OUTCOME,), deadline, deadline.runs_from - NOT_RESENT_WITHIN, people)


def _render_due_outcome(
    tx: Transaction, prompt: Prompt, member: Member, l10n: Localizer, url: str
) -> Card | None:
    at = facts.find_outcome_time(tx, read_meeting(tx, prompt.subject_id))
    is_due = at <= tx.now and prompt.data == write_stamp(at)
    return _render_outcome(tx, prompt, member, l10n, url) if is_due else None


def _render_outcome(
    tx: Transaction, prompt: Prompt, member: Member, l10n: Localizer, _url: str
) -> Card | None:
    return cards.render_outcome(tx, read_meeting(tx, prompt.subject_id), member, l10n)


def _is_outcome_of(_tx: Transaction, deadline: Deadline, meeting: Meeting) -> bool:
    return deadline.subject_id == meeting.id


OUTCOME = OldReminder(
    "outcome",
    _render_due_outcome,
    afterwards=_render_outcome,
    topic=gettext_noop("What was decided"),
    deadlines=_list_outcomes,
    readers=_list_outcome_readers,
    whom="everybody",
    why=gettext_noop("Everybody gets this after a meeting."),
    has_start=True,
    asks_nothing=True,
    optional=True,
    label=gettext_noop("What was decided"),
    belongs_to=_is_outcome_of,
)


def _list_published(tx: Transaction) -> Iterator[Deadline]:
    for minutes in tx.minutes.list_latest(3):
        if minutes.published_at and tx.now < minutes.published_at + NEWS_FOR:
            yield Deadline(minutes.meeting_id, minutes.published_at, minutes.published_at + NEWS_FOR)


def _list_minutes_readers(tx: Transaction, deadline: Deadline, *_: object) -> list[Recipient]:
    """Everybody. Delegates and those who came get their own message, even if they are in a channel.

    Secretaries need none if Plenary has told them that it will publish these minutes.
    """
    coming = list_attendees(tx, read_meeting(tx, deadline.subject_id))
    present = list_people_present(tx.attendance.of_meeting(deadline.subject_id))
    involved = {*coming, *present, *list_all_delegates(tx)}
    notified = tx.messages.list_readers(PUBLISH_NOTICE.list_names(), deadline.subject_id)
    everybody = list_recipients(tx, list_everybody(tx).difference(notified))
    return [replace(one, despite_channel=one.member.id in involved) for one in everybody]


MINUTES = OldReminder(
    "minutes",
    cards.render_published,
    topic=gettext_noop("Minutes"),
    deadlines=_list_published,
    readers=_list_minutes_readers,
    channels=lambda tx, _meeting_id: (tx.groups.plenary.id,),
    whom="participants",
    why=gettext_noop("Everybody gets this after a meeting."),
    has_start=True,
    asks_nothing=True,
    optional=True,
)


def is_sign_up_request(tx: Transaction, reference: str, reader_id: int) -> bool:
    """Whether a private message only asks its reader to sign up. It then shows the answer by itself."""
    message = tx.messages.find(reference, reader_id) if reference else None
    asking = (REGISTRATION.name, LAST_CALL.name, SIGNED_OFF.name)
    return message is not None and all(prompt.kind in asking for prompt in message.prompts)
