"""Everything stored about a member, for their download."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from typing import Any

from sqlalchemy import ColumnElement, Table, false, or_, select

from bot.domain.keys import Key
from bot.domain.people.retention import PersonalDataKind
from bot.ports.people import StoredRow
from store.erasures import names_member
from store.rosters import lists_accounts
from store.schema import metadata
from store.schema.files import files
from store.schema.inventory import HOLDINGS, member_columns
from store.schema.people import codes, conversations, identities, members
from store.schema.record import events, requests
from store.schema.votes import clicks
from store.statements.subject import Subject

HIDDEN = frozenset({"hash", "token", "secret", "nonce", "leaf", "canonical", "answer"})
"""Columns that members do not see: secrets, repetitions of other columns, and answers that name others."""


class PersonalData(Subject):
    def list_rows(self, member_id: int, *, with_shared: bool = True) -> Iterator[StoredRow]:
        """Everything stored about a member, table by table; `with_shared` also texts that others can edit."""
        accounts = self._sql.execute(select(identities).where(identities.c.member_id == member_id)).all()
        for table in metadata.sorted_tables:
            kept = HOLDINGS[table.name].kept
            if kept is None:
                continue
            whose = _OTHERWISE.get(table.name, _refers_to_member)
            for row in self._sql.execute(select(table).where(whose(table, member_id, accounts))).mappings():
                values = _hide_others(table, dict(row), member_id)
                yield StoredRow(table.name, kept, values if with_shared else _hide_shared(table, values))


Whose = Callable[[Table, int, Sequence[Any]], ColumnElement[bool]]
"""Which rows are about a member with these accounts."""


def _refers_to_member(table: Table, member_id: int, _: Sequence[Any]) -> ColumnElement[bool]:
    if table is members:
        return members.c.id == member_id
    return or_(*(column == member_id for column in member_columns(table)))


def _event_of_member(_: Table, member_id: int, __: Sequence[Any]) -> ColumnElement[bool]:
    is_about = events.c.subject == Key.MEMBER.of(member_id)
    return or_(events.c.actor_id == member_id, is_about, names_member(events.c.payload, member_id))


_OTHERWISE: Mapping[str, Whose] = {
    "conversations": lambda _, __, accounts: (
        conversations.c.id.in_([account.conversation_id for account in accounts])
        & (conversations.c.personal == 1)
    ),
    "channel_members": lambda table, _, accounts: lists_accounts(table, accounts),
    "left_out_accounts": lambda table, _, accounts: lists_accounts(table, accounts),
    "guests": lambda *_: false(),  # no guest is a member
    "clicks": lambda _, __, accounts: clicks.c.identity_id.in_([account.id for account in accounts]),
    "requests": lambda _, __, accounts: or_(
        false(), *(requests.c.id.startswith(f"{account.id}:") for account in accounts)
    ),
    "codes": lambda _, member_id, __: names_member(codes.c.payload, member_id),
    "events": _event_of_member,
}
"""Tables that refer to members without a foreign key."""


_IN_OWN_WORDS = frozenset(
    {
        "updates",
        "files",
        "proposals",
        "group_steps",
        "standing_steps",
        "steps",
        "quick_polls",
        "tokens",
        "events",
        "quotes",
    }
)
"""Tables of work whose texts were written by the member whom the row names."""


def _hide_shared(table: Table, values: Mapping[str, Any]) -> Mapping[str, Any]:
    """The values without texts that others may have changed since, such as the link of a call."""
    holding = HOLDINGS[table.name]
    if holding.kept is not PersonalDataKind.WORK or table.name in _IN_OWN_WORDS:
        return values
    return {name: value for name, value in values.items() if name not in holding.words.split()}


def _hide_others(table: Table, row: Mapping[str, Any], member_id: int) -> Mapping[str, Any]:
    """The values of a row, without other people's names and texts."""
    hidden = set(HIDDEN) | {column.name for column in member_columns(table) if row[column.name] != member_id}
    if table is files:
        hidden.add("external")  # a platform may identify a file by its download URL
    if "member_id" in hidden:
        hidden |= {*HOLDINGS[table.name].own.split()}
    return {name: value for name, value in row.items() if name not in hidden and value not in (None, "")}
