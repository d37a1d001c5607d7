"""Adds `organisations.merged_into_id`, which says that a person's second membership has ended in a merge.

It stays empty for the merges of earlier releases, because they have not moved the membership's attendance.
"""

import sqlalchemy as sa
from alembic import op

revision = "0094"
down_revision = "0093"

big = sa.BigInteger().with_variant(sa.Integer, "sqlite")


def upgrade() -> None:
    op.add_column("organisations", sa.Column("merged_into_id", big, nullable=True))
