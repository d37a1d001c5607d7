"""Adds when a file was attached, which is unknown for earlier ones, and when it was pinned."""

import sqlalchemy as sa
from alembic import op

revision = "0105"
down_revision = "0104"

big = sa.BigInteger().with_variant(sa.Integer, "sqlite")


def upgrade() -> None:
    for name in ("attached_at", "pinned_at"):
        op.add_column("attachments", sa.Column(name, big, nullable=True))
