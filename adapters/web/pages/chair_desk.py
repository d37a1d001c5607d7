"""Takes the form of the chair's desk: it saves the notes first, and then carries out the pressed button."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from functools import partial

from starlette.requests import Request as HttpRequest
from starlette.responses import JSONResponse, Response
from starlette.routing import Route

from adapters.chat.asgi import Refused
from adapters.web import forms, session
from adapters.web.parts.chair_desk import build_notes
from adapters.web.site import Site
from adapters.web.submissions import carry_out
from adapters.web.visits import Content, Visit, own_path
from bot.domain.expecting import expect
from bot.domain.prose import mend_paste
from bot.domain.spelling import read_number
from bot.ports import CommitUnknown, Overloaded, Transaction
from bot.requests import Args
from bot.views import Card, Text, plain


class NotSaved(Exception):
    """The notes are not stored. The writer gets them back with the `reason`."""

    def __init__(self, status: int, reason: str) -> None:
        super().__init__(reason)
        self.status = status
        self.reason = reason


def routes(site: Site) -> list[Route]:
    return [site.route_form("/meetings/{number:int}/desk", partial(_take_form, site), "/meetings/{number}")]


async def _take_form(site: Site, request: HttpRequest) -> Response:
    visit = await site.visit(request)
    desk = f"/meetings/{request.path_params['number']}"
    session.refuse_foreign(request.headers, site.url)
    form = await forms.read_fields(request, forms.LARGEST_RETURNED if visit.session else forms.LARGEST)
    is_script = "script" in form
    try:
        _check_sender(form, visit)
        await _save_notes(site, visit, form)
    except NotSaved as failure:
        if is_script:
            return JSONResponse({"reason": failure.reason}, failure.status)
        return await _give_back(site, visit, form, desk, failure)
    if is_script:
        return JSONResponse(await site.store.read(partial(_describe_saved, form=form, visit=visit)))
    if "press" not in form:
        return site.redirect(own_path(form.get("go", "")) or desk)
    asked = visit.request(forms.request_id(form), *forms.parse_button(form["press"]))
    return await carry_out(site, request, replace(visit, back=desk), asked)


def _read_notes(form: Mapping[str, str]) -> str:
    """The text area. Its name changes with the stored text, so that browsers restore no outdated one."""
    return next((text for name, text in form.items() if name.startswith("notes")), "")


def _check_sender(form: Mapping[str, str], visit: Visit) -> None:
    speech = visit.speech
    if visit.session is None:
        raise NotSaved(401, speech.words("You are signed out. Keep this page open, and sign in again."))
    try:
        session.refuse_forged(form.get("token", ""), visit.token)
    except Refused as forged:  # the page was loaded before its reader signed in again
        reason = speech.words("Your session had ended, so I did not get this. Check it, then send it.")
        raise NotSaved(forged.status, reason) from None


async def _save_notes(site: Site, visit: Visit, form: Mapping[str, str]) -> None:
    fields = {"item": form.get("item", ""), "base": form.get("base", ""), "text": _read_notes(form)}
    if fields["text"].strip() == fields["base"].strip() and "script" not in form:
        return
    try:
        reply = await site.dispatch(
            visit.request(forms.request_id(form), "save-notes", Args.from_form(fields))
        )
    except (Overloaded, CommitUnknown):
        raise NotSaved(503, visit.speech.words("I could not save the notes just now.")) from None
    card = reply.view
    if not isinstance(card, Card):
        raise Refused(400, "unknown form")
    if reply.refused:
        texts = (plain(part.spans) for part in card.body if isinstance(part, Text))
        raise NotSaved(422, " ".join((f"{card.title.rstrip('.')}.", *texts)))


def _describe_saved(tx: Transaction, form: Mapping[str, str], visit: Visit) -> Content:
    """The notes as they are stored now, and their lines that the writer does not have."""
    notes = build_notes(tx, expect(tx.agenda.get(read_number(form["item"]))), visit)
    own = {line.strip() for line in mend_paste(_read_notes(form)).splitlines()}
    return notes | {"others": [line for line in notes["text"].splitlines() if line.strip() not in {"", *own}]}


async def _give_back(
    site: Site, visit: Visit, form: Mapping[str, str], desk: str, failure: NotSaved
) -> Response:
    """A page with the notes, from which the writer can send them again."""
    text = _read_notes(form)
    base = form.get("base", "")
    if text.strip() == base.strip():
        return site.redirect(desk if visit.session else f"/sign-in?to={desk}")
    page = {"desk": desk, "item": form.get("item", ""), "base": base, "text": text, "reason": failure.reason}
    html = site.make_renderer(visit, forms=True)
    return await site.page(visit, "unsaved_notes.html", html, status=failure.status, page=page)
