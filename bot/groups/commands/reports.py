"""Commands to write or read a group's report for the next meeting.

A report has a state (such as “on track”) and a summary, and is stored as a special `Update`. The group's
updates are attached to it, except those that are *left out*. Leads, focal points and secretaries can write it
until the meeting starts. Most paths here end in `open_report_form`, which opens the form of `report_form.py`.
"""

from collections.abc import Iterable, Mapping
from dataclasses import replace

from bot.commands.command import Effect, Param, Takes
from bot.commands.context import Context
from bot.commands.forms import build_form, open_other_form
from bot.commands.params import GROUP_PARAM, list_own_group_ids
from bot.commands.registry import Router
from bot.domain.groups.groups import OFFICE_ROLES, Group
from bot.domain.groups.reports import MAX_REPORT_LENGTH, TROUBLED_STATES, SavedReport
from bot.domain.groups.updates import ReportContent, ReportState, Update, UpdateContent
from bot.domain.keys import Key
from bot.domain.meetings.meetings import Meeting
from bot.domain.policy import Action, Target
from bot.domain.refusal import Refusal
from bot.domain.spelling import fold_text
from bot.domain.text_limits import check_text
from bot.facts.groups import list_acting_roles, list_reporting_groups
from bot.facts.meetings import list_coming_meetings
from bot.facts.privacy import is_hidden, refuse_outsider
from bot.facts.reports import accepts_reports
from bot.files.attaching import list_attached_ids, list_offered_ids
from bot.groups import report_drafts, reporting
from bot.groups.cards import report_messages
from bot.groups.cards.replies import can_reply, reply_button
from bot.groups.cards.reports import name_report_state, render_copy_warning, render_saved_report
from bot.groups.cards.update_lists import MAX_LIST_WEIGHT, weigh_in_chat
from bot.groups.cards.updates import read_more_button, render_update
from bot.groups.commands.new_update import (
    DRAFT_PARAM,
    add_write_update_button,
    require_own_draft,
    says_nothing_to_report,
    show_posted_update,
)
from bot.groups.destinations import list_sender_groups
from bot.groups.forms import find_named_group
from bot.groups.publishing import find_origin
from bot.requests import Reply
from bot.views import Actions, Button, Card, Form

router = Router()


def _list_reportable_groups(ctx: Context) -> list[Group]:
    """Returns the groups whose report the sender can write, as a lead, co-lead, focal point or secretary.

    A secretary can write all of them. The groups in which they also have one of the other three roles
    (`OFFICE_ROLES`) come first.
    """
    groups = [
        group
        for group in list_reporting_groups(ctx.tx)
        if list_acting_roles(ctx.tx, group, ctx.member) and not is_hidden(ctx.tx, group)
    ]
    return sorted(
        groups, key=lambda group: OFFICE_ROLES.isdisjoint(list_acting_roles(ctx.tx, group, ctx.member))
    )


REPORTING_GROUP_PARAM = replace(
    GROUP_PARAM,
    options=lambda ctx: [(g.slug, g.title_in(ctx.language)) for g in _list_reportable_groups(ctx)],
)
SUMMARY_PARAM = Param(
    "text",
    Takes.TEXT,
    "Summary",
    optional=True,
    hint="What are the key points for the meeting?",
    is_rich_text=True,
    limit=MAX_REPORT_LENGTH,
)
LEFT_OUT_FIELD = "left-out"
"""The form's input with the ids of the updates that are not attached to the report."""


def _build_typed_form(ctx: Context, values: Mapping[str, str]) -> Form:
    """Builds the report's form with the typed state and text filled in. Without a group, it asks for one."""
    group = find_named_group(ctx, values)
    if group is None:
        return build_form(
            ctx,
            replace(ctx.command, params=(replace(REPORTING_GROUP_PARAM, key=True), SUMMARY_PARAM)),
            values,
        )
    state, text = _split_state(ctx, values.get("text", ""))
    return open_report_form(ctx, group, text, state)


def _require_writable_report(ctx: Context) -> None:
    """Refuses to open the form unless the sender can write the report now.

    Other requests pass, because the command also shows a report to people who may only read it.
    """
    group = ctx.optional_group()
    if group and ctx.needs_form:
        require_report_meeting(ctx, group)


