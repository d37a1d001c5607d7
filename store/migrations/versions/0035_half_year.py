"""Adds what a half-year needs, from joining a group to the minutes."""

from __future__ import annotations

import sqlalchemy as sa

revision = "0035"
down_revision = "0034"
branch_labels = None
depends_on = None

big = sa.BigInteger().with_variant(sa.Integer, "sqlite")


def upgrade() -> None:
    """Each subject has its own step."""
