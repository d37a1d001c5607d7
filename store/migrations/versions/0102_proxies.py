"""Adds proxies. Earlier meetings and decisions had none."""

import sqlalchemy as sa
from alembic import op

revision = "0102"
down_revision = "0101"

big = sa.BigInteger().with_variant(sa.Integer, "sqlite")


def upgrade() -> None:
    op.create_table(
        "proxies",
        sa.Column("id", big, primary_key=True),
        sa.Column("meeting_id", big, sa.ForeignKey("meetings.id"), nullable=False),
        sa.Column("giver_id", big, sa.ForeignKey("members.id"), nullable=False),
        sa.Column("holder_id", big, sa.ForeignKey("members.id"), nullable=False),
        sa.Column("secretary_id", big, sa.ForeignKey("members.id")),
        sa.Column("given_at", big, nullable=False),
        sa.Column("confirmed_at", big),
        sa.Column("ended_at", big),
        sa.Column("was_used", sa.Integer, nullable=False, server_default="0"),
        sqlite_strict=True,
        sqlite_autoincrement=True,
    )
    op.create_index("ix_proxies_meeting_id", "proxies", ["meeting_id"])
    for table, name, default in (
        ("day_quorums", "proxies_per_holder", "0"),
        ("day_quorums", "counts_represented", "1"),
        ("minutes", "represented", "0"),
        ("minutes", "counts_represented", "1"),
    ):
        op.add_column(table, sa.Column(name, sa.Integer, nullable=False, server_default=default))
