"""The pages for signing in, with a code from a link or an invitation, and for signing out.

Opening a link only shows a form with its code, and submitting that form starts the session. People can also
enter their email address, and get a link by email or in their chat.

Two parameters say what happens afterwards: "to" is the path to open, and "press" is the value of a button in
an email, which the home page then handles.
"""

import json
import re
from collections.abc import Mapping
from functools import cache, partial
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
from adapters.web.visits import Visit, sanitise_path
from bot.domain.people.mail import parse_email_address
from bot.domain.spelling import fold_text
from bot.facts.prompts import list_secretary_ids
from bot.facts.to_do import list_votes_awaiting_ballot
from bot.people.sign_in_links import send_sign_in_link
from bot.people.signing_in import is_invitation_code, sign_in
from bot.ports import Transaction
from bot.ports.messenger import EMAIL_CONNECTION
from bot.ports.viewed_store import viewed_by
from bot.ports.viewers import EVERYTHING, MemberViewer
from bot.requests import Hints
from bot.sending.buckets import Rate

_list_zones = cache(available_timezones)
"""Cached, because each call would open several hundred files."""


MAX_CODE_LENGTH = 100
MAX_PATH_LENGTH = 1000
RESULT_COOKIE = "plenary-answered"
RESULT_COOKIE_SECONDS = 600
FILE_PATH_PATTERN = re.compile(r"/files/[0-9]{1,9}")
LINK_RATE = Rate(burst=3, per_second=1 / 600)
"""The limit for sign-in links for the same email address, by email and in chats together."""


def routes(site: Site) -> list[Route]:
    async def show_form(request: HttpRequest) -> Response:
        # Chat programs open every link to preview it, so GET must not use up the code.
        visit = await site.start_visit(request)
        query = request.query_params
        # After a form of this page was sent, `_redirect_with_result` has put its result into a cookie.
        last_result = _read_result_cookie(request) if "answered" in query else {}
        can_send_email = site.can_send_email and await site.store.read(
            lambda tx: EMAIL_CONNECTION not in tx.senders.list_broken()
        )
        values = {**query, **last_result}
        destination = values.get("to", "")
        renderer = site.make_renderer(visit, needs_forms=True)
        return await site.render_response(
            visit,
            "sign_in.html",
            renderer,
            code=values.get("code", "")[:MAX_CODE_LENGTH],
            press=values.get("press", ""),
            to=sanitise_path(destination),
            failed="failed" in last_result,
            mailed=last_result.get("mailed", "") if can_send_email or site.has_chat else "",
            odd=last_result.get("odd"),
            mails=can_send_email,
            has_chat=site.has_chat,
            # Whether a form that was sent while signed out waits for its author.
            kept=unsent_forms.has_saved_form(request),
            is_for_file=bool(FILE_PATH_PATTERN.fullmatch(destination)),
        )

    async def handle_sign_out(request: HttpRequest) -> Response:
        visit = await site.start_visit(request)
        await site.read_form(request, visit)  # checks the CSRF token
        await site.store.run(lambda tx: session.end(tx, visit.token))
        response = site.redirect("/sign-in")
        site.cookie.delete_token(response)
        return response

    return [
        Route("/sign-in", show_form),
        Route("/sign-in", partial(_handle_sign_in, site), methods=["POST"]),
        site.route_form("/sign-out", handle_sign_out, "/chat"),
        *([_build_link_route(site)] if site.can_send_email or site.has_chat else []),
    ]


async def _handle_sign_in(site: Site, request: HttpRequest) -> Response:
    visit = await site.start_visit(request)
    form = await site.read_form(request, visit)
    code = form.get("code", "").strip()[:MAX_CODE_LENGTH]
    if visit.is_confirmed and await site.store.read(lambda tx: is_invitation_code(tx, code)):
        # A member gets the same questions as in a chat, and does not simply become the invited person.
        return site.redirect(f"/chat?{urlencode({'press': json.dumps(['link', code])})}")
    zone = form.get("zone", "")
    hints = Hints(locale=visit.l10n.language, zone=zone if zone in _list_zones() else "")
    token = (
        await site.store.run(viewed_by(EVERYTHING, lambda tx: _sign_in(tx, code, hints, visit)))
        if code
        else None
    )
    press = form.get("press", "")
    destination = _find_destination(request, form)
    if token is None:
        return _redirect_with_result(site, code=code, press=press, to=destination, failed="yes")
    if press and not destination:
        destination = f"/chat?{urlencode({'press': press})}"
    if not (form.get("to") or press):
        destination = await site.store.read(
            lambda tx: _find_first_page(tx, site, request, token, destination)
        )
    response = _redirect_after_sign_in(site, destination)
    site.cookie.set_token(response, token)
    return response


