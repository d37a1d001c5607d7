"""Commands that keep the files of an update, preview or comment in step with its chat message.

The Slack adapter sends these commands when a file arrives after its message, or is deleted from it.
`request.origin` identifies the message. A preview's text is stored as a *draft*, and a comment as a *remark*.

A file is either stored by Plenary (a `StoredFile`), or only linked in a line of the text's Markdown. A `Run`
is a piece of text that may have a URL; here it is a file's name and link. A stored file's *subjects* are the
keys of the things that it is attached to, such as "update:12".

The commands change nothing but the files, because the text may have been edited in Plenary since it was sent.
"""

from collections.abc import Callable, Sequence
from dataclasses import replace

from bot.commands.command import Effect, Param, Takes
from bot.commands.context import Context
from bot.commands.registry import Router
from bot.commands.rich_text import append_file_links
from bot.domain.files import StoredFile
from bot.domain.groups.updates import Update, UpdateContent
from bot.domain.keys import Key, split_key
from bot.domain.policy import Action, Target
from bot.domain.prose import Run
from bot.domain.refusal import Refusal
from bot.domain.text_limits import check_text
from bot.domain.votes.remarks import FILES_ONLY_TEXT, MAX_REMARK_LENGTH, Remark
from bot.files.attaching import attach_files, count_files, list_offered_files
from bot.files.removal import remove_file
from bot.groups import publishing
from bot.requests import Reply
from bot.votes import remarks

router = Router()

ATTACH_FILES_COMMAND = "attach-files"
DETACH_FILES_COMMAND = "detach-files"
_ACTIONS = (Action.BASICS, Action.EDIT_UPDATE, Action.EDIT_REMARK)


@router.command(
    ATTACH_FILES_COMMAND,
    *_ACTIONS,
    hidden=True,
    effect=Effect.REPEATS,
    summary="Attach files that finished uploading after their message was sent",
    example="attach-files",
    never_asks=True,
    takes_files=True,
)
def attach_late_files(ctx: Context) -> Reply:
    """Adds files that have arrived late to the update, preview or comment that their message became.

    The refusal does not name the files, because the command handler lists those that it has not kept.
    """
    chat_message = ctx.request.written
    linked_files = chat_message.files if chat_message else ()
    stored_files = list_offered_files(ctx)
    is_post_found = _change_text(
        ctx, lambda markdown: append_file_links(markdown, linked_files), stored_files
    )
    if not (is_post_found and all(file.url for file in linked_files)):
        raise Refusal(
            "Your message arrived without its attachments.",
            remedy="To share a file, include a link to it in your text.",
        )
    reply = ctx.show(ctx.l10n.words("The files attached to your earlier message have now arrived"))
    is_posted = any(ctx.tx.files.list_subjects(file.id) for file in stored_files)
    # Files that are not posted yet belong to a preview. Like that preview, the reply is then a *step*: a
    # temporary private message.
    return reply.as_step() if stored_files and not is_posted else reply


@router.command(
    DETACH_FILES_COMMAND,
    *_ACTIONS,
    hidden=True,
    effect=Effect.REPEATS,
    summary="Remove links to files that were deleted from a message",
    example="detach-files",
    params=(Param("files", Takes.LINE, "Files", optional=True, typed_only=True),),
    never_asks=True,
)
def detach_files(ctx: Context) -> Reply:
    """Removes the files that were deleted from a chat message, and the lines that link to them.

    The argument gives each file by its URL, or by an id that is a segment of that URL.
    """
    removed_refs = set(ctx.text("files").split())

    def is_removed(line: str) -> bool:
        url = _find_sole_link(ctx, line)
        return bool(url) and not removed_refs.isdisjoint((url, *url.split("/")))

    def drop_links(markdown: str) -> str:
        return "\n".join(line for line in markdown.split("\n") if not is_removed(line)).strip()

    had_stored_files = _remove_stored_files(ctx, removed_refs)
    if not (_change_text(ctx, drop_links) or had_stored_files):
        raise Refusal("This text is no longer available.")
    return ctx.show(ctx.l10n.words("Done"))


