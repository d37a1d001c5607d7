"""Handles the form of the agenda editor: it first saves the typed text, and then acts on the button.

`adapters.web.parts.agenda_editor` builds the form. Its links are submit buttons too, so that no typed text is
lost. The name of the pressed button says what happens after saving:

- "press" runs the command in its value.
- "go" leads to the path in its value.
- "do" is a button of one row, such as *Move up*, and leads back to the editor. `save-agenda` itself moves the
  row.
"""

from collections.abc import Mapping
from dataclasses import replace
from functools import partial
from urllib.parse import urlencode

from starlette.requests import Request as HttpRequest
from starlette.responses import Response
from starlette.routing import Route

from adapters.chat.asgi import RequestRejected
from adapters.web import forms, session, unsent_forms
from adapters.web.answers import Answer
from adapters.web.pages.answer import redirect_to_answer
from adapters.web.pages.meeting import build_page
from adapters.web.parts.agenda_editor import UnsavedAgenda
from adapters.web.site import Site
from adapters.web.submissions import run_and_respond
from adapters.web.visits import Visit, sanitise_path
from bot.args import Args
from bot.domain.text_limits import truncate_refused_text
from bot.ports import CommitUnknown, Overloaded

_CONTROL_FIELDS = ("token", "once", "back", "press", "go")
"""The fields that are not passed to the command `save-agenda`.

Every form has the first three: the CSRF token, a nonce for the idempotency key, and the path to return to.
"""
_EDITOR_PATH = "/meetings/{number}?view=agenda"


def routes(site: Site) -> list[Route]:
    return [site.route_form("/meetings/{number:int}/agenda", partial(_handle_form, site), _EDITOR_PATH)]


async def _handle_form(site: Site, request: HttpRequest) -> Response:
    visit = await site.start_visit(request)
    number = request.path_params["number"]
    # The CSRF token is checked further down, so that the writer gets their text back if it is out of date.
    form = await site.read_unchecked_form(request)
    agenda_fields = {name: text for name, text in form.items() if name not in _CONTROL_FIELDS}
    fields_to_redisplay = {name: truncate_refused_text(text) for name, text in agenda_fields.items()}
    editor_path = _EDITOR_PATH.format(number=number)
    l10n = visit.l10n
    if await unsent_forms.is_author_signed_out(site, visit, form):
        reason = l10n.words("You have been signed out. Keep this page open and sign in again.")
        unsaved = UnsavedAgenda(fields_to_redisplay, reason)
        return await _render_retry_page(site, visit, number, unsaved, 401, form.get("token", ""))
    if not visit.can_chair:
        raise RequestRejected(403, "only the chair and the secretariat change an agenda here")
    visit = replace(visit, return_path=editor_path)
    try:
        session.check_csrf_token(form.get("token", ""), visit.token)
    except RequestRejected as error:  # the page was loaded before its reader signed in again
        reason = l10n.words(
            "Your session expired, so this form was not submitted. Check it and submit it again."
        )
        return await _render_editor_again(
            site, visit, number, UnsavedAgenda(fields_to_redisplay, reason), error.status
        )
    idempotency_key = forms.build_idempotency_key(form)
    values = Args.from_form({**agenda_fields, "meeting": str(number)})
    try:
        reply = await site.dispatch(visit.build_request(f"{idempotency_key}-save", "save-agenda", values))
    except Overloaded, CommitUnknown:
        reason = l10n.words("The agenda could not be saved. You can safely try again.")
        return await _render_retry_page(site, visit, number, UnsavedAgenda(fields_to_redisplay, reason), 503)
    if reply.refused:
        return await _render_editor_again(
            site, visit, number, UnsavedAgenda(fields_to_redisplay, reply.view.title), 422
        )
    if "press" in form:
        command, args = forms.parse_button(form["press"])
        command_request = visit.build_request(idempotency_key, command, args)
        return await run_and_respond(site, request, visit, command_request)
    if destination := _find_destination(form, editor_path):
        return site.redirect(destination)
    return await redirect_to_answer(site, visit, Answer(reply, return_path=editor_path), goes_back=True)


def _find_destination(form: Mapping[str, str], editor_path: str) -> str:
    """Returns the path to which a link or a row's button leads, or "" if neither was pressed.

    A row's button leads back to the editor, where it has the focus again.
    """
    if "do" in form:
        return f"{editor_path}&{urlencode({'focus': form['do'][:20]})}"
    path, separator, fragment = form.get("go", "").partition("#")
    return f"{path}{separator}{fragment}" if sanitise_path(path) else ""


async def _render_editor_again(
    site: Site, visit: Visit, number: int, unsaved: UnsavedAgenda, status: int
) -> Response:
    """Renders the meeting's page with everything that was typed.

    If that page has no editor for this reader now, it renders the retry page instead.
    """
    visit = replace(visit, path=f"/meetings/{number}", query={"view": "agenda"})
    page = await site.read_or_404(
        visit.viewer,
        partial(build_page, number=number, visit=visit, mails=site.can_send_email, unsaved=unsaved),
    )
    if page["editor"] is None:
        return await _render_retry_page(site, visit, number, unsaved, status)
    return await site.render_response(visit, "meeting.html", status=status, page=page)


async def _render_retry_page(
    site: Site, visit: Visit, number: int, unsaved: UnsavedAgenda, status: int, old_token: str = ""
) -> Response:
    """Renders a page that shows only the titles that the writer sent, and can submit the form again.

    While the writer is signed out, the form keeps its `old_token`, which names them as its author.
    """
    # The input for an item's title is named "t" and the row's key, such as "t7".
    titles = [text for name, text in unsaved.fields.items() if name.startswith("t") and text.strip()]
    page = {"number": number, "unsaved": unsaved, "titles": titles, "token": old_token}
    renderer = site.make_renderer(visit, needs_forms=True)
    return await site.render_response(visit, "unsaved_agenda.html", renderer, status=status, page=page)
