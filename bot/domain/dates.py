"""Turns dates as people write them (“tomorrow 3pm”, “ven. 14h”, “3/4”) into exact, standard texts.

The results look like "2027-05-14 15:00", "2027-05-14 15:00 Africa/Nairobi" or "in 2d", and
`bot.domain.instants` converts them to instants. This module separates the time zone and any remark from the
date, and `bot.domain.date_grammar` parses the rest. Throughout, `zone` is the writer's own time zone.

The `Vocabulary` supplies classes of words from `bot/locales/en.toml` and its translations:

- "clock": words around the name of a zone, such as “time” in “Nairobi time”
- "own clock": words for one's own zone, such as “local”
- "no place": words that show that a remark names no zone, such as “holiday”
- "around" and "small": filler words
- "halves": “am”, “pm” and phrases such as “de la noche”
"""

from __future__ import annotations

import re
from collections.abc import Sequence
from datetime import UTC, date, datetime, time
from itertools import chain, pairwise

from bot.domain.date_grammar import HOUR_UNIT, ISO_DATE, UNIT_ABBREVIATIONS, DateParser, to_24_hours
from bot.domain.instants import parse_instant, to_local
from bot.domain.refusal import Refusal
from bot.domain.text_limits import MAX_PHRASE_LENGTH
from bot.domain.typed_words import Word, split_normalised, split_words
from bot.domain.vocabulary import Vocabulary
from bot.domain.zones import (
    UTC_OFFSET_PATTERN,
    ZoneLookup,
    find_abbreviated_zones,
    find_zones_after_time,
    is_iana_zone,
    load_zone,
    parse_utc_offset,
)

_TRAILING_ZONE = re.compile(
    rf"(?:\s|\()+(?:in\s+)?({UTC_OFFSET_PATTERN}|[A-Z]\w+/[\w/-]+|(?<=\d\s)\+\d\d?(?::?[0-5]\d)?)\)?\s*$",
    re.IGNORECASE,
)
"""An explicit zone at the end of a line: “UTC+3”, “Europe/Rome”, or “+03:00” after a number."""
_BEFORE_REPEATED_TIME = re.compile(
    r"(?<=[a-z)\s])\s*[/(=]\s*(?=\d{1,2}(?:\s?[:h.]\s?\d\d|\s?h\b|\s?[ap]m\b))", re.IGNORECASE
)
"""The separator before a time that is repeated for another zone: the bracket in “17:00 CET (11:00 ET)”."""
_TIME_OF_DAY = re.compile(
    r"(?<!\d)(\d{1,2})\s?(?:[:hH.]\s?(\d\d)?|(?=\s?[ap]m|\s?[-–—]|\s|$))\s?([ap]m)?(?!\d)", re.IGNORECASE
)
"""A time such as “8”, “20h” or “7:30 am”. The groups are the hour, the minutes, and am or pm."""
_TIME_BEFORE_DAY_PART = re.compile(r"(\d{1,2})\s?(?:[:h.]\s?(\d\d)?|h\w*)?", re.IGNORECASE)
"""The time before a part of the day, such as “8:30” in “8:30 de la noche”."""
_MAX_NAME_WORDS = 4
"""The most words in the name of a place, or in a phrase that ends a time."""
_ZONE_LIKE_ABBREVIATION = re.compile(r"\W*[A-Z]{2,4}T\b")
_WORD_AS_ZONE = re.compile(r"((?:\dh|[:h]\d\d|(?i:[ap]\.? ?m\.?)|noon|.(?=\W+\w\w\W*$))[\s,(]+)(AT|LA)\b")
"""“AT” or “LA” in capitals after a time. There they mean Atlantic Time and Los Angeles."""
_REMARK_SEPARATOR = re.compile(r"[,;.]\s|\s[-–—]\s|\s\(")


def find_dates(
    text: str,
    now: datetime,
    zone: str,
    vocabulary: Vocabulary,
    zones_of: ZoneLookup = lambda _: (),
    planned: datetime | None = None,
) -> tuple[str, ...]:
    """Returns the dates that `text` can mean to a writer in `zone`, the most likely first, or nothing.

    A remark may follow the date: “Friday, my alternate steps in”. `zones_of` finds the zones of countries. If
    the text reschedules an event, `planned` is its current time: a bare time then keeps the event's day, and
    a duration counts from it.
    """
    return find_dates_and_remark(text, now, zone, vocabulary, zones_of, planned)[0]


