"""Remarks in the discussion of a vote."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from sqlalchemy import select

from bot.domain.people.delegations import Rank
from bot.domain.votes.remarks import Place, ReasonBallot, Remark, RemarkKind
from store.schema.votes import remarks
from store.statements.queries import insert_or, read_row
from store.statements.subject import Subject


class Remarks(Subject):
    """Reasons, comments and doubts about a question. None is ever deleted."""

    def add(
        self,
        vote_id: int,
        kind: RemarkKind,
        member_id: int,
        organisation_id: int | None,
        text: str,
        place: Place | None = None,
    ) -> Remark | None:
        """Adds a remark; None if this message is already stored."""
        values = self._new(vote_id, kind, member_id, organisation_id, text)
        if place:
            values |= {"conversation_id": place.conversation_id, "message": place.message}
        added = insert_or(remarks).values(**values)
        added = added.on_conflict_do_nothing(index_elements=["conversation_id", "message"])
        return self._first(_read_remark, added.returning(remarks))

    def set_reason(
        self, vote_id: int, given: ReasonBallot, member_id: int, organisation_id: int | None, text: str
    ) -> Remark:
        """Sets the reason of a ballot, and replaces the earlier one of this unit and rank."""
        new = self._new(vote_id, RemarkKind.REASON, member_id, organisation_id, text)
        ballot = {"unit": given.unit, "rank": given.rank.value, "choice": given.choice}
        visible = {"withdrawn_at": None, "hidden": "", "edited_at": self._sql.now}
        changed = {name: new[name] for name in ("member_id", "organisation_id", "text")}
        put = insert_or(remarks).values(**new, **ballot)
        put = put.on_conflict_do_update(
            index_elements=["vote_id", "unit", "rank"],
            set_={**changed, **visible, "choice": given.choice},
        )
        return _read_remark(self._sql.execute(put.returning(remarks)).one())

    def get(self, remark_id: int) -> Remark | None:
        return self._sql.find(remarks, remark_id, _read_remark)

    def find_by_message(self, place: Place) -> Remark | None:
        here = remarks.c.conversation_id == place.conversation_id, remarks.c.message == place.message
        return self._first(_read_remark, select(remarks).where(*here))

    def get_reason(self, vote_id: int, unit: str, rank: Rank) -> Remark | None:
        ballot = remarks.c.vote_id == vote_id, remarks.c.unit == unit, remarks.c.rank == rank.value
        return self._first(_read_remark, select(remarks).where(*ballot))

    def reword(self, remark_id: int, text: str) -> None:
        """Changes the text, and shows the remark again if it was withdrawn or hidden."""
        visible = {"withdrawn_at": None, "hidden": ""}
        self._sql.update(remarks, remark_id, text=text, edited_at=self._sql.now, **visible)

    def withdraw(self, remark_id: int) -> None:
        self._sql.update(remarks, remark_id, withdrawn_at=self._sql.now)

    def hide(self, remark_id: int, reason: str) -> None:
        self._sql.update(remarks, remark_id, hidden=reason)

    def of_vote(self, vote_id: int) -> Sequence[Remark]:
        """All remarks about a vote, oldest first."""
        return self._list(
            _read_remark, select(remarks).where(remarks.c.vote_id == vote_id).order_by(remarks.c.id)
        )

    def _new(
        self, vote_id: int, kind: RemarkKind, member_id: int, organisation_id: int | None, text: str
    ) -> dict[str, Any]:
        return {
            "vote_id": vote_id,
            "kind": kind,
            "member_id": member_id,
            "organisation_id": organisation_id,
            "text": text,
            "at": self._sql.now,
            "hidden": "",
        }


def _read_remark(row: Any) -> Remark:  # noqa: ANN401 - a row
    return read_row(
        Remark,
        row,
        given=None if row.unit is None else ReasonBallot(row.unit, Rank(row.rank), row.choice),
        place=None if row.message is None else Place(row.conversation_id, row.message),
    )
