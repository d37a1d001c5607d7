"""Takes the routine steps of a community that runs itself, and announces them to the secretaries."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from datetime import datetime, timedelta

from bot.commands.due_timers import DueTimer, TimerHandlers
from bot.domain.keys import Key, join_key
from bot.domain.meetings.agenda import Item
from bot.domain.meetings.routine import (
    NOTICE_MERGE_WINDOW,
    ROUTINE_NOTICE_PERIOD,
    Routine,
    RoutineNotice,
    RoutineStep,
)
from bot.facts.meetings import read_meeting
from bot.facts.routine import find_notice, list_routine_steps, opens_with_item, replan_routine_steps
from bot.facts.votes import lock_vote
from bot.meetings.cards.routine import MOST_RESULTS, FinalResultsNotice, PublishMinutesNotice
from bot.minutes.versions import draft_minutes, publish_minutes, request_minutes_step
from bot.notifications.notification import Notification
from bot.ports import Transaction
from bot.ports.outgoing import PromptState
from bot.ports.timers import TimerKind
from bot.ports.votes import Seals
from bot.votes.automatic_opening import open_as_planned
from bot.votes.closing import remind_to_certify
from bot.votes.finality import certify_result
from bot.votes.officers import list_certifiers

_KINDS: dict[Routine, type[Notification]] = {
    Routine.FINAL: FinalResultsNotice,
    Routine.PUBLISH: PublishMinutesNotice,
}
_TIMERS = {
    Routine.OPEN: TimerKind.ROUTINE_OPEN,
    Routine.FINAL: TimerKind.ROUTINE_FINAL,
    Routine.DRAFT: TimerKind.ROUTINE_DRAFT,
    Routine.PUBLISH: TimerKind.ROUTINE_PUBLISH,
}
LOOK_AGAIN = timedelta(days=1)


def plan_routine(tx: Transaction) -> None:
    """Sends the notices that are due, and starts a timer for each due step, so that each can fail alone."""
    steps = list_routine_steps(tx)
    _withdraw_notices(tx, steps)
    for routine in _KINDS:
        _announce(tx, [step for step in steps if step.routine is routine])
    wakes = [tx.now + LOOK_AGAIN, *_list_meeting_starts(tx)]
    for step in steps:
        at = _find_due_time(tx, step)
        if at is None:
            wakes.append(step.at - ROUTINE_NOTICE_PERIOD)
        elif at > tx.now:
            wakes.append(at)
        else:
            kind = _TIMERS[step.routine]
            tx.timers.ensure_due_by(join_key(kind, step.subject_id), kind, step.subject_id, tx.now)
    if tx.community.runs_itself:
        tx.timers.set(TimerKind.ROUTINE, TimerKind.ROUTINE, 0, min(wakes))


def _list_meeting_starts(tx: Transaction) -> Iterator[datetime]:
    """The planned times of items can change until their meeting."""
    return (meeting.starts_at for meeting in tx.meetings.upcoming() if meeting.starts_at > tx.now)


def _withdraw_notices(tx: Transaction, steps: Sequence[RoutineStep]) -> None:
    """Drops the notices of steps that are done or left to people, and asks for the latter."""
    coming = {(step.routine, step.subject_id) for step in steps}
    for notice in tx.routine.list_notices():
        if (notice.routine, notice.subject_id) in coming:
            continue
        tx.routine.delete_notice(notice)
        if notice.routine is Routine.FINAL:
            remind_to_certify(tx, notice.subject_id)
        else:
            request_minutes_step(tx, notice.subject_id, join_key("left", notice.announced_at))


def _announce(tx: Transaction, steps: Sequence[RoutineStep]) -> None:
    unannounced = [step for step in steps if find_notice(tx, step.routine, step.subject_id) is None]
    if not any(step.at - ROUTINE_NOTICE_PERIOD <= tx.now for step in unannounced):
        return
    routine = steps[0].routine
    subject_ids = [
        step.subject_id
        for step in unannounced
        if step.at - ROUTINE_NOTICE_PERIOD <= tx.now + NOTICE_MERGE_WINDOW
    ]
    size = MOST_RESULTS if routine is Routine.FINAL else 1
    readers = [member.id for member in list_certifiers(tx)]
    for start in range(0, len(subject_ids), size):
        together = subject_ids[start : start + size]
        for subject_id in together:
            tx.routine.save_notice(routine, subject_id, together[0])
        notice = (
            FinalResultsNotice(tuple(together))
            if routine is Routine.FINAL
            else PublishMinutesNotice(together[0])
        )
        notice.send(
            tx,
            readers,
            key=join_key(notice.name, together[0], tx.now),
            deadline=tx.now + ROUTINE_NOTICE_PERIOD,
        )


def _find_due_time(tx: Transaction, step: RoutineStep) -> datetime | None:
    """When Plenary may take a step; None while its notice is still to come."""
    if not step.routine.needs_notice:
        return step.at
    notice = find_notice(tx, step.routine, step.subject_id)
    return max(step.at, _find_notice_start(tx, notice) + ROUTINE_NOTICE_PERIOD) if notice else None


def _find_notice_start(tx: Transaction, notice: RoutineNotice) -> datetime:
    """The day begins when the first secretary gets the notice, because sending can be late."""
    planned = tx.deliveries.list_about(_KINDS[notice.routine].list_names(), notice.message_id)
    own = [one for one in planned if one.prompt.deadline == notice.announced_at + ROUTINE_NOTICE_PERIOD]
    if sent := [one.sent_at for one in own if one.sent_at]:
        return min(sent)
    return tx.now if any(one.state is PromptState.NEW for one in own) else notice.announced_at


def _is_due(tx: Transaction, routine: Routine, subject_id: int) -> bool:
    """Asks again just before the step, because a person may have been quicker."""
    replan_routine_steps(tx)
    for step in list_routine_steps(tx):
        if (step.routine, step.subject_id) == (routine, subject_id):
            at = _find_due_time(tx, step)
            return at is not None and at <= tx.now
    return False


def open_at_item(tx: Transaction, item: Item, seals: Seals) -> None:
    """Opens the vote of an item that has just begun, so that the room does not wait for the timer."""
    if item.source and opens_with_item(tx, item):
        _open(tx, item.source.id, seals)


def _open(tx: Transaction, vote_id: int, seals: Seals) -> None:
    vote = lock_vote(tx, vote_id)
    if _is_due(tx, Routine.OPEN, vote_id):
        open_as_planned(tx, vote, seals)


def _make_final(due: DueTimer) -> None:
    vote = lock_vote(due.tx, due.subject_id)
    if _is_due(due.tx, Routine.FINAL, due.subject_id):
        due.tx.log.append("routine-step", Key.VOTE.of(vote.id), {"step": Routine.FINAL.value})
        certify_result(due.tx, vote, due.seals, due.after_vote, None)


def _draft(due: DueTimer) -> None:
    if _is_due(due.tx, Routine.DRAFT, due.subject_id):
        draft_minutes(due.tx, read_meeting(due.tx, due.subject_id), due.localizers, None)
        due.tx.log.append("routine-step", Key.MINUTES.of(due.subject_id), {"step": Routine.DRAFT.value})
        request_minutes_step(due.tx, due.subject_id, "drafted")


def _publish(due: DueTimer) -> None:
    due.tx.groups.lock(due.tx.groups.plenary.id)
    if _is_due(due.tx, Routine.PUBLISH, due.subject_id):
        publish_minutes(due.tx, read_meeting(due.tx, due.subject_id), due.localizers, None)
        due.tx.log.append("routine-step", Key.MINUTES.of(due.subject_id), {"step": Routine.PUBLISH.value})


ROUTINE_TIMERS: TimerHandlers = {
    TimerKind.ROUTINE: lambda due: plan_routine(due.tx),
    TimerKind.ROUTINE_OPEN: lambda due: _open(due.tx, due.subject_id, due.seals),
    TimerKind.ROUTINE_FINAL: _make_final,
    TimerKind.ROUTINE_DRAFT: _draft,
    TimerKind.ROUTINE_PUBLISH: _publish,
}
