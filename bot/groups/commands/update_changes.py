"""Commands to edit, withdraw or hide an update.

Its author can edit or *withdraw* an update. A lead or a secretary can *hide* it, which is a withdrawal with a
public reason. If the author deletes the update's chat message, the request and then the update have
`is_deleted`. The author can still undo such a withdrawal by restoring the message.

Announcements, reports and *publications* (the posts about a new version of an output, which is a group's
document) are stored as updates too, so these commands also handle them. A publication can only be withdrawn,
by those who run its group, and that withdraws its version.

A reply or a question that repeats an update names it in `quotes`, so that it is edited when the update
changes. `Key.POSTED` means the update as its author sees it, and `Key.OPENED` as any reader does.
"""

from collections.abc import Iterable, Mapping
from dataclasses import replace

from bot.args import IN_PLACE_FIELD, Args
from bot.commands.command import Param, StoredValues, Takes
from bot.commands.context import Context
from bot.commands.forms import build_form, open_form
from bot.commands.params import CONFIRM_PARAM
from bot.commands.proposals import AGREEMENT_FIELD, WARNING_ACCEPTED
from bot.commands.registry import Router
from bot.domain.expecting import expect
from bot.domain.groups.groups import Group
from bot.domain.groups.updates import Update
from bot.domain.keys import Key, join_key
from bot.domain.policy import Action, Target
from bot.domain.refusal import Refusal, phrase
from bot.domain.votes.history import check_reason
from bot.domain.votes.votes import Vote
from bot.facts.privacy import refuse_outsider
from bot.facts.votes import lock_vote
from bot.files.attaching import count_files
from bot.files.removal import list_thread_subjects
from bot.groups import publishing, reporting
from bot.groups.cards import updates as cards
from bot.groups.cards.reports import render_text_or_nothing
from bot.groups.cards.updates import UpdateHidden
from bot.groups.cards.versions import offer_publication_withdrawal, read_published_version
from bot.groups.commands import announcing, reports
from bot.groups.commands.announcement_corrections import render_correction_offer
from bot.groups.commands.announcing import authorise_announcing
from bot.groups.commands.new_update import (
    OBJECTIVE_PARAM,
    UPDATE_TEXT_PARAM,
    check_update_content,
    list_objective_options,
    new_update_button,
    read_update_content,
    update_change_buttons,
)
from bot.groups.commands.updates import require_update
from bot.groups.report_drafts import list_copying_reports
from bot.requests import Reply
from bot.sources import Deleted
from bot.views import Element, Form, Style
from bot.votes.cards.endorsements import render_output
from bot.votes.missing_file import list_endorsement_requests

router = Router()

QUESTION_EXCERPT_LENGTH = 66
"""The number of characters of an update that a confirmation question shows. They fill two lines."""
MAX_UPDATE_OPTIONS = 20
OPTION_EXCERPT_LENGTH = 45
"""How many characters of an update an option in a form shows."""


def _build_update_options(ctx: Context, updates: Iterable[Update]) -> list[tuple[str, str]]:
    """Returns the updates as the options of a form, each labelled with its group and its first words."""
    options = []
    for update in updates:
        group_name = ctx.tx.groups.get(update.group_id).name_in(ctx.language)
        excerpt = cards.shorten_update(update, OPTION_EXCERPT_LENGTH, ctx.l10n)
        options.append((str(update.id), f"{group_name}: {excerpt}"))
    return options


def _list_own_options(ctx: Context) -> list[tuple[str, str]]:
    return _build_update_options(ctx, ctx.tx.updates.list_by_author(ctx.member.id, MAX_UPDATE_OPTIONS))


def _list_hideable_options(ctx: Context) -> list[tuple[str, str]]:
    groups = (group for group in ctx.tx.groups.all() if ctx.may_run_group(group.id))
    hideable: list[Update] = []
    for group in groups:
        latest = ctx.tx.updates.list_latest(
            group.id, MAX_UPDATE_OPTIONS, skip_empty=True, with_announcements=True
        )
        hideable += (update for update in latest if update.withdrawn_at is None and not update.is_publication)
    newest_first = sorted(hideable, key=lambda update: -update.id)
    return _build_update_options(ctx, newest_first[:MAX_UPDATE_OPTIONS])


