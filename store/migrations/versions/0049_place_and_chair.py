"""Adds the place and the chair of a meeting."""

from __future__ import annotations

import sqlalchemy as sa
from alembic import op

revision = "0049"
down_revision = "0048"


def upgrade() -> None:
    op.add_column("meetings", sa.Column("place", sa.Text, nullable=True))
    op.add_column("meetings", sa.Column("chair", sa.Text, nullable=True))