def find_dates_and_remark(
    text: str,
    now: datetime,
    zone: str,
    vocabulary: Vocabulary,
    zones_of: ZoneLookup,
    planned: datetime | None,
) -> tuple[tuple[str, ...], str]:
    """Returns the same dates as `find_dates`, and the remark after them, or "" if there is none."""
    if len(text) > MAX_PHRASE_LENGTH:
        return (), ""
    text, *repeated_times = _BEFORE_REPEATED_TIME.split(_drop_thanks(text, vocabulary))
    dates, separator = (
        _parse_with_zone(text, now, zone, vocabulary, zones_of, planned),
        _REMARK_SEPARATOR.search(text),
    )
    if dates and repeated_times:
        # The time is repeated for other zones. Parse each repetition on the same day. If they all agree, the
        # first one is enough; if they differ, each is a possible meaning.
        lines = [f"{dates[0][:10]} {repeated_time.rstrip(' )')}" for repeated_time in repeated_times]
        repeated_dates = [_parse_with_zone(line, now, zone, vocabulary, zones_of, planned) for line in lines]
        all_dates = [*dates, *chain(*repeated_dates)]
        distinct_times = {
            parse_instant(date_text, datetime.min.replace(tzinfo=UTC), zone).time() for date_text in all_dates
        }
        is_same = len(distinct_times) == 1 and all(len(date_text) == 1 for date_text in repeated_dates)
        return dates if is_same else tuple(dict.fromkeys(all_dates)) if all(repeated_dates) else (), ""
    if dates or separator is None or not _is_unrelated_remark(text[separator.end() :], vocabulary):
        return dates, ""
    # The whole text is not a date, so try the part before the remark.
    text, remark = text[: separator.start()], text[separator.end() :]
    dates, place_name = (
        _parse_with_zone(text, now, zone, vocabulary, zones_of, planned),
        _find_zone_name(remark, vocabulary),
    )
    has_time = any(date_text[-3:-2] == ":" for date_text in dates)
    if place_name and (has_time or any(map(ISO_DATE.fullmatch, dates))):
        zones = find_zones_after_time(place_name, zone, zones_of, now)
        if zones or all(
            word[0].isupper() for word in place_name.split()
        ):  # “Bonn time”, but not “study time”
            return _parse_in_zones(text, zones, now, zone, vocabulary, planned), ""
    # A place in the remark may be where the time applies, so that meaning is offered first.
    is_reason = not vocabulary.words("no place").isdisjoint(split_normalised(remark)[:2])
    zones = _find_zones_in_remark(remark, now, zone, zones_of) if has_time and not is_reason else ()
    dates_in_other_zones = _parse_in_zones(
        text, [other_zone for other_zone in zones if other_zone != zone], now, zone, vocabulary, planned
    )
    return (*dates_in_other_zones, *dates), remark.strip(" .)")


def _find_zone_name(remark: str, vocabulary: Vocabulary) -> str:
    """Returns the place in “Bonn time” or “hora de Cusco”, and "" for any other remark."""
    words, zone_words = split_words(remark), vocabulary.words("clock")
    name_words = [word for word in words if word.text not in zone_words]
    if not name_words or not vocabulary.words("no place").isdisjoint(word.text for word in name_words):
        return ""
    ends_with_time_word = words[-1].text in zone_words - vocabulary.words("small")
    starts_with_time_word = vocabulary.find_number("units", words[0].text) == HOUR_UNIT
    return (
        remark[name_words[0].start : name_words[-1].end]
        if ends_with_time_word or starts_with_time_word
        else ""
    )


def _find_zones_in_remark(remark: str, now: datetime, zone: str, zones_of: ZoneLookup) -> tuple[str, ...]:
    """Returns the zones of the first place in a remark. An abbreviation needs capitals: “art” is no zone."""
    words = split_words(remark)
    spans = (
        (word, last)
        for index, word in enumerate(words)
        for last in reversed(words[index : index + _MAX_NAME_WORDS])
    )
    names = (remark[word.start : last.end] for word, last in spans)
    candidates = (
        name
        for name in names
        if name.isupper() or not find_abbreviated_zones(name) or len(name) > len("CEST")
    )
    return next(filter(None, (find_zones_after_time(name, zone, zones_of, now) for name in candidates)), ())


def _drop_thanks(text: str, vocabulary: Vocabulary) -> str:
    """Removes polite words from the end of the text: “Friday 2pm thx”."""
    words = split_words(text)
    remaining = vocabulary.mask_phrases("courtesy", [word.text for word in words])
    while remaining and remaining[-1] is None:
        remaining.pop()
    return text[: words[len(remaining) - 1].end] if remaining else text


