"""Collects everything that is stored about a member, so that they can download it.

`INVENTORY` describes each table. `kept` is its kind of personal data, or None if it has none. `own` names the
columns that members write in their own name, and `words` those with other texts and names.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from typing import Any

from sqlalchemy import ColumnElement, Table, false, or_, select

from bot.domain.keys import Key
from bot.domain.people.retention import PersonalDataKind
from bot.ports.people import StoredRow
from store.erasures import match_member_in_json
from store.rosters import has_account_hash
from store.schema import metadata
from store.schema.files import files
from store.schema.inventory import INVENTORY, list_member_columns
from store.schema.people import codes, conversations, identities, members
from store.schema.record import events, requests
from store.schema.votes import clicks
from store.statements.subject import Subject

HIDDEN_COLUMNS = frozenset({"hash", "token", "secret", "nonce", "leaf", "canonical", "answer"})
"""Columns that members do not see: secrets, repetitions of other columns, and answers that name others."""


class PersonalData(Subject):
    def list_rows(self, member_id: int, *, with_shared: bool = True) -> Iterator[StoredRow]:
        """Yields the rows about a member, table by table.

        With `with_shared=False`, it leaves out the texts that others can edit.
        """
        accounts = self._sql.execute(select(identities).where(identities.c.member_id == member_id)).all()
        for table in metadata.sorted_tables:
            category = INVENTORY[table.name].data_kind
            if category is None:
                continue
            row_filter = _SPECIAL_FILTERS.get(table.name, _refers_to_member)
            for row in self._sql.execute(
                select(table).where(row_filter(table, member_id, accounts))
            ).mappings():
                values = _hide_others(table, dict(row), member_id)
                yield StoredRow(table.name, category, values if with_shared else _hide_shared(table, values))


RowFilter = Callable[[Table, int, Sequence[Any]], ColumnElement[bool]]
"""Builds the SQL condition for a member's rows from (table, member id, their rows of `identities`)."""


def _refers_to_member(table: Table, member_id: int, _: Sequence[Any]) -> ColumnElement[bool]:
    if table is members:
        return members.c.id == member_id
    return or_(*(column == member_id for column in list_member_columns(table)))


def _is_event_of_member(_: Table, member_id: int, __: Sequence[Any]) -> ColumnElement[bool]:
    is_about = events.c.subject == Key.MEMBER.of(member_id)
    return or_(events.c.actor_id == member_id, is_about, match_member_in_json(events.c.payload, member_id))


_SPECIAL_FILTERS: Mapping[str, RowFilter] = {
    "conversations": lambda _, __, accounts: (
        conversations.c.id.in_([account.conversation_id for account in accounts])
        & (conversations.c.personal == 1)
    ),
    "channel_members": lambda table, _, accounts: has_account_hash(table, accounts),
    "left_out_accounts": lambda table, _, accounts: has_account_hash(table, accounts),
    "guests": lambda *_: false(),  # no guest is a member
    "clicks": lambda _, __, accounts: clicks.c.identity_id.in_([account.id for account in accounts]),
    "requests": lambda _, __, accounts: or_(
        false(), *(requests.c.id.startswith(f"{account.id}:") for account in accounts)
    ),
    "codes": lambda _, member_id, __: match_member_in_json(codes.c.payload, member_id),
    "events": _is_event_of_member,
}
"""The filters for tables that refer to members without a foreign key."""


_SINGLE_AUTHOR_TABLES = frozenset(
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
"""Tables of `PersonalDataKind.WORK` whose texts were written by the member whom the row names."""


def _hide_shared(table: Table, values: Mapping[str, Any]) -> Mapping[str, Any]:
    """Returns the values without texts that others may have changed since, such as the link of a call."""
    holding = INVENTORY[table.name]
    if holding.data_kind is not PersonalDataKind.WORK or table.name in _SINGLE_AUTHOR_TABLES:
        return values
    return {name: value for name, value in values.items() if name not in holding.words.split()}


def _hide_others(table: Table, row: Mapping[str, Any], member_id: int) -> Mapping[str, Any]:
    """Returns a row's values without other people's ids and texts, hidden columns and empty values."""
    hidden = set(HIDDEN_COLUMNS) | {
        column.name for column in list_member_columns(table) if row[column.name] != member_id
    }
    if table is files:
        hidden.add("external")  # a platform may identify a file by its download URL
    # Somebody else is the row's author, so its texts are theirs.
    if "member_id" in hidden:
        hidden |= {*INVENTORY[table.name].own.split()}
    return {name: value for name, value in row.items() if name not in hidden and value not in (None, "")}
