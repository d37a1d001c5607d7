"""Commands to list upcoming calls, check in to one, send apologies, and turn reminders off or on.

A *call* is a scheduled online or in-person gathering of one group, or of all members (the plenary group).
Repeating calls form a *series*. A member who cannot come sends apologies to the call's *hosts*: the group's
other leads or, if it has no lead, the person who scheduled the call.
"""

from collections.abc import Iterator, Sequence
from dataclasses import replace

from bot.commands.command import Effect, Param, Takes
from bot.commands.context import Context
from bot.commands.params import GROUP_PARAM, list_own_group_ids
from bot.commands.registry import Router
from bot.domain.groups.call_series import Series, keep_next_of_series
from bot.domain.groups.calls import Call
from bot.domain.groups.groups import Group
from bot.domain.groups.updates import CallPart
from bot.domain.policy import Action
from bot.domain.refusal import Refusal
from bot.facts.calls import is_for_everybody, list_call_group_ids
from bot.groups import apologies
from bot.groups.call_requests import (
    CALL_PARAM,
    build_call_options,
    call_for_everybody_button,
    list_call_edit_buttons,
    list_series_edit_buttons,
    resolve_call,
    resolve_upcoming_call,
    store_upcoming_call,
)
from bot.groups.cards import call_titles
from bot.groups.cards import calls as cards
from bot.groups.cards.call_attendance import describe_expected_count, render_expected_people
from bot.groups.cards.call_papers import call_details_button
from bot.groups.cards.call_series import render_pattern, see_calls_button
from bot.groups.cards.call_titles import format_call_title
from bot.groups.forms import list_managed_group_options
from bot.groups.joining import build_outsider_refusal
from bot.phrases import gettext_noop
from bot.requests import Reply
from bot.views import Actions, Button, Element, Style

router = Router()

MAX_CALLS_IN_CHAT = 5
EXPECTED_ATTENDEES_FLAG = Param(
    "expected", Takes.FLAG, "Expected attendees", optional=True, keyword="expected", typed_only=True
)


def _list_own_call_options(ctx: Context) -> list[tuple[str, str]]:
    """Returns the upcoming calls to which the sender is invited, as the options of a form."""
    return build_call_options(ctx, ctx.tx.calls.list_upcoming(list_call_group_ids(ctx.tx, ctx.member)))


OWN_CALL_PARAM = replace(CALL_PARAM, options=_list_own_call_options, can_name_by_day=False)


@router.command(
    "calls",
    Action.SEE,
    effect=Effect.READS,
    summary="See upcoming calls for all your groups or for one group",
    example="calls {group}",
    params=(replace(GROUP_PARAM, optional=True), EXPECTED_ATTENDEES_FLAG),
)
def list_calls(ctx: Context) -> Reply:
    """Lists upcoming calls, under a title that says when the next one begins.

    The list for one named group has all calls of a series. The list for several groups has only the next one.
    """
    group = ctx.optional_group()
    upcoming_calls = _list_upcoming_calls(ctx, group)
    schedule_button = _schedule_call_button(ctx, group)
    schedule_for_all_button = None if group else call_for_everybody_button(ctx)
    if not upcoming_calls:
        return ctx.show(ctx.l10n.words("No calls are scheduled"), schedule_button, schedule_for_all_button)
    listable_calls = upcoming_calls if group else keep_next_of_series(upcoming_calls)
    calls = listable_calls[:MAX_CALLS_IN_CHAT] if ctx.in_chat else listable_calls
    more_note = ctx.l10n.count_more(len(listable_calls) - len(calls))
    if EXPECTED_ATTENDEES_FLAG.name in ctx.values:
        return _show_expected_attendees(ctx, calls, *more_note)
    title = cards.format_start_title(ctx.tx, calls[0], ctx.member, ctx.now, ctx.l10n)
    reminders_button = None
    if group:
        reminders_button = cards.toggle_reminders_button(ctx.tx, group.id, ctx.member, ctx.l10n)
    body = _render_calls(ctx, calls, is_single_group=group is not None)
    return ctx.show(title, *body, *more_note, schedule_button, schedule_for_all_button, reminders_button)


