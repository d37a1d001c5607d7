"""Reads activities. Every field is checked for its type and length.

Everybody with a valid token can send any body, so this module only raises `RequestRejected`.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import dataclass, replace
from datetime import UTC, datetime
from typing import Any

from adapters.chat.asgi import RequestRejected
from adapters.chat.json_fields import list_at, value_at
from adapters.teams import TeamsConnection
from adapters.teams.reference import PERSONAL, Posted, Reference
from bot.domain.people.people import IdentityKey, Platform
from bot.requests import Args, ConversationKey, Hints, Request

Json = Mapping[str, Any]


EDIT, UNDELETE = "editMessage", "undeleteMessage"
LONGEST_ID = 512
LONGEST_NAME = 200
MOST_ENTITIES = 64
BOT = "28:"
TWO_PEOPLE = "@unq.gbl.spaces"
"""The end of the id of a chat between two people. Their chats with us have other ids."""


def as_object(value: object) -> dict[str, Any]:
    """Returns the value if it is an object, otherwise an empty one."""
    return value if isinstance(value, dict) else {}


def as_text(value: object, limit: int = LONGEST_NAME) -> str:
    """Returns the value if it is a text, cut to `limit` and without NUL, which PostgreSQL cannot store."""
    return value[:limit].replace("\0", "") if isinstance(value, str) else ""


def list_mentions(raw: Json) -> Iterator[tuple[dict[str, Any], str]]:
    """Yields everybody who is mentioned, with the tag that represents them in the text."""
    for entity in map(as_object, list_at(raw, "entities")[:MOST_ENTITIES]):
        if entity.get("type") == "mention":
            mentioned = as_object(entity.get("mentioned"))
            yield mentioned, as_text(entity.get("text")) or write_tag(as_text(mentioned.get("name")))


def write_tag(name: str) -> str:
    """A mention as the text of an activity has it."""
    return f"<at>{name}</at>"


def _require_id(value: object, what: str) -> str:
    if not isinstance(value, str) or not 0 < len(value) <= LONGEST_ID or not value.isprintable():
        raise RequestRejected(400, f"{what} is missing or is no id")
    return value


@dataclass(frozen=True, slots=True)
class Arrival:
    """A checked activity. People get the answer in `thread`, which belongs to `conversation`."""

    raw: Json
    type: str
    name: str
    connection: TeamsConnection
    identity: IdentityKey
    conversation: ConversationKey
    thread: Reference
    hints: Hints

    @property
    def id(self) -> str:
        """The activity's id together with its conversation."""
        return f"{self.thread.conversation}/{_require_id(self.raw.get('id'), 'the activity id')}"

    @property
    def reference(self) -> str:
        """The reference of the message, as the core stores it."""
        message = as_text(self.raw.get("id"))
        return Posted(self.conversation.id, message).dump() if message else ""

    @property
    def sender(self) -> str:
        """The sender's id for this bot."""
        return as_text(value_at(self.raw, "from", "id"), LONGEST_ID)

    @property
    def contact(self) -> Reference:
        """What we need to open a private chat with the sender."""
        return make_contact(self.thread, self.sender)

    @property
    def by_bot(self) -> bool:
        """Whether a bot wrote it. We never answer bots, because that could continue forever."""
        return value_at(self.raw, "from", "role") == "bot" or self.sender.startswith(BOT)

    @property
    def is_for_us(self) -> bool:
        mentions_us = any(mentioned.get("id") == self.thread.bot for mentioned, _ in list_mentions(self.raw))
        return self.conversation.personal or self.is_slash_command or mentions_us

    @property
    def is_slash_command(self) -> bool:
        return value_at(self.raw, "recipient", "isTargeted") is True

    @property
    def is_refresh(self) -> bool:
        """Whether a client only updates a card, without any action by a person."""
        automatic = value_at(self.raw, "value", "trigger") == "automatic"
        return automatic and self.name == "adaptiveCard/action"

    @property
    def is_edit(self) -> bool:
        """Whether it is a new version of an earlier message."""
        return self.type == "messageUpdate" and value_at(self.raw, "channelData", "eventType") == EDIT

    @property
    def is_undeletion(self) -> bool:
        """Whether somebody has pressed *Undo* on a deleted message."""
        return self.type == "messageUpdate" and value_at(self.raw, "channelData", "eventType") == UNDELETE

    @property
    def is_installation(self) -> bool:
        """Whether somebody has added us to the conversation."""
        if self.type == "installationUpdate":
            return self.raw.get("action") == "add"  # upgrades have the value "add-upgrade"
        return self._concerns_us("membersAdded")

    @property
    def is_removal(self) -> bool:
        """Whether somebody has removed us from the conversation."""
        if self.type == "installationUpdate":
            return self.raw.get("action") in ("remove", "remove-upgrade")
        return self._concerns_us("membersRemoved")

    @property
    def changes_members(self) -> bool:
        """Whether people have joined or left the conversation. A team reports that in its first channel."""
        return self.type == "conversationUpdate" and bool(list_at(self.raw, "membersAdded") or self.leavers)

    @property
    def leavers(self) -> list[str]:
        """The people who have left the conversation."""
        removed = map(as_object, list_at(self.raw, "membersRemoved"))
        return [as_text(member.get("aadObjectId") or member.get("id"), LONGEST_ID) for member in removed]

    @property
    def deleted_channel(self) -> str:
        """The id of the channel that somebody has deleted, or ""."""
        is_deletion = value_at(self.raw, "channelData", "eventType") == "channelDeleted"
        return self.thread.channel if is_deletion else ""

    @property
    def renames_channel(self) -> bool:
        return value_at(self.raw, "channelData", "eventType") == "channelRenamed"

    def _concerns_us(self, members: str) -> bool:
        changed = (value_at(member, "id") for member in list_at(self.raw, members))
        return self.type == "conversationUpdate" and self.thread.bot in changed

    @property
    def data(self) -> Json | None:
        """The data of one of our buttons, or None."""
        value = as_object(self.raw.get("value"))
        return value if "command" in value else None

    @property
    def pressed(self) -> str:
        """The id of the message whose button was pressed."""
        return as_text(self.raw.get("replyToId"))

    def request(
        self, command: str, args: Args, *, clicked_at: datetime | None = None, form: str = ""
    ) -> Request:
        return Request(
            f"teams:{self.id}", self.identity, self.conversation, command, args, clicked_at, self.hints,
            form=form, unasked=self.is_refresh, channel_name=self.channel_name,
        )  # fmt: skip

    @property
    def channel_name(self) -> str:
        """Only presses and installations have it. Empty for a chat."""
        return as_text(value_at(self.raw, "conversation", "name")) if self.thread.channel else ""

    @property
    def installed_in(self) -> str:
        """The chat or channel to which we were added. All events of one installation name the same."""
        channel = value_at(self.raw, "channelData", "settings", "selectedChannel", "id")
        return as_text(channel) or self.conversation.id

    def clicked_at(self, now: datetime) -> datetime:
        """The time of a button press according to Teams, in aware UTC; `now` if it is invalid."""
        try:
            at = datetime.fromisoformat(as_text(self.raw.get("timestamp")))
            return at.astimezone(UTC) if at.tzinfo else at.replace(tzinfo=UTC)
        except (ValueError, OverflowError):
            return now


