"""Commands to change or cancel a call together with the later ones of its series."""

from __future__ import annotations

from dataclasses import replace

from bot.commands.command import Param, StoredValues, Takes
from bot.commands.context import Context
from bot.commands.forms import open_form
from bot.commands.periods import format_period
from bot.commands.registry import Router
from bot.domain.expecting import expect
from bot.domain.groups.call_series import Series, keep_next_of_series
from bot.domain.groups.calls import Call
from bot.domain.instants import to_local
from bot.domain.policy import Action
from bot.domain.refusal import Refusal
from bot.domain.rhythms import fit_rhythm
from bot.groups.call_requests import (
    Details,
    build_change_form,
    describe_calls,
    find_call,
    find_coming_call,
    list_changeable,
    lock_coming_call,
    read_details,
    require_changeable_call,
    show_planned,
)
from bot.groups.call_series import cancel_rest, change_rest, model_series
from bot.groups.call_times import (
    DATE,
    LASTS,
    LINK,
    PLACE,
    REPEAT,
    TOPIC,
    CallTime,
    keep_exact,
    read_call_time,
)
from bot.groups.cards import call_series as cards
from bot.groups.cards.calls import describe_with_link
from bot.requests import Reply

router = Router()


def _list_series(ctx: Context) -> list[tuple[str, str]]:
    return describe_calls(ctx, keep_next_of_series(call for call in list_changeable(ctx) if call.series_id))


FIRST = Param(
    "call",
    Takes.NUMBER,
    "Starting from",
    options=_list_series,
    key=True,
    can_name_by_day=True,
    comes_from="call",
)


def _skip_to_rest(ctx: Context) -> None:
    """If the named call is over or cancelled, the request means the next one of its series."""
    named = find_call(ctx)
    series = ctx.tx.calls.get_series(named.series_id)
    if series and not named.is_ahead(ctx.now):
        rest = (call for call in cards.list_coming(ctx.tx, series) if call.starts_at >= named.starts_at)
        ctx.pinned_values["call"] = str(next(rest, named).id)


def _require_coming_calls(ctx: Context) -> None:
    _skip_to_rest(ctx)
    require_changeable_call(ctx)


def _read_saved_series(ctx: Context) -> StoredValues:
    _require_coming_calls(ctx)
    call = find_coming_call(ctx)
    series = ctx.tx.calls.get_series(call.series_id)
    usual = series or call
    period = format_period(call.starts_at, call.ends_at, ctx.member.zone)
    rhythm = series.rhythm.value if series else ""
    return StoredValues({"date": period, "repeat": rhythm, **Details.of(usual)._asdict()})


@router.command(
    "move calls",
    Action.RUN_GROUP,
    summary="Edit a call and all later calls in its series",
    example="move calls 1 16:00 every two weeks",
    params=(
        FIRST,
        DATE,
        REPEAT,
        replace(LINK, keyword="link"),
        PLACE,
        replace(TOPIC, keyword="titled"),
        LASTS,
    ),
    title="Edit series",
    submit="Save series",
    stored=_read_saved_series,
    form=build_change_form,
    requires=_require_coming_calls,
)
def move_calls(ctx: Context) -> Reply:
    _skip_to_rest(ctx)
    first = lock_coming_call(ctx)
    if ctx.raw_values.keys() == {"call"} or not (first.series_id or ctx.text("repeat")):
        return Reply(open_form(ctx, ctx.raw_values))
    return change_series(ctx, first, read_call_time(ctx, first))


def change_series(ctx: Context, first: Call, time: CallTime, *, restarts: bool = False) -> Reply:
    """Changes a call and the later ones, or lets a single call repeat. It asks first.

    If the series `restarts`, it goes on although it was ended, and an empty link, place or topic is kept.
    """
    stored = ctx.tx.calls.get_series(first.series_id)
    series = stored or model_series(first, expect(time.rhythm))
    details = read_details(ctx, Details.of(series))
    wanted = details.apply_to(series)
    if restarts:
        wanted = replace(details.fill_from(Details.of(series)).apply_to(series), ended_at=None)
    wanted = _apply_time(wanted, first, time, is_new=wanted.ended_at != series.ended_at)
    if wanted == stored:
        return show_planned(ctx, first)
    change_rest(ctx.tx, first, wanted, ctx.member.id)
    call = expect(ctx.tx.calls.get(first.id))
    keep_exact(ctx, call, wanted.rhythm)
    ctx.confirm(
        ctx.l10n.words("Change this call and all later ones?"),
        describe_with_link(call, ctx.l10n),
        cards.describe_pattern(wanted, ctx.l10n),
        yes=ctx.l10n.words("Edit series"),
    )
    return show_planned(ctx, call, first, is_changed=True)


def _apply_time(series: Series, first: Call, time: CallTime, *, is_new: bool) -> Series:
    """The series with a new length, and with new times if the call's start or the rhythm changes."""
    length = time.length if time.length and time.length != first.length else series.length
    if not is_new and time.starts_at == first.starts_at and time.rhythm in (None, series.rhythm):
        return replace(series, ends_at=series.starts_at + length)
    rhythm = time.rhythm or fit_rhythm(series.rhythm, to_local(time.starts_at, time.zone).date())
    ends_at = time.starts_at + length
    return replace(series, rhythm=rhythm, starts_at=time.starts_at, ends_at=ends_at, zone=time.zone)


def _require_series(ctx: Context) -> None:
    _require_coming_calls(ctx)
    first = find_call(ctx)
    if ctx.tx.calls.get_series(first.series_id) is None:
        raise Refusal("This call does not repeat.").offer("Cancel call", "cancel call", str(first.id))


@router.command(
    "cancel calls",
    Action.RUN_GROUP,
    summary="Cancel a call and all later calls in its series",
    example="cancel calls 1",
    params=(FIRST,),
    title="Cancel series",
    submit="Cancel series",
    requires=_require_series,
)
def cancel_calls(ctx: Context) -> Reply:
    _skip_to_rest(ctx)
    first = lock_coming_call(ctx)
    series = expect(ctx.tx.calls.get_series(first.series_id))
    cancel_rest(ctx.tx, series, first.starts_at, ctx.member.id)
    ctx.confirm(
        ctx.l10n.words("Cancel this call and all later ones?"),
        ctx.l10n.paragraph(cards.name_series(ctx.tx, series, ctx.l10n)),
        ctx.l10n.text("The first call to be cancelled is on {at}.", at=first.starts_at),
        yes=ctx.l10n.words("Cancel series"),
    )
    ended = expect(ctx.tx.calls.get_series(series.id))
    return Reply(cards.render_ended(ctx.tx, ended, ctx.l10n))
