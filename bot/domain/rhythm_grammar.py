"""Finds and parses a typed rhythm (a recurrence): “every other Thursday”, “le premier lundi du mois”.

Each word or phrase becomes a token with a letter for its role, and regular expressions over these letters
find the rhythm. “Every other Thursday” is "eod", and “first Monday of the month” is "rdg".

    e  every            n  a number             d  a weekday          D  day
    o  other            r  first … last         p  Thursdays          W  week, fortnight
    v  out of           h  th, st, nd           c  a month's name     M  month
    t  twice a          g  of the month         l  all, los           Y  any other unit
    w  weekly           u  until                s  on, the            a  and
    m  monthly          k  times, sessions      _  any other word     x  an unsupported rhythm
"""

from __future__ import annotations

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

_TOKEN_BY_WORD_CLASS = {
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
    "rhythm last": ("r", LAST_IN_MONTH),
    "rhythm fifteen": ("n", 15),
    "rhythm plural": ("l", 0),
    "rhythm small": ("s", 0),
    "rhythm suffix": ("h", 0),
    "rhythm until": ("u", 0),
    "rhythm count": ("k", 0),
    "and": ("a", 0),
}
"""The token's letter and number for each class of words in the vocabulary."""
_TOKEN_BY_UNIT = {1: ("Y", 0), 2: ("Y", 0), 3: ("D", 0), 4: ("W", 1), 5: ("M", 0)}
"""The token's letter and number for the vocabulary's units: minute, hour, day, week and month."""
_DAYS_AS_WEEKS = {7: 1, 8: 1, 14: 2, 15: 2, 28: 4}
"""In French and Spanish, eight days are a week and fifteen a fortnight."""
_MAX_TOKEN_WORDS = 4
_MIN_WEEKDAY_LENGTH = len("lundi")
"""Shorter names of weekdays are abbreviations, which have no plural."""

_WEEKDAYS = "[dp](?:a?[sl]*[dp])*"
_ORDINALS = "r(?:a?[sl]*r)*"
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
    "[wmx]",
)
_RHYTHM = re.compile(f"[sl]*?(?:{'|'.join(_PATTERNS)})(?:s+{_WEEKDAYS})?")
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
    """The rhythms that the text can mean. Empty if it names none that Plenary supports."""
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
        ordinal = (
            LAST_IN_MONTH if rhythm is Rhythm.MONTHLY_LAST else self.ordinal if rhythm.is_monthly else None
        )
        weekday = since.weekday() if self.weekday is None else self.weekday
        days = (since + timedelta(days=offset) for offset in count())
        return next(
            d
            for d in days
            if d.weekday() == weekday and ordinal in (None, compute_weekday_ordinal(d, rhythm))
        )

    def format_button_value(self, rhythm: Rhythm) -> str:
        """Returns the value of a button that chooses `rhythm` for this weekday: "rhythm:weekday:ordinal"."""
        return ":".join(
            (rhythm, *("" if part is None else str(part) for part in (self.weekday, self.ordinal)))
        )


_BUTTON_VALUE = re.compile(f"({'|'.join(Rhythm)})(?::([0-6]?):([1-5]?))?")


def find_rhythm_spans(line: str, vocabulary: Vocabulary) -> list[range]:
    """Returns the character range of each phrase that describes a rhythm, even an unsupported one."""
    return [
        range(part[0].start, part[-1].end) for part in _find_rhythm_phrases([*_tokenise(line, vocabulary)])
    ]


def starts_with_end_clause(text: str, vocabulary: Vocabulary) -> bool:
    """Whether the text after a rhythm begins by saying when it ends, such as “until June”."""
    return bool(_END_CLAUSE.match("".join(token.letter for token in _tokenise(text, vocabulary))))


def split_monthly_day(text: str, vocabulary: Vocabulary) -> tuple[Repetition, str] | None:
    """Splits “the second Tuesday 10:00” into the monthly rhythm that it may mean, and the remaining text.

    Returns None if the text does not begin with such a day.
    """
    tokens = [*_tokenise(text, vocabulary)]
    # An ordinal and a weekday, with no name of a month after them.
    match = re.match("s*rd(?!.*c)", "".join(token.letter for token in tokens))
    if match is None:
        return None
    ordinal, weekday = tokens[match.end() - 2 : match.end()]
    rhythm = Rhythm.MONTHLY_LAST if ordinal.number == LAST_IN_MONTH else Rhythm.MONTHLY
    repetition = Repetition((rhythm,), weekday.number, ordinal.number)
    return (repetition, text[weekday.end :].strip(" ,")) if ordinal.number else None


