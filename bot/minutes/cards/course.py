"""Finds how a meeting went through its agenda: the day of each item, and the items that it did not reach."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date

from bot.domain.instants import to_local
from bot.domain.meetings.meetings import Meeting
from bot.domain.meetings.sessions import CHECK_IN_WINDOW, Session
from bot.minutes.cards.parts import MinutedItem, build_heading_spans, format_item_heading, list_minuted_items
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.views import Spans


@dataclass(frozen=True, slots=True)
class Day:
    """The day on which an item was discussed, or for which it was planned."""

    date: date
    title: str
    """The day's heading in the minutes. It says so if the day is only known from the agenda."""


@dataclass(frozen=True, slots=True)
class AgendaProgress:
    """How the meeting went through its agenda. The keys of both mappings are item numbers."""

    days: Mapping[str, Day]
    unreached: Mapping[str, Spans]
    """The headings of the items that were not reached."""


def read_agenda_progress(tx: Transaction, meeting: Meeting, l10n: Localizer) -> AgendaProgress:
    items = list_minuted_items(tx, meeting)
    sessions = tx.sessions.of_meeting(meeting.id)
    unreached = {
        str(unreached_item.number): build_heading_spans(
            tx, unreached_item.item, format_item_heading(tx, unreached_item, l10n), l10n
        )
        for unreached_item in _list_unreached(items, sessions)
    }
    sessions_by_id: Mapping[int | None, Session] = {session.id: session for session in sessions}
    days = {}
    for minuted in items:
        number = str(minuted.number)
        if minuted.item.begun_at:
            day = to_local(minuted.item.begun_at, meeting.zone).date()
            days[number] = Day(day, _format_day(day, l10n))
        elif number not in unreached and (session := sessions_by_id.get(minuted.item.session_id)):
            day = to_local(session.starts_at, meeting.zone).date()
            days[number] = Day(day, l10n.minutes.words("On the agenda for {day}", day=l10n.day(day)))
    return AgendaProgress(days, unreached)


def _format_day(day: date, l10n: Localizer) -> str:
    name = f"{l10n.weekday(day)} {day.year}"
    return name[:1].upper() + name[1:]


def _list_unreached(items: Sequence[MinutedItem], sessions: Sequence[Session]) -> list[MinutedItem]:
    """Returns the items that were never started, and have no notes, decisions, votes or action items.

    This is only known if the chair started items at the desk, the page for running the meeting. So the list
    is empty unless the desk was used in the last session, and it has no items from before the first one that
    was started.
    """
    start_times = {minuted.number: minuted.item.begun_at for minuted in items if minuted.item.begun_at}
    if not start_times or any(
        max(start_times.values()) < session.starts_at - CHECK_IN_WINDOW for session in sessions
    ):
        return []
    # Item numbers start at 1, so the slice begins after the first item that was started.
    skipped = (
        minuted
        for minuted in items[min(start_times) :]
        if minuted.number not in start_times and not minuted.item.is_pending
    )
    return [minuted for minuted in skipped if replace(minuted, reports=()).is_empty]
