"""Drafts the content of the minutes from the meeting's records and the secretariat's texts.

The minutes consist of parts, such as the agenda and the votes, and their `Content` has one card per part and
language. The secretariat's texts (`MinutesTexts`) are its rewordings and translations. Nothing is stored
here; `versions.py` does that.
"""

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
from bot.ports.viewed_store import in_common_view
from bot.views import Card


def read_minutes_texts(
    tx: Transaction, meeting_id: int, minutes: Minutes | None, l10n: Localizer
) -> MinutesTexts:
    """Returns the meeting's texts, including the corrections in a version that an earlier release stored."""
    return MinutesTexts(tx, meeting_id, convert_legacy_corrections(tx, minutes, l10n))


@in_common_view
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
            # The secretariat can replace the whole text of a part. Its text may have lines from a report that
            # was withdrawn later, and these are removed.
            if replacement := find_replacement(texts, part, card, l10n):
                card = drop_copied_reports(texts, replacement, withdrawn_reports, l10n)
                replaced_parts.add((part, l10n.language))
            parts[part].append(card)
    return Content(
        parts=parts,
        # Only earlier releases stored corrections inside a version.
        corrections={},
        outcomes=[build_summary_card(tx, meeting, l10n) for l10n in all_localizers],
        # `results` and `entries` are stored to detect later changes to results, decisions and notes.
        results=list_results(tx, meeting),
        overturns=_find_overturned_call(tx, minutes) if minutes else None,
        entries=list_entry_versions(tx, meeting),
        # The names to hide from the public are carried over from the latest version.
        typed_names=parse_content(minutes.latest.content).typed_names if minutes else None,
        replaced=frozenset(replaced_parts),
    )


def _find_overturned_call(tx: Transaction, minutes: Minutes) -> int | None:
    """Returns the id of the review whose agreement does not apply to the new version, or None.

    A review is a consensus call: a vote that passes unless somebody objects. If the minutes were agreed and
    have changed since, their last review is overturned. Otherwise the new version keeps the value of the
    latest one.
    """
    is_agreed = read_minutes_state(tx, minutes) is MinutesState.AGREED
    if is_agreed and needs_new_version(tx, minutes):
        return minutes.calls[-1]
    return minutes.latest.overturned_call_id
