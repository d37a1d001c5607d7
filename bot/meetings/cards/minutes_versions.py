"""What a version of the minutes contains, and how it is stored."""

from __future__ import annotations

import json
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, replace

from bot.domain.meetings.decisions import Entry
from bot.domain.meetings.meetings import Meeting
from bot.domain.meetings.minutes import Minutes, MinutesState, Part
from bot.domain.meetings.rewording import Change, Wording, follow_facts, list_displaced, strikes_words
from bot.domain.spelling import canonical_json
from bot.facts.decisions import list_decisions
from bot.facts.minutes import list_entry_versions, list_results, needs_new_version, read_minutes_state
from bot.meetings.cards.minutes_corrections import (
    apply_correction,
    digest_text,
    list_headings,
    list_lines,
    tidy_lines,
    write_part,
)
from bot.meetings.cards.minutes_decisions import read_decisions, restore_references, reword_decision
from bot.meetings.cards.minutes_headings import identify_items, list_written_items, renew_headings
from bot.meetings.cards.minutes_parts import ORDER, render_minutes_part
from bot.meetings.cards.minutes_summary import read_summary, render_outcomes
from bot.phrases import Speech
from bot.ports import Transaction
from bot.reply_json import from_json, to_json
from bot.views import Card, Language, Text

Corrections = Mapping[tuple[Part, Language], str]


@dataclass(frozen=True, slots=True)
class Content:
    """The content of a version: drafted parts in each language, and corrections by the secretariat.

    It is stored as text, so that later versions of the software cannot change it. People are stored by id.
    """

    parts: Mapping[Part, Sequence[Card]]
    corrections: Corrections
    outcomes: Sequence[Card] = ()
    """a summary and what was decided, in each language. Early versions have none, and keep their layout"""
    results: Sequence[str] | None = None
    overturns: int | None = None
    entries: Sequence[str] | None = None
    untranslated: frozenset[tuple[Language, str]] = frozenset()
    """the digests of lines that a correction in another language has put here"""
    uncorrected: frozenset[tuple[Part, Language]] = frozenset()
    """the parts that lack a correction, because it was made in another language and needs a translation"""
    typed_names: Sequence[str] | None = None
    """the names that the public edition hides. None if it hides no name and no mail address"""
    reworded: frozenset[tuple[str, int]] = frozenset()
    """the versions of decisions that corrections of the minutes have made, each with its reference"""

    def to_json(self) -> str:
        stored: dict[str, object] = {
            "parts": {part: to_json(tuple(cards)) for part, cards in self.parts.items()},
            "corrections": [[*key, text] for key, text in sorted(self.corrections.items())],
        }
        if self.outcomes:
            outcomes = {card.language: to_json(card) for card in self.outcomes}
            stored |= {"outcomes": outcomes, "results": self.results}
        if self.entries is not None:
            stored["entries"] = self.entries
        if self.untranslated:
            stored["untranslated"] = sorted(map(list, self.untranslated))
        if self.uncorrected:
            stored["uncorrected"] = sorted(map(list, self.uncorrected))
        if self.typed_names is not None:
            stored["typed_names"] = self.typed_names
        if self.reworded:
            stored["reworded"] = sorted(self.reworded)
        if self.overturns:
            stored["overturns"] = self.overturns
        return canonical_json(stored)

    def find_outcomes(self, language: Language) -> Card | None:
        return _choose_card(self.outcomes, language) if self.outcomes else None

    def list_parts(self, language: Language) -> list[tuple[Part, Card]]:
        """The parts that are not empty, in their order."""
        parts = ((which, self.part(which, language)) for which in (ORDER if self.outcomes else Part))
        return [(which, card) for which, card in parts if card.body]

    @property
    def has_earlier_layout(self) -> bool:
        """Whether it prints every item with its purpose, as earlier releases did."""
        return not any(map(read_summary, self.outcomes))

    @property
    def hides_words(self) -> bool:
        """Whether the stored text has typed names, or words that a correction has taken out."""
        return self.typed_names is not None or any(
            strikes_words(Change(write_part(self.find_drafted(*key)), text))
            for key, text in self.corrections.items()
        )

    def find_drafted(self, which: Part, language: Language) -> Card:
        return _choose_card(self.parts[which], language)

    def part(self, which: Part, language: Language) -> Card:
        """A part in a language, or in the first one available. A correction replaces its text."""
        card = self.find_drafted(which, language)
        correction = self.corrections.get((which, card.language))
        if correction is None:
            return card
        if self.outcomes:
            return apply_correction(card, correction)
        tables = (element for element in card.body if not isinstance(element, Text))
        words = (Text((line,), card.language) for line in correction.splitlines() if line.strip())
        return replace(card, body=(*words, *tables))

    def read_wording(self, which: Part, language: Language) -> Wording:
        return Wording(list_lines(self.find_drafted(which, language)), list_lines(self.part(which, language)))

    def with_lines(self, which: Part, language: Language, lines: Sequence[str]) -> Content:
        corrections = {**self.corrections, (which, language): "\n".join(lines)}
        if list(lines) == list_lines(self.find_drafted(which, language)):
            del corrections[which, language]
        return replace(self, corrections=corrections)

    def read_decisions(self, language: Language) -> dict[str, str]:
        """The present words of the decisions, by reference. Lines with the same one are joined."""
        texts: dict[str, str] = {}
        for reference, text in read_decisions(self._render_decisions(language)):
            texts[reference] = f"{texts[reference]}\n{text}" if reference in texts else text
        return texts

    def _render_decisions(self, language: Language) -> Card:
        wording = self.read_wording(Part.DECISIONS, language)
        lines = restore_references(wording.present, wording.drafted)
        return apply_correction(self.find_drafted(Part.DECISIONS, language), "\n".join(lines))

    def with_decision(self, reference: str, text: str) -> Content:
        """Gives a decision its recorded text. If that replaces a translation, a new one is asked for."""
        cards = [reword_decision(card, reference, text) for card in self.parts[Part.DECISIONS]]
        content = replace(self, parts={**self.parts, Part.DECISIONS: cards})
        for drafted in self.parts[Part.DECISIONS]:
            language = drafted.language
            present = reword_decision(self._render_decisions(language), reference, text)
            recorded = ("", text, dict(read_decisions(drafted)).get(reference, ""))
            own = tidy_lines(self.read_decisions(language).get(reference, ""))
            if text and own not in map(tidy_lines, recorded):
                content = _ask_for_translation(content, f"{reference}. {text}", language)
            content = content.with_lines(Part.DECISIONS, language, list_lines(present))
        return content


