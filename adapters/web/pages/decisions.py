"""The page “Decisions”, which searches the archive, and the pages of single decisions, outputs and calls.

An entry in the archive is called a piece. It is a vote, a decision made in the room, an output (a group's
document), an update, a reply, a file, an action item, a call or a meeting's minutes. A kind and a number
identify it, such as vote 12.

Readers who are not confirmed members only find public pieces, such as the outputs that a vote has endorsed.
They also need access to the board, the page “Overview”, which the site's settings open to everybody, to those
who are signed in, or to nobody.
"""

from collections.abc import Awaitable, Callable, Iterable, Iterator
from dataclasses import asdict, dataclass, replace
from datetime import datetime
from urllib.parse import urlencode
from zoneinfo import ZoneInfo

from starlette.datastructures import QueryParams
from starlette.requests import Request as HttpRequest
from starlette.responses import Response
from starlette.routing import Route

from adapters.text.times import format_local_day
from adapters.web.public import PieceNumbers, list_endorsed_pieces, list_public_pieces
from adapters.web.site import Site
from adapters.web.visits import RELATIVE_BASE_URL, Content, Visit
from bot.domain.community import GroupKind
from bot.domain.groups.outputs import Output
from bot.domain.meetings.search import DECISION_KINDS, NO_GROUP, Piece, PieceKind, SearchCriteria
from bot.domain.policy import Action, Target, is_allowed
from bot.domain.votes.endorsements import EndorsementSubject
from bot.facts.endorsements import find_version_file
from bot.facts.usage import uses_outputs
from bot.groups.cards.versions import add_translation_button, offer_withdrawal
from bot.groups.output_files import offer_version_file
from bot.home.cards import search
from bot.home.cards.call_page import render_call_page
from bot.home.cards.documents import name_list
from bot.minutes.cards import minutes
from bot.minutes.search import EDITION_BY_PIECE_KIND
from bot.phrases import Localizer, gettext_noop
from bot.ports import Transaction
from bot.views import Button, Card, Element
from bot.votes.version_requests import render_endorsement_actions

RESULTS_PER_PAGE = 10
MAX_PAGES = 1000
MAX_SEARCH_LENGTH = 200

_KIND_LABELS = {
    PieceKind.VOTE: gettext_noop("Votes"),
    PieceKind.DECISION: gettext_noop("Decisions made in the room"),
    PieceKind.OUTPUT: gettext_noop("Outputs"),
    PieceKind.UPDATE: gettext_noop("Updates"),
    PieceKind.REPLY: gettext_noop("Replies"),
    PieceKind.FILE: gettext_noop("Files"),
    PieceKind.ACTION: gettext_noop("Action items"),
    PieceKind.CALL: gettext_noop("Calls"),
    PieceKind.MINUTES: gettext_noop("Minutes"),
}


@dataclass(frozen=True, slots=True)
class Query:
    """The search in the page's URL. Each field is named after its query parameter."""

    q: str = ""
    """The search text."""
    kind: str = ""
    group: str = ""
    """The slug of a group."""
    when: str = ""
    """A year such as "2025", or a meeting such as "m12" for meeting 12."""
    endorsed: str = ""
    """Either "yes", to find only endorsed outputs and the votes that endorsed something, or ""."""
    page: int = 1

    @classmethod
    def from_params(cls, params: QueryParams) -> Query:
        """Parses the query parameters, and ignores invalid ones."""
        kind = params.get("kind", "")
        when = params.get("when", "")
        return cls(
            q=params.get("q", "").replace("\0", "").strip()[:MAX_SEARCH_LENGTH],
            kind=kind if kind in _KIND_LABELS else "",
            group=params.get("group", ""),
            when=when if _is_year_or_meeting(when) else "",
            endorsed="yes" if params.get("endorsed") else "",
            page=_parse_page_number(params.get("page", "")),
        )

    @property
    def has_filters(self) -> bool:
        return bool(self.kind or self.group or self.when or self.endorsed)

    def link_to(self, page: int) -> str:
        """Returns the path and query of another page of the same results."""
        values = asdict(self) | {"page": page if page > 1 else ""}
        return f"/decisions?{urlencode({name: value for name, value in values.items() if value})}"


def _is_year_or_meeting(when: str) -> bool:
    """Whether this is a positive number of up to nine digits, with or without an "m" before it."""
    number = when.removeprefix("m")
    return len(number) <= 9 and number.isascii() and number.isdecimal() and int(number) > 0


def _parse_page_number(text: str) -> int:
    """Returns a number from 1 to `MAX_PAGES`. An invalid text means the first page."""
    if not (text.isascii() and text.isdecimal()):
        return 1
    return min(int(text[:9]), MAX_PAGES) or 1