def _remove_stored_files(ctx: Context, removed_refs: set[str]) -> bool:
    """Removes Plenary's copies of the deleted files, and returns whether it had stored any of them.

    A file that is attached to an output or to a vote's background is kept, because people may be voting on
    it.
    """
    stored_files = ctx.tx.files.list_by_origin(ctx.member.id, ctx.request.origin)
    deleted_files = [
        file
        for platform_id, file in stored_files.items()
        if not removed_refs.isdisjoint((platform_id, file.link))
    ]
    for file in deleted_files:
        subject_kinds = {kind for kind, _ in map(split_key, ctx.tx.files.list_subjects(file.id))}
        if subject_kinds <= {Key.UPDATE, Key.REMARK} and file.removed_at is None:
            remove_file(ctx, file)
    return bool(deleted_files)


def _find_sole_link(ctx: Context, line: str) -> str:
    """Returns the URL if a line of Markdown is only one link, as the line for a file is; otherwise ""."""
    runs = [run for parsed in ctx.l10n.prose(line).lines for run in parsed.runs]
    return runs[0].url if len(runs) == 1 else ""


def _change_text(ctx: Context, change: Callable[[str], str], added_files: Sequence[StoredFile] = ()) -> bool:
    """Applies `change` to the Markdown of the update, draft or comment that the chat message became.

    `added_files` are attached to an update, a draft or a reply. A comment on a vote gets only their links.
    Returns False if the message became none of these.
    """
    ctx.authorise(Action.BASICS)
    origin = ctx.request.origin
    if not origin:
        return False
    update = ctx.tx.updates.find_by_origin(ctx.member.id, origin)
    draft = ctx.tx.update_drafts.find_by_origin(ctx.member.id, origin)
    remark_origin = remarks.find_message_place(ctx)
    remark = ctx.tx.remarks.find_by_message(remark_origin) if remark_origin else None
    file_ids = tuple(file.id for file in added_files)
    has_update_or_draft = False
    if update and update.withdrawn_at is None and not update.is_report:
        _change_update(ctx, update, UpdateContent(change(update.markdown), update.objective, file_ids))
        has_update_or_draft = True
    if draft and draft.text:
        all_ids = tuple(dict.fromkeys((*draft.content.file_ids, *file_ids)))
        content = replace(draft.content, text=change(draft.text), file_ids=all_ids)
        ctx.tx.update_drafts.change(draft.id, content)
        has_update_or_draft = True
    if remark and remark.is_visible and remark.update_id:
        attach_files(ctx.tx, Key.REMARK.of(remark.id), file_ids)
        has_files = count_files(ctx.tx, Key.REMARK.of(remark.id)) > 0
        text = change("" if remark.text == FILES_ONLY_TEXT else remark.markdown)
        _change_remark(ctx, remark, text or (FILES_ONLY_TEXT if has_files else ""))
        return True
    if remark and remark.is_visible:
        links = tuple(Run(file.name or file.link, url=file.link) for file in added_files)
        _change_remark(ctx, remark, append_file_links(change(remark.markdown), links))
        if not has_update_or_draft:  # the comment only links to the files, so nothing needs our copies
            _delete_unattached_files(ctx, added_files)
        return True
    return has_update_or_draft


def _delete_unattached_files(ctx: Context, files: Sequence[StoredFile]) -> None:
    for file in files:
        if not ctx.tx.files.list_subjects(file.id):
            ctx.tx.files.delete(file.id)


def _change_update(ctx: Context, update: Update, content: UpdateContent) -> None:
    """Edits the update, or withdraws it if no text is left.

    An empty update would mean “nothing to report”.
    """
    ctx.authorise(Action.EDIT_UPDATE, Target(member_id=update.member_id))
    if content.text:
        publishing.edit_update(ctx, update, replace(content, text=check_text(content.text)))
    elif update.markdown:
        publishing.withdraw_update(ctx, update)


def _change_remark(ctx: Context, remark: Remark, markdown: str) -> None:
    """Edits the comment, or withdraws it if no text is left."""
    ctx.authorise(Action.EDIT_REMARK, Target(member_id=remark.member_id))
    if markdown:
        remarks.reword_remark(ctx.tx, remark, check_text(markdown, MAX_REMARK_LENGTH[remark.kind]))
    else:
        remarks.withdraw_remark(ctx.tx, remark)
