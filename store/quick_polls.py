"""Stores polls and their answers.

Options are numbered from 1. `quick_counts` has a running count for each option, so that showing an open poll
does not read all its answers. The answers are authoritative: they are counted instead if the poll is closed
or has no running counts.
"""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import asdict
from datetime import datetime
from typing import Any

from sqlalchemy import Insert, Select, Text, Update, bindparam, case, delete, func, or_, select, update

from bot.domain.expecting import expect
from bot.domain.high_water import Removal, RemovalKind
from bot.domain.votes.quick_polls import (
    DEFAULT_SETTINGS,
    MAX_NAMES_PER_OPTION,
    REMOVED_OPTION,
    Answers,
    PollSettings,
    QuickPoll,
    Tally,
    count_answers,
)
from store.removals import Removals
from store.schema.people import members
from store.schema.votes import quick_additions, quick_answers, quick_counts, quick_polls
from store.statements.queries import is_in_parameter, read_row, upsert
from store.statements.sql import Sql
from store.statements.subject import Subject

ANY_OPTION = 0
"""The option number under which `quick_counts` counts everybody who has answered."""
_IS_NOT_WITHDRAWN = quick_polls.c.withdrawn_at.is_(None)


class QuickPolls(Subject):
    def add(
        self,
        asker_id: int,
        question: str,
        options: Sequence[str],
        closes_at: datetime,
        *,
        conversation_id: int,
        settings: PollSettings = DEFAULT_SETTINGS,
        dates: bool = False,
        group_id: int | None = None,
        via: str | None = None,
        schedule_id: int | None = None,
    ) -> QuickPoll:
        """Stores a new poll, which is open from now on.

        `dates` says that the options are times. `via` is the name of the API token that posts the poll.
        """
        values = {
            "conversation_id": conversation_id,
            "member_id": asker_id,
            "question": question,
            "options": list(options),
            **asdict(settings),
            "dates": dates,
            "opened_at": self._sql.now,
            "closes_at": closes_at,
            "group_id": group_id,
            "via": via,
            "schedule_id": schedule_id,
        }
        poll = _read_poll(self._sql.insert_returning(quick_polls, **values))
        self._store_counts(poll, {})
        return poll

    def _store_counts(self, poll: QuickPoll, answers: Answers) -> None:
        """Inserts the running counts: first the total as `ANY_OPTION`, then one for each option."""
        counts = (len(answers), *count_answers(poll, answers.values()))
        for option, people in enumerate(counts, start=ANY_OPTION):
            self._sql.insert(quick_counts, poll_id=poll.id, option=option, people=people)

    def change(self, poll: QuickPoll) -> None:
        """Stores an edited poll, and deletes the answers for removed options. Call `lock` first."""
        self._note_removed_options(expect(self.get(poll.id)), poll)
        self._sql.update(
            quick_polls,
            poll.id,
            question=poll.question,
            options=list(poll.options),
            dates=poll.dates,
            rewordings=poll.rewordings,
            allows_additions=poll.allows_additions,
            places=poll.places,
            closes_at=poll.closes_at,
        )
        self._purge_removed_options(poll)
        self._sql.execute(delete(quick_counts).filter_by(poll_id=poll.id))
        self._store_counts(poll, self.answers(poll.id))

    def set_group(self, poll_id: int, group_id: int) -> None:
        """Makes the poll of a conversation ask a group. Call `lock` first."""
        self._sql.update(quick_polls, poll_id, group_id=group_id)

    def _note_removed_options(self, before: QuickPoll, after: QuickPoll) -> None:
        old_options = set(before.options_by_number.values())
        new_options = set(after.options_by_number.values())
        removals = Removals(self._sql)
        for option in new_options - old_options:
            removals.undo(Removal.of_part(RemovalKind.POLL_OPTION, after.id, option))
        # An option that has given way to a new one may only have been corrected.
        is_reworded = REMOVED_OPTION not in after.options and bool(new_options - old_options)
        if is_reworded:
            return
        for option in old_options - new_options:
            removals.note(Removal.of_part(RemovalKind.POLL_OPTION, after.id, option))

    def _purge_removed_options(self, poll: QuickPoll) -> None:
        # A removed option keeps its number, but is missing from `options_by_number`.
        options = poll.options_by_number
        additions = delete(quick_additions).filter_by(poll_id=poll.id)
        self._sql.execute(additions.where(quick_additions.c.option.not_in([*options])))
        for member_id, choices in self.answers(poll.id).items():
            key = {"poll_id": poll.id, "member_id": member_id}
            remaining = [number for number in choices if number in options]
            if not remaining:
                self._sql.execute(delete(quick_answers).filter_by(**key))
            elif len(remaining) < len(choices):
                self._sql.execute(update(quick_answers).filter_by(**key).values(choices=remaining))

    def record_addition(self, poll_id: int, option: int, member_id: int | None) -> None:
        """Records that somebody other than the author has added an option.

        `member_id` is None in an anonymous poll.
        """
        self._sql.insert(quick_additions, poll_id=poll_id, option=option, member_id=member_id)

    def list_additions(self, poll_id: int) -> Mapping[int, int | None]:
        """Returns who has added each option, as {option number: member id, or None if it is not stored}."""
        return {row.option: row.member_id for row in self._sql.rows_by(quick_additions.c.poll_id, poll_id)}

    def withdraw(self, poll_id: int) -> None:
        """Erases a poll's texts and answers. The row stays, so that its messages can say what happened."""
        self.close(poll_id)
        self._sql.update(quick_polls, poll_id, withdrawn_at=self._sql.now, question="", options=[])
        for table in (quick_additions, quick_answers, quick_counts):
            self._sql.execute(delete(table).filter_by(poll_id=poll_id))

    def lock(self, poll_id: int) -> None:
        """Takes an exclusive lock: waits for the answers that are being stored, and blocks new ones."""
        self._sql.lock_rows(select(quick_polls.c.id).filter_by(id=poll_id))

    def lock_shared(self, poll_id: int) -> None:
        """Takes a shared lock, so that the options cannot change while an answer is stored.

        Other answers do not wait for it.
        """
        self._sql.lock(_lock_poll_shared, poll=poll_id)

    def lock_places(self, poll: QuickPoll, member_id: int) -> None:
        """Makes other transactions wait with their answers to a poll with places.

        Call it after `lock_shared`, and before reading the member's answer. The places are given out through
        the running counts, so it restores those if they have been deleted.
        """
        self._sql.claim("member", member_id)
        self._sql.lock(_lock_poll_places, poll=poll.id)
        if not self._sql.rows(_select_counts, poll=poll.id):
            self._sql.claim("poll-counts", poll.id)
            self._store_counts(poll, self.answers(poll.id))

    def get(self, poll_id: int) -> QuickPoll | None:
        return self._sql.find(quick_polls, poll_id, _read_poll)

    def list_by_asker(self, asker_id: int, since: datetime) -> Sequence[QuickPoll]:
        """Returns the polls that a member has opened after `since`."""
        conditions = (quick_polls.c.member_id == asker_id, quick_polls.c.opened_at > since)
        return self._list(_read_poll, select(quick_polls).where(*conditions))

    def list_rounds(self, schedule_id: int, since: datetime, limit: int) -> Sequence[QuickPoll]:
        """Returns the latest rounds of a recurring poll that opened after `since`, without deleted ones."""
        query = select(quick_polls).filter_by(schedule_id=schedule_id)
        rounds = query.where(quick_polls.c.opened_at > since, _IS_NOT_WITHDRAWN)
        return self._list(_read_poll, rounds.order_by(quick_polls.c.id.desc()).limit(limit))

    def list_of_groups(self, group_ids: Collection[int], since: datetime) -> Sequence[QuickPoll]:
        """Returns these groups' polls that were open after `since`, newest first."""
        ends_at = func.coalesce(quick_polls.c.closed_at, quick_polls.c.closes_at)
        query = select(quick_polls).where(
            quick_polls.c.group_id.in_(group_ids), ends_at > since, _IS_NOT_WITHDRAWN
        )
        return self._list(_read_poll, query.order_by(quick_polls.c.id.desc()))

    def list_open_first(
        self, asker_id: int, group_ids: Collection[int], limit: int, *, offset: int, group_id: int | None
    ) -> Sequence[QuickPoll]:
        """Returns the polls to these groups, and this member's polls to any group.

        The open ones come first, newest first. The closed ones follow, the one that ended last first.
        `group_id` limits them to one group.
        """
        polls = quick_polls.c
        is_open = polls.closed_at.is_(None) & (polls.closes_at > self._sql.now)
        ended_at = case((~is_open, func.coalesce(polls.closed_at, polls.closes_at)))
        query = select(quick_polls).where(
            or_(polls.member_id == asker_id, polls.group_id.in_(group_ids)),
            polls.group_id.is_not(None) if group_id is None else polls.group_id == group_id,
            _IS_NOT_WITHDRAWN,
        )
        query = query.order_by(ended_at.desc().nulls_first(), polls.id.desc())
        return self._list(_read_poll, query.limit(limit).offset(offset))

    def list_page(
        self, group_ids: Collection[int], since: datetime | None, before_id: int | None, limit: int
    ) -> Sequence[QuickPoll]:
        """Returns these groups' polls that opened from `since` on and precede `before_id`, newest first."""
        query = select(quick_polls).where(quick_polls.c.group_id.in_(group_ids), _IS_NOT_WITHDRAWN)
        if since is not None:
            query = query.where(quick_polls.c.opened_at >= since)
        if before_id is not None:
            query = query.where(quick_polls.c.id < before_id)
        return self._list(_read_poll, query.order_by(quick_polls.c.id.desc()).limit(limit))

    def list_latest(
        self, member_id: int, conversation_id: int, group_ids: Collection[int], limit: int
    ) -> Sequence[QuickPoll]:
        """Returns the latest polls that are by this member, or in this conversation, or for these groups."""
        return self._list(_read_poll, _select_related(member_id, conversation_id, group_ids).limit(limit))

    def list_open(
        self, member_id: int, conversation_id: int, group_ids: Collection[int]
    ) -> Sequence[QuickPoll]:
        """Returns the open polls by this member, in this conversation or for these groups, newest first."""
        is_open = (quick_polls.c.closed_at.is_(None), quick_polls.c.closes_at > self._sql.now)
        return self._list(_read_poll, _select_related(member_id, conversation_id, group_ids).where(*is_open))

    def close(self, poll_id: int, *, is_by_secretary: bool = False) -> None:
        """Closes a poll now, unless it is already closed."""
        still_open = update(quick_polls).where(quick_polls.c.id == poll_id, quick_polls.c.closed_at.is_(None))
        self._sql.execute(still_open.values(closed_at=self._sql.now, is_closed_by_secretary=is_by_secretary))

    def reopen(self, poll: QuickPoll) -> None:
        """Opens a closed poll again until its `closes_at`. Call `lock` first."""
        self._sql.update(quick_polls, poll.id, closed_at=None, is_closed_by_secretary=False)
        self.change(poll)

    def answers(self, poll_id: int) -> Answers:
        query = select(quick_answers.c.member_id, quick_answers.c.choices)
        rows = self._sql.execute(query.where(quick_answers.c.poll_id == poll_id).order_by(quick_answers.c.at))
        return {row.member_id: tuple(row.choices) for row in rows}

    def get_answer(self, poll_id: int, member_id: int) -> tuple[int, ...]:
        """Returns the numbers of the options that a member chose; empty if they have not answered."""
        row = self._sql.row(_select_answer, poll=poll_id, member=member_id)
        return () if row is None else tuple(row.choices)

    def tally(self, poll: QuickPoll) -> Tally:
        """Returns how many people have answered, and how many chose each option."""
        if poll.is_open(self._sql.now):
            running_counts = self._sql.rows(_select_counts, poll=poll.id)
            if running_counts:
                people, *counts = (row.people for row in running_counts)
                return Tally(people, counts)
        answers = self.answers(poll.id)
        return Tally(len(answers), count_answers(poll, answers.values()))

    def list_some_voter_names(self, poll: QuickPoll, option: int) -> Sequence[str]:
        """Returns the names of the people who chose an option, up to `MAX_NAMES_PER_OPTION`."""
        if poll.several:
            rows = self._sql.rows(_select_names_multiple_choice, poll=poll.id, pattern=f"%,{option},%")
        else:
            rows = self._sql.rows(_select_names_single_choice, poll=poll.id, chosen=(option,))
        return [row.name for row in rows]

    def set_answer(
        self, poll_id: int, member_id: int, choices: Sequence[int], places: int | None = None
    ) -> bool:
        """Stores or replaces a member's answer, and adjusts the running counts. Empty `choices` withdraw it.

        With `places`, call `lock_places` first, and choose at most one new option. If that is full, nothing
        changes and the result is False.
        """
        # Store only one answer of this member at a time. Answers that arrive together share a transaction, so
        # `claim` keeps those apart, and `lock` keeps out other transactions.
        self._sql.claim("member", member_id)
        self._sql.lock(_lock_member, member=member_id)
        old_choices = self.get_answer(poll_id, member_id)
        counted = {ANY_OPTION, *old_choices} if old_choices else set()
        wanted = {ANY_OPTION, *choices} if choices else set()
        if places and (new_choices := {*choices} - counted):
            (option,) = new_choices
            # One statement checks and counts, so no answer in the same transaction can come in between.
            if not self._sql.run_prepared(_take_place, poll=poll_id, chosen=option, places=places):
                return False
            counted.add(option)
        if choices:
            key = {"poll": poll_id, "member": member_id}
            self._sql.run_prepared(_upsert_answer, **key, chosen=list(choices), now=self._sql.now)
        else:
            self._sql.execute(delete(quick_answers).filter_by(poll_id=poll_id, member_id=member_id))
        self._sql.run_prepared(
            _change_counts, poll=poll_id, changed=sorted(counted ^ wanted), added=sorted(wanted)
        )
        return True


