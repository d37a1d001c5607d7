"""Commands to schedule, edit, cancel and repeat a call of a group or of all members.

A call for all members belongs to the plenary group. A call with a rhythm, such as “every week”, begins a
*series*. A call's *details* are its link, location and topic.

These commands store their change first and ask afterwards, which rolls the change back until the sender
agrees. `ctx.confirm` always asks. `ctx.propose` asks only if the command was guessed or would notify many
people. The question's button carries the values in `ctx.pinned_values`, so that “tomorrow” still means the
same day when it is pressed.
"""

from collections.abc import Mapping
from dataclasses import replace

from bot.args import Args
from bot.commands.command import StoredValues
from bot.commands.context import Context
from bot.commands.days import count_day_words
from bot.commands.forms import open_form
from bot.commands.params import GROUP_PARAM
from bot.commands.periods import format_period
from bot.commands.proposals import OPEN_FORM_FIELD
from bot.commands.registry import Router
from bot.domain.community import GroupKind
from bot.domain.groups.call_series import keep_next_of_series
from bot.domain.groups.calls import DEFAULT_CALL_LENGTH, MAX_UPCOMING_CALLS, Call
from bot.domain.groups.groups import Group, GroupState, require_active
from bot.domain.instants import to_local
from bot.domain.policy import Action, Target
from bot.domain.refusal import NotAllowed, Refusal
from bot.facts.calls import is_for_everybody
from bot.groups.call_planning import announce_call, notify_call_changed, record_call, store_call_change
from bot.groups.call_requests import (
    CALL_PARAM,
    CallDetails,
    build_change_form,
    lock_upcoming_call,
    read_call_details,
    render_scheduled_call,
    require_changeable_call,
    resolve_call,
    resolve_upcoming_call,
)
from bot.groups.call_series import begin_series, top_up_series
from bot.groups.call_times import (
    DATE_PARAM,
    DURATION_PARAM,
    LINK_PARAM,
    PLACE_PARAM,
    REPEAT_PARAM,
    TOPIC_PARAM,
    CallTime,
    ask_about_details,
    pin_call_time,
    prepare_call_inputs,
    read_call_time,
)
from bot.groups.cards import calls as cards
from bot.groups.cards.call_series import render_pattern
from bot.groups.commands.call_series import change_series
from bot.groups.forms import build_group_form, find_named_group, list_managed_group_options
from bot.groups.later_calls import format_call_reference
from bot.groups.lifecycle import reactivate_group
from bot.phrases import gettext_noop
from bot.requests import Reply
from bot.views import Form, Strong

router = Router()

MAX_CALLS_MENTIONED = 3


def _build_scheduling_form(ctx: Context, values: Mapping[str, str]) -> Form:
    """Builds the form for a new call, with the link and location of the group's latest call filled in.

    Its menu for the frequency includes “Once” (`offers_once`).
    """
    group = _find_form_group(ctx, values)
    _authorise_scheduling(ctx, group)
    past_calls = ctx.tx.calls.list_held(group.id, group.founded_at) if group else ()
    defaults = {"link": past_calls[-1].link, "place": past_calls[-1].place} if past_calls else {}
    known_values = {**defaults, **values}
    params, initial_values = prepare_call_inputs(ctx, known_values, before=None, offers_once=True)
    title = ctx.l10n.words("Schedule a {group} call", group=group) if group else ""
    if group and group.kind is GroupKind.PLENARY:
        title = ctx.l10n.words("Call for all members")
        params = [
            replace(param, label=gettext_noop("Title")) if param == TOPIC_PARAM else param for param in params
        ]
    form = build_group_form(ctx, group, params, initial_values, title=title)
    is_from_poll = ctx.request.args.pressed and bool(ctx.request.args.tokens and values.get("date"))
    return _mention_planned_calls(ctx, form, group, values["date"]) if group and is_from_poll else form


def _mention_planned_calls(ctx: Context, form: Form, group: Group, date_text: str) -> Form:
    """Names the group's single upcoming calls, and offers to move each to the new date instead.

    If a date poll was reopened, one of them may have been scheduled from its first result.
    """
    upcoming = ctx.tx.calls.list_upcoming([group.id])
    calls = [call for call in upcoming if call.series_id is None][:MAX_CALLS_MENTIONED]
    notes = (ctx.l10n.text("A call is already scheduled for {at}.", at=call.starts_at) for call in calls)
    buttons = (
        ctx.button(
            "Move the call of {day}",
            "move call",
            *Args.from_names(
                {"call": format_call_reference(call), "date": date_text, OPEN_FORM_FIELD: "yes"}
            ).to_button(),
            form=True,
            day=ctx.l10n.weekday(to_local(call.starts_at, ctx.member.zone).date()),
        )
        for call in calls
    )
    return replace(form, intro=(*form.intro, *notes), others=tuple(buttons))


