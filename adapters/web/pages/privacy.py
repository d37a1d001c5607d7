"""The privacy page, which everybody can read. The apps in Slack and Teams link to it."""

from starlette.requests import Request as HttpRequest
from starlette.responses import Response
from starlette.routing import Route

from adapters.web.site import Site


def routes(site: Site) -> list[Route]:
    async def privacy(request: HttpRequest) -> Response:
        return await site.render_response(await site.start_visit(request), "privacy.html")

    return [Route("/privacy", privacy)]
