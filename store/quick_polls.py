"""Quick polls and their answers."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from datetime import datetime
from typing import Any

from sqlalchemy import Select, bindparam, delete, func, select, update

from bot.domain.votes.quick_polls import Answers, QuickPoll
from store.engine.queries import among, read_row
from store.engine.subject import Subject
from store.schema.votes import quick_answers, quick_polls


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
        anonymous: bool = False,
        dates: bool = False,
        group_id: int | None = None,
    ) -> QuickPoll:
        """Stores a new poll, which is open from now on."""
        values = {
            "conversation_id": conversation_id,
            "member_id": asker_id,
            "question": question,
            "options": list(options),
            "several": several,
            "anonymous": anonymous,
            "dates": dates,
            "opened_at": self._sql.now,
            "closes_at": closes_at,
            "group_id": group_id,
        }
        return _read_poll(self._sql.add(quick_polls, **values))

    def get(self, poll_id: int) -> QuickPoll | None:
        return self._sql.find(quick_polls, poll_id, _read_poll)

    def list_asked(self, asker_id: int, since: datetime) -> Sequence[QuickPoll]:
        """The polls that somebody has asked since then."""
        asked = (quick_polls.c.member_id == asker_id, quick_polls.c.opened_at > since)
        return self._list(_read_poll, select(quick_polls).where(*asked))

    def list_of_groups(self, group_ids: Collection[int], since: datetime) -> Sequence[QuickPoll]:
        """The polls to these groups that were open after `since`, the latest first."""
        return list(map(_read_poll, self._sql.rows(_asked_lately, groups=tuple(group_ids), since=since)))

    def close(self, poll_id: int) -> None:
        """Ends a poll now, unless it has ended."""
        still_open = update(quick_polls).where(quick_polls.c.id == poll_id, quick_polls.c.closed_at.is_(None))
        self._sql.execute(still_open.values(closed_at=self._sql.now))

    def answers(self, poll_id: int) -> Answers:
        query = select(quick_answers.c.member_id, quick_answers.c.choices)
        rows = self._sql.execute(query.where(quick_answers.c.poll_id == poll_id).order_by(quick_answers.c.at))
        return {row.member_id: tuple(row.choices) for row in rows}

    def answer(self, poll_id: int, member_id: int, choices: Sequence[int]) -> None:
        """Stores what somebody chose, in place of an earlier answer."""
        values = {"choices": list(choices), "at": self._sql.now}
        key = {"poll_id": poll_id, "member_id": member_id}
        self._sql.upsert(quick_answers, list(key), **key, **values)

    def withdraw(self, poll_id: int, member_id: int) -> None:
        own = (quick_answers.c.poll_id == poll_id, quick_answers.c.member_id == member_id)
        self._sql.execute(delete(quick_answers).where(*own))


def _asked_lately() -> Select[Any]:
    since = bindparam("since", type_=quick_polls.c.closes_at.type)
    return (
        select(quick_polls)
        .where(among(quick_polls.c.group_id, "groups"))
        .where(func.coalesce(quick_polls.c.closed_at, quick_polls.c.closes_at) > since)
        .order_by(quick_polls.c.id.desc())
    )


def _read_poll(row: Any) -> QuickPoll:  # noqa: ANN401 - a row
    return read_row(QuickPoll, row, asker_id=row.member_id, options=tuple(row.options))
