"""Splits a typed line into the question and the choices of a poll."""

from __future__ import annotations

import re
from collections.abc import Iterable
from string import ascii_lowercase

from bot.domain.item_lists import are_days

_MARK = re.compile(r".*?\?(?=\s+\S)|[^:]*?:(?=\s+\S)", re.DOTALL)
_NUMBER = re.compile(r"(?:^|\s)\(?(\d{1,2}|[a-z])[).]\s+", re.IGNORECASE)
"""“1) pizza 2) salad”, “a. pizza b. salad”"""
_POINT = re.compile(r"([-–—*•·▪])\s+")
"""“• pizza • salad”"""
_BAR = re.compile(r"\|(?![^<>|]*>)")
"""“pizza | salad”, but not the bar in a mention or a link: “<@U1|Ana>”"""
_ENDS = " .,;:!?¡¿\u00a0\u202f"


def split_poll(line: str, ors: Iterable[str]) -> tuple[str, tuple[str, ...]]:
    """Splits a line into question and choices: “Lunch? pizza, salad”, “Tea or coffee?”.

    `ors` are the words for “or”. Without at least two choices, the second value is empty.
    """
    text = line.strip()
    between = rf"\s+(?:{'|'.join(map(re.escape, ors))})\s+"
    marked = _MARK.match(text)
    if marked:
        choices = _split_choices(text[marked.end() :], between)
        return (marked.group().rstrip(": "), choices) if len(choices) > 1 else (text, ())
    first, *others = _split_at_bars(text) or (text,)
    if len(others) > 1:  # “Lunch | pizza | salad”
        return _BAR.split(text.lstrip("| "))[0].strip(), tuple(others)
    if others:
        return text, (first, *others)
    choices = _split_choices(text, between)
    if len(choices) < 2:
        return text, ()
    # In “shall we meet in May or June” the first choice is as long as the last.
    length = len(choices[-1].split())
    return text, (" ".join(choices[0].split()[-length:]), *choices[1:])


def _split_at_bars(text: str) -> tuple[str, ...]:
    parts = (part.strip().strip(_ENDS) for part in _BAR.split(text))
    return tuple(filter(None, parts))


def _split_choices(text: str, between: str) -> tuple[str, ...]:
    """Splits choices at bars, numbers or letters, otherwise at marks. A day keeps its number: “1. Mai”."""
    if _BAR.search(text):
        return _split_at_bars(text)
    numbers = [number.casefold() for number in _NUMBER.findall(text)]
    counting_up = ([*"123456789"][: len(numbers)], [*ascii_lowercase][: len(numbers)])
    if len(numbers) < 2 or numbers not in counting_up:
        return _split_at_marks(text, between)
    before, *choices = _NUMBER.split(text)[::2]
    names = tuple(choice.strip(_ENDS) for choice in choices)
    numbered = tuple(
        f"{mark[0].strip()} {name}" for mark, name in zip(_NUMBER.finditer(text), names, strict=True)
    )
    if are_days(numbered):
        days = _split_at_marks(text, between)
        return days if len(days) > 1 or before.strip() else numbered
    if before.strip():
        return ()
    return names if len({*names}) == len(names) else _split_at_marks(text, between)


def _split_at_marks(text: str, between: str) -> tuple[str, ...]:
    """Splits choices at bullets, commas and similar marks, but not within a number or brackets.

    Between semicolons a choice may have commas: “Dakar, Senegal; Lima, Peru”.
    """
    if point := _POINT.match(text.strip()):
        points = re.split(rf"(?:^|\s+){re.escape(point[1])}\s+", text)
        return tuple(choice.strip(_ENDS) for choice in points if choice.strip(_ENDS))
    marks = r";\s+|\n" if re.search(r";\s+\S", text) else r",\s+|\s+/\s+|\n"
    parts = re.split(rf"(?:[,;]?{between}|{marks})(?![^()]*\))", text, flags=re.IGNORECASE)
    return tuple(part.strip(_ENDS) for part in parts if part.strip(_ENDS))
