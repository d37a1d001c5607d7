"""Starts the agenda of a meeting, orders its items, and closes it at its deadline or earlier.

“Freezing” an agenda means closing it, after which ordinary members cannot change it. A “phase” is one of a
meeting's deadlines: `Phase.FREEZE` closes the agenda, and at `Phase.PAPERS` reports and papers are due. The
“briefing” is the message in which members get the agenda and the reports.

Plenary adds the “automatic” items itself, such as the opening, the groups' reports and the meeting's votes.
"""

from collections.abc import Mapping
from datetime import datetime

from bot.domain.keys import Key
from bot.domain.meetings.meetings import Meeting, Phase
from bot.facts.automatic_items import add_automatic_items
from bot.facts.briefing import find_briefing_time
from bot.facts.channels import show_to_community
from bot.facts.meetings import find_phases, has_no_time_for_papers
from bot.facts.routine import replan_routine_steps
from bot.ports import Transaction
from bot.ports.timers import TimerKind


def plan_agenda(tx: Transaction, meeting: Meeting) -> None:
    """Adds the automatic items to an agenda, and sets the timer that closes it.

    An agenda that has closed automatically opens again if its deadline has moved into the future.
    """
    closes_at = find_phases(tx, meeting)[Phase.FREEZE]
    # When the agenda was closed and by whom, or None while it is open.
    freeze = tx.agenda.get_freeze(meeting.id)
    has_closed_automatically = freeze is not None and freeze.member_id is None
    if has_closed_automatically and closes_at > tx.now:
        tx.agenda.unfreeze(meeting.id)
    add_automatic_items(tx, meeting.id)
    if closes_at <= tx.now:
        return
    # Each time has its own key, because a timer that has fired cannot be set again.
    key = Key.MEETING.of(meeting.id, "freeze", f"{closes_at:%Y-%m-%dT%H:%M:%S}")
    tx.timers.set(key, TimerKind.AGENDA_FREEZE, meeting.id, closes_at)


def save_manual_order(tx: Transaction, meeting: Meeting, session_ids: Mapping[int, int | None]) -> None:
    """Stores an order that a person has chosen. `session_ids` maps item ids, in that order, to sessions."""
    tx.agenda.set_order(list(session_ids))
    tx.agenda.mark_ordered_by_hand(meeting.id)
    pin_items_to_sessions(tx, meeting, session_ids)
    # Plenary may open votes by itself when their items begin, and these times have now changed.
    replan_routine_steps(tx)


def pin_items_to_sessions(tx: Transaction, meeting: Meeting, session_ids: Mapping[int, int | None]) -> None:
    """Stores the session of each item. `session_ids` maps item ids to session ids.

    Nothing is stored if the meeting has only one session, so that items can still overflow into a session
    that is added later.
    """
    if len(tx.sessions.of_meeting(meeting.id)) == 1:
        return
    for item in tx.agenda.of_meeting(meeting.id):
        if item.id in session_ids and session_ids[item.id] != item.session_id:
            tx.agenda.change(item.id, session_id=session_ids[item.id])


def freeze_when_due(tx: Transaction, meeting_id: int, due_at: datetime) -> None:
    """Closes an agenda, unless the meeting is cancelled or the deadline is no longer the timer's `due_at`."""
    meeting = tx.meetings.get(meeting_id)
    if meeting and meeting.cancelled_at is None and find_phases(tx, meeting)[Phase.FREEZE] == due_at:
        freeze_agenda(tx, meeting.id)


def freeze_agenda(tx: Transaction, meeting_id: int, member_id: int | None = None) -> None:
    """Closes an agenda and posts it in the channels. `member_id` is None if it closes at its deadline."""
    add_automatic_items(tx, meeting_id)
    was_open = tx.agenda.freeze(meeting_id, member_id)
    if not was_open:
        return
    show_to_community(tx, Key.AGENDA.of(meeting_id))
    tx.log.append("agenda-closed", Key.MEETING.of(meeting_id), {}, member_id)


def keep_agenda_open(tx: Transaction, meeting: Meeting) -> None:
    """Extends the deadlines of a meeting that is too soon for the usual ones.

    If the agenda's deadline has passed, the agenda closes when the meeting starts. Papers are postponed if
    their deadline has passed, or comes too soon after the previous meeting (`has_no_time_for_papers`).
    """
    if meeting.starts_at <= tx.now:
        return
    deadlines = find_phases(tx, meeting)
    if deadlines[Phase.FREEZE] <= tx.now:
        tx.phases.set(meeting.id, Phase.FREEZE, meeting.starts_at)
    if deadlines[Phase.PAPERS] <= tx.now or has_no_time_for_papers(tx, meeting):
        postpone_papers(tx, meeting)


def postpone_papers(tx: Transaction, meeting: Meeting) -> None:
    """Makes reports and papers due when the briefing is sent.

    If the briefing is already due, they are due when the meeting starts.
    """
    briefed_at = find_briefing_time(tx, meeting)
    tx.phases.set(meeting.id, Phase.PAPERS, briefed_at if briefed_at > tx.now else meeting.starts_at)
