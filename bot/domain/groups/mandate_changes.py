"""The differences between two versions of a mandate, down to single words."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from datetime import timedelta
from difflib import SequenceMatcher
from enum import StrEnum

from bot.domain.community import Charter, Names, Source, choose_name

_WORDS = re.compile(r"\s+")


class CharterPart(StrEnum):
    PURPOSE = "purpose"
    PILLAR = "pillar"
    PLAN = "plan"
    OBJECTIVE = "objective"
    DELIVERABLE = "deliverable"
    START = "start"
    END = "end"
    REVIEW = "review"
    MINIMUM = "minimum"


@dataclass(frozen=True, slots=True)
class Change:
    """One difference, in one language. `before` or `after` is empty if something was added or removed."""

    part: CharterPart
    before: str
    after: str
    number: int = 0


class WordMark(StrEnum):
    KEPT = "kept"
    OUT = "out"
    IN = "in"


def compare_charters(before: Charter, after: Charter, language: str) -> tuple[Change, ...]:
    """The differences, in `language` where there is a translation. Any change of the original counts."""
    return tuple(_find_changes(before, after, language))


def _find_changes(before: Charter, after: Charter, language: str) -> Iterator[Change]:
    yield from _compare_texts(CharterPart.PURPOSE, before.purpose, after.purpose, language)
    for part, old, new in (
        (CharterPart.PILLAR, before.pillar, after.pillar),
        (CharterPart.PLAN, before.plan, after.plan),
    ):
        if old != new:
            yield Change(part, _write_source(old, language), _write_source(new, language))
    yield from _compare_numbered(
        CharterPart.OBJECTIVE,
        {o.number: o.texts for o in before.objectives},
        {o.number: o.texts for o in after.objectives},
        language,
    )
    yield from _compare_numbered(
        CharterPart.DELIVERABLE,
        {d.number: _add_due_day(d.titles, f" ({d.due})") for d in before.deliverables},
        {d.number: _add_due_day(d.titles, f" ({d.due})") for d in after.deliverables},
        language,
    )
    for part, was, becomes in (
        (CharterPart.START, str(before.start), str(after.start)),
        (CharterPart.END, str(before.end), str(after.end)),
        (CharterPart.REVIEW, str(before.review // timedelta(days=1)), str(after.review // timedelta(days=1))),
        (CharterPart.MINIMUM, str(before.minimum_units), str(after.minimum_units)),
    ):
        if was != becomes:
            yield Change(part, was, becomes)


def _add_due_day(titles: Names, due: str) -> Names:
    return tuple((language, title + due) for language, title in titles)


def _write_source(source: Source | None, language: str) -> str:
    return f"{choose_name(source.titles, language)} {source.url}".strip() if source else ""


def _compare_numbered(
    part: CharterPart, before: Mapping[int, Names], after: Mapping[int, Names], language: str
) -> Iterator[Change]:
    for number in sorted(before.keys() | after.keys()):
        yield from _compare_texts(part, before.get(number, ()), after.get(number, ()), language, number)


def _compare_texts(
    part: CharterPart, before: Names, after: Names, language: str, number: int = 0
) -> Iterator[Change]:
    old, new = dict(before), dict(after)
    if not old or not new:
        was, becomes = (choose_name(texts, language) if texts else "" for texts in (before, after))
    elif old.get(language) != new.get(language) and language in old.keys() & new.keys():
        was, becomes = old[language], new[language]
    else:
        was, becomes = before[0][1], after[0][1]
    if was != becomes:
        yield Change(part, was, becomes, number)


def mark_words(change: Change) -> tuple[tuple[WordMark, str], ...]:
    """The words of both texts in one list: kept, taken out, put in."""
    old, new = _WORDS.split(change.before), _WORDS.split(change.after)
    marked: list[tuple[WordMark, str]] = []
    for tag, i, j, k, m in SequenceMatcher(None, old, new, autojunk=False).get_opcodes():
        if tag == "equal":
            marked.append((WordMark.KEPT, " ".join(old[i:j])))
        else:
            marked += [(WordMark.OUT, " ".join(old[i:j])), (WordMark.IN, " ".join(new[k:m]))]
    return tuple((mark, words) for mark, words in marked if words)
