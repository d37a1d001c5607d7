"""Decides where a reply appears, and sends it."""

from __future__ import annotations

import asyncio
import logging
from collections.abc import Coroutine, Mapping
from contextlib import suppress
from dataclasses import replace
from enum import Enum, auto
from functools import partial
from typing import Any

from adapters.chat.background import TEMPORARY_ERRORS, BackgroundTasks, send_with_retries
from adapters.chat.changes import PlatformChanges
from adapters.chat.open_proposals import OpenProposals, build_closed_card
from adapters.teams.button_data import THIS_MESSAGE
from adapters.teams.lines import Block
from adapters.teams.messenger import TeamsMessenger
from adapters.teams.payloads import Arrival
from adapters.teams.reference import PERSONAL, Posted, Reference
from adapters.teams.render import render_view
from adapters.teams.spans import Reader
from bot.phrases import Localizers, gettext_noop
from bot.ports import Gone, Undelivered
from bot.requests import Reply
from bot.sending.bounded_dict import BoundedDict
from bot.views import Card, Form, View

MOST = 10_000  # answers that wait to be sent, and answers whose id we remember
RECEIPTS_AT_ONCE = 3
"""Teams allows a tenant 30 calls per second. If a hall's receipts all went at once, most would be refused."""

ANSWERED = gettext_noop("I have replied to you privately.")
CANNOT_WRITE = gettext_noop("I cannot message you privately yet. Add me to your chats, then ask again.")
CANNOT_SHOW = gettext_noop("I have received your request. To see my replies, add me to your chats.")

log = logging.getLogger("plenary.teams")


class Place(Enum):
    """Where the answer to a press has gone."""

    HERE = auto()
    ELSEWHERE = auto()
    NOWHERE = auto()


