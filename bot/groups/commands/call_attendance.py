"""Commands to see the next calls, to say that one is in a call or cannot come, and to stop reminders."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace

from bot.commands.command import Effect, Param, Takes
from bot.commands.context import Context
from bot.commands.params import GROUP_PARAM, list_own_group_ids
from bot.commands.registry import Router
from bot.domain.groups.call_series import keep_next_of_series
from bot.domain.groups.calls import Call
from bot.domain.groups.groups import Group
from bot.domain.policy import Action
from bot.domain.refusal import Refusal
from bot.facts.calls import is_for_everybody, list_call_group_ids
from bot.groups import apologies
from bot.groups.call_requests import (
    CALL,
    describe_calls,
    find_call,
    find_coming_call,
    list_changes,
    list_series_changes,
    offer_call_for_everybody,
    plan_coming_call,
)
from bot.groups.cards import call_names
from bot.groups.cards import calls as cards
from bot.groups.cards.call_attendance import count_expected, render_expected
from bot.groups.cards.call_names import write_title
from bot.groups.cards.call_series import describe_pattern, offer_dates
from bot.groups.forms import list_run_groups
from bot.groups.joining import build_outsider_refusal
from bot.phrases import gettext_noop
from bot.requests import Reply
from bot.views import Actions, Element, Style

router = Router()

MOST_LISTED = 5
EXPECTED = Param(
    "expected", Takes.FLAG, "Expected attendees", optional=True, keyword="expected", typed_only=True
)


def _list_own_calls(ctx: Context) -> list[tuple[str, str]]:
    return describe_calls(ctx, ctx.tx.calls.list_upcoming(list_call_group_ids(ctx.tx, ctx.member)))


OWN_CALL = replace(CALL, options=_list_own_calls, can_name_by_day=False)


@router.command(
    "calls",
    Action.SEE,
    effect=Effect.READS,
    summary="See upcoming calls for all your groups or for one group",
    example="calls {group}",
    params=(replace(GROUP_PARAM, optional=True), EXPECTED),
)
def list_calls(ctx: Context) -> Reply:
    """The title says when the next call is. Only a group's own list has all calls of a series."""
    group = ctx.optional_group()
    own = list_own_group_ids(ctx) or {listed.id for listed in ctx.tx.groups.all()}
    coming = ctx.tx.calls.list_upcoming([group.id] if group else {*own, ctx.tx.groups.plenary.id})
    can_plan = ctx.may_run_group(group.id) if group else list_run_groups(ctx)
    plan = (
        ctx.button("Schedule a call", "call", *([group.slug] if group else []), form=True)
        if can_plan
        else None
    )
    plan_for_all = None if group else offer_call_for_everybody(ctx)
    if not coming:
        return ctx.show(ctx.l10n.words("No calls are scheduled"), plan, plan_for_all)
    listed = coming if group else keep_next_of_series(coming)
    shown = listed[: MOST_LISTED if ctx.in_chat else None]
    more = ctx.l10n.count_more(len(listed) - len(shown))
    if EXPECTED.name in ctx.values:
        return _show_expected(ctx, shown, *more)
    title = cards.announce_start(ctx.tx, shown[0], ctx.member, ctx.now, ctx.l10n)
    reminders = cards.offer_reminders(ctx.tx, group.id, ctx.member, ctx.l10n) if group else None
    described = _describe_calls(ctx, shown, is_whole=group is not None)
    return ctx.show(title, *described, *more, plan, plan_for_all, reminders)


def _show_expected(ctx: Context, shown: Sequence[Call], *more: Element) -> Reply:
    body: list[Element] = []
    for call in shown:
        body += (
            ctx.l10n.paragraph(count_expected(ctx.tx, call, ctx.l10n), style=Style.HEADING),
            cards.describe_call(cards.omit_title(ctx.tx, call), ctx.l10n),
            render_expected(ctx.tx, call, ctx.l10n, is_host=ctx.may_run_group(call.group_id)),
        )
    title = count_expected(ctx.tx, shown[0], ctx.l10n)
    return ctx.show(title, *body[1:], *more, ctx.button("See calls", "calls"))


