"""The form for a group's report, which chats and the web page share, and the command that receives it.

A report tells the next meeting how a group is doing. It has a state (such as “on track”), a summary, a
request to the meeting, and links. The group's updates for that period are *attached* to it, unless the writer
leaves them out. The *saved* report, which the form edits, is the draft if there is one, and otherwise the
report that was sent.
"""

from collections.abc import Iterator, Mapping
from dataclasses import replace

from bot.commands.command import Param, StoredValues, Takes
from bot.commands.context import Context
from bot.commands.forms import build_form
from bot.commands.registry import Router
from bot.commands.seen_values import SEEN_DIGESTS_FIELD
from bot.domain.groups.groups import Group
from bot.domain.groups.reports import MAX_REPORT_REQUEST_LENGTH, SavedReport, check_links
from bot.domain.groups.updates import ReportContent, ReportState, Update
from bot.domain.instants import to_local
from bot.domain.meetings.meetings import Meeting
from bot.domain.policy import Action
from bot.domain.refusal import Refusal, blame_parameter, phrase
from bot.domain.text_limits import check_length
from bot.facts.reports import find_period_start, list_attachable_updates
from bot.groups import reporting
from bot.groups.cards import reports as cards
from bot.groups.commands import reports
from bot.groups.commands.new_update import says_nothing_to_report
from bot.groups.commands.reports import LEFT_OUT_FIELD, REPORTING_GROUP_PARAM, SUMMARY_PARAM
from bot.groups.report_drafts import find_saved_report, list_copied_updates, list_saved_reports
from bot.requests import Reply
from bot.views import Element, Form, Input, Link, Several, Style, Text, plain

router = Router()

MAX_SUMMARY_LENGTH_IN_CHAT = 6000
"""The number of characters that a form can hold on every chat platform.

A longer summary is edited on the web page.
"""
MAX_UPDATE_OPTIONS_IN_CHAT = 50
MAX_UPDATE_OPTIONS_ON_PAGE = 100
"""How many of the latest updates the form offers to leave out."""
OPTION_EXCERPT_LENGTH = 55
"""The number of characters of an update that its option shows, after the date."""


def _list_update_options(ctx: Context) -> list[tuple[str, str]]:
    """Returns the latest updates as the options of the input “Updates to leave out”.

    Older ones are included if they are already left out, because saving the form would otherwise attach them.
    """
    if "group" not in ctx.values:
        return []
    meeting = _require_meeting(ctx)
    left_out = _read_saved_content(ctx, meeting).left_out
    limit = MAX_UPDATE_OPTIONS_IN_CHAT if ctx.in_chat else MAX_UPDATE_OPTIONS_ON_PAGE
    return [
        (str(update.id), _format_option_label(ctx, update))
        for index, update in enumerate(list_attachable_updates(ctx.tx, ctx.group(), meeting))
        if index < limit or update.id in left_out
    ]


def _format_option_label(ctx: Context, update: Update) -> str:
    day = cards.format_posting_day(ctx.tx, update, ctx.l10n)
    excerpt = ctx.l10n.prose(update.markdown).excerpt(OPTION_EXCERPT_LENGTH)
    return f"{day} · {excerpt}"


STATE_PARAM = Param(
    "state",
    Takes.WORD,
    "How is the group doing?",
    optional=True,
    options=lambda ctx: [(state.value, cards.name_report_state(state, ctx.l10n)) for state in ReportState],
)
REQUEST_PARAM = Param(
    "request",
    Takes.TEXT,
    "What do you need from the meeting?",
    optional=True,
    limit=MAX_REPORT_REQUEST_LENGTH,
)
LINKS_PARAM = Param(
    "links", Takes.TEXT, "Slides or papers", optional=True, hint="One link per line", is_rare=True
)
SAVE_DRAFT_PARAM = Param(
    "keep",
    Takes.WORD,
    "Not ready yet?",
    optional=True,
    allows_several=True,
    is_rare=True,
    options=lambda ctx: [("yes", ctx.l10n.words("Save draft"))],
)
LEFT_OUT_PARAM = Param(
    LEFT_OUT_FIELD,
    Takes.WORD,
    "Updates to leave out",
    optional=True,
    allows_several=True,
    options=_list_update_options,
)


def _require_meeting(ctx: Context) -> Meeting:
    """Returns the meeting that the report is for.

    Refuses if the sender cannot write the report, or if the meeting for which the form was opened has
    started.
    """
    meeting = reports.require_report_meeting(ctx, ctx.group())
    if ctx.text("meeting"):
        reports.refuse_late_change(ctx, ctx.group(), ctx.number("meeting"))
    return meeting


def _read_saved_content(ctx: Context, meeting: Meeting) -> ReportContent:
    saved = find_saved_report(ctx.tx, ctx.group(), meeting)
    return saved.content if saved else ReportContent()


def _is_given(ctx: Context, name: str) -> bool:
    """Whether the request has a value for this input, even an empty one.

    Otherwise the stored value is kept.
    """
    return name in ctx.request.args.by_name or bool(ctx.raw_values.get(name))


