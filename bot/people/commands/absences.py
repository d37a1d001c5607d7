"""The commands `away` and `back`, with which members begin, plan and end an absence.

An absence is either current or planned, which means that it begins on a later day. The replies say who votes
in the member's place in the meantime. `find_absence_end` returns the end of the current absence, or None if
the member is not away.

`ctx.propose` only prepares a question, which is asked if the command was guessed from a sentence. Asking
rolls back what the handler has written.
"""

from collections.abc import Mapping
from datetime import datetime, time, timedelta

from bot.args import Args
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
from bot.people.absences import change_absence, format_last_day, plan_absence
from bot.people.cards.absences import render_alternate, summarise_voting_positions
from bot.requests import Reply
from bot.views import Button, Form, Style, Text

router = Router()


def _read_absence(ctx: Context) -> StoredValues:
    """Returns the form's initial values: the dates of the current absence, or else of the planned one."""
    ctx.authorise(Action.OWN_SETTINGS)
    zone = ctx.member.zone
    if end := ctx.member.find_absence_end(ctx.now):
        return StoredValues({"since": "", "until": format_last_day(end, zone)})
    if planned := _find_planned_absence(ctx):
        since = to_local(planned.since, zone).date().isoformat()
        return StoredValues({"since": since, "until": format_last_day(planned.until, zone)})
    return StoredValues({"since": "", "until": ""})


def _build_absence_form(ctx: Context, values: Mapping[str, str]) -> Form:
    """Builds the form, with one input for the first day and one for the last.

    People type the last day with or without “until”. Without that word, it arrives in the parameter `answer`,
    and is moved to the input `until`.
    """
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
        Param("answer", Takes.MOMENT, "Answer", optional=True, typed_only=True, is_unlisted=True),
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
    """Sets or ends an absence. Without a date, it shows the existing absence or opens the form."""
    # `answer` has whatever follows “away” without a keyword: a date, or “back”.
    end_text = ctx.text("until") or ctx.text("answer")
    if ctx.is_word_for("choice", "back", end_text):
        return end_absence(ctx)
    if end_text:
        return _begin_absence(ctx, end_text)
    if not ctx.text("since"):
        if end := ctx.member.find_absence_end(ctx.now):
            return _show_absence(ctx, end)
        if planned := _find_planned_absence(ctx):
            return _show_planned_absence(ctx, planned)
    return Reply(open_form(ctx, ctx.raw_values))


def _begin_absence(ctx: Context, end_text: str) -> Reply:
    """Begins an absence now, or plans it if it has a first day."""
    zone = ctx.member.zone
    since = _read_first_day(ctx)
    until = _read_last_day(ctx, end_text, since) if since else parse_instant(end_text, ctx.now, zone)
    # The question's button sends the exact date, because “tomorrow” could mean another day when it is
    # pressed.
    end_param_name = "until" if ctx.text("until") else "answer"
    ctx.pinned_values[end_param_name] = format_last_day(until, zone)
    if since:
        dates = ctx.l10n.text("You will be away from {since} until {until}.", since=since, until=until)
    else:
        dates = ctx.l10n.text("This will apply from now until {at}.", at=until)
    ctx.propose(ctx.l10n.words("Mark yourself as away?"), dates, yes=ctx.l10n.words("Save away dates"))
    if since:
        previous_plan = _find_planned_absence(ctx)
        plan_absence(ctx.tx, ctx.member.id, since, until)
        return _show_planned_absence(ctx, expect(_find_planned_absence(ctx)), previous_plan)
    # If the form showed a planned absence and the member has moved its start to today, that plan is obsolete.
    # Only a submitted form has the hidden field `SEEN_DIGESTS_FIELD`.
    is_from_form = SEEN_DIGESTS_FIELD in ctx.request.args.fields
    if is_from_form and not ctx.member.find_absence_end(ctx.now):
        ctx.tx.absences.delete_planned(ctx.member.id)
    _set_absence_end(ctx, until)
    return _show_absence(ctx, until)


def _change_dates_button(ctx: Context) -> Button:
    """Returns the button that opens the form.

    Without `OPEN_FORM_FIELD`, `away` would only show the absence.
    """
    return ctx.button(
        "Change dates", "away", *Args.from_names({OPEN_FORM_FIELD: "yes"}).to_button(), form=True
    )


def _find_planned_absence(ctx: Context) -> Absence | None:
    absences = ctx.tx.absences.list_current_and_planned(ctx.member.id)
    return next((absence for absence in absences if absence.since > ctx.now), None)


