"""Turns dates as people write them ("tomorrow 3pm", "ven. 14h", "3/4") into words for `when.instant`."""

from __future__ import annotations

import re
from collections.abc import Sequence
from datetime import UTC, date, datetime, time
from itertools import chain, pairwise

from bot.domain.date_grammar import HOUR, ISO_DATE, UNIT_LETTERS, DateReading, to_24_hours
from bot.domain.instants import read_instant, to_local
from bot.domain.refusal import Refusal
from bot.domain.text_limits import LONGEST_PHRASE
from bot.domain.typed_words import Word, split_texts, split_words
from bot.domain.vocabulary import Vocabulary
from bot.domain.zones import (
    OFFSET,
    ZonesOf,
    find_abbreviated_zones,
    find_zones_after_hour,
    is_known,
    load_zone,
    read_offset,
)

_ZONE = re.compile(
    rf"(?:\s|\()+(?:in\s+)?({OFFSET}|[A-Z]\w+/[\w/-]+|(?<=\d\s)\+\d\d?(?::?[0-5]\d)?)\)?\s*$", re.IGNORECASE
)
_AGAIN = re.compile(
    r"(?<=[a-z)\s])\s*[/(=]\s*(?=\d{1,2}(?:\s?[:h.]\s?\d\d|\s?h\b|\s?[ap]m\b))", re.IGNORECASE
)
"""Before the same hour for other people: “17:00 CET (11:00 ET)”."""
_CLOCK = re.compile(
    r"(?<!\d)(\d{1,2})\s?(?:[:hH.]\s?(\d\d)?|(?=\s?[ap]m|\s?[-–—]|\s|$))\s?([ap]m)?(?!\d)", re.IGNORECASE
)
_SPOKEN = re.compile(r"(\d{1,2})\s?(?:[:h.]\s?(\d\d)?|h\w*)?", re.IGNORECASE)
"""An hour that is followed by a part of the day."""
_MOST_WORDS = 4
"""Of a place next to an hour."""
_UNKNOWN_ZONE = re.compile(r"\W*[A-Z]{2,4}T\b")
_WORD_AS_ZONE = re.compile(r"((?:\dh|[:h]\d\d|(?i:[ap]\.? ?m\.?)|noon|.(?=\W+\w\w\W*$))[\s,(]+)(AT|LA)\b")
"""In capitals after an hour, these small words are Atlantic Time and Los Angeles."""
_REMARK = re.compile(r"[,;.]\s|\s[-–—]\s|\s\(")


def find_dates(
    words: str,
    now: datetime,
    zone: str,
    vocabulary: Vocabulary,
    zones_of: ZonesOf = lambda _: (),
    planned: datetime | None = None,
) -> tuple[str, ...]:
    """The dates that `words` can mean to somebody in `zone`, the most likely first. Empty if there is none.

    A remark may follow: “Friday, my alternate steps in”. `zones_of` finds the zones of countries.
    If the words move something that is `planned`, an hour keeps its day, and a length counts from it.
    """
    return read_date(words, now, zone, vocabulary, zones_of, planned)[0]


def read_date(
    words: str, now: datetime, zone: str, vocabulary: Vocabulary, zones_of: ZonesOf, planned: datetime | None
) -> tuple[tuple[str, ...], str]:
    """The same dates, and the remark that has no part in them."""
    if len(words) > LONGEST_PHRASE:
        return (), ""
    words, *again = _AGAIN.split(_drop_thanks(words, vocabulary))
    dates, remark = _read_with_place(words, now, zone, vocabulary, zones_of, planned), _REMARK.search(words)
    if dates and again:
        lines = [f"{dates[0][:10]} {hour.rstrip(' )')}" for hour in again]
        others = [_read_with_place(line, now, zone, vocabulary, zones_of, planned) for line in lines]
        every = [*dates, *chain(*others)]
        hours = {read_instant(meant, datetime.min.replace(tzinfo=UTC), zone).time() for meant in every}
        is_same = len(hours) == 1 and all(len(meant) == 1 for meant in others)
        return dates if is_same else tuple(dict.fromkeys(every)) if all(others) else (), ""
    if dates or remark is None or not _is_aside(words[remark.end() :], vocabulary):
        return dates, ""
    words, aside = words[: remark.start()], words[remark.end() :]
    dates, name = (
        _read_with_place(words, now, zone, vocabulary, zones_of, planned),
        _find_clock_name(aside, vocabulary),
    )
    has_hour = any(meant[-3:-2] == ":" for meant in dates)
    if name and (has_hour or any(map(ISO_DATE.fullmatch, dates))):
        places = find_zones_after_hour(name, zone, zones_of, now)
        if places or all(word[0].isupper() for word in name.split()):  # “Bonn time”, but not “study time”
            return _read_at(words, places, now, zone, vocabulary, planned), ""
    is_reason = not vocabulary.words("no place").isdisjoint(split_texts(aside)[:2])
    places = _find_places(aside, now, zone, zones_of) if has_hour and not is_reason else ()
    elsewhere = _read_at(words, [place for place in places if place != zone], now, zone, vocabulary, planned)
    return (*elsewhere, *dates), aside.strip(" .)")