def parse_repetition(text: str, vocabulary: Vocabulary) -> Repetition:
    """Parses a typed rhythm, or the value of a form or button.

    With any unrelated word, it finds no rhythm.
    """
    if match := _BUTTON_VALUE.fullmatch(text):
        weekday, ordinal = (int(part) if part else None for part in match.group(2, 3))
        return Repetition((Rhythm(match[1]),), weekday, ordinal)
    all_tokens = [*_tokenise(text, vocabulary)]
    tokens = [token for part in _find_rhythm_phrases(all_tokens) for token in part]
    other_letters = "".join(token.letter for token in all_tokens if token not in tokens).strip("sl")
    if other_letters:
        return Repetition((), has_end=bool(_END_CLAUSE.match(other_letters)))
    return _interpret_tokens(tokens)


def _interpret_tokens(tokens: Sequence[_Token]) -> Repetition:
    letters = {token.letter for token in tokens}
    weekdays = {token.number for token in tokens if token.letter in "dp"}
    ordinals = {token.number for token in tokens if token.letter == "r"}
    # Not supported: these kinds of token, several weekdays or ordinals, and “fifth”, whose number is 0.
    if not tokens or letters & {*"xtYh_"} or len(weekdays) > 1 or len(ordinals) > 1 or 0 in ordinals:
        return Repetition(())
    weekday = min(weekdays, default=None)
    ordinal = min(ordinals, default=None)
    monthly = Rhythm.MONTHLY_LAST if ordinal == LAST_IN_MONTH else Rhythm.MONTHLY
    if letters & {*"mMg"}:
        month_intervals = {token.number for token in tokens if token.letter in "no"} - (
            {1} if "g" not in letters else set()
        )
        is_unsupported = bool(month_intervals or letters & {*"wWD"} or (ordinal and weekday is None))
        return Repetition(() if is_unsupported else (monthly,), weekday, ordinal)
    week_rhythms = tuple(
        rhythm for rhythm, weeks in WEEKS_BY_RHYTHM.items() if {weeks} == _collect_week_intervals(tokens)
    )
    if ordinal is None or "W" in letters or weekday is None:
        return Repetition(week_rhythms, weekday)
    # “Every first Tuesday” can only be monthly, but “every second Tuesday” can also be fortnightly.
    if ordinal in (1, LAST_IN_MONTH):
        return Repetition((monthly,), weekday, ordinal)
    return Repetition((*week_rhythms, monthly), weekday, ordinal, is_clear=False)


def _collect_week_intervals(tokens: Sequence[_Token]) -> set[int]:
    """Returns every interval in weeks that the tokens name. More than one is a contradiction."""
    counts = {token.number for token in tokens if token.letter in "nor"}
    if any(token.letter == "D" for token in tokens):
        return {_DAYS_AS_WEEKS.get(days, 0) for days in counts}
    weeks_per_unit = max((token.number for token in tokens if token.letter == "W"), default=0)
    named_intervals = {token.number for token in tokens if token.letter == "w"}
    counted_intervals = {number * (weeks_per_unit or 1) for number in counts} or {weeks_per_unit} - {0}
    return named_intervals | counted_intervals or {1}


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
        is_minutes = letter == "n" and line[start - 1 : start] in (":", ".", "h")
        yield _Token("_" if is_minutes else letter, number, start, words[index + length - 1].end)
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
    if (
        len(singular) >= _MIN_WEEKDAY_LENGTH
        and (day := vocabulary.find_number("weekdays", singular)) is not None
    ):
        return "p", day
    (digits,) = vocabulary.convert_number_words([word])
    if digits.isdecimal():
        return "n", int(digits[:4])
    if unit := vocabulary.find_number("units", word):
        return _TOKEN_BY_UNIT[unit]
    return "c" if vocabulary.find_number("months", word) else "_", 0
