"""Kinds of private messages to members, and how they are sent."""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta

from bot.domain.calendar_events import Event
from bot.domain.community import PromptRule
from bot.domain.keys import join_key
from bot.domain.people.people import Member
from bot.domain.prompts.prompts import BEGINNING_OF_TIME, Deadline, Prompt
from bot.phrases import Speech
from bot.ports import Transaction
from bot.ports.outgoing import Message
from bot.ports.timers import TimerKind
from bot.views import Card, Text

History = Mapping[int, Sequence[datetime]]
"""When members got reminders about a deadline, oldest first."""


@dataclass(frozen=True, slots=True)
class PromptKind:
    """A kind of private message. It is sent immediately unless it `waits`."""

    name: str
    card: Callable[[Transaction, Prompt, Member, Speech], Card | None] | None = None
    """builds its current card; None if there is nothing left to say"""
    linked: Callable[[Transaction, Prompt, Member, Speech, str], Card | None] | None = None
    """the same for a card with links; the last argument is the address of our pages"""
    answered: Callable[[Transaction, Prompt, Member, Speech, str], Card | None] | None = None
    """what an old message says once nothing is left to ask"""
    topic: Callable[[Transaction, Prompt, Speech], str] = lambda _, __, speech: speech.words("A notice")
    """names its topic, which is shown when there is nothing left to say"""
    waits: bool = False
    """whether it waits for a suitable hour of its reader and is sent with everything else due then"""
    has_secret: bool = False
    """whether it has a secret, which `bot.people.commands.mail` makes while writing it"""
    awaited: bool = False
    """whether its reader has just asked for it, so that it is sent before everything else"""
    optional: bool = False
    """whether it is left out for people who have asked for fewer messages"""
    why: Callable[[Transaction, Prompt, Member, Speech], Text] | None = None
    """explains why its reader gets it, under a mail and on request"""
    calendar: Callable[[Transaction, Prompt, Speech, str], Sequence[Event]] | None = None
    """lists the events that are attached to a mail"""
    by_mail: Callable[[Transaction, Prompt, Member, Card, Speech, str], Card] | None = None
    """adapts its card for a mail, which has a subject and more room"""

    @property
    def names(self) -> tuple[str, ...]:
        """The names of its kinds of messages in the database."""
        return (self.name,)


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
    can_nudge: Callable[[Transaction, Deadline], bool] = lambda _, __: False
    """whether the secretariat can send reminders about it at any time"""
    asks_nothing: bool = False
    """whether it asks nothing, so that it is on nobody's list of things to do"""
    punctual: bool = False
    """whether it is sent at its exact time, also outside the reader's hours; it should not `wait` then"""
    channel_key: Callable[[Transaction, Deadline], str] | None = None
    """the key of the same message for the channels of the global meeting"""

    @property
    def names(self) -> tuple[str, ...]:
        return (self.name, self.opening.name) if self.opening else (self.name,)


def tell(
    tx: Transaction,
    key: str,
    kind: PromptKind,
    subject_id: int,
    members: Iterable[int],
    about: str = "",
    deadline: datetime | None = None,
) -> None:
    """Sends members a message. The same `key` is never sent twice."""
    prompts = [
        Prompt(join_key(key, m), kind.name, subject_id, tx.now, deadline or tx.now, about, m)
        for m in sorted({*members})
    ]
    tx.deliveries.plan(prompts)


NEWS_FOR = timedelta(days=7)
"""How long a result, an outcome or published minutes are news."""


def list_mail_readers(tx: Transaction, group_id: int) -> list[int]:
    """The people of a group who have only mail, and therefore do not see its channels."""
    readers = tx.mailboxes.list_readers()
    if group_id != tx.groups.plenary.id:
        return [*{membership.member_id for membership in tx.memberships.of_group(group_id)} & {*readers}]
    tx.read_people(readers)
    return [reader for reader in readers if tx.people.member(reader).organisation_id is not None]


def is_switched_on(tx: Transaction, kind: Reminder) -> bool:
    return any(rule.about == kind.name for rule in tx.community.prompts)


def replan_prompts(tx: Transaction) -> None:
    tx.timers.hasten(TimerKind.PROMPTS, TimerKind.PROMPTS, 0, tx.now)


def list_secretary_ids(tx: Transaction) -> list[int]:
    return [member.id for member in tx.people.list_with_role("secretary")]


def list_available(tx: Transaction, member_ids: Collection[int]) -> list[Recipient]:
    """Those of these members who are not away."""
    tx.read_people(member_ids)
    members = map(tx.people.member, sorted(member_ids))
    return [Recipient(member) for member in members if not member.find_absence_end(tx.now)]


def list_secretaries(tx: Transaction, *_: object) -> list[Recipient]:
    """The secretaries who are not away."""
    return list_available(tx, list_secretary_ids(tx))


def explain_secretariat(_: Transaction, __: Prompt, ___: Member, speech: Speech) -> Text:
    return speech.text("You run the secretariat, which looks after what is missing.")


REWRITTEN = PromptKind("rewritten")
"""Edits an earlier message with the id `subject_id`, because it is out of date."""


RECENT = timedelta(days=60)
"""Messages whose deadline is longer ago stay as they are."""


def renew_requests(
    tx: Transaction, kind: PromptKind, subject_id: int, readers: Collection[int] | None = None
) -> None:
    """Edits the requests about a subject, so that they say what has become of it; by default for all."""
    if readers is None:
        messages = tx.messages.list_about(kind.names, subject_id)
    else:
        messages = tx.messages.list_to(readers, kind.names, subject_id)
    recent = (message for message in messages if message.prompts[0].deadline > tx.now - RECENT)
    tx.deliveries.plan([build_rewriting(message, tx.now.isoformat(), tx.now) for message in recent])


def build_rewriting(message: Message, occasion: str, now: datetime) -> Prompt:
    """The prompt that edits a message, once for each occasion."""
    key = join_key("rewritten", message.number, occasion, message.reader_id)
    return Prompt(key, REWRITTEN.name, message.number, now, now, "", message.reader_id)
