"""Commands to write a group's report for the next meeting, and to ask the group for news."""

from __future__ import annotations

from dataclasses import replace

from bot.commands.command import Effect, Param, Takes
from bot.commands.context import Context
from bot.commands.params import GROUP, list_own_groups
from bot.commands.registry import Router
from bot.domain.groups.groups import IN_CHARGE, Group
from bot.domain.groups.reports import ASKED_APART, LONGEST_REPORT, LONGEST_REQUEST, check_links
from bot.domain.groups.updates import ReportContent, ReportState
from bot.domain.keys import join_key
from bot.domain.meetings.meetings import Meeting
from bot.domain.policy import Action, Target
from bot.domain.refusal import Refusal, name_parameter, phrase
from bot.domain.spelling import fold_text
from bot.domain.text_limits import check_length, check_text
from bot.facts.groups import list_reporting_groups, list_roles
from bot.facts.meetings import list_coming_meetings
from bot.facts.prompts import tell
from bot.groups import prompts, publishing, report_drafts
from bot.groups.cards import report_messages
from bot.groups.cards.reports import build_report_form, name_state
from bot.groups.cards.updates import render_update
from bot.groups.commands.new_update import DRAFT, find_draft, is_nothing, list_postable, show_posted
from bot.requests import Reply
from bot.views import Actions, Button, Style

router = Router()


def _list_reported_groups(ctx: Context) -> list[Group]:
    """The groups for which the reader can report. A secretary's own come first."""
    groups = [group for group in list_reporting_groups(ctx.tx) if list_roles(ctx.tx, group, ctx.member)]
    return sorted(groups, key=lambda group: IN_CHARGE.isdisjoint(list_roles(ctx.tx, group, ctx.member)))


REPORTED = replace(
    GROUP, options=lambda ctx: [(g.slug, g.title_in(ctx.language)) for g in _list_reported_groups(ctx)]
)
TEXT = Param("text", Takes.TEXT, "What has happened?", optional=True, shaped=True, limit=LONGEST_REPORT)


@router.command(
    "report",
    Action.BASICS,
    Action.REPORT,
    summary="Write your group’s report for the next meeting, or read it",
    example="report {group} on track: The module was tested in Dakar.",
    params=(replace(GROUP, optional=True), TEXT),
    title="Finish the report",
)
def open_report(ctx: Context) -> Reply:
    """Opens the form, unless state and text are typed. Those who may not write the report get to read it."""
    ctx.authorise(Action.BASICS)
    own = _list_reported_groups(ctx) or [
        g for g in list_reporting_groups(ctx.tx) if g.id in list_own_groups(ctx)
    ]
    group = ctx.optional_group() or (own[0] if len(own) == 1 else None)
    text = ctx.text("text")
    if group is None:
        return _ask_for_group(ctx, own or list_reporting_groups(ctx.tx), text)
    if not text and not ctx.is_allowed(Action.REPORT, Target(group_id=group.id)):
        return _show_report(ctx, group)
    meeting = find_open_meeting(ctx, group)
    if is_nothing(ctx, text):
        return _report_nothing(ctx, group, meeting)
    state, rest = _split_state(ctx, text)
    if not (state and rest):
        return show_report_form(ctx, group, meeting, rest, state)
    draft, _ = report_drafts.find_draft(ctx.tx, group, meeting, ctx.speech)
    return show_posted(
        ctx, publishing.send_report(ctx, group, meeting, replace(draft, text=rest, state=state))
    )


def _split_state(ctx: Context, text: str) -> tuple[ReportState | None, str]:
    """The state before a colon, as in “on track: We met”, and the rest of the text."""
    head, _, rest = text.partition(":")
    speeches = [ctx.speeches(code) for code in ctx.tx.community.languages]
    names = {fold_text(name_state(state, speech)): state for state in ReportState for speech in speeches}
    state = names.get(fold_text(head))
    return state, rest.strip() if state else text


