"""The types with which each subject declares its private messages and reminders.

A field that takes a sentence takes it in English, inside `gettext_noop(…)`, so that it gets translated.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime

from bot.domain.calendar_events import Event
from bot.domain.community import PromptRule
from bot.domain.meetings.meetings import Meeting
from bot.domain.people.people import Member
from bot.domain.policy import Action
from bot.domain.prompts.prompts import BEGINNING_OF_TIME, Deadline, Prompt
from bot.phrases import Localizer, gettext_noop
from bot.ports import Transaction
from bot.views import Card, Text

History = Mapping[int, Sequence[datetime]]
"""When members got reminders about a deadline, oldest first."""
Render = Callable[[Transaction, Prompt, Member, Localizer, str], Card | None]
"""Builds a card for the reader of a prompt. The last argument is the address of our pages."""

_ANY_TOPIC = gettext_noop("A notice")


@dataclass(frozen=True, slots=True)
class PromptKind:
    """A kind of private message. It is sent immediately unless it `waits`."""

    name: str
    """its name in the database, which must never change"""
    card: Render | None = None
    """builds its current card, or None if there is nothing left to say"""
    without_mail: Render | None = None
    """builds it instead if there is no mail server"""
    afterwards: Render | None = None
    """builds the card that an old message shows once `card` has nothing left to say"""
    is_moment: bool = False
    """whether it reports a moment. It then keeps its words, and only its buttons follow the facts.

    It must not quote a member's text, which can be hidden or withdrawn later."""
    looks_back: bool = False
    """whether it is about the past. Once sent, it need only follow words that are removed or edited"""
    topic: str | Callable[[Transaction, Prompt, Localizer], str] = _ANY_TOPIC
    """the title of an old message that has no card any more"""
    right: Action = Action.SEE
    """what its reader must be allowed whenever it is sent or drawn again. `Action.HELP` means anybody"""
    waits: bool = False
    """whether it waits for a suitable hour of its reader and is sent with everything else due then"""
    comes_alone: bool = False
    """whether it is a message of its own, although it `waits`"""
    collects: bool = False
    """whether it waits for corrections, so that no other message takes it along early; see `tell_change`"""
    has_secret: bool = False
    """whether it has a secret, which `bot.people.code_mails` makes while writing the mail"""
    awaited: bool = False
    """whether its reader has just asked for it, so that it is sent before everything else"""
    optional: bool = False
    """whether it is left out for people who have asked for fewer messages"""
    avoids_full_week: bool = False
    """whether it can wait from Friday until Monday; see `bot.prompts.full_weeks`"""
    skips_absent: bool = False
    """whether it is left out for people who are away"""
    waits_for_return: bool = False
    """whether people who are away get it when they are back. It suits a message that is planned only once"""
    awake: Callable[[Transaction, int], Collection[int]] | None = None
    """lists the people who now get it about a subject at any hour, although it `waits`"""
    due: Callable[[Transaction, Prompt], datetime] | None = None
    """finds when its work is due, if that is before the prompt's deadline"""
    channels: Callable[[Transaction, int], Iterable[int]] | None = None
    """lists the groups whose channels show the same about a subject. It is left out for people in them"""
    skips_browser: bool = False
    """whether it is left out for people with neither chat nor mail, because the pages show them the same"""
    for_invited: Render | None = None
    """builds the mail for people who were invited and never came; without it they get nothing.

    Its last argument is the link of their fresh invitation, which leads on to the path that is appended."""
    why: str | Callable[[Transaction, Prompt, Member, Localizer], Text] | None = None
    """says why its reader gets it, in a mail's footer and after *Why?*. Every `Reminder` needs it"""
    calendar: Callable[[Transaction, Prompt, Localizer, str], Sequence[Event]] | None = None
    """lists the events that it is about. Its mail takes the invitation to one along, if that is due"""
    by_mail: Callable[[Transaction, Prompt, Member, Card, Localizer, str], Card] | None = None
    """adapts its card for a mail, which has a subject and more room"""
    writer: Callable[[Transaction, Prompt], Member] | None = None
    """finds the member whose words it passes on, and who gets replies to its mail. It must not `wait`"""
    asks_voter: bool = False
    """whether it is sent before others that have waited, and planned again after it was left out"""
    comes_first: bool = False
    """whether its card begins a message that has several, and so becomes the subject of a mail"""
    comes_last: bool = False
    """whether its card follows the others if one message has several"""
    is_to_do: bool = False
    """whether the message is on its reader's to-do list until `card` has nothing left to say"""
    is_on_desk: bool = False
    """whether the secretariat's desk lists the same task, so that a secretary's to-do list leaves it out"""

    @property
    def names(self) -> tuple[str, ...]:
        """The names under which its messages are stored."""
        return (self.name,)

    @property
    def is_question(self) -> bool:
        """Whether the message waits for an answer. Such a kind needs `afterwards`."""
        return self.is_to_do

    def list_awake(self, tx: Transaction, subject_id: int) -> Collection[int]:
        return self.awake(tx, subject_id) if self.awake else ()

    def find_due_time(self, tx: Transaction, prompt: Prompt) -> datetime:
        return self.due(tx, prompt) if self.due else prompt.deadline

    def name_topic(self, tx: Transaction, prompt: Prompt, l10n: Localizer) -> str:
        return l10n.words(self.topic) if isinstance(self.topic, str) else self.topic(tx, prompt, l10n)

    def explain(self, tx: Transaction, prompt: Prompt, member: Member, l10n: Localizer) -> Text | None:
        """Says why a member gets the message; None if the kind gives no reason."""
        if isinstance(self.why, str):
            return l10n.text(self.why)
        return self.why(tx, prompt, member, l10n) if self.why else None


