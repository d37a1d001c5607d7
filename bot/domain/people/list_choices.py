"""Names the choices with which the secretariat says how a list is meant."""

from __future__ import annotations

from functools import lru_cache

from bot.domain.spelling import fold_text, hash_json

Chosen = tuple[tuple[str, str], ...]
"""The names of choices (see `name_choice`), and the value that was chosen."""

COLUMN = "column"
"""The subject of a choice that says what a column contains."""
SAME = "same"
"""The subject of a choice that says which known name a similar one means."""
LEFT_OUT = "none"
"""The value for a column that is not read."""
NEW = "+"
"""The value for a similar name that means something new. No name begins like this."""
SKIP = "all_skip"
"""The choice to leave out the lines with problems."""
ALL_NEW = "all_new"
"""The choice that all similar names without an answer are new."""
_SUBJECTS = ("all", COLUMN, SAME, "class", "language", "parent", "role", "votes")


@lru_cache(maxsize=1024)
def name_choice(subject: str, word: str) -> str:
    """The name of the choice of what a word means, the same wherever the word is written."""
    return f"{subject}_{hash_json(fold_text(word))[:12]}"


def is_choice(name: str) -> bool:
    return name.partition("_")[0] in _SUBJECTS
