"""The rules for candidates in an election: who may stand, their status, and who is next in line.

A nominee must accept, and may need seconders (`election.rules.seconders` says how many). Seconders are
counted by `Unit`. `units` maps each organisation's id to the id of its unit.

A `Candidate`, defined further down, has a `key` once they are on the ballot, a `place` once the vote has
ranked them, and a `seat` once they have won one or been offered one. A runner-up has a place but no seat, and
may be offered a seat that falls vacant. The body is the group to which the seats belong.
"""

from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from enum import StrEnum

from bot.domain.community import SeatEntry
from bot.domain.elections.elections import Election, ElectionState, is_nominating
from bot.domain.elections.seats import Term, count_terms_in_a_row, is_in_constituency
from bot.domain.people.organisations import Organisation


class CandidateStatus(StrEnum):
    ASKED = "asked"
    """Was nominated and has not answered."""
    SECONDED = "seconded"
    """Has accepted, in an election that requires seconders, and is not on the ballot yet.

    Despite the name, they may not have any seconders so far.
    """
    STANDS = "stands"
    """Is on the ballot, or has accepted and needs no seconders."""
    OUT = "out"
    """Was nominated, but was not on the ballot when nominations closed."""
    WITHDRAWN = "withdrawn"
    RUNNER_UP = "runner-up"
    NOT_ELECTED = "not-elected"
    OFFERED = "offered"
    """Was offered a vacant seat and has not answered."""
    ELECTED = "elected"


def determine_candidate_status(election: Election, candidate: Candidate, now: datetime) -> CandidateStatus:
    """Returns the status of a candidate who has not declined."""
    if candidate.consent is Consent.WITHDRAWN:
        return CandidateStatus.WITHDRAWN
    if candidate.seat:
        return CandidateStatus.ELECTED if candidate.consent is Consent.ACCEPTED else CandidateStatus.OFFERED
    if _is_runner_up(candidate) and election.state is not ElectionState.VOTING:
        return CandidateStatus.RUNNER_UP
    is_on_ballot = bool(candidate.key)
    if is_on_ballot and election.state is ElectionState.SETTLED:
        return CandidateStatus.NOT_ELECTED
    if not is_on_ballot and not is_nominating(election, now):
        return CandidateStatus.OUT
    if candidate.consent is Consent.ASKED:
        return CandidateStatus.ASKED
    if is_on_ballot or not election.rules.seconders:
        return CandidateStatus.STANDS
    return CandidateStatus.SECONDED


def awaits_answer(election: Election, candidate: Candidate, now: datetime) -> bool:
    """Whether the candidate can still answer a nomination, or the offer of a seat."""
    return candidate.consent is Consent.ASKED and (bool(candidate.seat) or is_nominating(election, now))


def list_public_candidates(candidates: Iterable[Candidate]) -> list[Candidate]:
    """Returns the candidates that everybody may see.

    A declined nomination stays private. Somebody who withdrew is only shown if they had reached the ballot.
    """
    return [
        c for c in candidates if c.consent in ACTIVE_CONSENTS or (c.consent is Consent.WITHDRAWN and c.key)
    ]


def list_qualified_candidates(
    candidates: Iterable[Candidate], min_seconders: int, units: Mapping[int, int]
) -> tuple[Candidate, ...]:
    """Returns the candidates who have accepted and are seconded by enough voting units."""
    return tuple(
        c
        for c in candidates
        if c.consent is Consent.ACCEPTED and len(find_seconding_units(c, units)) >= min_seconders
    )


def find_seconding_units(candidate: Candidate, units: Mapping[int, int]) -> frozenset[int]:
    """Returns the ids of the voting units that second a candidate, except the candidate's own."""
    return frozenset(units[o] for o in candidate.seconders) - {units[candidate.organisation_id]}


def may_second(unit: int, candidate: Candidate, units: Mapping[int, int]) -> bool:
    """Whether a voting unit may second a candidate. It may do so once, and not for a candidate of its own."""
    return unit not in (units[candidate.organisation_id], *find_seconding_units(candidate, units))


def _is_runner_up(candidate: Candidate) -> bool:
    return candidate.place is not None and not candidate.seat and candidate.consent is Consent.ACCEPTED


def list_runners_up(candidates: Iterable[Candidate]) -> tuple[Candidate, ...]:
    """Returns the ranked candidates who have no seat and have not withdrawn, the next in line first."""
    return tuple(sorted(filter(_is_runner_up, candidates), key=_get_place))


def find_place_in_line(candidate: Candidate, candidates: Iterable[Candidate]) -> int:
    """Returns a candidate's position among the runners-up, starting at 1; 0 for anybody else."""
    runner_up_ids = [runner_up.id for runner_up in list_runners_up(candidates)]
    return runner_up_ids.index(candidate.id) + 1 if candidate.id in runner_up_ids else 0


