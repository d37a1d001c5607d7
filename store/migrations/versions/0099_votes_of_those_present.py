"""Lets an agenda item say that its vote is for all members, and not only for those who are present.

The votes and elections that are on an agenda already were announced as votes of all members, and stay so.
"""

import sqlalchemy as sa
from alembic import op

revision = "0099"
down_revision = "0098"

KEEP_ALL_MEMBERS = """
    UPDATE agenda_items SET asks_everybody = 1
    WHERE source LIKE 'vote:%' OR id IN (SELECT item_id FROM elections)
"""


def upgrade() -> None:
    op.add_column("agenda_items", sa.Column("asks_everybody", sa.Integer, nullable=False, server_default="0"))
    op.get_bind().execute(sa.text(KEEP_ALL_MEMBERS))