@router.command(
    "report",
    Action.SEE,
    Action.REPORT,
    summary="Write or read your group’s report for the next meeting",
    example="report {group} on track: The module was tested in Dakar.",
    params=(replace(REPORTING_GROUP_PARAM, optional=True), SUMMARY_PARAM),
    title="Finish report",
    submit="Send report",
    form=_build_typed_form,
    # Tells the parser that the words before a colon, such as “on track”, are not free text.
    is_heading=lambda ctx, words: _find_state(ctx, words) is not None,
    never_asks=True,
    requires=_require_writable_report,
    admits_outsiders=True,
    takes_files=True,
)
def write_or_show_report(ctx: Context) -> Reply:
    """Sends the report if both a state and a text are typed, and otherwise opens the form.

    “Nothing to report” is also sent without the form. A sender who may not write the report sees it instead.
    """
    ctx.authorise(Action.SEE)
    own_groups = _list_reportable_groups(ctx) or [
        g for g in list_reporting_groups(ctx.tx) if g.id in list_own_group_ids(ctx)
    ]
    group = ctx.optional_group() or (own_groups[0] if len(own_groups) == 1 else None)
    text = ctx.text("text")
    if group is None:
        return _ask_for_group(ctx, own_groups or list_reporting_groups(ctx.tx), text)
    may_write = ctx.is_allowed(Action.REPORT, Target(group_id=group.id)) and not is_hidden(ctx.tx, group)
    if not text and not may_write:
        return _show_report(ctx, group)
    meeting = require_report_meeting(ctx, group)
    ctx.pinned_values["group"] = group.slug  # if the sender has to confirm, the button names this group
    if says_nothing_to_report(ctx, text):
        return show_posted_update(ctx, reporting.send_report(ctx, group, meeting, ReportContent()))
    state, summary = _split_state(ctx, text)
    if not (state and summary):
        form_text = summary if state else _restore_group_name(ctx, text)
        return Reply(open_report_form(ctx, group, form_text, state))
    saved_report = report_drafts.find_saved_report(ctx.tx, group, meeting)
    saved_content = saved_report.content if saved_report else ReportContent()
    content = clear_if_nothing_to_report(ctx, replace(saved_content, text=summary, state=state))
    return show_sent_report(ctx, reporting.send_report(ctx, group, meeting, content))


def _restore_group_name(ctx: Context, text: str) -> str:
    """Puts the group's name back in front of the text if it was the beginning of the sentence.

    In “report Training is late”, parsing takes “Training” as the group, and leaves only “is late”.
    """
    name = ctx.raw_values.get("group", "")
    continues_sentence = name[:1].isupper() and name[-1:].isalnum() and text[:1].islower()
    is_typed = bool(ctx.request.args.line)
    return f"{name} {text}" if continues_sentence and is_typed else text


def _split_state(ctx: Context, text: str) -> tuple[ReportState | None, str]:
    """Splits a text such as “on track: We met” into the state and the rest.

    If it does not begin with a state, returns None and the whole text.
    """
    state = _find_state(ctx, text)
    if state is None:
        return None, text
    _, _, rest = text.partition(":")
    return state, rest.strip()


def _find_state(ctx: Context, text: str) -> ReportState | None:
    """Returns the state that the text up to its first colon names in any language of the community."""
    heading, _, _ = text.partition(":")
    localizers = [ctx.localizers(code) for code in ctx.tx.community.languages]
    states_by_name = {
        fold_text(name_report_state(state, l10n)): state for state in ReportState for l10n in localizers
    }
    return states_by_name.get(fold_text(heading))


def _ask_for_group(ctx: Context, groups: list[Group], text: str) -> Reply:
    """Asks which group's report is meant.

    If a text was typed, its first word is refused as an unknown group.
    """
    if text and not says_nothing_to_report(ctx, text):
        first_word = text.split(maxsplit=1)[0]
        raise Refusal("No group called “{words}” was found.", words=first_word).offer("See groups", "groups")
    if not groups:
        raise Refusal("No group needs to write a report.").offer("See groups", "groups")
    # Each button would lead to a form, so refuse now if there is no meeting to report to.
    if _list_reportable_groups(ctx):
        _require_next_meeting(ctx, group=None)
    # The buttons pass on the text, which can only be “nothing to report” here.
    buttons = (Button(g.name_in(ctx.language), "report", (g.slug, *filter(None, [text]))) for g in groups)
    return ctx.done("Which group’s report?", Actions(tuple(buttons), ctx.l10n.words("Choose a group")))


