"""What the editor of a passage shows: its boxes, its outcomes and its other languages."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass

from bot.domain.meetings.minutes import MinutesPart
from bot.domain.meetings.notes import MAX_NOTES_LENGTH
from bot.domain.text_limits import MAX_TEXT_LENGTH
from bot.minutes.cards.decisions import name_badge, say_with_hands
from bot.minutes.cards.parts import TITLES
from bot.minutes.cards.votes import say_result
from bot.minutes.content import Content
from bot.minutes.passages import NEW_ITEM, Passage
from bot.minutes.replaced_parts import WITH_REPORTS
from bot.minutes.texts import Kind, Original, Texts
from bot.phrases import Localizer, gettext_noop
from bot.ports import Transaction
from bot.views import Button, Element, Line, Paragraph, Spans, Style, Text, join_sentences

AS_RECORDED = "-"
"""Typed in a box to take back the secretariat's wording."""
GROWTH = 1000
"""Characters that a text may grow by, if it is nearly as long as its limit, or longer."""
_LABELS = {
    Kind.TITLE: gettext_noop("Title"),
    Kind.REPORT: gettext_noop("Group’s report (text for the minutes)"),
    Kind.REQUEST: gettext_noop("Group’s request to the meeting (for the minutes)"),
    Kind.DISCUSSION: gettext_noop("Discussion"),
    Kind.DECISION: gettext_noop("Decision"),
    Kind.ACTION: gettext_noop("Action item"),
    Kind.PART: gettext_noop("Text"),
}
_MARKDOWN = (Kind.REPORT, Kind.DISCUSSION, Kind.PART)
_HINTS = {
    Kind.REPORT: gettext_noop("The group’s original text will not change."),
    Kind.PART: gettext_noop(
        "This text replaces the whole section. To restore the automatically generated text, enter just “-”."
    ),
}


@dataclass(frozen=True, slots=True)
class Row:
    """An outcome or a language, next to the boxes."""

    badge: str
    tone: str
    text: Spans
    buttons: tuple[Button, ...] = ()


def name_box(original: Original) -> str:
    """The discussion is an item's share of the agenda's text, and has the name of that box."""
    match original.kind:
        case Kind.DISCUSSION:
            return f"text-{MinutesPart.AGENDA}"
        case Kind.PART:
            return f"text-{original.subject}"
        case Kind.DECISION | Kind.ACTION:
            return original.key
        case _:
            return original.kind.value


def find_limit(original: Original) -> int:
    return max(
        MAX_NOTES_LENGTH if original.kind is Kind.DISCUSSION else MAX_TEXT_LENGTH, len(original.text) + GROWTH
    )


def build_box(original: Original, value: str, l10n: Localizer) -> Line | Paragraph:
    name = name_box(original)
    label = l10n.words(_LABELS[original.kind])
    hint = l10n.words(_HINTS[original.kind]) if original.kind in _HINTS else ""
    if original.kind is Kind.TITLE:
        return Line(name, label, value, optional=True)
    is_markdown = original.kind in _MARKDOWN
    return Paragraph(name, label, value, hint, optional=True, limit=find_limit(original), shaped=is_markdown)


def render_original(original: Original, l10n: Localizer) -> Element:
    return l10n.prose(original.text) if original.kind in _MARKDOWN else l10n.paragraph(original.text)


def name_editor(passage: Passage, l10n: Localizer) -> str:
    if passage.key == NEW_ITEM:
        return l10n.words("Add an item")
    if passage.number:
        return l10n.words("Edit item {number}", number=passage.number)
    return l10n.words("Edit “{name}”", name=passage.name)


def name_saving(passage: Passage, l10n: Localizer) -> str:
    is_item = passage.item or passage.key == NEW_ITEM
    return l10n.words("Save item") if is_item else l10n.words("Save correction")


def list_outcome_rows(tx: Transaction, passage: Passage, l10n: Localizer) -> Iterator[Row]:
    for outcome in passage.outcomes:
        subject = str(outcome.subject)
        if outcome.kind is Kind.DECISION:
            change = l10n.button("Change", "correct-decision", subject)
            withdraw = l10n.button("Withdraw", "withdraw-decision", subject)
            meeting_id, number = map(int, subject.split("."))
            entries = tx.decisions.of_meeting(meeting_id)
            decision = next(one for one in entries if one.is_decision and one.number == number)
            yield Row(*name_badge(decision, l10n), say_with_hands(decision, l10n), (change, withdraw))
        else:
            change = l10n.button("Change", "change-action", subject)
            withdraw = l10n.button("Withdraw", "withdraw-action", subject)
            yield Row(l10n.words("Action item"), "info", (outcome.text,), (change, withdraw))
    for vote in passage.votes:
        result = join_sentences(say_result(tx, vote, l10n), l10n.say("Results cannot be edited."))
        yield Row(l10n.words("Vote"), "", result)


def build_adding_buttons(passage: Passage, l10n: Localizer) -> list[Button]:
    if passage.item is None:
        return []
    return [
        l10n.button("Record a decision", "item-decision", str(passage.item.id)),
        l10n.button("Assign action item", "item-action", str(passage.item.id)),
    ]


def list_language_rows(
    tx: Transaction, meeting_id: int, passage: Passage, texts: Texts, l10n: Localizer
) -> Iterator[Row]:
    """The languages that need a translation, or have one."""
    for code in tx.community.languages:
        missing = [one for one in passage.translatable if texts.lacks_translation(one, code)]
        if any(texts.find_translation(one, code) for one in passage.translatable):
            badge = l10n.words("Translation out of date") if missing else l10n.words("Translated")
            tone = "soon" if missing else "good"
        elif missing:
            badge = l10n.words("Not translated")
            tone = ""
        else:
            continue
        name = l10n.name("language", code)
        args = (str(meeting_id), passage.key, code)
        translate = l10n.button("Translate: {name}", "translate-minutes", *args, name=name)
        yield Row(badge, tone, (name[:1].upper() + name[1:],), (translate,))


def render_replaced(content: Content, l10n: Localizer) -> list[Text]:
    """Warns of the parts that no longer follow the notes and reports."""
    replaced = {part for part, _ in content.replaced}
    return [
        l10n.text(
            "The “{part}” section was replaced in full, so it does not include later changes "
            "to notes and reports.",
            Style.NOTICE,
            part=l10n.minutes.words(TITLES[part]),
        )
        for part in WITH_REPORTS
        if part in replaced
    ]
