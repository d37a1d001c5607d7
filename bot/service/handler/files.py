"""Handles the files attached to a chat message, before and after its command runs.

Before the command, `register_files` stores a row for each file. `download_files` fetches the content only
afterwards: the text is then stored, and the command has checked the sender's rights.

`request.written` is the chat message. Its `files` are links, each with the file's name as its `text`, and it
has `downloads` for those that can be fetched. `request.origin` identifies the message, even after an edit.
"""

from collections.abc import Sequence
from dataclasses import replace

from bot.args import Args
from bot.commands.command import Command
from bot.commands.context import Context
from bot.domain.expecting import expect
from bot.domain.files import (
    MAX_ATTACHED_FILES,
    FileProblem,
    StoredFile,
    clean_file_name,
    predict_file_problem,
)
from bot.domain.people.people import Member
from bot.domain.policy import Action
from bot.facts.people import find_account
from bot.files.attaching import build_file_id_args, queue_download
from bot.files.cards import join_file_names, render_file_receipt
from bot.files.chat_lines import find_file_link
from bot.files.corrected_files import drop_questions_about
from bot.groups.output_files import offer_replacement_file
from bot.ports.viewed_store import viewed_by
from bot.ports.viewers import EVERYTHING
from bot.requests import Download, Reply, Request
from bot.service.handler.service import Service
from bot.service.messages.live_answers import add_answer_slot
from bot.service.parser.captions import list_pending_file_ids
from bot.views import Actions, Button, Card, Form, Text


async def register_files(service: Service, request: Request, command: Command) -> Request:
    """Returns the request with the ids of its files in place of their links, if the command takes files.

    A typed message in a private chat also gets the files that were sent just before it without any text.
    """
    if not (command.takes_files and service.stores_files(request)):
        return request
    registered = await _register_own_files(service, request, command)
    is_typed = bool(request.written or request.args.line)
    is_from_menu = bool(request.author)  # *Post as update* in the menu of an earlier message
    is_new_message = is_typed and not (request.is_edit or is_from_menu)
    if not (is_new_message and request.conversation.personal):
        return registered
    # If the sender has just sent files without text, Plenary has asked where they should go. That question is
    # stored, and has their ids.
    question = await service.read_or_register(
        lambda tx: service.last_questions.load_for_request(service.build_context(tx, request))
    )
    return replace(registered, file_ids=(*registered.file_ids, *list_pending_file_ids(question)))


async def _register_own_files(service: Service, request: Request, command: Command) -> Request:
    """Registers the files that are attached to this message itself."""
    written = request.written
    if written is None or not written.downloads:
        return request
    downloads = written.downloads
    file_ids = await service.write(
        lambda tx: _add_rows(service.build_context(tx, request, command), downloads)
    )
    if not file_ids:
        return request
    registered_files = {download.file for download in downloads}
    links = tuple(file for file in written.files if file not in registered_files)
    return replace(request, written=replace(written, files=links), file_ids=file_ids)


def _add_rows(ctx: Context, downloads: Sequence[Download]) -> tuple[int, ...]:
    """Stores a row for each new file, and returns the ids of all of them.

    An edit or a retry repeats the files of its message, and gets their existing rows.
    """
    owner = _find_owner(ctx)
    if owner is None:
        return ()
    origin = ctx.request.origin or ctx.request_key
    # The keys are the platform's ids of the files.
    rows_by_download_id = ctx.tx.files.list_by_origin(owner.id, origin)
    for download in downloads:
        if download.id not in rows_by_download_id:
            has_room = (
                sum(file.is_kept_or_waiting for file in rows_by_download_id.values()) < MAX_ATTACHED_FILES
            )
            rows_by_download_id[download.id] = _add_row(ctx, owner, origin, download, has_room=has_room)
    return tuple(rows_by_download_id[download.id].id for download in downloads)


def _find_owner(ctx: Context) -> Member | None:
    """Returns the author of the message; None if they have no account, or the sender may not post.

    The author can differ from the sender if the request comes from a message's menu.
    """
    # `DECIDE` is the right to record a meeting's decisions.
    if not (ctx.is_allowed(Action.TAKE_PART) or ctx.is_allowed(Action.DECIDE)):
        return None
    if ctx.request.author is None:
        return ctx.member
    account = find_account(ctx.tx, ctx.request.author)
    return ctx.tx.people.member(account.member_id) if account else None


def _add_row(ctx: Context, owner: Member, origin: str, download: Download, *, has_room: bool) -> StoredFile:
    """Stores a file's row, with either its pending download or the reason why it is refused.

    `origin` identifies the chat message. `has_room` is False if that already has as many files as it may.
    """
    conversation_key = ctx.request.conversation
    conversation = ctx.tx.conversations.get(conversation_key)
    is_bare_url = download.file.text == download.file.url
    name = "" if is_bare_url else clean_file_name(download.file.text)
    file = ctx.tx.files.add(
        owner.id,
        name,
        download.size,
        link=download.file.url,
        conversation_id=conversation.id if conversation else None,
        origin=origin,
        external=download.id,
    )
    if problem := predict_file_problem(name, download.size):
        ctx.tx.files.refuse(file.id, problem)
    elif not has_room:
        ctx.tx.files.refuse(file.id, FileProblem.TOO_MANY)
    else:
        connection = (conversation_key.platform, conversation_key.tenant)
        ctx.tx.file_downloads.add(file.id, connection, download.source)
    return expect(ctx.tx.files.get(file.id))


