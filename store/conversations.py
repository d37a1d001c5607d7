"""Conversations: private chats with Plenary, and channels, which can follow a group.

A conversation's `external` is its id on the platform. Its `reference` is what the messenger needs to reach
it, and `parked` is the reason why it cannot be reached, or "".

Three other things belong to a channel: a roster is the stored list of its members, a slot is the row of one
of Plenary's messages in it, and a remark is a member's reply in the thread of such a message.
"""

from collections.abc import Sequence
from typing import Any

from sqlalchemy import Select, bindparam, delete, func, literal, select, update

from bot.domain.people.people import Identity, Platform
from bot.ports.people import Conversation
from bot.requests import ConversationKey
from store.rosters import Rosters
from store.schema.outgoing import drawings, slots
from store.schema.people import conversations, identities
from store.schema.votes import poll_schedules, quick_polls, remarks
from store.statements.queries import matches_connection, matches_connection_parameters
from store.statements.subject import Subject, cached_read

_IS_ACCOUNTS_CHAT = identities.c.conversation_id == conversations.c.id
"""The join condition between an account and its private chat."""


class Conversations(Subject):
    def get(self, key: ConversationKey) -> Conversation | None:
        row = self._sql.row(
            _select_conversation, platform=key.platform.value, tenant=key.tenant, external=key.id
        )
        return None if row is None else _read_conversation(row)

    def get_by_id(self, conversation_id: int) -> Conversation | None:
        return self._first(_read_conversation, select(conversations).filter_by(id=conversation_id))

    def add_if_new(self, key: ConversationKey) -> None:
        if self.get(key) is None:
            key_columns = {"platform": key.platform.value, "tenant": key.tenant, "external": key.id}
            blank_columns = {"reference": "", "zone": "", "parked": "", "languages": []}
            self._sql.insert_if_new(conversations, **key_columns, **blank_columns, personal=key.personal)

    def park(self, key: ConversationKey, reason: str) -> None:
        """Marks a conversation as unreachable until somebody writes there."""
        if conversation := self.get(key):
            self._sql.update(conversations, conversation.id, parked=reason)
            Rosters(self._sql).delete(conversation.id)

    def change_external_id(self, key: ConversationKey, new_id: str) -> None:
        """Changes a conversation's id on its platform, also in the references to its messages.

        If the new id is already stored, the two conversations are merged. Messages that the platform refused
        under the old id are sent again.
        """
        original = self._find_row(key, key.id)
        duplicate = self._find_row(key, new_id)
        if original is None or key.id == new_id:
            return
        # A sender may just be storing a message's reference with the old id. Updating the slots first waits
        # for that sender's lock, so the next step rewrites its reference too.
        update_slots = update(slots).where(slots.c.conversation_id == original.id)
        self._sql.execute(update_slots.values(parked="", lease_until=None))
        self._rewrite_message_references(original.id, key.id, new_id)
        update_original = update(conversations).where(conversations.c.id == original.id)
        if duplicate is not None:
            self._merge_duplicate(duplicate.id, original.id)
            if duplicate.follows is not None:
                update_original = update_original.values(
                    follows=duplicate.follows, languages=duplicate.languages
                )
        self._sql.execute(update_original.values(external=new_id, parked=""))
        Rosters(self._sql).refresh_soon(original.id)

    def _find_row(self, key: ConversationKey, external: str) -> Any:  # noqa: ANN401 - a row, or None
        """Returns the row of the conversation that has the id `external` in the tenant of `key`."""
        query = select(conversations).where(
            conversations.c.platform == key.platform.value,
            conversations.c.tenant == key.tenant,
            conversations.c.external == external,
        )
        return self._sql.execute(query).first()

    def _rewrite_message_references(self, conversation_id: int, old_id: str, new_id: str) -> None:
        """Changes each reference to one of a conversation's messages from "old_id:…" to "new_id:…"."""
        for table, message in ((slots, slots.c.reference), (remarks, remarks.c.message)):
            conditions = (
                table.c.conversation_id == conversation_id,
                message.startswith(f"{old_id}:", autoescape=True),
            )
            new_reference = literal(new_id).concat(func.substr(message, len(old_id) + 1))
            self._sql.execute(update(table).where(*conditions).values({message.name: new_reference}))

    def _merge_duplicate(self, duplicate_id: int, original_id: int) -> None:
        """Moves a duplicate conversation's messages, remarks and polls to the original, and deletes it.

        If both have a message with the same key, the original's stays.
        """
        original_keys = select(slots.c.key).where(slots.c.conversation_id == original_id)
        self._sql.execute(
            delete(slots).where(slots.c.conversation_id == duplicate_id, slots.c.key.in_(original_keys))
        )
        for table in (slots, remarks, quick_polls, poll_schedules):
            statement = update(table).where(table.c.conversation_id == duplicate_id)
            self._sql.execute(statement.values(conversation_id=original_id))
        Rosters(self._sql).delete(duplicate_id)
        self._sql.execute(delete(conversations).where(conversations.c.id == duplicate_id))

    def read_all(self) -> None:
        """Preloads all private chats for `get_private`.

        Use it if that method is going to be called thousands of times.
        """
        query = select(conversations, identities.c.id.label("identity")).join(identities, _IS_ACCOUNTS_CHAT)
        self._sql.preload(_select_private_chat, query, "identity")

    def get_private(self, identity: Identity) -> Conversation | None:
        """Returns the account's private chat with Plenary, or None if none is stored."""
        row = self._sql.row(_select_private_chat, identity=identity.id)
        return None if row is None else _read_conversation(row)

    @cached_read
    def list_shared_references(self, platform: Platform, tenant: str) -> tuple[str, ...]:
        """Returns the references of a tenant's channels and group chats, newest first."""
        conditions = matches_connection(conversations, (platform, tenant)), conversations.c.personal == 0
        query = select(conversations.c.reference).where(*conditions).order_by(conversations.c.id.desc())
        return tuple(self._sql.execute(query).scalars())

    def follow(self, conversation_id: int, group_id: int | None, languages: Sequence[str]) -> None:
        """Makes a channel show a group's messages in these languages. A `group_id` of None ends this."""
        self._sql.update(conversations, conversation_id, follows=group_id, languages=list(languages))
        slot_ids = select(slots.c.id).where(slots.c.conversation_id == conversation_id)
        # The messages must be rendered again in the new languages. `drawings.sources` lists the tables that
        # each card has read, but cards do not read the languages themselves, so the write above would not
        # redraw them. With empty sources, any write does.
        self._sql.execute(update(drawings).where(drawings.c.slot_id.in_(slot_ids)).values(sources=""))
        if group_id is None:
            Rosters(self._sql).delete(conversation_id)
        else:
            Rosters(self._sql).refresh_soon(conversation_id)

    def list_followers(self, group_id: int) -> Sequence[Conversation]:
        """Returns the channels that follow a group."""
        return self._list_by(_read_conversation, conversations.c.follows, group_id)


def _read_conversation(row: Any) -> Conversation:  # noqa: ANN401 - a row
    key = ConversationKey(Platform(row.platform), row.tenant, row.external, row.personal)
    return Conversation(row.id, key, row.reference, row.zone, row.follows, tuple(row.languages))


def _select_private_chat() -> Select[Any]:
    return (
        select(conversations)
        .join(identities, _IS_ACCOUNTS_CHAT)
        .where(identities.c.id == bindparam("identity"))
    )


def _select_conversation() -> Select[Any]:
    conditions = (
        matches_connection_parameters(conversations),
        conversations.c.external == bindparam("external"),
    )
    return select(conversations).where(*conditions)
