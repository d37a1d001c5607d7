"""Commands to say that one is away, or back."""

from __future__ import annotations

from datetime import datetime, time, timedelta

from bot.commands.command import Param, Takes
from bot.commands.context import Context
from bot.commands.forms import show_form
from bot.commands.registry import Router
from bot.domain.date_grammar import ISO_DATE
from bot.domain.dates import find_dates
from bot.domain.expecting import expect
from bot.domain.groups.standing import Absence
from bot.domain.instants import put_off, read_instant, to_local
from bot.domain.policy import Action
from bot.domain.refusal import Refusal
from bot.people.absences import change_absence, plan_absence
from bot.people.cards.absences import describe_mandates, render_stand_in
from bot.requests import Reply
from bot.views import Style

router = Router()


@router.command(
    "away",
    Action.OWN_SETTINGS,
    summary="Say until when you are away, or that you are back",
    example="away until 2027-05-14",
    params=(
        Param("answer", Takes.MOMENT, "Answer", optional=True),
        Param("since", Takes.MOMENT, "First day, if not today", optional=True, after="from", day=True),
        Param(
            "until",
            Takes.MOMENT,
            "Away until",
            optional=True,
            after="until",
            hint="“in 5d” or 2027-05-14. Without a time, until 17:00.",
            day=True,
        ),
    ),
    title="Away",
)
def set_absence(ctx: Context) -> Reply:
    """Sets or ends an absence. Without a date it shows the current one, or asks for the end."""
    words = ctx.text("until") or ctx.text("answer")
    if ctx.means("choice", "back", words):
        return end_absence(ctx)
    since = _read_first_day(ctx) if words else None
    if since:
        before = _find_plan(ctx)
        plan_absence(ctx.tx, ctx.member.id, since, _read_last_day(ctx, words, since))
        return _show_plan(ctx, expect(_find_plan(ctx)), before)
    if words:
        _change(ctx, read_instant(words, ctx.now, ctx.member.zone))
    end, planned = ctx.member.find_absence_end(ctx.now), _find_plan(ctx)
    if (words or not ctx.text("since")) and (end or planned):
        return _show_absence(ctx, end) if end else _show_plan(ctx, expect(planned))
    return show_form(ctx, ctx.words, ctx.command.params[1:])


def _find_plan(ctx: Context) -> Absence | None:
    absences = ctx.tx.absences.list_ahead(ctx.member.id)
    return next((absence for absence in absences if absence.since > ctx.now), None)


def _read_last_day(ctx: Context, words: str, since: datetime) -> datetime:
    """A length counts from the first day, and a weekday is the one after it: “from Monday until Friday”."""
    zone, known = ctx.member.zone, ctx.speech.vocabulary
    until = put_off(words, since, ctx.now, zone)
    later = find_dates(ctx.words.get("until", ""), since, zone, known) if until <= since else ()
    if later and (meant := read_instant(later[0], ctx.now, zone)) - since < timedelta(weeks=1):
        until = meant
    if until <= since:
        raise Refusal("The last day is before the first.")
    return until


def _read_first_day(ctx: Context) -> datetime | None:
    """When the absence begins; None if it does at once."""
    words, zone = ctx.text("since"), ctx.member.zone
    if not words or (ISO_DATE.match(words) and words <= to_local(ctx.now, zone).date().isoformat()):
        return None
    return read_instant(words, ctx.now, zone, time.min)


def _show_plan(ctx: Context, absence: Absence, before: Absence | None = None) -> Reply:
    return ctx.done(
        "Away",
        ctx.speech.text(
            "You will be away from {since} until {until}.", since=absence.since, until=absence.until
        ),
        ctx.muted("This replaces your absence from {since}.", since=before.since) if before else None,
        *(render_stand_in(ctx, mandate) for mandate in describe_mandates(ctx.tx, ctx.member.id, ctx.speech)),
        ctx.button("I will not be away", "away", "back"),
    )


@router.command(
    "back",
    Action.OWN_SETTINGS,
    summary="Say that you are back",
    example="back",
    hidden=True,
)
def end_absence(ctx: Context) -> Reply:
    if ctx.member.find_absence_end(ctx.now):
        _change(ctx, None)
    else:
        ctx.tx.absences.drop_planned(ctx.member.id)
    return ctx.done(
        "Welcome back",
        ctx.speech.text("Reminders come to you again, and your votes count as before."),
        ctx.button("See votes", "votes"),
    )


def _change(ctx: Context, until: datetime | None) -> None:
    change_absence(ctx.tx, ctx.member.id, until)
    ctx.member = ctx.tx.people.member(ctx.member.id)


def _show_absence(ctx: Context, until: datetime) -> Reply:
    return ctx.done(
        "Away",
        ctx.speech.text("You are away until {at}.", at=until),
        *(render_stand_in(ctx, mandate) for mandate in describe_mandates(ctx.tx, ctx.member.id, ctx.speech)),
        ctx.muted("You can still vote. The last vote counts."),
        ctx.muted("I have told those who share a mandate with you."),
        ctx.button("I am back", "away", "back", style=Style.PRIMARY),
    )