def _find_clock_name(remark: str, vocabulary: Vocabulary) -> str:
    """The name in “Bonn time” or “hora de Cusco”; "" for other remarks."""
    words, around = split_words(remark), vocabulary.words("clock")
    name = [word for word in words if word.text not in around]
    if not name or not vocabulary.words("no place").isdisjoint(word.text for word in name):
        return ""
    is_last = words[-1].text in around - vocabulary.words("small")
    is_first = vocabulary.find_number("units", words[0].text) == HOUR
    return remark[name[0].start : name[-1].end] if is_last or is_first else ""


def _find_places(remark: str, now: datetime, zone: str, zones_of: ZonesOf) -> tuple[str, ...]:
    """The zones of the first place in a remark. An abbreviation needs capitals: “art” is no zone."""
    words = split_words(remark)
    ends = ((word, last) for at, word in enumerate(words) for last in reversed(words[at : at + _MOST_WORDS]))
    names = (remark[word.start : last.end] for word, last in ends)
    known = (
        name
        for name in names
        if name.isupper() or not find_abbreviated_zones(name) or len(name) > len("CEST")
    )
    return next(filter(None, (find_zones_after_hour(name, zone, zones_of, now) for name in known)), ())


def _drop_thanks(words: str, vocabulary: Vocabulary) -> str:
    """The words without thanks at the end: “Friday 2pm thx”."""
    every = split_words(words)
    left = vocabulary.blank_phrases("courtesy", [word.text for word in every])
    while left and left[-1] is None:
        left.pop()
    return words[: every[len(left) - 1].end] if left else words


def _is_aside(remark: str, vocabulary: Vocabulary) -> bool:
    """Whether a remark does not change the date: it has no date, no doubt and no time zone."""
    if _UNKNOWN_ZONE.match(remark):
        return False
    kinds = (kind for name, kind in vocabulary.values.items() if name not in ("around", "places"))
    telling = {word for kind in kinds for phrase in kind for word in phrase} | vocabulary.words("doubts")
    small = {word for (word, *_) in vocabulary.values.get("around", {})} | vocabulary.words("small")
    words = {word.text for word in split_words(remark)} - small  # French “mon” is English Monday
    return words.isdisjoint(telling) and not any(map(str.isdecimal, remark))


def _read_with_place(
    words: str, now: datetime, zone: str, vocabulary: Vocabulary, zones_of: ZonesOf, planned: datetime | None
) -> tuple[str, ...]:
    line, places = _split_zone(words, now, zone, vocabulary, zones_of)
    return _read_at(line, places or ("",), now, zone, vocabulary, planned)


def _read_at(
    line: str,
    places: Sequence[str],
    now: datetime,
    zone: str,
    vocabulary: Vocabulary,
    planned: datetime | None,
) -> tuple[str, ...]:
    """The dates that a line means by the clocks of each place. "" is the speaker's own."""
    line, dates = _write_24_hours(line, vocabulary), []
    for place in places:
        named = place and (is_known(place) or read_offset(place) is not None)
        clock = load_zone(place if named else zone)
        there = now.astimezone(clock).replace(tzinfo=None)
        moved = planned.astimezone(clock).date() if planned else None
        reading = DateReading(line, to_local(now, zone), there, vocabulary, bool(place), moved)
        dates += [
            f"{meant} {place}".strip() if meant[0].isdecimal() else meant for meant in reading.list_dates()
        ]
    return tuple(dict.fromkeys(dates))


def _split_zone(
    line: str, now: datetime, zone: str, vocabulary: Vocabulary, zones_of: ZonesOf
) -> tuple[str, tuple[str, ...]]:
    """Removes the place after an hour, and returns its possible zones: “5pm ET on Friday”.

    “Local time” is not a place. It means the local time of the event.
    """
    if named := _ZONE.search(line):
        called = "".join(named[1].split())
        return line[: named.start()], find_zones_after_hour(called, zone, zones_of, now) or (called,)
    line = _WORD_AS_ZONE.sub(lambda word: word[1] + {"AT": "ADT", "LA": "PT"}[word[2]], line)
    words, around = split_words(line), vocabulary.words("clock")
    texts = [word.text for word in words]
    for after in (at for at in range(1, len(words)) if _ends_hour(texts[:at], vocabulary)):
        start = after
        while start < len(words) - 1 and texts[start] in around:
            start += 1
        for end in range(min(len(words), start + _MOST_WORDS), start, -1):
            called = line[words[start].start : words[end - 1].end]
            rest = end
            while rest < len(words) and texts[rest] in around:
                rest += 1
            is_own = texts[start:end] == [texts[start]] and texts[start] in vocabulary.words("own clock")
            if rest < len(words) and called == "et" and vocabulary.find_number("units", texts[after - 1]):
                continue  # French “2 heures et 30 minutes”
            is_other = end == start + 1 and texts[start] in vocabulary.words("no place")
            places = () if is_own or is_other else find_zones_after_hour(called, zone, zones_of, now)
            if places or is_own:
                return f"{line[: words[after - 1].end]} {line[words[rest - 1].end :].lstrip(')')}", places
    last = line[words[-1].start : words[-1].end] if len(words) > 1 else ""
    if (
        last.isupper() and not line.isupper() and (places := find_abbreviated_zones(last, zone))
    ):  # “Friday EOD ET”
        return line[: words[-2].end], places
    return line, ()


