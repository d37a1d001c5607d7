"""The addresses at which people get mail."""

from __future__ import annotations

from collections.abc import Sequence
from functools import partial
from typing import Any

from sqlalchemy import Select, delete, exists, select

from bot.domain.people.mail import Mailbox
from store.people import People, is_open_chat
from store.schema.people import identities, mailboxes, members
from store.statements.queries import insert_or, read_row
from store.statements.subject import Subject, remembered


class Mailboxes(Subject):
    @remembered
    def get(self, member_id: int) -> Mailbox:
        own = self._list_by(partial(read_row, Mailbox), mailboxes.c.member_id, member_id)
        return own[0] if own else Mailbox()

    def list_readers(self) -> Sequence[int]:
        """The ids of the members who get their messages by mail, because they have no open chat account."""
        return [row.member_id for row in self._sql.rows(_readers)]

    def request(self, member_id: int, address: str) -> None:
        """Stores a requested address. The earlier one stays valid until this one is confirmed."""
        waits = {"asked": address, "asked_at": self._sql.now}
        self._sql.execute(
            insert_or(mailboxes)
            .values(member_id=member_id, address="", **waits)
            .on_conflict_do_update(index_elements=["member_id"], set_=waits)
        )

    def confirm(self, member_id: int, address: str) -> None:
        """Confirms an address and puts it in the register, even if the member had not requested it."""
        holds = {"address": address, "asked": ""}
        self._sql.execute(
            insert_or(mailboxes)
            .values(member_id=member_id, asked_at=self._sql.now, **holds)
            .on_conflict_do_update(index_elements=["member_id"], set_=holds)
        )
        People(self._sql).correct(member_id, mail=address)

    def forget(self, member_id: int) -> None:
        """Deletes a member's addresses, also from the register."""
        self._sql.execute(delete(mailboxes).where(mailboxes.c.member_id == member_id))
        People(self._sql).set(member_id, mail="", has_stopped_mail=False)


def _readers() -> Select[Any]:
    chats = exists().where(identities.c.member_id == mailboxes.c.member_id, is_open_chat())
    stopped = exists().where(members.c.id == mailboxes.c.member_id, members.c.has_stopped_mail == 1)
    return select(mailboxes.c.member_id).where(mailboxes.c.address != "", ~chats, ~stopped)
