"""Commands to post an update: at once, or after its author has seen where it goes."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace

from bot.commands.command import Param, Takes
from bot.commands.context import DUPLICATE_WINDOW, Context
from bot.commands.forms import build_form
from bot.commands.params import OWN_GROUP_PARAM
from bot.commands.registry import Router
from bot.commands.rich_text import build_edit_refusal
from bot.domain.community import choose_name
from bot.domain.groups.groups import Group, find_group
from bot.domain.groups.updates import (
    ReportContent,
    Update,
    UpdateContent,
    UpdateDraft,
    check_objective,
    read_objective,
)
from bot.domain.keys import Key
from bot.domain.policy import Action
from bot.domain.refusal import Refusal, phrase
from bot.domain.spelling import read_number
from bot.domain.text_limits import check_text
from bot.facts.groups import find_objectives
from bot.facts.meetings import list_coming_meetings
from bot.facts.reports import list_groups_awaiting_update
from bot.facts.update_buttons import write_update_button
from bot.files.attaching import list_attached_ids, list_offered_ids
from bot.groups import publishing
from bot.groups.cards import updates as cards
from bot.groups.destinations import (
    find_channel_group,
    find_usual_group,
    list_destinations,
    list_postable,
    must_join,
    require_destination,
    require_group,
)
from bot.groups.previews import choose_group, list_further_groups, preview_text, show_draft
from bot.groups.unposted import NEXT_DAY
from bot.requests import Reply
from bot.views import Button, Form, Style, Text
from bot.votes.cards import endorsements

router = Router()

DRAFT_FIELD = "draft"


def list_objectives(ctx: Context, group: Group | None) -> list[tuple[str, str]]:
    stated = find_objectives(ctx.tx, group, ctx.now) if group else {}
    return [(str(n), f"{n}. {choose_name(goal.texts, ctx.language)}") for n, goal in stated.items()]


TEXT = Param(
    "text",
    Takes.TEXT,
    "Update",
    hint="A couple of lines is enough. You can include lists and links.",
    is_rich_text=True,
)
OBJECTIVE = Param(
    "objective",
    Takes.NUMBERED,
    "Objective",
    optional=True,
    hint="The objective’s number in the mandate, for example 2",
)
ANY_GROUP = replace(OWN_GROUP_PARAM, optional=True)
DRAFT = Param("number", Takes.NUMBER, "Draft")


def build_update_form(ctx: Context, values: Mapping[str, str]) -> Form:
    """The form for a new update. It offers objectives if the group has any."""
    group = find_group(values.get("group", "").split(), ctx.tx.groups.all()).group
    groups = (*list_postable(ctx), *list_destinations(ctx, group))
    names = {one.slug: one.title_in(ctx.language) for one in groups}
    where = replace(OWN_GROUP_PARAM, options=lambda _: [*names.items()])
    objectives = list_objectives(ctx, group)
    objective = replace(OBJECTIVE, options=lambda _: objectives)
    params = (where, TEXT, objective) if objectives or values.get("objective") else (where, TEXT)
    return build_form(ctx, replace(ctx.commands["update"], params=params), values)


@router.command(
    "update",
    Action.TAKE_PART,
    Action.BASICS,
    summary="Post an update to one of your groups",
    example="update {group}: The module was tested in Dakar.",
    params=(replace(ANY_GROUP, precedes_text=True), OBJECTIVE, replace(TEXT, optional=True)),
    title="Write an update",
    submit="Post",
    form=build_update_form,
    never_asks=True,
    requires=require_destination,
    takes_files=True,
)
def write_update(ctx: Context) -> Reply:
    """Posts at once if the group and the text are certain. Otherwise it keeps the text, and asks."""
    ctx.authorise(Action.BASICS)
    content = read_content(ctx)
    group = ctx.optional_group() or find_usual_group(ctx)
    if not content.text:
        values = {"group": group.slug if group else "", "objective": ctx.text("objective")}
        return Reply(build_update_form(ctx, values))
    if ctx.request.is_edit:
        return revise_text(ctx, content)
    if group and is_nothing(ctx, content.text):
        title = ctx.l10n.words("Tell {group} that you have nothing to report?", group=group)
        ctx.propose(title, yes=ctx.l10n.words("Nothing to report"))
    elif ctx.request.is_guess or group is None or must_join(ctx, group):
        return preview_text(ctx, content)
    ctx.authorise(Action.TAKE_PART)
    number = ctx.request.args.by_name.get(DRAFT_FIELD)
    return post_text(ctx, group, content, find_draft(ctx, number) if number else None)


def read_content(ctx: Context) -> UpdateContent:
    """The update in a request, as it was written."""
    return UpdateContent(ctx.text("text"), read_objective(ctx.text("objective")), list_offered_ids(ctx))


def offer_writing(ctx: Context, group: Group | None = None) -> Button:
    return write_update_button(ctx.tx, ctx.member, group or find_channel_group(ctx), ctx.l10n)


def suggest_writing(ctx: Context, refusal: Refusal, group: Group | None = None) -> Refusal:
    button = offer_writing(ctx, group)
    return refusal.offer(phrase("{name}", name=button.label), button.command, *button.args)


def is_nothing(ctx: Context, text: str) -> bool:
    """Whether a text says “nothing to report” in any language. A token's never does: it sends no reports."""
    return not ctx.request.token and ctx.is_word_for("update", "nothing to report", text)