def _find_form_group(ctx: Context, values: Mapping[str, str]) -> Group | None:
    if ctx.is_word_for("audience", "everybody", values.get("group", "")):
        return ctx.tx.groups.plenary
    return find_named_group(ctx, values) if values.get("group") else _guess_group(ctx)


def _list_audience_options(ctx: Context) -> list[tuple[str, str]]:
    """Returns the groups for which the sender may schedule a call, as the options of a form."""
    plenary = ctx.tx.groups.plenary
    everybody = [(plenary.slug, ctx.l10n.words("All members"))] if ctx.may_run_group(plenary.id) else []
    return [*list_managed_group_options(ctx), *everybody]


AUDIENCE_PARAM = replace(GROUP_PARAM, optional=True, options=_list_audience_options, takes_everybody=True)


def _require_can_schedule(ctx: Context) -> None:
    group = ctx.optional_group() or _guess_group(ctx)
    _authorise_scheduling(ctx, group)
    if group:
        _require_active_or_dormant(ctx, group)


@router.command(
    "call",
    Action.RUN_GROUP,
    summary="Schedule a call for a group or for all members",
    example="call {group} 2027-05-14 15:00 https://meet.example.org/abc",
    params=(AUDIENCE_PARAM, DATE_PARAM, REPEAT_PARAM, LINK_PARAM, PLACE_PARAM, TOPIC_PARAM, DURATION_PARAM),
    title="Schedule a call",
    submit="Schedule call",
    form=_build_scheduling_form,
    requires=_require_can_schedule,
)
def schedule_call(ctx: Context) -> Reply:
    """Schedules a call, or opens the form if the group or the time is missing.

    A button with a time but no link or location, such as that of a poll, also opens the form.
    """
    group = ctx.optional_group() or _guess_group(ctx)
    # `before` is the call that is being changed, and a new call has none.
    time = read_call_time(ctx, before=None) if ctx.text("date") else None
    is_button_without_venue = ctx.request.args.pressed and not (ctx.text("link") or ctx.text("place"))
    if group is None or time is None or is_button_without_venue:
        return Reply(open_form(ctx, ctx.raw_values))
    ask_about_details(ctx)
    return _add_or_update_call(ctx, group, time, read_call_details(ctx, CallDetails()))


def _guess_group(ctx: Context) -> Group | None:
    """Returns this channel's group, otherwise the only group that the sender leads, otherwise None.

    A channel of the plenary does not count, because a call for all members must be asked for explicitly.
    """
    channel_group = ctx.implied_group()
    if channel_group and channel_group.kind is not GroupKind.PLENARY:
        return channel_group
    led_group_ids = list(ctx.actor.leads)
    return ctx.tx.groups.get(led_group_ids[0]) if len(led_group_ids) == 1 else None


def _authorise_scheduling(ctx: Context, group: Group | None) -> None:
    """Refuses unless the sender may schedule calls for this group, or for some group if it is None."""
    if group and group.kind is GroupKind.PLENARY and not ctx.may_run_group(group.id):
        raise NotAllowed("Only the secretariat can schedule a call for all members.")
    any_led_group_id = min(ctx.actor.leads, default=None)
    ctx.authorise(Action.RUN_GROUP, Target(group_id=group.id if group else any_led_group_id))


def _require_active_or_dormant(ctx: Context, group: Group) -> None:
    """Refuses a group that cannot have calls. A dormant group can, because a new call reactivates it."""
    if group.state is not GroupState.DORMANT:
        require_active(group, ctx.language)


def _add_or_update_call(ctx: Context, group: Group, time: CallTime, details: CallDetails) -> Reply:
    """Adds a call or a series. If the group already has a call at that time, it updates that one instead."""
    reactivate_group(ctx.tx, group.id)
    upcoming_calls = ctx.tx.calls.list_upcoming([group.id])
    ctx.pinned_values["group"] = group.slug
    existing_call = next((call for call in upcoming_calls if call.starts_at == time.starts_at), None)
    if existing_call:
        if time.rhythm:
            return change_series(ctx, existing_call, time, restarts=True)
        ends_at = time.starts_at + (time.length or existing_call.length)
        merged_details = details.fill_from(CallDetails.of(existing_call))
        new_call = merged_details.apply_to(replace(existing_call, ends_at=ends_at))
        return render_scheduled_call(ctx, _update_existing_call(ctx, existing_call, new_call))
    # A whole series counts as one call.
    if len(keep_next_of_series(upcoming_calls)) >= MAX_UPCOMING_CALLS:
        raise Refusal("A group can have up to {count} upcoming calls.", count=MAX_UPCOMING_CALLS)
    return render_scheduled_call(ctx, _add_call(ctx, group, time, details))


