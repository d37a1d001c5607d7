"""Remarks in the discussion of a vote, and replies to an update."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from typing import Any

from sqlalchemy import Select, func, select

from bot.domain.people.delegations import Rank
from bot.domain.votes.remarks import ReasonBallot, Remark, RemarkKind, RemarkOrigin
from store.schema.votes import remarks
from store.statements.queries import among, insert_or, read_row
from store.statements.subject import Subject, remembered

_IS_LISTED = remarks.c.withdrawn_at.is_(None) & (remarks.c.text != "")
"""Erasing its author empties the text of a remark."""


class Remarks(Subject):
    """Reasons, comments, doubts about a question and replies. New texts are Markdown."""

    def add(
        self,
        vote_id: int,
        kind: RemarkKind,
        member_id: int,
        organisation_id: int | None,
        text: str,
        place: RemarkOrigin | None = None,
    ) -> Remark | None:
        """Adds a remark about a vote; None if this message is already stored."""
        return self._add({"vote_id": vote_id, **self._new(kind, member_id, organisation_id, text)}, place)

    def add_reply(
        self,
        update_id: int,
        member_id: int,
        organisation_id: int | None,
        text: str,
        place: RemarkOrigin | None = None,
    ) -> Remark | None:
        """Adds a comment on an update; None if this message is already stored."""
        new = self._new(RemarkKind.COMMENT, member_id, organisation_id, text)
        return self._add({"update_id": update_id, **new}, place)

    def _add(self, values: dict[str, Any], place: RemarkOrigin | None) -> Remark | None:
        if place:
            values |= {"conversation_id": place.conversation_id, "message": place.message}
        added = insert_or(remarks).values(**values)
        added = added.on_conflict_do_nothing(index_elements=["conversation_id", "message"])
        return self._first(_read_remark, added.returning(remarks))

    def set_reason(
        self, vote_id: int, given: ReasonBallot, member_id: int, organisation_id: int | None, text: str
    ) -> Remark:
        """Sets the reason of a ballot, and replaces the earlier one of this unit and rank."""
        new = self._new(RemarkKind.REASON, member_id, organisation_id, text)
        ballot = {"unit": given.unit, "rank": given.rank.value, "choice": given.choice}
        visible = {"withdrawn_at": None, "hidden": "", "edited_at": self._sql.now}
        changed = {name: new[name] for name in ("member_id", "organisation_id", "text", "is_markdown")}
        put = insert_or(remarks).values(vote_id=vote_id, **new, **ballot)
        put = put.on_conflict_do_update(
            index_elements=["vote_id", "unit", "rank"],
            set_={**changed, **visible, "choice": given.choice},
        )
        return _read_remark(self._sql.execute(put.returning(remarks)).one())

    def get(self, remark_id: int) -> Remark | None:
        return self._sql.find(remarks, remark_id, _read_remark)

    def find_by_message(self, place: RemarkOrigin) -> Remark | None:
        here = remarks.c.conversation_id == place.conversation_id, remarks.c.message == place.message
        return self._first(_read_remark, select(remarks).where(*here))

    def get_reason(self, vote_id: int, unit: str, rank: Rank) -> Remark | None:
        ballot = remarks.c.vote_id == vote_id, remarks.c.unit == unit, remarks.c.rank == rank.value
        return self._first(_read_remark, select(remarks).where(*ballot))

    def reword(self, remark_id: int, text: str) -> None:
        """Changes the text, and shows the remark again if it was withdrawn or hidden."""
        visible = {"withdrawn_at": None, "is_deleted": False, "hidden": ""}
        self._sql.update(remarks, remark_id, text=text, is_markdown=True, edited_at=self._sql.now, **visible)

    def withdraw(self, remark_id: int, *, is_deleted: bool = False) -> None:
        self._sql.update(remarks, remark_id, withdrawn_at=self._sql.now, is_deleted=is_deleted)

    def keep_withdrawn(self, remark_id: int) -> None:
        """Makes the withdrawal of a deleted remark final."""
        self._sql.update(remarks, remark_id, is_deleted=False)

    def restore(self, remark_id: int) -> None:
        """Ends its withdrawal. A hidden remark stays hidden."""
        self._sql.update(remarks, remark_id, withdrawn_at=None, is_deleted=False)

    def hide(self, remark_id: int, reason: str) -> None:
        self._sql.update(remarks, remark_id, hidden=reason)

    @remembered
    def of_vote(self, vote_id: int) -> Sequence[Remark]:
        """All remarks about a vote, oldest first."""
        return self._list_by(_read_remark, remarks.c.vote_id, vote_id)

    def of_update(self, update_id: int) -> Sequence[Remark]:
        return self.of_updates([update_id])[update_id]

    def of_updates(self, update_ids: Collection[int]) -> Mapping[int, Sequence[Remark]]:
        """The replies to each update, oldest first. Hidden ones are listed, and withdrawn ones are not."""
        replies: dict[int, list[Remark]] = {update_id: [] for update_id in update_ids}
        query = select(remarks).where(remarks.c.update_id.in_(update_ids), _IS_LISTED).order_by(remarks.c.id)
        for row in self._sql.execute(query):
            replies[row.update_id].append(_read_remark(row))
        return replies

    def count_replies(self, update_ids: Collection[int]) -> Mapping[int, int]:
        """How many replies to each update everybody can read."""
        counted = dict(self._sql.rows(_reply_counts, ids=tuple(update_ids)))
        return {update_id: counted.get(update_id, 0) for update_id in update_ids}

    def _new(
        self, kind: RemarkKind, member_id: int, organisation_id: int | None, text: str
    ) -> dict[str, Any]:
        return {
            "kind": kind,
            "member_id": member_id,
            "organisation_id": organisation_id,
            "text": text,
            "is_markdown": True,
            "at": self._sql.now,
            "hidden": "",
        }


def _read_remark(row: Any) -> Remark:  # noqa: ANN401 - a row
    return read_row(
        Remark,
        row,
        is_markdown=bool(row.is_markdown),
        is_deleted=bool(row.is_deleted),
        given=None if row.unit is None else ReasonBallot(row.unit, Rank(row.rank), row.choice),
        place=None if row.message is None else RemarkOrigin(row.conversation_id, row.message),
    )


def _reply_counts() -> Select[*tuple[Any, ...]]:
    shown = among(remarks.c.update_id, "ids"), _IS_LISTED, remarks.c.hidden == ""
    return (
        select(remarks.c.update_id, func.count().label("replies")).where(*shown).group_by(remarks.c.update_id)
    )
