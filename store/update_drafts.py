"""Updates that wait for their author."""

from __future__ import annotations

from functools import partial

from sqlalchemy import select

from bot.domain.groups.updates import UpdateDraft
from store.schema.groups import update_drafts
from store.statements.queries import read_row
from store.statements.subject import Subject


class UpdateDrafts(Subject):
    def add(self, member_id: int, text: str, origin: str | None) -> UpdateDraft:
        row = self._sql.add(update_drafts, member_id=member_id, text=text, origin=origin, at=self._sql.now)
        return read_row(UpdateDraft, row)

    def get(self, draft_id: int) -> UpdateDraft | None:
        return self._sql.find(update_drafts, draft_id, partial(read_row, UpdateDraft))

    def find_by_origin(self, member_id: int, origin: str) -> UpdateDraft | None:
        typed = update_drafts.c.origin == origin, update_drafts.c.member_id == member_id
        return self._first(partial(read_row, UpdateDraft), select(update_drafts).where(*typed))

    def find_latest(self, member_id: int) -> UpdateDraft | None:
        own = select(update_drafts).where(update_drafts.c.member_id == member_id)
        return self._first(partial(read_row, UpdateDraft), own.order_by(update_drafts.c.id.desc()).limit(1))

    def reword(self, draft_id: int, text: str) -> None:
        self._sql.update(update_drafts, draft_id, text=text)

    def mark_posted(self, draft_id: int, update_id: int) -> None:
        """Keeps only the number of the update, so that a second press finds it."""
        self._sql.update(update_drafts, draft_id, text="", update_id=update_id)
