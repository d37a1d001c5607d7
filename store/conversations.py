"""Conversations: private chats with Plenary, and channels that follow a group."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from sqlalchemy import Select, bindparam, delete, func, literal, select, update

from bot.domain.people.people import Identity, Platform
from bot.ports.people import Conversation
from bot.requests import ConversationKey
from store.rosters import Rosters
from store.schema.outgoing import drawings, slots
from store.schema.people import conversations, identities
from store.schema.votes import remarks
from store.statements.queries import via_connection, via_parameters
from store.statements.subject import Subject, remembered

_IS_PRIVATE = identities.c.conversation_id == conversations.c.id


class Conversations(Subject):
    def get(self, key: ConversationKey) -> Conversation | None:
        row = self._sql.row(_conversation, platform=key.platform.value, tenant=key.tenant, external=key.id)
        return None if row is None else _read_conversation(row)

    def get_by_id(self, conversation_id: int) -> Conversation | None:
        return self._first(_read_conversation, select(conversations).filter_by(id=conversation_id))

    def add_if_new(self, key: ConversationKey) -> None:
        if self.get(key) is None:
            place = {"platform": key.platform.value, "tenant": key.tenant, "external": key.id}
            self._sql.insert_if_new(
                conversations, **place, personal=key.personal, reference="", zone="", languages=[]
            )

    def park(self, key: ConversationKey, reason: str) -> None:
        """Marks a conversation as unreachable until somebody writes there."""
        if conversation := self.get(key):
            self._sql.update(conversations, conversation.id, parked=reason)
            Rosters(self._sql).forget(conversation.id)

    def move(self, key: ConversationKey, to: str) -> None:
        """Changes a conversation's id, also in the references to its messages.

        If the new id is already in use, both conversations are merged. Messages that the platform refused
        under the old id are sent again.
        """
        before, now = (
            self._sql.execute(
                select(conversations).where(
                    conversations.c.platform == key.platform.value,
                    conversations.c.tenant == key.tenant,
                    conversations.c.external == external,
                )
            ).first()
            for external in (key.id, to)
        )
        if before is None or key.id == to:
            return
        # This comes first because it waits for a sender that is just storing a reference with the old id.
        waiting = update(slots).where(slots.c.conversation_id == before.id)
        self._sql.execute(waiting.values(parked="", lease_until=None))
        for table, message in ((slots, slots.c.reference), (remarks, remarks.c.message)):
            here = (table.c.conversation_id == before.id, message.startswith(f"{key.id}:", autoescape=True))
            renamed = literal(to).concat(func.substr(message, len(key.id) + 1))
            self._sql.execute(update(table).where(*here).values({message.name: renamed}))
        kept = update(conversations).where(conversations.c.id == before.id)
        if now is not None:
            own = select(slots.c.key).where(slots.c.conversation_id == before.id)
            self._sql.execute(delete(slots).where(slots.c.conversation_id == now.id, slots.c.key.in_(own)))
            for table in (slots, remarks):
                there = update(table).where(table.c.conversation_id == now.id)
                self._sql.execute(there.values(conversation_id=before.id))
            Rosters(self._sql).forget(now.id)
            self._sql.execute(delete(conversations).where(conversations.c.id == now.id))
            if now.follows is not None:
                kept = kept.values(follows=now.follows, languages=now.languages)
        self._sql.execute(kept.values(external=to, parked=""))
        Rosters(self._sql).hasten(before.id)

    def read_all(self) -> None:
        """Reads all private conversations at once, if thousands are going to be looked up."""
        everybody = select(conversations, identities.c.id.label("identity")).join(identities, _IS_PRIVATE)
        self._sql.read_all(_private_conversation, everybody, "identity")

    def get_private(self, identity: Identity) -> Conversation | None:
        row = self._sql.row(_private_conversation, identity=identity.id)
        return None if row is None else _read_conversation(row)

    @remembered
    def list_shared_references(self, platform: Platform, tenant: str) -> tuple[str, ...]:
        """The references of a tenant's channels and group chats, the newest first."""
        shared = via_connection(conversations, (platform, tenant)), conversations.c.personal == 0
        query = select(conversations.c.reference).where(*shared).order_by(conversations.c.id.desc())
        return tuple(self._sql.execute(query).scalars())

    def follow(self, conversation_id: int, group_id: int | None, languages: Sequence[str]) -> None:
        """Lets a conversation show a group's notices; None ends this."""
        self._sql.update(conversations, conversation_id, follows=group_id, languages=list(languages))
        own = select(slots.c.id).where(slots.c.conversation_id == conversation_id)
        # Without sources they count as outdated. Their cards do not read the languages themselves.
        self._sql.execute(update(drawings).where(drawings.c.slot_id.in_(own)).values(sources=""))
        if group_id is None:
            Rosters(self._sql).forget(conversation_id)
        else:
            Rosters(self._sql).hasten(conversation_id)

    def followers(self, group_id: int) -> Sequence[Conversation]:
        return self._list_by(_read_conversation, conversations.c.follows, group_id)


def _read_conversation(row: Any) -> Conversation:  # noqa: ANN401 - a row
    key = ConversationKey(Platform(row.platform), row.tenant, row.external, row.personal)
    return Conversation(row.id, key, row.reference, row.zone, row.follows, tuple(row.languages))


def _private_conversation() -> Select[Any]:
    return select(conversations).join(identities, _IS_PRIVATE).where(identities.c.id == bindparam("identity"))


def _conversation() -> Select[Any]:
    here = via_parameters(conversations), conversations.c.external == bindparam("external")
    return select(conversations).where(*here)
