"""Adds what a half-year needs, from joining a group to the minutes."""

from __future__ import annotations

import sqlalchemy as sa
from alembic import op

revision = "0035"
down_revision = "0034"
branch_labels = None
depends_on = None

big = sa.BigInteger().with_variant(sa.Integer, "sqlite")


def upgrade() -> None:
    """Each subject has its own step."""
    _add_joining()
    _add_calls()


def _add_joining() -> None:
    op.add_column("organisations", sa.Column("unlisted", sa.Text, nullable=True))
    op.add_column("organisations", sa.Column("former_names", sa.Text, nullable=True))
    op.create_table(
        "wishes",
        sa.Column("id", big, primary_key=True),
        sa.Column("member_id", big, sa.ForeignKey("members.id"), nullable=False),
        sa.Column("group_id", big, sa.ForeignKey("groups.id"), nullable=False),
        sa.Column("role", sa.Text, nullable=False),
        sqlite_strict=True,
    )
    op.create_index("ix_wishes_member_id", "wishes", ["member_id"])
    op.create_table(
        "group_links",
        sa.Column("id", big, primary_key=True),
        sa.Column("group_id", big, sa.ForeignKey("groups.id"), nullable=False),
        sa.Column("title", sa.Text, nullable=False),
        sa.Column("url", sa.Text, nullable=False),
        sqlite_strict=True,
    )


def _add_calls() -> None:
    op.create_table(
        "calls",
        sa.Column("id", big, primary_key=True),
        sa.Column("group_id", big, sa.ForeignKey("groups.id"), nullable=False),
        sa.Column("starts_at", big, nullable=False),
        sa.Column("ends_at", big, nullable=False),
        sa.Column("zone", sa.Text, nullable=False),
        sa.Column("link", sa.Text, nullable=False),
        sa.Column("topic", sa.Text, nullable=False),
        sa.Column("member_id", big, sa.ForeignKey("members.id"), nullable=False),
        sa.Column("planned_at", big, nullable=False),
        sa.Column("changed_at", big, nullable=False),
        sa.Column("revision", sa.Integer, nullable=False),
        sa.Column("cancelled_at", big),
        sa.Column("update_id", big, sa.ForeignKey("updates.id")),
        sqlite_strict=True,
        sqlite_autoincrement=True,
    )
    op.create_index("ix_calls_group_id_ends_at", "calls", ["group_id", "ends_at"])
    op.create_table(
        "call_presences",
        sa.Column("id", big, primary_key=True),
        sa.Column("call_id", big, sa.ForeignKey("calls.id"), nullable=False),
        sa.Column("member_id", big, sa.ForeignKey("members.id"), nullable=False),
        sa.Column("organisation_id", big, sa.ForeignKey("organisations.id"), nullable=False),
        sa.Column("at", big, nullable=False),
        sqlite_strict=True,
    )
    op.create_index("ix_call_presences_call_id", "call_presences", ["call_id"])
    op.add_column("actions", sa.Column("group_id", big, nullable=True))
