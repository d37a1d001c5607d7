"""Records decisions, and corrects decisions and notes."""

from __future__ import annotations

from bot.domain.keys import Key
from bot.domain.meetings.decisions import Entry, EntryKind
from bot.domain.meetings.hands import HandCount, Headcount
from bot.facts.channels import show_to_community
from bot.minutes.versions import recheck_automatic_publishing
from bot.ports import Transaction


def add_decision(
    tx: Transaction,
    meeting_id: int,
    text: str,
    by: int,
    item_id: int | None = None,
    count: HandCount | None = None,
    headcount: Headcount | None = None,
) -> Entry:
    entry = tx.decisions.add(meeting_id, EntryKind.DECISION, text, by, item_id, count, headcount)
    show_to_community(tx, Key.DECISION.of(entry.id))
    _follow_entry(tx, entry, "room-decided", Key.DECISION.of(entry.id), by)
    return entry


def correct_entry(tx: Transaction, before: Entry, text: str, count: HandCount | None, by: int) -> Entry:
    entry = tx.decisions.correct(before.id, text, by, count)
    _follow_entry(tx, entry, f"{entry.kind}-corrected", Key.DECISION.of(entry.id), by)
    return entry


def _follow_entry(tx: Transaction, entry: Entry, event: str, subject: str, by: int) -> None:
    recheck_automatic_publishing(tx, entry.meeting_id)
    facts = {"number": entry.reference, "text": tx.log.store_quote(entry.text, by)}
    if entry.count and not entry.is_withdrawn:
        facts["hands"] = entry.count.to_json()
    tx.log.append(event, subject, facts, by)
