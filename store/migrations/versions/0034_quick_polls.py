"""Adds quick polls, delegates who vote until their successors sign in, and chosen closes of votes."""

from __future__ import annotations

import sqlalchemy as sa
from alembic import op

revision = "0034"
down_revision = "0031"

big = sa.BigInteger().with_variant(sa.Integer, "sqlite")


def upgrade() -> None:
    """`bot.domain.votes.drafts.has_chosen_deadline` tells for older drafts whether their close was chosen."""
    op.add_column("votes", sa.Column("edition", sa.Integer, nullable=True))
    op.add_column("votes", sa.Column("chose_close", sa.Integer, nullable=True))
    op.add_column("community", sa.Column("instead_of", sa.Text, nullable=True))
    op.create_table(
        "quick_polls",
        sa.Column("id", big, primary_key=True),
        sa.Column("conversation_id", big, sa.ForeignKey("conversations.id"), nullable=False),
        sa.Column("member_id", big, sa.ForeignKey("members.id"), nullable=False),
        sa.Column("question", sa.Text, nullable=False),
        sa.Column("options", sa.Text, nullable=False),
        sa.Column("several", sa.Integer, nullable=False),
        sa.Column("anonymous", sa.Integer, nullable=False),
        sa.Column("dates", sa.Integer, nullable=False),
        sa.Column("opened_at", big, nullable=False),
        sa.Column("closes_at", big, nullable=False),
        sa.Column("closed_at", big),
        sa.Column("group_id", big),
        sqlite_strict=True,
        sqlite_autoincrement=True,
    )
    op.create_table(
        "quick_answers",
        sa.Column("poll_id", big, sa.ForeignKey("quick_polls.id"), primary_key=True),
        sa.Column("member_id", big, sa.ForeignKey("members.id"), primary_key=True),
        sa.Column("choices", sa.Text, nullable=False),
        sa.Column("at", big, nullable=False),
        sqlite_strict=True,
        sqlite_with_rowid=False,
    )
    op.create_table(
        "successions",
        sa.Column("id", big, primary_key=True),
        sa.Column("organisation_id", big, sa.ForeignKey("organisations.id"), nullable=False),
        sa.Column("member_id", big, sa.ForeignKey("members.id"), nullable=False),
        sa.Column("rank", sa.Text, nullable=False),
        sa.Column("group_id", big, sa.ForeignKey("groups.id")),
        sa.Column("since", big, nullable=False),
        sa.Column("reference", sa.Text, nullable=False),
        sqlite_strict=True,
    )
    for table, column in (
        ("quick_polls", "conversation_id"),
        ("quick_polls", "member_id"),
        ("quick_polls", "group_id"),
        ("quick_answers", "member_id"),
        ("successions", "organisation_id"),
        ("successions", "member_id"),
    ):
        op.create_index(f"ix_{table}_{column}", table, [column])
