"""Lets a secretary correct the start and the end that a meeting's minutes give."""

import sqlalchemy as sa
from alembic import op

revision = "0103"
down_revision = "0102"

big = sa.BigInteger().with_variant(sa.Integer, "sqlite")


def upgrade() -> None:
    op.add_column("meetings", sa.Column("minuted_start", big, nullable=True))
    op.add_column("meetings", sa.Column("minuted_end", big, nullable=True))
