"""Ends the role of observers and guests who later became members or leads of the same group.

Earlier versions kept both roles, and the first would prevent them from voting.
"""

from __future__ import annotations

import sqlalchemy as sa
from alembic import op

revision = "0057"
down_revision = "0056"

END_ROLES = """
UPDATE memberships SET until = (
    SELECT min(later.since) FROM memberships AS later
    WHERE later.group_id = memberships.group_id AND later.member_id = memberships.member_id
    AND later.role IN ('representative', 'lead', 'co-lead')
    AND later.until IS NULL AND later.id > memberships.id
)
WHERE role IN ('observer', 'guest') AND until IS NULL
"""
"""Ends the role when the later one began. Without a later role, the subquery leaves `until` NULL."""


def upgrade() -> None:
    op.get_bind().execute(sa.text(END_ROLES))
