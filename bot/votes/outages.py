"""Gives voters more time if Plenary was down at a vote's deadline, so that an outage decides no vote.

Such a vote stays open for 48 hours after Plenary is back. This happens once. A vote that closes late all the
same says so, and those who had not voted get a message.
"""

from bot.domain.keys import Key, join_key
from bot.domain.profiles import Kind
from bot.domain.votes.consensus import MIN_TIME_LEFT, OUTAGE_REASON
from bot.domain.votes.history import StepKind
from bot.domain.votes.votes import OUTAGE_THRESHOLD, Vote
from bot.facts import votes as facts
from bot.facts.early_close import can_close_automatically
from bot.ports import Transaction
from bot.votes.cards.notices import VoteClosedInOutage, VoteExtended
from bot.votes.objections import update_call_timers


def needs_outage_extension(tx: Transaction, vote: Vote) -> bool:
    """Whether an open vote has missed its deadline in an outage, and must stay open."""
    delay = tx.now - facts.read_consensus_call(tx, vote).ends_at
    if delay <= OUTAGE_THRESHOLD or facts.was_extended_after_outage(tx, vote):
        return False
    if vote.rule.kind is Kind.CONSENSUS:  # silence is not consent if nobody could object
        return True
    # A meeting's vote must not outlast its meeting, and a straw poll decides nothing.
    keeps_deadline = vote.meeting_id is not None or vote.rule.straw
    return not keeps_deadline and not can_close_automatically(tx, vote)


def extend_after_outage(tx: Transaction, vote: Vote) -> None:
    """Moves the deadline, records that as an extension, and tells the voters."""
    ends_at = tx.now + MIN_TIME_LEFT
    # An objection stops the clock of a consensus call, and has its own deadline. The history step below
    # extends that deadline, so the vote's own has to be set only if nobody objects.
    if not facts.read_consensus_call(tx, vote).objections:
        tx.votes.set_deadline(vote.id, ends_at)
        tx.log.append("vote-extended", Key.VOTE.of(vote.id), {"closes": ends_at.isoformat()})
    tx.vote_history.add_step(vote.id, StepKind.EXTENDED, reason=OUTAGE_REASON)
    extended_vote = facts.read_vote(tx, vote.id)
    update_call_timers(tx, extended_vote)  # sets the timer that closes any kind of vote
    extension_number = len(facts.list_extensions(tx, vote))
    key = join_key(VoteExtended.name, vote.id, ends_at)
    readers = facts.list_asked_member_ids(tx, vote)
    VoteExtended(vote.id, extension_number).send(tx, readers, key=key, deadline=ends_at)


def notify_of_late_count(tx: Transaction, vote: Vote) -> None:
    """Tells the members who had not voted that an outage may have prevented them."""
    non_voter_ids = (
        member.id
        for unit in facts.list_units_without_ballot(tx, vote)
        for member, _ in facts.list_voters(tx, vote, unit.id)
    )
    VoteClosedInOutage(vote.id).send(tx, non_voter_ids, key=join_key(VoteClosedInOutage.name, vote.id))
