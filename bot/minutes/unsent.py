"""Finds what has been corrected in the minutes since they were sent for review, and where.

With the latest version, Plenary has saved a snapshot of the facts behind it, such as the chair, each decision
and each reworded text. A `Difference` is one fact as it was then (`before`) and as it is now (`after`). The
`key` of a decision, a note or an action item is its id.

Each difference is classified by its part of the minutes, its kind of change and its agenda item. Messages
list these corrections, and `sent_content.py` drafts only the affected parts again.
"""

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
from bot.minutes.texts import TextKind
from bot.ports import Transaction

_LocatedChange = tuple[MinutesPart, CorrectionKind, int | None]
"""A changed part, what has changed in it, and the id of the agenda item or None."""
_CHANGE_BY_FACT_KIND: Mapping[FactKind, _LocatedChange] = {
    FactKind.CHAIR: (MinutesPart.MEETING, CorrectionKind.CHAIR, None),
    FactKind.PLACE: (MinutesPart.MEETING, CorrectionKind.MEETING, None),
    FactKind.HOURS: (MinutesPart.MEETING, CorrectionKind.MEETING, None),
    FactKind.ATTENDANCE: (MinutesPart.ATTENDANCE, CorrectionKind.ATTENDANCE, None),
    FactKind.APOLOGY: (MinutesPart.ATTENDANCE, CorrectionKind.ATTENDANCE, None),
    FactKind.GUEST: (MinutesPart.ATTENDANCE, CorrectionKind.ATTENDANCE, None),
}
"""The facts that concern the whole meeting, and no agenda item."""
_CHANGE_BY_PART = {
    MinutesPart.MEETING: CorrectionKind.MEETING,
    MinutesPart.ATTENDANCE: CorrectionKind.ATTENDANCE,
    MinutesPart.AGENDA: CorrectionKind.DISCUSSION,
    MinutesPart.UPDATES: CorrectionKind.REPORT,
    MinutesPart.DECISIONS: CorrectionKind.DECISION,
    MinutesPart.VOTES: CorrectionKind.RESULTS,
    MinutesPart.ELECTIONS: CorrectionKind.RESULTS,
    MinutesPart.ACTIONS: CorrectionKind.ACTION,
}
"""The kind of change that it is to replace the whole text of a part."""


@dataclass(frozen=True, slots=True)
class UnsentCorrections:
    corrections: list[Correction]
    """In the order of the agenda. Those without an item come last."""
    locations: Collection[tuple[MinutesPart, int]]
    """Each corrected part with the number of the agenda item, or with 0 if there is none."""


def find_unsent_corrections(
    tx: Transaction, minutes: Minutes, *, includes_results: bool = True
) -> UnsentCorrections:
    """Without `includes_results`, it leaves out the results that have changed since the latest version."""
    meeting = read_meeting(tx, minutes.meeting_id)
    changes = [_classify_difference(tx, meeting, difference) for difference in list_differences(tx, minutes)]
    if includes_results and has_changed_result(tx, minutes):
        changes += [
            (part, CorrectionKind.RESULTS, None) for part in (MinutesPart.VOTES, MinutesPart.ELECTIONS)
        ]
    numbers = number_items(tx, meeting)
    corrections = set()
    locations = set()
    for part, change, item_id in changes:
        item_number = int(numbers.get(item_id, 0))
        corrections.add(Correction(change, item_number))
        locations.add((part, item_number))
    return UnsentCorrections(sorted(corrections, key=_sort_key), locations)


def _sort_key(correction: Correction) -> tuple[bool, int, int]:
    return not correction.item, correction.item, list(CorrectionKind).index(correction.change)


def _classify_difference(tx: Transaction, meeting: Meeting, difference: Difference) -> _LocatedChange:
    fact = difference.fact
    if fact.kind in _CHANGE_BY_FACT_KIND:
        return _CHANGE_BY_FACT_KIND[fact.kind]
    if fact.kind is FactKind.TEXT:
        # The fact's key is the text's key and its language, such as "report-7 fr".
        kind, _, subject = fact.key.split()[0].partition("-")
        return _classify_text(tx, meeting, TextKind(kind), subject)
    if fact.kind is FactKind.ACTION:
        change = _choose_change(
            difference, CorrectionKind.NEW_ACTION, CorrectionKind.ACTION, CorrectionKind.WITHDRAWN_ACTION
        )
        action = expect(tx.actions.get_including_withdrawn(int(fact.key)))
        return MinutesPart.ACTIONS, change, action.item_id
    # The fact is an entry: a decision, or the notes on a discussion.
    entry = expect(tx.decisions.get_by_id(int(fact.key)))
    if not entry.is_decision:
        return MinutesPart.AGENDA, CorrectionKind.DISCUSSION, entry.item_id
    change = _choose_change(
        difference, CorrectionKind.NEW_DECISION, CorrectionKind.DECISION, CorrectionKind.WITHDRAWN_DECISION
    )
    return MinutesPart.DECISIONS, change, entry.item_id


def _choose_change(
    difference: Difference, new: CorrectionKind, changed: CorrectionKind, withdrawn: CorrectionKind
) -> CorrectionKind:
    """Returns `new` for an added fact, `changed` for a changed one, and `withdrawn` for a removed one."""
    if difference.before is None:
        return new
    return changed if difference.after else withdrawn


def _classify_text(tx: Transaction, meeting: Meeting, kind: TextKind, subject: str) -> _LocatedChange:
    """Classifies a changed rewording or translation. `kind` and `subject` are the two halves of its key."""
    match kind:
        case TextKind.PART:
            return MinutesPart(subject), _CHANGE_BY_PART[MinutesPart(subject)], None
        case TextKind.TITLE | TextKind.DISCUSSION:
            return MinutesPart.AGENDA, CorrectionKind(kind.value), int(subject)
        case TextKind.ACTION:
            action = expect(tx.actions.get_including_withdrawn(int(subject)))
            return MinutesPart.ACTIONS, CorrectionKind.ACTION, action.item_id
        case TextKind.DECISION:
            decisions = (entry for entry in tx.decisions.of_meeting(meeting.id) if entry.is_decision)
            item_ids = {entry.reference: entry.item_id for entry in decisions}
            return MinutesPart.DECISIONS, CorrectionKind.DECISION, item_ids.get(subject)
        case TextKind.REPORT | TextKind.REQUEST:
            for minuted in list_minuted_items(tx, meeting):
                if any(report.id == int(subject) for report in minuted.reports):
                    return MinutesPart.AGENDA, CorrectionKind.REPORT, minuted.item.id
            # The part `UPDATES` has the reports that belong to no agenda item.
            return MinutesPart.UPDATES, CorrectionKind.REPORT, None
