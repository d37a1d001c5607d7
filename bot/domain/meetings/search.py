"""Full-text search: splitting text for the index, parsing queries and cutting excerpts.

The index is `tx.archive`. Each entry in it is a piece: a vote, decision, output, update, reply, call or
action item, the name of a file, or a meeting's minutes. A search ignores case and accents.
"""

import re
from collections.abc import Collection, Iterable, Iterator, Mapping
from dataclasses import dataclass
from datetime import datetime
from enum import StrEnum

from bot.domain.spelling import strip_accents

MAX_INDEXED_WORD_LENGTH = 60
"""The rest of a longer word is ignored, because PostgreSQL refuses to search for very long words."""
MAX_SEARCH_TERMS = 12
EXCERPT_LENGTH = 80
"""In code points."""
EXCERPT_LEAD_IN = 25
"""How many characters a shortened excerpt may show before the first match."""
NO_GROUP = 0
"""The group id in the index for a piece that belongs to no group."""

_WORD = re.compile(r"[^\W_]+")
_WORD_JOINT = re.compile(
    r"(?<=[a-zß-ÿ])(?=[A-ZÀ-Þ])|(?<=[A-Z])(?=[A-Z][a-z])|(?<=\d)(?=[^\W\d])|(?<=[^\W\d])(?=\d)"
)
_QUOTED_OR_PLAIN = re.compile('["“”„«»]([^"“”„«»]+)["“”„«»]|([^"“”„«»]+)')
"""Matches either a passage in quotation marks (group 1) or the text outside them (group 2)."""
_ASCII_SPELLINGS = str.maketrans({"œ": "oe", "æ": "ae", "ø": "o", "ł": "l", "đ": "d", "ı": "i"})
"""How people type the letters that removing accents does not change."""


class PieceKind(StrEnum):
    VOTE = "vote"
    DECISION = "decision"
    """A decision that a meeting took without a vote."""
    OUTPUT = "output"
    UPDATE = "update"
    REPLY = "reply"
    FILE = "file"
    """The name of a stored file. A search finds it only if `SearchCriteria.file_ids` includes it."""
    ACTION = "action"
    """An action item."""
    CALL = "call"
    MINUTES = "note"
    """Published minutes as members see them. The piece's number is the meeting's id."""
    PUBLIC_MINUTES = "public-note"
    """The public edition of the minutes.

    A search finds it only if `SearchCriteria.allowed_numbers` includes it.
    """


DECISION_KINDS = (PieceKind.VOTE, PieceKind.DECISION)
"""The pieces that record a decision. They come first in the results of a search with terms."""


@dataclass(frozen=True, slots=True)
class Piece:
    """Identifies an entry in the index, such as vote 12."""

    kind: PieceKind
    number: int


@dataclass(frozen=True, slots=True)
class Term:
    """Consecutive words to find."""

    words: tuple[str, ...]
    is_prefix: bool = True
    """Whether each word also matches longer words that begin with it."""

    def matches(self, word: str) -> bool:
        """Whether a word from the index matches any one of the term's words."""
        return word.startswith(self.words) if self.is_prefix else word in self.words


@dataclass(frozen=True, slots=True)
class SearchCriteria:
    """What to search for. Fields that are not set match everything."""

    terms: tuple[Term, ...] = ()
    named_group_ids: Collection[int] = ()
    """The groups whose name matches the terms. All their pieces count as matches."""
    kinds: Collection[PieceKind] = tuple(PieceKind)
    groups: Collection[int] = ()
    """The ids of the groups to search in."""
    meeting_id: int | None = None
    since: datetime | None = None
    until: datetime | None = None
    allowed_numbers: Mapping[PieceKind, Collection[int]] | None = None
    """For each kind of piece, the only `Piece.number` values that may be found. None means no restriction."""
    file_ids: Collection[int] = ()
    """The only files that may be found. A file can be in several groups, so `groups` does not apply to it."""
    puts_decisions_first: bool = False
    """Whether decisions come first even if there are no terms."""


def fold_letters(text: str) -> str:
    """Returns the text without case and accents. Unlike `fold_text`, it keeps spaces and punctuation."""
    return text.lower() if text.isascii() else strip_accents(text).translate(_ASCII_SPELLINGS)


