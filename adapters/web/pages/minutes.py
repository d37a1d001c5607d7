"""The minutes of a meeting: their page, on which the secretariat edits them, and their files."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field

from starlette.requests import Request as HttpRequest
from starlette.responses import Response
from starlette.routing import Route

from adapters.documents import MEDIA, Document
from adapters.documents.workshop import Order, make_order
from adapters.web.site import NoSuchPage, Site, attach_file
from adapters.web.visits import Audience, Content
from bot.commands.seen_values import write_seen
from bot.domain.community import choose_name
from bot.domain.groups.updates import ReportState
from bot.domain.meetings.meetings import Meeting
from bot.domain.meetings.minutes import Edition, Minutes, MinutesState, MinutesStep, Part, Version, can_take
from bot.facts.minutes import read_minutes_state
from bot.facts.people import name_in_document
from bot.groups.cards.reports import name_state
from bot.meetings.cards import minutes as cards
from bot.meetings.cards import minutes_summary, minutes_versions
from bot.meetings.cards.minutes_corrections import write_part
from bot.meetings.cards.minutes_parts import MinutedItem, list_minuted_items
from bot.meetings.cards.minutes_persons import show_persons
from bot.meetings.cards.minutes_public import select_edition
from bot.meetings.cards.minutes_steps import find_next_step
from bot.phrases import Speech, marked
from bot.ports import Transaction
from bot.views import Card, Code, Element, Link, Moment, Spans, Style, Table, Text, plain

CONTENT = "content.json"
"""The file with the exact bytes that are hashed."""
_FORMATS = {"pdf": "PDF", "docx": "Word", "md": "Markdown"}
_STATES = {
    MinutesState.DRAFT: (marked("Draft"), "soon"),
    MinutesState.CIRCULATED: (marked("Sent round"), "info"),
    MinutesState.AGREED: (marked("Agreed"), "good"),
    MinutesState.PUBLISHED: (marked("Published"), "good"),
}
_FOLDED = (Part.VOTES, Part.ELECTIONS, Part.ATTENDANCE, Part.MEETING)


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

    def read_content(self, tx: Transaction, speech: Speech) -> minutes_versions.Content:
        if self.version:
            return minutes_versions.read_content(self.version.content)
        return minutes_versions.draft_content(
            tx, self.meeting, self.minutes if self.minutes.versions else None, (speech,)
        )

    def gives_content(self, tx: Transaction, speech: Speech) -> bool:
        """Whether the reader may have the bytes that are hashed. Visitors may not if these have an update."""
        if self.version is None:
            return False
        content = self.read_content(tx, speech)
        if Edition.MEMBERS not in self.editions and content.has_struck_words:
            return False
        return select_edition(tx, self.meeting.id, content, self.editions[0], speech) == content


def routes(site: Site) -> list[Route]:
    async def show(request: HttpRequest) -> Response:
        visit, path = await site.visit(request), request.path_params
        name = path.get("file", "")

        content = await site.lane.read(
            _read, path["meeting"], path.get("version"), name, site, visit.audience
        )
        if content is None and visit.session is None:
            return site.ask_to_sign_in(request)
        if content is None:
            raise NoSuchPage
        if isinstance(content, dict):
            template = "minutes_files.html" if name else "minutes.html"
            return await site.page(visit, template, is_long=True, page=content)
        ending = name.rpartition(".")[2]
        file = content if isinstance(content, bytes) else await site.workshop.fetch(content)
        file_name = f"minutes-{path['meeting']}-{path.get('version', 'draft')}-{name}"
        return attach_file(file, MEDIA.get(ending, "application/json"), file_name)

    paths = ("", "/{version:int}", "/{version:int}/{file}", "/{file}")
    return [Route(f"/notes/{{meeting:int}}{path}", show) for path in paths]


def _read(
    tx: Transaction, meeting_id: int, number: int | None, name: str, site: Site, visit: Audience
) -> Content | Order | bytes | None:
    wanted = _find_minutes(tx, meeting_id, number, site, visit)
    if wanted is None:
        return None
    if name == "downloads":
        return _build_downloads(tx, wanted, site, visit)
    return _find_file(tx, wanted, name, site, visit) if name else _build_page(tx, wanted, visit)


def _find_minutes(
    tx: Transaction, meeting_id: int, number: int | None, site: Site, visit: Audience
) -> MinutesPage | None:
    """The secretariat has a draft from the meeting's start. Visitors only get what is published."""
    meeting, minutes = tx.meetings.get(meeting_id), tx.minutes.get(meeting_id)
    if meeting is None or (minutes is None and not (visit.runs and meeting.starts_at <= tx.now)):
        return None
    minutes = minutes or Minutes(meeting_id, ())
    state = read_minutes_state(tx, minutes)
    version = next((version for version in minutes.versions if version.number == number), None)
    if number and version is None:
        return None
    if not number and state is not MinutesState.DRAFT:
        version = minutes.latest
    if visit.sees:
        return MinutesPage(meeting, minutes, state, version, (Edition.MEMBERS, Edition.PUBLIC))
    is_public = state is MinutesState.PUBLISHED and version is minutes.latest and site.board == "public"
    return MinutesPage(meeting, minutes, state, version, (Edition.PUBLIC,)) if is_public else None


