"""The editors on the page of the minutes. They have the same boxes as the forms in a chat."""

from __future__ import annotations

from dataclasses import dataclass

from bot.commands.seen_values import format_seen_digests
from bot.domain.meetings.meetings import Meeting
from bot.domain.meetings.minutes import Minutes
from bot.minutes.cards import editors
from bot.minutes.drafts import read_minutes_texts
from bot.minutes.passages import Passage, list_passages
from bot.minutes.texts import TextKind
from bot.minutes.typed_names import render_for_visitors
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.views import Button, Element, Line, Paragraph


@dataclass(frozen=True, slots=True)
class Editor:
    passage: Passage
    title: str
    boxes: list[Line | Paragraph]
    submit: str
    outcomes: list[editors.EditorRow]
    additions: list[Button]
    languages: list[editors.EditorRow]
    public: list[Element]
    """the discussion, decisions and actions as visitors read them"""

    @property
    def seen(self) -> str:
        return format_seen_digests({box.name: box.value for box in self.boxes})


def list_editors(tx: Transaction, meeting: Meeting, minutes: Minutes | None, l10n: Localizer) -> list[Editor]:
    texts = read_minutes_texts(tx, meeting.id, minutes, l10n)
    passages = list_passages(tx, meeting, texts, l10n)
    notes = [
        one
        for passage in passages
        for one in passage.editable_texts
        if one.kind is TextKind.DISCUSSION and one.text
    ]
    notes += (outcome for passage in passages for outcome in passage.outcomes)
    shown = render_for_visitors(tx, meeting.id, (one.text for one in notes), l10n)
    public = dict(zip(notes, shown, strict=True))
    return [
        Editor(
            passage,
            editors.format_editor_title(passage, l10n),
            [editors.build_text_field(original, original.text, l10n) for original in passage.editable_texts],
            editors.format_save_label(passage, l10n),
            [*editors.list_outcome_rows(tx, passage, l10n)],
            editors.build_adding_buttons(passage, l10n),
            [*editors.list_language_rows(tx, meeting.id, passage, texts, l10n)],
            [
                public[original]
                for original in (*passage.editable_texts, *passage.outcomes)
                if original in public
            ],
        )
        for passage in passages
    ]
