"""Events and their hash tree, answered requests, and epochs."""

from __future__ import annotations

from sqlalchemy import CheckConstraint, Column, ForeignKey, Index, Text, text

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


epochs = table(
    "epochs",
    Column("number", Id, primary_key=True, autoincrement=False),
    instant("backed_up_at"),
    instant_if_any("began_at"),
)
"""Epochs. A backup contains the epoch that begins with its restore. Until then nothing uses that database."""