class Replies:
    """Shows replies to the senders of activities. `messengers` are by app id."""

    def __init__(
        self,
        messengers: Mapping[str, TeamsMessenger],
        localizers: Localizers,
        changes: PlatformChanges | None = None,
    ) -> None:
        self._messengers = messengers
        self._localizers = localizers
        self._changes = changes
        self._answer_ids = BoundedDict[str, str](MOST)
        self.proposals = OpenProposals()
        self._late = BackgroundTasks(concurrency=MOST, max_queued=MOST)
        self._receipts = BackgroundTasks(RECEIPTS_AT_ONCE, max_queued=MOST)

    def get_messenger(self, arrival: Arrival) -> TeamsMessenger:
        """The messenger of the bot that received the activity."""
        return self._messengers[arrival.connection.app_id]

    def render(
        self, arrival: Arrival, view: View, *, dialog: bool = False, crowded: bool = False, step: str = ""
    ) -> Block:
        """A view as a card that only the sender sees."""
        reader = replace(self._make_reader(arrival), crowded=crowded, step=step)
        return render_view(view, reader, self._localizers, dialog=dialog)

    def render_shared(self, arrival: Arrival, card: Card) -> Block:
        """A card that its sender shows to others. Each reader's client asks for the current one."""
        content = render_view(card, replace(self._make_reader(arrival), voters=()), self._localizers)
        content.get("refresh", {}).pop("userIds", None)  # Teams then refreshes it for up to sixty people
        return content

    async def address_reply(self, arrival: Arrival, reply: Reply) -> list[tuple[Reference, Block]]:
        """The activities that are still needed to show a reply, and where to send them.

        What is not public is for the sender alone: in the conversation if Teams can do that, otherwise in
        their chat with us.
        """
        if reply.posted:
            return []
        message = self._write(arrival, reply.view)
        if reply.replaces and await self._replace_answer(arrival, reply, message):
            return []
        if (reply.public and not reply.replaces) or arrival.conversation.personal:
            return [(arrival.thread, message)]
        if await self.get_messenger(arrival).whisper(arrival.thread, arrival.sender, message):
            return []
        try:
            private = await self._write_privately(arrival, reply.view)
        except Gone:
            # People must not think that we lost a ballot or counted a refused one.
            return [self._write_note(arrival, reply, CANNOT_WRITE if reply.refused else CANNOT_SHOW)]
        return [private] if reply.replaces else [private, self._write_note(arrival, reply, ANSWERED)]

    async def deliver(self, arrival: Arrival, reply: Reply, target: Reference, message: Block) -> str:
        """Sends a message of a reply and returns its id; "" if it failed for now and is sent again soon."""

        async def attempt() -> str:
            sent = await self.get_messenger(arrival).send(target, message)
            self._note_answer(arrival, reply, target, sent, is_new=True)
            return sent

        try:
            message_id = await attempt()
        except TEMPORARY_ERRORS as error:
            self.run_later(send_with_retries(attempt, error))
            return ""
        self._note_proposal(arrival, reply, message_id)
        if arrival.conversation.personal and arrival.type.startswith("message"):
            self._answer_ids[arrival.id] = message_id
        return message_id

    async def say(self, arrival: Arrival, reply: Reply) -> None:
        """Sends a reply, however long the platform takes to accept it."""
        for target, message in await send_with_retries(partial(self.address_reply, arrival, reply)):
            await self.deliver(arrival, reply, target, message)

    def _note_answer(
        self, arrival: Arrival, reply: Reply, place: Reference, message_id: str, *, is_new: bool = False
    ) -> None:
        if self._changes and place.kind == PERSONAL:
            reference = Posted(place.conversation, message_id).dump()
            self.run_later(self._changes.record_reply(arrival.identity, reference, reply, is_new=is_new))

    def _note_proposal(self, arrival: Arrival, reply: Reply, message_id: str) -> None:
        """Remembers the message of a reply that typed words may answer."""
        if arrival.conversation.personal:
            self.proposals.remember(arrival.identity, reply, message_id)

    def close_proposal(self, arrival: Arrival, reply: Reply) -> None:
        """Edits the message with a proposal, if typed words have answered it."""
        if message_id := self.proposals.pop_answered(arrival.identity, reply):
            self.run_later(self.settle(arrival, message_id, Reply(build_closed_card(reply), settles=True)))

    async def show_apart(self, arrival: Arrival, reply: Reply) -> Place:
        """Sends the answer to a press as a message of its own, if Teams allows that."""
        if reply.posted:
            return Place.ELSEWHERE
        message = {**self._write(arrival, reply.view), "replyToId": arrival.pressed}
        try:
            if reply.public or arrival.conversation.personal:
                await self.deliver(arrival, reply, arrival.thread, message)
            elif not await self.get_messenger(arrival).whisper(arrival.thread, arrival.sender, message):
                await self.deliver(arrival, reply, *await self._write_privately(arrival, reply.view))
                return Place.ELSEWHERE
        except Undelivered as error:
            log.info("an answer is shown in the pressed message: %s", type(error).__name__)
            return Place.NOWHERE
        return Place.HERE

    def point_to_answer(self, reply: Reply) -> Card:
        """What to say next to a pressed button, if the answer is in the same conversation."""
        l10n = self._localizers(reply.view.language)
        return l10n.card(l10n.words("I have replied in a new message."))

    async def settle(self, arrival: Arrival, step: str, reply: Reply) -> bool:
        """Edits the message of a step; returns whether it now shows the reply.

        Teams forgets the card in the answer to a press at the next reload.
        """
        if not (step and reply.settles):
            return False
        self._note_answer(arrival, reply, arrival.thread, step)
        messenger = self.get_messenger(arrival)
        attempt = partial(messenger.replace_answer, arrival.thread, step, self._write(arrival, reply.view))
        try:
            await attempt()
        except TEMPORARY_ERRORS as error:
            self.run_later(send_with_retries(attempt, error))
        except Undelivered as error:  # a targeted message lasts for a day
            log.info("a pressed message was not edited: %s", type(error).__name__)
        else:
            return True
        return False

    async def publish(self, arrival: Arrival, reply: Reply) -> None:
        """Posts a public reply to a press for the others. The person who pressed sees it anyway."""
        if reply.public and not reply.replaces and not arrival.conversation.personal:
            try:
                await self.deliver(arrival, reply, arrival.thread, self._write(arrival, reply.view))
            except Undelivered as error:
                log.warning("a public reply was not posted: %s", type(error).__name__)

    def send_receipt(self, arrival: Arrival, view: View) -> None:
        """Sends the answer to the sender's chat with us as well, while they already see it in the message."""

        async def attempt() -> None:
            with suppress(Gone):  # they have blocked us, or their tenant does not have the app
                await self.get_messenger(arrival).send(*await self._write_privately(arrival, view))

        self._receipts.run(send_with_retries(attempt))

    def run_later(self, work: Coroutine[Any, Any, Any]) -> None:
        """Continues after Teams has got its answer."""
        self._late.run(work)

    async def close(self, seconds: float) -> None:
        """Waits at most `seconds` for answers that are still to be sent."""
        await asyncio.gather(self._late.drain(seconds), self._receipts.drain(seconds))

    async def _replace_answer(self, arrival: Arrival, reply: Reply, message: Block) -> bool:
        """Changes our answer to an edited message, if this process has sent it."""
        if arrival.is_edit and (message_id := self._answer_ids.get(arrival.id)):
            with suppress(Undelivered):
                await self.get_messenger(arrival).replace_answer(arrival.thread, message_id, message)
                self._note_proposal(arrival, reply, message_id)
                self._note_answer(arrival, reply, arrival.thread, message_id)
                return True
        return False

    def _write(self, arrival: Arrival, view: View) -> Block:
        reader = replace(self._make_reader(arrival), step=name_step(view))
        return self.get_messenger(arrival).write_activity(view, reader)

    def _write_note(self, arrival: Arrival, reply: Reply, sentence: str) -> tuple[Reference, Block]:
        l10n = self._localizers(reply.view.language)
        return arrival.thread, self._write(arrival, l10n.card(l10n.words(sentence)))

    async def _write_privately(self, arrival: Arrival, view: View) -> tuple[Reference, Block]:
        messenger = self.get_messenger(arrival)
        chat = await messenger.open_chat(arrival.identity, arrival.contact)
        reader = replace(messenger.make_reader(arrival.hints.zone, chat), step=name_step(view))
        return chat, messenger.write_activity(view, reader)

    def _make_reader(self, arrival: Arrival) -> Reader:
        return self.get_messenger(arrival).make_reader(arrival.hints.zone, arrival.thread)


def name_step(view: View) -> str:
    """What the buttons of a private message say about it."""
    return THIS_MESSAGE if isinstance(view, Form) or view.is_step else ""
