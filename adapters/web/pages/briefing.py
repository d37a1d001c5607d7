"""The briefing of a meeting, as a page and as a file."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from starlette.requests import Request as HttpRequest
from starlette.responses import Response
from starlette.routing import Route

from adapters.formats.documents import MEDIA, Document
from adapters.formats.documents.workshop import Order, make_order
from adapters.text.times import format_local_short_day
from adapters.web.downloads import attach_file, say_missing_font
from adapters.web.pages.meeting import build_own_part
from adapters.web.site import NoSuchPage, Site
from adapters.web.visits import Content, Visit
from bot.domain.community import choose_name
from bot.domain.groups.updates import Update
from bot.domain.keys import Key
from bot.groups.cards.reports import format_posting_day, name_author
from bot.meetings.cards.briefing import AgendaLine, Briefing, collect_briefing, render_briefing_document
from bot.meetings.cards.briefing_message import render_early_close_notes
from bot.phrases import Localizer
from bot.ports import Transaction

ROOM, SHORTEST = 30_000, 300
"""Characters of all texts on the page, and of one at least. The files never cut a text."""
AROUND_UPDATE = 300
"""Characters that an update needs besides its text: its day, its author and their markup."""


def routes(site: Site) -> list[Route]:
    async def show(request: HttpRequest, visit: Visit) -> Response:
        shared = await site.lane.read(_build_page, request.path_params["number"], visit.l10n, visit.url)
        if shared is None:
            raise NoSuchPage
        page = shared | await site.lane.read(lambda tx: _build_for_reader(tx, shared, visit))
        return await site.page(visit, "briefing.html", is_long=True, page=page)

    async def file(request: HttpRequest, visit: Visit) -> Response:
        number, ending = request.path_params["number"], request.path_params["ending"]
        if ending not in MEDIA:
            raise NoSuchPage
        order = await site.lane.for_files.read(_order_file, number, ending, visit.l10n, visit.zone, visit.url)
        if order is None:
            raise NoSuchPage
        content = await site.workshop.fetch(order)
        return attach_file(content, MEDIA[ending], f"briefing-{number}.{visit.l10n.language}.{ending}")

    return [
        Route("/meetings/{number:int}/briefing", site.for_members(show, confirmed=True)),
        Route("/meetings/{number:int}/briefing.{ending}", site.for_members(file, confirmed=True)),
    ]


def _build_page(tx: Transaction, number: int, l10n: Localizer, url: str) -> Content | None:
    """The part of the page that all readers of a language share."""
    meeting = tx.meetings.get(number)
    if meeting is None:
        return None
    briefing = collect_briefing(tx, meeting, l10n, url)
    reports = sum(bool(report.background.text or report.state) for report in briefing.reports)
    size = l10n.count_words(
        "{votes} and {reports}. Reading time: about {count} minute.",
        "{votes} and {reports}. Reading time: about {count} minutes.",
        briefing.reading_minutes,
        votes=l10n.count("{count} vote", "{count} votes", len(briefing.votes)),
        reports=l10n.count("{count} report", "{count} reports", reports),
    )
    lengths = [len(topic.background.text) for topic in briefing.topics]
    return {
        "number": meeting.id,
        "title": l10n.title(meeting),
        "size": size,
        "briefing": briefing,
        "rendered": {},
        "room_ends": render_early_close_notes(tx, meeting, l10n),
        "room": _find_room(lengths, ROOM, SHORTEST),
        "attached": _describe_attached(tx, briefing, ROOM - sum(lengths), l10n),
        "is_cancelled": meeting.dropped_at is not None,
        "is_ahead": meeting.is_ahead(tx.now),
        "is_coming": tx.now < meeting.starts_at,
        "is_final": tx.agenda.get_freeze(meeting.id) is not None or meeting.starts_at <= tx.now,
    }


def _build_for_reader(tx: Transaction, shared: Content, visit: Visit) -> Content:
    meeting = tx.meetings.get(shared["number"])
    return {
        "days": _list_days(shared["briefing"], visit),
        "own": meeting and build_own_part(tx, meeting, visit),
    }


def _list_days(briefing: Briefing, visit: Visit) -> Iterator[tuple[str, list[tuple[str, AgendaLine]]]]:
    """Only runs for the first reader of a time zone, because the others get the rendered agenda."""
    for at, lines in briefing.list_days(visit.zone):
        yield format_local_short_day(at, visit.zone, visit.l10n.language), lines


def _find_room(lengths: Sequence[int], room: int, shortest: int) -> int:
    """How many characters a text may have on the page. Short texts leave their share to the long ones."""
    left = room
    for place, length in enumerate(sorted(lengths)):
        if length > (share := left // (len(lengths) - place)):
            return max(share, shortest)
        left -= length
    return ROOM


def _describe_attached(
    tx: Transaction, briefing: Briefing, room: int, l10n: Localizer
) -> dict[str, list[Content]]:
    """The latest updates of each report, by its anchor. They share the room that the other texts leave."""
    reports = [report for report in briefing.reports if report.updates]
    most = max(room // (SHORTEST + AROUND_UPDATE) // max(len(reports), 1), 1)
    shown = {report.anchor: report.updates[:most] for report in reports}
    lengths = [len(update.text) for updates in shown.values() for update in updates]
    characters = _find_room(lengths, room - AROUND_UPDATE * len(lengths), SHORTEST)
    tx.preload_people(lengths)
    return {
        anchor: [_describe_update(tx, update, characters, l10n) for update in updates]
        for anchor, updates in shown.items()
    }


def _describe_update(tx: Transaction, update: Update, characters: int, l10n: Localizer) -> Content:
    whole = l10n.prose(update.markdown)
    text = whole.cut(characters=characters)
    return {
        "number": update.id,
        "day": format_posting_day(tx, update, l10n),
        "author": name_author(tx, update, l10n),
        "text": text,
        "is_cut": text != whole,
        "files": tx.files.list_attached(Key.UPDATE.of(update.id)),
    }


def _order_file(
    tx: Transaction, number: int, ending: str, l10n: Localizer, zone: str, url: str
) -> Order | None:
    meeting = tx.meetings.get(number)
    if meeting is None:
        return None
    card = render_briefing_document(tx, meeting, zone, l10n, url, is_file=True)
    author = choose_name(tx.community.names, l10n.language)
    # With the day as its time, the file is written once a day.
    today = tx.now.replace(hour=0, minute=0, second=0, microsecond=0)
    document = Document(card, zone, today, author, card.title, font_notice=say_missing_font(l10n))
    return make_order(document, ending)
