"""Decides where the reply to a request appears in Slack, and sends it there.

A reply can be a normal (*permanent*) message, an *ephemeral* one (which only one person sees, until they
reload), a modal or the Home tab. After a press or a slash command, Slack gives us a *response_url*, through
which we can answer, or replace or delete the pressed message. We may have appended "#channel:ts" to it, which
identifies that message.

A *step* is a private preview or question that its result replaces. If a step's button opens a modal, the
modal remembers the step's response_url as `step_url`. These flags of a `Reply` matter here:

- `public`: everybody in the conversation may see it.
- `posted`: the outbox posts the result, so the reply need not be shown.
- `replaces`: it replaces the pressed message, or our earlier answer to a message that was edited.
- `keeps`: the pressed message stays as it is.
- `settles`: it permanently replaces the private message that the request came from, usually a step.
- `lasts`: it must survive a reload, so it should not be ephemeral.

A conversation is `personal` if it is between one person and the bot. `Request.origin` identifies the chat
message that a request comes from, and stays the same when that message is edited.
"""

import asyncio
import logging
from collections.abc import Awaitable, Callable
from contextlib import suppress
from typing import NamedTuple

import orjson
from aiohttp import BytesPayload, ClientError, ClientSession
from cachetools import FIFOCache
from slack_sdk.web.async_slack_response import AsyncSlackResponse
from yarl import URL

from adapters.chat.background import send_with_retries
from adapters.chat.changes import PlatformChanges
from adapters.chat.open_proposals import OpenProposals, build_closed_card
from adapters.slack import SlackConnection
from adapters.slack.api import call_slack, create_web_client
from adapters.slack.channels import DIRECT_MESSAGE_PREFIX, Channels
from adapters.slack.errors import parse_retry_after
from adapters.slack.interactions import IncomingMessage, Press
from adapters.slack.modals import build_opener_card, render_home, render_modal, renew_input_ids
from adapters.slack.openers import FormOpeners
from adapters.slack.pictures import drop_picture, has_picture, send_content
from adapters.slack.render import render_message
from adapters.slack.spans import Json, RenderTarget
from bot.domain.keys import Key
from bot.domain.refusal import command_hint
from bot.phrases import Localizer, Localizers
from bot.placements import Beside, Replaces, Settles
from bot.ports import Undelivered
from bot.requests import Reply, Request
from bot.views import Card, Code, Form, Language, View

log = logging.getLogger("plenary.slack")

MAX_RESPOND_ATTEMPTS = 3
MAX_RETRY_PAUSE_SECONDS = 30.0
CHANNEL_LOOKUP_TIMEOUT_SECONDS = 1.0
"""It is short, because Slack waits only three seconds for the whole request."""
MAX_PRERENDERED_CARDS = 250
"""Enough for a hall full of people who vote at once."""
MAX_CACHE_ENTRIES = 10_000
"""How many people's languages are remembered, and how many of our answers to messages."""
RESPONSE_URL_HOSTS = frozenset({"hooks.slack.com", "hooks.slack-gov.com"})


class _Prerendered(NamedTuple):
    """A message's `content`, which is valid only for this card and this target."""

    card: Card
    target: RenderTarget
    content: Json


