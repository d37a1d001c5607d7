"""Turns dates as people write them (“tomorrow 3pm”, “ven. 14h”, “3/4”) into exact, standard texts.

The results look like "2027-05-14 15:00", "2027-05-14 15:00 Africa/Nairobi" or "in 2d", and
`bot.domain.instants` converts them to instants. This module separates the time zone and any remark from the
date, and `DateParser` parses the rest. Throughout, `zone` is the writer's own time zone, and
`find_zones_after_time` returns the zones that an abbreviation, a city or a country can mean.

`split_words` returns `Word`s, each with its `text` in lower case and its `start` and `end` in the line. The
`Vocabulary` has the words of the locale files. Its `words(name)` returns a set of words:

- "clock": words around the name of a zone, such as “time” in “Nairobi time”
- "own clock": words that name no other zone, such as “local” and “my”
- "no place": words that show that a remark names no zone, such as “holiday”
- "doubts": “not”, “if”, “maybe”
- "small": filler words

Its `values[name]` maps phrases, as tuples of words, to numbers, and `find_number(name, word)` looks up one
word there:

- "halves": “am”, “pm” and phrases such as “de la noche”
- "hours": “noon” and “midnight”
- "units": “minute” to “month”
- "around": filler words in a date
"""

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
"""Capitals that end in T, such as “CEST”, whether or not Plenary knows that zone."""
_WORD_AS_ZONE = re.compile(r"((?:\dh|[:h]\d\d|(?i:[ap]\.? ?m\.?)|noon|.(?=\W+\w\w\W*$))[\s,(]+)(AT|LA)\b")
"""“AT” or “LA” in capitals after a time.

Elsewhere they are ordinary words, but there they mean Atlantic Time and Los Angeles.
"""
_ABBREVIATIONS_BY_WORD = {"AT": "ADT", "LA": "PT"}
"""The usual abbreviations of those two zones."""
_REMARK_SEPARATOR = re.compile(r"[,;.]\s|\s[-–—]\s|\s\(")
"""The punctuation before a remark: “Friday, I am away”, “Friday - holiday”, “Friday (holiday)”."""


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
    dates, _ = find_dates_and_remark(text, now, zone, vocabulary, zones_of, planned)
    return dates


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
    line, *repeated_times = _BEFORE_REPEATED_TIME.split(_drop_thanks(text, vocabulary))
    dates = _parse_with_zone(line, now, zone, vocabulary, zones_of, planned)
    if dates and repeated_times:
        # The time is repeated for other zones. Parse each repetition on the same day.
        day = dates[0][: len("2027-05-14")]
        repetitions = [
            _parse_with_zone(f"{day} {repeated_time.rstrip(' )')}", now, zone, vocabulary, zones_of, planned)
            for repeated_time in repeated_times
        ]
        return _merge_repetitions(dates, repetitions, zone), ""
    if dates:
        return dates, ""
    # The whole line is not a date, so try the part before a remark.
    separator = _REMARK_SEPARATOR.search(line)
    if separator is None:
        return (), ""
    before_remark = line[: separator.start()]
    remark = line[separator.end() :]
    if not _is_unrelated_remark(remark, vocabulary):
        return (), ""
    return _parse_with_remark(before_remark, remark, now, zone, vocabulary, zones_of, planned)


def names_day(text: str, now: datetime, zone: str, vocabulary: Vocabulary) -> bool:
    """Whether a text without a remark names a day by the rule of `DateParser.names_day`."""
    line, zones = _split_zone(text, now, zone, vocabulary, zones_of=lambda _: ())
    line = _convert_to_24_hours(line, vocabulary)
    local_now = to_local(now, zone)
    return DateParser(line, local_now, local_now, vocabulary, has_zone=bool(zones)).names_day()


