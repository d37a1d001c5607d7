"""Copies a database: row by row between SQLite and PostgreSQL, or page by page from SQLite."""

import sqlite3
from collections.abc import Callable, Mapping
from contextlib import closing
from pathlib import Path

from sqlalchemy import Connection, column, func, insert, inspect, select, table

from store.engine.migrating import REVISION_TABLE
from store.schema.archive import SEARCH_INDEX_NAME
from store.schema.files import file_chunks

ProgressCallback = Callable[[int, int], None]
"""Is called with the number of rows or pages that have been copied, and their total."""

ROWS_PER_BATCH = 1000
FILE_CHUNKS_PER_BATCH = 4
"""The batch size for `file_chunks`, whose rows are large. The server keeps the memory that a batch needs."""

PAGES_PER_STEP = 2048
"""Pages to copy between two progress reports: 8 MB."""


def copy_rows(source: Connection, target: Connection, progress: ProgressCallback) -> None:
    """Copies all tables. Foreign keys must be off in `target`, because they are violated until the end."""
    row_counts = count_rows(source)
    copied_rows = 0
    for name in row_counts:
        stored_table = table(
            name, *(column(column_info["name"]) for column_info in inspect(source).get_columns(name))
        )
        batch_size = FILE_CHUNKS_PER_BATCH if name == file_chunks.name else ROWS_PER_BATCH
        with source.execute(select(stored_table), execution_options={"yield_per": batch_size}) as result:
            for batch in result.mappings().partitions(batch_size):
                target.execute(insert(stored_table), [dict(row) for row in batch])
                copied_rows += len(batch)
                progress(copied_rows, sum(row_counts.values()))


def count_rows(connection: Connection) -> Mapping[str, int]:
    """Returns the number of rows in each table, except Alembic's and those of SQLite's full-text index."""
    return {
        name: connection.execute(select(func.count()).select_from(table(name))).scalar_one()
        for name in sorted(inspect(connection).get_table_names())
        if name != REVISION_TABLE.name and not name.startswith(SEARCH_INDEX_NAME)
    }


def copy_pages(source: sqlite3.Connection, file: Path, progress: ProgressCallback) -> None:
    """Copies a whole database into a file with SQLite's backup function."""
    with closing(sqlite3.connect(file)) as copy:
        source.backup(
            copy, pages=PAGES_PER_STEP, sleep=0, progress=lambda _, left, total: progress(total - left, total)
        )
        copy.execute("PRAGMA journal_mode=DELETE")  # leaves a single file, without a WAL
