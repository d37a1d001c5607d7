"""Sends private messages to members, and finds their readers."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import datetime, timedelta

from bot.domain.keys import join_key
from bot.domain.policy import Action
from bot.domain.prompts.prompts import Prompt
from bot.facts.audience import choose_audience, list_recipients
from bot.facts.prompt_kinds import PromptKind, Recipient, Reminder
from bot.phrases import gettext_noop
from bot.ports import Transaction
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
    if tx.deliveries.plan(prompts):
        tx.drawings.note_told(subject_id)


NEWS_FOR = timedelta(days=7)
"""How long a result, an outcome or published minutes are news."""


def is_switched_on(tx: Transaction, kind: Reminder) -> bool:
    return any(rule.about == kind.name for rule in tx.community.prompts)


def replan_prompts(tx: Transaction) -> None:
    """Makes the planning timer due. Most writes do that by themselves; see `store/reminder_sources.py`."""
    tx.timers.hasten(TimerKind.PROMPTS, TimerKind.PROMPTS, 0, tx.now)


def list_secretary_ids(tx: Transaction) -> list[int]:
    return [member.id for member in tx.people.list_with_role("secretary")]


def list_secretaries(tx: Transaction, *_: object) -> list[Recipient]:
    return [Recipient(member) for member in tx.people.list_with_role("secretary")]


AS_SECRETARY = gettext_noop("You run the secretariat, which looks after what is missing.")
"""Why a secretary gets a reminder."""


REWRITTEN = PromptKind("rewritten", right=Action.HELP)
"""Edits an earlier message with the id `subject_id`, because it is out of date."""
