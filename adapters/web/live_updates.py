"""Sends live updates to open pages as server-sent events. Without JavaScript, people reload the page."""

from __future__ import annotations

import asyncio
import logging
import re
import time
from collections import Counter
from collections.abc import AsyncIterator, Hashable, Iterator
from contextlib import contextmanager, suppress

from starlette.requests import Request as HttpRequest
from starlette.responses import Response, StreamingResponse
from starlette.routing import Route

from adapters.chat.asgi import RequestRejected
from adapters.web.live_pages import PageState, choose_page
from adapters.web.live_rounds import OpenPage, read_updates
from adapters.web.site import Site
from bot.domain.expecting import expect
from bot.sending import log_failure

log = logging.getLogger("plenary.web")

MOST = 500
"""Open pages per process. Further pages work, but get no updates."""
MOST_EACH = 5
"""Open pages per person."""
PAUSE = 1.0
"""Shortest pause in seconds between two rounds."""
HEARTBEAT = 15.0
"""Seconds after which every page is drawn again, because time passes and some changes have no event."""
SENDING = 2.0
"""Seconds between two rounds while messages are being sent, because their progress has no event."""
_HEADERS = {"cache-control": "no-store", "x-accel-buffering": "no"}
_SHOWN = re.compile(r"[\w-]*", re.ASCII)

Outbox = asyncio.Queue[str | None]
"""The events on their way to one page. None ends its stream."""


class Hub:
    """The open pages of this process. Use it on one event loop only."""

    def __init__(self, most: int = MOST) -> None:
        self._most = most
        self._pages: set[Outbox] = set()
        self._persons: Counter[Hashable] = Counter()
        self.woken = asyncio.Event()
        self.closed = False

    def changed(self) -> None:
        self.woken.set()

    def close(self) -> None:
        """Ends the updates of all pages, so that the server can stop."""
        self.closed = True
        for outbox in self._pages:
            outbox.put_nowait(None)

    def admit(self, person: Hashable) -> None:
        """Refuses another page if too many are open."""
        if self.closed or len(self._pages) >= self._most or self._persons[person] >= MOST_EACH:
            raise RequestRejected(503, "too many open pages", 60)

    @contextmanager
    def register(self, person: Hashable) -> Iterator[Outbox]:
        """Registers a page of `person` while the block runs."""
        outbox = Outbox()
        self._pages.add(outbox)
        self._persons[person] += 1
        try:
            yield outbox
        finally:
            self._pages.discard(outbox)
            self._persons -= Counter({person: 1})  # the subtraction also removes people without pages


class Follower:
    """Updates all open pages in rounds, with one read of the store for each. It rests while none is open."""

    def __init__(self, site: Site, hub: Hub) -> None:
        self._site = site
        self._hub = hub
        self._pages: dict[Outbox, OpenPage] = {}
        self._seen = 0
        self._rounds: asyncio.Task[None] | None = None

    async def stream(self, page: OpenPage) -> AsyncIterator[str]:
        with self._hub.register(expect(page.visit.session).identity) as outbox:
            if not self._pages:
                self._rounds = asyncio.create_task(self._repeat())
            self._pages[outbox] = page
            self._hub.changed()
            try:
                yield "retry: 5000\n\n"
                while not self._hub.closed and (events := await outbox.get()):
                    yield events
            finally:
                del self._pages[outbox]
                if not self._pages:
                    expect(self._rounds).cancel()

    async def _repeat(self) -> None:
        heartbeat_at = time.monotonic()
        while True:
            self._hub.woken.clear()
            began = time.monotonic()
            is_heartbeat = began >= heartbeat_at
            if is_heartbeat:
                heartbeat_at = began + HEARTBEAT
            try:
                await self._update_pages(is_heartbeat=is_heartbeat)
            except Exception as error:  # noqa: BLE001 - pages say that they are cut off, until a round succeeds
                log_failure(log, "open pages were not updated", error)
            await asyncio.sleep(max(PAUSE, time.monotonic() - began))  # ballots get at least half of the time
            is_sending = any(page.state.is_sending for page in self._pages.values())
            with suppress(TimeoutError):
                async with asyncio.timeout(SENDING if is_sending else heartbeat_at - time.monotonic()):
                    await self._hub.woken.wait()

    async def _update_pages(self, *, is_heartbeat: bool) -> None:
        """A page that has not taken its last events is left out. A heartbeat brings it up to date."""
        ready = {outbox: page for outbox, page in self._pages.items() if outbox.empty()}
        self._seen, updates = await self._site.store.read(
            lambda tx: read_updates(tx, self._site, [*ready.values()], self._seen, is_heartbeat=is_heartbeat)
        )
        for outbox, update in zip(ready, updates, strict=True):
            if update is None:
                outbox.put_nowait(None)
            elif outbox in self._pages:
                self._pages[outbox], events = update
                if events:
                    outbox.put_nowait(events)


def routes(site: Site, hub: Hub) -> list[Route]:
    follower = Follower(site, hub)

    async def events(request: HttpRequest) -> Response:
        visit = await site.visit(request)
        if visit.session is None or not visit.sees:
            raise RequestRejected(403, "no events without a sign-in")
        shown = request.headers.get("last-event-id") or request.query_params.get("shown", "")
        if not _SHOWN.fullmatch(shown):
            raise RequestRejected(400, "this page is too old; load it again")
        hub.admit(visit.session.identity)
        page = OpenPage(request, visit, choose_page(site, visit), PageState(shown))
        return StreamingResponse(follower.stream(page), 200, _HEADERS, "text/event-stream")

    return [Route("/chat/events", events)]
