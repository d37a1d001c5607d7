"""Turns the corrections in a draft of an earlier release into keyed texts, so that it keeps them."""

from __future__ import annotations

from collections.abc import Iterator

from bot.domain.meetings.minute_texts import MinuteText
from bot.domain.meetings.minutes import Edition, Minutes, MinutesPart
from bot.minutes.content import Content, read_content
from bot.minutes.public import select_edition
from bot.minutes.references import read_decisions
from bot.minutes.replaced_parts import write_part
from bot.minutes.texts import Kind, digest_text
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.views import Language


def list_earlier_texts(tx: Transaction, minutes: Minutes | None, l10n: Localizer) -> list[MinuteText]:
    if minutes is None or not (content := read_content(minutes.latest.content)).corrections:
        return []
    if content.has_earlier_layout:  # it has members' updates, which today's minutes must not have
        content = select_edition(tx, minutes.meeting_id, content, Edition.PUBLIC, l10n)
    first = tx.community.languages[0]
    texts: dict[tuple[str, Language], MinuteText] = {}
    for part, language in content.corrections:
        if part is MinutesPart.DECISIONS:
            converted = [*_convert_decisions(content, language, l10n)]
        else:
            original = MinuteText(Kind.PART.of(part), first, _write_text(content, part, first, l10n))
            converted = [_translate_part(content, part, language, original.text or "", l10n), original]
        texts |= {(text.key, text.language): text for text in converted}
    return list(texts.values())


def _write_text(content: Content, part: MinutesPart, language: Language, l10n: Localizer) -> str:
    return write_part(part, content.find_drafted(part, language), l10n, content.part(part, language))


def _translate_part(
    content: Content, part: MinutesPart, language: Language, original: str, l10n: Localizer
) -> MinuteText:
    text = _write_text(content, part, language, l10n)
    return MinuteText(Kind.PART.of(part), language, text, digest_text(original))


def _convert_decisions(content: Content, language: Language, l10n: Localizer) -> Iterator[MinuteText]:
    """Each wording holds until its decision changes. Without the same numbers, the text stays whole."""
    drafted = content.find_drafted(MinutesPart.DECISIONS, language)
    recorded = dict(read_decisions(drafted))
    corrected = read_decisions(content.part(MinutesPart.DECISIONS, language))
    if sorted(reference for reference, _ in corrected) != sorted(recorded):
        yield _translate_part(
            content, MinutesPart.DECISIONS, language, write_part(MinutesPart.DECISIONS, drafted, l10n), l10n
        )
        return
    for reference, text in corrected:
        if text != recorded[reference]:
            yield MinuteText(Kind.DECISION.of(reference), language, text, digest_text(recorded[reference]))
