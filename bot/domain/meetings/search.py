"""Search in decisions, votes, outputs, updates, calls and minutes, ignoring case and accents."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable, Iterator, Mapping
from dataclasses import dataclass
from datetime import datetime
from enum import StrEnum

from bot.domain.spelling import strip_accents

LONGEST_WORD = 60
"""The rest of a longer word is ignored, because PostgreSQL refuses to search for very long words."""
MOST_TERMS = 12
EXCERPT = 80
"""Length of an excerpt, in code points."""
BEFORE = 25
"""How much of an excerpt comes before the first match."""
NO_GROUP = 0

_WORD = re.compile(r"[^\W_]+")
_PASSAGE = re.compile('["“”„«»]([^"“”„«»]+)["“”„«»]|([^"“”„«»]+)')
_LETTERS = str.maketrans({"œ": "oe", "æ": "ae", "ø": "o", "ł": "l", "đ": "d", "ı": "i"})
"""Letters that stay when accents are removed, as people type them."""


class PieceKind(StrEnum):
    VOTE = "vote"
    DECISION = "decision"
    """of a meeting, without a vote"""
    OUTPUT = "output"
    UPDATE = "update"
    CALL = "call"
    MINUTES = "note"
    """published minutes in the members' edition, with the number of their meeting"""
    PUBLIC_MINUTES = "public-note"
    """their public edition, which a search finds only if its `only` names it"""


DECIDED = (PieceKind.VOTE, PieceKind.DECISION)
"""Results that were decided. They come first if words are given."""


@dataclass(frozen=True, slots=True)
class Piece:
    kind: PieceKind
    number: int


@dataclass(frozen=True, slots=True)
class Term:
    """Consecutive words to find. If `begins` is set, each may be the beginning of a longer word."""

    words: tuple[str, ...]
    begins: bool = True

    def matches(self, word: str) -> bool:
        return word.startswith(self.words) if self.begins else word in self.words


@dataclass(frozen=True, slots=True)
class Wanted:
    """A search. Fields that are not set match everything."""

    terms: tuple[Term, ...] = ()
    named: Collection[int] = ()
    """groups with a matching name, whose results all match"""
    kinds: Collection[PieceKind] = tuple(PieceKind)
    groups: Collection[int] = ()
    meeting_id: int | None = None
    since: datetime | None = None
    until: datetime | None = None
    only: Mapping[PieceKind, Collection[int]] | None = None
    """the only numbers that may be found, if there is a limit"""
    begins_with_decided: bool = False
    """whether decisions come first, also without words"""


def fold_letters(text: str) -> str:
    """The text without case and accents. Unlike `fold_text`, it keeps spaces and punctuation."""
    return text.lower() if text.isascii() else strip_accents(text).translate(_LETTERS)


def split_for_index(text: str) -> list[str]:
    """The words of a text as in the index. Stored text and searches both use this function."""
    return [word[:LONGEST_WORD] for word in _WORD.findall(fold_letters(text))]


def parse_terms(text: str, small: Collection[str] = ()) -> tuple[Term, ...]:
    """Splits a search into terms. No input is an error.

    Each word may be the beginning of a longer one. Words in quotation marks must match exactly. `small` words
    are ignored if there are others. Text without any words finds nothing.
    """
    terms = tuple(_split_terms(text))
    important = tuple(t for t in terms if not t.begins or t.words[0] not in small)
    return (important or terms)[:MOST_TERMS] or ((Term(()),) if text.strip() else ())


def matches_name(terms: Collection[Term], names: Iterable[str]) -> bool:
    """Whether all the terms match one of the names."""
    return bool(terms) and any(
        all(any(term.matches(word) for word in split_for_index(name)) for term in terms) for name in names
    )


def _split_terms(text: str) -> Iterator[Term]:
    for passage, free in _PASSAGE.findall(text):
        if words := split_for_index(passage):
            yield Term(tuple(words), begins=False)
        for word in split_for_index(free):
            yield Term((word,))


def cut_excerpt(text: str, terms: Collection[Term] = (), longest: int = EXCERPT) -> list[tuple[str, bool]]:
    """A part of a text around the first match, in pieces: each with whether it matches."""
    line = " ".join(text.split())
    hits = [
        w.span()
        for w in _WORD.finditer(line)
        if any(t.matches(p) for p in split_for_index(w[0]) for t in terms)
    ]
    start, end = _choose_window(line, hits[0] if hits else (0, 0), longest)
    pieces, at = [("… ", False)] if start else [], start
    for begins, ends in hits:
        if ends <= end:
            pieces += [(line[at:begins], False), (line[begins:ends], True)]
            at = ends
    pieces += [(line[at:end], False), (" …" if end < len(line) else "", False)]
    return [piece for piece in pieces if piece[0]]


def _choose_window(line: str, hit: tuple[int, int], longest: int) -> tuple[int, int]:
    """The range of a line to show: up to the end of a sentence if possible, otherwise whole words."""
    start = line.find(" ", hit[0] - BEFORE, hit[0]) + 1 if hit[1] > longest else 0
    if len(line) - start <= longest:
        return start, len(line)
    whole, words = (line.rfind(mark, hit[1], start + longest) for mark in (". ", " "))
    is_sentence = whole > start and not line[start:whole].isdecimal()  # “1. Mai”
    end = whole + 1 if is_sentence else max(words, 0) or start + longest
    if "://" in line[start:end].rpartition(" ")[2]:  # a part of an address would be a link to nowhere
        end = f"{line} ".index(" ", end)
    return start, end
