"""Keeps which updates a lead has left out of a report."""

from __future__ import annotations

import sqlalchemy as sa
from alembic import op

revision = "0040"
down_revision = "0038"

NOTHING_TO_REPORT = """
    UPDATE updates SET state = NULL
    WHERE text = '' AND state = 'on-track' AND coalesce(request, '') = '' AND coalesce(links, '') = ''
"""
"""Until now, a report without a text had nothing to report. From now on its state would be its news."""


def upgrade() -> None:
    op.add_column("updates", sa.Column("left_out", sa.Text, nullable=True))
    op.add_column("report_drafts", sa.Column("left_out", sa.Text, nullable=True))
    op.get_bind().execute(sa.text(NOTHING_TO_REPORT))
