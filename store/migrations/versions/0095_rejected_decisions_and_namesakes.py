"""Adds `is_rejected` to decisions, to their earlier versions and to the facts of minutes.

Earlier releases could reject a proposal only by a show of hands, so it is false in their rows.
"""

import sqlalchemy as sa
from alembic import op

revision = "0095"
down_revision = "0094"


def upgrade() -> None:
    for table in ("minutes", "minute_versions", "minuted_facts"):
        op.add_column(table, sa.Column("is_rejected", sa.Integer, nullable=False, server_default="0"))
