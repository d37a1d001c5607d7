"""The page of the minutes: one sheet, on which the secretariat also edits them."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import lru_cache

from adapters.web.parts.minutes_editors import list_editors
from adapters.web.visits import Audience, Content
from bot.domain.groups.updates import ReportState
from bot.domain.meetings.meetings import Meeting
from bot.domain.meetings.minutes import Edition, Minutes, MinutesState, MinutesVersion
from bot.facts.minutes import can_be_corrected
from bot.facts.usage import shows_verification_codes
from bot.groups.cards.reports import name_report_state
from bot.minutes import content as minutes_versions
from bot.minutes.cards import minutes as cards
from bot.minutes.cards.editors import render_replaced_part_warnings
from bot.minutes.cards.steps import find_next_minutes_step
from bot.minutes.cards.summary import read_summary
from bot.minutes.public import select_edition
from bot.minutes.references import read_item_number
from bot.minutes.sent_content import preview_content
from bot.minutes.typed_names import list_possible_names
from bot.phrases import Localizer, gettext_noop
from bot.ports import Transaction
from bot.views import Divider, Element, Spans, Style, Text, plain

_STATES = {
    MinutesState.DRAFT: (gettext_noop("Draft"), "soon"),
    MinutesState.CIRCULATED: (gettext_noop("Under review"), "info"),
    MinutesState.AGREED: (gettext_noop("Agreed"), "good"),
    MinutesState.PUBLISHED: (gettext_noop("Published"), "good"),
}

_read_stored = lru_cache(1)(minutes_versions.parse_content)
"""All languages and editions begin with the same text. It is the key, so an erasure in it counts at once."""


@dataclass(frozen=True, slots=True)
class MinutesPage:
    """The minutes that an address names, as far as the reader may have them."""

    meeting: Meeting
    minutes: Minutes
    state: MinutesState
    version: MinutesVersion | None
    """None for a draft, which follows the facts"""
    editions: tuple[Edition, ...]
    reads_drafts: bool = False

    @property
    def address(self) -> str:
        return f"/notes/{self.meeting.id}" + (f"/{self.version.number}" if self.version else "")

    def choose_public_edition(self) -> MinutesPage:
        """The secretariat reads what would be published, with its unsent corrections."""
        version = None if self.reads_drafts and not self.minutes.number else self.version
        return replace(self, version=version, editions=(Edition.PUBLIC,))

    def read_content(self, tx: Transaction, l10n: Localizer) -> minutes_versions.Content:
        if self.version:
            return _read_stored(self.version.content)
        return preview_content(tx, self.meeting, l10n)

    def gives_content(self, tx: Transaction, l10n: Localizer) -> bool:
        """Whether the reader may have the bytes that are hashed. Those may say more than the edition."""
        if self.version is None:
            return False
        content = self.read_content(tx, l10n)
        if Edition.MEMBERS not in self.editions and content.has_hidden_text:
            return False
        is_published = self.minutes.number and self.version == self.minutes.latest
        if content.corrections and not (self.reads_drafts or is_published):
            return False  # the drafted words are stored next to their correction
        return select_edition(tx, self.meeting.id, content, self.editions[0], l10n) == content


@dataclass(slots=True)
class Section:
    """A heading of the sheet with its text. The first section has no heading."""

    heading: Spans = ()
    badge: tuple[str, str] | None = None
    body: list[Element] = field(default_factory=list)

    @property
    def item(self) -> str:
        return read_item_number(self.heading)


def build_sheet(tx: Transaction, wanted: MinutesPage, visit: Audience, url: str) -> Content:
    """The page is kept for later readers, so it does not hold the texts of the other versions."""
    l10n = visit.l10n
    minutes = wanted.minutes
    edition = wanted.editions[0]
    content = wanted.read_content(tx, l10n)
    card = cards.render_edition(tx, minutes, content, wanted.version, edition, l10n, url=url)
    sections = list(_split_sections(card.body, l10n))
    is_present = wanted.version is None or (
        wanted.version is minutes.latest and wanted.state is not MinutesState.DRAFT
    )
    is_preview = visit.sees and edition is Edition.PUBLIC
    runs = visit.runs and is_present and not is_preview
    edits = runs and wanted.meeting.has_begun(tx.now) and can_be_corrected(tx, minutes)
    editors = list_editors(tx, wanted.meeting, minutes if minutes.versions else None, l10n) if edits else []
    printed = {section.item for section in sections}
    has_call = visit.sees and not is_preview and wanted.state is MinutesState.CIRCULATED
    word, tone = _STATES[wanted.state] if is_present else (gettext_noop("Earlier version"), "")
    if wanted.version is None and not is_preview:
        word, tone = _STATES[MinutesState.DRAFT]
    return {
        "meeting": wanted.meeting,
        "address": wanted.address,
        "version": wanted.version,
        "fingerprint": wanted.version and wanted.version.hash,
        "is_published": bool(minutes.number),
        "title": card.title,
        "heading": cards.format_minutes_title(tx, minutes, l10n, has_number=False),
        "number": cards.format_minutes_number(tx, minutes),
        "has_logo": bool(tx.community.logo and read_summary(content.find_outcomes(l10n.language))),
        "badge": (l10n.words(word), tone),
        "sections": sections,
        "rendered": {},
        "editors": {str(one.passage.number): one for one in editors},
        "other_editors": [one for one in editors if str(one.passage.number) not in printed],
        "replaced": render_replaced_part_warnings(content, l10n) if edits else (),
        "step": find_next_minutes_step(tx, wanted.meeting, l10n) if runs else None,
        "is_sent": wanted.state is not MinutesState.DRAFT,
        "comments": cards.render_comments(tx, minutes, l10n) if visit.sees and not is_preview else (),
        "is_preview": is_preview,
        "shows_codes": shows_verification_codes(tx),
        "possible_names": list_possible_names(tx, wanted.meeting.id, card.body) if is_preview else (),
        "call": minutes.calls[-1] if has_call else None,
        "files": f"{wanted.address}/{edition}.{_choose_language(visit)}",
    }


def _choose_language(visit: Audience) -> str:
    return visit.l10n.language if visit.l10n.language in visit.languages else visit.languages[0]


def _split_sections(body: Sequence[Element], l10n: Localizer) -> Iterator[Section]:
    tones = {
        name_report_state(one, l10n.minutes): "good" if one is ReportState.ON_TRACK else "soon"
        for one in ReportState
    }
    section = Section()
    for element in body:
        if isinstance(element, Text) and element.style is Style.HEADING:
            yield section
            section = _begin_section(element.spans, tones)
        elif isinstance(element, Divider):  # a day begins, after the buttons of the last item
            yield section
            section = Section(body=[element])
        else:
            section.body.append(element)
    yield section


def _begin_section(heading: Spans, tones: Mapping[str, str]) -> Section:
    """The state of a group at the end of a heading becomes a badge."""
    title, dash, state = plain(heading).rpartition(" — ")
    return Section((title,), (state, tones[state])) if dash and state in tones else Section(heading)
