"""Sends and edits private messages to members, and finds their readers."""

from __future__ import annotations

from collections.abc import Collection, Iterable
from datetime import datetime, timedelta

from bot.domain.keys import join_key
from bot.domain.policy import Action
from bot.domain.prompts.prompts import Prompt
from bot.domain.votes.votes import Vote
from bot.facts.audience import choose_audience, list_recipients
from bot.facts.prompt_kinds import PromptKind, Recipient, Reminder
from bot.phrases import marked
from bot.ports import Transaction
from bot.ports.outgoing import Message
from bot.ports.timers import TimerKind


def tell(
    tx: Transaction,
    key: str,
    kind: PromptKind,
    subject_id: int,
    members: Iterable[int],
    about: str = "",
    deadline: datetime | None = None,
) -> None:
    """Sends a message to those of these members whom it is for. The same `key` is never sent twice."""
    audience = choose_audience(tx, kind, list_recipients(tx, {*members}), subject_id)
    readers = (one.member.id for one, way in audience if way.is_planned)
    prompts = [
        Prompt(join_key(key, m), kind.name, subject_id, tx.now, deadline or tx.now, about, m) for m in readers
    ]
    tx.deliveries.plan(prompts)


NEWS_FOR = timedelta(days=7)
"""How long a result, an outcome or published minutes are news."""


def is_switched_on(tx: Transaction, kind: Reminder) -> bool:
    return any(rule.about == kind.name for rule in tx.community.prompts)


def replan_prompts(tx: Transaction) -> None:
    tx.timers.hasten(TimerKind.PROMPTS, TimerKind.PROMPTS, 0, tx.now)


def list_secretary_ids(tx: Transaction) -> list[int]:
    return [member.id for member in tx.people.list_with_role("secretary")]


def list_secretaries(tx: Transaction, *_: object) -> list[Recipient]:
    return [Recipient(member) for member in tx.people.list_with_role("secretary")]


AS_SECRETARY = marked("You run the secretariat, which looks after what is missing.")
"""Why a secretary gets a reminder."""


REWRITTEN = PromptKind("rewritten", right=Action.HELP)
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
    _renew_messages(tx, messages)


OUTCOME_NAME = "outcome"
"""The kind of message that says what a meeting has decided."""


def renew_outcome(tx: Transaction, vote: Vote) -> None:
    """Edits the messages about a meeting's outcome, after a change of one of its results."""
    if vote.meeting_id:
        _renew_messages(tx, tx.messages.list_about([OUTCOME_NAME], vote.meeting_id))


def _renew_messages(tx: Transaction, messages: Iterable[Message]) -> None:
    recent = (one for one in messages if any(prompt.deadline > tx.now - RECENT for prompt in one.prompts))
    tx.deliveries.plan([build_rewriting(message, tx.now.isoformat(), tx.now) for message in recent])


def build_rewriting(message: Message, occasion: str, now: datetime) -> Prompt:
    """The prompt that edits a message, once for each occasion."""
    key = join_key("rewritten", message.number, occasion, message.reader_id)
    return Prompt(key, REWRITTEN.name, message.number, now, now, "", message.reader_id)
