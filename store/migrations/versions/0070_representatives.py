"""Stores which published minutes say “a representative of” an organisation in place of a name."""

from __future__ import annotations

import sqlalchemy as sa
from alembic import op

revision = "0070"
down_revision = "0069"


def upgrade() -> None:
    op.add_column("notes", sa.Column("says_representative", sa.Integer, nullable=True))
