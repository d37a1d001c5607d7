"""Conversations in Teams belong to the tenant they are in, no longer to that of our bot."""

from __future__ import annotations

import json

import sqlalchemy as sa
from alembic import op

revision = "0031"
down_revision = "0025"

CONVERSATIONS = sa.table(
    "conversations", *map(sa.column, ("id", "platform", "tenant", "external", "reference"))
)


def upgrade() -> None:
    """Their reference names the tenant. At the start, waiting messages look up their connection again."""
    database = op.get_bind()
    conversations = database.execute(
        sa.select(CONVERSATIONS).where(CONVERSATIONS.c.platform == "teams")
    ).all()
    taken = {(row.tenant, row.external) for row in conversations}
    for row in conversations:
        tenant = _tenant(row.reference)
        if tenant and (tenant, row.external) not in taken:
            taken.add((tenant, row.external))
            moved = sa.update(CONVERSATIONS).where(CONVERSATIONS.c.id == row.id)
            database.execute(moved.values(tenant=tenant))


def _tenant(reference: str) -> str:
    try:
        return str(json.loads(reference)["tenant"])
    except (ValueError, KeyError, TypeError):
        return ""