def _read_saved_report(ctx: Context) -> StoredValues:
    """Returns the saved report as the form's initial values.

    A summary that is too long for a chat is omitted, and the form then has no input for it.
    """
    saved = find_saved_report(ctx.tx, ctx.group(), _require_meeting(ctx))
    content = saved.content if saved else ReportContent()
    values = {
        "state": content.state.value if content.state else "",
        "text": content.text,
        "request": content.request,
        "links": "\n".join(content.links),
        LEFT_OUT_FIELD: reports.format_left_out(content.left_out),
    }
    is_too_long = ctx.in_chat and len(content.text) > MAX_SUMMARY_LENGTH_IN_CHAT
    can_edit_in_browser = ctx.has_pages
    if is_too_long and can_edit_in_browser and not _is_given(ctx, "text"):
        del values["text"]
    if saved is None:
        return StoredValues(values, is_draft=True)
    return StoredValues(values, ctx.tx.people.member(saved.member_id).name, saved.at, saved.is_draft)


def _build_form(ctx: Context, values: Mapping[str, str]) -> Form:
    if "group" not in ctx.values:
        return build_form(ctx, ctx.command, values)
    group = ctx.group()
    meeting = _require_meeting(ctx)
    update_options = _list_update_options(ctx)
    has_text = "text" in values  # `_read_saved_report` omits a summary that is too long
    params = _list_form_params(ctx, update_options, has_text=has_text)
    saved_report = find_saved_report(ctx.tx, group, meeting)
    attached_note = _render_attached_note(ctx, meeting, values)
    intro = list(_render_saved_notes(ctx, saved_report, has_text=has_text))
    if not update_options:  # with options, the note is the hint of “Updates to leave out”
        intro.append(attached_note)
    intro.append(_render_visibility_note(ctx))
    initial_values = {**values, "group": group.slug, "meeting": str(meeting.id)}
    form = build_form(ctx, replace(ctx.command, params=params), initial_values, tuple(intro))
    inputs = tuple(_adjust_left_out_input(ctx, field, attached_note) for field in form.inputs)
    return replace(form, title=ctx.l10n.words("{group}’s report", group=group), inputs=inputs)


def _list_form_params(
    ctx: Context, update_options: list[tuple[str, str]], *, has_text: bool
) -> tuple[Param, ...]:
    params = [param for param in ctx.command.params if param.key]  # the hidden fields: group and meeting
    params.append(replace(STATE_PARAM, optional=False))
    if has_text:
        params.append(SUMMARY_PARAM)
    params.append(REQUEST_PARAM)
    if update_options:
        params.append(replace(LEFT_OUT_PARAM, options=lambda _: update_options))
    return (*params, LINKS_PARAM, SAVE_DRAFT_PARAM)


def _adjust_left_out_input(ctx: Context, field: Input, hint: Text) -> Input:
    """Gives the input “Updates to leave out” its hint, and makes it a drop-down menu in a chat.

    Other inputs stay as they are.
    """
    if isinstance(field, Several) and field.name == LEFT_OUT_FIELD:
        return replace(field, hint=plain(hint.spans), menu=ctx.l10n.words("Choose updates"))
    return field


def _render_visibility_note(ctx: Context) -> Text:
    if ctx.stores_files:
        return ctx.muted(
            "What you write will be made public with the minutes. Files are only visible to members."
        )
    return ctx.muted("What you write will be made public with the minutes.")


def _render_saved_notes(ctx: Context, saved: SavedReport | None, *, has_text: bool) -> Iterator[Element]:
    """Yields the form's notes about a saved report. `has_text` says whether the summary has an input.

    They begin with a warning if the summary repeats the text of updates.
    """
    if saved is None:
        return
    yield from cards.render_copy_warning(list_copied_updates(ctx.tx, ctx.group().id, saved), ctx.l10n)
    if saved.is_draft:
        yield ctx.l10n.text("Your draft has not been sent yet.")
    else:
        yield ctx.l10n.text("You can edit the report until the meeting starts.")
    if not has_text:
        page = Link(ctx.l10n.words("Edit in browser"), f"{ctx.url}/groups/{ctx.group().slug}/report")
        yield ctx.l10n.paragraph(
            *ctx.l10n.say("The summary is too long to edit in this form, so it will stay unchanged."),
            " ",
            page,
        )


def _render_attached_note(ctx: Context, meeting: Meeting, values: Mapping[str, str]) -> Text:
    l10n = ctx.l10n
    if ctx.group().is_private:
        return l10n.text(
            "{group} is private, but all members can read its report. No updates are attached to it.",
            Style.NOTICE,
            group=ctx.group(),
        )
    left_out = values.get(LEFT_OUT_FIELD, "").split(",")
    attached_count = sum(
        str(update.id) not in left_out for update in list_attachable_updates(ctx.tx, ctx.group(), meeting)
    )
    since = to_local(find_period_start(ctx.tx, ctx.group(), meeting), ctx.tx.community.zone)
    if not attached_count:
        return l10n.text("Any updates posted before the meeting will be attached to the report.")
    return l10n.count_text(
        "{count} update posted since {month} is attached. New updates will be attached too.",
        "{count} updates posted since {month} are attached. New updates will be attached too.",
        attached_count,
        month=l10n.month(since),
    )


