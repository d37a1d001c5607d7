"""Sends cards to Teams through the Bot Connector."""

from __future__ import annotations

import logging
from collections.abc import Callable, Mapping
from contextlib import suppress
from dataclasses import dataclass, replace
from datetime import datetime
from typing import Any
from urllib.parse import quote

from adapters.microsoft import LOGIN_RETRY_SECONDS
from adapters.teams import TeamsConnection
from adapters.teams.api import Connector
from adapters.teams.channels import Channels
from adapters.teams.deep_links import fetch_entrance
from adapters.teams.errors import LOST_CHAT, NO_SUCH_USER
from adapters.teams.files import split_source
from adapters.teams.payloads import BOT
from adapters.teams.people import People
from adapters.teams.pictures import drop_picture
from adapters.teams.reference import CHANNEL, PERSONAL, THREAD, Posted, Reference
from adapters.teams.render import CONTENT_TYPE, render_view, summarise_view
from adapters.teams.spans import Reader
from adapters.text.card_text import mark_as_resent
from bot.domain.expecting import expect
from bot.domain.people.people import IdentityKey, Platform
from bot.phrases import Localizers
from bot.ports import Address, ContentRejected, Deferred, Gone, Uncertain, Undelivered
from bot.ports.files import ByteStream
from bot.ports.messenger import Connection
from bot.ports.rosters import ChannelAccess, RosterPage
from bot.sending.bounded_dict import BoundedDict
from bot.views import Card, View

log = logging.getLogger("plenary.teams")

MOST_VOTERS = 60  # Teams automatically refreshes a card for at most 60 people
MOST_CHATS = 10_000  # private chats that we remember, so that we create each only once


class TeamsMessenger:
    """Posts and edits the messages of one bot."""

    def __init__(self, connector: Connector, localizers: Localizers, now: Callable[[], datetime]) -> None:
        self.people = People(connector, now)
        self.channels = Channels(connector, now)
        self._connector = connector
        self._connection = connector.connection
        self._localizers = localizers
        self._now = now
        self._chats = BoundedDict[IdentityKey, str](MOST_CHATS)
        self._without_targeted: set[str] = set()

    async def post(self, address: Address, card: Card, mark: str, *, repeat: bool) -> str:  # noqa: ARG002
        """Posts a card and returns its reference. A repeated card says so, because we cannot find `mark`."""
        target = await self._find_target(address)
        if repeat:
            card = mark_as_resent(card, self._localizers(card.language))
        activity = self.write_activity(card, await self._find_reader(address, target, card))
        try:
            message = await self.send(target, activity)
        except Gone as gone:
            if address.person is None or LOST_CHAT not in str(gone):
                raise
            target = await self._open_chat_or_defer(address.person, address)
            message = await self.send(target, activity)
        return Posted(target.conversation, message).dump()

    async def edit(self, address: Address, reference: str, card: Card) -> None:
        """Replaces a posted card."""
        posted = Posted.load(reference)
        target = _load_reference(address, self._connection)
        if address.person is not None:  # it was posted in their private chat with us
            target = replace(target, kind=PERSONAL, tenant=address.person.tenant)
        activity = self.write_activity(card, await self._find_reader(address, target, card))
        await self._send_activity("PUT", target, _write_path(posted.conversation, posted.message), activity)

    async def find(self, address: Address, mark: str) -> str | None:  # noqa: ARG002
        """Returns None for “unknown”, because bots cannot read old messages in Teams."""
        return None

    async def find_entrance(self, address: Address) -> ChannelAccess:
        """No channel counts as open, because bots cannot tell whether a team is public."""
        place = _load_reference(address, self._connection)
        return await fetch_entrance(self._connector, place)

    async def list_members(self, address: Address, cursor: str) -> RosterPage:
        return await self.people.list_members(_load_reference(address, self._connection), cursor)

    async def is_closed(self, address: Address) -> bool:
        """Opens the private chat again, which nobody sees.

        Teams also calls an id invalid if it is of another bot or tenant, so only our own id proves anything.
        """
        person, place = expect(address.person), _load_reference(address, self._connection)
        if not place.user or (place.tenant, place.bot) != (person.tenant, f"{BOT}{self._connection.app_id}"):
            raise Gone("no id of this bot is known")
        try:
            await self._create_chat(place, person.tenant, place.user)
        except Gone as gone:
            if NO_SUCH_USER not in str(gone):
                raise
            return True
        return False

    def download(self, connection: Connection, source: str) -> ByteStream:  # noqa: ARG002
        _, url = split_source(source)
        return self._connector.download(url)

    def make_reader(self, zone: str, place: Reference, voters: tuple[str, ...] | None = None) -> Reader:
        """The readers of a card in `place`. Outside private chats, people must mention us."""
        calls = "" if place.kind == PERSONAL else self._connection.name
        return Reader(zone, place.tenant, calls, voters, year=self._now().year)

    def write_activity(self, view: View, reader: Reader) -> dict[str, Any]:
        """The activity that shows a view. It only has a card, because Teams would split text and card."""
        attachment = {"contentType": CONTENT_TYPE, "content": render_view(view, reader, self._localizers)}
        return {"type": "message", "summary": summarise_view(view), "attachments": [attachment]}

    async def send(self, target: Reference, activity: dict[str, Any]) -> str:
        """Posts an activity and returns its id."""
        try:
            return _read_id(
                await self._send_activity("POST", target, _write_path(target.conversation), activity)
            )
        except Gone as gone:
            if LOST_CHAT in str(gone):
                self._chats.clear()  # it may be one of these, and creating a chat again finds it
            raise

    async def replace_answer(self, target: Reference, message: str, activity: dict[str, Any]) -> None:
        """Replaces a message that only one person sees. Among others, that is a targeted message."""
        query = "" if target.kind == PERSONAL else "?isTargetedActivity=true"
        await self._send_activity("PUT", target, _write_path(target.conversation, message) + query, activity)

    async def whisper(self, target: Reference, user: str, activity: dict[str, Any]) -> bool:
        """Posts a message in a conversation of many that only `user` sees; returns whether Teams took it.

        `user` is a person's id for this bot. Some tenants do not have such messages yet.
        """
        if not user or target.tenant in self._without_targeted:
            return False
        path = f"{_write_path(target.conversation)}?isTargetedActivity=true"
        try:
            await self._send_activity("POST", target, path, {**activity, "recipient": {"id": user}})
        except ContentRejected as refused:
            if "Argument" in str(refused):  # not known there; anything else is wrong with this message only
                self._without_targeted.add(target.tenant)
            return False
        except Undelivered:
            return False
        return True

    async def _send_activity(
        self, method: str, target: Reference, path: str, activity: dict[str, Any]
    ) -> dict[str, Any]:
        """Sends a card, and again without its picture if Teams refuses it."""
        try:
            return await self._connector.call(method, target, path, activity)
        except ContentRejected as refused:
            plainer = drop_picture(activity)
            if plainer is None:
                raise
            log.warning("a message is sent without its picture", extra={"reason": str(refused)})
        return await self._connector.call(method, target, path, plainer)

    async def open_chat(self, person: IdentityKey, near: Reference, *others: Reference) -> Reference:
        """Returns the private chat with a person. Teams has only one, however often we ask for it.

        Their Entra id would only work if they had the app themselves. If `near` lacks their id for this bot,
        we look for it there and in the `others`.
        """
        if person not in self._chats:
            user = near.user or await self.people.fetch_bot_id((near, *others), person.user)
            self._chats[person] = await self._create_chat(near, person.tenant, user)
        return Reference(near.service_url, self._chats[person], PERSONAL, near.bot, person.tenant)

    async def _create_chat(self, near: Reference, tenant: str, user: str) -> str:
        parameters = {
            "bot": {"id": near.bot},
            "members": [{"id": user}],
            "isGroup": False,
            "tenantId": tenant,
            "channelData": {"tenant": {"id": tenant}},
        }
        return _read_id(await self._connector.call("POST", near, "", parameters))

    async def _find_reader(self, address: Address, target: Reference, card: Card) -> Reader:
        """Includes the voters in a conversation, if they have their own view of the card."""
        if card.own is None or target.kind == PERSONAL:
            return self.make_reader(address.zone, target)
        if card.own.is_for_all:
            return self.make_reader(address.zone, target, ())
        roster = await self.people.get_roster(target)
        users = (user for platform, _, user in card.own.readers if platform == Platform.TEAMS)
        there = tuple(roster[user].id for user in dict.fromkeys(users) if user in roster)
        reader = self.make_reader(address.zone, target, there[:MOST_VOTERS])
        return replace(reader, crowded=len(there) > MOST_VOTERS or not roster)

    async def _find_target(self, address: Address) -> Reference:
        reference = _load_reference(address, self._connection)
        if address.thread and reference.kind == CHANNEL:  # other conversations have no threads
            first = Posted.load(address.thread).message
            return replace(reference, conversation=f"{reference.conversation}{THREAD}{first}")
        if address.person is None or reference.kind == PERSONAL:
            return reference
        return await self._open_chat_or_defer(address.person, address)

    async def _open_chat_or_defer(self, person: IdentityKey, address: Address) -> Reference:
        """Like `open_chat`, for a message that can also be sent later."""
        places = _list_references(address) or [_load_reference(address, self._connection)]
        try:
            return await self.open_chat(person, *places)
        except Uncertain as error:  # the chat may exist now, but nothing was sent
            raise Deferred(LOGIN_RETRY_SECONDS, str(error)) from error


