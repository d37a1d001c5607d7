"""Commands to see the next calls, and to say that one is in a call or cannot come."""

from __future__ import annotations

from dataclasses import replace

from bot.commands.command import Effect
from bot.commands.context import Context
from bot.commands.params import GROUP, list_own_groups
from bot.commands.registry import Router
from bot.domain.groups.calls import Call
from bot.domain.groups.groups import Group
from bot.domain.policy import Action
from bot.domain.refusal import Refusal
from bot.facts.groups import list_lead_ids
from bot.facts.prompt_kinds import PromptKind
from bot.facts.prompts import tell
from bot.groups import apologies
from bot.groups.calls import CALL_MISSED, CALL_REJOINED
from bot.groups.cards import calls as cards
from bot.groups.commands.calls import CALL, describe_calls, find_call, find_coming_call, list_changes
from bot.groups.forms import list_run_groups
from bot.requests import IN_PLACE, Args, Reply
from bot.views import Actions, Button, Element, Style

router = Router()

MOST_LISTED = 5

OWN_CALL = replace(
    CALL, options=lambda ctx: describe_calls(ctx, ctx.tx.calls.list_coming(list_own_groups(ctx)))
)


@router.command(
    "calls",
    Action.SEE,
    effect=Effect.READS,
    summary="The next calls of your groups, or of one group",
    example="calls {group}",
    params=(replace(GROUP, optional=True),),
)
def list_calls(ctx: Context) -> Reply:
    """The title says when the next call is, and the later ones follow."""
    group = ctx.optional_group()
    own = list_own_groups(ctx) or {listed.id for listed in ctx.tx.groups.all()}
    coming = ctx.tx.calls.list_coming([group.id] if group else own)
    can_plan = ctx.may_run(group.id) if group else list_run_groups(ctx)
    plan = (
        ctx.button("Plan a call", "call", *([group.slug] if group else []), form=True) if can_plan else None
    )
    if not coming:
        return ctx.show(ctx.speech.words("No call is planned"), plan)
    first, *later = coming[: MOST_LISTED if ctx.in_chat else None]
    body: list[Element] = [cards.describe_topic(first, ctx.speech), Actions(_list_buttons(ctx, first))]
    for call in later:
        body += [
            ctx.speech.paragraph(cards.name_call(ctx.tx, call, ctx.speech), style=Style.HEADING),
            cards.describe_call(call, ctx.speech),
            Actions(_list_buttons(ctx, call)),
        ]
    if ctx.in_chat:
        body += ctx.speech.count_more(len(coming) - MOST_LISTED)
    return ctx.show(cards.announce_start(ctx.tx, first, ctx.member.zone, ctx.speech), *body, plan)


def _list_buttons(ctx: Context, call: Call) -> tuple[Button, ...]:
    buttons = cards.list_buttons(call, ctx.now, ctx.speech)
    if call.group_id in list_own_groups(ctx) and _list_hosts(ctx, call) and not call.is_live(ctx.now):
        excuse = ctx.button("I can’t come", "miss call", str(call.id))
        buttons.insert(1, _offer_coming(ctx, call) if _list_expecting_absence(ctx, call) else excuse)
    return (*buttons, *list_changes(ctx, call))


def _list_hosts(ctx: Context, call: Call) -> set[int]:
    """Who hears that the reader cannot come: the other leads or, without a lead, the call's planner."""
    return (list_lead_ids(ctx.tx, call.group_id) or {call.member_id}) - {ctx.member.id}


def _list_expecting_absence(ctx: Context, call: Call) -> set[int]:
    """The hosts to whom the reader has last said that they cannot come."""
    return {
        host for host in _list_hosts(ctx, call) if apologies.is_excused(ctx.tx, call, ctx.member.id, host)
    }


def _offer_coming(ctx: Context, call: Call) -> Button:
    return ctx.button("I can come after all", "rejoin call", str(call.id))


