"""Posts and edits cards in Teams, through the Bot Connector (Teams' REST API for bots).

The outbox calls the methods of `Messenger` with an `Address`. That names a conversation, or the private chat
with its `person` if one is set. Replies to a sender use the other methods, with a `Reference`, which has
Teams' own ids for a conversation. An address contains serialised references.

An *activity* is the JSON of a message, and a *targeted* message is one in a channel or group chat that only
one person sees. A person has two ids: their Entra id, which identifies their account (`IdentityKey.user`),
and an id that is specific to this bot (`Reference.user`).

Failures are subclasses of `Undelivered`. `Gone` means that the conversation cannot be reached, and
`ContentRejected` that Teams refuses only this message.
"""

import logging
from collections.abc import Callable, Mapping
from contextlib import suppress
from dataclasses import dataclass, replace
from datetime import datetime
from typing import Any
from urllib.parse import quote

from cachetools import FIFOCache

from adapters.microsoft import LOGIN_RETRY_SECONDS
from adapters.teams import TeamsConnection
from adapters.teams.api import Connector
from adapters.teams.channels import ChannelCache
from adapters.teams.deep_links import fetch_entrance
from adapters.teams.errors import CHAT_NOT_FOUND_CODE, NO_SUCH_USER_MESSAGE
from adapters.teams.files import split_source
from adapters.teams.payloads import BOT_ID_PREFIX
from adapters.teams.people import MemberDirectory
from adapters.teams.pictures import drop_picture
from adapters.teams.reference import CHANNEL, PERSONAL, THREAD_SEPARATOR, MessageReference, Reference
from adapters.teams.render import CARD_CONTENT_TYPE, render_view, summarise_view
from adapters.teams.spans import Audience
from adapters.text.card_text import mark_as_resent
from bot.domain.expecting import expect
from bot.domain.people.people import IdentityKey, Platform
from bot.phrases import Localizers
from bot.ports import Address, ContentRejected, Deferred, Gone, Uncertain, Undelivered
from bot.ports.files import ByteStream
from bot.ports.messenger import Connection
from bot.ports.rosters import ChannelAccess, RosterPage
from bot.views import Card, View

log = logging.getLogger("plenary.teams")

MAX_REFRESHED_USERS = 60  # Teams automatically refreshes a card for at most 60 people
MAX_CACHED_CHATS = 10_000  # private chats that we remember, so that we create each only once


