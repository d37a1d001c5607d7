"""Commands to write a group's report for the next meeting."""

from __future__ import annotations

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
from bot.facts.reports import accepts_reports
from bot.files.attaching import list_attached_ids, list_offered_ids
from bot.groups import publishing, report_drafts
from bot.groups.cards import report_messages
from bot.groups.cards.replies import offer_reply
from bot.groups.cards.reports import name_state, render_copy_warning, render_saved
from bot.groups.cards.update_lists import ROOM, weigh_in_chat
from bot.groups.cards.updates import offer_all, render_update
from bot.groups.commands.new_update import DRAFT, find_draft, is_nothing, show_posted, suggest_writing
from bot.groups.destinations import list_postable
from bot.groups.forms import find_named_group
from bot.requests import Reply
from bot.views import Actions, Button, Card, Form

router = Router()


def _list_reported_groups(ctx: Context) -> list[Group]:
    """The groups for which the reader can report. A secretary's own come first."""
    groups = [
        group for group in list_reporting_groups(ctx.tx) if list_acting_roles(ctx.tx, group, ctx.member)
    ]
    return sorted(
        groups, key=lambda group: OFFICE_ROLES.isdisjoint(list_acting_roles(ctx.tx, group, ctx.member))
    )


REPORTED = replace(
    GROUP_PARAM, options=lambda ctx: [(g.slug, g.title_in(ctx.language)) for g in _list_reported_groups(ctx)]
)
TEXT = Param(
    "text",
    Takes.TEXT,
    "Summary",
    optional=True,
    hint="What are the key points for the meeting?",
    is_rich_text=True,
    limit=MAX_REPORT_LENGTH,
)
LEFT_OUT = "left-out"
"""The form's input with the numbers of the updates that are not attached."""


def _build_typed_form(ctx: Context, values: Mapping[str, str]) -> Form:
    """The report's form, which begins with a typed state and text."""
    group = find_named_group(ctx, values)
    if group is None:
        return build_form(ctx, replace(ctx.command, params=(replace(REPORTED, key=True), TEXT)), values)
    state, text = _split_state(ctx, values.get("text", ""))
    return open_report_form(ctx, group, text, state)


def _require_writable_report(ctx: Context) -> None:
    """Only for the form. Without it, the command can also show a report."""
    group = ctx.optional_group()
    if group and ctx.needs_form:
        find_open_meeting(ctx, group)


@router.command(
    "report",
    Action.SEE,
    Action.REPORT,
    summary="Write or read your group’s report for the next meeting",
    example="report {group} on track: The module was tested in Dakar.",
    params=(replace(REPORTED, optional=True), TEXT),
    title="Finish report",
    submit="Send report",
    form=_build_typed_form,
    is_heading=lambda ctx, words: _split_state(ctx, words)[0] is not None,
    never_asks=True,
    requires=_require_writable_report,
    takes_files=True,
)
def open_report(ctx: Context) -> Reply:
    """Opens the form, unless state and text are typed. Those who may not write the report get to read it."""
    ctx.authorise(Action.SEE)
    own = _list_reported_groups(ctx) or [
        g for g in list_reporting_groups(ctx.tx) if g.id in list_own_group_ids(ctx)
    ]
    group = ctx.optional_group() or (own[0] if len(own) == 1 else None)
    text = ctx.text("text")
    if group is None:
        return _ask_for_group(ctx, own or list_reporting_groups(ctx.tx), text)
    if not text and not ctx.is_allowed(Action.REPORT, Target(group_id=group.id)):
        return _show_report(ctx, group)
    meeting = find_open_meeting(ctx, group)
    ctx.pinned_values["group"] = group.slug
    if is_nothing(ctx, text):
        return show_posted(ctx, publishing.send_report(ctx, group, meeting, ReportContent()))
    state, rest = _split_state(ctx, text)
    if not (state and rest):
        return Reply(open_report_form(ctx, group, rest if state else _keep_subject(ctx, text), state))
    saved = report_drafts.find_saved(ctx.tx, group, meeting)
    content = replace(saved.content if saved else ReportContent(), text=rest, state=state)
    return show_sent(ctx, publishing.send_report(ctx, group, meeting, drop_nothing(ctx, content)))