def _add_call(ctx: Context, group: Group, time: CallTime, details: CallDetails) -> Call:
    """Stores and announces a new call, and begins a series if `time` has a rhythm."""
    # A repeated call must keep its local hour in `time.zone`. That applies to a series, and to the command
    # `repeat call`, which is recognised here by its missing argument “date”.
    is_repeated = time.rhythm or not ctx.text("date")
    call = ctx.tx.calls.add(
        group.id,
        ctx.member.id,
        starts_at=time.starts_at,
        ends_at=time.starts_at + (time.length or DEFAULT_CALL_LENGTH),
        zone=time.zone if is_repeated else ctx.member.zone,
        link=details.link,
        topic=details.topic,
        place=details.place,
    )
    record_call(ctx.tx, call, ctx.member.id)
    if time.rhythm:
        call = begin_series(ctx.tx, call, time.rhythm)
    announce_call(ctx.tx, call, ctx.member.id)
    _ask_about_new_call(ctx, group, call, time)
    return call


def _ask_about_new_call(ctx: Context, group: Group, call: Call, time: CallTime) -> None:
    # The question's button carries the time in the zone in which it was requested.
    pin_call_time(ctx, replace(call, zone=time.zone), time.rhythm, has_zone=True)
    series = ctx.tx.calls.get_series(call.series_id)
    if group.kind is GroupKind.PLENARY:
        title = ctx.l10n.words("Schedule a call for all members?")
    else:
        title = ctx.l10n.words("Schedule a call for {group}?", group=group)
    yes_label = ctx.l10n.words("Schedule call")
    pattern = render_pattern(series, ctx.l10n) if series else None
    channels_note = cards.render_channel_count(ctx.tx, call, ctx.l10n)
    # Always ask if the series begins later than the named day, because that day does not fit the rhythm.
    ask = ctx.confirm if time.is_postponed else ctx.propose
    ask(
        title,
        *cards.describe_proposed_call(call, time.zone, ctx.member, ctx.l10n),
        pattern,
        channels_note,
        yes=yes_label,
    )


def _update_existing_call(ctx: Context, old_call: Call, new_call: Call) -> Call:
    """Updates the call that already exists at the time of a new one, and returns it.

    It asks first if that overwrites a detail or shortens the call, or if the change comes from a form. A
    typed line that only fills in missing details needs no confirmation.
    """
    call = _change_call(ctx, old_call, new_call)
    detail_pairs = zip(CallDetails.of(old_call), CallDetails.of(call), strict=True)
    overwrites_detail = any(old and old != new for old, new in detail_pairs)
    is_shortened = call.ends_at < old_call.ends_at
    is_changed_by_form = call != old_call and bool(ctx.request.args.fields)
    if overwrites_detail or is_shortened or is_changed_by_form:
        if is_for_everybody(ctx.tx, call.group_id):
            clash_note = ctx.l10n.text("There is already a call for all members at this time:")
        else:
            group = ctx.tx.groups.get(call.group_id)
            clash_note = ctx.l10n.text("{group} already has a call at this time:", group=group)
        ctx.confirm(
            ctx.l10n.words("Change this call?"),
            clash_note,
            cards.describe_call_with_link(old_call, ctx.l10n),
            ctx.l10n.text("After this change:"),
            cards.describe_call_with_link(call, ctx.l10n),
            yes=ctx.l10n.words("Edit call"),
        )
    return call


def _change_call(ctx: Context, old_call: Call, new_call: Call) -> Call:
    """Stores the changed call, sends the notifications if anything differs, and returns it."""
    call = store_call_change(ctx.tx, old_call, new_call, ctx.member.id)
    if call != old_call:
        notify_call_changed(ctx.tx, old_call, call, ctx.member.id)
        pin_call_time(ctx, call)
        ctx.propose(
            ctx.l10n.words("Change this call?"),
            cards.describe_call_with_link(call, ctx.l10n),
            cards.render_channel_count(ctx.tx, call, ctx.l10n),
            yes=ctx.l10n.words("Edit call"),
        )
    return call


def _read_saved_call(ctx: Context) -> StoredValues:
    """Returns the call's time and details as the form's initial values."""
    require_changeable_call(ctx)
    call = resolve_upcoming_call(ctx)
    period = format_period(call.starts_at, call.ends_at, ctx.member.zone)
    return StoredValues({"date": period, **CallDetails.of(call)._asdict()})


