"""The page on which members upload files, and the handler of its form.

The files are attached to a subject: an update, a version of an output, or the background of an agenda item,
vote or meeting. The URL contains the subject's key, such as `/files/add/update-12`. This module checks
permissions and limits, and `Uploads` stores the files.
"""

from collections.abc import Sequence
from contextlib import nullcontext
from dataclasses import dataclass, replace
from functools import partial

from starlette.requests import Request as HttpRequest
from starlette.responses import JSONResponse, Response
from starlette.routing import Route

from adapters.chat.asgi import RequestRejected
from adapters.uploads.recognition import HEAD_BYTES
from adapters.web import forms, session, submissions
from adapters.web.answers import Answer
from adapters.web.file_subjects import FileSubject, find_subject
from adapters.web.form_files import read_form_with_files
from adapters.web.multipart_body import MultipartBody, is_multipart
from adapters.web.pages.answer import redirect_to_answer
from adapters.web.render import FORM_WITH_FILES_PATH
from adapters.web.site import Site
from adapters.web.uploads import Upload, Uploads, predict_problems
from adapters.web.visits import RELATIVE_BASE_URL, Visit
from bot.args import Args
from bot.domain.expecting import expect
from bot.domain.files import MAX_FILE_BYTES, FileProblem, StoredFile
from bot.domain.keys import Key
from bot.files.attaching import count_files
from bot.files.cards import (
    describe_unsaved_files,
    format_file_name,
    format_file_size,
    join_file_names,
    render_file_links,
)
from bot.home.commands.files import ADD_FILE_COMMAND
from bot.home.file_rights import is_withdrawn
from bot.phrases import Localizer, gettext_noop
from bot.ports import Transaction
from bot.requests import Reply
from bot.sources import OpenedLink
from bot.views import Card, Text

_NO_SPACE_TITLES = {
    FileProblem.QUOTA: gettext_noop("File storage is full"),
    FileProblem.DISK_FULL: gettext_noop("The server’s disk is almost full"),
}


@dataclass(frozen=True, slots=True)
class Obstacle:
    """The reason why an upload is not possible, and the HTTP status with which to refuse it."""

    card: Card
    status: int
    keeps_form: bool = False
    """Whether the page still shows the form, because another attempt may succeed."""


def routes(site: Site) -> list[Route]:
    show = site.require_sign_in(partial(_show_page, site), confirmed=True)
    uploads = Uploads(site)
    handle_upload = partial(_handle_upload, site, uploads)
    return [
        Route(FORM_WITH_FILES_PATH, partial(_handle_form_with_files, site, uploads), methods=["POST"]),
        Route("/files/add/{subject}", show),
        Route("/files/add/{subject}", handle_upload, methods=["POST"]),
    ]


async def _handle_form_with_files(site: Site, uploads: Uploads, request: HttpRequest) -> Response:
    """Runs the command of a form that has an input for files, such as that of an update."""
    if not is_multipart(request):
        return await submissions.handle_form(site, request)
    visit = await site.start_visit(request)
    session.check_same_origin(request.headers, site.url)
    if visit.member and uploads.is_at_limit(visit):
        raise RequestRejected(429, "too many uploads in progress", retry_after=10)
    with uploads.counting(visit) if visit.member else nullcontext():
        fields, file_ids = await read_form_with_files(site, request, visit)
    return await submissions.run_form(site, request, visit, fields, file_ids)


async def _find_subject(site: Site, request: HttpRequest, visit: Visit) -> FileSubject:
    """Returns the subject that the URL names. Raises `NoSuchPage` if the reader cannot see one."""
    key = request.path_params["subject"].replace("-", ":")
    return await site.read_or_404(visit.viewer, lambda tx: find_subject(tx, key, visit))


async def _show_page(site: Site, request: HttpRequest, visit: Visit) -> Response:
    subject = await _find_subject(site, request, visit)
    obstacle = await _find_obstacle(site, visit, subject)
    return await _render_page(site, visit, subject, obstacle, status=200)


