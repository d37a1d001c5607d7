"""Finds the URL among typed words, for a parameter that takes a link."""

import re

from bot.args import Args
from bot.domain.titled_links import TITLED_LINK

_WITH_SCHEME = re.compile(r"\S*://\S+")
_WITHOUT_SCHEME = re.compile(r"[\w-]+(?:\.[\w-]+)*\.[a-z]{2,}/\S+")
"""A host with a path: “example.org/abc”."""
_SURROUNDING_PUNCTUATION = "<>,;"


def is_url(text: str) -> bool:
    """Whether the text is one URL: “https://example.org” or “example.org/abc”."""
    return bool(_WITH_SCHEME.fullmatch(complete_url(text)))


def complete_url(text: str) -> str:
    """Returns a URL with its scheme and without the punctuation around it. Other text is unchanged."""
    bare = text.strip().strip(_SURROUNDING_PUNCTUATION).rstrip(f"{_SURROUNDING_PUNCTUATION}.!?")
    if _WITH_SCHEME.fullmatch(bare):
        return bare
    return f"https://{bare}" if _WITHOUT_SCHEME.fullmatch(bare) else text


def find_url_index(args: Args, end: int) -> int | None:
    """Returns the index of the first URL among the tokens before `end`, or None.

    A bare URL is preferred to one that is in quotation marks or has a title.
    """
    indexes = [index for index in range(end) if is_url(args.tokens[index])]
    return min(
        indexes,
        key=lambda index: (args.is_quoted(index), bool(TITLED_LINK.search(args.tokens[index]))),
        default=None,
    )
