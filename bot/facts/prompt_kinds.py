"""What the declaration of a private message or a reminder consists of."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime

from bot.domain.calendar_events import Event
from bot.domain.community import PromptRule
from bot.domain.people.people import Member
from bot.domain.prompts.prompts import BEGINNING_OF_TIME, Deadline, Prompt
from bot.phrases import Speech, marked
from bot.ports import Transaction
from bot.views import Card, Text

History = Mapping[int, Sequence[datetime]]
"""When members got reminders about a deadline, oldest first."""
Render = Callable[[Transaction, Prompt, Member, Speech, str], Card | None]
"""Builds a card for the reader of a prompt. The last argument is the address of our pages."""

_ANY_TOPIC = marked("A notice")


@dataclass(frozen=True, slots=True)
class PromptKind:
    """A kind of private message. It is sent immediately unless it `waits`."""

    name: str
    card: Render | None = None
    """builds its current card, or None if there is nothing left to say"""
    afterwards: Render | None = None
    """builds the card that an old message shows once `card` has nothing left to say"""
    topic: str | Callable[[Transaction, Prompt, Speech], str] = _ANY_TOPIC
    """a marked sentence or a function; the title of an old message that has no card any more"""
    waits: bool = False
    """whether it waits for a suitable hour of its reader and is sent with everything else due then"""
    has_secret: bool = False
    """whether it has a secret, which `bot.people.commands.mail` makes while writing it"""
    awaited: bool = False
    """whether its reader has just asked for it, so that it is sent before everything else"""
    optional: bool = False
    """whether it is left out for people who have asked for fewer messages"""
    why: str | Callable[[Transaction, Prompt, Member, Speech], Text] | None = None
    """a marked sentence or a function; says why its reader gets it, under a mail and on request"""
    calendar: Callable[[Transaction, Prompt, Speech, str], Sequence[Event]] | None = None
    """lists the events that are attached to a mail"""
    by_mail: Callable[[Transaction, Prompt, Member, Card, Speech, str], Card] | None = None
    """adapts its card for a mail, which has a subject and more room"""

    @property
    def names(self) -> tuple[str, ...]:
        """The names of its kinds of messages in the database."""
        return (self.name,)

    def name_topic(self, tx: Transaction, prompt: Prompt, speech: Speech) -> str:
        return speech.words(self.topic) if isinstance(self.topic, str) else self.topic(tx, prompt, speech)

    def explain(self, tx: Transaction, prompt: Prompt, member: Member, speech: Speech) -> Text | None:
        """Says why a member gets the message; None if the kind gives no reason."""
        if isinstance(self.why, str):
            return speech.text(self.why)
        return self.why(tx, prompt, member, speech) if self.why else None


@dataclass(frozen=True, slots=True)
class Recipient:
    """Somebody who still has to act, for a unit or themselves. Reminders before `since` were not for them."""

    member: Member
    unit: str = ""
    since: datetime = BEGINNING_OF_TIME


@dataclass(frozen=True, slots=True, kw_only=True)
class Reminder(PromptKind):
    """Reminders or news that are sent at the times of the community's rules `about: NAME`."""

    deadlines: Callable[[Transaction], Iterable[Deadline]]
    """finds everything that has to be done"""
    readers: Callable[[Transaction, Deadline, PromptRule, History], Iterable[Recipient]]
    """finds who still has to do it, each time again"""
    whom: str
    """the word for these people in the file"""
    waits: bool = True
    has_start: bool = False
    """whether it has a beginning, so that reminders can be sent at half-time"""
    opening: PromptKind | None = None
    """the notice that it has begun, which a pause does not stop"""
    can_nudge: Callable[[Transaction, Deadline], bool] | None = None
    """says whether the secretariat can send an extra reminder about a deadline; None means never"""
    asks_nothing: bool = False
    """whether it asks nothing, so that it is on nobody's list of things to do"""
    punctual: bool = False
    """whether it is sent at its exact time, also outside the reader's hours; it should not `wait` then"""
    channel_key: Callable[[Transaction, Deadline], str] | None = None
    """the key of the same message for the channels of the global meeting"""

    @property
    def names(self) -> tuple[str, ...]:
        return (self.name, self.opening.name) if self.opening else (self.name,)
