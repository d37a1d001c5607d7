"""Commands with which a secretary removes any file, and an author one of their update."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import replace

from bot.commands.command import Param, Takes
from bot.commands.context import Context
from bot.commands.forms import build_form
from bot.commands.proposals import AGREEMENT_FIELD, WARNING_ACCEPTED
from bot.commands.registry import Router
from bot.domain.expecting import expect
from bot.domain.files import StoredFile
from bot.domain.keys import Key, join_key, split_key
from bot.domain.policy import Action, Target
from bot.domain.refusal import Refusal, phrase
from bot.domain.votes.endorsements import EndorsementSubject
from bot.domain.votes.history import check_reason
from bot.domain.votes.votes import VoteState
from bot.files.cards import describe_attachment_subject, format_file_name
from bot.files.notices import FileRemoved
from bot.files.removal import remove_file
from bot.requests import Reply
from bot.views import Element, Form, Style, Text

router = Router()

MOST_OFFERED = 20


def _list_removable(ctx: Context) -> list[tuple[str, str]]:
    files = ctx.tx.files.list_latest_posted(MOST_OFFERED)
    return [(str(file.id), f"{file.id} · {_describe_file(ctx, file)}") for file in files]


def _describe_file(ctx: Context, file: StoredFile) -> str:
    return f"{format_file_name(file, ctx.l10n)} · {ctx.tx.people.member(file.member_id).name}"


def _find_removable(ctx: Context) -> StoredFile:
    file = ctx.tx.files.lock(ctx.number("file"))
    if file is None or not ctx.tx.files.list_subjects(file.id):
        remedy = phrase("You can find a file’s number at the end of its link.")
        raise Refusal("File {word} was not found.", word=ctx.text("file"), remedy=remedy)
    if file.removed_at:
        raise Refusal("File {number} has already been removed.", number=file.id)
    return file


def _warn_of_removal(ctx: Context, file: StoredFile) -> tuple[Element, ...]:
    subjects = ctx.tx.files.list_subjects(file.id)
    return (
        ctx.l10n.paragraph(_describe_file(ctx, file)),
        *(ctx.l10n.paragraph(describe_attachment_subject(ctx.tx, subject, ctx.l10n)) for subject in subjects),
        *(warning for subject in subjects for warning in _warn_of_votes(ctx, subject)),
        ctx.muted(
            "The file and its name will be deleted. Only its hash (a digital fingerprint) will be kept. "
            "You cannot undo this."
        ),
    )


def _warn_of_votes(ctx: Context, subject: str) -> Iterator[Text]:
    if split_key(subject)[0] != Key.OUTPUT:
        return
    for vote in ctx.tx.votes.about_subject(EndorsementSubject.parse(subject).unversioned):
        if vote.rule.subject == subject and vote.state is not VoteState.VOID:
            yield ctx.l10n.text("This file is the subject of vote {number}.", Style.NOTICE, number=vote.id)


def _build_removal_form(ctx: Context, values: Mapping[str, str]) -> Form:
    """It contains the warning, so that sending it needs no further question."""
    if "file" not in ctx.values:
        return build_form(ctx, ctx.command, values)
    ctx.authorise(Action.ADMINISTER)
    form = build_form(ctx, ctx.command, values, _warn_of_removal(ctx, _find_removable(ctx)))
    return replace(form, args=(*form.args, (AGREEMENT_FIELD, WARNING_ACCEPTED)))


@router.command(
    "remove file",
    Action.ADMINISTER,
    summary="Remove a member’s file and give a reason",
    example="remove file 7 It shows a private person.",
    params=(
        Param("file", Takes.NUMBER, "File", options=_list_removable, key=True),
        Param("reason", Takes.TEXT, "Reason", hint="Everyone will be able to see this reason."),
    ),
    title="Remove a file",
    submit="Remove file",
    form=_build_removal_form,
    requires=_find_removable,
)
def remove_any_file(ctx: Context) -> Reply:
    file = _find_removable(ctx)
    reason = check_reason(ctx.text("reason"))
    ctx.confirm(
        ctx.l10n.words("Remove this file?"),
        *_warn_of_removal(ctx, file),
        ctx.l10n.text("Everyone will be able to see your reason: {reason}", reason=reason),
        yes=ctx.l10n.words("Remove file"),
        erases=True,
    )
    remove_file(ctx, file, reason)
    FileRemoved(file.id).send(
        ctx.tx, {file.member_id} - {ctx.member.id}, key=join_key(FileRemoved.name, file.id)
    )
    return ctx.show(ctx.l10n.words("File removed"))


def _find_deletable(ctx: Context) -> StoredFile:
    """The file of an output or a background stays, because it may be what people vote on."""
    ctx.authorise(Action.TAKE_PART if ctx.is_allowed(Action.TAKE_PART) else Action.ADMINISTER)
    file = _find_removable(ctx)
    for kind, number in map(split_key, ctx.tx.files.list_subjects(file.id)):
        if kind != Key.UPDATE:
            raise Refusal("Only the secretariat can remove this file.")
        update = expect(ctx.tx.updates.get(int(number)))
        ctx.authorise(Action.EDIT_UPDATE, Target(member_id=update.member_id))
    return file


@router.command(
    "delete-file",
    Action.TAKE_PART,
    Action.ADMINISTER,
    Action.EDIT_UPDATE,
    hidden=True,
    summary="Delete a file attached to your update",
    example="delete-file 7",
    params=(Param("file", Takes.NUMBER, "File", key=True),),
    title="Remove a file",
    submit="Remove file",
    requires=_find_deletable,
)
def delete_file(ctx: Context) -> Reply:
    file = _find_deletable(ctx)
    ctx.confirm(
        ctx.l10n.words("Remove this file?"),
        ctx.l10n.paragraph(format_file_name(file, ctx.l10n)),
        ctx.muted("You cannot undo this."),
        yes=ctx.l10n.words("Remove file"),
        erases=True,
    )
    remove_file(ctx, file)
    return ctx.show(ctx.l10n.words("File removed"))