def _write_path(conversation: str, message: str = "") -> str:
    path = f"/{quote(conversation, safe='')}/activities"
    return f"{path}/{quote(message, safe='')}" if message else path


def _load_reference(address: Address, connection: TeamsConnection) -> Reference:
    """The reference in an address. Without one, builds what we know about every conversation."""
    if references := _list_references(address):
        return references[0]
    key = address.conversation
    if not key.id:
        raise Gone("no conversation of this tenant is known")
    kind = PERSONAL if key.personal else ""
    return Reference(connection.place.service, key.id, kind, f"{BOT}{connection.app_id}", key.tenant)


def _list_references(address: Address) -> list[Reference]:
    """The references in an address that we can read."""
    references = []
    for text in (address.reference, *address.nearby_references):
        with suppress(ValueError):
            references.append(Reference.load(text))
    return references


def _read_id(answer: Mapping[str, Any]) -> str:
    """The id of a new message or chat. Without it we do not know whether it exists."""
    new_id = answer.get("id")
    if not isinstance(new_id, str) or not new_id:
        raise Uncertain("an answer without an id")
    return new_id


@dataclass(frozen=True, slots=True)
class Bots:
    """Implements `Messenger`, `RosterReader`, `AccountReader` and `FileSource` for all bots, by app id."""

    messengers: Mapping[str, TeamsMessenger]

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
        """The bot that is in the conversation."""
        bot = next((reference.bot for reference in _list_references(address)), "")
        return self._get_bot(bot.removeprefix(BOT))

    def _get_bot(self, app_id: str) -> TeamsMessenger:
        """The first bot if this one is unknown or no longer exists."""
        first, *_ = self.messengers.values()
        return self.messengers.get(app_id, first)
