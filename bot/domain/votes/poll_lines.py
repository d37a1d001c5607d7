"""Splits a typed line into the question and the choices of a poll."""

from __future__ import annotations

import re
from collections.abc import Iterable
from string import ascii_lowercase

from bot.domain.item_lists import all_begin_with_date

_QUESTION = re.compile(r".*?\?(?=\s+\S)|[^:]*?:(?=\s+\S)", re.DOTALL)
"""Matches the text up to a question mark, or else up to a colon, if more text follows."""
_LIST_NUMBER = re.compile(r"(?:^|\s)\(?(\d{1,2}|[a-z])[).]\s+", re.IGNORECASE)
"""Matches the numbers or letters in “1) pizza 2) salad” and “a. pizza b. salad”."""
_BULLET = re.compile(r"([-–—*•·▪])\s+")
"""Matches a bullet, as in “• pizza • salad”."""
_BAR = re.compile(r"\|(?![^<>|]*>)")
"""Matches the bar in “pizza | salad”, but not the one in a mention or a link: “<@U1|Ana>”."""
_TRIMMED_CHARACTERS = " .,;:!?¡¿\u00a0\u202f"


def split_poll(line: str, or_words: Iterable[str]) -> tuple[str, tuple[str, ...]]:
    """Splits a line into its question and choices: “Lunch? pizza, salad”, “Tea or coffee?”.

    `or_words` are the words for “or”. If there are fewer than two choices, it returns the whole line and no
    choices.
    """
    text = line.strip()
    or_pattern = rf"\s+(?:{'|'.join(map(re.escape, or_words))})\s+"
    question_match = _QUESTION.match(text)
    if question_match:
        choices = _split_choices(text[question_match.end() :], or_pattern)
        return (question_match.group().rstrip(": "), choices) if len(choices) > 1 else (text, ())
    first, *others = _split_at_bars(text) or (text,)
    if len(others) > 1:  # “Lunch | pizza | salad”
        return _BAR.split(text.lstrip("| "))[0].strip(), tuple(others)
    if others:
        return text, (first, *others)
    choices = _split_choices(text, or_pattern)
    if len(choices) < 2:
        return text, ()
    # The first choice still includes the question. In “shall we meet in May or June”, assume that it has as
    # many words as the last choice.
    word_count = len(choices[-1].split())
    return text, (" ".join(choices[0].split()[-word_count:]), *choices[1:])


def _split_at_bars(text: str) -> tuple[str, ...]:
    parts = (part.strip().strip(_TRIMMED_CHARACTERS) for part in _BAR.split(text))
    return tuple(filter(None, parts))


def _split_choices(text: str, or_pattern: str) -> tuple[str, ...]:
    """Splits choices at bars, or else at list numbers or letters, or else at punctuation.

    A date keeps its number: “1. Mai”. Returns no choices if other text precedes a numbered list.
    """
    if _BAR.search(text):
        return _split_at_bars(text)
    numbers = [number.casefold() for number in _LIST_NUMBER.findall(text)]
    # It is a list only if it counts 1, 2, 3 or a, b, c.
    valid_sequences = ([*"123456789"][: len(numbers)], [*ascii_lowercase][: len(numbers)])
    if len(numbers) < 2 or numbers not in valid_sequences:
        return _split_at_punctuation(text, or_pattern)
    preamble, *choices = _LIST_NUMBER.split(text)[::2]
    names = tuple(choice.strip(_TRIMMED_CHARACTERS) for choice in choices)
    numbered = tuple(
        f"{match[0].strip()} {name}" for match, name in zip(_LIST_NUMBER.finditer(text), names, strict=True)
    )
    if all_begin_with_date(numbered):
        days = _split_at_punctuation(text, or_pattern)
        return days if len(days) > 1 or preamble.strip() else numbered
    if preamble.strip():
        return ()
    return names if len({*names}) == len(names) else _split_at_punctuation(text, or_pattern)


def _split_at_punctuation(text: str, or_pattern: str) -> tuple[str, ...]:
    """Splits choices at bullets, commas, “or” and the like, but not within a number or brackets.

    If semicolons separate the choices, a choice may contain commas: “Dakar, Senegal; Lima, Peru”.
    """
    if bullet := _BULLET.match(text.strip()):
        items = re.split(rf"(?:^|\s+){re.escape(bullet[1])}\s+", text)
        return tuple(
            choice.strip(_TRIMMED_CHARACTERS) for choice in items if choice.strip(_TRIMMED_CHARACTERS)
        )
    separators = r";\s+|\n" if re.search(r";\s+\S", text) else r",\s+|\s+/\s+|\n"
    parts = re.split(rf"(?:[,;]?{or_pattern}|{separators})(?![^()]*\))", text, flags=re.IGNORECASE)
    return tuple(part.strip(_TRIMMED_CHARACTERS) for part in parts if part.strip(_TRIMMED_CHARACTERS))
