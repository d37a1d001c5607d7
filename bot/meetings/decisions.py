"""Corrects decisions and notes. A decision that is reworded in the minutes takes these words."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace

from bot.domain.keys import Key
from bot.domain.meetings.decisions import Entry
from bot.domain.meetings.meetings import Meeting
from bot.domain.meetings.minutes import Part
from bot.domain.text_limits import check_text
from bot.facts.decisions import list_decisions
from bot.facts.minutes import name_entry_version
from bot.meetings.cards.minutes_corrections import apply_correction, write_part
from bot.meetings.cards.minutes_decisions import read_decisions, reword_decisions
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


def record_rewordings(tx: Transaction, meeting: Meeting, before: Content, after: Content, by: int) -> Content:
    """Corrects the decisions that `after` has reworded, and returns it with their new versions."""
    content = after
    for decision in list_decisions(tx, meeting):
        text = _find_new_words(before, after, decision.reference)
        if text and text != decision.text:
            corrected = correct_entry(tx, decision, check_text(text), by)
            content = _follow_decision(content, decision, corrected)
    return content


def _find_new_words(before: Content, after: Content, reference: str) -> str | None:
    """None while a language still has the recorded words, because the others then translate them."""
    wordings = []
    for card in before.parts[Part.DECISIONS]:
        recorded = dict(read_decisions(card)).get(reference)
        was = _read_words(before, card.language, reference)
        now = _read_words(after, card.language, reference)
        if recorded is None or now == recorded:
            return None
        if was == recorded:
            wordings.append(now)
    return next(iter(wordings), None)


def _read_words(content: Content, language: Language, reference: str) -> str | None:
    text = write_part(content.part(Part.DECISIONS, language))
    card = apply_correction(content.find_drafted(Part.DECISIONS, language), text)
    return dict(read_decisions(card)).get(reference)


def _follow_decision(content: Content, before: Entry, after: Entry) -> Content:
    renamed = {name_entry_version(before): name_entry_version(after)}
    return replace(
        _set_drafted(content, {after.reference: after.text}),
        entries=content.entries and sorted(renamed.get(name, name) for name in content.entries),
        reworded=content.reworded | {(after.reference, after.version)},
    )


def prepare_undoing(tx: Transaction, meeting: Meeting, content: Content) -> Content:
    """The same text, as a correction of the words that decisions had before the minutes reworded them."""
    originals = {}
    for decision in list_decisions(tx, meeting):
        for wording in reversed(tx.decisions.earlier_wordings(decision.id)):
            if (decision.reference, wording.number + 1) not in content.reworded:
                break
            originals[decision.reference] = wording.text
    return _set_drafted(content, originals)


def _set_drafted(content: Content, texts: Mapping[str, str]) -> Content:
    """Changes the drafted words of decisions. The minutes read as before in every language."""
    cards = [reword_decisions(card, texts) for card in content.parts[Part.DECISIONS]]
    changed = replace(content, parts={**content.parts, Part.DECISIONS: cards})
    for card in cards:
        text = write_part(content.part(Part.DECISIONS, card.language))
        changed = changed.with_lines(Part.DECISIONS, card.language, text.splitlines())
    return changed