def _show_report(ctx: Context, group: Group) -> Reply:
    """Shows the group's report for the next meeting, or else that for the last one."""
    meetings = filter(None, (ctx.tx.meetings.current_or_next(), ctx.tx.meetings.current_or_last()))
    for meeting in meetings:
        if report := ctx.tx.updates.find_report(group.id, meeting.id):
            card = render_update(ctx.tx, report, ctx.l10n, ctx.url)
            # If a chat has to shorten this answer, *Read all* shows the report in parts. The *weight* is the
            # estimated number of characters in the chat message.
            is_too_long = ctx.in_chat and weigh_in_chat(card.body) > MAX_LIST_WEIGHT
            read_all_button = read_more_button(report, ctx.l10n) if is_too_long else None
            answer_button = reply_button(report, ctx.l10n) if can_reply(ctx.tx, report) else None
            return ctx.show(card.title, *card.body, read_all_button, answer_button)
    require_reporting_group(ctx, group)
    if group.is_private:
        return ctx.show(ctx.l10n.words("{group} has no report yet", group=group))
    return ctx.show(
        ctx.l10n.words("{group} has no report yet", group=group),
        ctx.l10n.text("The group’s leads write the report, and the group’s updates are attached to it."),
        ctx.button("Write an update", "update", group.slug) if group in list_sender_groups(ctx) else None,
        ctx.button("Read updates", "updates", group.slug),
    )


def require_reporting_group(ctx: Context, group: Group) -> None:
    """Refuses a group that does not send reports to meetings."""
    if group not in list_reporting_groups(ctx.tx):
        refusal = Refusal("{group} does not send reports.", group=group.title_in(ctx.language))
        raise refusal.offer("Read updates", "updates", group.slug)


def require_report_meeting(ctx: Context, group: Group) -> Meeting:
    """Returns the meeting for which the sender can write the group's report now, and refuses otherwise."""
    refuse_outsider(ctx.tx, group)
    ctx.authorise(Action.REPORT, Target(group_id=group.id))
    require_reporting_group(ctx, group)
    return _require_next_meeting(ctx, group)


def _require_next_meeting(ctx: Context, group: Group | None) -> Meeting:
    """Returns the next meeting that has not started. The refusal offers to write an update in `group`."""
    if coming_meetings := list_coming_meetings(ctx.tx):
        return coming_meetings[0]
    if ctx.tx.meetings.upcoming():  # this also lists a meeting that is in progress
        refusal = Refusal("The meeting has already started, and the next one has not been scheduled yet.")
        raise add_write_update_button(ctx, refusal, group)
    raise add_write_update_button(ctx, Refusal("No meeting is scheduled."), group)


def open_report_form(
    ctx: Context, group: Group, text: str = "", state: ReportState | None = None, source_update_id: int = 0
) -> Form:
    """Returns the report's form with the saved values, and with `text` added below the saved summary.

    If that text was taken from an update, `source_update_id` names it, and it is left out of the attached
    updates.
    """
    saved_report = report_drafts.find_saved_report(ctx.tx, group, require_report_meeting(ctx, group))
    values = {"group": group.slug}
    if state:
        values["state"] = state.value
    if text:
        values["text"] = _append_to_summary(ctx, saved_report, check_text(text, MAX_REPORT_LENGTH))
    if source_update_id:
        already_left_out = saved_report.content.left_out if saved_report else ()
        values[LEFT_OUT_FIELD] = format_left_out({source_update_id, *already_left_out})
    return open_other_form(ctx, "send-report", values)


def format_left_out(update_ids: Iterable[int]) -> str:
    """Formats update ids as the value of `LEFT_OUT_FIELD`."""
    return ",".join(map(str, sorted(update_ids, reverse=True)))


