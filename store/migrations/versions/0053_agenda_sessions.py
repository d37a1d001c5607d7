"""Adds the session of an agenda item, the usual items, and whether an agenda was ordered by hand."""

from __future__ import annotations

import sqlalchemy as sa
from alembic import op

revision = "0053"
down_revision = "0052"

big = sa.BigInteger().with_variant(sa.Integer, "sqlite")


def upgrade() -> None:
    op.add_column("agenda_items", sa.Column("session_id", big, nullable=True))
    op.add_column("agenda_items", sa.Column("placed_at", big, nullable=True))
    op.add_column("agenda_items", sa.Column("usual", sa.Text, nullable=True))
    op.create_index("uq_agenda_items_usual", "agenda_items", ["meeting_id", "usual"], unique=True)
