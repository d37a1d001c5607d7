"""The history of a vote apart from its ballots: steps, reruns and lots."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from sqlalchemy import Select, bindparam, select, update

from bot.domain.votes.history import Step, StepKind
from bot.ports.votes import RandomDrawSeed
from store.schema.votes import lots, reruns, steps
from store.statements.subject import Subject, remembered


class VoteHistory(Subject):
    def add_step(
        self, vote_id: int, kind: StepKind, member_id: int | None = None, unit: str = "", reason: str = ""
    ) -> None:
        """Adds a step with the current time."""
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
        """The steps of a vote, oldest first."""
        rows = self._sql.rows(_steps, vote=vote_id)
        return [Step(StepKind(row.kind), row.at, row.member_id, row.unit, row.reason) for row in rows]

    def run_again(self, vote_id: int, rerun_id: int) -> None:
        """Links a vote with its rerun. The key of the table allows only one."""
        self._sql.insert(reruns, vote_id=vote_id, rerun_id=rerun_id)

    def rerun_of(self, vote_id: int) -> int | None:
        """The vote that this one repeats."""
        row = self._sql.row(_rerun_original, vote=vote_id)
        return None if row is None else row.vote_id

    @remembered
    def rerun_as(self, vote_id: int) -> int | None:
        """The vote that repeats this one."""
        return self._sql.execute(select(reruns.c.rerun_id).filter_by(vote_id=vote_id)).scalar()

    def commit_lot(self, vote_id: int, number: int) -> None:
        """Stores the committed number for a lot; it stays secret until the close."""
        self._sql.insert(lots, vote_id=vote_id, committed=number)

    def enter_lot(self, vote_id: int, number: int) -> None:
        """Stores the second number for a lot; raises LookupError if the vote expects none."""
        entered = update(lots).where(lots.c.vote_id == vote_id, lots.c.entered.is_(None))
        if not self._sql.change(entered.values(entered=number)):
            raise LookupError(f"no lot of vote {vote_id} waits for a number")

    def lot(self, vote_id: int) -> RandomDrawSeed | None:
        row = self._sql.row(_lot, vote=vote_id)
        return None if row is None else RandomDrawSeed(row.committed, row.entered)


def _rerun_original() -> Select[Any]:
    return select(reruns.c.vote_id).where(reruns.c.rerun_id == bindparam("vote"))


def _steps() -> Select[Any]:
    return select(steps).where(steps.c.vote_id == bindparam("vote")).order_by(steps.c.id)


def _lot() -> Select[Any]:
    return select(lots).where(lots.c.vote_id == bindparam("vote"))
