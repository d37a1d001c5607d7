"""Begins and ends absences, during which alternates vote."""

from __future__ import annotations

from datetime import datetime

from bot.commands.due_timers import DueTimer
from bot.domain.instants import END_OF_WORKING_DAY, format_local_time, to_local
from bot.domain.keys import Key, join_key
from bot.facts.people import list_fellow_delegates
from bot.people.cards.absences import AbsenceChanged
from bot.ports import Transaction
from bot.ports.timers import TimerKind


def change_absence(tx: Transaction, member_id: int, until: datetime | None) -> None:
    """Makes somebody absent from now on, or present without `until`."""
    if tx.people.member(member_id).find_absence_end(tx.now):
        tx.deliveries.make_due_for_member(member_id)  # messages wait for the end that is replaced now
    tx.people.set(member_id, away_until=until)
    tx.absences.set_current(member_id, until or tx.now)
    partners = (partner.id for partner in list_fellow_delegates(tx, member_id))
    AbsenceChanged(member_id).send(tx, partners, key=join_key("away", member_id, tx.now))
    payload = {"until": until.isoformat()} if until else {}
    tx.log.append("away" if until else "back", Key.MEMBER.of(member_id), payload, member_id)


def plan_absence(tx: Transaction, member_id: int, since: datetime, until: datetime) -> None:
    """Replaces the absence that somebody has planned."""
    tx.absences.delete_planned(member_id)
    tx.absences.add(member_id, since, until)
    key = join_key("absence", member_id, since)
    tx.timers.ensure_due_by(key, TimerKind.ABSENCE_BEGINS, member_id, since)


def begin_absence(due: DueTimer) -> None:
    """Begins a planned absence, unless it was dropped or replaced."""
    absences = due.tx.absences.list_current_and_planned(due.subject_id)
    if any(absence.since == due.at for absence in absences):
        ends = (absence.until for absence in absences if absence.since <= due.tx.now)
        change_absence(due.tx, due.subject_id, max(ends))


def write_last_day(until: datetime, zone: str) -> str:
    """The end of an absence or a pause for a form: its day, with the time unless that is the usual one."""
    local = to_local(until, zone)
    return local.date().isoformat() if local.time() == END_OF_WORKING_DAY else format_local_time(until, zone)