def _describe_calls(ctx: Context, shown: Sequence[Call], *, is_whole: bool) -> Iterator[Element]:
    """Each call with its buttons. The next call of a series also has its rhythm."""
    l10n = ctx.l10n
    own = list_call_group_ids(ctx.tx, ctx.member)
    missed = ctx.tx.calls.list_declined_by(ctx.member.id, shown)
    running = {series.id: series for series in ctx.tx.calls.list_series({call.group_id for call in shown})}
    for call in shown:
        if call is shown[0]:
            yield cards.describe_topic(cards.omit_title(ctx.tx, call), l10n)
        else:
            yield l10n.paragraph(cards.name_call(ctx.tx, call, l10n), style=Style.HEADING)
            yield cards.describe_call(cards.omit_title(ctx.tx, call), l10n)
        has_hosts = call.group_id in own and cards.list_hosts(ctx.tx, call, ctx.member.id)
        excuse = cards.offer_excuse(call, l10n, is_absent=call.id in missed) if has_hosts else None
        yield Actions((*cards.list_buttons(call, ctx.now, l10n, excuse), *list_changes(ctx, call)))
        is_muted = not is_whole and ctx.tx.calls.is_muted(call.group_id, ctx.member.id)
        if is_muted and (back := cards.offer_reminders(ctx.tx, call.group_id, ctx.member, l10n)):
            yield Actions((back,))
        if series := running.pop(call.series_id or 0, None):
            yield describe_pattern(series, l10n)
            dates = () if is_whole else (offer_dates(ctx.tx, series, l10n),)
            if buttons := (*dates, *list_series_changes(ctx, call)):
                yield Actions(buttons)


def _store_answer(ctx: Context, call: Call, *, is_absent: bool) -> None:
    """Stores whether the reader comes, and tells the hosts if that is new."""
    tx = ctx.tx
    reader = ctx.member.id
    if is_absent == (reader in tx.calls.list_absent(call)):
        return
    tx.calls.set_absence(call, reader, is_absent=is_absent)
    kind = apologies.CallDeclined if is_absent else apologies.CallRejoined
    key = apologies.write_next_key(tx, call, reader)
    kind(call.id, reader).send(tx, cards.list_hosts(tx, call, reader), key=key, deadline=call.starts_at)


def _require_live_call(ctx: Context) -> None:
    call = find_call(ctx)
    group = ctx.tx.groups.get(call.group_id)
    if not call.is_live(ctx.now):
        raise Refusal("This call is not in progress.").offer("See calls", "calls", group.slug)
    _require_membership(ctx, group)


@router.command(
    "in call",
    Action.TAKE_PART,
    summary="Check in to a call",
    example="in call 1",
    params=(OWN_CALL,),
    title="I am here",
    effect=Effect.REPEATS,
    hidden=True,
    requires=_require_live_call,
)
def check_in(ctx: Context) -> Reply:
    call = find_call(ctx)
    organisation = ctx.own_organisation()
    ctx.tx.calls.add_presence(call.id, ctx.member.id, organisation.id)
    counts = ctx.muted("This counts towards {organisation}’s participation.", organisation=organisation.name)
    card = cards.render_start(ctx.tx, call, ctx.member, ctx.now, ctx.l10n)
    is_counted = not (organisation.is_person or is_for_everybody(ctx.tx, call.group_id))
    return ctx.show(card.title, *card.body, counts if is_counted else None)


def _require_host_to_tell(ctx: Context) -> None:
    call = find_coming_call(ctx)
    group = ctx.tx.groups.get(call.group_id)
    _require_membership(ctx, group)
    if cards.list_hosts(ctx.tx, call, ctx.member.id):
        return
    refusal = Refusal(
        "{group} has no other lead to send your apologies to.",
        group=group,
        remedy="You can reschedule or cancel the call.",
    )
    if is_for_everybody(ctx.tx, group.id):
        refusal = Refusal(
            "You are the organiser of this call.", remedy="You can reschedule or cancel the call."
        )
    raise refusal.offer("See calls", "calls", group.slug)


