"""Finds the state of a meeting's minutes, what blocks their publication, and whether they are outdated.

Minutes are drafted, sent for review (`CIRCULATED`), agreed and published; only published ones have a
`number`. The review is a consensus call, a vote that is agreed unless somebody objects. `Minutes.calls` has
the ids of these votes. After an objection, a motion can decide instead. The vote history stores that motion
as a "rerun" of the call, and the call as its "original".

Each `MinutesVersion` stores the results and other facts that it reports. If one of them changes afterwards,
the members have to get a new version. An `Entry` is a decision without ballots, or a note on the discussion.
To certify a result means to make it final.
"""

from dataclasses import dataclass
from enum import Enum, auto

from bot.domain.elections.candidates import list_seat_winners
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

MAX_ELECTIONS_SEARCHED = 100
_SEAT_PREFIX = "seat "
"""Begins those lines of `list_results` that describe a seat."""


class PublicationBlocker(Enum):
    """What has to happen before minutes can be published."""

    RESULT = auto()
    """A vote is open, or its tie is not decided."""
    NEW_VERSION = auto()
    """A result has changed or corrections are unsent, so members have to read the minutes again."""
    AGREEMENT = auto()
    """The members have not agreed to the minutes yet."""
    FINALITY = auto()
    """A result is not final yet."""


@dataclass(frozen=True, slots=True)
class Obstacle:
    """The reason why minutes cannot be published yet."""

    wait: PublicationBlocker
    vote: Vote | None = None
    """The vote that is the cause, for `RESULT` and `FINALITY`."""


def find_publication_obstacle(tx: Transaction, minutes: Minutes, *, by_hand: bool = False) -> Obstacle | None:
    """Returns what blocks the publication of unpublished minutes, or None if they can be published now.

    A secretary who publishes `by_hand` can do so without the unsent corrections, unless these change a
    decision or a note.
    """
    meeting = read_meeting(tx, minutes.meeting_id)
    if awaited := list_awaited_votes(tx, meeting):
        return Obstacle(PublicationBlocker.RESULT, max(awaited, key=lambda vote: vote.closes_at))
    state = read_minutes_state(tx, minutes)
    if state is not MinutesState.DRAFT:
        is_outdated = has_changed_record(tx, minutes) if by_hand else needs_new_version(tx, minutes)
        if is_outdated:
            return Obstacle(PublicationBlocker.NEW_VERSION)
    if state is not MinutesState.AGREED:
        return Obstacle(PublicationBlocker.AGREEMENT)
    pending = _list_pending_votes(tx, meeting)
    # Votes that publishing cannot make final sort first, so that the obstacle names one of those.
    pending.sort(key=lambda vote: _can_become_final_with_minutes(tx, vote))
    return Obstacle(PublicationBlocker.FINALITY, pending[0]) if pending else None


def find_most_relevant_meeting(tx: Transaction) -> Meeting | None:
    """Returns the meeting that people most likely mean.

    This is the last meeting while it has open votes or unpublished minutes, and otherwise the next one. Some
    communities never publish minutes, so from half-way between the two it is always the next one. The same
    applies once its check-in has opened.
    """
    last = tx.meetings.current_or_last()
    coming = tx.meetings.current_or_next()
    if last is None or coming is None:
        return coming or last
    time_left = coming.starts_at - tx.now
    is_past_half_way = time_left <= tx.now - last.ends_at
    if is_past_half_way or time_left <= CHECK_IN_WINDOW:
        return coming
    minutes = tx.minutes.get(last.id)
    is_published = minutes is not None and minutes.number is not None
    has_open_votes = any(vote.state is VoteState.OPEN for vote in tx.votes.of_meeting(last.id))
    return last if has_open_votes or not is_published else coming


def list_votes_to_make_final(tx: Transaction, minutes: Minutes) -> list[Vote]:
    """Returns the votes whose results a secretary makes final by publishing the minutes.

    The list is empty if anything else blocks the publication, including a result that cannot be made final
    this way.
    """
    obstacle = find_publication_obstacle(tx, minutes, by_hand=True)
    if obstacle is None or obstacle.wait is not PublicationBlocker.FINALITY:
        return []
    pending = _list_pending_votes(tx, read_meeting(tx, minutes.meeting_id))
    return pending if all(_can_become_final_with_minutes(tx, vote) for vote in pending) else []


