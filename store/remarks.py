"""Stores remarks: the contributions to the discussion of a vote, and the replies to an update.

A remark's `place`, a `RemarkOrigin`, is the chat message in which it was written. A remark can be withdrawn,
or hidden; the column `hidden` then says why. `is_deleted` means that it is withdrawn only because its chat
message was deleted, which its author can undo.
"""

from collections.abc import Collection, Mapping, Sequence
from typing import Any

from sqlalchemy import Select, func, select

from bot.domain.meetings.search import PieceKind
from bot.domain.people.delegations import Rank
from bot.domain.votes.remarks import ReasonBallot, Remark, RemarkKind, RemarkOrigin
from store.archive import Archive
from store.schema.groups import updates
from store.schema.votes import remarks
from store.statements.queries import insert_into, is_in_parameter, read_row
from store.statements.subject import Subject, cached_read

_IS_LISTED = remarks.c.withdrawn_at.is_(None) & (remarks.c.text != "")
"""Neither withdrawn nor empty. The text is emptied when its author's data is erased."""


class Remarks(Subject):
    """Reasons for ballots, comments, doubts about a question, and replies. New texts are Markdown."""

    def add(
        self,
        vote_id: int,
        kind: RemarkKind,
        member_id: int,
        organisation_id: int | None,
        text: str,
        place: RemarkOrigin | None = None,
    ) -> Remark | None:
        """Adds a remark about a vote. Returns None if its chat message is already stored."""
        return self._add(
            {"vote_id": vote_id, **self._build_row(kind, member_id, organisation_id, text)}, place
        )

    def add_reply(
        self,
        update_id: int,
        member_id: int,
        organisation_id: int | None,
        text: str,
        place: RemarkOrigin | None = None,
    ) -> Remark | None:
        """Adds a reply to an update. Returns None if its chat message is already stored."""
        values = self._build_row(RemarkKind.COMMENT, member_id, organisation_id, text)
        reply = self._add({"update_id": update_id, **values}, place)
        if reply:
            self.index_for_search(reply.id)
        return reply

    def _add(self, values: dict[str, Any], place: RemarkOrigin | None) -> Remark | None:
        if place:
            values |= {"conversation_id": place.conversation_id, "message": place.message}
        statement = insert_into(remarks).values(**values)
        statement = statement.on_conflict_do_nothing(index_elements=["conversation_id", "message"])
        return self._first(_read_remark, statement.returning(remarks))

    def set_reason(
        self, vote_id: int, ballot: ReasonBallot, member_id: int, organisation_id: int | None, text: str
    ) -> Remark:
        """Stores a voter's reason for their ballot. It replaces an earlier reason of the same unit and rank.

        The unit is the voter, such as an organisation, and the rank says whether its delegate or its
        alternate voted.
        """
        values = self._build_row(RemarkKind.REASON, member_id, organisation_id, text)
        ballot_values = {"unit": ballot.unit, "rank": ballot.rank.value, "choice": ballot.choice}
        visible = {"withdrawn_at": None, "hidden": "", "edited_at": self._sql.now}
        changed = {name: values[name] for name in ("member_id", "organisation_id", "text", "is_markdown")}
        statement = insert_into(remarks).values(vote_id=vote_id, **values, **ballot_values)
        statement = statement.on_conflict_do_update(
            index_elements=["vote_id", "unit", "rank"],
            set_={**changed, **visible, "choice": ballot.choice},
        )
        return _read_remark(self._sql.execute(statement.returning(remarks)).one())

    def get(self, remark_id: int) -> Remark | None:
        return self._sql.find(remarks, remark_id, _read_remark)

    def find_by_message(self, place: RemarkOrigin) -> Remark | None:
        conditions = remarks.c.conversation_id == place.conversation_id, remarks.c.message == place.message
        return self._first(_read_remark, select(remarks).where(*conditions))

    def get_reason(self, vote_id: int, unit: str, rank: Rank) -> Remark | None:
        ballot = remarks.c.vote_id == vote_id, remarks.c.unit == unit, remarks.c.rank == rank.value
        return self._first(_read_remark, select(remarks).where(*ballot))

    def edit(self, remark_id: int, text: str) -> None:
        """Changes the text, and shows the remark again if it was withdrawn or hidden."""
        visible = {"withdrawn_at": None, "is_deleted": False, "hidden": ""}
        self._sql.update(remarks, remark_id, text=text, is_markdown=True, edited_at=self._sql.now, **visible)
        self.index_for_search(remark_id)

    def withdraw(self, remark_id: int, *, is_deleted: bool = False) -> None:
        self._sql.update(remarks, remark_id, withdrawn_at=self._sql.now, is_deleted=is_deleted)
        self.index_for_search(remark_id)

    def make_withdrawal_final(self, remark_id: int) -> None:
        """Keeps a remark withdrawn even if its deleted chat message is restored."""
        self._sql.update(remarks, remark_id, is_deleted=False)

    def restore(self, remark_id: int) -> None:
        """Undoes the withdrawal of a remark. A hidden remark stays hidden."""
        self._sql.update(remarks, remark_id, withdrawn_at=None, is_deleted=False)
        self.index_for_search(remark_id)

    def hide(self, remark_id: int, reason: str) -> None:
        self._sql.update(remarks, remark_id, hidden=reason)
        self.index_for_search(remark_id)

    def index_for_search(self, remark_id: int) -> None:
        """Puts a reply into the search index, or takes it out if it or its update is withdrawn or hidden."""
        reply = self.get(remark_id)
        if reply is None or reply.update_id is None:
            return
        shown_update = select(updates.c.group_id).filter_by(id=reply.update_id, withdrawn_at=None)
        group_id = self._sql.execute(shown_update).scalar()
        if group_id is not None and reply.is_visible:
            Archive(self._sql).add_or_update(PieceKind.REPLY, reply.id, reply.text, reply.at, group_id)
        else:
            Archive(self._sql).erase(PieceKind.REPLY, reply.id)

    @cached_read
    def of_vote(self, vote_id: int) -> Sequence[Remark]:
        """Returns all remarks about a vote, oldest first, including withdrawn and hidden ones."""
        return self._list_by(_read_remark, remarks.c.vote_id, vote_id)

    def of_update(self, update_id: int) -> Sequence[Remark]:
        return self.of_updates([update_id])[update_id]

    def list_all_replies(self, update_id: int) -> Sequence[Remark]:
        """Returns the replies to an update, including withdrawn and hidden ones."""
        return self._list_by(_read_remark, remarks.c.update_id, update_id)

    def of_updates(self, update_ids: Collection[int]) -> Mapping[int, Sequence[Remark]]:
        """Returns the replies by update id, oldest first, with hidden ones but without withdrawn ones."""
        replies: dict[int, list[Remark]] = {update_id: [] for update_id in update_ids}
        query = select(remarks).where(remarks.c.update_id.in_(update_ids), _IS_LISTED).order_by(remarks.c.id)
        for row in self._sql.execute(query):
            replies[row.update_id].append(_read_remark(row))
        return replies

    def count_replies(self, update_ids: Collection[int]) -> Mapping[int, int]:
        """Returns the number of replies by update id, without hidden and withdrawn ones."""
        counts = dict(self._sql.rows(_select_reply_counts, ids=tuple(update_ids)))
        return {update_id: counts.get(update_id, 0) for update_id in update_ids}

    def _build_row(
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


def _select_reply_counts() -> Select[*tuple[Any, ...]]:
    shown = is_in_parameter(remarks.c.update_id, "ids"), _IS_LISTED, remarks.c.hidden == ""
    return (
        select(remarks.c.update_id, func.count().label("replies")).where(*shown).group_by(remarks.c.update_id)
    )
