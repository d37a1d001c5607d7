"""The buttons on every page that change its language."""

from __future__ import annotations

import secrets

from starlette.requests import Request as HttpRequest
from starlette.responses import Response
from starlette.routing import Route

from adapters.web.site import Site
from adapters.web.visits import LANGUAGE_COOKIE, own_path
from bot.requests import Args

A_YEAR = 365 * 24 * 3600


def routes(site: Site) -> list[Route]:
    async def change(request: HttpRequest) -> Response:
        """Leads back to the page. The choice is stored for a member, or in a visitor's browser."""
        visit = await site.visit(request)
        form = await (site.read_form(request, visit) if visit.session else site.read_unchecked_form(request))
        language, response = form.get("language", ""), site.redirect(own_path(form.get("page", "")) or "/")
        if language not in visit.languages:
            return response
        if visit.session:
            await site.dispatch(visit.request(secrets.token_hex(16), "language", Args.from_button(language)))
        else:
            site.remember(response, LANGUAGE_COOKIE, language, A_YEAR)
        return response

    return [site.route_form("/language", change, "/")]
