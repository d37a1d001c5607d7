"""The tab “News” of a working group: the box for an update, open votes, updates, and what is coming up."""

from __future__ import annotations

from starlette.requests import Request as HttpRequest
from starlette.responses import Response
from starlette.routing import Route

from adapters.text.times import format_local_short_day
from adapters.web.pages import group_about
from adapters.web.pages.new_vote import ASK, DECIDE, list_doors
from adapters.web.pages.report import describe_progress, find_working_group
from adapters.web.parts.group_heading import describe_group
from adapters.web.parts.posts import PAGE, list_posts, read_before
from adapters.web.parts.vote_panel import build_panel
from adapters.web.site import Site
from adapters.web.visits import Content, Visit
from bot.domain.expecting import expect
from bot.domain.groups.groups import can_have_outputs
from bot.domain.instants import to_local
from bot.facts.usage import uses_outputs
from bot.facts.votes import list_open_votes
from bot.groups.cards import news_schedules
from bot.groups.cards.news_requests import request_updates_button
from bot.ports import Transaction


def routes(site: Site) -> list[Route]:
    async def show(request: HttpRequest, visit: Visit) -> Response:
        """Visitors read no news, so they get “About” at the group's address."""
        slug = request.path_params["slug"]
        if not visit.sees:
            return await site.show(
                visit, "group_about.html", lambda tx: group_about.build_page(tx, slug, visit)
            )
        return await site.show(visit, "group.html", lambda tx: _build_page(tx, slug, visit))

    return [Route("/groups/{slug}", site.for_members(show, visitors=True))]


def _build_page(tx: Transaction, slug: str, visit: Visit) -> Content | None:
    """None if there is no such group."""
    group = find_working_group(tx, slug)
    if group is None:
        return None
    doors = {door for door, groups in list_doors(tx, visit).items() if group.id in groups}
    latest = tx.updates.list_latest(
        group.id, PAGE + 1, read_before(visit), skip_empty=True, with_announcements=True
    )
    call = tx.calls.get_next(group.id)
    return describe_group(tx, group, visit) | {
        **list_posts(tx, latest, visit, names_group=False),
        "channels": len(tx.conversations.list_followers(group.id)),
        "votes": [build_panel(tx, vote, visit) for vote in list_open_votes(tx) if vote.group_id == group.id],
        "call": call,
        "call_day": format_local_short_day(call.starts_at, visit.zone, visit.l10n.language) if call else "",
        "call_hour": f"{to_local(call.starts_at, visit.zone):%H:%M}" if call else "",
        "call_is_live": bool(call and call.is_live(tx.now)),
        "report": describe_progress(tx, group, visit),
        "news_schedule": news_schedules.render_group_schedule(tx, group, expect(visit.member), visit.l10n),
        "ask": request_updates_button(group, visit.l10n),
        "has_outputs": can_have_outputs(group) and uses_outputs(tx),
        "starts": DECIDE in doors,
        "asks": ASK in doors,
    }
