"""Adds `groups.is_private`. Every existing group stays open to all members."""

import sqlalchemy as sa
from alembic import op

revision = "0096"
down_revision = "0095"


def upgrade() -> None:
    op.add_column("groups", sa.Column("is_private", sa.Integer, nullable=False, server_default="0"))