def _list_upcoming_calls(ctx: Context, group: Group | None) -> Sequence[Call]:
    """Returns the calls of `group`, or else those of the sender's groups and those for all members."""
    # A sender who is in no group sees the calls of all groups.
    group_ids = list_own_group_ids(ctx) or {other.id for other in ctx.tx.groups.all()}
    if group:
        return ctx.tx.calls.list_upcoming([group.id])
    return ctx.tx.calls.list_upcoming({*group_ids, ctx.tx.groups.plenary.id})


def _schedule_call_button(ctx: Context, group: Group | None) -> Button | None:
    """Returns the button if the sender manages `group` or, without one, any group."""
    can_schedule = ctx.may_run_group(group.id) if group else bool(list_managed_group_options(ctx))
    if not can_schedule:
        return None
    return ctx.button("Schedule a call", "call", *([group.slug] if group else []), form=True)


def _show_expected_attendees(ctx: Context, calls: Sequence[Call], *more_note: Element) -> Reply:
    """Shows who is expected at each call. `more_note` says how many further calls are not listed."""
    body: list[Element] = []
    for call in calls:
        body += (
            ctx.l10n.paragraph(describe_expected_count(ctx.tx, call, ctx.l10n), style=Style.HEADING),
            cards.describe_call(cards.drop_topic_if_in_title(ctx.tx, call), ctx.l10n),
            render_expected_people(ctx.tx, call, ctx.l10n, is_host=ctx.may_run_group(call.group_id)),
        )
    title = describe_expected_count(ctx.tx, calls[0], ctx.l10n)
    # The first call's heading has become the title, so the body leaves it out.
    return ctx.show(title, *body[1:], *more_note, ctx.button("See calls", "calls"))


def _render_calls(ctx: Context, calls: Sequence[Call], *, is_single_group: bool) -> Iterator[Element]:
    """Yields each call with its buttons. The first listed call of a series also says how it repeats."""
    l10n = ctx.l10n
    own_group_ids = list_call_group_ids(ctx.tx, ctx.member)
    declined_call_ids = ctx.tx.calls.list_declined_by(ctx.member.id, calls)
    group_ids = {call.group_id for call in calls}
    unshown_series = {series.id: series for series in ctx.tx.calls.list_series(group_ids)}
    for call in calls:
        yield from _render_call_description(ctx, call, is_first=call is calls[0])
        apology_button = None
        if call.group_id in own_group_ids and cards.list_host_ids(ctx.tx, call, ctx.member.id):
            apology_button = cards.absence_button(call, l10n, is_absent=call.id in declined_call_ids)
        attendee_buttons = cards.list_call_buttons(call, ctx.now, l10n, apology_button)
        if _has_details(ctx, call):
            attendee_buttons.append(call_details_button(call.id, l10n))
        yield Actions((*attendee_buttons, *list_call_edit_buttons(ctx, call)))
        # The list for a single group has one button for its reminders at the end instead.
        if not is_single_group and ctx.tx.calls.is_muted(call.group_id, ctx.member.id):
            unmute_button = cards.toggle_reminders_button(ctx.tx, call.group_id, ctx.member, l10n)
            if unmute_button:
                yield Actions((unmute_button,))
        if call.series_id and call.series_id in unshown_series:
            series = unshown_series.pop(call.series_id)
            yield from _render_series(ctx, series, call, is_single_group=is_single_group)


def _has_details(ctx: Context, call: Call) -> bool:
    """Whether the page of an upcoming call has more than this list: an agenda, or open action items."""
    has_actions = any(action.group_id == call.group_id for action in ctx.tx.actions.list_open())
    return has_actions or ctx.tx.updates.find_of_call(call.id, CallPart.AGENDA) is not None


def _render_call_description(ctx: Context, call: Call, *, is_first: bool) -> Iterator[Element]:
    """Yields a call's heading and details. The card's title already has the first call's name and time."""
    if is_first:
        yield cards.describe_call_without_time(cards.drop_topic_if_in_title(ctx.tx, call), ctx.l10n)
    else:
        yield ctx.l10n.paragraph(cards.name_call(ctx.tx, call, ctx.l10n), style=Style.HEADING)
        yield cards.describe_call(cards.drop_topic_if_in_title(ctx.tx, call), ctx.l10n)


