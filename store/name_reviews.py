"""Finds the texts that still contain an erased member's first or last name, and removes it on request.

An erasure replaces only full names, because a single name may mean somebody else. It then searches all texts
that secretaries can read, and stores which of them match. That is a *review*. Its hits are read from the
current texts each time, so each secretary gets only those of the private groups that they belong to.
"""

from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass
from typing import Any

from sqlalchemy import Column, ColumnElement, delete, exists, select, true, union, update

from bot.domain.elections.candidates import Consent
from bot.domain.keys import Key, split_key
from bot.domain.people.name_reviews import NAME_REVIEW_PERIOD, NameHit
from bot.domain.people.name_spellings import NamePartMatcher
from bot.domain.votes.remarks import RemarkKind
from bot.ports.people import Mention
from store.archive import Archive
from store.mentions import find_mentions_in_column, read_texts, replace_mention
from store.schema.elections import candidates
from store.schema.files import attachments, files
from store.schema.groups import calls, outputs, update_versions, updates
from store.schema.meetings import (
    actions,
    agenda_items,
    backgrounds,
    guests,
    meetings,
    minute_texts,
    minute_versions,
    minuted_facts,
    minutes,
    note_versions,
)
from store.schema.people import members, name_reviews, organisations
from store.schema.record import events, quotes
from store.schema.votes import quick_polls, remarks, votes
from store.statements.subject import Subject


@dataclass(frozen=True, slots=True)
class _Source:
    """A column with texts that secretaries can read."""

    kind: Key
    number: ColumnElement[int]
    """The id in the key of a row's subject."""
    column: Column[Any]
    is_readable: ColumnElement[bool] = true()  # noqa: RUF009 - a constant


_SHOWN_UPDATE_IDS = select(updates.c.id).where(updates.c.withdrawn_at.is_(None))
_OPENED_VOTE_IDS = select(votes.c.id).where(votes.c.opened_at.is_not(None))
_CLOSED_VOTE_IDS = select(votes.c.id).where(votes.c.closed_at.is_not(None))
_IS_SHOWN_REMARK = (
    remarks.c.withdrawn_at.is_(None)
    & (remarks.c.hidden == "")
    & (
        remarks.c.update_id.in_(_SHOWN_UPDATE_IDS)
        | (remarks.c.vote_id.in_(_OPENED_VOTE_IDS) & (remarks.c.kind == RemarkKind.COMMENT))
        | (remarks.c.vote_id.in_(_CLOSED_VOTE_IDS) & (remarks.c.kind == RemarkKind.REASON))
    )
)
_IS_POSTED_FILE = exists().where(
    attachments.c.file_id == files.c.id, ~attachments.c.subject.startswith(Key.VOTE.of(""))
)
_IS_VOTE_BACKGROUND = (backgrounds.c.about == Key.VOTE.value) & backgrounds.c.subject_id.in_(_OPENED_VOTE_IDS)
_MEETING_OF_BACKGROUND = select(agenda_items.c.meeting_id).where(
    agenda_items.c.id == backgrounds.c.subject_id
)
_MEETING_OF_VERSION = select(minutes.c.meeting_id).where(minutes.c.id == minute_versions.c.minute_id)
_SOURCES = (
    _Source(Key.UPDATE, updates.c.id, updates.c.text, updates.c.withdrawn_at.is_(None)),
    _Source(Key.UPDATE, updates.c.id, updates.c.request, updates.c.withdrawn_at.is_(None)),
    _Source(
        Key.UPDATE,
        update_versions.c.update_id,
        update_versions.c.text,
        update_versions.c.update_id.in_(_SHOWN_UPDATE_IDS),
    ),
    _Source(Key.REMARK, remarks.c.id, remarks.c.text, _IS_SHOWN_REMARK),
    _Source(Key.MEETING, meetings.c.id, meetings.c.place),
    _Source(Key.MEETING, agenda_items.c.meeting_id, agenda_items.c.title),
    _Source(
        Key.MEETING, backgrounds.c.subject_id, backgrounds.c.text, backgrounds.c.about == Key.MEETING.value
    ),
    _Source(
        Key.MEETING,
        _MEETING_OF_BACKGROUND.scalar_subquery(),
        backgrounds.c.text,
        backgrounds.c.about == Key.ITEM.value,
    ),
    _Source(Key.MEETING, minutes.c.meeting_id, minutes.c.text),
    _Source(Key.MEETING, _MEETING_OF_VERSION.scalar_subquery(), minute_versions.c.text),
    _Source(Key.MEETING, minute_texts.c.meeting_id, minute_texts.c.text),
    _Source(Key.MEETING, minuted_facts.c.meeting_id, minuted_facts.c.text),
    _Source(Key.MEETING, note_versions.c.meeting_id, note_versions.c.content),
    _Source(Key.ACTION, actions.c.id, actions.c.text, actions.c.withdrawn_at.is_(None)),
    _Source(Key.VOTE, votes.c.id, votes.c.rule, votes.c.opened_at.is_not(None)),
    _Source(Key.VOTE, backgrounds.c.subject_id, backgrounds.c.text, _IS_VOTE_BACKGROUND),
    _Source(
        Key.ELECTION,
        candidates.c.election_id,
        candidates.c.statement,
        candidates.c.consent == Consent.ACCEPTED,
    ),
    # A poll without a group is only for the people in its conversation.
    _Source(Key.POLL, quick_polls.c.id, quick_polls.c.question, quick_polls.c.group_id.is_not(None)),
    _Source(Key.POLL, quick_polls.c.id, quick_polls.c.options, quick_polls.c.group_id.is_not(None)),
    _Source(Key.CALL, calls.c.id, calls.c.topic),
    _Source(Key.CALL, calls.c.id, calls.c.place),
    _Source(Key.OUTPUT, outputs.c.id, outputs.c.title),
    _Source(Key.FILE, files.c.id, files.c.name, _IS_POSTED_FILE),
)


