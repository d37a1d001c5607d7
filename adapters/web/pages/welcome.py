"""The first page of a newcomer, on which they choose their groups."""

from starlette.requests import Request as HttpRequest
from starlette.responses import Response
from starlette.routing import Route

from adapters.web import forms
from adapters.web.answers import Answer
from adapters.web.pages.answer import redirect_to_answer
from adapters.web.site import Site
from adapters.web.visits import Content, Visit
from bot.args import Args
from bot.domain.expecting import expect
from bot.domain.groups.groups import can_be_joined
from bot.facts.people import describe_affiliation
from bot.groups.cards.joining import find_purpose
from bot.home.cards.start import explain_plenary
from bot.ports import Transaction

_GROUP_FIELD_PREFIX = "group-"
"""Each group's checkbox is named with this prefix and the group's slug."""


def routes(site: Site) -> list[Route]:
    async def show_welcome(request: HttpRequest) -> Response:
        visit = await site.start_visit(request)
        if visit.session is None or not visit.is_confirmed:
            return site.redirect("/chat")
        return await site.read_and_render(visit, "welcome.html", lambda tx: _build_page(tx, visit))

    async def join_groups(request: HttpRequest) -> Response:
        visit = await site.start_visit(request)
        form = await site.read_form(request, visit)
        if visit.session is None:
            return site.redirect("/sign-in")
        for name in form:
            if not name.startswith(_GROUP_FIELD_PREFIX):
                continue
            slug = name.removeprefix(_GROUP_FIELD_PREFIX)
            idempotency_key = f"{forms.build_idempotency_key(form)}:{slug}"
            reply = await site.dispatch(visit.build_request(idempotency_key, "join", Args.from_button(slug)))
            if reply.refused:
                return await redirect_to_answer(site, visit, Answer(reply))
        return site.redirect("/chat")

    return [Route("/welcome", show_welcome), Route("/welcome", join_groups, methods=["POST"])]


def _build_page(tx: Transaction, visit: Visit) -> Content:
    member = expect(visit.member)
    own_group_ids = tx.memberships.list_group_ids(member.id)
    groups = (group for group in tx.groups.all() if can_be_joined(group) and group.id not in own_group_ids)
    return {
        "about": explain_plenary(tx, visit.l10n).spans,
        "who": describe_affiliation(tx, member, visit.l10n) if member.organisation_id else (),
        "groups": [(g.slug, g.name_in(visit.l10n.language), find_purpose(tx, g, visit.l10n)) for g in groups],
    }
