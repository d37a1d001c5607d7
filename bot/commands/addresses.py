"""Finds the web address among typed words, for a parameter that takes a link."""

from __future__ import annotations

import re

from bot.domain.titled_links import TITLED_LINK
from bot.requests import Args

_WITH_SCHEME = re.compile(r"\S*://\S+")
_WITHOUT_SCHEME = re.compile(r"[\w-]+(?:\.[\w-]+)*\.[a-z]{2,}/\S+")
_AROUND = "<>,;"


def is_address(words: str) -> bool:
    """Whether the words are one address: “https://example.org” or “example.org/abc”."""
    return bool(_WITH_SCHEME.fullmatch(complete_address(words)))


def complete_address(words: str) -> str:
    """An address with its scheme, and without the punctuation around it. Other words stay as they are."""
    bare = words.strip().strip(_AROUND).rstrip(f"{_AROUND}.!?")
    if _WITH_SCHEME.fullmatch(bare):
        return bare
    return f"https://{bare}" if _WITHOUT_SCHEME.fullmatch(bare) else words


def find_address(args: Args, end: int) -> int | None:
    """The place of the first address before `end`. One in quotation marks or with a title comes last."""
    places = [at for at in range(end) if is_address(args.tokens[at])]
    return min(
        places, key=lambda at: (args.is_quoted(at), bool(TITLED_LINK.search(args.tokens[at]))), default=None
    )
