"""Replaces the names of emoji, which are listed in `emoji.txt`."""

from __future__ import annotations

import re
from collections.abc import Mapping
from functools import lru_cache
from importlib.resources import files

_NAMED = re.compile(r"(?<!\w):([a-z0-9_+'-]+):(?!\w)")


def replace_emoji_names(text: str) -> str:
    """Replaces names such as :tada: by the emoji. Names of a workspace's own emoji stay."""
    return _NAMED.sub(lambda name: _load_emoji().get(name[1], name[0]), text) if ":" in text else text


@lru_cache(1)
def _load_emoji() -> Mapping[str, str]:
    """Emoji by name. Each line of the file contains an emoji and its names."""
    lines = (files("adapters.text") / "emoji.txt").read_text("utf-8").splitlines()
    rows = (line.split() for line in lines if not line.startswith("#"))
    return {name: picture for picture, *names in rows for name in names}