def _merge_repetitions(
    dates: tuple[str, ...], repetitions: Sequence[tuple[str, ...]], zone: str
) -> tuple[str, ...]:
    """Merges the meanings of a time with those of each of its repetitions for other zones.

    If they all agree, the first is enough; if they differ, each is a possible meaning. There is none if a
    repetition was not understood.
    """
    all_dates = [*dates, *chain(*repetitions)]
    long_ago = datetime.min.replace(tzinfo=UTC)  # as “now”, because `parse_instant` refuses past times
    distinct_times = {parse_instant(date_text, long_ago, zone).time() for date_text in all_dates}
    if not all(repetitions):
        return ()
    all_agree = len(distinct_times) == 1 and all(len(meanings) == 1 for meanings in repetitions)
    return dates if all_agree else tuple(dict.fromkeys(all_dates))


def _parse_with_remark(
    text: str,
    remark: str,
    now: datetime,
    zone: str,
    vocabulary: Vocabulary,
    zones_of: ZoneLookup,
    planned: datetime | None,
) -> tuple[tuple[str, ...], str]:
    """Returns the dates that `text` can mean before `remark`, and the remark unless it only names a zone."""
    dates = _parse_with_zone(text, now, zone, vocabulary, zones_of, planned)
    has_time = any(date_text[-3:-2] == ":" for date_text in dates)  # it ends like "15:00"
    place_name = _find_zone_name(remark, vocabulary)
    if place_name and (has_time or any(map(ISO_DATE.fullmatch, dates))):
        named_zones = find_zones_after_time(place_name, zone, zones_of, now)
        # A capitalised name (“Bonn time”) always means a zone, so the text has no date if the place is
        # unknown. An unknown name in lower case (“study time”) is only a remark.
        if named_zones or all(word[0].isupper() for word in place_name.split()):
            return _parse_in_zones(text, named_zones, now, zone, vocabulary, planned), ""
    # The remark may name the place where the time applies, as in “Friday 3pm, I am in Nairobi”. The date in
    # that place's zone is then listed first.
    starts_with_reason = not vocabulary.words("no place").isdisjoint(split_normalised(remark)[:2])
    other_zones = []
    if has_time and not starts_with_reason:
        other_zones = [name for name in _find_zones_in_remark(remark, now, zone, zones_of) if name != zone]
    dates_in_other_zones = _parse_in_zones(text, other_zones, now, zone, vocabulary, planned)
    return (*dates_in_other_zones, *dates), remark.strip(" .)")


def _find_zone_name(remark: str, vocabulary: Vocabulary) -> str:
    """Returns the place in “Bonn time” or “hora de Cusco”, and "" for any other remark."""
    words = split_words(remark)
    zone_words = vocabulary.words("clock")
    name_words = [word for word in words if word.text not in zone_words]
    if not name_words or not vocabulary.words("no place").isdisjoint(word.text for word in name_words):
        return ""
    ends_with_time_word = words[-1].text in zone_words - vocabulary.words("small")
    starts_with_time_word = vocabulary.find_number("units", words[0].text) == HOUR_UNIT
    if ends_with_time_word or starts_with_time_word:
        return remark[name_words[0].start : name_words[-1].end]
    return ""


def _find_zones_in_remark(remark: str, now: datetime, zone: str, zones_of: ZoneLookup) -> tuple[str, ...]:
    """Returns the zones of the first place in a remark. An abbreviation needs capitals: “art” is no zone."""
    words = split_words(remark)
    for index, first in enumerate(words):
        for last in reversed(words[index : index + _MAX_NAME_WORDS]):  # the longest name first
            name = remark[first.start : last.end]
            if not name.isupper() and find_abbreviated_zones(name) and len(name) <= len("CEST"):
                continue
            if zones := find_zones_after_time(name, zone, zones_of, now):
                return zones
    return ()


def _drop_thanks(text: str, vocabulary: Vocabulary) -> str:
    """Removes polite words from the end of the text: “Friday 2pm thx”."""
    words = split_words(text)
    remaining = vocabulary.mask_phrases("courtesy", [word.text for word in words])  # None for a polite word
    while remaining and remaining[-1] is None:
        remaining.pop()
    return text[: words[len(remaining) - 1].end] if remaining else text


