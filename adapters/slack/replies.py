"""Decides where a reply appears, and sends it."""

from __future__ import annotations

import asyncio
import logging
from collections.abc import Awaitable, Callable
from contextlib import suppress

import orjson
from aiohttp import BytesPayload, ClientError, ClientSession
from slack_sdk.web.async_slack_response import AsyncSlackResponse
from yarl import URL

from adapters.chat.background import send_with_retries
from adapters.chat.changes import PlatformChanges
from adapters.chat.open_proposals import OpenProposals, build_closed_card
from adapters.slack import SlackConnection
from adapters.slack.acts import Mention, Press
from adapters.slack.api import call_slack, make_client
from adapters.slack.channels import DIRECT, Channels
from adapters.slack.errors import retry_after
from adapters.slack.modals import build_opener_card, render_home, render_modal, renew_inputs
from adapters.slack.openers import Openers
from adapters.slack.pictures import drop_picture, has_picture, send_content
from adapters.slack.render import render_message
from adapters.slack.spans import Json, Place
from bot.domain.refusal import command_hint
from bot.phrases import Localizer, Localizers
from bot.ports import Undelivered
from bot.requests import Reply, Request
from bot.sending.bounded_dict import BoundedDict
from bot.views import Card, Code, Form, Language, View

log = logging.getLogger("plenary.slack")