def routes(site: Site) -> list[Route]:
    async def show_search(request: HttpRequest) -> Response:
        visit = await site.start_visit(request)
        if not visit.is_confirmed and not site.shows_board(visit):
            return site.deny_access(request, visit)
        query = Query.from_params(request.query_params)
        return await site.read_and_render(
            visit, "decisions.html", lambda tx: _build_page(tx, query, visit, site)
        )

    piece_kinds = (PieceKind.DECISION, PieceKind.OUTPUT, PieceKind.CALL)  # other modules serve the rest
    return [
        Route("/decisions", show_search),
        *(Route(f"/{kind}s/{{number:int}}", _make_piece_handler(site, kind)) for kind in piece_kinds),
    ]


def _build_page(tx: Transaction, query: Query, visit: Visit, site: Site) -> Content:
    l10n = visit.l10n
    criteria = _build_criteria(tx, query, visit, site)
    documents = None
    if visit.is_confirmed:
        criteria, documents = search.admit_files(tx, criteria, visit.find_asker(tx))
    pieces = tx.archive.find(criteria, RESULTS_PER_PAGE, (query.page - 1) * RESULTS_PER_PAGE)
    total = tx.archive.count(criteria)
    has_more = total > query.page * RESULTS_PER_PAGE and query.page < MAX_PAGES
    # With this, a result shows only the endorsed versions of an output.
    only_endorsed = bool(query.endorsed) or not visit.is_confirmed
    hits = search.list_hits(
        tx, pieces, l10n, RELATIVE_BASE_URL, criteria.terms, only_endorsed=only_endorsed, documents=documents
    )
    return {
        "query": query,
        "number": total,
        "summary": _describe_search(query, total, l10n),
        "rows": build_result_rows(hits, visit),
        "kinds": [
            (kind.value, l10n.words(_KIND_LABELS[kind]))
            for kind in _KIND_LABELS
            if kind is not PieceKind.OUTPUT or uses_outputs(tx)
        ],
        "groups": [(group.slug, group.title_in(l10n.language)) for group in tx.groups.all()],
        "times": _list_periods(tx, l10n),
        # Links to the minutes appear only before the reader has searched for anything.
        "records": minutes.link_published_minutes(tx, l10n, RELATIVE_BASE_URL) if query == Query() else (),
        "plenary_slug": tx.groups.plenary.slug,
        "documents_title": name_list(tx, tx.groups.plenary, l10n),
        "older": query.link_to(query.page + 1) if has_more else "",
        # The same search without its filters.
        "wider": Query(q=query.q).link_to(page=1),
    }


def _describe_search(query: Query, total: int, l10n: Localizer) -> str:
    if query.q:
        if not total:
            return l10n.words("No results for “{text}”", text=query.q)
        return l10n.count_words(
            "{count} result for “{text}”", "{count} results for “{text}”", total, text=query.q
        )
    if query.has_filters:
        count = l10n.count_words("{count} result", "{count} results", total)
        return count if total else l10n.words("No results")
    if not total:
        return l10n.words("Nothing yet.")
    return l10n.words("Decisions are listed first, followed by outputs")


def _build_criteria(tx: Transaction, query: Query, visit: Visit, site: Site) -> SearchCriteria:
    """Converts the query to search criteria, restricted to what the reader may see."""
    allowed_numbers = _find_allowed_numbers(tx, query, visit, site)
    criteria = replace(
        search.parse_search_query(tx, query.q, site.localizers),
        allowed_numbers=allowed_numbers,
        puts_decisions_first=True,
    )
    # Without a search, the page lists votes, decisions made in the room, and outputs.
    if not (query.q or query.has_filters):
        return replace(criteria, kinds=(*DECISION_KINDS, PieceKind.OUTPUT))
    if query.kind:
        kind = PieceKind(query.kind)
        # The archive has two kinds of piece for minutes: the members' edition and the public one. A search
        # for minutes includes both.
        kinds = tuple(EDITION_BY_PIECE_KIND) if kind in EDITION_BY_PIECE_KIND else (kind,)
        criteria = replace(criteria, kinds=kinds)
    if group := tx.groups.find_by_slug(query.group):
        # A search in the plenary also finds the pieces that belong to no group.
        no_group = (NO_GROUP,) if group.kind is GroupKind.PLENARY else ()
        criteria = replace(criteria, groups=(group.id, *no_group))
    if query.when.startswith("m"):
        return replace(criteria, meeting_id=int(query.when.removeprefix("m")))
    if query.when and 1970 <= int(query.when) <= 9998:
        year = int(query.when)
        zone = ZoneInfo(tx.community.zone)
        year_start = datetime(year, 1, 1, tzinfo=zone)
        return replace(criteria, since=year_start, until=year_start.replace(year=year + 1))
    return criteria


