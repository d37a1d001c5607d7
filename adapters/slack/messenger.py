"""Sends the outbox's messages to a Slack workspace, and reads its channels, profiles and files.

A message's *reference* is "channel:ts", where `ts` is Slack's id of the message. Each posted message has a
unique *mark* in its metadata, by which `find` can tell whether an attempt with an unknown outcome arrived. An
`Address` is a conversation, or the private chat with its `person` if that is set.

Calls to Slack raise subclasses of `Undelivered`; the text of such an exception is usually Slack's error code.
`Gone` means that one conversation cannot be reached, `ConnectionBroken` that the workspace blocks our app or
a method, and `ContentRejected` that Slack refuses only this call.
"""

import logging

from slack_sdk.web.async_client import AsyncWebClient
from slack_sdk.web.async_slack_response import AsyncSlackResponse

from adapters.chat.json_fields import list_at, optional_text_at, value_at
from adapters.slack import SlackConnection
from adapters.slack.api import call_slack
from adapters.slack.errors import METHOD_DENIED_CODES
from adapters.slack.files import WorkspaceFiles
from adapters.slack.people import parse_profile
from adapters.slack.pictures import SendContent, send_content
from adapters.slack.render import render_message
from adapters.slack.spans import Json, RenderTarget, build_channel_link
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

METADATA_EVENT_TYPE = "plenary"
MAX_SEARCHED_MESSAGES = 100
MAX_SEARCHED_REPLIES = 999
"""Slack returns the oldest replies first, so we read the whole thread."""
_SHARING_FLAGS = ("is_ext_shared", "is_pending_ext_shared")
"""They say that a channel is shared with another company, or is about to be."""
MEMBERS_PER_PAGE = 200
"""Slack recommends no more."""
ACCOUNT_INACTIVE_CODE = "account_inactive"
"""Either our own account or the recipient's is inactive."""
CHANNEL_NOT_FOUND_CODE = "channel_not_found"
"""For a private message, either the recipient has left the workspace, or only the conversation is lost."""
USER_NOT_FOUND_CODE = "user_not_found"


