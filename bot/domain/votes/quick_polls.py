"""Polls: informal questions to the people of a conversation or a group. Unlike votes, they decide nothing.

Options are numbered from 1, and keep their number when others are removed. In a date poll the options are
times, and one that has passed cannot be chosen or win.
"""

import unicodedata
from collections import Counter
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from typing import NamedTuple

from bot.domain.refusal import Refusal, phrase
from bot.domain.votes.drafts import MAX_OPTION_LENGTH

DEFAULT_POLL_DURATION = timedelta(days=3)
MIN_POLL_DURATION = timedelta(minutes=1)
MAX_POLL_DURATION = timedelta(days=90)
MAX_POLL_OPTIONS = 20
MAX_PLACES = 10_000
MAX_NAMES_PER_OPTION = 5
"""How many people a poll's message names for each option."""
DATE_POLL_LEAD_TIME = timedelta(days=1)
"""How long before its first date a poll closes, if there is enough time."""

POLL_SENDING_INTERVAL = timedelta(days=1)
"""How long an ordinary member must wait until another poll of theirs may send private messages."""

POLL_OPENED_KIND = "date-asked"
"""The stored name of the private message that asks people to answer a poll, even if it has no dates."""
POLL_ROUND_KIND = "poll-round"
"""The same for a round of a recurring poll."""
POLL_REMINDER_KIND = "poll-reminder"

REMOVED_OPTION = ""
"""Takes the place of a removed option, so that the others keep their numbers."""

Answers = Mapping[int, tuple[int, ...]]
"""The options that each member chose, numbered from 1."""


class Tally(NamedTuple):
    people: int
    """How many people have answered."""
    counts: Sequence[int]
    """How many people chose each option, in the order of the options."""


@dataclass(frozen=True, slots=True)
class PollSettings:
    """How a poll is answered. `QuickPoll` explains the fields."""

    several: bool = False
    most_choices: int | None = None
    anonymous: bool = False
    allows_additions: bool = False
    places: int | None = None

    def find_choice_limit(self, option_count: int) -> int | None:
        """Returns `most_choices` if there are more options than that, otherwise None."""
        return self.most_choices if self.most_choices and self.most_choices < option_count else None


DEFAULT_SETTINGS = PollSettings()


@dataclass(frozen=True, slots=True)
class QuickPoll:
    """A question to the people of a conversation, or of a group."""

    id: int
    conversation_id: int
    asker_id: int
    question: str
    options: tuple[str, ...]
    several: bool
    """Whether one person may choose several options."""
    anonymous: bool
    dates: bool
    """Whether the options are times, as ISO 8601 in UTC. One option may still be a text: “none of these”."""
    opened_at: datetime
    closes_at: datetime
    closed_at: datetime | None = None
    group_id: int | None = None
    """The group whose people are asked, in its channels and on the web."""
    most_choices: int | None = None
    """How many options one person may choose, if `several` has a limit."""
    withdrawn_at: datetime | None = None
    """When it was deleted. It then has no question, options or answers."""
    rewordings: int = 0
    """How many edits have changed what its buttons mean.

    Each button carries this number, so that a press on an outdated button can be recognised.
    """
    allows_additions: bool = False
    """Whether anybody may add an option."""
    is_closed_by_secretary: bool = False
    """Whether a secretary who is not its author has closed it early."""
    via: str | None = None
    """The name of the API token that posted it."""
    places: int | None = None
    """How many people can choose each option, if that is limited."""
    schedule_id: int | None = None
    """The recurring poll of which it is a round."""

    @property
    def settings(self) -> PollSettings:
        return PollSettings(
            self.several, self.most_choices, self.anonymous, self.allows_additions, self.places
        )

    @property
    def options_by_number(self) -> Mapping[int, str]:
        """The options by their numbers, without the removed ones."""
        return {number: text for number, text in enumerate(self.options, 1) if text != REMOVED_OPTION}

    @property
    def choice_limit(self) -> int | None:
        return self.settings.find_choice_limit(len(self.options_by_number))

    def is_full(self, count: int) -> bool:
        """Whether an option that this many people have chosen has no place left."""
        return self.places is not None and count >= self.places

    @property
    def confirms_answers(self) -> bool:
        """Whether people get a private confirmation of their answer.

        They need one if the poll's message does not show their answer clearly.
        """
        return self.anonymous or self.several

    def build_answer_args(self, option: int) -> tuple[str, ...]:
        """Returns the arguments of an option's button. They include which wording the reader has seen."""
        args = (str(self.id), str(option))
        return (*args, str(self.rewordings)) if self.rewordings else args

    def is_duplicate_of(self, other: QuickPoll) -> bool:
        """Whether both polls have the same group, question, options and settings."""
        is_worded_alike = (self.question, self.options) == (other.question, other.options)
        return is_worded_alike and self.settings == other.settings and self.group_id == other.group_id

    def is_open(self, now: datetime) -> bool:
        return self.closed_at is None and now < self.closes_at

    @property
    def times_by_number(self) -> Mapping[int, datetime]:
        """The options that are times, by their numbers. Empty unless it is a date poll."""
        if not self.dates:
            return {}
        options = self.options_by_number.items()
        # A time begins with its year, unlike “none of these”.
        return {number: datetime.fromisoformat(text) for number, text in options if text[0].isdecimal()}

    def list_available_options(self, now: datetime) -> list[int]:
        """Returns the numbers of the options, except for dates that passed while the poll was open."""
        past = {number for number, at in self.times_by_number.items() if at <= (self.closed_at or now)}
        return [number for number in self.options_by_number if number not in past]

    def list_winners(self, counts: Sequence[int], now: datetime) -> list[int]:
        """Returns the numbers of the available options that most people chose."""
        available_counts = {number: counts[number - 1] for number in self.list_available_options(now)}
        highest = max(available_counts.values(), default=0)
        return [number for number, count in available_counts.items() if count > 0 and count == highest]

    def list_passed_favourites(self, counts: Sequence[int], now: datetime) -> list[int]:
        """Returns the numbers of the dates that would have won or tied if they had not passed."""
        passed = self.times_by_number.keys() - self.list_available_options(now)
        passed_counts = {number: counts[number - 1] for number in sorted(passed)}
        return [number for number, count in passed_counts.items() if count > 0 and count == max(counts)]