def delete_poll_counts(sql: Sql, member_id: int) -> None:
    """Deletes the running counts of the polls that a member answered. Call this before deleting answers."""
    answered = select(quick_answers.c.poll_id).where(quick_answers.c.member_id == member_id)
    sql.execute(delete(quick_counts).where(quick_counts.c.poll_id.in_(answered)))


def _select_related(member_id: int, conversation_id: int, group_ids: Collection[int]) -> Select[Any]:
    polls = quick_polls.c
    is_related = or_(
        polls.member_id == member_id,
        polls.conversation_id == conversation_id,
        polls.group_id.in_(group_ids),
    )
    return select(quick_polls).where(is_related, _IS_NOT_WITHDRAWN).order_by(polls.id.desc())


def _lock_poll_shared() -> Select[Any]:
    return select(quick_polls.c.id).filter_by(id=bindparam("poll")).with_for_update(read=True, key_share=True)


def _lock_poll_places() -> Select[Any]:
    """This lock does not wait for those of `_lock_poll_shared`, so two answers cannot deadlock over it."""
    return select(quick_polls.c.id).filter_by(id=bindparam("poll")).with_for_update(key_share=True)


def _take_place() -> Update:
    counts = quick_counts.c
    option = update(quick_counts).filter_by(poll_id=bindparam("poll"), option=bindparam("chosen"))
    return option.where(counts.people < bindparam("places")).values(people=counts.people + 1)


