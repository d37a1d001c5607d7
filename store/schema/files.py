"""The tables of members' files, their content, and what they are attached to."""

from sqlalchemy import Column, ForeignKey, Integer, LargeBinary, Text, text

from bot.domain.files import FileProblem, FileState
from store.schema.types import (
    EnumText,
    Flag,
    Id,
    id_column,
    instant_column,
    optional_instant_column,
    partial_index,
    table,
    text_column,
)

files = table(
    "files",
    id_column(),
    Column("member_id", Id, ForeignKey("members.id"), nullable=False, index=True),
    text_column("name"),
    text_column("state", FileState),
    instant_column("created_at"),
    Column("size", Id, nullable=False),
    text_column("media_type"),
    text_column("sha256"),
    Column("secret", Text, index=True),
    text_column("link"),
    Column("conversation_id", Id),
    Column("origin", Text, index=True),
    Column("external", Text),
    Column("problem", EnumText(FileProblem)),
    optional_instant_column("removed_at"),
    text_column("removal_reason"),
    Column("thumbnail_size", Integer, nullable=False, server_default="0"),
    Column("is_scaled_down", Flag, nullable=False, server_default="0"),
    never_reuse_ids=True,
)
"""Members' files, without their content.

- `state` says whether the content is awaited, stored, not stored or removed. `problem` says why it is not
  stored.
- `secret` is the unguessable part of the URL of a picture's thumbnail. The thumbnail's bytes follow those of
  the content in `file_chunks`.
- `link` is the file's URL in Slack or in its sender's drive.
- `origin` is the chat message that the file came with, and `external` identifies it within that message.
"""

IS_REMOVED_FILE = text("removed_at IS NOT NULL")
partial_index("ix_files_removed", files.c.id, where=IS_REMOVED_FILE)

file_chunks = table(
    "file_chunks",
    Column("file_id", Id, primary_key=True),
    Column("number", Integer, primary_key=True),
    Column("content", LargeBinary, nullable=False),
)
"""The content of files in chunks, so that neither memory nor a transaction has to hold a whole file.

`number` is the chunk's position. There is no foreign key, because the chunks of a large file are deleted some
seconds after the file.
"""

file_reservations = table(
    "file_reservations",
    Column("file_id", Id, ForeignKey("files.id"), primary_key=True, autoincrement=False),
    text_column("attempt"),
    Column("size", Id, nullable=False),
    instant_column("expires_at"),
)
"""The bytes of the storage quota that are reserved while a file's chunks are written.

`attempt` is a random code that identifies one attempt to write them.
"""

file_downloads = table(
    "file_downloads",
    Column("file_id", Id, ForeignKey("files.id"), primary_key=True, autoincrement=False),
    text_column("platform"),
    text_column("tenant"),
    text_column("source"),
    optional_instant_column("due_at"),
    Column("attempts", Integer, nullable=False),
)
"""The queue of files to download from a platform.

`source` tells the platform's messenger where to fetch the file. While `due_at` is NULL, it must not be
downloaded yet.
"""

attachments = table(
    "attachments",
    Column("subject", Text, primary_key=True),
    Column("file_id", Id, ForeignKey("files.id"), primary_key=True, index=True),
    optional_instant_column("attached_at"),
    optional_instant_column("pinned_at"),
    without_rowid=True,
)
"""What each file is attached to. `subject` is a key such as "update:12".

An update that is posted to two groups shares its files, and each group can pin them in its list of documents.
`attached_at` is NULL for the rows of earlier releases.
"""
