"""Names the unsent corrections of minutes that were sent round."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from dataclasses import dataclass

from bot.domain.expecting import expect
from bot.domain.meetings.corrections import Correction, CorrectionKind, FactKind
from bot.domain.meetings.meetings import Meeting
from bot.domain.meetings.minutes import Minutes, MinutesPart
from bot.facts.corrections import Difference, list_differences
from bot.facts.meetings import read_meeting
from bot.facts.minutes import has_changed_result
from bot.minutes.cards.parts import list_minuted_items, number_items
from bot.minutes.texts import Kind
from bot.ports import Transaction

_Found = tuple[MinutesPart, CorrectionKind, int | None]
"""A changed part, what has changed in it, and the id of the item."""
_OF_MEETING: Mapping[FactKind, _Found] = {
    FactKind.CHAIR: (MinutesPart.MEETING, CorrectionKind.CHAIR, None),
    FactKind.PLACE: (MinutesPart.MEETING, CorrectionKind.MEETING, None),
    FactKind.ATTENDANCE: (MinutesPart.ATTENDANCE, CorrectionKind.ATTENDANCE, None),
    FactKind.APOLOGY: (MinutesPart.ATTENDANCE, CorrectionKind.ATTENDANCE, None),
    FactKind.GUEST: (MinutesPart.ATTENDANCE, CorrectionKind.ATTENDANCE, None),
}
_OF_PART = {
    MinutesPart.MEETING: CorrectionKind.MEETING,
    MinutesPart.ATTENDANCE: CorrectionKind.ATTENDANCE,
    MinutesPart.AGENDA: CorrectionKind.DISCUSSION,
    MinutesPart.UPDATES: CorrectionKind.REPORT,
    MinutesPart.DECISIONS: CorrectionKind.DECISION,
    MinutesPart.VOTES: CorrectionKind.RESULTS,
    MinutesPart.ELECTIONS: CorrectionKind.RESULTS,
    MinutesPart.ACTIONS: CorrectionKind.ACTION,
}


@dataclass(frozen=True, slots=True)
class Unsent:
    corrections: list[Correction]
    """in the order of the agenda"""
    places: Collection[tuple[MinutesPart, int]]
    """each corrected part with the number of the item, or with 0"""


def find_unsent(tx: Transaction, minutes: Minutes) -> Unsent:
    meeting = read_meeting(tx, minutes.meeting_id)
    found = [_name_difference(tx, meeting, one) for one in list_differences(tx, minutes)]
    if has_changed_result(tx, minutes):
        found += [(part, CorrectionKind.RESULTS, None) for part in (MinutesPart.VOTES, MinutesPart.ELECTIONS)]
    numbers = number_items(tx, meeting)
    numbered = [(part, Correction(change, int(numbers.get(item, 0)))) for part, change, item in found]
    corrections = sorted({correction for _, correction in numbered}, key=_rank)
    return Unsent(corrections, {(part, correction.item) for part, correction in numbered})


def _rank(correction: Correction) -> tuple[bool, int, int]:
    return not correction.item, correction.item, list(CorrectionKind).index(correction.change)


def _name_difference(tx: Transaction, meeting: Meeting, difference: Difference) -> _Found:
    fact = difference.fact
    if fact.kind in _OF_MEETING:
        return _OF_MEETING[fact.kind]
    if fact.kind is FactKind.TEXT:
        kind, _, subject = fact.key.split()[0].partition("-")
        return _name_text(tx, meeting, Kind(kind), subject)
    if fact.kind is FactKind.ACTION:
        change = _choose(
            difference, CorrectionKind.NEW_ACTION, CorrectionKind.ACTION, CorrectionKind.WITHDRAWN_ACTION
        )
        return MinutesPart.ACTIONS, change, expect(tx.actions.get_including_withdrawn(int(fact.key))).item_id
    entry = expect(tx.decisions.get_by_id(int(fact.key)))
    if not entry.is_decision:
        return MinutesPart.AGENDA, CorrectionKind.DISCUSSION, entry.item_id
    change = _choose(
        difference, CorrectionKind.NEW_DECISION, CorrectionKind.DECISION, CorrectionKind.WITHDRAWN_DECISION
    )
    return MinutesPart.DECISIONS, change, entry.item_id


def _choose(
    difference: Difference, new: CorrectionKind, changed: CorrectionKind, withdrawn: CorrectionKind
) -> CorrectionKind:
    if difference.before is None:
        return new
    return changed if difference.after else withdrawn


def _name_text(tx: Transaction, meeting: Meeting, kind: Kind, subject: str) -> _Found:
    match kind:
        case Kind.PART:
            return MinutesPart(subject), _OF_PART[MinutesPart(subject)], None
        case Kind.TITLE | Kind.DISCUSSION:
            return MinutesPart.AGENDA, CorrectionKind(kind.value), int(subject)
        case Kind.ACTION:
            return (
                MinutesPart.ACTIONS,
                CorrectionKind.ACTION,
                expect(tx.actions.get_including_withdrawn(int(subject))).item_id,
            )
        case Kind.DECISION:
            decisions = (entry for entry in tx.decisions.of_meeting(meeting.id) if entry.is_decision)
            item_ids = {entry.reference: entry.item_id for entry in decisions}
            return MinutesPart.DECISIONS, CorrectionKind.DECISION, item_ids.get(subject)
        case Kind.REPORT | Kind.REQUEST:
            for minuted in list_minuted_items(tx, meeting):
                if any(report.id == int(subject) for report in minuted.reports):
                    return MinutesPart.AGENDA, CorrectionKind.REPORT, minuted.item.id
            return MinutesPart.UPDATES, CorrectionKind.REPORT, None
