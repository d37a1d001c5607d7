"""The conversations of the demonstration, as Slack and Teams would keep them."""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import asdict, dataclass, field, replace
from datetime import datetime
from typing import Any

from adapters.demo import slack, teams
from adapters.demo.cast import Persona
from adapters.demo.messenger import CastMessenger, find_conversation
from bot.domain.people.people import Platform
from bot.phrases import Localizers
from bot.ports import Address
from bot.requests import ConversationKey, Hints, Reply, Request
from bot.service.dispatch import Dispatch
from bot.views import Card

Payload = dict[str, Any]
MOST_MESSAGES = 8
"""Messages that a conversation keeps and a window shows, so that pages stay small."""
FORM = -1
"""The number of the form in front, among those of messages."""
_PREFIX = re.compile(r"^(/wg|@plenary)(\s+|$)", re.IGNORECASE)


@dataclass(frozen=True, slots=True)
class Chat:
    """A conversation as one of the cast sees it in a chat program."""

    persona: Persona
    conversation: ConversationKey
    program: Platform

    @property
    def reader(self) -> str:
        return f"{self.persona.name} in {self.program}"


@dataclass(slots=True)
class Message:
    """A message of the bot, or a line that somebody has `typed`."""

    number: int
    at: str
    payloads: Mapping[str, Payload] = field(default_factory=dict)
    """what each program shows to everybody"""
    own: dict[str, Payload] = field(default_factory=dict)
    """what single readers see instead"""
    typed: str = ""


class Chats(CastMessenger):
    """The latest messages of each conversation, and open forms."""

    def __init__(self, dispatch: Dispatch, localizers: Localizers, now: Callable[[], datetime]) -> None:
        self._dispatch = dispatch
        self._localizers = localizers
        self._now = now
        self._messages: defaultdict[str, list[Message]] = defaultdict(list)
        self.forms: dict[Chat, list[Payload]] = {}
        """the last of each list is in front"""
        self._openers: dict[Chat, int] = {}
        """the number of the message whose button was pressed last, which may have opened the form"""
        self.posted = 0
        """number of messages so far"""
        self.version = 0
        """grows with every change, so that open pages notice it"""

    async def post(self, address: Address, card: Card, mark: str, *, repeat: bool) -> str:  # noqa: ARG002
        return str(self._add(find_conversation(address).id, payloads=self._write(card, address)))

    async def edit(self, address: Address, reference: str, card: Card) -> None:
        if message := self._find(find_conversation(address).id, int(reference)):
            message.payloads, message.own = self._write(card, address), {}
            self.version += 1

    async def show(self, chat: Chat) -> Sequence[tuple[Message, Payload]]:
        """The messages of a chat, each in the form that this person sees."""
        messages, person = [], self._make_person(chat)
        for message in tuple(self._messages[chat.conversation.id]):
            if chat.reader in message.own:
                messages.append((message, message.own[chat.reader]))
            elif shared := message.payloads.get(chat.program):
                messages.append((message, await person.refresh(self._act(chat), shared) or shared))
        return messages

    async def press(self, chat: Chat, number: int, action: Payload, fields: Mapping[str, str]) -> None:
        """Presses a button of a message, or of the form in front."""
        place, views = chat.conversation.id, self.forms.get(chat, []) if number == FORM else []
        if number != FORM:
            self._openers[chat] = number
        message = self._find(place, self._openers.get(chat, FORM))
        is_own = message is not None and not message.payloads
        person = self._make_person(chat, is_ephemeral=is_own)
        answer, self.forms[chat] = await person.press(self._act(chat, number), action, fields, views)
        self.version += 1
        if answer is None:
            return
        if message and not answer:
            self._messages[place].remove(message)
        elif message and answer.get("replace_original"):
            message.own[chat.reader] = answer
        elif answer:
            self._add(place, own={chat.reader: answer})

    async def say(self, chat: Chat, text: str) -> None:
        """Types a line to the bot, with or without `/wg` or `@Plenary` before it."""
        self._add(chat.conversation.id, own={chat.reader: {}}, typed=text)
        words = _PREFIX.sub("", text) or "home"
        is_addressed = bool(_PREFIX.match(text)) or not chat.conversation.personal
        act = self._act(chat)
        answer, self.forms[chat] = await self._make_person(chat).say(
            lambda request: act(replace(request, is_addressed=is_addressed)), words
        )
        if answer:
            self._add(chat.conversation.id, own={chat.reader: answer})

    def clear(self, conversations: Iterable[ConversationKey]) -> None:
        for conversation in conversations:
            self._messages[conversation.id].clear()

    def dump(self) -> Payload:
        """Returns the messages as values that JSON can hold."""
        return {place: [*map(asdict, messages)] for place, messages in self._messages.items()}

    def load(self, dumped: Mapping[str, Sequence[Payload]]) -> None:
        """Continues with what `dump` has returned."""
        self._messages.clear()
        self.forms.clear()
        for place, messages in dumped.items():
            self._messages[place] = [Message(**message) for message in messages]
            self.posted = max([self.posted, *(message["number"] for message in messages)])

    def _add(self, place: str, **content: Any) -> int:  # noqa: ANN401 - fields of a message
        self.posted += 1
        self.version += 1
        self._messages[place].append(Message(self.posted, self._now().isoformat(), **content))
        del self._messages[place][:-MOST_MESSAGES]
        return self.posted

    def _find(self, place: str, number: int) -> Message | None:
        return next((message for message in self._messages[place] if message.number == number), None)

    def _write(self, card: Card, address: Address) -> Mapping[str, Payload]:
        return {
            Platform.SLACK.value: slack.write_message(card, address, self._localizers),
            Platform.TEAMS.value: teams.write_message(card, address, self._localizers, self._now()),
        }

    def _make_person(
        self, chat: Chat, *, is_ephemeral: bool = False
    ) -> slack.SlackPerson | teams.TeamsPerson:
        person = teams.TeamsPerson if chat.program is Platform.TEAMS else slack.SlackPerson
        return person(chat.persona, self._localizers, self._now, chat.conversation.personal, is_ephemeral)

    def _act(self, chat: Chat, number: int = 0) -> Dispatch:
        """Sends requests to the core as the persona, and shows public answers to everybody.

        A visitor may look at any conversation in any program, so the account is the persona's own.
        """
        here = Address(chat.conversation, "", chat.persona.zone)

        async def dispatch(request: Request) -> Reply:
            who, where = chat.persona.session.identity, chat.conversation
            asked = replace(
                request, identity=who, conversation=where, hints=Hints(), homes=None, in_chat=True
            )
            reply = await self._dispatch(asked)
            if reply.replaces and isinstance(reply.view, Card):
                await self.edit(here, str(number), reply.view)
            elif reply.public and not (reply.posted or where.personal) and isinstance(reply.view, Card):
                await self.post(here, reply.view, "", repeat=False)
            return reply

        return dispatch