def _read_last_day(ctx: Context, end_text: str, since: datetime) -> datetime:
    """Returns the end of a planned absence that begins at `since`.

    A duration counts from the first day, and a weekday is the next one after it: “from Monday until Friday”.
    """
    zone = ctx.member.zone
    vocabulary = ctx.l10n.vocabulary
    until = parse_postponement(end_text, since, ctx.now, zone)
    if until <= since:
        # A weekday may have been parsed as a day before the start. Parse the typed text again, counting from
        # the start.
        later_dates = find_dates(ctx.raw_values.get("until", ""), since, zone, vocabulary)
        if later_dates:
            later_end = parse_instant(later_dates[0], ctx.now, zone)
            if later_end - since < timedelta(weeks=1):
                until = later_end
    if until <= since:
        raise Refusal("The end date is before the start date.")
    return until


def _read_first_day(ctx: Context) -> datetime | None:
    """Returns when the absence begins, or None if it begins at once: without a date, today or earlier."""
    start_text = ctx.text("since")
    if not start_text:
        return None
    zone = ctx.member.zone
    today = to_local(ctx.now, zone).date().isoformat()
    if ISO_DATE.match(start_text) and start_text <= today:
        return None
    return parse_instant(start_text, ctx.now, zone, default_time=time.min)


def _show_planned_absence(ctx: Context, absence: Absence, previous_plan: Absence | None = None) -> Reply:
    """Shows a planned absence, and mentions the `previous_plan` that it replaces."""
    return ctx.done(
        "Away",
        ctx.l10n.text(
            "You will be away from {since} until {until}.", since=absence.since, until=absence.until
        ),
        ctx.muted("This replaces the away dates you had set from {since}.", since=previous_plan.since)
        if previous_plan
        else None,
        *_render_alternates(ctx),
        ctx.button("Cancel away dates", "away", "back"),
        _change_dates_button(ctx),
    )


def _render_alternates(ctx: Context) -> list[Text]:
    """Says who will vote in the sender's place.

    There is one line for each position that gives the sender a vote, such as being a delegate.
    """
    positions = summarise_voting_positions(ctx.tx, ctx.member.id, ctx.l10n)
    return [render_alternate(ctx, position) for position in positions]


@router.command(
    "back",
    Action.OWN_SETTINGS,
    summary="Mark yourself as back from an absence",
    example="back",
    hidden=True,
    never_asks=True,
)
def end_absence(ctx: Context) -> Reply:
    """Ends the current absence. If there is none, it cancels the planned one."""
    if ctx.member.find_absence_end(ctx.now):
        ctx.propose(ctx.l10n.words("Are you back?"), yes=ctx.l10n.words("I am back"))
        _set_absence_end(ctx, until=None)
    elif planned := _find_planned_absence(ctx):
        return _cancel_planned_absence(ctx, planned)
    return ctx.done(
        "Welcome back",
        ctx.l10n.text("You will receive reminders again, and your votes will count as usual."),
        ctx.button("See votes", "votes"),
    )


def _cancel_planned_absence(ctx: Context, planned: Absence) -> Reply:
    dates = ctx.l10n.text(
        "You will be away from {since} until {until}.", since=planned.since, until=planned.until
    )
    ctx.propose(ctx.l10n.words("Cancel your away dates?"), dates, yes=ctx.l10n.words("Cancel away dates"))
    ctx.tx.absences.delete_planned(ctx.member.id)
    return ctx.show(ctx.l10n.words("Your away dates have been cancelled"), dates, _change_dates_button(ctx))


def _set_absence_end(ctx: Context, until: datetime | None) -> None:
    """Marks the sender as away until this time, or as back if it is None, and reloads `ctx.member`."""
    change_absence(ctx.tx, ctx.member.id, until)
    ctx.member = ctx.tx.people.member(ctx.member.id)


def _show_absence(ctx: Context, until: datetime) -> Reply:
    has_other_voters = bool(list_fellow_delegates(ctx.tx, ctx.member.id))
    return ctx.done(
        "Away",
        ctx.l10n.text("You are away until {at}.", at=until),
        *_render_alternates(ctx),
        ctx.muted("You can still vote while you are away. Only the most recent vote will count."),
        ctx.muted("The other people who can vote for your organisation have been notified.")
        if has_other_voters
        else None,
        ctx.button("I am back", "away", "back", style=Style.PRIMARY),
        _change_dates_button(ctx),
    )
