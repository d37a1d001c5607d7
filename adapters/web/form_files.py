"""Reads a command's form that has an input for files, such as that of an update.

The files are stored first. The command then gets their ids, like those of a chat message, and its reply says
which of them were saved.
"""

import asyncio
import secrets
from dataclasses import replace
from functools import partial

from starlette.requests import Request as HttpRequest

from adapters.chat.asgi import RequestRejected
from adapters.web import forms, session
from adapters.web.multipart_body import MultipartBody
from adapters.web.site import Site
from adapters.web.unsent_forms import LOST_FILES_FIELD
from adapters.web.uploads import delete_unattached
from adapters.web.visits import Visit
from bot.args import FILE_IDS_FIELD
from bot.domain.expecting import expect
from bot.domain.files import (
    MAX_ATTACHED_FILES,
    MAX_FILE_BYTES,
    FileProblem,
    StoredFile,
    clean_file_name,
    format_file_ids,
    parse_file_ids,
    predict_file_problem,
)
from bot.ports import Transaction
from bot.ports.files import FileNotKept
from bot.ports.viewed_store import viewed_by
from bot.sources import OpenedLink

MAX_BODY_BYTES = MAX_ATTACHED_FILES * MAX_FILE_BYTES + forms.MAX_FORM_BYTES
_FILE_IDS_INPUT = f"arg-{FILE_IDS_FIELD}"


async def read_form_with_files(
    site: Site, request: HttpRequest, visit: Visit
) -> tuple[dict[str, str], list[int]]:
    """Stores the form's files. Returns its fields, which name them for the command, and their ids.

    The files of somebody who is signed out or would be refused are skipped, and the fields then say so.
    """
    body = MultipartBody(request, MAX_BODY_BYTES)
    fields: dict[str, str] = {}
    files: list[StoredFile] = []
    added_ids: list[int] = []
    try:
        while part := await body.read_part():
            if part.filename is None:
                _add_field(fields, part.name, await body.read_text(forms.MAX_FORM_BYTES))
            elif part.filename and (files or await _may_upload(site, visit, fields)):
                file = await _add_row(site, visit, clean_file_name(part.filename), fields)
                added_ids.append(file.id)
                has_room = sum(other.is_kept for other in files) < MAX_ATTACHED_FILES
                problem = await _save(site, file, body) if has_room else FileProblem.TOO_MANY
                settle = partial(_settle, file.id, problem, _format_origin(fields))
                files.append(await site.store.run(viewed_by(visit.viewer, settle)))
            elif part.filename:
                fields[LOST_FILES_FIELD] = "yes"
    except BaseException:
        await asyncio.shield(delete_unattached(site, added_ids))
        raise
    file_ids = [file.id for file in files]
    if file_ids:  # a form that is shown again already names the files of its first attempt
        earlier_ids = parse_file_ids(fields.get(_FILE_IDS_INPUT, ""))
        fields[_FILE_IDS_INPUT] = format_file_ids(dict.fromkeys((*earlier_ids, *file_ids)))
    return fields, file_ids


def _add_field(fields: dict[str, str], name: str, value: str) -> None:
    if name in fields:
        raise RequestRejected(400, "a field came twice")
    fields[name] = forms.clean_text(value)
    if sum(map(len, fields.values())) > forms.MAX_FORM_BYTES:
        raise RequestRejected(413, "too large")


async def _may_upload(site: Site, visit: Visit, fields: dict[str, str]) -> bool:
    """Whether the sender may use the command. Our forms have their token and subject before any file."""
    has_token = session.is_csrf_token_valid(fields.get("token", ""), visit.token)
    if not (has_token and visit.is_confirmed and visit.stores_files) or LOST_FILES_FIELD in fields:
        return False
    # Without its text, the command only checks its preconditions. As an `OpenedLink` it changes nothing.
    command, args = forms.parse_form({name: value for name, value in fields.items() if name != "field-text"})
    reply = await site.dispatch(replace(visit.build_request("", command, args), source=OpenedLink()))
    return not reply.refused


def _format_origin(fields: dict[str, str]) -> str:
    """Identifies the page with the form by its nonce, as the origin of a chat's file identifies a message."""
    return f"form:{fields.get('once', '')[:16]}"


async def _add_row(site: Site, visit: Visit, name: str, fields: dict[str, str]) -> StoredFile:
    member_id = expect(visit.member).id
    origin = _format_origin(fields)
    return await site.store.run(
        lambda tx: tx.files.add(member_id, name, origin=origin, external=secrets.token_hex(8))
    )


async def _save(site: Site, file: StoredFile, body: MultipartBody) -> FileProblem | None:
    """Stores the current part of `body` as the file's content, or returns why that is not possible."""
    if problem := predict_file_problem(file.name, size=0):  # the size is not known yet
        return problem
    try:
        await site.file_storage.save(file, body.read_content())
    except FileNotKept as error:
        return error.problem
    return None


def _settle(file_id: int, problem: FileProblem | None, origin: str, tx: Transaction) -> StoredFile:
    """Returns the finished file. If the same form has already brought it, it returns that earlier one.

    A form that is sent again then has the same fields as before, and so counts only once.
    """
    if problem:
        tx.files.refuse(file_id, problem)
    file = expect(tx.files.get(file_id))
    facts = (file.name, file.state, file.sha256, file.problem)
    for earlier in tx.files.list_by_origin(file.member_id, origin).values():
        if earlier.id < file.id and (earlier.name, earlier.state, earlier.sha256, earlier.problem) == facts:
            tx.files.delete(file.id)
            return earlier
    return file
