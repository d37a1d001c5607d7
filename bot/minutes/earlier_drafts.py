"""Turns the corrections in a draft of an earlier release into keyed texts, so that it keeps them."""

from __future__ import annotations

from collections.abc import Iterator

from bot.domain.meetings.minute_texts import MinuteText
from bot.domain.meetings.minutes import Edition, Minutes, Part
from bot.minutes.content import Content, read_content
from bot.minutes.public import select_edition
from bot.minutes.references import read_decisions
from bot.minutes.replaced_parts import write_part
from bot.minutes.texts import Kind, digest_text
from bot.phrases import Speech
from bot.ports import Transaction
from bot.views import Language


def list_earlier_texts(tx: Transaction, minutes: Minutes | None, speech: Speech) -> list[MinuteText]:
    if minutes is None or not (content := read_content(minutes.latest.content)).corrections:
        return []
    if content.has_earlier_layout:  # it has members' updates, which today's minutes must not have
        content = select_edition(tx, minutes.meeting_id, content, Edition.PUBLIC, speech)
    first = tx.community.languages[0]
    texts: dict[tuple[str, Language], MinuteText] = {}
    for part, language in content.corrections:
        if part is Part.DECISIONS:
            converted = [*_convert_decisions(content, language, speech)]
        else:
            original = MinuteText(Kind.PART.of(part), first, _write_text(content, part, first, speech))
            converted = [_translate_part(content, part, language, original.text or "", speech), original]
        texts |= {(text.key, text.language): text for text in converted}
    return list(texts.values())


def _write_text(content: Content, part: Part, language: Language, speech: Speech) -> str:
    return write_part(part, content.find_drafted(part, language), speech, content.part(part, language))


def _translate_part(
    content: Content, part: Part, language: Language, original: str, speech: Speech
) -> MinuteText:
    text = _write_text(content, part, language, speech)
    return MinuteText(Kind.PART.of(part), language, text, digest_text(original))


def _convert_decisions(content: Content, language: Language, speech: Speech) -> Iterator[MinuteText]:
    """Each wording holds until its decision changes. Without the same numbers, the text stays whole."""
    drafted = content.find_drafted(Part.DECISIONS, language)
    recorded = dict(read_decisions(drafted))
    corrected = read_decisions(content.part(Part.DECISIONS, language))
    if sorted(reference for reference, _ in corrected) != sorted(recorded):
        yield _translate_part(
            content, Part.DECISIONS, language, write_part(Part.DECISIONS, drafted, speech), speech
        )
        return
    for reference, text in corrected:
        if text != recorded[reference]:
            yield MinuteText(Kind.DECISION.of(reference), language, text, digest_text(recorded[reference]))