def split_for_index(text: str) -> list[str]:
    """Returns a text's words as the index has them. Both stored texts and queries are split this way."""
    return [word[:MAX_INDEXED_WORD_LENGTH] for word in _WORD.findall(fold_letters(text))]


def spell_out_file_name(name: str) -> str:
    """Returns the text to index for a name such as “StorageStandard2027.pdf”, which has three words."""
    spaced = _WORD_JOINT.sub(" ", name)
    return name if spaced == name else f"{name} {spaced}"


def parse_terms(text: str, stop_words: Collection[str] = ()) -> tuple[Term, ...]:
    """Splits a query into terms. It accepts any input, and never raises.

    Each word may be the beginning of a longer one, but words in quotation marks must match exactly.
    `stop_words` are ignored if there are other words. A query that has characters but no words gives one
    empty term, which finds nothing.
    """
    terms = tuple(_split_terms(text))
    if not terms:
        return (Term(words=()),) if text.strip() else ()
    # A quoted term is always kept. Any other term is a prefix, and has a single word.
    important = tuple(t for t in terms if not t.is_prefix or t.words[0] not in stop_words)
    return (important or terms)[:MAX_SEARCH_TERMS]


def matches_name(terms: Collection[Term], names: Iterable[str]) -> bool:
    """Whether all the terms match one of the names."""
    return bool(terms) and any(all(_occurs_in(term, name) for term in terms) for name in names)


def _occurs_in(term: Term, text: str) -> bool:
    return any(term.matches(word) for word in split_for_index(text))


def _split_terms(text: str) -> Iterator[Term]:
    for quoted, unquoted in _QUOTED_OR_PLAIN.findall(text):
        if words := split_for_index(quoted):
            yield Term(tuple(words), is_prefix=False)
        for word in split_for_index(unquoted):
            yield Term((word,))


def cut_excerpt(
    text: str, terms: Collection[Term] = (), max_length: int = EXCERPT_LENGTH
) -> list[tuple[str, bool]]:
    """Returns the part of a text around its first match, as (text, is_match) segments for highlighting."""
    line = " ".join(text.split())
    hits = [
        word_match.span()
        for word_match in _WORD.finditer(line)
        if any(term.matches(word) for word in split_for_index(word_match[0]) for term in terms)
    ]
    first_hit = hits[0] if hits else (0, 0)
    start, end = _choose_window(line, first_hit, max_length)
    segments: list[tuple[str, bool]] = []
    if start:
        segments.append(("… ", False))
    offset = start
    for hit_start, hit_end in hits:
        if hit_end <= end:
            segments += [(line[offset:hit_start], False), (line[hit_start:hit_end], True)]
            offset = hit_end
    segments.append((line[offset:end], False))
    if end < len(line):
        segments.append((" …", False))
    return [(fragment, is_match) for fragment, is_match in segments if fragment]


def _choose_window(line: str, hit: tuple[int, int], max_length: int) -> tuple[int, int]:
    """Returns the start and end of the excerpt around `hit`, the span of the first match.

    It ends with a sentence if possible, and otherwise with a whole word.
    """
    hit_start, hit_end = hit
    start = 0
    if hit_end > max_length:
        # Begins with the first whole word of the lead-in, or else with the long word that contains the match.
        word_start = line.rfind(" ", 0, hit_start) + 1
        start = line.find(" ", hit_start - EXCERPT_LEAD_IN, hit_start) + 1 or word_start
    latest_end = start + max_length
    if len(line) <= latest_end:
        return start, len(line)
    last_full_stop = line.rfind(". ", hit_end, latest_end)
    last_space = line.rfind(" ", hit_end, latest_end)
    # If the excerpt begins with a number, as in “1. Mai”, its full stop does not end a sentence.
    is_sentence = last_full_stop > start and not line[start:last_full_stop].isdecimal()
    if is_sentence:
        end = last_full_stop + 1
    elif last_space > 0:
        end = last_space
    else:
        end = latest_end
    # A URL is never cut, because the part would be a broken link.
    _, _, last_word = line[start:end].rpartition(" ")
    if "://" in last_word:
        end = f"{line} ".index(" ", end)  # the next space, or the end of the line
    return start, end