def _list_objectives_for_update(ctx: Context) -> list[tuple[str, str]]:
    """Returns the objectives of the edited update's group, as the options of a form."""
    update = ctx.tx.updates.get(ctx.number("update"))
    return list_objective_options(ctx, ctx.tx.groups.get(update.group_id)) if update else []


OWN_UPDATE_PARAM = Param(
    "update", Takes.WORD, "Which update?", options=_list_own_options, comes_from="update"
)
EDITED_OBJECTIVE_PARAM = replace(OBJECTIVE_PARAM, hint="", options=_list_objectives_for_update)


def require_editable_update(ctx: Context) -> Update:
    """Returns the named update, and refuses unless the sender wrote it and can still edit it.

    An announcement also needs the right to announce. A report can only be edited until its meeting starts.
    """
    update = _require_own_update(ctx)
    if update.withdrawn_at is not None:
        raise Refusal(
            "Update {number} was withdrawn.", number=update.id, remedy="Write a new update instead."
        )
    if update.is_announcement:
        try:
            authorise_announcing(ctx, ctx.tx.groups.get(update.group_id))
        except Refusal as refusal:
            raise refusal.offer("Withdraw", "withdraw", str(update.id)) from None
    if update.is_report:
        group = ctx.tx.groups.get(update.group_id)
        reports.require_report_meeting(ctx, group)
        reports.refuse_late_change(ctx, group, update.meeting_id)
    return update


def _has_report_form(update: Update) -> bool:
    """Whether the update is edited in the report's form.

    That applies to a report that has a state (such as “on track”) or has no text. It is False for an ordinary
    update, even if that counts as the group's report.
    """
    return update.is_report and bool(update.state or not update.text)


def _read_saved_update(ctx: Context) -> StoredValues | None:
    """Returns the update as the form's initial values; None for a report, whose form is another command's."""
    update = require_editable_update(ctx)
    if _has_report_form(update):
        return None
    objective = str(update.objective)
    values = {
        "text": update.markdown or ctx.l10n.name("update", "nothing to report"),
        "objective": objective if objective in dict(_list_objectives_for_update(ctx)) else "",
    }
    earlier_versions = ctx.tx.updates.list_earlier_texts(update.id)
    last_edited_at = earlier_versions[-1].until if earlier_versions else None
    return StoredValues(values, by=ctx.member.name, at=last_edited_at)


def _build_edit_form(ctx: Context, values: Mapping[str, str]) -> Form:
    if "update" not in ctx.values:
        return build_form(ctx, ctx.command, values)
    update = require_editable_update(ctx)
    if _has_report_form(update):
        return reports.open_report_form(ctx, ctx.tx.groups.get(update.group_id), values.get("text", ""))
    objective_params = (EDITED_OBJECTIVE_PARAM,) if _list_objectives_for_update(ctx) else ()
    text_param = announcing.ANNOUNCEMENT_TEXT_PARAM if update.is_announcement else UPDATE_TEXT_PARAM
    params = (replace(OWN_UPDATE_PARAM, key=True), text_param, *objective_params)
    form = build_form(ctx, replace(ctx.command, params=params), values)
    if update.is_announcement:
        return replace(
            form, title=ctx.l10n.words("Edit the announcement"), submit=_get_save_label(ctx, update)
        )
    return form


def _get_save_label(ctx: Context, update: Update) -> str:
    l10n = ctx.l10n
    return l10n.words("Save the announcement") if update.is_announcement else l10n.words("Save update")


