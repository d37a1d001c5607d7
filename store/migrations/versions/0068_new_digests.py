"""Changes no table. Every migration clears the digests of sent messages, and their formula has changed."""

from __future__ import annotations

revision = "0068"
down_revision = "0067"


def upgrade() -> None:
    pass