def _append_to_summary(ctx: Context, saved_report: SavedReport | None, text: str) -> str:
    """Returns the saved summary followed by `text`, or just one of them if it contains the other.

    If they are too long together, it asks whether `text` should replace the summary.
    """
    if saved_report is None or saved_report.content.text in text:
        return text
    summary = saved_report.content.text
    combined = summary if text in summary else f"{summary}\n\n{text}"
    if len(combined) <= MAX_REPORT_LENGTH:
        return combined
    ctx.confirm(
        ctx.l10n.words("Replace the existing text with your new text?"),
        ctx.l10n.text("The existing text and the new text together are too long for a report."),
        *render_saved_report(ctx.tx, saved_report, ctx.l10n),
        yes=ctx.l10n.words("Use new text"),
    )
    return text


def clear_if_nothing_to_report(ctx: Context, content: ReportContent) -> ReportContent:
    """Returns an empty report if the summary is “nothing to report”, and otherwise `content`.

    A report is not emptied if it has more that the meeting must see: a request, links, or a state of trouble.
    """
    says_more = content.state in TROUBLED_STATES or content.request or content.links
    return ReportContent() if says_nothing_to_report(ctx, content.text) and not says_more else content


def refuse_late_change(ctx: Context, group: Group, meeting_id: int | None) -> None:
    """Refuses if this meeting no longer takes reports, because it has started."""
    if not accepts_reports(ctx.tx, meeting_id):
        raise add_write_update_button(
            ctx, Refusal("The meeting has started, so its reports can no longer be changed."), group
        )


def show_sent_report(ctx: Context, report: Update) -> Reply:
    """Returns the receipt for a sent report, with a warning if its summary repeats the text of updates."""
    receipt = show_posted_update(ctx, report)
    copied_updates = report_drafts.list_copied_updates(
        ctx.tx, report.group_id, report_drafts.read_sent_report(ctx.tx, report)
    )
    if isinstance(receipt.view, Card):
        return replace(receipt, view=receipt.view.add_notes(*render_copy_warning(copied_updates, ctx.l10n)))
    return receipt


def _require_open_report(ctx: Context) -> None:
    require_report_meeting(ctx, ctx.group())


@router.command(
    "preview-report",
    Action.REPORT,
    hidden=True,
    summary="Preview your text before using it as the report",
    example="preview-report {group} The module was tested in Dakar.",
    params=(REPORTING_GROUP_PARAM, replace(SUMMARY_PARAM, optional=False, hint="")),
    title="Finish report",
    # It stores only a preview, so a guessed command needs no confirmation.
    only_shows=True,
    submit="Preview",
    requires=_require_open_report,
    takes_files=True,
)
def preview_report(ctx: Context) -> Reply:
    """Stores the text as a draft of an update, and offers to use it as the report."""
    group = ctx.group()
    content = UpdateContent(check_text(ctx.text("text"), MAX_REPORT_LENGTH), file_ids=list_offered_ids(ctx))
    draft = ctx.tx.update_drafts.add(ctx.member.id, content, find_origin(ctx))
    return Reply(
        report_messages.render_report_preview(
            draft, group, ctx.l10n, can_post=group in list_sender_groups(ctx)
        )
    )


@router.command(
    "report-from",
    Action.REPORT,
    hidden=True,
    effect=Effect.READS,
    summary="Use a message you have written as the first draft of the report",
    example="report-from {group} 12",
    params=(
        REPORTING_GROUP_PARAM,
        replace(DRAFT_PARAM, optional=True),
        Param("update", Takes.NUMBER, "Update", optional=True, keyword="update"),
    ),
    title="Finish report",
    requires=_require_open_report,
)
def begin_report(ctx: Context) -> Reply:
    """Opens the report's form, and adds the text of a previewed draft or of an update if one is given.

    The argument “number” names the draft. The post about a published output (`is_publication`) is not used.
    """
    group = ctx.group()
    update_id = ctx.number("update")
    draft = None
    if ctx.text("number") and not update_id:
        draft = require_own_draft(ctx, ctx.text("number"))
        # A draft that has been posted has no text of its own any more, so use the update that it became.
        update_id = draft.update_id or 0
    update = ctx.tx.updates.get(update_id)  # None for 0
    if update and update.text and update.withdrawn_at is None and not update.is_publication:
        form = open_report_form(ctx, group, update.markdown, source_update_id=update.id)
        return Reply(form, file_ids=list_attached_ids(ctx.tx, Key.UPDATE.of(update.id)))
    content = draft.content if draft else UpdateContent()
    return Reply(open_report_form(ctx, group, content.text), file_ids=content.file_ids)
