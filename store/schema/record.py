"""Events, answered requests, single-use codes and epochs."""

from __future__ import annotations

from sqlalchemy import (
    CheckConstraint,
    Column,
    Connection,
    ForeignKey,
    Index,
    Integer,
    Text,
    UniqueConstraint,
    event,
    text,
)

from bot.domain.tools.tokens import TokenScope
from bot.domain.tools.webhooks import KINDS
from store.schema.types import Id, Json, instant, instant_if_any, number, partial_index, table, words

# No foreign keys: events stay when the rows that they are about are deleted.
events = table(
    "events",
    number(),
    instant("at"),
    words("kind"),
    words("subject"),
    Column("actor_id", Id),
    Column("payload", Json, nullable=False),
    words("nonce"),
    Column("number", Id),
    Column("canonical", Text),
    Column("leaf", Text),
)
"""Append-only. `number`, `canonical` and `leaf` (hexadecimal) are written once, by the sequencer."""

NUMBERED = text("number IS NOT NULL")
UNNUMBERED = text("number IS NULL")
partial_index("uq_events_number", events.c.number, unique=True, where=NUMBERED)
partial_index("ix_events_unnumbered", events.c.id, where=UNNUMBERED)
# Of numbered events alone: what is written before the answer to a ballot stays as cheap as it was.
partial_index("ix_events_subject_nonce", events.c.subject, events.c.nonce, where=NUMBERED)
ERASURES = text("kind = 'entries-erased'")
partial_index("ix_events_erasures", events.c.number, where=ERASURES)

quotes = table(
    "quotes",
    Column("digest", Text, primary_key=True),
    words("salt"),
    words("words"),
    Column("member_id", Id, ForeignKey("members.id"), nullable=False, index=True),
    keyed=True,
)
"""Texts by members. Events contain only their salted digests, so these rows can be deleted."""

tree = table(
    "tree",
    Column("id", Id, primary_key=True, autoincrement=False),
    Column("size", Id, nullable=False),
    words("hashes"),
    Column("key", Text),
    CheckConstraint("id = 1", name="one"),
)
"""The right edge of the RFC 6962 tree: the roots of its complete subtrees, largest first, in hexadecimal.

`key` is the public key under which the record is given out.
"""

witnesses = table(
    "witnesses",
    Column("vote_id", Id, primary_key=True, autoincrement=False),
    Column("size", Id, nullable=False),
    words("root"),
    words("key"),
    keyed=True,
)
"""The tree once it held the close of a vote, as the vote's messages show it."""

requests = table(
    "requests",
    Column("id", Text, primary_key=True),
    words("answer"),
    instant("at"),
    Index(None, "at"),
)

codes = table(
    "codes",
    Column("hash", Text, primary_key=True),
    words("kind"),
    Column("payload", Json, nullable=False),
    instant("expires_at"),
    Index(None, "expires_at"),
    keyed=True,
)

epochs = table(
    "epochs",
    Column("number", Id, primary_key=True, autoincrement=False),
    instant("backed_up_at"),
    instant_if_any("began_at"),
)
"""Epochs. A backup contains the epoch that begins with its restore. Until then nothing uses that database."""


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
"""A row for each opened vote, decision, output and current update; `number` is its id."""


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


tokens = table(
    "tokens",
    number(),
    words("name"),
    words("sees", TokenScope),
    words("hash"),
    Column("member_id", Id, ForeignKey("members.id"), nullable=False),
    instant("made_at"),
    instant("ends_at"),
    instant_if_any("used_at"),
    UniqueConstraint("hash"),
    numbered=True,
)


webhooks = table(
    "webhooks",
    number(),
    words("address"),
    Column("news", Json, nullable=False),
    words("secret"),
    Column("member_id", Id, ForeignKey("members.id"), nullable=False),
    instant("made_at"),
    Column("heard", Id, nullable=False),
    instant_if_any("heard_at"),
    instant_if_any("next_at"),
    instant_if_any("lease_until"),
    Column("attempts", Integer, nullable=False),
    words("trouble"),
    instant_if_any("trouble_since"),
    UniqueConstraint("address"),
    numbered=True,
)
"""`heard` is the number of the last entry in the record that the webhook has got or does not need. Without
`next_at` the webhook is paused. The secret is sealed."""


NEWS = text(f"kind IN {tuple(sorted(KINDS))}")
"""Entries that webhooks can get. A new kind needs a new index."""
partial_index("ix_events_news_2", events.c.number, where=NEWS)
partial_index(  # for the previous version
    "ix_events_news",
    events.c.number,
    where=text("kind IN ('note-published', 'vote-certified', 'vote-closed', 'vote-opened', 'webhook-tried')"),
)