class NameReviews(Subject):
    def search(self, words: Sequence[str], member_id: int) -> list[str]:
        """Returns the keys of all subjects whose texts contain one of these parts of a member's name."""
        if not words:
            return []
        matcher = self._build_matcher(words, member_id)
        subjects: dict[str, None] = {}
        for source in _SOURCES:
            table = source.column.table
            for mention in find_mentions_in_column(self._sql, matcher, source.column, source.is_readable):
                is_row = (
                    column == value for column, value in zip(table.primary_key, mention.key, strict=True)
                )
                number = self._sql.execute(
                    select(source.number).select_from(table).where(*is_row)
                ).scalar_one()
                subjects[source.kind.of(number)] = None
        return list(subjects)

    def add(self, member_id: int, words: Sequence[str], subjects: Sequence[str]) -> None:
        values = {"words": list(words), "subjects": list(subjects), "at": self._sql.now}
        self._sql.upsert(name_reviews, ["member_id"], member_id=member_id, **values)

    def list_member_ids(self) -> Sequence[int]:
        """Returns the erased members whose review is open, oldest first."""
        query = select(name_reviews.c.member_id).order_by(name_reviews.c.at, name_reviews.c.member_id)
        return self._sql.execute(query).scalars().all()

    def iterate_hits(self, member_id: int) -> Iterator[NameHit]:
        """Yields the passages that the viewer can read. A passage that its subject repeats is one hit."""
        for review in self._sql.rows_by(name_reviews.c.member_id, member_id):
            matcher = self._build_matcher(review.words, member_id)
            for subject in review.subjects:
                texts = (text for _mention, text in self._iterate_texts(subject))
                passages = dict.fromkeys(passage for text in texts for passage in matcher.list_passages(text))
                yield from (
                    NameHit(member_id, subject, matcher.split_passage(passage)) for passage in passages
                )

    def replace_name(self, hit: NameHit, label: str) -> list[int]:
        """Replaces the name in one passage and its copies. Returns the log entries that had to be erased."""
        (review,) = self._sql.rows_by(name_reviews.c.member_id, hit.member_id)
        matcher = self._build_matcher(review.words, hit.member_id).limit_to(hit.passage)
        mentions = [mention for mention, _text in self._iterate_texts(hit.subject)]
        # The log has the question of a vote, and quotes decisions.
        mentions += find_mentions_in_column(
            self._sql, matcher, events.c.payload, events.c.subject == hit.subject
        )
        mentions += find_mentions_in_column(self._sql, matcher, quotes.c.words)
        erased_entries = [
            entry for mention in mentions for entry in replace_mention(self._sql, mention, matcher, label)
        ]
        kind, number = split_key(hit.subject)
        if kind == Key.MEETING:
            Archive(self._sql).erase_minutes(int(number))
        Archive(self._sql).purge_replaced_words()
        return erased_entries

    def close(self, member_id: int, subjects: Collection[str]) -> None:
        """Takes these subjects out of a review. The words are deleted together with its last subject."""
        is_review = name_reviews.c.member_id == member_id
        for review in self._sql.lock_rows(select(name_reviews).where(is_review)).all():
            if remaining := [subject for subject in review.subjects if subject not in subjects]:
                self._sql.execute(update(name_reviews).where(is_review).values(subjects=remaining))
            else:
                self._sql.execute(delete(name_reviews).where(is_review))

    def delete_expired(self) -> bool:
        """Returns whether there were any."""
        is_expired = name_reviews.c.at < self._sql.now - NAME_REVIEW_PERIOD
        return self._sql.execute_write(delete(name_reviews).where(is_expired)) > 0

    def _build_matcher(self, words: Sequence[str], member_id: int) -> NamePartMatcher:
        other_names = union(
            select(members.c.name).where(members.c.id != member_id),
            select(organisations.c.name).where(organisations.c.person_id.is_(None)),
            select(guests.c.name),
        )
        return NamePartMatcher(words, filter(None, self._sql.execute(other_names).scalars()))

    def _iterate_texts(self, subject: str) -> Iterator[tuple[Mention, str]]:
        kind, number = split_key(subject)
        for source in (source for source in _SOURCES if source.kind == kind):
            column = source.column
            for *key, text in read_texts(self._sql, column, source.number == int(number), source.is_readable):
                yield Mention(column.table.name, column.name, tuple(key)), text
