"""Finds the characters of the names and texts that can appear in a briefing or in minutes."""

from __future__ import annotations

from sqlalchemy import select

from store.schema import metadata
from store.schema.inventory import HOLDINGS
from store.statements.sql import Sql

_PRINTED = (
    "members", "organisations", "groups", "mandates", "updates", "outputs", "meetings", "meeting_sites",
    "sessions", "backgrounds", "agenda_items", "minutes", "minute_texts", "actions", "elections", "votes",
    "files",
)  # fmt: skip


def collect_characters(sql: Sql) -> set[str]:
    characters: set[str] = set()
    for name in _PRINTED:
        for column in (metadata.tables[name].c[words] for words in HOLDINGS[name].words.split()):
            for (value,) in sql.execute(select(column).where(column.is_not(None))):
                characters.update(str(value))
    return characters
