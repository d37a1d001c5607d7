"""Calendar feeds, and the calendar files of meetings and sessions."""

from __future__ import annotations

import hashlib
from collections.abc import Callable
from functools import partial

from starlette.requests import Request as HttpRequest
from starlette.responses import Response
from starlette.routing import Route

from adapters.web.session import TOKEN
from adapters.web.site import Site
from adapters.web.visits import Visit
from bot.commands.access import find_actor
from bot.domain.calendar_events import Event
from bot.domain.community import choose_name
from bot.domain.people.people import IdentityKey, Member
from bot.domain.policy import Action, is_allowed
from bot.groups.cards import calls
from bot.meetings.cards import calendar_feeds
from bot.ports import Transaction

_FRESH = 900
"""Seconds for which calendar programs may reuse a feed."""


Feed = tuple[str, list[Event]]
"""A calendar's name and events. The download of a call, a meeting or a session has no name."""


def routes(site: Site) -> list[Route]:
    async def public(request: HttpRequest) -> Response:
        visit = await site.visit(request)
        feed = await site.find(lambda tx: _build_public(tx, site, visit) if site.board != "off" else None)
        return _send_feed(request, feed, "public")

    async def own(request: HttpRequest) -> Response:
        await site.visit(request)
        token = request.path_params["token"]
        return _send_feed(request, await site.find(lambda tx: _build_own(tx, site, token)), "private")

    async def by_number(
        build: Callable[[Transaction, int, Visit], Feed | None], request: HttpRequest
    ) -> Response:
        visit, number = await site.visit(request), request.path_params["number"]
        sees = visit.session is not None or site.board != "off"
        feed = await site.find(lambda tx: build(tx, number, visit) if sees else None)
        return _send_feed(request, feed, "private")

    async def call(request: HttpRequest) -> Response:
        visit, number = await site.visit(request), request.path_params["number"]
        if not visit.sees:
            return site.refuse(request, visit)
        return _send_feed(request, await site.find(lambda tx: _build_call(tx, number, visit)), "private")

    return [
        Route("/calendar/calls/{number:int}.ics", call),
        Route("/calendar/meetings.ics", public),
        Route("/calendar/meetings/{number:int}.ics", partial(by_number, _build_meeting)),
        Route("/calendar/own/{token}.ics", own),
        Route("/calendar/sessions/{number:int}.ics", partial(by_number, _build_session)),
    ]


def _build_public(tx: Transaction, site: Site, visit: Visit) -> Feed:
    """Uses the community's first language, so that everybody gets the same file."""
    l10n = site.localizers(tx.community.languages[0]).fit(tx.community)
    return choose_name(tx.community.names, l10n.language), calendar_feeds.list_public_events(
        tx, l10n, visit.url
    )


def _build_own(tx: Transaction, site: Site, token: str) -> Feed | None:
    """A member's calendar, as far as they may see it today; None if the token is unknown."""
    member_id = tx.feeds.find_owner(token) if TOKEN.fullmatch(token) else None
    if member_id is None:
        return None
    member = tx.people.member(member_id)
    sees = any(_sees(tx, member, identity.key) for identity in tx.accounts.of_member(member.id))
    l10n = site.localizers(member.language).fit(tx.community)
    name = choose_name(tx.community.names, l10n.language)
    return f"{name}, {member.name}", calendar_feeds.list_member_events(
        tx, member, l10n, site.url, has_member_access=sees
    )


def _sees(tx: Transaction, member: Member, key: IdentityKey) -> bool:
    """Whether this account may see what confirmed members see."""
    return is_allowed(find_actor(tx, key, member), Action.SEE)


def _build_meeting(tx: Transaction, number: int, visit: Visit) -> Feed | None:
    meeting = tx.meetings.get(number)
    if meeting is None:
        return None
    events = calendar_feeds.list_session_events(tx, meeting, visit.l10n, visit.url, with_link=visit.sees)
    return "", events


def _build_call(tx: Transaction, number: int, visit: Visit) -> Feed | None:
    call = tx.calls.get(number)
    if call is None:
        return None
    return "", [calls.build_calendar_event(tx, call, visit.l10n, visit.url)]


def _build_session(tx: Transaction, number: int, visit: Visit) -> Feed | None:
    session = tx.sessions.get(number)
    meeting = tx.meetings.get(session.meeting_id) if session else None
    if session is None or meeting is None:
        return None
    events = calendar_feeds.list_session_events(tx, meeting, visit.l10n, visit.url, with_link=visit.sees)
    return "", [event for event in events if event.uid == session.uid]


def _send_feed(request: HttpRequest, feed: Feed, scope: str) -> Response:
    """Returns the file, or status 304 if the client already has it."""
    # Importing this library takes long, and most processes never need it.
    from adapters.calendar_files import CALENDAR_CONTENT_TYPE, write_calendar  # noqa: PLC0415

    content = write_calendar(*feed)
    tag = f'"{hashlib.sha256(content).hexdigest()[:32]}"'
    headers = {
        "etag": tag,
        "cache-control": f"{scope}, max-age={_FRESH}",
        "content-type": CALENDAR_CONTENT_TYPE,
    }
    if tag in request.headers.get("if-none-match", ""):
        return Response(status_code=304, headers=headers)
    return Response(content, headers=headers)
