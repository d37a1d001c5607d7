"""Finds the call or the meeting that a sentence is about. People also call a group's call its meeting."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import datetime, timedelta
from functools import cached_property
from typing import Literal

from bot.domain.groups.calls import Call
from bot.domain.instants import to_local
from bot.domain.spelling import fold_text
from bot.facts.calls import list_call_group_ids
from bot.groups.later_calls import format_call_reference, list_later_calls
from bot.reading.dates import TypedDates
from bot.reading.line import Line

_SOON = timedelta(weeks=2)
"""An apology that names nothing may be for a call within this time."""


def pair_words(line: Line) -> Mapping[str, str]:
    """For each word for a meeting, the word for a call in the same language. The writer's wins: “réunion”."""
    pairs = {}
    for l10n in map(line.ctx.localizers, (*line.ctx.tx.community.languages, line.ctx.language)):
        calls = fold_text(l10n.name("verb", "calls"))
        pairs[fold_text(l10n.name("verb", "meetings"))] = calls
        pairs[fold_text(l10n.name("verb", "meeting"))] = calls.removesuffix("s")
    return pairs


def locate_event(line: Line) -> int:
    """The place of the first word for a call or a meeting, or -1."""
    words = _list_call_words(line).union(pair_words(line))
    return next((at for at, word in enumerate(line.folded_words) if word in words), -1)


def _list_call_words(line: Line) -> set[str]:
    plurals = line.ctx.list_spellings("verb", "calls")
    return {*line.ctx.list_spellings("verb", "call"), *plurals, *(word.removesuffix("s") for word in plurals)}


def _names_next_call(line: Line) -> bool:
    """The list of calls also has the name “next call”."""
    names = (name for name in line.ctx.list_spellings("verb", "calls") if " " in name)
    return any(name in " ".join(line.folded_words) for name in names)


class Events:
    """The next meeting, and the calls of the named group or else of the writer's groups."""

    def __init__(self, line: Line, dates: TypedDates) -> None:
        self._line = line
        self._ctx = line.ctx
        self._dates = dates
        self._meeting = line.ctx.tx.meetings.current_or_next()
        self._says_meeting = not pair_words(line).keys().isdisjoint(line.folded_words)

    @cached_property
    def _calls(self) -> tuple[list[Call], list[Call]]:
        """The coming calls, and those on the line's day, also if they are not planned yet."""
        tx = self._ctx.tx
        named = {group.value for group in self._line.groups}
        named_ids = {group.id for group in tx.groups.all() if group.slug in named}
        group_ids = named_ids or list_call_group_ids(tx, self._ctx.member)
        if self._says_meeting:  # a call for all members is no meeting
            group_ids = group_ids - {tx.groups.plenary.id}
        coming = [*tx.calls.list_upcoming(group_ids)]
        every = (*coming, *list_later_calls(tx, group_ids)) if self._dates.day else ()
        return coming, [call for call in every if self._write_day(call.starts_at) == self._dates.day]

    @property
    def call(self) -> Call | None:
        coming, dated = self._calls
        return next(iter(dated or coming), None)

    def _write_day(self, at: datetime) -> str:
        """As much of its date as the line names: the day, the month, or nothing."""
        return f"{to_local(at, self._ctx.member.zone):%F}"[: len(self._dates.day)]

    @cached_property
    def _meeting_fits(self) -> bool:
        """Whether there is a meeting, and the line names no other day."""
        meeting = self._meeting
        day = self._dates.day
        return meeting is not None and self._write_day(meeting.starts_at) <= day <= self._write_day(
            meeting.ends_at
        )

    @cached_property
    def _kind(self) -> Literal["call", "meeting", "either"]:
        """What the line can mean. Its words decide first, and then its day."""
        line = self._line
        own_words = line.plenary_words - pair_words(line).keys() - line.vocabulary.words("small", "group")
        if _list_call_words(line).intersection(line.folded_words):
            return "call"
        if line.meetings or (self._says_meeting and own_words.intersection(line.folded_words)):
            return "meeting"
        if self._dates.day and self._meeting_fits != bool(self._calls[1]):
            return "meeting" if self._meeting_fits else "call"
        return "call" if line.groups or "repeat" in self._dates.values else "either"

    @property
    def is_doubtful(self) -> bool:
        """Whether “meeting” can mean both."""
        return self._says_meeting and self.call is not None and self._kind == "either"

    @property
    def prefers_call(self) -> bool:
        """Whether “meeting” means a call, or can mean one that comes before the meeting."""
        if self.is_doubtful and self.call and self._meeting:
            return self.call.starts_at < self._meeting.starts_at
        return self.is_doubtful or (self._says_meeting and self._kind == "call")

    def list_values(self, *, as_call: bool) -> dict[str, str]:
        """By placeholder. A line that names neither may mean both. It means neither on another day."""
        if as_call or self._kind == "call":
            return self._list_call_values()
        values = {}
        if self._meeting and (self._meeting_fits or self._kind == "meeting"):
            values["meeting"] = str(self._meeting.id)
        call = self._find_meant_call()
        if (
            call
            and self._kind == "either"
            and not self._says_meeting
            and call.starts_at < self._ctx.now + _SOON
        ):
            values["soon"] = format_call_reference(call)
        return values

    def list_under_way(self) -> dict[str, str]:
        """By placeholder, the meeting and the call at which the writer can check in now."""
        ctx = self._ctx
        values = {}
        meeting = self._meeting if self._kind != "call" else None
        if meeting and any(
            session.is_open_for_check_in(ctx.now) for session in ctx.tx.sessions.of_meeting(meeting.id)
        ):
            values["running"] = str(meeting.id)
        if self.call and self.call.is_live(ctx.now):
            values["live"] = str(self.call.id)
        return values

    def _find_meant_call(self) -> Call | None:
        """The only call on the line's day, or the next one if the line does not say when."""
        says_when = self._dates.day or self._dates.has_unparsed_date
        return self.call if len(self._calls[1]) == 1 or not says_when else None

    def _list_call_values(self) -> dict[str, str]:
        values = {"series": format_call_reference(self.call)} if self.call and self.call.series_id else {}
        if call := self._find_meant_call():
            values["call"] = format_call_reference(call)
            if self._dates.day or _names_next_call(self._line):
                values["dated"] = format_call_reference(call)
        return values