def _is_unrelated_remark(remark: str, vocabulary: Vocabulary) -> bool:
    """Whether a remark leaves the date unchanged: it has no date, no doubt and no time zone."""
    if _ZONE_LIKE_ABBREVIATION.match(remark):
        return False
    # Every list in `values` has words of dates, except "around" (fillers) and "places" (the positions in a
    # ranking, such as “first” and “then”).
    date_lists = (phrases for name, phrases in vocabulary.values.items() if name not in ("around", "places"))
    date_words = {word for phrases in date_lists for phrase in phrases for word in phrase}
    significant_words = date_words | vocabulary.words("doubts")
    filler_words = {word for (word, *_) in vocabulary.values.get("around", {})} | vocabulary.words("small")
    # Fillers are removed first, because the French “mon” (my) would otherwise be read as Monday.
    words = {word.text for word in split_words(remark)} - filler_words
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
    """Returns the dates that a line can mean in each of the `zones`. "" stands for the writer's own zone.

    For an invalid zone the date is calculated in the writer's own, but the result keeps the invalid name.
    """
    line = _convert_to_24_hours(line, vocabulary)
    dates = []
    for zone_name in zones:
        is_valid_zone = zone_name and (is_iana_zone(zone_name) or parse_utc_offset(zone_name) is not None)
        time_zone = load_zone(zone_name if is_valid_zone else zone)
        now_in_zone = now.astimezone(time_zone).replace(tzinfo=None)
        planned_day = planned.astimezone(time_zone).date() if planned else None
        has_zone = bool(zone_name)
        parser = DateParser(line, to_local(now, zone), now_in_zone, vocabulary, has_zone, planned_day)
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
        zones = find_zones_after_time(name, zone, zones_of, now) or (name,)
        return line[: match.start()], zones
    line = _WORD_AS_ZONE.sub(lambda found: found[1] + _ABBREVIATIONS_BY_WORD[found[2]], line)
    words = split_words(line)
    texts = [word.text for word in words]
    for time_end in range(1, len(words)):
        if not _ends_with_time(texts[:time_end], vocabulary):
            continue
        if place := _find_place_after_time(line, words, time_end, now, zone, vocabulary, zones_of):
            last_word_of_place, zones = place
            before_place = line[: words[time_end - 1].end]
            after_place = line[last_word_of_place.end :].lstrip(")")
            return f"{before_place} {after_place}", zones
    # An abbreviation in capitals at the end needs no time before it: “Friday EOD ET”.
    last_word = line[words[-1].start : words[-1].end] if len(words) > 1 else ""
    is_abbreviation = last_word.isupper() and not line.isupper()
    if is_abbreviation and (zones := find_abbreviated_zones(last_word, zone)):
        return line[: words[-2].end], zones
    return line, ()


def _find_place_after_time(
    line: str,
    words: Sequence[Word],
    time_end: int,
    now: datetime,
    zone: str,
    vocabulary: Vocabulary,
    zones_of: ZoneLookup,
) -> tuple[Word, tuple[str, ...]] | None:
    """Returns the last word and the zones of the place that begins at `words[time_end]`, if there is one.

    A place includes the "clock" words around its name, as in “in Nairobi time”. The longest name wins.
    """
    start = min(_skip_clock_words(words, time_end, vocabulary), len(words) - 1)
    follows_unit = vocabulary.find_number("units", words[time_end - 1].text)
    for end in range(min(len(words), start + _MAX_NAME_WORDS), start, -1):
        name = line[words[start].start : words[end - 1].end]
        place_end = _skip_clock_words(words, end, vocabulary)
        if name == "et" and follows_unit and place_end < len(words):
            continue  # French “2 heures et 30 minutes”
        is_one_word = end == start + 1
        if is_one_word and words[start].text in vocabulary.words("own clock"):
            return words[place_end - 1], ()
        if is_one_word and words[start].text in vocabulary.words("no place"):
            continue
        if zones := find_zones_after_time(name, zone, zones_of, now):
            return words[place_end - 1], zones
    return None


