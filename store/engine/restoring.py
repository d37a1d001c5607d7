"""Restores a backup into SQLite or PostgreSQL."""

from __future__ import annotations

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

from store.engine.backup import Backup, BackupRefused, open_file, read_back, sync_folder
from store.engine.copying import Progress, copy_pages, copy_rows, count_rows
from store.engine.migrating import create_schema
from store.engine.opening import translate_errors
from store.engine.postgres import MIGRATING
from store.engine.sqlite import migrate
from store.engine.sqlite_file import ProcessLock
from store.schema import metadata


@contextmanager
def restore_into(url: str, file: Path, *, replace: bool, progress: Progress) -> Iterator[str]:
    """Restores a backup into the database at `url`. The block must begin the new epoch.

    The block gets the URL to open. A SQLite file replaces the old one only after the block. With `replace`
    there may be a database already: an old file is renamed, and PostgreSQL's old tables are dropped in the
    transaction that writes the new ones.

    Raises:
        BackupRefused: the file is no backup, or the database is in use or not empty.
        StoreInUse, DatabaseIsNewer: see `open_store`.
    """
    backup = read_back(file)
    parsed = make_url(url)
    if parsed.get_backend_name() == "sqlite":
        with _into_file(Path(parsed.database or ""), file, backup, replace, progress) as draft:
            yield URL.create("sqlite", database=str(draft)).render_as_string()
    else:
        with translate_errors(url):
            _into_postgres(parsed, file, replace, progress)
        yield url


@contextmanager
def _into_file(path: Path, file: Path, backup: Backup, replace: bool, progress: Progress) -> Iterator[Path]:
    path.parent.mkdir(mode=0o700, parents=True, exist_ok=True)
    lock = ProcessLock(path)
    draft = path.with_name(f"{path.name}.restoring")
    try:
        _require_room(str(path), path.exists(), replace)
        _discard(draft)
        os.close(os.open(draft, os.O_WRONLY | os.O_CREAT | os.O_EXCL, 0o600))
        with closing(sqlite3.connect(f"file:{file}?mode=ro", uri=True)) as source:
            copy_pages(source, draft, progress)
        if read_back(draft) != backup:
            raise BackupRefused(f"{draft} differs from the backup. Try again.")
        yield draft
        _put_aside(path)
        draft.replace(path)
        sync_folder(path.parent)
    finally:
        _discard(draft)
        lock.release()


def _require_room(where: str, taken: bool, replace: bool) -> None:
    if taken and not replace:
        raise BackupRefused(
            f"There is already a database at {where}. Use --replace to replace it with the backup."
        )


def _put_aside(path: Path) -> None:
    """Gives the old database a second name. Its own name stays until the backup replaces it, so there is
    always one complete database.
    """
    if not path.exists():
        return
    aside = f"before-{datetime.now(UTC):%Y%m%dT%H%M%S.%fZ}"
    with suppress(sqlite3.DatabaseError), closing(sqlite3.connect(path)) as old:
        old.execute("PRAGMA wal_checkpoint(TRUNCATE)")
    log = path.with_name(f"{path.name}-wal")
    if log.exists():  # left by a damaged database; SQLite must not apply it to the new one
        log.rename(path.with_name(f"{path.name}.{aside}-wal"))
    path.with_name(f"{path.name}-shm").unlink(missing_ok=True)
    os.link(path, path.with_name(f"{path.name}.{aside}"))
    sync_folder(path.parent)


def _discard(draft: Path) -> None:
    for suffix in ("", "-wal", "-shm", "-journal", ".lock"):
        draft.with_name(draft.name + suffix).unlink(missing_ok=True)


def _into_postgres(url: URL, file: Path, replace: bool, progress: Progress) -> None:
    engine = create_engine(
        url.set(drivername="postgresql+psycopg"),
        poolclass=NullPool,
        hide_parameters=True,
        connect_args={"application_name": "plenary-restore"},
    )
    # The system's temporary folder may be in memory.
    with TemporaryDirectory(dir=file.parent if os.access(file.parent, os.W_OK) else None) as folder:
        copy = Path(folder) / "backup"
        shutil.copyfile(file, copy)
        migrate(copy)
        with engine.begin() as target, open_file(copy).connect() as source:
            target.execute(text("SELECT pg_advisory_xact_lock(:lock)"), {"lock": MIGRATING})
            _require_unused(target, url)
            _require_room(url.render_as_string(), bool(inspect(target).get_table_names()), replace)
            _empty(target)
            create_schema(target)
            references = _without_references(target)
            copy_rows(source, target, progress)
            for reference in references:
                target.execute(text(reference))
            _continue_numbers(target)
            if count_rows(target) != count_rows(source):
                raise BackupRefused("The row counts of the database do not match the backup. Try again.")


def _require_unused(target: Connection, url: URL) -> None:
    others = target.execute(
        text(
            "SELECT count(*) FROM pg_stat_activity "
            "WHERE datname = current_database() AND application_name = 'plenary'"
        )
    )
    if others.scalar_one():
        raise BackupRefused(f"{url.render_as_string()} is in use. Stop every Plenary process first.")


def _empty(target: Connection) -> None:
    reflected = MetaData()
    reflected.reflect(target)
    reflected.drop_all(target)


def _without_references(target: Connection) -> list[str]:
    """Drops all foreign keys, because rows are copied in any order; returns statements to add them again."""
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


def _continue_numbers(target: Connection) -> None:
    """Sets each table's next number to follow its largest one."""
    for numbered in (t for t in metadata.sorted_tables if t.autoincrement_column is not None):
        newest = func.max(numbered.c.id)
        sequence = func.pg_get_serial_sequence(numbered.name, "id")
        target.execute(select(func.setval(sequence, newest)).having(newest > 0))
