"""Finds the corrections to a meeting's minutes that have not been sent to the members yet.

With each version of the minutes, Plenary stores a snapshot of the facts behind it (`MinutedFact`): the chair,
the attendance, the decisions and so on. A correction is a difference between that snapshot and the current
facts. The wording that Plenary generates is not compared, so an upgrade does not count as a correction.

An `Entry` is a recorded decision or a note on the discussion. A `TEXT` fact is a reworded title or report, or
a translation; its text is None once it is withdrawn. A late apology is one that was entered after the
meeting. A `Mark` is one record of attendance, from a check-in or a roll-call.
"""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass

from bot.domain.expecting import expect
from bot.domain.meetings.attendance import Mark, find_presences_by_session
from bot.domain.meetings.corrections import PLAIN_TEXT_DETAIL, FactKind, MinutedFact
from bot.domain.meetings.decisions import Entry
from bot.domain.meetings.minutes import Minutes
from bot.facts.meetings import read_meeting
from bot.ports import Transaction


@dataclass(frozen=True, slots=True)
class Difference:
    """One fact in the snapshot and now. `before` is None if it was added, and `after` if it was removed."""

    before: MinutedFact | None
    after: MinutedFact | None

    @property
    def fact(self) -> MinutedFact:
        """The current fact, or the earlier one if it was removed."""
        return expect(self.after or self.before)


def list_current_facts(tx: Transaction, meeting_id: int) -> Iterator[MinutedFact]:
    """Yields the facts that the minutes would state now.

    A fact's `key` tells it from others of its kind. Its `detail` is any further value that has to be
    compared.
    """
    meeting = read_meeting(tx, meeting_id)
    yield MinutedFact(FactKind.CHAIR, text=meeting.chair or "")
    yield MinutedFact(FactKind.PLACE, text=meeting.place or "")
    if meeting.minuted_start and meeting.minuted_end:
        hours = f"{meeting.minuted_start.isoformat()} {meeting.minuted_end.isoformat()}"
        yield MinutedFact(FactKind.HOURS, detail=hours)
    # Attendance is stored as marks. These are only ever added, so their number is enough.
    mark_count = len(tx.attendance.of_meeting(meeting_id))
    yield MinutedFact(FactKind.ATTENDANCE, detail=str(mark_count))
    for apology_id, apology in tx.sign_ups.list_late_apologies(meeting).items():
        yield MinutedFact(
            FactKind.APOLOGY,
            str(apology_id),
            detail=str(apology.organisation_id),
            member_id=apology.member_id,
        )
    for guest in tx.guests.of_meeting(meeting_id):
        if guest.has_come:
            yield MinutedFact(FactKind.GUEST, str(guest.id), detail=expect(guest.presence).value)
    for entry in tx.decisions.of_meeting(meeting_id):
        if entry.text:
            yield MinutedFact(
                FactKind.ENTRY,
                str(entry.id),
                entry.text,
                detail=_format_detail(entry),
                is_rejected=entry.is_rejected,
            )
    for text in tx.minute_texts.of_meeting(meeting_id):
        yield MinutedFact(FactKind.TEXT, f"{text.key} {text.language}", text.text, detail=text.source)
    # `tx.days` gives each action item the owner that the minutes name, even if it was handed over since.
    for action in tx.days.list_actions(meeting_id):
        owner_id = action.member_id or None
        yield MinutedFact(
            FactKind.ACTION, str(action.id), action.text, member_id=owner_id, due_at=action.due_at
        )


def _format_detail(entry: Entry) -> str:
    """Returns the `detail` of a decision or note.

    This is its count of hands if it has one. Otherwise it is "" for Markdown, and `PLAIN_TEXT_DETAIL` for
    plain text.
    """
    if entry.count:
        return entry.count.to_json()
    return "" if entry.is_markdown(entry.version) else PLAIN_TEXT_DETAIL


def save_current_facts(tx: Transaction, meeting_id: int) -> None:
    """Stores the current facts as the snapshot against which corrections are found."""
    tx.minutes.set_facts(meeting_id, [*list_current_facts(tx, meeting_id)])


def list_differences(tx: Transaction, minutes: Minutes) -> list[Difference]:
    """Returns the facts that have changed since the latest version. Published minutes have none."""
    before = {(fact.kind, fact.key): fact for fact in tx.minutes.list_facts(minutes.meeting_id)}
    if not before:
        return []
    after = {(fact.kind, fact.key): fact for fact in list_current_facts(tx, minutes.meeting_id)}
    pairs = (Difference(before.get(key), after.get(key)) for key in sorted({*before, *after}))
    return [pair for pair in pairs if pair.before != pair.after and _has_effect(tx, minutes, pair)]


def _has_effect(tx: Transaction, minutes: Minutes, difference: Difference) -> bool:
    """Whether a difference changes the minutes.

    A repeated attendance mark does not, nor does a text that was written and then withdrawn.
    """
    fact = difference.fact
    if fact.kind is FactKind.ATTENDANCE:
        marks = tx.attendance.of_meeting(minutes.meeting_id)
        earlier_mark_count = int(expect(difference.before).detail)
        return _summarise_attendance(marks[:earlier_mark_count]) != _summarise_attendance(marks)
    if fact.kind is FactKind.APOLOGY:
        return _has_changed_apology(tx, minutes, difference)
    is_written_and_withdrawn = fact.kind is FactKind.TEXT and difference.before is None and fact.text is None
    if is_written_and_withdrawn:
        # Earlier releases stored corrections in the version itself, as an "overlay". If the latest version
        # has an overlay, the withdrawal may undo one of those corrections, and so it counts.
        return minutes.latest.has_overlay
    return True


def _has_changed_apology(tx: Transaction, minutes: Minutes, difference: Difference) -> bool:
    """Whether an added or removed apology is a correction.

    A removed apology counts unless its member was erased. An added one counts unless it is older than the
    latest version of the minutes, which happens if an earlier release stored it.
    """
    fact = difference.fact
    if difference.after is None:
        return tx.erasures.is_existing_member(expect(fact.member_id))
    apologies = tx.sign_ups.list_late_apologies(read_meeting(tx, minutes.meeting_id))
    return apologies[int(fact.key)].at >= minutes.latest.at


def _summarise_attendance(marks: Sequence[Mark]) -> tuple[object, Mapping[tuple[int, int], str]]:
    """Returns the presence of each organisation and of each person per session, for comparison."""
    people = {(mark.session_id, mark.member_id): mark.presence for mark in marks if mark.member_id}
    return find_presences_by_session(marks), people
