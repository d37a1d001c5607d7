"""Finds and reads a rhythm as people write it: “every other Thursday”, “le premier lundi du mois”.

Each word or phrase of a line gets a letter for its role, and a pattern over these letters finds the rhythm.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import date, timedelta
from itertools import count

from bot.domain.rhythms import LAST, WEEKS, Rhythm, find_place
from bot.domain.text_limits import LONGEST_PHRASE
from bot.domain.typed_words import split_words
from bot.domain.vocabulary import Vocabulary

ONCE = "once"
"""What a form or button sends instead of a rhythm."""

_CLASSES = {
    "rhythm every": ("e", 0),
    "rhythm other": ("o", 2),
    "rhythm out of": ("v", 0),
    "rhythm times": ("t", 0),
    "rhythm weekly": ("w", 1),
    "rhythm fortnightly": ("w", 2),
    "rhythm monthly": ("m", 0),
    "rhythm odd": ("x", 0),
    "rhythm fortnight": ("W", 2),
    "rhythm odd unit": ("Y", 0),
    "rhythm of the month": ("g", 0),
    "rhythm first": ("r", 1),
    "rhythm second": ("r", 2),
    "rhythm third": ("r", 3),
    "rhythm fourth": ("r", 4),
    "rhythm fifth": ("r", 0),
    "rhythm last": ("r", LAST),
    "rhythm fifteen": ("n", 15),
    "rhythm plural": ("l", 0),
    "rhythm small": ("s", 0),
    "rhythm suffix": ("h", 0),
    "rhythm until": ("u", 0),
    "rhythm count": ("k", 0),
    "and": ("a", 0),
}
"""The letter and the number for each class of the vocabulary. The other letters are n for a number, d for a
weekday and p for its plural, c for a month's name, and D, W, M and Y for day, week, month and other units."""
_UNITS = {1: ("Y", 0), 2: ("Y", 0), 3: ("D", 0), 4: ("W", 1), 5: ("M", 0)}
_DAYS_AS_WEEKS = {7: 1, 8: 1, 14: 2, 15: 2, 28: 4}
"""In French and Spanish, eight days are a week and fifteen a fortnight."""
_LONGEST_PHRASE = 4
_SHORTEST_WEEKDAY = len("lundi")

_WEEKDAYS = "[dp](?:a?[sl]*[dp])*"
_PLACES = "r(?:a?[sl]*r)*"
_PATTERNS = (
    f"(?:m|eM)[sl]*{_PLACES}{_WEEKDAYS}g?",  # monthly on the first Monday
    f"e?{_PLACES}(?:{_WEEKDAYS}|[DWY])(?:g|s*m|s*eM)",  # first Monday of the month
    f"(?:e|l){_PLACES}{_WEEKDAYS}|{_PLACES}p",  # every second Tuesday
    "(?:m|eM)[sl]*(?:nh|r)(?![s_]?c)|e?(?:nh?|r)(?:g|s*eM)|enh",  # on the 15th of every month
    f"e?(?:{_WEEKDAYS}|[DWM])(?:o|vn)",  # un jeudi sur deux
    f"(?:e[onr]?|en.?n|o)(?:{_WEEKDAYS}|[DWMY])g?",  # every two weeks
    "e(?:[no]_|_[DWMdp])",  # with a slip: every two weks
    "n?t[DWMY]",  # twice a month
    f"l{_WEEKDAYS}|(?:da?)*p(?:a?s*[dp])*",  # Thursdays
    "[wmx]",
)
_RHYTHM = re.compile(f"[sl]*?(?:{'|'.join(_PATTERNS)})(?:s+{_WEEKDAYS})?")
_END = re.compile("u|.?n[WMk]")
"""After a rhythm: “until June”, “for 6 weeks”, “6 times”."""


@dataclass(frozen=True, slots=True)
class _Sign:
    letter: str
    number: int
    start: int
    end: int


@dataclass(frozen=True, slots=True)
class Repetition:
    """What words say about repeating."""

    rhythms: tuple[Rhythm, ...]
    """what they can mean; empty if it is no rhythm that Plenary can keep"""
    weekday: int | None = None
    """from 0 for Monday"""
    place: int | None = None
    """of the weekday in its month"""
    is_clear: bool = True
    has_end: bool = False
    """whether they also say until when"""

    def find_first_day(self, since: date) -> date:
        """The first day from `since` on with which its first rhythm can begin."""
        rhythm = self.rhythms[0]
        place = LAST if rhythm is Rhythm.MONTHLY_LAST else self.place if rhythm.is_monthly else None
        weekday = since.weekday() if self.weekday is None else self.weekday
        days = (since + timedelta(days=later) for later in count())
        return next(d for d in days if d.weekday() == weekday and place in (None, find_place(d, rhythm)))

    def write(self, rhythm: Rhythm) -> str:
        """The value with which a button chooses one rhythm for the same day."""
        return ":".join((rhythm, *("" if part is None else str(part) for part in (self.weekday, self.place))))


_WRITTEN = re.compile(f"({'|'.join(Rhythm)})(?::([0-6]?):([1-5]?))?")


def find_rhythms(line: str, vocabulary: Vocabulary) -> list[range]:
    """The characters of each phrase that speaks of a rhythm, also of one that Plenary cannot keep."""
    return [range(part[0].start, part[-1].end) for part in _find_parts([*_list_signs(line, vocabulary)])]


