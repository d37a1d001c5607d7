"""A task of the secretariat, as Home, Secretariat and Meeting all show it."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import datetime

from bot.domain.prompts.desk import TaskKind
from bot.phrases import Localizer
from bot.views import Button, Element, Spans, Style

MOST_NAMES = 4


@dataclass(frozen=True, slots=True)
class Task:
    need: TaskKind
    title: str
    about: Spans = ()
    until: datetime | None = None
    buttons: tuple[Button, ...] = ()
    """the first one does the task"""
    more: tuple[Element, ...] = ()
    """a list, if each entry has its own button"""
    meeting_id: int | None = None
    """the meeting whose page also shows it"""

    def say_deadline(self, now: datetime, l10n: Localizer) -> Spans:
        if self.until is None:
            return ()
        if self.need is TaskKind.REPORTS:
            return l10n.say("Reports due {at}", at=self.until)
        if self.until <= now:
            return l10n.say("Overdue since {at}", at=self.until)
        return l10n.say("Due {at}", at=self.until)

    def highlight(self) -> Task:
        """The same task with its first button filled."""
        filled = (replace(button, style=Style.PRIMARY) for button in self.buttons[:1])
        return replace(self, buttons=(*filled, *self.buttons[1:]))


def join_names(names: Sequence[str], l10n: Localizer, most: int = MOST_NAMES) -> Spans:
    return (l10n.join_some(names[:most], len(names)),)