def _tell_hosts(ctx: Context, call: Call, kind: PromptKind, hosts: set[int]) -> None:
    for host in sorted(hosts):
        key = apologies.write_next_key(ctx.tx, call, ctx.member.id, host)
        tell(ctx.tx, key, kind, call.id, [host], str(ctx.member.id), call.starts_at)


@router.command(
    "in call",
    Action.TAKE_PART,
    summary="Say that you are in a call",
    example="in call 1",
    params=(OWN_CALL,),
    title="I am here",
    effect=Effect.REPEATS,
    hidden=True,
)
def check_in(ctx: Context) -> Reply:
    call = find_call(ctx)
    group = ctx.tx.groups.get(call.group_id)
    if not call.is_live(ctx.now):
        raise Refusal("This call is not under way.").offer("See calls", "calls", group.slug)
    _require_membership(ctx, group)
    organisation = ctx.own_organisation()
    ctx.tx.calls.add_presence(call.id, ctx.member.id, organisation.id)
    counts = ctx.muted("This counts as taking part for {organisation}.", organisation=organisation.name)
    return ctx.show(
        cards.announce_start(ctx.tx, call, ctx.member.zone, ctx.speech),
        ctx.speech.paragraph(call.topic) if call.topic else None,
        ctx.speech.text("You are marked as there."),
        None if organisation.is_person else counts,
        cards.offer_joining(call, ctx.speech),
    )


@router.command(
    "miss call",
    Action.TAKE_PART,
    summary="Say that you cannot come to a group’s call",
    example="miss call 1",
    params=(OWN_CALL,),
    title="Miss a call",
    submit="Tell the lead",
    never_asks=True,
    hidden=True,
)
def excuse_from_call(ctx: Context) -> Reply:
    """Tells the leads, once for each time at which the call is planned."""
    call = find_coming_call(ctx)
    group = ctx.tx.groups.get(call.group_id)
    _require_membership(ctx, group)
    hosts = _list_hosts(ctx, call)
    if not hosts:
        refusal = Refusal(
            "Nobody else leads {group}.", group=group, remedy="You can move or cancel the call."
        )
        raise refusal.offer("See calls", "calls", group.slug)
    _tell_hosts(ctx, call, CALL_MISSED, hosts - _list_expecting_absence(ctx, call))
    facts = cards.describe_call(call, ctx.speech)
    title = ctx.speech.words("Not coming to the {group} call?", group=group)
    ctx.propose(title, facts, yes=ctx.speech.words("Tell the lead"))
    names = ", ".join(ctx.tx.people.member(host).name for host in sorted(hosts))
    return ctx.show(
        ctx.speech.words("You are not coming to the {group} call", group=group),
        facts,
        ctx.muted("I will tell {names}.", names=names),
        _put_in_place(_offer_coming(ctx, call)),
    )


@router.command(
    "rejoin call",
    Action.TAKE_PART,
    summary="Say that you can come to a group’s call after all",
    example="rejoin call 1",
    params=(OWN_CALL,),
    title="Come to a call",
    submit="Tell the lead",
    never_asks=True,
    hidden=True,
)
def take_back_excuse(ctx: Context) -> Reply:
    """Leads who have not yet got the first message get neither."""
    call = find_coming_call(ctx)
    group = ctx.tx.groups.get(call.group_id)
    _require_membership(ctx, group)
    _tell_hosts(ctx, call, CALL_REJOINED, _list_expecting_absence(ctx, call))
    return ctx.show(
        ctx.speech.words("You are coming to the {group} call", group=group),
        cards.describe_call(call, ctx.speech),
        *(_put_in_place(b) if b.command == "miss call" else b for b in _list_buttons(ctx, call)),
    )


def _put_in_place(button: Button) -> Button:
    """Lets the button's answer replace its message, which would otherwise say the opposite."""
    return replace(button, args=Args.from_names({"call": button.args[0], IN_PLACE: "yes"}).to_button())


def _require_membership(ctx: Context, group: Group) -> None:
    if group.id not in list_own_groups(ctx):
        refusal = Refusal("You are not in {group}.", group=group, remedy="Join it first.")
        raise refusal.offer("Join", "join", group.slug)
