"""Commands to say that one is away, or back."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import datetime, time, timedelta

from bot.commands.command import Param, StoredValues, Takes
from bot.commands.context import Context
from bot.commands.forms import build_form, open_form
from bot.commands.proposals import OPEN_FORM_FIELD
from bot.commands.registry import Router
from bot.commands.seen_values import SEEN_DIGESTS_FIELD
from bot.domain.date_grammar import ISO_DATE
from bot.domain.dates import find_dates
from bot.domain.expecting import expect
from bot.domain.groups.standing import Absence
from bot.domain.instants import parse_instant, parse_postponement, to_local
from bot.domain.policy import Action
from bot.domain.refusal import Refusal
from bot.facts.people import list_fellow_delegates
from bot.people.absences import change_absence, plan_absence, write_last_day
from bot.people.cards.absences import describe_mandates, render_stand_in
from bot.requests import Args, Reply
from bot.views import Button, Form, Style

router = Router()


def _read_absence(ctx: Context) -> StoredValues:
    """The present absence, or else the planned one."""
    ctx.authorise(Action.OWN_SETTINGS)
    zone = ctx.member.zone
    if end := ctx.member.find_absence_end(ctx.now):
        return StoredValues({"since": "", "until": write_last_day(end, zone)})
    if planned := _find_plan(ctx):
        since = to_local(planned.since, zone).date().isoformat()
        return StoredValues({"since": since, "until": write_last_day(planned.until, zone)})
    return StoredValues({"since": "", "until": ""})


def _build_absence_form(ctx: Context, values: Mapping[str, str]) -> Form:
    """People type the last day with or without “until”. The form has one input for it."""
    dates = {name: values.get(name, "") for name in ("since", "until")}
    if values.get("answer") and not ctx.is_word_for("choice", "back", values["answer"]):
        dates["until"] = values["answer"]
    return build_form(ctx, ctx.command, dates)


@router.command(
    "away",
    Action.OWN_SETTINGS,
    summary="Set your away dates, or mark yourself as back",
    example="away until 2027-05-14",
    params=(
        Param("answer", Takes.MOMENT, "Answer", optional=True, typed_only=True),
        Param(
            "since",
            Takes.MOMENT,
            "Start date, if not today",
            optional=True,
            keyword="from",
            is_time_optional=True,
        ),
        Param(
            "until",
            Takes.MOMENT,
            "Away until",
            optional=True,
            keyword="until",
            hint="If you do not enter a time, 17:00 is used.",
            is_time_optional=True,
        ),
    ),
    title="Away",
    submit="Save away dates",
    stored=_read_absence,
    form=_build_absence_form,
    never_asks=True,
)
def set_absence(ctx: Context) -> Reply:
    """Sets or ends an absence. Without a date it shows the current one, or asks for the end."""
    words = ctx.text("until") or ctx.text("answer")
    if ctx.is_word_for("choice", "back", words):
        return end_absence(ctx)
    if words:
        return _begin_absence(ctx, words)
    if not ctx.text("since"):
        if end := ctx.member.find_absence_end(ctx.now):
            return _show_absence(ctx, end)
        if planned := _find_plan(ctx):
            return _show_plan(ctx, planned)
    return Reply(open_form(ctx, ctx.raw_values))


def _begin_absence(ctx: Context, words: str) -> Reply:
    """Begins an absence now, or plans it if it has a first day."""
    zone = ctx.member.zone
    since = _read_first_day(ctx)
    until = _read_last_day(ctx, words, since) if since else parse_instant(words, ctx.now, zone)
    ctx.pinned_values["until" if ctx.text("until") else "answer"] = write_last_day(until, zone)
    ctx.propose(
        ctx.l10n.words("Mark yourself as away?"),
        ctx.l10n.text("You will be away from {since} until {until}.", since=since, until=until)
        if since
        else ctx.l10n.text("This will apply from now until {at}.", at=until),
        yes=ctx.l10n.words("Save away dates"),
    )
    if since:
        before = _find_plan(ctx)
        plan_absence(ctx.tx, ctx.member.id, since, until)
        return _show_plan(ctx, expect(_find_plan(ctx)), before)
    if SEEN_DIGESTS_FIELD in ctx.request.args.fields and not ctx.member.find_absence_end(ctx.now):
        ctx.tx.absences.delete_planned(ctx.member.id)  # the form has shown it, and now it begins today
    _change(ctx, until)
    return _show_absence(ctx, until)


def _offer_form(ctx: Context) -> Button:
    return ctx.button(
        "Change dates", "away", *Args.from_names({OPEN_FORM_FIELD: "yes"}).to_button(), form=True
    )


def _find_plan(ctx: Context) -> Absence | None:
    absences = ctx.tx.absences.list_current_and_planned(ctx.member.id)
    return next((absence for absence in absences if absence.since > ctx.now), None)


def _read_last_day(ctx: Context, words: str, since: datetime) -> datetime:
    """A length counts from the first day, and a weekday is the one after it: “from Monday until Friday”."""
    zone = ctx.member.zone
    known = ctx.l10n.vocabulary
    until = parse_postponement(words, since, ctx.now, zone)
    later = find_dates(ctx.raw_values.get("until", ""), since, zone, known) if until <= since else ()
    if later and (meant := parse_instant(later[0], ctx.now, zone)) - since < timedelta(weeks=1):
        until = meant
    if until <= since:
        raise Refusal("The end date is before the start date.")
    return until


def _read_first_day(ctx: Context) -> datetime | None:
    """When the absence begins; None if it does at once."""
    words, zone = ctx.text("since"), ctx.member.zone
    if not words or (ISO_DATE.match(words) and words <= to_local(ctx.now, zone).date().isoformat()):
        return None
    return parse_instant(words, ctx.now, zone, time.min)


def _show_plan(ctx: Context, absence: Absence, before: Absence | None = None) -> Reply:
    return ctx.done(
        "Away",
        ctx.l10n.text(
            "You will be away from {since} until {until}.", since=absence.since, until=absence.until
        ),
        ctx.muted("This replaces the away dates you had set from {since}.", since=before.since)
        if before
        else None,
        *(render_stand_in(ctx, mandate) for mandate in describe_mandates(ctx.tx, ctx.member.id, ctx.l10n)),
        ctx.button("Cancel away dates", "away", "back"),
        _offer_form(ctx),
    )


@router.command(
    "back",
    Action.OWN_SETTINGS,
    summary="Mark yourself as back from an absence",
    example="back",
    hidden=True,
    never_asks=True,
)
def end_absence(ctx: Context) -> Reply:
    if ctx.member.find_absence_end(ctx.now):
        ctx.propose(ctx.l10n.words("Are you back?"), yes=ctx.l10n.words("I am back"))
        _change(ctx, None)
    elif planned := _find_plan(ctx):
        return _drop_plan(ctx, planned)
    return ctx.done(
        "Welcome back",
        ctx.l10n.text("You will receive reminders again, and your votes will count as usual."),
        ctx.button("See votes", "votes"),
    )


def _drop_plan(ctx: Context, planned: Absence) -> Reply:
    days = ctx.l10n.text(
        "You will be away from {since} until {until}.", since=planned.since, until=planned.until
    )
    ctx.propose(ctx.l10n.words("Cancel your away dates?"), days, yes=ctx.l10n.words("Cancel away dates"))
    ctx.tx.absences.delete_planned(ctx.member.id)
    return ctx.show(ctx.l10n.words("Your away dates have been cancelled"), days, _offer_form(ctx))


def _change(ctx: Context, until: datetime | None) -> None:
    change_absence(ctx.tx, ctx.member.id, until)
    ctx.member = ctx.tx.people.member(ctx.member.id)


def _show_absence(ctx: Context, until: datetime) -> Reply:
    has_partners = bool(list_fellow_delegates(ctx.tx, ctx.member.id))
    return ctx.done(
        "Away",
        ctx.l10n.text("You are away until {at}.", at=until),
        *(render_stand_in(ctx, mandate) for mandate in describe_mandates(ctx.tx, ctx.member.id, ctx.l10n)),
        ctx.muted("You can still vote while you are away. Only the most recent vote will count."),
        ctx.muted("The other people who can vote for your organisation have been notified.")
        if has_partners
        else None,
        ctx.button("I am back", "away", "back", style=Style.PRIMARY),
        _offer_form(ctx),
    )