async def _render_page(
    site: Site, visit: Visit, subject: FileSubject, obstacle: Obstacle | None, status: int
) -> Response:
    l10n = visit.l10n
    attached = await site.read(visit.viewer, lambda tx: _list_readable_files(tx, subject))
    rows = [
        {
            "file": file,
            "lines": render_file_links([file], l10n, RELATIVE_BASE_URL),
            "name": format_file_name(file, l10n),
        }
        for file in attached
        # Readers get a line for it: a link, or the reason why the secretariat has removed it.
        if file.is_listed
    ]
    return await site.render_response(
        visit,
        "add_file.html",
        status=status,
        subject=subject,
        obstacle=obstacle,
        rows=rows,
        largest=MAX_FILE_BYTES,
        limit=format_file_size(MAX_FILE_BYTES, l10n),
        # How much of each file the page's script sends in advance, to have it checked.
        head=HEAD_BYTES,
        most=_describe_file_limit(subject, l10n),
    )


def _list_readable_files(tx: Transaction, subject: FileSubject) -> list[StoredFile]:
    """The files of a deleted chat message are kept for a day, but even their names are withdrawn."""
    return [] if is_withdrawn(tx, subject.key) else tx.files.list_attached(subject.key)


async def _find_obstacle(site: Site, visit: Visit, subject: FileSubject) -> Obstacle | None:
    """Returns the reason why the reader cannot add any file at the moment, or None."""
    l10n = visit.l10n
    args = Args.from_names({"subject": subject.key})
    trial_request = visit.build_request(key="", command=ADD_FILE_COMMAND, args=args)
    # The chat's command for adding a file checks the permissions. As an `OpenedLink` it changes nothing, so
    # this only shows whether it would be refused.
    reply = await site.dispatch(replace(trial_request, source=OpenedLink()))
    if reply.refused and isinstance(reply.view, Card):
        cause = l10n.paragraph(reply.view.title)
        details = (part for part in reply.view.body if isinstance(part, Text))
        return Obstacle(l10n.card(l10n.words("You cannot add a file here"), cause, *details), 403)
    if await site.read(visit.viewer, lambda tx: count_files(tx, subject.key)) >= subject.max_files:
        limit_text = _describe_file_limit(subject, l10n)
        is_post = subject.kind in (Key.UPDATE, Key.REMARK)
        remedy = l10n.text("To add another file, remove one first.") if is_post else None
        return Obstacle(l10n.card(l10n.words("The file limit has been reached"), limit_text, remedy), 409)
    return await _find_space_obstacle(site, size=0, l10n=l10n)


async def _find_space_obstacle(site: Site, size: int, l10n: Localizer) -> Obstacle | None:
    """Returns an obstacle if the storage has no room for `size` bytes.

    With 0, it checks for any room at all.
    """
    problem = await site.file_storage.find_space_problem(size)
    if problem is None:
        return None
    remedy = l10n.text("Share a link to the file instead, and report this problem to the secretariat.")
    return Obstacle(l10n.card(l10n.words(_NO_SPACE_TITLES[problem]), remedy), 413, keeps_form=size > 0)


async def _find_size_obstacle(
    site: Site, size: int, subject: FileSubject, l10n: Localizer
) -> Obstacle | None:
    """Returns an obstacle if a request of `size` bytes is too large for the subject or for the storage."""
    if size <= _max_request_bytes(subject):
        return await _find_space_obstacle(site, size, l10n)
    limit = l10n.text("Each file can be up to {limit}.", limit=format_file_size(MAX_FILE_BYTES, l10n))
    card = l10n.card(l10n.words("This upload is too large"), limit, _describe_file_limit(subject, l10n))
    return Obstacle(card, 413, keeps_form=True)


def _describe_file_limit(subject: FileSubject, l10n: Localizer) -> Text:
    if subject.kind == Key.OUTPUT:
        return l10n.text("Each version can have only one file.")
    return l10n.count_text(
        "You can add up to {count} file.", "You can add up to {count} files.", subject.max_files
    )


def _max_request_bytes(subject: FileSubject) -> int:
    return subject.max_files * MAX_FILE_BYTES + forms.MAX_FORM_BYTES


def _parse_size(text: str) -> int:
    """Parses a number of bytes. Returns 0 if the text is not a number."""
    return int(text[:16]) if text.isascii() and text.isdecimal() else 0


