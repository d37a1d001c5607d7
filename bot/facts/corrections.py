"""Finds the unsent corrections of minutes. It compares facts and not wording, so an upgrade is none."""

from __future__ import annotations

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
    before: MinutedFact | None
    after: MinutedFact | None

    @property
    def fact(self) -> MinutedFact:
        return expect(self.after or self.before)


def list_present_facts(tx: Transaction, meeting_id: int) -> Iterator[MinutedFact]:
    meeting = read_meeting(tx, meeting_id)
    yield MinutedFact(FactKind.CHAIR, text=meeting.chair or "")
    yield MinutedFact(FactKind.PLACE, text=meeting.place or "")
    yield MinutedFact(FactKind.ATTENDANCE, detail=str(len(tx.attendance.of_meeting(meeting_id))))
    for number, apology in tx.sign_ups.list_late_apologies(meeting).items():
        yield MinutedFact(
            FactKind.APOLOGY, str(number), None, str(apology.organisation_id), apology.member_id
        )
    for guest in tx.guests.of_meeting(meeting_id):
        if guest.has_come:
            yield MinutedFact(FactKind.GUEST, str(guest.id), detail=expect(guest.presence).value)
    for entry in tx.decisions.of_meeting(meeting_id):
        if entry.text:
            yield MinutedFact(FactKind.ENTRY, str(entry.id), entry.text, _write_detail(entry))
    for text in tx.minute_texts.of_meeting(meeting_id):
        yield MinutedFact(FactKind.TEXT, f"{text.key} {text.language}", text.text, text.source)
    for action in tx.days.list_actions(meeting_id):
        owner_id = action.member_id or None
        yield MinutedFact(FactKind.ACTION, str(action.id), action.text, "", owner_id, action.due_at)


def _write_detail(entry: Entry) -> str:
    if entry.count:
        return entry.count.to_json()
    return "" if entry.is_markdown(entry.version) else PLAIN_TEXT_DETAIL


def keep_present_facts(tx: Transaction, meeting_id: int) -> None:
    """Makes today's facts the ones against which corrections are found."""
    tx.minutes.set_facts(meeting_id, [*list_present_facts(tx, meeting_id)])


def list_differences(tx: Transaction, minutes: Minutes) -> list[Difference]:
    """The facts that have changed since the latest version. Published minutes have none."""
    before = {(fact.kind, fact.key): fact for fact in tx.minutes.list_facts(minutes.meeting_id)}
    if not before:
        return []
    after = {(fact.kind, fact.key): fact for fact in list_present_facts(tx, minutes.meeting_id)}
    pairs = (Difference(before.get(key), after.get(key)) for key in sorted({*before, *after}))
    return [pair for pair in pairs if pair.before != pair.after and _has_effect(tx, minutes, pair)]


def _has_effect(tx: Transaction, minutes: Minutes, difference: Difference) -> bool:
    """False for a repeated mark, and for a text that was written and taken back."""
    fact = difference.fact
    if fact.kind is FactKind.ATTENDANCE:
        marks = tx.attendance.of_meeting(minutes.meeting_id)
        return _sum_up(marks[: int(expect(difference.before).detail)]) != _sum_up(marks)
    if fact.kind is FactKind.APOLOGY:
        return _has_changed_apology(tx, minutes, difference)
    if fact.kind is FactKind.TEXT and difference.before is None and fact.text is None:
        return minutes.latest.has_overlay  # it may take back the correction of an earlier release
    return True


def _has_changed_apology(tx: Transaction, minutes: Minutes, difference: Difference) -> bool:
    """An erasure is no correction. Nor is an answer that an earlier release has stored before the version."""
    fact = difference.fact
    if difference.after is None:
        return tx.erasures.is_existing_member(expect(fact.member_id))
    apologies = tx.sign_ups.list_late_apologies(read_meeting(tx, minutes.meeting_id))
    return apologies[int(fact.key)].at >= minutes.latest.at


def _sum_up(marks: Sequence[Mark]) -> tuple[object, Mapping[tuple[int, int], str]]:
    people = {(mark.session_id, mark.member_id): mark.presence for mark in marks if mark.member_id}
    return find_presences_by_session(marks), people