@router.command(
    "miss call",
    Action.TAKE_PART,
    summary="Let the lead know that you cannot attend a group call",
    example="miss call 1",
    params=(OWN_CALL,),
    title="Send apologies",
    submit="Notify lead",
    never_asks=True,
    hidden=True,
    requires=_require_host_to_tell,
)
def excuse_from_call(ctx: Context) -> Reply:
    """Tells the leads and stops the reminders. If the call moves, the reader is expected again."""
    call = plan_coming_call(ctx)
    hosts = cards.list_hosts(ctx.tx, call, ctx.member.id)
    _store_answer(ctx, call, is_absent=True)
    facts = cards.describe_call(cards.omit_title(ctx.tx, call), ctx.l10n)
    title = write_title(ctx.tx, call, call_names.ASKS_ABSENCE, ctx.l10n)
    is_led = not is_for_everybody(ctx.tx, call.group_id)
    ctx.propose(title, facts, yes=ctx.l10n.words("Notify lead") if is_led else ctx.l10n.words("I can’t come"))
    names = ", ".join(ctx.tx.people.member(host).name for host in sorted(hosts))
    return ctx.show(
        write_title(ctx.tx, call, call_names.IS_ABSENT, ctx.l10n),
        facts,
        ctx.muted("{names} will be notified.", names=names),
        cards.put_in_place(cards.offer_excuse(call, ctx.l10n, is_absent=True)),
    )


def _require_own_coming_call(ctx: Context) -> None:
    call = find_coming_call(ctx)
    group = ctx.tx.groups.get(call.group_id)
    _require_membership(ctx, group)


@router.command(
    "rejoin call",
    Action.TAKE_PART,
    summary="Let the lead know that you can attend a group call after all",
    example="rejoin call 1",
    params=(OWN_CALL,),
    title="Attend a call",
    submit="Notify lead",
    never_asks=True,
    hidden=True,
    requires=_require_own_coming_call,
)
def take_back_excuse(ctx: Context) -> Reply:
    """Leads who have not yet got the first message get neither."""
    call = plan_coming_call(ctx)
    _store_answer(ctx, call, is_absent=False)
    excuse = cards.choose_excuse(ctx.tx, call, ctx.member, ctx.l10n)
    return ctx.show(
        write_title(ctx.tx, call, call_names.IS_COMING, ctx.l10n),
        cards.describe_call(cards.omit_title(ctx.tx, call), ctx.l10n),
        *cards.list_buttons(call, ctx.now, ctx.l10n, excuse and cards.put_in_place(excuse)),
        *list_changes(ctx, call),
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
    group = ctx.group()
    is_muted = ctx.command.name == "call-reminders-off"
    ctx.tx.calls.set_muted(group.id, ctx.member.id, is_muted=is_muted)
    switch = cards.offer_reminders(ctx.tx, group.id, ctx.member, ctx.l10n)
    off = ctx.l10n.words("You will no longer receive reminders for {group} calls", group=group)
    on = ctx.l10n.words("You will receive reminders for {group} calls again", group=group)
    if is_for_everybody(ctx.tx, group.id):
        off = ctx.l10n.words("You will no longer receive reminders about calls for all members")
        on = ctx.l10n.words("You will receive reminders about calls for all members again")
    if is_muted:
        return ctx.show(
            off,
            ctx.l10n.text("You will still be notified when a call is scheduled, changed or cancelled."),
            switch,
        )
    if ctx.member.wants_fewer:
        return ctx.show(
            ctx.l10n.words("You will receive fewer messages"),
            ctx.l10n.text("Call reminders are only sent if you choose to receive all messages."),
            ctx.button("Receive all messages", "fewer", "back"),
        )
    return ctx.show(on, switch)


def _require_membership(ctx: Context, group: Group) -> None:
    if group.id not in list_call_group_ids(ctx.tx, ctx.member):
        raise build_outsider_refusal(gettext_noop("You are not a member of {group}."), group)
