"""Posts, edits and finds messages in a Slack workspace, and reads who is in its channels."""

from __future__ import annotations

import logging

from slack_sdk.web.async_client import AsyncWebClient
from slack_sdk.web.async_slack_response import AsyncSlackResponse

from adapters.chat.json_fields import list_at, optional_text_at, value_at
from adapters.slack import SlackConnection
from adapters.slack.api import call_slack
from adapters.slack.errors import UNABLE
from adapters.slack.files import Files
from adapters.slack.people import parse_profile
from adapters.slack.pictures import Send, send_content
from adapters.slack.render import render_message
from adapters.slack.spans import Json, Place, write_channel_link
from adapters.text.card_text import mark_as_resent
from bot.domain.expecting import expect
from bot.domain.people.people import IdentityKey, UnreachableReason
from bot.phrases import Localizers
from bot.ports import Address, ConnectionBroken, ContentRejected, Gone, Undelivered
from bot.ports.files import ByteStream
from bot.ports.messenger import Connection
from bot.ports.rosters import ChannelAccess, RosterPage
from bot.requests import NO_PROFILE, Hints
from bot.views import Card

log = logging.getLogger("plenary.slack")

EVENT_TYPE = "plenary"
LOOKED_THROUGH = 100
MOST_REPLIES = 999
"""Slack returns the oldest replies first, so we read the whole thread."""
MEMBERS_PER_PAGE = 200
"""Slack recommends no more."""
AMBIGUOUS = "account_inactive"
"""Either our own account or the recipient's is inactive."""
LEFT = "channel_not_found"
"""The person may have left the workspace. Slack also says this if only the conversation is lost."""
UNKNOWN = "user_not_found"


