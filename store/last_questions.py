"""The question in the latest private message to each account."""

from __future__ import annotations

from datetime import datetime
from typing import Any

from sqlalchemy import Insert, Select, bindparam, select

from bot.domain.people.people import Identity
from store.schema.outgoing import questions
from store.schema.people import identities
from store.statements.queries import upsert
from store.statements.subject import Subject


class LastQuestions(Subject):
    def get(self, identity: Identity) -> str:
        row = self._sql.row(_question, identity=identity.id, member=identity.member_id)
        return "" if row is None else row.question

    def get_time(self, identity: Identity) -> datetime | None:
        """When the question was stored."""
        row = self._sql.row(_question, identity=identity.id, member=identity.member_id)
        return None if row is None else row.at

    def put(self, identity: Identity, question: str) -> None:
        """Stores it for the account's present member: the request may have merged the earlier one."""
        self._sql.run(_put, identity=identity.id, asked=question, now=self._sql.now)


def _question() -> Select[Any]:
    return select(questions.c.question, questions.c.at).where(
        questions.c.identity_id == bindparam("identity"), questions.c.member_id == bindparam("member")
    )


def _put() -> Insert:
    member = select(identities.c.member_id).where(identities.c.id == bindparam("identity"))
    return upsert(
        questions,
        ["identity_id"],
        identity_id=bindparam("identity"),
        member_id=member.scalar_subquery(),
        question=bindparam("asked"),
        at=bindparam("now"),
    )
