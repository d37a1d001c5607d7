"""Notes when a sent message was last drawn again."""

from __future__ import annotations

import sqlalchemy as sa
from alembic import op

revision = "0064"
down_revision = "0063"


def upgrade() -> None:
    op.add_column(
        "drawings", sa.Column("checked_at", sa.BigInteger().with_variant(sa.Integer, "sqlite"), nullable=True)
    )
