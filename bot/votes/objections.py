"""What happens to an objection: its withdrawal, and the wait for its author after corrections (RULES §4)."""

from __future__ import annotations

from collections.abc import Collection, Iterable
from datetime import datetime

from bot.domain.keys import Key, join_key
from bot.domain.people.people import Member
from bot.domain.prompts.daytime import find_latest_within_hours
from bot.domain.prompts.prompts import FINAL_DAY_WINDOW
from bot.domain.votes.consensus import ConsensusCall
from bot.domain.votes.history import Step, StepKind
from bot.domain.votes.votes import Vote, VoteState
from bot.facts import votes as facts
from bot.ports import Transaction
from bot.ports.timers import TimerKind
from bot.votes.cards.consensus_notices import ObjectionNotice, ObjectionWithdrawn
from bot.votes.cards.objection_notices import ObjectionStands, ObjectorAsked, ObjectorReminded, wake_call
from bot.votes.officers import list_certifiers


def withdraw_objection(tx: Transaction, vote: Vote, objection: Step, by: int | None) -> None:
    """Withdraws an objection to a locked call. Without `by`, it has lapsed."""
    call = facts.read_consensus_call(tx, vote)
    tx.vote_history.add_step(vote.id, StepKind.WITHDREW, by, objection.unit)
    tx.log.append("objection-withdrawn", Key.VOTE.of(vote.id), {"unit": objection.unit}, by)
    if len(call.objections) == 1:
        tx.votes.set_deadline(vote.id, call.deadline_if_resumed(tx.now))
    announce_objection(tx, facts.read_vote(tx, vote.id), ObjectionWithdrawn, by)


def announce_objection(tx: Transaction, vote: Vote, happened: type[ObjectionNotice], by: int | None) -> None:
    """Sets the timers to the new end of the call, and tells everybody else concerned."""
    call = plan_call(tx, vote)
    number = len(tx.vote_history.steps(vote.id))
    concerned = {*facts.list_asked_member_ids(tx, vote), *facts.list_possible_movers(tx, vote)}
    key = join_key(happened.name, vote.id, number)
    happened(vote.id, number).send(tx, concerned - {by}, key=key, deadline=call.ends_at)


def plan_call(tx: Transaction, vote: Vote) -> ConsensusCall:
    """Sets the timers of an open vote after a step that may have moved its end."""
    call = facts.read_consensus_call(tx, vote)
    tx.timers.set(Key.VOTE.of(vote.id, "close"), TimerKind.VOTE_CLOSE, vote.id, call.ends_at)
    if call.objections and tx.minutes.find_by_consensus_call(vote.id):
        wake_call(tx, vote.id, tx.now)
    return call


def ask_objectors(
    tx: Transaction, vote: Vote, objections: Collection[Step], version: int, by: int
) -> set[int]:
    """Asks whether this version of the minutes settles these objections, and returns who is asked.

    It also repeats each earlier question that was never delivered.
    """
    for objection in objections:
        tx.vote_history.add_step(vote.id, StepKind.ANSWERED, by, objection.unit)
        tx.log.append("objection-answered", Key.VOTE.of(vote.id), {"unit": objection.unit}, by)
    undelivered = [
        answer
        for answer in facts.read_consensus_call(tx, vote).awaiting_reaction
        if answer.delivered_at is None
    ]
    asked: set[int] = set()
    for answer in undelivered:
        readers = facts.list_objectors(tx, vote, answer.objection)
        key = join_key(ObjectorAsked.name, vote.id, answer.step_number, version)
        question = ObjectorAsked(vote.id, answer.step_number, version)
        question.send(tx, readers, key=key, deadline=answer.holds_until)
        asked |= readers
    if objections:
        plan_call(tx, vote)
    return asked


def keep_objection(tx: Transaction, vote: Vote, objection: Step, by: int) -> None:
    """Stores that the corrections do not settle an objection, and tells the secretariat."""
    tx.vote_history.add_step(vote.id, StepKind.KEPT, by, objection.unit)
    tx.log.append("objection-kept", Key.VOTE.of(vote.id), {"unit": objection.unit}, by)
    call = plan_call(tx, vote)
    readers = {member.id for member in list_certifiers(tx)} - {by}
    key = join_key(ObjectionStands.name, vote.id, len(tx.vote_history.steps(vote.id)))
    ObjectionStands(vote.id).send(tx, readers, key=key, deadline=call.ends_at)


def follow_objections(tx: Transaction, vote_id: int) -> None:
    """Does what is due in a call about minutes, and plans the next step. It can run again without harm."""
    vote = tx.votes.lock(vote_id)
    if vote is None or vote.state is not VoteState.OPEN or tx.minutes.find_by_consensus_call(vote_id) is None:
        return
    for answer in facts.read_consensus_call(tx, vote).awaiting_reaction:
        if answer.lapses_at and answer.lapses_at <= tx.now:
            withdraw_objection(tx, vote, answer.objection, None)
    vote = facts.read_vote(tx, vote_id)
    call = facts.read_consensus_call(tx, vote)
    if call.ends_at <= tx.now:
        return
    tx.timers.set(Key.VOTE.of(vote.id, "close"), TimerKind.VOTE_CLOSE, vote.id, call.ends_at)
    next_times = [*_remind_objectors(tx, vote, call), *_warn_secretariat(tx, vote, call)]
    if next_times:
        wake_call(tx, vote.id, min(next_times))


def _remind_objectors(tx: Transaction, vote: Vote, call: ConsensusCall) -> list[datetime]:
    """Sends the reminders that are due, and returns when each of these objections needs its next step."""
    next_times = []
    for answer in call.awaiting_reaction:
        if answer.lapses_at is None:
            continue
        readers = facts.list_objectors(tx, vote, answer.objection)
        due_at = _find_day_before(answer.lapses_at, tx.people.list_by_ids(readers))
        if due_at > tx.now:
            next_times.append(due_at)
            continue
        key = join_key(ObjectorReminded.name, vote.id, answer.step_number)
        ObjectorReminded(vote.id, answer.step_number).send(tx, readers, key=key, deadline=answer.lapses_at)
        next_times.append(answer.lapses_at)
    return next_times


def _warn_secretariat(tx: Transaction, vote: Vote, call: ConsensusCall) -> list[datetime]:
    """Warns that the minutes are about to fail. If it is too early, it returns the time for that."""
    if not call.blocking:
        return []
    readers = list_certifiers(tx)
    due_at = _find_day_before(call.ends_at, readers)
    if due_at > tx.now:
        return [due_at]
    key = join_key(ObjectionStands.name, vote.id, call.ends_at)
    ObjectionStands(vote.id).send(tx, (member.id for member in readers), key=key, deadline=call.ends_at)
    return []


def _find_day_before(deadline: datetime, readers: Iterable[Member]) -> datetime:
    """A day before the deadline, or earlier if that is in a reader's quiet hours."""
    day_before = deadline - FINAL_DAY_WINDOW
    return min(
        (find_latest_within_hours(day_before, one.zone, one.hours) for one in readers), default=day_before
    )