def check_content(ctx: Context, group: Group, written: UpdateContent) -> UpdateContent:
    """The content as it will be stored: “nothing to report” becomes an empty text."""
    check_objective(written.objective, find_objectives(ctx.tx, group, ctx.now).keys())
    return replace(written, text="" if is_nothing(ctx, written.text) else check_text(written.text))


def post_text(ctx: Context, group: Group, written: UpdateContent, draft: UpdateDraft | None) -> Reply:
    content = check_content(ctx, group, written)
    awaiting = publishing.find_awaiting_meeting(ctx, group)
    if awaiting and not content.text:  # also the button of requests that earlier versions have sent
        return show_posted(ctx, publishing.send_report(ctx, group, awaiting, ReportContent()))
    require_group(ctx, group)
    origin = draft.origin if draft else ctx.request.origin or None
    update = publishing.post_update(ctx, group, content, origin)
    further = None
    if draft:
        ctx.tx.update_drafts.mark_posted(draft.id, draft.update_id or update.id)
        further = offer_next_group(ctx, draft, update)
    if awaiting is None:
        return show_posted(ctx, update, further)
    args = ("report-from", group.slug, "update", str(update.id))
    as_report = ctx.button("Use as report", *args, style=Style.PRIMARY, form=True)
    missing = ctx.l10n.text("{group}’s report has not been sent yet.", group=group)
    return show_posted(ctx, update, missing, as_report, further)


def offer_next_group(ctx: Context, draft: UpdateDraft, update: Update) -> Button | None:
    """The button that posts the same text to the next group that it names."""
    further = list_further_groups(ctx, update.text, ctx.tx.groups.get(update.group_id))
    group = next((other for other in further if not find_copy(ctx, update, other)), None)
    if group is None:
        return None
    return ctx.button("Post this to {group}", "post-update", str(draft.id), group.slug, group=group)


def find_copy(ctx: Context, update: Update, group: Group) -> Update | None:
    """The update with which its author has told another group the same."""
    recent = ctx.tx.updates.list_since(update.posted_at - NEXT_DAY, [group.id])
    return next((one for one in recent if (one.member_id, one.text) == (update.member_id, update.text)), None)


