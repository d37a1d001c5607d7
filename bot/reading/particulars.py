"""Takes names, dates and numbers out of a sentence, so that it can be compared with examples."""

from __future__ import annotations

import re
from collections.abc import Sequence
from contextlib import suppress
from itertools import groupby

from bot.commands.params import list_own_groups
from bot.commands.shaping import shape_words
from bot.domain.dates import read_hours
from bot.domain.refusal import Refusal
from bot.domain.texts import LONGEST_ARGUMENT
from bot.domain.when import instant, wall
from bot.reading.ballots import find_likely_vote
from bot.reading.line import Line

_OF_DATES = ("months", "weekdays", "days", "units", "ends", "hours", "halves")
_OF_SENTENCES = {"back", "no", "be", "again", "then", "mon"}
"""Words that a date may have around it, but that say what a sentence is about."""
_AFTER = {"after", "apres", "despues"}
"""These belong to a date, and also stay in the sentence: “no messages after 7pm” is no pause until then."""
_RANGE = re.compile(r"\s(?:to|until|till|au|al|hasta|jusqu\S+|[-–])\s", re.IGNORECASE)
_FIGURES = re.compile(r"\d[:/]\d")
_LINK = re.compile(r"https?://\S+")
_LATEST_UPDATES, _LONGEST_DATE, _LONGEST_OPENING = 50, 12, 9


class Particulars:
    """If it `tells` something, the words after a colon or “that” are taken out too."""

    def __init__(self, line: Line, said: str, *, tells: bool) -> None:
        self._line, self._ctx = line, line.ctx
        self._words = [word or "" for word in line.vocabulary.blank_phrases("greeting", line.said)]
        self.values: dict[str, str] = {}
        """by placeholder, what the sentence names or leaves no doubt about"""
        self.shown: dict[str, str] = {}
        """the same in words for a button"""
        at, told = line.split_text()
        is_opened = any(word and word not in line.vocabulary.words("that") for word in line.plain[:at])
        if len(text := shape_words(self._ctx, said)) <= LONGEST_ARGUMENT:
            self.values["text"] = text
            if tells and at <= _LONGEST_OPENING and is_opened and len(told.split()) > 2:
                self._words[at:] = line.said[at:]
                self._take("told", range(at, len(line.words)), shape_words(self._ctx, told))
        self._take_names()
        self._take_times()
        for number in line.numbers:
            self._take("number", number.places, number.value)
        for at, word in enumerate(line.said):  # a long first word is more often a verb than a name
            if line.between([at]).istitle() and (at or len(word) < 7) and not line.vocabulary.is_word(word):
                self._take("name" if at else "somebody", [at], word)
        self._add_context()
        mark = "?" if "?" in said and "told" not in self.values else ""
        self.sentence = " ".join(filter(None, self._words)) + mark
        self.ranked = line.sense.registry.examples.rank(self.sentence)

    def _take(self, name: str, places: Sequence[int], value: str, shown: str = "") -> None:
        """Replaces words with a placeholder, unless they are part of something else."""
        if places and all(self._words[at] == self._line.said[at] for at in places):
            self.values.setdefault(name, value)
            self.shown.setdefault(name, shown or value)
            self._words[places[0] : places[-1] + 1] = [f"{{{name}}}", *[""] * (len(places) - 1)]

    def _add_context(self) -> None:
        ctx, values = self._ctx, self.values
        if "group" in values:
            own = {ctx.tx.groups.get(group_id).slug for group_id in list_own_groups(ctx)}
            values["own" if values["group"] in own else "other"] = values["group"]
        if re.match(r"[^<]+@", values.get("person", "")) and ctx.mails:
            values["address"] = values["person"]
        if vote := find_likely_vote(self._line):
            values["vote"] = self.shown["number"] = str(vote.id)
        if meeting := ctx.tx.meetings.next():
            values["meeting"] = str(meeting.id)
        latest = ctx.tx.updates.list_latest(None, _LATEST_UPDATES)
        if updates := [u for u in latest if u.member_id == ctx.member.id and u.text and not u.withdrawn_at]:
            values["update"] = str(updates[0].id)

    def _take_names(self) -> None:
        line, speech = self._line, self._ctx.speech
        for link in _LINK.finditer(line.text):
            self._take("link", line.locate(*link.span()), link.group())
        for kind, every in (("person", line.people), ("organisation", line.organisations)):
            for named in every:
                self._take(kind, named.places, named.value)
        titles = {group.slug: group.name_in(speech.language) for group in self._ctx.tx.groups.all()}
        may_be_misspelt = not line.groups and len(line.words) < _LONGEST_OPENING
        for group in Line(line.text, line.sense, mended=True).groups if may_be_misspelt else line.groups:
            self._take("group", group.places, group.value, titles[group.value])
        for named in line.languages:
            if len(line.between(named.places)) > 2:  # “en” is also French
                self._take("language", named.places, named.value, speech.name("language", named.value))
        for role in line.roles[:1]:
            self.values["role"], self.shown["role"] = role.value, speech.name("role", role.value)
        for zone in line.zones:
            last = line.said[zone.places[-1]]
            if " " not in zone.value and len(last) > 3 and not line.vocabulary.is_known(last):
                self._take("place", zone.places, zone.value, line.between(zone.places))

    def _take_times(self) -> None:
        """Takes the longest date from each run of words that may belong to one."""
        line, values = self._line, self._line.vocabulary.values
        core = {words[-1] for kind in _OF_DATES for words in values.get(kind, ())} - {"am", "d", "de"}
        parts = {word for some in values.values() for words in some for word in words} - _OF_SENTENCES
        is_part = [word in parts or word.isdecimal() or word in ("j", "my") for word in self._words]
        for is_run, run in groupby(range(len(is_part)), key=is_part.__getitem__):
            places = [*run][:_LONGEST_DATE]
            has_core = any(line.said[at] in core for at in places) or _FIGURES.search(line.between(places))
            sizes = range(len(places) if is_run and has_core else 0, 0, -1)
            any(self._take_time(places[at : at + n]) for n in sizes for at in range(len(places) - n + 1))

    def _take_time(self, places: list[int]) -> bool:
        line, words = self._line, self._line.between(places)
        if hours := read_hours(words, line.vocabulary):
            self._take("hours", places, hours)
            return True
        first, _, last = _RANGE.sub("\n", words, count=1).partition("\n")
        end = self._read_date(last)
        # “From 3 to 10 May” has the month only once.
        start = end and (self._read_date(first) or self._read_date(f"{first} {last.split(maxsplit=1)[-1]}"))
        if start and end:
            self.values["since"], self.shown["since"] = start
        elif not (end := self._read_date(words)):
            return False
        around = line.said[max(places[0] - 1, 0) : places[-1] + 1]
        is_end = not line.vocabulary.words("ending", "lasting").isdisjoint(around) or end[0].startswith("in ")
        if (is_end or "since" in self.values) and "until" not in self.values:
            self.values["until"], self.shown["until"] = end
        self._take("date", places[line.said[places[0]] in _AFTER :], *end)
        return True

    def _read_date(self, words: str) -> tuple[str, str] | None:
        """The date for a command and for a button. None if there is none, or if it is past."""
        ctx = self._ctx
        with suppress(Refusal):
            if meant := self._line.sense.find_dates(words):
                day = wall(instant(meant[0], ctx.now, ctx.member.zone), ctx.member.zone)
                month = ctx.speech.vocabulary.months[day.month - 1].removesuffix(" de")
                return meant[0] if len(meant) == 1 else words, f"{day.day} {month}"
        return None
