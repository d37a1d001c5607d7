"""Reads a day that names a thing instead of its number: “cancel call 25 March”."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING

from bot.domain.date_grammar import ISO_DATE
from bot.domain.dates import read_date
from bot.domain.typed_words import split_texts

if TYPE_CHECKING:
    from bot.commands.context import Context

_LONGEST_DAY = 6
"""In words."""


def find_days(ctx: Context, words: str) -> list[str]:
    """The days that the words can mean, as in “2027-03-25”. Empty if they say more: “to Friday”."""
    known = ctx.l10n.vocabulary
    texts = split_texts(words)
    edges = (known.find_number("around", text) for text in (*texts[:1], *texts[-1:]))
    if set(edges) != {None} or known.words("ending").intersection(texts):
        return []
    meant, remark = read_date(words, ctx.now, ctx.member.zone, known, ctx.l10n.zones_of, None)
    return [day for day in meant if ISO_DATE.fullmatch(day) and not remark]


def measure_day(ctx: Context, words: Sequence[str]) -> int:
    """The length, in words, of the longest day that `words` begin with; 0 if there is none."""
    lengths = range(min(len(words), _LONGEST_DAY), 0, -1)
    return next((length for length in lengths if find_days(ctx, " ".join(words[:length]))), 0)
