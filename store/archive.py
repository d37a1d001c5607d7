"""The search index of decisions, votes, outputs, updates, replies, files, action items, calls and minutes.

Each entry is a `Piece`, which is identified by its kind and its `number`, the id in its own table. The entry
holds only the normalised words of the text. SQLite and PostgreSQL search them with their own full-text
search.
"""

from collections.abc import Collection, Iterator, Sequence
from dataclasses import replace
from datetime import datetime
from typing import Any

from sqlalchemy import (
    ColumnElement,
    Insert,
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
from store.schema.votes import remarks
from store.statements.queries import build_upsert
from store.statements.subject import Subject

_SQLITE_MATCH = "archive.id IN (SELECT rowid FROM archive_words WHERE archive_words MATCH :asked)"
_POSTGRES_MATCH = "to_tsvector('simple', archive.words) @@ to_tsquery('simple', :asked)"


class Archive(Subject):
    """Indexes the current text of everything that members can find.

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
        """Indexes a text. If it has no words, its entry is deleted."""
        if words := split_for_index(content):
            filter_columns = {"at": at, "group_id": group_id, "meeting_id": meeting_id}
            piece = {"kind": kind.value, "number": number, "words": " ".join(words)}
            self._sql.run_prepared(_upsert_entry, **piece, **filter_columns)
        else:
            self.erase(kind, number)

    def erase(self, kind: PieceKind, number: int) -> None:
        self._sql.execute(delete(archive).where(*_match_piece(kind, number)))

    def erase_replies_of(self, member_id: int) -> None:
        own_ids = select(remarks.c.id).where(remarks.c.member_id == member_id)
        is_own_reply = archive.c.kind == PieceKind.REPLY.value, archive.c.number.in_(own_ids)
        self._sql.execute(delete(archive).where(*is_own_reply))

    def erase_minutes(self, meeting_id: int | None = None) -> None:
        """Deletes the minutes of one meeting from the index, or those of all meetings by default."""
        kinds = (PieceKind.MINUTES.value, PieceKind.PUBLIC_MINUTES.value)
        statement = delete(archive).where(archive.c.kind.in_(kinds))
        self._sql.execute(statement if meeting_id is None else statement.filter_by(number=meeting_id))

    def replace_words(self, kind: PieceKind, number: int, content: str) -> None:
        """Replaces the text of an entry, if it exists.

        A group's call that is indexed without its topic is left alone.
        """
        words = " ".join(split_for_index(content))
        # A call without a topic is indexed under the single word “call”.
        has_text = or_(archive.c.kind != PieceKind.CALL.value, archive.c.words != PieceKind.CALL.value)
        self._sql.execute(update(archive).where(*_match_piece(kind, number), has_text).values(words=words))

    def purge_replaced_words(self) -> None:
        """Removes replaced and deleted words from SQLite's index.

        The index keeps such words until its parts are merged.
        """
        if not self._sql.is_postgres:
            self._sql.execute(text("INSERT INTO archive_words(archive_words) VALUES ('optimize')"))

    def set_date(self, kind: PieceKind, number: int, at: datetime) -> None:
        self._sql.execute(update(archive).where(*_match_piece(kind, number)).values(at=at))

    def find(self, criteria: SearchCriteria, limit: int, skip: int = 0) -> Sequence[Piece]:
        """Returns matching entries, newest first.

        A search for words lists votes and decisions before the rest.
        """
        is_decision = archive.c.kind.in_([kind.value for kind in DECISION_KINDS])
        order = (is_decision.desc(),) if criteria.terms or criteria.puts_decisions_first else ()
        query = select(archive.c.kind, archive.c.number).where(*self._build_conditions(criteria))
        rows = self._sql.execute(
            query.order_by(*order, archive.c.at.desc(), archive.c.id.desc()).limit(limit).offset(skip)
        )
        return [Piece(PieceKind(row.kind), row.number) for row in rows]

    def list_file_ids(self, terms: Collection[Term]) -> Sequence[int]:
        """Returns the ids of all files whose names match. The caller checks who may download them."""
        query = select(archive.c.number).where(
            archive.c.kind == PieceKind.FILE.value, self._match_words(terms)
        )
        return self._sql.execute(query).scalars().all()

    def list_votes(self, group_id: int, since: datetime, limit: int) -> Sequence[int]:
        """Returns the ids of a group's votes from `since` on, newest first."""
        return [row.number for row in self._sql.rows(_select_votes, group=group_id, since=since, limit=limit)]

    def list_after(
        self, cursor: PageCursor | None, criteria: SearchCriteria, limit: int
    ) -> Sequence[tuple[PageCursor, Piece]]:
        """Returns the page of entries after `cursor`, newest first, each with its own cursor.

        A cursor is (time, row id), and None gives the first page. Late pages are as fast as the first.
        """
        at = type_coerce(archive.c.at, Id)  # the time as it is stored, in microseconds
        query = select(archive.c.kind, archive.c.number, at.label("at"), archive.c.id)
        # Appending "" keeps the database from using the index of kinds, which would sort all rows for each
        # page.
        has_kind = archive.c.kind.concat("").in_([kind.value for kind in criteria.kinds])
        # `has_kind` replaces the usual condition on kinds, so the other conditions are built as if for all
        # kinds.
        query = query.where(has_kind, *self._build_conditions(replace(criteria, kinds=tuple(PieceKind))))
        if cursor:
            cursor_time, cursor_id = cursor
            query = query.where(at <= cursor_time, or_(at < cursor_time, archive.c.id < cursor_id))
        rows = self._sql.execute(query.order_by(archive.c.at.desc(), archive.c.id.desc()).limit(limit))
        return [((row.at, row.id), Piece(PieceKind(row.kind), row.number)) for row in rows]

    def count(self, criteria: SearchCriteria) -> int:
        query = select(func.count()).select_from(archive).where(*self._build_conditions(criteria))
        number: int = self._sql.execute(query).scalar_one()
        return number

    def _build_conditions(self, criteria: SearchCriteria) -> Iterator[ColumnElement[bool] | TextClause]:
        # Omitted if all kinds are wanted, because SQLite would then use the index of kinds.
        if len(criteria.kinds) < len(PieceKind):
            yield archive.c.kind.in_([kind.value for kind in criteria.kinds])
        is_file = archive.c.kind == PieceKind.FILE.value
        if PieceKind.FILE in criteria.kinds:
            yield or_(~is_file, archive.c.number.in_(criteria.file_ids)) if criteria.file_ids else ~is_file
        if criteria.groups:
            is_in_group = archive.c.group_id.in_(criteria.groups)
            yield or_(is_in_group, is_file) if criteria.file_ids else is_in_group
        if criteria.meeting_id is not None:
            yield archive.c.meeting_id == criteria.meeting_id
        if criteria.since is not None:
            yield archive.c.at >= criteria.since
        if criteria.until is not None:
            yield archive.c.at < criteria.until
        # `allowed_numbers` has, for each kind, the only entries that the reader may find. None allows all of
        # them, except the minutes for the public: those are indexed in addition to the members' minutes, and
        # must be allowed explicitly.
        if criteria.allowed_numbers is None:
            yield archive.c.kind != PieceKind.PUBLIC_MINUTES.value
        else:
            yield or_(
                # This is always false, so that an empty mapping matches nothing.
                archive.c.id.in_(()),
                *(
                    and_(archive.c.kind == allowed_kind.value, archive.c.number.in_(numbers))
                    for allowed_kind, numbers in criteria.allowed_numbers.items()
                ),
            )
        if criteria.terms:
            # If the terms match a group's name, all entries of that group match too.
            yield or_(self._match_words(criteria.terms), archive.c.group_id.in_(criteria.named_group_ids))

    def _match_words(self, terms: Collection[Term]) -> ColumnElement[bool] | TextClause:
        """Matches texts that contain all these terms.

        Words have only letters and digits, so quoting is safe.
        """
        if not all(term.words for term in terms):
            return archive.c.id.in_(())  # always false
        if self._sql.is_postgres:
            return text(_POSTGRES_MATCH).bindparams(asked=" & ".join(map(_format_postgres_term, terms)))
        return text(_SQLITE_MATCH).bindparams(asked=" AND ".join(map(_format_sqlite_term, terms)))


def _format_postgres_term(term: Term) -> str:
    """Returns `('test':*)` for a prefix, or `('new' <-> 'module')` for consecutive words."""
    wildcard = ":*" if term.is_prefix else ""
    passage = " <-> ".join(f"'{word}'{wildcard}" for word in term.words)
    return f"({passage})"


def _format_sqlite_term(term: Term) -> str:
    """Returns `"test" *` for a prefix, or `"new module"` for consecutive words."""
    wildcard = " *" if term.is_prefix else ""
    passage = " ".join(term.words)
    return f'"{passage}"{wildcard}'


def _match_piece(kind: PieceKind, number: int) -> tuple[ColumnElement[bool], ColumnElement[bool]]:
    return archive.c.kind == kind.value, archive.c.number == number


def _upsert_entry() -> Insert:
    return build_upsert(
        archive, ("kind", "number"), "kind", "number", "words", "at", "group_id", "meeting_id"
    )


def _select_votes() -> Select[Any]:
    columns = archive.c
    conditions = (
        columns.kind == PieceKind.VOTE.value,
        columns.group_id == bindparam("group"),
        columns.at >= bindparam("since"),
    )
    return (
        select(columns.number)
        .where(*conditions)
        .order_by(columns.at.desc(), columns.id.desc())
        .limit(bindparam("limit"))
    )