def choose_poll_deadline(now: datetime, dates: Iterable[datetime]) -> datetime:
    """Returns the default deadline of a poll.

    A date poll closes early enough to leave time for planning before the first of its `dates`.
    """
    # The poll closes a day before a date. For a near date, it leaves a quarter of the remaining time.
    deadlines = (at - min(DATE_POLL_LEAD_TIME, (at - now) / 4) for at in dates if at > now)
    rounded_deadlines = (at.replace(second=0, microsecond=0) for at in deadlines)
    earliest = min([now + DEFAULT_POLL_DURATION, *rounded_deadlines])
    return max(earliest, now + MIN_POLL_DURATION)


def has_duplicate_options(options: Sequence[str]) -> bool:
    return len(set(map(_fold_option, options))) < len(options)


def check_options(options: Sequence[str]) -> tuple[str, ...]:
    """Returns the options without duplicates. Refuses too few, too many and too long ones."""
    unique = {_fold_option(option): " ".join(option.split()) for option in options}
    names = tuple(option for option in unique.values() if option)
    if len(names) < 2:
        raise Refusal("A poll needs at least two options.")
    if len(names) > MAX_POLL_OPTIONS:
        raise Refusal("A poll can have up to {count} options.", count=MAX_POLL_OPTIONS)
    if too_long := next((option for option in names if len(option) > MAX_OPTION_LENGTH), None):
        raise Refusal(
            "The option “{option}…” is too long.",
            option=too_long[:30],
            remedy=phrase("An option can be up to {count} characters long.", count=MAX_OPTION_LENGTH),
        )
    return names


def _fold_option(option: str) -> str:
    return unicodedata.normalize("NFKC", " ".join(option.split())).casefold()


def add_options(poll: QuickPoll, options: Sequence[str]) -> QuickPoll:
    """Returns the poll with those of the options added that it does not have yet."""
    existing = poll.options_by_number.values()
    folded_existing = set(map(_fold_option, existing))
    new = [
        option
        for option in check_options((*existing, *options))
        if _fold_option(option) not in folded_existing
    ]
    return replace(poll, options=(*poll.options, *new))


def remove_options(poll: QuickPoll, numbers: Collection[int]) -> QuickPoll:
    options = (REMOVED_OPTION if number in numbers else text for number, text in enumerate(poll.options, 1))
    return replace(poll, options=tuple(options))


def change_answer(
    poll: QuickPoll, previous_answer: Sequence[int], option: int, now: datetime
) -> tuple[int, ...]:
    """Returns the options that a member has chosen after pressing `option`.

    Pressing the same option again changes nothing, because people press twice.
    """
    if not 1 <= option <= len(poll.options):
        raise Refusal("That option is not in this poll.")
    if option not in poll.options_by_number:
        raise Refusal("This option was removed.")
    if option not in poll.list_available_options(now):
        raise Refusal("This date has passed.")
    combined = {*previous_answer, option}
    # “None of these” and the dates exclude each other, so the new option replaces the previous answer.
    if poll.dates and not combined.issubset(poll.times_by_number):
        return (option,)
    chosen = tuple(sorted(combined)) if poll.several else (option,)
    if poll.most_choices and len(chosen) > poll.most_choices:
        refusal = Refusal(
            "You can choose up to {most} of the options.",
            most=poll.most_choices,
            remedy="Your answer has not been changed.",
        )
        raise refusal.offer("Withdraw my answer", "unanswer", str(poll.id))
    return chosen


def count_answers(poll: QuickPoll, answers: Iterable[Sequence[int]]) -> tuple[int, ...]:
    """Returns how many people chose each option, in the order of the options."""
    counts = Counter(option for answer in answers for option in answer)
    return tuple(counts[number] for number in range(1, len(poll.options) + 1))
