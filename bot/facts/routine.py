"""Decides whether Plenary takes a routine step automatically or a person must, and when.

If the community file says `runs_itself: yes`, Plenary takes four steps (`Routine`): it opens a draft vote at
its agenda item (`OPEN`), certifies a result, which makes it final (`FINAL`), drafts the minutes (`DRAFT`) and
publishes them (`PUBLISH`). The `subject_id` is a vote's id for the first two, and a meeting's for the others.

Before `FINAL` and `PUBLISH` the secretaries get a `RoutineNotice`, so that they can stop the step. A "hold"
records that a step is left to people, because somebody has stopped it or because it has failed.
"""

from collections.abc import Iterable, Iterator

from bot.domain.meetings.agenda import Item, ItemState, Source, SourceKind
from bot.domain.meetings.meeting_progress import find_progress, is_under_way
from bot.domain.meetings.meetings import Meeting
from bot.domain.meetings.minutes import Minutes
from bot.domain.meetings.routine import Routine, RoutineNotice, RoutineStep
from bot.domain.meetings.sessions import CHECK_IN_WINDOW
from bot.domain.votes.history import StepKind, find_challenge_deadline, is_final
from bot.domain.votes.votes import Vote, VoteState
from bot.facts.agenda import find_item_time, list_agenda_items
from bot.facts.meetings import read_meeting
from bot.facts.minutes import can_publish
from bot.facts.votes import has_missed_both_deadlines, is_ready_to_certify, read_vote
from bot.ports import Transaction
from bot.ports.timers import TimerKind

MAX_RESULTS_SEARCHED = 1000
"""How many of the latest closed votes are searched for results that are not final."""


def is_step_automatic(tx: Transaction, routine: Routine, subject_id: int) -> bool:
    """Whether Plenary takes this step when it is due. If not, a person must, or it is already done."""
    if not tx.community.runs_itself:
        return False
    if routine is Routine.OPEN:
        vote = tx.votes.get(subject_id)
        return vote is not None and vote.state is VoteState.DRAFT and _will_open(tx, vote)
    if tx.routine.find_hold_time(routine, subject_id) is not None:
        return False
    if routine is Routine.FINAL:
        vote = tx.votes.get(subject_id)
        return vote is not None and _is_unchallenged(tx, vote)
    meeting = tx.meetings.get(subject_id)
    if meeting is None or meeting.cancelled_at is not None:
        return False
    minutes = tx.minutes.get(subject_id)
    if routine is Routine.DRAFT:
        return minutes is None and _is_recent(tx, meeting)
    return minutes is None or _will_publish(tx, minutes)  # the step is `PUBLISH`


def _will_publish(tx: Transaction, minutes: Minutes) -> bool:
    """Whether the minutes are unpublished, and Plenary may publish them.

    Members review minutes in consensus calls (`minutes.calls`). If Plenary was down at the last call's
    deadline, and again at its extended deadline, a person has to publish them.
    """
    if minutes.calls:
        last_review = read_vote(tx, minutes.calls[-1])
        if has_missed_both_deadlines(tx, last_review):
            return False
    return minutes.number is None  # only published minutes have a number


def waits_for_certifier(tx: Transaction, vote: Vote) -> bool:
    """Whether a result can be made final now, and a person has to do that."""
    return is_ready_to_certify(tx, vote) and not is_step_automatic(tx, Routine.FINAL, vote.id)


def _is_unchallenged(tx: Transaction, vote: Vote) -> bool:
    """Whether a result still has to be made final, and was never challenged.

    A result that was ever challenged is left to the secretariat, however the challenge was decided.
    """
    needs_certification = vote.rule.certified and not is_final(vote)
    if not needs_certification:
        return False
    return all(step.kind is not StepKind.CHALLENGED for step in tx.vote_history.steps(vote.id))


def _is_recent(tx: Transaction, meeting: Meeting) -> bool:
    """Whether the deadline for the meeting's minutes, `phases.record` after its end, has not passed.

    When a community turns `runs_itself` on, meetings that are long over must not get votes or minutes.
    """
    return tx.now <= meeting.ends_at + tx.community.phases.record


def _will_open(tx: Transaction, vote: Vote) -> bool:
    """Whether Plenary opens this draft at its agenda item, and that item is not finished yet."""
    items = list_agenda_items(tx, read_meeting(tx, vote.meeting_id)) if vote.meeting_id else []
    item = find_vote_item(items, vote)
    return item is not None and opens_with_item(tx, item) and item.id not in find_progress(items).done_ids


