"""Takes names, dates and numbers out of a sentence, so that it can be compared with examples."""

from __future__ import annotations

import re
from collections.abc import Iterable
from itertools import groupby

from bot.commands.line import Line, Named
from bot.commands.shaping import shape_words
from bot.domain.dates import read_hours
from bot.domain.refusal import Refusal
from bot.domain.texts import LONGEST_ARGUMENT
from bot.domain.when import instant, wall
from bot.domain.zones import zones_called

_OF_DATES = ("months", "weekdays", "days", "units", "ends", "hours", "halves")
_RANGE = re.compile(r"\s(?:to|until|till|au|al|hasta|jusqu\S+|[-–])\s", re.IGNORECASE)
_OF_SENTENCES = {"back", "no", "be", "again", "then"}
"""Words that a date may have around it, but that say what a sentence is about."""
LATEST_UPDATES = 50


class Particulars:
    def __init__(self, line: Line, said: str) -> None:
        self._line, self._ctx, self.said = line, line.ctx, said
        self._words = [*line.said]
        self.values: dict[str, tuple[str, str]] = {}
        """by placeholder, the value for a command and the words for its button"""
        self._take_text()
        self._take_names()
        self._take_times()
        self._take_number()
        self.sentence = " ".join(filter(None, self._words)) + "?" * (
            "?" in said and "told" not in self.values
        )

    def _take(self, name: str, places: Iterable[int], value: str, shown: str = "") -> None:
        first, *others = places
        self.values.setdefault(name, (value, shown or value))
        self._words[first] = f"{{{name}}}"
        for at in others:
            self._words[at] = ""

    def _is_free(self, places: Iterable[int]) -> bool:
        return all(self._words[at] == self._line.said[at] for at in places)

    def _take_text(self) -> None:
        line, ctx = self._line, self._ctx
        text = shape_words(ctx, self.said)
        if len(text) <= LONGEST_ARGUMENT:
            self.values["text"] = (text, "")
            at, told = line.split_text()
            if len(told.split()) > 2 and any(group.places.stop <= at for group in line.groups):
                self._take("told", range(at, len(line.words)), shape_words(ctx, told))
        if meeting := ctx.tx.meetings.next():
            self.values["meeting"] = (str(meeting.id), "")
        latest = ctx.tx.updates.list_latest(None, LATEST_UPDATES)
        if own := [u for u in latest if u.member_id == ctx.member.id and u.text and not u.withdrawn_at]:
            self.values["update"] = (str(own[0].id), "")

    def _take_names(self) -> None:
        line, speech = self._line, self._ctx.speech
        titles = {group.slug: group.name_in(speech.language) for group in self._ctx.tx.groups.all()}
        kinds = ("organisation", "person", "group", "language", "role")
        groups = line.groups or (
            Line(line.text, self._ctx, mended=True).groups if len(line.words) < 9 else ()
        )
        found = (line.organisations, line.people, groups, line.languages, line.roles)
        for kind, every in zip(kinds, found, strict=True):
            for named in (named for named in every if self._is_free(named.places)):
                is_word = kind in ("language", "role")
                if kind == "language" and len(line.said[named.places.start]) < 3:  # “en” is also French
                    continue
                shown = speech.name(kind, named.value) if is_word else titles.get(named.value, "")
                self._take(kind, named.places, named.value, shown)
                if kind == "role":
                    self._words[named.places.start] = line.said[named.places.start]
        for size in (3, 2, 1):
            for at in range(len(line.words) - size + 1):
                self._take_place(range(at, at + size))

    def _take_place(self, places: range) -> None:
        line, known = self._line, self._line.vocabulary
        if (
            self._is_free(places)
            and not known.is_known(line.said[places[-1]])
            and len(line.said[places[-1]]) > 3
        ):
            zones = zones_called(words := line.between(places), self._ctx.now, self._ctx.speech.zones_of)
            if len(zones) == 1 and zones != zones_called(line.between(places[:-1]), self._ctx.now):
                self._take("place", places, zones[0], words)

    def _take_times(self) -> None:
        """Looks at each run of words that may belong to a date."""
        line, values = self._line, self._line.vocabulary.values
        core = {word for kind in _OF_DATES for words in values.get(kind, ()) for word in words[-1:]} - {
            "am",
            "d",
        }
        every = {word for some in values.values() for words in some for word in words} - _OF_SENTENCES
        is_part = [
            (word in every or word.isdecimal() or word in ("j", "my")) and self._is_free([at])
            for at, word in enumerate(line.said)
        ]
        for is_run, run in groupby(range(len(is_part)), key=is_part.__getitem__):
            places = [*run][:12]
            if is_run and (
                not core.isdisjoint(line.said[at] for at in places)
                or re.search(r"\d[:/]\d", line.between(places))
            ):
                spans = (
                    places[a:b]
                    for size in range(len(places), 0, -1)
                    for a in range(len(places) - size + 1)
                    for b in (a + size,)
                )
                any(map(self._take_time, spans))

    def _take_time(self, places: list[int]) -> bool:
        line, words = self._line, self._line.between(places)
        if hours := read_hours(words, line.vocabulary):
            self._take("hours", places, hours)
            return True
        first, *last = _RANGE.split(words, maxsplit=1)
        end = (
            self._read_date(last[0])
            if (last and re.search(r"\d", first)) or (last and self._read_date(first))
            else None
        )
        if end and (
            start := self._read_date(first) or self._read_date(f"{first} {last[0].split(maxsplit=1)[-1]}")
        ):
            self.values |= {"since": start, "until": end}
        elif not (end := self._read_date(words)):
            return False
        said = line.said[max(places[0] - 1, 0) : places[-1] + 1]
        known = line.vocabulary
        if not known.words("ending", "lasting").isdisjoint(said) or end[0].startswith("in "):
            self.values.setdefault("until", end)
        self._take("date", places, *end)
        return True

    def _read_date(self, words: str) -> tuple[str, str] | None:
        ctx, meant = self._ctx, self._line.find_dates(words)
        try:
            at = instant(meant[0], ctx.now, ctx.member.zone) if meant else None
        except Refusal:  # in the past
            return None
        if at is None:
            return None
        local, months = wall(at, ctx.member.zone), ctx.speech.vocabulary.months
        return meant[0] if len(meant) == 1 else words, f"{local.day} {months[local.month - 1]}"

    def _take_number(self) -> None:
        line = self._line
        numbers: list[Named] = [
            named for named in (line.vote, *line.numbers) if named and self._is_free(named.places)
        ]
        for named in numbers:
            self._take("number", named.places, named.value)
        if numbers and (len(numbers[0].value) > 9 or self._ctx.tx.votes.get(int(numbers[0].value)) is None):
            del self.values["number"]
