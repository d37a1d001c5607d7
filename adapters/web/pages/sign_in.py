"""Signing in with a link or an invitation, signing out, the welcome page, and a visitor's language."""

from __future__ import annotations

import secrets
from collections.abc import Mapping
from functools import cache
from urllib.parse import parse_qsl, urlencode
from zoneinfo import available_timezones

from starlette.background import BackgroundTask
from starlette.requests import Request as HttpRequest
from starlette.responses import Response
from starlette.routing import Route

from adapters.web import forms, session, unsent_forms
from adapters.web.pages import answer
from adapters.web.session import Session
from adapters.web.site import Site
from adapters.web.visits import LANGUAGE_COOKIE, Content, Visit, own_path
from bot.domain.expecting import expect
from bot.domain.groups.groups import can_be_joined
from bot.domain.people.mail import read_address
from bot.facts.people import describe_affiliation
from bot.facts.prompts import list_secretary_ids
from bot.facts.to_do import list_waiting_votes
from bot.groups.cards.joining import find_purpose
from bot.home.cards.start import explain_plenary
from bot.people.code_mails import send_sign_in_link
from bot.people.signing_in import sign_in
from bot.ports import Transaction
from bot.ports.messenger import BY_MAIL
from bot.requests import Args, Hints

_GROUP = "group-"

_list_zones = cache(available_timezones)
"""Each call would open some hundred files."""


def welcome_routes(site: Site) -> list[Route]:
    async def welcome(request: HttpRequest) -> Response:
        visit = await site.visit(request)
        if visit.session is None or not visit.sees:
            return site.redirect("/chat")
        return await site.show(visit, "welcome.html", lambda tx: build_welcome(tx, visit))

    async def joined(request: HttpRequest) -> Response:
        visit = await site.visit(request)
        form = await site.read_form(request, visit)
        if visit.session is None:
            return site.redirect("/sign-in")
        for slug in (name.removeprefix(_GROUP) for name in form if name.startswith(_GROUP)):
            once = f"{forms.request_id(form)}:{slug}"
            reply = await site.dispatch(visit.request(once, "join", Args.from_button(slug)))
            if reply.refused:
                return await answer.show_reply(site, visit, reply)
        return site.redirect("/chat")

    return [Route("/welcome", welcome), Route("/welcome", joined, methods=["POST"])]


def build_welcome(tx: Transaction, visit: Visit) -> Content:
    member = expect(visit.member)
    mine = {membership.group_id for membership in tx.memberships.of_member(member.id)}
    groups = (group for group in tx.groups.all() if can_be_joined(group) and group.id not in mine)
    return {
        "about": explain_plenary(tx, visit.speech).spans,
        "who": describe_affiliation(tx, member, visit.speech) if member.organisation_id else (),
        "groups": [
            (g.slug, g.name_in(visit.speech.language), find_purpose(tx, g, visit.speech)) for g in groups
        ],
    }


LONGEST_CODE, LONGEST_PATH = 100, 1000
A_YEAR = 365 * 24 * 3600
COOKIE, LIFETIME = "plenary-answered", 600


def routes(site: Site) -> list[Route]:
    async def ask(request: HttpRequest) -> Response:
        # Chat programs open every link to preview it, so GET must not use up the code.
        visit, query = await site.visit(request), request.query_params
        answered = _read_answers(request) if "answered" in query else {}
        mails = site.mails and await site.store.read(lambda tx: BY_MAIL not in tx.senders.list_broken())
        code, press, to = (answered.get(name, query.get(name, "")) for name in ("code", "press", "to"))
        return await site.page(
            visit, "sign_in.html", site.renderer(visit, forms=True), code=code[:LONGEST_CODE], press=press,
            to=own_path(to), failed="failed" in answered, mailed=answered.get("mailed", "") if mails else "",
            odd=answered.get("odd"), mails=mails, kept=bool(unsent_forms.read_kept_form(request)),
        )  # fmt: skip

    async def enter(request: HttpRequest) -> Response:
        visit = await site.visit(request)
        form = await site.read_form(request, visit)
        code = form.get("code", "").strip()[:LONGEST_CODE]
        zone = form.get("zone", "")
        hints = Hints(locale=visit.speech.language, zone=zone if zone in _list_zones() else "")
        token = await site.store.run(lambda tx: _sign_in(tx, code, hints, visit.token)) if code else None
        press, to = form.get("press", ""), _find_destination(request, form)
        if token is None:
            return _redirect_with_result(site, code=code, press=press, to=to, failed="yes")
        if press and not to:
            to = f"/chat?{urlencode({'press': press})}"
        if not to and not unsent_forms.read_kept_form(request):
            to = await site.store.read(lambda tx: _find_first_page(tx, token))
        response = site.redirect(to or "/chat")
        site.cookie.give(response, token)
        return response

    async def leave(request: HttpRequest) -> Response:
        visit = await site.visit(request)
        await site.read_form(request, visit)
        await site.store.run(lambda tx: session.end(tx, visit.token))
        response = site.redirect("/sign-in")
        site.cookie.drop(response)
        return response

    async def language(request: HttpRequest) -> Response:
        visit = await site.visit(request)
        form = await (site.read_form(request, visit) if visit.session else site.form(request))
        return await _change_language(site, visit, form.get("language", ""), form.get("page", ""))

    return [
        Route("/sign-in", ask),
        Route("/sign-in", enter, methods=["POST"]),
        Route("/sign-out", leave, methods=["POST"]),
        Route("/language", language, methods=["POST"]),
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
    begun = session.look(tx, token)
    known = tx.accounts.get(begun.identity) if begun else None
    if known is None:
        return ""
    member = tx.people.member(known.member_id)
    if member.organisation_id is not None and not tx.memberships.of_member(member.id):
        return "" if list_waiting_votes(tx, member) else "/welcome"
    return "/desk" if member.id in list_secretary_ids(tx) and not tx.organisations.all() else ""


async def _change_language(site: Site, visit: Visit, language: str, page: str) -> Response:
    """Back to the page, in another language: the member's from now on, or this browser's."""
    response = site.redirect(own_path(page) or "/")
    if language not in visit.languages:
        return response
    if visit.session:
        await site.dispatch(visit.request(secrets.token_hex(16), "language", Args.from_button(language)))
    else:
        site.remember(response, LANGUAGE_COOKIE, language, A_YEAR)
    return response


def letters_routes(site: Site) -> list[Route]:
    """The route that sends a link to sign in, if we can send mail."""

    async def ask(request: HttpRequest) -> Response:
        """Looks for the address after the response, which therefore never reveals who is a member."""
        visit = await site.visit(request)
        form = await site.read_form(request, visit)
        typed, press = form.get("mail", "").strip(), form.get("press", "")
        to = own_path(form.get("to") or (f"/chat?{urlencode({'press': press})}" if press else ""))
        address = read_address(typed)
        if not address:
            return _redirect_with_result(site, odd=typed[:LONGEST_CODE], to=to)
        response = _redirect_with_result(site, mailed=address, to=to)
        if not site.letters.take(address.casefold(), "mail"):
            response.background = BackgroundTask(
                site.store.run,
                lambda tx: send_sign_in_link(tx, address, to if len(to) < LONGEST_PATH else ""),
            )
        return response

    return [Route("/sign-in/mail", ask, methods=["POST"])] if site.mails else []