def _list_pending_votes(tx: Transaction, meeting: Meeting) -> list[Vote]:
    """Returns the votes in the minutes whose results are not final yet."""
    return [vote for vote in list_minuted_votes(tx, meeting) if not is_final(vote)]


def _can_become_final_with_minutes(tx: Transaction, vote: Vote) -> bool:
    """Whether publishing the minutes can make a vote's result final.

    It cannot for an election, because its final result may start a run-off.
    """
    return is_ready_to_certify(tx, vote) and tx.elections.of_vote(vote.id) is None


def can_publish(tx: Transaction, minutes: Minutes) -> bool:
    return minutes.number is None and find_publication_obstacle(tx, minutes) is None


def find_minutes_of(tx: Transaction, vote: Vote) -> Minutes | None:
    """Returns the minutes that a vote is about.

    The vote is either their consensus call, or a vote that follows from that call.
    """
    first_id = vote.id
    while previous_id := tx.vote_history.find_original_id(first_id):
        first_id = previous_id
    return tx.minutes.find_by_consensus_call(first_id)


def list_awaited_votes(tx: Transaction, meeting: Meeting) -> list[Vote]:
    """Returns the votes of a meeting that have no result yet. Its minutes wait for them."""
    # A closed vote still has no result while the chair has to break a tie (`find_chair_deadline`).
    undecided_states = (*LIVE_STATES, VoteState.SCHEDULED)
    votes = (
        v for v in tx.votes.of_meeting(meeting.id) if v.state in undecided_states or find_chair_deadline(v)
    )
    return [vote for vote in votes if not _is_about_own_minutes(tx, vote)]


def list_minuted_votes(tx: Transaction, meeting: Meeting) -> list[Vote]:
    """Returns the votes that a meeting's minutes report.

    These are the votes that have opened, except any about the minutes.
    """
    return [vote for vote in list_votes_held(tx, meeting) if not _is_about_own_minutes(tx, vote)]


def _is_about_own_minutes(tx: Transaction, vote: Vote) -> bool:
    minutes = find_minutes_of(tx, vote)
    return minutes is not None and minutes.meeting_id == vote.meeting_id


def list_minuted_elections(tx: Transaction, meeting: Meeting) -> list[Election]:
    """Returns the elections that a meeting's minutes report: those that are voting or settled."""
    begun = tx.elections.list_in_state(
        ElectionState.VOTING, ElectionState.SETTLED, limit=MAX_ELECTIONS_SEARCHED
    )
    return sorted((election for election in begun if election.meeting_id == meeting.id), key=lambda e: e.id)


def list_results(tx: Transaction, meeting: Meeting) -> list[str]:
    """Returns one line for each vote's result and each seat's winner, such as "vote 12: passed".

    A version of the minutes stores these lines for comparison.
    """
    vote_lines = [f"vote {vote.id}: {vote.result or ''}" for vote in list_minuted_votes(tx, meeting)]
    seat_lines = [
        f"{_SEAT_PREFIX}{winner.seat}: {winner.key}"
        for election in list_minuted_elections(tx, meeting)
        for winner in list_seat_winners(tx.elections.list_candidates(election.id))
    ]
    return sorted(vote_lines + seat_lines)


def list_entry_versions(tx: Transaction, meeting: Meeting) -> list[str]:
    """Returns one line that identifies the current version of each decision and note.

    A version of the minutes stores these lines for comparison.
    """
    entries = (entry for entry in tx.decisions.of_meeting(meeting.id) if entry.text)
    return sorted(map(format_entry_version, entries))


def format_entry_version(entry: Entry) -> str:
    return f"{entry.reference} {entry.kind} {entry.version} {entry.saved_at or ''}".strip()


def needs_new_version(tx: Transaction, minutes: Minutes) -> bool:
    """Whether a result or any other fact differs from the latest version of the minutes."""
    return has_changed_result(tx, minutes) or bool(list_differences(tx, minutes))


