"""Reads activities. Every field is checked for its type and length.

Everybody with a valid token can send any body, so this module only raises `Refused`.
"""

from __future__ import annotations

from base64 import b64encode
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, replace
from datetime import UTC, datetime
from hashlib import sha256
from typing import Any

from adapters.chat.asgi import Refused
from adapters.chat.fields import is_storable
from adapters.chat.ranking import is_place, parse_entry
from adapters.teams import TeamsConnection
from adapters.teams.reference import PERSONAL, Posted, Reference
from adapters.text.emoji_names import replace_emoji_names
from bot.domain.people.people import IdentityKey, Platform
from bot.requests import Args, ConversationKey, Hints, Request

Json = Mapping[str, Any]

VERB = "plenary"
"""Marks our own card actions among those of other apps."""

INPUT = "input."
"""Prefix for the ids of inputs, so that none of them can replace `command`, `args` or `fields`."""

MENU = "menu"
"""The data of an action that names a menu of the card. Its choice is the last argument."""

ONCE = "once"
"""A value that identifies a shown form, because Teams gives every submission a new id."""

REFRESHED = "refreshed"
"""The data of an action that marks the people for whom Teams refreshes the message."""
LENGTH_OF_MARK = 4

EDIT = "editMessage"
LONGEST_ID = 512
LONGEST_NAME = 200
MOST_ENTITIES = 64
BOT = "28:"
TWO_PEOPLE = "@unq.gbl.spaces"
"""The end of the id of a chat between two people. Their chats with us have other ids."""


def as_object(value: object) -> dict[str, Any]:
    """Returns the value if it is an object, otherwise an empty one."""
    return value if isinstance(value, dict) else {}


def mark_person(user: str) -> str:
    """A short mark for a person's id, so that sixty of them fit into each button."""
    return b64encode(sha256(user.encode("utf-8", "replace")).digest()[:3]).decode()


def as_list(value: object) -> list[Any]:
    """Returns the value if it is a list, otherwise an empty one."""
    return value if isinstance(value, list) else []


def as_text(value: object, limit: int = LONGEST_NAME) -> str:
    """Returns the value if it is a text, cut to `limit` and without NUL, which PostgreSQL cannot store."""
    return value[:limit].replace("\0", "") if isinstance(value, str) else ""


def list_mentions(raw: Json) -> Iterator[tuple[dict[str, Any], str]]:
    """Yields everybody who is mentioned, with the tag that represents them in the text."""
    for entity in map(as_object, as_list(raw.get("entities"))[:MOST_ENTITIES]):
        if entity.get("type") == "mention":
            yield as_object(entity.get("mentioned")), as_text(entity.get("text"))


def _require_id(value: object, what: str) -> str:
    if not isinstance(value, str) or not 0 < len(value) <= LONGEST_ID or not value.isprintable():
        raise Refused(400, f"{what} is missing or is no id")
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
        return as_text(as_object(self.raw.get("from")).get("id"), LONGEST_ID)

    @property
    def by_bot(self) -> bool:
        """Whether a bot wrote it. We never answer bots, because that could continue forever."""
        return as_object(self.raw.get("from")).get("role") == "bot" or self.sender.startswith(BOT)

    @property
    def is_addressed(self) -> bool:
        """Whether it is for us: in a private chat, with a mention, or as a slash command."""
        if self.conversation.personal or as_object(self.raw.get("recipient")).get("isTargeted") is True:
            return True
        return any(mentioned.get("id") == self.thread.bot for mentioned, _ in list_mentions(self.raw))

    @property
    def is_refresh(self) -> bool:
        """Whether a client only updates a card, without any action by a person."""
        automatic = as_object(self.raw.get("value")).get("trigger") == "automatic"
        return automatic and self.name == "adaptiveCard/action"

    @property
    def is_edit(self) -> bool:
        """Whether it is a new version of an earlier message."""
        return (
            self.type == "messageUpdate" and as_object(self.raw.get("channelData")).get("eventType") == EDIT
        )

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

    def _concerns_us(self, members: str) -> bool:
        changed = (as_object(member).get("id") for member in as_list(self.raw.get(members)))
        return self.type == "conversationUpdate" and self.thread.bot in changed

    def loses_answer(self, data: Json) -> bool:
        """Whether the answer to this press disappears when the message changes, without a refresh."""
        marks = data.get(REFRESHED)
        if not isinstance(marks, str):
            return False
        kept = (marks[at : at + LENGTH_OF_MARK] for at in range(0, len(marks), LENGTH_OF_MARK))
        return mark_person(self.sender) not in kept

    @property
    def data(self) -> Json | None:
        """The data of one of our buttons, or None."""
        value = as_object(self.raw.get("value"))
        return value if "command" in value else None

    def request(
        self, command: str, args: Args, *, clicked_at: datetime | None = None, form: str = ""
    ) -> Request:
        return Request(
            f"teams:{self.id}", self.identity, self.conversation, command, args, clicked_at, self.hints,
            form=form, unasked=self.is_refresh,
        )  # fmt: skip

    @property
    def installed_in(self) -> str:
        """The chat or channel to which we were added. All events of one installation name the same."""
        settings = as_object(as_object(self.raw.get("channelData")).get("settings"))
        return as_text(as_object(settings.get("selectedChannel")).get("id")) or self.conversation.id

    def clicked_at(self, now: datetime) -> datetime:
        """The time of a button press according to Teams, in aware UTC; `now` if it is invalid."""
        try:
            at = datetime.fromisoformat(as_text(self.raw.get("timestamp")))
            return at.astimezone(UTC) if at.tzinfo else at.replace(tzinfo=UTC)
        except (ValueError, OverflowError):
            return now


