"""Prompts and notices about elections and seats."""

from __future__ import annotations

from collections.abc import Collection

from bot.domain.elections.elections import NOMINATING_FOR
from bot.domain.expecting import expect
from bot.domain.policy import Action
from bot.elections.cards import notices, seats
from bot.facts.elections import find_voting_group
from bot.notifications.audience import list_people_in
from bot.notifications.legacy import PromptKind
from bot.ports import Transaction


def _list_groups(tx: Transaction, election_id: int) -> tuple[int, ...]:
    """The groups whose channels show an election."""
    election = tx.elections.get(election_id)
    return (election.group_id, find_voting_group(tx, election).id) if election else ()


def _list_urgent_readers(tx: Transaction, election_id: int) -> Collection[int]:
    """An election that is held now, or whose item has come, cannot wait for the morning."""
    election = expect(tx.elections.get(election_id))
    is_now = election.office and election.closes_at <= election.called_at + NOMINATING_FOR
    has_come = election.item_id and election.closes_at <= tx.now
    return set(list_people_in(tx, find_voting_group(tx, election).id)) if is_now or has_come else ()


NOMINATED = PromptKind(
    "nominated", notices.render_consent_request, afterwards=notices.render_nomination_over, is_to_do=True
)
NOMINEE_ANSWERED = PromptKind(
    "nominee-answered", notices.render_answer, afterwards=notices.render_candidacy, is_moment=True
)
NOT_STANDING = PromptKind("not-standing", notices.render_not_standing, is_moment=True)
CANDIDATE_OUTCOME = PromptKind(
    "candidate-outcome", notices.render_outcome, afterwards=notices.render_candidacy
)

ELECTION_DRAFTED = PromptKind(
    "election-drafted",
    notices.render_drafted,
    afterwards=notices.render_progress,
    waits=True,
    awake=_list_urgent_readers,
)
ELECTION_SETTLED = PromptKind(
    "election-settled",
    notices.render_settled,
    afterwards=notices.render_progress,
    waits=True,
    right=Action.ADMINISTER,
)
ELECTION_CANCELLED = PromptKind("election-cancelled", notices.render_cancelled, is_moment=True)

SEAT_VACANT = PromptKind(
    "seat-vacant", seats.render_vacancy, topic=seats.name_topic, waits=True, right=Action.ADMINISTER
)
SEAT_OFFERED = PromptKind(
    "seat-offered", notices.render_offer, afterwards=notices.render_offer_over, is_to_do=True
)
TERM_ENDING = PromptKind(
    "term-ending", seats.render_term_ending, topic=seats.name_topic, waits=True, right=Action.ADMINISTER
)
TERM_ENDED = PromptKind("term-ended", seats.render_term_ended, topic=seats.name_topic, is_moment=True)

ELECTION_CALLED = PromptKind(
    "election-called",
    notices.render_call,
    afterwards=notices.render_election_call_over,
    waits=True,
    awake=_list_urgent_readers,
    channels=_list_groups,
    skips_browser=True,
)
