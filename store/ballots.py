"""Reads and counts the ballots of votes, and stores recusals. `store.casting` stores new ballots.

A unit that recuses itself takes no part in that vote. A unit has at most one current ballot per rank
(delegate or alternate). Ballots that were changed or withdrawn move to the table `superseded`. In a sealed
vote, the choices are encrypted until the count.
"""

from collections.abc import Mapping, Sequence
from typing import Any

from sqlalchemy import ColumnElement, Select, Table, bindparam, delete, exists, func, insert, select, update

from bot.domain.people.delegations import Rank
from bot.domain.profiles import Secrecy
from bot.domain.votes.history import StepKind
from bot.domain.votes.votes import NO_VOTER_ID, Ballot, Vote, VoteState
from bot.ports.votes import Turnout
from store.schema.votes import ballots, counted, recusals, rolls, steps, superseded, votes
from store.statements.subject import Subject


class Ballots(Subject):
    def list_current(self, vote_id: int) -> Sequence[Ballot]:
        """Returns the current ballots, sorted by unit and rank."""
        rows = self._sql.execute(select(ballots).where(ballots.c.vote_id == vote_id))
        return sorted(map(read_ballot, rows), key=lambda ballot: (ballot.unit, ballot.rank))

    def list_including_superseded(self, vote_id: int) -> Sequence[Ballot]:
        """Returns the ballots that were changed or withdrawn, followed by the current ones."""
        superseded_ballots = self._list(read_ballot, select(superseded).filter_by(vote_id=vote_id))
        return [*superseded_ballots, *self.list_current(vote_id)]

    def count_choices(self, vote_id: int) -> Mapping[str, int]:
        """Returns how many units made each choice.

        An alternate's ballot counts only if the delegate has none.
        """
        return dict(sorted(self._sql.rows(_select_choice_counts, vote=vote_id)))

    def of_unit(self, vote_id: int, unit: str) -> Sequence[Ballot]:
        """Returns a unit's current ballots, the alternate's first."""
        rows = self._sql.rows(_select_ballots_of_unit, vote=vote_id, unit=unit)
        return sorted(map(read_ballot, rows), key=lambda ballot: ballot.rank)

    def count_including_superseded(self, vote_id: int) -> int:
        counts = (select(func.count()).where(table.c.vote_id == vote_id) for table in (ballots, superseded))
        return sum(self._sql.execute(count).scalar_one() for count in counts)

    def count_recorded(self, vote_id: int) -> int:
        """Counts the current ballots that a secretary has recorded on behalf of a unit."""
        return int(self._sql.row(_select_recorded_count, vote=vote_id).number)

    def list_units_that_voted(self, vote_id: int) -> frozenset[str]:
        """Returns the units that have a ballot of any rank."""
        rows = self._sql.execute(select(ballots.c.unit).where(ballots.c.vote_id == vote_id).distinct())
        return frozenset(rows.scalars())

    def count_turnout(self, vote_id: int) -> Turnout:
        """Returns how many units have voted, are eligible, and have recused themselves."""
        row = self._sql.row(_select_turnout, vote=vote_id)
        return Turnout(row.cast, row.roll - row.recused - row.merged, row.recused)

    def is_awaited(self, unit: str) -> bool:
        """Whether an open vote still waits for the ballot of this unit."""
        return bool(self._sql.rows_since(_select_awaiting_vote, "closes_at", self._sql.now, unit=unit))

    def recuse(self, vote_id: int, unit: str, member_id: int) -> None:
        """Recuses a unit from the vote, and moves its ballots to `superseded`. This is idempotent."""
        self._withdraw(vote_id, unit)
        self._sql.insert_if_new(recusals, vote_id=vote_id, unit=unit, member_id=member_id, at=self._sql.now)

    def supersede_place(self, vote: Vote, unit: str, kept_unit: str) -> None:
        """Turns all ballots of `unit` into superseded ballots of `kept_unit`, which has the same voter.

        Otherwise that voter would be refused for having voted for another unit.
        """
        self._withdraw(vote.id, unit)
        moving = update(superseded).filter_by(vote_id=vote.id, unit=unit).values(unit=kept_unit)
        if vote.rule.secrecy is Secrecy.SEALED:
            # A sealed choice can only be decrypted for its own unit. A ballot without an account is never
            # decrypted to recognise a repeated press.
            moving = moving.values(identity_id=NO_VOTER_ID)
        self._sql.execute(moving)

    def _withdraw(self, vote_id: int, unit: str) -> None:
        of_unit = ballots.c.vote_id == vote_id, ballots.c.unit == unit
        withdrawn_ballots = select(ballots).where(*of_unit).order_by(ballots.c.rank.desc())
        self._sql.execute(insert(superseded).from_select(ballots.columns.keys(), withdrawn_ballots))
        self._sql.execute(delete(ballots).where(*of_unit))

    def list_recused_units(self, vote_id: int) -> frozenset[str]:
        return frozenset(row.unit for row in self._sql.rows(_select_recused_units, vote=vote_id))

    def replace_sealed_with_counts(self, vote_id: int, counts: Mapping[str, int]) -> None:
        """Erases the choices of a sealed vote's ballots, and stores only the number of units for each choice.

        It remains known which units voted. `counts` is empty if they may not be shown, or if the vote has
        ended without being counted.
        """
        self._sql.execute(delete(superseded).where(superseded.c.vote_id == vote_id))
        self._sql.execute(update(ballots).where(ballots.c.vote_id == vote_id).values(choice=""))
        rows = [{"vote_id": vote_id, "choice": c, "number": n} for c, n in sorted(counts.items())]
        if rows:
            self._sql.execute(insert(counted), rows)

    def get_sealed_counts(self, vote_id: int) -> Mapping[str, int]:
        """Returns a sealed vote's counts by choice; empty before the count, or if too few units voted."""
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


