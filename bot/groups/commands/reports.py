"""Commands to write a group's report for the next meeting."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace

from bot.commands.command import Effect, Param, Saved, Takes
from bot.commands.context import Context
from bot.commands.forms import build_form, open_other_form
from bot.commands.params import GROUP, list_own_groups
from bot.commands.registry import Router
from bot.commands.seen_values import SEEN
from bot.domain.groups.groups import IN_CHARGE, Group
from bot.domain.groups.reports import LONGEST_REPORT, LONGEST_REQUEST, TROUBLED, SavedReport, check_links
from bot.domain.groups.updates import ReportContent, ReportState
from bot.domain.meetings.meetings import Meeting
from bot.domain.policy import Action, Target
from bot.domain.refusal import Refusal, name_parameter, phrase
from bot.domain.spelling import fold_text
from bot.domain.text_limits import check_length, check_text
from bot.facts.groups import list_reporting_groups, list_roles
from bot.facts.meetings import list_coming_meetings
from bot.groups import publishing, report_drafts
from bot.groups.cards import report_messages
from bot.groups.cards.reports import name_state, render_saved
from bot.groups.cards.updates import render_update
from bot.groups.commands.new_update import DRAFT, find_draft, is_nothing, list_postable, show_posted
from bot.groups.forms import find_named_group
from bot.requests import Reply
from bot.views import Actions, Button, Form, Style

router = Router()


def _list_reported_groups(ctx: Context) -> list[Group]:
    """The groups for which the reader can report. A secretary's own come first."""
    groups = [group for group in list_reporting_groups(ctx.tx) if list_roles(ctx.tx, group, ctx.member)]
    return sorted(groups, key=lambda group: IN_CHARGE.isdisjoint(list_roles(ctx.tx, group, ctx.member)))


REPORTED = replace(
    GROUP, options=lambda ctx: [(g.slug, g.title_in(ctx.language)) for g in _list_reported_groups(ctx)]
)
TEXT = Param("text", Takes.TEXT, "What has happened?", optional=True, shaped=True, limit=LONGEST_REPORT)
STATE = Param(
    "state",
    Takes.WORD,
    "How is the group doing?",
    optional=True,
    options=lambda ctx: [(state.value, name_state(state, ctx.speech)) for state in ReportState],
)
REQUEST = Param(
    "request", Takes.TEXT, "What do you need from the meeting?", optional=True, limit=LONGEST_REQUEST
)
LINKS = Param("links", Takes.TEXT, "Slides or papers", optional=True, hint="One link per line")
KEEP = Param(
    "keep",
    Takes.WORD,
    "Not ready yet?",
    optional=True,
    several=True,
    options=lambda ctx: [("yes", ctx.speech.words("Keep as a draft"))],
)


def _build_typed_form(ctx: Context, values: Mapping[str, str]) -> Form:
    """The report's form, which begins with a typed state and text."""
    group = find_named_group(ctx, values)
    if group is None:
        return build_form(ctx, replace(ctx.command, params=(replace(REPORTED, key=True), TEXT)), values)
    state, text = _split_state(ctx, values.get("text", ""))
    return open_report_form(ctx, group, text, state)


