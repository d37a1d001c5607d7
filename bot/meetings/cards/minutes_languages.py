"""Carries a correction of the minutes into their other languages."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass, replace

from bot.domain.meetings.minutes import Part
from bot.domain.meetings.rewording import carry_correction
from bot.meetings.cards.minutes_corrections import digest_text, list_lines
from bot.meetings.cards.minutes_parts import TITLES
from bot.meetings.cards.minutes_versions import Content
from bot.phrases import Speech
from bot.views import Button, Language, Style, Text


@dataclass(frozen=True, slots=True)
class Corrected:
    """The minutes after a correction, and what it has done in the other languages."""

    content: Content
    untranslated: frozenset[Language] = frozenset()
    """these now have words in the language of the correction"""
    left_out: frozenset[Language] = frozenset()
    """these lack some of the correction, or all of it"""


def correct_part(
    done: Corrected, part: Part, language: Language, text: str | None, *, is_translation: bool
) -> Corrected:
    """Gives a part this text, or with None the drafted one. A translation changes no other language."""
    content = done.content
    source = content.read_wording(part, language)
    lines = source.drafted if text is None else text.splitlines()
    corrected = content.with_lines(part, language, lines)
    foreign = {line for line in source.present if (language, digest_text(line)) in content.untranslated}
    marks = set(content.untranslated)
    untranslated = set(done.untranslated)
    left_out = set(done.left_out)
    uncorrected = set(content.uncorrected) - {(part, language)}
    catches_up = bool(foreign) or (part, language) in content.uncorrected
    for other in (card.language for card in content.parts[part] if card.language != language):
        if is_translation:
            left_out.add(other)
            continue
        target = content.read_wording(part, other)
        carried = carry_correction(source, lines, target, () if text is None else foreign)
        corrected = corrected.with_lines(part, other, carried.lines)
        marks |= {(other, digest_text(line)) for line in carried.untranslated}
        if carried.untranslated:
            untranslated.add(other)
        if not carried.is_whole:
            left_out.add(other)
        if text is None and (part, other) not in corrected.corrections:
            uncorrected.discard((part, other))
        elif not carried.is_whole and not catches_up:
            uncorrected.add((part, other))
    present = {
        (code, digest_text(line))
        for code in {code for code, _ in marks}
        for _, card in corrected.list_parts(code)
        for line in list_lines(card)
    }
    corrected = replace(
        corrected, untranslated=frozenset(marks & present), uncorrected=frozenset(uncorrected)
    )
    return Corrected(corrected, frozenset(untranslated), frozenset(left_out))


def render_uncorrected(content: Content, speech: Speech) -> list[Text]:
    """One line for each part that still needs a correction in some languages."""
    lines = []
    for part in sorted({part for part, _ in content.uncorrected}):
        codes = sorted(code for which, code in content.uncorrected if which is part)
        line = speech.text(
            "“{part}” still needs your correction in: {languages}.",
            Style.NOTICE,
            part=speech.words(TITLES[part]),
            languages=", ".join(speech.name("language", code) for code in codes),
        )
        lines.append(line)
    return lines


def build_translation_buttons(
    meeting_id: int, parts: Iterable[tuple[Part, Language]], speech: Speech
) -> list[Button]:
    """One button for each language, which opens the first of these parts in it."""
    first = {code: part for part, code in sorted(parts, reverse=True)}
    return [
        speech.button(
            "Correct: {name}",
            "correct",
            str(meeting_id),
            part.value,
            code,
            name=speech.name("language", code),
        )
        for code, part in reversed(first.items())
    ]


def list_corrected_lines(content: Content, part: Part) -> list[str]:
    """The new wording that the other languages lack."""
    done = (code for which, code in content.corrections if which is part)
    wordings = [content.read_wording(part, code) for code in done if (part, code) not in content.uncorrected]
    return [line for wording in wordings[:1] for line in wording.present if line not in wording.drafted]
