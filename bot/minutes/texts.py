"""The texts of a meeting's minutes. Each has a key, one original, and perhaps translations."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from enum import StrEnum

from bot.domain.groups.updates import Update
from bot.domain.meetings.actions import ActionPoint
from bot.domain.meetings.agenda import Item
from bot.domain.meetings.decisions import Entry, join_notes
from bot.domain.meetings.minute_texts import MinuteText
from bot.domain.meetings.minutes import MinutesPart
from bot.domain.spelling import hash_text
from bot.ports import Transaction
from bot.views import Language


class Kind(StrEnum):
    """The first part of a key. Keys are stored, so these words must never change."""

    TITLE = "title"
    REPORT = "report"
    REQUEST = "request"
    DISCUSSION = "discussion"
    DECISION = "decision"
    ACTION = "action"
    PART = "part"

    def of(self, subject: int | str) -> str:
        return f"{self}-{subject}"


@dataclass(frozen=True, slots=True)
class Original:
    kind: Kind
    subject: int | str
    text: str
    language: Language
    """empty if Plenary words the text in every language"""
    recorded: str = ""
    """what the text says without the secretariat's wording"""

    @property
    def key(self) -> str:
        return self.kind.of(self.subject)


def tidy_lines(text: str) -> str:
    return "\n".join(filter(None, map(str.strip, text.splitlines())))


def digest_text(text: str) -> str:
    """What a translation or a form keeps of the text that it began with."""
    return hash_text(tidy_lines(text))[:12]


class Texts:
    """Reads the texts. What people have typed counts as written in the community's first language."""

    def __init__(self, tx: Transaction, meeting_id: int, earlier: Iterable[MinuteText] = ()) -> None:
        """`earlier` are the corrections in a draft of an earlier release. Stored texts replace them."""
        rows = {(row.key, row.language): row for row in (*earlier, *tx.minute_texts.of_meeting(meeting_id))}
        self._first = tx.community.languages[0]
        self._rows: dict[str, list[MinuteText]] = {}
        for row in rows.values():
            if row.text is not None:
                self._rows.setdefault(row.key, []).append(row)

    def list_rows(self, key: str) -> Sequence[MinuteText]:
        return self._rows.get(key, ())

    def find_wording(self, key: str) -> MinuteText | None:
        """The secretariat's original."""
        return next((row for row in self.list_rows(key) if not row.source), None)

    def find_translation(self, original: Original, language: Language) -> MinuteText | None:
        """It may be older than its original."""
        rows = self.list_rows(original.key)
        return next((row for row in rows if row.source and row.language == language), None)

    def is_translated(self, original: Original, language: Language) -> bool:
        translation = self.find_translation(original, language)
        return translation is not None and translation.source == digest_text(original.text)

    def lacks_translation(self, original: Original, language: Language) -> bool:
        is_foreign = original.language not in ("", language)
        return is_foreign and bool(original.text) and not self.is_translated(original, language)

    def read(self, original: Original, language: Language) -> str:
        """What readers get: a translation of the present original, or else the original."""
        translation = self.find_translation(original, language)
        if translation and self.is_translated(original, language):
            return translation.text or ""
        return original.text

    def find_title(self, item: Item, usual: str) -> Original:
        is_typed = item.title or self.find_wording(Kind.TITLE.of(item.id))
        return self._reword(Kind.TITLE, item.id, usual, self._first if is_typed else "")

    def find_report(self, report: Update) -> Original:
        links = "\n".join(f"<{link}>" for link in report.links)
        return self._reword(Kind.REPORT, report.id, f"{report.markdown}\n\n{links}".strip(), self._first)

    def find_request(self, report: Update) -> Original:
        return self._reword(Kind.REQUEST, report.id, report.request, self._first)

    def list_report_texts(self, reports: Iterable[Update]) -> Iterator[Original]:
        """The texts of a group's one report that is not withdrawn."""
        for report in (report for report in reports if report.withdrawn_at is None):
            yield self.find_report(report)
            if report.request:
                yield self.find_request(report)

    def find_discussion(self, item_id: int, notes: Iterable[Entry]) -> Original:
        return Original(Kind.DISCUSSION, item_id, join_notes(notes), self._first)

    def find_decision(self, decision: Entry) -> Original:
        return Original(Kind.DECISION, decision.reference, decision.text, self._first)

    def find_action(self, action: ActionPoint) -> Original:
        return Original(Kind.ACTION, action.id, action.text, self._first)

    def find_part(self, part: MinutesPart) -> Original | None:
        """The text that replaces a whole part, if there is one."""
        wording = self.find_wording(Kind.PART.of(part))
        return Original(Kind.PART, part, wording.text or "", wording.language) if wording else None

    def _reword(self, kind: Kind, subject: int, recorded: str, language: Language) -> Original:
        wording = self.find_wording(kind.of(subject))
        return Original(kind, subject, (wording.text or "") if wording else recorded, language, recorded)