class TeamsMessenger:
    """Posts and edits the messages of one bot."""

    def __init__(self, connector: Connector, localizers: Localizers, now: Callable[[], datetime]) -> None:
        self.people = MemberDirectory(connector, now)
        self.channels = ChannelCache(connector, now)
        self._connector = connector
        self._connection = connector.connection
        self._localizers = localizers
        self._now = now
        self._private_chat_ids = FIFOCache[IdentityKey, str](MAX_CACHED_CHATS)

    async def post(self, address: Address, card: Card, mark: str, *, repeat: bool) -> str:  # noqa: ARG002
        """Posts a card and returns its reference.

        `repeat` means that an earlier attempt may have arrived. On other platforms, `find` looks for that
        attempt by its `mark`. Bots cannot search Teams, so the card says instead that it may be a duplicate.
        """
        target = await self._find_target(address)
        if repeat:
            card = mark_as_resent(card, self._localizers(card.language))
        activity = self.build_activity(card, await self._fetch_audience(address, target, card))
        try:
            message_id = await self.send(target, activity)
        except Gone as error:
            # Teams may report a private chat as not found although it exists. Opening it again finds it.
            if address.person is None or CHAT_NOT_FOUND_CODE not in str(error):
                raise
            target = await self._open_chat_or_defer(address.person, address)
            message_id = await self.send(target, activity)
        return MessageReference(target.conversation, message_id).dump()

    async def edit(self, address: Address, reference: str, card: Card) -> None:
        """Replaces a posted card."""
        message = MessageReference.load(reference)
        target = _load_reference(address, self._connection)
        if address.person is not None:  # it was posted in their private chat with us
            target = replace(target, kind=PERSONAL, tenant=address.person.tenant)
        activity = self.build_activity(card, await self._fetch_audience(address, target, card))
        path = _build_activity_path(message.conversation, message.message)
        await self._send_activity("PUT", target, path, activity)

    async def find(self, address: Address, mark: str) -> str | None:  # noqa: ARG002
        """Returns None for “unknown”, because bots cannot read old messages in Teams."""
        return None

    async def find_entrance(self, address: Address) -> ChannelAccess:
        """Returns a conversation's link and name.

        No channel counts as open to everybody, because bots cannot tell whether a team is public.
        """
        conversation = _load_reference(address, self._connection)
        return await fetch_entrance(self._connector, conversation)

    async def list_members(self, address: Address, cursor: str) -> RosterPage:
        return await self.people.list_members(_load_reference(address, self._connection), cursor)

    async def is_closed(self, address: Address) -> bool:
        """Whether the account of the address's `person` is closed.

        It finds out by opening their private chat, which they do not notice. Teams answers “no such user” for
        a closed account, but also for a user id that belongs to another bot or tenant. The method therefore
        raises `Gone` unless the address has their id for this bot and their tenant.
        """
        person = expect(address.person)
        conversation = _load_reference(address, self._connection)
        is_this_bot = conversation.bot == f"{BOT_ID_PREFIX}{self._connection.app_id}"
        if not (conversation.user and is_this_bot and conversation.tenant == person.tenant):
            raise Gone("no id of this bot is known")
        try:
            await self._create_chat(conversation, person.tenant, conversation.user)
        except Gone as error:
            if NO_SUCH_USER_MESSAGE not in str(error):
                raise
            return True
        return False

    def download(self, connection: Connection, source: str) -> ByteStream:  # noqa: ARG002
        _, url = split_source(source)
        return self._connector.download(url)

    def build_audience(
        self, zone: str, conversation: Reference, refreshed_users: tuple[str, ...] | None = None
    ) -> Audience:
        """Returns what the renderer must know about the readers of a card in this conversation.

        Outside private chats, they must mention the bot by its name. `refreshed_users` are the people for
        whom Teams fetches a personal view of the card, such as their ballot. It is None if the card has no
        personal views.
        """
        bot_name = "" if conversation.kind == PERSONAL else self._connection.name
        return Audience(zone, conversation.tenant, bot_name, refreshed_users, year=self._now().year)

    def build_activity(self, view: View, audience: Audience) -> dict[str, Any]:
        """Builds the activity that shows a view.

        It has no text besides the card, because Teams would split the two into separate messages.
        """
        attachment = {
            "contentType": CARD_CONTENT_TYPE,
            "content": render_view(view, audience, self._localizers),
        }
        return {"type": "message", "summary": summarise_view(view), "attachments": [attachment]}

    async def send(self, target: Reference, activity: dict[str, Any]) -> str:
        """Posts an activity and returns its id."""
        path = _build_activity_path(target.conversation)
        try:
            return _read_id(await self._send_activity("POST", target, path, activity))
        except Gone as error:
            if CHAT_NOT_FOUND_CODE in str(error):
                self._private_chat_ids.clear()  # the chat may be a cached one, and creating it again finds it
            raise

    async def edit_private_message(
        self, target: Reference, message_id: str, activity: dict[str, Any]
    ) -> None:
        """Replaces a message that only one person sees.

        Outside a private chat, that is a targeted message.
        """
        query = "" if target.kind == PERSONAL else "?isTargetedActivity=true"
        path = _build_activity_path(target.conversation, message_id) + query
        await self._send_activity("PUT", target, path, activity)

    async def send_targeted(self, target: Reference, user: str, activity: dict[str, Any]) -> bool:
        """Posts a message that only `user` sees in a channel or group chat.

        Returns whether Teams accepted it. `user` is the person's id for this bot. Some tenants do not support
        targeted messages yet. Their error is the same as for one bad message, so every message tries again.
        """
        if not user:
            return False
        path = f"{_build_activity_path(target.conversation)}?isTargetedActivity=true"
        try:
            await self._send_activity("POST", target, path, {**activity, "recipient": {"id": user}})
        except Undelivered:
            return False
        return True

    async def _send_activity(
        self, method: str, target: Reference, path: str, activity: dict[str, Any]
    ) -> dict[str, Any]:
        """Sends a card, and again without its picture if Teams refuses it."""
        try:
            return await self._connector.call(method, target, path, activity)
        except ContentRejected as error:
            without_picture = drop_picture(activity)
            if without_picture is None:
                raise
            log.warning("a message is sent without its picture", extra={"reason": str(error)})
        return await self._connector.call(method, target, path, without_picture)

    async def open_chat(self, person: IdentityKey, conversation: Reference, *others: Reference) -> Reference:
        """Returns the private chat with a person. Teams has only one, however often we create it.

        To create it, we need their id for this bot, because their Entra id would only work if they had
        installed the app themselves. If `conversation` does not have that id, we look for the person among
        the members of `conversation` and of the `others`.
        """
        if person not in self._private_chat_ids:
            user = conversation.user
            if not user:
                user = await self.people.fetch_bot_user_id((conversation, *others), person.user)
            self._private_chat_ids[person] = await self._create_chat(conversation, person.tenant, user)
        return Reference(
            conversation.service_url,
            self._private_chat_ids[person],
            PERSONAL,
            conversation.bot,
            person.tenant,
        )

    async def _create_chat(self, conversation: Reference, tenant: str, user: str) -> str:
        """Creates or finds the private chat with `user`, and returns its id.

        `conversation` only provides the service URL and the bot's id.
        """
        parameters = {
            "bot": {"id": conversation.bot},
            "members": [{"id": user}],
            "isGroup": False,
            "tenantId": tenant,
            "channelData": {"tenant": {"id": tenant}},
        }
        return _read_id(await self._connector.call("POST", conversation, path="", body=parameters))

    async def _fetch_audience(self, address: Address, target: Reference, card: Card) -> Audience:
        """Describes who reads a card, including the conversation's members who have a personal view of it."""
        personal_view = card.own  # what some readers see instead of the card, such as their ballot
        if personal_view is None or target.kind == PERSONAL:
            return self.build_audience(address.zone, target)
        if personal_view.is_for_all:  # so nobody has to be listed
            return self.build_audience(address.zone, target, refreshed_users=())
        roster = await self.people.get_roster(target)
        entra_ids = (user for platform, _, user in personal_view.readers if platform == Platform.TEAMS)
        bot_user_ids = tuple(roster[user].id for user in dict.fromkeys(entra_ids) if user in roster)
        audience = self.build_audience(
            address.zone, target, refreshed_users=bot_user_ids[:MAX_REFRESHED_USERS]
        )
        # `is_crowded` says that Teams may not fetch the personal view for all who have one. An empty roster
        # (list of members) means that we could not fetch it.
        may_miss_readers = len(bot_user_ids) > MAX_REFRESHED_USERS or not roster
        return replace(audience, is_crowded=may_miss_readers)

    async def _find_target(self, address: Address) -> Reference:
        """Returns where to post for an address.

        This is a channel's thread, a conversation, or the person's private chat.
        """
        reference = _load_reference(address, self._connection)
        if address.thread and reference.kind == CHANNEL:  # other conversations have no threads
            first_message_id = MessageReference.load(address.thread).message
            return replace(
                reference, conversation=f"{reference.conversation}{THREAD_SEPARATOR}{first_message_id}"
            )
        if address.person is None or reference.kind == PERSONAL:
            return reference
        return await self._open_chat_or_defer(address.person, address)

    async def _open_chat_or_defer(self, person: IdentityKey, address: Address) -> Reference:
        """Like `open_chat`, but raises `Deferred` if the outcome is uncertain.

        The message is then sent later.
        """
        conversations = _list_references(address) or [_load_reference(address, self._connection)]
        try:
            return await self.open_chat(person, *conversations)
        except Uncertain as error:  # the chat may exist now, but nothing was sent
            raise Deferred(LOGIN_RETRY_SECONDS, str(error)) from error


