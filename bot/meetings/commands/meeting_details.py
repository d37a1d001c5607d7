"""The command that sets a meeting's “details”: its title, location, link, chair and notice (RULES §3)."""

from collections.abc import Callable, Mapping
from contextlib import nullcontext
from dataclasses import replace

from bot.commands.command import Effect, Param, StoredValues, Takes
from bot.commands.context import Context
from bot.commands.forms import build_form, open_form
from bot.commands.registry import Router
from bot.domain.keys import Key
from bot.domain.links import check_link
from bot.domain.meetings.meetings import Meeting, Phase, schedule_phases
from bot.domain.meetings.notices import MAX_NOTICE_DAYS, count_days_until, find_notice_time
from bot.domain.meetings.sessions import MAX_MEETING_TITLE_LENGTH, check_place
from bot.domain.people.people import check_name
from bot.domain.policy import Action
from bot.domain.refusal import Refusal, blame_parameter, phrase
from bot.domain.text_limits import check_length
from bot.facts.meetings import read_meeting
from bot.meetings.cards.meetings import render_meeting_details
from bot.meetings.cards.notices import (
    READ_NOTICE_COMMAND,
    list_notice_buttons,
    render_notice,
    render_notice_state,
)
from bot.meetings.meeting_choice import ANY_MEETING_PARAM, require_coming_meeting, require_uncancelled_meeting
from bot.meetings.planning import plan_meeting
from bot.meetings.rescheduling import announce_changes
from bot.minutes.versions import recheck_automatic_publishing
from bot.requests import Reply
from bot.views import Divider, Form, Strong

router = Router()

DETAIL_PARAMS = (
    Param(
        "place",
        Takes.LINE,
        "Location",
        optional=True,
        keyword="place",
        hint="Leave this blank if you are only meeting online.",
    ),
    Param("link", Takes.WORD, "Meeting link", optional=True, keyword="link"),
    Param("chair", Takes.LINE, "Chaired by", optional=True, keyword="chair"),
)
_TITLE_PARAM = Param("title", Takes.LINE, "Title", optional=True, keyword="titled")
_NOTICE_PARAM = Param(
    "notice",
    Takes.WORD,
    "Days of notice",
    optional=True,
    keyword="notice",
    hint="The agenda closes then, and every member gets a formal notice. Leave empty for an invitation.",
)
_CHECKS: Mapping[str, Callable[[str], str]] = {
    "place": check_place,
    "link": check_link,
    "chair": check_name,
}


def read_details(ctx: Context) -> dict[str, str]:
    """Returns the validated details in the request, by parameter name.

    An input that was emptied in the form gives "". A detail that was not sent is left out.
    """
    details = {}
    for name, check in _CHECKS.items():
        if ctx.text(name).strip():
            with blame_parameter(name):
                details[name] = check(ctx.text(name))
        elif name in ctx.request.args.fields:
            details[name] = ""
    return details


def save_details(ctx: Context, meeting: Meeting, details: Mapping[str, str]) -> Meeting:
    """Stores the details that differ, and returns the changed meeting."""
    changed = _find_changed(meeting, details)
    store = ctx.tx.meetings
    subject = Key.MEETING.of(meeting.id)
    # The changes are announced only while the meeting is not over.
    announcing = announce_changes(ctx, meeting) if meeting.is_ahead(ctx.now) else nullcontext()
    with announcing:
        if "place" in changed:
            store.set_place(meeting.id, changed["place"])
            ctx.log("meeting-placed", subject, place=ctx.quote_for_log(changed["place"]))
        if "link" in changed:
            store.set_link(meeting.id, changed["link"])
            ctx.log("meeting-linked", subject, link=ctx.quote_for_log(changed["link"]))
        if "chair" in changed:
            store.set_chair(meeting.id, changed["chair"])
            ctx.log("meeting-chaired", subject, chair=ctx.quote_for_log(changed["chair"]))
        # The change may correct the minutes, so Plenary may withdraw its notice that it will publish them.
        recheck_automatic_publishing(ctx.tx, meeting.id)
    return read_meeting(ctx.tx, meeting.id)


def _collect_details(meeting: Meeting) -> dict[str, str]:
    return {"place": meeting.place, "link": meeting.link, "chair": meeting.chair}


def _find_changed(meeting: Meeting, details: Mapping[str, str]) -> dict[str, str]:
    stored = _collect_details(meeting)
    return {name: text for name, text in details.items() if text != stored[name]}


def _read_saved(ctx: Context) -> StoredValues:
    ctx.authorise(Action.ADMINISTER)
    meeting = require_uncancelled_meeting(ctx)
    own_values = {"title": ctx.l10n.title(meeting), "notice": str(meeting.notice_days or "")}
    return StoredValues(own_values | _collect_details(meeting))


def _is_given(ctx: Context, param: Param) -> bool:
    """Whether the request has a value for this parameter, or is a form in which that was emptied."""
    return bool(ctx.text(param.name).strip()) or param.name in ctx.request.args.fields


@blame_parameter(_TITLE_PARAM.name)
def _save_title(ctx: Context, meeting: Meeting) -> None:
    text = " ".join(ctx.text(_TITLE_PARAM.name).split())
    if not _is_given(ctx, _TITLE_PARAM) or text == ctx.l10n.title(meeting):
        return
    require_coming_meeting(ctx)  # the minutes have its title
    too_long = phrase("The title is too long ({length} characters, maximum {limit}).")
    ctx.tx.meetings.set_own_title(meeting.id, check_length(text, MAX_MEETING_TITLE_LENGTH, too_long))
    ctx.log("meeting-titled", Key.MEETING.of(meeting.id), title=ctx.quote_for_log(text))


