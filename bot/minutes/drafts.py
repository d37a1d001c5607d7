"""Drafts the content of the minutes from the meeting's records and the secretariat's texts.

Nothing is stored here; `versions.py` does that.
"""

from __future__ import annotations

from collections.abc import Iterable

from bot.domain.meetings.meetings import Meeting
from bot.domain.meetings.minutes import Minutes, MinutesPart, MinutesState
from bot.facts.minutes import list_entry_versions, list_results, needs_new_version, read_minutes_state
from bot.minutes.cards.parts import render_minutes_part
from bot.minutes.cards.summary import build_summary_card
from bot.minutes.content import Content, parse_content
from bot.minutes.legacy_drafts import convert_legacy_corrections
from bot.minutes.replaced_parts import drop_copied_reports, find_replacement
from bot.minutes.texts import MinutesTexts
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.views import Card


def read_minutes_texts(
    tx: Transaction, meeting_id: int, minutes: Minutes | None, l10n: Localizer
) -> MinutesTexts:
    """Returns the meeting's texts, including the corrections in a version that an earlier release stored."""
    return MinutesTexts(tx, meeting_id, convert_legacy_corrections(tx, minutes, l10n))


def draft_content(
    tx: Transaction, meeting: Meeting, minutes: Minutes | None, localizers: Iterable[Localizer]
) -> Content:
    """Returns the content of the minutes according to the current data, in the languages of `localizers`.

    `minutes` is None if no version is stored yet.
    """
    all_localizers = tuple(localizers)
    texts = read_minutes_texts(tx, meeting.id, minutes, all_localizers[0])
    withdrawn_reports = [report for report in tx.updates.list_reports(meeting.id) if report.withdrawn_at]
    parts: dict[MinutesPart, list[Card]] = {part: [] for part in MinutesPart}
    replaced_parts = set()
    for l10n in all_localizers:
        for part in MinutesPart:
            card = render_minutes_part(tx, meeting, part, texts, l10n)
            if replacement := find_replacement(texts, part, card, l10n):
                card = drop_copied_reports(texts, replacement, withdrawn_reports, l10n)
                replaced_parts.add((part, l10n.language))
            parts[part].append(card)
    return Content(
        parts,
        {},
        [build_summary_card(tx, meeting, l10n) for l10n in all_localizers],
        list_results(tx, meeting),
        _find_overturned_call(tx, minutes) if minutes else None,
        list_entry_versions(tx, meeting),
        parse_content(minutes.latest.content).typed_names if minutes else None,
        frozenset(replaced_parts),
    )


def _find_overturned_call(tx: Transaction, minutes: Minutes) -> int | None:
    """Returns the id of the consensus call whose agreement does not apply to the new version, or None.

    That is the last call if agreed minutes have changed, and otherwise the one that the latest version names.
    """
    is_agreed = read_minutes_state(tx, minutes) is MinutesState.AGREED
    return (
        minutes.calls[-1]
        if is_agreed and needs_new_version(tx, minutes)
        else minutes.latest.overturned_call_id
    )
