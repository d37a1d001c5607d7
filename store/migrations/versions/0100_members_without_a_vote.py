"""Lets a club's member lose their vote at a later time. Everybody keeps the vote that they have."""

import sqlalchemy as sa
from alembic import op

revision = "0100"
down_revision = "0099"

big = sa.BigInteger().with_variant(sa.Integer, "sqlite")


def upgrade() -> None:
    op.add_column("organisations", sa.Column("vote_ends_at", big, nullable=True))