def opens_with_item(tx: Transaction, item: Item) -> bool:
    """Whether Plenary opens the item's own vote when the meeting reaches the item."""
    if not tx.community.runs_itself or item.source is None or item.source.kind is not SourceKind.VOTE:
        return False
    vote = read_vote(tx, item.source.id)
    meeting = read_meeting(tx, item.meeting_id)
    if vote.state is not VoteState.DRAFT or item.state is not ItemState.ACCEPTED:
        return False
    is_later_round = vote.drafted_at >= meeting.ends_at and tx.elections.of_vote(vote.id) is not None
    if is_later_round or _was_refused(tx, vote, meeting):
        return False
    return meeting.cancelled_at is None and _is_recent(tx, meeting)


def has_missed_item(tx: Transaction, vote: Vote, meeting: Meeting) -> bool:
    """Whether it is too late to open a vote automatically, because its meeting is over.

    If nobody ended (adjourned) the meeting or began an item, it is too late only once the vote's usual
    duration (`profile.window`) has passed too.
    """
    if is_under_way(meeting, tx.now):
        return False
    if meeting.adjourned_at or find_progress(list_agenda_items(tx, meeting)).current:
        return True
    profile = tx.community.find_profile(vote.rule.profile)
    return profile is None or tx.now >= meeting.ends_at + profile.window


def _was_refused(tx: Transaction, vote: Vote, meeting: Meeting) -> bool:
    """Whether Plenary has tried and failed to open a vote, which leaves a hold.

    A hold from before the meeting's check-in means that the meeting was postponed since. Plenary then tries
    again.
    """
    held_at = tx.routine.find_hold_time(Routine.OPEN, vote.id)
    return held_at is not None and held_at >= meeting.starts_at - CHECK_IN_WINDOW


def find_vote_item(items: Iterable[Item], vote: Vote) -> Item | None:
    """Returns the vote's own item among these agenda items, if it has one."""
    return next((item for item in items if item.source == Source(SourceKind.VOTE, vote.id)), None)


def list_routine_steps(tx: Transaction) -> list[RoutineStep]:
    """Returns the steps that Plenary will take and whose time is known, the earliest first."""
    if not tx.community.runs_itself:
        return []
    steps = (
        step for step in _list_possible_steps(tx) if is_step_automatic(tx, step.routine, step.subject_id)
    )
    return sorted(steps, key=lambda step: (step.at, step.subject_id))


def _list_possible_steps(tx: Transaction) -> Iterator[RoutineStep]:
    """Yields the steps whose time is known, whether Plenary or a person takes them."""
    time_for_minutes = tx.community.phases.record
    recent_meetings = tx.meetings.list_ended(since=tx.now - time_for_minutes)
    for meeting in (*recent_meetings, *tx.meetings.upcoming()):
        yield from _list_openings(tx, meeting)
        yield RoutineStep(Routine.DRAFT, meeting.id, meeting.ends_at)
    for vote in tx.votes.list_in_state(states=(VoteState.CLOSED,), limit=MAX_RESULTS_SEARCHED, latest=True):
        if is_final(vote):
            continue
        if challenge_deadline := find_challenge_deadline(vote, tx.vote_history.steps(vote.id)):
            yield RoutineStep(Routine.FINAL, vote.id, challenge_deadline)
    for minutes in tx.minutes.list_latest():
        if minutes.number is None and can_publish(tx, minutes):
            yield RoutineStep(Routine.PUBLISH, minutes.meeting_id, tx.now)


def _list_openings(tx: Transaction, meeting: Meeting) -> Iterator[RoutineStep]:
    for vote in tx.votes.of_meeting(meeting.id):
        if vote.state is not VoteState.DRAFT:
            continue
        if item := find_vote_item(list_agenda_items(tx, meeting), vote):
            yield RoutineStep(Routine.OPEN, vote.id, find_item_time(tx, meeting, item.id))


def find_notice(tx: Transaction, routine: Routine, subject_id: int) -> RoutineNotice | None:
    """Returns the notice that announced a step, if any.

    After a backup has been restored, a notice from before that backup does not count, because a secretary's
    answer to it may be lost.
    """
    for notice in tx.routine.list_notices():
        if (notice.routine, notice.subject_id) == (routine, subject_id):
            backed_up_at = tx.epochs.get_current().backed_up_at
            is_before_backup = backed_up_at and notice.announced_at < backed_up_at
            return None if is_before_backup else notice
    return None


def is_announced(tx: Transaction, routine: Routine, subject_id: int) -> bool:
    """Whether Plenary has announced a step and is still going to take it."""
    return find_notice(tx, routine, subject_id) is not None and is_step_automatic(tx, routine, subject_id)


def replan_routine_steps(tx: Transaction) -> None:
    """Plans the routine steps again. Call it after a change that may add or remove one."""
    if tx.community.runs_itself:
        tx.timers.ensure_due_by(key=TimerKind.ROUTINE, kind=TimerKind.ROUTINE, subject_id=0, due_at=tx.now)
