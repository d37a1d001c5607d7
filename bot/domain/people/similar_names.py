"""Finds names that differ only by a typo, without comparing each name with all others."""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence

from bot.domain.spelling import fold_text

_WORD = re.compile(r"\d+|[^\W\d_]+")
_FILLERS = frozenset({"and", "et", "the", "ag", "asbl", "corp", "ev", "gmbh", "inc", "llc", "ltd", "sa"})
"""Words that are ignored in a comparison, including legal forms."""
_MIN_TYPO_LENGTH = 6
"""Shorter names must match exactly, because they are often abbreviations, in which every letter counts."""
_NEIGHBOURS = 4
"""How many alphabetical neighbours on each side a name is compared with."""


def find_similar_names(new: Sequence[str], known: Iterable[str], *, among_new: bool) -> dict[str, str]:
    """Maps each new name that resembles a known name to that name.

    With `among_new`, an earlier new name can be the match too. A typo leaves the beginning or the end of a
    name intact, so the two names are close to each other when all names are sorted forwards or backwards.
    """
    if not new:
        return {}
    names = list(known)
    first_new = len(names)
    names += new
    keys = [_build_comparison_key(name) for name in names]
    matches: dict[int, int] = {}
    for step in (1, -1):
        order = [
            index for _, index in sorted((letters[::step], index) for index, (letters, _) in enumerate(keys))
        ]
        for position, index in enumerate(order):
            neighbours = (
                order[max(position - _NEIGHBOURS, 0) : position + _NEIGHBOURS + 1]
                if index >= first_new
                else ()
            )
            for other in neighbours:
                # The lowest index wins. Without a match so far, the limit admits known names, or any earlier
                # name with `among_new`.
                is_better = other < matches.get(index, index if among_new else first_new)
                if is_better and _are_alike(keys[index], keys[other]):
                    matches[index] = other
    return {names[index]: names[matches[index]] for index in sorted(matches)}


def _build_comparison_key(name: str) -> tuple[str, list[str]]:
    """Returns (the name without spaces, punctuation and fillers; its numbers and single letters).

    The second part tells “Team A” from “Team B”.
    """
    words = [word for word in _WORD.findall(fold_text(name).replace(".", "")) if word not in _FILLERS]
    return "".join(words), [word for word in words if len(word) == 1 or word.isdecimal()]


def _are_alike(key: tuple[str, list[str]], other_key: tuple[str, list[str]]) -> bool:
    """Whether two keys are equal, or differ by one added or changed letter or by two swapped neighbours."""
    if key[0] == other_key[0]:
        return bool(key[0])
    short, long = sorted((key[0], other_key[0]), key=len)
    if key[1] != other_key[1] or len(long) < _MIN_TYPO_LENGTH or len(long) - len(short) > 1:
        return False
    index = next((index for index, letter in enumerate(short) if letter != long[index]), len(short))
    if len(short) < len(long):
        return short[index:] == long[index + 1 :]
    is_swapped = short[index : index + 2] == long[index : index + 2][::-1]
    return short[index + 1 + is_swapped :] == long[index + 1 + is_swapped :]
