"""Handles the buttons on every page that change its language."""

from __future__ import annotations

import secrets

from starlette.requests import Request as HttpRequest
from starlette.responses import Response
from starlette.routing import Route

from adapters.web.site import Site
from adapters.web.visits import LANGUAGE_COOKIE, sanitise_path
from bot.requests import Args

COOKIE_LIFETIME_SECONDS = 365 * 24 * 3600


def routes(site: Site) -> list[Route]:
    async def change_language(request: HttpRequest) -> Response:
        """Stores the choice for a member, or in a visitor's cookie, and redirects back to the page."""
        visit = await site.start_visit(request)
        form = await (site.read_form(request, visit) if visit.session else site.read_unchecked_form(request))
        language, response = (
            form.get("language", ""),
            site.redirect(sanitise_path(form.get("page", "")) or "/"),
        )
        if language not in visit.languages:
            return response
        if visit.session:
            await site.dispatch(
                visit.build_request(secrets.token_hex(16), "language", Args.from_button(language))
            )
        else:
            site.set_cookie(response, LANGUAGE_COOKIE, language, COOKIE_LIFETIME_SECONDS)
        return response

    return [site.route_form("/language", change_language, "/")]
