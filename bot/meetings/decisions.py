"""Corrects decisions and notes. A decision that is reworded in the minutes takes these words."""

from __future__ import annotations

from dataclasses import replace

from bot.domain.keys import Key
from bot.domain.meetings.decisions import Entry
from bot.domain.meetings.meetings import Meeting
from bot.domain.meetings.minutes import Part
from bot.domain.text_limits import check_words
from bot.facts.decisions import list_decisions, list_recorded_decisions
from bot.facts.minutes import name_entry_version
from bot.meetings.cards.minutes_decisions import read_decisions
from bot.meetings.cards.minutes_versions import Content
from bot.meetings.minutes import follow_changed_entry
from bot.ports import Transaction
from bot.views import Language


def correct_entry(tx: Transaction, before: Entry, text: str, by: int) -> Entry:
    entry = tx.decisions.correct(before.id, text, by)
    key = Key.DECISION.of(entry.id)
    tx.slots.touch(key)
    follow_changed_entry(tx, entry.meeting_id)
    facts = {"number": entry.reference, "text": tx.log.quote(text, by)}
    tx.log.append(f"{entry.kind}-corrected", key, facts, by)
    return entry


def record_rewordings(
    tx: Transaction, meeting: Meeting, before: Content, after: Content, language: Language, by: int
) -> Content:
    """Corrects or withdraws the decisions that `after` has changed, and returns it with their versions."""
    content = after
    deleted = list_deleted(tx, meeting, before, after, language)
    for decision in list_recorded_decisions(tx, meeting):
        if decision in deleted:
            corrected = correct_entry(tx, decision, "", by)
            up_to_date = []
        elif (text := _find_new_words(before, after, decision, language)) and text != decision.text:
            corrected = correct_entry(tx, decision, check_words(text), by)
            up_to_date = _list_reworded_languages(before, after, decision.reference)
        else:
            continue
        content = content.with_decision(decision.reference, corrected.text, up_to_date)
        content = _note_version(content, decision, corrected)
    return content


def list_deleted(
    tx: Transaction, meeting: Meeting, before: Content, after: Content, language: Language
) -> list[Entry]:
    """The decisions whose lines a correction has deleted."""
    listed = (one for one in list_decisions(tx, meeting) if before.read_decision(one.reference, language))
    return [one for one in listed if not after.read_decision(one.reference, language)]


def _find_new_words(before: Content, after: Content, decision: Entry, language: Language) -> str | None:
    """None while a language still has the recorded words, because the others then translate them."""
    reference = decision.reference
    if decision.is_withdrawn:
        return after.read_decision(reference, language)
    wordings = []
    for card in before.parts[Part.DECISIONS]:
        recorded = dict(read_decisions(card)).get(reference)
        was = before.read_decision(reference, card.language)
        now = after.read_decision(reference, card.language)
        if recorded is None or now == recorded:
            return None
        if was == recorded:
            wordings.append(now)
    return next(iter(wordings), None)


def _list_languages(content: Content) -> list[Language]:
    return [card.language for card in content.parts[Part.DECISIONS]]


def _list_reworded_languages(before: Content, after: Content, reference: str) -> list[Language]:
    codes = _list_languages(before)
    return [
        code
        for code in codes
        if after.read_decision(reference, code) != before.read_decision(reference, code)
    ]


def _note_version(content: Content, before: Entry, after: Entry) -> Content:
    """Notes that the minutes have made this version, so that it needs no new draft."""
    entries = content.entries
    if entries is not None and (before.is_withdrawn or name_entry_version(before) in entries):
        others = [name for name in entries if name != name_entry_version(before)]
        entries = others if after.is_withdrawn else sorted([*others, name_entry_version(after)])
    return replace(content, entries=entries, reworded=content.reworded | {(after.reference, after.version)})


def prepare_undoing(tx: Transaction, meeting: Meeting, content: Content) -> Content:
    """The same text, as a correction of the words that decisions had before the minutes reworded them."""
    for decision in list_recorded_decisions(tx, meeting):
        for wording in reversed(tx.decisions.earlier_wordings(decision.id)):
            if (decision.reference, wording.number + 1) not in content.reworded:
                break
            content = content.with_decision(decision.reference, wording.text, _list_languages(content))
    return content
