"""Stores the demo's conversations in memory, as Slack and Teams would store them.

`Chats` is the outbox's messenger in the web demo. It also takes what a visitor presses or types, and passes
it to a `SlackPerson` or `TeamsPerson`. These simulate their platform and call the real adapter. They return
the bot's private *answer*, if there is one, and the forms that are open afterwards.

A *persona* is a fictional member, as whom the visitor acts. A visitor can view any conversation as Slack or
as Teams, so each message from the outbox is stored in both formats. A *payload* is a message or form in the
JSON format of one platform.
"""

import re
from collections import defaultdict
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import asdict, dataclass, field, replace
from datetime import datetime
from typing import Any

from adapters.demo import slack, teams
from adapters.demo.cast import Persona
from adapters.demo.messenger import CastMessenger
from adapters.demo.photos import attach_photo
from adapters.demo.story import Story
from bot.domain.people.people import Platform
from bot.phrases import Localizers
from bot.placements import Replaces
from bot.ports import Address
from bot.ports.files import ByteStream
from bot.ports.messenger import Connection
from bot.requests import ConversationKey, Hints, Reply, Request
from bot.service.dispatch import Dispatch
from bot.sources import Sent
from bot.views import Card

Payload = dict[str, Any]
MAX_MESSAGES = 8
"""How many messages a conversation keeps and a window shows. The limit keeps pages small."""
FORM_NUMBER = -1
"""Used in place of a message's number to mean the topmost open form."""
_BOT_PREFIX = re.compile(r"^(/wg|@plenary)(\s+|$)", re.IGNORECASE)


@dataclass(frozen=True, slots=True)
class Chat:
    """A conversation as one persona sees it in Slack or in Teams."""

    persona: Persona
    conversation: ConversationKey
    program: Platform
    """The chat app in which it is displayed. This need not be the persona's own platform."""

    @classmethod
    def private(cls, persona: Persona) -> Chat:
        """Returns a persona's conversation with the bot, on their own platform."""
        return cls(persona, persona.session.conversation, persona.platform)

    @property
    def reader_key(self) -> str:
        """The key of this persona and chat app in `Message.own`."""
        return f"{self.persona.name} in {self.program}"


@dataclass(slots=True)
class Message:
    """A message from the bot, or a line that a persona has typed."""

    number: int
    """Counts upwards across all conversations, so it also gives the order of messages."""
    at: str
    """When it was posted, in ISO 8601 format."""
    payloads: Mapping[str, Payload] = field(default_factory=dict)
    """What everybody sees, by platform. It is empty if the message is only for one reader."""
    own: dict[str, Payload] = field(default_factory=dict)
    """What individual readers see instead, by `Chat.reader_key`. A typed line has an empty payload here."""
    typed: str = ""
    """The text of a typed line; empty for a message from the bot."""
    author: str = ""
    """The name of the persona who has typed it, if the line is for the whole channel and not for the bot."""
    has_photo: bool = False
    is_in_thread: bool = False


