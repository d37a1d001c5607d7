"""The archive of decisions, votes, outputs and updates, with the databases' own full text search."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Sequence
from dataclasses import replace
from datetime import datetime
from typing import Any

from sqlalchemy import (
    ColumnElement,
    Select,
    TextClause,
    and_,
    bindparam,
    delete,
    func,
    or_,
    select,
    text,
    type_coerce,
    update,
)

from bot.domain.meetings.search import (
    DECISION_KINDS,
    NO_GROUP,
    Piece,
    PieceKind,
    SearchCriteria,
    Term,
    split_for_index,
)
from bot.ports.record import PageCursor
from store.schema.archive import archive
from store.schema.types import Id
from store.statements.subject import Subject

_ON_SQLITE = "archive.id IN (SELECT rowid FROM archive_words WHERE archive_words MATCH :asked)"
_ON_POSTGRES = "to_tsvector('simple', archive.words) @@ to_tsquery('simple', :asked)"


class Archive(Subject):
    """Votes that have opened, decisions of the room, outputs, updates and published minutes as they read now.

    Every change of such a text updates the archive in the same transaction.
    """

    def add_or_update(
        self,
        kind: PieceKind,
        number: int,
        content: str,
        at: datetime,
        group_id: int = NO_GROUP,
        meeting_id: int | None = None,
    ) -> None:
        if words := split_for_index(content):
            place = {"at": at, "group_id": group_id, "meeting_id": meeting_id}
            piece = {"kind": kind.value, "number": number, "words": " ".join(words)}
            self._sql.upsert(archive, ("kind", "number"), **piece, **place)
        else:
            self.erase(kind, number)

    def erase(self, kind: PieceKind, number: int) -> None:
        self._sql.execute(delete(archive).where(*_is(kind, number)))

    def erase_minutes(self, meeting_id: int | None = None) -> None:
        """Deletes the minutes of one meeting from the index; by default those of all."""
        kinds = (PieceKind.MINUTES.value, PieceKind.PUBLIC_MINUTES.value)
        erasing = delete(archive).where(archive.c.kind.in_(kinds))
        self._sql.execute(erasing if meeting_id is None else erasing.filter_by(number=meeting_id))

    def replace_words(self, kind: PieceKind, number: int, content: str) -> None:
        """Gives an entry other words, if it is in the archive. A call that is there without a topic stays."""
        words = " ".join(split_for_index(content))
        has_text = archive.c.words != PieceKind.CALL.value
        self._sql.execute(update(archive).where(*_is(kind, number), has_text).values(words=words))

    def drop_old_words(self) -> None:
        """SQLite keeps replaced words in its index until it merges the index's parts."""
        if not self._sql.is_postgres:
            self._sql.execute(text("INSERT INTO archive_words(archive_words) VALUES ('optimize')"))

    def set_date(self, kind: PieceKind, number: int, at: datetime) -> None:
        self._sql.execute(update(archive).where(*_is(kind, number)).values(at=at))

    def find(self, wanted: SearchCriteria, limit: int, skip: int = 0) -> Sequence[Piece]:
        """Finds entries, newest first. A search for words lists decisions before everything else."""
        decided = archive.c.kind.in_([kind.value for kind in DECISION_KINDS])
        order = (decided.desc(),) if wanted.terms or wanted.puts_decisions_first else ()
        query = select(archive.c.kind, archive.c.number).where(*self._conditions(wanted))
        rows = self._sql.execute(
            query.order_by(*order, archive.c.at.desc(), archive.c.id.desc()).limit(limit).offset(skip)
        )
        return [Piece(PieceKind(row.kind), row.number) for row in rows]

    def list_votes(self, group_id: int, since: datetime, limit: int) -> Sequence[int]:
        """The numbers of a group's votes from an instant on, newest first."""
        return [row.number for row in self._sql.rows(_votes, group=group_id, since=since, limit=limit)]

    def list_after(
        self, place: PageCursor | None, wanted: SearchCriteria, limit: int
    ) -> Sequence[tuple[PageCursor, Piece]]:
        """The entries after a place in the list, newest first. Late pages are as fast as the first."""
        at = type_coerce(archive.c.at, Id)
        query = select(archive.c.kind, archive.c.number, at.label("at"), archive.c.id)
        # Keeps the database from using the index of kinds, which would sort all rows for each page.
        kinds = archive.c.kind.concat("").in_([kind.value for kind in wanted.kinds])
        query = query.where(kinds, *self._conditions(replace(wanted, kinds=tuple(PieceKind))))
        if place:
            query = query.where(at <= place[0], or_(at < place[0], archive.c.id < place[1]))
        rows = self._sql.execute(query.order_by(archive.c.at.desc(), archive.c.id.desc()).limit(limit))
        return [((row.at, row.id), Piece(PieceKind(row.kind), row.number)) for row in rows]

    def count(self, wanted: SearchCriteria) -> int:
        query = select(func.count()).select_from(archive).where(*self._conditions(wanted))
        number: int = self._sql.execute(query).scalar_one()
        return number

    def _conditions(self, wanted: SearchCriteria) -> Iterator[ColumnElement[bool] | TextClause]:
        if len(wanted.kinds) < len(PieceKind):  # otherwise SQLite uses the index of kinds
            yield archive.c.kind.in_([kind.value for kind in wanted.kinds])
        if wanted.groups:
            yield archive.c.group_id.in_(wanted.groups)
        if wanted.meeting_id is not None:
            yield archive.c.meeting_id == wanted.meeting_id
        if wanted.since is not None:
            yield archive.c.at >= wanted.since
        if wanted.until is not None:
            yield archive.c.at < wanted.until
        if wanted.allowed_numbers is None:
            yield archive.c.kind != PieceKind.PUBLIC_MINUTES.value
        else:
            yield or_(
                archive.c.id.in_(()),
                *(
                    and_(archive.c.kind == k.value, archive.c.number.in_(n))
                    for k, n in wanted.allowed_numbers.items()
                ),
            )
        if wanted.terms:
            yield or_(self._match_words(wanted.terms), archive.c.group_id.in_(wanted.named_group_ids))

    def _match_words(self, terms: Collection[Term]) -> ColumnElement[bool] | TextClause:
        """Matches texts with all of these words. Words have only letters and digits, so quoting is safe."""
        if not all(term.words for term in terms):
            return archive.c.id.in_(())
        if self._sql.is_postgres:
            passages = (" <-> ".join(f"'{word}'{':*' * t.is_prefix}" for word in t.words) for t in terms)
            return text(_ON_POSTGRES).bindparams(asked=" & ".join(f"({passage})" for passage in passages))
        asked = " AND ".join(f'"{" ".join(t.words)}"{" *" * t.is_prefix}' for t in terms)
        return text(_ON_SQLITE).bindparams(asked=asked)


def _is(kind: PieceKind, number: int) -> tuple[ColumnElement[bool], ColumnElement[bool]]:
    return archive.c.kind == kind.value, archive.c.number == number


def _votes() -> Select[Any]:
    row = archive.c
    wanted = (
        row.kind == PieceKind.VOTE.value,
        row.group_id == bindparam("group"),
        row.at >= bindparam("since"),
    )
    return select(row.number).where(*wanted).order_by(row.at.desc(), row.id.desc()).limit(bindparam("limit"))
