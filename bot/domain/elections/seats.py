"""The terms of seats, and how the ranking of an election fills the seats.

A `SeatEntry` is a seat as the community file defines it, and a `Seat` is its current state; `Seat.until` is
the end of the holder's term. Equal seats are those that one election can fill together. A constituency limits
which organisations may supply a seat's candidates.

The cap limits how many seats of a body (the group that has the seats) one voting unit may hold. Candidates
are identified by their option keys in the vote.
"""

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

RUNNER_UP_PERIOD = timedelta(days=183)
"""For this long after an election, vacant seats go to the runners-up: ranked candidates who won no seat."""

MAX_OFFICE_NAME_LENGTH = 40
"""In code points. An office, such as a club's Treasurer, has one seat for each of its holders."""
MAX_OFFICE_HOLDERS = 20

TERM_END_MARGIN = timedelta(days=90)
"""A seat can be filled again this long before its term ends, because meeting dates vary by weeks."""
JOINT_TERM_END_WINDOW = timedelta(days=30)
"""Terms of equal seats end together if they end within this time after the first of them."""


@dataclass(frozen=True, slots=True)
class Term:
    """The period for which one member holds the seat with the slug `seat`."""

    seat: str
    member_id: int
    organisation_id: int | None
    since: datetime
    until: datetime | None = None
    """The planned end."""
    ended_at: datetime | None = None
    """The actual end."""


def is_elected_seat(seat: SeatEntry) -> bool:
    """Whether a seat is filled by election. A permanent seat is not, and nor is that of the body's chair."""
    return seat.kind != "permanent" and not seat.chair


def is_up_for_election(seat: Seat, at: datetime) -> bool:
    """Whether a seat can be filled at this time: it is vacant, or its term is about to end."""
    return seat.holder_id is None or (seat.until is not None and seat.until <= at + TERM_END_MARGIN)


def group_by_term_end(seats: Iterable[Seat]) -> list[list[Seat]]:
    """Groups the occupied seats whose terms end together, the earliest group first."""
    ending = [seat for seat in seats if seat.holder_id is not None and seat.until is not None]
    groups: list[list[Seat]] = []
    for seat in sorted(ending, key=lambda seat: (seat.until, seat.id)):
        if groups and expect(seat.until) <= expect(groups[-1][0].until) + JOINT_TERM_END_WINDOW:
            groups[-1].append(seat)
        else:
            groups.append([seat])
    return groups


def list_due_seats(seats: Sequence[Seat], at: datetime) -> list[Seat]:
    """Returns those of these equal seats that an election at this time would fill.

    These are the vacant seats and those whose term is ending. Terms that end together only become due with
    the last of them.
    """
    groups = (group for group in group_by_term_end(seats) if is_up_for_election(group[-1], at))
    ending = {seat.id for group in groups for seat in group}
    return [seat for seat in seats if seat.holder_id is None or seat.id in ending]


def is_in_constituency(organisation: Organisation, constituency: str) -> bool:
    """Whether an organisation belongs to a constituency, by its category (`kind`) or its own setting.

    An empty `constituency` includes every organisation.
    """
    return constituency in ("", organisation.kind, organisation.constituency)


def count_terms_in_a_row(terms: Iterable[Term], now: datetime) -> int:
    """Counts a person's consecutive terms up to now.

    A gap of up to `TERM_END_MARGIN`, as between two meetings, does not break the sequence.
    """
    count = 0
    next_start = now
    for term in sorted(terms, key=lambda term: term.since, reverse=True):
        if term.ended_at and term.ended_at + TERM_END_MARGIN < next_start:
            break
        count += 1
        next_start = term.since
    return count


def calculate_term_end(seat: SeatEntry, running_until: datetime | None, begins: datetime) -> datetime | None:
    """Returns the end of a new term, or None if it is unlimited.

    `running_until` is the planned end of the previous holder's term. A successor in mid-term only serves the
    rest of it, so that the seats stay staggered.
    """
    if running_until is not None and running_until > begins + TERM_END_MARGIN:
        return running_until
    return begins + seat.term if seat.term else None


