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

from bot.args import Args
from bot.commands.command import Effect, Param, Takes
from bot.commands.context import Context
from bot.commands.proposals import OPEN_FORM_FIELD
from bot.commands.registry import Router
from bot.domain.backgrounds import BackgroundSubject
from bot.domain.expecting import expect
from bot.domain.files import MAX_ATTACHED_FILES, StoredFile, split_extension
from bot.domain.groups.outputs import Translation
from bot.domain.groups.updates import Update
from bot.domain.keys import Key, join_key, split_key
from bot.domain.policy import Action
from bot.domain.refusal import Refusal
from bot.domain.spelling import read_number
from bot.facts.questions import NEVER_MIND_BUTTON
from bot.files.attaching import (
    attach_offered_files,
    build_file_id_args,
    list_offered_files,
    list_offered_ids,
    require_file_storage,
)
from bot.files.cards import join_file_names, render_file_links, render_files
from bot.files.corrected_files import KEEP_BOTH_FIELD, REPLACE_FILE_COMMAND, attach_as_correction
from bot.files.removal import remove_from_subject
from bot.groups.cards.updates import name_update
from bot.groups.commands import reports
from bot.groups.commands.announcement_corrections import render_correction_offer
from bot.groups.commands.new_update import show_posted_update
from bot.groups.commands.output_translations import attach_translation, require_missing_translation
from bot.groups.commands.outputs import publish_output_button, require_version_for_file
from bot.groups.commands.replies import require_reply_for_file
from bot.groups.commands.update_changes import require_editable_update
from bot.groups.publishing import add_files
from bot.home.commands.documents import ADD_DOCUMENT_COMMAND, list_groups_for_documents
from bot.meetings.commands import backgrounds
from bot.requests import Reply
from bot.views import Asks, Button, Text, TextAnswer

router = Router()

ADD_FILE_COMMAND = "add-file"
OFFER_FILES_COMMAND = "offer-files"
RECENT_UPDATE_WINDOW = timedelta(days=1)
"""For this long after posting an update, a member who sends only a file gets a button to add it there."""


def _find_subject(ctx: Context) -> tuple[str, str]:
    """Returns the key and the title of the subject. Refuses unless the sender may add a file to it now."""
    # The upload page's URL has "update-12" for the key "update:12".
    key = ctx.text("subject").replace("-", ":")
    kind, number = split_key(key)
    if translation := Translation.parse(key):
        return translation.key, require_missing_translation(ctx, translation)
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
    require_file_storage(ctx)
    if not list_offered_ids(ctx):
        return ctx.show(title, *render_files(ctx.tx.files.list_attached(subject), ctx.l10n, ctx.url))
    kind, number = split_key(subject)
    if kind == Key.UPDATE:
        return _add_to_update(ctx, expect(ctx.tx.updates.get(int(number))), title)
    if translation := Translation.parse(subject):
        attach_translation(ctx, translation)
    elif kind in tuple(BackgroundSubject):
        attach_as_correction(ctx, subject, list_offered_ids(ctx))
    else:
        attach_offered_files(ctx, subject, max_files=MAX_ATTACHED_FILES if kind == Key.REMARK else 1)
    return ctx.show(title)


def _add_to_update(ctx: Context, update: Update, title: str) -> Reply:
    add_files(ctx, update, list_offered_ids(ctx))
    correction_offer = render_correction_offer(ctx, update)
    # The upload page leads back to the update, so its reply need not repeat it.
    return (
        show_posted_update(ctx, update, *correction_offer)
        if ctx.in_chat
        else ctx.show(title, *correction_offer)
    )


