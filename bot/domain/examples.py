"""Learns from example sentences which intention a line has."""

from __future__ import annotations

import math
import re
from collections import Counter
from collections.abc import Iterable, Sequence
from functools import lru_cache
from itertools import pairwise
from zlib import crc32

from bot.domain.spelling import fold_text

Example = tuple[str, str]
"""An intention, and a sentence that has it."""

_WORD = re.compile(r"\{\w+\}|[^\W\d_]+|\?")
_ROUNDS, _STEP = 2, 4.0
"""How often to go through the examples, and how much to learn from each."""
_NEGLIGIBLE = 0.03


def _split(sentence: str) -> list[str]:
    return _WORD.findall(fold_text(f"x {sentence} x"))[1:-1]


def _list_features(words: Sequence[str]) -> list[str]:
    """Words, their beginnings and endings, which survive a spelling mistake, and pairs of words."""
    beginnings = (
        f"{word[:size]}-" for word in words if word.isalpha() for size in (4, 6) if len(word) >= size
    )
    endings = (f"-{word[-4:]}" for word in words if word.isalpha() and len(word) > 4)
    pairs = (f"{first[:4]} {second[:4]}" for first, second in pairwise(("^", *words)))
    return [*dict.fromkeys((*words, *beginnings, *endings, *pairs))]


def _emphasise(feature: str) -> float:
    """A placeholder has no parts, and weighs as much as a word with them."""
    return 0.7 if " " in feature else 2 if feature[0] == "{" else 1


class Examples:
    """A logistic regression: each feature of a sentence speaks for some intentions and against others."""

    def __init__(self, examples: Iterable[Example]) -> None:
        # The order is mixed, but a new example does not change the order of the others.
        ordered = sorted(examples, key=lambda example: (crc32(example[1].encode()), example))
        self._intentions = sorted({intention for intention, _ in ordered})
        sentences = [(self._intentions.index(name), _split(sentence)) for name, sentence in ordered]
        self._taught = {" ".join(words): intention for intention, words in sentences}
        lessons = [(intention, _list_features(words)) for intention, words in sentences]
        uses = Counter(feature for _, features in lessons for feature in features)
        self._rarest = math.log(len(ordered)) ** 2
        self._rarity = {
            feature: (math.log(len(ordered) / count) * _emphasise(feature)) ** 2
            for feature, count in uses.items()
            if count > 1 or " " not in feature
        }
        self._weights = {feature: [0.0] * len(self._intentions) for feature in self._rarity}
        for intention, features in lessons * _ROUNDS:
            self._learn(intention, [feature for feature in features if feature in self._weights])

    def _learn(self, intention: int, features: Sequence[str]) -> None:
        errors, step = self._estimate(features), _STEP / self._measure(features)
        errors[intention] -= 1
        for place, error in enumerate(errors):
            if abs(error) > _NEGLIGIBLE:
                for feature in features:
                    self._weights[feature][place] -= step * error * self._rarity[feature]

    def _measure(self, features: Sequence[str]) -> float:
        """The length of a sentence. Unknown words count too, and make every intention less sure."""
        unknown = (feature for feature in features if feature not in self._rarity and " " not in feature)
        known = sum(self._rarity.get(feature, 0) for feature in features)
        return math.sqrt(known + self._rarest * len([*unknown])) or 1

    def _estimate(self, features: Sequence[str]) -> list[float]:
        rows = [self._weights[feature] for feature in features if feature in self._weights]
        length = self._measure(features)
        odds = [math.exp(score / length) for score in map(sum, zip(*rows, strict=True))]
        total = sum(odds)
        return [odd / total for odd in odds] or [0.0] * len(self._intentions)

    def rank(self, sentence: str) -> list[tuple[str, float]]:
        """Intentions with their probability, the most likely first. An example itself is certain."""
        chances = self._estimate(_list_features(words := _split(sentence)))
        if (taught := self._taught.get(" ".join(words))) is not None:
            chances[taught] = 1.0
        return sorted(zip(self._intentions, chances, strict=True), key=lambda pair: -pair[1])


@lru_cache(2)
def cache_examples(written: frozenset[Example], own: frozenset[Example]) -> Examples:
    """Learning takes about a second, and is done when the first line needs a guess."""
    return Examples(written | own)
