"""Writes the notes on an agenda item, which become part of the minutes."""

from __future__ import annotations

from bot.domain.keys import Key
from bot.domain.meetings.agenda import Item
from bot.domain.meetings.decisions import Entry, EntryKind, join_notes
from bot.domain.meetings.notes import MAX_NOTES_LENGTH
from bot.domain.text_limits import check_text
from bot.minutes.versions import follow_changed_entry
from bot.ports import Transaction


def add_discussion(tx: Transaction, item: Item, text: str, by: int) -> Entry:
    """Adds a paragraph to the notes on an item."""
    notes = f"{join_notes(tx.decisions.lock_notes(item))}\n\n{text}"
    return write_notes(tx, item, check_text(notes, MAX_NOTES_LENGTH), by)


def write_notes(tx: Transaction, item: Item, text: str, by: int, *, is_correction: bool = False) -> Entry:
    """Replaces the notes on an item, whichever editor is used. A correction keeps the earlier text."""
    stored = tx.decisions.lock_notes(item)
    if stored:
        notes, *others = stored
        for point in (point for point in others if point.text):
            tx.decisions.correct(point.id, "", by)
        if is_correction or not notes.is_markdown(notes.version):
            tx.decisions.correct(notes.id, text, by)
            tx.log.append("discussion-corrected", Key.DECISION.of(notes.id), {"number": notes.reference}, by)
    else:
        notes = tx.decisions.add(item.meeting_id, EntryKind.DISCUSSION, text, by, item.id)
        tx.log.append("discussion-noted", Key.ITEM.of(item.id), {"number": notes.reference}, by)
    follow_changed_entry(tx, item.meeting_id)
    return tx.decisions.save_notes(notes.id, text)
