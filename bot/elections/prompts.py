"""Prompts and notices about elections and seats."""

from __future__ import annotations

from bot.domain.people.people import Member
from bot.domain.prompts.prompts import Prompt
from bot.elections.cards import candidates, elections, nominations
from bot.facts.prompts import PromptKind
from bot.phrases import Speech
from bot.ports import Transaction
from bot.views import Card


def _render_call(tx: Transaction, prompt: Prompt, _: Member, speech: Speech) -> Card | None:
    election = tx.elections.get(prompt.subject_id)
    return candidates.render_election(tx, election, speech) if election else None


NOMINATED = PromptKind("nominated", nominations.render_consent_request)
NOMINEE_ANSWERED = PromptKind("nominee-answered", nominations.render_answer)
NOT_STANDING = PromptKind("not-standing", nominations.render_not_standing)
CANDIDATE_OUTCOME = PromptKind("candidate-outcome", nominations.render_outcome)

ELECTION_DRAFTED = PromptKind("election-drafted", nominations.render_drafted, waits=True)
ELECTION_SETTLED = PromptKind("election-settled", nominations.render_settled, waits=True)
ELECTION_CANCELLED = PromptKind("election-cancelled", nominations.render_cancelled)

SEAT_VACANT = PromptKind("seat-vacant", candidates.render_vacancy)
SEAT_OFFERED = PromptKind("seat-offered", nominations.render_offer)
TERM_ENDING = PromptKind("term-ending", elections.render_term_ending, waits=True)

ELECTION_CALLED = PromptKind("election-called", _render_call, waits=True)
"""For people who have only mail. The others read it in a channel."""

KINDS: tuple[PromptKind, ...] = (
    ELECTION_CALLED,
    NOMINATED, NOMINEE_ANSWERED, NOT_STANDING, CANDIDATE_OUTCOME, ELECTION_DRAFTED, ELECTION_SETTLED,
    ELECTION_CANCELLED, SEAT_VACANT, SEAT_OFFERED, TERM_ENDING,
)  # fmt: skip
