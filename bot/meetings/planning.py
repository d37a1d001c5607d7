"""Sets the timers for everything that is due before, during and after one meeting.

These concern the organisations' standing (whether they count as active), the agenda, the minutes,
nominations, and the “routine steps” that Plenary can take by itself, such as opening a vote.

A meeting also gets a snapshot in `tx.days`, so that its minutes have the members and the quorum rule as they
were on its day. The timer `MEETING_DAY` calls `store_meeting_snapshot` for that.
"""

from datetime import datetime

from bot.domain.keys import Key
from bot.domain.meetings.meeting_progress import MAX_OVERRUN
from bot.domain.meetings.meetings import Meeting
from bot.elections.timing import reschedule_nominations
from bot.facts.meeting_quorum import read_current_quorum_rule
from bot.facts.routine import replan_routine_steps
from bot.groups.standing import plan_standing
from bot.meetings.agenda import plan_agenda
from bot.meetings.notices import plan_notice
from bot.minutes.versions import schedule_minutes_draft
from bot.ports import Transaction
from bot.ports.timers import TimerKind


def plan_meeting(tx: Transaction, meeting: Meeting) -> None:
    """Sets the timers of a meeting. It is idempotent, and must be called again when the date changes."""
    plan_standing(tx, meeting)
    plan_agenda(tx, meeting)
    plan_notice(tx, meeting)
    schedule_minutes_draft(tx, meeting)
    _plan_snapshots(tx, meeting)
    reschedule_nominations(tx, meeting)
    replan_routine_steps(tx)
    tx.timers.set(Key.MEETING.of(meeting.id, "over"), TimerKind.MEETING_OVER, meeting.id, meeting.ends_at)


def _plan_snapshots(tx: Transaction, meeting: Meeting) -> None:
    """Sets the timers that store a club's quorum rule when the meeting begins, and the members when it ends.

    If the meeting has already been ended, the members are stored at once.
    """
    tx.days.snapshot_ended_meetings()
    if tx.community.is_club and tx.now < meeting.starts_at:
        start = meeting.starts_at
        tx.timers.set(Key.MEETING.of(meeting.id, "begun", start), TimerKind.MEETING_DAY, meeting.id, start)
    end = meeting.ends_at + MAX_OVERRUN
    tx.timers.set(Key.MEETING.of(meeting.id, "day", end), TimerKind.MEETING_DAY, meeting.id, end)


def store_meeting_snapshot(tx: Transaction, meeting_id: int, due_at: datetime) -> None:
    """Stores what the minutes need to know about the day of a meeting: its members and its quorum rule.

    It runs after the meeting's end, and in a club also at its start. Members are stored only once the meeting
    has ended. Only a club has a quorum rule for a whole meeting, and `save_quorum` keeps the first one that
    is stored.
    """
    tx.days.snapshot_ended_meetings()
    meeting = tx.meetings.get(meeting_id)
    if meeting is None or not meeting.has_begun(tx.now):
        return
    if due_at == meeting.starts_at:  # a postponed meeting begins again, so replace its rule
        tx.days.delete_quorum(meeting_id)
    if rule := read_current_quorum_rule(tx):
        tx.days.save_quorum(meeting_id, rule)
