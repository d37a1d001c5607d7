"""Sends cards to Teams through the Bot Connector."""

from __future__ import annotations

import logging
from collections.abc import Callable, Iterable, Mapping
from contextlib import suppress
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from typing import Any
from urllib.parse import quote

import aiohttp
import orjson
from yarl import URL

from adapters.chat.answer_cache import AnswerCache
from adapters.microsoft import PAUSE, Login
from adapters.teams import TeamsConnection
from adapters.teams.clouds import GCC
from adapters.teams.errors import ELSEWHERE, LOST_CHAT, Pace, explain_status
from adapters.teams.payloads import BOT, LONGEST_ID, as_list, as_object, as_text
from adapters.teams.reference import CHANNEL, PERSONAL, THREAD, Posted, Reference
from adapters.teams.render import CONTENT_TYPE, render_view, summarise_view
from adapters.teams.spans import Reader
from adapters.text.card_text import mark_repeated
from bot.domain.people.people import IdentityKey, Platform
from bot.phrases import Speeches
from bot.ports import Address, Deferred, Gone, Spoilt, Throttled, Uncertain, Undelivered
from bot.requests import Hints
from bot.sending.bounded_dict import Latest
from bot.views import Card, View

TIMEOUT = aiohttp.ClientTimeout(total=10, sock_connect=2)
MOST_LOOKUPS = 5  # of people mentioned in one message
MOST_PAGES = 4  # of a roster, 500 members each
MOST_VOTERS = 60  # Teams automatically refreshes a card for at most 60 people
ROSTER_KEPT = timedelta(hours=1)
MOST_CHATS = 10_000  # private chats that we remember, so that we create each only once

log = logging.getLogger("plenary.teams")


@dataclass(frozen=True, slots=True)
class Member:
    """A member of a conversation: their id for this bot, and the tenant of their account."""

    id: str
    home: str = ""


