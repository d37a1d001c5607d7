"""Commands to write the agenda and the notes of a group's call.

Each is an ordinary update that belongs to the call, so it has versions, files and replies, and is as private
as its group. Its author changes it. If somebody else writes a new one, that takes its place on the call's
page, and the earlier one remains among the group's updates.
"""

from collections.abc import Mapping
from dataclasses import replace

from bot.commands.command import StoredValues
from bot.commands.context import Context
from bot.commands.forms import build_form
from bot.commands.registry import Router
from bot.domain.groups.calls import Call
from bot.domain.groups.updates import CallPart, Update, UpdateContent, UpdateDraft
from bot.domain.policy import Action, Target
from bot.domain.refusal import Refusal
from bot.domain.text_limits import check_text
from bot.facts.calls import is_for_everybody
from bot.files.attaching import list_offered_ids
from bot.groups import publishing
from bot.groups.call_requests import CALL_PARAM, resolve_call, store_upcoming_call
from bot.groups.cards.call_papers import AGENDA_COMMAND, NOTES_COMMAND, call_details_button
from bot.groups.cards.calls import name_call_with_time
from bot.groups.commands.new_update import UPDATE_TEXT_PARAM, require_own_draft, show_posted_update
from bot.groups.destinations import require_postable_group
from bot.groups.previews import DRAFT_FIELD
from bot.phrases import gettext_noop
from bot.requests import Reply
from bot.views import Form

router = Router()

AGENDA_PARAM = replace(
    UPDATE_TEXT_PARAM, label=gettext_noop("Agenda"), hint=gettext_noop("The call’s reminder will quote it.")
)
NOTES_PARAM = replace(UPDATE_TEXT_PARAM, label=gettext_noop("Notes"))


def _find_part(ctx: Context) -> CallPart:
    return CallPart.AGENDA if ctx.command.name == AGENDA_COMMAND else CallPart.NOTES


def _require_can_write(ctx: Context) -> None:
    call = resolve_call(ctx)
    ctx.authorise(Action.RUN_GROUP, Target(group_id=call.group_id))
    if is_for_everybody(ctx.tx, call.group_id):
        raise Refusal("Only a group’s call can have an agenda and notes.")
    require_postable_group(ctx, ctx.tx.groups.get(call.group_id))
    if call.cancelled_at:
        raise Refusal("This call has been cancelled.").offer("See calls", "calls")
    if _find_part(ctx) is CallPart.AGENDA and not call.is_ahead(ctx.now):
        raise Refusal("This call has ended.").offer("Add notes", NOTES_COMMAND, str(call.id))
    if _find_part(ctx) is CallPart.NOTES and not call.has_begun(ctx.now):
        raise Refusal("You can add notes once the call has started.")


def _read_saved_text(ctx: Context) -> StoredValues | None:
    _require_can_write(ctx)
    paper = ctx.tx.updates.find_of_call(resolve_call(ctx).id, _find_part(ctx))
    return StoredValues({"text": paper.markdown}) if paper else None


def _build_form(ctx: Context, values: Mapping[str, str]) -> Form:
    if "call" not in ctx.values:
        return build_form(ctx, ctx.command, values)
    name = name_call_with_time(ctx.tx, resolve_call(ctx), ctx.member.zone, ctx.l10n)
    draft = _find_draft(ctx)
    if draft is None:
        return build_form(ctx, ctx.command, values, (ctx.l10n.paragraph(name),))
    values = {**values, "text": ctx.raw_values.get("text") or draft.text}
    form = build_form(ctx, ctx.command, values, (ctx.l10n.paragraph(name),))
    return replace(form, args=(*form.args, (DRAFT_FIELD, str(draft.id))))


def _find_draft(ctx: Context) -> UpdateDraft | None:
    """Returns the previewed update whose text and files the sender wants to use, if any."""
    number = ctx.request.args.by_name.get(DRAFT_FIELD)
    return require_own_draft(ctx, number) if number else None


@router.command(
    AGENDA_COMMAND,
    Action.RUN_GROUP,
    hidden=True,
    summary="Write the agenda of a group’s call",
    example="call-agenda 1 Budget and course dates",
    params=(CALL_PARAM, AGENDA_PARAM),
    title="Add agenda",
    submit="Post",
    stored=_read_saved_text,
    form=_build_form,
    never_asks=True,
    requires=_require_can_write,
    takes_files=True,
)
@router.command(
    NOTES_COMMAND,
    Action.RUN_GROUP,
    hidden=True,
    summary="Write the notes of a group’s call",
    example="call-notes 1 We agreed on the budget.",
    params=(CALL_PARAM, NOTES_PARAM),
    title="Add notes",
    submit="Post",
    stored=_read_saved_text,
    form=_build_form,
    never_asks=True,
    requires=_require_can_write,
    takes_files=True,
)
def write_paper(ctx: Context) -> Reply:
    """Posts the agenda or the notes, depending on the command's name."""
    part = _find_part(ctx)
    ctx.tx.groups.lock(resolve_call(ctx).group_id)
    # A later call of a series may not be stored yet.
    call = store_upcoming_call(ctx) if part is CallPart.AGENDA else resolve_call(ctx)
    draft = _find_draft(ctx)
    file_ids = (*(draft.content.file_ids if draft else ()), *list_offered_ids(ctx))
    content = UpdateContent(check_text(ctx.text("text")), file_ids=file_ids)
    earlier = ctx.tx.updates.find_of_call(call.id, part)
    if earlier and earlier.member_id == ctx.member.id:
        paper = publishing.edit_update(ctx, earlier, replace(content, objective=earlier.objective))
    else:
        paper = _post_paper(ctx, call, part, content)
    if draft and draft.update_id is None:
        ctx.tx.update_drafts.mark_posted(draft.id, paper.id)
    # A form has shown the earlier text. Without one, the sender must agree to replace it.
    ask = (
        ctx.confirm
        if earlier and earlier.markdown != content.text and not _is_from_form(ctx)
        else ctx.propose
    )
    ask(
        _format_question(ctx, part, is_replacing=earlier is not None),
        ctx.l10n.paragraph(name_call_with_time(ctx.tx, call, ctx.member.zone, ctx.l10n)),
        ctx.l10n.prose(content.text),
        yes=ctx.l10n.words("Post"),
    )
    return show_posted_update(ctx, paper, call_details_button(call.id, ctx.l10n))


def _is_from_form(ctx: Context) -> bool:
    return bool(ctx.request.args.fields)


def _post_paper(ctx: Context, call: Call, part: CallPart, content: UpdateContent) -> Update:
    group = ctx.tx.groups.get(call.group_id)
    update = publishing.add_update(ctx, group, content, publishing.find_origin(ctx))
    paper = ctx.tx.updates.attach_to_call(update.id, call.id, part)
    publishing.announce_update(ctx, paper)
    return paper


def _format_question(ctx: Context, part: CallPart, *, is_replacing: bool) -> str:
    l10n = ctx.l10n
    if part is CallPart.AGENDA:
        return l10n.words("Replace the agenda?") if is_replacing else l10n.words("Post this as the agenda?")
    return l10n.words("Replace the notes?") if is_replacing else l10n.words("Post this as the call’s notes?")
