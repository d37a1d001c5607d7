"""The tables of the record, of answered requests, and of backups and restores.

The record is the append-only log of events. Its entries are the leaves of a Merkle tree (RFC 6962), so that a
later change to one of them can be detected.
"""

from sqlalchemy import CheckConstraint, Column, ForeignKey, Index, Text, text

from bot.domain.backups import BackupFailure
from store.schema.types import (
    EnumText,
    Id,
    Json,
    id_column,
    instant_column,
    optional_instant_column,
    partial_index,
    table,
    text_column,
)

# No foreign keys: events stay when the rows that they are about are deleted.
events = table(
    "events",
    id_column(),
    instant_column("at"),
    text_column("kind"),
    text_column("subject"),
    Column("actor_id", Id),
    Column("payload", Json, nullable=False),
    text_column("nonce"),
    Column("number", Id),
    Column("canonical", Text),
    Column("leaf", Text),
)
"""The record's events. Rows are only appended. `subject` is a key such as "vote:12".

Three columns are NULL at first, and are written once, when the event is added to the tree:

- `number` is its position in the record.
- `canonical` is the text that is hashed.
- `leaf` is that hash, in hexadecimal.
"""

IS_NUMBERED = text("number IS NOT NULL")
IS_UNNUMBERED = text("number IS NULL")
partial_index("uq_events_number", events.c.number, unique=True, where=IS_NUMBERED)
partial_index("ix_events_unnumbered", events.c.id, where=IS_UNNUMBERED)
# This index covers only numbered events, so that it does not slow down the insert that a voter waits for.
partial_index("ix_events_subject_nonce", events.c.subject, events.c.nonce, where=IS_NUMBERED)
IS_ERASURE = text("kind = 'entries-erased'")
partial_index("ix_events_erasures", events.c.number, where=IS_ERASURE)

quotes = table(
    "quotes",
    Column("digest", Text, primary_key=True),
    text_column("salt"),
    text_column("words"),
    Column("member_id", Id, ForeignKey("members.id"), nullable=False, index=True),
    without_rowid=True,
)
"""Texts (`words`) that members wrote.

Events contain only their salted digests, so these rows can be deleted.
"""

tree = table(
    "tree",
    Column("id", Id, primary_key=True, autoincrement=False),
    Column("size", Id, nullable=False),
    text_column("hashes"),
    Column("key", Text),
    CheckConstraint("id = 1", name="one"),
)
"""The current state of the Merkle tree, in a single row.

- `size` is the number of leaves.
- `hashes` is the tree's right edge: the roots of its complete subtrees, largest first, in hexadecimal.
- `key` is the public key with which exports of the record are verified.
"""

witnesses = table(
    "witnesses",
    Column("vote_id", Id, primary_key=True, autoincrement=False),
    Column("size", Id, nullable=False),
    text_column("root"),
    text_column("key"),
    without_rowid=True,
)
"""The size and root hash of the tree just after a vote closed, and the record's public key.

The vote's messages show these values.
"""

requests = table(
    "requests",
    Column("id", Text, primary_key=True),
    text_column("answer"),
    instant_column("at"),
    Index(None, "at"),
)
"""The replies to recent requests, by idempotency key, so that a repeated request gets the same reply."""


epochs = table(
    "epochs",
    Column("number", Id, primary_key=True, autoincrement=False),
    instant_column("backed_up_at"),
    optional_instant_column("began_at"),
)
"""The periods in the life of the database. Each restore of a backup begins a new one.

A backup contains a row without `began_at`, for the epoch that its restore will begin. Nothing uses a database
that has such a row.
"""


backup_status = table(
    "backup_status",
    Column("id", Id, primary_key=True, autoincrement=False),
    instant_column("next_at"),
    optional_instant_column("newest_at"),
    optional_instant_column("oldest_at"),
    Column("failure", EnumText(BackupFailure)),
    optional_instant_column("failing_since"),
    CheckConstraint("id = 1", name="one"),
)
"""The state of the hourly backups, in a single row; see `BackupStatus`. There is no row if they are off.

`next_at` is when a replica may begin the next backup.
"""


removals = table(
    "removals",
    Column("kind", Text, primary_key=True),
    Column("number", Id, primary_key=True, autoincrement=False),
    without_rowid=True,
)
"""The removals that leave no other trace, so that a restore can repeat them; see `Removal`."""
