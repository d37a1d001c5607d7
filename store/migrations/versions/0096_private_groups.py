"""Adds what private groups need. Every existing group stays open to all members.

`votes.is_common` is set for the votes of the plenary and of elections, and for their reruns.
"""

import json

import sqlalchemy as sa
from alembic import op

revision = "0096"
down_revision = "0095"

big = sa.BigInteger().with_variant(sa.Integer, "sqlite")


def upgrade() -> None:
    op.add_column("groups", sa.Column("private_since", big, nullable=True))
    op.add_column("groups", sa.Column("privacy_question", sa.Text, nullable=True))
    op.add_column("votes", sa.Column("is_common", sa.Integer, nullable=False, server_default="0"))
    op.add_column("rosters", sa.Column("is_surely_private", sa.Integer, nullable=False, server_default="0"))
    op.create_table(
        "access_changes",
        sa.Column("id", big, primary_key=True),
        sa.Column("group_id", big, sa.ForeignKey("groups.id"), nullable=False),
        sa.Column("member_id", big, sa.ForeignKey("members.id"), nullable=False),
        sa.Column("kind", sa.Text, nullable=False),
        sa.Column("actor_id", big, sa.ForeignKey("members.id")),
        sa.Column("at", big, nullable=False),
        sqlite_strict=True,
        sqlite_autoincrement=True,
    )
    op.create_index("ix_access_changes_group_id", "access_changes", ["group_id"])
    _mark_common_votes(op.get_bind())


def _mark_common_votes(connection: sa.Connection) -> None:
    common_ids = set(connection.scalars(sa.text("SELECT vote_id FROM election_votes")))
    for vote_id, rule in connection.execute(sa.text("SELECT id, rule FROM votes")):
        if json.loads(rule).get("body") == "plenary":
            common_ids.add(vote_id)
    # A rerun has a higher id than the vote that it repeats.
    for vote_id, rerun_id in connection.execute(sa.text("SELECT vote_id, rerun_id FROM reruns ORDER BY 1")):
        if vote_id in common_ids:
            common_ids.add(rerun_id)
    if common_ids:
        statement = sa.text("UPDATE votes SET is_common = 1 WHERE id = :id")
        connection.execute(statement, [{"id": vote_id} for vote_id in sorted(common_ids)])
