"""Learns from example sentences which intention a line has."""

from __future__ import annotations

import math
import re
from collections import Counter
from collections.abc import Iterable, Sequence
from functools import lru_cache
from itertools import pairwise
from struct import Struct
from zlib import crc32

from bot.domain.spelling import fold_text

Example = tuple[str, str]
"""An intention, and a sentence that has it."""

_WORD = re.compile(r"\{\w+\}|[^\W\d_]+|\?")
_ROUNDS, _STEP = 2, 4.0
"""How often to go through the examples, and how much to learn from each."""
_NEGLIGIBLE = 0.03
_BITS, _UNIT = 32, 128
"""Of a weight: its size, and how finely each of its two factors is rounded."""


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
        self._weights = dict.fromkeys(self._rarity, 0)
        """by feature, the weights of all intentions in one integer, which is quicker to add than a list"""
        self._packing = Struct(f"<{len(self._intentions)}I")
        self._zero = sum(1 << (_BITS * place + _BITS - 1) for place in range(len(self._intentions)))
        known = [
            (intention, [name for name in names if name in self._rarity]) for intention, names in lessons
        ]
        for lesson in [(*lesson, self._measure(lesson[1])) for lesson in known] * _ROUNDS:
            self._learn(*lesson)

    def _learn(self, intention: int, features: Sequence[str], length: float) -> None:
        odds = self._estimate(features, length)
        total = sum(odds)
        least, change = total * _NEGLIGIBLE, 0
        if odds[intention] < total - least:
            wrong = [(place, odd) for place, odd in enumerate(odds) if odd > least or place == intention]
            change = sum(round(_UNIT * ((p == intention) - odd / total)) << _BITS * p for p, odd in wrong)
        for feature in features if change else ():
            self._weights[feature] += change * round(_UNIT * _STEP * self._rarity[feature] / length)

    def _measure(self, features: Sequence[str]) -> float:
        """The length of a sentence. Unknown words count too, and make every intention less sure."""
        sizes = [self._rarity.get(feature, 0 if " " in feature else self._rarest) for feature in features]
        return math.sqrt(sum(sizes)) or 1

    def _estimate(self, features: Sequence[str], length: float) -> list[float]:
        """The odds of each intention."""
        packed = sum([self._weights.get(feature, 0) for feature in features], self._zero)
        scores = self._packing.unpack(packed.to_bytes(self._packing.size, "little"))
        best, scale = max(scores), 1 / (length * _UNIT**2)
        return [math.exp((score - best) * scale) for score in scores]

    def rank(self, sentence: str) -> list[tuple[str, float]]:
        """Intentions with their probability, the most likely first. An example itself is certain."""
        features = _list_features(words := _split(sentence))
        odds = self._estimate(features, self._measure(features))
        total = sum(odds)
        chances = [odd / total for odd in odds]
        if (taught := self._taught.get(" ".join(words))) is not None:
            chances[taught] = 1.0
        return sorted(zip(self._intentions, chances, strict=True), key=lambda pair: -pair[1])


@lru_cache(2)
def cache_examples(written: frozenset[Example], own: frozenset[Example]) -> Examples:
    """Learning takes about a second, and is done when the first line needs a guess."""
    return Examples(written | own)
