"""Takes the form of the chair's desk: it saves the notes first, and then carries out the pressed button."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import asdict, dataclass, replace
from functools import partial

from starlette.requests import Request as HttpRequest
from starlette.responses import JSONResponse, Response
from starlette.routing import Route

from adapters.chat.asgi import RequestRejected
from adapters.web import forms, session
from adapters.web.parts.chair_desk import build_notes
from adapters.web.site import Site
from adapters.web.submissions import carry_out
from adapters.web.visits import Content, Visit, own_path
from bot.domain.expecting import expect
from bot.domain.meetings.notes import list_additions
from bot.domain.prose import normalise_pasted_text
from bot.domain.spelling import read_number
from bot.domain.text_limits import truncate_refused_text
from bot.ports import CommitUnknown, Overloaded, Transaction
from bot.requests import Args
from bot.views import Card, Text, plain


@dataclass(frozen=True, slots=True)
class Notes:
    """The notes in the form. `base` is the text from which the writer began."""

    item: str
    base: str
    text: str

    @classmethod
    def read(cls, form: Mapping[str, str]) -> Notes:
        """The text area's name changes with the stored text, so that browsers restore no outdated one."""
        text = next((text for name, text in form.items() if name.startswith("notes")), "")
        return cls(form.get("item", ""), form.get("base", ""), text)

    @property
    def is_changed(self) -> bool:
        return self.text.strip() != self.base.strip()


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
    notes = Notes.read(form)
    is_script = "script" in form
    try:
        _check_sender(form, visit)
        if notes.is_changed or is_script:
            await _save_notes(site, visit, notes, forms.request_id(form))
    except NotSaved as failure:
        if is_script:
            return JSONResponse({"reason": failure.reason}, failure.status)
        return await _give_back(site, visit, notes, desk, failure)
    if is_script:
        return JSONResponse(await site.store.read(partial(_describe_saved, notes=notes, visit=visit)))
    shown = own_path(form.get("back", "")) or desk
    if "press" not in form:
        return site.redirect(own_path(form.get("go", "")) or shown)
    asked = visit.request(forms.request_id(form), *forms.parse_button(form["press"]))
    back = desk if asked.command == "item-step" else shown
    return await carry_out(site, request, replace(visit, back=back), asked)


def _check_sender(form: Mapping[str, str], visit: Visit) -> None:
    l10n = visit.l10n
    if visit.session is None:
        raise NotSaved(401, l10n.words("You have been signed out. Keep this page open and sign in again."))
    try:
        session.refuse_forged(form.get("token", ""), visit.token)
    except RequestRejected as forged:  # the page was loaded before its reader signed in again
        reason = l10n.words(
            "Your session expired, so this form was not submitted. Check it and submit it again."
        )
        raise NotSaved(forged.status, reason) from None


async def _save_notes(site: Site, visit: Visit, notes: Notes, request_id: str) -> None:
    try:
        reply = await site.dispatch(visit.request(request_id, "save-notes", Args.from_form(asdict(notes))))
    except (Overloaded, CommitUnknown):
        raise NotSaved(503, visit.l10n.words("The notes could not be saved just now.")) from None
    card = reply.view
    if not isinstance(card, Card):
        raise RequestRejected(400, "unknown form")
    if reply.refused:
        texts = (plain(part.spans) for part in card.body if isinstance(part, Text))
        raise NotSaved(422, " ".join((f"{card.title.rstrip('.')}.", *texts)))


def _describe_saved(tx: Transaction, notes: Notes, visit: Visit) -> Content:
    """The notes as they are stored now, and their words that the writer does not have."""
    stored = build_notes(tx, expect(tx.agenda.get(read_number(notes.item))), visit)
    return stored | {"others": list_additions(stored["text"], normalise_pasted_text(notes.text).strip())}


async def _give_back(site: Site, visit: Visit, notes: Notes, desk: str, failure: NotSaved) -> Response:
    """A page with the notes, from which the writer can send them again."""
    if not notes.is_changed:
        return site.redirect(desk if visit.session else f"/sign-in?to={desk}")
    page = {name: truncate_refused_text(text) for name, text in asdict(notes).items()} | {
        "desk": desk,
        "reason": failure.reason,
    }
    html = site.make_renderer(visit, forms=True)
    return await site.page(visit, "unsaved_notes.html", html, status=failure.status, page=page)