def _is_unrelated_remark(remark: str, vocabulary: Vocabulary) -> bool:
    """Whether a remark leaves the date unchanged: it has no date, no doubt and no time zone."""
    if _ZONE_LIKE_ABBREVIATION.match(remark):
        return False
    kinds = (kind for name, kind in vocabulary.values.items() if name not in ("around", "places"))
    significant_words = {word for kind in kinds for phrase in kind for word in phrase} | vocabulary.words(
        "doubts"
    )
    filler_words = {word for (word, *_) in vocabulary.values.get("around", {})} | vocabulary.words("small")
    words = {word.text for word in split_words(remark)} - filler_words  # French “mon” is English Monday
    return words.isdisjoint(significant_words) and not any(map(str.isdecimal, remark))


def _parse_with_zone(
    text: str,
    now: datetime,
    zone: str,
    vocabulary: Vocabulary,
    zones_of: ZoneLookup,
    planned: datetime | None,
) -> tuple[str, ...]:
    """Returns the dates that a text can mean, in the zone that it names or in the writer's own."""
    line, zones = _split_zone(text, now, zone, vocabulary, zones_of)
    return _parse_in_zones(line, zones or ("",), now, zone, vocabulary, planned)


def _parse_in_zones(
    line: str,
    zones: Sequence[str],
    now: datetime,
    zone: str,
    vocabulary: Vocabulary,
    planned: datetime | None,
) -> tuple[str, ...]:
    """Returns the dates that a line can mean in each of the `zones`. "" stands for the writer's own zone."""
    line, dates = _convert_to_24_hours(line, vocabulary), []
    for zone_name in zones:
        is_valid_zone = zone_name and (is_iana_zone(zone_name) or parse_utc_offset(zone_name) is not None)
        time_zone = load_zone(zone_name if is_valid_zone else zone)
        now_in_zone = now.astimezone(time_zone).replace(tzinfo=None)
        planned_day = planned.astimezone(time_zone).date() if planned else None
        parser = DateParser(line, to_local(now, zone), now_in_zone, vocabulary, bool(zone_name), planned_day)
        # A date gets the name of its zone. A duration, such as "in 2d", needs none.
        dates += [
            f"{date_text} {zone_name}".strip() if date_text[0].isdecimal() else date_text
            for date_text in parser.list_dates()
        ]
    return tuple(dict.fromkeys(dates))


def _split_zone(
    line: str, now: datetime, zone: str, vocabulary: Vocabulary, zones_of: ZoneLookup
) -> tuple[str, tuple[str, ...]]:
    """Returns the line without the place after its time, and that place's possible zones.

    “5pm ET on Friday” gives “5pm on Friday” and New York. “Local time” is removed too, but gives no zone,
    because it means the local time of the event.
    """
    if match := _TRAILING_ZONE.search(line):
        name = "".join(match[1].split())
        return line[: match.start()], find_zones_after_time(name, zone, zones_of, now) or (name,)
    line = _WORD_AS_ZONE.sub(lambda word: word[1] + {"AT": "ADT", "LA": "PT"}[word[2]], line)
    words, zone_words = split_words(line), vocabulary.words("clock")
    texts = [word.text for word in words]
    # After each possible time, try the following words as a place, the longest name first.
    for time_end in (index for index in range(1, len(words)) if _ends_with_time(texts[:index], vocabulary)):
        start = time_end
        while start < len(words) - 1 and texts[start] in zone_words:
            start += 1
        for end in range(min(len(words), start + _MAX_NAME_WORDS), start, -1):
            name = line[words[start].start : words[end - 1].end]
            rest_start = end
            while rest_start < len(words) and texts[rest_start] in zone_words:
                rest_start += 1
            is_own_zone = texts[start:end] == [texts[start]] and texts[start] in vocabulary.words("own clock")
            if (
                rest_start < len(words)
                and name == "et"
                and vocabulary.find_number("units", texts[time_end - 1])
            ):
                continue  # French “2 heures et 30 minutes”
            is_no_place = end == start + 1 and texts[start] in vocabulary.words("no place")
            zones = () if is_own_zone or is_no_place else find_zones_after_time(name, zone, zones_of, now)
            if zones or is_own_zone:
                return (
                    f"{line[: words[time_end - 1].end]} {line[words[rest_start - 1].end :].lstrip(')')}",
                    zones,
                )
    last_word = line[words[-1].start : words[-1].end] if len(words) > 1 else ""
    if (
        last_word.isupper() and not line.isupper() and (zones := find_abbreviated_zones(last_word, zone))
    ):  # “Friday EOD ET”
        return line[: words[-2].end], zones
    return line, ()