class SlackMessenger:
    """Implements `Messenger` and reads rosters, profiles, accounts and files. References are "channel:ts"."""

    def __init__(
        self, connection: SlackConnection, client: AsyncWebClient, localizers: Localizers, files: Files
    ) -> None:
        self._connection = connection
        self._client = client
        self._localizers = localizers
        self._files = files

    async def post(self, address: Address, card: Card, mark: str, *, repeat: bool) -> str:
        """Posts a message with `mark` in its metadata. Members can read it there."""
        if repeat:
            card = mark_as_resent(card, self._localizers(card.language))
        channel = address.person.user if address.person else address.conversation.id
        thread = address.thread.partition(":")[2] or None
        metadata = {"event_type": EVENT_TYPE, "event_payload": {"mark": mark}}

        async def send(content: Json) -> AsyncSlackResponse:
            return await self._client.chat_postMessage(
                channel=channel, thread_ts=thread, metadata=metadata, unfurl_links=False, unfurl_media=False,
                **content,
            )  # fmt: skip

        answer = await self._send(address, card, send)
        return f"{answer['channel']}:{answer['ts']}"

    async def edit(self, address: Address, reference: str, card: Card) -> None:
        """Replaces text and blocks. The metadata stays."""
        channel, _, ts = reference.partition(":")

        async def send(content: Json) -> AsyncSlackResponse:
            return await self._client.chat_update(channel=channel, ts=ts, **content)

        await self._send(address, card, send)

    async def find(self, address: Address, mark: str) -> str | None:
        """Searches the latest messages of the conversation, or all replies of a thread.

        Slack returns fewer messages to apps outside its Marketplace, and some workspaces return none.
        """
        try:
            channel, client = await self._find_channel(address), self._client
            if thread := address.thread.partition(":")[2]:
                limit = MOST_REPLIES
                looking = client.conversations_replies(
                    channel=channel, ts=thread, limit=limit, include_all_metadata=True
                )
            else:
                limit = LOOKED_THROUGH
                looking = client.conversations_history(
                    channel=channel, limit=limit, include_all_metadata=True
                )
            answer = await call_slack(looking)
        except (ConnectionBroken, ContentRejected) as refused:
            if isinstance(refused, ConnectionBroken) and str(refused) not in UNABLE:
                raise
            return None  # we may still be able to write
        for message in answer["messages"]:
            metadata = message.get("metadata") or {}
            if metadata.get("event_type") == EVENT_TYPE and metadata.get("event_payload") == {"mark": mark}:
                return f"{channel}:{message['ts']}"
        return None if answer.get("has_more") and len(answer["messages"]) < limit else ""

    async def find_entrance(self, address: Address) -> ChannelAccess:
        """Slack also lists the members of archived channels, and of public ones that we are not in."""
        channel = address.conversation.id
        about = value_at((await call_slack(self._client.conversations_info(channel=channel))).data, "channel")
        if value_at(about, "is_archived") is True:
            raise Gone("is_archived")
        if value_at(about, "is_member") is False:
            raise Gone("not_in_channel")
        link = write_channel_link(self._connection.team, channel)
        name = "" if value_at(about, "is_mpim") is True else optional_text_at(about, "name")
        is_private = value_at(about, "is_private")
        written = f"#{name}" if name else None
        return ChannelAccess(link, is_open=is_private is False, name=written, is_private=is_private is True)

    async def list_members(self, address: Address, cursor: str) -> RosterPage:
        """In a shared channel, this includes the people of other workspaces."""
        asking = self._client.conversations_members(
            channel=address.conversation.id, cursor=cursor or None, limit=MEMBERS_PER_PAGE
        )
        page = (await call_slack(asking)).data
        users = [user for user in list_at(page, "members") if isinstance(user, str)]
        return RosterPage(users, str(value_at(page, "response_metadata", "next_cursor") or ""))

    async def read_profile(self, user: str) -> Hints:
        answer = await call_slack(self._client.users_info(user=user, include_locale=True))
        profile = parse_profile(user, value_at(answer.data, "user"))
        is_colleague = profile.is_person_of(self._connection.team) and not profile.is_invited
        return profile.hints if is_colleague else NO_PROFILE

    def download(self, connection: Connection, source: str) -> ByteStream:  # noqa: ARG002
        return self._files.download(source)

    async def is_closed(self, address: Address) -> bool:
        return await self.is_deactivated(expect(address.person).user)

    async def is_deactivated(self, user: str) -> bool:
        """Slack never deletes an account, but marks it. Raises the exceptions of a `Messenger`."""
        answer = await call_slack(self._client.users_info(user=user))
        return value_at(answer.data, "user", "deleted") is True

    async def _has_left(self, person: IdentityKey) -> bool:
        """Whether a private message has failed because its reader's account is gone."""
        try:
            return await self.is_deactivated(person.user)
        except Undelivered as refused:
            return str(refused) == UNKNOWN and person.tenant == self._connection.team

    async def _find_channel(self, address: Address) -> str:
        if address.person is None:
            return address.conversation.id
        opened = await call_slack(self._client.conversations_open(users=address.person.user))
        return str(opened["channel"]["id"])

    async def _send(self, address: Address, card: Card, send: Send) -> AsyncSlackResponse:
        """Sends the card. If Slack refuses an account, finds out whether it is ours or the recipient's."""
        try:
            return await self._send_simplified(card, address.zone, send)
        except (Gone, ConnectionBroken) as refused:
            if address.person is None or str(refused) not in (AMBIGUOUS, LEFT):
                raise
            if str(refused) == AMBIGUOUS:
                await call_slack(self._client.auth_test())  # this also fails if our own account is the cause
            elif not await self._has_left(address.person):
                raise
            raise Gone(str(refused), UnreachableReason.CLOSED) from refused

    async def _send_simplified(self, card: Card, zone: str, send: Send) -> AsyncSlackResponse:
        """If Slack refuses the card, tries without its picture, without tables, and as plain text."""
        ours = self._connection
        place = Place(ours.team, self._localizers, zone, ours.command)
        whole, worded = render_message(card, place), render_message(card, place, tables=False)
        for content in (whole, worded):
            try:
                return await send_content(send, content)
            except ContentRejected as refused:
                log.warning("a message is sent in a plainer form", extra={"reason": str(refused)})
        return await call_slack(send({"text": worded["text"], "blocks": []}))
