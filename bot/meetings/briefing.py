"""Who gets the briefing of a meeting, and when."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import datetime

from bot.domain.keys import join_key
from bot.domain.meetings.meetings import Attendance, Meeting
from bot.domain.people.people import Member
from bot.domain.prompts.prompts import Deadline, Prompt
from bot.facts.briefing import NOT_RESENT_WITHIN, find_briefing_time, find_round, list_manual_briefings
from bot.facts.meetings import find_own_answer, list_coming_meetings, read_meeting
from bot.meetings.audience import explain_coming, find_unmoved_meeting, list_untold, write_stamp
from bot.meetings.cards.briefing_message import adapt_briefing, render_briefing, render_invited_notice
from bot.meetings.cards.calendar_feeds import list_meeting_events
from bot.meetings.cards.changes import render_current
from bot.notifications.audience import Recipient, list_everybody
from bot.notifications.legacy import OldReminder, PromptKind, tell
from bot.notifications.notification import Notification
from bot.phrases import Localizer, gettext_noop
from bot.ports import Transaction
from bot.views import Card


def list_briefed(tx: Transaction, meeting: Meeting) -> set[int]:
    """Everybody who has not declined. The answer of a colleague does not count."""
    answers = tx.sign_ups.answers(meeting.id)
    return {member for member in list_everybody(tx) if answers.get(member) is not Attendance.NO}


def _list_briefings(tx: Transaction) -> Iterator[Deadline]:
    """The latest round of each briefing, and the planned one if it is still to come."""
    for meeting in list_coming_meetings(tx):
        if latest := find_round(tx, meeting):
            yield Deadline(meeting.id, latest.at, meeting.starts_at)
        if (planned := find_briefing_time(tx, meeting)) > tx.now:
            yield Deadline(meeting.id, planned, meeting.starts_at)


def _list_unbriefed(tx: Transaction, deadline: Deadline, *_: object) -> list[Recipient]:
    meeting = read_meeting(tx, deadline.subject_id)
    latest = find_round(tx, meeting)
    since = (
        latest.since if latest and latest.at == deadline.runs_from else deadline.runs_from - NOT_RESENT_WITHIN
    )
    return list_untold(tx, _BRIEFINGS, deadline, since, list_briefed(tx, meeting))


def _build_briefing_key(tx: Transaction, deadline: Deadline) -> str:
    manual = list_manual_briefings(tx, read_meeting(tx, deadline.subject_id))
    return join_key("briefing", deadline.subject_id, f"{deadline.runs_from:%Y%m%d}", len(manual))


def _has_briefing(
    tx: Transaction, meeting: Meeting, member: Member, since: datetime, *kinds: type[Notification]
) -> bool:
    sent = tx.messages.list_sent_to(member.id, 3, [kind.name for kind in kinds])
    return any(prompt.subject_id == meeting.id and at >= since for prompt, at in sent)


def _render_due_briefing(
    tx: Transaction, prompt: Prompt, member: Member, l10n: Localizer, _url: str
) -> Card | None:
    meeting = find_unmoved_meeting(tx, prompt)
    latest = find_round(tx, meeting) if meeting else None
    if meeting is None or latest is None or prompt.data != write_stamp(latest.at):
        return None
    if find_own_answer(tx, meeting, member) is Attendance.NO:
        return None
    if _has_briefing(tx, meeting, member, latest.since, BRIEFING_NOW, BRIEFING_AGAIN):
        return None
    return render_briefing(tx, meeting, l10n, prompt.due_at)


def _render_briefing(
    tx: Transaction, prompt: Prompt, _member: Member, l10n: Localizer, _url: str
) -> Card | None:
    meeting = read_meeting(tx, prompt.subject_id)
    return None if meeting.dropped_at else render_briefing(tx, meeting, l10n, prompt.due_at)


def _render_old_briefing(tx: Transaction, prompt: Prompt, member: Member, l10n: Localizer, url: str) -> Card:
    briefing = _render_briefing(tx, prompt, member, l10n, url)
    return briefing or render_current(read_meeting(tx, prompt.subject_id), l10n)


_TOPIC = gettext_noop("Briefing")


BRIEFING = OldReminder(
    "briefing",
    _render_due_briefing,
    afterwards=_render_old_briefing,
    topic=_TOPIC,
    deadlines=_list_briefings,
    readers=_list_unbriefed,
    for_invited=render_invited_notice,
    whom="participants",
    why=explain_coming,
    by_mail=adapt_briefing,
    channel_key=_build_briefing_key,
    has_start=True,
    asks_nothing=True,
    label=_TOPIC,
)
BRIEFING_NOW = PromptKind(
    "briefing-now",
    _render_briefing,
    afterwards=_render_old_briefing,
    topic=_TOPIC,
    why=explain_coming,
    calendar=list_meeting_events,
    by_mail=adapt_briefing,
)
"""For somebody who has just signed up, and is therefore awake."""
BRIEFING_AGAIN = PromptKind(
    "briefing-again",
    _render_briefing,
    afterwards=_render_old_briefing,
    topic=_TOPIC,
    why=explain_coming,
    by_mail=adapt_briefing,
)
"""The copy for the secretary who sends it. `bot.facts.briefing` repeats both names."""
_BRIEFINGS = (BRIEFING, BRIEFING_NOW, BRIEFING_AGAIN)


def send_late_briefing(tx: Transaction, meeting: Meeting, member: Member) -> None:
    """Sends the briefing to a member who has signed up after the others got it."""
    is_sent = tx.now < meeting.starts_at and BRIEFING.is_switched_on(tx)
    latest = find_round(tx, meeting) if is_sent else None
    if latest and not _has_briefing(tx, meeting, member, latest.since, *_BRIEFINGS):
        key = join_key(BRIEFING_NOW.name, meeting.id, write_stamp(latest.at))
        tell(tx, key, BRIEFING_NOW, meeting.id, [member.id], deadline=meeting.starts_at)
