"""Collects everything that is stored about a member, so that they can download it.

`INVENTORY` describes each table. `data_kind` is its kind of personal data, or None if it has none. `own`
names the columns that members write in their own name, and `words` those with other texts and names.
"""

from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from sqlalchemy import ColumnElement, Select, Table, false, or_, select

from bot.domain.keys import Key
from bot.domain.people.retention import PersonalDataKind
from bot.ports.people import StoredRow
from bot.ports.viewers import EVERYTHING
from store.erasures import match_member_in_json
from store.rosters import has_account_hash
from store.schema import metadata
from store.schema.files import files
from store.schema.inventory import INVENTORY, list_member_columns
from store.schema.people import codes, conversations, identities, members
from store.schema.privacy import HIDDEN_ROWS
from store.schema.record import events, requests
from store.schema.votes import clicks
from store.statements.subject import Subject

HIDDEN_COLUMNS = frozenset({"hash", "token", "secret", "nonce", "leaf", "canonical", "answer"})
"""Columns that members do not see: secrets, repetitions of other columns, and `answer`.

That is Plenary's stored reply to a request, which may name other people.
"""


class PersonalData(Subject):
    def list_rows(self, member_id: int, *, with_shared: bool = True) -> Iterator[StoredRow]:
        """Yields the rows about a member, table by table.

        With `with_shared=False`, it leaves out the texts that others can edit. That is for people who are not
        in the community, and so may not read what its members write.
        """
        accounts = self._sql.execute(select(identities).where(identities.c.member_id == member_id)).all()
        for table in metadata.sorted_tables:
            data_kind = INVENTORY[table.name].data_kind
            if data_kind is None:
                continue
            query = select(table).where(_is_about_member(table, member_id, accounts))
            for row in self._read_rows(table, query):
                values = _hide_others(table, row, member_id)
                yield StoredRow(table.name, data_kind, values if with_shared else _hide_shared(table, values))

    def _read_rows(self, table: Table, query: Select[Any]) -> list[Mapping[str, Any]]:
        """Returns all rows. Those of a private group that the member has left keep only their own words."""
        visible_rows: list[Mapping[str, Any]] = [dict(row) for row in self._sql.execute(query).mappings()]
        if table not in HIDDEN_ROWS or not self._sql.find_hidden():
            return visible_rows
        visible_keys = {_read_key(table, row) for row in visible_rows}
        with self._sql.viewing.viewed_by(EVERYTHING):
            all_rows = [dict(row) for row in self._sql.execute(query).mappings()]
        return [
            row if _read_key(table, row) in visible_keys else _keep_own_words(table, row) for row in all_rows
        ]


def _read_key(table: Table, row: Mapping[str, Any]) -> tuple[Any, ...]:
    return tuple(row[column.name] for column in table.primary_key)


_OWN_WORDS = {
    "updates": "text",
    "update_versions": "text",
    "remarks": "text",
    "files": "name",
    "steps": "reason",
    "quick_polls": "question",
    "poll_schedules": "question",
    "quick_answers": "choices",
    "ballots": "choice",
    "superseded": "choice",
}
"""The columns of a private group's content that nobody but the member whom the row names has written."""
_LASTING_COLUMNS = frozenset(
    {"id", "group_id", "update_id", "vote_id", "poll_id", "call_id", "at", "posted_at", "created_at"}
)
"""They say what a row belongs to and when it was written, and do not change afterwards."""


def _keep_own_words(table: Table, row: Mapping[str, Any]) -> Mapping[str, Any]:
    """Empties the columns with what others have written in a private group, or can still change there."""
    kept = {*_LASTING_COLUMNS, _OWN_WORDS.get(table.name), *(c.name for c in list_member_columns(table))}
    return {name: value if name in kept else None for name, value in row.items()}


def _is_about_member(table: Table, member_id: int, accounts: Sequence[Any]) -> ColumnElement[bool]:
    """SQL condition: a row of `table` is about this member. `accounts` are their rows of `identities`.

    The tables that are named here have no foreign key that would find all of these rows.
    """
    match table.name:
        case "members":
            condition = members.c.id == member_id
        case "conversations":
            conversation_ids = [account.conversation_id for account in accounts]
            condition = conversations.c.id.in_(conversation_ids) & (conversations.c.personal == 1)
        # These tables store only a hash of each account.
        case "channel_members" | "left_out_accounts":
            condition = has_account_hash(table, accounts)
        case "guests":  # no guest is a member
            condition = false()
        case "clicks":
            condition = clicks.c.identity_id.in_([account.id for account in accounts])
        case "requests":  # an idempotency key begins with the id of the sender's account
            condition = or_(false(), *(requests.c.id.startswith(f"{account.id}:") for account in accounts))
        case "codes":
            condition = match_member_in_json(codes.c.payload, member_id)
        case "events":
            is_subject = events.c.subject == Key.MEMBER.of(member_id)
            is_in_payload = match_member_in_json(events.c.payload, member_id)
            condition = or_(events.c.actor_id == member_id, is_subject, is_in_payload)
        case _:
            condition = or_(*(column == member_id for column in list_member_columns(table)))
    return condition


_SINGLE_AUTHOR_TABLES = frozenset(
    {
        "updates",
        "files",
        "proposals",
        "group_steps",
        "standing_steps",
        "steps",
        "quick_polls",
        "poll_schedules",
        "tokens",
        "events",
        "quotes",
    }
)
"""Tables whose texts only one person writes: the member whom the row names.

The other tables of `PersonalDataKind.WORK`, a member's work for groups and meetings, have shared texts.
"""


def _hide_shared(table: Table, values: Mapping[str, Any]) -> Mapping[str, Any]:
    """Returns the values without texts that others may have changed since, such as the link of a call."""
    inventory = INVENTORY[table.name]
    if inventory.data_kind is not PersonalDataKind.WORK or table.name in _SINGLE_AUTHOR_TABLES:
        return values
    return {name: value for name, value in values.items() if name not in inventory.words.split()}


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
