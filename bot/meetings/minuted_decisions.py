"""Applies a correction of the minutes to the recorded decisions. Each line is known by its reference."""

from __future__ import annotations

from dataclasses import dataclass, field, replace

from bot.domain.meetings.decisions import Entry
from bot.domain.meetings.meetings import Meeting
from bot.domain.meetings.minutes import Part
from bot.domain.meetings.rewording import pair_lines
from bot.domain.refusal import Refusal
from bot.domain.text_limits import check_words
from bot.facts.decisions import list_decisions, list_recorded_decisions
from bot.facts.minutes import name_entry_version
from bot.meetings.cards.minutes_corrections import digest_text, tidy_lines
from bot.meetings.cards.minutes_decisions import repair_references
from bot.meetings.cards.minutes_versions import Content
from bot.meetings.decisions import add_decision, correct_entry
from bot.ports import Transaction
from bot.views import Language


@dataclass(slots=True)
class DecisionChanges:
    """What a correction in one language does to the decisions, and through them to the other languages."""

    tx: Transaction
    meeting: Meeting
    content: Content
    language: Language
    by: int
    withdrawn: list[Entry] = field(default_factory=list)
    restored: list[Entry] = field(default_factory=list)
    """the decisions that have earlier words again, with these words"""
    continued: list[Entry] = field(default_factory=list)
    """the decisions that have got more lines, which may have been meant as new decisions"""
    doubtful: list[Entry] = field(default_factory=list)
    """the decisions as they were, if words that may be a translation have replaced them"""

    def apply(self, text: str | None, *, is_translation: bool) -> None:
        """Gives the part this text, or with None the drafted one."""
        if text is None and not is_translation:
            self._undo()
        before = self.content
        wording = before.read_wording(Part.DECISIONS, self.language)
        lines = wording.drafted if text is None else repair_references(text.splitlines(), wording)
        typed = before.with_lines(Part.DECISIONS, self.language, lines)
        self.content = replace(typed, uncorrected=typed.uncorrected - {(Part.DECISIONS, self.language)})
        was = before.read_decisions(self.language)
        now = typed.read_decisions(self.language)
        if is_translation:
            self._refuse_missing(was.keys() - now.keys())
        elif text is not None:
            self._follow_lines(was, now)

    def _refuse_missing(self, references: set[str]) -> None:
        for decision in list_decisions(self.tx, self.meeting):
            if decision.reference in references:
                raise Refusal(
                    "Decision {number} is missing in your translation.",
                    number=decision.reference,
                    remedy="Begin each decision with its number.",
                )

    def _follow_lines(self, was: dict[str, str], now: dict[str, str]) -> None:
        recorded = {one.reference: one for one in list_recorded_decisions(self.tx, self.meeting)}
        added = []
        for reference in was | now:
            old = tidy_lines(was.get(reference, ""))
            new = tidy_lines(now.get(reference, ""))
            decision = recorded.get(reference)
            if new == old:
                continue
            if decision is None:
                self.content = self.content.with_decision(reference, "")
                added.append(new)
                continue
            if old and new and self._may_be_translation(decision, old, new):
                self.doubtful.append(decision)
            if new.count("\n") > old.count("\n"):
                self.continued.append(decision)
            self._change(decision, new and check_words(new))
        for text in filter(None, added):
            self._show(add_decision(self.tx, self.meeting.id, check_words(text), self.by))

    def _may_be_translation(self, decision: Entry, old: str, new: str) -> bool:
        """A decision's language is unknown, so only a small change of its own words is beyond doubt."""
        first, *others = self.tx.community.languages
        recorded = tidy_lines(decision.text)
        is_small_change = self.language == first and old == recorded and pair_lines([old], [new])
        return bool(others) and new != recorded and not is_small_change

    def _undo(self) -> None:
        """Gives the decisions the words that they had before corrections of the minutes changed them."""
        for decision in list_recorded_decisions(self.tx, self.meeting):
            texts = {one.number: one.text for one in self.tx.decisions.earlier_wordings(decision.id)}
            version = decision.version
            while (decision.reference, version) in self.content.reworded:
                version -= 1
            if version == decision.version:
                continue
            text = texts.get(version, "")
            if text and text != decision.text:
                self.restored.append(replace(decision, text=text))
            self._change(decision, text)

    def _change(self, decision: Entry, text: str) -> None:
        if text == decision.text:
            return
        if not text:
            self.withdrawn.append(decision)
        # Even the digest of struck words must not stay in the minutes.
        marks = frozenset(mark for mark in self.content.untranslated if mark[1] != _digest_line(decision))
        self.content = replace(self.content, untranslated=marks)
        self._show(correct_entry(self.tx, decision, text, self.by), name_entry_version(decision))

    def _show(self, decision: Entry, replaced: str = "") -> None:
        """Puts a new version into every language. The minutes have made it, so it needs no new draft."""
        content = self.content.with_decision(decision.reference, decision.text)
        languages = {card.language for card in content.parts[Part.DECISIONS]} - {self.language}
        entries = content.entries
        if entries is not None:
            others = [name for name in entries if name != replaced]
            entries = others if decision.is_withdrawn else sorted([*others, name_entry_version(decision)])
        self.content = replace(
            content,
            entries=entries,
            reworded=content.reworded | {(decision.reference, decision.version)},
            untranslated=content.untranslated | {(code, _digest_line(decision)) for code in languages},
        )


def _digest_line(decision: Entry) -> str:
    return digest_text(f"{decision.reference}. {decision.text}".splitlines()[0])
