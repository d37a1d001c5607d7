"""Takes the reports out of a stored version that were withdrawn or hidden after it was stored."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from bot.domain.groups.updates import Update
from bot.domain.meetings.meetings import Meeting
from bot.minutes.cards.parts import list_minuted_items
from bot.minutes.content import Content
from bot.minutes.earlier_versions import drop_from_correction
from bot.minutes.public import is_signature
from bot.minutes.replaced_parts import WITH_REPORTS, drop_reports
from bot.minutes.sections import Section, join_sections, read_heading, read_number, split_sections
from bot.minutes.texts import Texts
from bot.phrases import Localizer, Localizers
from bot.ports import Transaction
from bot.views import Person, Style, Text, to_plain_text


def drop_withdrawn(tx: Transaction, meeting: Meeting, content: Content, localizers: Localizers) -> Content:
    reports = [report for report in tx.updates.list_reports(meeting.id) if report.is_report]
    withdrawn = [report for report in reports if report.withdrawn_at]
    if not withdrawn:
        return content
    parts = dict(content.parts)
    corrections = dict(content.corrections)
    for part in WITH_REPORTS:
        cards = []
        for card in content.parts[part]:
            l10n = localizers(card.language)
            key = (part, card.language)
            if key in content.replaced:
                kept = drop_reports(Texts(tx, meeting.id), card, withdrawn, l10n)
            else:
                sections = (_drop_report(tx, meeting, one, reports, l10n) for one in split_sections(card))
                kept = join_sections(card, sections)
            if key in corrections and kept != card:
                dropped = (one for one in card.body if one not in kept.body and not read_heading([one]))
                corrections[key] = drop_from_correction(corrections[key], card, dropped)
            cards.append(kept)
        parts[part] = cards
    return replace(content, parts=parts, corrections=corrections)


def _drop_report(
    tx: Transaction, meeting: Meeting, section: Section, reports: Sequence[Update], l10n: Localizer
) -> Section:
    """A section has a notice for each report that was already withdrawn, and at most one signed report."""
    end = next((place for place, element in enumerate(section, 1) if is_signature(element)), None)
    heading = section[0]
    if end is None or not isinstance(heading, Text):
        return section
    group_id = _find_group(tx, meeting, section[:end], reports, l10n)
    notice = l10n.minutes.text("The report was withdrawn.", Style.MUTED)
    withdrawn = [report for report in reports if report.group_id == group_id and report.withdrawn_at]
    if len(withdrawn) <= section.count(notice):
        return section
    if heading.spans[-2:-1] == (" — ",):  # the group's state comes from its report
        heading = replace(heading, spans=heading.spans[:-2])
    earlier = (element for element in section[:end] if element == notice)
    return [heading, *earlier, notice, *section[end:]]


def _find_group(
    tx: Transaction, meeting: Meeting, signed: Section, reports: Sequence[Update], l10n: Localizer
) -> int:
    """A version has no ids of reports. Any one clue can have changed since, so the best match wins."""
    numbers = {report.id: one.number for one in list_minuted_items(tx, meeting) for report in one.reports}
    spans = (span for element in signed if isinstance(element, Text) for span in element.spans)
    authors = {span.member_id for span in spans if isinstance(span, Person)}

    def count_clues(report: Update) -> int:
        clues = (
            report.member_id in authors,
            numbers.get(report.id, 0) == read_number(signed),
            tx.groups.get(report.group_id).name_in(l10n.language) in read_heading(signed),
            bool(report.text) and l10n.prose(report.markdown).words in to_plain_text(signed),
        )
        return clues.count(True)

    return max(reports, key=count_clues).group_id
