"""Commands to edit, withdraw or hide a remark.

A *remark* is a comment on a vote, the reason for a ballot, or a reply to an update. It has either a `vote_id`
or an `update_id`. Its author can edit or withdraw it. A secretary can hide any remark, and a lead the replies
in their group. They must give a reason, which is stored in `hidden`.
"""

from collections.abc import Mapping
from dataclasses import replace

from bot.commands.command import Param, StoredValues, Takes
from bot.commands.context import Context
from bot.commands.forms import build_form, open_form
from bot.commands.registry import Router
from bot.domain.expecting import expect
from bot.domain.groups.updates import Update
from bot.domain.keys import Key, join_key
from bot.domain.policy import Action, Target
from bot.domain.refusal import Refusal
from bot.domain.votes.history import check_reason
from bot.domain.votes.remarks import Remark, check_remark, find_right_to_hide
from bot.facts.votes import read_vote
from bot.files.attaching import count_files
from bot.groups.cards.replies import ReplyHidden, render_about_line
from bot.groups.commands.replies import show_reply
from bot.requests import Reply
from bot.sources import Deleted
from bot.views import Form, Text
from bot.votes import remarks as remark_steps
from bot.votes.cards import questions, remark_forms
from bot.votes.cards.notices import VoteRemarkHidden
from bot.votes.commands.remarks import REMARK_TEXT_PARAM, build_saved_remark, show_remark

router = Router()

REMARK_PARAM = Param(
    "remark",
    Takes.NUMBER,
    "Comment or reason",
    hint="The comment’s number, which is filled in for you when you use a button on the comment",
    key=True,
    comes_from="comments",
)


def _read_saved_remark(ctx: Context) -> StoredValues:
    """Returns the remark's text as the form's initial value.

    `is_draft` says that submitting the form unchanged still has an effect. That is true of a withdrawn
    remark, which is then shown again. A hidden remark only comes back with a different text.
    """
    remark = _require_editable_remark(ctx)
    return build_saved_remark(ctx, remark, is_draft=remark.withdrawn_at is not None and not remark.hidden)


def _build_rewording_form(ctx: Context, values: Mapping[str, str]) -> Form:
    if not ctx.text("remark"):
        return build_form(ctx, ctx.command, values)
    remark = _require_editable_remark(ctx)
    if update := _find_update(ctx, remark):
        about_line = render_about_line(ctx.tx, update, ctx.l10n)
    else:
        about_line = questions.quote_question(read_vote(ctx.tx, expect(remark.vote_id)), ctx.l10n)
    return remark_forms.build_edit_remark_form(remark, about_line, ctx.l10n, values.get("text", ""))


def _require_own_remark(ctx: Context) -> Remark:
    remark = _require_remark(ctx)
    ctx.authorise(Action.EDIT_REMARK, Target(member_id=remark.member_id))
    return remark


def _require_editable_remark(ctx: Context) -> Remark:
    remark = _require_remark(ctx)
    remark_steps.authorise_remark_edit(ctx, remark)
    return remark


@router.command(
    "reword",
    Action.EDIT_REMARK,
    Action.COMMENT,
    Action.CAST,
    hidden=True,
    summary="Edit one of your comments or replies",
    example="reword 12 Who pays for fuel and drivers?",
    params=(REMARK_PARAM, REMARK_TEXT_PARAM),
    title="Edit comment",
    submit="Save text",
    stored=_read_saved_remark,
    form=_build_rewording_form,
    never_asks=True,
    requires=_require_editable_remark,
)
def edit_remark(ctx: Context) -> Reply:
    remark = _require_remark(ctx)
    if not ctx.text("text"):
        return Reply(open_form(ctx, ctx.raw_values))
    # A hidden remark stays hidden only if its text is unchanged.
    edited_remark = remark_steps.reword_remark(ctx.tx, remark, check_remark(ctx.text("text"), remark.kind))
    if edited_remark.hidden:
        return _show_changed_remark(ctx, ctx.l10n.words("No changes were made"), edited_remark)
    return _show_changed_remark(ctx, ctx.l10n.words("Changes saved"), edited_remark)


