"""Decides which results and outputs visitors may see, on the pages and in the API.

An output is a document that a group has produced. It is endorsed if the global meeting has voted for one of
its versions. A piece is an entry in the searchable archive, identified by its kind and number.
"""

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

MAX_SEARCHED_VOTES = 1000
PieceNumbers = Mapping[PieceKind, Collection[int]]


def may_be_public(tx: Transaction, vote: Vote) -> bool:
    """Whether a vote's result may be public: it is a vote of the global meeting, and not an election."""
    return vote.rule.body == Body.PLENARY and tx.elections.of_vote(vote.id) is None


def has_public_page(tx: Transaction, vote: Vote) -> bool:
    """Whether visitors can open a vote's page and check its result.

    Nobody certifies a show of hands, so it only has to be closed.
    """
    is_counted_by_hands = vote.state is VoteState.CLOSED and is_final(vote) and is_show_of_hands(tx, vote)
    return (is_settled(vote) or is_counted_by_hands) and may_be_public(tx, vote)


def is_settled(vote: Vote) -> bool:
    """Whether a result is certified, or is final because its vote closes by itself, as in a club."""
    has_closed_itself = vote.rule.closes_when_all_voted and vote.state is VoteState.CLOSED and is_final(vote)
    return vote.state is VoteState.CERTIFIED or has_closed_itself


def list_public_pieces(tx: Transaction) -> PieceNumbers:
    """Returns what visitors may see: the global meeting's results except elections, and endorsed outputs."""
    pieces = tx.archive.find(
        SearchCriteria(kinds=(PieceKind.VOTE,), groups=(tx.groups.plenary.id,)), MAX_SEARCHED_VOTES
    )
    votes = (tx.votes.get(piece.number) for piece in pieces)
    ended_ids = [
        vote.id for vote in votes if vote and vote.state not in LIVE_STATES and may_be_public(tx, vote)
    ]
    return {PieceKind.VOTE: ended_ids, PieceKind.OUTPUT: list_endorsed_pieces(tx)[PieceKind.OUTPUT]}


def list_endorsed_pieces(tx: Transaction) -> PieceNumbers:
    """Returns the outputs that have an endorsed version, and the votes that endorsed something."""
    vote_ids, output_ids = set(), set()
    for subject in list_endorsed_versions(tx):
        vote = find_endorsement(tx, subject).vote
        vote_ids |= {vote.id} if vote else set()
        if subject.kind is SubjectKind.OUTPUT:
            output_ids.add(int(subject.key))
    return {PieceKind.VOTE: vote_ids, PieceKind.OUTPUT: output_ids}
