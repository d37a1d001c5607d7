"""The steps before and after a command whose message has files.

Before it, the files get their rows. They are only downloaded after it: the text is then stored, and the
command has checked the sender's rights.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from bot.commands.command import Command
from bot.commands.context import Context
from bot.domain.expecting import expect
from bot.domain.files import MOST_FILES, FileProblem, StoredFile, clean_name, predict_problem
from bot.domain.people.people import Member
from bot.domain.policy import Action
from bot.facts.people import find_account
from bot.files.attaching import allow_download, write_file_ids
from bot.files.cards import join_names, render_outcome
from bot.groups.output_files import offer_replacement
from bot.requests import Args, Download, Reply, Request
from bot.service.handler.service import Service
from bot.service.messages.live_answers import add_slot
from bot.service.parser.captions import list_awaiting_files
from bot.views import Actions, Button, Card, Form, Text


async def register_files(service: Service, request: Request, command: Command) -> Request:
    """Returns the request with the ids of its files in place of their links, if the command keeps files.

    A typed message also takes along the files that were sent just before it without words.
    """
    if not (command.takes_files and service.stores_files(request)):
        return request
    registered = await _register_own_files(service, request, command)
    is_typed = bool(request.written or request.args.line) and not (request.is_edit or request.author)
    if not (is_typed and request.conversation.personal):
        return registered
    question = await service.read_or_register(
        lambda tx: service.last_questions.recall(service.build_context(tx, request))
    )
    return replace(registered, file_ids=(*registered.file_ids, *list_awaiting_files(question)))


async def _register_own_files(service: Service, request: Request, command: Command) -> Request:
    written = request.written
    if written is None or not written.downloads:
        return request
    downloads = written.downloads
    file_ids = await service.write(
        lambda tx: _add_rows(service.build_context(tx, request, command), downloads)
    )
    if not file_ids:
        return request
    registered = {download.file for download in downloads}
    links = tuple(file for file in written.files if file not in registered)
    return replace(request, written=replace(written, files=links), file_ids=file_ids)


def _add_rows(ctx: Context, downloads: Sequence[Download]) -> tuple[int, ...]:
    """An edit or a retry repeats the files of its message, and finds their rows."""
    owner = _find_owner(ctx)
    if owner is None:
        return ()
    origin = ctx.request.origin or ctx.request_key
    files = ctx.tx.files.list_by_origin(owner.id, origin)
    for download in downloads:
        if download.id not in files:
            has_room = sum(file.is_kept_or_waiting for file in files.values()) < MOST_FILES
            files[download.id] = _add_row(ctx, owner, origin, download, has_room=has_room)
    return tuple(files[download.id].id for download in downloads)


def _find_owner(ctx: Context) -> Member | None:
    """The author of the message. None if they or the sender may not post."""
    if not (ctx.is_allowed(Action.TAKE_PART) or ctx.is_allowed(Action.DECIDE)):
        return None
    if ctx.request.author is None:
        return ctx.member
    account = find_account(ctx.tx, ctx.request.author)
    return ctx.tx.people.member(account.member_id) if account else None


def _add_row(ctx: Context, owner: Member, origin: str, download: Download, *, has_room: bool) -> StoredFile:
    here = ctx.request.conversation
    conversation = ctx.tx.conversations.get(here)
    name = "" if download.file.text == download.file.url else clean_name(download.file.text)
    file = ctx.tx.files.add(
        owner.id,
        name,
        download.size,
        link=download.file.url,
        conversation_id=conversation.id if conversation else None,
        origin=origin,
        external=download.id,
    )
    if problem := predict_problem(name, download.size) or (None if has_room else FileProblem.TOO_MANY):
        ctx.tx.files.refuse(file.id, problem)
    else:
        ctx.tx.file_downloads.add(file.id, (here.platform, here.tenant), download.source)
    return expect(ctx.tx.files.get(file.id))


def pass_files_on(service: Service, request: Request, alternative: Button) -> Button:
    """The button for another meaning of a message, with the message's files if its command keeps them."""
    values = Args.from_button(*alternative.args).by_name
    command = service.registry.commands.get(alternative.command)
    if not (request.file_ids and values and command and command.takes_files):
        return alternative
    args = Args.from_names({**values, **write_file_ids(request.file_ids)})
    return replace(alternative, args=args.to_button())


async def download_files(service: Service, request: Request, reply: Reply) -> Reply:
    """Waits for the files that a reply is about, and adds the note that says what has become of each."""
    if not reply.file_ids:
        return reply
    if service.downloader:
        if _is_unfinished(reply) and _list_expiring(request):
            await service.write(lambda tx: _allow_early_downloads(service.build_context(tx, request)))
        files = await service.read(lambda tx: tx.files.list_by_ids(reply.file_ids))
        await service.downloader.fetch(file.id for file in files if file.is_waiting)
    return await service.read_or_register(lambda tx: _add_note(service.build_context(tx, request), reply))


def _is_unfinished(reply: Reply) -> bool:
    """Whether it is a preview, a question or a form, from which the files can still be posted."""
    return isinstance(reply.view, Form) or reply.is_question or reply.view.is_step


def _list_expiring(request: Request) -> list[int]:
    downloads = request.written.downloads if request.written and request.file_ids else ()
    pairs = zip(request.file_ids, downloads, strict=False)  # earlier messages' files come last
    return [file_id for file_id, download in pairs if download.expires]


def _allow_early_downloads(ctx: Context) -> None:
    """Authors have agreed by sending these files to Plenary. Their URLs would not outlast the preview."""
    for file in ctx.tx.files.list_by_ids(_list_expiring(ctx.request)):
        if file.member_id == ctx.member.id:
            allow_download(ctx.tx, file.id)


def _add_note(ctx: Context, reply: Reply) -> Reply:
    notes = _write_notes(ctx, reply)
    view = reply.view
    if isinstance(view, Card):
        noted = replace(reply, view=_add_upload_button(ctx, view, reply.file_ids).add_notes(*notes))
        return add_slot(ctx, noted) if reply.quotes else noted
    return replace(reply, view=replace(view, intro=(*view.intro, *notes)))


def _add_upload_button(ctx: Context, card: Card, file_ids: Sequence[int]) -> Card:
    """The handler could not know that the download would leave a version without its file."""
    offered = offer_replacement(ctx, ctx.tx.files.list_by_ids(file_ids))
    missing = tuple(button for button in offered if button not in card.buttons)
    if not missing:
        return card
    match card.body:
        case (*above, Actions() as last):
            return replace(card, body=(*above, replace(last, buttons=(*missing, *last.buttons))))
        case _:
            return replace(card, body=(*card.body, Actions(missing)))


def _write_notes(ctx: Context, reply: Reply) -> list[Text]:
    files = ctx.tx.files.list_by_ids(reply.file_ids)
    if _is_unfinished(reply):
        return render_outcome(files, ctx.l10n, is_posted=False)
    posted = [file for file in files if ctx.tx.files.list_subjects(file.id)]
    notes = render_outcome(posted, ctx.l10n)
    if unposted := [file for file in files if file not in posted and file.member_id == ctx.member.id]:
        names = join_names(unposted, ctx.l10n)
        notes.append(ctx.muted("Your message was not posted, so {names} could not be saved.", names=names))
    return notes