def names_end(words: str, vocabulary: Vocabulary) -> bool:
    """Whether the words after a rhythm begin by saying when it ends."""
    return bool(_END.match("".join(sign.letter for sign in _list_signs(words, vocabulary))))


def split_monthly_day(words: str, vocabulary: Vocabulary) -> tuple[Repetition, str] | None:
    """Splits “the second Tuesday 10:00” into the monthly rhythm that it may mean, and the other words."""
    signs = [*_list_signs(words, vocabulary)]
    day = re.match("s*rd(?!.*c)", "".join(sign.letter for sign in signs))
    if day is None:
        return None
    place, weekday = signs[day.end() - 2 : day.end()]
    rhythm = Rhythm.MONTHLY_LAST if place.number == LAST else Rhythm.MONTHLY
    repetition = Repetition((rhythm,), weekday.number, place.number)
    return (repetition, words[weekday.end :].strip(" ,")) if place.number else None


def read_repetition(words: str, vocabulary: Vocabulary) -> Repetition:
    """Reads typed words, or the value of a form or button."""
    if written := _WRITTEN.fullmatch(words):
        weekday, place = (int(part) if part else None for part in written.group(2, 3))
        return Repetition((Rhythm(written[1]),), weekday, place)
    every = [*_list_signs(words, vocabulary)]
    signs = [sign for part in _find_parts(every) for sign in part]
    others = "".join(sign.letter for sign in every if sign not in signs).strip("sl")
    if others:
        return Repetition((), has_end=bool(_END.match(others)))
    return _interpret(signs)


def _interpret(signs: Sequence[_Sign]) -> Repetition:
    letters = {sign.letter for sign in signs}
    weekdays = {sign.number for sign in signs if sign.letter in "dp"}
    places = {sign.number for sign in signs if sign.letter == "r"}
    if not signs or letters & {*"xtYh_"} or len(weekdays) > 1 or len(places) > 1 or 0 in places:
        return Repetition(())
    weekday = min(weekdays, default=None)
    place = min(places, default=None)
    monthly = Rhythm.MONTHLY_LAST if place == LAST else Rhythm.MONTHLY
    if letters & {*"mMg"}:
        months = {sign.number for sign in signs if sign.letter in "no"} - (
            {1} if "g" not in letters else set()
        )
        is_odd = bool(months or letters & {*"wWD"} or (place and weekday is None))
        return Repetition(() if is_odd else (monthly,), weekday, place)
    by_weeks = tuple(rhythm for rhythm, weeks in WEEKS.items() if {weeks} == _count_weeks(signs))
    if place is None or "W" in letters or weekday is None:
        return Repetition(by_weeks, weekday)
    if place in (1, LAST):
        return Repetition((monthly,), weekday, place)
    return Repetition((*by_weeks, monthly), weekday, place, is_clear=False)


def _count_weeks(signs: Sequence[_Sign]) -> set[int]:
    """Every distance in weeks that the words name."""
    counts = {sign.number for sign in signs if sign.letter in "nor"}
    if any(sign.letter == "D" for sign in signs):
        return {_DAYS_AS_WEEKS.get(days, 0) for days in counts}
    unit = max((sign.number for sign in signs if sign.letter == "W"), default=0)
    named = {sign.number for sign in signs if sign.letter == "w"}
    counted = {number * (unit or 1) for number in counts} or {unit} - {0}
    return named | counted or {1}


def _find_parts(signs: Sequence[_Sign]) -> list[Sequence[_Sign]]:
    letters = "".join(sign.letter for sign in signs)
    return [signs[part.start() : part.end()] for part in _RHYTHM.finditer(letters)]


def _list_signs(line: str, vocabulary: Vocabulary) -> Iterator[_Sign]:
    words = split_words(line[:LONGEST_PHRASE])
    texts = [word.text for word in words]
    at = 0
    while at < len(words):
        length, (letter, number) = _classify(texts[at : at + _LONGEST_PHRASE], vocabulary)
        start = words[at].start
        is_minutes = letter == "n" and line[start - 1 : start] in (":", ".", "h")
        yield _Sign("_" if is_minutes else letter, number, start, words[at + length - 1].end)
        at += length


def _classify(texts: Sequence[str], vocabulary: Vocabulary) -> tuple[int, tuple[str, int]]:
    """How many words the first phrase has, and its letter and number."""
    for length in range(len(texts), 0, -1):
        for name, sign in _CLASSES.items():
            if tuple(texts[:length]) in vocabulary.classes.get(name, ()):
                return length, sign
    return 1, _classify_word(texts[0], vocabulary)


def _classify_word(word: str, vocabulary: Vocabulary) -> tuple[str, int]:
    if (weekday := vocabulary.find_number("weekdays", word)) is not None:
        return "d", weekday
    singular = word.removesuffix("s")
    if (
        len(singular) >= _SHORTEST_WEEKDAY
        and (day := vocabulary.find_number("weekdays", singular)) is not None
    ):
        return "p", day
    (digits,) = vocabulary.write_digits([word])
    if digits.isdecimal():
        return "n", int(digits[:4])
    if unit := vocabulary.find_number("units", word):
        return _UNITS[unit]
    return "c" if vocabulary.find_number("months", word) else "_", 0
