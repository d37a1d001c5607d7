"""Says from which version on a point of discussion is Markdown. Earlier ones stay plain text."""

from __future__ import annotations

import sqlalchemy as sa
from alembic import op

revision = "0042"
down_revision = "0041"


def upgrade() -> None:
    op.add_column("minutes", sa.Column("markdown_from", sa.Integer, nullable=True))