@router.command(
    "edit",
    Action.EDIT_UPDATE,
    Action.REPORT,
    Action.RUN_GROUP,
    summary="Edit one of your updates (the earlier version is kept)",
    example="edit 12 The module was tested in Dakar and Nairobi.",
    params=(
        replace(OWN_UPDATE_PARAM, key=True),
        EDITED_OBJECTIVE_PARAM,
        replace(UPDATE_TEXT_PARAM, optional=True),
    ),
    title="Edit an update",
    submit="Save update",
    stored=_read_saved_update,
    form=_build_edit_form,
    never_asks=True,
    requires=require_editable_update,
    takes_files=True,
)
def edit_update(ctx: Context) -> Reply:
    old_update = require_update(ctx)
    if not ctx.text("text"):
        return Reply(open_form(ctx, ctx.raw_values))
    group = ctx.tx.groups.get(old_update.group_id)
    if _has_report_form(old_update):
        return _edit_report(ctx, old_update, group)
    content = check_update_content(ctx, group, read_update_content(ctx))
    is_from_form = bool(ctx.request.args.fields)
    if content.objective is None and not is_from_form:
        content = replace(content, objective=old_update.objective)  # only a form can remove the objective
    if old_update.is_announcement:
        question = ctx.l10n.words("Change your announcement?")
        title = ctx.l10n.words("Announcement changed")
    else:
        question = ctx.l10n.words("Save changes to your update?")
        title = ctx.l10n.words("Update edited")
    old_excerpt = cards.shorten_update(old_update, QUESTION_EXCERPT_LENGTH, ctx.l10n)
    # The sender sees this question only if the parser has guessed the command.
    ctx.propose(
        question,
        ctx.muted("Previous text: {text}", text=old_excerpt),
        render_text_or_nothing(content.text, ctx.l10n),
        yes=_get_save_label(ctx, old_update),
    )
    edited_update = publishing.edit_update(ctx, old_update, content)
    return ctx.show(
        title,
        *cards.render_author_and_content(ctx.tx, edited_update, ctx.l10n, ctx.url),
        *render_correction_offer(ctx, edited_update),
        *update_change_buttons(ctx, edited_update),
        ctx.button("Earlier versions", "history", str(edited_update.id)),
        quotes=Key.POSTED.of(edited_update.id),
    )


def _edit_report(ctx: Context, report: Update, group: Group) -> Reply:
    """Changes only the report's summary. The old one is kept as an earlier version."""
    content = reports.clear_if_nothing_to_report(ctx, replace(report.content, text=ctx.text("text")))
    meeting = reports.require_report_meeting(ctx, group)
    known_contents = [report.content]  # the sender may replace these without confirmation
    return reports.show_sent_report(ctx, reporting.send_report(ctx, group, meeting, content, known_contents))


@router.command(
    "withdraw",
    Action.EDIT_UPDATE,
    Action.RUN_GROUP,
    summary="Withdraw one of your updates",
    example="withdraw 12",
    params=(OWN_UPDATE_PARAM, CONFIRM_PARAM),
    title="Withdraw an update",
    submit="Withdraw update",
)
def withdraw_update(ctx: Context) -> Reply:
    """Withdraws the sender's update. It asks first, because this cannot be undone.

    The update keeps its number, with its author and a note. The sender may have meant their draft of a vote
    with the same number, so a refusal offers to discard that.
    """
    vote_draft = _find_own_vote_draft(ctx)
    discard_label = phrase("Discard draft {number}", number=vote_draft.id) if vote_draft else None
    try:
        update = _require_withdrawable_update(ctx)
    except Refusal as refusal:
        if vote_draft and discard_label:
            refusal.offer(discard_label, "discard", str(vote_draft.id))
        raise
    if update.withdrawn_at is None:
        _confirm_withdrawal(ctx, update, vote_draft)
        publishing.withdraw_update(ctx, update)
    elif update.is_deleted and not isinstance(ctx.request.source, Deleted):
        # The author had deleted the chat message, and now withdraws the update explicitly. Make that final,
        # so that restoring the message does not bring the update back.
        publishing.make_withdrawal_final(ctx, update)
    group = ctx.tx.groups.get(update.group_id)
    if update.is_publication:
        output, _ = read_published_version(ctx.tx, update)
        remaining = render_output(ctx.tx, output, ctx.l10n, ctx.url) if output.versions else ()
        title = ctx.l10n.words("Version {version} withdrawn", version=expect(update.output_version))
        return ctx.show(title, *remaining, ctx.button("Outputs", "outputs", group.slug))
    copy_notice = None
    if list_copying_reports(ctx.tx, update):
        copy_notice = ctx.l10n.text(
            "The group’s report still contains text from this update. "
            "A request to remove that text has been sent.",
            Style.NOTICE,
        )
    withdrawn_update = require_update(ctx)
    return ctx.show(
        ctx.l10n.words("Withdrawn"),
        copy_notice,
        *render_correction_offer(ctx, withdrawn_update),
        new_update_button(ctx, group),
        ctx.button("Read updates", "updates", group.slug),
    )


