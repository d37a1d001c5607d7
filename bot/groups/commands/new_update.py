"""Commands to post an update, and the helpers for posting that other commands share.

An update is posted at once if its group and its text are certain. Otherwise the text is stored as an
`UpdateDraft`, and its author sees a preview; `update_previews.py` handles that preview's buttons. Posting a
draft empties it and sets its `update_id`. The *origin* of an update or a draft identifies the chat message in
which it was typed.

An update can refer to a numbered *objective* of the group's mandate. An update with an empty text means
“nothing to report”. A *report* is a group's one summary for a meeting, and is stored as a special update.
"""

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
from bot.groups import publishing, reporting
from bot.groups.cards import updates as cards
from bot.groups.destinations import (
    find_channel_group,
    find_usual_group,
    list_destinations,
    list_sender_groups,
    must_join,
    require_destination,
    require_postable_group,
)
from bot.groups.previews import DRAFT_FIELD, choose_group, list_further_groups, preview_text, show_draft
from bot.groups.unposted import UNPOSTED_REMINDER_DELAY
from bot.placements import Replaces
from bot.requests import Reply
from bot.views import Button, Form, Style, Text
from bot.votes.cards import endorsements

router = Router()


def list_objective_options(ctx: Context, group: Group | None) -> list[tuple[str, str]]:
    """Returns the objectives of the group's mandate as the options of a form; none without a group."""
    objectives = find_objectives(ctx.tx, group, ctx.now) if group else {}
    return [
        (str(number), f"{number}. {choose_name(objective.texts, ctx.language)}")
        for number, objective in objectives.items()
    ]


UPDATE_TEXT_PARAM = Param(
    "text",
    Takes.TEXT,
    "Update",
    hint="A couple of lines is enough. You can include lists and links.",
    is_rich_text=True,
)
OBJECTIVE_PARAM = Param(
    "objective",
    Takes.NUMBERED,
    "Objective",
    optional=True,
    hint="The objective’s number in the mandate, for example 2",
)
OPTIONAL_GROUP_PARAM = replace(OWN_GROUP_PARAM, optional=True)
DRAFT_PARAM = Param("number", Takes.NUMBER, "Draft")


def build_update_form(ctx: Context, values: Mapping[str, str]) -> Form:
    """Builds the form for a new update. It offers objectives if the group has any."""
    group = find_group(values.get("group", "").split(), ctx.tx.groups.all()).group
    groups = (*list_sender_groups(ctx), *list_destinations(ctx, group))
    titles_by_slug = {option.slug: option.label_in(ctx.language) for option in groups}
    group_param = replace(OWN_GROUP_PARAM, options=lambda _: [*titles_by_slug.items()])
    objectives = list_objective_options(ctx, group)
    objective_param = replace(OBJECTIVE_PARAM, options=lambda _: objectives)
    params = [group_param, UPDATE_TEXT_PARAM]
    if objectives or values.get("objective"):
        params.append(objective_param)
    return build_form(ctx, replace(ctx.commands["update"], params=tuple(params)), values)


@router.command(
    "update",
    Action.TAKE_PART,
    Action.BASICS,
    summary="Post an update to one of your groups",
    example="update {group}: The module was tested in Dakar.",
    params=(
        replace(OPTIONAL_GROUP_PARAM, precedes_text=True),
        OBJECTIVE_PARAM,
        replace(UPDATE_TEXT_PARAM, optional=True),
    ),
    title="Write an update",
    submit="Post",
    form=build_update_form,
    never_asks=True,
    requires=require_destination,
    takes_files=True,
)
def write_update(ctx: Context) -> Reply:
    """Posts an update if its group and its text are certain, and otherwise shows a preview.

    Without a text, it opens the form. The default group is the channel's, the sender's only one, or the one
    about which they were recently asked. A sender who must join the group first also gets the preview.
    """
    ctx.authorise(Action.BASICS)
    content = read_update_content(ctx)
    group = ctx.optional_group() or find_usual_group(ctx)
    if not content.text:
        values = {"group": group.slug if group else "", "objective": ctx.text("objective")}
        return Reply(build_update_form(ctx, values))
    if ctx.request.is_edit:
        return apply_message_edit(ctx, content)
    if group and says_nothing_to_report(ctx, content.text):
        title = ctx.l10n.words("Tell {group} that you have nothing to report?", group=group)
        # This text gets no preview. If the command was guessed, the sender is asked this question instead.
        ctx.propose(title, yes=ctx.l10n.words("Nothing to report"))
    elif ctx.request.is_guess or group is None or must_join(ctx, group):
        return preview_text(ctx, content)
    ctx.authorise(Action.TAKE_PART)
    draft_number = ctx.request.args.by_name.get(DRAFT_FIELD)
    draft = require_own_draft(ctx, draft_number) if draft_number else None
    return post_text(ctx, group, content, draft)


