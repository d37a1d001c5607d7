"""Decisions and shared documents: a list with a search, a page for each of them, and the public board."""

from __future__ import annotations

from collections.abc import Awaitable, Callable, Collection, Iterable, Mapping, Sequence
from dataclasses import asdict, dataclass, replace
from datetime import datetime
from urllib.parse import urlencode
from zoneinfo import ZoneInfo

from starlette.datastructures import QueryParams
from starlette.requests import Request as HttpRequest
from starlette.responses import Response
from starlette.routing import Route

from adapters.text.times import format_day_of, format_near
from adapters.web.pages.vote import is_for_all
from adapters.web.parts.vote_panel import list_panels
from adapters.web.site import Site
from adapters.web.visits import HERE, Content, Visit
from bot.domain.community import GroupKind
from bot.domain.meetings.meetings import Meeting
from bot.domain.meetings.search import DECIDED, NO_GROUP, Piece, PieceKind, Wanted
from bot.domain.votes.endorsements import SubjectKind
from bot.domain.votes.votes import LIVE_STATES
from bot.facts.endorsements import find_endorsement, list_endorsed_versions
from bot.facts.news import find_last_visit
from bot.facts.page_parts import render_part
from bot.meetings.cards import minutes, search
from bot.phrases import Speech, Speeches, marked
from bot.ports import Transaction
from bot.prompts.cards import news
from bot.views import Card, Element, Link, Spans, plain

AT_ONCE = 10
MOST_PAGES = 1000
LONGEST = 200
"""Characters of a search text."""

_KINDS = {
    PieceKind.VOTE: marked("Votes"),
    PieceKind.DECISION: marked("Decisions of the room"),
    PieceKind.OUTPUT: marked("Outputs"),
    PieceKind.UPDATE: marked("Updates"),
    PieceKind.CALL: marked("Calls"),
}


@dataclass(frozen=True, slots=True)
class Asked:
    """The search in the page's address. Invalid parts are ignored."""

    q: str = ""
    kind: str = ""
    group: str = ""
    when: str = ""
    """a year, or for example "m12" for meeting 12"""
    endorsed: str = ""
    page: int = 1

    @classmethod
    def read(cls, params: QueryParams) -> Asked:
        page, when = params.get("page", ""), params.get("when", "")
        kind = params.get("kind", "")
        number = when.removeprefix("m")
        return cls(
            params.get("q", "").replace("\0", "").strip()[:LONGEST],
            kind if kind in set(PieceKind) else "",
            params.get("group", ""),
            when if len(number) <= 9 and number.isascii() and number.isdecimal() and int(number) else "",
            "yes" if params.get("endorsed") else "",
            min(int(page[:9]), MOST_PAGES) if page.isascii() and page.isdecimal() and int(page[:9]) else 1,
        )

    @property
    def narrowed(self) -> bool:
        """Whether the search has other conditions besides its text."""
        return bool(self.kind or self.group or self.when or self.endorsed)

    def at(self, page: int) -> str:
        """The address of another page of the same results."""
        query = asdict(self) | {"page": page if page > 1 else ""}
        return f"/decisions?{urlencode({name: value for name, value in query.items() if value})}"


def routes(site: Site) -> list[Route]:
    async def decisions(request: HttpRequest) -> Response:
        visit = await site.visit(request)
        if not visit.sees and not site.shows_board(visit):
            return site.refuse(request, visit)
        asked = Asked.read(request.query_params)
        return await site.show(
            visit, "decisions.html", lambda tx: find_decisions(tx, asked, visit, site.speeches)
        )

    async def board(request: HttpRequest) -> Response:
        visit = await site.visit(request)
        if site.board == "off":
            return site.redirect("/chat")
        if not site.shows_board(visit):
            return site.ask_to_sign_in(request)
        return await site.show(visit, "board.html", lambda tx: build_board(tx, visit))

    # Votes have pages of their own.
    pieces = [kind for kind in PieceKind if kind is not PieceKind.VOTE]
    return [
        Route("/decisions", decisions),
        Route("/", board),
        *(Route(f"/{kind}s/{{number:int}}", _show_piece(site, kind)) for kind in pieces),
    ]