def _ask_for_translation(content: Content, decision: str, language: Language) -> Content:
    marks = {(language, digest_text(line)) for line in decision.splitlines()}
    return replace(
        content,
        untranslated=content.untranslated | marks,
        uncorrected=content.uncorrected | {(Part.DECISIONS, language)},
    )


def _choose_card(cards: Sequence[Card], language: Language) -> Card:
    return next((card for card in cards if card.language == language), cards[0])


def read_content(content: str) -> Content:
    stored = json.loads(content)
    return Content(
        {Part(part): from_json(cards) for part, cards in stored["parts"].items()},
        {(Part(part), language): text for part, language, text in stored["corrections"]},
        tuple(map(from_json, stored.get("outcomes", {}).values())),
        stored.get("results"),
        stored.get("overturns"),
        stored.get("entries"),
        frozenset((language, digest) for language, digest in stored.get("untranslated", ())),
        frozenset((Part(part), language) for part, language in stored.get("uncorrected", ())),
        stored.get("typed_names"),
        frozenset((reference, version) for reference, version in stored.get("reworded", ())),
    )


def draft_content(
    tx: Transaction, meeting: Meeting, minutes: Minutes | None, speeches: Iterable[Speech]
) -> Content:
    """The minutes by the present facts, in the languages of `speeches`. Corrections stay."""
    spoken = tuple(speeches)
    before = read_content(minutes.latest.content) if minutes else Content({}, {})
    numbers = {speech.language: _identify_items(tx, meeting, before, speech) for speech in spoken}
    kept = {
        number
        for code in numbers
        if numbers[code]
        for number in list_written_items(before.read_wording(Part.AGENDA, code), numbers[code])
    }
    parts = {
        which: [render_minutes_part(tx, meeting, which, speech, kept) for speech in spoken] for which in Part
    }
    outcomes = [render_outcomes(tx, meeting, speech) for speech in spoken]
    content = Content(
        parts, {}, outcomes, list_results(tx, meeting), entries=list_entry_versions(tx, meeting)
    )
    if minutes is None:
        return content
    before = _follow_decisions(before, list_decisions(tx, meeting))
    languages = {speech.language for speech in spoken}
    corrections = {key: text for key, text in before.corrections.items() if key[1] not in languages}
    for language in languages & {language for _, language in before.corrections}:
        corrections |= _follow_facts(before, content, language, numbers[language])
    is_agreed = read_minutes_state(tx, minutes) is MinutesState.AGREED
    overturns = minutes.calls[-1] if is_agreed and needs_new_version(tx, minutes) else before.overturns
    return replace(
        content,
        corrections=corrections,
        overturns=overturns,
        untranslated=before.untranslated,
        uncorrected=before.uncorrected,
        typed_names=before.typed_names,
        reworded=before.reworded,
    )


def _follow_decisions(before: Content, decisions: Iterable[Entry]) -> Content:
    """The last version with the present text of each of its decisions."""
    drafted = dict(read_decisions(before.parts[Part.DECISIONS][0]))
    content = before
    for decision in decisions:
        if drafted.get(decision.reference, decision.text) != decision.text:
            content = content.with_decision(decision.reference, decision.text)
    return content


def _identify_items(tx: Transaction, meeting: Meeting, before: Content, speech: Speech) -> dict[str, str]:
    """The present numbers of the headings in a corrected agenda; empty without a correction."""
    if (Part.AGENDA, speech.language) not in before.corrections:
        return {}
    drafted = before.find_drafted(Part.AGENDA, speech.language)
    return identify_items(tx, meeting, drafted, speech, has_all_items=before.has_earlier_layout)


def _follow_facts(
    before: Content, drafted: Content, language: Language, numbers: Mapping[str, str]
) -> Corrections:
    """The corrections in one language for a new draft. They follow a line that moves to another part."""
    was = {which: list_lines(before.find_drafted(which, language)) for which in Part}
    now = {which: list_lines(drafted.find_drafted(which, language)) for which in Part}
    own = {which: text.splitlines() for (which, code), text in before.corrections.items() if code == language}
    if numbers and before.has_earlier_layout:
        headings = list_headings(drafted.find_drafted(Part.AGENDA, language))
        agenda = renew_headings(Wording(was[Part.AGENDA], own[Part.AGENDA]), numbers, headings)
        was[Part.AGENDA] = list(agenda.drafted)
        own[Part.AGENDA] = list(agenda.present)
    if Part.DECISIONS in own:
        own[Part.DECISIONS] = restore_references(own[Part.DECISIONS], was[Part.DECISIONS])
    displaced = [change for which in own for change in list_displaced(own[which], was[which], now[which])]
    corrections = {}
    for which in Part:
        lines = follow_facts(own.get(which, was[which]), was[which], now[which], displaced)
        if lines != now[which]:
            corrections[which, language] = "\n".join(lines)
    return corrections
