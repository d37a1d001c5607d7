"""The secretariat's desk: urgent tasks first, and a form to load a list of organisations."""

from __future__ import annotations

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
from adapters.web.submissions import carry_out
from adapters.web.visits import Visit
from bot.domain.people.list_samples import ORGANISATIONS_HEADER
from bot.domain.people.list_tables import MAX_LIST_LENGTH, TOO_LARGE_PROBLEM
from bot.domain.tables import ListRefused
from bot.people.cards import organisation_import
from bot.people.commands.organisation_import import FROM_PAGE_FIELD, SHEETS_FIELD
from bot.prompts.cards import desk as cards
from bot.prompts.commands.desk import build_desk
from bot.requests import Args, Reply


def routes(site: Site) -> list[Route]:
    async def desk(_: HttpRequest, visit: Visit) -> Response:
        _refuse_others(visit)
        content = await site.store.read(lambda tx: build_desk(tx, visit.l10n, can_send_email=site.mails))
        return await site.page(visit, "desk.html", desk=content, cards=cards, header=ORGANISATIONS_HEADER)

    async def upload(request: HttpRequest) -> Response:
        visit = await site.visit(request)
        session.refuse_foreign(request.headers, site.url)
        if visit.session is None:
            return site.ask_to_sign_in(request)
        _refuse_others(visit)
        try:
            form, content = await _read_upload(request)
            session.refuse_forged(form.get("token", ""), visit.token)
            saved = await asyncio.to_thread(read_all_sheets, content)
        except ListRefused as refused:
            wrong = organisation_import.render_problems(refused.problems, visit.l10n)
            card = visit.l10n.card(visit.l10n.words("Import a list"), *wrong)
            return await redirect_to_answer(site, visit, Answer(Reply(card, refused=True)))
        args = Args.from_form(
            {
                "list": forms.clean_text(saved.text),
                FROM_PAGE_FIELD: "yes",
                SHEETS_FIELD: forms.clean_text(saved.sheets),
            }
        )
        asked = visit.request(forms.request_id(form), "load", args)
        return await carry_out(site, request, visit, asked)

    return [Route("/desk", site.for_members(desk)), Route("/desk", upload, methods=["POST"])]


def _refuse_others(visit: Visit) -> None:
    if not visit.runs:
        raise RequestRejected(403, "only the secretariat has a desk")


async def _read_upload(request: HttpRequest) -> tuple[dict[str, str], bytes]:
    """Returns the fields of a form and its file; raises ListRefused if the file is too large."""
    try:
        body = await read_body(request.scope, request.receive, MAX_LIST_LENGTH)
    except RequestRejected as error:
        if error.status == HTTPStatus.REQUEST_ENTITY_TOO_LARGE:
            raise ListRefused([TOO_LARGE_PROBLEM]) from None
        raise

    async def again() -> dict[str, object]:
        return {"type": "http.request", "body": body}

    whole = HttpRequest(request.scope, again)
    try:
        async with whole.form(max_files=1, max_fields=5) as form:
            file = form.get("list")
            if not isinstance(file, UploadFile):
                raise RequestRejected(400, "no file")
            fields = {name: value for name, value in form.items() if isinstance(value, str)}
            return fields, await file.read()
    except MultiPartException:
        raise RequestRejected(400, "not a form with a file") from None
