"""Takes the form of an agenda: it saves what was typed first, and then follows the pressed button."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from functools import partial
from urllib.parse import urlencode

from starlette.requests import Request as HttpRequest
from starlette.responses import Response
from starlette.routing import Route

from adapters.chat.asgi import RequestRejected
from adapters.web import forms, session
from adapters.web.answers import Answer
from adapters.web.pages.answer import redirect_to_answer
from adapters.web.pages.meeting import build_page
from adapters.web.parts.agenda_editor import Unsaved
from adapters.web.site import Site
from adapters.web.submissions import carry_out
from adapters.web.visits import Visit, own_path
from bot.domain.text_limits import truncate_refused_text
from bot.ports import CommitUnknown, Overloaded
from bot.requests import Args

_OF_PAGE = ("token", "once", "back", "press", "go")
_PAGE = "/meetings/{number}?view=agenda"


def routes(site: Site) -> list[Route]:
    return [site.route_form("/meetings/{number:int}/agenda", partial(_take_form, site), _PAGE)]


async def _take_form(site: Site, request: HttpRequest) -> Response:
    visit = await site.visit(request)
    number = request.path_params["number"]
    form = await site.read_unchecked_form(request)
    sent = {name: text for name, text in form.items() if name not in _OF_PAGE}
    fields = {name: truncate_refused_text(text) for name, text in sent.items()}  # to show again
    here = _PAGE.format(number=number)
    l10n = visit.l10n
    if visit.session is None:
        reason = l10n.words("You have been signed out. Keep this page open and sign in again.")
        return await _hold_form(site, visit, number, Unsaved(fields, reason), 401)
    if not visit.leads:
        raise RequestRejected(403, "only the chair and the secretariat change an agenda here")
    visit = replace(visit, back=here)
    try:
        session.refuse_forged(form.get("token", ""), visit.token)
    except RequestRejected as forged:  # the page was loaded before its reader signed in again
        reason = l10n.words(
            "Your session expired, so this form was not submitted. Check it and submit it again."
        )
        return await _give_back(site, visit, number, Unsaved(fields, reason), forged.status)
    key = forms.request_id(form)
    values = Args.from_form({**sent, "meeting": str(number)})
    try:
        reply = await site.dispatch(visit.request(f"{key}-save", "save-agenda", values))
    except (Overloaded, CommitUnknown):
        reason = l10n.words("The agenda could not be saved. You can safely try again.")
        return await _hold_form(site, visit, number, Unsaved(fields, reason), 503)
    if reply.refused:
        return await _give_back(site, visit, number, Unsaved(fields, reply.view.title), 422)
    if "press" in form:
        return await carry_out(site, request, visit, visit.request(key, *forms.parse_button(form["press"])))
    if address := _find_address(form, here):
        return site.redirect(address)
    return await redirect_to_answer(site, visit, Answer(reply, back=here), goes_back=True)


def _find_address(form: Mapping[str, str], here: str) -> str:
    """Where a link or the button of a row leads. That button has the focus again."""
    if "do" in form:
        return f"{here}&{urlencode({'focus': form['do'][:20]})}"
    path, mark, place = form.get("go", "").partition("#")
    return f"{path}{mark}{place}" if own_path(path) else ""


async def _give_back(site: Site, visit: Visit, number: int, unsaved: Unsaved, status: int) -> Response:
    """The meeting's page with everything that was typed."""
    visit = replace(visit, path=f"/meetings/{number}", query={"view": "agenda"})
    page = await site.find(partial(build_page, number=number, visit=visit, mails=site.mails, unsaved=unsaved))
    if page["editor"] is None:
        return await _hold_form(site, visit, number, unsaved, status)
    return await site.page(visit, "meeting.html", status=status, page=page)


async def _hold_form(site: Site, visit: Visit, number: int, unsaved: Unsaved, status: int) -> Response:
    """A page that shows nothing but the writer's own titles, and can send the form again."""
    titles = [text for name, text in unsaved.fields.items() if name.startswith("t") and text.strip()]
    page = {"number": number, "unsaved": unsaved, "titles": titles}
    html = site.make_renderer(visit, forms=True)
    return await site.page(visit, "unsaved_agenda.html", html, status=status, page=page)
