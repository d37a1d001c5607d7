"""A typed message, in the forms that the readers need."""

import re
from dataclasses import dataclass
from functools import cached_property

from bot.commands.context import Context
from bot.commands.fitting import Fitter, ParseAttempt
from bot.home.reading.guesses import Guess
from bot.reading.commands import read_command
from bot.reading.line import Line
from bot.votes.reading.deadlines import put_deadline_last

_STRAW_PREFIX = re.compile(r"^\s*straw[ -](?=poll\b)", re.IGNORECASE)


@dataclass(frozen=True)
class Message:
    """Each form is calculated when a reader first asks for it, so that a plain update needs none."""

    text: str
    """The text exactly as it was typed."""
    fitter: Fitter

    @property
    def ctx(self) -> Context:
        return self.fitter.ctx

    @cached_property
    def line(self) -> Line:
        """The text split into words, with the groups, people and numbers that they name."""
        line = Line(_STRAW_PREFIX.sub("", self.text), self.fitter)  # “straw poll …” is the command `poll`
        # “start a vote until Friday: Buy a saw?” becomes “start a vote: Buy a saw? closes Friday”.
        return put_deadline_last(line)

    @cached_property
    def match(self) -> ParseAttempt | None:
        """The line as a command. None unless it begins with one, and each word fits a parameter."""
        return read_command(self.line)

    @cached_property
    def guess(self) -> Guess:
        """What the sender probably wants, from a classifier that is trained on example sentences."""
        return Guess(self.line, self.text)
