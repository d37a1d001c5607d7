"""The archive and its full text index."""

from __future__ import annotations

from sqlalchemy import Column, Connection, Index, UniqueConstraint, event

from store.schema.types import Id, instant, number, table, words

archive = table(
    "archive",
    number(),
    words("kind"),
    Column("number", Id, nullable=False),
    instant("at"),
    Column("group_id", Id, nullable=False),
    Column("meeting_id", Id),
    words("words"),
    UniqueConstraint("kind", "number"),
    Index(None, "at"),
)
"""A row for each opened vote, decision, output, current update and published edition; `number` is its id."""


WORDS = "archive_words"
"""The full text index: several tables on SQLite, an index on PostgreSQL. The databases keep it up to
date, so backups do not copy it."""


_FTS5 = "fts5(words, content=archive, content_rowid=id, tokenize=ascii)"
_ADD = "INSERT INTO archive_words(rowid, words) VALUES (new.id, new.words);"
_TAKE = "INSERT INTO archive_words(archive_words, rowid, words) VALUES ('delete', old.id, old.words);"
_SEARCH = {
    "sqlite": (
        f"CREATE VIRTUAL TABLE archive_words USING {_FTS5}",
        f"CREATE TRIGGER archive_words_added AFTER INSERT ON archive BEGIN {_ADD} END",
        f"CREATE TRIGGER archive_words_erased AFTER DELETE ON archive BEGIN {_TAKE} END",
        f"CREATE TRIGGER archive_words_changed AFTER UPDATE OF words ON archive BEGIN {_TAKE} {_ADD} END",
    ),
    "postgresql": ("CREATE INDEX archive_words ON archive USING gin (to_tsvector('simple', words))",),
}


def _make_searchable(_: object, connection: Connection, **__: object) -> None:
    for statement in _SEARCH[connection.dialect.name]:
        connection.exec_driver_sql(statement)


event.listen(archive, "after_create", _make_searchable)
