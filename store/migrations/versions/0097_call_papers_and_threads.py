"""Lets updates and action items belong to a call, and marks the updates whose chat thread is shared.

Earlier releases did not store whether an update's chat message was addressed to Plenary. So the threads of
their updates and drafts stay unshared.
"""

import sqlalchemy as sa
from alembic import op

revision = "0097"
down_revision = "0096"

big = sa.BigInteger().with_variant(sa.Integer, "sqlite")


def upgrade() -> None:
    op.add_column("updates", sa.Column("shares_thread", sa.Integer, nullable=False, server_default="0"))
    op.add_column("update_drafts", sa.Column("is_copy", sa.Integer, nullable=False, server_default="1"))
    op.add_column("updates", sa.Column("call_id", big, nullable=True))
    op.add_column("updates", sa.Column("call_part", sa.Text, nullable=True))
    op.add_column("actions", sa.Column("call_id", big, nullable=True))
    has_call = sa.text("call_id IS NOT NULL")
    op.create_index(
        "ix_updates_of_calls", "updates", ["call_id"], sqlite_where=has_call, postgresql_where=has_call
    )