def has_unsent_corrections(tx: Transaction, minutes: Minutes) -> bool:
    is_sent = read_minutes_state(tx, minutes) in (MinutesState.CIRCULATED, MinutesState.AGREED)
    return is_sent and bool(list_differences(tx, minutes))


def has_changed_record(tx: Transaction, minutes: Minutes) -> bool:
    """Whether a result, a decision or a note differs from the latest version."""
    kinds = (difference.fact.kind for difference in list_differences(tx, minutes))
    return has_changed_result(tx, minutes) or FactKind.ENTRY in kinds


def has_changed_result(tx: Transaction, minutes: Minutes) -> bool:
    """Whether a result differs from the latest version of the minutes.

    Versions from early releases store no results. For those, any vote that ended later counts as a change.
    """
    meeting = read_meeting(tx, minutes.meeting_id)
    version = minutes.latest
    results = version.results
    if results is None:
        return any(vote.result and vote.ended_at > version.at for vote in list_minuted_votes(tx, meeting))
    stored_results = set(results)
    current_results = set(list_results(tx, meeting))
    outdated_results = stored_results - current_results
    new_results = current_results - stored_results
    # Seats are filled when a result becomes final, so a newly filled seat is not a change.
    return bool(outdated_results) or any(not result.startswith(_SEAT_PREFIX) for result in new_results)


def list_votes_final_since(tx: Transaction, meeting: Meeting, version: MinutesVersion) -> list[Vote]:
    """Returns the votes that were made final after this version of the minutes was written."""

    def is_later(vote: Vote) -> bool:
        steps = tx.vote_history.steps(vote.id)
        return any(step.kind is StepKind.CERTIFIED and step.at > version.at for step in steps)

    return [vote for vote in list_minuted_votes(tx, meeting) if is_later(vote)]


def read_minutes_state(tx: Transaction, minutes: Minutes) -> MinutesState:
    """Returns the state of the minutes, which follows from the result of their last consensus call."""
    return find_minutes_state(minutes, map(_find_final_result, list_minutes_calls(tx, minutes)))


def find_deciding_vote(tx: Transaction, minutes: Minutes) -> Vote | None:
    """Returns the motion that follows an objection to the minutes, if it has opened and is not final.

    During that time the minutes cannot change.
    """
    motions = list_minutes_calls(tx, minutes)[1:]  # the first is the consensus call itself
    return next((vote for vote in motions if vote.opened_at and not is_final(vote)), None)


def can_be_corrected(tx: Transaction, minutes: Minutes) -> bool:
    """Whether the minutes' state allows a new draft, and no motion about them is being decided."""
    state = read_minutes_state(tx, minutes)
    return can_take_step(MinutesStep.DRAFT, state) and not find_deciding_vote(tx, minutes)


def list_minutes_calls(tx: Transaction, minutes: Minutes) -> list[Vote]:
    """Returns the votes of the minutes' latest review: its consensus call, then any motion and its reruns."""
    review_votes: list[Vote] = []
    vote_id = minutes.calls[-1] if minutes.calls else None
    while vote_id is not None:
        vote = expect(tx.votes.get(vote_id))
        review_votes.append(vote)
        vote_id = tx.vote_history.find_rerun_id(vote_id)
    return review_votes


def _find_final_result(vote: Vote) -> Result | None:
    """Returns the final result of a vote, or None while it can still change."""
    return (vote.result or Result.VOID) if is_final(vote) else None


def are_minutes_unsent(tx: Transaction, meeting_id: int) -> bool:
    """Whether a meeting's minutes have not been sent for review.

    Until they are sent, they can still change unannounced.
    """
    minutes = tx.minutes.get(meeting_id)
    return minutes is None or read_minutes_state(tx, minutes) is MinutesState.DRAFT


def schedule_minutes_indexing(tx: Transaction) -> None:
    """Sets a timer for each meeting whose published minutes are missing from the search index.

    This happens after an upgrade or an erasure. The timers have no subject (0), because no message depends on
    them.
    """
    kind = TimerKind.MINUTES_INDEX
    for meeting_id in tx.minutes.list_unindexed_meeting_ids():
        tx.timers.ensure_due_by(join_key(kind, meeting_id), kind, subject_id=0, due_at=tx.now)
