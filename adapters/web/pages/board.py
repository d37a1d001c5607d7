"""The page “Overview”: the next meeting, open votes, and the latest decisions and updates."""

from __future__ import annotations

from collections.abc import Sequence

from starlette.requests import Request as HttpRequest
from starlette.responses import Response
from starlette.routing import Route

from adapters.text.times import format_local_time
from adapters.web.pages.decisions import Row, list_rows
from adapters.web.parts.vote_panel import list_panels
from adapters.web.public import list_public_pieces
from adapters.web.site import Site
from adapters.web.visits import HERE, Content, Visit
from bot.domain.meetings.meetings import Meeting
from bot.domain.meetings.search import DECISION_KINDS, NO_GROUP, Piece, PieceKind, SearchCriteria
from bot.domain.votes.votes import LIVE_STATES
from bot.facts.news import collect_news, find_last_visit
from bot.facts.page_parts import render_or_default
from bot.home.cards import search
from bot.ports import Transaction
from bot.prompts.cards import news
from bot.views import Element, Link, Spans

MOST_VOTES, MOST_NEWS = 3, 2
"""How many open votes, and how many news of each kind. Together they fit on two screens of a phone."""


def routes(site: Site) -> list[Route]:
    async def board(request: HttpRequest) -> Response:
        visit = await site.visit(request)
        if site.board == "off":
            return site.redirect("/chat")
        if not site.shows_board(visit):
            return site.ask_to_sign_in(request)
        return await site.show(visit, "board.html", lambda tx: build_board(tx, visit))

    return [Route("/", board)]


def build_board(tx: Transaction, visit: Visit) -> Content:
    """The board for one reader. People, turnout and votes of groups are only visible to members."""
    meeting = tx.meetings.current_or_next()
    shared = tx.archive.find(SearchCriteria(kinds=(PieceKind.UPDATE,)), MOST_NEWS) if visit.sees else ()
    return {
        "meeting": _describe_meeting(meeting, visit) if meeting else (),
        "new": render_or_default(lambda: _render_news(tx, visit), ()),
        "open": list_panels(tx, visit, MOST_VOTES) if visit.sees else (),
        "decided": render_or_default(lambda: _find_rows(tx, _list_decided(tx, visit), visit), []),
        "updates": render_or_default(lambda: _find_rows(tx, shared, visit), []),
    }


def _describe_meeting(meeting: Meeting, visit: Visit) -> Spans:
    return visit.l10n.say(
        "Next meeting: {meeting}, {at}",
        meeting=Link(visit.l10n.title(meeting), f"{HERE}/meetings/{meeting.id}"),
        at=format_local_time(meeting.starts_at, visit.zone, visit.l10n.language),
    )


def _render_news(tx: Transaction, visit: Visit) -> Sequence[Element]:
    """News since a member's last visit. Nobody else sees when that was."""
    if visit.member is None or not visit.sees:
        return ()
    since = find_last_visit(tx, visit.member)
    return news.render_whats_new_lists(tx, collect_news(tx, visit.member, since), visit.l10n, HERE)


def _list_decided(tx: Transaction, visit: Visit) -> list[Piece]:
    """The latest decisions of the global meeting. Only members see who was elected."""
    bodies = (NO_GROUP, tx.groups.plenary.id)
    wanted = SearchCriteria(
        kinds=DECISION_KINDS, groups=bodies, allowed_numbers=None if visit.sees else list_public_pieces(tx)
    )
    under_way = {vote.id for vote in tx.votes.list_in_state(states=LIVE_STATES)}
    latest = tx.archive.find(wanted, MOST_NEWS + len(under_way))
    return [p for p in latest if p.kind is not PieceKind.VOTE or p.number not in under_way][:MOST_NEWS]


def _find_rows(tx: Transaction, pieces: Sequence[Piece], visit: Visit) -> list[Row]:
    return list_rows(search.list_hits(tx, pieces, visit.l10n, HERE), visit)
