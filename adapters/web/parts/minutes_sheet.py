"""Builds the page of the minutes: one sheet of text, on which the secretariat also edits them.

Minutes have numbered versions, and two editions: one for members, and a public one without people's names.
The minutes as a whole get a `number`, such as "2027/1", when they are published. A version's fingerprint is
the hash of its stored text.

`adapters.web.pages.minutes` selects what the reader gets. This module renders that as a card, and splits the
card into sections, so that each agenda item can be followed by its editor.
"""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import lru_cache

from adapters.web.parts.minutes_editors import list_editors
from adapters.web.visits import Audience, Content
from bot.domain.expecting import expect
from bot.domain.groups.updates import ReportState
from bot.domain.meetings.meetings import Meeting
from bot.domain.meetings.minutes import Edition, Minutes, MinutesState, MinutesVersion
from bot.facts.minutes import can_be_corrected
from bot.facts.usage import shows_verification_codes
from bot.facts.votes import read_consensus_call
from bot.groups.cards.reports import name_report_state
from bot.minutes import content as minutes_versions
from bot.minutes.cards import full_text
from bot.minutes.cards import minutes as cards
from bot.minutes.cards.editors import render_replaced_part_warnings
from bot.minutes.cards.steps import find_next_minutes_step, list_fact_correction_buttons
from bot.minutes.cards.summary import read_summary
from bot.minutes.public import select_edition
from bot.minutes.references import read_item_number
from bot.minutes.sent_content import preview_content
from bot.minutes.typed_names import list_possible_names
from bot.phrases import Localizer, gettext_noop
from bot.ports import Transaction
from bot.views import Button, Divider, Element, Spans, Style, Text, plain
from bot.votes.cards.consensus import build_call_buttons

_STATE_BADGES = {
    MinutesState.DRAFT: (gettext_noop("Draft"), "soon"),
    MinutesState.CIRCULATED: (gettext_noop("Under review"), "info"),
    MinutesState.AGREED: (gettext_noop("Agreed"), "good"),
    MinutesState.PUBLISHED: (gettext_noop("Published"), "good"),
}
"""The label and style of each state's badge."""

_parse_stored_content = lru_cache(1)(minutes_versions.parse_content)
"""Parses a version's stored text, and caches the last result, which all languages and editions share.

The text itself is the cache key, so erasing somebody from it takes effect at once.
"""


@dataclass(frozen=True, slots=True)
class MinutesSelection:
    """The version of the minutes that a URL names, and what the reader may see of it."""

    meeting: Meeting
    minutes: Minutes
    state: MinutesState
    version: MinutesVersion | None
    """None for a draft, which is generated from the current data."""
    editions: tuple[Edition, ...]
    """The editions that the reader may see. The page shows the first."""
    reads_drafts: bool = False
    """Whether the reader may see drafts, as the chair and the secretariat do."""

    @property
    def path(self) -> str:
        return f"/notes/{self.meeting.id}" + (f"/{self.version.number}" if self.version else "")

    def choose_public_edition(self) -> MinutesSelection:
        """Returns the same minutes in the public edition.

        Before publication, the secretariat gets what would be published, including its unsent corrections.
        """
        is_published = bool(self.minutes.number)
        version = None if self.reads_drafts and not is_published else self.version
        return replace(self, version=version, editions=(Edition.PUBLIC,))

    def read_content(self, tx: Transaction, l10n: Localizer) -> minutes_versions.Content:
        if self.version:
            return _parse_stored_content(self.version.content)
        return preview_content(tx, self.meeting, l10n)

    def can_download_content(self, tx: Transaction, l10n: Localizer) -> bool:
        """Whether the reader may download the stored text from which the fingerprint is calculated.

        That text can reveal more than the reader's edition does.
        """
        if self.version is None:
            return False
        content = self.read_content(tx, l10n)
        # Hidden text means typed names, or words that a correction has removed.
        if Edition.MEMBERS not in self.editions and content.has_hidden_text:
            return False
        is_published = self.minutes.number and self.version == self.minutes.latest
        if content.corrections and not (self.reads_drafts or is_published):
            return False  # the original text is stored next to its correction
        # The reader's edition must not leave out or change anything.
        return select_edition(tx, self.meeting.id, content, self.editions[0], l10n) == content


@dataclass(slots=True)
class Section:
    """A heading of the sheet with its text. The first section has no heading."""

    heading: Spans = ()
    badge: tuple[str, str] | None = None
    """The label and style of a badge after the heading."""
    body: list[Element] = field(default_factory=list)

    @property
    def item(self) -> str:
        """The number of the agenda item in the heading, or "" if it has none."""
        return read_item_number(self.heading)


