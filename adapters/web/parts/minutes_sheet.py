"""The page of the minutes: one sheet, on which the secretariat also edits them."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace

from adapters.web.visits import Audience, Content
from bot.commands.seen_values import write_seen
from bot.domain.groups.updates import ReportState
from bot.domain.meetings.meetings import Meeting
from bot.domain.meetings.minutes import Edition, Minutes, MinutesState, MinutesStep, Part, Version, can_take
from bot.facts.decisions import list_decisions
from bot.groups.cards.reports import name_state
from bot.meetings.cards import minutes as cards
from bot.meetings.cards import minutes_versions
from bot.meetings.cards.minutes_corrections import read_item_number, write_hint, write_part
from bot.meetings.cards.minutes_languages import build_translation_buttons, render_uncorrected
from bot.meetings.cards.minutes_parts import list_minuted_items, write_item_heading
from bot.meetings.cards.minutes_public import select_edition
from bot.meetings.cards.minutes_steps import find_next_step
from bot.meetings.cards.minutes_summary import read_summary
from bot.meetings.cards.minutes_typed_names import list_possible_names
from bot.phrases import Speech, marked
from bot.ports import Transaction
from bot.views import Element, Spans, Style, Text, plain

_STATES = {
    MinutesState.DRAFT: (marked("Draft"), "soon"),
    MinutesState.CIRCULATED: (marked("Sent round"), "info"),
    MinutesState.AGREED: (marked("Agreed"), "good"),
    MinutesState.PUBLISHED: (marked("Published"), "good"),
}


@dataclass(frozen=True, slots=True)
class MinutesPage:
    """The minutes that an address names, as far as the reader may have them."""

    meeting: Meeting
    minutes: Minutes
    state: MinutesState
    version: Version | None
    """None for a draft, which follows the facts"""
    editions: tuple[Edition, ...]

    @property
    def address(self) -> str:
        return f"/notes/{self.meeting.id}" + (f"/{self.version.number}" if self.version else "")

    def choose_public_edition(self) -> MinutesPage:
        """Before publication it follows the facts, because publishing brings the text up to date."""
        version = self.version if self.minutes.number else None
        return replace(self, version=version, editions=(Edition.PUBLIC,))

    def read_content(self, tx: Transaction, speech: Speech) -> minutes_versions.Content:
        if self.version:
            return minutes_versions.read_content(self.version.content)
        return minutes_versions.draft_content(
            tx, self.meeting, self.minutes if self.minutes.versions else None, (speech,)
        )

    def gives_content(self, tx: Transaction, speech: Speech) -> bool:
        """Whether the reader may have the bytes that are hashed. Visitors may not if these say more."""
        if self.version is None:
            return False
        content = self.read_content(tx, speech)
        if Edition.MEMBERS not in self.editions and content.hides_words:
            return False
        return select_edition(tx, self.meeting.id, content, self.editions[0], speech) == content


@dataclass(slots=True)
class Section:
    """A heading of the sheet with its text. The first section has no heading."""

    heading: Spans = ()
    badge: tuple[str, str] | None = None
    body: list[Element] = field(default_factory=list)
    html: dict[str, str] = field(default_factory=dict)
    """the rendered body by time zone, for the readers who share this sheet"""

    @property
    def item(self) -> str:
        return read_item_number(self.heading)


def build_sheet(tx: Transaction, wanted: MinutesPage, visit: Audience, url: str) -> Content:
    """The page is kept for later readers, so it does not hold the texts of the other versions."""
    speech = visit.speech
    minutes = wanted.minutes
    edition = wanted.editions[0]
    content = wanted.read_content(tx, speech)
    card = cards.render_edition(tx, minutes, content, wanted.version, edition, speech, url=url)
    sections = list(_split_sections(card.body, speech))
    is_present = wanted.version is None or (
        wanted.version is minutes.latest and wanted.state is not MinutesState.DRAFT
    )
    is_preview = visit.sees and edition is Edition.PUBLIC
    runs = visit.runs and is_present and not is_preview
    edits = runs and wanted.version is None
    corrects = runs and bool(minutes.versions) and can_take(MinutesStep.DRAFT, wanted.state)
    items = {str(one.number): one for one in list_minuted_items(tx, wanted.meeting)} if edits else {}
    printed = {section.item for section in sections}
    has_call = visit.sees and not is_preview and wanted.state is MinutesState.CIRCULATED
    word, tone = _STATES[wanted.state] if is_present else (marked("Earlier version"), "")
    return {
        "meeting": wanted.meeting,
        "address": wanted.address,
        "version": wanted.version,
        "is_published": bool(minutes.number),
        "title": card.title,
        "heading": cards.write_title(tx, minutes, speech, has_number=False),
        "number": cards.write_number(tx, minutes),
        "has_logo": bool(tx.community.logo and read_summary(content.find_outcomes(speech.language))),
        "badge": (speech.words(word), tone),
        "sections": sections,
        "parts": [
            {
                "name": part.value,
                "card": one,
                "text": write_part(one),
                "hint": write_hint(speech, has_decisions=part is Part.DECISIONS),
            }
            for part, one in (content.list_parts(speech.language) if corrects else ())
        ],
        "items": items,
        "empty_items": [
            (write_item_heading(tx, one, speech), one) for key, one in items.items() if key not in printed
        ],
        "decisions": list_decisions(tx, wanted.meeting) if edits else (),
        "actions": tx.actions.of_meeting(wanted.meeting.id) if edits else (),
        "edits": edits,
        "write_seen": write_seen,
        "corrects": corrects,
        "uncorrected": render_uncorrected(content, speech) if corrects else (),
        "translations": build_translation_buttons(wanted.meeting.id, content.uncorrected, speech),
        "step": find_next_step(tx, wanted.meeting, speech) if runs else None,
        "is_preview": is_preview,
        "possible_names": list_possible_names(tx, wanted.meeting.id, card.body) if is_preview else (),
        "call": minutes.calls[-1] if has_call else None,
        "files": f"{wanted.address}/{edition}.{_choose_language(visit)}",
    }


def _choose_language(visit: Audience) -> str:
    return visit.speech.language if visit.speech.language in visit.languages else visit.languages[0]


def _split_sections(body: Sequence[Element], speech: Speech) -> Iterator[Section]:
    tones = {
        name_state(one, speech): "good" if one is ReportState.ON_TRACK else "soon" for one in ReportState
    }
    section = Section()
    for element in body:
        if isinstance(element, Text) and element.style is Style.HEADING:
            yield section
            section = _begin_section(element.spans, tones)
        else:
            section.body.append(element)
    yield section


def _begin_section(heading: Spans, tones: Mapping[str, str]) -> Section:
    """The state of a group at the end of a heading becomes a badge."""
    title, dash, state = plain(heading).rpartition(" — ")
    return Section((title,), (state, tones[state])) if dash and state in tones else Section(heading)
