"""Parses and validates activities, the JSON objects in which Teams reports messages, presses and events.

Anybody with a valid token can send any body, so each field is checked for its type and length, and the only
exception that this module raises is `RequestRejected`.

A *tenant* is an organisation in Microsoft 365. A person has two ids: their Entra id (`aadObjectId`), under
which Plenary stores their account, and an id that is specific to this bot (`id`), which is needed to message
them.
"""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass, replace
from datetime import UTC, datetime
from typing import Any

from adapters.chat.asgi import RequestRejected
from adapters.chat.json_fields import list_at, value_at
from adapters.teams import TeamsConnection
from adapters.teams.reference import PERSONAL, MessageReference, Reference
from bot.args import Args
from bot.domain.people.people import IdentityKey, Platform
from bot.requests import ConversationKey, Hints, Request
from bot.sources import Automatic, Sent

Json = Mapping[str, Any]


EDIT_EVENT = "editMessage"
UNDELETE_EVENT = "undeleteMessage"
MAX_ID_LENGTH = 512
MAX_NAME_LENGTH = 200
MAX_ENTITIES = 64
"""How many of a message's entities, such as mentions, are searched for mentions."""
BOT_ID_PREFIX = "28:"
"""Begins the id of every bot. The app's id follows it."""
ONE_TO_ONE_CHAT_SUFFIX = "@unq.gbl.spaces"
"""Ends the id of a chat between two people. A person's chat with the bot has another kind of id."""


def as_object(value: object) -> dict[str, Any]:
    """Returns the value if it is a JSON object, otherwise an empty dict."""
    return value if isinstance(value, dict) else {}


def as_text(value: object, limit: int = MAX_NAME_LENGTH) -> str:
    """Returns a string cut to `limit` and without NUL, which PostgreSQL cannot store; "" for other types."""
    return value[:limit].replace("\0", "") if isinstance(value, str) else ""


def list_mentions(raw: Json) -> Iterator[tuple[dict[str, Any], str]]:
    """Yields everybody who is mentioned, with the tag that represents them in the text."""
    for entity in map(as_object, list_at(raw, "entities")[:MAX_ENTITIES]):
        if entity.get("type") == "mention":
            mentioned = as_object(entity.get("mentioned"))
            tag = as_text(entity.get("text")) or format_mention_tag(as_text(mentioned.get("name")))
            yield mentioned, tag


def format_mention_tag(name: str) -> str:
    """Returns the tag that represents a mention in an activity's text."""
    return f"<at>{name}</at>"


def _require_id(value: object, description: str) -> str:
    if not isinstance(value, str) or not 0 < len(value) <= MAX_ID_LENGTH or not value.isprintable():
        raise RequestRejected(400, f"{description} is missing or is no id")
    return value


