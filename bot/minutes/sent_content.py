"""Builds the next version of minutes that were already sent for review.

Text that the voters have read must stay as it is, unless somebody has corrected it. So two contents are
merged: `sent` is the latest stored version, and `fresh` is a new draft from the current data. Only the
corrected parts and agenda items are taken from `fresh`.
"""

from __future__ import annotations

from collections.abc import Collection, Sequence
from dataclasses import replace

from bot.domain.expecting import expect
from bot.domain.meetings.corrections import Correction, CorrectionKind
from bot.domain.meetings.meetings import Meeting
from bot.domain.meetings.minutes import Minutes, MinutesPart
from bot.domain.votes.history import is_final
from bot.facts.minutes import are_minutes_unsent, list_minuted_votes
from bot.minutes.cards.summary import read_summary, replace_summary
from bot.minutes.content import Content, parse_content
from bot.minutes.drafts import draft_content
from bot.minutes.final_results import mark_results_final
from bot.minutes.sections import join_sections, read_heading, read_section_number, split_sections
from bot.minutes.unsent import UnsentCorrections, find_unsent_corrections
from bot.minutes.withdrawn_reports import drop_withdrawn_reports
from bot.phrases import Localizer, Localizers
from bot.ports import Transaction
from bot.views import Card, Fields


def apply_automatic_changes(
    tx: Transaction, meeting: Meeting, content: Content, localizers: Localizers
) -> Content:
    """Makes the changes that need no agreement: final results, filled seats and withdrawn reports."""
    if all(map(is_final, list_minuted_votes(tx, meeting))):
        content = mark_results_final(tx, meeting, content, localizers)
    return drop_withdrawn_reports(tx, meeting, content, localizers)


def preview_content(tx: Transaction, meeting: Meeting, l10n: Localizer) -> Content:
    """Returns the content that the secretariat's next step would store, in one language."""
    minutes = tx.minutes.get(meeting.id)
    if minutes is None or are_minutes_unsent(tx, meeting.id):
        return draft_content(tx, meeting, minutes, (l10n,))
    return apply_unsent_corrections(tx, meeting, minutes, (l10n,))


def apply_unsent_corrections(
    tx: Transaction, meeting: Meeting, minutes: Minutes, localizers: Sequence[Localizer]
) -> Content:
    """Returns the latest version with the unsent corrections.

    Only corrected parts and items are drafted again. If old and new cannot be merged, the whole content is
    drafted again, which counts as a change of layout.
    """
    sent = parse_content(minutes.latest.content)
    fresh = draft_content(tx, meeting, minutes, localizers)
    unsent = find_unsent_corrections(tx, minutes)
    if sent.has_earlier_layout or (unsent.corrections and _has_moved_items(sent, fresh)):
        return replace(fresh, changes=(*unsent.corrections, Correction(CorrectionKind.LAYOUT)))
    corrected_parts = {part for part, _ in unsent.locations}
    if MinutesPart.ATTENDANCE in corrected_parts and not any(
        part is MinutesPart.MEETING for part, _ in sent.corrections
    ):
        corrected_parts.add(MinutesPart.MEETING)  # it says whether anybody was online
    parts = {
        part: [_merge_part(part, sent, fresh, card, unsent, corrected_parts) for card in cards]
        for part, cards in fresh.parts.items()
    }
    merged = replace(
        fresh,
        parts=parts,
        corrections={key: text for key, text in sent.corrections.items() if key[0] not in corrected_parts},
        outcomes=[_merge_outcomes(sent, card, corrected_parts) for card in fresh.outcomes],
        changes=tuple(unsent.corrections),
    )
    merged = replace(merged, replaced=fresh.replaced - _list_untouched_parts(sent, corrected_parts))
    return apply_automatic_changes(
        tx, meeting, merged, {l10n.language: l10n for l10n in localizers}.__getitem__
    )


def _list_untouched_parts(
    sent: Content, corrected_parts: Collection[MinutesPart]
) -> set[tuple[MinutesPart, str]]:
    """Returns the parts, each with a language, that are neither corrected nor were replaced in `sent`."""
    uncorrected = {
        (part, card.language)
        for part in MinutesPart
        if part not in corrected_parts
        for card in sent.parts[part]
    }
    return uncorrected - sent.replaced