ATTEMPTS = 3
LONGEST_PAUSE = 30.0
LONGEST_LOOK = 1.0
"""Seconds: Slack waits for three in all."""
MOST_PRERENDERED = 250
"""Enough for a hall that votes at once."""
MOST_SPOKEN = 10_000
"""People whose language is remembered."""
SLACK_HOSTS = frozenset({"hooks.slack.com", "hooks.slack-gov.com"})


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
        self._client = make_client(session, connection.api_url, connection.bot_token)
        self._channels = channels
        self._localizers = localizers
        self._changes = changes
        self._api_origin = URL(connection.api_url).origin()
        self.openers = Openers()
        self.proposals = OpenProposals()
        self._spoken = BoundedDict[str, Language](MOST_SPOKEN)
        self._answers = BoundedDict[str, str](MOST_SPOKEN)
        self._prerendered = BoundedDict[str, tuple[Card, Place, Json]](MOST_PRERENDERED)

    def prerender(self, view: View, request: Request) -> None:
        """Raises if the view cannot be rendered. Keeps a card's result, so that it is rendered only once."""
        if isinstance(view, Form):
            self.render_modal(view, request)
            return
        place = self._make_place(request)
        self._prerendered[request.id] = (view, place, render_message(view, place))

    def render_message(self, reply: Reply, request: Request) -> Json:
        """Renders a reply for the whole conversation, or only for the person who asked."""
        return {
            "response_type": "in_channel" if reply.public else "ephemeral",
            **self._render(reply, request),
        }

    def _render(self, reply: Reply, request: Request) -> Json:
        """Returns the text and the blocks of a reply. A form becomes a button that opens it."""
        card, place = reply.view, self._make_place(request)
        self._spoken[request.identity.user] = card.language
        if isinstance(card, Form):
            opens = reply.opens or (request.command, *request.args.to_button())
            command, *args = self.openers.pack(opens, request.identity.user, card.command)
            card = build_opener_card(card, place, command, tuple(args))
        kept = self._prerendered.pop(request.id, None)
        return kept[2] if kept and kept[:2] == (card, place) else render_message(card, place)

    def get_l10n(self, request: Request) -> Localizer:
        """The language to use while the store is busy: the person's, or the last one used here."""
        language = self._spoken.get(request.identity.user) or next(reversed(self._spoken.values()), "")
        return self._localizers(language)

    def render_modal(self, view: View, request: Request, step: str = "") -> Json:
        """A view as a modal that knows in which conversation it was opened, and by which step."""
        channel = "" if request.conversation.personal else request.conversation.id
        return render_modal(view, self._make_place(request), channel, step)

    async def answer_press(self, press: Press, reply: Reply) -> None:
        """Shows the answer in the message's place, next to it, in the modal, or in front of the Home tab."""
        request = press.request
        if press.view and not press.home:
            await self.settle_step(press.step, reply, request)
            await self.update_modal(press.view, reply, request, carry_step(press.step, reply))
        elif press.view or isinstance(reply.view, Form):
            await self.open_modal(reply, request, press.trigger, press.response_url, press.step)
        elif reply.pressed_card:
            await self._answer_with_note(press.response_url, reply.pressed_card, reply, request)
        elif reply.posted:
            if reply.settles or (press.ephemeral and not reply.keeps):
                hinted = await self.add_invite_hint(reply, request)
                await self._replace_pressed(press.response_url, hinted, request)
        else:
            is_own_ballot = press.ephemeral and not (reply.keeps or reply.public)
            replaces = reply.replaces or reply.settles or is_own_ballot
            if reply.lasts and (press.ephemeral or not replaces) and await self.post_lasting(reply, request):
                if replaces:
                    await self.respond(press.response_url, {"delete_original": True})
                return
            if replaces:
                await self._replace_pressed(press.response_url, reply, request)
            else:
                content = {**self.render_message(reply, request), "replace_original": False}
                await self.respond(press.response_url, content)

    async def _answer_with_note(self, url: str, pressed_card: Card, note: Reply, request: Request) -> None:
        """Brings the pressed message up to date, and shows the note to the person who pressed."""
        current = Reply(pressed_card, public=not request.conversation.personal)
        content = self.render_message(note, request)
        await self._replace_pressed(url, current, request)
        await self.respond(url, {**content, "replace_original": False})

    async def _replace_pressed(self, url: str, reply: Reply, request: Request) -> None:
        """Puts the reply in a message's place, or removes the message if the conversation shows the reply."""
        if reply.posted:
            await self.respond(url, {"delete_original": True})
            return
        sending = self.respond(url, {**self.render_message(reply, request), "replace_original": True})
        if reply.settles and (reference := url.partition("#")[2]):
            await asyncio.gather(sending, self._note_answer(reference, reply, request))
        else:
            await sending

    async def _note_answer(
        self, reference: str, reply: Reply, request: Request, *, is_new: bool = False
    ) -> None:
        if self._changes:
            await self._changes.record_reply(request.identity, reference, reply, is_new=is_new)

    async def post_lasting(self, reply: Reply, request: Request) -> bool:
        """Posts an answer in the private conversation; returns False if Slack does not allow that.

        A response_url could also show it to the other person in a direct message between two people.
        """
        try:
            await self.post(reply, request)
        except Undelivered as error:
            log.info("an answer to a press does not last: %s", error)
            return False
        return True

    async def close_proposal(self, message: str, reply: Reply, request: Request) -> None:
        """Edits the message with a proposal that typed words have answered."""
        closed = build_closed_card(reply)
        content = render_message(closed, self._make_place(request))
        channel = request.conversation.id
        with suppress(Undelivered):
            await call_slack(self._client.chat_update(channel=channel, ts=message, **content))
            await self._note_answer(f"{channel}:{message}", Reply(closed), request)

    async def settle_step(self, step: str, reply: Reply, request: Request) -> None:
        """Shows the answer of a modal in the place of the message that has opened it."""
        if step and reply.settles and isinstance(reply.view, Card):
            await self._replace_pressed(step, reply, request)

    async def update_modal(self, view: str, reply: Reply, request: Request, step: str = "") -> None:
        """Shows a reply in an open modal."""
        await self.replace_modal(view, renew_inputs(self.render_modal(reply.view, request, step)))

    async def replace_modal(self, view: str, modal: Json) -> None:
        await send_content(lambda shown: self._client.views_update(view_id=view, view=shown), modal)

    async def open_modal(
        self, reply: Reply, request: Request, trigger: str, response_url: str, step: str = ""
    ) -> None:
        """Opens a modal within Slack's three seconds. If that fails, posts a button to open it."""
        modal = self.render_modal(reply.view, request, step)
        try:
            await send_content(lambda shown: self._client.views_open(trigger_id=trigger, view=shown), modal)
        except Undelivered as error:
            log.warning("a modal did not open: %s", error)
            if response_url:
                await self.respond(
                    response_url, {**self.render_message(reply, request), "replace_original": False}
                )

    async def answer_mention(self, mention: Mention, reply: Reply) -> None:
        """Answers in the mention's thread, only for the person who wrote it unless the answer is public."""
        request, thread = mention.request, mention.thread or None
        if reply.replaces and request.is_edit and request.conversation.personal:
            await self._replace_answer(reply, request, thread)
            return
        if reply.posted or reply.replaces:
            return  # the conversation already has a message with the answer
        if reply.public or request.conversation.personal:
            await self.post(reply, request, thread)
            return
        message = {"channel": request.conversation.id, "thread_ts": thread, **self._render(reply, request)}
        await self._send_message(self._client.chat_postEphemeral, message | {"user": request.identity.user})

    async def _send_message(
        self, method: Callable[..., Awaitable[AsyncSlackResponse]], message: Json
    ) -> AsyncSlackResponse:
        return await send_with_retries(lambda: send_content(lambda fields: method(**fields), message))

    async def _replace_answer(self, reply: Reply, request: Request, thread: str | None) -> None:
        """Changes our answer to an edited message if this process has sent it; otherwise answers again."""
        if answer := self._answers.get(request.origin):
            with suppress(Undelivered):
                message = {"channel": request.conversation.id, "ts": answer, **self._render(reply, request)}
                await send_content(lambda fields: self._client.chat_update(**fields), message)
                self.proposals.remember(request.identity, reply, answer)
                await self._note_answer(f"{request.conversation.id}:{answer}", reply, request)
                return
        await self.post(reply, request, thread)

    async def post(self, reply: Reply, request: Request, thread: str | None = None) -> None:
        """Posts a public answer in the conversation in which somebody asked."""
        message = {"channel": request.conversation.id, "thread_ts": thread, **self._render(reply, request)}
        message |= {"unfurl_links": False, "unfurl_media": False}
        posted = await self._send_message(self._client.chat_postMessage, message)
        if request.origin:
            self._answers[request.origin] = posted["ts"]
        if request.conversation.personal:
            self.proposals.remember(request.identity, reply, posted["ts"])
            await self._note_answer(f"{posted['channel']}:{posted['ts']}", reply, request, is_new=True)

    async def publish_home(self, view: View, request: Request) -> None:
        """Shows the view on the person's Home tab."""
        home = render_home(view, self._make_place(request))
        user = request.identity.user
        await send_content(lambda shown: self._client.views_publish(user_id=user, view=shown), home)

    async def respond(self, url: str, content: Json) -> None:
        """Posts to a response_url and repeats this after temporary errors. Duplicates are harmless there."""
        target = find_response_address(url.partition("#")[0], self._api_origin)
        if target is None:
            log.error("a response_url leads away from Slack")
            return
        for attempt in range(ATTEMPTS):
            pause = await self._try_respond(target, content)
            if pause is None:
                return
            content = drop_picture(content)  # a response_url does not say what it has refused
            if attempt + 1 < ATTEMPTS:
                await asyncio.sleep(min(pause, LONGEST_PAUSE))
        log.error("a private answer was not delivered")

    async def _try_respond(self, url: URL, content: Json) -> float | None:
        """Tries once. Returns the seconds to wait before the next attempt, or None to stop."""
        body = BytesPayload(orjson.dumps(content), content_type="application/json")
        try:
            async with self._session.post(url, data=body, allow_redirects=False) as answer:
                if answer.status == 429:
                    return retry_after(answer.headers)
                if answer.status >= 500:
                    return 1.0
                if answer.status != 200 and has_picture(content):
                    return 0.0
                is_gone = answer.status == 404 and "delete_original" in content  # after a reload
                if answer.status != 200 and not is_gone:
                    log.error("a private answer was refused with %d", answer.status)
                return None
        except (TimeoutError, ClientError):
            return 1.0

    async def add_invite_hint(self, reply: Reply, request: Request) -> Reply:
        """Makes a public reply private and says how to invite us, if we are not in the channel.

        Slack shows answers to slash commands everywhere, but later messages only in channels that we have
        joined.
        """
        is_for_all = (reply.public or reply.posted) and not request.conversation.personal
        if not is_for_all or isinstance(reply.view, Form):
            return reply
        try:
            async with asyncio.timeout(LONGEST_LOOK):
                if await self._channels.is_joined(request.conversation.id):
                    return reply
        except (Undelivered, TimeoutError) as unknown:
            log.info("whether we are in a channel is not known: %s", unknown)
            return reply
        if not request.conversation.id.startswith(DIRECT):
            return Reply(self._build_invite_card(reply.view))
        if request.written:  # nobody can invite us here, but both people see the answer to a slash command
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

    def _make_place(self, request: Request) -> Place:
        ours = self._connection
        return Place(ours.team, self._localizers, request.hints.zone or "UTC", ours.command)


def carry_step(step: str, reply: Reply) -> str:
    """The step that a modal still belongs to when it shows this reply; "" if the reply has ended it."""
    has_ended = reply.settles and isinstance(reply.view, Card) and not reply.view.is_step
    return "" if has_ended else step


def find_response_address(url: str, api_origin: URL) -> URL | None:
    """Returns a safe address or None, because anybody with an app's secret can sign any response_url."""
    try:
        target = URL(url)
    except ValueError:
        return None
    if target.scheme == "https" and target.host in SLACK_HOSTS and target.explicit_port is None:
        return target
    return target if target.absolute and target.origin() == api_origin else None