def _redirect_after_sign_in(site: Site, destination: str) -> Response:
    # After a redirect to a file itself, such as "/files/12", the browser would still show the sign-in form.
    if FILE_PATH_PATTERN.fullmatch(destination):
        return site.redirect(f"{destination}/download")
    return site.redirect(destination or "/chat")


def _redirect_with_result(site: Site, **result: str) -> Response:
    """Redirects to the sign-in page, which shows the result of its form.

    - `failed` means that the code was wrong.
    - `mailed` is the email address that was typed. It gets a link if it belongs to a member.
    - `odd` is a typed text that is not a valid email address.
    - `code`, `press` and `to` are put back into the form.

    The values are passed in a cookie, because email addresses must not appear in URLs.
    """
    response = site.redirect("/sign-in?answered=yes")
    site.set_cookie(response, RESULT_COOKIE, urlencode(result), RESULT_COOKIE_SECONDS)
    return response


def _find_destination(request: HttpRequest, form: Mapping[str, str]) -> str:
    """Returns the path to open after signing in, or "".

    It is the form's "to", if the form has "to" or "press". Otherwise, as after an emailed link, it is the
    "to" in the browser's `RESULT_COOKIE`.
    """
    if form.get("to") or form.get("press"):
        return sanitise_path(form.get("to", ""))
    return sanitise_path(_read_result_cookie(request).get("to", ""))


def _read_result_cookie(request: HttpRequest) -> dict[str, str]:
    return dict(parse_qsl(request.cookies.get(RESULT_COOKIE, ""), keep_blank_values=True))


def _sign_in(tx: Transaction, code: str, hints: Hints, visit: Visit) -> str | None:
    """Replaces the browser's session, and returns the new token. Returns None if the code is invalid."""
    identity = sign_in(tx, code, hints, visit.member.id if visit.member else None)
    if identity is None:
        return None
    session.end(tx, visit.token)
    return session.begin(tx, Session.for_web_account(identity))


def _find_first_page(tx: Transaction, site: Site, request: HttpRequest, token: str, wanted_path: str) -> str:
    """Returns the path of the first page after signing in, or "" for the home page.

    The author of an unsent form gets the home page, which offers it again. Others get `wanted_path`, if there
    is one. Otherwise a member without groups gets the welcome page, unless they have a pending vote, and the
    secretary of an empty community gets the desk.
    """
    signed_in = session.find(tx, token)
    account = tx.accounts.get(signed_in.identity) if signed_in else None
    if account is None or unsent_forms.find_saved_form(tx, site, request, account.member_id):
        return ""
    if wanted_path:
        return wanted_path
    member = tx.people.member(account.member_id)
    tx.set_viewer(MemberViewer(member.id))
    if member.organisation_id is not None and not tx.memberships.of_member(member.id):
        return "" if list_votes_awaiting_ballot(tx, member) else "/welcome"
    if member.id in list_secretary_ids(tx) and not tx.organisations.all_listed():
        return "/desk"
    return ""


def _build_link_route(site: Site) -> Route:
    limits = RateLimits(LINK_RATE)

    async def request_link(request: HttpRequest) -> Response:
        """Looks up the address only after responding, so that the response never reveals who is a member."""
        visit = await site.start_visit(request)
        form = await site.read_form(request, visit)
        typed_address = form.get("mail", "").strip()
        press = form.get("press", "")
        button_path = f"/chat?{urlencode({'press': press})}" if press else ""
        destination = sanitise_path(form.get("to") or button_path)
        address = parse_email_address(typed_address)
        if not address:
            return _redirect_with_result(site, odd=typed_address[:MAX_CODE_LENGTH], to=destination)
        response = _redirect_with_result(site, mailed=address, to=destination)
        # The lookup ignores case and accents, so the limit must too.
        seconds_to_wait = limits.count_request(fold_text(address), "mail")
        if not seconds_to_wait:
            link_destination = destination if len(destination) < MAX_PATH_LENGTH else ""
            response.background = BackgroundTask(
                site.store.run, lambda tx: send_sign_in_link(tx, address, link_destination)
            )
        return response

    return site.route_form("/sign-in/mail", request_link, "/sign-in")
