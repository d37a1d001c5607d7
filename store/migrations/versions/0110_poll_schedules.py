"""Adds `poll_schedules`, the polls that repeat, and `muted_polls`: who has turned off their messages."""

import sqlalchemy as sa
from alembic import op

revision = "0110"
down_revision = "0109"

big = sa.BigInteger().with_variant(sa.Integer, "sqlite")


def upgrade() -> None:
    op.create_table(
        "poll_schedules",
        sa.Column("id", big, primary_key=True),
        sa.Column("conversation_id", big, sa.ForeignKey("conversations.id"), nullable=False),
        sa.Column("member_id", big, sa.ForeignKey("members.id"), nullable=False),
        sa.Column("group_id", big, sa.ForeignKey("groups.id")),
        sa.Column("question", sa.Text, nullable=False),
        sa.Column("options", sa.Text, nullable=False),
        sa.Column("several", sa.Integer, nullable=False),
        sa.Column("most_choices", sa.Integer),
        sa.Column("anonymous", sa.Integer, nullable=False),
        sa.Column("allows_additions", sa.Integer, nullable=False),
        sa.Column("places", sa.Integer),
        sa.Column("rhythm", sa.Text, nullable=False),
        sa.Column("begins", sa.Text, nullable=False),
        sa.Column("zone", sa.Text, nullable=False),
        sa.Column("minutes_open", sa.Integer),
        sa.Column("sends_messages", sa.Integer, nullable=False),
        sa.Column("set_at", big, nullable=False),
        sa.Column("posted_until", big, nullable=False),
        sa.Column("stopped_at", big),
        sqlite_strict=True,
        sqlite_autoincrement=True,
    )
    op.create_table(
        "muted_polls",
        sa.Column("schedule_id", big, sa.ForeignKey("poll_schedules.id"), primary_key=True),
        sa.Column("member_id", big, sa.ForeignKey("members.id"), primary_key=True),
        sqlite_strict=True,
        sqlite_with_rowid=False,
    )
    op.add_column("quick_polls", sa.Column("schedule_id", big, nullable=True))
    op.create_index("ix_quick_polls_schedule_id", "quick_polls", ["schedule_id"])
