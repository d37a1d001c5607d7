"""Adds `account_changes`, `different_people`, `remembered_pairs` and `account_limits`.

A secretary's earlier decisions that two profiles differ are copied from the log. The messages of the emailed
code for Teams and of the pending link are deleted with their codes, which lived for ten minutes.
"""

import json

import sqlalchemy as sa
from alembic import op

revision = "0093"
down_revision = "0092"

big = sa.BigInteger().with_variant(sa.Integer, "sqlite")


def upgrade() -> None:
    _create_tables()
    connection = op.get_bind()
    _copy_different_people(connection)
    connection.execute(
        sa.text("DELETE FROM codes WHERE kind IN ('account-code', 'account-request', 'link-pending')")
    )
    connection.execute(sa.text("DELETE FROM deliveries WHERE kind IN ('mail-account-code', 'link')"))
    connection.execute(sa.text("UPDATE deliveries SET kind = 'same-person' WHERE kind = 'second-account'"))


def _create_tables() -> None:
    op.create_table(
        "account_changes",
        sa.Column("id", big, primary_key=True),
        sa.Column("kind", sa.Text, nullable=False),
        sa.Column("member_id", big, sa.ForeignKey("members.id"), nullable=False),
        sa.Column("other_id", big, sa.ForeignKey("members.id")),
        sa.Column("address", sa.Text, nullable=False),
        sa.Column("proposer_id", big, sa.ForeignKey("members.id")),
        sa.Column("made_at", big, nullable=False),
        sa.Column("due_at", big),
        sa.Column("state", sa.Text, nullable=False),
        sa.Column("applied_at", big),
        sqlite_strict=True,
        sqlite_autoincrement=True,
    )
    op.create_index("ix_account_changes_member_id", "account_changes", ["member_id"])
    for name in ("different_people", "remembered_pairs"):
        op.create_table(
            name,
            sa.Column("id", big, primary_key=True),
            sa.Column("member_id", big, sa.ForeignKey("members.id"), nullable=False),
            sa.Column("other_id", big, sa.ForeignKey("members.id"), nullable=False),
            sqlite_strict=True,
        )
    op.create_table(
        "account_limits",
        sa.Column("id", big, primary_key=True),
        sa.Column("member_id", big, sa.ForeignKey("members.id"), nullable=False),
        sa.Column("vote_id", big, sa.ForeignKey("votes.id"), nullable=False),
        sa.Column("account_ids", sa.Text, nullable=False),
        sqlite_strict=True,
    )
    op.create_index("ix_account_limits_member_id", "account_limits", ["member_id"])


def _copy_different_people(connection: sa.Connection) -> None:
    payloads = connection.scalars(sa.text("SELECT payload FROM events WHERE kind = 'accounts-kept-apart'"))
    # It inserts nothing if one of the two has since been merged into somebody else.
    insert = sa.text(
        "INSERT INTO different_people (member_id, other_id) SELECT one.id, two.id "
        "FROM members AS one, members AS two WHERE one.id = :member AND two.id = :other"
    )
    for payload in payloads.all():
        connection.execute(insert, json.loads(payload))