@dataclass(frozen=True, slots=True)
class Recipient:
    """Somebody whom a message concerns. `bot.facts.audience` decides whether they get it."""

    member: Member
    unit: str = ""
    """the unit for which they act; empty if they act for themselves"""
    since: datetime = BEGINNING_OF_TIME
    """they only get the reminders that are due from this time on"""
    despite_channel: bool = False
    """whether they need their own message although a channel shows it to them"""


def _is_meeting_start(_tx: Transaction, deadline: Deadline, meeting: Meeting) -> bool:
    return deadline.at == meeting.starts_at


@dataclass(frozen=True, slots=True, kw_only=True)
class Reminder(PromptKind):
    """A kind of message whose times come from the community file. A rule there names it in `about`."""

    deadlines: Callable[[Transaction], Iterable[Deadline]]
    """lists its current deadlines, each with its subject"""
    readers: Callable[[Transaction, Deadline, PromptRule, History], Iterable[Recipient]]
    """lists the people whom the reminder still concerns; every planning calls it again"""
    whom: str
    """a new or existing word for these people in the community file, such as `leads` or `secretary`"""
    waits: bool = True
    is_to_do: bool = True
    asks_nothing: bool = False
    """whether it only informs. It is then on nobody's to-do list, whatever `is_to_do` says"""
    has_start: bool = False
    """whether its subject has a start, as a vote has. A rule can then send it at the start or half-way"""
    opening: PromptKind | None = None
    """the kind that is sent at that start instead. People get it even if they have paused reminders"""
    punctual: bool = False
    """whether it is sent at its exact time, also outside the reader's hours; it should not `wait` then"""
    can_nudge: Callable[[Transaction, Deadline], bool] | None = None
    """says whether the secretariat can send an extra reminder about a deadline; None means never"""
    channel_key: Callable[[Transaction, Deadline], str] | None = None
    """builds a slot's key, if the channels of the global meeting should show the reminder too"""
    repeats: Reminder | None = None
    """the reminder whose question this one asks again. If both are due, only the later one is shown"""
    label: str = ""
    """its name under *What Plenary will do* on a meeting's page; without one it is not listed there"""
    belongs_to: Callable[[Transaction, Deadline, Meeting], bool] = _is_meeting_start
    """says whether *What Plenary will do* lists a deadline for this meeting"""

    @property
    def names(self) -> tuple[str, ...]:
        return (self.name, self.opening.name) if self.opening else (self.name,)

    @property
    def is_question(self) -> bool:
        return self.is_to_do and not self.asks_nothing
