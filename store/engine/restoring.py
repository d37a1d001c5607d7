"""Restores a backup into SQLite or PostgreSQL.

A backup is always a SQLite file. The restored database cannot be used until the caller has begun its new
epoch, which is the period between one restore and the next.
"""

import os
import shutil
import sqlite3
from collections.abc import Iterator
from contextlib import closing, contextmanager, suppress
from datetime import UTC, datetime
from pathlib import Path
from tempfile import TemporaryDirectory

from sqlalchemy import (
    URL,
    Connection,
    MetaData,
    NullPool,
    create_engine,
    func,
    inspect,
    make_url,
    select,
    text,
)

from store.engine.backup import Backup, BackupRefused, open_sqlite_file, sync_folder, verify_backup
from store.engine.copying import ProgressCallback, copy_pages, copy_rows, count_rows
from store.engine.migrating import create_schema
from store.engine.opening import translate_errors
from store.engine.postgres import MIGRATION_LOCK_ID
from store.engine.sqlite import migrate_file
from store.engine.sqlite_file import ProcessLock
from store.schema import metadata


@contextmanager
def restore_into(url: str, file: Path, *, replace: bool, progress: ProgressCallback) -> Iterator[str]:
    """Restores the backup `file` into the database at `url`, and yields the URL to open.

    The caller must begin the new epoch inside the block. On SQLite the yielded URL is that of a temporary
    file, which becomes the database only after the block.

    With `replace` a database may exist already. An old SQLite file is kept under another name. PostgreSQL's
    old tables are dropped in the transaction that writes the new ones.

    Raises `BackupRefused` if the file is not a backup, or the database is in use or not empty. Raises
    `StoreInUse` if another process writes to the SQLite file, and `DatabaseIsNewer` if the backup is from a
    newer version of Plenary.
    """
    backup = verify_backup(file)
    parsed_url = make_url(url)
    if parsed_url.get_backend_name() == "sqlite":
        with _restore_into_sqlite(
            Path(parsed_url.database or ""), file, backup, replace, progress
        ) as temp_file:
            yield URL.create("sqlite", database=str(temp_file)).render_as_string()
    else:
        with translate_errors(url):
            _restore_into_postgres(parsed_url, file, replace, progress)
        yield url


@contextmanager
def _restore_into_sqlite(
    path: Path, file: Path, backup: Backup, replace: bool, progress: ProgressCallback
) -> Iterator[Path]:
    """Yields a verified copy of the backup `file`, and moves it to `path` after the block."""
    path.parent.mkdir(mode=0o700, parents=True, exist_ok=True)
    lock = ProcessLock(path)
    temp_file = path.with_name(f"{path.name}.restoring")
    try:
        _require_empty_or_replace(str(path), path.exists(), replace)
        _delete_database_files(temp_file)
        os.close(os.open(temp_file, os.O_WRONLY | os.O_CREAT | os.O_EXCL, 0o600))
        with closing(sqlite3.connect(f"{file.absolute().as_uri()}?mode=ro", uri=True)) as source:
            copy_pages(source, temp_file, progress)
        # This compares the summaries: the time of the backup, its schema's revision and its row counts.
        if verify_backup(temp_file) != backup:
            raise BackupRefused(f"{temp_file} differs from the backup. Try again.")
        yield temp_file
        _keep_old_database(path)
        temp_file.replace(path)
        sync_folder(path.parent)
    finally:
        _delete_database_files(temp_file)
        lock.release()


def _require_empty_or_replace(location: str, has_database: bool, replace: bool) -> None:
    if has_database and not replace:
        raise BackupRefused(
            f"There is already a database at {location}. Use --replace to replace it with the backup."
        )


