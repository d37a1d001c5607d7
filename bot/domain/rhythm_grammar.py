"""Finds and parses a typed rhythm (a recurrence): “every other Thursday”, “le premier lundi du mois”.

Each word or phrase becomes a token with a letter for its role, and regular expressions over these letters
find the rhythm. “Every other Thursday” is "eod", and “first Monday of the month” is "rdg".

    e  every            n  a number             d  a weekday          D  day
    o  other            r  first … last         p  Thursdays          W  week, fortnight
    v  out of           h  th, st, nd           c  a month's name     M  month
    t  twice a          g  of the month         l  all, los           Y  any other unit
    w  weekly           u  until                s  on, the            a  and
    m  monthly          k  times, sessions      _  any other word     x  an unsupported rhythm
    b  every weekday    y  every day
"""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import date, timedelta
from itertools import count

from bot.domain.rhythms import LAST_IN_MONTH, WEEKS_BY_RHYTHM, Rhythm, compute_weekday_ordinal
from bot.domain.text_limits import MAX_PHRASE_LENGTH
from bot.domain.typed_words import split_words
from bot.domain.vocabulary import Vocabulary

NO_REPETITION = "once"
"""What a form or button sends instead of a rhythm, for something that happens only once."""

_FIFTH = 0
"""The token's number for “fifth”, which is not supported. It cannot be 5, because 5 is `LAST_IN_MONTH`."""
_TOKEN_BY_WORD_CLASS = {
    "rhythm every": ("e", 0),
    "rhythm other": ("o", 2),
    "rhythm out of": ("v", 0),
    "rhythm times": ("t", 0),
    "rhythm weekly": ("w", 1),
    "rhythm fortnightly": ("w", 2),
    "rhythm monthly": ("m", 0),
    "rhythm weekdays": ("b", 0),
    "rhythm daily": ("y", 0),
    "rhythm odd": ("x", 0),
    "rhythm fortnight": ("W", 2),
    "rhythm odd unit": ("Y", 0),
    "rhythm of the month": ("g", 0),
    "rhythm first": ("r", 1),
    "rhythm second": ("r", 2),
    "rhythm third": ("r", 3),
    "rhythm fourth": ("r", 4),
    "rhythm fifth": ("r", _FIFTH),
    "rhythm last": ("r", LAST_IN_MONTH),
    "rhythm fifteen": ("n", 15),
    "rhythm plural": ("l", 0),
    "rhythm small": ("s", 0),
    "rhythm suffix": ("h", 0),
    "rhythm until": ("u", 0),
    "rhythm count": ("k", 0),
    "and": ("a", 0),
}
"""The token's letter and number for each class of words in the vocabulary.

A class is a named list of phrases in the locale files. "rhythm odd" has the unsupported rhythms, such as
“quarterly”.
"""
_TOKEN_BY_UNIT = {1: ("Y", 0), 2: ("Y", 0), 3: ("D", 0), 4: ("W", 1), 5: ("M", 0)}
"""The token's letter and number for the vocabulary's units: minute, hour, day, week and month."""
_DAYS_AS_WEEKS = {7: 1, 8: 1, 14: 2, 15: 2, 28: 4}
"""In French and Spanish, eight days are a week and fifteen a fortnight."""
_MAX_TOKEN_WORDS = 5
_MIN_WEEKDAY_LENGTH = len("lundi")
"""Shorter names of weekdays are abbreviations, which have no plural."""

_WEEKDAYS = "[dp](?:a?[sl]*[dp])*"
"""One or more weekdays: “Monday and Thursday”."""
_ORDINALS = "r(?:a?[sl]*r)*"
"""One or more ordinals: “first and third”."""
_PATTERNS = (
    f"(?:m|eM)[sl]*{_ORDINALS}{_WEEKDAYS}g?",  # monthly on the first Monday
    f"e?{_ORDINALS}(?:{_WEEKDAYS}|[DWY])(?:g|s*m|s*eM)",  # first Monday of the month
    f"(?:e|l){_ORDINALS}{_WEEKDAYS}|{_ORDINALS}p",  # every second Tuesday
    "(?:m|eM)[sl]*(?:nh|r)(?![s_]?c)|e?(?:nh?|r)(?:g|s*eM)|enh",  # on the 15th of every month
    f"e?(?:{_WEEKDAYS}|[DWM])(?:o|vn)",  # un jeudi sur deux
    f"(?:e[onr]?|en.?n|o)(?:{_WEEKDAYS}|[DWMY])g?",  # every two weeks
    "e(?:[no]_|_[DWMdp])",  # with a typo: every two weks
    "n?t[DWMY]",  # twice a month
    f"l{_WEEKDAYS}|(?:da?)*p(?:a?s*[dp])*",  # Thursdays
    "[wmbyx]",  # weekly, monthly, daily
)
"""The phrases that describe a rhythm.

They include rhythms that Plenary does not support, such as “twice a month”. `_interpret_tokens` rejects
those.
"""
_RHYTHM = re.compile(f"[sl]*?(?:{'|'.join(_PATTERNS)})(?:s+{_WEEKDAYS})?")
"""One of the patterns, perhaps with small words before it and weekdays after it: “weekly on Mondays”."""
_END_CLAUSE = re.compile("u|.?n[WMk]")
"""The words after a rhythm that say when it ends: “until June”, “for 6 weeks”, “6 times”."""


