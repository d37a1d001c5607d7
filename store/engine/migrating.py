"""Migrations to the schema of this version. They run once, even if several processes start together."""

from __future__ import annotations

from importlib.resources import as_file, files

from sqlalchemy import (
    Column,
    Connection,
    MetaData,
    PrimaryKeyConstraint,
    String,
    Table,
    insert,
    inspect,
    text,
)
from sqlalchemy.util import OrderedSet

from store.drawings import forget_digests
from store.schema import metadata

BASELINE = "0020"
"""The schema of Plenary 0.1.0; the first migration creates all of it."""
HEAD = "0090"
"""The newest migration; a test compares it with the folder."""
REVISIONS = Table(
    "alembic_version",
    MetaData(),
    Column("version_num", String(32), nullable=False),
    PrimaryKeyConstraint("version_num", name="alembic_version_pkc"),
)
"""Alembic's own table. Its only row is the revision."""


class DatabaseIsNewer(Exception):
    """The database was migrated by a newer version of this code, which this one would damage."""

    def __init__(self, revision: str) -> None:
        super().__init__(
            f"The database has schema {revision}, but this version supports only {HEAD} and older. "
            "Start the newer version again, or restore a backup from before the upgrade."
        )


class DatabaseIsOlder(Exception):
    """The database must be migrated before this version can read it."""

    def __init__(self, revision: str | None) -> None:
        super().__init__(
            f"The database has schema {revision or 'none'}, but this version needs {HEAD}. "
            "Run `plenary migrate`."
        )


class DatabaseIsTooOld(Exception):
    """The database is older than the first release, and this version has no migrations for it."""

    def __init__(self, revision: str) -> None:
        super().__init__(
            f"The database has schema {revision}, which is older than Plenary 0.1.0. "
            "Run version 0.1.0 on it once, then start this version."
        )


def read_revision(connection: Connection) -> str | None:
    """The revision of the database's schema; None for an empty database."""
    if not inspect(connection).has_table("alembic_version"):
        return None
    revision: str | None = connection.execute(text("SELECT version_num FROM alembic_version")).scalar()
    if revision and revision < BASELINE:
        raise DatabaseIsTooOld(revision)
    return revision


def require_current(connection: Connection) -> None:
    """Refuses a database that this code cannot read."""
    revision = read_revision(connection)
    if revision != HEAD:
        raise DatabaseIsOlder(revision)


def upgrade(connection: Connection) -> bool:
    """Migrates in the caller's exclusive transaction; returns whether the database was older."""
    revision = read_revision(connection)
    if revision == HEAD:
        return False
    if revision is None:
        _create(connection)
    else:
        _run(connection, revision)
        connection.execute(forget_digests())  # so that a new wording is no reason for an edit
    return True


def _create(connection: Connection) -> None:
    """Creates the newest schema without the migrations, which would take a first start a second longer."""
    for table in metadata.tables.values():
        # SQLite prefers the newest of equally good indexes, which must be a special one.
        in_order = sorted(table.indexes, key=lambda index: (not index.unique, str(index.name)))
        table.indexes = OrderedSet(in_order)
    metadata.create_all(connection)
    REVISIONS.create(connection)
    connection.execute(insert(REVISIONS).values(version_num=HEAD))


def create_schema(connection: Connection, revision: str = "head") -> None:
    """Runs the migrations to a revision in an empty database."""
    _run(connection, None, revision)


def _run(connection: Connection, revision: str | None, target: str = "head") -> None:
    # Alembic takes longer to import than everything else a start needs, and is hardly ever needed.
    from alembic import command  # noqa: PLC0415
    from alembic.config import Config  # noqa: PLC0415
    from alembic.script import ScriptDirectory  # noqa: PLC0415

    with as_file(files("store") / "migrations") as folder:
        config = Config()
        config.set_main_option("script_location", str(folder))
        config.attributes["connection"] = connection
        known = {script.revision for script in ScriptDirectory.from_config(config).walk_revisions()}
        if revision is not None and revision not in known:
            raise DatabaseIsNewer(revision)
        command.upgrade(config, target)
