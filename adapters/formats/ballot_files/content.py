"""What a file of ballots contains, and the errors that every format reports."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from itertools import islice

from adapters.file_problems import InvalidFile, Problem
from bot.domain.counting.count import Ballots
from bot.domain.spelling import quote_text

MOST_ERRORS = 20
"""Number of errors that are shown for a file."""
MOST_CANDIDATES = 500
"""More than any election has, and few enough for every counting method."""


class BallotErrors(InvalidFile):
    """A file of ballots was refused. Contains only the first errors."""

    def __init__(self, problems: Iterable[Problem]) -> None:
        super().__init__(islice(problems, MOST_ERRORS))


@dataclass(frozen=True, slots=True)
class BallotFile:
    """The content of a file of ballots."""

    title: str
    seats: int | None
    """None if the format does not contain the number"""
    ballots: Ballots
    note: str
    """how the file was read, if that was a guess"""


def make_printable(text: str) -> str:
    """Replaces characters that could control a terminal. Some appear if the encoding is guessed wrong."""
    return "".join(c if c.isprintable() else "?" for c in text)


def check_names(file: str, names: list[tuple[int, str]]) -> Iterator[Problem]:
    """Finds missing and equal names of candidates, because results only contain names."""
    first: dict[str, int] = {}
    if len(names) > MOST_CANDIDATES:
        yield Problem(file, names[0][0], f"{len(names)} candidates", f"the maximum is {MOST_CANDIDATES}")
    for line, name in names:
        if not name:
            yield Problem(file, line, "a candidate has no name", "add the name")
        elif name in first:
            what = f"{quote_text(name)} is already a candidate on line {first[name]}"
            yield Problem(file, line, what, "change one name to tell them apart")
        first.setdefault(name, line)
