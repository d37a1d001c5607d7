"""Takes the files of a request to their subject, also through forms and questions.

A chat message's files are stored as waiting rows before its command runs. From then on only their ids travel.
"""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import replace
from datetime import timedelta

from bot.commands.context import Context
from bot.commands.proposals import OPEN_FORM_FIELD
from bot.domain.files import MAX_ATTACHED_FILES, FileProblem, StoredFile, format_file_ids, parse_file_ids
from bot.domain.refusal import Refusal
from bot.ports import Transaction
from bot.requests import FILE_IDS_FIELD, Args, Reply
from bot.views import Form

MOST_CARRIED = 4 * MAX_ATTACHED_FILES
"""Ids that a button or form can carry, including those of files that are not kept."""
HEAD_START = timedelta(seconds=30)
"""The background job leaves a new download to its request for this long."""


def list_offered_files(ctx: Context) -> list[StoredFile]:
    """The files that came with the request's message, and the sender's own that its button or form names."""
    carried = parse_file_ids(ctx.request.args.by_name.get(FILE_IDS_FIELD, ""))[:MOST_CARRIED]
    own = [file for file in ctx.tx.files.list_by_ids(carried) if file.member_id == ctx.member.id]
    return sorted({*own, *ctx.tx.files.list_by_ids(ctx.request.file_ids)}, key=lambda file: file.id)


def list_offered_ids(ctx: Context) -> tuple[int, ...]:
    return tuple(file.id for file in list_offered_files(ctx))


def list_attached_ids(tx: Transaction, subject: str) -> tuple[int, ...]:
    return tuple(file.id for file in tx.files.list_attached(subject))


def count_files(tx: Transaction, subject: str) -> int:
    """How many files of a subject count towards its limit."""
    return sum(file.is_kept_or_waiting for file in tx.files.list_attached(subject))


def attach_offered_files(ctx: Context, subject: str, most: int = MAX_ATTACHED_FILES) -> None:
    attach_files(ctx.tx, subject, list_offered_ids(ctx), most)


def attach_files(
    tx: Transaction, subject: str, file_ids: Iterable[int], most: int = MAX_ATTACHED_FILES
) -> None:
    """Attaches files, and allows their download. Those above the limit stay links."""
    for file_id in file_ids:
        file = tx.files.lock(file_id)
        if file is None or subject in tx.files.list_subjects(file_id):
            continue
        if file.is_kept_or_waiting and count_files(tx, subject) >= most:
            _refuse_extra_file(tx, file)
        tx.files.attach(subject, file_id)
        allow_download(tx, file_id)


def _refuse_extra_file(tx: Transaction, file: StoredFile) -> None:
    if tx.files.list_subjects(file.id):  # its content must stay for those
        raise Refusal("{name} could not be added because there are too many files.", name=file.name)
    tx.files.refuse(file.id, FileProblem.TOO_MANY)


def allow_download(tx: Transaction, file_id: int) -> None:
    tx.file_downloads.schedule(file_id, tx.now + HEAD_START)


def write_file_ids(file_ids: Iterable[int]) -> dict[str, str]:
    """The value with which a button or a form carries these files; nothing without files."""
    ids = format_file_ids(file_ids)
    return {FILE_IDS_FIELD: ids} if ids else {}


def carry_files(ctx: Context, reply: Reply) -> Reply:
    """Notes in a reply which files it is about. A form sends them on."""
    offered = list_offered_ids(ctx) if ctx.command.takes_files else ()
    file_ids = tuple(dict.fromkeys((*reply.file_ids, *offered)))
    if not file_ids:
        return reply
    reply = replace(reply, file_ids=file_ids)
    form = reply.view
    if not (isinstance(form, Form) and ctx.commands[form.command].takes_files):
        return reply
    carried = write_file_ids(file_ids)
    form = replace(form, args=tuple((dict(form.args) | carried).items()))
    opener = Args.from_names({**ctx.raw_values, **carried, OPEN_FORM_FIELD: "yes"}).to_button()
    return replace(
        reply, view=form, opens=(ctx.command.name, *opener) if ctx.request.written else reply.opens
    )