async def _handle_upload(site: Site, uploads: Uploads, request: HttpRequest) -> Response:
    """Receives the form, stores and attaches its files, and redirects to the result.

    Before it uploads, the page's script sends a request with `?size=` and only the beginning of each file.
    That request stores nothing, and gets a JSON list with each file's problem.
    """
    visit = await site.start_visit(request)
    session.check_same_origin(request.headers, site.url)
    if visit.session is None:
        return site.redirect(site.get_path(request))
    if not visit.is_confirmed:
        return site.deny_access(request, visit)
    subject = await _find_subject(site, request, visit)
    # If the page is shown again, its buttons must lead back to it.
    visit = replace(visit, return_path=visit.path)
    l10n = visit.l10n
    size = _parse_size(request.query_params.get("size") or request.headers.get("content-length", ""))

    obstacle = await _find_obstacle(site, visit, subject)
    if obstacle is None:
        obstacle = await _find_size_obstacle(site, size, subject, l10n)
    if obstacle is None and uploads.is_at_limit(visit):
        title = l10n.words("You have too many uploads in progress")
        obstacle = Obstacle(
            l10n.card(title, l10n.text("Wait for one of your uploads to finish.")), 429, keeps_form=True
        )
    if obstacle:
        return await _render_page(site, visit, subject, obstacle, obstacle.status)

    async with uploads.begin(visit, subject) as upload:
        if "size" in request.query_params:
            file_beginnings = await _open_form(request, visit, forms.MAX_FORM_BYTES)
            return JSONResponse(await predict_problems(file_beginnings))
        await upload.receive(await _open_form(request, visit, _max_request_bytes(subject)))
        command_reply = await upload.attach()
    reply = _build_reply(upload, command_reply, l10n)
    answer = Answer(reply, return_path=visit.path if reply.refused else subject.page_path)
    # With `goes_back`, the reply appears on the page at `return_path`, and not on a page of its own.
    return await redirect_to_answer(site, visit, answer, goes_back=True)


async def _open_form(request: HttpRequest, visit: Visit, max_bytes: int) -> MultipartBody:
    """Checks the form's CSRF token, which comes before the first file, and returns the rest of the body."""
    body = MultipartBody(request, max_bytes)
    first_part = await body.read_part()
    token = await body.read_text() if first_part and first_part.name == "token" else ""
    session.check_csrf_token(token, visit.token)
    return body


def _build_reply(upload: Upload, command_reply: Reply | None, l10n: Localizer) -> Reply:
    """Returns the reply that says for each file whether it was saved, rejected or already attached.

    `command_reply` is that of the command that attaches the stored files. It names them, and may offer a next
    step. An upload that has only duplicates does not count as refused.
    """
    files = upload.files
    duplicate_notes = [
        _describe_duplicate(name, existing_name, l10n) for name, existing_name in upload.duplicates
    ]
    card = command_reply.view if command_reply and isinstance(command_reply.view, Card) else None
    if card and expect(command_reply).refused:
        not_saved_note = l10n.text("Not saved: {names}.", names=join_file_names(files, l10n))
        return Reply(card.add_notes(not_saved_note, *duplicate_notes), refused=True)
    saved_count = sum(file.is_kept for file in files)
    if not (card and saved_count):
        body = [*_explain_rejections(files, l10n), *duplicate_notes] or [l10n.text("Choose a file first.")]
        return Reply(l10n.card(l10n.words("No file was added"), *body), refused=not duplicate_notes)
    title = l10n.count_words("{count} file added", "{count} files added", saved_count)
    unknown_to_command = [file for file in files if file.id not in upload.added_ids]
    notes = (*_explain_rejections(unknown_to_command, l10n), *duplicate_notes)
    return Reply(replace(card, title=title).add_notes(*notes))


def _explain_rejections(files: Sequence[StoredFile], l10n: Localizer) -> list[Text]:
    return [l10n.paragraph(*describe_unsaved_files([file], l10n)) for file in files if not file.is_kept]


def _describe_duplicate(name: str, existing_name: str, l10n: Localizer) -> Text:
    if name == existing_name:
        return l10n.text("{name} has already been added.", name=name)
    return l10n.text(
        "{name} is the same file as {other}, so it was not added.", name=name, other=existing_name
    )
