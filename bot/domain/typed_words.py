"""Splits typed lines into words, and finds names and spelling mistakes in them."""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass
from difflib import get_close_matches
from functools import cached_property, lru_cache
from itertools import takewhile

from bot.domain.spelling import fold_text

_UNSEEN = "\u00ad\u200b-\u200f\u202a-\u202e\u2060-\u2064\u2066-\u2069\ufe0f\ufeff"
_MARKED = f"[\u0300-\u036f{_UNSEEN}]*"
_EMOJI = "\u2190-\u21ff\u2600-\u27bf\u2b00-\u2bff\U0001f000-\U0001f3fa\U0001f400-\U0001faff"
# The name of an emoji between colons is one word, because “:-1:” would otherwise be a number. So is a
# mention. The middle of “10:00-11:30” is none.
_NAMED_EMOJI = r"(?!(?<=\d):\d\d):[a-z0-9_+-]*[a-z1][a-z0-9_+-]*:"
_WORD = re.compile(rf"{_NAMED_EMOJI}|<[@#!][^>]*>|\d+|(?:[^\W\d_]{_MARKED})+|[{_EMOJI}]")
_REPEATS = re.compile(r"(.)\1+")
_INVISIBLE = re.compile(f"[{_UNSEEN}]")
_KEPT = 4096  # names to keep in split form
SHORTEST_MENDED = 4
"""Shortest word to correct, in letters. Many shorter words differ in one letter and mean something else."""
SHORTEST_SYNONYM = 5
"""The same for synonyms of a choice: “year” is not “yeah”."""
SHORTEST_TWICE_MENDED = 6
_ALIKE = 0.76
"""How similar a word with two wrong letters must be, from 0 to 1. “absent” and “abstention” have 0.75."""


@dataclass(frozen=True, slots=True)
class Word:
    """A word in the form in which it is compared, and its place in the line."""

    text: str
    start: int
    end: int


def split_words(line: str) -> tuple[Word, ...]:
    """Words, numbers, mentions and emoji, without punctuation and invisible characters."""
    return tuple(Word(_normalise(m.group()), m.start(), m.end()) for m in _WORD.finditer(line))


@lru_cache(_KEPT)
def split_texts(name: str) -> tuple[str, ...]:
    """The same words without their places. Names are compared in this form."""
    return tuple(_normalise(word) for word in _WORD.findall(name))


def begins_a_word(words: str, name: str) -> bool:
    """Whether the words are part of a name from the beginning of one of its words: “Rey”, but not “yes”."""
    return f" {' '.join(split_texts(words))}" in f" {' '.join(split_texts(name))}"


def _normalise(word: str) -> str:
    return word if word[0] in "<:" else fold_text(_INVISIBLE.sub("", word))


class Slips:
    """Corrects words with one wrong, missing, additional or misplaced letter."""

    def __init__(self, known: Iterable[str], exact: Collection[str] = ()) -> None:
        """In words of `exact` only repeated letters are corrected."""
        self._known = frozenset(known)
        self._calm: dict[str, set[str]] = defaultdict(set)
        for word in self._known:
            self._calm[_drop_repeats(word)].add(word)
        self._shortened: dict[str, list[str]] = defaultdict(list)
        for word in self._known:
            if len(word) >= SHORTEST_MENDED and word.isalpha() and word not in exact:
                for short in _list_shortened(word):
                    self._shortened[short].append(word)

    def find_near(self, word: str) -> set[str]:
        if word in self._known or not word.isalpha():
            return {word}
        matches = self._calm.get(_drop_repeats(word), set())
        if not matches and len(word) >= SHORTEST_MENDED:
            near = {known for short in _list_shortened(word) for known in self._shortened.get(short, ())}
            matches = {known for known in near if _is_slip(word, known)}
        if not matches and len(word) == SHORTEST_MENDED - 1:  # “yse”
            matches = {word[1] + word[0] + word[2], word[0] + word[2] + word[1]} & self._known
        return matches

    def correct(self, word: str) -> str:
        """The only known word that fits, otherwise `word` itself."""
        found = self.find_near(word)
        return next(iter(found)) if len(found) == 1 else word


def _drop_repeats(word: str) -> str:
    """The word without repeated letters: “nooo”."""
    return _REPEATS.sub(r"\1", word)