@router.command(
    "unsay",
    Action.EDIT_REMARK,
    hidden=True,
    summary="Withdraw one of your comments or replies",
    example="unsay 12",
    params=(replace(REMARK_PARAM, key=False),),
    title="Withdraw comment",
    submit="Withdraw",
    requires=_require_own_remark,
)
def withdraw_remark(ctx: Context) -> Reply:
    remark = _require_remark(ctx)
    if remark.withdrawn_at is None:
        ctx.confirm(
            ctx.l10n.words("Withdraw what you wrote?"),
            ctx.l10n.prose(remark.markdown),
            _warn_of_files(ctx, remark),
            yes=ctx.l10n.words("Withdraw"),
            erases=True,
            quotes=Key.REMARK.of(remark.id),  # keeps the question up to date if the remark changes
        )
    # `is_deleted` says that the author has deleted the remark's chat message, which they can still undo.
    is_deleted = isinstance(ctx.request.source, Deleted)
    withdrawn_remark = remark_steps.withdraw_remark(ctx.tx, remark, is_deleted=is_deleted)
    return _show_changed_remark(ctx, ctx.l10n.words("Withdrawn"), withdrawn_remark)


def _require_right_to_hide(ctx: Context) -> None:
    update = _find_update(ctx, _require_remark(ctx))
    ctx.authorise(*find_right_to_hide(update.group_id if update else None))


@router.command(
    "hide",
    Action.RUN_GROUP,
    Action.ADMINISTER,
    hidden=True,
    summary="Hide a comment or reply and give a reason",
    example="hide 12 It names a private person.",
    params=(
        REMARK_PARAM,
        Param("reason", Takes.TEXT, "Reason", hint="Everyone will be able to see this reason."),
    ),
    title="Hide a comment",
    submit="Hide",
    requires=_require_right_to_hide,
)
def hide_remark(ctx: Context) -> Reply:
    remark = _require_remark(ctx)
    update = _find_update(ctx, remark)
    was_already_gone = not remark.is_visible or (update and update.withdrawn_at)
    files_warning = _warn_of_files(ctx, remark)
    remark = remark_steps.hide_remark(ctx.tx, remark, check_reason(ctx.text("reason")))
    key = join_key("hidden", remark.id, ctx.now)
    # Notify the author, unless they have hidden it themselves.
    recipient_ids = {remark.member_id} - {ctx.member.id}
    if update:
        ReplyHidden(update.id, remark.id).send(ctx.tx, recipient_ids, key=key)
    else:
        VoteRemarkHidden(expect(remark.vote_id), remark.id).send(ctx.tx, recipient_ids, key=key)
    # Until the sender has confirmed, this rolls back the hiding and the notification.
    ctx.confirm(
        ctx.l10n.words("Hide what {person} wrote?", person=ctx.tx.people.member(remark.member_id).name),
        None if was_already_gone else ctx.l10n.prose(remark.markdown),
        ctx.l10n.text("Reason: {reason}", reason=remark.hidden),
        files_warning,
        yes=ctx.l10n.words("Hide"),
        erases=True,
    )
    return _show_changed_remark(ctx, ctx.l10n.words("Hidden"), remark)


def _warn_of_files(ctx: Context, remark: Remark) -> Text | None:
    has_files = count_files(ctx.tx, Key.REMARK.of(remark.id)) > 0
    return ctx.muted("The attachments will be deleted.") if has_files else None


def _require_remark(ctx: Context) -> Remark:
    remark = ctx.tx.remarks.get(ctx.number("remark"))
    if remark is None:
        raise Refusal("Comment {word} was not found.", word=ctx.text("remark")).offer("See votes", "votes")
    return remark


def _find_update(ctx: Context, remark: Remark) -> Update | None:
    """Returns the update that the remark replies to; None for a remark on a vote."""
    return ctx.tx.updates.get(remark.update_id) if remark.update_id else None


def _show_changed_remark(ctx: Context, title: str, remark: Remark) -> Reply:
    update = _find_update(ctx, remark)
    return show_reply(ctx, title, update, remark) if update else show_remark(ctx, title, remark)