@dataclass(slots=True)
class Section:
    """A card of the page: an item of the agenda, a report, or a whole part."""

    heading: str
    remark: str = ""
    body: list[Element] = field(default_factory=list)


def _build_page(tx: Transaction, wanted: MinutesPage, visit: Audience) -> Content:
    speech, minutes, edition = visit.speech, wanted.minutes, wanted.editions[0]
    content = select_edition(tx, wanted.meeting.id, wanted.read_content(tx, speech), edition, speech)
    is_present = wanted.version is None or (
        wanted.version is minutes.latest and wanted.state is not MinutesState.DRAFT
    )
    edits = visit.runs and wanted.version is None
    corrects = (
        visit.runs and is_present and bool(minutes.versions) and can_take(MinutesStep.DRAFT, wanted.state)
    )
    overview = content.find_outcomes(speech.language)
    summary, *decided = show_persons(tx, overview, edition) if overview else (None,)
    items: list[MinutedItem] = list_minuted_items(tx, wanted.meeting, speech) if edits else []
    word, tone = _STATES[wanted.state] if is_present else (marked("Earlier version"), "")
    return {
        "minutes": wanted,
        "title": cards.write_title(tx, minutes, speech),
        "heading": f"{cards.name_minutes(tx, speech)} {cards.write_number(tx, minutes)}".strip(),
        "badge": (speech.words(word), tone),
        "summary": summary,
        "erasure": cards.render_erasure(minutes, wanted.version, edition, speech),
        "decided": [row for table in decided if isinstance(table, Table) for row in table.rows],
        "tones": _list_tones(speech),
        "parts": [
            {
                "name": part.value,
                "card": card,
                "sections": list(_split_part(part, card, show_persons(tx, card, edition))),
                "is_folded": part in _FOLDED,
                "text": write_part(card),
            }
            for part, card in content.list_parts(speech.language)
        ],
        "items": {minuted.heading: minuted for minuted in items},
        "decisions": [e for e in tx.decisions.of_meeting(minutes.meeting_id) if e.is_decision]
        if edits
        else (),
        "edits": edits,
        "write_seen": write_seen,
        "corrects": corrects,
        "step": find_next_step(tx, wanted.meeting, speech) if visit.runs and is_present else None,
        "call": minutes.calls[-1] if visit.sees and wanted.state is MinutesState.CIRCULATED else None,
        "files": f"{wanted.address}/{edition}.{_choose_language(visit)}",
    }


def _choose_language(visit: Audience) -> str:
    return visit.speech.language if visit.speech.language in visit.languages else visit.languages[0]


