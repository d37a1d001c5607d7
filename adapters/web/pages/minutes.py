"""The minutes of a meeting: their page, on which the secretariat edits them, and their files."""

from __future__ import annotations

from dataclasses import dataclass, replace

from starlette.requests import Request as HttpRequest
from starlette.responses import Response
from starlette.routing import Route

from adapters.formats.documents import MEDIA, Document
from adapters.formats.documents.workshop import Order, make_order
from adapters.text.local_urls import is_local_url
from adapters.web.downloads import attach_file, name_file, say_missing_font
from adapters.web.parts.minutes_sheet import MinutesPage, build_sheet
from adapters.web.site import NoSuchPage, Site
from adapters.web.visits import HERE, Audience, Content
from bot.domain.community import Logo, choose_name
from bot.domain.expecting import expect
from bot.domain.meetings.minutes import Edition, Minutes, MinutesPart, MinutesState
from bot.facts.minutes import has_unsent_corrections, read_minutes_state
from bot.facts.people import name_in_document
from bot.minutes import content as minutes_versions
from bot.minutes.cards import minutes as cards
from bot.minutes.cards.steps import render_unreadable_version
from bot.minutes.cards.summary import read_summary
from bot.minutes.readers import can_members_read, find_members_version
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.views import Card, Code, Link, Moment, Spans, Style, Table, Text, plain

CONTENT = "content.json"
"""The file with the exact bytes that are hashed."""
_FORMATS = {"pdf": "PDF", "docx": "Word", "md": "Markdown"}
_DETAILS = (MinutesPart.VOTES, MinutesPart.ELECTIONS, MinutesPart.ATTENDANCE, MinutesPart.MEETING)


@dataclass(frozen=True, slots=True)
class _Download:
    name: str
    content: Order | bytes


@dataclass(frozen=True, slots=True)
class _Unsent:
    """Minutes that a member may not read."""

    card: Card
    is_written: bool


def routes(site: Site) -> list[Route]:
    async def show(request: HttpRequest) -> Response:
        visit, path = await site.visit(request), request.path_params
        name = path.get("file", "")
        ending = name.rpartition(".")[2]
        lane = site.lane.for_files if ending in MEDIA else site.lane
        content = await lane.recall(
            expect(visit.now), _read, path["meeting"], path.get("version"), name, site, visit.audience
        )
        if content is None and visit.session is None:
            return site.ask_to_sign_in(request)
        if content is None:
            raise NoSuchPage
        if isinstance(content, _Unsent):
            status = 403 if content.is_written and not name else 404
            return await site.page(visit, "card.html", status=status, page=content.card)
        if isinstance(content, dict):
            template = "minutes_files.html" if name == "downloads" else "minutes.html"
            return await site.page(visit, template, is_long=True, page=content)
        if isinstance(content, Logo):
            return Response(content.image, media_type=content.media)
        file = content.content
        written = file if isinstance(file, bytes) else await site.workshop.fetch(file)
        return attach_file(written, MEDIA.get(ending, "application/json"), content.name)

    paths = ("", "/{version:int}", "/{version:int}/{file}", "/{file}")
    return [Route(f"/notes/{{meeting:int}}{path}", show) for path in paths]


def _read(
    tx: Transaction, meeting_id: int, number: int | None, name: str, site: Site, visit: Audience
) -> Content | _Download | Logo | _Unsent | None:
    wanted = _find_minutes(tx, meeting_id, number, site, visit)
    if not isinstance(wanted, MinutesPage):
        return wanted
    if name == "logo":
        return tx.community.logo
    if name == "downloads":
        return _build_downloads(tx, wanted, site, visit)
    if name == Edition.PUBLIC:
        return build_sheet(tx, wanted.choose_public_edition(), visit, site.url)
    return _find_file(tx, wanted, name, site, visit) if name else build_sheet(tx, wanted, visit, site.url)


def _find_minutes(
    tx: Transaction, meeting_id: int, number: int | None, site: Site, visit: Audience
) -> MinutesPage | _Unsent | None:
    """The chair and the secretariat have a draft from the start. Visitors only get what is published."""
    meeting, minutes = tx.meetings.get(meeting_id), tx.minutes.get(meeting_id)
    if meeting is None or (minutes is None and not meeting.has_begun(tx.now)):
        return None
    minutes = minutes or Minutes(meeting_id, ())
    state = read_minutes_state(tx, minutes)
    version = next((version for version in minutes.versions if version.number == number), None)
    if number and version is None:
        return None
    has_draft = state is MinutesState.DRAFT or (visit.leads and has_unsent_corrections(tx, minutes))
    if not number and not has_draft:
        version = minutes.latest
    if visit.leads:
        return MinutesPage(meeting, minutes, state, version, tuple(Edition), reads_drafts=True)
    if visit.sees:
        version = version or find_members_version(tx, minutes)
        if version is None or not can_members_read(tx, minutes, version):
            return _Unsent(render_unreadable_version(tx, minutes, visit.l10n, HERE), bool(minutes.versions))
        return MinutesPage(meeting, minutes, state, version, tuple(Edition))
    is_public = state is MinutesState.PUBLISHED and version is minutes.latest and site.board == "public"
    return MinutesPage(meeting, minutes, state, version, (Edition.PUBLIC,)) if is_public else None