@blame_parameter(_NOTICE_PARAM.name)
def _save_notice(ctx: Context, meeting: Meeting) -> None:
    """Stores the days of notice, and lets the agenda close then. Refuses more days than are left."""
    text = ctx.text(_NOTICE_PARAM.name).strip() or "0"
    if not _is_given(ctx, _NOTICE_PARAM) or text == str(meeting.notice_days):
        return
    if not (text.isdecimal() and len(text) <= len(str(MAX_NOTICE_DAYS)) and int(text) <= MAX_NOTICE_DAYS):
        raise Refusal("Enter the days of notice as a number from 1 to {limit}.", limit=MAX_NOTICE_DAYS)
    if meeting.notice_sent_at:
        raise Refusal("The notice has already been sent.", remedy="Its days cannot be changed.")
    days_left = count_days_until(meeting, ctx.now)
    if int(text) > days_left:
        raise Refusal(
            "It is too late for this much notice (days left until the meeting: {days}).",
            days=days_left,
            remedy="Move the meeting first, or enter fewer days.",
        )
    ctx.tx.meetings.set_notice_days(meeting.id, int(text))
    meeting = read_meeting(ctx.tx, meeting.id)
    usual_closing = schedule_phases(ctx.tx.community.phases, meeting, {})[Phase.FREEZE]
    ctx.tx.phases.set(meeting.id, Phase.FREEZE, find_notice_time(meeting) or usual_closing)
    plan_meeting(ctx.tx, meeting)
    ctx.log("notice-set", Key.MEETING.of(meeting.id), days=meeting.notice_days)


def _confirm_notice_now(ctx: Context, meeting: Meeting) -> None:
    """Asks first if the notice is due already, because its business cannot be added to afterwards."""
    due_at = find_notice_time(meeting)
    if due_at and due_at <= ctx.now and not meeting.notice_sent_at:
        notice = render_notice(ctx.tx, meeting, ctx.l10n, ctx.url)
        title = ctx.l10n.words("Send this notice to all members now?")
        ctx.confirm(title, *notice.body, yes=ctx.l10n.words("Send notice"))


def _build_form(ctx: Context, values: Mapping[str, str]) -> Form:
    meeting = ctx.tx.meetings.get(ctx.number("meeting"))
    intro = (ctx.l10n.paragraph(ctx.l10n.title(meeting)),) if meeting else ()
    return build_form(ctx, ctx.command, values, intro)


@router.command(
    "change-meeting",
    Action.ADMINISTER,
    hidden=True,
    summary="Edit meeting details",
    example="change-meeting 1 link https://meet.example.org/global",
    params=(replace(ANY_MEETING_PARAM, key=True), _TITLE_PARAM, *DETAIL_PARAMS, _NOTICE_PARAM),
    submit="Save meeting",
    stored=_read_saved,
    form=_build_form,
    requires=require_uncancelled_meeting,
)
def change_details(ctx: Context) -> Reply:
    """Saves a meeting's details.

    The location and the chair can still be corrected after the meeting, because the minutes name them.
    """
    details = read_details(ctx)
    if not (details or _is_given(ctx, _TITLE_PARAM) or _is_given(ctx, _NOTICE_PARAM)):
        return Reply(open_form(ctx, ctx.raw_values))
    old_meeting = require_uncancelled_meeting(ctx)
    # The link can change only while the meeting is not over. `require_coming_meeting` refuses otherwise.
    if "link" in _find_changed(old_meeting, details):
        old_meeting = require_coming_meeting(ctx)
    _save_title(ctx, old_meeting)
    _save_notice(ctx, old_meeting)
    meeting = save_details(ctx, old_meeting, details)
    _confirm_notice_now(ctx, meeting)
    detail_lines = [
        *render_meeting_details(ctx.tx, meeting, ctx.l10n),
        *render_notice_state(ctx.tx, meeting, ctx.l10n, can_send_email=ctx.can_send_email),
    ]
    # Plenary asks this if the command was guessed or notifies many people. It then rolls back the changes.
    question = ctx.l10n.words("Save changes to “{name}”?", name=ctx.l10n.title(meeting))
    ctx.propose(question, *detail_lines, yes=ctx.l10n.words("Save meeting"))
    return ctx.done(
        "Saved",
        ctx.l10n.text("Your changes to {meeting} have been saved.", meeting=Strong(ctx.l10n.title(meeting))),
        *detail_lines,
        *list_notice_buttons(meeting, ctx.l10n),
        ctx.button("View meeting", "meeting", str(meeting.id)),
    )


@router.command(
    READ_NOTICE_COMMAND,
    Action.ADMINISTER,
    effect=Effect.READS,
    hidden=True,
    summary="Read the notice",
    example="read-notice 1",
    params=(replace(ANY_MEETING_PARAM, key=True),),
)
def read_notice(ctx: Context) -> Reply:
    """Shows the notice as it was sent or would be now, so that a secretary can check it and post letters."""
    meeting = require_uncancelled_meeting(ctx)
    if not meeting.notice_days:
        refusal = Refusal("{meeting} has no formal notice.", meeting=meeting)
        raise refusal.offer("Edit meeting details", "change-meeting", str(meeting.id))
    notice = render_notice(ctx.tx, meeting, ctx.l10n, ctx.url)
    state = render_notice_state(ctx.tx, meeting, ctx.l10n, can_send_email=ctx.can_send_email)
    return ctx.show(
        notice.title, *notice.body, Divider(), *(line for line in state if line not in notice.body)
    )