def build_sheet(tx: Transaction, selection: MinutesSelection, audience: Audience, url: str) -> Content:
    """Builds the page's content. `audience` is the reader's language and permissions.

    The result is cached for later readers, so it must not hold the texts of the other versions.
    """
    l10n = audience.l10n
    minutes = selection.minutes
    edition = selection.editions[0]
    content = selection.read_content(tx, l10n)
    card = full_text.render_edition(tx, minutes, content, selection.version, edition, l10n, url=url)
    sections = list(_split_sections(card.body, l10n))
    # The draft is always current. The latest version is current too, unless the minutes have become a draft
    # again.
    is_current = selection.version is None or (
        selection.version is minutes.latest and selection.state is not MinutesState.DRAFT
    )
    is_preview = audience.is_confirmed and edition is Edition.PUBLIC  # a member looks at what visitors get
    is_members_view = audience.is_confirmed and not is_preview
    can_manage = audience.can_administer and is_current and not is_preview
    can_edit = can_manage and selection.meeting.has_begun(tx.now) and can_be_corrected(tx, minutes)
    stored_minutes = minutes if minutes.versions else None
    editors = list_editors(tx, selection.meeting, stored_minutes, l10n) if can_edit else []
    item_numbers = {section.item for section in sections}
    is_under_review = is_members_view and selection.state is MinutesState.CIRCULATED
    badge_label, tone = _choose_badge(selection, is_current=is_current, is_preview=is_preview)
    return {
        "meeting": selection.meeting,
        "address": selection.path,
        "version": selection.version,
        "fingerprint": selection.version and selection.version.hash,
        "is_published": bool(minutes.number),
        "title": card.title,
        "heading": cards.format_minutes_title(tx, minutes, l10n, has_number=False),
        "number": cards.format_minutes_number(tx, minutes),
        # Early versions have no summary of the outcomes. They keep their layout, which has no logo.
        "has_logo": bool(tx.community.logo and read_summary(content.find_outcomes(l10n.language))),
        "badge": (l10n.words(badge_label), tone),
        "sections": sections,
        # The template caches its HTML here, for the other readers.
        "rendered": {},
        # A passage is the part of the minutes that one editor changes. Its number is its position on the
        # agenda, or 0. Editors whose number is in no heading are listed below the sheet.
        "editors": {str(editor.passage.number): editor for editor in editors},
        "other_editors": [editor for editor in editors if str(editor.passage.number) not in item_numbers],
        "replaced": render_replaced_part_warnings(content, l10n) if can_edit else (),
        # What happens to the minutes next, with the secretariat's buttons for it.
        "step": find_next_minutes_step(tx, selection.meeting, l10n) if can_manage else None,
        "is_sent": selection.state is not MinutesState.DRAFT,
        "comments": cards.render_comments(tx, minutes, l10n) if is_members_view else (),
        "is_preview": is_preview,
        "shows_codes": shows_verification_codes(tx),
        "possible_names": list_possible_names(tx, selection.meeting.id, card.body) if is_preview else (),
        # The id of the consensus call (a vote with only objections) in which members review the minutes.
        "call": minutes.calls[-1] if is_under_review else None,
        "call_buttons": _list_call_buttons(tx, minutes.calls[-1], l10n) if is_under_review else (),
        "correction_buttons": list_fact_correction_buttons(selection.meeting.id, l10n),
        # The path of the downloads, without the extension.
        "files": f"{selection.path}/{edition}.{_choose_language(audience)}",
    }


def _choose_badge(selection: MinutesSelection, *, is_current: bool, is_preview: bool) -> tuple[str, str]:
    """Returns the untranslated label and the style of the badge for the sheet's state."""
    if selection.version is None and not is_preview:
        return _STATE_BADGES[MinutesState.DRAFT]
    if is_current:
        return _STATE_BADGES[selection.state]
    return gettext_noop("Earlier version"), ""


def _choose_language(audience: Audience) -> str:
    return audience.l10n.language if audience.l10n.language in audience.languages else audience.languages[0]


def _split_sections(body: Sequence[Element], l10n: Localizer) -> Iterator[Section]:
    # The style of the badge for each label of a report's state. `l10n.minutes` has the wording that is
    # printed in minutes.
    tones_by_label = {
        name_report_state(state, l10n.minutes): "good" if state is ReportState.ON_TRACK else "soon"
        for state in ReportState
    }
    section = Section()
    for element in body:
        if isinstance(element, Text) and element.style is Style.HEADING:
            yield section
            section = _begin_section(element.spans, tones_by_label)
        elif isinstance(element, Divider):  # a new day begins, after the previous item's buttons
            yield section
            section = Section(body=[element])
        else:
            section.body.append(element)
    yield section


def _begin_section(heading: Spans, tones_by_label: Mapping[str, str]) -> Section:
    """Starts a section.

    If its heading ends in a report's state, such as “ — On track”, that becomes a badge.
    """
    title, dash, state = plain(heading).rpartition(" — ")
    if dash and state in tones_by_label:
        return Section(heading=(title,), badge=(state, tones_by_label[state]))
    return Section(heading)


def _list_call_buttons(tx: Transaction, vote_id: int, l10n: Localizer) -> tuple[Button, ...]:
    vote = expect(tx.votes.get(vote_id))
    return build_call_buttons(tx, vote, read_consensus_call(tx, vote), l10n).buttons
