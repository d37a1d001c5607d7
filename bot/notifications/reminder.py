"""The base class of reminders: notifications that the planner sends at the times in the community file.

A rule such as `{about: registration, before: [4 weeks, 1 week]}` names a subclass. The planner asks that
class for its `deadlines`, counts back from each, and queues a message for each of its `recipients`.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import ClassVar

from bot.domain.community import PromptRule
from bot.domain.meetings.meetings import Meeting
from bot.domain.prompts.prompts import Deadline
from bot.notifications.audience import Recipient
from bot.notifications.notification import Notification
from bot.notifications.options import Timing, ToDo
from bot.phrases import gettext_noop
from bot.ports import Transaction

History = Mapping[int, Sequence[datetime]]
"""When members got reminders about a deadline, oldest first."""

AS_SECRETARY = gettext_noop(
    "You are receiving this because you are a member of the secretariat, which follows up "
    "on outstanding items."
)
"""Why a secretary gets a reminder."""


@dataclass(frozen=True, slots=True)
class PlanningContext:
    """Everything that a reminder needs to find its recipients for one deadline."""

    tx: Transaction
    deadline: Deadline
    rule: PromptRule
    history: History


class Reminder(Notification):
    """A kind of reminder. It must say why its reader gets it, with `reason` or `explain`."""

    timing = Timing.IN_WORKING_HOURS
    to_do = ToDo.LISTED

    whom: ClassVar[str]
    """the only word that a rule's `whom` may have, such as `leads`. It selects nobody: `recipients` does"""
    label: ClassVar[str] = ""
    """its name under *What Plenary will do* on a meeting's page; without one it is not listed there"""
    asks_nothing: ClassVar[bool] = False
    """whether it only informs. It is then on nobody's to-do list"""
    has_start: ClassVar[bool] = False
    """whether its subject has a start, as a vote has. A rule can then send it at the start or half-way"""
    opening: ClassVar[type[Notification] | None] = None
    """the kind that is sent at that start instead, with the same fields. No pause of reminders stops it"""

    @classmethod
    def deadlines(cls, tx: Transaction) -> Iterable[Deadline]:
        """Its current deadlines, each with its subject, such as the start of each coming meeting."""
        raise NotImplementedError

    @classmethod
    def recipients(cls, ctx: PlanningContext) -> Iterable[Recipient]:
        """The people whom it still concerns. Every planning asks again."""
        raise NotImplementedError

    @classmethod
    def can_nudge(cls, tx: Transaction, deadline: Deadline) -> bool:
        """Whether the secretariat can send an extra reminder about a deadline."""
        return False

    @classmethod
    def build_channel_key(cls, tx: Transaction, deadline: Deadline) -> str:
        """Override it to post the last reminder in the channels of the global meeting too, under this key."""
        raise NotImplementedError

    @classmethod
    def belongs_to(cls, tx: Transaction, deadline: Deadline, meeting: Meeting) -> bool:
        """Whether *What Plenary will do* lists a deadline for this meeting."""
        return deadline.at == meeting.starts_at

    @classmethod
    def name_question(cls) -> str:
        """Of several due reminders that ask the same question, a message shows only the latest."""
        return cls.name

    @classmethod
    def is_switched_on(cls, tx: Transaction) -> bool:
        return any(rule.about == cls.name for rule in tx.community.prompts)

    @classmethod
    def list_names(cls) -> tuple[str, ...]:
        return (cls.name, cls.opening.name) if cls.opening else (cls.name,)

    @classmethod
    def is_question(cls) -> bool:
        return super().is_question() and not cls.asks_nothing
