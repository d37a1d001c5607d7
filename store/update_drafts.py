"""Updates that wait for their author, and reports that are not sent yet."""

from __future__ import annotations

from functools import partial
from typing import Any

from sqlalchemy import delete, select

from bot.domain.groups.publications import ReportState, Statement, UpdateDraft
from store.schema.groups import report_drafts, update_drafts
from store.statements.queries import read_row
from store.statements.subject import Subject


class Drafts(Subject):
    def add(self, member_id: int, text: str, origin: str | None) -> UpdateDraft:
        row = self._sql.add(update_drafts, member_id=member_id, text=text, origin=origin, at=self._sql.now)
        return read_row(UpdateDraft, row)

    def get(self, draft_id: int) -> UpdateDraft | None:
        return self._sql.find(update_drafts, draft_id, partial(read_row, UpdateDraft))

    def find_by_origin(self, member_id: int, origin: str) -> UpdateDraft | None:
        typed = update_drafts.c.origin == origin, update_drafts.c.member_id == member_id
        return self._first(partial(read_row, UpdateDraft), select(update_drafts).where(*typed))

    def reword(self, draft_id: int, text: str) -> None:
        self._sql.update(update_drafts, draft_id, text=text)

    def mark_posted(self, draft_id: int, update_id: int) -> None:
        """Keeps only the number of the update, so that a second press finds it."""
        self._sql.update(update_drafts, draft_id, text="", update_id=update_id)

    def get_report(self, group_id: int, meeting_id: int) -> Statement | None:
        draft = select(report_drafts).filter_by(group_id=group_id, meeting_id=meeting_id)
        return self._first(lambda row: Statement(row.text, **read_details(row)), draft)

    def save_report(self, group_id: int, meeting_id: int, statement: Statement, member_id: int) -> None:
        key = {"group_id": group_id, "meeting_id": meeting_id}
        draft = {"text": statement.text, "member_id": member_id, "at": self._sql.now}
        self._sql.upsert(report_drafts, tuple(key), **key, **draft, **write_details(statement))

    def delete_report(self, group_id: int, meeting_id: int) -> None:
        self._sql.execute(delete(report_drafts).filter_by(group_id=group_id, meeting_id=meeting_id))


def write_details(statement: Statement) -> dict[str, str | None]:
    state = statement.state.value if statement.state else None
    return {"state": state, "request": statement.request, "links": "\n".join(statement.links)}


def read_details(row: Any) -> dict[str, Any]:  # noqa: ANN401 - a row
    state = ReportState(row.state) if row.state else None
    return {"state": state, "request": row.request or "", "links": tuple((row.links or "").splitlines())}