def _find_allowed_numbers(tx: Transaction, query: Query, visit: Visit, site: Site) -> PieceNumbers | None:
    """Returns the numbers of the only pieces that this search may find, by kind. None allows all pieces."""
    numbers = None if visit.is_confirmed else list_public_pieces(tx)
    if numbers and site.board_visibility == "public":
        numbers = {**numbers, PieceKind.PUBLIC_MINUTES: tx.minutes.list_published_meeting_ids()}
    if query.endorsed:
        return _intersect(list_endorsed_pieces(tx), numbers)
    return numbers


def _intersect(numbers: PieceNumbers, other: PieceNumbers | None) -> PieceNumbers:
    """Returns the numbers of each kind that are in both. If `other` is None, it restricts nothing."""
    if other is None:
        return numbers
    return {kind: set(numbers[kind]) & set(other[kind]) for kind in numbers}


def _list_periods(tx: Transaction, l10n: Localizer) -> list[tuple[str, str]]:
    """Returns the (value, label) options for `Query.when`, latest first.

    These are the past meetings and the next one, and then the years since the first meeting.
    """
    next_meeting = tx.meetings.current_or_next()
    listed_meetings = [
        m for m in tx.meetings.all() if not m.cancelled_at and (m.starts_at <= tx.now or m == next_meeting)
    ]
    first_year = min((m.starts_at.year for m in listed_meetings), default=tx.now.year)
    years = reversed(range(first_year, tx.now.year + 1))
    meeting_options = [(f"m{m.id}", l10n.title(m)) for m in reversed(listed_meetings)]
    return [*meeting_options, *((str(year), str(year)) for year in years)]


@dataclass(frozen=True, slots=True)
class ResultRow:
    """A search result as a list shows it."""

    hit: search.Hit
    day: str
    path: str
    """The path of its page, or "" if the reader may not open it."""


def _make_piece_handler(site: Site, kind: PieceKind) -> Callable[[HttpRequest], Awaitable[Response]]:
    async def show_piece(request: HttpRequest) -> Response:
        visit = await site.start_visit(request)
        number = request.path_params["number"]
        can_see_board = site.shows_board(visit)
        card = await site.read(
            visit.viewer,
            lambda tx: _render_piece(tx, Piece(kind, number), visit, can_see_board=can_see_board),
        )
        if card is None:
            return site.deny_access(request, visit)
        return await site.render_response(visit, "card.html", page=card)

    return show_piece


def _render_piece(tx: Transaction, piece: Piece, visit: Visit, *, can_see_board: bool) -> Card | None:
    """Returns the card of one piece, or None if it does not exist or the reader may not see it."""
    may_see = visit.is_confirmed or (
        can_see_board and piece.number in list_public_pieces(tx).get(piece.kind, ())
    )
    if not may_see:
        return None
    if piece.kind is PieceKind.CALL:
        return _render_call(tx, piece.number, visit)
    card = search.render_piece(tx, piece, visit.l10n, RELATIVE_BASE_URL, only_endorsed=not visit.is_confirmed)
    output = tx.outputs.get(piece.number) if piece.kind is PieceKind.OUTPUT and visit.is_confirmed else None
    if card is None or output is None:
        return card
    return visit.l10n.card(card.title, *card.body, *_render_output_actions(tx, output, visit))


def _render_call(tx: Transaction, number: int, visit: Visit) -> Card | None:
    call = tx.calls.get(number)
    if call is None or visit.member is None or not visit.is_confirmed:
        return None
    return render_call_page(tx, call, visit.member, visit.find_asker(tx), visit.l10n, RELATIVE_BASE_URL)


def _render_output_actions(tx: Transaction, output: Output, visit: Visit) -> Iterator[Element | Button]:
    """Yields what the reader can do with the latest version, such as adding a file or having it endorsed."""
    l10n = visit.l10n
    reader = visit.find_asker(tx)
    subject = EndorsementSubject.of_output(output)
    if visit.stores_files:
        yield from offer_version_file(tx, reader, output, l10n)
    yield from render_endorsement_actions(tx, reader, subject, l10n)
    if visit.stores_files and is_allowed(reader, Action.RUN_GROUP, Target(group_id=output.group_id)):
        yield add_translation_button(subject, l10n)
    yield from offer_withdrawal(tx, reader, output, subject.version, l10n)
    if visit.can_administer and (file := find_version_file(tx, output.id, subject.version)):
        yield l10n.button("Remove a file", "remove file", str(file.id))


def build_result_rows(hits: Iterable[search.Hit], visit: Visit) -> list[ResultRow]:
    """Returns the rows for one reader.

    Those who are not confirmed members get no link to a vote whose result has not been certified yet.
    """
    return [
        ResultRow(
            hit,
            format_local_day(hit.at, visit.zone, visit.l10n.language).replace(" ", "\u00a0"),
            hit.path if visit.is_confirmed or hit.is_final else "",
        )
        for hit in hits
    ]