def _skip_clock_words(words: Sequence[Word], index: int, vocabulary: Vocabulary) -> int:
    """Returns the index of the first word from `index` on that is no "clock" word, or `len(words)`."""
    while index < len(words) and words[index].text in vocabulary.words("clock"):
        index += 1
    return index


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
        start, _, _ = normalise_time_range(f"{text} - 0:00", vocabulary).partition("-")
        hour, _, minute = start.partition(":")
        return time(int(hour), int(minute))
    except ValueError:
        raise Refusal("“{words}” is not a valid time.", words=text, remedy="For example: 19:30") from None


def normalise_time_range(text: str, vocabulary: Vocabulary) -> str:
    """Turns “8pm to 7am” or “de 20h à 7h” into "20:00-07:00". Returns "" if the text is not two times.

    Members type such a range for their quiet hours, in which they want no messages.
    """
    text = _convert_to_24_hours(text, vocabulary)
    matches = list(_TIME_OF_DAY.finditer(text))
    other_text = _TIME_OF_DAY.sub(" ", text)
    fillers = vocabulary.values.get("around", {})
    if len(matches) != 2 or any((word.text,) not in fillers for word in split_words(other_text)):
        return ""
    if any(word.isupper() and find_abbreviated_zones(word) for word in other_text.split()):
        return ""  # “8pm to 7am ET”: quiet hours are always in one's own zone
    return "-".join(map(_format_time_of_day, matches))


def _format_time_of_day(match: re.Match[str]) -> str:
    """Formats a match of `_TIME_OF_DAY` on the 24-hour clock: “8pm” becomes "20:00"."""
    typed_hour, minutes, am_or_pm = match.groups()
    hour = int(typed_hour)
    if am_or_pm:
        hour %= 12
        if am_or_pm.lower() == "pm":
            hour += 12
    return f"{hour:02}:{minutes or '00'}"


def _convert_to_24_hours(line: str, vocabulary: Vocabulary) -> str:
    """Rewrites each time that has a part of the day: “8 de la noche” becomes “20:00”."""
    halves = vocabulary.values.get("halves", {})
    day_parts = {phrase: part for phrase, part in halves.items() if len(phrase) > 1}  # without “am” and “pm”
    words = split_words(line)
    texts = [word.text for word in words]
    for start in range(len(words) - 1, 0, -1):  # backwards, so that earlier offsets stay valid
        for phrase in (tuple(texts[start : start + length]) for length in (4, 3, 2)):
            if phrase not in day_parts:
                continue
            if time_match := _find_time_before(line, words[:start], end=words[start].start):
                typed_hour, minutes = time_match.groups()
                hour = to_24_hours(int(typed_hour), day_parts[phrase])
                last_word = words[start + len(phrase) - 1]
                line = f"{line[: time_match.start()]}{hour:02}:{minutes or '00'}{line[last_word.end :]}"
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
    for number, unit in reversed([*pairwise(words)]):  # backwards, so that earlier offsets stay valid
        abbreviation = UNIT_ABBREVIATIONS.get(vocabulary.find_number("units", unit.text) or 0)
        (count,) = vocabulary.convert_number_words([number.text])
        if abbreviation and count.isdecimal():
            text = f"{text[: number.start]}{count}{abbreviation}{text[unit.end :]}"
    return text


def describe_date(date_text: str, vocabulary: Vocabulary) -> str:
    """Formats a date from `find_dates` for people: “Saturday 3 April 2027, 15:00”."""
    day, _, time_text = date_text.partition(" ")
    parsed_day = date.fromisoformat(day)
    weekday = vocabulary.weekdays[parsed_day.weekday()]
    month = vocabulary.months[parsed_day.month - 1]
    day_text = f"{weekday} {parsed_day.day} {month} {parsed_day.year}"
    return f"{day_text}, {time_text}" if time_text else day_text
