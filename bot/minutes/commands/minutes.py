"""Finds the minutes that a command names, and shows their state or their full text (RULES §3).

The command `note`, whose name means the minutes, replies with their state by calling `show_minutes`. The
command `read-minutes` replies with their text.

A version is one stored text of the minutes. `find_members_version` returns the latest one that ordinary
members may read. Each version has two editions: the members' edition names people, and the public one does
not. Messages call the members' edition the “members’ version”.

The minutes are reviewed in a consensus call, which is a vote that passes unless somebody objects. After an
objection, a motion can decide instead. `list_minutes_calls` returns the last call and any such motion, and
`list_review_rounds` also includes the earlier ones.

Secretaries and the chair (`Action.DECIDE`) may read drafts. Only secretaries (`Action.ADMINISTER`) change the
minutes.
"""

from bot.commands.command import Effect, Param, Takes
from bot.commands.context import Context
from bot.commands.registry import Router
from bot.domain.meetings.meetings import Meeting
from bot.domain.meetings.minutes import Edition, Minutes, MinutesStep
from bot.domain.policy import Action
from bot.domain.profiles import Kind
from bot.domain.refusal import Refusal
from bot.facts.meetings import read_meeting
from bot.facts.minutes import are_minutes_unsent, can_be_corrected, has_unsent_corrections, list_minutes_calls
from bot.facts.votes import is_open
from bot.minutes.cards import full_text
from bot.minutes.cards import minutes as cards
from bot.minutes.cards.steps import (
    build_step_buttons,
    find_next_minutes_step,
    render_unreadable_version,
    send_corrections_button,
)
from bot.minutes.content import parse_content
from bot.minutes.readers import find_members_version, list_review_rounds
from bot.minutes.sent_content import preview_content
from bot.requests import Reply
from bot.views import Actions, Button, Element, Style, Text
from bot.votes.cards.consensus import build_reader_buttons

router = Router()

MINUTES_MEETING_PARAM = Param(
    "meeting",
    Takes.MEETING,
    "Meeting",
    options=lambda ctx: [
        (str(minutes.meeting_id), cards.format_minutes_title(ctx.tx, minutes, ctx.l10n))
        for minutes in ctx.tx.minutes.list_latest()
    ],
)


def _build_review_buttons(ctx: Context, minutes: Minutes) -> tuple[Button, ...]:
    """Returns the sender's buttons for the review, such as the one to object, while it is open."""
    calls = list_minutes_calls(ctx.tx, minutes)
    if not calls:
        return ()
    call = calls[-1]
    is_under_review = call.rule.kind is Kind.CONSENSUS and is_open(ctx.tx, call)
    return build_reader_buttons(ctx.tx, call, ctx.member, ctx.l10n) if is_under_review else ()


def _is_too_early(ctx: Context, minutes: Minutes) -> bool:
    """Whether the sender may not read any version yet."""
    return not ctx.is_allowed(Action.DECIDE) and find_members_version(ctx.tx, minutes) is None


def show_minutes(ctx: Context, minutes: Minutes, *intro: Text) -> Reply:
    """Replies with the state of the minutes and the sender's buttons. `intro` comes before them."""
    if _is_too_early(ctx, minutes):
        return Reply(render_unreadable_version(ctx.tx, minutes, ctx.l10n, ctx.url))
    card = cards.render_minutes_overview(ctx.tx, minutes, ctx.l10n, ctx.url)
    # The sender is in a chat, and can reach Plenary's web pages.
    may_sign_in = ctx.has_pages and ctx.in_chat
    sign_in_hint = (
        ctx.muted("Names appear only in the members’ version. Sign in to read it.") if may_sign_in else None
    )
    buttons = build_step_buttons(ctx.tx, minutes, ctx.l10n) if ctx.is_allowed(Action.ADMINISTER) else []
    buttons = [*buttons, *_build_review_buttons(ctx, minutes)]
    hints = (_explain_wait(ctx, minutes), sign_in_hint)
    sign_in = ctx.button("Sign in", "web", f"notes/{minutes.meeting_id}") if may_sign_in else None
    return ctx.show(
        card.title, *intro, *card.body, *hints, *buttons, *_build_comments_buttons(ctx, minutes), sign_in
    )


def _build_comments_buttons(ctx: Context, minutes: Minutes) -> list[Button]:
    """Returns a button for the latest review round that has comments, if there is one."""
    rounds = list_review_rounds(ctx.tx, minutes)
    discussed = [
        vote for vote in rounds if any(remark.is_visible for remark in ctx.tx.remarks.of_vote(vote.id))
    ]
    if not discussed:
        return []
    return [ctx.button("Read comments", "comments", str(discussed[-1].id))]


