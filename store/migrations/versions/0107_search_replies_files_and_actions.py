"""Adds the stored replies, names of files and action items to the search index."""

import sqlalchemy as sa
from alembic import op

from bot.domain.meetings.search import spell_out_file_name, split_for_index

revision = "0107"
down_revision = "0106"

# Each query returns (number, at, group_id, meeting_id, text). The group id 0 means no group.
QUERIES = {
    "reply": (
        "SELECT remarks.id, remarks.at, updates.group_id, NULL, remarks.text "
        "FROM remarks JOIN updates ON updates.id = remarks.update_id "
        "WHERE remarks.withdrawn_at IS NULL AND remarks.hidden = '' AND updates.withdrawn_at IS NULL"
    ),
    "file": "SELECT id, created_at, 0, NULL, name FROM files WHERE state = 'kept'",
    "action": (
        "SELECT id, given_at, coalesce(group_id, 0), meeting_id, text FROM actions WHERE withdrawn_at IS NULL"
    ),
}
COLUMNS = ("kind", "number", "at", "group_id", "meeting_id", "words")


def upgrade() -> None:
    database = op.get_bind()
    entries = []
    for kind, query in QUERIES.items():
        for *facts, text in database.execute(sa.text(query)):
            if words := split_for_index(spell_out_file_name(text) if kind == "file" else text):
                entries.append(dict(zip(COLUMNS, (kind, *facts, " ".join(words)), strict=True)))
    if entries:
        database.execute(sa.insert(sa.table("archive", *map(sa.column, COLUMNS))), entries)