def _require_withdrawable_update(ctx: Context) -> Update:
    update = require_update(ctx)
    if not update.is_publication:
        return _require_own_update(ctx)
    ctx.authorise(Action.RUN_GROUP, Target(group_id=update.group_id))
    refuse_outsider(ctx.tx, ctx.tx.groups.lock(update.group_id))
    _, subject = read_published_version(ctx.tx, update)
    for draft in ctx.tx.votes.about_subject(str(subject)):
        lock_vote(ctx.tx, draft.id)  # somebody may be opening it
    if votes := list_endorsement_requests(ctx.tx, subject):
        raise Refusal(
            "Version {version} cannot be withdrawn because vote {number} refers to it.",
            version=subject.version,
            number=votes[0].id,
            remedy="Publish a new version to replace this one. The secretariat can remove the attached file.",
        ).offer("Details", "vote", str(votes[0].id))
    return update


def _confirm_withdrawal(ctx: Context, update: Update, vote_draft: Vote | None) -> None:
    """Shows the update, and asks the sender to confirm.

    If their `vote_draft` has the same number, the question also offers to discard that instead.
    """
    # `IN_PLACE_FIELD` makes a reply replace the message whose button was pressed. If this question replaces
    # the update's message, *Do not withdraw* gets the field too, and so puts the update back in its place.
    in_place_field = {IN_PLACE_FIELD: "yes"} if IN_PLACE_FIELD in ctx.request.args.by_name else {}
    cancel_args = Args.from_names({"update": str(update.id), **in_place_field})
    if update.is_announcement:
        title = ctx.l10n.words("Withdraw this announcement?")
    elif update.is_publication:
        title = ctx.l10n.words("Withdraw version {version}?", version=expect(update.output_version))
    else:
        title = ctx.l10n.words("Withdraw update {number}?", number=update.id)
    ctx.confirm(
        title,
        *cards.render_author_and_content(ctx.tx, update, ctx.l10n, ctx.url),
        _render_loss_warning(ctx, update),
        ctx.button("Discard draft", "discard", str(vote_draft.id)) if vote_draft else None,
        ctx.button("Do not withdraw", "read-update", *cancel_args.to_button()),
        yes=ctx.l10n.words("Yes, withdraw it"),
        erases=True,
        quotes=Key.POSTED.of(update.id),
    )


def _render_loss_warning(ctx: Context, update: Update) -> Element:
    minutes = ctx.tx.minutes.get(update.meeting_id) if update.is_report and update.meeting_id else None
    if minutes and minutes.published_at:
        return ctx.muted("The text will remain in the published minutes. You cannot undo this.")
    if update.is_publication:
        return ctx.muted(
            "The link and the files of this version will be removed, but emails that have been sent cannot "
            "be changed. You cannot undo this."
        )
    warning = ctx.l10n.words(
        "The text will be removed from messages and pages now, and from the database after 30 days. "
        "It will stay in sent emails. "
        "You cannot undo this."
    )
    if any(count_files(ctx.tx, subject) for subject in list_thread_subjects(ctx.tx, update.id)):
        files_warning = ctx.l10n.words("The attachments will be deleted.")
        return ctx.l10n.paragraph(f"{files_warning} {warning}", style=Style.MUTED)
    return ctx.l10n.paragraph(warning, style=Style.MUTED)


def _find_own_vote_draft(ctx: Context) -> Vote | None:
    """Returns the sender's draft of a vote that has the number given for the update, or None."""
    drafts = ctx.tx.votes.drafts_of(ctx.member.id)
    return next((vote for vote in drafts if vote.id == ctx.number("update")), None)


