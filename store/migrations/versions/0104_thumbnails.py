"""Gives pictures a thumbnail. Those that are stored already are small enough to be their own."""

import sqlalchemy as sa
from alembic import op

revision = "0104"
down_revision = "0103"


def upgrade() -> None:
    for name in ("thumbnail_size", "is_scaled_down"):
        op.add_column("files", sa.Column(name, sa.Integer, nullable=False, server_default="0"))
