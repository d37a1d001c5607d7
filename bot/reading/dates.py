"""Gives the words of a sentence that say when to the commands' reader. It reads all of them or none."""

from __future__ import annotations

import re
from collections.abc import Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from datetime import datetime, timedelta

from bot.commands.periods import join_period, split_period
from bot.domain.date_grammar import ISO_DATE
from bot.domain.dates import find_dates_and_remark, normalise_time_range
from bot.domain.instants import MAX_DURATION, parse_instant, to_local
from bot.domain.refusal import Refusal
from bot.domain.rhythm_grammar import find_rhythm_spans
from bot.domain.typed_words import split_normalised
from bot.reading.date_words import DateWords, Run
from bot.reading.line import LONGEST_READ, Line

_DASH = re.compile(r"[-–]\s*$")
_NUMBER = re.compile(r"\d+[^\W\d]*")
"""With its ending: “3rd”."""


@dataclass(frozen=True, slots=True)
class _Date:
    at: datetime
    """by the writer's clock"""
    value: str
    """as a command accepts it"""
    words: str
    """as they were typed"""

    @property
    def is_length(self) -> bool:
        return self.value.startswith(("in ", "by "))


class TypedDates:
    """The dates of a line. `words` are its words, with "" for those that name something else.

    `event` is the place of its word for a call or a meeting, or -1.
    """

    def __init__(self, line: Line, words: Sequence[str], event: int) -> None:
        self._line = line
        self._known = line.vocabulary
        self._event = event
        self._now = to_local(line.ctx.now, line.ctx.member.zone)
        self.values: dict[str, str] = {}
        """by placeholder, in words that a command accepts"""
        self.labels: dict[str, str] = {}
        self.day = ""
        """the day or month that may say which call or meeting is meant: “2027-05-15” or “2027-05”"""
        phrases = find_rhythm_spans(line.text[:LONGEST_READ], self._known)
        located = (line.locate(phrase.start, phrase.stop) for phrase in phrases)
        rhythms = [places for places in located if all(words[at] for at in places)]
        self._rhythms = rhythms if event >= 0 else []
        every = DateWords(line, words, [at for places in rhythms for at in places], event).list_runs()
        runs = [*filter(self._is_date, every)]
        self.is_unread = not self._read_runs(runs)
        """whether the line says when, and that has not been read as one time"""
        if self._rhythms and not self.is_unread:
            self.values["repeat"] = " ".join(map(line.between, self._rhythms))
        name = "hours" if "hours" in self.values else "date"
        self.found = [("", places) for places in self._rhythms if len(places) > 1]
        """the placeholder of the examples for some places; "" if the examples leave them out"""
        self.found += [(name, run.places) for run in runs if run.is_firm or not run.is_vague]

    def _is_date(self, run: Run) -> bool:
        words = self._quote(run.needed)
        if words != self._line.between(run.needed):  # the rest next to a rhythm: “every Tuesday at 10”
            return any(self._known.find_number("around", word) is None for word in split_normalised(words))
        return run.is_firm or run.is_vague or bool(self._read(words))

    def _quote(self, places: range) -> str:
        """The words at these places, without those of a rhythm."""
        text = self._line.between(places)
        for rhythm in self._rhythms:
            text = text.replace(self._line.between(rhythm), "", 1)
        return text.strip(" ,")

    def _has_mark(self, places: range, *kinds: str) -> bool:
        """Whether these places have a word of these classes, or follow one. “3 to 4pm” has no “to”."""
        before = self._line.texts[: places.start][-1:]
        around = (*before, *split_normalised(split_period(self._line.between(places)).start))
        return not self._known.words(*kinds).isdisjoint(around)

    def _read(self, words: str) -> _Date | None:
        """None if a word is left over, or if the date is past. If it can mean several, its command asks."""
        ctx = self._line.ctx
        own = ctx.member.zone
        period = split_period(words, is_date=self._line.fitter.is_date)
        meant, remark = find_dates_and_remark(
            period.start, ctx.now, own, self._known, ctx.l10n.zones_of, None
        )
        if not meant or remark:
            return None
        value = join_period(meant[0], period.length) if len(meant) == 1 else words
        with suppress(Refusal):
            return _Date(to_local(parse_instant(meant[0], ctx.now, own), own), value, words)
        return None

    def _put(self, name: str, read: _Date) -> None:
        self.values[name] = read.value
        self.labels[name] = self._write_end(read.at) if read.is_length else self._drop_preposition(read.words)

    def _write_end(self, at: datetime) -> str:
        l10n = self._line.ctx.l10n
        zone = self._line.ctx.member.zone
        return l10n.hour(at, zone) if at.date() == self._now.date() else l10n.weekday(at.date())

    def _drop_preposition(self, words: str) -> str:
        first, _, rest = words.partition(" ")
        return rest if self._known.words("small", "ending").intersection(split_normalised(first)) else words

    def _read_runs(self, runs: Sequence[Run]) -> bool:
        """Returns whether they are one time or one range, or there are none."""
        if len(runs) > 2 or any(run.is_cut for run in runs):
            return False
        if len(runs) == 2:
            return self._read_pair(runs[0].needed, runs[1].needed)
        return not runs or self._read_run(runs[0].needed)

    def _read_run(self, places: range) -> bool:
        words = self._quote(places)
        if self._rhythms:
            return self._read_with_rhythm(places, words)
        if hours := normalise_time_range(words, self._known):
            self.values["hours"] = self.labels["hours"] = hours
            return True
        if read := self._read(words):
            self._put_date(places, read)
            return True
        if self._has_mark(places, "earlier") and self._line.fitter.is_date(words, moves=True):
            self.values["new date"] = words
        return self._read_month(places) or self._read_halves(places)

    def _put_date(self, places: range, read: _Date) -> None:
        """The new date stays in words, because it may count from the date that it replaces."""
        self._put("date", read)
        if not (read.is_length and self._line.has("advancing")):  # a length alone means “later”
            self.values["new date"] = read.words
        if read.is_length or self._is_last_day(places):
            self._put("until", read)
        elif ISO_DATE.fullmatch(read.value) and not self._may_last_longer(places):
            self._put("day", read)
        if not read.value.startswith("by "):
            self._put_day(places, f"{read.at:%F}")

    def _is_last_day(self, places: range) -> bool:
        """“Until Friday”, “through Friday”, “for this week”."""
        if self._has_mark(places, "ending", "deadline"):
            return True
        words = self._line.texts[places.start : places.stop]
        if words[0] in self._known.words("range") - self._known.words("small"):
            return True
        return self._has_mark(places, "lasting") and self._has_unit(places)

    def _has_unit(self, places: range) -> bool:
        """Whether the words name a week or a month, and not a day in it."""
        words = self._line.texts[places.start : places.stop]
        return any(len(word) > 3 and self._known.find_number("units", word) for word in words)

    def _may_last_longer(self, places: range) -> bool:
        """“From Friday”, “next week” and “off to Rome on Friday” may, but “on Friday” is one day."""
        starting = self._known.words("beginning") - self._known.words("rhythm small")
        has_start = not starting.isdisjoint(self._line.texts)
        return has_start or self._line.has("ending") or self._has_unit(places)

    def _put_day(self, places: range, day: str) -> None:
        """“To Friday” after the word for a call is its new day, but “to Friday’s call” names it."""
        if places.start < self._event or not self._has_mark(places, "ending"):
            self.day = day

    def _read_with_rhythm(self, places: range, words: str) -> bool:
        """The words stay as they are, because an hour gets its day from the rhythm. A series has no end."""
        own = self._read(words)
        read = own or self._read(f"{self._now + timedelta(weeks=1):%F} {words}")
        if not read or read.is_length or self._has_mark(places, "rhythm until"):
            return False
        if own:
            self._put_day(places, f"{own.at:%F}")
        self.values["date"] = self.values["new date"] = words
        self.labels["date"] = self._line.between(places)
        return True

    def _read_month(self, places: range) -> bool:
        """A month alone can only say which call or meeting is meant: “the October meeting”."""
        *others, last = self._line.texts[places.start : places.stop]
        month = self._known.find_number("months", last)
        if month and self._event >= 0 and self._known.words("small").issuperset(others):
            self._put_day(places, f"{self._now.year + (month < self._now.month)}-{month:02}")
        return bool(self.day)

    def _read_halves(self, places: range) -> bool:
        """Reads a run as two dates, parted at a word or dash that can join them."""
        line = self._line
        joints = self._known.words("range", "lasting")
        if self._has_mark(places, "between"):
            joints = self._known.words("and")
        cuts = (at for at in places[1:] if line.texts[at] in joints or _DASH.search(line.before(at)))
        return any(self._read_pair(range(places.start, at), range(at, places.stop)) for at in cuts)

    def _read_pair(self, start: range, end: range) -> bool:
        """The second date needs a word that says what it is. Returns whether the two are a range."""
        both = self._read_both(self._quote(start), self._quote(end))
        if both is None or self._has_mark(start, "ending", "deadline"):
            return False
        first, last = both
        self.day = f"{first.at:%F}"
        if self._has_mark(end, "deadline"):
            self.values["deadline"] = last.value
        if self._has_mark(end, "range") or last.value.startswith("by "):
            self.values["new date"] = last.words
        gap = self._line.texts[start.stop : end.start]  # “from 3 May, and I am back on 10 May”
        words = self._known.words
        is_joined = words("small").issuperset(gap[:-1]) and words("ending").issuperset(gap[-1:])
        return is_joined and self._put_range(first, last)

    def _read_both(self, start: str, end: str) -> tuple[_Date, _Date] | None:
        """Two dates may share their month if they are in order: “from 3 to 10 May”, “du 3 mai au 10”."""
        months = (
            word for word in split_normalised(f"{start} {end}") if self._known.find_number("months", word)
        )
        with_month = rf"\g<0> {next(months, '')}"
        first = self._read(start) or self._read(_NUMBER.sub(with_month, start, count=1))
        last = self._read(end) or self._read(_NUMBER.sub(with_month, end, count=1))
        if not (first and last) or first.is_length:
            return None
        return (first, last) if (first.words, last.words) == (start, end) or first.at < last.at else None

    def _put_range(self, first: _Date, last: _Date) -> bool:
        """A length counts from the first date. Returns False for hours that follow a day without an hour."""
        length = last.at - self._now
        if last.is_length and length < MAX_DURATION:  # “Friday 3pm for 90 minutes”
            period = join_period(first.value, length)
            if period == first.value:
                return False
            self._put("date", _Date(first.at, period, f"{first.words} {last.words}"))
            self.values["new date"] = period
            return True
        if last.is_length:
            end = first.at + length
            last = _Date(end, f"{end:%F}", self._write_end(end))
        elif last.at < first.at:  # `away` finds the Friday in “Monday to Friday” itself
            last = replace(last, value=self._drop_preposition(last.words))
        self._put("since", first)
        self._put("until", last)
        return True
