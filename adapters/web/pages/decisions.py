"""Decisions and shared documents: a list with a search, and a page for each of them."""

from __future__ import annotations

from collections.abc import Awaitable, Callable, Iterable
from dataclasses import asdict, dataclass, replace
from datetime import datetime
from urllib.parse import urlencode
from zoneinfo import ZoneInfo

from starlette.datastructures import QueryParams
from starlette.requests import Request as HttpRequest
from starlette.responses import Response
from starlette.routing import Route

from adapters.text.times import format_local_day
from adapters.web.public import Numbers, list_endorsed_pieces, list_public_pieces
from adapters.web.site import Site
from adapters.web.visits import HERE, Content, Visit
from bot.domain.community import GroupKind
from bot.domain.groups.outputs import Output
from bot.domain.meetings.search import DECISION_KINDS, NO_GROUP, Piece, PieceKind, SearchCriteria
from bot.domain.votes.endorsements import EndorsementSubject
from bot.facts.endorsements import find_version_file
from bot.facts.usage import uses_outputs
from bot.groups.output_files import offer_version_file
from bot.home.cards import search
from bot.minutes.cards import minutes
from bot.minutes.search import EDITION_BY_PIECE_KIND
from bot.phrases import Localizer, gettext_noop
from bot.ports import Transaction
from bot.views import Actions, Button, Card
from bot.votes.endorsements import build_endorsement_buttons

AT_ONCE = 10
MOST_PAGES = 1000
LONGEST = 200
"""Characters of a search text."""

_KINDS = {
    PieceKind.VOTE: gettext_noop("Votes"),
    PieceKind.DECISION: gettext_noop("Decisions made in the room"),
    PieceKind.OUTPUT: gettext_noop("Outputs"),
    PieceKind.UPDATE: gettext_noop("Updates"),
    PieceKind.CALL: gettext_noop("Calls"),
    PieceKind.MINUTES: gettext_noop("Minutes"),
}


@dataclass(frozen=True, slots=True)
class Query:
    """The search in the page's address. Invalid parts are ignored."""

    q: str = ""
    kind: str = ""
    group: str = ""
    when: str = ""
    """a year, or for example "m12" for meeting 12"""
    endorsed: str = ""
    page: int = 1

    @classmethod
    def read(cls, params: QueryParams) -> Query:
        page, when = params.get("page", ""), params.get("when", "")
        kind = params.get("kind", "")
        number = when.removeprefix("m")
        return cls(
            params.get("q", "").replace("\0", "").strip()[:LONGEST],
            kind if kind in _KINDS else "",
            params.get("group", ""),
            when if len(number) <= 9 and number.isascii() and number.isdecimal() and int(number) else "",
            "yes" if params.get("endorsed") else "",
            min(int(page[:9]), MOST_PAGES) if page.isascii() and page.isdecimal() and int(page[:9]) else 1,
        )

    @property
    def is_narrowed(self) -> bool:
        """Whether the search has other conditions besides its text."""
        return bool(self.kind or self.group or self.when or self.endorsed)

    def link_to(self, page: int) -> str:
        """The address of another page of the same results."""
        values = asdict(self) | {"page": page if page > 1 else ""}
        return f"/decisions?{urlencode({name: value for name, value in values.items() if value})}"


def routes(site: Site) -> list[Route]:
    async def decisions(request: HttpRequest) -> Response:
        visit = await site.visit(request)
        if not visit.sees and not site.shows_board(visit):
            return site.refuse(request, visit)
        query = Query.read(request.query_params)
        return await site.show(visit, "decisions.html", lambda tx: _build_page(tx, query, visit, site))

    pieces = (PieceKind.DECISION, PieceKind.OUTPUT, PieceKind.CALL)  # the others have pages of their own
    return [
        Route("/decisions", decisions),
        *(Route(f"/{kind}s/{{number:int}}", _show_piece(site, kind)) for kind in pieces),
    ]


def _build_page(tx: Transaction, query: Query, visit: Visit, site: Site) -> Content:
    l10n = visit.l10n
    wanted = _read_search(tx, query, visit, site)
    pieces = tx.archive.find(wanted, AT_ONCE, (query.page - 1) * AT_ONCE)
    number = tx.archive.count(wanted)
    has_more = number > query.page * AT_ONCE and query.page < MOST_PAGES
    only_endorsed = bool(query.endorsed) or not visit.sees
    hits = search.list_hits(tx, pieces, l10n, HERE, wanted.terms, only_endorsed=only_endorsed)
    return {
        "query": query,
        "number": number,
        "summary": _describe_search(query, number, l10n),
        "rows": list_rows(hits, visit),
        "kinds": [
            (kind.value, l10n.words(_KINDS[kind]))
            for kind in _KINDS
            if kind is not PieceKind.OUTPUT or uses_outputs(tx)
        ],
        "groups": [(group.slug, group.title_in(l10n.language)) for group in tx.groups.all()],
        "times": _list_periods(tx, l10n),
        "records": minutes.link_published_minutes(tx, l10n, HERE) if query == Query() else (),
        "older": query.link_to(query.page + 1) if has_more else "",
        "wider": Query(query.q).link_to(1),
    }


