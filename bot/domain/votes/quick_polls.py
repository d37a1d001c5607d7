"""Quick polls: a question to the people of a conversation or a group. They decide nothing."""

from __future__ import annotations

import unicodedata
from collections import Counter
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from typing import NamedTuple

from bot.domain.refusal import Refusal, phrase
from bot.domain.votes.drafts import LONGEST_OPTION

OPEN_FOR = timedelta(days=3)
"""How long a poll is open if nobody chooses its close."""
SHORTEST, LONGEST = timedelta(minutes=1), timedelta(days=90)
MOST_OPTIONS = 20
MOST_NAMES = 5
"""How many people a poll's message names for each option."""
NOTICE = timedelta(days=1)
"""How long before its first date a poll closes, if there is enough time."""

BETWEEN_SENDINGS = timedelta(days=1)
"""How long a plain member waits until another poll of theirs may send private messages."""

POLL_OPENED_KIND = "date-asked"
"""The stored name of the private message that asks a poll, whatever its options are."""
POLL_REMINDER_KIND = "poll-reminder"

REMOVED = ""
"""Takes the place of a removed option, so that the others keep their numbers."""

Answers = Mapping[int, tuple[int, ...]]
"""The options that each member chose, numbered from 1."""


class Tally(NamedTuple):
    people: int
    """how many have answered"""
    counts: Sequence[int]
    """how many chose each option, in the order of the options"""


@dataclass(frozen=True, slots=True)
class QuickPoll:
    """A question to the people of a conversation, or of a group."""

    id: int
    conversation_id: int
    asker_id: int
    question: str
    options: tuple[str, ...]
    several: bool
    """whether one person may choose several options"""
    anonymous: bool
    dates: bool
    """whether the options are instants, as ISO 8601 in UTC. One may be words: “none of these”"""
    opened_at: datetime
    closes_at: datetime
    closed_at: datetime | None = None
    group_id: int | None = None
    """the group whose people are asked, in its channels and on the web"""
    most_choices: int | None = None
    """how many options one person may choose, if `several` has a limit"""
    withdrawn_at: datetime | None = None
    """when it was deleted. It then has no question, options or answers"""
    rewordings: int = 0
    """how often an edit has changed what its buttons mean"""
    allows_additions: bool = False
    """whether anybody may add an option"""
    is_closed_by_secretary: bool = False
    """whether a secretary has closed somebody else's poll early"""
    via: str | None = None
    """the name of the API token that posted it"""

    @property
    def by_number(self) -> Mapping[int, str]:
        """The options by their numbers, without the removed ones."""
        return {number: text for number, text in enumerate(self.options, 1) if text != REMOVED}

    @property
    def limit(self) -> int | None:
        """`most_choices`, if there are more options than that."""
        return self.most_choices if self.most_choices and self.most_choices < len(self.by_number) else None

    @property
    def confirms_answers(self) -> bool:
        """Whether voters get a private line about their answer, because the poll does not show it plainly."""
        return self.anonymous or self.several

    def write_answer(self, option: int) -> tuple[str, ...]:
        """The arguments of an option's button. They say which wording its reader has seen."""
        args = (str(self.id), str(option))
        return (*args, str(self.rewordings)) if self.rewordings else args

    def repeats(self, other: QuickPoll) -> bool:
        """Whether it asks the same group the same, in the same way."""
        is_worded_alike = (self.question, self.options) == (other.question, other.options)
        return is_worded_alike and self._settings == other._settings and self.group_id == other.group_id

    @property
    def _settings(self) -> tuple[object, ...]:
        return self.several, self.limit, self.anonymous, self.allows_additions

    def is_open(self, now: datetime) -> bool:
        return self.closed_at is None and now < self.closes_at

    @property
    def instants(self) -> Mapping[int, datetime]:
        """The options that are instants, by their numbers."""
        options = self.by_number.items() if self.dates else ()
        return {number: datetime.fromisoformat(text) for number, text in options if text[0].isdecimal()}

    def list_possible(self, now: datetime) -> list[int]:
        """The numbers of the options, without dates that have passed while it was open."""
        past = {number for number, at in self.instants.items() if at <= (self.closed_at or now)}
        return [number for number in self.by_number if number not in past]

    def list_winners(self, counts: Sequence[int], now: datetime) -> list[int]:
        """The numbers of the possible options that most people chose."""
        possible = {number: counts[number - 1] for number in self.list_possible(now)}
        return [number for number, count in possible.items() if 0 < count == max(possible.values())]

    def list_passed_favourites(self, counts: Sequence[int], now: datetime) -> list[int]:
        """The numbers of the dates that have passed, although no option has more answers."""
        passed = self.instants.keys() - self.list_possible(now)
        return [number for number in sorted(passed) if 0 < counts[number - 1] == max(counts)]


