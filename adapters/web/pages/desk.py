"""The secretariat's desk: a page with its urgent tasks, and a form to import a list of organisations.

An uploaded list is converted to text, and passed to `load`, the command that imports such lists.
"""

import asyncio
from http import HTTPStatus

from starlette.datastructures import UploadFile
from starlette.formparsers import MultiPartException
from starlette.requests import Request as HttpRequest
from starlette.responses import Response
from starlette.routing import Route

from adapters.chat.asgi import RequestRejected, read_body
from adapters.text_files import read_all_sheets
from adapters.web import forms, session
from adapters.web.answers import Answer
from adapters.web.pages.answer import redirect_to_answer
from adapters.web.site import Site
from adapters.web.submissions import run_and_respond
from adapters.web.visits import Visit
from bot.args import Args
from bot.domain.people.list_samples import ORGANISATIONS_HEADER
from bot.domain.people.list_tables import MAX_LIST_LENGTH, TOO_LARGE_PROBLEM
from bot.domain.tables import ListRefused
from bot.people.cards import organisation_import
from bot.people.commands.organisation_import import CODE_PAGE_FIELD, FROM_PAGE_FIELD, SHEETS_FIELD
from bot.prompts.cards import desk as cards
from bot.prompts.commands.desk import build_desk
from bot.requests import Reply


def routes(site: Site) -> list[Route]:
    async def show_desk(_: HttpRequest, visit: Visit) -> Response:
        _require_secretariat(visit)
        content = await site.read(
            visit.viewer, lambda tx: build_desk(tx, visit.l10n, can_send_email=site.can_send_email)
        )
        return await site.render_response(
            visit, "desk.html", desk=content, cards=cards, header=ORGANISATIONS_HEADER
        )

    async def import_list(request: HttpRequest) -> Response:
        visit = await site.start_visit(request)
        session.check_same_origin(request.headers, site.url)
        if visit.session is None:
            return site.ask_to_sign_in(request)
        _require_secretariat(visit)
        try:
            form, content = await _read_upload(request)
            session.check_csrf_token(form.get("token", ""), visit.token)
            table = await asyncio.to_thread(read_all_sheets, content)
        except ListRefused as error:
            problem_elements = organisation_import.render_problems(error.problems, visit.l10n)
            card = visit.l10n.card(visit.l10n.words("Import a list"), *problem_elements)
            return await redirect_to_answer(site, visit, Answer(Reply(card, refused=True)))
        args = Args.from_form(
            {
                "list": forms.clean_text(table.text),
                # The command accepts a longer list from a web page than from a chat.
                FROM_PAGE_FIELD: "yes",
                # The names of the sheets that were read, if the file has several.
                SHEETS_FIELD: forms.clean_text(table.sheets),
                CODE_PAGE_FIELD: table.code_page,
            }
        )
        command_request = visit.build_request(forms.build_idempotency_key(form), "load", args)
        return await run_and_respond(site, request, visit, command_request)

    return [Route("/desk", site.require_sign_in(show_desk)), Route("/desk", import_list, methods=["POST"])]


def _require_secretariat(visit: Visit) -> None:
    if not visit.can_administer:
        raise RequestRejected(403, "only the secretariat has a desk")


async def _read_upload(request: HttpRequest) -> tuple[dict[str, str], bytes]:
    """Returns the form's text fields and the content of its file. Raises `ListRefused` if it is too large."""
    try:
        body = await read_body(request.scope, request.receive, MAX_LIST_LENGTH)
    except RequestRejected as error:
        if error.status == HTTPStatus.REQUEST_ENTITY_TOO_LARGE:
            raise ListRefused([TOO_LARGE_PROBLEM]) from None
        raise

    # The body was read with a size limit. Starlette's form parser gets it again through a second request.
    async def replay_body() -> dict[str, object]:
        return {"type": "http.request", "body": body}

    buffered_request = HttpRequest(request.scope, replay_body)
    try:
        async with buffered_request.form(max_files=1, max_fields=5) as form:
            file = form.get("list")
            if not isinstance(file, UploadFile):
                raise RequestRejected(400, "no file")
            fields = {name: value for name, value in form.items() if isinstance(value, str)}
            return fields, await file.read()
    except MultiPartException:
        raise RequestRejected(400, "not a form with a file") from None
