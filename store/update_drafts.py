"""Stores the drafts of updates, which their authors see as a preview and have not posted yet.

A draft's `origin` is the chat message in which it was typed. Its `objective` is the number of the objective
in the group's mandate that it is about.
"""

from typing import Any

from sqlalchemy import select

from bot.domain.files import format_file_ids, parse_file_ids
from bot.domain.groups.updates import UpdateContent, UpdateDraft, UpdateOrigin
from store.schema.groups import update_drafts
from store.statements.queries import read_row
from store.statements.subject import Subject


class UpdateDrafts(Subject):
    def add(self, member_id: int, content: UpdateContent, origin: UpdateOrigin | None) -> UpdateDraft:
        author = {
            "member_id": member_id,
            "origin": origin.message if origin else None,
            "is_copy": origin is None or origin.is_copy,
            "at": self._sql.now,
        }
        return _read_draft(
            self._sql.insert_returning(update_drafts, **author, **_build_content_columns(content))
        )

    def get(self, draft_id: int) -> UpdateDraft | None:
        return self._sql.find(update_drafts, draft_id, _read_draft)

    def find_by_origin(self, member_id: int, origin: str) -> UpdateDraft | None:
        conditions = update_drafts.c.origin == origin, update_drafts.c.member_id == member_id
        return self._first(_read_draft, select(update_drafts).where(*conditions))

    def find_latest(self, member_id: int) -> UpdateDraft | None:
        query = select(update_drafts).where(update_drafts.c.member_id == member_id)
        return self._first(_read_draft, query.order_by(update_drafts.c.id.desc()).limit(1))

    def change(self, draft_id: int, content: UpdateContent) -> None:
        self._sql.update(update_drafts, draft_id, **_build_content_columns(content))

    def mark_posted(self, draft_id: int, update_id: int) -> None:
        """Empties the draft and stores the id of its update, so that a second press of *Post* finds that."""
        self._sql.update(
            update_drafts, draft_id, update_id=update_id, **_build_content_columns(UpdateContent())
        )


def _build_content_columns(content: UpdateContent) -> dict[str, Any]:
    return {
        "text": content.text,
        "objective": content.objective,
        "file_ids": format_file_ids(content.file_ids),
    }


def _read_draft(row: Any) -> UpdateDraft:  # noqa: ANN401 - a row
    content = UpdateContent(row.text, row.objective, parse_file_ids(row.file_ids or ""))
    origin = UpdateOrigin(row.origin, row.is_copy) if row.origin else None
    return read_row(UpdateDraft, row, content=content, origin=origin)
