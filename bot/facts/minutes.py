"""Questions about the minutes of a meeting: their state, their results, and whether these still hold."""

from __future__ import annotations

from dataclasses import dataclass
from enum import Enum, auto

from bot.domain.elections.elections import Election, ElectionState
from bot.domain.expecting import expect
from bot.domain.keys import join_key
from bot.domain.meetings.corrections import FactKind
from bot.domain.meetings.decisions import Entry
from bot.domain.meetings.meetings import Meeting
from bot.domain.meetings.minutes import Minutes, MinutesState, MinutesStep, MinutesVersion, can_take_step
from bot.domain.meetings.sessions import CHECK_IN_WINDOW
from bot.domain.votes.history import StepKind, find_chair_deadline, is_final
from bot.domain.votes.meetings import find_minutes_state
from bot.domain.votes.votes import LIVE_STATES, Result, Vote, VoteState
from bot.facts.corrections import list_differences
from bot.facts.meetings import list_votes_held, read_meeting
from bot.facts.votes import is_ready_to_certify
from bot.ports import Transaction
from bot.ports.timers import TimerKind

MOST_ELECTIONS = 100
_SEAT = "seat "


class Wait(Enum):
    """What minutes wait for before they can be published."""

    RESULT = auto()
    """a vote is open, or its tie is not decided"""
    NEW_VERSION = auto()
    """a result has changed or corrections are unsent, so members have to read the minutes again"""
    AGREEMENT = auto()
    FINALITY = auto()
    """a result is not final yet"""


@dataclass(frozen=True, slots=True)
class Obstacle:
    wait: Wait
    vote: Vote | None = None
    """the vote that `RESULT` and `FINALITY` wait for"""


def find_obstacle(tx: Transaction, minutes: Minutes, *, by_hand: bool = False) -> Obstacle | None:
    """What unpublished minutes wait for; None if they can be published now.

    A secretary can publish `by_hand` without her unsent corrections, unless they change a decision or a note.
    """
    meeting = read_meeting(tx, minutes.meeting_id)
    if awaited := list_awaited_votes(tx, meeting):
        return Obstacle(Wait.RESULT, max(awaited, key=lambda vote: vote.closes_at))
    state = read_minutes_state(tx, minutes)
    is_outdated = has_changed_record if by_hand else needs_new_version
    if state is not MinutesState.DRAFT and is_outdated(tx, minutes):
        return Obstacle(Wait.NEW_VERSION)
    if state is not MinutesState.AGREED:
        return Obstacle(Wait.AGREEMENT)
    pending = _list_pending_votes(tx, meeting)
    pending.sort(key=lambda vote: _can_become_final_with_minutes(tx, vote))
    return Obstacle(Wait.FINALITY, pending[0]) if pending else None


def find_meeting_at_hand(tx: Transaction) -> Meeting | None:
    """The meeting that people look for: the next one, or the last while its votes or minutes are open.

    Some communities never publish minutes, so the last one gives way half-way to the next.
    """
    last = tx.meetings.current_or_last()
    coming = tx.meetings.current_or_next()
    if last is None or coming is None:
        return coming or last
    if coming.starts_at - tx.now <= max(tx.now - last.ends_at, CHECK_IN_WINDOW):
        return coming
    minutes = tx.minutes.get(last.id)
    is_published = minutes is not None and minutes.number is not None
    has_open_votes = any(vote.state is VoteState.OPEN for vote in tx.votes.of_meeting(last.id))
    return last if has_open_votes or not is_published else coming


def list_votes_to_make_final(tx: Transaction, minutes: Minutes) -> list[Vote]:
    """The results that a secretary makes final by publishing. Empty if the minutes wait for more."""
    obstacle = find_obstacle(tx, minutes, by_hand=True)
    if obstacle is None or obstacle.wait is not Wait.FINALITY:
        return []
    pending = _list_pending_votes(tx, read_meeting(tx, minutes.meeting_id))
    return pending if all(_can_become_final_with_minutes(tx, vote) for vote in pending) else []


def _list_pending_votes(tx: Transaction, meeting: Meeting) -> list[Vote]:
    return [vote for vote in list_minuted_votes(tx, meeting) if not is_final(vote)]


def _can_become_final_with_minutes(tx: Transaction, vote: Vote) -> bool:
    """An election cannot, because its final result may start a run-off."""
    return is_ready_to_certify(tx, vote) and tx.elections.of_vote(vote.id) is None


def can_publish(tx: Transaction, minutes: Minutes) -> bool:
    return minutes.number is None and find_obstacle(tx, minutes) is None


def find_minutes_of(tx: Transaction, vote: Vote) -> Minutes | None:
    """The minutes that a vote is about: as their consensus call, or as a vote that follows from it."""
    first = vote.id
    while before := tx.vote_history.find_original_id(first):
        first = before
    return tx.minutes.find_by_consensus_call(first)


def list_awaited_votes(tx: Transaction, meeting: Meeting) -> list[Vote]:
    """The votes of a meeting that have no result yet. Its minutes wait for them."""
    undecided = (*LIVE_STATES, VoteState.SCHEDULED)
    votes = (v for v in tx.votes.of_meeting(meeting.id) if v.state in undecided or find_chair_deadline(v))
    return [vote for vote in votes if not _is_about_own_minutes(tx, vote)]


def list_minuted_votes(tx: Transaction, meeting: Meeting) -> list[Vote]:
    return [vote for vote in list_votes_held(tx, meeting) if not _is_about_own_minutes(tx, vote)]


