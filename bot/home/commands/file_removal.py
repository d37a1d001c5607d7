"""Commands that remove a file: a secretary can remove any file, and an author those of their own posts.

A file's subjects are the keys of the things to which it is attached, such as "update:12", or "output:3:2" for
version 2 of output 3. It has none until it is posted. An output is a document or other result that a group
publishes, and a background is the reading material of an agenda item, a vote or a meeting.
"""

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
from bot.facts.privacy import refuse_outsider
from bot.files.cards import describe_attachment_subject, format_file_name
from bot.files.notices import FileRemoved
from bot.files.removal import remove_file
from bot.requests import Reply
from bot.views import Element, Form, Style, Text

router = Router()

MAX_FILES_IN_MENU = 20


def _list_removable_files(ctx: Context) -> list[tuple[str, str]]:
    files = ctx.tx.files.list_latest_posted(MAX_FILES_IN_MENU)
    return [(str(file.id), f"{file.id} · {_describe_file(ctx, file)}") for file in files]


def _describe_file(ctx: Context, file: StoredFile) -> str:
    return f"{format_file_name(file, ctx.l10n)} · {ctx.tx.people.member(file.member_id).name}"


def _require_removable_file(ctx: Context) -> StoredFile:
    """Locks and returns the requested file. Refuses if it is unknown, not posted or already removed."""
    file = ctx.tx.files.lock(ctx.number("file"))
    if file is None or not ctx.tx.files.list_subjects(file.id):
        remedy = phrase("You can find a file’s number at the end of its link.")
        raise Refusal("File {word} was not found.", word=ctx.text("file"), remedy=remedy)
    if file.removed_at:
        raise Refusal("File {number} has already been removed.", number=file.id)
    return file


def _render_removal_warning(ctx: Context, file: StoredFile) -> tuple[Element, ...]:
    """Renders what the secretary should know first: the file, where it is attached, and any votes on it."""
    subjects = ctx.tx.files.list_subjects(file.id)
    return (
        ctx.l10n.paragraph(_describe_file(ctx, file)),
        *(ctx.l10n.paragraph(describe_attachment_subject(ctx.tx, subject, ctx.l10n)) for subject in subjects),
        *(warning for subject in subjects for warning in _render_vote_warnings(ctx, subject)),
        ctx.muted(
            "The file and its name will be deleted. Only its hash (a digital fingerprint) will be kept. "
            "You cannot undo this."
        ),
    )


def _render_vote_warnings(ctx: Context, subject: str) -> Iterator[Text]:
    """Yields a warning for each vote on exactly this version of an output, except cancelled votes."""
    kind, _ = split_key(subject)
    if kind != Key.OUTPUT:
        return
    # This finds the votes on all versions of the output: `unversioned` is "output:3" for "output:3:2".
    for vote in ctx.tx.votes.about_subject(EndorsementSubject.parse(subject).unversioned):
        if vote.rule.subject == subject and vote.state is not VoteState.VOID:
            yield ctx.l10n.text("This file is the subject of vote {number}.", Style.NOTICE, number=vote.id)


def _build_removal_form(ctx: Context, values: Mapping[str, str]) -> Form:
    """Builds the form that asks for the reason.

    Once the file is known, the form contains the warning, so submitting it counts as the confirmation.
    """
    if "file" not in ctx.values:
        return build_form(ctx, ctx.command, values)
    ctx.authorise(Action.ADMINISTER)
    form = build_form(ctx, ctx.command, values, _render_removal_warning(ctx, _require_removable_file(ctx)))
    # With this hidden field in the request, `ctx.confirm` does not ask again.
    hidden_confirmation = (AGREEMENT_FIELD, WARNING_ACCEPTED)
    return replace(form, args=(*form.args, hidden_confirmation))


@router.command(
    "remove file",
    Action.ADMINISTER,
    summary="Remove a member’s file and give a reason",
    example="remove file 7 It shows a private person.",
    params=(
        Param("file", Takes.NUMBER, "File", options=_list_removable_files, key=True),
        Param("reason", Takes.TEXT, "Reason", hint="Everyone will be able to see this reason."),
    ),
    title="Remove a file",
    submit="Remove file",
    form=_build_removal_form,
    requires=_require_removable_file,
)
def remove_any_file(ctx: Context) -> Reply:
    """Removes a file for the secretariat, and notifies the member who shared it."""
    file = _require_removable_file(ctx)
    reason = check_reason(ctx.text("reason"))
    ctx.confirm(
        ctx.l10n.words("Remove this file?"),
        *_render_removal_warning(ctx, file),
        ctx.l10n.text("Everyone will be able to see your reason: {reason}", reason=reason),
        yes=ctx.l10n.words("Remove file"),
        erases=True,
    )
    remove_file(ctx, file, reason)
    recipient_ids = {file.member_id} - {ctx.member.id}  # nobody, if the secretary has shared it themselves
    FileRemoved(file.id).send(ctx.tx, recipient_ids, key=join_key(FileRemoved.name, file.id))
    return ctx.show(ctx.l10n.words("File removed"))


def _require_deletable_file(ctx: Context) -> StoredFile:
    """Returns the requested file if it belongs only to the sender's posts, or is their group's translation.

    Refuses the file of an output or a background, because it may be what people vote on.
    """
    # The sender must be a confirmed member (`TAKE_PART`) or a secretary (`ADMINISTER`).
    action = Action.TAKE_PART if ctx.is_allowed(Action.TAKE_PART) else Action.ADMINISTER
    ctx.authorise(action)
    file = _require_removable_file(ctx)
    for kind, number in map(split_key, ctx.tx.files.list_subjects(file.id)):
        if kind == Key.UPDATE:
            update = expect(ctx.tx.updates.get(int(number)))
            ctx.authorise(Action.EDIT_UPDATE, Target(member_id=update.member_id))
        elif kind == Key.REMARK:
            ctx.authorise(Action.EDIT_REMARK, Target(member_id=file.member_id))
        elif kind == Key.TRANSLATION:
            group = ctx.tx.groups.get(expect(ctx.tx.outputs.get(int(number))).group_id)
            ctx.authorise(Action.RUN_GROUP, Target(group_id=group.id))
            refuse_outsider(ctx.tx, group)
        else:
            raise Refusal("Only the secretariat can remove this file.")
    return file


@router.command(
    "delete-file",
    Action.TAKE_PART,
    Action.ADMINISTER,
    Action.EDIT_UPDATE,
    Action.EDIT_REMARK,
    Action.RUN_GROUP,
    hidden=True,
    summary="Delete a file of your update, your reply or a translation",
    example="delete-file 7",
    params=(Param("file", Takes.NUMBER, "File", key=True),),
    title="Remove a file",
    submit="Remove file",
    requires=_require_deletable_file,
)
def delete_update_file(ctx: Context) -> Reply:
    file = _require_deletable_file(ctx)
    ctx.confirm(
        ctx.l10n.words("Remove this file?"),
        ctx.l10n.paragraph(format_file_name(file, ctx.l10n)),
        ctx.muted("You cannot undo this."),
        yes=ctx.l10n.words("Remove file"),
        erases=True,
    )
    remove_file(ctx, file)
    return ctx.show(ctx.l10n.words("File removed"))
