"""Saves texts of the minutes, and tells their writer what has changed."""

from __future__ import annotations

from dataclasses import dataclass

from bot.commands.context import Context
from bot.domain.expecting import expect
from bot.domain.meetings.agenda import MAX_ITEM_TITLE_LENGTH
from bot.domain.meetings.meetings import Meeting
from bot.domain.meetings.minute_texts import MinuteText
from bot.domain.meetings.minutes import Minutes
from bot.domain.refusal import Refusal, blame_parameter, phrase
from bot.domain.text_limits import check_length
from bot.facts.minutes import are_minutes_unsent
from bot.minutes.cards import editors
from bot.minutes.commands.minutes import find_minuted_meeting, offer_sending
from bot.minutes.commands.refusals import refuse_before_start, refuse_settled
from bot.minutes.content import read_content
from bot.minutes.drafts import read_texts
from bot.minutes.item_notes import write_notes
from bot.minutes.passages import Passage, list_passages
from bot.minutes.texts import Kind, Original, Texts, digest_text
from bot.minutes.versions import draft_minutes, follow_changed_entry
from bot.requests import Reply
from bot.views import Button, Element, Language, Text


@dataclass(frozen=True, slots=True)
class Editing:
    """One request to change the minutes. `texts` are those from before it."""

    ctx: Context
    meeting: Meeting
    minutes: Minutes | None
    texts: Texts

    def list_passages(self) -> list[Passage]:
        return list_passages(self.ctx.tx, self.meeting, self.texts, self.ctx.l10n)

    def find_passage(self) -> Passage:
        for passage in self.list_passages():
            if passage.key == self.ctx.text("passage"):
                return passage
        refusal = Refusal("This text is no longer in the minutes.")
        raise refusal.offer("Correct minutes", "edit-minutes", str(self.meeting.id))

    def list_language_rows(self, passage: Passage) -> list[editors.Row]:
        return [*editors.list_language_rows(self.ctx.tx, self.meeting.id, passage, self.texts, self.ctx.l10n)]

    def render_round(self) -> list[Text]:
        if not are_minutes_unsent(self.ctx.tx, self.meeting.id):
            return [self.ctx.l10n.text("Your corrections are saved as a draft until you send them.")]
        return []

    def save_original(self, original: Original, text: str) -> None:
        """An emptied title or part goes back to what is recorded. Any other emptied text is struck."""
        text = _check_length(original, text)
        if text == original.text and original.kind is not Kind.PART:  # a part may change its language
            return
        if original.kind is Kind.DISCUSSION:
            item = expect(self.ctx.tx.agenda.get(int(original.subject)))
            write_notes(self.ctx.tx, item, text, self.ctx.member.id, is_correction=True)
            return
        is_emptied = not text and original.kind in (Kind.TITLE, Kind.PART)
        is_recorded = is_emptied or text in (editors.AS_RECORDED, original.recorded)
        language = original.language if original.kind is Kind.PART else ""
        self.store(MinuteText(original.key, language, None if is_recorded else text))

    def save_translation(self, original: Original, language: Language, text: str, digest: str = "") -> None:
        """`digest` is that of the original which the writer has seen; by default the present one."""
        text = _check_length(original, text)
        if text not in ("", editors.AS_RECORDED):
            self.store(MinuteText(original.key, language, text, digest or digest_text(original.text)))
        elif self.texts.find_translation(original, language):
            self.store(MinuteText(original.key, language, None))

    def store(self, text: MinuteText) -> None:
        self.ctx.tx.minute_texts.set(self.meeting.id, text, self.ctx.member.id)

    def finish(self, key: str, *shown: Element) -> Reply:
        """Stores a new version of a draft, or offers to send the correction. It also offers to translate."""
        ctx = self.ctx
        body: list[Element | Button] = []
        if not are_minutes_unsent(ctx.tx, self.meeting.id):
            follow_changed_entry(ctx.tx, self.meeting.id)
            body += (*shown, *offer_sending(ctx, self.meeting.id))
        elif self.minutes:
            latest = draft_minutes(ctx.tx, self.meeting, ctx.localizers, ctx.member.id).latest
            body.append(ctx.l10n.text("This is version {number}.", number=latest.number))
            body += (*shown, *editors.render_replaced(read_content(latest.content), ctx.l10n))
        after = Editing(ctx, self.meeting, None, Texts(ctx.tx, self.meeting.id))
        passages = (passage for passage in after.list_passages() if passage.key == key)
        rows = [
            row for passage in passages for row in after.list_language_rows(passage) if row.tone != "good"
        ]
        if rows:
            body.append(
                ctx.muted(
                    "Until you add a translation, readers in other languages will see the original text."
                )
            )
        return ctx.done(
            "Correction saved",
            *body,
            ctx.button("Read the minutes", "note", str(self.meeting.id)) if self.minutes else None,
            *(row.buttons[0] for row in rows),
        )


def require_editable(ctx: Context) -> None:
    """Refuses if the meeting has not begun, or if its minutes can no longer change."""
    meeting = find_minuted_meeting(ctx)
    refuse_before_start(ctx, meeting)
    if minutes := ctx.tx.minutes.get(meeting.id):
        refuse_settled(ctx, minutes)


def open_editing(ctx: Context) -> Editing:
    require_editable(ctx)  # a form can be built without `requires`
    meeting = find_minuted_meeting(ctx)
    minutes = ctx.tx.minutes.get(meeting.id)
    return Editing(ctx, meeting, minutes, read_texts(ctx.tx, meeting.id, minutes, ctx.l10n))


def _check_length(original: Original, text: str) -> str:
    limit = editors.find_limit(original)
    if original.kind is Kind.TITLE:
        text = " ".join(text.split())
        limit = max(MAX_ITEM_TITLE_LENGTH, len(original.text))
    with blame_parameter(editors.name_box(original)):
        return check_length(
            text, limit, phrase("The text is too long ({length} characters, and the limit is {limit}).")
        )
