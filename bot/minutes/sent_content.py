"""Builds the next version of minutes that were sent round. It begins with the words that voters have read."""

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
from bot.minutes.content import Content, read_content
from bot.minutes.drafts import draft_content
from bot.minutes.final_results import mark_final
from bot.minutes.sections import join_sections, read_heading, read_number, split_sections
from bot.minutes.unsent import Unsent, find_unsent
from bot.minutes.withdrawn_reports import drop_withdrawn
from bot.phrases import Localizer, Localizers
from bot.ports import Transaction
from bot.views import Card, Fields


def update_content(tx: Transaction, meeting: Meeting, content: Content, localizers: Localizers) -> Content:
    """Makes the changes that need no agreement: final results, seats taken and withdrawn reports."""
    if all(map(is_final, list_minuted_votes(tx, meeting))):
        content = mark_final(tx, meeting, content, localizers)
    return drop_withdrawn(tx, meeting, content, localizers)


def preview_content(tx: Transaction, meeting: Meeting, l10n: Localizer) -> Content:
    """What the secretariat's next step would store, in one language."""
    minutes = tx.minutes.get(meeting.id)
    if minutes is None or are_minutes_unsent(tx, meeting.id):
        return draft_content(tx, meeting, minutes, (l10n,))
    return correct_content(tx, meeting, minutes, (l10n,))


def correct_content(
    tx: Transaction, meeting: Meeting, minutes: Minutes, spoken: Sequence[Localizer]
) -> Content:
    """The latest version with the unsent corrections. Only corrected parts and items are drafted again."""
    sent = read_content(minutes.latest.content)
    fresh = draft_content(tx, meeting, minutes, spoken)
    unsent = find_unsent(tx, minutes)
    if sent.has_earlier_layout or (unsent.corrections and _has_moved_items(sent, fresh)):
        return replace(fresh, changes=(*unsent.corrections, Correction(CorrectionKind.LAYOUT)))
    corrected = {part for part, _ in unsent.places}
    if MinutesPart.ATTENDANCE in corrected and not any(
        part is MinutesPart.MEETING for part, _ in sent.corrections
    ):
        corrected.add(MinutesPart.MEETING)  # it says whether anybody was online
    parts = {
        part: [_merge_part(part, sent, fresh, card, unsent, corrected) for card in cards]
        for part, cards in fresh.parts.items()
    }
    merged = replace(
        fresh,
        parts=parts,
        corrections={key: text for key, text in sent.corrections.items() if key[0] not in corrected},
        outcomes=[_merge_outcomes(sent, card, corrected) for card in fresh.outcomes],
        changes=tuple(unsent.corrections),
    )
    merged = replace(merged, replaced=fresh.replaced - _list_kept_drafted(sent, corrected))
    return update_content(tx, meeting, merged, {l10n.language: l10n for l10n in spoken}.__getitem__)


def _list_kept_drafted(sent: Content, corrected: Collection[MinutesPart]) -> set[tuple[MinutesPart, str]]:
    """The parts that stay as Plenary has drafted them, in each language."""
    kept = {
        (part, card.language) for part in MinutesPart if part not in corrected for card in sent.parts[part]
    }
    return kept - sent.replaced


def _has_moved_items(sent: Content, fresh: Content) -> bool:
    """Whether an item has another number now, so that old and new sections do not fit together."""
    agenda = fresh.parts[MinutesPart.AGENDA][0]
    before = _list_titles(sent.find_drafted(MinutesPart.AGENDA, agenda.language))
    after = _list_titles(agenda)
    return not {title for _, title in before - after}.isdisjoint(title for _, title in after - before)


def _list_titles(agenda: Card) -> set[tuple[int, str]]:
    return {
        (read_number(one), read_heading(one).removeprefix(f"{read_number(one)}. "))
        for one in split_sections(agenda)
    }


def _merge_part(
    part: MinutesPart,
    sent: Content,
    fresh: Content,
    new: Card,
    unsent: Unsent,
    corrected: Collection[MinutesPart],
) -> Card:
    old = sent.find_drafted(part, new.language)
    if old.language != new.language:  # the community has added this language
        return new
    if part is MinutesPart.AGENDA and (part, new.language) not in sent.replaced | fresh.replaced:
        return _merge_items(old, new, unsent)
    if (
        part is MinutesPart.MEETING
        and part in corrected
        and (part, new.language) not in sent.replaced | fresh.replaced
    ):
        return _merge_head(old, new, unsent)
    return new if part in corrected else old


def _merge_head(old: Card, new: Card, unsent: Unsent) -> Card:
    """A corrected attendance changes only the line with the place, and a corrected chair only the offices."""
    changes = {correction.change for correction in unsent.corrections}
    if CorrectionKind.MEETING in changes:
        return new
    place = (new if CorrectionKind.ATTENDANCE in changes else old).body[:1]
    hours = (element for element in old.body[1:] if not isinstance(element, Fields))
    offices = (
        one for one in (new if CorrectionKind.CHAIR in changes else old).body if isinstance(one, Fields)
    )
    return replace(old, body=(*place, *hours, *offices))


def _merge_items(old: Card, new: Card, unsent: Unsent) -> Card:
    """A corrected decision, action or result can add or remove an item, but does not reword it."""
    before = split_sections(old)
    after = split_sections(new)
    touched = {number for _, number in unsent.places if number}
    if (MinutesPart.VOTES, 0) in unsent.places:
        touched |= set(map(read_number, after))
    taken = touched & (set(map(read_number, before)) ^ set(map(read_number, after)))
    taken |= {number for part, number in unsent.places if part is MinutesPart.AGENDA}
    sections = [one for one in before if read_number(one) not in taken]
    sections += [one for one in after if read_number(one) in taken]
    return join_sections(old, sorted(sections, key=lambda one: (not read_number(one), read_number(one))))


def _merge_outcomes(sent: Content, fresh: Card, corrected: Collection[MinutesPart]) -> Card:
    stored = expect(sent.find_outcomes(fresh.language))
    if stored.language != fresh.language:
        return fresh
    old = expect(read_summary(stored))
    new = expect(read_summary(fresh))
    if not corrected:
        return stored
    unreached = {
        number: title for number, title in new.course.unreached.items() if number in old.course.unreached
    }
    merged = replace(
        old,
        participation=(new if MinutesPart.ATTENDANCE in corrected else old).participation,
        votes=(new if MinutesPart.VOTES in corrected else old).votes,
        elections=(new if MinutesPart.ELECTIONS in corrected else old).elections,
        decisions=(new if MinutesPart.DECISIONS in corrected else old).decisions,
        course=replace(old.course, unreached=unreached),
    )
    return replace_summary(stored, merged)