def read_activity(raw: Json, connection: TeamsConnection) -> Arrival:
    """Reads a parsed body that has a type; raises `RequestRejected`."""
    place, sender = as_object(raw.get("conversation")), as_object(raw.get("from"))
    home = _read_tenant(raw)
    tenant = _require_id(place.get("tenantId") or home, "the tenant")
    thread = _read_thread(raw, place, sender, tenant, connection)
    if thread.kind == PERSONAL and tenant != home:
        raise RequestRejected(403, "a private chat names two tenants")
    root = thread.root
    stored = thread if root == thread.conversation else replace(thread, conversation=root)
    user = sender.get("aadObjectId") or sender.get("id")
    # In a shared channel both ids may be the host's; `Handlers.recognise` asks the roster.
    identity = IdentityKey(Platform.TEAMS, home, _require_id(user, "the sender"))
    conversation = ConversationKey(Platform.TEAMS, tenant, root, thread.kind == PERSONAL)
    return Arrival(
        raw,
        raw["type"],
        as_text(raw.get("name")),
        connection,
        identity,
        conversation,
        thread,
        _read_hints(raw, sender, stored),
    )


def _read_tenant(raw: Json) -> str:
    tenant = value_at(raw, "channelData", "tenant", "id")
    if not isinstance(tenant, str) or not tenant:
        raise RequestRejected(403, "the activity names no tenant")
    return _require_id(tenant, "the tenant")


def _read_thread(raw: Json, place: Json, sender: Json, tenant: str, connection: TeamsConnection) -> Reference:
    kind = as_text(place.get("conversationType")) or (
        "groupChat" if place.get("isGroup") is True else PERSONAL
    )
    if as_text(place.get("id"), LONGEST_ID).endswith(TWO_PEOPLE):
        kind = "groupChat"  # another person reads it too
    return Reference(
        service_url=as_text(raw.get("serviceUrl"), LONGEST_ID),
        conversation=_require_id(place.get("id"), "the conversation"),
        kind=kind,
        bot=as_text(value_at(raw, "recipient", "id")) or f"{BOT}{connection.app_id}",
        tenant=tenant,
        user=as_text(sender.get("id"), LONGEST_ID) if kind == PERSONAL else "",
        team=as_text(value_at(raw, "channelData", "team", "id")),
        channel=as_text(value_at(raw, "channelData", "channel", "id")),
    )


def make_contact(place: Reference, user: str) -> Reference:
    """It is the same in all conversations of a tenant, so that it is stored only once."""
    return Reference(place.service_url, "", "", place.bot, place.tenant, user)


def _read_hints(raw: Json, sender: Json, stored: Reference) -> Hints:
    clients = (
        entity for entity in map(as_object, list_at(raw, "entities")) if entity.get("type") == "clientInfo"
    )
    client: Json = next(clients, {})
    contact = make_contact(stored, as_text(sender.get("id"), LONGEST_ID))
    return Hints(
        name=as_text(sender.get("name")),
        locale=as_text(raw.get("locale")) or as_text(client.get("locale")),
        zone=as_text(client.get("timezone")) or as_text(raw.get("localTimezone")),
        reference=stored.dump(),
        may_be_guest=True,  # only the list of members tells
        contact="" if stored.kind == PERSONAL else contact.dump(),
    )
