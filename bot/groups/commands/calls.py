"""Commands to plan, move and cancel the calls of a group, or those for all members."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace

from bot.commands.command import StoredValues
from bot.commands.context import Context
from bot.commands.days import count_day_words
from bot.commands.forms import open_form
from bot.commands.params import GROUP_PARAM
from bot.commands.periods import format_period
from bot.commands.registry import Router
from bot.domain.community import GroupKind
from bot.domain.groups.call_series import keep_next_of_series
from bot.domain.groups.calls import DEFAULT_CALL_LENGTH, MAX_UPCOMING_CALLS, Call
from bot.domain.groups.groups import Group, GroupState, require_active
from bot.domain.policy import Action, Target
from bot.domain.refusal import NotAllowed, Refusal
from bot.facts.calls import is_for_everybody
from bot.groups.call_planning import announce_call, record_call, store_change, tell_of_change
from bot.groups.call_requests import (
    CALL,
    Details,
    build_change_form,
    find_call,
    find_coming_call,
    lock_coming_call,
    read_details,
    require_changeable_call,
    show_planned,
)
from bot.groups.call_series import begin_series, top_up
from bot.groups.call_times import (
    DATE,
    LASTS,
    LINK,
    PLACE,
    REPEAT,
    TOPIC,
    CallTime,
    ask_about_topic,
    keep_exact,
    prepare_inputs,
    read_call_time,
)
from bot.groups.cards import calls as cards
from bot.groups.cards.call_series import describe_pattern
from bot.groups.commands.call_series import change_series
from bot.groups.forms import build_group_form, find_named_group, list_run_groups
from bot.groups.lifecycle import wake_group
from bot.phrases import gettext_noop
from bot.requests import Reply
from bot.views import Form, Strong

router = Router()


def _build_plan_form(ctx: Context, values: Mapping[str, str]) -> Form:
    """It begins with the link and the place of the group's latest call."""
    group = _find_form_group(ctx, values)
    _authorise_planning(ctx, group)
    held = ctx.tx.calls.list_held(group.id, group.founded_at) if group else ()
    usual = {"link": held[-1].link, "place": held[-1].place} if held else {}
    known = {**usual, **values}
    params, shown = prepare_inputs(ctx, known, None, has_once=True)
    title = ctx.l10n.words("Schedule a {group} call", group=group) if group else ""
    if group and group.kind is GroupKind.PLENARY:
        title = ctx.l10n.words("Call for all members")
        params = [
            replace(param, label=gettext_noop("Title")) if param == TOPIC else param for param in params
        ]
    return build_group_form(ctx, group, params, shown, title=title)


def _find_form_group(ctx: Context, values: Mapping[str, str]) -> Group | None:
    if ctx.is_word_for("audience", "everybody", values.get("group", "")):
        return ctx.tx.groups.plenary
    return find_named_group(ctx, values) if values.get("group") else _guess_group(ctx)


def _list_audiences(ctx: Context) -> list[tuple[str, str]]:
    plenary = ctx.tx.groups.plenary
    everybody = [(plenary.slug, ctx.l10n.words("All members"))] if ctx.may_run_group(plenary.id) else []
    return [*list_run_groups(ctx), *everybody]


AUDIENCE = replace(GROUP_PARAM, optional=True, options=_list_audiences, takes_everybody=True)


def _require_plannable(ctx: Context) -> None:
    group = ctx.optional_group() or _guess_group(ctx)
    _authorise_planning(ctx, group)
    if group:
        _require_calls(ctx, group)


@router.command(
    "call",
    Action.RUN_GROUP,
    summary="Schedule a call for a group or for all members",
    example="call {group} 2027-05-14 15:00 https://meet.example.org/abc",
    params=(AUDIENCE, DATE, REPEAT, LINK, PLACE, TOPIC, LASTS),
    title="Schedule a call",
    submit="Schedule call",
    form=_build_plan_form,
    requires=_require_plannable,
)
def plan_call(ctx: Context) -> Reply:
    """A poll's button has a time but no link, and opens the form."""
    group = ctx.optional_group() or _guess_group(ctx)
    time = read_call_time(ctx, None) if ctx.text("date") else None
    if not (group and time) or (ctx.request.args.pressed and not (ctx.text("link") or ctx.text("place"))):
        return Reply(open_form(ctx, ctx.raw_values))
    ask_about_topic(ctx)
    return _plan(ctx, group, time, read_details(ctx, Details()))


