"""Handles the form of the chair's desk: it first saves the notes, and then acts on the pressed button.

The chair's desk is the page from which a meeting is run; `adapters.web.parts.chair_desk` builds it. Its form
has the notes on one agenda item. A button named "press" runs a command, and one named "go" leads to a page.
The hidden field "back" is the path of the page that had the form.

The page's script also saves the notes automatically. It adds the field "script", and gets JSON back.
"""

from collections.abc import Mapping
from dataclasses import asdict, dataclass, replace
from functools import partial

from starlette.requests import Request as HttpRequest
from starlette.responses import JSONResponse, Response
from starlette.routing import Route

from adapters.chat.asgi import RequestRejected
from adapters.web import forms, session, unsent_forms
from adapters.web.parts.chair_desk import build_notes
from adapters.web.site import Site
from adapters.web.submissions import run_and_respond
from adapters.web.visits import Content, Visit, sanitise_path
from bot.args import Args
from bot.domain.expecting import expect
from bot.domain.markdown_writing import normalise_pasted_text
from bot.domain.meetings.notes import list_additions
from bot.domain.spelling import read_number
from bot.domain.text_limits import truncate_refused_text
from bot.ports import CommitUnknown, Overloaded, Transaction
from bot.views import Card, Text, plain


@dataclass(frozen=True, slots=True)
class Notes:
    """The notes in the submitted form. The fields are named after the arguments of `save-notes`."""

    item: str
    """The id of the agenda item."""
    base: str
    """The text from which the writer began."""
    text: str

    @classmethod
    def from_form(cls, form: Mapping[str, str]) -> Notes:
        """Reads the notes from a form.

        The text area's name is "notes" plus a digest of the stored text, so that browsers do not restore an
        outdated text. That is why it is found by its prefix.
        """
        text = next((text for name, text in form.items() if name.startswith("notes")), "")
        return cls(form.get("item", ""), form.get("base", ""), text)

    @property
    def is_changed(self) -> bool:
        return self.text.strip() != self.base.strip()


class NotSaved(Exception):
    """The notes could not be saved. The writer gets them back with the `reason` and the HTTP `status`.

    While the writer is signed out, the form keeps its `old_token`, which names them as its author.
    """

    def __init__(self, status: int, reason: str, old_token: str = "") -> None:
        super().__init__(reason)
        self.status = status
        self.reason = reason
        self.old_token = old_token


def routes(site: Site) -> list[Route]:
    return [site.route_form("/meetings/{number:int}/desk", partial(_handle_form, site), "/meetings/{number}")]


async def _handle_form(site: Site, request: HttpRequest) -> Response:
    visit = await site.start_visit(request)
    desk_path = f"/meetings/{request.path_params['number']}"
    session.check_same_origin(request.headers, site.url)
    max_bytes = forms.MAX_OVERSIZED_FORM_BYTES if visit.session else forms.MAX_FORM_BYTES
    form = await forms.read_fields(request, max_bytes)
    notes = Notes.from_form(form)
    is_autosave = "script" in form
    try:
        await _check_sender(site, form, visit)
        if notes.is_changed or is_autosave:
            await _save_notes(site, visit, notes, forms.build_idempotency_key(form))
    except NotSaved as failure:
        if is_autosave:
            return JSONResponse({"reason": failure.reason}, failure.status)
        return await _render_retry_page(site, visit, notes, desk_path, failure)
    if is_autosave:
        return JSONResponse(await site.read(visit.viewer, partial(_describe_saved, notes=notes, visit=visit)))
    previous_path = sanitise_path(form.get("back", "")) or desk_path
    if "press" not in form:
        return site.redirect(sanitise_path(form.get("go", "")) or previous_path)
    command_request = visit.build_request(
        forms.build_idempotency_key(form), *forms.parse_button(form["press"])
    )
    # `item-step` can change the current item, so return to the desk without the query that selects an item.
    return_path = desk_path if command_request.command == "item-step" else previous_path
    return await run_and_respond(site, request, replace(visit, return_path=return_path), command_request)


async def _check_sender(site: Site, form: Mapping[str, str], visit: Visit) -> None:
    """Raises `NotSaved` if the form's author is signed out, even if somebody else is signed in.

    It does the same if the form's CSRF token does not match their session.
    """
    l10n = visit.l10n
    if await unsent_forms.is_author_signed_out(site, visit, form):
        reason = l10n.words("You have been signed out. Keep this page open and sign in again.")
        raise NotSaved(401, reason, old_token=form.get("token", ""))
    try:
        session.check_csrf_token(form.get("token", ""), visit.token)
    except RequestRejected as error:  # the page was loaded before its reader signed in again
        reason = l10n.words(
            "Your session expired, so this form was not submitted. Check it and submit it again."
        )
        raise NotSaved(error.status, reason) from None


async def _save_notes(site: Site, visit: Visit, notes: Notes, request_id: str) -> None:
    try:
        reply = await site.dispatch(
            visit.build_request(request_id, "save-notes", Args.from_form(asdict(notes)))
        )
    except Overloaded, CommitUnknown:
        raise NotSaved(503, visit.l10n.words("The notes could not be saved just now.")) from None
    card = reply.view
    if not isinstance(card, Card):
        raise RequestRejected(400, "unknown form")
    if reply.refused:
        texts = (plain(part.spans) for part in card.body if isinstance(part, Text))
        raise NotSaved(422, " ".join((f"{card.title.rstrip('.')}.", *texts)))


def _describe_saved(tx: Transaction, notes: Notes, visit: Visit) -> Content:
    """Returns the notes as they are stored now, for the page's script.

    "others" lists the stored text that the writer's copy lacks, such as another writer's additions.
    """
    stored = build_notes(tx, expect(tx.agenda.get(read_number(notes.item))), visit)
    return stored | {"others": list_additions(stored["text"], normalise_pasted_text(notes.text).strip())}


async def _render_retry_page(
    site: Site, visit: Visit, notes: Notes, desk_path: str, failure: NotSaved
) -> Response:
    """Renders a page from which the writer can send the notes again.

    If they are unchanged, it only redirects.
    """
    if not notes.is_changed:
        return site.redirect(desk_path if visit.session else f"/sign-in?to={desk_path}")
    fields = {name: truncate_refused_text(text) for name, text in asdict(notes).items()}
    page = fields | {"desk": desk_path, "reason": failure.reason, "token": failure.old_token}
    renderer = site.make_renderer(visit, needs_forms=True)
    return await site.render_response(visit, "unsaved_notes.html", renderer, status=failure.status, page=page)