def _require_correctable_subject(ctx: Context) -> str:
    """Returns the key of a paper or a report, and refuses unless the sender may change its files now."""
    kind, number = split_key(ctx.text("subject").replace("-", ":"))
    report = ctx.tx.updates.get(read_number(number)) if kind == Key.UPDATE else None
    if report and report.is_report:  # any lead may correct it
        group = ctx.tx.groups.lock(report.group_id)
        reports.require_report_meeting(ctx, group)
        reports.refuse_late_change(ctx, group, report.meeting_id)
        return Key.UPDATE.of(report.id)
    if kind not in tuple(BackgroundSubject):
        raise Refusal("Only the files of papers and reports can be replaced.")
    subject, _ = _find_subject(ctx)
    return subject


@router.command(
    REPLACE_FILE_COMMAND,
    Action.REPORT,
    *backgrounds.BACKGROUND_ACTIONS,
    hidden=True,
    summary="Replace a file of a paper or a report with a corrected one",
    example="replace-file item-4 8 7",
    params=(
        Param("subject", Takes.WORD, "Add to"),
        Param("file", Takes.NUMBER, "File"),
        Param("earlier", Takes.NUMBER, "Earlier file"),
    ),
    title="Replace a file",
    requires=_require_correctable_subject,
)
def replace_file(ctx: Context) -> Reply:
    """Removes the earlier file, and gives its name to the new one, unless the sender keeps both."""
    subject = _require_correctable_subject(ctx)
    file = _require_stored_file(ctx, subject, "file")
    earlier = _require_stored_file(ctx, subject, "earlier")
    if KEEP_BOTH_FIELD in ctx.request.args.by_name:
        return ctx.show(ctx.l10n.words("Both files have been kept"), *_render_links(ctx, subject))
    if earlier.id != file.id:
        ctx.tx.files.copy_pin(subject, earlier.id, file.id)
        remove_from_subject(ctx.tx, subject, earlier.id)
        stem, _ = split_extension(earlier.name)
        ctx.tx.files.rename(file.id, f"{stem}.{split_extension(file.name)[1]}")
    return ctx.show(
        ctx.l10n.words("{name} has been replaced", name=earlier.name), *_render_links(ctx, subject)
    )


def _require_stored_file(ctx: Context, subject: str, param_name: str) -> StoredFile:
    file = ctx.tx.files.lock(ctx.number(param_name))
    if file is None or not file.is_kept_or_waiting or subject not in ctx.tx.files.list_subjects(file.id):
        raise Refusal("This file is no longer available.")
    if file.is_waiting:
        raise Refusal("{name} is still being downloaded.", name=file.name, remedy="Try again in a minute.")
    return file


def _render_links(ctx: Context, subject: str) -> list[Text]:
    return render_file_links(ctx.tx.files.list_attached(subject), ctx.l10n, ctx.url)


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

    They can go into a new update, the sender's recent update, a list of documents, or an output.
    """
    file_args = build_file_id_args(list_offered_ids(ctx))
    args = Args.from_names(file_args).to_button()
    yield ctx.button("Write an update", "update", *args, form=True)
    updates = ctx.tx.updates.list_by_author(ctx.member.id, limit=1)
    latest = updates[0] if updates else None
    if latest and latest.posted_at > ctx.now - RECENT_UPDATE_WINDOW:
        add_args = Args.from_names({"subject": Key.UPDATE.of(latest.id), **file_args}).to_button()
        yield ctx.button("Add to my update", ADD_FILE_COMMAND, *add_args)
    if list_groups_for_documents(ctx):
        document_args = Args.from_names({**file_args, OPEN_FORM_FIELD: "yes"}).to_button()
        yield ctx.button("Add a document", ADD_DOCUMENT_COMMAND, *document_args, form=True)
    can_publish_output = publish_output_button(ctx, ctx.tx.groups.all()) is not None
    if can_publish_output:
        first_file = list_offered_files(ctx)[0]
        title, _ = split_extension(first_file.name)
        # With `OPEN_FORM_FIELD`, the button opens the form with these values, instead of publishing at once.
        output_args = Args.from_names({"title": title, **file_args, OPEN_FORM_FIELD: "yes"}).to_button()
        yield ctx.button("Publish an output", "output", *output_args, form=True)
