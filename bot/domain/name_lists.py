"""Splits a typed list of people's names."""

from __future__ import annotations

import re

from bot.domain.refusal import Refusal

MOST_NAMES = 300
_NAME = re.compile(r"(?:\([^()\n]*\)|[^,;\n])+")
_AROUND_NAME = ' "“”«»•-'


def split_names(text: str) -> list[str]:
    """The names between commas, semicolons and line breaks. A comma in brackets is part of the name."""
    parts = (" ".join(part.split()).strip(_AROUND_NAME) for part in _NAME.findall(text))
    names = [part for part in parts if part]
    if not names:
        raise Refusal("Enter at least one name.")
    if len(names) > MOST_NAMES:
        raise Refusal("You can enter up to {limit} names at a time.", limit=MOST_NAMES)
    return names
