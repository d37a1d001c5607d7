"""The ballots of votes, and recusals."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from sqlalchemy import Select, Table, bindparam, delete, exists, func, insert, select, update

from bot.domain.people.delegations import Rank
from bot.domain.votes.votes import NO_VOTER_ID, Ballot, VoteState
from bot.ports.votes import Turnout
from store.schema.votes import ballots, counted, recusals, rolls, superseded, votes
from store.statements.subject import Subject


class Ballots(Subject):
    def current_ballots(self, vote_id: int) -> Sequence[Ballot]:
        """The current ballots, by unit and rank."""
        rows = self._sql.execute(select(ballots).where(ballots.c.vote_id == vote_id))
        return sorted(map(read_ballot, rows), key=lambda ballot: (ballot.unit, ballot.rank))

    def list_cast(self, vote_id: int) -> Sequence[Ballot]:
        """The current ballots, and those that were changed or withdrawn."""
        replaced = self._list(read_ballot, select(superseded).filter_by(vote_id=vote_id))
        return [*replaced, *self.current_ballots(vote_id)]

    def count_choices(self, vote_id: int) -> Mapping[str, int]:
        """How many units made each choice. An alternate's ballot counts only without the delegate's."""
        return dict(sorted(self._sql.rows(_choices, vote=vote_id)))

    def of_unit(self, vote_id: int, unit: str) -> Sequence[Ballot]:
        """A unit's current ballots, the alternate's first."""
        rows = self._sql.rows(_ballots_of, vote=vote_id, unit=unit)
        return sorted(map(read_ballot, rows), key=lambda ballot: ballot.rank)

    def count_written(self, vote_id: int) -> int:
        """Counts all ballots ever stored, including replaced ones."""
        counts = (select(func.count()).where(table.c.vote_id == vote_id) for table in (ballots, superseded))
        return sum(self._sql.execute(count).scalar_one() for count in counts)

    def count_recorded(self, vote_id: int) -> int:
        """Counts the current ballots that a secretary has recorded."""
        return int(self._sql.row(_recorded, vote=vote_id).number)

    def units_that_voted(self, vote_id: int) -> frozenset[str]:
        """Units with a ballot of any rank."""
        rows = self._sql.execute(select(ballots.c.unit).where(ballots.c.vote_id == vote_id).distinct())
        return frozenset(rows.scalars())

    def turnout(self, vote_id: int) -> Turnout:
        """How many units have a ballot, of how many on the roll that have not recused themselves."""
        row = self._sql.row(_turnout, vote=vote_id)
        return Turnout(row.cast, row.roll - row.recused, row.recused)

    def is_awaited(self, unit: str) -> bool:
        """Whether an open vote still waits for the ballot of this unit."""
        return bool(self._sql.rows_since(_vote_awaiting, "closes_at", self._sql.now, unit=unit))

    def recuse(self, vote_id: int, unit: str, member_id: int) -> None:
        """Recuses a unit from the vote and keeps its ballots as superseded. Repeating it is harmless."""
        own = ballots.c.vote_id == vote_id, ballots.c.unit == unit
        withdrawn = select(ballots).where(*own).order_by(ballots.c.rank.desc())
        self._sql.execute(insert(superseded).from_select(ballots.columns.keys(), withdrawn))
        self._sql.execute(delete(ballots).where(*own))
        self._sql.insert_if_new(recusals, vote_id=vote_id, unit=unit, member_id=member_id, at=self._sql.now)

    def recused_units(self, vote_id: int) -> frozenset[str]:
        return frozenset(row.unit for row in self._sql.rows(_recused_units, vote=vote_id))

    def unseal(self, vote_id: int, numbers: Mapping[str, int]) -> None:
        """Replaces the sealed ballots of a vote by the number of units for each choice.

        The list of units that voted stays.
        """
        self._sql.execute(delete(superseded).where(superseded.c.vote_id == vote_id))
        self._sql.execute(update(ballots).where(ballots.c.vote_id == vote_id).values(choice=""))
        rows = [{"vote_id": vote_id, "choice": c, "number": n} for c, n in sorted(numbers.items())]
        if rows:
            self._sql.execute(insert(counted), rows)

    def unnamed_counts(self, vote_id: int) -> Mapping[str, int]:
        """The counts of a sealed vote by choice; empty before the count, or if too few units voted."""
        rows = self._sql.execute(select(counted).where(counted.c.vote_id == vote_id))
        return {row.choice: row.number for row in sorted(rows, key=lambda row: str(row.choice))}


def read_ballot(row: Any) -> Ballot:  # noqa: ANN401 - a row
    return Ballot(
        row.unit,
        Rank(row.rank),
        row.choice,
        row.identity_id,
        row.member_id,
        row.cast_at,
        row.clicked_at,
        row.nonce or "",
    )


def _ballots_of() -> Select[Any]:
    return select(ballots).where(ballots.c.vote_id == bindparam("vote"), ballots.c.unit == bindparam("unit"))


def _choices() -> Select[*tuple[Any, ...]]:
    first = ballots.alias("delegates")
    is_outranked = exists().where(
        first.c.vote_id == ballots.c.vote_id,
        first.c.unit == ballots.c.unit,
        first.c.rank == Rank.DELEGATE.value,
    )
    return (
        select(ballots.c.choice, func.count().label("number"))
        .where(ballots.c.vote_id == bindparam("vote"))
        .where((ballots.c.rank == Rank.DELEGATE.value) | ~is_outranked)
        .group_by(ballots.c.choice)
    )


def _recorded() -> Select[Any]:
    is_recorded = ballots.c.member_id == NO_VOTER_ID
    return select(func.count().label("number")).where(ballots.c.vote_id == bindparam("vote"), is_recorded)


def _recused_units() -> Select[Any]:
    return select(recusals.c.unit).where(recusals.c.vote_id == bindparam("vote"))


def _vote_awaiting() -> Select[Any]:
    done = (
        exists().where(table.c.vote_id == rolls.c.vote_id, table.c.unit == rolls.c.unit)
        for table in (ballots, recusals)
    )
    return (
        select(votes.c.closes_at)
        .join_from(rolls, votes, votes.c.id == rolls.c.vote_id)
        .where(
            votes.c.state == VoteState.OPEN.value,
            votes.c.closes_at > bindparam("since"),
        )
        .where(rolls.c.unit == bindparam("unit"), *(~condition for condition in done))
        .order_by(votes.c.closes_at.desc())  # people do the urgent ones first
        .limit(1)
    )


def _turnout() -> Select[Any]:
    """Counts ballots and units. Recused units have no ballots, so the query need not exclude them."""

    def count(what: Any, table: Table) -> Any:  # noqa: ANN401 - SQL
        return select(func.count(what)).where(table.c.vote_id == bindparam("vote")).scalar_subquery()

    return select(
        count(ballots.c.unit.distinct(), ballots).label("cast"),
        count(rolls.c.unit, rolls).label("roll"),
        count(recusals.c.unit, recusals).label("recused"),
    )