def read_update_content(ctx: Context) -> UpdateContent:
    """Returns the text, objective and files in the request. `check_update_content` validates them."""
    return UpdateContent(ctx.text("text"), read_objective(ctx.text("objective")), list_offered_ids(ctx))


def new_update_button(ctx: Context, group: Group | None = None) -> Button:
    """Returns the button for writing an update in `group`, by default the channel's group."""
    return write_update_button(ctx.tx, ctx.member, group or find_channel_group(ctx), ctx.l10n)


def add_write_update_button(ctx: Context, refusal: Refusal, group: Group | None = None) -> Refusal:
    """Returns the refusal with a button for writing an update."""
    button = new_update_button(ctx, group)
    return refusal.offer(phrase("{name}", name=button.label), button.command, *button.args)


def says_nothing_to_report(ctx: Context, text: str) -> bool:
    """Whether the text is “nothing to report” in any of the community's languages.

    It is always False for a request from an API token, because a token sends no reports.
    """
    return not ctx.request.token and ctx.is_word_for("update", "nothing to report", text)


def check_update_content(ctx: Context, group: Group, content: UpdateContent) -> UpdateContent:
    """Validates the content, and returns it as it will be stored: “nothing to report” becomes ""."""
    if content.objective is not None:
        check_objective(content.objective, find_objectives(ctx.tx, group, ctx.now).keys())
    if says_nothing_to_report(ctx, content.text):
        return replace(content, text="")
    return replace(content, text=check_text(content.text))


def post_text(ctx: Context, group: Group, raw_content: UpdateContent, draft: UpdateDraft | None) -> Reply:
    """Posts an update, marks its `draft` as posted, and returns the receipt.

    If the sender has been asked for the group's report and it is still missing, the receipt offers to use the
    update as that report. “Nothing to report” is then sent as the report itself.
    """
    content = check_update_content(ctx, group, raw_content)
    meeting_awaiting_report = reporting.find_meeting_awaiting_report(ctx, group)
    if meeting_awaiting_report and not content.text:
        empty_report = reporting.send_report(ctx, group, meeting_awaiting_report, ReportContent())
        return show_posted_update(ctx, empty_report)
    require_postable_group(ctx, group)
    # Store the origin, so that later edits of the chat message find the update.
    origin = draft.origin if draft else publishing.find_origin(ctx)
    update = publishing.post_update(ctx, group, content, origin)
    next_group_offer = None
    if draft:
        # A draft that is posted to several groups remembers the first update.
        ctx.tx.update_drafts.mark_posted(draft.id, draft.update_id or update.id)
        next_group_offer = next_group_button(ctx, draft, update)
    if meeting_awaiting_report is None:
        return show_posted_update(ctx, update, next_group_offer)
    args = ("report-from", group.slug, "update", str(update.id))
    as_report_button = ctx.button("Use as report", *args, style=Style.PRIMARY, form=True)
    missing_report_note = ctx.l10n.text("{group}’s report has not been sent yet.", group=group)
    return show_posted_update(ctx, update, missing_report_note, as_report_button, next_group_offer)


def next_group_button(ctx: Context, draft: UpdateDraft, update: Update) -> Button | None:
    """Returns the button that posts the same text to the next group that it names; None if none is left."""
    other_groups = list_further_groups(ctx, update.text, ctx.tx.groups.get(update.group_id))
    group = next((other for other in other_groups if not find_cross_post(ctx, update, other)), None)
    if group is None:
        return None
    return ctx.button("Post this to {group}", "post-update", str(draft.id), group.slug, group=group)


def find_cross_post(ctx: Context, update: Update, group: Group) -> Update | None:
    """Returns the copy of `update` in `group`: an update with the same author and text.

    None if there is none. It searches from one day (`UNPOSTED_REMINDER_DELAY`) before `update` was posted.
    """
    recent_updates = ctx.tx.updates.list_since(update.posted_at - UNPOSTED_REMINDER_DELAY, [group.id])
    for other in recent_updates:
        if other.member_id == update.member_id and other.text == update.text:
            return other
    return None


def show_posted_update(ctx: Context, update: Update, *extras: Text | Button | None) -> Reply:
    """Returns the receipt for a posted update or report. `extras` are further texts and buttons for it."""
    group = ctx.tx.groups.get(update.group_id)
    card = cards.render_post_receipt(
        ctx.tx,
        update,
        ctx.l10n,
        *extras,
        *endorsements.render_endorsed_mandates(ctx.tx, [group], ctx.l10n, ctx.url),
        *update_change_buttons(ctx, update),
    )
    file_ids = list_attached_ids(ctx.tx, Key.UPDATE.of(update.id))
    # `quotes` keeps the receipt up to date if the update changes. `created` is for the web API.
    return Reply(card, quotes=Key.POSTED.of(update.id), file_ids=file_ids, created=Key.UPDATE.of(update.id))