def read_activity(raw: Json, connection: TeamsConnection) -> Arrival:
    """Reads a parsed body that has a type; raises `Refused`."""
    place, sender = as_object(raw.get("conversation")), as_object(raw.get("from"))
    home = _read_tenant(raw)
    tenant = _require_id(place.get("tenantId") or home, "the tenant")
    thread = _read_thread(raw, place, sender, tenant, connection)
    if thread.kind == PERSONAL and tenant != home:
        raise Refused(403, "a private chat names two tenants")
    root = thread.root
    kept = thread if root == thread.conversation else replace(thread, conversation=root)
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
        _read_hints(raw, sender, kept),
    )


def _read_tenant(raw: Json) -> str:
    tenant = as_object(as_object(raw.get("channelData")).get("tenant")).get("id")
    if not isinstance(tenant, str) or not tenant:
        raise Refused(403, "the activity names no tenant")
    return _require_id(tenant, "the tenant")


def _read_thread(raw: Json, place: Json, sender: Json, tenant: str, connection: TeamsConnection) -> Reference:
    channel = as_object(raw.get("channelData"))
    kind = as_text(place.get("conversationType")) or (
        "groupChat" if place.get("isGroup") is True else PERSONAL
    )
    if as_text(place.get("id"), LONGEST_ID).endswith(TWO_PEOPLE):
        kind = "groupChat"  # another person reads it too
    return Reference(
        service_url=as_text(raw.get("serviceUrl"), LONGEST_ID),
        conversation=_require_id(place.get("id"), "the conversation"),
        kind=kind,
        bot=as_text(as_object(raw.get("recipient")).get("id")) or f"{BOT}{connection.app_id}",
        tenant=tenant,
        user=as_text(sender.get("id"), LONGEST_ID) if kind == PERSONAL else "",
        team=as_text(as_object(channel.get("team")).get("id")),
        channel=as_text(as_object(channel.get("channel")).get("id")),
    )


def _read_hints(raw: Json, sender: Json, kept: Reference) -> Hints:
    clients = (
        entity
        for entity in map(as_object, as_list(raw.get("entities")))
        if entity.get("type") == "clientInfo"
    )
    client: Json = next(clients, {})
    return Hints(
        name=as_text(sender.get("name")),
        locale=as_text(raw.get("locale")) or as_text(client.get("locale")),
        zone=as_text(client.get("timezone")) or as_text(raw.get("localTimezone")),
        reference=kept.dump(),
    )


def parse_button(data: object) -> tuple[str, Args]:
    """Returns the command and arguments of one of our buttons or forms."""
    values = as_object(data)
    command, args, fields = values.get("command"), values.get("args"), values.get("fields")
    if not isinstance(command, str) or len(command) > LONGEST_NAME:
        raise Refused(400, "the action names no command")
    if isinstance(fields, dict):
        inputs = {key.removeprefix(INPUT): value for key, value in values.items() if key.startswith(INPUT)}
        named = {**fields, **{name: _read_input(name, value) for name, value in inputs.items()}}
        if all(map(is_storable, named.values())):
            return command, Args.from_form(named)
    elif isinstance(args, list):
        tokens = [*args, values.get(as_text(values[MENU]))] if MENU in values else args
        if all(map(is_storable, tokens)):
            return command, Args.from_button(*tokens)
    raise Refused(400, "the action's arguments are not texts")


def list_written(data: object) -> list[str]:
    """What somebody wrote into a form."""
    written = (value for key, value in as_object(data).items() if key.startswith(INPUT))
    return [value for value in written if isinstance(value, str)]


def _read_input(name: str, value: object) -> object:
    """The value of an input. Some clients send numbers instead of text."""
    if is_place(name) and isinstance(value, int | float) and not isinstance(value, bool):
        value = f"{value:g}"
    return parse_entry(name, replace_emoji_names(value)) if isinstance(value, str) else value