def _keep_subject(ctx: Context, text: str) -> str:
    """The text with the group's name, if that begins its sentence: “Training is late”."""
    name = ctx.raw_values.get("group", "")
    runs_on = name[:1].isupper() and name[-1:].isalnum() and text[:1].islower()
    return f"{name} {text}" if runs_on and ctx.request.args.line else text


def _split_state(ctx: Context, text: str) -> tuple[ReportState | None, str]:
    """The state before a colon, as in “on track: We met”, and the rest of the text."""
    head, _, rest = text.partition(":")
    localizers = [ctx.localizers(code) for code in ctx.tx.community.languages]
    names = {fold_text(name_state(state, l10n)): state for state in ReportState for l10n in localizers}
    state = names.get(fold_text(head))
    return state, rest.strip() if state else text


def _ask_for_group(ctx: Context, groups: list[Group], text: str) -> Reply:
    if text and not is_nothing(ctx, text):
        raise Refusal("No group called “{words}” was found.", words=text.split(maxsplit=1)[0]).offer(
            "See groups", "groups"
        )
    if not groups:
        raise Refusal("No group needs to write a report.").offer("See groups", "groups")
    if _list_reported_groups(ctx):  # each button would lead to a form
        _find_next_meeting(ctx, None)
    buttons = (Button(g.name_in(ctx.language), "report", (g.slug, *filter(None, [text]))) for g in groups)
    return ctx.done("Which group’s report?", Actions(tuple(buttons), ctx.l10n.words("Choose a group")))


def _show_report(ctx: Context, group: Group) -> Reply:
    meetings = filter(None, (ctx.tx.meetings.current_or_next(), ctx.tx.meetings.current_or_last()))
    for meeting in meetings:
        if report := ctx.tx.updates.find_report(group.id, meeting.id):
            card = render_update(ctx.tx, report, ctx.l10n, ctx.url)
            # *Read all* shows it in parts, if a chat has to shorten this answer.
            read_all = (
                offer_all(report, ctx.l10n) if ctx.in_chat and weigh_in_chat(card.body) > ROOM else None
            )
            return ctx.show(card.title, *card.body, read_all, offer_reply(report, ctx.l10n))
    require_reporting(ctx, group)
    return ctx.show(
        ctx.l10n.words("{group} has no report yet", group=group),
        ctx.l10n.text("The group’s leads write the report, and the group’s updates are attached to it."),
        ctx.button("Write an update", "update", group.slug) if group in list_postable(ctx) else None,
        ctx.button("Read updates", "updates", group.slug),
    )


def require_reporting(ctx: Context, group: Group) -> None:
    if group not in list_reporting_groups(ctx.tx):
        refusal = Refusal("{group} does not send reports.", group=group.title_in(ctx.language))
        raise refusal.offer("Read updates", "updates", group.slug)


def find_open_meeting(ctx: Context, group: Group) -> Meeting:
    """The meeting for which the reader can write a group's report now."""
    ctx.authorise(Action.REPORT, Target(group_id=group.id))
    require_reporting(ctx, group)
    return _find_next_meeting(ctx, group)


def _find_next_meeting(ctx: Context, group: Group | None) -> Meeting:
    for meeting in list_coming_meetings(ctx.tx):
        return meeting
    if ctx.tx.meetings.upcoming():
        raise suggest_writing(
            ctx,
            Refusal("The meeting has already started, and the next one has not been scheduled yet."),
            group,
        )
    raise suggest_writing(ctx, Refusal("No meeting is scheduled."), group)


def open_report_form(
    ctx: Context, group: Group, text: str = "", state: ReportState | None = None, used: int = 0
) -> Form:
    """The form with what is stored. A new text is added below it; the update `used` for that is left out."""
    saved = report_drafts.find_saved(ctx.tx, group, find_open_meeting(ctx, group))
    values = {"group": group.slug}
    if state:
        values["state"] = state.value
    if text:
        values["text"] = _add_text(ctx, saved, check_text(text, MAX_REPORT_LENGTH))
    if used:
        values[LEFT_OUT] = write_left_out({used, *(saved.content.left_out if saved else ())})
    return open_other_form(ctx, "send-report", values)