@router.command(
    "send-report",
    Action.REPORT,
    hidden=True,
    summary="Submit the report form",
    example="send-report {group}",
    params=(
        replace(REPORTING_GROUP_PARAM, key=True),
        Param("meeting", Takes.NUMBER, "Meeting", optional=True, key=True),
        STATE_PARAM,
        SUMMARY_PARAM,
        REQUEST_PARAM,
        LINKS_PARAM,
        SAVE_DRAFT_PARAM,
        LEFT_OUT_PARAM,
    ),
    title="Finish report",
    submit="Send report",
    stored=_read_saved_report,
    form=_build_form,
    never_asks=True,
    requires=_require_meeting,
    takes_files=True,
)
def send_report(ctx: Context) -> Reply:
    """Sends the report or saves it as a draft.

    A report needs a state, unless it says “nothing to report”. A draft has no required values.
    """
    group = ctx.group()
    meeting = _require_meeting(ctx)
    # The report's form always carries the meeting. A request without one came from elsewhere, so open the
    # form.
    if not ctx.text("meeting"):
        return Reply(reports.open_report_form(ctx, group, ctx.text("text"), _read_state(ctx)))
    content = _read_content(ctx, meeting)
    known_contents = _list_known_contents(ctx, group, meeting)
    if ctx.text(SAVE_DRAFT_PARAM.name):
        reporting.save_report_draft(ctx, group, meeting, content, known_contents)
        return _show_saved_draft(ctx, group, meeting)
    final_content = reports.clear_if_nothing_to_report(ctx, content)
    # A form that was simply left blank is empty too, but does not count as “nothing to report”.
    is_empty_on_purpose = final_content.is_nothing_to_report and says_nothing_to_report(ctx, content.text)
    if final_content.state is None and not is_empty_on_purpose:
        with blame_parameter("state"):
            raise Refusal("Select how the group is doing.")
    report = reporting.send_report(ctx, group, meeting, final_content, known_contents)
    return reports.show_sent_report(ctx, report)


def _show_saved_draft(ctx: Context, group: Group, meeting: Meeting) -> Reply:
    """Returns the receipt.

    If the draft has files, the receipt names them. It is then marked as a *step*: a private message that the
    reply to its button replaces.
    """
    finish_button = ctx.button("Finish report", "report", group.slug, style=Style.PRIMARY, form=True)
    receipt = ctx.show(ctx.l10n.words("Draft saved"), ctx.muted("Nothing has been sent yet."), finish_button)
    file_ids = ctx.tx.report_drafts.list_file_ids(group.id, meeting.id)
    return replace(receipt.as_step(), file_ids=file_ids) if file_ids else receipt


def _list_known_contents(ctx: Context, group: Group, meeting: Meeting) -> list[ReportContent]:
    """Returns the contents of the saved draft and report that the sender can replace without confirmation.

    A form that showed the saved values has the hidden field `SEEN_DIGESTS_FIELD`, and may replace both. A
    form from an earlier release lacks that field, and may replace only what the sender saved themselves.
    """
    has_seen = SEEN_DIGESTS_FIELD in ctx.request.args.fields
    saved_reports = list_saved_reports(ctx.tx, group, meeting)
    return [report.content for report in saved_reports if has_seen or report.member_id == ctx.member.id]


def _read_state(ctx: Context) -> ReportState | None:
    return next((state for state in ReportState if state == ctx.text("state")), None)


def _read_content(ctx: Context, meeting: Meeting) -> ReportContent:
    too_long_message = phrase(
        "The text is too long ({length} characters, maximum {limit}). Shorten it and try again."
    )
    with blame_parameter("request"):
        request = check_length(
            " ".join(ctx.text("request").split()), MAX_REPORT_REQUEST_LENGTH, too_long_message
        )
    with blame_parameter("links"):
        links = check_links(ctx.text("links"))
    saved_content = _read_saved_content(ctx, meeting)
    text = ctx.text("text").strip() if _is_given(ctx, "text") else saved_content.text
    left_out = _read_left_out(ctx, meeting) if _is_given(ctx, LEFT_OUT_FIELD) else saved_content.left_out
    return ReportContent(text, _read_state(ctx), request, links, left_out)


def _read_left_out(ctx: Context, meeting: Meeting) -> tuple[int, ...]:
    """Returns the ids of the updates that the sender has chosen to leave out, newest first."""
    selected_ids = ctx.text(LEFT_OUT_FIELD).split(",")
    update_ids = (update.id for update in list_attachable_updates(ctx.tx, ctx.group(), meeting))
    return tuple(
        sorted((update_id for update_id in update_ids if str(update_id) in selected_ids), reverse=True)
    )