def _build_activity_path(conversation_id: str, message_id: str = "") -> str:
    path = f"/{quote(conversation_id, safe='')}/activities"
    return f"{path}/{quote(message_id, safe='')}" if message_id else path


def _load_reference(address: Address, connection: TeamsConnection) -> Reference:
    """Returns the first reference in an address. If it has none, builds one with the default service URL."""
    if references := _list_references(address):
        return references[0]
    key = address.conversation
    if not key.id:
        raise Gone("no conversation of this tenant is known")
    kind = PERSONAL if key.personal else ""
    return Reference(
        service_url=connection.cloud_urls.service,
        conversation=key.id,
        kind=kind,
        bot=f"{BOT_ID_PREFIX}{connection.app_id}",
        tenant=key.tenant,
    )


def _list_references(address: Address) -> list[Reference]:
    """Returns the address's own reference, then those of other conversations that its `person` may be in.

    It skips any reference that cannot be parsed.
    """
    references = []
    for text in (address.reference, *address.nearby_references):
        with suppress(ValueError):
            references.append(Reference.load(text))
    return references


def _read_id(response: Mapping[str, Any]) -> str:
    """Returns the id of a new message or chat. Raises if it is missing, because then it may not exist."""
    new_id = response.get("id")
    if not isinstance(new_id, str) or not new_id:
        raise Uncertain("an answer without an id")
    return new_id


@dataclass(frozen=True, slots=True)
class MultiBotMessenger:
    """Passes each call on to the right bot.

    It implements `Messenger`, `RosterReader`, `AccountReader` and `FileSource`.
    """

    messengers: Mapping[str, TeamsMessenger]
    """The messenger of each bot, by app id."""

    async def post(self, address: Address, card: Card, mark: str, *, repeat: bool) -> str:
        return await self._find_bot(address).post(address, card, mark, repeat=repeat)

    async def edit(self, address: Address, reference: str, card: Card) -> None:
        await self._find_bot(address).edit(address, reference, card)

    async def find(self, address: Address, mark: str) -> str | None:
        return await self._find_bot(address).find(address, mark)

    async def find_entrance(self, address: Address) -> ChannelAccess:
        return await self._find_bot(address).find_entrance(address)

    async def list_members(self, address: Address, cursor: str) -> RosterPage:
        return await self._find_bot(address).list_members(address, cursor)

    async def is_closed(self, address: Address) -> bool:
        return await self._find_bot(address).is_closed(address)

    def download(self, connection: Connection, source: str) -> ByteStream:
        app_id, _ = split_source(source)
        return self._get_bot(app_id).download(connection, source)

    def _find_bot(self, address: Address) -> TeamsMessenger:
        """Returns the messenger of the bot that is in the conversation."""
        bot = next((reference.bot for reference in _list_references(address)), "")
        return self._get_bot(bot.removeprefix(BOT_ID_PREFIX))

    def _get_bot(self, app_id: str) -> TeamsMessenger:
        """Returns the messenger for this app id.

        If that bot is unknown or has been removed, it returns the first messenger.
        """
        first, *_ = self.messengers.values()
        return self.messengers.get(app_id, first)
