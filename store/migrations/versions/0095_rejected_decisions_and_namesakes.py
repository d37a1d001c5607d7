"""Adds `is_rejected` to decisions, their versions and the facts of minutes, and `guests.may_be_namesake`.

Earlier releases could reject a proposal only by a show of hands, so `is_rejected` is false in their rows.
They took “Jane Doe (City Bank)” and the member Jane Doe for two people, so `may_be_namesake` is true.
"""

import sqlalchemy as sa
from alembic import op

revision = "0095"
down_revision = "0094"


def upgrade() -> None:
    for table in ("minutes", "minute_versions", "minuted_facts"):
        op.add_column(table, sa.Column("is_rejected", sa.Integer, nullable=False, server_default="0"))
    op.add_column("guests", sa.Column("may_be_namesake", sa.Integer, nullable=False, server_default="1"))
