"""The page on which members add files to an update, a version of an output, or a background."""

from __future__ import annotations

from dataclasses import dataclass, replace
from functools import partial

from starlette.requests import Request as HttpRequest
from starlette.responses import JSONResponse, Response
from starlette.routing import Route

from adapters.uploads.recognition import HEAD
from adapters.web import forms, session
from adapters.web.answers import Answer
from adapters.web.file_subjects import FileSubject, find_subject
from adapters.web.multipart_body import MultipartBody
from adapters.web.pages.answer import redirect_to_answer
from adapters.web.site import Site
from adapters.web.uploads import Upload, Uploads, predict_problems
from adapters.web.visits import HERE, Visit
from bot.domain.files import MAX_FILE_BYTES, FileProblem
from bot.domain.keys import Key
from bot.files.attaching import count_files
from bot.files.cards import (
    describe_unsaved_files,
    format_file_name,
    format_file_size,
    join_file_names,
    render_file_links,
    render_file_receipt,
)
from bot.home.commands.files import ADD_FILE_COMMAND
from bot.phrases import Localizer, gettext_noop
from bot.requests import Args, Reply
from bot.views import Card, Text

_NO_SPACE = {
    FileProblem.QUOTA: gettext_noop("File storage is full"),
    FileProblem.DISK_FULL: gettext_noop("The server’s disk is almost full"),
}


@dataclass(frozen=True, slots=True)
class Obstacle:
    """Why nothing is uploaded."""

    card: Card
    status: int
    keeps_form: bool = False
    """whether another attempt may succeed"""


def routes(site: Site) -> list[Route]:
    show = site.for_members(partial(_show, site), confirmed=True)
    take = partial(_take_upload, site, Uploads(site))
    return [Route("/files/add/{subject}", show), Route("/files/add/{subject}", take, methods=["POST"])]


async def _find_subject(site: Site, request: HttpRequest, visit: Visit) -> FileSubject:
    key = request.path_params["subject"].replace("-", ":")
    return await site.find(lambda tx: find_subject(tx, key, visit))


async def _show(site: Site, request: HttpRequest, visit: Visit) -> Response:
    subject = await _find_subject(site, request, visit)
    obstacle = await _find_obstacle(site, visit, subject)
    return await _render(site, visit, subject, obstacle, 200)


async def _render(
    site: Site, visit: Visit, subject: FileSubject, obstacle: Obstacle | None, status: int
) -> Response:
    l10n = visit.l10n
    attached = await site.store.read(lambda tx: tx.files.list_attached(subject.key))
    rows = [
        {"file": file, "lines": render_file_links([file], l10n, HERE), "name": format_file_name(file, l10n)}
        for file in attached
        if file.is_listed
    ]
    return await site.page(
        visit, "add_file.html", status=status, subject=subject, obstacle=obstacle, rows=rows,
        largest=MAX_FILE_BYTES, limit=format_file_size(MAX_FILE_BYTES, l10n), head=HEAD, most=_say_most(subject, l10n),
    )  # fmt: skip


async def _find_obstacle(site: Site, visit: Visit, subject: FileSubject) -> Obstacle | None:
    """Why the reader cannot add any file now."""
    l10n = visit.l10n
    question = visit.request("", ADD_FILE_COMMAND, Args.from_names({"subject": subject.key}))
    reply = await site.dispatch(replace(question, is_link=True))
    if reply.refused and isinstance(reply.view, Card):
        cause = l10n.paragraph(reply.view.title)
        details = (part for part in reply.view.body if isinstance(part, Text))
        return Obstacle(l10n.card(l10n.words("You cannot add a file here"), cause, *details), 403)
    if await site.store.read(lambda tx: count_files(tx, subject.key)) >= subject.most:
        limit = _say_most(subject, l10n)
        remedy = l10n.text("To add another file, remove one first.") if subject.kind == Key.UPDATE else None
        return Obstacle(l10n.card(l10n.words("The file limit has been reached"), limit, remedy), 409)
    return await _check_space(site, 0, l10n)


async def _check_space(site: Site, size: int, l10n: Localizer) -> Obstacle | None:
    problem = await site.files.find_problem(size)
    if problem is None:
        return None
    remedy = l10n.text("Share a link to the file instead, and report this problem to the secretariat.")
    return Obstacle(l10n.card(l10n.words(_NO_SPACE[problem]), remedy), 413, keeps_form=size > 0)


