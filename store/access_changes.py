"""Stores each private group's list of changes. A change has one row for each of its people."""

from collections.abc import Collection, Sequence
from itertools import groupby
from typing import Any

from sqlalchemy import delete

from bot.domain.groups.access import AccessChange, AccessKind
from store.schema.groups import access_changes
from store.statements.subject import Subject, cached_read


class AccessChanges(Subject):
    def add(self, group_id: int, kind: AccessKind, member_ids: Collection[int], actor_id: int | None) -> int:
        """Stores a change about at least one person, and returns its id."""
        values = {"group_id": group_id, "kind": kind, "actor_id": actor_id, "at": self._sql.now}
        rows = [
            self._sql.insert_returning(access_changes, member_id=member_id, **values)
            for member_id in sorted(member_ids)
        ]
        change_id: int = rows[0].id
        return change_id

    def get(self, change_id: int) -> AccessChange | None:
        """Returns the change that has this row. It may have been joined with an equal one before it."""
        group_id = self._sql.find(access_changes, change_id, lambda row: row.group_id)
        earlier = [change for change in self.of_group(group_id) if change.id <= change_id] if group_id else []
        return earlier[-1] if earlier else None

    @cached_read
    def of_group(self, group_id: int) -> Sequence[AccessChange]:
        """Returns a group's changes, oldest first."""
        rows = self._sql.rows_by(access_changes.c.group_id, group_id)
        batches = groupby(rows, key=lambda row: (row.kind, row.actor_id, row.at))
        return [_read_change(list(batch)) for _, batch in batches]

    def delete_all(self, group_id: int) -> None:
        self._sql.execute(delete(access_changes).filter_by(group_id=group_id))


def _read_change(rows: Sequence[Any]) -> AccessChange:
    first = rows[0]
    member_ids = tuple(dict.fromkeys(row.member_id for row in rows))  # two of them may have been merged
    return AccessChange(first.id, first.group_id, first.kind, member_ids, first.actor_id, first.at)
