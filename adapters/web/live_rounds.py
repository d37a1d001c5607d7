"""Computes one round of live updates: what to send to each open page, from one database snapshot.

`live_updates.py` calls `read_updates` after data has changed, and at regular intervals (the heartbeat). A
page gets two kinds of server-sent events:

- `turnout` has the counts that have changed, such as the number of ballots or of people present.
- `news` has the HTML of the sections that have changed. The page's fingerprint, which usually consists of the
  hashes of its sections, shows which these are.

Rendering is expensive. If the community's event log shows only check-ins, sign-ups and ballots since the last
round, most pages are only rendered for members of the organisations that caused them. The exceptions, such as
the chair's page, have `refreshes_every_round`.
"""

import json
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import partial

from starlette.requests import Request as HttpRequest

from adapters.web import live_parts, session
from adapters.web.live_pages import Count, PageState, Refresh, read_count
from adapters.web.site import Site
from adapters.web.snapshot_cache import build_once
from adapters.web.visits import Visit
from bot.domain.expecting import expect
from bot.facts.page_parts import render_or_default
from bot.ports import Transaction
from bot.ports.viewers import EVERYTHING

FREQUENT_EVENT_KINDS = frozenset({"checked-in", "registered", "ballot-cast"})
"""The logged events that everybody at a meeting causes: a check-in, a sign-up and a ballot.

Other organisations only see them in counts, and they take no permission away from anybody.
"""
MAX_EVENTS_PER_ROUND = 2000
"""With more new events, it is cheaper to refresh every page than to read the events."""
KEEP_ALIVE_EVENT = "data:\n\n"
"""An empty event. It ends each update, and shows the page's script that it is still connected."""


@dataclass(frozen=True, slots=True)
class OpenPage:
    """A page that is open in a browser, with everything that has been sent to it so far."""

    request: HttpRequest
    """The request that opened the event stream."""
    visit: Visit
    refresh: Refresh
    """Computes the page's new state from its previous one."""
    state: PageState
    """The page's fingerprint, the HTML of its sections and the keys of its counts."""
    counts: Mapping[str, Count] = field(default_factory=dict)
    """The latest value that was sent of each count, by key."""
    is_new: bool = True
    """Whether the page has not been in a round yet."""


PageUpdate = tuple[OpenPage, str]
"""A page as it is after a round, and the events to send to it. The text is empty if nothing is new."""


def read_updates(
    tx: Transaction, site: Site, pages: Sequence[OpenPage], previous_size: int, *, is_heartbeat: bool
) -> tuple[int, list[PageUpdate | None]]:
    """Returns the size of the event log, and an update for each page.

    `previous_size` is the size that the last round returned. An update is None if the page's stream must end:
    the reader has lost access, or rendering has failed.
    """
    # The voting record has an entry for each event in `tx.log`.
    size = tx.record.size()
    organisation_ids = None if is_heartbeat else _find_acting_organisations(tx, previous_size, size)
    steps = (
        partial(_build_page_update, tx, site, page, organisation_ids, is_heartbeat=is_heartbeat)
        for page in pages
    )
    return size, [render_or_default(step, fallback=None) for step in steps]


def has_news_for_everybody(tx: Transaction, previous_size: int) -> bool:
    """Whether more than check-ins, sign-ups and ballots has happened since the log had `previous_size`."""
    return _find_acting_organisations(tx, previous_size, tx.record.size()) is None


def _find_acting_organisations(tx: Transaction, previous_size: int, size: int) -> set[int | None] | None:
    """Returns the ids of the organisations that caused the new events.

    Returns None if the events may concern everybody.
    """
    new_event_count = size - previous_size
    if new_event_count < 0 or new_event_count > MAX_EVENTS_PER_ROUND:
        return None
    with tx.viewed_by(EVERYTHING):  # this only decides which pages to render again
        events = tx.log.list_numbered(previous_size)
    if any(event.kind not in FREQUENT_EVENT_KINDS for event in events):
        return None
    return {tx.people.member(event.actor_id).organisation_id for event in events if event.actor_id}


def _build_page_update(
    tx: Transaction,
    site: Site,
    page: OpenPage,
    organisation_ids: set[int | None] | None,
    *,
    is_heartbeat: bool,
) -> PageUpdate | None:
    """Returns the update for one page, or None if its stream must end.

    `organisation_ids` says whose members are affected by the new events; None means everybody. A stream can
    outlast its session and its reader's permissions, so both are checked again.
    """
    is_affected = organisation_ids is None or expect(page.visit.member).organisation_id in organisation_ids
    needs_refresh = is_affected or page.is_new or page.state.refreshes_every_round
    visit = site.build_visit(tx, page.request) if needs_refresh else page.visit
    current_session = visit.session if needs_refresh else session.find(tx, visit.token)
    if not visit.is_confirmed or current_session is None:
        return None
    tx.set_viewer(visit.viewer)
    state = page.refresh(tx, visit, page.state) if needs_refresh else page.state
    if state is None:
        return None
    changed_counts = _read_changed_counts(tx, site, page, visit, state, reads_long_lists=is_heartbeat)
    events = f"event: turnout\ndata: {json.dumps(changed_counts)}\n\n" if changed_counts else ""
    if state.fingerprint != page.state.fingerprint:
        parts = live_parts.select_changed_parts(state.parts, page.state.fingerprint)
        events += f"id: {state.fingerprint}\nevent: news\ndata: {json.dumps(parts)}\n\n"
    if events or is_heartbeat or page.is_new:
        events += KEEP_ALIVE_EVENT
    counts = {**page.counts, **changed_counts}
    return replace(page, visit=visit, state=state, counts=counts, is_new=False), events


def _read_changed_counts(
    tx: Transaction, site: Site, page: OpenPage, visit: Visit, state: PageState, *, reads_long_lists: bool
) -> dict[str, Count]:
    """Returns the counts that differ from those last sent.

    The list of participants is sent like a count. In a large community it is only read with
    `reads_long_lists`. `build_once` caches each read for the round, and the visit is anonymous so that
    similar readers share it.
    """
    anonymous_visit = replace(visit.anonymous, now=tx.now)
    counts = {
        key: build_once(tx, read_count, site, key, anonymous_visit, reads_long_lists=reads_long_lists)
        for key in state.count_keys
    }
    return {key: count for key, count in counts.items() if count and count != page.counts.get(key)}
