"""Quick polls and their answers."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from datetime import datetime
from typing import Any

from sqlalchemy import Insert, Select, Text, Update, bindparam, case, delete, func, or_, select, update

from bot.domain.votes.quick_polls import MAX_NAMES_PER_OPTION, Answers, QuickPoll, Tally, count_answers
from store.schema.people import members
from store.schema.votes import quick_additions, quick_answers, quick_counts, quick_polls
from store.statements.queries import among, read_row, upsert
from store.statements.sql import Sql
from store.statements.subject import Subject

ANY_OPTION = 0
_IS_SHOWN = quick_polls.c.withdrawn_at.is_(None)


class QuickPolls(Subject):
    def add(
        self,
        asker_id: int,
        question: str,
        options: Sequence[str],
        closes_at: datetime,
        *,
        conversation_id: int,
        several: bool = False,
        most_choices: int | None = None,
        anonymous: bool = False,
        allows_additions: bool = False,
        dates: bool = False,
        group_id: int | None = None,
        via: str | None = None,
    ) -> QuickPoll:
        """Stores a new poll, which is open from now on."""
        values = {
            "conversation_id": conversation_id,
            "member_id": asker_id,
            "question": question,
            "options": list(options),
            "several": several,
            "most_choices": most_choices,
            "anonymous": anonymous,
            "allows_additions": allows_additions,
            "dates": dates,
            "opened_at": self._sql.now,
            "closes_at": closes_at,
            "group_id": group_id,
            "via": via,
        }
        poll = _read_poll(self._sql.add(quick_polls, **values))
        self._store_counts(poll, {})
        return poll

    def _store_counts(self, poll: QuickPoll, answers: Answers) -> None:
        for option, people in enumerate((len(answers), *count_answers(poll, answers.values())), ANY_OPTION):
            self._sql.insert(quick_counts, poll_id=poll.id, option=option, people=people)

    def change(self, poll: QuickPoll) -> None:
        """Stores what an edit can change, and deletes the answers for removed options. `lock` it first."""
        self._sql.update(
            quick_polls,
            poll.id,
            question=poll.question,
            options=list(poll.options),
            dates=poll.dates,
            rewordings=poll.rewordings,
            allows_additions=poll.allows_additions,
            closes_at=poll.closes_at,
        )
        self._delete_removed(poll)
        self._sql.execute(delete(quick_counts).filter_by(poll_id=poll.id))
        self._store_counts(poll, self.answers(poll.id))

    def _delete_removed(self, poll: QuickPoll) -> None:
        present = poll.options_by_number
        additions = delete(quick_additions).filter_by(poll_id=poll.id)
        self._sql.execute(additions.where(quick_additions.c.option.not_in([*present])))
        for member_id, choices in self.answers(poll.id).items():
            own = {"poll_id": poll.id, "member_id": member_id}
            kept = [number for number in choices if number in present]
            if not kept:
                self._sql.execute(delete(quick_answers).filter_by(**own))
            elif len(kept) < len(choices):
                self._sql.execute(update(quick_answers).filter_by(**own).values(choices=kept))

    def note_addition(self, poll_id: int, option: int, member_id: int | None) -> None:
        """Stores that somebody other than the author has added an option."""
        self._sql.insert(quick_additions, poll_id=poll_id, option=option, member_id=member_id)

    def list_additions(self, poll_id: int) -> Mapping[int, int | None]:
        """The numbers of the options that others have added, each with its member if that is stored."""
        return {row.option: row.member_id for row in self._sql.rows_by(quick_additions.c.poll_id, poll_id)}

    def withdraw(self, poll_id: int) -> None:
        """Erases its words and answers. The row stays, so that its messages can say what happened."""
        self.close(poll_id)
        self._sql.update(quick_polls, poll_id, withdrawn_at=self._sql.now, question="", options=[])
        for table in (quick_additions, quick_answers, quick_counts):
            self._sql.execute(delete(table).filter_by(poll_id=poll_id))

    def lock(self, poll_id: int) -> None:
        """Waits for the answers that are being stored, and keeps new ones out."""
        self._sql.lock_rows(select(quick_polls.c.id).filter_by(id=poll_id))

    def hold(self, poll_id: int) -> None:
        """Keeps its options as they are while an answer is stored. Other answers do not wait."""
        self._sql.lock(_hold_poll, poll=poll_id)

    def get(self, poll_id: int) -> QuickPoll | None:
        return self._sql.find(quick_polls, poll_id, _read_poll)

    def list_asked(self, asker_id: int, since: datetime) -> Sequence[QuickPoll]:
        """The polls that somebody has asked since then."""
        asked = (quick_polls.c.member_id == asker_id, quick_polls.c.opened_at > since)
        return self._list(_read_poll, select(quick_polls).where(*asked))

    def list_of_groups(self, group_ids: Collection[int], since: datetime) -> Sequence[QuickPoll]:
        """The polls to these groups that were open after `since`, the latest first."""
        ends_at = func.coalesce(quick_polls.c.closed_at, quick_polls.c.closes_at)
        asked = select(quick_polls).where(quick_polls.c.group_id.in_(group_ids), ends_at > since, _IS_SHOWN)
        return self._list(_read_poll, asked.order_by(quick_polls.c.id.desc()))

    def list_latest(
        self, member_id: int, conversation_id: int, group_ids: Collection[int], limit: int
    ) -> Sequence[QuickPoll]:
        """The latest polls by a member, in a conversation, or to these groups."""
        return self._list(_read_poll, _select_near(member_id, conversation_id, group_ids).limit(limit))

    def list_open(
        self, member_id: int, conversation_id: int, group_ids: Collection[int]
    ) -> Sequence[QuickPoll]:
        """The open polls by a member, in a conversation, or to these groups, the latest first."""
        is_open = (quick_polls.c.closed_at.is_(None), quick_polls.c.closes_at > self._sql.now)
        return self._list(_read_poll, _select_near(member_id, conversation_id, group_ids).where(*is_open))

    def close(self, poll_id: int, *, is_by_secretary: bool = False) -> None:
        """Ends a poll now, unless it has ended."""
        still_open = update(quick_polls).where(quick_polls.c.id == poll_id, quick_polls.c.closed_at.is_(None))
        self._sql.execute(still_open.values(closed_at=self._sql.now, is_closed_by_secretary=is_by_secretary))

    def reopen(self, poll: QuickPoll) -> None:
        """Opens a closed poll again until its `closes_at`. `lock` it first."""
        self._sql.update(quick_polls, poll.id, closed_at=None, is_closed_by_secretary=False)
        self.change(poll)

    def answers(self, poll_id: int) -> Answers:
        query = select(quick_answers.c.member_id, quick_answers.c.choices)
        rows = self._sql.execute(query.where(quick_answers.c.poll_id == poll_id).order_by(quick_answers.c.at))
        return {row.member_id: tuple(row.choices) for row in rows}

    def get_answer(self, poll_id: int, member_id: int) -> tuple[int, ...]:
        row = self._sql.row(_answer, poll=poll_id, member=member_id)
        return () if row is None else tuple(row.choices)

    def count(self, poll: QuickPoll) -> Tally:
        if rows := self._sql.rows(_counts, poll=poll.id) if poll.is_open(self._sql.now) else ():
            people, *counts = (max(row.people, 0) for row in rows)  # an older replica may not have counted
            return Tally(people, counts)
        answers = self.answers(poll.id)
        return Tally(len(answers), count_answers(poll, answers.values()))

    def list_first_names(self, poll: QuickPoll, option: int) -> Sequence[str]:
        """The names of at most `MAX_NAMES_PER_OPTION` people who chose an option."""
        if poll.several:
            rows = self._sql.rows(_first_among_several, poll=poll.id, pattern=f"%,{option},%")
        else:
            rows = self._sql.rows(_first_of_one, poll=poll.id, chosen=(option,))
        return [row.name for row in rows]

    def answer(self, poll_id: int, member_id: int, choices: Sequence[int]) -> None:
        """Stores what somebody chose, in place of an earlier answer. Without choices it takes that back."""
        self._sql.claim("member", member_id)
        self._sql.lock(_lock_member, member=member_id)
        before, own = self.get_answer(poll_id, member_id), {"poll": poll_id, "member": member_id}
        if choices:
            self._sql.run(_store_answer, **own, chosen=list(choices), now=self._sql.now)
        else:
            self._sql.execute(delete(quick_answers).filter_by(poll_id=poll_id, member_id=member_id))
        was, becomes = ({ANY_OPTION, *options} if options else set() for options in (before, choices))
        self._sql.run(_change_counts, poll=poll_id, changed=sorted(was ^ becomes), added=sorted(becomes))


def drop_counts(sql: Sql, member_id: int) -> None:
    """Deletes the running counts of the polls that a member answered. Call this before deleting answers."""
    answered = select(quick_answers.c.poll_id).where(quick_answers.c.member_id == member_id)
    sql.execute(delete(quick_counts).where(quick_counts.c.poll_id.in_(answered)))


def _select_near(member_id: int, conversation_id: int, group_ids: Collection[int]) -> Select[Any]:
    polls = quick_polls.c
    is_near = or_(
        polls.member_id == member_id,
        polls.conversation_id == conversation_id,
        polls.group_id.in_(group_ids),
    )
    return select(quick_polls).where(is_near, _IS_SHOWN).order_by(polls.id.desc())


def _hold_poll() -> Select[Any]:
    return select(quick_polls.c.id).filter_by(id=bindparam("poll")).with_for_update(read=True, key_share=True)


def _lock_member() -> Select[Any]:
    return select(members.c.id).where(members.c.id == bindparam("member")).with_for_update(key_share=True)


def _answer() -> Select[Any]:
    return select(quick_answers.c.choices).filter_by(poll_id=bindparam("poll"), member_id=bindparam("member"))


def _store_answer() -> Insert:
    key: dict[str, Any] = {"poll_id": bindparam("poll"), "member_id": bindparam("member")}
    return upsert(quick_answers, list(key), **key, choices=bindparam("chosen"), at=bindparam("now"))


def _counts() -> Select[Any]:
    return select(quick_counts.c.people).filter_by(poll_id=bindparam("poll")).order_by(quick_counts.c.option)


def _first_of_one() -> Select[Any]:
    """An index finds these answers, however many people have answered."""
    return _select_first_names().where(quick_answers.c.choices == bindparam("chosen"))


def _first_among_several() -> Select[Any]:
    """An answer is stored as “[2,5]”, and is searched as “,2,5,”."""
    between_commas = func.replace(func.replace(quick_answers.c.choices, "[", ","), "]", ",", type_=Text)
    return _select_first_names().where(between_commas.like(bindparam("pattern")))


def _select_first_names() -> Select[Any]:
    names = select(members.c.name).join_from(quick_answers, members)
    of_poll = names.where(quick_answers.c.poll_id == bindparam("poll"))
    return of_poll.order_by(quick_answers.c.member_id).limit(MAX_NAMES_PER_OPTION)


def _change_counts() -> Update:
    counts = quick_counts.c
    changed = update(quick_counts).where(counts.poll_id == bindparam("poll"), among(counts.option, "changed"))
    return changed.values(people=counts.people + case((among(counts.option, "added"), 1), else_=-1))


def _read_poll(row: Any) -> QuickPoll:  # noqa: ANN401 - a row
    return read_row(QuickPoll, row, asker_id=row.member_id, options=tuple(row.options))
