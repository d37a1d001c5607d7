"""Lets the version of an output be withdrawn, and have translations."""

import sqlalchemy as sa
from alembic import op

revision = "0106"
down_revision = "0105"

big = sa.BigInteger().with_variant(sa.Integer, "sqlite")


def upgrade() -> None:
    op.add_column("output_versions", sa.Column("withdrawn_at", big, nullable=True))
    op.add_column("output_versions", sa.Column("languages", sa.Text, nullable=True))
