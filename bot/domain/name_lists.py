"""Splits a typed list of people's names."""

import re

from bot.domain.refusal import Refusal

MAX_NAMES = 300
_NAME = re.compile(r"(?:\([^()\n]*\)|[^,;\n])+")
"""One name, up to a separator that is not in brackets: “Ana Reyes (Oxfam, Peru)”."""
_STRIPPED_CHARACTERS = ' "“”«»•-'


def has_separating_comma(text: str) -> bool:
    """Whether a text has a comma outside brackets."""
    return "," in _NAME.sub("", text)


def split_names(text: str) -> list[str]:
    """Splits a text at commas, semicolons and line breaks. A comma in brackets is part of the name.

    Refuses a text with no names or too many.
    """
    parts = (" ".join(part.split()).strip(_STRIPPED_CHARACTERS) for part in _NAME.findall(text))
    names = [part for part in parts if part]
    if not names:
        raise Refusal("Enter at least one name.")
    if len(names) > MAX_NAMES:
        raise Refusal("You can enter up to {limit} names at a time.", limit=MAX_NAMES)
    return names
