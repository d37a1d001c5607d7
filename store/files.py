"""Members' files, and what they are attached to. `store.file_contents` has their content.

A new file is `WAITING` for its content, and then becomes `KEPT` or, if it is refused, `NOT_KEPT`. It counts
as posted once it is attached to a subject, which is a key such as "update:12". Several subjects can share a
file.
"""

from collections.abc import Iterable, Sequence
from dataclasses import replace
from datetime import datetime
from typing import Any

from sqlalchemy import ColumnElement, case, cast, delete, exists, func, select, update

from bot.domain.files import FileProblem, FileState, StoredFile
from bot.domain.keys import Key
from bot.domain.meetings.search import PieceKind, spell_out_file_name
from bot.ports.viewers import COMMON
from store.archive import Archive
from store.drawings import Renderings
from store.file_contents import FileContents
from store.schema.files import attachments, file_downloads, file_reservations, files
from store.schema.types import Id
from store.schema.votes import remarks
from store.statements.queries import read_row
from store.statements.subject import Subject

_IS_UNATTACHED = ~exists().where(attachments.c.file_id == files.c.id)


class Files(Subject):
    def add(
        self,
        member_id: int,
        name: str,
        size: int = 0,
        *,
        link: str = "",
        conversation_id: int | None = None,
        origin: str | None = None,
        external: str | None = None,
    ) -> StoredFile:
        """Adds a file that has no content yet.

        `link` is its URL in Slack or in its sender's drive. `origin` is the chat message that it came with,
        and `external` is its id within that message.
        """
        row = self._sql.insert_returning(
            files,
            member_id=member_id,
            name=name,
            state=FileState.WAITING,
            created_at=self._sql.now,
            size=size,
            media_type="",
            sha256="",
            link=link,
            conversation_id=conversation_id,
            origin=origin,
            external=external,
            removal_reason="",
        )
        return read_file(row)

    def get(self, file_id: int) -> StoredFile | None:
        return self._sql.find(files, file_id, read_file)

    def lock(self, file_id: int) -> StoredFile | None:
        """Locks a file, and returns it as it is once other writers have finished."""
        row = self._sql.lock_rows(select(files).where(files.c.id == file_id)).first()
        return None if row is None else read_file(row)

    def find_by_secret(self, secret: str) -> StoredFile | None:
        """Returns the picture whose URL has this unguessable part. Other files have no secret."""
        return self._first(read_file, select(files).where(files.c.secret == secret))

    def list_by_ids(self, file_ids: Iterable[int]) -> list[StoredFile]:
        return [file for file in map(self.get, file_ids) if file]

    def list_by_member(self, member_id: int) -> list[StoredFile]:
        """Returns a member's files, oldest first, including those that are not kept or not posted."""
        return self._list_by(read_file, files.c.member_id, member_id)

    def list_by_origin(self, member_id: int, origin: str) -> dict[str, StoredFile]:
        """Returns the files that came with a member's chat message, by their id in that message."""
        query = select(files).where(files.c.origin == origin, files.c.member_id == member_id)
        return {row.external: read_file(row) for row in self._sql.execute(query.order_by(files.c.id))}

    def list_attached(self, subject: str) -> list[StoredFile]:
        """Returns the files of a subject, oldest first, including those that are not kept.

        Because of `limit_to_part`, a card that lists them is not redrawn when another subject's attachments
        change.
        """
        with self._sql.limit_to_part(attachments, subject):
            rows = self._sql.rows_by(attachments.c.subject, subject)
        return [self._mark_if_private(file) for file in self.list_by_ids(row.file_id for row in rows)]

    def _mark_if_private(self, file: StoredFile) -> StoredFile:
        if not (file.is_picture and self._sql.list_private_groups()):
            return file
        with self._sql.viewing.viewed_by(COMMON):
            return replace(file, is_private=self.get(file.id) is None)

    def map_attachment_times(self, subject: str) -> dict[int, datetime]:
        """Returns when a subject got each of its files, by their ids, as far as that is known."""
        with self._sql.limit_to_part(attachments, subject):
            rows = self._sql.rows_by(attachments.c.subject, subject)
        return {row.file_id: row.attached_at for row in rows if row.attached_at}

    def list_subjects(self, file_id: int) -> list[str]:
        """Returns the keys of the subjects that a file is attached to. There are none until it is posted."""
        return [row.subject for row in self._sql.rows_by(attachments.c.file_id, file_id)]

    def list_unposted(self, before: datetime, states: Sequence[FileState]) -> list[StoredFile]:
        """Returns the files in these states that were added before `before` and are attached to nothing."""
        query = select(files).where(files.c.created_at < before, files.c.state.in_(states), _IS_UNATTACHED)
        return self._list(read_file, query)

    def list_latest_posted(self, limit: int) -> list[StoredFile]:
        """Returns posted files that are not removed, newest first."""
        query = select(files).where(files.c.removed_at.is_(None), ~_IS_UNATTACHED)
        return self._list(read_file, query.order_by(files.c.id.desc()).limit(limit))

    def list_lost_replies(self, limit: int) -> Sequence[str]:
        """Returns the keys of replies that still have files, but have expired or lost their text."""
        has_text = exists().where(remarks.c.id == select_subject_id(Key.REMARK), remarks.c.text != "")
        query = select(attachments.c.subject).where(select_subject_id(Key.REMARK).is_not(None), ~has_text)
        return self._sql.execute(query.distinct().limit(limit)).scalars().all()

    def list_unpinned_of_replies(self, before: datetime, limit: int) -> list[tuple[str, int]]:
        """Returns (subject, file id) for the unpinned files of the replies written before `before`."""
        is_old = exists().where(remarks.c.id == select_subject_id(Key.REMARK), remarks.c.at < before)
        query = select(attachments.c.subject, attachments.c.file_id)
        rows = self._sql.execute(query.where(attachments.c.pinned_at.is_(None), is_old).limit(limit))
        return [(row.subject, row.file_id) for row in rows]

    def attach(self, subject: str, file_id: int) -> None:
        """Attaches a file to a subject. This is idempotent."""
        with self._sql.limit_to_part(attachments, subject):
            self._sql.insert_if_new(attachments, subject=subject, file_id=file_id, attached_at=self._sql.now)

    def set_pinned(self, subject: str, file_id: int, *, is_pinned: bool) -> None:
        statement = update(attachments).filter_by(subject=subject, file_id=file_id)
        with self._sql.limit_to_part(attachments, subject):
            self._sql.execute(statement.values(pinned_at=self._sql.now if is_pinned else None))

    def copy_pin(self, subject: str, source_id: int, target_id: int) -> None:
        """Pins the target if the source, another file of the same subject, is pinned."""
        source = select(attachments.c.file_id).filter_by(subject=subject, file_id=source_id)
        if self._has(source.where(attachments.c.pinned_at.is_not(None))):
            self.set_pinned(subject, target_id, is_pinned=True)

    def detach(self, subject: str, file_id: int) -> None:
        with self._sql.limit_to_part(attachments, subject):
            self._sql.execute(delete(attachments).filter_by(subject=subject, file_id=file_id))

    def delete_attached(self, subject: str) -> None:
        """Detaches the files of a subject, and deletes those that no other subject has."""
        for file in self.list_attached(subject):
            self.delete_attachment(subject, file.id)

    def delete_attachment(self, subject: str, file_id: int) -> None:
        """Detaches a file from a subject, and deletes it unless another subject has it."""
        self.lock(file_id)
        self.detach(subject, file_id)
        if not self.list_subjects(file_id):
            self.delete(file_id)

    def delete(self, file_id: int) -> None:
        """Deletes a file that is attached to nothing."""
        self.lock(file_id)
        self._delete_content(file_id)
        self._sql.execute(delete(files).where(files.c.id == file_id))

    def rename(self, file_id: int, name: str) -> None:
        self._sql.update(files, file_id, name=name)
        Archive(self._sql).replace_words(PieceKind.FILE, file_id, spell_out_file_name(name))

    def refuse(self, file_id: int, problem: FileProblem) -> None:
        """Marks a file as not kept, with the reason, and deletes its content. Its name and its link stay."""
        self._sql.update(files, file_id, state=FileState.NOT_KEPT, problem=problem, secret=None)
        self._delete_content(file_id)

    def remove(self, file_id: int, reason: str) -> None:
        """Erases the content, the name and the link of a file. Unlike in `delete`, its row and its hash stay.

        `reason` is why the secretariat removes it, or "" if its author does.
        """
        blank_values = {"name": "", "link": "", "secret": None, "problem": None}
        removal = {"state": FileState.REMOVED, "removed_at": self._sql.now, "removal_reason": reason}
        self._sql.update(files, file_id, **blank_values, **removal)
        self._delete_content(file_id)
        Renderings(self._sql).note_retraction()

    def _delete_content(self, file_id: int) -> None:
        for table in (file_downloads, file_reservations):
            self._sql.execute(delete(table).where(table.c.file_id == file_id))
        Archive(self._sql).erase(PieceKind.FILE, file_id)
        FileContents(self._sql).delete_first_chunks(file_id)


def select_subject_id(kind: Key) -> ColumnElement[int]:
    """Selects the 12 of an attachment's subject "update:12", or NULL if the subject is of another kind."""
    prefix = kind.of("")
    number = func.substr(attachments.c.subject, len(prefix) + 1)
    return case((attachments.c.subject.startswith(prefix), cast(number, Id)))


def read_file(row: Any) -> StoredFile:  # noqa: ANN401 - a row
    return read_row(StoredFile, row, secret=row.secret or "", is_private=False)
