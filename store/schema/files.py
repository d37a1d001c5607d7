"""Members' files, their content, and what they are attached to."""

from __future__ import annotations

from sqlalchemy import Column, ForeignKey, Integer, LargeBinary, Text, text

from bot.domain.files import FileProblem, FileState
from store.schema.types import Choice, Id, instant, instant_if_any, number, partial_index, table, words

files = table(
    "files",
    number(),
    Column("member_id", Id, ForeignKey("members.id"), nullable=False, index=True),
    words("name"),
    words("state", FileState),
    instant("created_at"),
    Column("size", Id, nullable=False),
    words("media_type"),
    words("sha256"),
    Column("secret", Text, index=True),
    words("link"),
    Column("conversation_id", Id),
    Column("origin", Text, index=True),
    Column("external", Text),
    Column("problem", Choice(FileProblem)),
    instant_if_any("removed_at"),
    words("removal_reason"),
    numbered=True,
)
"""`origin` is the chat message that a file came with, and `external` identifies it within that message."""

REMOVED_FILE = text("removed_at IS NOT NULL")
partial_index("ix_files_removed", files.c.id, where=REMOVED_FILE)

file_chunks = table(
    "file_chunks",
    Column("file_id", Id, primary_key=True),
    Column("number", Integer, primary_key=True),
    Column("content", LargeBinary, nullable=False),
)
"""The content in pieces, so that neither memory nor a transaction has to hold a whole file.

There is no foreign key, because the chunks of a large file are deleted some seconds after the file.
"""

file_reservations = table(
    "file_reservations",
    Column("file_id", Id, ForeignKey("files.id"), primary_key=True, autoincrement=False),
    words("attempt"),
    Column("size", Id, nullable=False),
    instant("expires_at"),
)
"""The part of the quota that a waiting file takes while one `attempt` writes its chunks."""

file_downloads = table(
    "file_downloads",
    Column("file_id", Id, ForeignKey("files.id"), primary_key=True, autoincrement=False),
    words("platform"),
    words("tenant"),
    words("source"),
    instant_if_any("due_at"),
    Column("attempts", Integer, nullable=False),
)
"""Where a platform has the content of a waiting file. Without `due_at`, it must not be downloaded yet."""

attachments = table(
    "attachments",
    Column("subject", Text, primary_key=True),
    Column("file_id", Id, ForeignKey("files.id"), primary_key=True, index=True),
    keyed=True,
)
"""`subject` is a key such as "update:12". An update that is posted to two groups shares its files."""
