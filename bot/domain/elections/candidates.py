"""Candidates: who may stand, their progress, and who is next in line."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from enum import StrEnum

from bot.domain.community import SeatEntry
from bot.domain.elections.elections import Election, ElectionState, is_nominating
from bot.domain.elections.seats import Term, count_terms_in_a_row, is_in_constituency
from bot.domain.people.organisations import Organisation


class Progress(StrEnum):
    ASKED = "asked"
    SECONDED = "seconded"
    """has accepted and still needs seconders"""
    STANDS = "stands"
    OUT = "out"
    """nominated, but not on the ballot when nominations closed"""
    WITHDRAWN = "withdrawn"
    RUNNER_UP = "runner-up"
    NOT_ELECTED = "not-elected"
    OFFERED = "offered"
    """was offered a vacant seat and has not answered"""
    ELECTED = "elected"


def determine_progress(election: Election, candidate: Candidate, now: datetime) -> Progress:
    """The progress of a candidate who has not declined."""
    if candidate.consent is Consent.WITHDRAWN:
        return Progress.WITHDRAWN
    if candidate.seat:
        return Progress.ELECTED if candidate.consent is Consent.ACCEPTED else Progress.OFFERED
    if _is_runner_up(candidate) and election.state is not ElectionState.VOTING:
        return Progress.RUNNER_UP
    if candidate.key and election.state is ElectionState.SETTLED:
        return Progress.NOT_ELECTED
    if not candidate.key and not is_nominating(election, now):
        return Progress.OUT
    if candidate.consent is Consent.ASKED:
        return Progress.ASKED
    return Progress.STANDS if candidate.key or not election.rules.seconders else Progress.SECONDED


def awaits_answer(election: Election, candidate: Candidate, now: datetime) -> bool:
    """Whether a nominee can still answer, or a runner-up who was offered a seat."""
    return candidate.consent is Consent.ASKED and (bool(candidate.seat) or is_nominating(election, now))


def list_public(candidates: Iterable[Candidate]) -> list[Candidate]:
    """The candidates that everybody may see. Declined nominations stay private."""
    return [c for c in candidates if c.consent in STANDING or (c.consent is Consent.WITHDRAWN and c.key)]


def list_standing(
    candidates: Iterable[Candidate], needed: int, units: Mapping[int, int]
) -> tuple[Candidate, ...]:
    """The candidates who accepted and have enough seconders; `units` maps organisations to voting units."""
    return tuple(
        c
        for c in candidates
        if c.consent is Consent.ACCEPTED and len(find_seconding_units(c, units)) >= needed
    )


def find_seconding_units(candidate: Candidate, units: Mapping[int, int]) -> frozenset[int]:
    """The voting units that second a candidate, without the candidate's own."""
    return frozenset(units[o] for o in candidate.seconders) - {units[candidate.organisation_id]}


def may_second(unit: int, candidate: Candidate, units: Mapping[int, int]) -> bool:
    """Whether a voting unit can second a candidate: once, and not its own."""
    return unit not in (units[candidate.organisation_id], *find_seconding_units(candidate, units))


def _is_runner_up(candidate: Candidate) -> bool:
    return candidate.place is not None and not candidate.seat and candidate.consent is Consent.ACCEPTED


def list_runners_up(candidates: Iterable[Candidate]) -> tuple[Candidate, ...]:
    """Ranked candidates without a seat who have not withdrawn, the next one first."""
    return tuple(sorted(filter(_is_runner_up, candidates), key=_get_place))


def find_place_in_line(candidate: Candidate, candidates: Iterable[Candidate]) -> int:
    """The number of a runner-up, starting at 1; 0 for anybody else."""
    line = [one.id for one in list_runners_up(candidates)]
    return line.index(candidate.id) + 1 if candidate.id in line else 0


def sort_ranked(candidates: Iterable[Candidate], keys: Collection[str]) -> list[Candidate]:
    """The candidates that a vote has ranked, best first. `keys` are the vote's option keys."""
    return sorted((c for c in candidates if c.key in keys and c.place is not None), key=_get_place)


def cut_after_last_seat(ranked: Sequence[Candidate]) -> Sequence[Candidate]:
    """The ranking down to the last candidate with a seat. Those without one were passed over."""
    last = max((at for at, candidate in enumerate(ranked) if candidate.seat), default=-1)
    return ranked[: last + 1]


def _get_place(candidate: Candidate) -> int:
    return candidate.place or 0


def find_candidacy(candidates: Iterable[Candidate], member_id: int) -> Candidate | None:
    """The candidacy of a member. Somebody who had two accounts can have two; the active one counts."""
    own = [c for c in candidates if c.member_id == member_id]
    return min(own, key=lambda c: c.consent is Consent.WITHDRAWN, default=None)


LONGEST_STATEMENT = 1500
"""In code points. The hint in bot/elections/commands/candidacies.py repeats the number."""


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
    if not is_nominating(election, now):
        return Obstacle.CLOSED
    if organisation is None:
        return Obstacle.UNCONFIRMED
    if not is_in_constituency(organisation, seat.constituency):
        return Obstacle.CONSTITUENCY
    if seated:
        return Obstacle.SEATED
    if seat.term_limit and count_terms_in_a_row(terms, now) >= seat.term_limit:
        return Obstacle.TERMS
    if before and before.consent in STANDING:
        return Obstacle.STANDS
    return Obstacle.DECLINED if before else None


def list_unfilled_seats(election: Election, candidates: Iterable[Candidate]) -> list[str]:
    won = {candidate.seat for candidate in candidates}
    return [slug for slug in election.seats if slug not in won]
