"""Which results and outputs visitors may see, on the pages and in the API."""

from __future__ import annotations

from collections.abc import Collection, Mapping

from bot.domain.meetings.search import PieceKind, SearchCriteria
from bot.domain.profiles import Body
from bot.domain.votes.endorsements import SubjectKind
from bot.domain.votes.history import is_final
from bot.domain.votes.votes import LIVE_STATES, Vote, VoteState
from bot.facts.endorsements import find_endorsement, list_endorsed_versions
from bot.facts.hall import is_show_of_hands
from bot.ports import Transaction

SEARCHED_VOTES = 1000
Numbers = Mapping[PieceKind, Collection[int]]


def is_for_all(tx: Transaction, vote: Vote) -> bool:
    """Whether a result may be public: only votes of the global meeting, and no elections of people."""
    return vote.rule.body == Body.PLENARY and tx.elections.of_vote(vote.id) is None


def has_public_page(tx: Transaction, vote: Vote) -> bool:
    """Whether visitors can check a result. Nobody makes a show of hands final, so its close is enough."""
    is_counted_by_hands = vote.state is VoteState.CLOSED and is_final(vote) and is_show_of_hands(tx, vote)
    return (is_settled(vote) or is_counted_by_hands) and is_for_all(tx, vote)


def is_settled(vote: Vote) -> bool:
    """Whether a result was made final, or is final because its vote ends by itself, as in a club."""
    ends_itself = vote.rule.closes_when_all_voted and vote.state is VoteState.CLOSED and is_final(vote)
    return vote.state is VoteState.CERTIFIED or ends_itself


def list_public_pieces(tx: Transaction) -> Numbers:
    """What visitors may see: results of the global meeting except elections, and endorsed outputs."""
    pieces = tx.archive.find(
        SearchCriteria(kinds=(PieceKind.VOTE,), groups=(tx.groups.plenary.id,)), SEARCHED_VOTES
    )
    votes = (tx.votes.get(piece.number) for piece in pieces)
    ended = [v.id for v in votes if v and v.state not in LIVE_STATES and is_for_all(tx, v)]
    return {PieceKind.VOTE: ended, PieceKind.OUTPUT: list_endorsed_pieces(tx)[PieceKind.OUTPUT]}


def list_endorsed_pieces(tx: Transaction) -> Numbers:
    """Outputs that have an endorsed version, and the votes that endorsed something."""
    votes, outputs = set(), set()
    for subject in list_endorsed_versions(tx):
        vote = find_endorsement(tx, subject).vote
        votes |= {vote.id} if vote else set()
        if subject.kind is SubjectKind.OUTPUT:
            outputs.add(int(subject.key))
    return {PieceKind.VOTE: votes, PieceKind.OUTPUT: outputs}