def _list_tones(speech: Speech) -> Mapping[str, str]:
    """The colour of a badge by its words."""
    states = {
        name_state(state, speech): "good" if state is ReportState.ON_TRACK else "soon"
        for state in ReportState
    }
    settled = {speech.words(word): "good" for word in minutes_summary.SETTLED}
    return states | settled | {speech.words(word): "soon" for word in minutes_summary.PENDING}


def _split_part(part: Part, card: Card, body: tuple[Element, ...]) -> Iterator[Section]:
    """Each item of the agenda and each report has a card of its own."""
    section = Section(card.title)
    for element in body:
        if part not in _FOLDED and isinstance(element, Text) and element.style is Style.SUBHEADING:
            if section.body or section.heading != card.title:
                yield section
            section = Section(plain(element.spans[:1]), plain(element.spans[2:]))
        else:
            section.body.append(element)
    yield section


def _build_downloads(tx: Transaction, wanted: MinutesPage, site: Site, visit: Audience) -> Content:
    speech = visit.speech
    return {
        "minutes": wanted,
        "title": cards.write_title(tx, wanted.minutes, speech),
        "editions": [(edition.value, cards.name_edition(edition, speech)) for edition in wanted.editions],
        "languages": [(code, site.speeches(code).name("language", code)) for code in visit.languages],
        "formats": _FORMATS,
        "erasure": cards.render_erasure(wanted.minutes, wanted.version, wanted.editions[0], speech),
        "gives_content": wanted.gives_content(tx, speech),
        "versions": _list_versions(tx, wanted.minutes, speech)
        if visit.sees and wanted.minutes.versions
        else None,
    }


def _list_versions(tx: Transaction, minutes: Minutes, speech: Speech) -> Table:
    rows: list[tuple[Spans, ...]] = []
    for version in minutes.versions:
        member = tx.people.member(version.member_id) if version.member_id is not None else None
        by = name_in_document(member, speech) if member else "–"
        link = Link(str(version.number), f"/notes/{minutes.meeting_id}/{version.number}")
        rows.append(((link,), (Moment(version.at),), (by,), (Code(version.hash[:16]),)))
    header = (
        speech.words("Version"),
        speech.words("When"),
        speech.words("Who"),
        speech.words("Hash (SHA-256)"),
    )
    return speech.table(header, rows)


def _find_file(
    tx: Transaction, wanted: MinutesPage, name: str, site: Site, visit: Audience
) -> Order | bytes | None:
    if name == CONTENT and wanted.version and wanted.gives_content(tx, visit.speech):
        return wanted.version.content.encode()
    for edition in wanted.editions:
        for language in tx.community.languages:
            if name in (f"{edition}.{language}.{ending}" for ending in MEDIA):
                document = _build_document(tx, wanted, edition, site.speeches(language).fit(tx.community))
                return make_order(document, name.rpartition(".")[2])
    return None


def _build_document(tx: Transaction, wanted: MinutesPage, edition: Edition, speech: Speech) -> Document:
    minutes, version = wanted.minutes, wanted.version
    content = wanted.read_content(tx, speech)
    card = cards.render_edition(tx, minutes, content, version, edition, speech)
    # The details begin a new page, and the hash follows them. Early versions have no such order.
    details = {part.title for which, part in content.list_parts(speech.language) if which in _FOLDED}
    headings = [part for part in card.body if isinstance(part, Text) and part.style is Style.HEADING]
    annex = next(
        (heading for heading in headings if content.outcomes and plain(heading.spans) in details),
        headings[-1],
    )
    # With the day as its time, an unchanged draft is written once a day.
    today = tx.now.replace(hour=0, minute=0, second=0, microsecond=0)
    at = minutes.published_at or (version.at if version else today)
    author = choose_name(tx.community.names, speech.language)
    return Document(card, wanted.meeting.zone, at, author, card.title, annex)