def sort_ranked(candidates: Iterable[Candidate], keys: Collection[str]) -> list[Candidate]:
    """Returns the candidates that a vote has ranked, best first. `keys` are the vote's option keys."""
    return sorted((c for c in candidates if c.key in keys and c.place is not None), key=_get_place)


def cut_after_last_seat(ranked: Sequence[Candidate]) -> Sequence[Candidate]:
    """Returns the ranking down to the last candidate with a seat.

    Any candidate in the result who has no seat was passed over.
    """
    last = max((index for index, candidate in enumerate(ranked) if candidate.seat), default=-1)
    return ranked[: last + 1]


def _get_place(candidate: Candidate) -> int:
    return candidate.place or 0


def find_candidacy(candidates: Iterable[Candidate], member_id: int) -> Candidate | None:
    """Returns a member's candidacy, if any.

    Somebody whose two accounts were merged can have two candidacies. One that is not withdrawn is preferred.
    """
    candidacies = [c for c in candidates if c.member_id == member_id]
    return min(candidacies, key=lambda c: c.consent is Consent.WITHDRAWN, default=None)


MAX_STATEMENT_LENGTH = 1500
"""In code points. The hint in bot/elections/commands/candidacies.py repeats the number."""


class Consent(StrEnum):
    """The answer of a nominee."""

    ASKED = "asked"
    """Has not answered yet."""
    ACCEPTED = "accepted"
    DECLINED = "declined"
    WITHDRAWN = "withdrawn"
    """Accepted at first, and withdrew later."""


ACTIVE_CONSENTS = (Consent.ASKED, Consent.ACCEPTED)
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
    """The ids of the organisations that second the nomination."""
    key: str = ""
    """Their option key in the election's votes; empty unless they have reached the ballot."""
    place: int | None = None
    """Their position in the ranking, starting at 1; None if they are not ranked."""
    seat: str = ""
    """The slug of the seat that they won, or were offered as a runner-up."""


class NominationObstacle(StrEnum):
    """Why somebody cannot be nominated."""

    CLOSED = "closed"
    """Nominations have closed."""
    UNCONFIRMED = "unconfirmed"
    """They are not confirmed for an organisation."""
    CONSTITUENCY = "constituency"
    """Their organisation is outside the seat's constituency."""
    TERMS = "terms"
    """They have reached the limit of consecutive terms."""
    SEATED = "seated"
    """They hold another seat of the body."""
    STANDS = "stands"
    """They are already a candidate, or have been asked."""
    DECLINED = "declined"
    """They have declined or withdrawn in this election."""


def find_obstacle(
    election: Election,
    seat: SeatEntry,
    organisation: Organisation | None,
    terms: Collection[Term],
    earlier_nomination: Candidate | None,
    now: datetime,
    *,
    holds_other_seat: bool = False,
) -> NominationObstacle | None:
    """Returns the reason why a person cannot stand, or None if they can.

    `seat` is the community file's definition of any seat of the election, since they are alike. Its
    constituency limits which organisations may supply candidates. `organisation` is the person's, and `terms`
    are their terms on elected seats of the body.
    """
    if not is_nominating(election, now):
        return NominationObstacle.CLOSED
    if organisation is None:
        return NominationObstacle.UNCONFIRMED
    if not is_in_constituency(organisation, seat.constituency):
        return NominationObstacle.CONSTITUENCY
    if holds_other_seat:
        return NominationObstacle.SEATED
    if seat.term_limit and count_terms_in_a_row(terms, now) >= seat.term_limit:
        return NominationObstacle.TERMS
    if earlier_nomination and earlier_nomination.consent in ACTIVE_CONSENTS:
        return NominationObstacle.STANDS
    return NominationObstacle.DECLINED if earlier_nomination else None


def list_unfilled_seats(election: Election, candidates: Iterable[Candidate]) -> list[str]:
    won = {candidate.seat for candidate in candidates}
    return [slug for slug in election.seats if slug not in won]


def list_seat_winners(candidates: Sequence[Candidate]) -> list[Candidate]:
    """Returns those of an election's candidates who have won a seat, in the same order.

    A runner-up who is offered a vacant seat later has the same `seat` as its winner, and is left out.
    """
    winners: dict[str, Candidate] = {}
    for candidate in sorted(candidates, key=lambda candidate: candidate.place or 0):
        if candidate.seat and candidate.consent is not Consent.ASKED:
            winners.setdefault(candidate.seat, candidate)
    return [candidate for candidate in candidates if candidate in winners.values()]
