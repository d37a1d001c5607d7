"""Stores the minutes of meetings, with their versions.

The tables have other names: `notes` has one row for the minutes of each meeting, `note_versions` has their
versions, and `note_calls` has their consensus calls, the votes in which members agree them.

Published minutes have a number such as "2027/1", which is stored as `year` and `place`. `erased` says what an
erasure of personal data has changed since their publication: the stored text, or only a person to whom the
text refers by id.
"""

from collections.abc import Sequence
from dataclasses import asdict

from sqlalchemy import ColumnElement, delete, exists, func, or_, select, update

from bot.domain.meetings.corrections import MinutedFact
from bot.domain.meetings.minutes import ErasureScope, Minutes, MinutesNumber, MinutesVersion
from bot.domain.meetings.search import PieceKind
from store.log import Log
from store.schema.archive import archive
from store.schema.groups import community
from store.schema.meetings import meetings, minuted_facts, note_calls, note_versions, notes
from store.statements.queries import read_row
from store.statements.sql import Sql
from store.statements.subject import Subject, cached_read

_SELECT_PUBLISHED = select(notes.c.meeting_id).where(notes.c.published_at.is_not(None))


class MinuteBook(Subject):
    @cached_read
    def get(self, meeting_id: int) -> Minutes | None:
        rows = self._sql.rows_by(notes.c.meeting_id, meeting_id)
        if not rows:
            return None
        row = rows[0]
        versions = tuple(
            MinutesVersion(version.version, version.content, version.at, version.member_id)
            for version in self._sql.rows_by(note_versions.c.meeting_id, meeting_id)
        )
        vote_ids = tuple(call.vote_id for call in self._sql.rows_by(note_calls.c.meeting_id, meeting_id))
        number = None if row.year is None else MinutesNumber(row.year, row.place)
        # For the public, the minutes replace a person's name with “a representative of” their organisation.
        # `says_representative` is False for minutes that an earlier release published, which show only the
        # organisation.
        says_representative = row.published_at is None or bool(row.says_representative)
        return Minutes(
            meeting_id,
            versions,
            vote_ids,
            number,
            row.published_at,
            row.erased,
            says_representative=says_representative,
        )

    def list_latest(self, limit: int = 20) -> Sequence[Minutes]:
        """Returns the minutes of the latest meetings, newest first."""
        latest = select(notes.c.meeting_id).join(meetings).order_by(meetings.c.starts_at.desc())
        meeting_ids = self._sql.execute(latest.order_by(meetings.c.id.desc()).limit(limit)).scalars().all()
        return [self._require(meeting_id) for meeting_id in meeting_ids]

    def list_published_meeting_ids(self) -> Sequence[int]:
        return self._sql.execute(_SELECT_PUBLISHED).scalars().all()

    def list_unindexed_meeting_ids(self) -> Sequence[int]:
        """Returns the ids of the meetings whose published minutes are not in the search index."""
        indexed = select(archive.c.number).where(archive.c.kind == PieceKind.MINUTES.value)
        return self._sql.execute(_SELECT_PUBLISHED.where(notes.c.meeting_id.not_in(indexed))).scalars().all()

    def add_version(self, meeting_id: int, content: str, member_id: int | None) -> Minutes:
        """Adds a version, creating the minutes if necessary, and locks them until the transaction ends."""
        self._sql.insert_if_new(notes, meeting_id=meeting_id)
        self._sql.lock_rows(select(notes).where(notes.c.meeting_id == meeting_id))
        number = len(self._require(meeting_id).versions) + 1
        values = {"version": number, "content": content, "member_id": member_id, "at": self._sql.now}
        self._sql.insert(note_versions, meeting_id=meeting_id, **values)
        return self._require(meeting_id)

    @cached_read
    def list_facts(self, meeting_id: int) -> Sequence[MinutedFact]:
        """Returns the meeting's facts as they were when the latest version was stored.

        A fact is something that the minutes state, such as a decision, an action item or the chair's name.
        Callers compare these with the current facts to find what has been corrected since.
        """
        return [
            read_row(MinutedFact, row) for row in self._sql.rows_by(minuted_facts.c.meeting_id, meeting_id)
        ]

    def set_facts(self, meeting_id: int, facts: Sequence[MinutedFact]) -> None:
        """Replaces the stored facts. Writes only those that differ."""
        stored = self.list_facts(meeting_id)
        for old in (fact for fact in stored if fact not in facts):
            self._sql.execute(
                delete(minuted_facts).filter_by(meeting_id=meeting_id, kind=old.kind, key=old.key)
            )
        for new in (fact for fact in facts if fact not in stored):
            self._sql.upsert(
                minuted_facts, ("meeting_id", "kind", "key"), meeting_id=meeting_id, **asdict(new)
            )

    def add_consensus_call(self, meeting_id: int, vote_id: int) -> None:
        self._sql.insert(note_calls, vote_id=vote_id, meeting_id=meeting_id)

    @cached_read
    def find_by_consensus_call(self, vote_id: int) -> Minutes | None:
        calls = self._sql.rows_by(note_calls.c.vote_id, vote_id)
        return self._require(calls[0].meeting_id) if calls else None

    def publish(self, meeting_id: int, year: int) -> Minutes:
        """Publishes the minutes with the next number of the year.

        A lock on the community's row keeps the numbers unique.
        """
        self._sql.lock_rows(select(community.c.id))
        last_number = self._sql.execute(select(func.max(notes.c.place)).where(notes.c.year == year)).scalar()
        self._sql.execute(
            update(notes)
            .where(notes.c.meeting_id == meeting_id)
            .values(
                year=year, place=(last_number or 0) + 1, published_at=self._sql.now, says_representative=True
            )
        )
        return self._require(meeting_id)

    def _require(self, meeting_id: int) -> Minutes:
        minutes = self.get(meeting_id)
        if minutes is None:
            raise LookupError(f"no minutes of meeting {meeting_id}")
        return minutes


