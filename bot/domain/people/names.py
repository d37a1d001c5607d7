"""Compares people's full names, and tells real namesakes apart (RULES §2)."""

import re
import unicodedata
from collections.abc import Collection
from itertools import count

from bot.domain.people.people import MAX_NAME_LENGTH, is_real_name
from bot.domain.spelling import fold_text

_REMARK = re.compile(r"\([^()]*\)|\[[^\[\]]*\]")
"""An addition to a name, such as “(Guest)”, “(she/her)” or the “(2)” of a namesake."""
_SEPARATOR = re.compile(r"[\s,.\-\u2010-\u2015]+")
_PLACEHOLDER = re.compile(r"(somebody on|quelqu'un sur|alguien en) (slack|teams|plenary)")
"""“Somebody on Slack” in each language, which many people may be called at once."""


def split_full_name(name: str) -> tuple[str, ...]:
    """Returns the sorted words of a name, which are equal for “Ana Reyes” and “REYES, Ana (Guest)”.

    The result is empty if the person's name is not known.
    """
    folded = fold_text(name)
    if not is_real_name(folded) or _PLACEHOLDER.fullmatch(folded):
        return ()
    if not folded.isascii():  # invisible characters must not make a name look new
        folded = "".join(c for c in folded if unicodedata.category(c) != "Cf")
    return tuple(sorted(filter(None, _SEPARATOR.split(_REMARK.sub(" ", folded)))))


def is_same_name(name: str, other: str) -> bool:
    words = split_full_name(name)
    return bool(words) and words == split_full_name(other)


def may_be_short_for(name: str, other: str) -> bool:
    """Whether one name has all words of the other, as “Ana Reyes” and “ana” do. An unknown name fits any."""
    shorter, longer = sorted((set(split_full_name(name)), set(split_full_name(other))), key=len)
    return shorter <= longer


def number_name(name: str, names_in_use: Collection[str]) -> str:
    """Returns the name as it is if nobody uses it, and otherwise with a free number: “Ana Reyes (2)”."""
    used = {fold_text(other) for other in names_in_use}
    if fold_text(name) not in used:
        return name
    suffixes = (f" ({number})" for number in count(2))
    numbered = (name[: MAX_NAME_LENGTH - len(suffix)] + suffix for suffix in suffixes)
    return next(candidate for candidate in numbered if fold_text(candidate) not in used)
