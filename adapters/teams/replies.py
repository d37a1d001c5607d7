"""Decides where the reply to a message or a press appears in Teams, and sends it.

A public reply goes to the conversation (`activity.thread`). Any other reply is for the sender alone. In a
channel or group chat, it is a *targeted* message, which only they see. If Teams refuses that, it goes to
their private chat with the bot.

A *step* is a private preview, question or form. A *proposal* is a question that Plenary asks before it acts,
and that a typed “yes” can answer. To *refresh* a shared message, a Teams client fetches its user's personal
view of it.

These flags of a `Reply` also matter:

- `posted`: the outbox posts the result, so the reply need not be sent.
- `replaces`: the reply should take the place of the pressed message, or of our reply to a message that has
  been edited.
- `settles`: the reply permanently replaces the private message that the request comes from, usually a step.
"""

import asyncio
import logging
from collections.abc import Coroutine, Mapping
from contextlib import suppress
from dataclasses import replace
from enum import Enum, auto
from functools import partial
from typing import Any

from cachetools import FIFOCache

from adapters.chat.background import TEMPORARY_ERRORS, BackgroundTasks, send_with_retries
from adapters.chat.changes import PlatformChanges
from adapters.chat.open_proposals import OpenProposals, build_closed_card
from adapters.teams.button_data import THIS_MESSAGE
from adapters.teams.lines import Block
from adapters.teams.messenger import TeamsMessenger
from adapters.teams.payloads import IncomingActivity
from adapters.teams.reference import PERSONAL, MessageReference, Reference
from adapters.teams.render import render_view
from adapters.teams.spans import Audience
from bot.phrases import Localizers, gettext_noop
from bot.placements import Replaces, Settles
from bot.ports import Gone, Undelivered
from bot.requests import Reply
from bot.views import Card, Form, View

MAX_TRACKED_REPLIES = 10_000  # limits both the pending replies and the remembered message ids
MAX_CONCURRENT_RECEIPTS = 3
"""How many ballot receipts are sent to private chats at the same time.

Teams allows a tenant 30 calls per second. If all the receipts of a large meeting were sent at once, it would
refuse most.
"""

REPLIED_PRIVATELY_NOTE = gettext_noop("I have replied to you privately.")
CANNOT_MESSAGE_NOTE = gettext_noop(
    "I cannot message you privately yet. Add me to your chats, then ask again."
)
REQUEST_RECEIVED_NOTE = gettext_noop("I have received your request. To see my replies, add me to your chats.")

log = logging.getLogger("plenary.teams")


class ReplyLocation(Enum):
    """Where the reply to a press was sent as a separate message."""

    SAME_CONVERSATION = auto()
    ELSEWHERE = auto()
    """It went to the sender's private chat, or the outbox posts the result."""
    NOT_SENT = auto()


