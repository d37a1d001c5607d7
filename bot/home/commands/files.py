"""Commands to add a file to an update, an output or a background, and to remove any file."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import replace
from datetime import timedelta

from bot.commands.command import Effect, Param, Takes
from bot.commands.context import Context
from bot.commands.forms import build_form
from bot.commands.proposals import CONFIRMED, EDIT, SURE
from bot.commands.registry import Router
from bot.domain.backgrounds import About
from bot.domain.files import MOST_FILES, StoredFile, split_extension
from bot.domain.keys import Key, join_key, split_key
from bot.domain.policy import Action
from bot.domain.refusal import Refusal, phrase
from bot.domain.spelling import read_number
from bot.domain.votes.history import check_reason
from bot.files.attaching import attach_offered_files, list_offered_files, list_offered_ids, write_file_ids
from bot.files.cards import join_names, name_file, render_files
from bot.files.notices import FileRemoved
from bot.groups.cards.updates import name_update
from bot.groups.commands.outputs import find_version_for_file, offer_publishing
from bot.groups.commands.update_changes import find_editable_update
from bot.meetings.commands import backgrounds
from bot.requests import Args, Reply
from bot.views import Button, Element, Form

router = Router()

ADD_FILE = "add-file"
OFFER_FILES = "offer-files"
RECENT = timedelta(days=1)
"""For this long, a file without a text may be meant for its sender's latest update."""
MOST_OFFERED = 20


def _find_subject(ctx: Context) -> tuple[str, str]:
    """The key and the title of the subject. Refuses unless the sender may add a file to it now."""
    kind, number = split_key(ctx.text("subject").replace("-", ":"))  # as in the upload page's URL
    if kind == Key.UPDATE:
        ctx.tx.updates.lock(read_number(number))
        update = find_editable_update(ctx.with_values(update=number))
        return Key.UPDATE.of(update.id), name_update(ctx.tx, update, ctx.l10n)
    if kind == Key.OUTPUT:
        return find_version_for_file(ctx, ctx.text("subject"))
    if kind in tuple(About):
        about, subject_id, title = backgrounds.find_background_subject(
            ctx.with_values(about=kind, number=number)
        )
        return join_key(about, subject_id), title
    raise Refusal("You cannot add a file to this.")


@router.command(
    ADD_FILE,
    Action.EDIT_UPDATE,
    Action.REPORT,
    *backgrounds.ACTIONS,
    hidden=True,
    summary="Add a file that you have sent",
    example="add-file update-12",
    params=(Param("subject", Takes.WORD, "What it is for"),),
    title="Add a file",
    takes_files=True,
    never_asks=True,
    writes_if=list_offered_ids,
    requires=_find_subject,
)
def add_file(ctx: Context) -> Reply:
    """Without a file, it only shows the subject with its files. The upload page begins with that."""
    subject, title = _find_subject(ctx)
    if not ctx.stores_files:
        raise Refusal("File storage is turned off here.", remedy="To share a file, put its link in the text.")
    if not list_offered_ids(ctx):
        return ctx.show(title, *render_files(ctx.tx.files.list_attached(subject), ctx.l10n, ctx.url))
    attach_offered_files(ctx, subject, most=1 if split_key(subject)[0] == Key.OUTPUT else MOST_FILES)
    return ctx.show(title)


@router.command(
    OFFER_FILES,
    Action.BASICS,
    hidden=True,
    effect=Effect.READS,
    summary="Choose what to do with a file that you have sent",
    example="offer-files",
    takes_files=True,
)
def offer_files(ctx: Context) -> Reply:
    """Answers a message that has files and no words."""
    files = list_offered_files(ctx)
    if not files:
        raise Refusal("Only confirmed members can share files.")
    title = ctx.l10n.words("Where should {names} go?", names=join_names(files, ctx.l10n))
    return Reply(ctx.l10n.card(title, *_offer_places(ctx)), is_question=True)


def _offer_places(ctx: Context) -> Iterator[Button]:
    carried = write_file_ids(list_offered_ids(ctx))
    args = Args.from_names(carried).to_button()
    yield ctx.button("Write an update", "update", *args, form=True)
    for latest in ctx.tx.updates.list_by_author(ctx.member.id, 1):
        if latest.posted_at > ctx.now - RECENT:
            adding = Args.from_names({"subject": Key.UPDATE.of(latest.id), **carried}).to_button()
            yield ctx.button("Add to my update", ADD_FILE, *adding)
    if offer_publishing(ctx, ctx.tx.groups.all()):
        title = split_extension(list_offered_files(ctx)[0].name)[0]
        titled = Args.from_names({"title": title, **carried, EDIT: "yes"}).to_button()
        yield ctx.button("Publish an output", "output", *titled, form=True)


def _list_removable(ctx: Context) -> list[tuple[str, str]]:
    files = ctx.tx.files.list_latest_posted(MOST_OFFERED)
    return [(str(file.id), _describe_file(ctx, file)) for file in files]


def _describe_file(ctx: Context, file: StoredFile) -> str:
    return f"{name_file(file, ctx.l10n)} · {ctx.tx.people.member(file.member_id).name}"


def _find_removable(ctx: Context) -> StoredFile:
    file = ctx.tx.files.lock(ctx.number("file"))
    if file is None or not ctx.tx.files.list_subjects(file.id):
        remedy = phrase("Its number is at the end of its link.")
        raise Refusal("I cannot find file {word}.", word=ctx.text("file"), remedy=remedy)
    if file.removed_at:
        raise Refusal("File {number} has already been removed.", number=file.id)
    return file


def _warn_of_removal(ctx: Context, file: StoredFile) -> tuple[Element, ...]:
    return (
        ctx.l10n.paragraph(_describe_file(ctx, file)),
        ctx.muted("The file and its name will be deleted, and its hash will stay. You cannot undo this."),
    )


def _build_removal_form(ctx: Context, values: Mapping[str, str]) -> Form:
    """It contains the warning, so that sending it needs no further question."""
    if "file" not in ctx.values:
        return build_form(ctx, ctx.command, values)
    ctx.authorise(Action.ADMINISTER)
    form = build_form(ctx, ctx.command, values, _warn_of_removal(ctx, _find_removable(ctx)))
    return replace(form, args=(*form.args, (SURE, CONFIRMED)))


@router.command(
    "remove file",
    Action.ADMINISTER,
    summary="Remove a member’s file, with a reason",
    example="remove file 7 It shows a private person.",
    params=(
        Param("file", Takes.NUMBER, "File", options=_list_removable, key=True),
        Param("reason", Takes.TEXT, "Reason", hint="Everybody reads it."),
    ),
    title="Remove a file",
    submit="Remove the file",
    form=_build_removal_form,
    requires=_find_removable,
)
def remove_file(ctx: Context) -> Reply:
    file = _find_removable(ctx)
    reason = check_reason(ctx.text("reason"))
    ctx.confirm(
        ctx.l10n.words("Remove this file?"),
        *_warn_of_removal(ctx, file),
        ctx.l10n.text("Everybody reads your reason: {reason}", reason=reason),
        yes=ctx.l10n.words("Remove the file"),
        erases=True,
    )
    ctx.tx.files.remove(file.id, reason)
    ctx.log("file-removed", Key.FILE.of(file.id), sha256=file.sha256, reason=ctx.quote(reason))
    FileRemoved(file.id).send(
        ctx.tx, {file.member_id} - {ctx.member.id}, key=join_key(FileRemoved.name, file.id)
    )
    return ctx.show(ctx.l10n.words("File {number} is removed", number=file.id))
