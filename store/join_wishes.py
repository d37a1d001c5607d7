"""Requests to join a group, from members whose organisation has not confirmed them yet."""

from collections.abc import Mapping

from sqlalchemy import delete

from bot.domain.groups.groups import Role
from store.schema.groups import wishes
from store.statements.subject import Subject


class JoinWishes(Subject):
    def add(self, member_id: int, group_id: int, role: Role) -> None:
        """Stores a request to join until the member is confirmed.

        It replaces an earlier one for this group.
        """
        self.delete(member_id, group_id)
        self._sql.insert(wishes, member_id=member_id, group_id=group_id, role=role)

    def of_member(self, member_id: int) -> Mapping[int, Role]:
        """Returns the roles that a member has asked for, by group id, oldest first."""
        return {row.group_id: row.role for row in self._sql.rows_by(wishes.c.member_id, member_id)}

    def delete(self, member_id: int, group_id: int) -> bool:
        """Deletes a request to join, and returns whether there was one."""
        statement = delete(wishes).where(wishes.c.member_id == member_id, wishes.c.group_id == group_id)
        return self._sql.execute_write(statement) > 0

    def delete_of_group(self, group_id: int) -> None:
        self._sql.execute(delete(wishes).where(wishes.c.group_id == group_id))
