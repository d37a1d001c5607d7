"""What a version of the minutes contains, and how it is stored."""

from __future__ import annotations

import json
from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from bot.domain.meetings.corrections import Correction, CorrectionKind
from bot.domain.meetings.minutes import MinutesPart
from bot.domain.spelling import canonical_json
from bot.minutes.cards.parts import ORDER
from bot.minutes.cards.summary import read_summary
from bot.minutes.earlier_versions import apply_correction, replace_words, strikes_words
from bot.reply_json import from_json, to_json
from bot.views import Card, Language


@dataclass(frozen=True, slots=True)
class Content:
    """The content of a version: its parts in each language.

    It is stored as text, so that later versions of the software cannot change it. People are stored by id.
    """

    parts: Mapping[MinutesPart, Sequence[Card]]
    corrections: Mapping[tuple[MinutesPart, Language], str]
    """only in versions of earlier releases"""
    outcomes: Sequence[Card] = ()
    """a summary and what was decided, in each language. Early versions have none, and keep their layout"""
    results: Sequence[str] | None = None
    overturns: int | None = None
    entries: Sequence[str] | None = None
    typed_names: Mapping[str, Sequence[str]] | Sequence[str] | None = None
    """the names that visitors must not read, by label; releases stored a list. None if nothing is hidden"""
    replaced: frozenset[tuple[MinutesPart, Language]] = frozenset()
    """the parts that the secretariat has replaced as a whole"""
    changes: Sequence[Correction] = ()
    """the corrections with which it was sent to the voters"""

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
        if self.typed_names is not None:
            stored["typed_names"] = self.typed_names
        if self.replaced:
            stored["replaced"] = sorted(self.replaced)
        if self.changes:
            stored["changes"] = [[one.change, one.item] for one in self.changes]
        if self.overturns:
            stored["overturns"] = self.overturns
        return canonical_json(stored)

    def find_outcomes(self, language: Language) -> Card | None:
        return _choose_card(self.outcomes, language) if self.outcomes else None

    def list_parts(self, language: Language) -> list[tuple[MinutesPart, Card]]:
        """The parts that are not empty, in their order."""
        parts = ((which, self.part(which, language)) for which in (ORDER if self.outcomes else MinutesPart))
        return [(which, card) for which, card in parts if card.body]

    @property
    def has_earlier_layout(self) -> bool:
        """Whether it prints every item with its purpose, as earlier releases did."""
        return not any(map(read_summary, self.outcomes))

    @property
    def hides_words(self) -> bool:
        """Whether the stored text has typed names, or words that a correction has taken out."""
        return self.typed_names is not None or any(
            strikes_words(self.find_drafted(*key), text) for key, text in self.corrections.items()
        )

    def find_drafted(self, which: MinutesPart, language: Language) -> Card:
        return _choose_card(self.parts[which], language)

    def part(self, which: MinutesPart, language: Language) -> Card:
        """A part in a language, or in the first one available. A correction replaces its text."""
        card = self.find_drafted(which, language)
        correction = self.corrections.get((which, card.language))
        if correction is None:
            return card
        return apply_correction(card, correction) if self.outcomes else replace_words(card, correction)


def _choose_card(cards: Sequence[Card], language: Language) -> Card:
    return next((card for card in cards if card.language == language), cards[0])


def read_content(content: str) -> Content:
    stored = json.loads(content)
    return Content(
        {MinutesPart(part): from_json(cards) for part, cards in stored["parts"].items()},
        {(MinutesPart(part), language): text for part, language, text in stored["corrections"]},
        tuple(map(from_json, stored.get("outcomes", {}).values())),
        stored.get("results"),
        stored.get("overturns"),
        stored.get("entries"),
        stored.get("typed_names"),
        frozenset((MinutesPart(part), language) for part, language in stored.get("replaced", ())),
        tuple(Correction(CorrectionKind(change), item) for change, item in stored.get("changes", ())),
    )