def _has_moved_items(sent: Content, fresh: Content) -> bool:
    """Whether an item's number has changed, so that old and new sections do not fit together."""
    agenda = fresh.parts[MinutesPart.AGENDA][0]
    before = _list_titles(sent.get_drafted_part(MinutesPart.AGENDA, agenda.language))
    after = _list_titles(agenda)
    return not {title for _, title in before - after}.isdisjoint(title for _, title in after - before)


def _list_titles(agenda: Card) -> set[tuple[int, str]]:
    """Returns the number and the title of each item."""
    return {
        (
            read_section_number(section),
            read_heading(section).removeprefix(f"{read_section_number(section)}. "),
        )
        for section in split_sections(agenda)
    }


def _merge_part(
    part: MinutesPart,
    sent: Content,
    fresh: Content,
    new: Card,
    unsent: UnsentCorrections,
    corrected_parts: Collection[MinutesPart],
) -> Card:
    """Returns a part of the next version, in the language of `new`, which is its card in `fresh`."""
    old = sent.get_drafted_part(part, new.language)
    if old.language != new.language:  # the community has added this language
        return new
    if part is MinutesPart.AGENDA and (part, new.language) not in sent.replaced | fresh.replaced:
        return _merge_items(old, new, unsent)
    if (
        part is MinutesPart.MEETING
        and part in corrected_parts
        and (part, new.language) not in sent.replaced | fresh.replaced
    ):
        return _merge_head(old, new, unsent)
    return new if part in corrected_parts else old


def _merge_head(old: Card, new: Card, unsent: UnsentCorrections) -> Card:
    """Merges the part that has the place, the hours and the offices (chair and minute takers).

    A corrected attendance changes only the line with the place, and a corrected chair only the offices.
    """
    changes = {correction.change for correction in unsent.corrections}
    if CorrectionKind.MEETING in changes:
        return new
    place_line = (new if CorrectionKind.ATTENDANCE in changes else old).body[:1]
    hours = (element for element in old.body[1:] if not isinstance(element, Fields))
    offices = (
        fields
        for fields in (new if CorrectionKind.CHAIR in changes else old).body
        if isinstance(fields, Fields)
    )
    return replace(old, body=(*place_line, *hours, *offices))


def _merge_items(old: Card, new: Card, unsent: UnsentCorrections) -> Card:
    """Merges the agenda. An item is taken from `new` if its own text was corrected.

    A corrected decision, action item or result can add or remove an item, but does not reword it.
    """
    before = split_sections(old)
    after = split_sections(new)
    affected_numbers = {number for _, number in unsent.locations if number}
    # A changed result names no item, so it can affect any of them.
    if (MinutesPart.VOTES, 0) in unsent.locations:
        affected_numbers |= set(map(read_section_number, after))
    # The affected items that appear in only one of the two versions.
    redrafted_numbers = affected_numbers & (
        set(map(read_section_number, before)) ^ set(map(read_section_number, after))
    )
    redrafted_numbers |= {number for part, number in unsent.locations if part is MinutesPart.AGENDA}
    sections = [section for section in before if read_section_number(section) not in redrafted_numbers]
    sections += [section for section in after if read_section_number(section) in redrafted_numbers]
    # Sections without a number come last.
    return join_sections(
        old,
        sorted(
            sections, key=lambda section: (not read_section_number(section), read_section_number(section))
        ),
    )


def _merge_outcomes(sent: Content, fresh: Card, corrected_parts: Collection[MinutesPart]) -> Card:
    """Returns the stored summary, with the outcomes of the corrected parts taken from `fresh`."""
    stored = expect(sent.find_outcomes(fresh.language))
    if stored.language != fresh.language:
        return fresh
    old = expect(read_summary(stored))
    new = expect(read_summary(fresh))
    if not corrected_parts:
        return stored
    unreached = {
        number: title for number, title in new.course.unreached.items() if number in old.course.unreached
    }
    merged = replace(
        old,
        participation=(new if MinutesPart.ATTENDANCE in corrected_parts else old).participation,
        votes=(new if MinutesPart.VOTES in corrected_parts else old).votes,
        elections=(new if MinutesPart.ELECTIONS in corrected_parts else old).elections,
        decisions=(new if MinutesPart.DECISIONS in corrected_parts else old).decisions,
        course=replace(old.course, unreached=unreached),
    )
    return replace_summary(stored, merged)