def add_files_to_alternative(service: Service, request: Request, alternative: Button) -> Button:
    """Adds the message's file ids to a button, if its command takes files.

    An `alternative` is a button under the reply that offers another meaning of the sender's text.
    """
    values = Args.from_button(*alternative.args).by_name
    command = service.registry.commands.get(alternative.command)
    if not (request.file_ids and values and command and command.takes_files):
        return alternative
    args = Args.from_names({**values, **build_file_id_args(request.file_ids)})
    return replace(alternative, args=args.to_button())


async def download_files(service: Service, request: Request, reply: Reply) -> Reply:
    """Waits for the downloads of a reply's files, and adds notes that say what has become of each."""
    if not reply.file_ids:
        return reply
    if service.downloader:
        if _is_unfinished(reply) and _list_expiring_file_ids(request):
            await service.write(lambda tx: _allow_early_downloads(service.build_context(tx, request)))
        files = await service.read(viewed_by(EVERYTHING, lambda tx: tx.files.list_by_ids(reply.file_ids)))
        waiting_ids = [file.id for file in files if file.is_waiting]
        await service.downloader.fetch(waiting_ids, has_receipt=request.awaits_answer)
    return await service.read_or_register(
        lambda tx: _add_file_notes(service.build_context(tx, request), reply)
    )


def _is_unfinished(reply: Reply) -> bool:
    """Whether it is a preview, a question or a form, from which the files can still be posted."""
    return isinstance(reply.view, Form) or reply.is_question or reply.view.is_step


def _list_expiring_file_ids(request: Request) -> list[int]:
    """Returns the ids of the message's files whose download URLs work only for a short time."""
    if request.written is None:
        return []
    # `file_ids` is in the order of the downloads. It may end with the files of earlier messages, which `zip`
    # leaves out.
    pairs = zip(request.file_ids, request.written.downloads, strict=False)
    return [file_id for file_id, download in pairs if download.expires]


def _allow_early_downloads(ctx: Context) -> None:
    """Queues the downloads of the sender's own expiring files, although they are not posted yet.

    Their URLs would not outlast the preview. The author has agreed by sending the files to Plenary.
    """
    for file in ctx.tx.files.list_by_ids(_list_expiring_file_ids(ctx.request)):
        if file.member_id == ctx.member.id:
            queue_download(ctx.tx, file.id)


def _add_file_notes(ctx: Context, reply: Reply) -> Reply:
    notes = _render_file_notes(ctx, reply)
    view = reply.view
    if isinstance(view, Card):
        card = _drop_unsaved_files(ctx, view, reply.file_ids)
        card = _add_upload_button(ctx, card, reply.file_ids).add_notes(*notes)
        annotated_reply = replace(reply, view=card)
        # A reply that `quotes` a member's text is edited when that text changes, which Plenary notices by a
        # digest. The downloads have ended since that digest was calculated, so it is calculated again.
        return add_answer_slot(ctx, annotated_reply) if reply.quotes else annotated_reply
    return replace(reply, view=replace(view, intro=(*view.intro, *notes)))


def _drop_unsaved_files(ctx: Context, card: Card, file_ids: Sequence[int]) -> Card:
    """Drops the links to the files that could not be stored after the handler had listed them."""
    unsaved = [file for file in ctx.tx.files.list_by_ids(file_ids) if file.problem]
    dead_urls = {f"{ctx.url}{file.path}" for file in unsaved}
    body = (part for part in card.body if not ((link := find_file_link(part)) and link.url in dead_urls))
    return drop_questions_about(replace(card, body=tuple(body)), [file.id for file in unsaved])


def _add_upload_button(ctx: Context, card: Card, file_ids: Sequence[int]) -> Card:
    """Adds *Add a file* for each version of an output (a group's document) that is left without its file.

    The handler cannot add it, because it does not know that the download will fail.
    """
    buttons = offer_replacement_file(ctx, ctx.tx.files.list_by_ids(file_ids))
    new_buttons = tuple(button for button in buttons if button not in card.buttons)
    if not new_buttons:
        return card
    match card.body:
        case (*above, Actions() as last):
            return replace(card, body=(*above, replace(last, buttons=(*new_buttons, *last.buttons))))
        case _:
            return replace(card, body=(*card.body, Actions(new_buttons)))


def _render_file_notes(ctx: Context, reply: Reply) -> list[Text]:
    files = ctx.tx.files.list_by_ids(reply.file_ids)
    if _is_unfinished(reply):
        return render_file_receipt(files, ctx.l10n, is_posted=False)
    # A file is posted once it has a subject, such as the update that it is attached to.
    posted = [file for file in files if ctx.tx.files.list_subjects(file.id)]
    notes = render_file_receipt(posted, ctx.l10n)
    unposted = [file for file in files if file not in posted and file.member_id == ctx.member.id]
    # Without its link, because that is not shared either.
    notes += render_file_receipt([replace(file, link="") for file in unposted if file.problem], ctx.l10n)
    if usable := [file for file in unposted if not file.problem]:
        names = join_file_names(usable, ctx.l10n)
        notes.append(ctx.muted("Your message was not posted, so {names} could not be saved.", names=names))
    return notes
