"""Reports that are not sent yet."""

from __future__ import annotations

from sqlalchemy import delete, select

from bot.domain.groups.updates import ReportContent
from store.schema.groups import report_drafts
from store.statements.subject import Subject
from store.updates import read_details, write_details


class ReportDrafts(Subject):
    def get(self, group_id: int, meeting_id: int) -> ReportContent | None:
        draft = select(report_drafts).filter_by(group_id=group_id, meeting_id=meeting_id)
        return self._first(lambda row: ReportContent(row.text, **read_details(row)), draft)

    def save(self, group_id: int, meeting_id: int, content: ReportContent, member_id: int) -> None:
        key = {"group_id": group_id, "meeting_id": meeting_id}
        draft = {"text": content.text, "member_id": member_id, "at": self._sql.now}
        self._sql.upsert(report_drafts, tuple(key), **key, **draft, **write_details(content))

    def delete(self, group_id: int, meeting_id: int) -> None:
        self._sql.execute(delete(report_drafts).filter_by(group_id=group_id, meeting_id=meeting_id))