@dataclass(frozen=True, slots=True)
class _Token:
    """A word or phrase with the letter for its role, and its character offsets in the line."""

    letter: str
    number: int
    """Its value, if it has one: the number itself, the weekday, the ordinal, or a number of weeks."""
    start: int
    end: int


@dataclass(frozen=True, slots=True)
class Repetition:
    """The result of parsing a text about how something repeats."""

    rhythms: tuple[Rhythm, ...]
    """The rhythms that the text can mean. Empty if it names none that Plenary supports.

    A `Rhythm` repeats on weekdays, every 1, 2 or 4 weeks, or monthly on a weekday: `MONTHLY` is for example
    the second Tuesday, and `MONTHLY_LAST` the last one.
    """
    weekday: int | None = None
    """The weekday that the text names, from 0 for Monday."""
    ordinal: int | None = None
    """Which occurrence of the weekday in its month is meant: 1 to 4, or `LAST_IN_MONTH`."""
    is_clear: bool = True
    """False if the text is ambiguous: “every second Tuesday” can be fortnightly or monthly."""
    has_end: bool = False
    """Whether the text also says when the repetition ends."""

    def find_first_day(self, since: date) -> date:
        """Returns the first day from `since` on with which the first of the `rhythms` can begin."""
        rhythm = self.rhythms[0]
        weekday = since.weekday() if self.weekday is None else self.weekday
        days = (since + timedelta(days=offset) for offset in count())
        days_on_weekday = (day for day in days if day.weekday() == weekday)
        ordinal = LAST_IN_MONTH if rhythm is Rhythm.MONTHLY_LAST else self.ordinal
        if ordinal is None or not rhythm.is_monthly:
            return next(days_on_weekday)
        return next(day for day in days_on_weekday if compute_weekday_ordinal(day, rhythm) == ordinal)

    def format_button_value(self, rhythm: Rhythm) -> str:
        """Returns the value of a button that chooses `rhythm` for this weekday: "rhythm:weekday:ordinal"."""
        weekday = "" if self.weekday is None else str(self.weekday)
        ordinal = "" if self.ordinal is None else str(self.ordinal)
        return f"{rhythm}:{weekday}:{ordinal}"


_BUTTON_VALUE = re.compile(f"({'|'.join(Rhythm)})(?::([0-6]?):([1-5]?))?")
"""A rhythm's value, perhaps with a weekday and an ordinal: "1-week", "nth-weekday:1:2"."""


def find_rhythm_spans(line: str, vocabulary: Vocabulary) -> list[range]:
    """Returns the character range of each phrase that describes a rhythm, even an unsupported one."""
    tokens = [*_tokenise(line, vocabulary)]
    return [range(part[0].start, part[-1].end) for part in _find_rhythm_phrases(tokens)]


def starts_with_end_clause(text: str, vocabulary: Vocabulary) -> bool:
    """Whether the text after a rhythm begins by saying when it ends, such as “until June”."""
    return bool(_END_CLAUSE.match("".join(token.letter for token in _tokenise(text, vocabulary))))


def parse_repetition(text: str, vocabulary: Vocabulary) -> Repetition:
    """Parses a typed rhythm, or the value of a form or button.

    If the text has any word that is not part of a rhythm, the result has no `rhythms`.
    """
    if match := _BUTTON_VALUE.fullmatch(text):
        weekday, ordinal = (int(part) if part else None for part in match.group(2, 3))
        return Repetition((Rhythm(match[1]),), weekday, ordinal)
    all_tokens = [*_tokenise(text, vocabulary)]
    tokens = [token for part in _find_rhythm_phrases(all_tokens) for token in part]
    # Words such as “on”, “the” and “all” may be left over.
    other_letters = "".join(token.letter for token in all_tokens if token not in tokens).strip("sl")
    if other_letters:
        return Repetition(rhythms=(), has_end=bool(_END_CLAUSE.match(other_letters)))
    return _interpret_tokens(tokens)


