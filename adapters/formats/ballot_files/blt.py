"""Reads BLT, the format of most programs that count STV (Hill, Wichmann and Woodall 1987, extended later).

The lines are: the numbers of candidates and seats; withdrawn candidates as negative numbers; the ballots; 0;
the candidates' names; the title.

A ballot starts with the number of people who voted this way. Then follow the candidates' numbers in order of
preference, with `=` between equals, and 0.

Options in brackets may follow the first line: `[nick a b c]` gives the candidates short names, and
`[withdrawn a]` lists those who have withdrawn.
"""

from __future__ import annotations

import re
from dataclasses import dataclass, field
from io import StringIO

from adapters.file_problems import Problem
from adapters.formats.ballot_files.content import (
    MOST_ERRORS,
    BallotErrors,
    BallotFile,
    check_names,
    make_printable,
)
from bot.domain.counting.count import Ranking, gather_ballots
from bot.domain.spelling import quote_text

Line = tuple[int, str]

_HEADER = re.compile(r"([1-9]\d{0,8})\s+(\d{1,9})")
_OPTION = re.compile(r"\[\s*([^\s\]]+)([^\]]*)\]")
_WITHDRAWN = re.compile(r"-\d{1,9}(\s+-\d{1,9})*")
# A ballot may start with its number in parentheses, and contain `-` for a missing preference.
_BALLOT = re.compile(r"(?:\([^)]*\)\s*)?(\d{1,9})(?:\.0+)?((?:\s+(?:-|\d{1,9}(?:=\d{1,9})*))*)\s+0")
_EQUALS = re.compile(r"\s*=\s*")
_QUOTED = re.compile(r'"((?:[^"\\]|\\.|"")*)"')
_ESCAPED = re.compile(r'\\(.)|"(")')
_COMMENT = re.compile(r"(?:#|//|;|%).*")
"""Comments as different programs write them."""
_AFTER_UNQUOTED = re.compile(r"(?:\s#(?!\s?\d+\b)|(?<!:)//|\s;|(?<![\d\s])\s+%).*")
"""A comment after a name without quotation marks. “List #2” and “Raise by 5 %” have none."""
_AFTER_NAMES = re.compile(rf"\s*(?:{_COMMENT.pattern})?")


def is_blt(text: str) -> bool:
    """Whether the text starts like a BLT file. Its file name may say something else."""
    lines = (_COMMENT.sub("", line).strip() for line in StringIO(text, newline=None))
    return bool(_HEADER.fullmatch(next(filter(None, lines), "")))


def read_blt(text: str, file: str, note: str) -> BallotFile:
    """Reads the ballots; raises BallotErrors with all errors."""
    reading = _Reading(file)
    ballots = reading.read_file(_number_lines(text), note)
    if ballots is None or reading.problems:
        raise BallotErrors(reading.problems)
    return ballots


