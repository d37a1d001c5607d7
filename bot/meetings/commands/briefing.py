"""Shows the briefing of a meeting, and the groups' reports in it."""

from __future__ import annotations

from dataclasses import replace

from bot.commands.command import Effect, Param, Takes
from bot.commands.context import Context
from bot.commands.registry import Router
from bot.domain.policy import Action
from bot.facts.meetings import find_coming_meeting
from bot.groups.cards.report_messages import render_report_deadline
from bot.meetings.cards.briefing import render_document
from bot.meetings.cards.briefing_message import render_briefing, render_digest
from bot.meetings.meeting_choice import ANY_MEETING, find_meeting, find_meeting_or_next, require_planned
from bot.requests import Reply
from bot.views import Actions

router = Router()

DUE = Param("due", Takes.FLAG, "Report deadline", optional=True, keyword="due", typed_only=True)


@router.command(
    "digest",
    Action.SEE,
    effect=Effect.READS,
    summary="View all groups’ updates for the next meeting or another meeting",
    example="digest 1",
    params=(replace(ANY_MEETING, optional=True), DUE),
)
def digest(ctx: Context) -> Reply:
    if DUE.name in ctx.values:
        meeting = find_meeting(ctx) if ctx.text("meeting") else require_planned(find_coming_meeting(ctx.tx))
        return Reply(render_report_deadline(ctx.tx, meeting, ctx.member, ctx.l10n))
    return Reply(render_digest(ctx.tx, find_meeting_or_next(ctx), ctx.l10n, ctx.url))


@router.command(
    "briefing",
    Action.SEE,
    effect=Effect.READS,
    summary="Read the briefing for the next meeting",
    example="briefing 1",
    params=(replace(ANY_MEETING, optional=True),),
)
def briefing(ctx: Context) -> Reply:
    meeting = find_meeting_or_next(ctx)
    summary = render_briefing(ctx.tx, meeting, ctx.l10n)
    number = str(meeting.id)
    can_add = ctx.is_allowed(Action.ADMINISTER) and meeting.is_ahead(ctx.now)
    can_send = can_add and ctx.now < meeting.starts_at and not ctx.has_pages  # the page has this button
    return ctx.show(
        summary.title,
        *(part for part in summary.body if not isinstance(part, Actions)),
        *summary.buttons,
        ctx.button("Reports", "digest", number),
        ctx.button("Add an introduction", "background", "meeting", number, form=True) if can_add else None,
        ctx.button("Send briefing", "brief", number) if can_send else None,
    )


@router.command(
    "read-briefing",
    Action.SEE,
    effect=Effect.READS,
    hidden=True,
    summary="Read the briefing",
    example="read-briefing 1",
    params=(ANY_MEETING,),
)
def read_briefing(ctx: Context) -> Reply:
    """The whole briefing, for people who cannot reach its page."""
    return Reply(render_document(ctx.tx, find_meeting(ctx), ctx.member.zone, ctx.l10n, ctx.url))