def _ask_for_group(ctx: Context, groups: list[Group], text: str) -> Reply:
    if text and not is_nothing(ctx, text):
        raise Refusal("I find no group called “{words}”.", words=text.split(maxsplit=1)[0]).offer(
            "See groups", "groups"
        )
    buttons = (Button(g.name_in(ctx.language), "report", (g.slug, *filter(None, [text]))) for g in groups)
    return ctx.done("The report of which group?", Actions(tuple(buttons), ctx.speech.words("Choose a group")))


def _show_report(ctx: Context, group: Group) -> Reply:
    meetings = filter(None, (ctx.tx.meetings.next(), ctx.tx.meetings.last()))
    for meeting in meetings:
        if report := ctx.tx.updates.find_report(group.id, meeting.id):
            return Reply(render_update(ctx.tx, report, ctx.speech, ctx.url))
    _require_reporting(ctx, group)
    return ctx.show(
        ctx.speech.words("{group} has no report yet", group=group),
        ctx.speech.text("Its leads write it from the group’s updates."),
        ctx.button("Write an update", "update", group.slug) if group in list_postable(ctx) else None,
        ctx.button("Read updates", "updates", group.slug),
    )


def _require_reporting(ctx: Context, group: Group) -> None:
    if group not in list_reporting_groups(ctx.tx):
        refusal = Refusal("{group} writes no reports.", group=group.title_in(ctx.language))
        raise refusal.offer("Read updates", "updates", group.slug)


def find_open_meeting(ctx: Context, group: Group) -> Meeting:
    """The meeting for which the reader can write a group's report now."""
    ctx.authorise(Action.REPORT, Target(group_id=group.id))
    _require_reporting(ctx, group)
    for meeting in list_coming_meetings(ctx.tx):
        return meeting
    raise Refusal("No meeting is planned.").offer("Write an update", "update", group.slug)


def show_report_form(
    ctx: Context, group: Group, meeting: Meeting, text: str = "", state: ReportState | None = None
) -> Reply:
    """The form with the draft, or with another text instead of the draft's."""
    draft, hint = report_drafts.find_draft(ctx.tx, group, meeting, ctx.speech)
    if text:
        draft = replace(draft, text=check_text(text, LONGEST_REPORT))
        hint = ""
    return Reply(
        build_report_form(group, meeting, replace(draft, state=state or draft.state), hint, ctx.speech)
    )


def _report_nothing(ctx: Context, group: Group, meeting: Meeting) -> Reply:
    """An old button must not replace a report that somebody has sent in the meantime."""
    report = ctx.tx.updates.find_report(group.id, meeting.id)
    if report and report.text:
        raise Refusal("{group} has sent its report.", group=group).offer("Edit", "report", group.slug)
    return show_posted(ctx, publishing.send_report(ctx, group, meeting, ReportContent()))


def refuse_late_change(group: Group, meeting_id: int | None, open_meeting: Meeting) -> None:
    if meeting_id != open_meeting.id:
        refusal = Refusal("The meeting has begun, so its reports cannot change.")
        raise refusal.offer("Write an update", "update", group.slug)


@router.command(
    "send-report",
    Action.REPORT,
    hidden=True,
    summary="Send the form of a report",
    example="send-report {group}",
    params=(
        REPORTED,
        Param("meeting", Takes.NUMBER, "Meeting", optional=True),
        Param("state", Takes.WORD, "How is the group doing?", optional=True),
        TEXT,
        Param("request", Takes.TEXT, "What do you need from the meeting?", optional=True),
        Param("links", Takes.TEXT, "Slides or papers", optional=True),
        Param("keep", Takes.WORD, "Keep as a draft", optional=True),
    ),
    title="Finish the report",
)
def send_report(ctx: Context) -> Reply:
    group = ctx.group()
    meeting = find_open_meeting(ctx, group)
    if not ctx.text("meeting"):
        return show_report_form(ctx, group, meeting)
    refuse_late_change(group, ctx.number("meeting"), meeting)
    if is_nothing(ctx, ctx.text("text")):
        return _report_nothing(ctx, group, meeting)
    content = _read_content(ctx)
    if ctx.text("keep"):
        ctx.tx.report_drafts.save(group.id, meeting.id, content, ctx.member.id)
        finish = ctx.button("Finish the report", "report", group.slug, style=Style.PRIMARY, form=True)
        return ctx.show(ctx.speech.words("Draft kept"), ctx.muted("Nothing is sent yet."), finish)
    with name_parameter("state"):
        if content.state is None:
            raise Refusal("Say how the group is doing.")
    with name_parameter("text"):
        check_text(content.text, LONGEST_REPORT)
    return show_posted(ctx, publishing.send_report(ctx, group, meeting, content))


