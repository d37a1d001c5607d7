"""Adds `erased_addresses`, `name_reviews`, and when a secretary has vouched for a member who seemed gone."""

import sqlalchemy as sa
from alembic import op

revision = "0113"
down_revision = "0112"

big = sa.BigInteger().with_variant(sa.Integer, "sqlite")


def upgrade() -> None:
    op.create_table(
        "erased_addresses",
        sa.Column("hash", sa.Text, primary_key=True),
        sqlite_strict=True,
        sqlite_with_rowid=False,
    )
    op.create_table(
        "name_reviews",
        sa.Column("member_id", big, sa.ForeignKey("members.id"), primary_key=True, autoincrement=False),
        sa.Column("words", sa.Text, nullable=False),
        sa.Column("subjects", sa.Text, nullable=False),
        sa.Column("at", big, nullable=False),
        sqlite_strict=True,
    )
    op.add_column("members", sa.Column("vouched_at", big, nullable=True))
