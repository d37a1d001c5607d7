"""Adds `removals` and two indexes, with which a restore repeats more kinds of removal."""

import sqlalchemy as sa
from alembic import op

revision = "0112"
down_revision = "0111"

big = sa.BigInteger().with_variant(sa.Integer, "sqlite")


def upgrade() -> None:
    op.create_table(
        "removals",
        sa.Column("kind", sa.Text, primary_key=True),
        sa.Column("number", big, primary_key=True, autoincrement=False),
        sqlite_strict=True,
        sqlite_with_rowid=False,
    )
    erased_guests = "INSERT INTO removals (kind, number) SELECT 'guest', id FROM guests WHERE name = ''"
    op.get_bind().execute(sa.text(erased_guests))
    for table, condition in (
        ("minutes", "text = '' AND kind = 'decision'"),
        ("actions", "withdrawn_at IS NOT NULL"),
    ):
        where = sa.text(condition)
        op.create_index(f"ix_{table}_removed", table, ["id"], sqlite_where=where, postgresql_where=where)
