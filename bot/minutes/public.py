"""Keeps updates and the names of guests out of the public edition of the minutes.

Earlier versions of Plenary printed updates in the minutes, and copied them into reports. A stored version
never changes, so its public edition is made each time it is read.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator, Sequence
from dataclasses import replace

from bot.domain.groups.reports import reduce_to_words
from bot.domain.groups.updates import Update
from bot.domain.meetings.minutes import Edition, MinutesPart
from bot.groups.report_drafts import list_copied_updates, read_sent_report
from bot.minutes.content import Content
from bot.minutes.earlier_versions import drop_from_correction
from bot.minutes.replaced_parts import WITH_REPORTS, drop_reports
from bot.minutes.texts import Kind, Texts
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.views import Card, Element, Fields, Person, Prose, Style, Text


def select_edition(
    tx: Transaction, meeting_id: int, content: Content, which: Edition, l10n: Localizer
) -> Content:
    """What the readers of an edition get. It equals `content` if that has no update and no guest."""
    if which is Edition.MEMBERS:
        return content
    if not content.outcomes:  # in early versions, this part has all updates and nothing else
        emptied = tuple(replace(card, body=()) for card in content.parts[MinutesPart.UPDATES])
        others = {key: text for key, text in content.corrections.items() if key[0] is not MinutesPart.UPDATES}
        return replace(content, parts={**content.parts, MinutesPart.UPDATES: emptied}, corrections=others)
    texts = Texts(tx, meeting_id)
    reports = tx.updates.list_reports(meeting_id)
    private = [report for report in reports if not _is_public(tx, report)]
    public = set(_list_wordings(texts, (report for report in reports if report not in private), l10n))
    parts = dict(content.parts)
    corrections = dict(content.corrections)
    for part in WITH_REPORTS:
        parts[part] = tuple(
            drop_reports(texts, card, private, l10n)
            if (part, card.language) in content.replaced
            else _keep_public(card, part, public)
            for card in content.parts[part]
        )
        for whole, shown in zip(content.parts[part], parts[part], strict=True):
            if shown != whole and (correction := corrections.get((part, whole.language))):
                dropped = (element for element in whole.body if element not in shown.body)
                corrections[part, whole.language] = drop_from_correction(correction, whole, dropped)
    parts[MinutesPart.MEETING] = tuple(map(_drop_guests, content.parts[MinutesPart.MEETING]))
    return replace(content, parts=parts, corrections=corrections)


def _drop_guests(card: Card) -> Card:
    """A chair who is no member is stored by name."""
    return replace(card, body=tuple(element for element in card.body if not _names_guest(element)))


def _names_guest(element: Element) -> bool:
    pairs = element.pairs if isinstance(element, Fields) else ()
    return any(isinstance(span, Person) and span.member_id is None for _, spans in pairs for span in spans)


def _is_public(tx: Transaction, report: Update) -> bool:
    """Whether a report repeats no update. A report without a state was posted as an update."""
    is_sent = report.is_report and report.state is not None and report.withdrawn_at is None
    return is_sent and not list_copied_updates(tx, report.group_id, read_sent_report(tx, report))


def _list_wordings(texts: Texts, reports: Iterable[Update], l10n: Localizer) -> Iterator[str]:
    """The words of each report as its group has sent it, as minuted, and as translated."""
    for report in reports:
        minuted = (row.text or "" for row in texts.list_rows(Kind.REPORT.of(report.id)))
        yield from (reduce_to_words(l10n.prose(text).words) for text in (report.markdown, *minuted))


def _keep_public(card: Card, part: MinutesPart, public: Collection[str]) -> Card:
    """What a member has signed stays only if it is a public text. The secretariat's notes are not signed."""
    body: list[Element] = []
    for passage in _split_passages(card.body):
        kept = [e for e in passage if not isinstance(e, Prose) or reduce_to_words(e.words) in public]
        if not is_signature(passage[-1]):
            body += passage
        elif len(kept) > 1 or len(kept) == len(passage):
            body += kept
    if part is MinutesPart.UPDATES and len(body) < len(card.body):
        body = [e for e, after in zip(body, [*body[1:], None], strict=False) if not _is_bare_name(e, after)]
    return replace(card, body=tuple(body))


def _split_passages(body: Sequence[Element]) -> Iterator[Sequence[Element]]:
    """Each passage ends with a heading, with a signature, or with the part."""
    start = 0
    for end, element in enumerate(body, 1):
        if _is_heading(element) or is_signature(element) or end == len(body):
            yield body[start:end]
            start = end


def _is_heading(element: Element) -> bool:
    return isinstance(element, Text) and element.style is Style.SUBHEADING


def is_signature(element: Element) -> bool:
    spans = element.spans if isinstance(element, Text) and not _is_heading(element) else ()
    return any(isinstance(span, Person) for span in spans)


def _is_bare_name(element: Element, after: Element | None) -> bool:
    """Whether it is a group's heading without a state, and nothing is left below it."""
    is_name = isinstance(element, Text) and _is_heading(element) and len(element.spans) == 1
    return is_name and (after is None or _is_heading(after))
