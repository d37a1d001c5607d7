"""Commands to change, withdraw or hide an update."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import replace

from bot.commands.command import Param, StoredValues, Takes
from bot.commands.context import Context
from bot.commands.forms import build_form, open_form
from bot.commands.params import CONFIRM_PARAM
from bot.commands.proposals import AGREEMENT_FIELD, WARNING_ACCEPTED
from bot.commands.registry import Router
from bot.domain.groups.groups import Group
from bot.domain.groups.updates import Update
from bot.domain.keys import Key, join_key
from bot.domain.policy import Action, Target
from bot.domain.refusal import Refusal, phrase
from bot.domain.votes.history import check_reason
from bot.domain.votes.votes import Vote
from bot.files.attaching import count_files
from bot.groups import publishing
from bot.groups.cards import updates as cards
from bot.groups.cards.reports import render_text
from bot.groups.cards.updates import UpdateHidden
from bot.groups.commands import announcing, reports
from bot.groups.commands.announcement_corrections import offer_correction
from bot.groups.commands.announcing import authorise_announcing
from bot.groups.commands.new_update import (
    OBJECTIVE,
    TEXT,
    check_content,
    list_objectives,
    offer_changes,
    offer_writing,
    read_content,
)
from bot.groups.commands.updates import find_update
from bot.groups.report_drafts import list_copying_reports
from bot.requests import IN_PLACE_FIELD, Args, Reply
from bot.views import Element, Form, Style

router = Router()

EXCERPT = 66
"""How many characters of an update a question shows. They fill two lines."""
MOST_OFFERED = 20
IN_OPTION = 45
"""How many characters of an update an option in a form shows."""


def _describe_updates(ctx: Context, updates: Iterable[Update]) -> list[tuple[str, str]]:
    """Updates as the options of a form: their group, and how they begin."""
    named = ((update, ctx.tx.groups.get(update.group_id).name_in(ctx.language)) for update in updates)
    return [(str(u.id), f"{group}: {cards.shorten_update(u, IN_OPTION, ctx.l10n)}") for u, group in named]


def _list_own(ctx: Context) -> list[tuple[str, str]]:
    return _describe_updates(ctx, ctx.tx.updates.list_by_author(ctx.member.id, MOST_OFFERED))


def _list_hideable(ctx: Context) -> list[tuple[str, str]]:
    groups = (group for group in ctx.tx.groups.all() if ctx.may_run_group(group.id))
    latest = (
        u
        for group in groups
        for u in ctx.tx.updates.list_latest(group.id, MOST_OFFERED, skip_empty=True, with_announcements=True)
    )
    hideable = (u for u in latest if u.withdrawn_at is None and not u.is_publication)
    shown = sorted(hideable, key=lambda update: -update.id)
    return _describe_updates(ctx, shown[:MOST_OFFERED])


def _list_objectives(ctx: Context) -> list[tuple[str, str]]:
    """The objectives of the group whose update is edited."""
    update = ctx.tx.updates.get(ctx.number("update"))
    return list_objectives(ctx, ctx.tx.groups.get(update.group_id)) if update else []


OWN_UPDATE = Param("update", Takes.WORD, "Which update?", options=_list_own, comes_from="update")
EDITED_OBJECTIVE = replace(OBJECTIVE, hint="", options=_list_objectives)


def find_editable_update(ctx: Context) -> Update:
    update = _find_own_update(ctx)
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
        reports.find_open_meeting(ctx, group)
        reports.refuse_late_change(ctx, group, update.meeting_id)
    return update


def _has_report_form(update: Update) -> bool:
    """False for an update, also if it counts as the report."""
    return update.is_report and bool(update.state or not update.text)


def _read_saved_update(ctx: Context) -> StoredValues | None:
    """None for a report, whose form belongs to another command."""
    update = find_editable_update(ctx)
    if _has_report_form(update):
        return None
    objective = str(update.objective)
    values = {
        "text": update.markdown or ctx.l10n.name("update", "nothing to report"),
        "objective": objective if objective in dict(_list_objectives(ctx)) else "",
    }
    earlier = ctx.tx.updates.list_earlier_texts(update.id)
    return StoredValues(values, ctx.member.name, earlier[-1].until if earlier else None)


def _build_edit_form(ctx: Context, values: Mapping[str, str]) -> Form:
    if "update" not in ctx.values:
        return build_form(ctx, ctx.command, values)
    update = find_editable_update(ctx)
    if _has_report_form(update):
        return reports.open_report_form(ctx, ctx.tx.groups.get(update.group_id), values.get("text", ""))
    objective = (EDITED_OBJECTIVE,) if _list_objectives(ctx) else ()
    text = announcing.TEXT if update.is_announcement else TEXT
    params = (replace(OWN_UPDATE, key=True), text, *objective)
    form = build_form(ctx, replace(ctx.command, params=params), values)
    if update.is_announcement:
        return replace(form, title=ctx.l10n.words("Edit the announcement"), submit=_name_saving(ctx, update))
    return form


def _name_saving(ctx: Context, update: Update) -> str:
    l10n = ctx.l10n
    return l10n.words("Save the announcement") if update.is_announcement else l10n.words("Save update")


@router.command(
    "edit",
    Action.EDIT_UPDATE,
    Action.REPORT,
    Action.RUN_GROUP,
    summary="Edit one of your updates (the earlier version is kept)",
    example="edit 12 The module was tested in Dakar and Nairobi.",
    params=(replace(OWN_UPDATE, key=True), EDITED_OBJECTIVE, replace(TEXT, optional=True)),
    title="Edit an update",
    submit="Save update",
    stored=_read_saved_update,
    form=_build_edit_form,
    never_asks=True,
    requires=find_editable_update,
    takes_files=True,
)
def edit_update(ctx: Context) -> Reply:
    before = find_update(ctx)
    if not ctx.text("text"):
        return Reply(open_form(ctx, ctx.raw_values))
    group = ctx.tx.groups.get(before.group_id)
    if _has_report_form(before):
        return _edit_report(ctx, before, group)
    content = check_content(ctx, group, read_content(ctx))
    if content.objective is None and not ctx.request.args.fields:
        content = replace(content, objective=before.objective)  # only a form can take the objective away
    ctx.propose(
        ctx.l10n.words("Change your announcement?")
        if before.is_announcement
        else ctx.l10n.words("Save changes to your update?"),
        ctx.muted("Previous text: {text}", text=cards.shorten_update(before, EXCERPT, ctx.l10n)),
        render_text(content.text, ctx.l10n),
        yes=_name_saving(ctx, before),
    )
    edited = publishing.edit_update(ctx, before, content)
    return ctx.show(
        ctx.l10n.words("Announcement changed") if before.is_announcement else ctx.l10n.words("Update edited"),
        *cards.render_body(ctx.tx, edited, ctx.l10n, ctx.url),
        *offer_correction(ctx, edited),
        *offer_changes(ctx, edited),
        ctx.button("Earlier versions", "history", str(edited.id)),
        quotes=Key.POSTED.of(edited.id),
    )


def _edit_report(ctx: Context, report: Update, group: Group) -> Reply:
    """Changes only its text. The earlier one stays among its versions."""
    content = reports.drop_nothing(ctx, replace(report.content, text=ctx.text("text")))
    meeting = reports.find_open_meeting(ctx, group)
    return reports.show_sent(ctx, publishing.send_report(ctx, group, meeting, content, [report.content]))


@router.command(
    "withdraw",
    Action.EDIT_UPDATE,
    summary="Withdraw one of your updates",
    example="withdraw 12",
    params=(OWN_UPDATE, CONFIRM_PARAM),
    title="Withdraw an update",
    submit="Withdraw update",
)
def withdraw_update(ctx: Context) -> Reply:
    """Asks first, because its text is erased. Its number stays, with its author and a note."""
    draft = _find_own_draft(ctx)
    discard = phrase("Discard draft {number}", number=draft.id) if draft else None
    try:
        update = _find_own_update(ctx)
    except Refusal as refusal:
        if draft and discard:
            refusal.offer(discard, "discard", str(draft.id))
        raise
    if update.withdrawn_at is None:
        _confirm_withdrawal(ctx, update, draft)
        publishing.withdraw_update(ctx, update)
    elif update.is_deleted and not ctx.request.is_deleted:
        publishing.keep_withdrawn(ctx, update)
    group = ctx.tx.groups.get(update.group_id)
    return ctx.show(
        ctx.l10n.words("Withdrawn"),
        ctx.l10n.text(
            "The group’s report still contains text from this update. "
            "A request to remove that text has been sent.",
            Style.NOTICE,
        )
        if list_copying_reports(ctx.tx, update)
        else None,
        *offer_correction(ctx, find_update(ctx)),
        offer_writing(ctx, group),
        ctx.button("Read updates", "updates", group.slug),
    )


def _confirm_withdrawal(ctx: Context, update: Update, draft: Vote | None) -> None:
    """Shows the update. The number may be meant for a draft of a vote, which is offered too."""
    place = {IN_PLACE_FIELD: "yes"} if IN_PLACE_FIELD in ctx.request.args.by_name else {}
    keeping = Args.from_names({"update": str(update.id), **place})
    title = ctx.l10n.words("Withdraw update {number}?", number=update.id)
    ctx.confirm(
        ctx.l10n.words("Withdraw this announcement?") if update.is_announcement else title,
        *cards.render_body(ctx.tx, update, ctx.l10n, ctx.url),
        _warn_of_loss(ctx, update),
        ctx.button("Discard draft", "discard", str(draft.id)) if draft else None,
        ctx.button("Do not withdraw", "read-update", *keeping.to_button()),
        yes=ctx.l10n.words("Yes, withdraw it"),
        erases=True,
        quotes=Key.POSTED.of(update.id),
    )


def _warn_of_loss(ctx: Context, update: Update) -> Element:
    minutes = ctx.tx.minutes.get(update.meeting_id) if update.is_report and update.meeting_id else None
    if minutes and minutes.published_at:
        return ctx.muted("The text will remain in the published minutes. You cannot undo this.")
    if count_files(ctx.tx, Key.UPDATE.of(update.id)):
        return ctx.muted("The text and its attachments will be deleted. You cannot undo this.")
    return ctx.muted("The text will be deleted. You cannot undo this.")


def _find_own_draft(ctx: Context) -> Vote | None:
    drafts = ctx.tx.votes.drafts_of(ctx.member.id)
    return next((vote for vote in drafts if vote.id == ctx.number("update")), None)


def _find_hideable(ctx: Context) -> Update:
    update = find_update(ctx)
    ctx.authorise(Action.RUN_GROUP, Target(group_id=update.group_id))
    _refuse_publication(ctx, update)
    return update


def _refuse_publication(ctx: Context, update: Update) -> None:
    """People may have read the version, or voted on it."""
    if update.is_publication:
        raise Refusal(
            "A published version cannot be edited, withdrawn or hidden.",
            remedy="Publish a new version to replace this one. The secretariat can remove the attached file.",
        ).offer("Outputs", "outputs", ctx.tx.groups.get(update.group_id).slug)


def _warn_of_hiding(ctx: Context, update: Update) -> tuple[Element, ...]:
    text = ctx.l10n.paragraph(cards.shorten_update(update, 3 * EXCERPT, ctx.l10n))
    return (cards.render_author(ctx.tx, update, ctx.l10n), text, _warn_of_loss(ctx, update))


def _build_hiding_form(ctx: Context, values: Mapping[str, str]) -> Form:
    """It contains the warning, so that sending it needs no further question."""
    if "update" not in ctx.values:
        return build_form(ctx, ctx.command, values)
    update = _find_hideable(ctx)
    if update.withdrawn_at is not None:
        raise Refusal("Update {number} was withdrawn.", number=update.id)
    form = build_form(ctx, ctx.command, values, _warn_of_hiding(ctx, update))
    return replace(form, args=(*form.args, (AGREEMENT_FIELD, WARNING_ACCEPTED)))


@router.command(
    "hide update",
    Action.RUN_GROUP,
    summary="Hide an update in your group and give a reason",
    example="hide update 12 It names a private person.",
    params=(
        replace(OWN_UPDATE, options=_list_hideable, key=True),
        Param("reason", Takes.TEXT, "Reason", hint="Everyone will be able to see this reason."),
    ),
    title="Hide an update",
    submit="Hide update",
    form=_build_hiding_form,
    requires=_find_hideable,
)
def hide_update(ctx: Context) -> Reply:
    update = find_update(ctx)
    if update.withdrawn_at is None:
        reason = check_reason(ctx.text("reason"))
        ctx.confirm(
            ctx.l10n.words("Hide this update?"),
            *_warn_of_hiding(ctx, update),
            ctx.l10n.text("Everyone will be able to see your reason: {reason}", reason=reason),
            yes=ctx.l10n.words("Hide update"),
            erases=True,
            quotes=Key.OPENED.of(update.id),
        )
        publishing.withdraw_update(ctx, update, reason)
        author = {update.member_id} - {ctx.member.id}
        UpdateHidden(update.id).send(ctx.tx, author, key=join_key("update-hidden", update.id))
    elif update.is_deleted:
        publishing.keep_withdrawn(ctx, update, check_reason(ctx.text("reason")))
    hidden = find_update(ctx)
    return ctx.show(
        ctx.l10n.words("Hidden"),
        *cards.render_body(ctx.tx, hidden, ctx.l10n, ctx.url),
        *offer_correction(ctx, hidden),
        ctx.button("Read updates", "updates", ctx.tx.groups.get(update.group_id).slug),
    )


def _find_own_update(ctx: Context) -> Update:
    update = find_update(ctx)
    ctx.authorise(Action.EDIT_UPDATE, Target(member_id=update.member_id))
    _refuse_publication(ctx, update)
    return update
