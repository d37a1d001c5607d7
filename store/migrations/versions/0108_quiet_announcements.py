"""Marks the announcements that only add a document, and are sent to nobody. Earlier ones were all sent."""

import sqlalchemy as sa
from alembic import op

revision = "0108"
down_revision = "0107"


def upgrade() -> None:
    op.add_column("updates", sa.Column("is_quiet", sa.Integer, nullable=True))