def _build_downloads(tx: Transaction, wanted: MinutesPage, site: Site, visit: Audience) -> Content:
    l10n = visit.l10n
    return {
        "minutes": wanted,
        "title": cards.format_minutes_title(tx, wanted.minutes, l10n),
        "editions": [(edition.value, cards.name_edition(edition, l10n)) for edition in wanted.editions],
        "languages": [(code, site.localizers(code).name("language", code)) for code in visit.languages],
        "formats": _FORMATS,
        "erasure": cards.render_erasure_notice(wanted.minutes, wanted.version, wanted.editions[0], l10n),
        "gives_content": wanted.gives_content(tx, l10n),
        "versions": _list_versions(tx, wanted, l10n) if visit.sees and wanted.minutes.versions else None,
    }


def _list_versions(tx: Transaction, wanted: MinutesPage, l10n: Localizer) -> Table:
    minutes = wanted.minutes
    rows: list[tuple[Spans, ...]] = []
    for version in (
        one for one in minutes.versions if wanted.reads_drafts or can_members_read(tx, minutes, one)
    ):
        member = tx.people.member(version.member_id) if version.member_id is not None else None
        by = name_in_document(member, l10n) if member else "Plenary"
        link = Link(str(version.number), f"/notes/{minutes.meeting_id}/{version.number}")
        rows.append(((link,), (Moment(version.at),), (by,), (Code(version.hash[:16]),)))
    header = (
        l10n.words("Version"),
        l10n.words("When"),
        l10n.words("Who"),
        l10n.words("Fingerprint"),
    )
    return l10n.table(header, rows)


def _find_file(
    tx: Transaction, wanted: MinutesPage, name: str, site: Site, visit: Audience
) -> _Download | None:
    ending = f"v{wanted.version.number}-{name}" if wanted.version else f"draft-{name}"
    if name == CONTENT and wanted.version and wanted.gives_content(tx, visit.l10n):
        title = cards.format_minutes_title(tx, wanted.minutes, visit.l10n)
        return _Download(name_file(title, ending), wanted.version.content.encode())
    for edition in wanted.editions:
        for language in tx.community.languages:
            if name in (f"{edition}.{language}.{media}" for media in MEDIA):
                document = _build_document(
                    tx, wanted, edition, site.localizers(language).fit(tx.community), site.url
                )
                order = make_order(document, name.rpartition(".")[2])
                return _Download(name_file(document.footer, ending), order)
    return None


def _build_document(
    tx: Transaction, wanted: MinutesPage, edition: Edition, l10n: Localizer, url: str
) -> Document:
    minutes, version = wanted.minutes, wanted.version
    content = wanted.read_content(tx, l10n)
    card = cards.render_edition(
        tx, minutes, content, version, edition, l10n, url=None if is_local_url(url) else url
    )
    # With the day as its time, an unchanged draft is written once a day.
    today = tx.now.replace(hour=0, minute=0, second=0, microsecond=0)
    at = minutes.published_at or (version.at if version else today)
    author = choose_name(tx.community.names, l10n.language)
    document = Document(card, wanted.meeting.zone, at, author, card.title, font_notice=say_missing_font(l10n))
    if read_summary(content.find_outcomes(l10n.language)) is None:
        return replace(document, annex=_find_annex(card, content, l10n))
    title = cards.format_minutes_title(tx, minutes, l10n, has_number=False)
    number = cards.format_minutes_number(tx, minutes)
    return replace(document, card=replace(card, title=title), number=number, logo=tx.community.logo)


def _find_annex(card: Card, content: minutes_versions.Content, l10n: Localizer) -> Text:
    """The heading with which the details begin, in a version that was drafted without item numbers."""
    details = {part.title for which, part in content.list_parts(l10n.language) if which in _DETAILS}
    headings = [part for part in card.body if isinstance(part, Text) and part.style is Style.HEADING]
    return next(
        (heading for heading in headings if content.outcomes and plain(heading.spans) in details),
        headings[-1],
    )