def _keep_old_database(path: Path) -> None:
    """Gives the old database a second name, as a hard link.

    Its own name stays until the backup replaces it, so there is always one complete database.
    """
    suffix = f"before-{datetime.now(UTC):%Y%m%dT%H%M%S.%fZ}"
    if path.exists():
        with suppress(sqlite3.DatabaseError), closing(sqlite3.connect(path)) as old:
            old.execute("PRAGMA wal_checkpoint(TRUNCATE)")
        os.link(path, path.with_name(f"{path.name}.{suffix}"))
    wal_file = path.with_name(f"{path.name}-wal")
    if wal_file.exists():  # left by a damaged or deleted database; SQLite would apply it to the new one
        wal_file.rename(path.with_name(f"{path.name}.{suffix}-wal"))
    path.with_name(f"{path.name}-shm").unlink(missing_ok=True)
    sync_folder(path.parent)


def _delete_database_files(temp_file: Path) -> None:
    for suffix in ("", "-wal", "-shm", "-journal", ".lock"):
        temp_file.with_name(temp_file.name + suffix).unlink(missing_ok=True)


def _restore_into_postgres(url: URL, file: Path, replace: bool, progress: ProgressCallback) -> None:
    """Migrates a copy of the backup to the current schema, and copies its rows in one transaction."""
    engine = create_engine(
        url.set(drivername="postgresql+psycopg"),
        poolclass=NullPool,
        hide_parameters=True,
        connect_args={"application_name": "plenary-restore"},
    )
    # Put the copy next to the backup if possible, because the system's temporary folder may be in memory.
    with TemporaryDirectory(dir=file.parent if os.access(file.parent, os.W_OK) else None) as folder:
        copy = Path(folder) / "backup"
        shutil.copyfile(file, copy)
        migrate_file(copy)
        with engine.begin() as target, open_sqlite_file(copy).connect() as source:
            target.execute(text("SELECT pg_advisory_xact_lock(:lock)"), {"lock": MIGRATION_LOCK_ID})
            _require_unused(target, url)
            _require_empty_or_replace(
                url.render_as_string(), bool(inspect(target).get_table_names()), replace
            )
            _drop_all_tables(target)
            create_schema(target)
            foreign_key_statements = _drop_foreign_keys(target)
            copy_rows(source, target, progress)
            for statement in foreign_key_statements:
                target.execute(text(statement))
            _advance_sequences(target)
            if count_rows(target) != count_rows(source):
                raise BackupRefused("The row counts of the database do not match the backup. Try again.")


def _require_unused(target: Connection, url: URL) -> None:
    """Refuses a database to which another Plenary process is connected."""
    connection_count = target.execute(
        text(
            "SELECT count(*) FROM pg_stat_activity "
            "WHERE datname = current_database() AND application_name = 'plenary'"
        )
    )
    if connection_count.scalar_one():
        raise BackupRefused(f"{url.render_as_string()} is in use. Stop every Plenary process first.")


def _drop_all_tables(target: Connection) -> None:
    reflected = MetaData()
    reflected.reflect(target)
    reflected.drop_all(target)


def _drop_foreign_keys(target: Connection) -> list[str]:
    """Drops all foreign keys, and returns the statements that add them again.

    This lets the rows be copied in any order.
    """
    # `place` is the table, and `words` is the definition, such as "FOREIGN KEY (…) REFERENCES …".
    keys = target.execute(
        text(
            "SELECT conrelid::regclass AS place, quote_ident(conname) AS name, "
            "pg_get_constraintdef(oid) AS words FROM pg_constraint "
            "WHERE contype = 'f' AND connamespace = current_schema()::regnamespace"
        )
    ).all()
    for key in keys:
        target.execute(text(f"ALTER TABLE {key.place} DROP CONSTRAINT {key.name}"))
    return [f"ALTER TABLE {key.place} ADD CONSTRAINT {key.name} {key.words}" for key in keys]


def _advance_sequences(target: Connection) -> None:
    """Sets each table's id sequence to continue after its largest id."""
    for table in (t for t in metadata.sorted_tables if t.autoincrement_column is not None):
        max_id = func.max(table.c.id)
        sequence = func.pg_get_serial_sequence(table.name, "id")
        target.execute(select(func.setval(sequence, max_id)).having(max_id > 0))
