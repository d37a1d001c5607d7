"""Commands to attach a file to an update, a reply, an output or a background.

An output is work that a group publishes, and each of its versions can have one file. A background is the
reading material of an agenda item, a vote or a meeting.

The subject is the thing that gets the file. It is identified by a key, such as "update:12", "item:4", or
"output:3:2" for version 2 of output 3.

The offered files are those that the sender supplies with the request: they are in the sender's message, or a
button or form carries their ids.
"""

from collections.abc import Iterator
from dataclasses import replace
from datetime import timedelta

from bot.commands.command import Effect, Param, Takes
from bot.commands.context import Context
from bot.commands.proposals import OPEN_FORM_FIELD
from bot.commands.registry import Router
from bot.domain.backgrounds import BackgroundSubject
from bot.domain.expecting import expect
from bot.domain.files import MAX_ATTACHED_FILES, split_extension
from bot.domain.keys import Key, join_key, split_key
from bot.domain.policy import Action
from bot.domain.refusal import Refusal
from bot.domain.spelling import read_number
from bot.facts.questions import NEVER_MIND_BUTTON
from bot.files.attaching import attach_offered_files, build_file_id_args, list_offered_files, list_offered_ids
from bot.files.cards import join_file_names, render_files
from bot.groups.cards.updates import name_update
from bot.groups.commands.new_update import show_posted_update
from bot.groups.commands.outputs import publish_output_button, require_version_for_file
from bot.groups.commands.replies import require_reply_for_file
from bot.groups.commands.update_changes import require_editable_update
from bot.meetings.commands import backgrounds
from bot.requests import Args, Reply
from bot.views import Asks, Button, TextAnswer

router = Router()

ADD_FILE_COMMAND = "add-file"
OFFER_FILES_COMMAND = "offer-files"
RECENT_UPDATE_WINDOW = timedelta(days=1)
"""For this long after posting an update, a member who sends only a file gets a button to add it there."""


def _find_subject(ctx: Context) -> tuple[str, str]:
    """Returns the key and the title of the subject. Refuses unless the sender may add a file to it now."""
    # The upload page's URL has "update-12" for the key "update:12".
    kind, number = split_key(ctx.text("subject").replace("-", ":"))
    if kind == Key.UPDATE:
        ctx.tx.updates.lock(read_number(number))
        update = require_editable_update(ctx.with_values(update=number))
        return Key.UPDATE.of(update.id), name_update(ctx.tx, update, ctx.l10n)
    if kind == Key.REMARK:
        return require_reply_for_file(ctx, read_number(number))
    if kind == Key.OUTPUT:
        # This checks the sender's permission too, and returns the key and the title of the output's version.
        return require_version_for_file(ctx, ctx.text("subject"))
    # `BackgroundSubject` lists the kinds of things that can have a background: "item", "vote" and "meeting".
    if kind in tuple(BackgroundSubject):
        background_kind, subject_id, title = backgrounds.find_background_subject(
            ctx.with_values(about=kind, number=number)
        )
        return join_key(background_kind, subject_id), title
    raise Refusal("You cannot add a file here.")


@router.command(
    ADD_FILE_COMMAND,
    # The sender does not need all these permissions. `_find_subject` checks those that apply to the subject.
    Action.EDIT_UPDATE,
    Action.EDIT_REMARK,
    Action.REPORT,
    *backgrounds.BACKGROUND_ACTIONS,
    hidden=True,
    summary="Attach a file that you have uploaded",
    example="add-file update-12",
    params=(Param("subject", Takes.WORD, "Add to"),),
    title="Add a file",
    takes_files=True,
    never_asks=True,
    # The command only gets a write transaction if the request has files. Otherwise it just reads.
    writes_if=list_offered_ids,
    requires=_find_subject,
)
def add_file(ctx: Context) -> Reply:
    """Attaches the offered files to the subject.

    Without a file, it only shows the subject's title and its files. The upload page uses that when it opens.
    """
    subject, title = _find_subject(ctx)
    if not ctx.stores_files:
        raise Refusal(
            "File storage is turned off for this community.",
            remedy="To share a file, include a link to it in your text.",
        )
    if not list_offered_ids(ctx):
        return ctx.show(title, *render_files(ctx.tx.files.list_attached(subject), ctx.l10n, ctx.url))
    kind, number = split_key(subject)
    max_files = 1 if kind == Key.OUTPUT else MAX_ATTACHED_FILES
    attach_offered_files(ctx, subject, max_files=max_files)
    if kind == Key.UPDATE:
        return show_posted_update(ctx, expect(ctx.tx.updates.get(int(number))))
    return ctx.show(title)


@router.command(
    OFFER_FILES_COMMAND,
    Action.BASICS,
    hidden=True,
    effect=Effect.READS,
    summary="Choose what to do with a file that you have uploaded",
    example="offer-files",
    takes_files=True,
)
def offer_files(ctx: Context) -> Reply:
    """Answers a message that has files but no text, by asking the sender where to share them."""
    files = list_offered_files(ctx)
    # The message had files, but Plenary does not register those of a sender who may not post yet.
    if not files:
        raise Refusal("Only confirmed members can share files.")
    title = ctx.l10n.words("Where do you want to share {names}?", names=join_file_names(files, ctx.l10n))
    card = ctx.l10n.card(title, ctx.muted("You can type your update now."), *_build_destination_buttons(ctx))
    file_args = build_file_id_args(list_offered_ids(ctx))
    # `Asks` says what the sender's next typed message means. “No” presses *Never mind*. Other text goes to
    # the command `preview-update` as its argument “text”, and becomes the preview of an update with these
    # files.
    text_answer = TextAnswer("preview-update", "text", tuple(file_args.items()))
    return Reply(replace(card, asks=Asks(NEVER_MIND_BUTTON, text_answer)), is_question=True)


def _build_destination_buttons(ctx: Context) -> Iterator[Button]:
    """Yields a button for each way to share the files.

    They can go into a new update, the sender's recent update, or an output.
    """
    file_args = build_file_id_args(list_offered_ids(ctx))
    args = Args.from_names(file_args).to_button()
    yield ctx.button("Write an update", "update", *args, form=True)
    updates = ctx.tx.updates.list_by_author(ctx.member.id, limit=1)
    latest = updates[0] if updates else None
    if latest and latest.posted_at > ctx.now - RECENT_UPDATE_WINDOW:
        add_args = Args.from_names({"subject": Key.UPDATE.of(latest.id), **file_args}).to_button()
        yield ctx.button("Add to my update", ADD_FILE_COMMAND, *add_args)
    can_publish_output = publish_output_button(ctx, ctx.tx.groups.all()) is not None
    if can_publish_output:
        first_file = list_offered_files(ctx)[0]
        title, _ = split_extension(first_file.name)
        # With `OPEN_FORM_FIELD`, the button opens the form with these values, instead of publishing at once.
        output_args = Args.from_names({"title": title, **file_args, OPEN_FORM_FIELD: "yes"}).to_button()
        yield ctx.button("Publish an output", "output", *output_args, form=True)