def _guess_group(ctx: Context) -> Group | None:
    """The group of this channel, or the only one that the reader leads. Nothing implies all members."""
    followed = ctx.implied_group()
    if followed and followed.kind is not GroupKind.PLENARY:
        return followed
    return ctx.tx.groups.get(*ctx.actor.leads) if len(ctx.actor.leads) == 1 else None


def _authorise_planning(ctx: Context, group: Group | None) -> None:
    if group and group.kind is GroupKind.PLENARY and not ctx.may_run_group(group.id):
        raise NotAllowed("Only the secretariat can schedule a call for all members.")
    any_led = min(ctx.actor.leads, default=None)
    ctx.authorise(Action.RUN_GROUP, Target(group_id=group.id if group else any_led))


def _require_calls(ctx: Context, group: Group) -> None:
    if group.state is not GroupState.DORMANT:
        require_active(group, ctx.language)


def _plan(ctx: Context, group: Group, time: CallTime, details: Details) -> Reply:
    """Adds a call or a series. If the group has a call at that time, that one gets the given values."""
    wake_group(ctx.tx, group.id)
    coming = ctx.tx.calls.list_upcoming([group.id])
    ctx.pinned_values["group"] = group.slug
    if same := next((call for call in coming if call.starts_at == time.starts_at), None):
        if time.rhythm:
            return change_series(ctx, same, time, restarts=True)
        ends_at = time.starts_at + (time.length or same.length)
        wanted = details.fill_from(Details.of(same)).apply_to(replace(same, ends_at=ends_at))
        return show_planned(ctx, _complete_call(ctx, same, wanted))
    if len(keep_next_of_series(coming)) >= MAX_UPCOMING_CALLS:
        raise Refusal("A group can have up to {count} upcoming calls.", count=MAX_UPCOMING_CALLS)
    return show_planned(ctx, _add_call(ctx, group, time, details))


def _add_call(ctx: Context, group: Group, time: CallTime, details: Details) -> Call:
    call = ctx.tx.calls.add(
        group.id,
        ctx.member.id,
        starts_at=time.starts_at,
        ends_at=time.starts_at + (time.length or DEFAULT_CALL_LENGTH),
        zone=time.zone if time.rhythm or not ctx.text("date") else ctx.member.zone,
        link=details.link,
        topic=details.topic,
        place=details.place,
    )
    record_call(ctx.tx, call, ctx.member.id)
    if time.rhythm:
        call = begin_series(ctx.tx, call, time.rhythm)
    announce_call(ctx.tx, call, ctx.member.id)
    keep_exact(ctx, replace(call, zone=time.zone), time.rhythm, has_zone=True)
    series = ctx.tx.calls.get_series(call.series_id)
    title = ctx.l10n.words("Schedule a call for {group}?", group=group)
    if group.kind is GroupKind.PLENARY:
        title = ctx.l10n.words("Schedule a call for all members?")
    yes = ctx.l10n.words("Schedule call")
    pattern = describe_pattern(series, ctx.l10n) if series else None
    channels = cards.render_channels(ctx.tx, call, ctx.l10n)
    ask = ctx.confirm if time.is_later else ctx.propose
    ask(title, *cards.describe_proposed(call, time.zone, ctx.member, ctx.l10n), pattern, channels, yes=yes)
    return call


def _complete_call(ctx: Context, before: Call, wanted: Call) -> Call:
    """Changes a call that is planned again. It asks first, unless a typed line only fills a gap."""
    call = _change_call(ctx, before, wanted)
    overwrites = Details.of(before).fill_from(Details.of(call)) != Details.of(call)
    if overwrites or call.ends_at < before.ends_at or (call != before and ctx.request.args.fields):
        ctx.confirm(
            ctx.l10n.words("Change this call?"),
            ctx.l10n.text("There is already a call for all members at this time:")
            if is_for_everybody(ctx.tx, call.group_id)
            else ctx.l10n.text(
                "{group} already has a call at this time:", group=ctx.tx.groups.get(call.group_id)
            ),
            cards.describe_with_link(before, ctx.l10n),
            ctx.l10n.text("After this change:"),
            cards.describe_with_link(call, ctx.l10n),
            yes=ctx.l10n.words("Edit call"),
        )
    return call


