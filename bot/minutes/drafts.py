"""Drafts the content of the minutes from the facts and the secretariat's texts."""

from __future__ import annotations

from collections.abc import Iterable

from bot.domain.meetings.meetings import Meeting
from bot.domain.meetings.minutes import Minutes, MinutesPart, MinutesState
from bot.facts.minutes import list_entry_versions, list_results, needs_new_version, read_minutes_state
from bot.minutes.cards.parts import render_minutes_part
from bot.minutes.cards.summary import render_outcomes
from bot.minutes.content import Content, read_content
from bot.minutes.earlier_drafts import list_earlier_texts
from bot.minutes.replaced_parts import drop_reports, find_replacement
from bot.minutes.texts import Texts
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.views import Card


def read_texts(tx: Transaction, meeting_id: int, minutes: Minutes | None, l10n: Localizer) -> Texts:
    return Texts(tx, meeting_id, list_earlier_texts(tx, minutes, l10n))


def draft_content(
    tx: Transaction, meeting: Meeting, minutes: Minutes | None, localizers: Iterable[Localizer]
) -> Content:
    """The minutes as they are now, in the languages of `localizers`."""
    spoken = tuple(localizers)
    texts = read_texts(tx, meeting.id, minutes, spoken[0])
    withdrawn = [report for report in tx.updates.list_reports(meeting.id) if report.withdrawn_at]
    parts: dict[MinutesPart, list[Card]] = {part: [] for part in MinutesPart}
    replaced = set()
    for l10n in spoken:
        for part in MinutesPart:
            card = render_minutes_part(tx, meeting, part, texts, l10n)
            if replacement := find_replacement(texts, part, card, l10n):
                card = drop_reports(texts, replacement, withdrawn, l10n)
                replaced.add((part, l10n.language))
            parts[part].append(card)
    return Content(
        parts,
        {},
        [render_outcomes(tx, meeting, l10n) for l10n in spoken],
        list_results(tx, meeting),
        _find_overturned_call(tx, minutes) if minutes else None,
        list_entry_versions(tx, meeting),
        read_content(minutes.latest.content).typed_names if minutes else None,
        frozenset(replaced),
    )


def _find_overturned_call(tx: Transaction, minutes: Minutes) -> int | None:
    is_agreed = read_minutes_state(tx, minutes) is MinutesState.AGREED
    return (
        minutes.calls[-1]
        if is_agreed and needs_new_version(tx, minutes)
        else minutes.latest.overturned_call_id
    )