@dataclass(frozen=True, slots=True)
class IncomingActivity:
    """A validated activity from Teams."""

    raw: Json
    """The JSON body. Its fields have not been checked."""
    type: str
    """The activity's type, such as "message", "invoke" or "conversationUpdate"."""
    name: str
    """The kind of an *invoke*, such as "adaptiveCard/action" for a press.

    An invoke is an activity that expects its result in the HTTP response. The field is empty if the activity
    has no name.
    """
    connection: TeamsConnection
    """The bot that has received the activity."""
    identity: IdentityKey
    """The sender's account."""
    conversation: ConversationKey
    """The channel or chat, without any thread."""
    thread: Reference
    """Where the reply goes: the conversation, including the thread if the activity is in one."""
    hints: Hints
    """What the activity says about the sender, such as their name and time zone."""

    @property
    def id(self) -> str:
        """The activity's id, prefixed with its conversation.

        Raises `RequestRejected` if it has no valid id.
        """
        return f"{self.thread.conversation}/{_require_id(self.raw.get('id'), 'the activity id')}"

    @property
    def message_reference(self) -> str:
        """The serialised `MessageReference` of this message, as it is stored; empty if it has no id."""
        message_id = as_text(self.raw.get("id"))
        return MessageReference(self.conversation.id, message_id).dump() if message_id else ""

    @property
    def sender_id(self) -> str:
        """The sender's id for this bot."""
        return as_text(value_at(self.raw, "from", "id"), MAX_ID_LENGTH)

    @property
    def contact(self) -> Reference:
        """What we need to open a private chat with the sender."""
        return build_contact(self.thread, self.sender_id)

    @property
    def is_from_bot(self) -> bool:
        """Whether a bot wrote it. We never answer bots, because that could continue forever."""
        return value_at(self.raw, "from", "role") == "bot" or self.sender_id.startswith(BOT_ID_PREFIX)

    @property
    def is_for_us(self) -> bool:
        """Whether the message is addressed to the bot.

        That is the case in a private chat, for a slash command, and if it mentions the bot.
        """
        mentions_us = any(mentioned.get("id") == self.thread.bot for mentioned, _ in list_mentions(self.raw))
        return self.conversation.personal or self.is_slash_command or mentions_us

    @property
    def is_slash_command(self) -> bool:
        """Whether it was typed after a slash. Teams then *targets* it at the bot, and nobody else sees it."""
        return value_at(self.raw, "recipient", "isTargeted") is True

    @property
    def is_refresh(self) -> bool:
        """Whether a client is fetching its user's view of a card automatically, without any press."""
        automatic = value_at(self.raw, "value", "trigger") == "automatic"
        return automatic and self.name == "adaptiveCard/action"

    @property
    def is_edit(self) -> bool:
        """Whether it is a new version of an earlier message."""
        return self.type == "messageUpdate" and value_at(self.raw, "channelData", "eventType") == EDIT_EVENT

    @property
    def is_undeletion(self) -> bool:
        """Whether somebody has pressed *Undo* on a deleted message."""
        return (
            self.type == "messageUpdate" and value_at(self.raw, "channelData", "eventType") == UNDELETE_EVENT
        )

    @property
    def is_installation(self) -> bool:
        """Whether somebody has added us to the conversation."""
        if self.type == "installationUpdate":
            return self.raw.get("action") == "add"  # upgrades have the value "add-upgrade"
        return self._lists_bot_in("membersAdded")

    @property
    def is_removal(self) -> bool:
        """Whether somebody has removed us from the conversation."""
        if self.type == "installationUpdate":
            return self.raw.get("action") in ("remove", "remove-upgrade")
        return self._lists_bot_in("membersRemoved")

    @property
    def changes_members(self) -> bool:
        """Whether people have joined or left the conversation. A team reports that in its first channel."""
        return self.type == "conversationUpdate" and bool(
            list_at(self.raw, "membersAdded") or self.removed_user_ids
        )

    @property
    def removed_user_ids(self) -> list[str]:
        """The ids of the people who have left the conversation."""
        removed = map(as_object, list_at(self.raw, "membersRemoved"))
        return [as_text(member.get("aadObjectId") or member.get("id"), MAX_ID_LENGTH) for member in removed]

    @property
    def deleted_channel_id(self) -> str:
        """The id of the channel that somebody has deleted, or ""."""
        is_deletion = value_at(self.raw, "channelData", "eventType") == "channelDeleted"
        return self.thread.channel if is_deletion else ""

    @property
    def renames_channel(self) -> bool:
        return value_at(self.raw, "channelData", "eventType") == "channelRenamed"

    def _lists_bot_in(self, key: str) -> bool:
        """Whether this is a conversation update whose list of members under `key` includes the bot."""
        member_ids = (value_at(member, "id") for member in list_at(self.raw, key))
        return self.type == "conversationUpdate" and self.thread.bot in member_ids

    @property
    def button_data(self) -> Json | None:
        """The data that one of our buttons has sent in the activity's `value`; None if there is none."""
        value = as_object(self.raw.get("value"))
        return value if "command" in value else None

    @property
    def pressed_message_id(self) -> str:
        """The id of the message whose button was pressed."""
        return as_text(self.raw.get("replyToId"))

    def build_request(
        self, command: str, args: Args, *, clicked_at: datetime | None = None, form: str = ""
    ) -> Request:
        """Builds a request from this sender and conversation. `form` is the id of a submitted form."""
        return Request(
            id=f"teams:{self.id}",
            identity=self.identity,
            conversation=self.conversation,
            command=command,
            args=args,
            clicked_at=clicked_at,
            hints=self.hints,
            form=form,
            source=Automatic() if self.is_refresh else Sent(),
            channel_name=self.channel_name,
        )

    @property
    def channel_name(self) -> str:
        """The channel's name, which only presses and installations include. Empty for a chat."""
        return as_text(value_at(self.raw, "conversation", "name")) if self.thread.channel else ""

    @property
    def installed_in(self) -> str:
        """The id of the chat or channel to which the bot was added.

        It is the same in all events of one installation.
        """
        channel = value_at(self.raw, "channelData", "settings", "selectedChannel", "id")
        return as_text(channel) or self.conversation.id

    def read_click_time(self, now: datetime) -> datetime:
        """Returns the time of a press according to Teams, in aware UTC; `now` if the timestamp is invalid."""
        try:
            at = datetime.fromisoformat(as_text(self.raw.get("timestamp")))
            return at.astimezone(UTC) if at.tzinfo else at.replace(tzinfo=UTC)
        except ValueError, OverflowError:
            return now