@router.command(
    "move call",
    Action.RUN_GROUP,
    summary="Change a call’s time, link, location or topic",
    example="move call 1 2027-05-21 16:00",
    params=(
        CALL_PARAM,
        DATE_PARAM,
        replace(LINK_PARAM, keyword="link"),
        PLACE_PARAM,
        replace(TOPIC_PARAM, keyword="titled"),
        DURATION_PARAM,
        replace(REPEAT_PARAM, typed_only=True),
    ),
    title="Edit call",
    submit="Save call",
    stored=_read_saved_call,
    form=build_change_form,
    requires=require_changeable_call,
)
def edit_call(ctx: Context) -> Reply:
    old_call = lock_upcoming_call(ctx)  # also pins the call's reference as "call"
    if ctx.raw_values.keys() == {"call"}:
        return Reply(open_form(ctx, {"call": ctx.pinned_values["call"]}))
    time = read_call_time(ctx, old_call)
    if time.rhythm:
        return change_series(ctx, old_call, time)
    details = read_call_details(ctx, CallDetails.of(old_call))
    ends_at = time.starts_at + (time.length or old_call.length)
    moved_call = replace(old_call, starts_at=time.starts_at, ends_at=ends_at)
    call = _change_call(ctx, old_call, details.apply_to(moved_call))
    # Always confirm a new start if the arguments begin with a date, because they are ambiguous: “move call 1
    # April 10” can mean call 1 or the call on 1 April. Also confirm it if this transaction has put any
    # notification into the outbox (`deliveries.planned`).
    may_name_day = count_day_words(ctx, ctx.request.args.tokens) > 0
    notifies_anybody = bool(ctx.tx.deliveries.planned)
    ask = ctx.confirm if notifies_anybody or may_name_day else ctx.propose
    if call.starts_at != old_call.starts_at:
        ask(
            ctx.l10n.words("Reschedule this call?"),
            cards.describe_call_with_link(call, ctx.l10n),
            ctx.muted("The call is currently scheduled for {at}.", at=old_call.starts_at),
            yes=ctx.l10n.words("Reschedule call"),
        )
    return render_scheduled_call(ctx, call, old_call)


@router.command(
    "cancel call",
    Action.RUN_GROUP,
    summary="Cancel a group call",
    example="cancel call 1",
    params=(CALL_PARAM,),
    title="Cancel call",
    submit="Cancel call",
    requires=require_changeable_call,
)
def cancel_call(ctx: Context) -> Reply:
    old_call = lock_upcoming_call(ctx)  # also pins the call's reference as "call"
    call = _change_call(ctx, old_call, replace(old_call, cancelled_at=ctx.now))
    # A series keeps a fixed number of calls scheduled ahead, so add the next one.
    top_up_series(ctx.tx, call.series_id)
    name = Strong(cards.name_call(ctx.tx, call, ctx.l10n))
    ctx.confirm(
        ctx.l10n.words("Cancel this call?"),
        ctx.l10n.text("{name} on {at} will be cancelled.", name=name, at=call.starts_at),
        ctx.button("Cancel series", "cancel calls", ctx.pinned_values["call"]) if call.series_id else None,
        yes=ctx.l10n.words("Cancel call"),
    )
    return Reply(cards.render_call(ctx.tx, call, ctx.l10n))


def _require_repeatable(ctx: Context) -> None:
    earlier_call = resolve_call(ctx)
    ctx.authorise(Action.RUN_GROUP, Target(group_id=earlier_call.group_id))
    group = ctx.tx.groups.get(earlier_call.group_id)
    if earlier_call.suggested_next_at <= ctx.now:
        raise Refusal(
            "That time is in the past. The requested time was {at}.", at=earlier_call.suggested_next_at
        ).offer("Schedule a call", "call", group.slug)
    _require_active_or_dormant(ctx, group)


@router.command(
    "repeat call",
    Action.RUN_GROUP,
    summary="Repeat a call four weeks later",
    example="repeat call 1",
    params=(replace(CALL_PARAM, options=None, key=False, can_name_by_day=False),),
    title="Schedule a call",
    submit="Schedule call",
    hidden=True,
    requires=_require_repeatable,
)
def repeat_call(ctx: Context) -> Reply:
    """Schedules a call four weeks after an earlier one, with the same duration, link and location."""
    earlier_call = resolve_call(ctx)
    group = ctx.tx.groups.get(earlier_call.group_id)
    # The topic is only kept for a call of all members, where it is the title.
    title = earlier_call.topic if group.kind is GroupKind.PLENARY else ""
    time = CallTime(earlier_call.suggested_next_at, earlier_call.length, earlier_call.zone)
    return _add_or_update_call(ctx, group, time, CallDetails(earlier_call.link, earlier_call.place, title))