def find_decisions(tx: Transaction, asked: Asked, visit: Visit, speeches: Speeches) -> Content:
    speech, wanted = visit.speech, _read_search(tx, asked, visit, speeches)
    listed = tx.archive.find(wanted, AT_ONCE, (asked.page - 1) * AT_ONCE)
    number = tx.archive.count(wanted)
    has_more = number > asked.page * AT_ONCE and asked.page < MOST_PAGES
    return {
        "asked": asked,
        "number": number,
        "summary": _describe_search(asked, number, speech),
        "rows": list_rows(search.hits(tx, listed, speech, HERE, wanted.terms), visit),
        "kinds": [(kind.value, speech.words(_KINDS[kind])) for kind in _KINDS],
        "groups": [(group.slug, group.title_in(speech.language)) for group in tx.groups.all()],
        "times": _list_periods(tx, speech),
        "records": minutes.link_published(tx, speech, HERE) if asked == Asked() else (),
        "older": asked.at(asked.page + 1) if has_more else "",
        "wider": Asked(asked.q).at(1),
    }


def _describe_search(asked: Asked, number: int, speech: Speech) -> str:
    if asked.q:
        if not number:
            return speech.words("Nothing found for “{text}”", text=asked.q)
        count = speech.count("{count} found for “{text}”", "{count} found for “{text}”", number, text=asked.q)
        return plain(count)
    if asked.narrowed:
        count = speech.count("{count} found", "{count} found", number)
        return plain(count) if number else speech.words("Nothing found")
    return speech.words("Newest first") if number else speech.words("Nothing yet.")


def _read_search(tx: Transaction, asked: Asked, visit: Visit, speeches: Speeches) -> Wanted:
    only = None if visit.sees else list_public_pieces(tx)
    if asked.endorsed:
        only = _intersect(list_endorsed_pieces(tx), only)
    wanted = replace(search.read_search(tx, asked.q, speeches), only=only)
    if asked.kind:
        wanted = replace(wanted, kinds=(PieceKind(asked.kind),))
    if group := next((g for g in tx.groups.all() if g.slug == asked.group), None):
        room = (NO_GROUP,) if group.kind is GroupKind.PLENARY else ()
        wanted = replace(wanted, groups=(group.id, *room))
    if asked.when.startswith("m"):
        return replace(wanted, meeting_id=int(asked.when[1:]))
    if asked.when and 1970 <= int(asked.when) <= 9998:
        first, next_ = (
            datetime(int(asked.when) + n, 1, 1, tzinfo=ZoneInfo(tx.community.zone)) for n in (0, 1)
        )
        return replace(wanted, since=first, until=next_)
    return wanted


def _intersect(numbers: Numbers, other: Numbers | None) -> Numbers:
    return numbers if other is None else {kind: {*numbers[kind]} & {*other[kind]} for kind in numbers}


def _list_periods(tx: Transaction, speech: Speech) -> list[tuple[str, str]]:
    """Lists past meetings, the next one, and the years since the first. The latest come first."""
    coming = tx.meetings.next()
    held = [m for m in tx.meetings.all() if not m.dropped_at and (m.starts_at <= tx.now or m == coming)]
    years = range(tx.now.year, min((m.starts_at.year for m in held), default=tx.now.year) - 1, -1)
    meetings = [(f"m{m.id}", speech.title(m)) for m in reversed(held)]
    return [*meetings, *((str(year), str(year)) for year in years)]


MOST_VOTES, MOST_NEWS = 3, 2
"""How many open votes, and how many news of each kind. Together they fit on two screens of a phone."""


def build_board(tx: Transaction, visit: Visit) -> Content:
    """The board for one reader. People, turnout and votes of groups are only visible to members."""
    meeting = tx.meetings.next()
    shared = tx.archive.find(Wanted(kinds=(PieceKind.UPDATE,)), MOST_NEWS) if visit.sees else ()
    return {
        "meeting": _describe_meeting(meeting, visit) if meeting else (),
        "new": render_part(lambda: _render_news(tx, visit), ()),
        "open": list_panels(tx, visit, MOST_VOTES) if visit.sees else (),
        "decided": render_part(lambda: _find_rows(tx, _list_decided(tx, visit), visit), []),
        "updates": render_part(lambda: _find_rows(tx, shared, visit), []),
    }


