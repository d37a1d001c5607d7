"""Stores the history of a vote apart from its ballots: its steps, reruns and random draw.

A step is an event such as the vote's opening, an objection or a challenge. A rerun is a new vote that repeats
an earlier one.

A random draw (the table `lots`) depends on one or two numbers. The first (`committed`) is fixed when the vote
opens. A second one (`entered`) can be entered later.
"""

from collections.abc import Mapping, Sequence
from typing import Any

from sqlalchemy import Select, bindparam, select, update

from bot.domain.votes.history import Step, StepKind
from bot.domain.votes.places import MergedPlaces, read_merged_places
from bot.ports.votes import RandomDrawSeed
from store.schema.votes import lots, reruns, steps, votes
from store.statements.subject import Subject, cached_read


class VoteHistory(Subject):
    def add_step(
        self, vote_id: int, kind: StepKind, member_id: int | None = None, unit: str = "", reason: str = ""
    ) -> None:
        """Adds a step with the current time.

        `unit` is the id of a voter, such as "o12" for organisation 12.
        """
        self._sql.insert(
            steps,
            vote_id=vote_id,
            kind=kind.value,
            at=self._sql.now,
            member_id=member_id,
            unit=unit,
            reason=reason,
        )

    def steps(self, vote_id: int) -> Sequence[Step]:
        """Returns the steps of a vote, oldest first."""
        return [_read_step(row) for row in self._sql.rows(_select_steps, vote=vote_id)]

    @cached_read
    def read_merged_places(self, vote_id: int) -> MergedPlaces:
        """Returns what merges of profiles have changed on the vote's roll."""
        return read_merged_places(map(_read_step, self._sql.rows(_select_merge_steps, vote=vote_id)))

    @cached_read
    def map_proxy_holders(self, vote_id: int) -> Mapping[str, int]:
        """Returns the holder's member id for each unit that is represented by a proxy."""
        return {row.unit: row.member_id for row in self._sql.rows(_select_proxy_steps, vote=vote_id)}

    def add_rerun(self, vote_id: int, rerun_id: int) -> None:
        """Links a vote to its rerun. The table's primary key allows only one."""
        self._sql.insert(reruns, vote_id=vote_id, rerun_id=rerun_id)
        if self._has(select(votes.c.id).filter_by(id=vote_id, is_common=True)):
            self._sql.update(votes, rerun_id, is_common=True)

    def find_original_id(self, vote_id: int) -> int | None:
        """Returns the id of the vote that this one repeats, or None."""
        row = self._sql.row(_select_original, vote=vote_id)
        return None if row is None else row.vote_id

    @cached_read
    def find_rerun_id(self, vote_id: int) -> int | None:
        """Returns the id of the vote that repeats this one, or None."""
        return self._sql.execute(select(reruns.c.rerun_id).filter_by(vote_id=vote_id)).scalar()

    def commit_draw_number(self, vote_id: int, number: int) -> None:
        """Stores the first number for a random draw. It stays secret until the vote closes."""
        self._sql.insert(lots, vote_id=vote_id, committed=number)

    def enter_draw_number(self, vote_id: int, number: int) -> None:
        """Stores the second number for a random draw. Raises LookupError if the vote expects none."""
        statement = update(lots).where(lots.c.vote_id == vote_id, lots.c.entered.is_(None))
        if not self._sql.execute_write(statement.values(entered=number)):
            raise LookupError(f"no lot of vote {vote_id} waits for a number")

    def find_draw_numbers(self, vote_id: int) -> RandomDrawSeed | None:
        row = self._sql.row(_select_draw_numbers, vote=vote_id)
        return None if row is None else RandomDrawSeed(row.committed, row.entered)


def _read_step(row: Any) -> Step:  # noqa: ANN401 - a row
    return Step(StepKind(row.kind), row.at, row.member_id, row.unit, row.reason)


def _select_original() -> Select[Any]:
    return select(reruns.c.vote_id).where(reruns.c.rerun_id == bindparam("vote"))


def _select_steps() -> Select[Any]:
    return select(steps).where(steps.c.vote_id == bindparam("vote")).order_by(steps.c.id)


def _select_merge_steps() -> Select[Any]:
    is_merge = (steps.c.kind == StepKind.MERGED.value) | (steps.c.kind == StepKind.INHERITED.value)
    return _select_steps().where(is_merge)


def _select_draw_numbers() -> Select[Any]:
    return select(lots).where(lots.c.vote_id == bindparam("vote"))


def _select_proxy_steps() -> Select[Any]:
    return _select_steps().where(steps.c.kind == StepKind.REPRESENTED.value)