async def _check_size(site: Site, size: int, subject: FileSubject, l10n: Localizer) -> Obstacle | None:
    if size <= _count_allowed_bytes(subject):
        return await _check_space(site, size, l10n)
    limit = l10n.text("Each file can be up to {limit}.", limit=format_file_size(MAX_FILE_BYTES, l10n))
    card = l10n.card(l10n.words("This upload is too large"), limit, _say_most(subject, l10n))
    return Obstacle(card, 413, keeps_form=True)


def _say_most(subject: FileSubject, l10n: Localizer) -> Text:
    if subject.kind == Key.OUTPUT:
        return l10n.text("Each version can have only one file.")
    return l10n.count_text(
        "You can add up to {count} file.", "You can add up to {count} files.", subject.most
    )


def _count_allowed_bytes(subject: FileSubject) -> int:
    return subject.most * MAX_FILE_BYTES + forms.LARGEST


def _read_size(text: str) -> int:
    return int(text[:16]) if text.isascii() and text.isdecimal() else 0


async def _take_upload(site: Site, uploads: Uploads, request: HttpRequest) -> Response:
    """Takes the form with its files. With `?size=`, the script only asks whether they would be kept."""
    visit = await site.visit(request)
    session.refuse_foreign(request.headers, site.url)
    if visit.session is None:
        return site.redirect(site.path(request))
    if not visit.sees:
        return site.refuse(request, visit)
    subject = await _find_subject(site, request, visit)
    visit = replace(visit, back=visit.path)
    l10n = visit.l10n
    size = _read_size(request.query_params.get("size") or request.headers.get("content-length", ""))

    obstacle = await _find_obstacle(site, visit, subject) or await _check_size(site, size, subject, l10n)
    if obstacle is None and uploads.is_busy(visit):
        title = l10n.words("You have too many uploads in progress")
        obstacle = Obstacle(
            l10n.card(title, l10n.text("Wait for one of your uploads to finish.")), 429, keeps_form=True
        )
    if obstacle:
        return await _render(site, visit, subject, obstacle, obstacle.status)

    async with uploads.begin(visit, subject) as upload:
        if "size" in request.query_params:
            return JSONResponse(await predict_problems(await _open_form(request, visit, forms.LARGEST)))
        await upload.receive(await _open_form(request, visit, _count_allowed_bytes(subject)))
        refusal = await upload.attach()
    reply = _write_answer(upload, refusal, l10n)
    answer = Answer(reply, back=visit.path if reply.refused else subject.page)
    return await redirect_to_answer(site, visit, answer, goes_back=True)


async def _open_form(request: HttpRequest, visit: Visit, most: int) -> MultipartBody:
    """Checks the form's token, which comes before the first file."""
    body = MultipartBody(request, most)
    first = await body.read_part()
    token = await body.read_text() if first and first.name == "token" else ""
    session.refuse_forged(token, visit.token)
    return body


def _write_answer(upload: Upload, refusal: Reply | None, l10n: Localizer) -> Reply:
    """Names every file as kept, not kept or already there."""
    files = upload.files
    repeated = [_say_repeated(name, known, l10n) for name, known in upload.repeated]
    if refusal and isinstance(refusal.view, Card):
        not_kept = l10n.text("Not saved: {names}.", names=join_file_names(files, l10n))
        return replace(refusal, view=refusal.view.add_notes(not_kept, *repeated))
    kept = [file for file in files if file.is_kept]
    reasons = [l10n.paragraph(*describe_unsaved_files([file], l10n)) for file in files if not file.is_kept]
    if not kept:
        body = [*reasons, *repeated] or [l10n.text("Choose a file first.")]
        return Reply(l10n.card(l10n.words("No file was added"), *body), refused=not repeated)
    title = l10n.count_words("{count} file added", "{count} files added", len(kept))
    return Reply(l10n.card(title, *render_file_receipt(kept, l10n), *reasons, *repeated))


def _say_repeated(name: str, known: str, l10n: Localizer) -> Text:
    if name == known:
        return l10n.text("{name} has already been added.", name=name)
    return l10n.text("{name} is the same file as {other}, so it was not added.", name=name, other=known)