def choose_close(now: datetime, dates: Iterable[datetime]) -> datetime:
    """The close of a poll that was given none. It leaves time to plan the first of its dates."""
    closes = (at - min(NOTICE, (at - now) / 4) for at in dates if at > now)
    return max(min([now + OPEN_FOR, *(at.replace(second=0, microsecond=0) for at in closes)]), now + SHORTEST)


def has_repeats(options: Sequence[str]) -> bool:
    return len(set(map(_fold_option, options))) < len(options)


def check_options(options: Sequence[str]) -> tuple[str, ...]:
    """The options without repeats; refuses too few, too many and too long ones."""
    different = {_fold_option(option): " ".join(option.split()) for option in options}
    names = tuple(option for option in different.values() if option)
    if len(names) < 2:
        raise Refusal("A poll needs at least two options.")
    if len(names) > MOST_OPTIONS:
        raise Refusal("A poll can have up to {count} options.", count=MOST_OPTIONS)
    if long := next((option for option in names if len(option) > LONGEST_OPTION), None):
        raise Refusal(
            "The option “{option}…” is too long.",
            option=long[:30],
            remedy=phrase("An option can be up to {count} characters long.", count=LONGEST_OPTION),
        )
    return names


def _fold_option(option: str) -> str:
    return unicodedata.normalize("NFKC", " ".join(option.split())).casefold()


def add_options(poll: QuickPoll, options: Sequence[str]) -> QuickPoll:
    """The poll with those of the options that it does not have yet."""
    present = poll.by_number.values()
    known = set(map(_fold_option, present))
    new = [option for option in check_options((*present, *options)) if _fold_option(option) not in known]
    return replace(poll, options=(*poll.options, *new))


def remove_options(poll: QuickPoll, numbers: Collection[int]) -> QuickPoll:
    options = (REMOVED if number in numbers else text for number, text in enumerate(poll.options, 1))
    return replace(poll, options=tuple(options))


def change_answer(poll: QuickPoll, before: Sequence[int], option: int, now: datetime) -> tuple[int, ...]:
    """The answer after a press. The same press again changes nothing, because people press twice."""
    if not 1 <= option <= len(poll.options):
        raise Refusal("That option is not in this poll.")
    if option not in poll.by_number:
        raise Refusal("This option was removed.")
    if option not in poll.list_possible(now):
        raise Refusal("This date has passed.")
    if poll.dates and not {*before, option} <= poll.instants.keys():  # “none of these” excludes the dates
        return (option,)
    chosen = tuple(sorted({*before, option})) if poll.several else (option,)
    if poll.most_choices and len(chosen) > poll.most_choices:
        refusal = Refusal(
            "You can choose up to {most} of the options.",
            most=poll.most_choices,
            remedy="Your answer has not been changed.",
        )
        raise refusal.offer("Withdraw my answer", "unanswer", str(poll.id))
    return chosen


def count_answers(poll: QuickPoll, answers: Iterable[Sequence[int]]) -> tuple[int, ...]:
    counts = Counter(option for answer in answers for option in answer)
    return tuple(counts[number] for number in range(1, len(poll.options) + 1))
