"""Finds out from one snapshot what is new for each open page."""

from __future__ import annotations

import json
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import partial

from starlette.requests import Request as HttpRequest

from adapters.web import live_parts, session
from adapters.web.live_pages import Count, Draw, PageState, read_count
from adapters.web.sharing import share
from adapters.web.site import Site
from adapters.web.visits import Visit
from bot.domain.expecting import expect
from bot.facts.page_parts import render_or_default
from bot.ports import Transaction

FREQUENT = frozenset({"checked-in", "registered", "ballot-cast"})
"""Events that a whole hall causes. Other organisations see them only in counts, and they end no right."""
MOST_EVENTS = 2000
"""After more events it is cheaper to draw every page than to read them."""
STILL_CONNECTED = "data:\n\n"


@dataclass(frozen=True, slots=True)
class OpenPage:
    """A page in a browser, with everything that it has got so far."""

    request: HttpRequest
    visit: Visit
    draw: Draw
    state: PageState
    counts: Mapping[str, Count] = field(default_factory=dict)
    is_new: bool = True


Update = tuple[OpenPage, str]
"""A page as it is after a round, and the events to send to it. These are empty if nothing is new."""


def read_updates(
    tx: Transaction, site: Site, pages: Sequence[OpenPage], seen: int, *, is_heartbeat: bool
) -> tuple[int, list[Update | None]]:
    """Returns the size of the log, which was `seen` before, and each page's update. None ends a stream."""
    size = tx.record.size()
    acting = None if is_heartbeat else _find_acting_organisations(tx, seen, size)
    steps = (partial(_update, tx, site, page, acting, is_heartbeat=is_heartbeat) for page in pages)
    return size, [render_or_default(step, None) for step in steps]


def _find_acting_organisations(tx: Transaction, seen: int, size: int) -> set[int | None] | None:
    """The organisations that have caused the new events; None if these may concern everybody."""
    if not 0 <= size - seen <= MOST_EVENTS:
        return None
    events = tx.log.list_numbered(seen)
    if any(event.kind not in FREQUENT for event in events):
        return None
    return {tx.people.member(event.actor_id).organisation_id for event in events if event.actor_id}


def _update(
    tx: Transaction, site: Site, page: OpenPage, acting: set[int | None] | None, *, is_heartbeat: bool
) -> Update | None:
    """A stream can outlast its session and its reader's rights, so both are read again."""
    is_concerned = acting is None or expect(page.visit.member).organisation_id in acting
    is_drawn = is_concerned or page.is_new or page.state.is_eager
    visit = site.build_visit(tx, page.request) if is_drawn else page.visit
    if not visit.sees or session.find(tx, visit.token) is None:
        return None
    state = page.draw(tx, visit, page.state) if is_drawn else page.state
    if state is None:
        return None
    fresh = _read_fresh_counts(tx, site, page, visit, state, is_whole=is_heartbeat)
    events = f"event: turnout\ndata: {json.dumps(fresh)}\n\n" if fresh else ""
    if state.shown != page.state.shown:
        parts = live_parts.select_changed(state.parts, page.state.shown)
        events += f"id: {state.shown}\nevent: news\ndata: {json.dumps(parts)}\n\n"
    if events or is_heartbeat or page.is_new:
        events += STILL_CONNECTED
    return replace(page, visit=visit, state=state, counts={**page.counts, **fresh}, is_new=False), events


def _read_fresh_counts(
    tx: Transaction, site: Site, page: OpenPage, visit: Visit, state: PageState, *, is_whole: bool
) -> dict[str, Count]:
    anybody = replace(visit.anonymous, now=tx.now)
    counts = {key: share(tx, read_count, site, key, anybody, is_whole=is_whole) for key in state.counts}
    return {key: count for key, count in counts.items() if count and count != page.counts.get(key)}