def _interpret_tokens(tokens: Sequence[_Token]) -> Repetition:
    """Returns the rhythms that the tokens of a rhythm's phrases can mean."""
    letters = {token.letter for token in tokens}
    weekdays = {token.number for token in tokens if token.letter in "dp"}
    ordinals = {token.number for token in tokens if token.letter == "r"}
    if letters - {*"sl"} in ({"b"}, {"y"}):  # “every day” may or may not include the weekend
        return Repetition((Rhythm.WEEKDAYS,), is_clear="b" in letters)
    # “quarterly”, “twice a”, “year”, the “th” of “15th”, a typo, or “daily” with further words
    has_unsupported_word = letters & {*"xtYh_by"}
    if not tokens or has_unsupported_word or len(weekdays) > 1 or len(ordinals) > 1 or _FIFTH in ordinals:
        return Repetition(rhythms=())
    weekday = next(iter(weekdays), None)
    ordinal = next(iter(ordinals), None)
    monthly = Rhythm.MONTHLY_LAST if ordinal == LAST_IN_MONTH else Rhythm.MONTHLY
    if letters & {*"mMg"}:  # “monthly”, “month”, “of the month”
        lacks_weekday = ordinal and weekday is None  # “the first of the month”
        if lacks_weekday or not _is_every_month(tokens):
            return Repetition(rhythms=(), weekday=weekday, ordinal=ordinal)
        return Repetition((monthly,), weekday, ordinal)
    week_intervals = _collect_week_intervals(tokens)
    week_rhythms = tuple(rhythm for rhythm, weeks in WEEKS_BY_RHYTHM.items() if week_intervals == {weeks})
    if ordinal is None or "W" in letters or weekday is None:
        return Repetition(week_rhythms, weekday)
    # “Every first Tuesday” can only be monthly, but “every second Tuesday” can also be fortnightly.
    if ordinal in (1, LAST_IN_MONTH):
        return Repetition((monthly,), weekday, ordinal)
    return Repetition((*week_rhythms, monthly), weekday, ordinal, is_clear=False)


def _is_every_month(tokens: Sequence[_Token]) -> bool:
    """Whether tokens about months have no weeks, days or numbers, unlike “every other month”."""
    letters = {token.letter for token in tokens}
    numbers = {token.number for token in tokens if token.letter in "no"}
    if "g" not in letters:
        numbers.discard(1)  # “every 1 month” is monthly, but “1 of the month” is a day
    return not numbers and letters.isdisjoint("wWD")


def _collect_week_intervals(tokens: Sequence[_Token]) -> set[int]:
    """Returns every interval in weeks that the tokens name. More than one is a contradiction."""
    counts = {token.number for token in tokens if token.letter in "nor"}  # “2”, “other”, “second”
    if any(token.letter == "D" for token in tokens):  # “every 14 days”
        return {_DAYS_AS_WEEKS.get(days, 0) for days in counts}
    intervals = {token.number for token in tokens if token.letter == "w"}  # “weekly”, “fortnightly”
    weeks_per_unit = max((token.number for token in tokens if token.letter == "W"), default=0)
    if counts:  # “every 2 weeks”, “every other Thursday”
        intervals |= {number * (weeks_per_unit or 1) for number in counts}
    elif weeks_per_unit:  # “every fortnight”
        intervals.add(weeks_per_unit)
    return intervals or {1}  # “every Thursday” is weekly


def _find_rhythm_phrases(tokens: Sequence[_Token]) -> list[Sequence[_Token]]:
    """Returns each stretch of tokens that matches one of the patterns."""
    letters = "".join(token.letter for token in tokens)
    return [tokens[part.start() : part.end()] for part in _RHYTHM.finditer(letters)]


def _tokenise(line: str, vocabulary: Vocabulary) -> Iterator[_Token]:
    words = split_words(line[:MAX_PHRASE_LENGTH])
    texts = [word.text for word in words]
    index = 0
    while index < len(words):
        length, (letter, number) = _classify(texts[index : index + _MAX_TOKEN_WORDS], vocabulary)
        start = words[index].start
        if letter == "n" and line[start - 1 : start] in (":", ".", "h"):
            letter = "_"  # the minutes of a time, as in “10:30”, are not a count
        yield _Token(letter, number, start, end=words[index + length - 1].end)
        index += length


def _classify(texts: Sequence[str], vocabulary: Vocabulary) -> tuple[int, tuple[str, int]]:
    """Returns the number of words in the first token, and its letter and number. The longest phrase wins."""
    for length in range(len(texts), 0, -1):
        for name, token in _TOKEN_BY_WORD_CLASS.items():
            if tuple(texts[:length]) in vocabulary.classes.get(name, ()):
                return length, token
    return 1, _classify_word(texts[0], vocabulary)


def _classify_word(word: str, vocabulary: Vocabulary) -> tuple[str, int]:
    if (weekday := vocabulary.find_number("weekdays", word)) is not None:
        return "d", weekday
    singular = word.removesuffix("s")
    plural_weekday = vocabulary.find_number("weekdays", singular)
    if plural_weekday is not None and len(singular) >= _MIN_WEEKDAY_LENGTH:
        return "p", plural_weekday
    (digits,) = vocabulary.convert_number_words([word])
    if digits.isdecimal():
        return "n", int(digits[:4])
    if unit := vocabulary.find_number("units", word):
        return _TOKEN_BY_UNIT[unit]
    if vocabulary.find_number("months", word):
        return "c", 0
    return "_", 0
