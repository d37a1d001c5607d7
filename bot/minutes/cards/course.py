"""How a meeting went through its agenda: the day of each item, and the items that it did not reach."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date

from bot.domain.instants import to_local
from bot.domain.meetings.meetings import Meeting
from bot.domain.meetings.sessions import CHECK_IN_WINDOW, Session
from bot.minutes.cards.parts import MinutedItem, keep_heading, list_minuted_items, write_item_heading
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.views import Spans


@dataclass(frozen=True, slots=True)
class Day:
    date: date
    title: str
    """it says so if the day is only known from the agenda"""


@dataclass(frozen=True, slots=True)
class Course:
    """Both mappings go by the numbers of the items."""

    days: Mapping[str, Day]
    unreached: Mapping[str, Spans]
    """the headings of the items that were not reached"""


def read_course(tx: Transaction, meeting: Meeting, l10n: Localizer) -> Course:
    items = list_minuted_items(tx, meeting)
    sessions = tx.sessions.of_meeting(meeting.id)
    unreached = {
        str(one.number): keep_heading(tx, one.item, write_item_heading(tx, one, l10n), l10n)
        for one in _list_unreached(items, sessions)
    }
    starts: Mapping[int | None, Session] = {session.id: session for session in sessions}
    days = {}
    for minuted in items:
        number = str(minuted.number)
        if minuted.item.begun_at:
            day = to_local(minuted.item.begun_at, meeting.zone).date()
            days[number] = Day(day, _name_day(day, l10n))
        elif number not in unreached and (session := starts.get(minuted.item.session_id)):
            day = to_local(session.starts_at, meeting.zone).date()
            days[number] = Day(day, l10n.minutes.words("On the agenda for {day}", day=l10n.day(day)))
    return Course(days, unreached)


def _name_day(day: date, l10n: Localizer) -> str:
    name = f"{l10n.weekday(day)} {day.year}"
    return name[:1].upper() + name[1:]


def _list_unreached(items: Sequence[MinutedItem], sessions: Sequence[Session]) -> list[MinutedItem]:
    """Only the chair's desk can tell: from the first item that it began, if it served the last session."""
    begun = {one.number: one.item.begun_at for one in items if one.item.begun_at}
    if not begun or any(max(begun.values()) < session.starts_at - CHECK_IN_WINDOW for session in sessions):
        return []
    later = (one for one in items[min(begun) :] if one.number not in begun and not one.item.is_pending)
    return [one for one in later if replace(one, reports=()).is_empty]
