"""Runs a migration on data that the current code has stored."""

from sqlalchemy import text, update

from store.engine import migrating
from tests.rigs.makers import Makers
from tests.store.scene import connect


def migrate_again(club: Makers, revision: str, undo: str = "") -> None:
    """Runs one migration on the club's data, after a statement that removes what it adds to the schema."""
    set_revision = update(migrating.REVISION_TABLE)
    with connect(club.url) as connection:
        if undo:
            connection.execute(text(undo))
        connection.execute(set_revision.values(version_num=f"{int(revision) - 1:04}"))
        migrating.create_schema(connection, revision)
        connection.execute(set_revision.values(version_num=migrating.HEAD_REVISION))