def _require_hideable_update(ctx: Context) -> Update:
    update = require_update(ctx)
    ctx.authorise(Action.RUN_GROUP, Target(group_id=update.group_id))
    _refuse_publication(ctx, update)
    return update


def _refuse_publication(ctx: Context, update: Update) -> None:
    """Refuses to edit or hide the post about a published version, whose text Plenary writes."""
    if update.is_publication:
        refusal = Refusal(
            "A published version cannot be edited or hidden.",
            remedy="A lead can publish a new version, or withdraw this one as long as no vote refers to it.",
        )
        for button in offer_publication_withdrawal(ctx.tx, ctx.actor, update, ctx.l10n):
            refusal.offer(phrase("{name}", name=button.label), button.command, *button.args)
        raise refusal.offer("Outputs", "outputs", ctx.tx.groups.get(update.group_id).slug)


def _render_hiding_warning(ctx: Context, update: Update) -> tuple[Element, ...]:
    text = ctx.l10n.paragraph(cards.shorten_update(update, 3 * QUESTION_EXCERPT_LENGTH, ctx.l10n))
    return (cards.render_author(ctx.tx, update, ctx.l10n), text, _render_loss_warning(ctx, update))


def _build_hiding_form(ctx: Context, values: Mapping[str, str]) -> Form:
    """Builds the form with the warning in it.

    The hidden field `AGREEMENT_FIELD` makes submitting the form count as the answer to `ctx.confirm`.
    """
    if "update" not in ctx.values:
        return build_form(ctx, ctx.command, values)
    update = _require_hideable_update(ctx)
    if update.withdrawn_at is not None:
        raise Refusal("Update {number} was withdrawn.", number=update.id)
    form = build_form(ctx, ctx.command, values, _render_hiding_warning(ctx, update))
    return replace(form, args=(*form.args, (AGREEMENT_FIELD, WARNING_ACCEPTED)))


@router.command(
    "hide update",
    Action.RUN_GROUP,
    summary="Hide an update in your group and give a reason",
    example="hide update 12 It names a private person.",
    params=(
        replace(OWN_UPDATE_PARAM, options=_list_hideable_options, key=True),
        Param("reason", Takes.TEXT, "Reason", hint="Everyone will be able to see this reason."),
    ),
    title="Hide an update",
    submit="Hide update",
    form=_build_hiding_form,
    requires=_require_hideable_update,
)
def hide_update(ctx: Context) -> Reply:
    update = require_update(ctx)
    if update.withdrawn_at is None:
        reason = check_reason(ctx.text("reason"))
        ctx.confirm(
            ctx.l10n.words("Hide this update?"),
            *_render_hiding_warning(ctx, update),
            ctx.l10n.text("Everyone will be able to see your reason: {reason}", reason=reason),
            yes=ctx.l10n.words("Hide update"),
            erases=True,
            quotes=Key.OPENED.of(update.id),
        )
        publishing.withdraw_update(ctx, update, reason)
        recipient_ids = {update.member_id} - {ctx.member.id}
        UpdateHidden(update.id).send(ctx.tx, recipient_ids, key=join_key("update-hidden", update.id))
    elif update.is_deleted:
        # Make the withdrawal final, so that the author cannot undo it by restoring the chat message.
        publishing.make_withdrawal_final(ctx, update, check_reason(ctx.text("reason")))
    hidden_update = require_update(ctx)
    return ctx.show(
        ctx.l10n.words("Hidden"),
        *cards.render_author_and_content(ctx.tx, hidden_update, ctx.l10n, ctx.url),
        *render_correction_offer(ctx, hidden_update),
        ctx.button("Read updates", "updates", ctx.tx.groups.get(update.group_id).slug),
    )


def _require_own_update(ctx: Context) -> Update:
    update = require_update(ctx)
    ctx.authorise(Action.EDIT_UPDATE, Target(member_id=update.member_id))
    _refuse_publication(ctx, update)
    return update