def _select_ballots_of_unit() -> Select[Any]:
    return select(ballots).where(ballots.c.vote_id == bindparam("vote"), ballots.c.unit == bindparam("unit"))


def _select_choice_counts() -> Select[*tuple[Any, ...]]:
    delegate_ballots = ballots.alias("delegates")
    is_outranked = exists().where(
        delegate_ballots.c.vote_id == ballots.c.vote_id,
        delegate_ballots.c.unit == ballots.c.unit,
        delegate_ballots.c.rank == Rank.DELEGATE.value,
    )
    return (
        select(ballots.c.choice, func.count().label("number"))
        .where(ballots.c.vote_id == bindparam("vote"))
        .where((ballots.c.rank == Rank.DELEGATE.value) | ~is_outranked)
        .group_by(ballots.c.choice)
    )


def _select_recorded_count() -> Select[Any]:
    is_recorded = ballots.c.member_id == NO_VOTER_ID
    return select(func.count().label("number")).where(ballots.c.vote_id == bindparam("vote"), is_recorded)


def _select_recused_units() -> Select[Any]:
    return select(recusals.c.unit).where(recusals.c.vote_id == bindparam("vote"))


def _select_awaiting_vote() -> Select[Any]:
    """Selects the deadline of an open vote in which the unit has neither voted nor recused itself."""
    has_acted = (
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
        .where(rolls.c.unit == bindparam("unit"), *(~condition for condition in has_acted))
        # Latest deadline first: people vote in the urgent votes first, so this one most likely still waits.
        .order_by(votes.c.closes_at.desc())
        .limit(1)
    )


def _select_turnout() -> Select[Any]:
    """Counts ballots and units. Recused and merged units have no ballots, so none need be excluded."""

    def count(column: Any, table: Table, *conditions: ColumnElement[bool]) -> Any:  # noqa: ANN401 - SQL
        of_vote = table.c.vote_id == bindparam("vote")
        return select(func.count(column)).where(of_vote, *conditions).scalar_subquery()

    return select(
        count(ballots.c.unit.distinct(), ballots).label("cast"),
        count(rolls.c.unit, rolls).label("roll"),
        count(recusals.c.unit, recusals).label("recused"),
        count(steps.c.unit, steps, steps.c.kind == StepKind.MERGED.value).label("merged"),
    )
