"""The briefing of a meeting, as a page and as a file."""

from __future__ import annotations

import asyncio

from starlette.requests import Request as HttpRequest
from starlette.responses import Response
from starlette.routing import Route

from adapters.documents import MEDIA, Document, write_document
from adapters.text.times import format_weekday
from adapters.web.pages.meeting import build_own_part
from adapters.web.site import NoSuchPage, Site, attach_file
from adapters.web.visits import Content, Visit
from bot.meetings.cards.briefing import Briefing, collect_briefing, render_document
from bot.ports import Transaction

ROOM, SHORTEST = 30_000, 300
"""Characters of all texts on the page, and of one at least. The files always have the whole texts."""


def routes(site: Site) -> list[Route]:
    async def file(request: HttpRequest, visit: Visit) -> Response:
        number, ending = request.path_params["number"], request.path_params["ending"]
        if ending not in MEDIA:
            raise NoSuchPage
        document = await site.find(lambda tx: _build_document(tx, number, visit))
        content = await asyncio.to_thread(write_document, document, ending)
        return attach_file(content, MEDIA[ending], f"briefing-{number}.{document.language}.{ending}")

    return [
        site.route("/meetings/{number:int}/briefing", "briefing.html", _build_page, confirmed=True),
        Route("/meetings/{number:int}/briefing.{ending}", site.for_members(file, confirmed=True)),
    ]


def _build_page(tx: Transaction, number: int, visit: Visit) -> Content | None:
    meeting, speech = tx.meetings.get(number), visit.speech
    if meeting is None:
        return None
    briefing = collect_briefing(tx, meeting, speech, visit.url)
    reports = sum(bool(report.background.text) for report in briefing.reports)
    size = speech.count_words(
        "{votes} and {reports}. About {count} minute to read.",
        "{votes} and {reports}. About {count} minutes to read.",
        briefing.minutes,
        votes=speech.count("{count} vote", "{count} votes", len(briefing.votes)),
        reports=speech.count("{count} report", "{count} reports", reports),
    )
    return {
        "number": meeting.id,
        "title": speech.title(meeting),
        "size": size,
        "briefing": briefing,
        "room": _find_room(briefing),
        "days": [
            (format_weekday(at, visit.zone, speech.language), lines)
            for at, lines in briefing.list_days(visit.zone)
        ],
        "own": build_own_part(tx, meeting, visit),
        "is_cancelled": meeting.dropped_at is not None,
        "is_ahead": meeting.is_ahead(tx.now),
        "is_final": tx.agenda.get_freeze(meeting.id) is not None or meeting.starts_at <= tx.now,
    }


def _find_room(briefing: Briefing) -> int:
    """How many characters a text may have on the page. Short texts leave their share to the long ones."""
    left, lengths = ROOM, sorted(len(topic.background.text) for topic in briefing.topics)
    for place, length in enumerate(lengths):
        if length > (share := left // (len(lengths) - place)):
            return max(share, SHORTEST)
        left -= length
    return ROOM


def _build_document(tx: Transaction, number: int, visit: Visit) -> Document | None:
    meeting = tx.meetings.get(number)
    if meeting is None:
        return None
    card = render_document(tx, meeting, visit.zone, visit.speech, visit.url)
    # With the day as its time, the file is written once a day.
    today = tx.now.replace(hour=0, minute=0, second=0, microsecond=0)
    return Document(card, visit.zone, today, visit.community, card.title)
