"""Serves the files that members have uploaded, the page about one file, and the pictures that chats fetch.

Members' files need a session or an API token. The files of endorsed outputs are an exception: anybody who may
see the board (the page “Overview”) may have them. Chat platforms fetch pictures without signing in, so the
URL of a picture's thumbnail contains a secret.

A file is “kept” if its content is stored. Otherwise it is still waiting to be stored, was not saved, or has
been removed.
"""

from functools import partial

from starlette.requests import Request as HttpRequest
from starlette.responses import Response
from starlette.routing import Route

from adapters.chat.asgi import RequestRejected
from adapters.web.api.routes import Api
from adapters.web.file_responses import HTTP_STATUS_BY_FILE_STATE, send_file, send_thumbnail
from adapters.web.file_subjects import FileSubject, find_subject
from adapters.web.site import NoSuchPage, Site
from adapters.web.visits import RELATIVE_BASE_URL, Visit
from bot.domain.files import FileState, StoredFile
from bot.facts.endorsements import is_endorsed_file
from bot.files.cards import describe_unsaved_files, format_file_name, render_files
from bot.home.file_rights import is_posted, may_read_file
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.ports.viewers import COMMON
from bot.views import Card, Code, Style


def routes(site: Site, api: Api) -> list[Route]:
    return [
        Route("/files/{number:int}", partial(_download, site, api)),
        Route("/files/{number:int}/download", partial(_start_download, site)),
        Route("/files/{number:int}/thumbnail", partial(_show_thumbnail, site)),
        Route("/pictures/{secret}", partial(_serve_picture, site)),
    ]


async def _download(site: Site, api: Api, request: HttpRequest) -> Response:
    """Sends the file, or a page that says why it is not available. The API handles requests with a token."""
    if request.headers.get("authorization", "").lower().startswith("bearer "):
        return await api.serve_file(request)
    visit = await site.start_visit(request)
    file = await _find_readable_file(site, request, visit)
    if file and file.is_kept:
        return send_file(request, site.file_storage, file)
    return await _show_page(site, request, visit, file)


async def _start_download(site: Site, request: HttpRequest) -> Response:
    """Shows the file's page, which then starts the download.

    Signing in leads here. After a redirect to the file itself, the browser would still show the sign-in form.
    """
    visit = await site.start_visit(request)
    file = await _find_readable_file(site, request, visit)
    response = await _show_page(site, request, visit, file)
    if file and file.is_kept and not file.is_picture:
        response.headers["refresh"] = f"0; url={site.root}{file.path}"
    return response


async def _show_thumbnail(site: Site, request: HttpRequest) -> Response:
    """Sends the thumbnail that a page shows to somebody who may download the picture."""
    visit = await site.start_visit(request)
    file = await _find_readable_file(site, request, visit)
    if not (file and file.is_picture):
        raise NoSuchPage
    return send_thumbnail(request, site.file_storage, file)


async def _find_readable_file(site: Site, request: HttpRequest, visit: Visit) -> StoredFile | None:
    def read(tx: Transaction) -> StoredFile | None:
        file = tx.files.get(request.path_params["number"])
        if file is None:
            return None
        if visit.is_confirmed:
            return file if may_read_file(tx, visit.find_asker(tx), file) else None
        return file if site.shows_board(visit) and is_endorsed_file(tx, file) else None

    return await site.read(visit.viewer, read)


async def _show_page(site: Site, request: HttpRequest, visit: Visit, file: StoredFile | None) -> Response:
    """Shows the page about a file. A file that the reader may not see looks like one that does not exist."""
    l10n = visit.l10n
    if file is None and visit.session is None:
        return site.ask_to_sign_in(request)
    if file is None and not visit.is_confirmed:
        reason = l10n.text("You are not currently a confirmed member.")
        card = l10n.card(l10n.words("Only members can open files"), reason)
        return await _render_page(site, visit, card, 403)
    if file is None:
        reason = l10n.text(
            "The file may have been deleted along with the update it was attached to, or the "
            "link may be incomplete."
        )
        card = l10n.card(l10n.words("This file is not available"), reason)
        return await _render_page(site, visit, card, 404)
    subject = None
    if visit.is_confirmed:
        subject = await site.read(visit.viewer, lambda tx: _find_first_subject(tx, file, visit))
    card = _render_file_card(file, l10n)
    return await _render_page(site, visit, card, HTTP_STATUS_BY_FILE_STATE[file.state], subject)


async def _render_page(
    site: Site, visit: Visit, card: Card, status: int, subject: FileSubject | None = None
) -> Response:
    # With `is_error`, changing the language leads to the start page, as it does on other error pages.
    is_error = status != 200
    return await site.render_response(
        visit, "file.html", status=status, card=card, subject=subject, is_error=is_error
    )


def _find_first_subject(tx: Transaction, file: StoredFile, visit: Visit) -> FileSubject | None:
    """Returns the first thing, such as an update, to which the file is attached.

    Only things that the reader may see count.
    """
    subjects = (find_subject(tx, key, visit) for key in tx.files.list_subjects(file.id))
    return next(filter(None, subjects), None)


def _render_file_card(file: StoredFile, l10n: Localizer) -> Card:
    name = format_file_name(file, l10n)
    lines = render_files([file], l10n, RELATIVE_BASE_URL)
    match file.state:
        case FileState.KEPT:
            note = l10n.text("If the download does not start, open this link:")
            return l10n.card(name, None if file.is_picture else note, *lines)
        case FileState.WAITING:
            return l10n.card(name, l10n.text("This file is not ready yet. Reload this page in a minute."))
        case FileState.NOT_KEPT:
            return l10n.card(name, l10n.paragraph(*describe_unsaved_files([file], l10n)), *lines)
        case FileState.REMOVED:
            fingerprint = l10n.paragraph("SHA-256 ", Code(file.sha256), style=Style.MUTED)
            title = l10n.words("This file has been removed")
            return l10n.card(title, *lines, fingerprint if file.sha256 else None)


async def _serve_picture(site: Site, request: HttpRequest) -> Response:
    """Sends the thumbnail with the secret in the URL.

    Pictures have their own rate limit, so that a busy channel cannot keep visitors from signing in.
    """
    host = request.client.host if request.client else ""
    if wait := site.limits.count_request(("pictures", host), "pictures"):
        raise RequestRejected(429, "too many requests", wait)
    secret = request.path_params["secret"]
    if not secret.isprintable():
        raise NoSuchPage
    picture = await site.read_or_404(COMMON, lambda tx: _find_picture(tx, secret))
    return send_thumbnail(request, site.file_storage, picture)


def _find_picture(tx: Transaction, secret: str) -> StoredFile | None:
    """Returns the picture with this secret, if it is attached to something that has not been withdrawn."""
    file = tx.files.find_by_secret(secret)
    return file if file and file.is_picture and is_posted(tx, file) else None