def _describe_search(query: Query, number: int, l10n: Localizer) -> str:
    if query.q:
        if not number:
            return l10n.words("No results for “{text}”", text=query.q)
        return l10n.count_words(
            "{count} result for “{text}”", "{count} results for “{text}”", number, text=query.q
        )
    if query.is_narrowed:
        count = l10n.count_words("{count} result", "{count} results", number)
        return count if number else l10n.words("No results")
    return (
        l10n.words("Decisions are listed first, followed by outputs")
        if number
        else l10n.words("Nothing yet.")
    )


def _read_search(tx: Transaction, query: Query, visit: Visit, site: Site) -> SearchCriteria:
    only = None if visit.sees else list_public_pieces(tx)
    if only and site.board == "public":
        only = {**only, PieceKind.PUBLIC_MINUTES: tx.minutes.list_published_meeting_ids()}
    if query.endorsed:
        only = _intersect(list_endorsed_pieces(tx), only)
    wanted = replace(
        search.parse_search_query(tx, query.q, site.localizers),
        allowed_numbers=only,
        puts_decisions_first=True,
    )
    if not (query.q or query.is_narrowed):
        return replace(wanted, kinds=(*DECISION_KINDS, PieceKind.OUTPUT))
    if query.kind:
        kind = PieceKind(query.kind)
        wanted = replace(
            wanted, kinds=tuple(EDITION_BY_PIECE_KIND) if kind in EDITION_BY_PIECE_KIND else (kind,)
        )
    if group := tx.groups.find_by_slug(query.group):
        room = (NO_GROUP,) if group.kind is GroupKind.PLENARY else ()
        wanted = replace(wanted, groups=(group.id, *room))
    if query.when.startswith("m"):
        return replace(wanted, meeting_id=int(query.when[1:]))
    if query.when and 1970 <= int(query.when) <= 9998:
        first, next_ = (
            datetime(int(query.when) + n, 1, 1, tzinfo=ZoneInfo(tx.community.zone)) for n in (0, 1)
        )
        return replace(wanted, since=first, until=next_)
    return wanted


def _intersect(numbers: Numbers, other: Numbers | None) -> Numbers:
    return numbers if other is None else {kind: {*numbers[kind]} & {*other[kind]} for kind in numbers}


def _list_periods(tx: Transaction, l10n: Localizer) -> list[tuple[str, str]]:
    """Lists past meetings, the next one, and the years since the first. The latest come first."""
    coming = tx.meetings.current_or_next()
    held = [m for m in tx.meetings.all() if not m.dropped_at and (m.starts_at <= tx.now or m == coming)]
    years = range(tx.now.year, min((m.starts_at.year for m in held), default=tx.now.year) - 1, -1)
    meetings = [(f"m{m.id}", l10n.title(m)) for m in reversed(held)]
    return [*meetings, *((str(year), str(year)) for year in years)]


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
        card = await site.store.read(lambda tx: _build_piece(tx, Piece(kind, number), visit, board=board))
        if card is None:
            return site.refuse(request, visit)
        return await site.page(visit, "card.html", page=card)

    return page


def _build_piece(tx: Transaction, piece: Piece, visit: Visit, *, board: bool) -> Card | None:
    """The card of one piece; None if it does not exist or the reader may not see it."""
    if not visit.sees and not (board and piece.number in list_public_pieces(tx).get(piece.kind, ())):
        return None
    card = search.render_piece(tx, piece, visit.member, visit.l10n, HERE, only_endorsed=not visit.sees)
    output = tx.outputs.get(piece.number) if piece.kind is PieceKind.OUTPUT and visit.sees else None
    if card and output and (buttons := _offer_next_steps(tx, output, visit)):
        return replace(card, body=(*card.body, Actions(buttons)))
    return card


def _offer_next_steps(tx: Transaction, output: Output, visit: Visit) -> tuple[Button, ...]:
    """The buttons for the latest version: its file and its endorsement."""
    l10n = visit.l10n
    reader = visit.find_asker(tx)
    adding = offer_version_file(tx, reader, output, l10n) if visit.stores_files else ()
    asking = build_endorsement_buttons(tx, reader, EndorsementSubject.of_output(output), l10n)
    latest = find_version_file(tx, output.id, output.latest.number) if visit.runs else None
    removing = [l10n.button("Remove a file", "remove file", str(latest.id))] if latest else []
    return (*adding, *asking, *removing)


def list_rows(hits: Iterable[search.Hit], visit: Visit) -> list[Row]:
    """Rows for one reader. Visitors can only open final results."""
    return [
        Row(
            hit,
            format_local_day(hit.at, visit.zone, visit.l10n.language).replace(" ", "\u00a0"),
            hit.path if visit.sees or hit.is_final else "",
        )
        for hit in hits
    ]