def write_left_out(numbers: Iterable[int]) -> str:
    return ",".join(map(str, sorted(numbers, reverse=True)))


def _add_text(ctx: Context, saved: SavedReport | None, text: str) -> str:
    if saved is None or saved.content.text in text:
        return text
    both = saved.content.text if text in saved.content.text else f"{saved.content.text}\n\n{text}"
    if len(both) <= MAX_REPORT_LENGTH:
        return both
    ctx.confirm(
        ctx.l10n.words("Replace the existing text with your new text?"),
        ctx.l10n.text("The existing text and the new text together are too long for a report."),
        *render_saved(ctx.tx, saved, ctx.l10n),
        yes=ctx.l10n.words("Use new text"),
    )
    return text


def drop_nothing(ctx: Context, content: ReportContent) -> ReportContent:
    """The words “nothing to report” empty a report, unless it has more that the meeting must see."""
    says_more = content.state in TROUBLED_STATES or content.request or content.links
    return ReportContent() if is_nothing(ctx, content.text) and not says_more else content


def refuse_late_change(ctx: Context, group: Group, meeting_id: int | None) -> None:
    if not accepts_reports(ctx.tx, meeting_id):
        raise suggest_writing(
            ctx, Refusal("The meeting has started, so its reports can no longer be changed."), group
        )


def show_sent(ctx: Context, report: Update) -> Reply:
    posted = show_posted(ctx, report)
    copied = report_drafts.list_copied(ctx.tx, report.group_id, report_drafts.read_sent(ctx.tx, report))
    if isinstance(posted.view, Card):
        return replace(posted, view=posted.view.add_notes(*render_copy_warning(copied, ctx.l10n)))
    return posted


def _require_open_report(ctx: Context) -> None:
    find_open_meeting(ctx, ctx.group())


@router.command(
    "preview-report",
    Action.REPORT,
    hidden=True,
    summary="Preview your text before using it as the report",
    example="preview-report {group} The module was tested in Dakar.",
    params=(REPORTED, replace(TEXT, optional=False, hint="")),
    title="Finish report",
    only_shows=True,
    submit="Preview",
    requires=_require_open_report,
    takes_files=True,
)
def preview_report(ctx: Context) -> Reply:
    group = ctx.group()
    content = UpdateContent(check_text(ctx.text("text"), MAX_REPORT_LENGTH), file_ids=list_offered_ids(ctx))
    draft = ctx.tx.update_drafts.add(ctx.member.id, content, ctx.request.origin or None)
    return Reply(
        report_messages.offer_as_report(draft, group, ctx.l10n, can_post=group in list_postable(ctx))
    )


@router.command(
    "report-from",
    Action.REPORT,
    hidden=True,
    effect=Effect.READS,
    summary="Use a message you have written as the first draft of the report",
    example="report-from {group} 12",
    params=(
        REPORTED,
        replace(DRAFT, optional=True),
        Param("update", Takes.NUMBER, "Update", optional=True, keyword="update"),
    ),
    title="Finish report",
    requires=_require_open_report,
)
def begin_report(ctx: Context) -> Reply:
    """Opens the form with a previewed text or an update; without either, with what is stored."""
    group = ctx.group()
    number = ctx.number("update")
    draft = find_draft(ctx, ctx.text("number")) if ctx.text("number") and not number else None
    update = ctx.tx.updates.get((draft.update_id or 0) if draft else number)
    if update and update.text and update.withdrawn_at is None and not update.is_publication:
        form = open_report_form(ctx, group, update.markdown, used=update.id)
        return Reply(form, file_ids=list_attached_ids(ctx.tx, Key.UPDATE.of(update.id)))
    content = draft.content if draft else UpdateContent()
    return Reply(open_report_form(ctx, group, content.text), file_ids=content.file_ids)