class SeatingMethod(StrEnum):
    """How the seats are filled once nominations have closed."""

    VACANT = "vacant"
    """There are no candidates."""
    DECLARED = "declared"
    """The candidates are unopposed, and are elected without a vote."""
    CONFIRMED = "confirmed"
    """The candidates are unopposed, but need a vote of confirmation."""
    VOTE = "vote"
    """Not all candidates can get a seat, so a vote ranks them."""


def choose_seating_method(candidate_count: int, seatable_count: int, rules: ElectionRules) -> SeatingMethod:
    """Returns how to fill the seats, if `seatable_count` of the candidates could get one within the cap."""
    if candidate_count == 0:
        return SeatingMethod.VACANT
    if seatable_count < candidate_count:
        return SeatingMethod.VOTE
    return SeatingMethod.DECLARED if rules.unopposed is Unopposed.DECLARED else SeatingMethod.CONFIRMED


TiedRanking = Sequence[Sequence[str]]
"""The places of a ranking, best first. Each has one candidate, or several who are tied."""


@dataclass(frozen=True, slots=True)
class SeatAllocation:
    """Who gets a seat, and what is still undecided."""

    elected: tuple[str, ...]
    tied: tuple[str, ...] = ()
    """Tied candidates who cannot all get a seat."""
    open_seats: int = 0
    """How many seats stay vacant or depend on the tie."""
    passed_over: tuple[str, ...] = ()
    """Candidates who have no seat only because of the cap."""


@dataclass(frozen=True, slots=True)
class SeatCap:
    """The limit on seats per voting unit, with the facts that are needed to apply it."""

    max_seats: int
    """0 means no limit."""
    unit_of: Mapping[str, int]
    """The voting unit of each candidate."""
    seats_held: Mapping[int, int]
    """How many other seats of the body each unit already holds."""

    def count_allowed_seats(self, unit: int) -> int:
        """Returns how many of the election's seats a unit may win."""
        if not self.max_seats:
            return len(self.unit_of)  # enough for all candidates
        return self.max_seats - self.seats_held.get(unit, 0)


def list_places(count: Count) -> TiedRanking:
    """Returns the ranking of a counted vote as places. Candidates in an unresolved tie share one."""
    unresolved_ties = (tie for tie in count.ties if tie.settled is SettledBy.OPEN)
    tie_by_candidate = {c: tie.candidates for tie in unresolved_ties for c in tie.candidates}
    places: list[tuple[str, ...]] = []
    for candidate in count.ranking:
        place_members = tie_by_candidate.get(candidate, (candidate,))
        if not any(candidate in place for place in places):
            places.append(tuple(c for c in count.ranking if c in place_members))
    return tuple(places)


def fill_seats(places: TiedRanking, seat_count: int, cap: SeatCap) -> SeatAllocation:
    """Seats candidates in order, within the cap. Tied ones get seats only if all of them can."""
    elected: list[str] = []
    passed_over: list[str] = []
    tied: tuple[str, ...] = ()
    seats_won: Counter[int] = Counter()  # by voting unit
    for place in places:
        within_cap = tuple(
            c for c in place if seats_won[cap.unit_of[c]] < cap.count_allowed_seats(cap.unit_of[c])
        )
        if len(elected) == seat_count:
            break
        passed_over += (c for c in place if c not in within_cap)
        seats_wanted = Counter(cap.unit_of[c] for c in within_cap)
        all_fit_cap = all(
            seats_won[unit] + number <= cap.count_allowed_seats(unit) for unit, number in seats_wanted.items()
        )
        if len(elected) + len(within_cap) > seat_count or not all_fit_cap:
            tied = within_cap
            break
        elected += within_cap
        seats_won += seats_wanted
    open_seats = seat_count - len(elected)
    return SeatAllocation(tuple(elected), tied, open_seats, tuple(passed_over))


def find_runner_up_deadline(election: Election) -> datetime:
    """Returns the time until which the runners-up of a settled election fill vacant seats."""
    return expect(election.settled_at) + RUNNER_UP_PERIOD
