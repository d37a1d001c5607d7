"""Serves calendar feeds, and the calendar files of single calls, meetings and sessions.

A call is a group's own meeting, and a session is one part of a global meeting.

There are two feeds: the public one with the meetings, and each member's personal one. The personal feed needs
no sign-in, because its URL contains a secret token.
"""

import hashlib
from collections.abc import Callable
from functools import partial

from starlette.requests import Request as HttpRequest
from starlette.responses import Response
from starlette.routing import Route

from adapters.web.session import TOKEN_PATTERN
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
from bot.ports.viewers import COMMON, MemberViewer

_MAX_AGE_SECONDS = 900
"""How long calendar programs may reuse a feed."""


Feed = tuple[str, list[Event]]
"""A calendar's name and events. The name is empty for a single call, meeting or session."""


def routes(site: Site) -> list[Route]:
    async def serve_public_feed(request: HttpRequest) -> Response:
        visit = await site.start_visit(request)
        # The board is the site's overview page. Unless it is switched off, anybody may get meeting times.
        is_visible = site.board_visibility != "off"
        feed = await site.read_or_404(
            visit.viewer, lambda tx: _build_public_feed(tx, site, visit) if is_visible else None
        )
        return _send_feed(request, feed, "public")

    async def serve_personal_feed(request: HttpRequest) -> Response:
        await site.start_visit(request)  # applies the rate limit
        token = request.path_params["token"]
        feed = await site.read_or_404(COMMON, lambda tx: _build_personal_feed(tx, site, token))
        return _send_feed(request, feed, "private")

    async def serve_meeting_or_session(
        build: Callable[[Transaction, int, Visit], Feed | None], request: HttpRequest
    ) -> Response:
        visit = await site.start_visit(request)
        number = request.path_params["number"]
        is_signed_in = visit.session is not None
        is_visible = is_signed_in or site.board_visibility != "off"
        feed = await site.read_or_404(
            visit.viewer, lambda tx: build(tx, number, visit) if is_visible else None
        )
        return _send_feed(request, feed, "private")

    async def serve_call(request: HttpRequest) -> Response:
        visit = await site.start_visit(request)
        number = request.path_params["number"]
        if not visit.is_confirmed:
            return site.deny_access(request, visit)
        feed = await site.read_or_404(visit.viewer, lambda tx: _build_call(tx, number, visit))
        return _send_feed(request, feed, "private")

    return [
        Route("/calendar/calls/{number:int}.ics", serve_call),
        Route("/calendar/meetings.ics", serve_public_feed),
        Route("/calendar/meetings/{number:int}.ics", partial(serve_meeting_or_session, _build_meeting)),
        Route("/calendar/own/{token}.ics", serve_personal_feed),
        Route("/calendar/sessions/{number:int}.ics", partial(serve_meeting_or_session, _build_session)),
    ]


def _build_public_feed(tx: Transaction, site: Site, visit: Visit) -> Feed:
    """Uses the community's first language, so that everybody gets the same file."""
    # `fit` chooses the wording for a community of people or of organisations.
    l10n = site.localizers(tx.community.languages[0]).fit(tx.community)
    name = choose_name(tx.community.names, l10n.language)
    return name, calendar_feeds.list_public_events(tx, l10n, visit.url)


def _build_personal_feed(tx: Transaction, site: Site, token: str) -> Feed | None:
    """Returns a member's feed with what they may see today, or None if the token is unknown.

    The token names a member and no account, so it is enough that one of their accounts is confirmed.
    """
    member_id = tx.feeds.find_owner(token) if TOKEN_PATTERN.fullmatch(token) else None
    if member_id is None:
        return None
    member = tx.people.member(member_id)
    tx.set_viewer(MemberViewer(member.id))
    is_confirmed = any(
        _is_confirmed(tx, member, identity.key) for identity in tx.accounts.of_member(member.id)
    )
    l10n = site.localizers(member.language).fit(tx.community)
    community_name = choose_name(tx.community.names, l10n.language)
    events = calendar_feeds.list_member_events(tx, member, l10n, site.url, has_member_access=is_confirmed)
    return f"{community_name}, {member.name}", events


def _is_confirmed(tx: Transaction, member: Member, key: IdentityKey) -> bool:
    """Whether this account may see what confirmed members see."""
    return is_allowed(find_actor(tx, key, member), Action.SEE)


def _build_meeting(tx: Transaction, number: int, visit: Visit) -> Feed | None:
    """Returns an event for each session. Only confirmed members get the link to join online."""
    meeting = tx.meetings.get(number)
    if meeting is None:
        return None
    events = calendar_feeds.list_session_events(
        tx, meeting, visit.l10n, visit.url, with_link=visit.is_confirmed
    )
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
    events = calendar_feeds.list_session_events(
        tx, meeting, visit.l10n, visit.url, with_link=visit.is_confirmed
    )
    return "", [event for event in events if event.uid == session.uid]


def _send_feed(request: HttpRequest, feed: Feed, cache_scope: str) -> Response:
    """Returns the file, or status 304 if the client already has it.

    `cache_scope` is "public" or "private", as in the Cache-Control header.
    """
    # Importing this library takes long, and most processes never need it.
    from adapters.calendar_files import CALENDAR_CONTENT_TYPE, write_calendar  # noqa: PLC0415

    content = write_calendar(*feed)
    etag = f'"{hashlib.sha256(content).hexdigest()[:32]}"'
    headers = {
        "etag": etag,
        "cache-control": f"{cache_scope}, max-age={_MAX_AGE_SECONDS}",
        "content-type": CALENDAR_CONTENT_TYPE,
    }
    if etag in request.headers.get("if-none-match", ""):
        return Response(status_code=304, headers=headers)
    return Response(content, headers=headers)