def _is_slip(word: str, known: str) -> bool:
    """Whether two words differ in one letter. “traning” and “ranking” differ in more."""
    same = _count_common(word, known) + _count_common(word[::-1], known[::-1])
    return max(len(word), len(known)) - same < 2 or sorted(word) == sorted(known)


def _count_common(one: str, other: str) -> int:
    """How many letters two words have in common at the beginning."""
    return sum(1 for _ in takewhile(lambda pair: pair[0] == pair[1], zip(one, other, strict=False)))


def _list_shortened(word: str) -> set[str]:
    return {word, *(word[:at] + word[at + 1 :] for at in range(len(word)))}


@dataclass(frozen=True, slots=True)
class Mention:
    """Words from `start` to before `end` that name one thing, or one of several `keys`."""

    keys: frozenset[str]
    start: int
    end: int


Called = tuple[tuple[str, tuple[str, ...]], ...]
"""Things and their names."""


class Names:
    """Names of things. A word that appears in the names of only one thing is enough to name it.

    Synonyms must match completely: “in favour” means yes, but “in” means nothing.
    """

    def __init__(self, called: Called, unnamed: frozenset[str], synonyms: Called) -> None:
        self._whole: dict[tuple[str, ...], set[str]] = defaultdict(set)
        self._parts: dict[str, set[str]] = defaultdict(set)
        self._exact: set[str] = set()
        self._long: list[str] = []
        for key, names in called:
            for name in map(split_texts, names):
                self._whole[name].add(key)
                for word in name:
                    if word not in unnamed:
                        self._parts[word].add(key)
        for key, names in synonyms:
            for name in map(split_texts, names):
                self._whole[name].add(key)
                if len(name) == 1:
                    if len(name[0]) < SHORTEST_SYNONYM and name[0] not in self._parts:
                        self._exact.add(name[0])
                    self._parts[name[0]].add(key)
                    if len(name[0]) >= SHORTEST_TWICE_MENDED:
                        self._long.append(name[0])
        self._longest = max(map(len, self._whole), default=0)
        self.words = frozenset(self._parts)

    @cached_property
    def _slips(self) -> Slips:
        return Slips(self.words, self._exact)

    def correct_word(self, word: str, *, loosely: bool = True) -> str:
        """The word in a name that `word` is meant for, if that is clear.

        `loosely`, a long synonym may have two wrong letters: “abstane”. Names may not: Slovakia is not
        Slovenia.
        """
        near = sorted(self._slips.find_near(word))
        if loosely and not near and len(word) >= SHORTEST_TWICE_MENDED:
            near = [one for one in get_close_matches(word, self._long, 3, _ALIKE) if one[0] == word[0]]
        return near[0] if near and all(self._parts[one] == self._parts[near[0]] for one in near) else word

    def find_mentions(self, words: Sequence[str]) -> list[Mention]:
        """The things that the words name, from left to right. The longest matching name counts."""
        mentions: list[Mention] = []
        at = 0
        while at < len(words):
            mention = self._find_at(words, at)
            if mention is None:
                at += 1
                continue
            before = mentions[-1] if mentions else None
            if before and before.end == at and (both := before.keys & mention.keys):
                mention = Mention(both, before.start, mention.end)
                mentions.pop()
            mentions.append(mention)
            at = mention.end
        return mentions

    def _find_at(self, words: Sequence[str], at: int) -> Mention | None:
        for length in range(min(self._longest, len(words) - at), 0, -1):
            if keys := self._whole.get(tuple(words[at : at + length])):
                return Mention(frozenset(keys), at, at + length)
        keys = self._parts.get(words[at])
        return Mention(frozenset(keys), at, at + 1) if keys else None


_names = lru_cache(_KEPT)(Names)


def cache_names(
    called: Mapping[str, Iterable[str]],
    unnamed: frozenset[str] = frozenset(),
    synonyms: Mapping[str, Iterable[str]] | None = None,
) -> Names:
    """`Names`, cached for the same things. Words in `unnamed` are not enough to name one."""
    return _names(_freeze_names(called), unnamed, _freeze_names(synonyms or {}))


def _freeze_names(things: Mapping[str, Iterable[str]]) -> Called:
    return tuple((key, tuple(names)) for key, names in things.items())
