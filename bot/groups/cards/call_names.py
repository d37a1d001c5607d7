"""The texts that name a call. A group's call has the name of its group, and one for all members its topic."""

from __future__ import annotations

from typing import NamedTuple

from bot.domain.groups.call_series import Series
from bot.domain.groups.calls import Call
from bot.facts.calls import is_for_everybody
from bot.phrases import Localizer, gettext_noop
from bot.ports import Transaction


class Wording(NamedTuple):
    of_group: str
    """has the placeholder `group`"""
    for_everybody: str
    """has the placeholder `name`"""


NAME = Wording(gettext_noop("{group} call"), gettext_noop("{name}"))
ON_HOME = Wording(gettext_noop("{group}’s call"), gettext_noop("{name}"))
PLANNED = Wording(gettext_noop("Scheduled: {group} call"), gettext_noop("Scheduled: {name}"))
CHANGED = Wording(gettext_noop("Changed: {group} call"), gettext_noop("Changed: {name}"))
MOVED = Wording(gettext_noop("Rescheduled: {group} call"), gettext_noop("Rescheduled: {name}"))
CANCELLED = Wording(gettext_noop("Cancelled: {group} call"), gettext_noop("Cancelled: {name}"))
REMINDER = Wording(gettext_noop("Reminder: {group} call"), gettext_noop("Reminder: {name}"))
NOW = Wording(gettext_noop("Happening now: {group} call"), gettext_noop("Happening now: {name}"))
OVER = Wording(gettext_noop("Ended: {group} call"), gettext_noop("Ended: {name}"))
NEXT = Wording(
    gettext_noop("The next {group} call is on {day} at {hour}"), gettext_noop("{name} is on {day} at {hour}")
)
BEGINS = Wording(gettext_noop("The {group} call starts at {hour}"), gettext_noop("{name} starts at {hour}"))
BEGAN = Wording(gettext_noop("The {group} call started at {hour}"), gettext_noop("{name} started at {hour}"))
SERIES = Wording(gettext_noop("{group} call, {times}"), gettext_noop("{name}, {times}"))
SERIES_CANCELLED = Wording(
    gettext_noop("Cancelled: recurring {group} calls"), gettext_noop("Series cancelled: {name}")
)
SERIES_ENDED = Wording(
    gettext_noop("The recurring {group} calls have ended"), gettext_noop("Series ended: {name}")
)
ASKS_ABSENCE = Wording(
    gettext_noop("Not coming to the {group} call?"), gettext_noop("Not coming to “{name}”?")
)
IS_ABSENT = Wording(
    gettext_noop("You are not coming to the {group} call"), gettext_noop("You are not coming to “{name}”")
)
IS_COMING = Wording(
    gettext_noop("You are coming to the {group} call"), gettext_noop("You are coming to “{name}”")
)
DECLINED = Wording(
    gettext_noop("{person} cannot come to the {group} call"), gettext_noop("{person} cannot come to “{name}”")
)
REJOINED = Wording(
    gettext_noop("{person} can come to the {group} call after all"),
    gettext_noop("{person} can come to “{name}” after all"),
)


def write_title(
    tx: Transaction, subject: Call | Series, wording: Wording, l10n: Localizer, **values: str
) -> str:
    if is_for_everybody(tx, subject.group_id):
        name = subject.topic or l10n.words("Call for all members")
        return l10n.words(wording.for_everybody, name=name, **values)
    return l10n.words(wording.of_group, group=tx.groups.get(subject.group_id), **values)
