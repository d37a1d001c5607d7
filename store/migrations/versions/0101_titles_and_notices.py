"""Lets one meeting have a title of its own and a formal notice. No existing meeting has either."""

import sqlalchemy as sa
from alembic import op

revision = "0101"
down_revision = "0100"

big = sa.BigInteger().with_variant(sa.Integer, "sqlite")


def upgrade() -> None:
    op.add_column("meetings", sa.Column("own_title", sa.Text, nullable=True))
    op.add_column("meetings", sa.Column("notice_days", sa.Integer, nullable=True))
    op.add_column("meetings", sa.Column("notice_sent_at", big, nullable=True))
    op.add_column("meetings", sa.Column("notified_start", big, nullable=True))
    op.add_column("agenda_items", sa.Column("notice_digest", sa.Text, nullable=True))
