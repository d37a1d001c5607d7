"""Lets a poll limit how many people can choose each option. Earlier polls have no limit."""

import sqlalchemy as sa
from alembic import op

revision = "0109"
down_revision = "0108"


def upgrade() -> None:
    op.add_column("quick_polls", sa.Column("places", sa.Integer, nullable=True))
