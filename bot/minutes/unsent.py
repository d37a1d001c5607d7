"""Names the unsent corrections of minutes that were sent round."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from dataclasses import dataclass

from bot.domain.expecting import expect
from bot.domain.meetings.corrections import Change, Correction, FactKind
from bot.domain.meetings.meetings import Meeting
from bot.domain.meetings.minutes import Minutes, Part
from bot.facts.corrections import Difference, list_differences
from bot.facts.meetings import read_meeting
from bot.facts.minutes import has_changed_result
from bot.minutes.cards.parts import list_minuted_items, number_items
from bot.minutes.texts import Kind
from bot.ports import Transaction

_Found = tuple[Part, Change, int | None]
"""A changed part, what has changed in it, and the id of the item."""
_OF_MEETING: Mapping[FactKind, _Found] = {
    FactKind.CHAIR: (Part.MEETING, Change.CHAIR, None),
    FactKind.PLACE: (Part.MEETING, Change.MEETING, None),
    FactKind.ATTENDANCE: (Part.ATTENDANCE, Change.ATTENDANCE, None),
    FactKind.APOLOGY: (Part.ATTENDANCE, Change.ATTENDANCE, None),
    FactKind.GUEST: (Part.ATTENDANCE, Change.ATTENDANCE, None),
}
_OF_PART = {
    Part.MEETING: Change.MEETING,
    Part.ATTENDANCE: Change.ATTENDANCE,
    Part.AGENDA: Change.DISCUSSION,
    Part.UPDATES: Change.REPORT,
    Part.DECISIONS: Change.DECISION,
    Part.VOTES: Change.RESULTS,
    Part.ELECTIONS: Change.RESULTS,
    Part.ACTIONS: Change.ACTION,
}


@dataclass(frozen=True, slots=True)
class Unsent:
    corrections: list[Correction]
    """in the order of the agenda"""
    places: Collection[tuple[Part, int]]
    """each corrected part with the number of the item, or with 0"""


def find_unsent(tx: Transaction, minutes: Minutes) -> Unsent:
    meeting = read_meeting(tx, minutes.meeting_id)
    found = [_name_difference(tx, meeting, one) for one in list_differences(tx, minutes)]
    if has_changed_result(tx, minutes):
        found += [(part, Change.RESULTS, None) for part in (Part.VOTES, Part.ELECTIONS)]
    numbers = number_items(tx, meeting)
    numbered = [(part, Correction(change, int(numbers.get(item, 0)))) for part, change, item in found]
    corrections = sorted({correction for _, correction in numbered}, key=_rank)
    return Unsent(corrections, {(part, correction.item) for part, correction in numbered})


def _rank(correction: Correction) -> tuple[bool, int, int]:
    return not correction.item, correction.item, list(Change).index(correction.change)


def _name_difference(tx: Transaction, meeting: Meeting, difference: Difference) -> _Found:
    fact = difference.fact
    if fact.kind in _OF_MEETING:
        return _OF_MEETING[fact.kind]
    if fact.kind is FactKind.TEXT:
        kind, _, subject = fact.key.split()[0].partition("-")
        return _name_text(tx, meeting, Kind(kind), subject)
    if fact.kind is FactKind.ACTION:
        change = _choose(difference, Change.NEW_ACTION, Change.ACTION, Change.WITHDRAWN_ACTION)
        return Part.ACTIONS, change, expect(tx.actions.get_even_withdrawn(int(fact.key))).item_id
    entry = expect(tx.decisions.get_by_id(int(fact.key)))
    if not entry.is_decision:
        return Part.AGENDA, Change.DISCUSSION, entry.item_id
    change = _choose(difference, Change.NEW_DECISION, Change.DECISION, Change.WITHDRAWN_DECISION)
    return Part.DECISIONS, change, entry.item_id


def _choose(difference: Difference, new: Change, changed: Change, withdrawn: Change) -> Change:
    if difference.before is None:
        return new
    return changed if difference.after else withdrawn


def _name_text(tx: Transaction, meeting: Meeting, kind: Kind, subject: str) -> _Found:
    match kind:
        case Kind.PART:
            return Part(subject), _OF_PART[Part(subject)], None
        case Kind.TITLE | Kind.DISCUSSION:
            return Part.AGENDA, Change(kind.value), int(subject)
        case Kind.ACTION:
            return Part.ACTIONS, Change.ACTION, expect(tx.actions.get_even_withdrawn(int(subject))).item_id
        case Kind.DECISION:
            decisions = (entry for entry in tx.decisions.of_meeting(meeting.id) if entry.is_decision)
            item_ids = {entry.reference: entry.item_id for entry in decisions}
            return Part.DECISIONS, Change.DECISION, item_ids.get(subject)
        case Kind.REPORT | Kind.REQUEST:
            for minuted in list_minuted_items(tx, meeting):
                if any(report.id == int(subject) for report in minuted.reports):
                    return Part.AGENDA, Change.REPORT, minuted.item.id
            return Part.UPDATES, Change.REPORT, None
