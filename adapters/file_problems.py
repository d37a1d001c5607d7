"""Problems in a file that an operator has written, each with its line and a remedy."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass

from bot.domain import tables
from bot.domain.refusal import Phrase
from bot.domain.spelling import find_nearest, quote_text

_MOST_LINES = 5
"""How many further lines with the same problem are listed."""


@dataclass(frozen=True, slots=True)
class Problem:
    """An error in a file. `line` counts from 1; 0 means that no single line is wrong."""

    file: str
    line: int
    what: str
    remedy: str

    def __str__(self) -> str:
        place = f"{self.file}:{self.line}" if self.line else self.file
        return f"{place}: {self.what}; {self.remedy}"


class Problems(Exception):
    """The file was refused. `problems` contains all errors, sorted by line."""

    def __init__(self, problems: Iterable[Problem]) -> None:
        self.problems = tuple(sorted(problems, key=lambda p: p.line))
        super().__init__("\n".join(str(problem) for problem in self.problems))


def place_problem(file: str, problem: tables.Problem) -> Problem:
    """Converts a problem of a list to English, the language of all messages to operators."""
    also = ", ".join(map(str, problem.also[:_MOST_LINES])) + ("…" if len(problem.also) > _MOST_LINES else "")
    what = f"{_write_english(problem.what)} (also on line {also})" if also else _write_english(problem.what)
    return Problem(file, problem.line, what, _write_english(problem.remedy))


def _write_english(text: Phrase) -> str:
    values = {name: _write_english(v) if isinstance(v, Phrase) else v for name, v in text.values.items()}
    return text.message.format(**values)


def suggest_word(word: str, among: Iterable[str]) -> str:
    """The remedy for an unknown word: the most similar known word, or all of them."""
    known = tuple(among)
    near = find_nearest(word, known)
    if near:
        return f"did you mean {quote_text(near)}?"
    return f"expected one of: {', '.join(known)}" if known else "no value is allowed here"
