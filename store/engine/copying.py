"""Copies a database: row by row between SQLite and PostgreSQL, or page by page from SQLite."""

from __future__ import annotations

import sqlite3
from collections.abc import Callable, Mapping
from contextlib import closing
from pathlib import Path

from sqlalchemy import Connection, column, func, insert, inspect, select, table

from store.engine.migrating import REVISIONS
from store.schema.archive import WORDS
from store.schema.files import file_chunks

Progress = Callable[[int, int], None]
"""Receives the finished amount and the total."""

ROWS_AT_ONCE = 1000
CHUNKS_AT_ONCE = 16

PAGES = 2048
"""Pages to copy between two progress reports: 8 MB."""


def copy_rows(source: Connection, target: Connection, progress: Progress) -> None:
    """Copies all tables. Foreign keys must be off, because they are broken in the meantime."""
    rows = count_rows(source)
    done = 0
    for name in rows:
        kept = table(name, *(column(stored["name"]) for stored in inspect(source).get_columns(name)))
        at_once = CHUNKS_AT_ONCE if name == file_chunks.name else ROWS_AT_ONCE
        with source.execute(select(kept), execution_options={"yield_per": at_once}) as result:
            for some in result.mappings().partitions(at_once):
                target.execute(insert(kept), [dict(row) for row in some])
                done += len(some)
                progress(done, sum(rows.values()))


def count_rows(connection: Connection) -> Mapping[str, int]:
    """How many rows each table has, except Alembic's and those of SQLite's full text index."""
    return {
        name: connection.execute(select(func.count()).select_from(table(name))).scalar_one()
        for name in sorted(inspect(connection).get_table_names())
        if name != REVISIONS.name and not name.startswith(WORDS)
    }


def copy_pages(source: sqlite3.Connection, file: Path, progress: Progress) -> None:
    """Copies a whole database into a file with SQLite's backup function."""
    with closing(sqlite3.connect(file)) as copy:
        source.backup(
            copy, pages=PAGES, sleep=0, progress=lambda _, left, total: progress(total - left, total)
        )
        copy.execute("PRAGMA journal_mode=DELETE")  # a single file
