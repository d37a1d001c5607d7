"""Changes no table. Migrating clears the digests of sent messages, so that reworded ones are not edited."""

from __future__ import annotations

revision = "0090"
down_revision = "0089"


def upgrade() -> None:
    pass
