"""The one form for a group's report, in chats and on its page, and the command that takes it."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import replace

from bot.commands.command import Param, StoredValues, Takes
from bot.commands.context import Context
from bot.commands.forms import build_form
from bot.commands.registry import Router
from bot.commands.seen_values import SEEN_DIGESTS_FIELD
from bot.domain.groups.groups import Group
from bot.domain.groups.reports import MAX_REPORT_REQUEST_LENGTH, SavedReport, check_links
from bot.domain.groups.updates import ReportContent, ReportState
from bot.domain.instants import to_local
from bot.domain.meetings.meetings import Meeting
from bot.domain.policy import Action
from bot.domain.refusal import Refusal, blame_parameter, phrase
from bot.domain.text_limits import check_length
from bot.facts.reports import find_period_start, list_attachable_updates
from bot.groups import publishing
from bot.groups.cards import reports as cards
from bot.groups.commands import reports
from bot.groups.commands.new_update import is_nothing
from bot.groups.commands.reports import LEFT_OUT, REPORTED, TEXT
from bot.groups.report_drafts import find_saved, list_copied, list_saved
from bot.requests import Reply
from bot.views import Element, Form, Link, Several, Style, Text, plain

router = Router()

LONGEST_IN_CHAT = 6000
"""Characters of a stored text that the form of every chat can hold. A longer one is changed on the page."""
MOST_IN_CHAT = 50
MOST_ON_PAGE = 100
"""How many of the latest updates the form offers to leave out."""
IN_OPTION = 55
"""Characters of an update that an option shows, after its day."""


def _list_offered(ctx: Context) -> list[tuple[str, str]]:
    """The latest updates, and older ones that are left out, so that saving the form does not attach them."""
    if "group" not in ctx.values:
        return []
    meeting = _find_meeting(ctx)
    left_out = _read_stored(ctx, meeting).left_out
    most = MOST_IN_CHAT if ctx.in_chat else MOST_ON_PAGE
    l10n = ctx.l10n
    return [
        (str(u.id), f"{cards.write_day(ctx.tx, u, l10n)} · {l10n.prose(u.markdown).excerpt(IN_OPTION)}")
        for place, u in enumerate(list_attachable_updates(ctx.tx, ctx.group(), meeting))
        if place < most or u.id in left_out
    ]


STATE = Param(
    "state",
    Takes.WORD,
    "How is the group doing?",
    optional=True,
    options=lambda ctx: [(state.value, cards.name_state(state, ctx.l10n)) for state in ReportState],
)
REQUEST = Param(
    "request",
    Takes.TEXT,
    "What do you need from the meeting?",
    optional=True,
    limit=MAX_REPORT_REQUEST_LENGTH,
)
LINKS = Param("links", Takes.TEXT, "Slides or papers", optional=True, hint="One link per line", is_rare=True)
KEEP = Param(
    "keep",
    Takes.WORD,
    "Not ready yet?",
    optional=True,
    allows_several=True,
    is_rare=True,
    options=lambda ctx: [("yes", ctx.l10n.words("Save draft"))],
)
LEAVING_OUT = Param(
    LEFT_OUT, Takes.WORD, "Updates to leave out", optional=True, allows_several=True, options=_list_offered
)


def _find_meeting(ctx: Context) -> Meeting:
    """The meeting of the form, if that has not begun."""
    meeting = reports.find_open_meeting(ctx, ctx.group())
    if ctx.text("meeting"):
        reports.refuse_late_change(ctx, ctx.group(), ctx.number("meeting"))
    return meeting


def _read_stored(ctx: Context, meeting: Meeting) -> ReportContent:
    saved = find_saved(ctx.tx, ctx.group(), meeting)
    return saved.content if saved else ReportContent()


def _is_given(ctx: Context, name: str) -> bool:
    """Whether the request has a value, if only an empty one. Otherwise the stored value stays."""
    return name in ctx.request.args.by_name or bool(ctx.raw_values.get(name))


def _read_saved_report(ctx: Context) -> StoredValues:
    """Without the text if that is too long for a chat. The form then has no input for it."""
    saved = find_saved(ctx.tx, ctx.group(), _find_meeting(ctx))
    content = saved.content if saved else ReportContent()
    values = {
        "state": content.state.value if content.state else "",
        "text": content.text,
        "request": content.request,
        "links": "\n".join(content.links),
        LEFT_OUT: reports.write_left_out(content.left_out),
    }
    if ctx.in_chat and ctx.has_pages and len(content.text) > LONGEST_IN_CHAT and not _is_given(ctx, "text"):
        del values["text"]
    if saved is None:
        return StoredValues(values, is_draft=True)
    return StoredValues(values, ctx.tx.people.member(saved.member_id).name, saved.at, saved.is_draft)


def _build_form(ctx: Context, values: Mapping[str, str]) -> Form:
    if "group" not in ctx.values:
        return build_form(ctx, ctx.command, values)
    group = ctx.group()
    meeting = _find_meeting(ctx)
    offered = _list_offered(ctx)
    params = (
        *(param for param in ctx.command.params if param.key),
        replace(STATE, optional=False),
        *([TEXT] if "text" in values else []),
        REQUEST,
        *([replace(LEAVING_OUT, options=lambda _: offered)] if offered else []),
        LINKS,
        KEEP,
    )
    saved = find_saved(ctx.tx, group, meeting)
    attached = _explain_attached(ctx, meeting, values)
    intro = (
        *_explain_saved(ctx, saved, has_text="text" in values),
        *(() if offered else (attached,)),
        _explain_readers(ctx),
    )
    shown = {**values, "group": group.slug, "meeting": str(meeting.id)}
    form = build_form(ctx, replace(ctx.command, params=params), shown, intro)
    menu = ctx.l10n.words("Choose updates")
    inputs = (
        replace(field, hint=plain(attached.spans), menu=menu)
        if isinstance(field, Several) and field.name == LEFT_OUT
        else field
        for field in form.inputs
    )
    return replace(form, title=ctx.l10n.words("{group}’s report", group=group), inputs=tuple(inputs))


def _explain_readers(ctx: Context) -> Text:
    if ctx.stores_files:
        return ctx.muted(
            "What you write will be made public with the minutes. Files are only visible to members."
        )
    return ctx.muted("What you write will be made public with the minutes.")


def _explain_saved(ctx: Context, saved: SavedReport | None, *, has_text: bool) -> Iterator[Element]:
    if saved is None:
        return
    yield from cards.render_copy_warning(list_copied(ctx.tx, ctx.group().id, saved), ctx.l10n)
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


def _explain_attached(ctx: Context, meeting: Meeting, values: Mapping[str, str]) -> Text:
    l10n = ctx.l10n
    left_out = values.get(LEFT_OUT, "").split(",")
    attached = sum(
        str(update.id) not in left_out for update in list_attachable_updates(ctx.tx, ctx.group(), meeting)
    )
    since = to_local(find_period_start(ctx.tx, ctx.group(), meeting), ctx.tx.community.zone)
    updates = l10n.count_text(
        "{count} update posted since {month} is attached. New updates will be attached too.",
        "{count} updates posted since {month} are attached. New updates will be attached too.",
        attached,
        month=l10n.month(since),
    )
    return (
        updates
        if attached
        else l10n.text("Any updates posted before the meeting will be attached to the report.")
    )


@router.command(
    "send-report",
    Action.REPORT,
    hidden=True,
    summary="Submit the report form",
    example="send-report {group}",
    params=(
        replace(REPORTED, key=True),
        Param("meeting", Takes.NUMBER, "Meeting", optional=True, key=True),
        STATE,
        TEXT,
        REQUEST,
        LINKS,
        KEEP,
        LEAVING_OUT,
    ),
    title="Finish report",
    submit="Send report",
    stored=_read_saved_report,
    form=_build_form,
    never_asks=True,
    requires=_find_meeting,
    takes_files=True,
)
def send_report(ctx: Context) -> Reply:
    """A report needs a state. A draft needs nothing."""
    group = ctx.group()
    meeting = _find_meeting(ctx)
    if not ctx.text("meeting"):
        return Reply(reports.open_report_form(ctx, group, ctx.text("text"), _read_state(ctx)))
    content = _read_content(ctx, meeting)
    known = _list_known(ctx, group, meeting)
    if ctx.text("keep"):
        publishing.keep_draft(ctx, group, meeting, content, known)
        finish = ctx.button("Finish report", "report", group.slug, style=Style.PRIMARY, form=True)
        kept = ctx.show(ctx.l10n.words("Draft saved"), ctx.muted("Nothing has been sent yet."), finish)
        file_ids = ctx.tx.report_drafts.list_file_ids(group.id, meeting.id)
        return replace(kept.as_step(), file_ids=file_ids) if file_ids else kept
    sent = reports.drop_nothing(ctx, content)
    if sent.state is None and not (sent.is_nothing_to_report and is_nothing(ctx, content.text)):
        with blame_parameter("state"):
            raise Refusal("Select how the group is doing.")
    return reports.show_sent(ctx, publishing.send_report(ctx, group, meeting, sent, known))


def _list_known(ctx: Context, group: Group, meeting: Meeting) -> list[ReportContent]:
    """What the sender means to replace. Forms of earlier versions do not say what they have shown."""
    has_seen = SEEN_DIGESTS_FIELD in ctx.request.args.fields
    saved = list_saved(ctx.tx, group, meeting)
    return [one.content for one in saved if has_seen or one.member_id == ctx.member.id]


def _read_state(ctx: Context) -> ReportState | None:
    return next((state for state in ReportState if state == ctx.text("state")), None)


def _read_content(ctx: Context, meeting: Meeting) -> ReportContent:
    too_long = phrase(
        "The text is too long ({length} characters, maximum {limit}). Shorten it and try again."
    )
    with blame_parameter("request"):
        request = check_length(" ".join(ctx.text("request").split()), MAX_REPORT_REQUEST_LENGTH, too_long)
    with blame_parameter("links"):
        links = check_links(ctx.text("links"))
    stored = _read_stored(ctx, meeting)
    text = ctx.text("text").strip() if _is_given(ctx, "text") else stored.text
    left_out = _read_left_out(ctx, meeting) if _is_given(ctx, LEFT_OUT) else stored.left_out
    return ReportContent(text, _read_state(ctx), request, links, left_out)


def _read_left_out(ctx: Context, meeting: Meeting) -> tuple[int, ...]:
    chosen = ctx.text(LEFT_OUT).split(",")
    numbers = (update.id for update in list_attachable_updates(ctx.tx, ctx.group(), meeting))
    return tuple(sorted((number for number in numbers if str(number) in chosen), reverse=True))
