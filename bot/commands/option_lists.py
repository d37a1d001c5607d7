"""Splits typed words into the options of a vote.

The argument `keywords` maps each normalised word that people may type, in any language, to its English
keyword.
"""

import re
from collections.abc import Iterator, Mapping, Sequence

from bot.args import Args
from bot.domain.spelling import fold_text

CONJUNCTION_KEYWORD = ","
"""The entry in `keywords` for “and”, “or” and their translations.

Like a comma, they separate options: “Lima”, “Oslo” or “Rome”.
"""
_PUNCTUATION = re.compile(r"[^\w\s]+")
_SEPARATORS = frozenset(",;/|")


def split_options(args: Args, indexes: Sequence[int], keywords: Mapping[str, str]) -> Iterator[str]:
    """Splits the unquoted tokens at `indexes` into options: “New York, Rome or Lima” has three.

    If there is no separator and no conjunction, each word is an option.
    """
    tokens = args.tokens
    # If there is a semicolon, it takes the place of the comma: “Lima, Peru; Rome, Italy”.
    separator = ";" if any(tokens[index].endswith(";") for index in indexes) else ","
    comma_indexes = [index for index in indexes if tokens[index].endswith(separator)]
    conjunction_indexes = [index for index in indexes if _is_conjunction(args, index, keywords)]
    if not comma_indexes and not conjunction_indexes:
        yield from (tokens[index] for index in indexes)
        return
    option_words: list[str] = []
    for index in indexes:
        # A conjunction before the last comma is part of an option: “Fish and chips, Curry”.
        is_past_commas = not comma_indexes or index > comma_indexes[-1]
        is_between_options = index in conjunction_indexes and (is_past_commas or tokens[index] in _SEPARATORS)
        if not is_between_options:
            option_words.append(tokens[index].rstrip(separator))
        if (is_between_options or index in comma_indexes) and option_words:
            yield " ".join(option_words)
            option_words = []
    if option_words:
        yield " ".join(option_words)


def _is_conjunction(args: Args, index: int, keywords: Mapping[str, str]) -> bool:
    """Whether a token only connects options, as “or” and punctuation do.

    A single letter, such as the Spanish “o”, counts only between two quoted passages.
    """
    word = args.tokens[index]
    if args.is_quoted(index):
        return False
    if _PUNCTUATION.fullmatch(word):
        return True
    if keywords.get(fold_text(word)) != CONJUNCTION_KEYWORD:
        return False
    if len(word) > 1:
        return True
    has_neighbours = 0 < index < len(args.tokens) - 1
    return has_neighbours and args.is_quoted(index - 1) and args.is_quoted(index + 1)