def mark_erased_text(sql: Sql, meeting_id: int, version: int) -> None:
    """Records that an erasure has changed the text of a version, if that is the published one."""
    is_published_version = _is_published_with(note_versions.c.version == version)
    sql.execute(
        update(notes)
        .where(notes.c.meeting_id == meeting_id, is_published_version)
        .values(erased=ErasureScope.TEXT)
    )


def mark_erased_member(sql: Sql, member_id: int) -> None:
    """Marks the published minutes that refer to this member as changed by an erasure."""
    earlier_ids = (old_id for old_id, new_id in Log(sql).map_merged_members().items() if new_id == member_id)
    for stored_id in (member_id, *earlier_ids):
        _mark_erased_person(sql, f'"member_id":{stored_id}')


def mark_erased_guest(sql: Sql, guest_id: int) -> None:
    """Marks the published minutes that refer to this guest as changed by an erasure."""
    _mark_erased_person(sql, f'"guest_id":{guest_id}')


def _mark_erased_person(sql: Sql, json_field: str) -> None:
    # The content is JSON. The comma or brace after the id keeps 12 from matching 123.
    has_field = or_(*(note_versions.c.content.contains(f"{json_field}{end}") for end in ",}"))
    statement = update(notes).where(notes.c.erased.is_(None), _is_published_with(has_field))
    sql.execute(statement.values(erased=ErasureScope.PERSON))


def _is_published_with(condition: ColumnElement[bool]) -> ColumnElement[bool]:
    """SQL condition: the minutes are published, and their last version meets `condition`."""
    later = note_versions.alias()
    has_later = exists().where(
        later.c.meeting_id == note_versions.c.meeting_id, later.c.version > note_versions.c.version
    )
    last = select(note_versions.c.meeting_id).where(condition, ~has_later)
    return notes.c.published_at.is_not(None) & notes.c.meeting_id.in_(last)