class Chats(CastMessenger):
    """The latest messages of each conversation, and the open forms.

    Implements `Messenger` and `FileSource`.
    """

    def __init__(
        self, story: Story, dispatch: Dispatch, localizers: Localizers, now: Callable[[], datetime]
    ) -> None:
        super().__init__(story.cast)
        self._photo = story.photo
        self._dispatch = dispatch
        self._localizers = localizers
        self._now = now
        self._messages: defaultdict[str, list[Message]] = defaultdict(list)
        self.forms: dict[Chat, list[Payload]] = {}
        """The open forms of each chat, the topmost last."""
        self._last_pressed: dict[Chat, int] = {}
        """For each chat, the number of the message whose button was pressed last.

        If that button has opened a form, the answer to the form may replace the message.
        """
        self._read_until: dict[Chat, int] = {}
        """For each chat that has been shown, the value of `message_count` when it was last open."""
        self.message_count = 0
        """The number of messages so far, which is also the `number` of the latest."""
        self.version = 0
        """Increases with every change, so that open pages notice it."""

    async def post(self, address: Address, card: Card, mark: str, *, repeat: bool) -> str:  # noqa: ARG002
        conversation = self._find_conversation(address)
        payloads = self._render_payloads(card, address)
        return str(self._add_message(conversation.id, payloads=payloads, is_in_thread=bool(address.thread)))

    async def edit(self, address: Address, reference: str, card: Card) -> None:
        if message := self._find_message(self._find_conversation(address).id, int(reference)):
            message.payloads = self._render_payloads(card, address)
            message.own = {}
            self.version += 1

    async def download(self, connection: Connection, source: str) -> ByteStream:  # noqa: ARG002
        """Yields the story's photo, which is the only file that a persona can send."""
        yield self._photo.read_bytes()

    async def list_messages(self, chat: Chat) -> Sequence[tuple[Message, Payload]]:
        """Returns the messages that are visible in a chat, each with the payload that its persona sees."""
        messages: list[tuple[Message, Payload]] = []
        simulator = self._make_person(chat)
        for message in tuple(self._messages[chat.conversation.id]):
            if message.author:
                messages.append((message, {}))
            elif chat.reader_key in message.own:
                messages.append((message, message.own[chat.reader_key]))
            elif shared_payload := message.payloads.get(chat.program):
                # Teams can show each reader their own version of a shared message, such as their ballot.
                personal_view = await simulator.refresh(self._make_dispatch(chat), shared_payload)
                messages.append((message, personal_view or shared_payload))
        return messages

    def find_latest_number(self, chat: Chat) -> int:
        """Returns the number of the latest message that is visible in a chat; 0 if there is none."""
        return max(self._list_visible_numbers(chat), default=0)

    def count_unread(self, chat: Chat) -> int:
        """Returns how many messages have arrived since the chat was last open, or first counted."""
        read_until = self._read_until.setdefault(chat, self.message_count)
        return sum(number > read_until for number in self._list_visible_numbers(chat))

    def mark_read(self, chat: Chat) -> None:
        self._read_until[chat] = self.message_count

    def _list_visible_numbers(self, chat: Chat) -> list[int]:
        messages = self._messages[chat.conversation.id]
        return [
            message.number
            for message in messages
            if message.payloads or message.author or chat.reader_key in message.own
        ]

    async def press(self, chat: Chat, number: int, action: Payload, fields: Mapping[str, str]) -> None:
        """Presses a button of the message `number`, or of the topmost form if that is `FORM_NUMBER`.

        `action` is the button's data in the platform's format, and `fields` has the values of the inputs.
        """
        if number == FORM_NUMBER:
            open_forms = self.forms.get(chat, [])
        else:
            open_forms = []
            self._last_pressed[chat] = number
        # For a button in a form, `pressed` is the message that has opened the form. It is None if no message
        # was ever pressed, because no message has the number `FORM_NUMBER`.
        pressed = self._find_message(chat.conversation.id, self._last_pressed.get(chat, FORM_NUMBER))
        is_ephemeral = pressed is not None and not pressed.payloads
        simulator = self._make_person(chat, is_ephemeral=is_ephemeral)
        dispatch = self._make_dispatch(chat, number)
        answer, self.forms[chat] = await simulator.press(dispatch, action, fields, open_forms)
        self.version += 1
        if answer is not None:
            self._show_private_answer(chat, answer, pressed)

    def _show_private_answer(self, chat: Chat, answer: Payload, pressed: Message | None) -> None:
        """Shows an answer that only the chat's persona sees.

        An empty answer deletes the pressed message, one with "replace_original" replaces it, and any other is
        a new message.
        """
        if pressed and not answer:
            self._messages[chat.conversation.id].remove(pressed)
        elif pressed and answer.get("replace_original"):
            pressed.own[chat.reader_key] = answer
        elif answer:
            self._add_message(chat.conversation.id, own={chat.reader_key: answer})

    async def send_text(self, chat: Chat, text: str, *, has_photo: bool = False) -> None:
        """Sends a typed line to the bot, with or without `/wg` or `@Plenary` before it."""
        self._add_message(chat.conversation.id, own={chat.reader_key: {}}, typed=text, has_photo=has_photo)
        command_line = _BOT_PREFIX.sub("", text) or "home"
        is_addressed = bool(_BOT_PREFIX.match(text)) or not chat.conversation.personal
        dispatch = self._make_dispatch(chat)

        async def dispatch_line(request: Request) -> Reply:
            request = replace(request, source=Sent(is_addressed))
            return await dispatch(attach_photo(request, command_line, self._photo) if has_photo else request)

        await self._send_line(chat, command_line, dispatch_line)

    async def show_answer(self, chat: Chat, command_line: str) -> None:
        """Shows the bot's answer to a command without the typed line, as if a button had sent it."""
        await self._send_line(chat, command_line, self._make_dispatch(chat))

    async def _send_line(self, chat: Chat, command_line: str, dispatch: Dispatch) -> None:
        answer, self.forms[chat] = await self._make_person(chat).send_text(dispatch, command_line)
        if answer:
            self._add_message(chat.conversation.id, own={chat.reader_key: answer})

    def say(self, persona: Persona, channel: ConversationKey, text: str) -> None:
        """Adds a line that a persona writes to the other people in a channel. The bot does not read it."""
        self._add_message(channel.id, typed=text, author=persona.name)

    def clear(self, conversations: Iterable[ConversationKey]) -> None:
        for conversation in conversations:
            self._messages[conversation.id].clear()

    def dump(self) -> Payload:
        """Returns the messages by conversation id, as values that can be stored as JSON."""
        return {
            conversation_id: [*map(asdict, messages)] for conversation_id, messages in self._messages.items()
        }

    def load(self, dumped: Mapping[str, Sequence[Payload]]) -> None:
        """Replaces all messages with those that `dump` has returned, and closes all forms."""
        self._messages.clear()
        self.forms.clear()
        self._read_until.clear()
        for conversation_id, messages in dumped.items():
            self._messages[conversation_id] = [Message(**message) for message in messages]
            self.message_count = max([self.message_count, *(message["number"] for message in messages)])

    def _add_message(self, conversation_id: str, **content: Any) -> int:  # noqa: ANN401 - fields of a message
        """Appends a message with these fields, and returns its number.

        The oldest messages beyond the limit are dropped.
        """
        self.message_count += 1
        self.version += 1
        self._messages[conversation_id].append(
            Message(self.message_count, self._now().isoformat(), **content)
        )
        del self._messages[conversation_id][:-MAX_MESSAGES]
        return self.message_count

    def _find_message(self, conversation_id: str, number: int) -> Message | None:
        return next(
            (message for message in self._messages[conversation_id] if message.number == number), None
        )

    def _render_payloads(self, card: Card, address: Address) -> Mapping[str, Payload]:
        return {
            Platform.SLACK.value: slack.render_payload(card, address, self._localizers),
            Platform.TEAMS.value: teams.render_payload(card, address, self._localizers, self._now()),
        }

    def _make_person(
        self, chat: Chat, *, is_ephemeral: bool = False
    ) -> slack.SlackPerson | teams.TeamsPerson:
        """Returns the simulator of the chat app in which this chat is displayed."""
        person_class = teams.TeamsPerson if chat.program is Platform.TEAMS else slack.SlackPerson
        return person_class(
            chat.persona, self._localizers, self._now, chat.conversation.personal, is_ephemeral
        )

    def _make_dispatch(self, chat: Chat, number: int = 0) -> Dispatch:
        """Returns a function that dispatches requests as the chat's persona.

        The function shows public replies to everybody.

        A visitor may view any conversation in either chat app, so the function replaces the request's account
        and conversation with those of `chat`. `number` is that of the pressed message, which a reply may
        replace.
        """
        address = Address(chat.conversation, "", chat.persona.zone)

        async def dispatch(request: Request) -> Reply:
            identity = chat.persona.session.identity
            conversation = chat.conversation
            # `hints` and `homes` are the sender's profile and workspaces according to the platform. The
            # simulated ones must not change the persona or their account, so both are cleared.
            persona_request = replace(
                request, identity=identity, conversation=conversation, hints=Hints(), homes=None, in_chat=True
            )
            reply = await self._dispatch(persona_request)
            # If a reply is `posted`, the outbox sends the result to the channel, so it is not posted here.
            needs_public_post = reply.public and not (reply.posted or conversation.personal)
            if isinstance(reply.placement, Replaces) and isinstance(reply.view, Card):
                await self.edit(address, str(number), reply.view)
            elif needs_public_post and isinstance(reply.view, Card):
                await self.post(address, reply.view, mark="", repeat=False)
            return reply

        return dispatch