def _render_series(ctx: Context, series: Series, call: Call, *, is_single_group: bool) -> Iterator[Element]:
    """Yields how the call's series repeats, and the buttons for that series."""
    yield render_pattern(series, ctx.l10n)
    dates_buttons = () if is_single_group else (see_calls_button(ctx.tx, series, ctx.l10n),)
    if buttons := (*dates_buttons, *list_series_edit_buttons(ctx, call)):
        yield Actions(buttons)


def _store_absence(ctx: Context, call: Call, *, is_absent: bool) -> None:
    """Stores whether the sender will miss the call, and notifies the hosts if that has changed."""
    tx = ctx.tx
    member_id = ctx.member.id
    was_absent = member_id in tx.calls.list_absent(call)
    if is_absent == was_absent:
        return
    tx.calls.set_absence(call, member_id, is_absent=is_absent)
    notification_class = apologies.CallDeclined if is_absent else apologies.CallRejoined
    key = apologies.build_attendance_key(tx, call, member_id)
    host_ids = cards.list_host_ids(tx, call, member_id)
    notification_class(call.id, member_id).send(tx, host_ids, key=key, deadline=call.starts_at)


def _require_live_call(ctx: Context) -> None:
    """Refuses unless the call can be joined now and the sender is invited to it."""
    call = resolve_call(ctx)
    group = ctx.tx.groups.get(call.group_id)
    if not call.is_live(ctx.now):
        raise Refusal("This call is not in progress.").offer("See calls", "calls", group.slug)
    _require_membership(ctx, group)


@router.command(
    "in call",
    Action.TAKE_PART,
    summary="Check in to a call",
    example="in call 1",
    params=(OWN_CALL_PARAM,),
    title="I am here",
    effect=Effect.REPEATS,
    hidden=True,
    requires=_require_live_call,
)
def check_in(ctx: Context) -> Reply:
    """Records that the sender is present, which counts towards their organisation's participation."""
    call = resolve_call(ctx)
    organisation = ctx.own_organisation()
    ctx.tx.calls.add_presence(call.id, ctx.member.id, organisation.id)
    participation_note = ctx.muted(
        "This counts towards {organisation}’s participation.", organisation=organisation.name
    )
    card = cards.render_call_start(ctx.tx, call, ctx.member, ctx.now, ctx.l10n)
    is_counted = not (organisation.is_person or is_for_everybody(ctx.tx, call.group_id))
    return ctx.show(card.title, *card.body, participation_note if is_counted else None)


def _require_host_to_notify(ctx: Context) -> None:
    """Refuses unless the sender is invited to the upcoming call and somebody else hosts it."""
    call = resolve_upcoming_call(ctx)
    group = ctx.tx.groups.get(call.group_id)
    _require_membership(ctx, group)
    if cards.list_host_ids(ctx.tx, call, ctx.member.id):
        return
    if is_for_everybody(ctx.tx, group.id):
        refusal = Refusal(
            "You are the organiser of this call.", remedy="You can reschedule or cancel the call."
        )
    else:
        refusal = Refusal(
            "{group} has no other lead to send your apologies to.",
            group=group,
            remedy="You can reschedule or cancel the call.",
        )
    raise refusal.offer("See calls", "calls", group.slug)


@router.command(
    "miss call",
    Action.TAKE_PART,
    summary="Let the lead know that you cannot attend a group call",
    example="miss call 1",
    params=(OWN_CALL_PARAM,),
    title="Send apologies",
    submit="Notify lead",
    never_asks=True,
    hidden=True,
    requires=_require_host_to_notify,
)
def send_apologies(ctx: Context) -> Reply:
    """Notifies the hosts that the sender cannot come, and stops the sender's reminders for this call.

    If the call is rescheduled, the sender is expected again.
    """
    call = store_upcoming_call(ctx)  # a later call of a series may not be stored yet
    hosts = cards.list_host_ids(ctx.tx, call, ctx.member.id)
    _store_absence(ctx, call, is_absent=True)
    details = cards.describe_call(cards.drop_topic_if_in_title(ctx.tx, call), ctx.l10n)
    title = format_call_title(ctx.tx, call, call_titles.CONFIRM_ABSENCE_TITLE, ctx.l10n)
    is_group_call = not is_for_everybody(ctx.tx, call.group_id)
    yes_label = ctx.l10n.words("Notify lead") if is_group_call else ctx.l10n.words("I can’t come")
    # The sender sees this question only if the command was guessed. The absence is then rolled back.
    ctx.propose(title, details, yes=yes_label)
    names = ", ".join(ctx.tx.people.member(host).name for host in sorted(hosts))
    return ctx.show(
        format_call_title(ctx.tx, call, call_titles.NOT_COMING_TITLE, ctx.l10n),
        details,
        ctx.muted("{names} will be notified.", names=names),
        # The button to come after all. The reply to a press replaces this message.
        cards.with_reply_in_place(cards.absence_button(call, ctx.l10n, is_absent=True)),
    )