def _ends_hour(words: Sequence[str], vocabulary: Vocabulary) -> bool:
    """Whether the words can end with an hour: “17:00”, “5 p. m.”, “14h”, “noon”."""
    if words[-1].isdecimal() or vocabulary.find_number("units", words[-1]) == HOUR:
        return True
    phrases = vocabulary.values.get("halves", {}).keys() | vocabulary.values.get("hours", {}).keys()
    return any(tuple(words[-length:]) in phrases for length in range(1, _MOST_WORDS + 1))


def read_hour(words: str, vocabulary: Vocabulary) -> time:
    """Reads one hour of the day, such as “10:00”, “at 3pm” or “à 15h”. Refuses anything else."""
    try:
        return time.fromisoformat(read_hours(f"{words} - 0:00", vocabulary).partition("-")[0])
    except ValueError:
        raise Refusal("“{words}” is not a valid time.", words=words, remedy="For example: 19:30") from None


def read_hours(words: str, vocabulary: Vocabulary) -> str:
    """Writes “8pm to 7am” or “de 20h à 7h” as “20:00-07:00”. Returns "" if the words are not two hours."""
    words = _write_24_hours(words, vocabulary)
    matches = list(_CLOCK.finditer(words))
    left = [word.text for word in split_words(_CLOCK.sub(" ", words))]
    if len(matches) != 2 or any((word,) not in vocabulary.values.get("around", {}) for word in left):
        return ""
    if any(word.isupper() and find_abbreviated_zones(word) for word in _CLOCK.sub(" ", words).split()):
        return ""  # “8pm to 7am ET”, but quiet hours are by one's own clock
    hours = [int(m[1]) % 12 + 12 * (m[3][0] in "pP") if m[3] else int(m[1]) for m in matches]
    ends = (f"{hour:02}:{m[2] or '00'}" for hour, m in zip(hours, matches, strict=True))
    return "-".join(ends)


def _write_24_hours(line: str, vocabulary: Vocabulary) -> str:
    """Writes hours with a part of the day in 24 hours: “8 de la noche” becomes “20:00”."""
    parts = {phrase: part for phrase, part in vocabulary.values.get("halves", {}).items() if len(phrase) > 1}
    words = split_words(line)
    texts = [word.text for word in words]
    for start in range(len(words) - 1, 0, -1):  # from the end, so that places before it stay
        for phrase in (tuple(texts[start : start + length]) for length in (4, 3, 2)):
            part, end = parts.get(phrase), start + len(phrase)
            if part is not None and (first := _find_hour_before(line, words[:start], words[start].start)):
                hour, minute = to_24_hours(int(first[1]), part), first[2] or "00"
                line = f"{line[: first.start()]}{hour:02}:{minute}{line[words[end - 1].end :]}"
                break
    return line


def _find_hour_before(line: str, words: Sequence[Word], end: int) -> re.Match[str] | None:
    """The hour in the last words before this place in the line."""
    end = len(line[:end].rstrip())
    hours = (_SPOKEN.fullmatch(line, word.start, end) for word in words[-3:])
    return next(filter(None, hours), None)


def shorten_units(words: str, vocabulary: Vocabulary) -> str:
    """Shortens units of time in any language, as `when` reads them: “2 días” becomes “2d”."""
    parts = split_words(words)
    for number, unit in reversed([*pairwise(parts)]):
        letter = UNIT_LETTERS.get(vocabulary.find_number("units", unit.text) or 0)
        (count,) = vocabulary.write_digits([number.text])
        if letter and count.isdecimal():
            words = f"{words[: number.start]}{count}{letter}{words[unit.end :]}"
    return words


def describe_date(meant: str, vocabulary: Vocabulary) -> str:
    """A date from `find_dates` in words: “Saturday 3 April 2027, 15:00”."""
    day, _, clock = meant.partition(" ")
    at = date.fromisoformat(day)
    weekday, month = vocabulary.weekdays[at.weekday()], vocabulary.months[at.month - 1]
    return f"{weekday} {at.day} {month} {at.year}{clock and ', '}{clock}"