class SlackMessenger:
    """One workspace's `Messenger`, `RosterReader`, `ProfileReader`, `AccountReader` and `FileSource`."""

    def __init__(
        self,
        connection: SlackConnection,
        client: AsyncWebClient,
        localizers: Localizers,
        files: WorkspaceFiles,
    ) -> None:
        self._connection = connection
        self._client = client
        self._localizers = localizers
        self._files = files

    async def post(self, address: Address, card: Card, mark: str, *, repeat: bool) -> str:
        """Posts a message and returns its reference.

        `mark` goes into the metadata, which members can read. With `repeat`, the title begins with “Resent”.
        """
        if repeat:
            card = mark_as_resent(card, self._localizers(card.language))
        channel = address.person.user if address.person else address.conversation.id
        thread = _get_thread_ts(address) or None
        metadata = {"event_type": METADATA_EVENT_TYPE, "event_payload": {"mark": mark}}

        async def send(content: Json) -> AsyncSlackResponse:
            return await self._client.chat_postMessage(
                channel=channel, thread_ts=thread, metadata=metadata, unfurl_links=False, unfurl_media=False,
                **content,
            )  # fmt: skip

        response = await self._send(address, card, send)
        return f"{response['channel']}:{response['ts']}"

    async def edit(self, address: Address, reference: str, card: Card) -> None:
        """Replaces text and blocks. The metadata stays."""
        channel, _, ts = reference.partition(":")

        async def send(content: Json) -> AsyncSlackResponse:
            return await self._client.chat_update(channel=channel, ts=ts, **content)

        await self._send(address, card, send)

    async def find(self, address: Address, mark: str) -> str | None:
        """Returns the reference of the message with `mark`: "" if there is none, None if unknown.

        It searches the latest messages of the conversation, or all replies of a thread. Slack returns fewer
        messages to apps outside its Marketplace, and some workspaces return none.
        """
        try:
            channel = await self._find_channel(address)
            if thread := _get_thread_ts(address):
                limit = MAX_SEARCHED_REPLIES
                api_call = self._client.conversations_replies(
                    channel=channel, ts=thread, limit=limit, include_all_metadata=True
                )
            else:
                limit = MAX_SEARCHED_MESSAGES
                api_call = self._client.conversations_history(
                    channel=channel, limit=limit, include_all_metadata=True
                )
            response = await call_slack(api_call)
        except (ConnectionBroken, ContentRejected) as error:
            if isinstance(error, ConnectionBroken) and str(error) not in METHOD_DENIED_CODES:
                raise
            return None  # we may not read the history, but may still be able to post
        for message in response["messages"]:
            metadata = message.get("metadata") or {}
            is_ours = metadata.get("event_type") == METADATA_EVENT_TYPE
            if is_ours and metadata.get("event_payload") == {"mark": mark}:
                return f"{channel}:{message['ts']}"
        if response.get("has_more") and len(response["messages"]) < limit:
            return None  # Slack has held back messages that we asked for, and ours may be among them
        return ""

    async def find_entrance(self, address: Address) -> ChannelAccess:
        """Returns a channel's link and name, and whether it is open to the whole workspace or private.

        Raises `Gone` if the bot cannot post there. `list_members` would not notice that, because Slack also
        lists the members of archived channels, and of public ones that we are not in.
        """
        channel = address.conversation.id
        response = await call_slack(self._client.conversations_info(channel=channel))
        channel_info = value_at(response.data, "channel")
        if value_at(channel_info, "is_archived") is True:
            raise Gone("is_archived")
        if value_at(channel_info, "is_member") is False:
            raise Gone("not_in_channel")
        link = build_channel_link(self._connection.team, channel)
        # An “mpim” is a direct message between several people.
        name = "" if value_at(channel_info, "is_mpim") is True else optional_text_at(channel_info, "name")
        # If Slack does not say, the channel counts as neither open nor private.
        is_private = value_at(channel_info, "is_private")
        display_name = f"#{name}" if name else None
        is_shared = any(value_at(channel_info, flag) is True for flag in _SHARING_FLAGS)
        return ChannelAccess(
            link,
            is_open=is_private is False,
            name=display_name,
            is_private=is_private is True,
            is_surely_private=is_private is True and not is_shared,
        )

    async def list_members(self, address: Address, cursor: str) -> RosterPage:
        """Returns one page of a channel's members. A shared channel includes people of other workspaces."""
        api_call = self._client.conversations_members(
            channel=address.conversation.id, cursor=cursor or None, limit=MEMBERS_PER_PAGE
        )
        page = (await call_slack(api_call)).data
        users = [user for user in list_at(page, "members") if isinstance(user, str)]
        return RosterPage(users, str(value_at(page, "response_metadata", "next_cursor") or ""))

    async def read_profile(self, user: str) -> Hints:
        """Returns a profile; `NO_PROFILE` for apps, closed accounts, pending invitations and outsiders."""
        response = await call_slack(self._client.users_info(user=user, include_locale=True))
        profile = parse_profile(user, value_at(response.data, "user"))
        is_colleague = profile.is_person_of(self._connection.team) and not profile.is_invited
        return profile.hints if is_colleague else NO_PROFILE

    def download(self, connection: Connection, source: str) -> ByteStream:  # noqa: ARG002
        return self._files.download(source)

    async def is_closed(self, address: Address) -> bool:
        """Whether the account of the address's person is deactivated."""
        return await self.is_deactivated(expect(address.person).user)

    async def is_deactivated(self, user: str) -> bool:
        """Whether an account is deactivated. Slack never deletes one, but only marks it as `deleted`."""
        response = await call_slack(self._client.users_info(user=user))
        return value_at(response.data, "user", "deleted") is True

    async def _has_left(self, person: IdentityKey) -> bool:
        """Whether the person's account is deactivated, or their own workspace does not know it any more."""
        try:
            return await self.is_deactivated(person.user)
        except Undelivered as error:
            return str(error) == USER_NOT_FOUND_CODE and person.tenant == self._connection.team

    async def _find_channel(self, address: Address) -> str:
        """Returns the id of the address's conversation. For a person, it opens their chat with the bot."""
        if address.person is None:
            return address.conversation.id
        response = await call_slack(self._client.conversations_open(users=address.person.user))
        return str(response["channel"]["id"])

    async def _send(self, address: Address, card: Card, send: SendContent) -> AsyncSlackResponse:
        """Sends the card. If a private message fails, finds out whether the recipient's account is closed."""
        try:
            return await self._send_with_fallbacks(card, address.zone, send)
        except (Gone, ConnectionBroken) as error:
            if address.person is None or str(error) not in (ACCOUNT_INACTIVE_CODE, CHANNEL_NOT_FOUND_CODE):
                raise
            if str(error) == ACCOUNT_INACTIVE_CODE:
                # This raises if our own account is the inactive one. Otherwise it is the recipient's.
                await call_slack(self._client.auth_test())
            elif not await self._has_left(address.person):
                raise
            raise Gone(str(error), UnreachableReason.CLOSED) from error

    async def _send_with_fallbacks(self, card: Card, zone: str, send: SendContent) -> AsyncSlackResponse:
        """Sends the card.

        If Slack rejects it, tries without its picture, without tables, and as plain text.
        """
        connection = self._connection
        target = RenderTarget(connection.team, self._localizers, zone, connection.command)
        with_tables = render_message(card, target)
        without_tables = render_message(card, target, allows_table=False)
        for content in (with_tables, without_tables):
            try:
                return await send_content(send, content)  # this also tries without the picture
            except ContentRejected as error:
                log.warning("a message is sent in a plainer form", extra={"reason": str(error)})
        return await call_slack(send({"text": without_tables["text"], "blocks": []}))


def _get_thread_ts(address: Address) -> str:
    """Returns the `ts` of the first message in the address's thread; "" outside a thread."""
    _, _, ts = address.thread.partition(":")
    return ts
