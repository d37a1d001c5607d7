"""Adds whether a channel is private. The next reading of its roster fills it in."""

from __future__ import annotations

import sqlalchemy as sa
from alembic import op

revision = "0078"
down_revision = "0077"


def upgrade() -> None:
    op.add_column("rosters", sa.Column("is_private", sa.Integer, nullable=False, server_default="0"))
