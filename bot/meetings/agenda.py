"""Starts the agenda of a meeting and closes it, at its deadline or earlier."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import datetime

from bot.domain.keys import Key
from bot.domain.meetings.meetings import Meeting, Phase
from bot.facts.agenda import add_automatic_items
from bot.facts.briefing import find_briefing_time
from bot.facts.channels import show_to_community
from bot.facts.meetings import find_phases, has_no_time_for_papers
from bot.facts.routine import replan_routine_steps
from bot.ports import Transaction
from bot.ports.timers import TimerKind


def plan_agenda(tx: Transaction, meeting: Meeting) -> None:
    """Starts an agenda and plans when it closes. A deadline that moves to a later time opens it again."""
    due = find_phases(tx, meeting)[Phase.FREEZE]
    closed = tx.agenda.get_freeze(meeting.id)
    if due > tx.now and closed is not None and closed.member_id is None:
        tx.agenda.unfreeze(meeting.id)
    add_automatic_items(tx, meeting.id)
    if due <= tx.now:
        return
    # Each time has its own key, because a timer that has fired cannot be set again.
    key = Key.MEETING.of(meeting.id, "freeze", f"{due:%Y-%m-%dT%H:%M:%S}")
    tx.timers.set(key, TimerKind.AGENDA_FREEZE, meeting.id, due)


def place_items(tx: Transaction, meeting: Meeting, sessions: Mapping[int, int | None]) -> None:
    """Orders an agenda by hand. `sessions` has the session of each item's id, in the new order."""
    tx.agenda.set_order(list(sessions))
    tx.agenda.mark_ordered_by_hand(meeting.id)
    keep_in_sessions(tx, meeting, sessions)
    replan_routine_steps(tx)


def keep_in_sessions(tx: Transaction, meeting: Meeting, sessions: Mapping[int, int | None]) -> None:
    """Stores the session of each item's id. With only one session, they can still run on into a new one."""
    if len(tx.sessions.of_meeting(meeting.id)) == 1:
        return
    for item in tx.agenda.of_meeting(meeting.id):
        if sessions.get(item.id, item.session_id) != item.session_id:
            tx.agenda.change(item.id, session_id=sessions[item.id])


def freeze_when_due(tx: Transaction, meeting_id: int, due_at: datetime) -> None:
    """Closes an agenda if its deadline is still the time for which the timer was set."""
    meeting = tx.meetings.get(meeting_id)
    if meeting and meeting.dropped_at is None and find_phases(tx, meeting)[Phase.FREEZE] == due_at:
        freeze_agenda(tx, meeting.id)


def freeze_agenda(tx: Transaction, meeting_id: int, member_id: int | None = None) -> None:
    """Closes an agenda and shows it. `member_id` is None if it closes at its deadline."""
    add_automatic_items(tx, meeting_id)
    if not tx.agenda.freeze(meeting_id, member_id):
        return
    show_to_community(tx, Key.AGENDA.of(meeting_id))
    tx.log.append("agenda-closed", Key.MEETING.of(meeting_id), {}, member_id)


def keep_agenda_open(tx: Transaction, meeting: Meeting) -> None:
    """Gives new deadlines to a meeting that is too soon for the usual ones. Items are due at its start."""
    if meeting.starts_at <= tx.now:
        return
    due = find_phases(tx, meeting)
    if due[Phase.FREEZE] <= tx.now:
        tx.phases.set(meeting.id, Phase.FREEZE, meeting.starts_at)
    if due[Phase.PAPERS] <= tx.now or has_no_time_for_papers(tx, meeting):
        postpone_papers(tx, meeting)


def postpone_papers(tx: Transaction, meeting: Meeting) -> None:
    """Makes reports and papers due when the briefing goes out; at the start if that is at once."""
    briefed_at = find_briefing_time(tx, meeting)
    tx.phases.set(meeting.id, Phase.PAPERS, briefed_at if briefed_at > tx.now else meeting.starts_at)
