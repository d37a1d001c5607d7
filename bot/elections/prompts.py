"""Prompts and notices about elections and seats."""

from __future__ import annotations

from bot.elections.cards.notices import (
    CandidateNominated,
    CandidateNotSeconded,
    CandidateOutcome,
    ElectionCalled,
    ElectionCancelled,
    ElectionDrafted,
    ElectionSettled,
    NomineeAnswered,
    SeatOffered,
)
from bot.elections.cards.seats import SeatTermEnded, SeatTermEnding, SeatVacated

TERM_ENDING = SeatTermEnding  # alias
TERM_ENDED = SeatTermEnded  # alias
SEAT_VACANT = SeatVacated  # alias
ELECTION_CALLED = ElectionCalled  # alias
NOMINATED = CandidateNominated  # alias
NOMINEE_ANSWERED = NomineeAnswered  # alias
SEAT_OFFERED = SeatOffered  # alias
NOT_STANDING = CandidateNotSeconded  # alias
CANDIDATE_OUTCOME = CandidateOutcome  # alias
ELECTION_DRAFTED = ElectionDrafted  # alias
ELECTION_CANCELLED = ElectionCancelled  # alias
ELECTION_SETTLED = ElectionSettled  # alias
