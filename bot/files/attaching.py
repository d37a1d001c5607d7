"""Attaches the files of a request to their subject, and carries their ids through forms and buttons.

A subject is the key of what a file is attached to, such as "update:12". The files of a chat message are
stored as rows without content before its command runs, and from then on only their ids are passed along.

A file is “offered” by the sender if it is in the request's chat message, or if the request's button or form
carries its id. It is “waiting” until it has been downloaded, and “kept” once its content is stored.
"""

from collections.abc import Iterable
from dataclasses import replace
from datetime import timedelta

from bot.args import FILE_IDS_FIELD, Args
from bot.commands.context import Context
from bot.commands.proposals import OPEN_FORM_FIELD
from bot.domain.files import MAX_ATTACHED_FILES, FileProblem, StoredFile, format_file_ids, parse_file_ids
from bot.domain.refusal import Refusal
from bot.ports import Transaction
from bot.requests import Reply
from bot.views import Form

MAX_CARRIED_FILE_IDS = 4 * MAX_ATTACHED_FILES
"""How many file ids a button or form can carry, including those of files that are not stored."""
BACKGROUND_DOWNLOAD_DELAY = timedelta(seconds=30)
"""How long the background job ignores a new download, so that the request can carry it out itself."""


def require_file_storage(ctx: Context) -> None:
    if not ctx.stores_files:
        raise Refusal(
            "File storage is turned off for this community.",
            remedy="To share a file, include a link to it in your text.",
        )


def list_offered_files(ctx: Context) -> list[StoredFile]:
    """Returns the files of the request's message, and the sender's own that its button or form names."""
    carried_ids = parse_file_ids(ctx.request.args.by_name.get(FILE_IDS_FIELD, ""))[:MAX_CARRIED_FILE_IDS]
    own_files = [file for file in ctx.tx.files.list_by_ids(carried_ids) if file.member_id == ctx.member.id]
    return sorted({*own_files, *ctx.tx.files.list_by_ids(ctx.request.file_ids)}, key=lambda file: file.id)


def list_offered_ids(ctx: Context) -> tuple[int, ...]:
    return tuple(file.id for file in list_offered_files(ctx))


def list_attached_ids(tx: Transaction, subject: str) -> tuple[int, ...]:
    return tuple(file.id for file in tx.files.list_attached(subject))


def count_files(tx: Transaction, subject: str) -> int:
    """Returns how many files of a subject count towards its limit: those that are stored or pending."""
    return sum(file.is_kept_or_waiting for file in tx.files.list_attached(subject))


def attach_offered_files(ctx: Context, subject: str, max_files: int = MAX_ATTACHED_FILES) -> None:
    attach_files(ctx.tx, subject, list_offered_ids(ctx), max_files)


def attach_files(
    tx: Transaction, subject: str, file_ids: Iterable[int], max_files: int = MAX_ATTACHED_FILES
) -> None:
    """Attaches files to a subject, and queues their download.

    Files above the limit are not stored. They are only shown as links to the chat platform.
    """
    for file_id in file_ids:
        file = tx.files.lock(file_id)
        if file is None or subject in tx.files.list_subjects(file_id):
            continue
        if file.is_kept_or_waiting and count_files(tx, subject) >= max_files:
            _refuse_extra_file(tx, file)
        tx.files.attach(subject, file_id)
        queue_download(tx, file_id)


def _refuse_extra_file(tx: Transaction, file: StoredFile) -> None:
    """Marks a file above the limit as not stored. If another subject has it too, the request is refused."""
    if tx.files.list_subjects(file.id):  # its content must stay for those subjects
        raise Refusal("{name} could not be added because there are too many files.", name=file.name)
    tx.files.refuse(file.id, FileProblem.TOO_MANY)


def queue_download(tx: Transaction, file_id: int) -> None:
    tx.file_downloads.schedule(file_id, tx.now + BACKGROUND_DOWNLOAD_DELAY)


def build_file_id_args(file_ids: Iterable[int]) -> dict[str, str]:
    """Returns the argument with which a button or a form carries these files; empty if there are none."""
    ids = format_file_ids(file_ids)
    return {FILE_IDS_FIELD: ids} if ids else {}


def carry_files(ctx: Context, reply: Reply) -> Reply:
    """Returns the reply with the ids of the request's files added, so that the sender gets a note about them.

    If the reply is the form of a command that takes files, the ids also become a hidden field of that form.
    """
    offered_ids = list_offered_ids(ctx) if ctx.command.takes_files else ()
    file_ids = tuple(dict.fromkeys((*reply.file_ids, *offered_ids)))
    if not file_ids:
        return reply
    reply = replace(reply, file_ids=file_ids)
    form = reply.view
    if not (isinstance(form, Form) and ctx.commands[form.command].takes_files):
        return reply
    file_args = build_file_id_args(file_ids)
    form = replace(form, args=tuple((dict(form.args) | file_args).items()))
    is_chat_message = bool(ctx.request.written)
    if not is_chat_message:
        return replace(reply, view=form)
    # A typed message cannot open a form, so the sender gets a button that does. `opens` has that button's
    # command and arguments, which must carry the files too.
    button_args = Args.from_names({**ctx.raw_values, **file_args, OPEN_FORM_FIELD: "yes"}).to_button()
    return replace(reply, view=form, opens=(ctx.command.name, *button_args))
