"""Commands to add a file to an update, an output or a background."""

from __future__ import annotations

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
from bot.groups.commands.update_changes import require_editable_update
from bot.meetings.commands import backgrounds
from bot.requests import Args, Reply
from bot.views import Asks, Button, TextAnswer

router = Router()

ADD_FILE = "add-file"
OFFER_FILES = "offer-files"
RECENT = timedelta(days=1)
"""For this long, a file without a text may be meant for its sender's latest update."""


def _find_subject(ctx: Context) -> tuple[str, str]:
    """The key and the title of the subject. Refuses unless the sender may add a file to it now."""
    kind, number = split_key(ctx.text("subject").replace("-", ":"))  # as in the upload page's URL
    if kind == Key.UPDATE:
        ctx.tx.updates.lock(read_number(number))
        update = require_editable_update(ctx.with_values(update=number))
        return Key.UPDATE.of(update.id), name_update(ctx.tx, update, ctx.l10n)
    if kind == Key.OUTPUT:
        return require_version_for_file(ctx, ctx.text("subject"))
    if kind in tuple(BackgroundSubject):
        about, subject_id, title = backgrounds.find_background_subject(
            ctx.with_values(about=kind, number=number)
        )
        return join_key(about, subject_id), title
    raise Refusal("You cannot add a file here.")


@router.command(
    ADD_FILE,
    Action.EDIT_UPDATE,
    Action.REPORT,
    *backgrounds.BACKGROUND_ACTIONS,
    hidden=True,
    summary="Attach a file that you have uploaded",
    example="add-file update-12",
    params=(Param("subject", Takes.WORD, "Add to"),),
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
        raise Refusal(
            "File storage is turned off for this community.",
            remedy="To share a file, include a link to it in your text.",
        )
    if not list_offered_ids(ctx):
        return ctx.show(title, *render_files(ctx.tx.files.list_attached(subject), ctx.l10n, ctx.url))
    kind, number = split_key(subject)
    attach_offered_files(ctx, subject, max_files=1 if kind == Key.OUTPUT else MAX_ATTACHED_FILES)
    return (
        show_posted_update(ctx, expect(ctx.tx.updates.get(int(number))))
        if kind == Key.UPDATE
        else ctx.show(title)
    )


@router.command(
    OFFER_FILES,
    Action.BASICS,
    hidden=True,
    effect=Effect.READS,
    summary="Choose what to do with a file that you have uploaded",
    example="offer-files",
    takes_files=True,
)
def offer_files(ctx: Context) -> Reply:
    """Answers a message that has files and no words."""
    files = list_offered_files(ctx)
    if not files:
        raise Refusal("Only confirmed members can share files.")
    title = ctx.l10n.words("Where do you want to share {names}?", names=join_file_names(files, ctx.l10n))
    card = ctx.l10n.card(title, ctx.muted("You can type your update now."), *_offer_places(ctx))
    text = TextAnswer("preview-update", "text", tuple(build_file_id_args(list_offered_ids(ctx)).items()))
    return Reply(replace(card, asks=Asks(NEVER_MIND_BUTTON, text)), is_question=True)


def _offer_places(ctx: Context) -> Iterator[Button]:
    carried = build_file_id_args(list_offered_ids(ctx))
    args = Args.from_names(carried).to_button()
    yield ctx.button("Write an update", "update", *args, form=True)
    for latest in ctx.tx.updates.list_by_author(ctx.member.id, 1):
        if latest.posted_at > ctx.now - RECENT:
            adding = Args.from_names({"subject": Key.UPDATE.of(latest.id), **carried}).to_button()
            yield ctx.button("Add to my update", ADD_FILE, *adding)
    if publish_output_button(ctx, ctx.tx.groups.all()):
        title = split_extension(list_offered_files(ctx)[0].name)[0]
        titled = Args.from_names({"title": title, **carried, OPEN_FORM_FIELD: "yes"}).to_button()
        yield ctx.button("Publish an output", "output", *titled, form=True)
