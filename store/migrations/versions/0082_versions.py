"""Adds that a vote stays on an earlier version, and the version that an update is about."""

from __future__ import annotations

import sqlalchemy as sa
from alembic import op

revision = "0082"
down_revision = "0081"

big = sa.BigInteger().with_variant(sa.Integer, "sqlite")


def upgrade() -> None:
    op.add_column("subjects", sa.Column("kept_over", sa.Integer, nullable=True))
    op.add_column("updates", sa.Column("output_id", big, nullable=True))
    op.add_column("updates", sa.Column("output_version", sa.Integer, nullable=True))