def update_change_buttons(ctx: Context, update: Update, *, is_listed: bool = False) -> tuple[Button, ...]:
    """Returns the buttons with which the sender can change an update, such as *Edit*, *Withdraw* or *Hide*.

    `is_listed` says that the update is one of several in a list. If it is not, the answer to *Withdraw*
    replaces the update's message in a chat, and a file can be added.
    """
    in_place = ctx.in_chat and not is_listed
    takes_files = ctx.stores_files and not is_listed
    return cards.manage_update_buttons(
        ctx.tx, update, ctx.actor, ctx.l10n, in_place=in_place, takes_files=takes_files
    )


def apply_message_edit(ctx: Context, new_content: UpdateContent) -> Reply:
    """Applies the edit of a chat message to the update that was made from it, which stays in its group.

    If that update is not posted yet, it changes the preview. The edit is refused if the update was withdrawn
    or is a report, or if the message became neither an update nor a draft.
    """
    ctx.authorise(Action.TAKE_PART)
    update = ctx.tx.updates.find_by_origin(ctx.member.id, ctx.request.origin)
    if update and update.withdrawn_at is None and not update.is_report:
        content = check_update_content(ctx, ctx.tx.groups.get(update.group_id), new_content)
        content = replace(content, objective=content.objective or update.objective)
        receipt = show_posted_update(ctx, publishing.edit_update(ctx, update, content))
        return replace(receipt, view=replace(receipt.view, title=ctx.l10n.words("Update edited")))
    draft = ctx.tx.update_drafts.find_by_origin(ctx.member.id, ctx.request.origin)
    if update or draft is None or draft.update_id:
        raise build_edit_refusal()
    objective = new_content.objective or draft.content.objective
    content = replace(new_content, text=check_text(new_content.text), objective=objective)
    ctx.tx.update_drafts.change(draft.id, content)
    preview = show_draft(ctx, replace(draft, content=content), choose_group(ctx, content.text))
    # In a private chat, the new preview replaces the earlier one.
    return replace(preview, placement=Replaces()) if ctx.request.conversation.personal else preview


def require_own_draft(ctx: Context, number: str) -> UpdateDraft:
    """Returns the sender's draft with this number, even if it is posted.

    Refuses an unknown or discarded one.
    """
    draft = ctx.tx.update_drafts.get(read_number(number))
    if draft is None or draft.member_id != ctx.member.id or not (draft.text or draft.update_id):
        raise add_write_update_button(ctx, Refusal("This text is no longer available."))
    return draft


@router.command(
    "no-news",
    Action.TAKE_PART,
    hidden=True,
    summary="Reply that your organisation has nothing to report",
    example="no-news {group}",
    params=(OPTIONAL_GROUP_PARAM,),
    title="Nothing to report",
    submit="Nothing to report",
    # Typing this button label also runs the command.
    labels=("Nothing to report",),
)
def post_nothing_to_report(ctx: Context) -> Reply:
    """Records that the sender has nothing to report. It counts as participation, but no channel shows it.

    Without a group, it applies to every group that still needs an update from the sender's organisation for
    the next meeting.
    """
    group = ctx.optional_group()
    next_meeting = next(iter(list_coming_meetings(ctx.tx)), None)
    if group:
        require_postable_group(ctx, group)
    elif not list_sender_groups(ctx):
        refusal = Refusal("You have not joined any groups yet.", remedy="Join a group first.")
        raise refusal.offer("See groups", "groups")
    if ctx.request.is_guess:  # even if nothing will change, because the reply would still say “Noted”
        ctx.confirm(
            ctx.l10n.words("Reply that you have nothing to report?"), yes=ctx.l10n.words("Nothing to report")
        )
    if group:
        groups = [group]
    elif next_meeting:
        groups = list(list_groups_awaiting_update(ctx.tx, ctx.member, next_meeting))
    else:
        groups = []
    for silent_group in groups:
        # Skip a group in which the sender has just posted, as after a double press.
        if ctx.member.id not in ctx.tx.updates.list_author_ids(silent_group.id, ctx.now - DUPLICATE_WINDOW):
            publishing.add_update(ctx, silent_group, UpdateContent())
    participation_note = ctx.muted(
        "This counts as participation. The list of updates will show “Nothing to report” next to your name."
    )
    return ctx.show(
        ctx.l10n.words("Noted: nothing to report"),
        participation_note if groups else None,
        new_update_button(ctx, group),
    )
