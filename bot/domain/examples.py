"""Finds the intentions whose example sentences are most like a line."""

from __future__ import annotations

import math
import re
from array import array
from collections import Counter, defaultdict
from collections.abc import Iterable, Mapping
from functools import lru_cache
from itertools import pairwise

from bot.domain.spelling import fold_text

Example = tuple[str, str]
"""An intention, and a sentence that has it."""

_WORD = re.compile(r"\{\w+\}|[^\W\d_]+|\?")
_NEAREST = 0.7
"""How much an intention's nearest example counts. The rest is for the mean of all its examples."""


def _count_features(sentence: str) -> Counter[str]:
    """Words, pairs of words, and parts of words, which survive a spelling mistake."""
    words = _WORD.findall(fold_text(f"x {sentence} x"))[1:-1]
    features = Counter(f"={word}" for word in words)
    features.update(f"={first} {second}" for first, second in pairwise(("^", *words)))
    for word in words:
        padded = f" {word} " if word.isalpha() else ""
        features.update(padded[at : at + size] for size in (3, 4) for at in range(len(padded) - size + 1))
    return features


class Examples:
    """Compares sentences by the cosine of their features, of which the rare ones weigh most."""

    def __init__(self, examples: Iterable[Example]) -> None:
        ordered = sorted(examples)
        self._intentions = [intention for intention, _ in ordered]
        uses = Counter(feature for _, sentence in ordered for feature in _count_features(sentence))
        self._rarest = math.log(1 + len(ordered)) + 1
        self._rarity = {feature: self._rarest - math.log(1 + count) for feature, count in uses.items()}
        self._users: dict[str, array[int]] = defaultdict(lambda: array("I"))
        """by feature, the numbers of the examples that have it"""
        self._weights: dict[str, array[float]] = defaultdict(lambda: array("f"))
        sums: dict[str, dict[str, float]] = defaultdict(lambda: defaultdict(float))
        for number, (intention, sentence) in enumerate(ordered):
            for feature, weight in self._weigh(sentence).items():
                self._users[feature].append(number)
                self._weights[feature].append(weight)
                sums[intention][feature] += weight
        self._lengths = {intention: math.hypot(*total.values()) for intention, total in sums.items()}

    def _weigh(self, sentence: str) -> Mapping[str, float]:
        weights = {
            feature: (1 + math.log(count)) * self._rarity.get(feature, self._rarest) * _emphasis(feature)
            for feature, count in _count_features(sentence).items()
        }
        length = math.hypot(*weights.values())
        return {feature: weight / length for feature, weight in weights.items()}

    def has_word(self, word: str) -> bool:
        return f"={word}" in self._rarity

    def rank(self, sentence: str) -> list[tuple[str, float]]:
        """Intentions with their likeness from 0 to 1, the most likely first."""
        alike: dict[int, float] = defaultdict(float)
        for feature, weight in self._weigh(sentence).items():
            for number, other in zip(
                self._users.get(feature, ()), self._weights.get(feature, ()), strict=True
            ):
                alike[number] += weight * other
        by_intention: dict[str, list[float]] = defaultdict(list)
        for number, likeness in alike.items():
            by_intention[self._intentions[number]].append(likeness)
        scores = {
            intention: _NEAREST * max(some) + (1 - _NEAREST) * sum(some) / self._lengths[intention]
            for intention, some in by_intention.items()
        }
        return sorted(scores.items(), key=lambda pair: -pair[1])


def _emphasis(feature: str) -> float:
    """A placeholder has no parts, and weighs as much as a word with them."""
    return 3.0 if feature.startswith("={") and " " not in feature else 1.5 if feature[0] == "=" else 1.0


cache_examples = lru_cache(2)(Examples)