def _lock_member() -> Select[Any]:
    return select(members.c.id).where(members.c.id == bindparam("member")).with_for_update(key_share=True)


def _select_answer() -> Select[Any]:
    return select(quick_answers.c.choices).filter_by(poll_id=bindparam("poll"), member_id=bindparam("member"))


def _upsert_answer() -> Insert:
    key: dict[str, Any] = {"poll_id": bindparam("poll"), "member_id": bindparam("member")}
    return upsert(quick_answers, list(key), **key, choices=bindparam("chosen"), at=bindparam("now"))


def _select_counts() -> Select[Any]:
    return select(quick_counts.c.people).filter_by(poll_id=bindparam("poll")).order_by(quick_counts.c.option)


def _select_names_single_choice() -> Select[Any]:
    """Compares the whole answer, so an index finds the rows however many people have answered."""
    return _select_names().where(quick_answers.c.choices == bindparam("chosen"))


def _select_names_multiple_choice() -> Select[Any]:
    """An answer is stored as “[2,5]”, and is searched as “,2,5,”."""
    between_commas = func.replace(func.replace(quick_answers.c.choices, "[", ","), "]", ",", type_=Text)
    return _select_names().where(between_commas.like(bindparam("pattern")))


def _select_names() -> Select[Any]:
    names = select(members.c.name).join_from(quick_answers, members)
    of_poll = names.where(quick_answers.c.poll_id == bindparam("poll"))
    return of_poll.order_by(quick_answers.c.member_id).limit(MAX_NAMES_PER_OPTION)


def _change_counts() -> Update:
    """Adds 1 to the count of each "changed" option that is in "added", and subtracts 1 from the others."""
    counts = quick_counts.c
    changed = update(quick_counts).where(
        counts.poll_id == bindparam("poll"), is_in_parameter(counts.option, "changed")
    )
    return changed.values(people=counts.people + case((is_in_parameter(counts.option, "added"), 1), else_=-1))


def _read_poll(row: Any) -> QuickPoll:  # noqa: ANN401 - a row
    return read_row(QuickPoll, row, asker_id=row.member_id, options=tuple(row.options))