def _ends_with_time(words: Sequence[str], vocabulary: Vocabulary) -> bool:
    """Whether the last words can be a time of day: “17:00”, “5 p. m.”, “14h”, “noon”."""
    if words[-1].isdecimal() or vocabulary.find_number("units", words[-1]) == HOUR_UNIT:
        return True
    phrases = vocabulary.values.get("halves", {}).keys() | vocabulary.values.get("hours", {}).keys()
    return any(tuple(words[-length:]) in phrases for length in range(1, _MAX_NAME_WORDS + 1))


def parse_time_of_day(text: str, vocabulary: Vocabulary) -> time:
    """Parses one time of day, such as “10:00”, “at 3pm” or “à 15h”. Refuses anything else."""
    try:
        # Parse it as the start of a range with a dummy end.
        return time.fromisoformat(normalise_time_range(f"{text} - 0:00", vocabulary).partition("-")[0])
    except ValueError:
        raise Refusal("“{words}” is not a valid time.", words=text, remedy="For example: 19:30") from None


def normalise_time_range(text: str, vocabulary: Vocabulary) -> str:
    """Turns “8pm to 7am” or “de 20h à 7h” into "20:00-07:00". Returns "" if the text is not two times."""
    text = _convert_to_24_hours(text, vocabulary)
    matches = list(_TIME_OF_DAY.finditer(text))
    other_words = [word.text for word in split_words(_TIME_OF_DAY.sub(" ", text))]
    if len(matches) != 2 or any((word,) not in vocabulary.values.get("around", {}) for word in other_words):
        return ""
    if any(word.isupper() and find_abbreviated_zones(word) for word in _TIME_OF_DAY.sub(" ", text).split()):
        return ""  # “8pm to 7am ET”: quiet hours are always in one's own zone
    hours = [int(m[1]) % 12 + 12 * (m[3][0] in "pP") if m[3] else int(m[1]) for m in matches]
    times = (f"{hour:02}:{m[2] or '00'}" for hour, m in zip(hours, matches, strict=True))
    return "-".join(times)


def _convert_to_24_hours(line: str, vocabulary: Vocabulary) -> str:
    """Rewrites each time that has a part of the day: “8 de la noche” becomes “20:00”."""
    parts = {phrase: part for phrase, part in vocabulary.values.get("halves", {}).items() if len(phrase) > 1}
    words = split_words(line)
    texts = [word.text for word in words]
    for start in range(len(words) - 1, 0, -1):  # backwards, so that earlier offsets stay valid
        for phrase in (tuple(texts[start : start + length]) for length in (4, 3, 2)):
            part, end = parts.get(phrase), start + len(phrase)
            if part is not None and (
                time_match := _find_time_before(line, words[:start], words[start].start)
            ):
                hour, minute = to_24_hours(int(time_match[1]), part), time_match[2] or "00"
                line = f"{line[: time_match.start()]}{hour:02}:{minute}{line[words[end - 1].end :]}"
                break
    return line


def _find_time_before(line: str, words: Sequence[Word], end: int) -> re.Match[str] | None:
    """Finds a time among the last three `words` that ends at the offset `end` of the line."""
    end = len(line[:end].rstrip())
    hours = (_TIME_BEFORE_DAY_PART.fullmatch(line, word.start, end) for word in words[-3:])
    return next(filter(None, hours), None)


def shorten_units(text: str, vocabulary: Vocabulary) -> str:
    """Abbreviates durations in any language for `bot.domain.instants`: “2 días” becomes “2d”."""
    words = split_words(text)
    for number, unit in reversed([*pairwise(words)]):
        abbreviation = UNIT_ABBREVIATIONS.get(vocabulary.find_number("units", unit.text) or 0)
        (count,) = vocabulary.convert_number_words([number.text])
        if abbreviation and count.isdecimal():
            text = f"{text[: number.start]}{count}{abbreviation}{text[unit.end :]}"
    return text


def describe_date(date_text: str, vocabulary: Vocabulary) -> str:
    """Formats a date from `find_dates` for people: “Saturday 3 April 2027, 15:00”."""
    day, _, time_text = date_text.partition(" ")
    parsed_day = date.fromisoformat(day)
    weekday, month = vocabulary.weekdays[parsed_day.weekday()], vocabulary.months[parsed_day.month - 1]
    return f"{weekday} {parsed_day.day} {month} {parsed_day.year}{time_text and ', '}{time_text}"
