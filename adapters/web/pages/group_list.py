"""The pages of groups: their list, a page for each, its report, and charts of participation."""

from __future__ import annotations

from starlette.requests import Request as HttpRequest
from starlette.responses import Response
from starlette.routing import Route

from adapters.web.pages.group import build_group_page
from adapters.web.pages.report import build_report_page
from adapters.web.site import Site
from adapters.web.visits import Content, Visit
from bot.domain.community import GroupKind
from bot.domain.groups.groups import ACTIVE_STATES, JOINABLE, Group, can_be_joined, find_represented
from bot.domain.groups.standing import has_standing
from bot.domain.spelling import read_number
from bot.elections.cards.seats import render_seats
from bot.facts.groups import find_lead
from bot.groups.cards import standing
from bot.groups.cards.joining import find_purpose
from bot.ports import Transaction
from bot.views import Card, plain


def routes(site: Site) -> list[Route]:
    async def groups(_: HttpRequest, visit: Visit) -> Response:
        return await site.show(visit, "group_list.html", lambda tx: list_groups(tx, visit))

    async def group(request: HttpRequest, visit: Visit) -> Response:
        slug, before = request.path_params["slug"], read_number(request.query_params.get("before", ""))
        return await site.show(visit, "group.html", lambda tx: build_group_page(tx, slug, visit, before))

    async def report(request: HttpRequest, visit: Visit) -> Response:
        slug = request.path_params["slug"]
        return await site.show(visit, "report.html", lambda tx: build_report_page(tx, slug, visit))

    async def group_chart(request: HttpRequest, visit: Visit) -> Response:
        slug = request.path_params["slug"]
        return await site.show(visit, "card.html", lambda tx: _render_group_chart(tx, slug, visit))

    async def organisation_chart(request: HttpRequest, visit: Visit) -> Response:
        number = request.path_params["number"]
        return await site.show(visit, "card.html", lambda tx: _render_organisation_chart(tx, number, visit))

    return [
        Route("/groups", site.for_members(groups, visitors=True)),
        Route("/groups/{slug}", site.for_members(group, visitors=True)),
        Route("/groups/{slug}/report", site.for_members(report, confirmed=True)),
        Route("/groups/{slug}/standing", site.for_members(group_chart, confirmed=True)),
        Route("/organisations/{number:int}/standing", site.for_members(organisation_chart, confirmed=True)),
    ]


def list_groups(tx: Transaction, visit: Visit) -> list[Content]:
    """Lists working groups first, then those that only share updates, and bodies with seats."""
    groups = sorted(tx.groups.all(), key=lambda group: group.kind is not GroupKind.WORKING)
    described = ((group, _describe_group(tx, group, visit)) for group in groups)
    shown = JOINABLE if visit.sees else {GroupKind.WORKING}
    return [content for group, content in described if group.kind in shown or content["seats"]]


def _describe_group(tx: Transaction, group: Group, visit: Visit) -> Content:
    speech, memberships = visit.speech, tx.memberships.of_group(group.id)
    units = len(find_represented(memberships))
    votes = len(tx.votes.open_in(group.id)) if visit.sees else 0
    is_own = visit.member is not None and any(m.member_id == visit.member.id for m in memberships)
    is_wished = visit.member is not None and group.id in tx.join_wishes.of_member(visit.member.id)
    lead, call = (find_lead(tx, group), tx.calls.get_next(group.id)) if visit.sees else (None, None)
    facts = (
        speech.count("{count} organisation", "{count} organisations", units) if units else (),
        speech.count("{count} open vote", "{count} open votes", votes) if votes else (),
    )
    return {
        "slug": group.slug,
        "has_page": group.kind is GroupKind.WORKING,
        "name": group.title_in(speech.language),
        "purpose": find_purpose(tx, group, speech),
        "facts": " · ".join(plain(fact) for fact in facts if fact),
        "state": "" if group.state in ACTIVE_STATES else speech.name("group state", group.state.value),
        "lead": lead.name if lead else "",
        "call": speech.say("Next call: {at}.", at=call.starts_at) if call else (),
        "is_own": is_own,
        "is_wished": is_wished,
        "can_join": visit.member is not None and can_be_joined(group) and not (is_own or is_wished),
        "seats": render_seats(tx, group, speech, persons=visit.sees),
    }


def _render_group_chart(tx: Transaction, slug: str, visit: Visit) -> Card | None:
    """A group's chart; None if participation does not matter in this group."""
    group = next((g for g in tx.groups.all() if g.slug == slug), None)
    if group is None or visit.member is None or not has_standing(group):
        return None
    title = visit.speech.words("Taking part: {group}", group=group.name_in(visit.speech.language))
    chart = standing.render_group_chart(tx, group, visit.member, visit.speech, brief=False)
    return visit.speech.card(title, *chart)


def _render_organisation_chart(tx: Transaction, number: int, visit: Visit) -> Card | None:
    """An organisation's chart; None if there is no such organisation."""
    organisation = next((o for o in tx.organisations.all() if o.id == number), None)
    if organisation is None or visit.member is None:
        return None
    title = visit.speech.words("Taking part: {organisation}", organisation=organisation.name)
    chart = standing.render_organisation_chart(tx, organisation, visit.member, visit.speech, brief=False)
    return visit.speech.card(title, *chart)