def show_posted(ctx: Context, update: Update, *offers: Text | Button | None) -> Reply:
    group = ctx.tx.groups.get(update.group_id)
    card = cards.render_posted(
        ctx.tx,
        update,
        ctx.l10n,
        *offers,
        *endorsements.render_endorsed_mandates(ctx.tx, [group], ctx.l10n, ctx.url),
        *offer_changes(ctx, update),
    )
    file_ids = list_attached_ids(ctx.tx, Key.UPDATE.of(update.id))
    return Reply(card, quotes=Key.POSTED.of(update.id), file_ids=file_ids, created=Key.UPDATE.of(update.id))


def offer_changes(ctx: Context, update: Update, *, is_listed: bool = False) -> tuple[Button, ...]:
    """Unless the update is one of a list, *Withdraw* replaces its message in a chat."""
    in_place = ctx.in_chat and not is_listed
    takes_files = ctx.stores_files and not is_listed
    return cards.offer_changes(
        ctx.tx, update, ctx.actor, ctx.l10n, in_place=in_place, takes_files=takes_files
    )


def revise_text(ctx: Context, written: UpdateContent) -> Reply:
    """Gives an edited message's update the new words, or its preview. The update stays in its group."""
    ctx.authorise(Action.TAKE_PART)
    update = ctx.tx.updates.find_by_origin(ctx.member.id, ctx.request.origin)
    if update and update.withdrawn_at is None and not update.is_report:
        content = check_content(ctx, ctx.tx.groups.get(update.group_id), written)
        content = replace(content, objective=content.objective or update.objective)
        posted = show_posted(ctx, publishing.edit_update(ctx, update, content))
        return replace(posted, view=replace(posted.view, title=ctx.l10n.words("Update edited")))
    draft = ctx.tx.update_drafts.find_by_origin(ctx.member.id, ctx.request.origin)
    if update or draft is None or draft.update_id:
        raise build_edit_refusal()
    objective = written.objective or draft.content.objective
    content = replace(written, text=check_text(written.text), objective=objective)
    ctx.tx.update_drafts.change(draft.id, content)
    preview = show_draft(ctx, replace(draft, content=content), choose_group(ctx, content.text))
    return replace(preview, replaces=ctx.request.conversation.personal)


def find_draft(ctx: Context, number: str) -> UpdateDraft:
    draft = ctx.tx.update_drafts.get(read_number(number))
    if draft is None or draft.member_id != ctx.member.id or not (draft.text or draft.update_id):
        raise suggest_writing(ctx, Refusal("This text is no longer available."))
    return draft


@router.command(
    "no-news",
    Action.TAKE_PART,
    hidden=True,
    summary="Reply that your organisation has nothing to report",
    example="no-news {group}",
    params=(ANY_GROUP,),
    title="Nothing to report",
    submit="Nothing to report",
    labels=("Nothing to report",),
)
def note_no_news(ctx: Context) -> Reply:
    """It counts as taking part, like “nothing to report”, but no channel shows it."""
    group = ctx.optional_group()
    coming = list_coming_meetings(ctx.tx)[:1]
    if group:
        require_group(ctx, group)
    elif not list_postable(ctx):
        raise Refusal("You have not joined any groups yet.", remedy="Join a group first.").offer(
            "See groups", "groups"
        )
    if ctx.request.is_guess:  # also if nothing will change, because the answer would still say “Noted”
        ctx.confirm(
            ctx.l10n.words("Reply that you have nothing to report?"), yes=ctx.l10n.words("Nothing to report")
        )
    groups = (
        [group] if group else [g for m in coming for g in list_groups_awaiting_update(ctx.tx, ctx.member, m)]
    )
    for silent in groups:
        if ctx.member.id not in ctx.tx.updates.list_author_ids(silent.id, ctx.now - DUPLICATE_WINDOW):
            publishing.add_update(ctx, silent, UpdateContent())
    listed = ctx.muted(
        "This counts as participation. The list of updates will show “Nothing to report” next to your name."
    )
    return ctx.show(
        ctx.l10n.words("Noted: nothing to report"), listed if groups else None, offer_writing(ctx, group)
    )