class Replies:
    """Shows replies to the people of one workspace."""

    def __init__(
        self,
        connection: SlackConnection,
        session: ClientSession,
        channels: Channels,
        localizers: Localizers,
        changes: PlatformChanges | None = None,
    ) -> None:
        self._connection = connection
        self._session = session
        self._client = create_web_client(session, connection.api_url, connection.bot_token)
        self._channels = channels
        self._localizers = localizers
        self._changes = changes
        self._api_origin = URL(connection.api_url).origin()
        self.openers = FormOpeners()  # the arguments that are too long for *Open form* buttons
        self.proposals = OpenProposals()  # our questions that a typed “yes” can still answer
        # The language of each user's last reply.
        self._spoken = FIFOCache[str, Language](MAX_CACHE_ENTRIES)
        self._last_language: Language = ""  # of the last reply to anybody
        # The `ts` (Slack's message id) of our answer to each message, by `Request.origin`.
        self._answers = FIFOCache[str, str](MAX_CACHE_ENTRIES)
        self._prerendered = FIFOCache[str, _Prerendered](MAX_PRERENDERED_CARDS)  # by request id

    def prerender(self, view: View, request: Request) -> None:
        """Renders a view in advance, and raises if that fails. A card's result is cached for sending."""
        if isinstance(view, Form):
            self.render_modal(view, request)
            return
        target = self._build_render_target(request)
        self._prerendered[request.id] = _Prerendered(view, target, render_message(view, target))

    def render_message(self, reply: Reply, request: Request) -> Json:
        """Renders a reply for the whole conversation, or only for the person who asked."""
        return {
            "response_type": "in_channel" if reply.public else "ephemeral",
            **self._render(reply, request),
        }

    def _render(self, reply: Reply, request: Request) -> Json:
        """Returns the text and the blocks of a reply. A form becomes a button that opens it."""
        view = reply.view
        target = self._build_render_target(request)
        self._spoken[request.identity.user] = self._last_language = view.language
        if isinstance(view, Form):
            # `opens` is the command that opens the form, with its arguments. By default the button repeats
            # the request.
            opener_button = reply.opens or (request.command, *request.args.to_button())
            command, *args = self.openers.pack(opener_button, request.identity.user, view.command)
            card = build_opener_card(view, target, command, tuple(args))
        else:
            card = view
        cached = self._prerendered.pop(request.id, None)
        if cached and (cached.card, cached.target) == (card, target):
            return cached.content
        return render_message(card, target)

    def get_l10n(self, request: Request) -> Localizer:
        """Returns a localizer without asking the store, which may be busy.

        It has the language of the person's last reply, or otherwise the last one used in this workspace.
        """
        language = self._spoken.get(request.identity.user) or self._last_language
        return self._localizers(language)

    def render_modal(self, view: View, request: Request, step_url: str = "") -> Json:
        """Renders a modal that remembers the conversation and the step that it was opened from."""
        channel = "" if request.conversation.personal else request.conversation.id
        return render_modal(view, self._build_render_target(request), channel, step_url)

    async def answer_press(self, press: Press, reply: Reply) -> None:
        """Shows the reply to a press: in a modal, in place of the pressed message, or next to it."""
        request = press.request
        if _starts_recurring_poll(reply):
            reply = await self.add_invite_hint(reply, request)
        is_in_view = bool(press.view_id)  # in a modal or on the Home tab, not in a message
        if is_in_view and not press.is_on_home_tab:
            await self._answer_in_same_modal(press, reply)
        elif is_in_view or isinstance(reply.view, Form):
            await self.open_modal(reply, request, press.trigger_id, press.response_url, press.step_url)
        elif reply.pressed_card:  # a new version of the pressed message, such as a poll with the new answer
            await self._answer_with_note(press.response_url, reply.pressed_card, reply, request)
        elif reply.posted:
            await self._clear_pressed(press, reply)
        else:
            await self._answer_with_message(press, reply)

    async def _answer_in_same_modal(self, press: Press, reply: Reply) -> None:
        """Shows the reply in the modal whose button was pressed. It may also replace the modal's step."""
        await self.replace_step(press.step_url, reply, press.request)
        step_url = get_remaining_step_url(press.step_url, reply)
        await self.update_modal(press.view_id, reply, press.request, step_url)

    async def _clear_pressed(self, press: Press, reply: Reply) -> None:
        """Deletes a private pressed message that is no longer needed, because the outbox posts the result.

        If the bot cannot post here, a hint replaces that message instead.
        """
        is_kept = isinstance(reply.placement, Beside)
        if isinstance(reply.placement, Settles) or (press.is_ephemeral and not is_kept):
            reply_or_hint = await self.add_invite_hint(reply, press.request)
            await self._replace_pressed(press.response_url, reply_or_hint, press.request)

    async def _answer_with_message(self, press: Press, reply: Reply) -> None:
        """Shows the reply in place of the pressed message, or next to it."""
        request = press.request
        match reply.placement:
            case Settles(lasts):
                should_replace = True
            case Beside(lasts):
                should_replace = False
            case Replaces():
                should_replace, lasts = True, False
            case _:
                should_replace, lasts = press.is_ephemeral and not reply.public, False
        replaces_permanent = should_replace and not press.is_ephemeral
        # A reply that must last needs a new message, unless it replaces a permanent one.
        needs_new_message = lasts and not replaces_permanent
        if needs_new_message and await self.try_post_permanently(reply, request):
            if should_replace:
                await self.respond(press.response_url, {"delete_original": True})
        elif should_replace:
            await self._replace_pressed(press.response_url, reply, request)
        else:
            content = {**self.render_message(reply, request), "replace_original": False}
            await self.respond(press.response_url, content)

    async def _answer_with_note(self, url: str, pressed_card: Card, note: Reply, request: Request) -> None:
        """Replaces the pressed message with `pressed_card`, and shows the reply `note` next to it."""
        updated_message = Reply(pressed_card, public=not request.conversation.personal)
        content = self.render_message(note, request)
        await self._replace_pressed(url, updated_message, request)
        await self.respond(url, {**content, "replace_original": False})

    async def _replace_pressed(self, url: str, reply: Reply, request: Request) -> None:
        """Replaces the pressed message with the reply, or deletes it if the outbox posts the result."""
        if reply.posted:
            await self.respond(url, {"delete_original": True})
            return
        sending = self.respond(url, {**self.render_message(reply, request), "replace_original": True})
        _, _, reference = url.partition("#")  # "channel:ts" for a permanent message in a DM, otherwise empty
        if isinstance(reply.placement, Settles) and reference:
            await asyncio.gather(sending, self._record_answer(reference, reply, request))
        else:
            await sending

    async def _record_answer(
        self, reference: str, reply: Reply, request: Request, *, is_new: bool = False
    ) -> None:
        """Records what a private message shows, so that it is edited when a text that it quotes changes.

        `reference` is the message's "channel:ts". `is_new` says that it was just posted, so that there is no
        earlier record to remove.
        """
        if self._changes:
            await self._changes.record_reply(request.identity, reference, reply, is_new=is_new)

    async def try_post_permanently(self, reply: Reply, request: Request) -> bool:
        """Posts a reply as a normal message in the private conversation. Returns False if that fails.

        It avoids the response_url, which could also show the reply to the other person in a direct message
        between two people.
        """
        try:
            await self.post(reply, request)
        except Undelivered as error:
            log.info("an answer to a press does not last: %s", error)
            return False
        return True

    async def close_proposal(self, message_ts: str, reply: Reply, request: Request) -> None:
        """Removes the buttons of a proposal (a question before Plenary acts) after a typed answer."""
        closed_card = build_closed_card(reply)
        content = render_message(closed_card, self._build_render_target(request))
        channel = request.conversation.id
        with suppress(Undelivered):
            await call_slack(self._client.chat_update(channel=channel, ts=message_ts, **content))
            await self._record_answer(f"{channel}:{message_ts}", Reply(closed_card), request)

    async def replace_step(self, step_url: str, reply: Reply, request: Request) -> None:
        """Replaces the step that opened a modal with the modal's result, if the reply `Settles` it."""
        if step_url and isinstance(reply.placement, Settles) and isinstance(reply.view, Card):
            await self._replace_pressed(step_url, reply, request)

    async def update_modal(self, view_id: str, reply: Reply, request: Request, step_url: str = "") -> None:
        """Shows a reply in an open modal."""
        await self.replace_modal(view_id, renew_input_ids(self.render_modal(reply.view, request, step_url)))

    async def replace_modal(self, view_id: str, modal: Json) -> None:
        await send_content(lambda content: self._client.views_update(view_id=view_id, view=content), modal)

    async def open_modal(
        self, reply: Reply, request: Request, trigger_id: str, response_url: str, step_url: str = ""
    ) -> None:
        """Opens a modal, which Slack allows for three seconds. If that fails, answers through `response_url`.

        A form then becomes a button that opens it.
        """
        modal = self.render_modal(reply.view, request, step_url)
        try:
            await send_content(
                lambda content: self._client.views_open(trigger_id=trigger_id, view=content), modal
            )
        except Undelivered as error:
            log.warning("a modal did not open: %s", error)
            if response_url:
                await self.respond(
                    response_url, {**self.render_message(reply, request), "replace_original": False}
                )

    async def answer_message(self, mention: IncomingMessage, reply: Reply) -> None:
        """Answers a message, in its thread if it has one.

        In a channel, only a public reply is shown to everybody.
        """
        request = mention.request
        thread = mention.thread or None
        replaces = isinstance(reply.placement, Replaces)
        if replaces and request.is_edit and request.conversation.personal:
            await self._replace_answer(reply, request, thread)
            return
        if reply.posted or replaces:
            return  # the conversation already has a message with the answer
        if reply.public or request.conversation.personal:
            await self.post(reply, request, thread)
            return
        message = {"channel": request.conversation.id, "thread_ts": thread, **self._render(reply, request)}
        await self._send_message(self._client.chat_postEphemeral, message | {"user": request.identity.user})

    async def _send_message(
        self, method: Callable[..., Awaitable[AsyncSlackResponse]], message: Json
    ) -> AsyncSlackResponse:
        """Calls an API method with the message's fields as its arguments, and retries if necessary."""

        def call_method(fields: Json) -> Awaitable[AsyncSlackResponse]:
            return method(**fields)

        return await send_with_retries(lambda: send_content(call_method, message))

    async def _replace_answer(self, reply: Reply, request: Request, thread: str | None) -> None:
        """Edits our earlier answer to a message that was edited.

        If this process does not know that answer, or the edit fails, it posts a new one.
        """
        if answer_ts := self._answers.get(request.origin):
            with suppress(Undelivered):
                message = {
                    "channel": request.conversation.id,
                    "ts": answer_ts,
                    **self._render(reply, request),
                }
                await send_content(lambda fields: self._client.chat_update(**fields), message)
                self.proposals.remember(request.identity, reply, answer_ts)
                await self._record_answer(f"{request.conversation.id}:{answer_ts}", reply, request)
                return
        await self.post(reply, request, thread)

    async def post(self, reply: Reply, request: Request, thread: str | None = None) -> None:
        """Posts the reply as a normal message in the conversation, and remembers it for later edits."""
        message = {"channel": request.conversation.id, "thread_ts": thread, **self._render(reply, request)}
        message |= {"unfurl_links": False, "unfurl_media": False}
        response = await self._send_message(self._client.chat_postMessage, message)
        if request.origin:
            self._answers[request.origin] = response["ts"]
        if request.conversation.personal:
            self.proposals.remember(request.identity, reply, response["ts"])
            await self._record_answer(f"{response['channel']}:{response['ts']}", reply, request, is_new=True)

    async def publish_home(self, view: View, request: Request) -> None:
        """Shows the view on the person's Home tab."""
        home = render_home(view, self._build_render_target(request))
        user = request.identity.user
        await send_content(lambda content: self._client.views_publish(user_id=user, view=content), home)

    async def respond(self, url: str, content: Json) -> None:
        """Posts to a response_url, and retries after temporary errors. Duplicates are harmless there."""
        slack_url, _, _ = url.partition("#")  # without the reference that we may have appended
        checked_url = parse_response_url(slack_url, self._api_origin)
        if checked_url is None:
            log.error("a response_url leads away from Slack")
            return
        for attempt in range(MAX_RESPOND_ATTEMPTS):
            pause = await self._try_respond(checked_url, content)
            if pause is None:
                return
            content = drop_picture(content)  # the response does not say whether the picture was the cause
            if attempt + 1 < MAX_RESPOND_ATTEMPTS:
                await asyncio.sleep(min(pause, MAX_RETRY_PAUSE_SECONDS))
        log.error("a private answer was not delivered")

    async def _try_respond(self, url: URL, content: Json) -> float | None:
        """Tries once. Returns the seconds to wait before the next attempt, or None to stop."""
        body = BytesPayload(orjson.dumps(content), content_type="application/json")
        try:
            async with self._session.post(url, data=body, allow_redirects=False) as response:
                if response.status == 429:
                    return parse_retry_after(response.headers)
                if response.status >= 500:
                    return 1.0
                if response.status != 200 and has_picture(content):
                    return 0.0  # the next attempt has no picture
                # After a reload, the ephemeral message to delete is already gone.
                is_gone = response.status == 404 and "delete_original" in content
                if response.status != 200 and not is_gone:
                    log.error("a private answer was refused with %d", response.status)
                return None
        except TimeoutError, ClientError:
            return 1.0

    async def add_invite_hint(self, reply: Reply, request: Request) -> Reply:
        """Returns the reply, or a substitute for it.

        The substitute is used if the reply is for everybody and the bot cannot post in this conversation.

        Slack shows answers to slash commands everywhere, but later messages only in channels that we have
        joined. In a channel, the substitute is a private hint that says how to invite the bot.
        """
        needs_channel = reply.public or reply.posted or _starts_recurring_poll(reply)
        is_for_everybody = needs_channel and not request.conversation.personal
        if not is_for_everybody or isinstance(reply.view, Form):
            return reply
        try:
            async with asyncio.timeout(CHANNEL_LOOKUP_TIMEOUT_SECONDS):
                if await self._channels.can_post(request.conversation.id):
                    return reply
        except (Undelivered, TimeoutError) as error:
            log.info("whether we are in a channel is not known: %s", error)
            return reply
        if not request.conversation.id.startswith(DIRECT_MESSAGE_PREFIX):
            return Reply(self._build_invite_card(reply.view))
        # This is a DM between two people, where nobody can invite us.
        is_typed = bool(request.written)
        if is_typed:  # both people can see the answer to a slash command
            return Reply(reply.view, public=True)
        l10n = self._localizers(reply.view.language)
        title = l10n.words("I cannot post in a direct message between two people")
        remedy = l10n.text(
            "Ask your question in a channel that I have been added to: {command}",
            command=command_hint("poll"),
        )
        return Reply(Card(title, (remedy,), l10n.language))

    def _build_invite_card(self, card: Card) -> Card:
        l10n = self._localizers(card.language)
        invite = l10n.text(
            "I cannot post in this channel until you type {command} here.",
            command=Code("/invite @Plenary"),
        )
        return Card(l10n.words("Invite me to this channel"), (invite, *card.body), card.language)

    def _build_render_target(self, request: Request) -> RenderTarget:
        connection = self._connection
        return RenderTarget(
            connection.team, self._localizers, request.hints.zone or "UTC", connection.command
        )


def get_remaining_step_url(step_url: str, reply: Reply) -> str:
    """Returns the step that a modal still belongs to after this reply; "" if the reply ends it."""
    has_ended = (
        isinstance(reply.placement, Settles) and isinstance(reply.view, Card) and not reply.view.is_step
    )
    return "" if has_ended else step_url


def parse_response_url(url: str, api_origin: URL) -> URL | None:
    """Returns the URL if it leads to Slack or to the configured API; otherwise None.

    It must be checked, because anybody with an app's secret can sign a payload with any response_url.
    """
    try:
        parsed_url = URL(url)
    except ValueError:
        return None
    if (
        parsed_url.scheme == "https"
        and parsed_url.host in RESPONSE_URL_HOSTS
        and parsed_url.explicit_port is None
    ):
        return parsed_url
    return parsed_url if parsed_url.absolute and parsed_url.origin() == api_origin else None


def _starts_recurring_poll(reply: Reply) -> bool:
    """Whether the reply confirms a poll that the bot will post in this conversation later."""
    return reply.created.startswith(Key.POLL_SCHEDULE.of(""))