class TeamsMessenger:
    """The messenger of one connection. It only sends our token to known hosts."""

    def __init__(
        self,
        connection: TeamsConnection,
        session: aiohttp.ClientSession,
        login: Login,
        speeches: Speeches,
        now: Callable[[], datetime],
    ) -> None:
        self._connection = connection
        self._session = session
        self._login = login
        self._speeches = speeches
        self._chats = Latest[IdentityKey, str](MOST_CHATS)
        self._now = now
        self._pace = Pace(now)
        self._rosters = AnswerCache[Mapping[str, Member]](now, {}, ROSTER_KEPT)
        self._newcomers = AnswerCache[Member](now, Member(""), ROSTER_KEPT)
        self._without_targeted: set[str] = set()

    async def post(self, address: Address, card: Card, mark: str, *, repeat: bool) -> str:  # noqa: ARG002
        """Posts a card and returns its reference. A repeated card says so, because we cannot find `mark`."""
        target = await self._find_target(address)
        if repeat:
            card = mark_repeated(card, self._speeches(card.language))
        activity = self.message(card, await self._find_reader(address, target, card))
        try:
            message = await self.send(target, activity)
        except Gone as gone:
            if address.person is None or target.kind != PERSONAL or LOST_CHAT not in str(gone):
                raise
            target = await self._open_chat(address.person, target)
            message = await self.send(target, activity)
        return Posted(target.conversation, message).dump()

    async def edit(self, address: Address, reference: str, card: Card) -> None:
        """Replaces a posted card."""
        posted = Posted.load(reference)
        target = _load_reference(address, self._connection)
        if address.person is not None:  # it was posted in their private chat with us
            target = replace(target, kind=PERSONAL)
        activity = self.message(card, await self._find_reader(address, target, card))
        await self._call("PUT", target, _write_path(posted.conversation, posted.message), activity)

    async def find(self, address: Address, mark: str) -> str | None:  # noqa: ARG002
        """Returns None for “unknown”, because bots cannot read old messages in Teams."""
        return None

    def reader(self, zone: str, place: Reference, voters: tuple[str, ...] | None = None) -> Reader:
        """The readers of a card in `place`. Outside private chats, people must mention us."""
        calls = "" if place.kind == PERSONAL else self._connection.name
        return Reader(zone, place.tenant, calls, voters, year=self._now().year)

    def message(self, view: View, reader: Reader) -> dict[str, Any]:
        """The activity that shows a view. It only has a card, because Teams would split text and card."""
        attachment = {"contentType": CONTENT_TYPE, "content": render_view(view, reader, self._speeches)}
        return {"type": "message", "summary": summarise_view(view), "attachments": [attachment]}

    async def send(self, target: Reference, activity: dict[str, Any]) -> str:
        """Posts an activity and returns its id."""
        try:
            return _read_id(await self._call("POST", target, _write_path(target.conversation), activity))
        except Gone as gone:
            if LOST_CHAT in str(gone):
                self._chats.clear()  # it may be one of these, and creating a chat again finds it
            raise

    async def replace_answer(self, target: Reference, message: str, activity: dict[str, Any]) -> None:
        await self._call("PUT", target, _write_path(target.conversation, message), activity)

    async def whisper(self, target: Reference, user: str, activity: dict[str, Any]) -> bool:
        """Posts a message in a conversation of many that only `user` sees; returns whether Teams took it.

        `user` is a person's id for this bot. Some tenants do not have such messages yet.
        """
        if not user or target.tenant in self._without_targeted:
            return False
        path = f"{_write_path(target.conversation)}?isTargetedActivity=true"
        try:
            await self._call("POST", target, path, {**activity, "recipient": {"id": user}})
        except Spoilt as refused:
            if "Argument" in str(refused):  # not known there; anything else is wrong with this message only
                self._without_targeted.add(target.tenant)
            return False
        except Undelivered:
            return False
        return True

    async def chat_with(self, person: IdentityKey, near: Reference) -> Reference:
        """Returns the private chat with a person, on the service of a known conversation."""
        if person not in self._chats:
            parameters = {
                "bot": {"id": near.bot},
                "members": [{"id": person.user}],
                "isGroup": False,
                "tenantId": person.tenant,
                "channelData": {"tenant": {"id": person.tenant}},
            }
            self._chats[person] = _read_id(await self._call("POST", near, "", parameters))
        return Reference(near.service_url, self._chats[person], PERSONAL, near.bot, person.tenant)

    async def members(self, near: Reference, ids: Iterable[str]) -> dict[str, str]:
        """Returns the Entra ids of members by the ids that this bot knows, as far as we find them."""
        entra_ids: dict[str, str] = {}
        for known_as in list(ids)[:MOST_LOOKUPS]:
            with suppress(Undelivered):
                if entra_id := _read_entra_id(await self._fetch_member(near, known_as)):
                    entra_ids[known_as] = entra_id
        return entra_ids

    async def profile(self, near: Reference, user: str) -> Hints:
        """Returns the name and mail address of a member, according to the tenant."""
        member = await self._fetch_member(near, user)
        # Only a guest's own tenant could confirm their address.
        is_own = member.get("tenantId") in (None, near.tenant)
        mail = as_text(member.get("email")) if is_own else ""
        return Hints(name=as_text(member.get("name")), mail=mail, workspace=_read_domain(member))

    async def find_home(self, near: Reference, user: str) -> str:
        """The tenant of a member's account, which differs in shared channels; empty if it is unknown."""
        roster = await self._get_roster(near)
        member = roster.get(user)
        if member is None and roster:

            async def fetch() -> Member:
                return _read_member(await self._fetch_member(near, user), near.tenant)

            member = await self._newcomers.get(f"{near.root}/{user}", fetch)
        return member.home if member else ""

    async def _fetch_member(self, near: Reference, user: str) -> dict[str, Any]:
        return await self._call("GET", near, f"/{quote(near.root, safe='')}/members/{quote(user, safe='')}")

    async def _find_reader(self, address: Address, target: Reference, card: Card) -> Reader:
        """Includes the voters in a conversation, if they have their own view of the card."""
        if card.own is None or target.kind == PERSONAL:
            return self.reader(address.zone, target)
        if card.own.label:
            return self.reader(address.zone, target, ())
        roster = await self._get_roster(target)
        users = (user for platform, _, user in card.own.readers if platform == Platform.TEAMS)
        there = tuple(roster[user].id for user in dict.fromkeys(users) if user in roster)
        seen = self.reader(address.zone, target, there[:MOST_VOTERS])
        return replace(seen, crowded=len(there) > MOST_VOTERS or not roster)

    async def _get_roster(self, near: Reference) -> Mapping[str, Member]:
        return await self._rosters.get(near.root, lambda: self._fetch_roster(near))

    async def _fetch_roster(self, near: Reference) -> Mapping[str, Member]:
        """The members of a conversation, by their Entra ids and by their ids for this bot.

        Private and shared channels have members of their own.
        """
        roster: dict[str, Member] = {}
        path = f"/{quote(near.root, safe='')}/pagedmembers?pageSize=500"
        more = ""
        for _ in range(MOST_PAGES):
            page = await self._call("GET", near, path + more)
            for entry in map(as_object, as_list(page.get("members"))):
                if (member := _read_member(entry, near.tenant)).id:
                    roster |= {member.id: member, _read_entra_id(entry) or member.id: member}
            token = page.get("continuationToken")
            if not isinstance(token, str) or not token:
                break
            more = f"&continuationToken={quote(token, safe='')}"
        return roster

    async def _find_target(self, address: Address) -> Reference:
        reference = _load_reference(address, self._connection)
        if address.under and reference.kind == CHANNEL:  # other conversations have no threads
            first = Posted.load(address.under).message
            return replace(reference, conversation=f"{reference.conversation}{THREAD}{first}")
        if address.person is None or reference.kind == PERSONAL:
            return reference
        return await self._open_chat(address.person, reference)

    async def _open_chat(self, person: IdentityKey, near: Reference) -> Reference:
        """Like `chat_with`, for a message that can also be sent later."""
        try:
            return await self.chat_with(person, near)
        except Uncertain as error:  # the chat may exist now, but nothing was sent
            raise Deferred(PAUSE, str(error)) from error

    async def _call(
        self, method: str, target: Reference, path: str, body: dict[str, Any] | None = None
    ) -> dict[str, Any]:
        if not self._connection.serves(target.service_url):
            log.error("a service URL is on no known host; nothing was sent")
            raise Gone("the service URL is on no known host")
        url = f"{target.service_url.rstrip('/')}/v3/conversations{path}"
        token = await self._login.token()
        status, headers, answer = await self._exchange(method, url, token, body)
        if status == 401:  # the token was withdrawn early; try once with a new one
            self._login.forget(token)
            status, headers, answer = await self._exchange(method, url, await self._login.token(), body)
        if not 200 <= status < 300:
            refusal = explain_status(status, headers.get("Retry-After", ""), answer)
            if ELSEWHERE in str(refusal) and target.service_url != GCC.service:
                return await self._call(method, replace(target, service_url=GCC.service), path, body)
            if status == 429 and isinstance(refusal, Deferred):
                refusal = self._pace.apply(target.tenant, target.conversation, refusal)
            log.warning("the Bot Connector refused", extra={"reason": str(refusal)})
            raise refusal
        try:
            return as_object(orjson.loads(answer))
        except ValueError:
            return {}

    async def _exchange(
        self, method: str, url: str, token: str, body: dict[str, Any] | None
    ) -> tuple[int, Mapping[str, str], bytes]:
        headers = {"Authorization": f"Bearer {token}", "Content-Type": "application/json"}
        content = None if body is None else orjson.dumps(body)
        options: dict[str, Any] = {"headers": headers, "timeout": TIMEOUT, "allow_redirects": False}
        address = URL(url, encoded=True)
        try:
            async with self._session.request(method, address, data=content, **options) as response:
                return response.status, response.headers, await response.read()
        except (aiohttp.ClientConnectorError, aiohttp.ConnectionTimeoutError) as error:
            raise Throttled(PAUSE, f"unreachable: {type(error).__name__}") from error  # nothing was sent
        except (aiohttp.ClientError, TimeoutError) as error:
            raise Uncertain(type(error).__name__) from error


