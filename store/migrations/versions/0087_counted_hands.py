"""Adds the counted hands of a decision, and how many were present."""

from __future__ import annotations

import sqlalchemy as sa
from alembic import op

revision = "0087"
down_revision = "0086"


def upgrade() -> None:
    op.add_column("minutes", sa.Column("hands", sa.Text, nullable=True))
    op.add_column("minutes", sa.Column("present", sa.Integer, nullable=True))
    op.add_column("minutes", sa.Column("quorum", sa.Integer, nullable=True))
    op.add_column("minutes", sa.Column("is_late", sa.Integer, nullable=True))
    op.add_column("minute_versions", sa.Column("hands", sa.Text, nullable=True))