def _describe_meeting(meeting: Meeting, visit: Visit) -> Spans:
    return visit.speech.say(
        "Next meeting: {meeting}, {at}",
        meeting=Link(visit.speech.title(meeting), f"{HERE}/meetings/{meeting.id}"),
        at=format_near(meeting.starts_at, visit.zone, visit.speech.language),
    )


def _render_news(tx: Transaction, visit: Visit) -> Sequence[Element]:
    """News since a member's last visit. Nobody else sees when that was."""
    if visit.member is None or not visit.sees:
        return ()
    since = find_last_visit(tx, visit.member)
    return news.news(tx, visit.member, since, visit.speech)


def _list_decided(tx: Transaction, visit: Visit) -> list[Piece]:
    """The latest decisions of the global meeting. Only members see who was elected."""
    bodies = (NO_GROUP, tx.groups.plenary.id)
    wanted = Wanted(kinds=DECIDED, groups=bodies, only=None if visit.sees else list_public_pieces(tx))
    under_way = {vote.id for vote in tx.votes.list_in_state(states=LIVE_STATES)}
    latest = tx.archive.find(wanted, MOST_NEWS + len(under_way))
    return [p for p in latest if p.kind is not PieceKind.VOTE or p.number not in under_way][:MOST_NEWS]


def _find_rows(tx: Transaction, pieces: Sequence[Piece], visit: Visit) -> list[Row]:
    return list_rows(search.hits(tx, pieces, visit.speech, HERE), visit)


SEARCHED_VOTES = 1000

Numbers = Mapping[PieceKind, Collection[int]]


@dataclass(frozen=True, slots=True)
class Row:
    hit: search.Hit
    day: str
    path: str
    """the address of its page, if the reader may open it"""


def _show_piece(site: Site, kind: PieceKind) -> Callable[[HttpRequest], Awaitable[Response]]:
    async def page(request: HttpRequest) -> Response:
        visit = await site.visit(request)
        number, board = request.path_params["number"], site.shows_board(visit)
        card = await site.store.read(lambda tx: build_piece(tx, Piece(kind, number), visit, board=board))
        if card is None:
            return site.refuse(request, visit)
        return await site.page(visit, "card.html", page=card)

    return page


def build_piece(tx: Transaction, piece: Piece, visit: Visit, *, board: bool) -> Card | None:
    """The card of one piece; None if it does not exist or the reader may not see it."""
    if not visit.sees and not (board and piece.number in list_public_pieces(tx).get(piece.kind, ())):
        return None
    return search.card(tx, piece, visit.speech, HERE)


def list_rows(hits: Iterable[search.Hit], visit: Visit) -> list[Row]:
    """Rows for one reader. Visitors can only open final results."""
    return [
        Row(
            hit,
            format_day_of(hit.at, visit.zone, visit.speech.language).replace(" ", "\u00a0"),
            hit.path if visit.sees or hit.final else "",
        )
        for hit in hits
    ]


def list_public_pieces(tx: Transaction) -> Numbers:
    """What visitors may see: results of the global meeting except elections, and endorsed outputs."""
    held = tx.archive.find(Wanted(kinds=(PieceKind.VOTE,), groups=(tx.groups.plenary.id,)), SEARCHED_VOTES)
    votes = (tx.votes.get(piece.number) for piece in held)
    over = [v.id for v in votes if v and v.state not in LIVE_STATES and is_for_all(tx, v)]
    return {PieceKind.VOTE: over, PieceKind.OUTPUT: list_endorsed_pieces(tx)[PieceKind.OUTPUT]}


def list_endorsed_pieces(tx: Transaction) -> Numbers:
    """Outputs whose latest version is endorsed, and the votes that endorsed something."""
    votes, outputs = set(), set()
    for subject in list_endorsed_versions(tx):
        vote = find_endorsement(tx, subject).vote
        votes |= {vote.id} if vote else set()
        output = tx.outputs.get(int(subject.key)) if subject.kind is SubjectKind.OUTPUT else None
        if output and output.latest.number == subject.version:
            outputs.add(output.id)
    return {PieceKind.VOTE: votes, PieceKind.OUTPUT: outputs}
