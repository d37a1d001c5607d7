"""The pages that install our Slack app in a workspace."""

from __future__ import annotations

from starlette.requests import Request as HttpRequest
from starlette.responses import Response
from starlette.routing import Route

from adapters.chat.installing import CONSENT_TIMEOUT, InstallationManager, InstallFailure, NotInstalled
from adapters.web import session
from adapters.web.site import Site
from adapters.web.visits import Visit
from bot.domain.people.people import Platform
from bot.domain.spelling import hash_text
from bot.phrases import gettext_noop

BACK = "/slack/oauth_redirect"
"""The address to which Slack sends people back. The app's manifest contains it too."""
_KIND = "installing"
_WHY = {
    InstallFailure.CANCELLED: gettext_noop("Nothing was installed."),
    InstallFailure.EXPIRED: gettext_noop("The installation link has expired or has already been used."),
    InstallFailure.WHOLE_ORGANISATION: gettext_noop(
        "Plenary cannot be installed for a whole organisation. Choose one workspace."
    ),
    InstallFailure.UNREACHABLE: gettext_noop("Slack cannot install Plenary right now. Try again later."),
    InstallFailure.MISCONFIGURED: gettext_noop(
        "Slack did not accept this app. The app’s operator needs to check its settings."
    ),
    InstallFailure.FORBIDDEN: gettext_noop(
        "Your workspace does not allow this app to be installed. Ask a workspace administrator."
    ),
    InstallFailure.ACCOUNT: gettext_noop(
        "You need to confirm your email address or set up two-factor authentication in Slack first."
    ),
}


def routes(site: Site, installing: InstallationManager) -> list[Route]:
    async def begin(request: HttpRequest) -> Response:
        return await _show_link(site, installing, await site.visit(request))

    async def back(request: HttpRequest) -> Response:
        visit = await site.visit(request)
        query = request.query_params
        try:
            if "error" in query:
                raise NotInstalled(InstallFailure.CANCELLED, query["error"][:60])
            await _check_state(site, query.get("state", ""), visit)
            await installing.install(Platform.SLACK, query.get("code", ""), site.url + BACK)
        except NotInstalled as failed:
            return await _show_link(site, installing, visit, failed.why)
        return site.redirect("/slack/installed")

    async def finish(request: HttpRequest) -> Response:
        visit = await site.visit(request)
        return await site.page(visit, "slack_install_done.html")

    return [Route("/slack/install", begin), Route(BACK, back), Route("/slack/installed", finish)]


async def _show_link(
    site: Site, installing: InstallationManager, visit: Visit, why: InstallFailure | None = None
) -> Response:
    """Shows the link to Slack. It works once, in this browser and for a limited time."""
    state = session.new_token()
    await site.store.run(
        lambda tx: tx.codes.issue(state, _KIND, {"browser": hash_text(visit.token)}, tx.now + CONSENT_TIMEOUT)
    )
    agree = installing.installers[Platform.SLACK].build_consent_url(state, site.url + BACK)
    return await site.page(
        visit, "slack_install.html", site.make_renderer(visit, forms=True), status=400 if why else 200,
        agree=agree, why=visit.l10n.words(_WHY[why]) if why else "",
    )  # fmt: skip


async def _check_state(site: Site, state: str, visit: Visit) -> None:
    """Refuses links that were made for another browser, used before or have expired."""
    known = await site.store.run(lambda tx: tx.codes.use(state, _KIND)) if state else None
    if known is None or known["browser"] != hash_text(visit.token):
        raise NotInstalled(InstallFailure.EXPIRED)
