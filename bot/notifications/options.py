"""The choices that each kind of notification declares: when it is sent, to whom, and how it is shown."""

from __future__ import annotations

from dataclasses import dataclass
from enum import Enum, auto

from bot.domain.policy import Action


class Timing(Enum):
    """When a message leaves the outbox, once it is due."""

    AT_ONCE = auto()
    URGENT = auto()
    """before everything else, because its reader has just asked for it, as with a link to sign in"""
    PUNCTUAL = auto()
    """a reminder at its exact time, which is never moved into the reader's working hours"""
    IN_WORKING_HOURS = auto()
    """in its reader's working hours, in one message with everything else that is due then"""
    ALONE_IN_WORKING_HOURS = auto()
    """in working hours, as a message of its own"""
    VOTE_REQUEST = auto()
    """in working hours, before other messages. If it is skipped, it can be planned again"""
    AFTER_CORRECTIONS = auto()
    """in working hours, and never before some minutes for further changes have passed; see `ChangeNotice`"""
    UNLESS_WEEK_IS_FULL = auto()
    """in working hours, but from Friday it can wait until Monday; see `bot.prompts.full_weeks`"""

    @property
    def waits_for_working_hours(self) -> bool:
        return self not in (Timing.AT_ONCE, Timing.URGENT, Timing.PUNCTUAL)


class IfAway(Enum):
    """What happens to a message for somebody who has set away dates."""

    SEND = auto()
    SKIP = auto()
    HOLD = auto()
    """they get it when they are back. This suits a message that is planned only once"""


@dataclass(frozen=True, slots=True)
class Audience:
    """Narrows down the people whom a message concerns. `choose_audience` applies it."""

    right: Action = Action.SEE
    """what the reader must be allowed whenever the message is rendered. `Action.HELP` means anybody"""
    if_away: IfAway = IfAway.SEND
    is_optional: bool = False
    """whether it is left out for people who have asked for fewer messages"""
    skips_browser: bool = False
    """whether it is left out for people with neither chat nor email, because the pages show them the same"""


class Redraw(Enum):
    """How a sent message follows later changes."""

    ALWAYS = auto()
    BUTTONS_ONLY = auto()
    """it reports a moment and keeps its words. It must not quote a member's text, which can be withdrawn"""
    REMOVED_WORDS_ONLY = auto()
    """it is about the past, and need only follow words that are removed or edited"""


class Position(Enum):
    """Where a card goes if one message has several."""

    FIRST = auto()
    """it also becomes the subject of an email"""
    MIDDLE = auto()
    LAST = auto()


class ToDo(Enum):
    """Whether a message is on its reader's to-do list for as long as it renders a card."""

    NOT_LISTED = auto()
    LISTED = auto()
    ON_DESK = auto()
    """listed, except for a secretary whose desk shows the same task"""