@router.command(
    "report",
    Action.BASICS,
    Action.REPORT,
    summary="Write your group’s report for the next meeting, or read it",
    example="report {group} on track: The module was tested in Dakar.",
    params=(replace(GROUP, optional=True), TEXT),
    title="Finish the report",
    submit="Send the report",
    form=_build_typed_form,
    is_heading=lambda ctx, words: _split_state(ctx, words)[0] is not None,
    never_asks=True,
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
    ctx.exact["group"] = group.slug
    if is_nothing(ctx, text):
        return show_posted(ctx, publishing.send_report(ctx, group, meeting, ReportContent()))
    state, rest = _split_state(ctx, text)
    if not (state and rest):
        return Reply(open_report_form(ctx, group, rest, state))
    saved = _find_saved(ctx, group, meeting)
    content = replace(saved.content if saved else ReportContent(), text=rest, state=state)
    return show_posted(ctx, publishing.send_report(ctx, group, meeting, drop_nothing(ctx, content)))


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


def open_report_form(ctx: Context, group: Group, text: str = "", state: ReportState | None = None) -> Form:
    """The form with what is stored. A new text is added below the stored one."""
    saved = _find_saved(ctx, group, find_open_meeting(ctx, group))
    values = {"group": group.slug}
    if state:
        values["state"] = state.value
    if text:
        values["text"] = _add_text(ctx, saved, check_text(text, LONGEST_REPORT))
    return open_other_form(ctx, "send-report", values)


def _add_text(ctx: Context, saved: SavedReport | None, text: str) -> str:
    if saved is None or saved.content.text in text:
        return text
    both = saved.content.text if text in saved.content.text else f"{saved.content.text}\n\n{text}"
    if len(both) <= LONGEST_REPORT:
        return both
    ctx.confirm(
        ctx.speech.words("Begin again with the new text?"),
        ctx.speech.text("Both texts together are too long for a report."),
        *render_saved(ctx.tx, saved, ctx.speech),
        yes=ctx.speech.words("Use the new text"),
    )
    return text


def _find_saved(ctx: Context, group: Group, meeting: Meeting) -> SavedReport | None:
    """What the form changes: the kept draft, otherwise the sent report."""
    return next(iter(report_drafts.list_saved(ctx.tx, group, meeting)), None)


def drop_nothing(ctx: Context, content: ReportContent) -> ReportContent:
    """Stores “nothing to report” without a text, unless the report has more that the meeting must see."""
    says_more = content.state in TROUBLED or content.request or content.links
    return replace(content, text="") if is_nothing(ctx, content.text) and not says_more else content


def refuse_late_change(group: Group, meeting_id: int | None, open_meeting: Meeting) -> None:
    if meeting_id != open_meeting.id:
        refusal = Refusal("The meeting has begun, so its reports cannot change.")
        raise refusal.offer("Write an update", "update", group.slug)


def _find_form_meeting(ctx: Context) -> Meeting:
    """The meeting of the report's form, if that has not begun."""
    meeting = find_open_meeting(ctx, ctx.group())
    if ctx.text("meeting"):
        refuse_late_change(ctx.group(), ctx.number("meeting"), meeting)
    return meeting


def _read_saved_report(ctx: Context) -> Saved:
    """A text that Plenary proposes is not stored, so a new update does not count as somebody's change."""
    saved = _find_saved(ctx, ctx.group(), _find_form_meeting(ctx))
    content = saved.content if saved else ReportContent()
    values = {
        "state": content.state.value if content.state else "",
        "text": content.text,
        "request": content.request,
        "links": "\n".join(content.links),
    }
    if saved is None:
        return Saved(values, is_draft=True)
    if not (content.text or saved.is_draft):
        values["text"] = ctx.speech.name("update", "nothing to report")
    return Saved(values, ctx.tx.people.member(saved.member_id).name, saved.at, saved.is_draft)


def _build_report_form(ctx: Context, values: Mapping[str, str]) -> Form:
    """The one form for a report, in chats and on its page. A draft needs neither a state nor a text."""
    if "group" not in ctx.values:
        return build_form(ctx, ctx.command, values)
    group = ctx.group()
    meeting = _find_form_meeting(ctx)
    text, hint = _explain_text(ctx, meeting, values.get("text", ""))
    params = tuple(replace(p, optional=False) if p in (STATE, TEXT) else p for p in ctx.command.params)
    intro = ctx.speech.text("{group}’s report for {meeting}", group=group, meeting=meeting)
    shown = {**values, "group": group.slug, "meeting": str(meeting.id), "text": text}
    form = build_form(ctx, replace(ctx.command, params=params), shown, (intro,))
    inputs = (replace(field, hint=hint) if field.name == TEXT.name else field for field in form.inputs)
    return replace(form, inputs=tuple(inputs))


def _explain_text(ctx: Context, meeting: Meeting, text: str) -> tuple[str, str]:
    """The text with which the form begins, and a sentence that says where it comes from."""
    saved = _find_saved(ctx, ctx.group(), meeting)
    if saved is None:
        return (text, "") if text else report_drafts.propose_text(ctx.tx, ctx.group(), meeting, ctx.speech)
    if saved.is_draft:
        return text, ctx.speech.words("Your draft is not sent yet.")
    return text, ctx.speech.words("You can change it until the meeting begins.")


@router.command(
    "send-report",
    Action.REPORT,
    hidden=True,
    summary="Send the form of a report",
    example="send-report {group}",
    params=(
        replace(REPORTED, key=True),
        Param("meeting", Takes.NUMBER, "Meeting", optional=True, key=True),
        STATE,
        TEXT,
        REQUEST,
        LINKS,
        KEEP,
    ),
    title="Finish the report",
    submit="Send the report",
    stored=_read_saved_report,
    form=_build_report_form,
    never_asks=True,
)
def send_report(ctx: Context) -> Reply:
    group = ctx.group()
    meeting = _find_form_meeting(ctx)
    if not ctx.text("meeting"):
        return Reply(open_report_form(ctx, group, ctx.text("text"), _read_state(ctx)))
    content = _read_content(ctx)
    known = _list_known(ctx, group, meeting)
    if ctx.text("keep"):
        publishing.keep_draft(ctx, group, meeting, content, known)
        finish = ctx.button("Finish the report", "report", group.slug, style=Style.PRIMARY, form=True)
        return ctx.show(ctx.speech.words("Draft kept"), ctx.muted("Nothing is sent yet."), finish)
    content = drop_nothing(ctx, content)
    if content.text or not is_nothing(ctx, ctx.text("text")):
        _require_state_and_text(content)
    return show_posted(ctx, publishing.send_report(ctx, group, meeting, content, known))


def _list_known(ctx: Context, group: Group, meeting: Meeting) -> list[ReportContent]:
    """What the sender means to replace. Forms of earlier versions do not say what they have shown."""
    saved = report_drafts.list_saved(ctx.tx, group, meeting)
    has_seen = SEEN in ctx.request.args.fields
    return [one.content for one in saved if has_seen or one.member_id == ctx.member.id]


def _require_state_and_text(content: ReportContent) -> None:
    with name_parameter("state"):
        if content.state is None:
            raise Refusal("Say how the group is doing.")
    with name_parameter("text"):
        check_text(content.text, LONGEST_REPORT)


def _read_state(ctx: Context) -> ReportState | None:
    return next((state for state in ReportState if state == ctx.text("state")), None)


def _read_content(ctx: Context) -> ReportContent:
    too_long = phrase("Too long: {length} characters of {limit}. Make it shorter.")
    with name_parameter("request"):
        request = check_length(" ".join(ctx.text("request").split()), LONGEST_REQUEST, too_long)
    with name_parameter("links"):
        links = check_links(ctx.text("links"))
    return ReportContent(ctx.text("text"), _read_state(ctx), request, links)


@router.command(
    "preview-report",
    Action.REPORT,
    hidden=True,
    summary="See a text before it becomes the report",
    example="preview-report {group} The module was tested in Dakar.",
    params=(REPORTED, replace(TEXT, optional=False)),
    title="Finish the report",
    only_shows=True,
    submit="Preview",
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
    """Opens the form with a previewed text or an update; without either, with what is stored."""
    group = ctx.group()
    number = ctx.number("update")
    draft = find_draft(ctx, ctx.text("number")) if ctx.text("number") and not number else None
    update = ctx.tx.updates.get((draft.update_id or 0) if draft else number)
    posted = update.markdown if update and update.withdrawn_at is None else ""
    return Reply(open_report_form(ctx, group, posted or (draft.text if draft else "")))
