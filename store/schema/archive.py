"""The table behind the search, and its full-text index."""

from sqlalchemy import Column, Connection, Index, UniqueConstraint, event

from store.schema.types import Id, id_column, instant_column, table, text_column

archive = table(
    "archive",
    id_column(),
    text_column("kind"),
    Column("number", Id, nullable=False),
    instant_column("at"),
    Column("group_id", Id, nullable=False),
    Column("meeting_id", Id),
    text_column("words"),
    UniqueConstraint("kind", "number"),
    Index(None, "at"),
)
"""One row for each searchable thing, such as an opened vote, a decision, an update or published minutes.

- `kind` says what it is, such as "vote", and `number` is the id of that vote. For minutes it is the meeting's
  id.
- `group_id` is 0 if it belongs to no group, and for a file, which can belong to several.
- `words` is its text, split into words for the index, without case and accents.
"""


SEARCH_INDEX_NAME = "archive_words"
"""The name of the full-text index. On SQLite it is also the prefix of the index's own tables.

The databases keep the index up to date themselves, so backups do not copy it.
"""


_FTS5 = "fts5(words, content=archive, content_rowid=id, tokenize=ascii)"
_ADD_TO_INDEX = "INSERT INTO archive_words(rowid, words) VALUES (new.id, new.words);"
_REMOVE_FROM_INDEX = (
    "INSERT INTO archive_words(archive_words, rowid, words) VALUES ('delete', old.id, old.words);"
)
_CREATE_INDEX_STATEMENTS = {
    "sqlite": (
        f"CREATE VIRTUAL TABLE archive_words USING {_FTS5}",
        f"CREATE TRIGGER archive_words_added AFTER INSERT ON archive BEGIN {_ADD_TO_INDEX} END",
        f"CREATE TRIGGER archive_words_erased AFTER DELETE ON archive BEGIN {_REMOVE_FROM_INDEX} END",
        (
            "CREATE TRIGGER archive_words_changed AFTER UPDATE OF words ON archive "
            f"BEGIN {_REMOVE_FROM_INDEX} {_ADD_TO_INDEX} END"
        ),
    ),
    "postgresql": ("CREATE INDEX archive_words ON archive USING gin (to_tsvector('simple', words))",),
}


def _create_search_index(_: object, connection: Connection, **__: object) -> None:
    for statement in _CREATE_INDEX_STATEMENTS[connection.dialect.name]:
        connection.exec_driver_sql(statement)


event.listen(archive, "after_create", _create_search_index)
