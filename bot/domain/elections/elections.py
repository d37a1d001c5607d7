"""Elections of seats: who may stand, how seats are filled, when terms end."""

from __future__ import annotations

from collections.abc import Collection, Iterable
from dataclasses import dataclass
from datetime import datetime, timedelta
from enum import StrEnum

from bot.domain.community import Names, SeatEntry
from bot.domain.expecting import expect
from bot.domain.people.delegations import Seat
from bot.domain.people.organisations import Organisation
from bot.domain.profiles import ElectionRules, Unopposed
from bot.domain.votes.votes import UNOPENED_STATES, VoteState

LONGEST_STATEMENT = 1500
"""In code points."""
RUNNERS_UP_FOR = timedelta(days=183)
"""For this long after an election, runners-up fill vacant seats."""
REOPENED_FOR = timedelta(days=5)
"""Voting period if an election is repeated after a missed quorum."""
RUN_OFF_FOR = timedelta(days=7)
"""Maximum voting period of a run-off."""
ENDING = timedelta(days=90)
"""A term counts as ending this long before its end, because meeting dates vary by weeks."""


class ElectionState(StrEnum):
    NOMINATING = "nominating"
    VOTING = "voting"
    """from the draft of its vote until the result is final"""
    SETTLED = "settled"
    CANCELLED = "cancelled"


UNDER_WAY = (ElectionState.NOMINATING, ElectionState.VOTING)


class Consent(StrEnum):
    """The answer of a nominee."""

    ASKED = "asked"
    ACCEPTED = "accepted"
    DECLINED = "declined"
    WITHDRAWN = "withdrawn"
    """after accepting"""


STANDING = (Consent.ASKED, Consent.ACCEPTED)
"""Answers of people who stand or may still do so."""


@dataclass(frozen=True, slots=True)
class Election:
    """An election as stored, with seats and rules as they were when it was called."""

    id: int
    group_id: int
    seats: tuple[str, ...]
    profile: str
    rules: ElectionRules
    question: Names
    caller_id: int
    called_at: datetime
    closes_at: datetime
    """when nominations close, exclusive"""
    state: ElectionState
    meeting_id: int | None = None
    settled_at: datetime | None = None


@dataclass(frozen=True, slots=True)
class Candidate:
    """A nomination, with the organisation that the person belonged to at that time."""

    id: int
    election_id: int
    member_id: int
    organisation_id: int
    nominator_id: int
    consent: Consent
    statement: str = ""
    seconders: tuple[int, ...] = ()
    key: str = ""
    """option key in the election's votes"""
    place: int | None = None
    """place in the ranking, starting at 1; None without a ranking"""
    seat: str = ""
    """the seat won, or offered to a runner-up"""


@dataclass(frozen=True, slots=True)
class Term:
    seat: str
    member_id: int
    organisation_id: int | None
    since: datetime
    until: datetime | None = None
    """planned end"""
    ended_at: datetime | None = None
    """actual end"""


def nominations_open(election: Election, now: datetime) -> bool:
    """Whether people can be nominated, accept and be seconded."""
    return election.state is ElectionState.NOMINATING and now < election.closes_at


def can_change_candidates(election: Election, votes: Iterable[VoteState]) -> bool:
    """Whether candidates can still leave the ballot or edit their statement; `votes` are the election's."""
    if election.state is ElectionState.VOTING:
        return all(state in UNOPENED_STATES for state in votes)
    return election.state is ElectionState.NOMINATING


def unfilled_seats(election: Election, candidates: Iterable[Candidate]) -> list[str]:
    won = {candidate.seat for candidate in candidates}
    return [slug for slug in election.seats if slug not in won]


def runners_up_until(election: Election) -> datetime:
    """The time until which runners-up fill vacant seats of a settled election."""
    return expect(election.settled_at) + RUNNERS_UP_FOR


def is_elected(seat: SeatEntry) -> bool:
    """Whether a seat is filled by election."""
    return seat.kind != "permanent" and not seat.chair


def is_up_for_election(seat: Seat, at: datetime) -> bool:
    """Whether a seat can be filled at this time: it is vacant, or its term is about to end."""
    return seat.holder_id is None or (seat.until is not None and seat.until <= at + ENDING)


def is_in_constituency(organisation: Organisation, constituency: str) -> bool:
    """Whether an organisation belongs to a constituency, by its class or its own setting."""
    return constituency in ("", organisation.kind, organisation.constituency)


def terms_in_a_row(terms: Iterable[Term], now: datetime) -> int:
    """How many of a person's terms follow each other up to now. A gap between two meetings is no break."""
    number, edge = 0, now
    for term in sorted(terms, key=lambda term: term.since, reverse=True):
        if (term.ended_at or edge) + ENDING < edge:
            break
        number, edge = number + 1, term.since
    return number


class Obstacle(StrEnum):
    CLOSED = "closed"
    UNCONFIRMED = "unconfirmed"
    CONSTITUENCY = "constituency"
    TERMS = "terms"
    SEATED = "seated"
    """holds another seat of the body"""
    STANDS = "stands"
    """is already a candidate, or has been asked"""
    DECLINED = "declined"


def find_obstacle(
    election: Election,
    seat: SeatEntry,
    organisation: Organisation | None,
    terms: Collection[Term],
    before: Candidate | None,
    now: datetime,
    *,
    seated: bool = False,
) -> Obstacle | None:
    """The reason why somebody cannot stand, if there is one.

    `seat` is any seat of the election, since they are alike. `terms` are the person's terms on elected seats
    of the body, `before` is an earlier nomination, `seated` means that the person holds another seat of the
    body.
    """
    if not nominations_open(election, now):
        return Obstacle.CLOSED
    if organisation is None:
        return Obstacle.UNCONFIRMED
    if not is_in_constituency(organisation, seat.constituency):
        return Obstacle.CONSTITUENCY
    if seated:
        return Obstacle.SEATED
    if seat.term_limit and terms_in_a_row(terms, now) >= seat.term_limit:
        return Obstacle.TERMS
    if before and before.consent in STANDING:
        return Obstacle.STANDS
    return Obstacle.DECLINED if before else None


class SeatingMethod(StrEnum):
    VACANT = "vacant"
    DECLARED = "declared"
    CONFIRMED = "confirmed"
    VOTE = "vote"


def choose_method(candidates: int, seated: int, rules: ElectionRules) -> SeatingMethod:
    """How to fill the seats if `seated` of the candidates could get one under the cap."""
    if candidates == 0:
        return SeatingMethod.VACANT
    if seated < candidates:
        return SeatingMethod.VOTE
    return SeatingMethod.DECLARED if rules.unopposed is Unopposed.DECLARED else SeatingMethod.CONFIRMED


def term_end(seat: SeatEntry, running_until: datetime | None, begins: datetime) -> datetime | None:
    """The end of a new term. A successor in mid-term serves the rest, so that seats stay staggered."""
    if running_until is not None and running_until > begins + ENDING:
        return running_until
    return begins + seat.term if seat.term else None
