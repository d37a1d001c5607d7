"""Finds stored files together with the places where they were posted, for lists of documents."""

from collections.abc import Collection
from typing import Any

from sqlalchemy import Select, and_, func, or_, select

from bot.domain.files import Attachment, FileState
from bot.domain.keys import Key
from store.files import read_file, select_subject_id
from store.schema.files import attachments, files
from store.schema.groups import updates
from store.schema.meetings import agenda_items
from store.schema.votes import remarks, votes
from store.statements.subject import Subject

_GROUP_ID = func.coalesce(updates.c.group_id, votes.c.group_id)


class Attachments(Subject):
    def list_shown(self, group_id: int | None, file_ids: Collection[int] | None) -> list[Attachment]:
        """Returns the attachments of stored files, except those of withdrawn or hidden updates and replies.

        `group_id` leaves out those of other groups' updates and votes, and `file_ids` those of other files.
        """
        query = _select_shown(group_id)
        if file_ids is not None:
            query = query.where(attachments.c.file_id.in_(file_ids))
        return self._list(_read_attachment, query)


def _select_shown(group_id: int | None) -> Select[*tuple[Any, ...]]:
    reply_id = select_subject_id(Key.REMARK)
    update_id = select_subject_id(Key.UPDATE)
    is_shown_reply = remarks.c.withdrawn_at.is_(None), remarks.c.hidden == "", remarks.c.text != ""
    is_own_update = updates.c.id == func.coalesce(update_id, remarks.c.update_id)
    joined = (
        attachments.join(files)
        .outerjoin(remarks, and_(remarks.c.id == reply_id, *is_shown_reply))
        .outerjoin(updates, and_(is_own_update, updates.c.withdrawn_at.is_(None)))
        .outerjoin(votes, votes.c.id == select_subject_id(Key.VOTE))
        .outerjoin(agenda_items, agenda_items.c.id == select_subject_id(Key.ITEM))
    )
    needs_no_update = and_(reply_id.is_(None), update_id.is_(None))
    query = (
        select(
            files,
            attachments.c.subject,
            attachments.c.attached_at,
            attachments.c.pinned_at,
            _GROUP_ID.label("group_id"),
            updates.c.id.label("update_id"),
            agenda_items.c.meeting_id,
        )
        .select_from(joined)
        .where(files.c.state == FileState.KEPT, or_(updates.c.id.is_not(None), needs_no_update))
    )
    return query if group_id is None else query.where(or_(_GROUP_ID.is_(None), _GROUP_ID.in_([group_id])))


def _read_attachment(row: Any) -> Attachment:  # noqa: ANN401 - a row
    return Attachment(
        read_file(row),
        row.subject,
        at=row.attached_at or row.created_at,
        is_pinned=row.pinned_at is not None,
        group_id=row.group_id,
        update_id=row.update_id,
        meeting_id=row.meeting_id,
    )
