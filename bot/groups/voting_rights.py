"""Gives a club's member a vote in the plenary, or removes it (RULES §2).

A secretary must not be able to choose the voters of a coming vote. So a removal waits, unless the member
agrees or has only just been added. A `membership` is the `Organisation` as which a club stores one member.
"""

from dataclasses import replace
from datetime import timedelta

from bot.domain.expecting import expect
from bot.domain.keys import Key, join_key
from bot.domain.people.organisations import Organisation
from bot.facts.meeting_quorum import read_current_quorum_rule
from bot.facts.meetings import find_current_meeting
from bot.facts.voting_rights import VOTE_LOST_EVENT, find_end_of_vote
from bot.groups.cards.voting_rights import VotingRightChanged
from bot.ports import Transaction
from bot.ports.timers import TimerKind

REMOVAL_DELAY = timedelta(days=7)
NEWCOMER_PERIOD = timedelta(days=1)
"""For how long a member counts as only just added."""


def give_vote(tx: Transaction, membership: Organisation, actor_id: int) -> None:
    """Gives the member a vote at once, or lets them keep the one that was to end."""
    if membership.votes and membership.vote_ends_at is None:
        return
    _store(tx, membership, votes=True)
    _log_and_tell(tx, membership, "vote-right-given", actor_id)


def remove_vote(
    tx: Transaction, membership: Organisation, actor_id: int | None, *, is_new: bool = False
) -> None:
    """Ends the member's vote, at once if it is their own wish or they are new, and otherwise later."""
    if not membership.votes:
        return
    if is_new or actor_id == membership.person_id or _is_newcomer(tx, membership):
        _store(tx, membership, votes=False)
        _log_and_tell(tx, membership, "vote-right-removed", actor_id)
    elif membership.vote_ends_at is None:
        _schedule_end(tx, replace(membership, vote_ends_at=tx.now + REMOVAL_DELAY))
        _log_and_tell(tx, membership, "vote-right-ending", actor_id)


def end_vote_if_due(tx: Transaction, organisation_id: int) -> None:
    """Handles the timer of a removal."""
    membership = tx.organisations.get(organisation_id)
    ends_at = find_end_of_vote(tx, membership)
    if ends_at is None:
        return
    if tx.now < ends_at:
        _set_timer(tx, membership)
        return
    _store(tx, membership, votes=False)
    _log_and_tell(tx, membership, VOTE_LOST_EVENT, actor_id=None)


def merge_voting_rights(tx: Transaction, ended: Organisation, kept: Organisation) -> None:
    """Keeps a merge from restoring a vote, and from removing one at once. Both are as before the merge.

    The older membership decides. If only the newer one has no vote, the usual delay applies.
    """
    older, newer = sorted((ended, kept), key=lambda membership: membership.id)
    if not older.votes:
        _store(tx, kept, votes=False)
    elif older.vote_ends_at or newer.vote_ends_at:
        _schedule_end(tx, replace(kept, vote_ends_at=older.vote_ends_at or newer.vote_ends_at))
    elif not newer.votes:
        _schedule_end(tx, replace(kept, vote_ends_at=tx.now + REMOVAL_DELAY))
        _log_and_tell(tx, kept, "vote-right-ending", actor_id=None)
    tx.organisations.set_vote(ended.id, votes=ended.votes)  # so that its own timer does nothing


def _is_newcomer(tx: Transaction, membership: Organisation) -> bool:
    enrolments = tx.log.list_since(tx.now - NEWCOMER_PERIOD, "enrolled")
    return any(event.payload.get("organisation") == membership.id for event in enrolments)


def _schedule_end(tx: Transaction, membership: Organisation) -> None:
    tx.organisations.set_vote(membership.id, votes=True, ends_at=membership.vote_ends_at)
    _set_timer(tx, membership)


def _set_timer(tx: Transaction, membership: Organisation) -> None:
    """The timer fires at least once a day, because a meeting with a notice can be moved or cancelled."""
    at = min(expect(find_end_of_vote(tx, membership)), tx.now + timedelta(days=1))
    tx.timers.set(join_key("vote-right", membership.id, at), TimerKind.VOTE_RIGHT_ENDS, membership.id, at)


def _store(tx: Transaction, membership: Organisation, *, votes: bool) -> None:
    """Stores the right, also in the snapshot from which the minutes count a running meeting's quorum."""
    tx.organisations.set_vote(membership.id, votes=votes)
    meeting = find_current_meeting(tx)
    if meeting and (stored := tx.days.find_quorum(meeting.id)) and (current := read_current_quorum_rule(tx)):
        tx.days.delete_quorum(meeting.id)
        tx.days.save_quorum(meeting.id, replace(stored, non_voters=current.non_voters))


def _log_and_tell(tx: Transaction, membership: Organisation, event: str, actor_id: int | None) -> None:
    member_id = expect(membership.person_id)
    tx.log.append(event, Key.MEMBER.of(member_id), {"organisation": membership.id}, actor_id)
    VotingRightChanged().send(tx, {member_id} - {actor_id}, key=join_key(event, tx.now))
