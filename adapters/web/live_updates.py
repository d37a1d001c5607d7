"""Sends live updates to open pages as server-sent events. Without JavaScript, people reload the page."""

from __future__ import annotations

import asyncio
import json
from collections import Counter
from collections.abc import AsyncIterator, Callable, Hashable, Iterator, Mapping
from contextlib import contextmanager, suppress
from dataclasses import dataclass

from starlette.requests import Request as HttpRequest
from starlette.responses import Response, StreamingResponse
from starlette.routing import Route

from adapters.chat.asgi import Refused
from adapters.web import session
from adapters.web.pages.home import fingerprint_home
from adapters.web.parts import chair_desk, hall
from adapters.web.parts.vote_panel import format_turnout
from adapters.web.site import Site
from adapters.web.visits import Visit
from bot.commands.access import find_actor
from bot.domain.expecting import expect
from bot.domain.policy import Action, is_allowed
from bot.domain.profiles import Kind
from bot.facts.votes import list_open_votes
from bot.ports import Overloaded, Transaction
from bot.prompts.arrivals import count_recent_sendings
from bot.prompts.cards.desk import describe_progress
from bot.views import plain
from bot.votes.cards.votes import say_missing_votes

MOST = 500
"""Open pages per process. Further pages work, but get no updates."""
MOST_EACH = 5
"""Open pages per person."""
PAUSE = 1.0
"""Shortest pause in seconds between two queries for the same page."""
HEARTBEAT = 15.0
"""Seconds after which a page is updated in any case, because news from another replica can get lost."""


class Page:
    """An open page that waits for news."""

    def __init__(self, hub: Hub) -> None:
        self._hub = hub
        self.woken = asyncio.Event()

    async def wait_for_news(self, within: float) -> bool:
        """Waits until something may have changed. Returns False if the process is stopping."""
        with suppress(TimeoutError):
            await asyncio.wait_for(self.woken.wait(), within)
            await asyncio.sleep(0 if self._hub.closed else PAUSE)
        self.woken.clear()
        return not self._hub.closed


class Hub:
    """The open pages of this process. Use it on one event loop only."""

    def __init__(self, most: int = MOST) -> None:
        self._most = most
        self._pages: set[Page] = set()
        self._persons: Counter[Hashable] = Counter()
        self.closed = False

    def changed(self) -> None:
        for page in self._pages:
            page.woken.set()

    def close(self) -> None:
        """Ends the updates of all pages, so that the server can stop."""
        self.closed = True
        self.changed()

    def admit(self, person: Hashable) -> None:
        """Refuses another page if too many are open."""
        if self.closed or len(self._pages) >= self._most or self._persons[person] >= MOST_EACH:
            raise Refused(503, "too many open pages", 60)

    @contextmanager
    def register(self, person: Hashable) -> Iterator[Page]:
        """Registers a page of `person` while the block runs."""
        page = Page(self)
        self._pages.add(page)
        self._persons[person] += 1
        try:
            yield page
        finally:
            self._pages.discard(page)
            self._persons -= Counter({person: 1})  # the subtraction also removes people without pages


SENDING = 2.0
"""Seconds between two queries while messages are being sent, because their progress wakes no pages."""
_HEADERS = {"cache-control": "no-store", "x-accel-buffering": "no"}


@dataclass(frozen=True, slots=True)
class Live:
    """The state that an open page gets: counts by vote, and a fingerprint of the whole page."""

    turnout: Mapping[str, Mapping[str, int | str]]
    fingerprint: str
    sending: bool = False
    """whether the counts change on their own"""


ReadLive = Callable[[Transaction, Visit, str], Live | None]
"""Reads the state for one kind of page, from the fingerprint of what it shows; None if the reader may not."""


def routes(site: Site, hub: Hub) -> list[Route]:
    async def events(request: HttpRequest) -> Response:
        visit = await site.visit(request)
        if visit.session is None or not visit.sees:
            raise Refused(403, "no events without a sign-in")
        hub.admit(visit.session.identity)
        read = _read_desk if visit.runs and "desk" in request.query_params else _read_votes
        news = _stream(site, hub, visit, request.query_params.get("shown", ""), read)
        return StreamingResponse(news, 200, _HEADERS, "text/event-stream")

    return [Route("/chat/events", events)]


async def _stream(site: Site, hub: Hub, visit: Visit, known: str, read: ReadLive) -> AsyncIterator[str]:
    sent: dict[str, Mapping[str, int | str]] = {}
    with hub.register(expect(visit.session).identity) as page:
        yield "retry: 5000\n\n"
        while True:
            try:
                live = await site.store.read(lambda tx: read(tx, visit, known))  # noqa: B023 - read at once
            except Overloaded:
                return  # the browser connects again
            if live is None:
                return
            fresh = {vote: counts for vote, counts in live.turnout.items() if sent.get(vote) != counts}
            if fresh:
                sent.update(fresh)
                yield f"event: turnout\ndata: {json.dumps(fresh)}\n\n"
            if live.fingerprint != known:
                known = live.fingerprint
                yield "event: news\ndata: {}\n\n"
            yield "data:\n\n"  # shows the page that it is still connected
            if not await page.wait_for_news(SENDING if live.sending else HEARTBEAT):
                return


def _is_still_allowed(tx: Transaction, visit: Visit, action: Action) -> bool:
    """A stream can outlast its session and its reader's rights, so each round asks again."""
    signed_in = session.find(tx, visit.token)
    identity = tx.accounts.get(signed_in.identity) if signed_in else None
    if identity is None:
        return False
    return is_allowed(find_actor(tx, identity.key, tx.people.member(identity.member_id)), action)


def _read_desk(tx: Transaction, visit: Visit, known: str) -> Live | None:
    """The progress of reminders and invitations."""
    if not _is_still_allowed(tx, visit, Action.ADMINISTER):
        return None
    sendings = count_recent_sendings(tx)
    counts = {key: {"said": words} for key, words in describe_progress(sendings, visit.speech)}
    return Live(counts, known, any(sending.under_way for sending in sendings))


def _read_votes(tx: Transaction, visit: Visit, known: str) -> Live | None:
    """The current counts and the page's fingerprint."""
    if visit.member is None or not _is_still_allowed(tx, visit, Action.SEE):
        return None
    turnout: dict[str, dict[str, int | str]] = {}
    open_now = list_open_votes(tx)
    for vote in open_now:
        if vote.rule.kind is Kind.CONSENSUS:
            continue  # consensus calls have no ballots
        counts = tx.ballots.turnout(vote.id)
        turnout[str(vote.id)] = {
            "cast": counts.cast,
            "eligible": counts.eligible,
            "said": format_turnout(counts, visit),
            "missing": plain(say_missing_votes(vote, counts, visit.speech)),
        }
    meeting = hall.find_meeting_of(tx, known)
    if meeting and known.endswith(chair_desk.MARK):
        return Live(turnout, chair_desk.fingerprint_chair_desk(tx, meeting))
    if meeting:
        return Live(turnout, hall.fingerprint_hall(tx, meeting))
    return Live(turnout, fingerprint_home(tx, visit.member, (vote.id for vote in open_now)))
