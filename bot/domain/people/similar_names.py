"""Finds names that differ only by a slip, without comparing each name with all others."""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence

from bot.domain.spelling import fold_text

_WORD = re.compile(r"\d+|[^\W\d_]+")
_FILLERS = frozenset({"and", "et", "the", "ag", "asbl", "corp", "ev", "gmbh", "inc", "llc", "ltd", "sa"})
_SHORTEST = 6
"""Shorter names are often abbreviations, in which every letter counts."""
_NEIGHBOURS = 4
"""How many names before and after one in the alphabet to compare with it."""


def find_similar(new: Sequence[str], known: Iterable[str], *, among_new: bool) -> dict[str, str]:
    """For each new name that has one, a similar known name, or with `among_new` an earlier new one.

    A slip leaves the beginning or the end of a name as it is, so both names are near each other in the
    alphabet, read forwards or backwards.
    """
    if not new:
        return {}
    names = list(known)
    first_new = len(names)
    names += new
    keys = [_reduce(name) for name in names]
    found: dict[int, int] = {}
    for step in (1, -1):
        order = [at for _, at in sorted((letters[::step], at) for at, (letters, _) in enumerate(keys))]
        for place, at in enumerate(order):
            around = order[max(place - _NEIGHBOURS, 0) : place + _NEIGHBOURS + 1] if at >= first_new else ()
            for other in around:
                is_better = other < found.get(at, at if among_new else first_new)
                if is_better and _are_alike(keys[at], keys[other]):
                    found[at] = other
    return {names[at]: names[found[at]] for at in sorted(found)}


def _reduce(name: str) -> tuple[str, list[str]]:
    """The letters that matter, and the numbers and single letters that tell “Team A” from “Team B”."""
    words = [word for word in _WORD.findall(fold_text(name).replace(".", "")) if word not in _FILLERS]
    return "".join(words), [word for word in words if len(word) == 1 or word.isdecimal()]


def _are_alike(one: tuple[str, list[str]], other: tuple[str, list[str]]) -> bool:
    if one[0] == other[0]:
        return bool(one[0])
    short, long = sorted((one[0], other[0]), key=len)
    if one[1] != other[1] or len(long) < _SHORTEST or len(long) - len(short) > 1:
        return False
    at = next((at for at, letter in enumerate(short) if letter != long[at]), len(short))
    if len(short) < len(long):
        return short[at:] == long[at + 1 :]
    is_swapped = short[at : at + 2] == long[at : at + 2][::-1]
    return short[at + 1 + is_swapped :] == long[at + 1 + is_swapped :]
