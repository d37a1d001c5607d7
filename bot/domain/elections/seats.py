"""Seats and their terms, and how an election fills them within the cap."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from enum import StrEnum

from bot.domain.community import SeatEntry
from bot.domain.counting.count import Count, SettledBy
from bot.domain.elections.elections import Election
from bot.domain.expecting import expect
from bot.domain.people.delegations import Seat
from bot.domain.people.organisations import Organisation
from bot.domain.profiles import ElectionRules, Unopposed

RUNNERS_UP_FOR = timedelta(days=183)
"""For this long after an election, runners-up fill vacant seats."""

LONGEST_OFFICE = 40
"""Of the name of an office, in code points."""
MOST_HOLDERS = 20
"""Of one office."""

ENDING = timedelta(days=90)
"""A term counts as ending this long before its end, because meeting dates vary by weeks."""
TOGETHER = timedelta(days=30)
"""Terms of equal seats end together if they end within this time after the first of them."""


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


def is_elected(seat: SeatEntry) -> bool:
    """Whether a seat is filled by election."""
    return seat.kind != "permanent" and not seat.chair


def is_up_for_election(seat: Seat, at: datetime) -> bool:
    """Whether a seat can be filled at this time: it is vacant, or its term is about to end."""
    return seat.holder_id is None or (seat.until is not None and seat.until <= at + ENDING)


def group_by_term_end(seats: Iterable[Seat]) -> list[list[Seat]]:
    """The held seats in groups whose terms end together, the earliest first."""
    ending = [seat for seat in seats if seat.holder_id is not None and seat.until is not None]
    groups: list[list[Seat]] = []
    for seat in sorted(ending, key=lambda seat: (seat.until, seat.id)):
        if groups and expect(seat.until) <= expect(groups[-1][0].until) + TOGETHER:
            groups[-1].append(seat)
        else:
            groups.append([seat])
    return groups


def list_due_seats(seats: Sequence[Seat], at: datetime) -> list[Seat]:
    """Those of these equal seats that one election fills. A term waits for the others that end with it."""
    groups = (group for group in group_by_term_end(seats) if is_up_for_election(group[-1], at))
    ending = {seat.id for group in groups for seat in group}
    return [seat for seat in seats if seat.holder_id is None or seat.id in ending]


def is_in_constituency(organisation: Organisation, constituency: str) -> bool:
    """Whether an organisation belongs to a constituency, by its class or its own setting."""
    return constituency in ("", organisation.kind, organisation.constituency)


def count_terms_in_a_row(terms: Iterable[Term], now: datetime) -> int:
    """How many of a person's terms follow each other up to now. A gap between two meetings is no break."""
    number, edge = 0, now
    for term in sorted(terms, key=lambda term: term.since, reverse=True):
        if (term.ended_at or edge) + ENDING < edge:
            break
        number, edge = number + 1, term.since
    return number


def calculate_term_end(seat: SeatEntry, running_until: datetime | None, begins: datetime) -> datetime | None:
    """The end of a new term. A successor in mid-term serves the rest, so that seats stay staggered."""
    if running_until is not None and running_until > begins + ENDING:
        return running_until
    return begins + seat.term if seat.term else None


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


Places = Sequence[Sequence[str]]
"""Candidates, best first; those in one place are tied."""


@dataclass(frozen=True, slots=True)
class Filling:
    """Who gets a seat, and what is still open."""

    elected: tuple[str, ...]
    tied: tuple[str, ...] = ()
    left: int = 0
    """seats that stay vacant or depend on the tie"""
    passed_over: tuple[str, ...] = ()
    """candidates without a seat only because of the cap"""


@dataclass(frozen=True, slots=True)
class Cap:
    """The maximum number of seats per organisation."""

    most: int
    """0 means no limit"""
    of: Mapping[str, int]
    """the voting unit of each candidate"""
    held: Mapping[int, int]
    """other seats of the body that a unit already holds"""

    def room(self, unit: int) -> int:
        """How many of the open seats a unit may still get."""
        return self.most - self.held.get(unit, 0) if self.most else len(self.of)


def list_places(count: Count) -> Places:
    """The ranking of a count as places. Candidates in an open tie share one."""
    tied = {c: tie.candidates for tie in count.ties if tie.settled is SettledBy.OPEN for c in tie.candidates}
    places: list[tuple[str, ...]] = []
    for candidate in count.ranking:
        together = tied.get(candidate, (candidate,))
        if not any(candidate in place for place in places):
            places.append(tuple(c for c in count.ranking if c in together))
    return tuple(places)


def fill_seats(places: Places, seats: int, cap: Cap) -> Filling:
    """Seats candidates in order, within the cap. Tied ones get seats only if all of them can."""
    elected: list[str] = []
    passed_over: list[str] = []
    seats_won: Counter[int] = Counter()
    for place in places:
        within_cap = tuple(c for c in place if seats_won[cap.of[c]] < cap.room(cap.of[c]))
        if len(elected) == seats:
            break
        passed_over += (c for c in place if c not in within_cap)
        wanted = Counter(cap.of[c] for c in within_cap)
        whole = all(seats_won[unit] + number <= cap.room(unit) for unit, number in wanted.items())
        if len(elected) + len(within_cap) > seats or not whole:
            return Filling(tuple(elected), within_cap, seats - len(elected), tuple(passed_over))
        elected += within_cap
        seats_won += wanted
    return Filling(tuple(elected), (), seats - len(elected), tuple(passed_over))


def find_runner_up_deadline(election: Election) -> datetime:
    """The time until which runners-up fill vacant seats of a settled election."""
    return expect(election.settled_at) + RUNNERS_UP_FOR