@dataclass
class _Reading:
    """Reads the parts of a file one after the other and collects errors in `problems`."""

    file: str
    problems: list[Problem] = field(default_factory=list)
    names: dict[str, str] = field(default_factory=dict)
    """by the number that ballots use"""
    withdrawn: set[str] = field(default_factory=set)
    known: dict[str, Ranking] = field(default_factory=dict)
    """parsed rankings by their text, because many ballots in a large file are equal"""
    places: dict[str, tuple[list[str], tuple[str, ...]]] = field(default_factory=lambda: {"-": ([], ())})
    """parsed places by their text"""
    nicks: dict[str, str] = field(default_factory=dict)
    """numbers of candidates by short name"""
    notes: list[str] = field(default_factory=list)
    """guesses, and options that were ignored"""

    def note(self, line: int, what: str, remedy: str) -> None:
        self.problems.append(Problem(self.file, line, what, remedy))

    def read_file(self, lines: list[Line], note: str) -> BallotFile | None:
        """Reads the whole file; None if one of its parts is missing."""
        numbers = [(n, stripped) for n, line in lines if (stripped := _COMMENT.sub("", line).strip())]
        start, first = numbers[0] if numbers else (1, "")
        header = _HEADER.fullmatch(first)
        # The 0 may be missing if the names are in quotation marks, because no ballot looks like that.
        end = next((n - (line != "0") for n, line in numbers if line == "0" or line[0] == '"'), 0)
        if not header:
            self.note(
                start,
                "this is not the first line of a BLT file",
                "start with the number of candidates and the number of seats",
            )
        elif not end:
            self.note(
                len(lines),
                "the end of the ballots is not marked",
                "add a line with 0 between the ballots and the names",
            )
        else:
            title = self.take_names(int(header[1]), lines[end:])
            ballots = self.take_options([(n, line) for n, line in numbers[1:] if n <= end and line != "0"])
            rankings = [] if self.problems else self.read_rankings(ballots)
            if not self.problems:
                standing = [name for number, name in self.names.items() if number not in self.withdrawn]
                notes = "; ".join(filter(None, (note, *self.notes)))
                return BallotFile(title, int(header[2]) or None, gather_ballots(standing, rankings), notes)
        return None

    def take_options(self, lines: list[Line]) -> list[Line]:
        """Processes options in brackets; returns the other lines, with numbers instead of short names."""
        ballots: list[Line] = []
        for number, line in lines:
            if line[0] == "[" and (option := _OPTION.fullmatch(line)):
                self._option(number, option[1].casefold(), option[2].split())
            else:
                ballots.append((number, self._number_candidates(line) if self.nicks else line))
        return ballots

    def _option(self, line: int, option: str, words: list[str]) -> None:
        match option:
            case "nick" if len(words) == len(set(words)) == len(self.names):
                pairs = zip(words, self.names, strict=True)
                self.nicks = {word: number for word, number in pairs if not word.isdecimal()}
            case "nick":
                self.note(
                    line, f"found {len(words)} short names", f"list {len(self.names)} different short names"
                )
            case "withdrawn":
                self._withdraw(line, [self.nicks.get(word, word) for word in words])
            case "tie" | "droop":
                self.notes.append(f"`[{option} …]` is ignored")
            case _:
                self.note(
                    line,
                    f"{quote_text(option)} is not a known option",
                    "use `nick` or `withdrawn`, or remove it",
                )

    def _number_candidates(self, line: str) -> str:
        """Replaces short names in a ballot by the candidates' numbers."""
        many, *places = _EQUALS.sub("=", line).split()
        return " ".join([many, *("=".join(self.nicks.get(n, n) for n in p.split("=")) for p in places)])

    def take_names(self, count: int, lines: list[Line]) -> str:
        """Reads the candidates' names and returns the title after them.

        If every candidate has a line, other texts on it are parties or remarks. Otherwise, lines may contain
        several names.
        """
        name_lines = [(number, line) for number, line in lines if line and not _COMMENT.match(line)]
        rows = [(number, self._read_strings(number, line)) for number, line in name_lines]
        flat = [(number, [string]) for number, strings in rows for string in strings]
        if len(rows) < count or (len(flat) <= count + 1 and len(rows[0][1]) >= count):
            if 1 < len(rows) == count:
                last = quote_text(flat[-1][1][0])
                self.notes.append(
                    f"{last} is read as the title; if it is a candidate, add a title at the end"
                )
            rows = flat
        names = [(number, make_printable(strings[0])) for number, strings in rows]
        if len(names) < count:
            end = lines[-1][0] if lines else 0
            remedy = "list every candidate, including those who withdrew, followed by the title"
            self.note(end, f"{len(names)} names for {count} candidates", remedy)
        self.problems += check_names(self.file, names[:count])
        self.names = {str(at): name for at, (_, name) in enumerate(names[:count], 1)}
        return names[count][1] if len(names) > count else ""

    def _read_strings(self, number: int, line: str) -> list[str]:
        """Returns the quoted texts in a line, or the line without its comment if there are none."""
        if not line.startswith('"'):
            return [_AFTER_UNQUOTED.sub("", line).strip()]
        if not _AFTER_NAMES.fullmatch(_QUOTED.sub("", line)):
            self.note(
                number,
                f"{quote_text(line)} is only partly in quotation marks",
                "put the whole name in quotation marks",
            )
            return [line]
        strings = [_ESCAPED.sub(r"\1\2", string).strip() for string in _QUOTED.findall(line)]
        return self._read_strings(number, strings[0]) if strings[0].startswith('"') else strings

    def read_rankings(self, lines: list[Line]) -> list[tuple[Ranking, int]]:
        """Reads withdrawn candidates and then the ballots, each with the number of people who cast it."""
        rankings: list[tuple[Ranking, int]] = []
        for number, line in lines:
            if len(self.problems) >= MOST_ERRORS:
                break
            text = _EQUALS.sub("=", line) if "=" in line else line
            if not rankings and _WITHDRAWN.fullmatch(text):
                self._withdraw(number, [word[1:] for word in text.split()])
            elif (ballot := _BALLOT.fullmatch(text)) and int(ballot[1]):
                rankings.append((self._read_ranking(number, ballot[2]), int(ballot[1])))
            else:
                self.note(number, *_explain_line(text))
        if not rankings and not self.problems:
            self.note(lines[0][0] if lines else 0, "no ballots", "add one line per ballot, ending in 0")
        return rankings

    def _withdraw(self, line: int, numbers: list[str]) -> None:
        self.withdrawn |= {number.lstrip("0") or "0" for number in numbers}
        for number in sorted(self.withdrawn - self.names.keys()):
            self.note(line, f"there is no candidate {number} to withdraw", self._number_remedy())
        if not self.names.keys() - self.withdrawn:
            self.note(
                line,
                "every candidate has withdrawn",
                "remove the candidates who are still standing from this line",
            )

    def _number_remedy(self) -> str:
        return f"use a number from 1 to {len(self.names)}"

    def _read_ranking(self, line: int, preferences: str) -> Ranking:
        """Parses preferences and leaves out withdrawn candidates."""
        ranking = self.known.get(preferences)
        if ranking is None:
            places = [self.places.get(place) or self._read_place(place) for place in preferences.split()]
            self._check_numbers(line, [number for numbers, _ in places for number in numbers])
            ranking = Ranking(tuple(standing for _, standing in places if standing))
            if not self.problems:
                self.known[preferences] = ranking
        return ranking

    def _read_place(self, text: str) -> tuple[list[str], tuple[str, ...]]:
        """Returns the numbers in a place, and the names of those who have not withdrawn."""
        numbers = [str(int(number)) for number in text.split("=")]
        standing = self.names.keys() - self.withdrawn
        self.places[text] = numbers, tuple(sorted(self.names[n] for n in numbers if n in standing))
        return self.places[text]

    def _check_numbers(self, line: int, numbers: list[str]) -> None:
        distinct = set(numbers)
        if len(distinct) == len(numbers) and distinct <= self.names.keys():
            return
        for number in dict.fromkeys(numbers):
            if number not in self.names:
                self.note(line, f"there is no candidate {number}", self._number_remedy())
            elif numbers.count(number) > 1:
                self.note(line, f"candidate {number} appears twice on this ballot", "keep only the first")


def _explain_line(ballot: str) -> tuple[str, str]:
    """Says why a line is not a ballot, and what to do."""
    words = ballot.split()
    if words[-1] != "0":
        return "this ballot does not end in 0", "put each ballot on its own line, with 0 at the end"
    wrong = next((w for w in words[1:] if not re.fullmatch(r"-|\d{1,9}(=\d{1,9})*", w)), None)
    if wrong:
        return (
            f"{quote_text(wrong)} is not a candidate number",
            "use numbers, with `=` between candidates of equal rank",
        )
    return (
        f"{quote_text(words[0])} is not a valid number of ballots",
        "start the line with a whole number of 1 or more",
    )


_LINE_END = re.compile(r"\r\n|\r|\n")


def _number_lines(text: str) -> list[tuple[int, str]]:
    """Splits and numbers the lines. `str.splitlines` would also split within some names."""
    return [(number, line.strip()) for number, line in enumerate(_LINE_END.split(text), 1)]
