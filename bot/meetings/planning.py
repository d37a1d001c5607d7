"""Plans everything that is due for one meeting."""

from __future__ import annotations

from bot.domain.keys import Key
from bot.domain.meetings.agenda import OVERRUN
from bot.domain.meetings.meetings import Meeting
from bot.elections.timing import move_nominations
from bot.facts.routine import wake_routine
from bot.groups.standing import plan_standing
from bot.meetings.agenda import plan_agenda
from bot.minutes.versions import plan_minutes
from bot.ports import Transaction
from bot.ports.timers import TimerKind


def plan_meeting(tx: Transaction, meeting: Meeting) -> None:
    """Plans what is due for a meeting. It can run again, and has to when the date changes."""
    plan_standing(tx, meeting)
    plan_agenda(tx, meeting)
    plan_minutes(tx, meeting)
    _plan_day(tx, meeting)
    move_nominations(tx, meeting)
    wake_routine(tx)
    tx.timers.set(Key.MEETING.of(meeting.id, "over"), TimerKind.MEETING_OVER, meeting.id, meeting.ends_at)


def _plan_day(tx: Transaction, meeting: Meeting) -> None:
    """Has the members stored when the meeting ends, or at once if somebody has just ended it."""
    tx.days.keep_ended()
    end = meeting.ends_at + OVERRUN
    tx.timers.set(Key.MEETING.of(meeting.id, "day", end), TimerKind.MEETING_DAY, meeting.id, end)
