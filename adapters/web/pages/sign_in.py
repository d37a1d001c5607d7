"""Signing in with a link, a mail address or an invitation, and signing out."""

from __future__ import annotations

import re
from collections.abc import Mapping
from functools import cache
from urllib.parse import parse_qsl, urlencode
from zoneinfo import available_timezones

from starlette.background import BackgroundTask
from starlette.requests import Request as HttpRequest
from starlette.responses import Response
from starlette.routing import Route

from adapters.chat.rate_limits import RateLimits
from adapters.web import session, unsent_forms
from adapters.web.session import Session
from adapters.web.site import Site
from adapters.web.visits import own_path
from bot.domain.people.mail import parse_email_address
from bot.facts.prompts import list_secretary_ids
from bot.facts.to_do import list_votes_awaiting_ballot
from bot.people.code_mails import send_sign_in_link
from bot.people.signing_in import sign_in
from bot.ports import Transaction
from bot.ports.messenger import EMAIL_CONNECTION
from bot.requests import Hints
from bot.sending.buckets import Rate

_list_zones = cache(available_timezones)
"""Each call would open some hundred files."""


LONGEST_CODE, LONGEST_PATH = 100, 1000
COOKIE, LIFETIME = "plenary-answered", 600
FILE = re.compile(r"/files/[0-9]{1,9}")
MAILED_LINKS = Rate(burst=3, per_second=1 / 600)
"""Limit for links to sign in that go to the same mail address."""


def routes(site: Site) -> list[Route]:
    async def ask(request: HttpRequest) -> Response:
        # Chat programs open every link to preview it, so GET must not use up the code.
        visit, query = await site.visit(request), request.query_params
        answered = _read_answers(request) if "answered" in query else {}
        mails = site.mails and await site.store.read(
            lambda tx: EMAIL_CONNECTION not in tx.senders.list_broken()
        )
        code, press, to = (answered.get(name, query.get(name, "")) for name in ("code", "press", "to"))
        html = site.make_renderer(visit, forms=True)
        return await site.page(
            visit,
            "sign_in.html",
            html,
            code=code[:LONGEST_CODE],
            press=press,
            to=own_path(to),
            failed="failed" in answered,
            mailed=answered.get("mailed", "") if mails else "",
            odd=answered.get("odd"),
            mails=mails,
            kept=bool(unsent_forms.read_kept_form(request)),
            is_for_file=bool(FILE.fullmatch(to)),
        )

    async def enter(request: HttpRequest) -> Response:
        visit = await site.visit(request)
        form = await site.read_form(request, visit)
        code = form.get("code", "").strip()[:LONGEST_CODE]
        zone = form.get("zone", "")
        hints = Hints(locale=visit.l10n.language, zone=zone if zone in _list_zones() else "")
        token = await site.store.run(lambda tx: _sign_in(tx, code, hints, visit.token)) if code else None
        press, to = form.get("press", ""), _find_destination(request, form)
        if token is None:
            return _redirect_with_result(site, code=code, press=press, to=to, failed="yes")
        if press and not to:
            to = f"/chat?{urlencode({'press': press})}"
        if not to and not unsent_forms.read_kept_form(request):
            to = await site.store.read(lambda tx: _find_first_page(tx, token))
        response = site.redirect(f"{to}/download" if FILE.fullmatch(to) else to or "/chat")
        site.cookie.give(response, token)
        return response

    async def leave(request: HttpRequest) -> Response:
        visit = await site.visit(request)
        await site.read_form(request, visit)
        await site.store.run(lambda tx: session.end(tx, visit.token))
        response = site.redirect("/sign-in")
        site.cookie.drop(response)
        return response

    return [
        Route("/sign-in", ask),
        Route("/sign-in", enter, methods=["POST"]),
        site.route_form("/sign-out", leave, "/chat"),
        *([_route_mailed_link(site)] if site.mails else []),
    ]


def _redirect_with_result(site: Site, **result: str) -> Response:
    """Redirects to the sign-in page, which shows the result of its form.

    `failed` means a wrong code, `mailed` is the address to which a link goes if it is known, and `odd` is not
    a valid address. The values are in a cookie, because mail addresses must not appear in web addresses.
    """
    response = site.redirect("/sign-in?answered=yes")
    site.remember(response, COOKIE, urlencode(result), LIFETIME)
    return response


def _find_destination(request: HttpRequest, form: Mapping[str, str]) -> str:
    """The page to which the sign-in leads. A mailed link does not know it, but the browser does."""
    if form.get("to") or form.get("press") or unsent_forms.read_kept_form(request):
        return own_path(form.get("to", ""))
    return own_path(_read_answers(request).get("to", ""))


def _read_answers(request: HttpRequest) -> dict[str, str]:
    return dict(parse_qsl(request.cookies.get(COOKIE, ""), keep_blank_values=True))


def _sign_in(tx: Transaction, code: str, hints: Hints, before: str) -> str | None:
    """Replaces the session `before` and returns the new token; None if the code is invalid."""
    identity = sign_in(tx, code, hints)
    if identity is None:
        return None
    session.end(tx, before)
    return session.begin(tx, Session.web(identity))


def _find_first_page(tx: Transaction, token: str) -> str:
    """The first page for a newcomer, or for the secretary of an empty community."""
    signed_in = session.find(tx, token)
    account = tx.accounts.get(signed_in.identity) if signed_in else None
    if account is None:
        return ""
    member = tx.people.member(account.member_id)
    if member.organisation_id is not None and not tx.memberships.of_member(member.id):
        return "" if list_votes_awaiting_ballot(tx, member) else "/welcome"
    return "/desk" if member.id in list_secretary_ids(tx) and not tx.organisations.all_listed() else ""


def _route_mailed_link(site: Site) -> Route:
    limits = RateLimits(MAILED_LINKS)

    async def ask(request: HttpRequest) -> Response:
        """Looks for the address after the response, which therefore never reveals who is a member."""
        visit = await site.visit(request)
        form = await site.read_form(request, visit)
        typed, press = form.get("mail", "").strip(), form.get("press", "")
        to = own_path(form.get("to") or (f"/chat?{urlencode({'press': press})}" if press else ""))
        address = parse_email_address(typed)
        if not address:
            return _redirect_with_result(site, odd=typed[:LONGEST_CODE], to=to)
        response = _redirect_with_result(site, mailed=address, to=to)
        if not limits.count_request(address.casefold(), "mail"):
            response.background = BackgroundTask(
                site.store.run,
                lambda tx: send_sign_in_link(tx, address, to if len(to) < LONGEST_PATH else ""),
            )
        return response

    return site.route_form("/sign-in/mail", ask, "/sign-in")