def read_activity(raw: Json, connection: TeamsConnection) -> IncomingActivity:
    """Validates a parsed body, which must have a `type`. Raises `RequestRejected` if it is malformed."""
    raw_conversation = as_object(raw.get("conversation"))
    sender = as_object(raw.get("from"))
    # An activity names a tenant in two places. We take the one in `channelData` as the sender's, and the
    # other as the conversation's.
    sender_tenant = _read_tenant(raw)
    conversation_tenant = _require_id(raw_conversation.get("tenantId") or sender_tenant, "the tenant")
    thread = _read_thread(raw, raw_conversation, sender, conversation_tenant, connection)
    if thread.kind == PERSONAL and conversation_tenant != sender_tenant:
        raise RequestRejected(403, "a private chat names two tenants")
    root = thread.root  # the conversation's id without the thread
    reference_without_thread = thread if root == thread.conversation else replace(thread, conversation=root)
    user = sender.get("aadObjectId") or sender.get("id")
    # In a shared channel, both tenant ids may be the host's. `Handlers.resolve_sender_tenant` corrects that
    # later.
    identity = IdentityKey(Platform.TEAMS, sender_tenant, _require_id(user, "the sender"))
    conversation = ConversationKey(
        Platform.TEAMS, conversation_tenant, root, personal=thread.kind == PERSONAL
    )
    return IncomingActivity(
        raw=raw,
        type=raw["type"],
        name=as_text(raw.get("name")),
        connection=connection,
        identity=identity,
        conversation=conversation,
        thread=thread,
        hints=_read_hints(raw, sender, reference_without_thread),
    )


def _read_tenant(raw: Json) -> str:
    tenant = value_at(raw, "channelData", "tenant", "id")
    if not isinstance(tenant, str) or not tenant:
        raise RequestRejected(403, "the activity names no tenant")
    return _require_id(tenant, "the tenant")


def _read_thread(
    raw: Json, raw_conversation: Json, sender: Json, tenant: str, connection: TeamsConnection
) -> Reference:
    kind = as_text(raw_conversation.get("conversationType"))
    if not kind:
        kind = "groupChat" if raw_conversation.get("isGroup") is True else PERSONAL
    if as_text(raw_conversation.get("id"), MAX_ID_LENGTH).endswith(ONE_TO_ONE_CHAT_SUFFIX):
        kind = "groupChat"  # not private, because another person reads it too
    return Reference(
        service_url=as_text(raw.get("serviceUrl"), MAX_ID_LENGTH),
        conversation=_require_id(raw_conversation.get("id"), "the conversation"),
        kind=kind,
        bot=as_text(value_at(raw, "recipient", "id")) or f"{BOT_ID_PREFIX}{connection.app_id}",
        tenant=tenant,
        user=as_text(sender.get("id"), MAX_ID_LENGTH) if kind == PERSONAL else "",
        team=as_text(value_at(raw, "channelData", "team", "id")),
        channel=as_text(value_at(raw, "channelData", "channel", "id")),
    )


def build_contact(conversation: Reference, user: str) -> Reference:
    """Builds a reference without a conversation, with which a private chat with `user` can be opened.

    `user` is their id for this bot. The result is the same in all conversations of a tenant, so it is stored
    only once.
    """
    return Reference(
        conversation.service_url,
        conversation="",
        kind="",
        bot=conversation.bot,
        tenant=conversation.tenant,
        user=user,
    )


def _read_hints(raw: Json, sender: Json, reference: Reference) -> Hints:
    """Returns what the activity says about its sender.

    The hints also have the serialised references with which Plenary can later write to the conversation
    (`reference`) and to the sender privately (`contact`).
    """
    clients = (
        entity for entity in map(as_object, list_at(raw, "entities")) if entity.get("type") == "clientInfo"
    )
    client: Json = next(clients, {})
    contact = build_contact(reference, as_text(sender.get("id"), MAX_ID_LENGTH))
    return Hints(
        name=as_text(sender.get("name")),
        locale=as_text(raw.get("locale")) or as_text(client.get("locale")),
        zone=as_text(client.get("timezone")) or as_text(raw.get("localTimezone")),
        reference=reference.dump(),
        may_be_guest=True,  # only the list of members says whether they are a guest
        contact="" if reference.kind == PERSONAL else contact.dump(),
    )