class Replies:
    """Shows replies to the senders of activities. `messengers` maps each app id to its bot."""

    def __init__(
        self,
        messengers: Mapping[str, TeamsMessenger],
        localizers: Localizers,
        changes: PlatformChanges | None = None,
    ) -> None:
        self._messengers = messengers
        self._localizers = localizers
        self._changes = changes
        self._reply_ids = FIFOCache[str, str](MAX_TRACKED_REPLIES)
        """The id of our reply to each message in a private chat, for editing it if that message is edited."""
        self.proposals = OpenProposals()
        self._background_tasks = BackgroundTasks(
            concurrency=MAX_TRACKED_REPLIES, max_queued=MAX_TRACKED_REPLIES
        )
        self._receipts = BackgroundTasks(MAX_CONCURRENT_RECEIPTS, max_queued=MAX_TRACKED_REPLIES)
        """The ballot receipts that are waiting to be sent to private chats."""

    def get_messenger(self, activity: IncomingActivity) -> TeamsMessenger:
        """Returns the messenger of the bot that has received the activity."""
        return self._messengers[activity.connection.app_id]

    def render(
        self,
        activity: IncomingActivity,
        view: View,
        *,
        in_dialog: bool = False,
        is_crowded: bool = False,
        step: str = "",
    ) -> Block:
        """Renders a view as a card that only the sender sees.

        `is_crowded` means that Teams does not refresh the message for the sender. `step` tells the card's
        buttons which message their reply may replace.
        """
        audience = replace(self._build_audience(activity), is_crowded=is_crowded, step=step)
        return render_view(view, audience, self._localizers, in_dialog=in_dialog)

    def render_shared(self, activity: IncomingActivity, card: Card) -> Block:
        """Renders a card that the sender shares with others.

        Each reader's client fetches the card's current version.
        """
        # With any value but None for `refreshed_users`, the card gets its `refresh` property.
        audience = replace(self._build_audience(activity), refreshed_users=())
        content = render_view(card, audience, self._localizers)
        content.get("refresh", {}).pop("userIds", None)  # Teams then refreshes it for up to sixty people
        return content

    async def route_reply(self, activity: IncomingActivity, reply: Reply) -> list[tuple[Reference, Block]]:
        """Returns the messages that must still be sent for a reply, as (conversation, message) pairs.

        It edits an earlier reply or sends a targeted message itself, and then returns an empty list. If the
        reply goes to the sender's private chat instead, the conversation usually gets a note that says so.
        """
        if reply.posted:
            return []
        message = self._build_message(activity, reply.view)
        replaces = isinstance(reply.placement, Replaces)
        if replaces and await self._edit_earlier_reply(activity, reply, message):
            return []
        if (reply.public and not replaces) or activity.conversation.personal:
            return [(activity.thread, message)]
        if await self.get_messenger(activity).send_targeted(activity.thread, activity.sender_id, message):
            return []
        try:
            private_message = await self._prepare_private_message(activity, reply.view)
        except Gone:
            # We cannot reach the sender privately. Only a request that was not refused is reported as
            # received, so that people neither think that we lost a ballot nor that we counted a refused one.
            note = CANNOT_MESSAGE_NOTE if reply.refused else REQUEST_RECEIVED_NOTE
            return [self._build_note(activity, reply, note)]
        if replaces:
            return [private_message]
        return [private_message, self._build_note(activity, reply, REPLIED_PRIVATELY_NOTE)]

    async def deliver(
        self, activity: IncomingActivity, reply: Reply, target: Reference, message: Block
    ) -> str:
        """Sends one message of a reply, and returns its id.

        After a temporary error, it returns "" and retries in the background.
        """

        async def attempt() -> str:
            sent_id = await self.get_messenger(activity).send(target, message)
            self._record_private_reply(activity, reply, target, sent_id, is_new=True)
            return sent_id

        try:
            message_id = await attempt()
        except TEMPORARY_ERRORS as error:
            self.run_later(send_with_retries(attempt, error))
            return ""
        self._remember_proposal(activity, reply, message_id)
        is_message_or_edit = activity.type.startswith("message")  # an edit has the type "messageUpdate"
        if activity.conversation.personal and is_message_or_edit:
            self._reply_ids[activity.id] = message_id
        return message_id

    async def send_reply(self, activity: IncomingActivity, reply: Reply) -> None:
        """Sends a reply to where it belongs, and retries after temporary errors."""
        messages = await send_with_retries(partial(self.route_reply, activity, reply))
        for target, message in messages:
            await self.deliver(activity, reply, target, message)

    def _record_private_reply(
        self,
        activity: IncomingActivity,
        reply: Reply,
        conversation: Reference,
        message_id: str,
        *,
        is_new: bool = False,
    ) -> None:
        """Records which reply a message in a private chat shows.

        A reply may quote a member's text, such as an update, and Plenary edits the message when that text
        changes. `is_new` means that the message was just posted, so that no earlier reply is recorded for it.
        """
        if self._changes and conversation.kind == PERSONAL:
            reference = MessageReference(conversation.conversation, message_id).dump()
            self.run_later(self._changes.record_reply(activity.identity, reference, reply, is_new=is_new))

    def _remember_proposal(self, activity: IncomingActivity, reply: Reply, message_id: str) -> None:
        """Remembers a proposal's message in a private chat, so that a typed answer can close it."""
        if activity.conversation.personal:
            self.proposals.remember(activity.identity, reply, message_id)

    def close_proposal(self, activity: IncomingActivity, reply: Reply) -> None:
        """Replaces a proposal's message with the reply's title, if the sender has answered it by typing."""
        if message_id := self.proposals.pop_answered(activity.identity, reply):
            closing_reply = Reply(build_closed_card(reply), placement=Settles())
            self.run_later(self.replace_step(activity, message_id, closing_reply))

    async def send_separately(self, activity: IncomingActivity, reply: Reply) -> ReplyLocation:
        """Sends the reply to a press as a message of its own, if Teams allows that. Returns where it went."""
        if reply.posted:
            return ReplyLocation.ELSEWHERE
        message = {**self._build_message(activity, reply.view), "replyToId": activity.pressed_message_id}
        try:
            if reply.public or activity.conversation.personal:
                await self.deliver(activity, reply, activity.thread, message)
                return ReplyLocation.SAME_CONVERSATION
            if await self.get_messenger(activity).send_targeted(activity.thread, activity.sender_id, message):
                return ReplyLocation.SAME_CONVERSATION
            chat, private_message = await self._prepare_private_message(activity, reply.view)
            await self.deliver(activity, reply, chat, private_message)
            return ReplyLocation.ELSEWHERE
        except Undelivered as error:
            log.info("an answer is shown in the pressed message: %s", type(error).__name__)
            return ReplyLocation.NOT_SENT

    def render_replied_notice(self, reply: Reply) -> Card:
        """Renders the notice for a pressed card whose reply is a new message in the same conversation."""
        l10n = self._localizers(reply.view.language)
        return l10n.card(l10n.words("I have replied in a new message."))

    async def replace_step(self, activity: IncomingActivity, step_id: str, reply: Reply) -> bool:
        """Edits the message `step_id` to show the reply, if the reply `Settles` it.

        Returns whether the message has been edited. After a temporary error, it returns False and retries in
        the background. The edit is needed because a card in the HTTP response to a press only lasts until the
        next reload.
        """
        if not (step_id and isinstance(reply.placement, Settles)):
            return False
        self._record_private_reply(activity, reply, activity.thread, step_id)
        messenger = self.get_messenger(activity)
        message = self._build_message(activity, reply.view)
        attempt = partial(messenger.edit_private_message, activity.thread, step_id, message)
        try:
            await attempt()
        except TEMPORARY_ERRORS as error:
            self.run_later(send_with_retries(attempt, error))
        except Undelivered as error:  # a targeted message expires after a day
            log.info("a pressed message was not edited: %s", type(error).__name__)
        else:
            return True
        return False

    async def post_if_public(self, activity: IncomingActivity, reply: Reply) -> None:
        """Posts a public reply to a press, so that the others see it.

        The person who pressed sees it anyway.
        """
        if reply.public and not isinstance(reply.placement, Replaces) and not activity.conversation.personal:
            try:
                message = self._build_message(activity, reply.view)
                await self.deliver(activity, reply, activity.thread, message)
            except Undelivered as error:
                log.warning("a public reply was not posted: %s", type(error).__name__)

    def send_receipt(self, activity: IncomingActivity, view: View) -> None:
        """Sends a view to the sender's private chat, in the background.

        They already see it in the pressed message.
        """

        async def attempt() -> None:
            with suppress(Gone):  # they have blocked us, or their tenant does not have the app
                chat, message = await self._prepare_private_message(activity, view)
                await self.get_messenger(activity).send(chat, message)

        self._receipts.run(send_with_retries(attempt))

    def run_later(self, work: Coroutine[Any, Any, Any]) -> None:
        """Runs `work` in the background, so that Teams does not wait for it."""
        self._background_tasks.run(work)

    async def close(self, seconds: float) -> None:
        """Waits at most `seconds` for pending replies and receipts, and cancels the rest."""
        await asyncio.gather(self._background_tasks.drain(seconds), self._receipts.drain(seconds))

    async def _edit_earlier_reply(self, activity: IncomingActivity, reply: Reply, message: Block) -> bool:
        """Edits our reply to a message that has been edited. Returns whether it could.

        That only works if this process has sent the earlier reply.
        """
        if not activity.is_edit:
            return False
        if message_id := self._reply_ids.get(activity.id):
            with suppress(Undelivered):
                await self.get_messenger(activity).edit_private_message(activity.thread, message_id, message)
                self._remember_proposal(activity, reply, message_id)
                self._record_private_reply(activity, reply, activity.thread, message_id)
                return True
        return False

    def _build_message(self, activity: IncomingActivity, view: View) -> Block:
        audience = replace(self._build_audience(activity), step=get_step_marker(view))
        return self.get_messenger(activity).build_activity(view, audience)

    def _build_note(self, activity: IncomingActivity, reply: Reply, sentence: str) -> tuple[Reference, Block]:
        """Returns the activity's conversation, and a message with `sentence` in the reply's language."""
        l10n = self._localizers(reply.view.language)
        return activity.thread, self._build_message(activity, l10n.card(l10n.words(sentence)))

    async def _prepare_private_message(
        self, activity: IncomingActivity, view: View
    ) -> tuple[Reference, Block]:
        """Opens the sender's private chat. Returns that chat and the message to send there."""
        messenger = self.get_messenger(activity)
        chat = await messenger.open_chat(activity.identity, activity.contact)
        audience = replace(messenger.build_audience(activity.hints.zone, chat), step=get_step_marker(view))
        return chat, messenger.build_activity(view, audience)

    def _build_audience(self, activity: IncomingActivity) -> Audience:
        return self.get_messenger(activity).build_audience(activity.hints.zone, activity.thread)


def get_step_marker(view: View) -> str:
    """Returns `THIS_MESSAGE` if the view is a step, otherwise "".

    The view's buttons carry this value, so that their reply replaces the message.
    """
    return THIS_MESSAGE if isinstance(view, Form) or view.is_step else ""
