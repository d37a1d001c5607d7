"""Migrates a database to this version's schema, and refuses a schema that it cannot use.

A revision is the number of a migration in `store/migrations/versions/`. The caller holds an exclusive lock,
so the migrations run once even if several processes start together.
"""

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

from store.drawings import build_digest_reset
from store.schema import metadata

BASELINE_REVISION = "0020"
"""The schema of Plenary 0.1.0; the first migration creates all of it."""
HEAD_REVISION = "0113"
"""The newest migration; a test compares it with the folder."""
REVISION_TABLE = Table(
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
            f"The database has schema {revision}, but this version supports only {HEAD_REVISION} and older. "
            "Start the newer version again, or restore a backup from before the upgrade."
        )


class DatabaseIsOlder(Exception):
    """The database must be migrated before this version can read it."""

    def __init__(self, revision: str | None) -> None:
        super().__init__(
            f"The database has schema {revision or 'none'}, but this version needs {HEAD_REVISION}. "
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
    """Returns the revision of the database's schema, or None for an empty database."""
    if not inspect(connection).has_table("alembic_version"):
        return None
    revision: str | None = connection.execute(text("SELECT version_num FROM alembic_version")).scalar()
    if revision and revision < BASELINE_REVISION:
        raise DatabaseIsTooOld(revision)
    return revision


def refuse_newer_schema(revision: str | None) -> None:
    """Raises `DatabaseIsNewer` if the revision comes from a later version."""
    if revision and revision > HEAD_REVISION:
        raise DatabaseIsNewer(revision)


def require_current_schema(connection: Connection) -> None:
    """Raises `DatabaseIsNewer` or `DatabaseIsOlder` unless the database has exactly this version's schema."""
    revision = read_revision(connection)
    refuse_newer_schema(revision)
    if revision != HEAD_REVISION:
        raise DatabaseIsOlder(revision)


def upgrade_schema(connection: Connection) -> bool:
    """Creates or migrates the schema in the caller's exclusive transaction. Returns whether it changed."""
    revision = read_revision(connection)
    if revision == HEAD_REVISION:
        return False
    if revision is None:
        _create_head_schema(connection)
    else:
        _run(connection, revision)
        # Clear the hashes of sent messages, so that a new version's wording does not cause them to be edited.
        connection.execute(build_digest_reset())
    return True


def _create_head_schema(connection: Connection) -> None:
    """Creates the newest schema directly. Running all migrations would add a second to the first start."""
    for table in metadata.tables.values():
        # Among equally good indexes SQLite prefers the newest, and that must be the specialised one. So the
        # order is fixed: unique indexes first, then by name.
        sorted_indexes = sorted(table.indexes, key=lambda index: (not index.unique, str(index.name)))
        table.indexes = OrderedSet(sorted_indexes)
    metadata.create_all(connection)
    REVISION_TABLE.create(connection)
    connection.execute(insert(REVISION_TABLE).values(version_num=HEAD_REVISION))


def create_schema(connection: Connection, revision: str = "head") -> None:
    """Creates the schema in an empty database by running the migrations up to `revision`."""
    _run(connection, None, revision)


def _run(connection: Connection, revision: str | None, target: str = "head") -> None:
    """Runs Alembic's migrations from `revision`, which is None for an empty database, to `target`."""
    # Alembic takes longer to import than everything else a start needs, and is hardly ever needed.
    from alembic import command  # noqa: PLC0415
    from alembic.config import Config  # noqa: PLC0415
    from alembic.script import ScriptDirectory  # noqa: PLC0415

    with as_file(files("store") / "migrations") as folder:
        config = Config()
        config.set_main_option("script_location", str(folder))
        config.attributes["connection"] = connection
        known_revisions = {script.revision for script in ScriptDirectory.from_config(config).walk_revisions()}
        if revision is not None and revision not in known_revisions:
            raise DatabaseIsNewer(revision)
        command.upgrade(config, target)