def render_unsent_corrections_notice(ctx: Context, meeting_id: int) -> list[Element | Button]:
    """Returns the end of the receipt for a correction: a notice, and for a secretary the button to send it.

    The list is empty if the minutes have no unsent corrections.
    """
    minutes = ctx.tx.minutes.get(meeting_id)
    if minutes is None or not has_unsent_corrections(ctx.tx, minutes):
        return []
    notice = ctx.l10n.text("The minutes have corrections that have not been sent yet.", Style.NOTICE)
    may_send = ctx.is_allowed(Action.ADMINISTER) and can_be_corrected(ctx.tx, minutes)
    return [notice, send_corrections_button(meeting_id, ctx.l10n)] if may_send else [notice]


def _explain_wait(ctx: Context, minutes: Minutes) -> Text | None:
    """Explains the next step to a secretary, or returns None if its one button says enough.

    A step without a button means that the secretary has to wait, so its text says for what. A step with
    `others` has further buttons, such as “Discard corrections” next to “Send corrections”, so its title and
    text explain the choice.
    """
    if not ctx.is_allowed(Action.ADMINISTER):
        return None
    step = find_next_minutes_step(ctx.tx, read_meeting(ctx.tx, minutes.meeting_id), ctx.l10n)
    if step and step.others:
        return ctx.l10n.paragraph(f"{step.title}. ", *step.text)
    return ctx.l10n.paragraph(*step.text) if step and step.button is None else None


@router.command(
    "read-minutes",
    Action.SEE,
    effect=Effect.READS,
    hidden=True,
    summary="Read the minutes",
    example="read-minutes 1",
    params=(MINUTES_MEETING_PARAM,),
)
def read_minutes(ctx: Context) -> Reply:
    """Shows the members' edition, for people who cannot reach its web page.

    Those who may read drafts get a preview from the current data, if there is anything unsent.
    """
    minutes = require_minutes(ctx)
    if _is_too_early(ctx, minutes):
        return Reply(render_unreadable_version(ctx.tx, minutes, ctx.l10n, ctx.url))
    is_draft = are_minutes_unsent(ctx.tx, minutes.meeting_id)
    shows_preview = ctx.is_allowed(Action.DECIDE) and (is_draft or has_unsent_corrections(ctx.tx, minutes))
    version = None if shows_preview else find_members_version(ctx.tx, minutes)
    if version:
        content = parse_content(version.content)
    else:
        content = preview_content(ctx.tx, read_meeting(ctx.tx, minutes.meeting_id), ctx.l10n)
    card = full_text.render_edition(ctx.tx, minutes, content, version, Edition.MEMBERS, ctx.l10n)
    comments = _build_comments_buttons(ctx, minutes)
    if not ctx.is_allowed(Action.ADMINISTER):
        return ctx.show(card.title, *card.body, *comments)
    # “Add a note” adds to the notes on the discussion of an agenda item.
    additions = (
        ctx.button("Add a note", "discussion", form=True),
        ctx.button("Record a decision", "decide", str(minutes.meeting_id)),
        ctx.button("Assign action item", "action", form=True),
    )
    steps = build_step_buttons(ctx.tx, minutes, ctx.l10n)
    editing = (*_render_chair_hint(ctx, minutes), Actions(additions)) if is_draft else ()
    return ctx.show(card.title, *card.body, *editing, *steps, *comments)


def _render_chair_hint(ctx: Context, minutes: Minutes) -> list[Element]:
    """Renders a hint to check who chaired, if nobody has entered a chair."""
    if read_meeting(ctx.tx, minutes.meeting_id).chair:
        return []
    hint = ctx.muted("No chair was recorded for this meeting. Check that the draft names the right person.")
    return [hint, Actions((ctx.button("Change who chaired", "change-meeting", str(minutes.meeting_id)),))]


def require_latest_minutes(ctx: Context) -> Minutes:
    latest = ctx.tx.minutes.list_latest(1)
    if not latest:
        raise Refusal(
            "No minutes have been written yet.",
            remedy="The minutes are drafted after the meeting.",
        )
    return latest[0]


def require_minutes(ctx: Context) -> Minutes:
    """Returns the minutes of the meeting in the command's arguments, or refuses if there are none."""
    meeting = require_minuted_meeting(ctx)
    minutes = ctx.tx.minutes.get(meeting.id)
    if minutes is None:
        refusal = Refusal(
            "No minutes have been drafted for {meeting} yet.",
            meeting=meeting,
            remedy="The minutes are drafted after the meeting.",
        )
        if ctx.is_allowed(Action.ADMINISTER) and find_next_minutes_step(ctx.tx, meeting, ctx.l10n):
            raise refusal.offer("Create draft", "note", str(meeting.id), MinutesStep.DRAFT.value)
        raise refusal.offer("View meeting", "meeting", str(meeting.id))
    return minutes


def require_minuted_meeting(ctx: Context) -> Meeting:
    """Returns the meeting in the command's arguments.

    It refuses an unknown one, or a cancelled one, which has no minutes.
    """
    meeting = ctx.tx.meetings.get(ctx.number("meeting"))
    if meeting is None or meeting.cancelled_at:
        raise Refusal("Meeting {word} was not found.", word=ctx.text("meeting")).offer("Meetings", "meetings")
    return meeting
