"""The groups that members wish to join once they are confirmed."""

from __future__ import annotations

from collections.abc import Mapping

from sqlalchemy import delete

from bot.domain.groups.groups import Role
from store.schema.groups import wishes
from store.statements.subject import Subject


class JoinWishes(Subject):
    def keep(self, member_id: int, group_id: int, role: Role) -> None:
        """Keeps a wish to join until the member is confirmed."""
        self.drop(member_id, group_id)
        self._sql.insert(wishes, member_id=member_id, group_id=group_id, role=role)

    def of_member(self, member_id: int) -> Mapping[int, Role]:
        """The roles that a member wishes to have, by group, oldest first."""
        return {row.group_id: row.role for row in self._sql.rows_by(wishes.c.member_id, member_id)}

    def drop(self, member_id: int, group_id: int) -> bool:
        """Returns whether there was such a wish."""
        own = delete(wishes).where(wishes.c.member_id == member_id, wishes.c.group_id == group_id)
        return self._sql.change(own) > 0