def _is_about_own_minutes(tx: Transaction, vote: Vote) -> bool:
    minutes = find_minutes_of(tx, vote)
    return minutes is not None and minutes.meeting_id == vote.meeting_id


def list_minuted_elections(tx: Transaction, meeting: Meeting) -> list[Election]:
    begun = tx.elections.list_in_state(ElectionState.VOTING, ElectionState.SETTLED, limit=MOST_ELECTIONS)
    return sorted((election for election in begun if election.meeting_id == meeting.id), key=lambda e: e.id)


def list_results(tx: Transaction, meeting: Meeting) -> list[str]:
    """How each vote has ended and who has each seat, in a form that a version keeps for comparison."""
    votes = [f"vote {vote.id}: {vote.result or ''}" for vote in list_minuted_votes(tx, meeting)]
    candidates = (
        c
        for election in list_minuted_elections(tx, meeting)
        for c in tx.elections.list_candidates(election.id)
    )
    return sorted(votes + [f"{_SEAT}{c.seat}: {c.key}" for c in candidates if c.seat])


def list_entry_versions(tx: Transaction, meeting: Meeting) -> list[str]:
    """The version of each decision and note, which a version of the minutes keeps for comparison."""
    entries = (entry for entry in tx.decisions.of_meeting(meeting.id) if entry.text)
    return sorted(map(name_entry_version, entries))


def name_entry_version(entry: Entry) -> str:
    return f"{entry.reference} {entry.kind} {entry.version} {entry.saved_at or ''}".strip()


def needs_new_version(tx: Transaction, minutes: Minutes) -> bool:
    return has_changed_result(tx, minutes) or bool(list_differences(tx, minutes))


def has_unsent_corrections(tx: Transaction, minutes: Minutes) -> bool:
    is_sent = read_minutes_state(tx, minutes) in (MinutesState.CIRCULATED, MinutesState.AGREED)
    return is_sent and bool(list_differences(tx, minutes))


def has_changed_record(tx: Transaction, minutes: Minutes) -> bool:
    """Whether a result, a decision or a note differs from the latest version."""
    kinds = (difference.fact.kind for difference in list_differences(tx, minutes))
    return has_changed_result(tx, minutes) or FactKind.ENTRY in kinds


def has_changed_result(tx: Transaction, minutes: Minutes) -> bool:
    """Whether a result differs from the latest version. Early versions only have their time to go by."""
    meeting, version = read_meeting(tx, minutes.meeting_id), minutes.latest
    results = version.results
    if results is None:
        return any(vote.result and vote.ended_at > version.at for vote in list_minuted_votes(tx, meeting))
    before = set(results)
    now = set(list_results(tx, meeting))
    # Seats are taken when a result becomes final, so a seat that is new is no change.
    return bool(before - now) or any(not result.startswith(_SEAT) for result in now - before)


def list_votes_final_since(tx: Transaction, meeting: Meeting, version: MinutesVersion) -> list[Vote]:
    """The votes that were made final after a version was written."""

    def is_later(vote: Vote) -> bool:
        steps = tx.vote_history.steps(vote.id)
        return any(step.kind is StepKind.CERTIFIED and step.at > version.at for step in steps)

    return [vote for vote in list_minuted_votes(tx, meeting) if is_later(vote)]


def read_minutes_state(tx: Transaction, minutes: Minutes) -> MinutesState:
    """The state of the minutes, by the result of their last consensus call."""
    return find_minutes_state(minutes, map(_find_final_result, list_minutes_calls(tx, minutes)))


def find_deciding_vote(tx: Transaction, minutes: Minutes) -> Vote | None:
    """The vote that follows an objection. From its opening until it is final, the minutes are fixed."""
    motions = list_minutes_calls(tx, minutes)[1:]
    return next((vote for vote in motions if vote.opened_at and not is_final(vote)), None)


def can_be_corrected(tx: Transaction, minutes: Minutes) -> bool:
    state = read_minutes_state(tx, minutes)
    return can_take_step(MinutesStep.DRAFT, state) and not find_deciding_vote(tx, minutes)


def list_minutes_calls(tx: Transaction, minutes: Minutes) -> list[Vote]:
    """The last consensus call about the minutes, followed by the motion made from it and its repetitions."""
    calls: list[Vote] = []
    number = minutes.calls[-1] if minutes.calls else None
    while number is not None:
        vote = expect(tx.votes.get(number))
        calls.append(vote)
        number = tx.vote_history.find_rerun_id(number)
    return calls


def _find_final_result(vote: Vote) -> Result | None:
    """The final result of a vote; None while it can change."""
    return (vote.result or Result.VOID) if is_final(vote) else None


def is_being_written(tx: Transaction, meeting_id: int) -> bool:
    """Whether a meeting's minutes have not been sent round, so that they may get new content unannounced."""
    minutes = tx.minutes.get(meeting_id)
    return minutes is None or read_minutes_state(tx, minutes) is MinutesState.DRAFT


def plan_indexing(tx: Transaction) -> None:
    """Minutes are missing from the index after an upgrade or an erasure. Each gets a timer of its own.

    The timers have no subject, because no message depends on them.
    """
    kind = TimerKind.MINUTES_INDEX
    for meeting_id in tx.minutes.list_unindexed_meeting_ids():
        tx.timers.ensure_due_by(join_key(kind, meeting_id), kind, 0, tx.now)