def _write_path(conversation: str, message: str = "") -> str:
    path = f"/{quote(conversation, safe='')}/activities"
    return f"{path}/{quote(message, safe='')}" if message else path


def _load_reference(address: Address, connection: TeamsConnection) -> Reference:
    """The reference in an address. Without one, builds what we know about every conversation."""
    try:
        return Reference.load(address.reference)
    except ValueError:
        kind = PERSONAL if address.conversation.personal and address.conversation.id else ""
        bot = f"{BOT}{connection.app_id}"
        tenant = address.conversation.tenant
        return Reference(connection.place.service, address.conversation.id, kind, bot, tenant)


def _read_entra_id(member: Mapping[str, Any]) -> str:
    """A member's Entra id. It is documented as objectId, but Microsoft's library reads aadObjectId."""
    return as_text(member.get("aadObjectId") or member.get("objectId"))


def _read_member(member: Mapping[str, Any], here: str) -> Member:
    """A member of a conversation in the tenant `here`. Guests have an account of this tenant."""
    home, is_guest = as_text(member.get("tenantId")), "#EXT#" in as_text(member.get("userPrincipalName"))
    return Member(as_text(member.get("id"), LONGEST_ID), here if is_guest else home)


def _read_domain(member: Mapping[str, Any]) -> str:
    """The tenant's own domain. Its display name needs a permission that bots do not have."""
    domain = as_text(member.get("userPrincipalName")).rpartition("@")[2]
    return domain.removesuffix(".onmicrosoft.com")


def _read_id(answer: Mapping[str, Any]) -> str:
    """The id of a new message or chat. Without it we do not know whether it exists."""
    new_id = answer.get("id")
    if not isinstance(new_id, str) or not new_id:
        raise Uncertain("an answer without an id")
    return new_id


@dataclass(frozen=True, slots=True)
class Bots:
    """Implements `bot.ports.Messenger` for the tenants of all bots. `messengers` are by app id."""

    messengers: Mapping[str, TeamsMessenger]

    async def post(self, address: Address, card: Card, mark: str, *, repeat: bool) -> str:
        return await self._find_bot(address).post(address, card, mark, repeat=repeat)

    async def edit(self, address: Address, reference: str, card: Card) -> None:
        await self._find_bot(address).edit(address, reference, card)

    async def find(self, address: Address, mark: str) -> str | None:
        return await self._find_bot(address).find(address, mark)

    def _find_bot(self, address: Address) -> TeamsMessenger:
        """The bot that is in the conversation; the first one if that is unknown or no longer exists."""
        first, *_ = self.messengers.values()
        try:
            bot = Reference.load(address.reference).bot
        except ValueError:
            return first
        return self.messengers.get(bot.removeprefix(BOT), first)
