"""Splits typed words into the options of a vote."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence

from bot.domain.spelling import fold_text
from bot.requests import Args

CONJUNCTION_KEYWORD = ","
"""What `keywords` maps “and”, “or” and their translations to: “Lima”, “Oslo” or “Rome”."""
_PUNCTUATION = re.compile(r"[^\w\s]+")
_SEPARATORS = frozenset(",;/|")


def split_options(args: Args, indexes: Sequence[int], keywords: Mapping[str, str]) -> Iterator[str]:
    """Splits the unquoted tokens at `indexes` into options: “New York, Rome or Lima” has three.

    If there is no separator and no conjunction, each word is an option.
    """
    tokens = args.tokens
    separator = (
        ";" if any(tokens[index].endswith(";") for index in indexes) else ","
    )  # “Lima, Peru; Rome, Italy”
    commas = [index for index in indexes if tokens[index].endswith(separator)]
    conjunctions = [index for index in indexes if _is_conjunction(args, index, keywords)]
    if not commas and not conjunctions:
        yield from (tokens[index] for index in indexes)
        return
    option: list[str] = []
    for index in indexes:
        # A conjunction before the last comma is part of an option: “Fish and chips, Curry”.
        ends_option = index in conjunctions and (
            not commas or index > commas[-1] or tokens[index] in _SEPARATORS
        )
        if not ends_option:
            option.append(tokens[index].rstrip(separator))
        if (ends_option or index in commas) and option:
            yield " ".join(option)
            option = []
    if option:
        yield " ".join(option)


def _is_conjunction(args: Args, index: int, keywords: Mapping[str, str]) -> bool:
    """Whether a token only connects options, as “or” and punctuation do.

    A single letter, such as the Spanish “o”, counts only between two quoted passages.
    """
    word = args.tokens[index]
    if args.is_quoted(index) or _PUNCTUATION.fullmatch(word):
        return not args.is_quoted(index)
    if keywords.get(fold_text(word)) != CONJUNCTION_KEYWORD:
        return False
    neighbours = (index - 1, index + 1)
    return len(word) > 1 or all(
        0 <= neighbour < len(args.tokens) and args.is_quoted(neighbour) for neighbour in neighbours
    )