def _require_own_coming_call(ctx: Context) -> None:
    call = resolve_upcoming_call(ctx)
    group = ctx.tx.groups.get(call.group_id)
    _require_membership(ctx, group)


@router.command(
    "rejoin call",
    Action.TAKE_PART,
    summary="Let the lead know that you can attend a group call after all",
    example="rejoin call 1",
    params=(OWN_CALL_PARAM,),
    title="Attend a call",
    submit="Notify lead",
    never_asks=True,
    hidden=True,
    requires=_require_own_coming_call,
)
def withdraw_apologies(ctx: Context) -> Reply:
    """Notifies the hosts that the sender can come after all.

    A host to whom the apologies have not been delivered yet gets neither message.
    """
    call = store_upcoming_call(ctx)
    _store_absence(ctx, call, is_absent=False)
    apology_button = cards.choose_absence_button(ctx.tx, call, ctx.member, ctx.l10n)
    if apology_button:
        apology_button = cards.with_reply_in_place(apology_button)
    return ctx.show(
        format_call_title(ctx.tx, call, call_titles.COMING_TITLE, ctx.l10n),
        cards.describe_call(cards.drop_topic_if_in_title(ctx.tx, call), ctx.l10n),
        *cards.list_call_buttons(call, ctx.now, ctx.l10n, apology_button),
        *list_call_edit_buttons(ctx, call),
    )


def _require_own_group(ctx: Context) -> None:
    _require_membership(ctx, ctx.group())


@router.command(
    "call-reminders-off",
    Action.TAKE_PART,
    summary="Turn off reminders for a group’s calls",
    example="call-reminders-off {group}",
    params=(GROUP_PARAM,),
    title="Call reminders",
    submit="Turn off call reminders",
    hidden=True,
    requires=_require_own_group,
)
@router.command(
    "call-reminders-on",
    Action.TAKE_PART,
    summary="Turn reminders for a group’s calls back on",
    example="call-reminders-on {group}",
    params=(GROUP_PARAM,),
    title="Call reminders",
    submit="Turn on reminders",
    hidden=True,
    requires=_require_own_group,
)
def switch_reminders(ctx: Context) -> Reply:
    """Turns the sender's reminders for a group's calls off or on, depending on the command's name."""
    group = ctx.group()
    is_muted = ctx.command.name == "call-reminders-off"
    ctx.tx.calls.set_muted(group.id, ctx.member.id, is_muted=is_muted)
    switch_button = cards.toggle_reminders_button(ctx.tx, group.id, ctx.member, ctx.l10n)
    if is_for_everybody(ctx.tx, group.id):
        off_title = ctx.l10n.words("You will no longer receive reminders about calls for all members")
        on_title = ctx.l10n.words("You will receive reminders about calls for all members again")
    else:
        off_title = ctx.l10n.words("You will no longer receive reminders for {group} calls", group=group)
        on_title = ctx.l10n.words("You will receive reminders for {group} calls again", group=group)
    if is_muted:
        return ctx.show(
            off_title,
            ctx.l10n.text("You will still be notified when a call is scheduled, changed or cancelled."),
            switch_button,
        )
    # The sender has asked for fewer messages in general, so they would still get no reminders.
    if ctx.member.wants_fewer:
        return ctx.show(
            ctx.l10n.words("You will receive fewer messages"),
            ctx.l10n.text("Call reminders are only sent if you choose to receive all messages."),
            ctx.button("Receive all messages", "fewer", "back"),
        )
    return ctx.show(on_title, switch_button)


def _require_membership(ctx: Context, group: Group) -> None:
    """Refuses unless the sender is invited to this group's calls."""
    if group.id not in list_call_group_ids(ctx.tx, ctx.member):
        raise build_outsider_refusal(gettext_noop("You are not a member of {group}."), group)