def _read_content(ctx: Context) -> ReportContent:
    too_long = phrase("Too long: {length} characters of {limit}. Make it shorter.")
    with name_parameter("request"):
        request = check_length(" ".join(ctx.text("request").split()), LONGEST_REQUEST, too_long)
    with name_parameter("links"):
        links = check_links(ctx.text("links"))
    return ReportContent(
        ctx.text("text"), next((s for s in ReportState if s == ctx.text("state")), None), request, links
    )


@router.command(
    "preview-report",
    Action.REPORT,
    hidden=True,
    summary="See a text before it becomes the report",
    example="preview-report {group} The module was tested in Dakar.",
    params=(REPORTED, replace(TEXT, optional=False)),
    title="Finish the report",
)
def preview_report(ctx: Context) -> Reply:
    group = ctx.group()
    find_open_meeting(ctx, group)
    draft = ctx.tx.update_drafts.add(
        ctx.member.id, check_text(ctx.text("text"), LONGEST_REPORT), ctx.request.origin or None
    )
    return Reply(
        report_messages.offer_as_report(draft, group, ctx.speech, can_post=group in list_postable(ctx))
    )


@router.command(
    "report-from",
    Action.REPORT,
    hidden=True,
    effect=Effect.READS,
    summary="Begin the report with a text of yours",
    example="report-from {group} 12",
    params=(
        REPORTED,
        replace(DRAFT, optional=True),
        Param("update", Takes.NUMBER, "Update", optional=True, after="update"),
    ),
    title="Finish the report",
)
def begin_report(ctx: Context) -> Reply:
    group = ctx.group()
    number = ctx.number("update")
    meeting = find_open_meeting(ctx, group)
    draft = None if number else find_draft(ctx, ctx.text("number"))
    update = ctx.tx.updates.get((draft.update_id or 0) if draft else number)
    posted = update.markdown if update and update.withdrawn_at is None else ""
    return show_report_form(ctx, group, meeting, posted or (draft.text if draft else ""))


@router.command(
    "ask for news",
    Action.REPORT,
    summary="Ask the organisations of your group that have not written for news",
    example="ask for news {group}",
    params=(REPORTED,),
    title="Ask for news",
)
def ask_for_news(ctx: Context) -> Reply:
    group = ctx.group()
    meeting = find_open_meeting(ctx, group)
    ctx.tx.groups.lock(group.id)
    asked_at = report_drafts.find_last_request(ctx.tx, group)
    if asked_at and ctx.now < asked_at + ASKED_APART:
        raise Refusal(
            "{group} was asked for news this week.",
            group=group,
            remedy=phrase("You can ask again {at}.", at=asked_at + ASKED_APART),
        )
    silent = {held.member_id for held in report_drafts.list_unheard(ctx.tx, group, meeting)} - {ctx.member.id}
    finish = ctx.button("Finish the report", "report", group.slug, form=True)
    if not silent:
        return ctx.done("There is nobody left to ask", finish)
    key = join_key("news", group.id, ctx.now)
    tell(ctx.tx, key, prompts.NEWS_ASKED, group.id, silent, deadline=meeting.starts_at)
    title = ctx.speech.count_words(
        "I ask {count} person for news", "I ask {count} people for news", len(silent)
    )
    return ctx.show(title, ctx.speech.text("Their updates go into the draft."), finish)
