"""Sends a meeting's formal notice to every member, and tells the secretaries how that went (RULES §3)."""

from bot.domain.keys import Key, join_key
from bot.domain.meetings.meetings import Meeting
from bot.domain.meetings.notices import find_notice_time, has_moved_since_notice, is_notice_short
from bot.facts.agenda import list_agenda_items
from bot.facts.meetings import read_meeting
from bot.facts.notices import digest_business
from bot.facts.prompts import list_secretary_ids
from bot.meetings.agenda import freeze_agenda
from bot.meetings.cards.notices import MeetingNotice, NoticeSent
from bot.notifications.audience import list_community_member_ids
from bot.ports import Transaction
from bot.ports.timers import TimerKind


def plan_notice(tx: Transaction, meeting: Meeting) -> None:
    """Sets the timer of a meeting's notice. If the meeting moves after it, the secretaries get a message."""
    due_at = find_notice_time(meeting)
    if due_at is None or meeting.cancelled_at or meeting.starts_at <= tx.now:
        return
    if meeting.notice_sent_at is None:
        # Each time has its own key, because a timer that has fired cannot be set again.
        due_at = max(due_at, tx.now)
        tx.timers.set(
            Key.MEETING.of(meeting.id, "notice", due_at), TimerKind.MEETING_NOTICE, meeting.id, due_at
        )
    elif is_notice_short(meeting, tx.now) or has_moved_since_notice(meeting):
        _tell_secretaries(tx, meeting)


def send_notice_if_due(tx: Transaction, meeting_id: int) -> None:
    """Closes the agenda, notes what it has, and sends the notice."""
    tx.groups.lock(tx.groups.plenary.id)  # two timers of one meeting may be due at once
    meeting = read_meeting(tx, meeting_id)
    due_at = find_notice_time(meeting)
    if (
        due_at is None
        or meeting.notice_sent_at
        or meeting.cancelled_at
        or not due_at <= tx.now < meeting.starts_at
    ):
        return
    freeze_agenda(tx, meeting.id)
    for item in list_agenda_items(tx, meeting):
        if not item.is_pending:
            tx.agenda.change(item.id, notice_digest=digest_business(tx, item))
    tx.meetings.mark_notice_sent(meeting)
    tx.log.append("notice-sent", Key.MEETING.of(meeting.id), {"days": meeting.notice_days})
    key = join_key(MeetingNotice.name, meeting.id)
    MeetingNotice(meeting.id).send(tx, list_community_member_ids(tx), key=key, deadline=meeting.starts_at)
    _tell_secretaries(tx, meeting)


def _tell_secretaries(tx: Transaction, meeting: Meeting) -> None:
    key = join_key(NoticeSent.name, meeting.id, meeting.starts_at)
    NoticeSent(meeting.id).send(tx, list_secretary_ids(tx), key=key, deadline=meeting.starts_at)
