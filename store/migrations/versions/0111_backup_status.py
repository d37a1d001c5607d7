"""Adds `backup_status`, through which replicas share the hourly backups and report their failures."""

import sqlalchemy as sa
from alembic import op

revision = "0111"
down_revision = "0110"

big = sa.BigInteger().with_variant(sa.Integer, "sqlite")


def upgrade() -> None:
    op.create_table(
        "backup_status",
        sa.Column("id", big, primary_key=True, autoincrement=False),
        sa.Column("next_at", big, nullable=False),
        sa.Column("newest_at", big),
        sa.Column("oldest_at", big),
        sa.Column("failure", sa.Text),
        sa.Column("failing_since", big),
        sa.CheckConstraint("id = 1", name="one"),
        sqlite_strict=True,
    )
