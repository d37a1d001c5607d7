"""Decides whether a vote can close before its deadline (RULES §4).

There are three ways. A vote whose rule says so closes automatically when all have voted. A show of hands,
which is a short vote during a meeting, can be closed once all have voted. And the chair can give a minute's
notice.

The delegate votes for a `Unit`, or else the alternate. A recused unit has stood aside because of a conflict
of interest. An "entered" ballot is one that a secretary has entered for a member in the room.

`Rule.room_minutes` is how long a vote must be open before the chair can give notice; 0 means that the chair
cannot. It does not apply to a show of hands.
"""

from collections.abc import Iterator
from datetime import datetime, timedelta

from bot.domain.expecting import expect
from bot.domain.meetings.meetings import Meeting
from bot.domain.people.delegations import Rank
from bot.domain.votes.rule import takes_proxies
from bot.domain.votes.votes import Vote, VoteState, is_open_long_enough
from bot.facts.entered_ballots import count_entered_ballots
from bot.facts.hall import is_show_of_hands
from bot.facts.item_votes import find_running_meeting
from bot.facts.quorum import count_present
from bot.facts.votes import list_units_without_ballot
from bot.ports import Transaction

CLOSING_NOTICE_PERIOD = timedelta(minutes=1)
"""The notice with which the chair can end a vote during a meeting."""


def is_show_of_hands_complete(tx: Transaction, vote: Vote) -> bool:
    """Whether a vote is an open show of hands in which everybody has voted, and no ballot was entered."""
    if vote.state is not VoteState.OPEN or not is_show_of_hands(tx, vote) or count_entered_ballots(tx, vote):
        return False
    return tx.ballots.count_turnout(vote.id).cast > 0 and count_awaited_units(tx, vote) == 0


def can_give_closing_notice(tx: Transaction, vote: Vote) -> bool:
    """Whether the meeting can end an open vote in one minute, which is sooner than planned.

    By then, a show of hands must have been open for the shortest time that its type of vote (profile) allows.
    For any other vote, `room_minutes` must have passed, and the meeting must have its quorum.
    """
    closes_at = tx.now + CLOSING_NOTICE_PERIOD
    if vote.state is not VoteState.OPEN or closes_at >= vote.closes_at:
        return False
    if is_show_of_hands(tx, vote):
        profile = expect(tx.community.find_profile(vote.rule.profile))
        return is_open_long_enough(profile, expect(vote.opened_at), closes_at)
    meeting = find_ending_meeting(tx, vote)
    if meeting is None or tx.now < find_earliest_notice_time(vote):
        return False
    missing_for_quorum = count_present(tx, meeting).missing
    return not missing_for_quorum


def find_ending_meeting(tx: Transaction, vote: Vote) -> Meeting | None:
    """Returns the meeting that may end this vote early, or None.

    This is the vote's own meeting, if it is under way and the vote has `room_minutes`.
    """
    return find_running_meeting(tx, vote) if vote.rule.room_minutes else None


def find_earliest_notice_time(vote: Vote) -> datetime:
    """Returns the time from which the chair can give notice that the vote ends."""
    return expect(vote.opened_at) + timedelta(minutes=vote.rule.room_minutes)


def closes_when_all_voted(tx: Transaction, vote: Vote) -> bool:
    """Whether a vote closes automatically once everybody has voted.

    A vote with an entered ballot stays open, so that the member has time to replace that ballot.
    """
    return vote.rule.closes_when_all_voted and not count_entered_ballots(tx, vote)


def can_close_automatically(tx: Transaction, vote: Vote) -> bool:
    """Whether a vote closes automatically now, because everybody has voted.

    An alternate's ballot is not enough, because it must not cut the delegate's time short.
    """
    if vote.state is not VoteState.OPEN or not closes_when_all_voted(tx, vote):
        return False
    turnout = tx.ballots.count_turnout(vote.id)
    if not (turnout.cast or turnout.recused) or any(_list_awaited_units(tx, vote)):
        return False
    units_with_delegate, delegate_voted_units = list_delegated_units(tx, vote)
    return units_with_delegate <= delegate_voted_units


def count_awaited_units(tx: Transaction, vote: Vote) -> int:
    return len([*_list_awaited_units(tx, vote)])


def _list_awaited_units(tx: Transaction, vote: Vote) -> Iterator[str]:
    """Yields the units that could still vote. Units that are recused or have nobody to vote cannot."""
    return (unit.id for unit in list_units_without_ballot(tx, vote) if tx.voters.of_unit(vote, unit.id))


def list_delegated_units(tx: Transaction, vote: Vote) -> tuple[set[str], set[str]]:
    """Returns the ids of the units that have a delegate, and of those whose delegate has voted.

    The first set leaves out recused units.
    """
    recused = tx.ballots.list_recused_units(vote.id)
    units_with_delegate = {
        unit.id
        for unit in tx.rolls.of_vote(vote.id)
        if unit.id not in recused
        and any(rank is Rank.DELEGATE for _, rank in tx.voters.of_unit(vote, unit.id))
    }
    ballots = tx.ballots.list_current(vote.id)
    is_any_rank_enough = takes_proxies(vote.rule)  # a vote does not wait for the giver of a proxy
    delegate_voted_units = {b.unit for b in ballots if b.rank is Rank.DELEGATE or is_any_rank_enough}
    return units_with_delegate, delegate_voted_units
