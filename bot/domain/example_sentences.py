"""Learns from example sentences which intention a line has."""

from __future__ import annotations

import math
import re
from collections import Counter, defaultdict
from collections.abc import Collection, Iterable, Sequence
from functools import lru_cache
from itertools import chain, pairwise

from bot.domain.spelling import fold_text

Example = tuple[str, str]
"""An intention, and sentences that have it, one per line."""

_WORD = re.compile(r"\{\w+\}|[^\W\d_]+|\?")
_TRUST = 3.0
"""How much more an intention's own examples say about its words than all the others do."""
_REPEATED, _FREQUENT = 0.8, 0.35
"""Exponents: the tenth use of a word, and the hundredth example, count less than the first."""
_CAUTION = 2.0
"""The features of a sentence repeat each other, and would make every guess seem certain."""


@lru_cache(4096)
def _fold_words(written: str) -> list[str]:
    return _WORD.findall(fold_text(f"x {written} x"))[1:-1]


@lru_cache(4096)
def _list_parts(word: str) -> tuple[str, ...]:
    """The word and its beginnings, which survive another ending or a spelling mistake."""
    shortest = 3 + word.startswith("!")
    sizes = range(shortest, min(shortest + 3, len(word)) + 1) if word[0] != "{" else ()
    return word, *(f"{word[:size]}-" for size in sizes)


def _list_features(words: Sequence[str]) -> set[str]:
    pairs = (f"{first[:4]} {second[:4]}" for first, second in pairwise(("^", *words)))
    return {*chain.from_iterable(map(_list_parts, words)), *pairs}


def _weigh(feature: str) -> float:
    """A pair or a placeholder has no parts that would speak with it."""
    return 1.5 if " " in feature else 3 if feature[0] == "{" else 1


class Examples:
    """Naive Bayes: a feature speaks for the intentions whose examples have it more often than the others."""

    def __init__(self, examples: Iterable[Example], negating: Collection[str]) -> None:
        self._negating = negating
        self._uses: dict[str, Counter[str]] = defaultdict(Counter)
        self._taught: dict[str, str] = {}
        self._first_words: set[tuple[str, str]] = set()
        sizes = Counter[str]()
        for intention, lines in sorted(examples):
            for words in map(self._split, lines.splitlines()):
                self._uses[intention].update(_list_features(words))
                self._taught[" ".join(words)] = intention
                self._first_words.update((intention, word) for word in words[:1])
                sizes[intention] += len(words)
        self._shares = {intention: size / sizes.total() for intention, size in sizes.items()}

    def _split(self, sentence: str) -> list[str]:
        """The words. Two longer ones after a negation are marked: “do not remove me” has no “remove”."""
        words, left = [*chain.from_iterable(map(_fold_words, sentence.split()))], 0
        for at, word in enumerate(words):
            if word in self._negating:
                left = 2
            elif left and len(word) > 2:
                words[at], left = f"!{word}" if word.isalpha() else word, left - 1
        return words

    def has_first_word(self, intention: str, sentence: str) -> bool:
        """Whether one of the intention's examples has the same first word as the sentence."""
        return any((intention, word) in self._first_words for word in self._split(sentence)[:1])

    def rank(self, sentence: str) -> list[tuple[str, float]]:
        """Intentions with their probability, the most likely first. An example has at least 90 %."""
        words, scores = self._split(sentence), dict.fromkeys(self._shares, 0.0)
        for feature in sorted(_list_features(words)):
            users = ((name, uses[feature]) for name, uses in self._uses.items() if feature in uses)
            counts = {name: count**_REPEATED for name, count in users}
            total = sum(counts.values())
            weight = _weigh(feature) * total / (total + 0.5)  # one example may have it by chance
            for name, count in counts.items():
                scores[name] += weight * math.log1p(_TRUST * count / total / self._shares[name])
        best, caution = max(scores.values()), _CAUTION * math.sqrt(len(words) + 1)
        odds = {
            name: math.exp((score - best) / caution) * self._shares[name] ** _FREQUENT
            for name, score in scores.items()
        }
        if taught := self._taught.get(" ".join(words)):
            odds[taught] += 9 * sum(odds.values())
        total = sum(odds.values())
        return sorted(((name, odd / total) for name, odd in odds.items()), key=lambda pair: -pair[1])
