"""Handles the buttons on every page that change its language."""

import secrets

from starlette.requests import Request as HttpRequest
from starlette.responses import Response
from starlette.routing import Route

from adapters.web.site import Site
from adapters.web.visits import LANGUAGE_COOKIE, sanitise_path
from bot.args import Args

COOKIE_LIFETIME_SECONDS = 365 * 24 * 3600


def routes(site: Site) -> list[Route]:
    async def change_language(request: HttpRequest) -> Response:
        """Stores the choice for a member, or in a visitor's cookie, and redirects back to the page."""
        visit = await site.start_visit(request)
        if visit.session:
            form = await site.read_form(request, visit)
        else:  # most pages give a visitor neither a cookie nor a CSRF token
            form = await site.read_unchecked_form(request)
        language = form.get("language", "")
        response = site.redirect(sanitise_path(form.get("page", "")) or "/")
        if language not in visit.languages:
            return response
        if visit.session:
            idempotency_key = secrets.token_hex(16)
            await site.dispatch(visit.build_request(idempotency_key, "language", Args.from_button(language)))
        else:
            site.set_cookie(response, LANGUAGE_COOKIE, language, COOKIE_LIFETIME_SECONDS)
        return response

    # A GET of "/language" redirects to `page_path`.
    return [site.route_form("/language", change_language, page_path="/")]
