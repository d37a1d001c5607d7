"""Turns a typed line, a button or a form into a `Request`, and the `Reply` into a message.

This is the smallest use of `Dispatcher`. The adapters for Slack, Teams and the web do the same.
"""

import secrets
from collections.abc import Callable, Mapping
from dataclasses import dataclass, replace
from datetime import datetime

from adapters.chat.addressing import drop_slash_command
from adapters.demo.cast import Persona
from adapters.terminal.messenger import CardMessenger, Message
from bot.args import Args, split_command
from bot.placements import Replaces, Settles
from bot.requests import ConversationKey, Hints, Reply, Request
from bot.service.dispatch import Dispatch
from bot.sources import Sent
from bot.views import Button, Form


@dataclass(frozen=True, slots=True)
class Client:
    """Sends the requests of one of the demo's fictional members in one conversation.

    `messenger` holds the list of all messages, from which the terminal prints the unread ones.
    """

    dispatch: Dispatch
    messenger: CardMessenger
    now: Callable[[], datetime]
    person: Persona
    conversation: ConversationKey

    async def send_text(self, line: str) -> Reply:
        """Sends a line, with or without `/wg` before it. In a channel, every line is meant for Plenary."""
        command, args = split_command(line)
        request = replace(
            self._build_request(command, args), source=Sent(is_addressed=not self.conversation.personal)
        )
        return await self._send(drop_slash_command(request))

    async def press(self, button: Button, message: Message | None) -> Reply:
        """Presses a button of `message`, or of a form if that is None."""
        request = self._build_request(button.command, Args.from_button(*button.args))
        # A step is a private preview, question or form, such as “Post this?”. `from_step` lets the reply
        # replace it.
        from_step = message is None or message.card.is_step
        return await self._send(replace(request, clicked_at=self.now(), from_step=from_step), message)

    async def submit(self, form: Form, answers: Mapping[str, str]) -> Reply:
        request = self._build_request(form.command, Args.from_form({**dict(form.args), **answers}))
        # `form` identifies this submission for the idempotency key.
        return await self._send(replace(request, form=request.id, from_step=True))

    def _build_request(self, command: str, args: Args) -> Request:
        return Request(
            id=secrets.token_hex(8),
            identity=self.person.session.identity,
            conversation=self.conversation,
            command=command,
            args=args,
            hints=Hints(name=self.person.name),
            in_chat=True,
        )

    async def _send(self, request: Request, pressed: Message | None = None) -> Reply:
        """Dispatches the request.

        If the reply is a card, it is stored as a message; a form is left to the caller. `pressed` is the
        message whose button was pressed, which the reply may replace.
        """
        reply = await self.dispatch(request)
        # A reply may also bring a new version of the pressed message, such as a poll with its new counts.
        if pressed and reply.pressed_card:
            pressed.card = reply.pressed_card
        # `posted` means that the outbox sends the result as a message of its own.
        if isinstance(reply.view, Form) or reply.posted:
            return reply
        if pressed and isinstance(reply.placement, Replaces | Settles):
            message = pressed
            message.card = reply.view
            # As an unread message, it is printed again.
            message.read_by.discard(self.person)
        else:
            message = Message(
                reply.view, self.conversation, self.now(), None if reply.public else self.person
            )
            self.messenger.messages.append(message)
        message.is_reply = True
        message.is_refusal = reply.refused
        return reply