def _change_call(ctx: Context, before: Call, wanted: Call) -> Call:
    call = store_change(ctx.tx, before, wanted, ctx.member.id)
    if call != before:
        tell_of_change(ctx.tx, before, call, ctx.member.id)
        keep_exact(ctx, call)
        ctx.propose(
            ctx.l10n.words("Change this call?"),
            cards.describe_with_link(call, ctx.l10n),
            cards.render_channels(ctx.tx, call, ctx.l10n),
            yes=ctx.l10n.words("Edit call"),
        )
    return call


def _read_saved_call(ctx: Context) -> StoredValues:
    require_changeable_call(ctx)
    call = find_coming_call(ctx)
    period = format_period(call.starts_at, call.ends_at, ctx.member.zone)
    return StoredValues({"date": period, **Details.of(call)._asdict()})


@router.command(
    "move call",
    Action.RUN_GROUP,
    summary="Change a call’s time, link, location or topic",
    example="move call 1 2027-05-21 16:00",
    params=(
        CALL,
        DATE,
        replace(LINK, keyword="link"),
        PLACE,
        replace(TOPIC, keyword="titled"),
        LASTS,
        replace(REPEAT, typed_only=True),
    ),
    title="Edit call",
    submit="Save call",
    stored=_read_saved_call,
    form=build_change_form,
    requires=require_changeable_call,
)
def move_call(ctx: Context) -> Reply:
    before = lock_coming_call(ctx)
    if ctx.raw_values.keys() == {"call"}:
        return Reply(open_form(ctx, {"call": ctx.pinned_values["call"]}))
    time = read_call_time(ctx, before)
    if time.rhythm:
        return change_series(ctx, before, time)
    details = read_details(ctx, Details.of(before))
    ends_at = time.starts_at + (time.length or before.length)
    call = _change_call(
        ctx, before, details.apply_to(replace(before, starts_at=time.starts_at, ends_at=ends_at))
    )
    may_name_day = (
        count_day_words(ctx, ctx.request.args.tokens) > 0
    )  # “move call 1 April 10” can mean two calls
    ask = ctx.confirm if ctx.tx.deliveries.planned or may_name_day else ctx.propose
    if call.starts_at != before.starts_at:
        ask(
            ctx.l10n.words("Reschedule this call?"),
            cards.describe_with_link(call, ctx.l10n),
            ctx.muted("The call is currently scheduled for {at}.", at=before.starts_at),
            yes=ctx.l10n.words("Reschedule call"),
        )
    return show_planned(ctx, call, before)


@router.command(
    "cancel call",
    Action.RUN_GROUP,
    summary="Cancel a group call",
    example="cancel call 1",
    params=(CALL,),
    title="Cancel call",
    submit="Cancel call",
    requires=require_changeable_call,
)
def cancel_call(ctx: Context) -> Reply:
    before = lock_coming_call(ctx)
    call = _change_call(ctx, before, replace(before, cancelled_at=ctx.now))
    top_up(ctx.tx, call.series_id)
    name = Strong(cards.name_call(ctx.tx, call, ctx.l10n))
    ctx.confirm(
        ctx.l10n.words("Cancel this call?"),
        ctx.l10n.text("{name} on {at} will be cancelled.", name=name, at=call.starts_at),
        ctx.button("Cancel series", "cancel calls", ctx.pinned_values["call"]) if call.series_id else None,
        yes=ctx.l10n.words("Cancel call"),
    )
    return Reply(cards.render_call(ctx.tx, call, ctx.l10n))


def _require_repeatable(ctx: Context) -> None:
    last = find_call(ctx)
    ctx.authorise(Action.RUN_GROUP, Target(group_id=last.group_id))
    group = ctx.tx.groups.get(last.group_id)
    if last.suggested_next_at <= ctx.now:
        raise Refusal(
            "That time is in the past. The requested time was {at}.", at=last.suggested_next_at
        ).offer("Schedule a call", "call", group.slug)
    _require_calls(ctx, group)


@router.command(
    "repeat call",
    Action.RUN_GROUP,
    summary="Repeat a call four weeks later",
    example="repeat call 1",
    params=(replace(CALL, options=None, key=False, can_name_by_day=False),),
    title="Schedule a call",
    submit="Schedule call",
    hidden=True,
    requires=_require_repeatable,
)
def repeat_call(ctx: Context) -> Reply:
    last = find_call(ctx)
    group = ctx.tx.groups.get(last.group_id)
    title = last.topic if group.kind is GroupKind.PLENARY else ""
    time = CallTime(last.suggested_next_at, last.length, last.zone)
    return _plan(ctx, group, time, Details(last.link, last.place, title))
