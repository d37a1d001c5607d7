"""Finds the words of a message's shape in its plain line.

The two differ: the line may have marks for emphasis and lists, the ids of mentioned people, an address in
place of its title, and no blank between paragraphs. Tables and forwarded messages may be only in the shape.
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from dataclasses import dataclass, replace
from itertools import groupby
from operator import attrgetter

from bot.domain.prose import Lines, ProseLine, Run, join_lines
from bot.domain.titled_links import TITLED_LINK
from bot.requests import Written

_WORD = re.compile(r"[^\W_]+|\S")
_ACCOUNT = re.compile(r"<@[^|<>\s]+\|")
_SIGNS = re.compile(r"[\W_]{0,200}")
_ITEM_MARK = re.compile(r"(?:[^\W_]{1,4}[.)]|[xX]\\?\])[\W_]{0,200}")
_CONTEXT = 20
"""Characters that must be the same to go on after words that only the line has."""


@dataclass(frozen=True, slots=True)
class Piece:
    """A word, a sign or a whole link that is in both."""

    line: int
    shaped: range
    """its characters in that line of the shape"""
    typed: range
    """its characters in the plain line"""


def align(written: Written) -> list[Piece]:
    typed = _blank_accounts(written.line)
    pieces: list[Piece] = []
    for number, line in enumerate(written.lines):
        for start, part in split_at_links(line):
            at = pieces[-1].typed.stop if pieces else 0
            if part.url and (place := _find_address(typed, part.url, at)):
                pieces.append(Piece(number, range(start, start + len(part.text)), place))
                continue
            for word, place in _find_words(typed, _blank_accounts(part.text), at, may_skip=not line.is_row):
                pieces.append(Piece(number, range(start + word.start(), start + word.end()), place))
    return pieces


def split_at_links(line: ProseLine) -> Iterator[tuple[int, Run]]:
    """Each link of a line and the words between them, with the place of their first character."""
    start = 0
    for url, runs in groupby(line.runs, attrgetter("url")):
        text = "".join(run.text for run in runs)
        yield start, Run(text, url=url)
        start += len(text)


def _blank_accounts(text: str) -> str:
    return _ACCOUNT.sub(lambda account: " " * len(account[0]), text)


def _find_address(typed: str, url: str, at: int) -> range | None:
    place = _find_next(typed, url.removeprefix("mailto:"), at)
    word = TITLED_LINK.match(typed, max(place.start - len("<!"), 0)) if place else None
    return range(*word.span()) if word else place


def _find_words(typed: str, text: str, at: int, *, may_skip: bool) -> Iterator[tuple[re.Match[str], range]]:
    for word in _WORD.finditer(text):
        place = _find_next(typed, word[0], at)
        if place is None and may_skip and word[0].isalnum():
            later = typed.find(text[word.start() : word.start() + _CONTEXT].rstrip(), at)
            place = range(later, later + len(word[0])) if later >= 0 else None
        if place:
            at = place.stop
            yield word, place


def _find_next(typed: str, word: str, at: int) -> range | None:
    """The place of a word, if nothing but signs and the mark of an item comes before it."""
    signs = _SIGNS.match(typed, at)
    end = signs.end() if signs else at
    start = typed.find(word, at, end + len(word))
    if start < 0 and (mark := _ITEM_MARK.match(typed, end)):
        start = typed.find(word, mark.end(), mark.end() + len(word))
    return range(start, start + len(word)) if start >= 0 else None


def list_additions(written: Written, pieces: list[Piece]) -> Lines:
    """What follows the typed words in the shape, such as a pasted table."""
    if not written.line.strip():
        return written.lines
    return written.lines[pieces[-1].line + 1 :] if pieces else ()


def cut_shape(written: Written, pieces: list[Piece], typed: range) -> Lines:
    """The shape of a part of the plain line. Empty if it lacks these words, or they begin in a table."""
    inside = [at for at, piece in enumerate(pieces) if piece.typed.stop > typed.start]
    inside = [at for at in inside if pieces[at].typed.start < typed.stop]
    if not inside:
        return ()
    lines = list(written.lines[: pieces[-1].line + 1])
    for after in pieces[inside[-1] + 1 : inside[-1] + 2]:
        lines[after.line :] = [_slice_line(lines[after.line], 0, after.shaped.start)]
    for before in pieces[: inside[0]][-1:]:
        line = lines[before.line]
        rest = _slice_line(line, before.shaped.stop, len(line.words))
        if line.is_row and rest.words.strip():
            return ()
        lines[: before.line + 1] = [ProseLine(rest.runs)]
    return join_lines(lines)


def _slice_line(line: ProseLine, start: int, stop: int) -> ProseLine:
    runs = []
    for run in line.runs:
        runs.append(replace(run, text=run.text[max(start, 0) : max(stop, 0)]))
        start -= len(run.text)
        stop -= len(run.text)
    return replace(line, runs=tuple(runs))
