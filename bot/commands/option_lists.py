"""Splits typed words into the options of a vote."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence

from bot.domain.spelling import fold_text
from bot.requests import Args

JOINING = ","
"""The keyword for a word that people put between passages: “Lima”, “Oslo” or “Rome”."""
_SIGNS = re.compile(r"[^\w\s]+")
_BETWEEN = frozenset(",;/|")


def split_options(args: Args, run: Sequence[int], keywords: Mapping[str, str]) -> Iterator[str]:
    """Options without quotation marks: “New York, Rome or Lima”. Without such marks each word is one."""
    tokens = args.tokens
    mark = ";" if any(tokens[place].endswith(";") for place in run) else ","  # “Lima, Peru; Rome, Italy”
    commas = [place for place in run if tokens[place].endswith(mark)]
    joining = [place for place in run if _joins(args, place, keywords)]
    if not commas and not joining:
        yield from (tokens[place] for place in run)
        return
    option: list[str] = []
    for place in run:
        ends = place in joining and (not commas or place > commas[-1] or tokens[place] in _BETWEEN)
        if not ends:
            option.append(tokens[place].rstrip(mark))
        if (ends or place in commas) and option:
            yield " ".join(option)
            option = []
    if option:
        yield " ".join(option)


def _joins(args: Args, index: int, keywords: Mapping[str, str]) -> bool:
    """Whether a word only joins passages, such as “or”. A single letter does so only between quoted ones."""
    word = args.tokens[index]
    if args.is_quoted(index) or _SIGNS.fullmatch(word):
        return not args.is_quoted(index)
    if keywords.get(fold_text(word)) != JOINING:
        return False
    neighbours = (index - 1, index + 1)
    return len(word) > 1 or all(0 <= at < len(args.tokens) and args.is_quoted(at) for at in neighbours)
