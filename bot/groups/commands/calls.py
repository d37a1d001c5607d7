"""Commands to plan, move and cancel a group's calls, and to say that one is there."""

from __future__ import annotations

import re
from collections.abc import Mapping
from dataclasses import replace
from datetime import datetime, timedelta

from bot.commands.command import Effect, Param, Takes
from bot.commands.context import Context
from bot.commands.forms import show_form
from bot.commands.params import GROUP, list_own_groups
from bot.commands.registry import Router
from bot.commands.values import read_move
from bot.domain.community import GroupKind
from bot.domain.dates import shorten_units
from bot.domain.groups.calls import MOST_AHEAD, USUAL, Call, check_topic
from bot.domain.groups.groups import Group, GroupState, require_active
from bot.domain.instants import is_exact, read_instant, read_length, shift, to_local, write_moment
from bot.domain.keys import Key
from bot.domain.links import check_link
from bot.domain.policy import Action, Target
from bot.domain.refusal import Refusal, name_parameter, phrase
from bot.domain.votes.votes import VoteState
from bot.groups.calls import announce_call
from bot.groups.cards import calls as cards
from bot.groups.lifecycle import wake_group
from bot.requests import Reply
from bot.views import Actions, Button, Element, Strong, Style, Text

router = Router()

MOST_LISTED = 5
_HAS_HOUR = re.compile(r"\d:\d\d|^\D+\d+ ?(?:h|min)")
"""An hour of the day, or hours from now. “15h” alone could be either."""
_FROM_TO = re.compile(r"(\d\d?)[:h](\d\d) ?[-–] ?(\d\d?)[:h](\d\d)")
_ADDRESS = re.compile(r"\S*://\S+|\b[\w-]+(?:\.[\w-]+)*\.[a-z]{2,}/\S+")


def _list_led(ctx: Context) -> list[tuple[str, str]]:
    groups = (group for group in ctx.tx.groups.all() if group.kind is not GroupKind.PLENARY)
    return [(group.slug, group.name_in(ctx.language)) for group in groups if ctx.may_run(group.id)]


def _list_changeable(ctx: Context) -> list[tuple[str, str]]:
    coming = ctx.tx.calls.list_coming([g.id for g in ctx.tx.groups.all() if ctx.may_run(g.id)])
    names = ((call, cards.name_call(ctx.tx, call, ctx.speech)) for call in coming)
    return [(str(c.id), f"{name}, {write_moment(c.starts_at, ctx.member.zone)}") for c, name in names]


CALL = Param("call", Takes.NUMBER, "Call", options=_list_changeable)
DATE = Param(
    "date",
    Takes.MOMENT,
    "Begins",
    optional=True,
    hint="For example Friday 15:00, by your own clock",
    moves=True,
)
LINK = Param("link", Takes.WORD, "Link to join", optional=True)
TOPIC = Param("topic", Takes.LINE, "Topic", optional=True)
LASTS = Param("lasts", Takes.LINE, "How long", optional=True, after="lasts", hint="“4h” or “90 min”")


@router.command(
    "call",
    Action.RUN_GROUP,
    summary="Plan a call of a group",
    example="call {group} 2027-05-14 15:00 https://meet.example.org/abc",
    params=(replace(GROUP, optional=True, options=_list_led), DATE, LINK, TOPIC, LASTS),
    title="Plan a call",
)
def plan_call(ctx: Context) -> Reply:
    group = ctx.optional_group() or _guess_group(ctx)
    any_led = min(ctx.actor.leads, default=None)
    ctx.authorise(Action.RUN_GROUP, Target(group_id=group.id if group else any_led))
    if not ctx.request.args.fields:
        ctx.values = ctx.words = _sort_words(ctx.words)
    starts_at = _read_start(ctx) if ctx.text("date") else None
    if not (group and starts_at) or (ctx.request.args.pressed and not ctx.text("link")):
        return _ask_for_plan(ctx, group, starts_at)
    with name_parameter("link"):
        link = check_link(ctx.text("link"))
    lasts = _read_length(ctx, USUAL)
    return _show_planned(
        ctx, _add_call(ctx, group, starts_at, lasts, link, ctx.text("topic"), ctx.member.zone)
    )


def _sort_words(fields: Mapping[str, str]) -> dict[str, str]:
    """The values of a typed line, in which the link can be anywhere and the time can have an end."""
    date, rest = fields.get("date", ""), f"{fields.get('link', '')} {fields.get('topic', '')}"
    values = {**fields, "link": ""}
    if address := _ADDRESS.search(f"{date} {rest}"):
        values["link"] = address[0] if "://" in address[0] else f"https://{address[0]}"
        date, rest = (words.replace(address[0], "", 1) for words in (date, rest))
    if span := _FROM_TO.search(date):
        hour, minute, last_hour, last_minute = map(int, span.groups())
        values["lasts"] = f"{((last_hour - hour) * 60 + last_minute - minute) % (24 * 60)} min"
        date = date.replace(span[0], f"{span[1]}:{span[2]}")
    values |= {"date": date.strip(), "topic": rest.strip().strip('“”"«»')}
    return {name: words for name, words in values.items() if words}


def _guess_group(ctx: Context) -> Group | None:
    """The group of this channel, or the only one that the reader leads."""
    if followed := ctx.followed_group():
        return followed
    return ctx.tx.groups.get(*ctx.actor.leads) if len(ctx.actor.leads) == 1 else None


def _ask_for_plan(ctx: Context, group: Group | None, starts_at: datetime | None) -> Reply:
    """The form, which begins with the link of the group's latest call."""
    held = ctx.tx.calls.list_held(group.id, group.founded_at) if group else ()
    values = {"link": held[-1].link if held else "", "lasts": "1h", **ctx.words}
    if group:
        values["group"] = group.slug
    if starts_at:
        values["date"] = write_moment(starts_at, ctx.member.zone)
    params = (replace(p, optional=p.name not in ("group", "date")) for p in ctx.command.params)
    return show_form(ctx, values, params)


@name_parameter("date")
def _read_start(ctx: Context) -> datetime:
    words = read_move(ctx, "date", None, ctx.member.zone)
    if not is_exact(words):
        raise Refusal(
            "I cannot read “{words}” as a time.", words=words, remedy="Put a topic in quotation marks."
        ).offer("Plan a call", "call")
    if not _HAS_HOUR.search(words):
        raise Refusal("At what time does the call begin?", remedy=DATE.hint)
    return read_instant(words, ctx.now, ctx.member.zone)


@name_parameter("lasts")
def _read_length(ctx: Context, usual: timedelta) -> timedelta:
    return (
        read_length(shorten_units(ctx.text("lasts"), ctx.speech.vocabulary)) if ctx.text("lasts") else usual
    )


def _add_call(
    ctx: Context, group: Group, starts_at: datetime, lasts: timedelta, link: str, topic: str, zone: str
) -> Call:
    """Adds a call. If the group has one at that time, that one gets the link and the topic."""
    if group.kind is GroupKind.PLENARY:
        raise Refusal("Calls belong to a group.").offer("See groups", "groups")
    if group.state is not GroupState.DORMANT:
        require_active(group, ctx.language)
    wake_group(ctx.tx, group.id)
    with name_parameter("topic"):
        topic = check_topic(topic)
    coming, ends_at = ctx.tx.calls.list_coming([group.id]), starts_at + lasts
    if same := next((call for call in coming if call.starts_at == starts_at), None):
        changed = replace(same, ends_at=ends_at, link=link or same.link, topic=topic or same.topic)
        return _change_call(ctx, same, changed)
    if len(coming) >= MOST_AHEAD:
        raise Refusal("A group can plan at most {count} calls ahead.", count=MOST_AHEAD)
    call = ctx.tx.calls.add(
        group.id, ctx.member.id, starts_at=starts_at, ends_at=ends_at, zone=zone, link=link, topic=topic
    )
    ctx.log("call-planned", Key.CALL.of(call.id), group=group.slug, at=starts_at.isoformat())
    announce_call(ctx, call)
    return call


def _change_call(ctx: Context, before: Call, wanted: Call) -> Call:
    if wanted == before:
        return before
    call = ctx.tx.calls.change(wanted)
    kind = "call-cancelled" if call.cancelled_at else "call-changed"
    ctx.log(kind, Key.CALL.of(call.id), at=call.starts_at.isoformat())
    announce_call(ctx, call, before)
    return call


def _show_planned(ctx: Context, call: Call, change: Text | None = None) -> Reply:
    return ctx.show(
        ctx.speech.words("Planned: {group} call", group=ctx.tx.groups.get(call.group_id)),
        cards.describe_call(call, ctx.speech),
        change,
        None if call.link else ctx.muted("It has no link yet."),
        *cards.list_buttons(call, ctx.now, ctx.speech)[:1],
        *_list_changes(ctx, call),
    )


def _list_changes(ctx: Context, call: Call) -> list[Button]:
    if not ctx.may_run(call.group_id):
        return []
    return [
        ctx.button("Change the call", "move call", str(call.id), form=True),
        ctx.button("Cancel the call", "cancel call", str(call.id)),
    ]


def _find_call(ctx: Context) -> Call:
    call = ctx.tx.calls.get(ctx.number("call"))
    if call is None:
        refusal = Refusal("I cannot find call {word}.", word=ctx.text("call")).offer("See calls", "calls")
        vote = ctx.tx.votes.get(ctx.number("call"))
        if vote and vote.state is VoteState.OPEN and ctx.command.name == "cancel call":  # a consensus call
            refusal.offer(phrase("Cancel vote {number}", number=vote.id), "void", str(vote.id))
        raise refusal
    return call


def _lock_coming(ctx: Context) -> Call:
    group_id = _find_call(ctx).group_id
    ctx.authorise(Action.RUN_GROUP, Target(group_id=group_id))
    ctx.tx.groups.lock(group_id)
    call = _find_call(ctx)
    if not call.is_ahead(ctx.now):
        raise Refusal("This call is over or cancelled.").offer("See calls", "calls")
    return call


@router.command(
    "move call",
    Action.RUN_GROUP,
    summary="Give a call another time, link or topic",
    example="move call 1 2027-05-21 16:00",
    params=(
        CALL,
        DATE,
        replace(LINK, after="link"),
        replace(TOPIC, after="titled"),
        LASTS,
    ),
    title="Change the call",
)
def move_call(ctx: Context) -> Reply:
    before, zone = _lock_coming(ctx), ctx.member.zone
    if ctx.words.keys() == {"call"}:
        stored = {"date": write_moment(before.starts_at, zone), "link": before.link, "topic": before.topic}
        lasts = f"{before.length // timedelta(minutes=1)} min"
        return show_form(ctx, {**ctx.words, **stored, "lasts": lasts})
    wanted = _read_change(ctx, before)
    call = _change_call(ctx, before, wanted)
    if call.starts_at == before.starts_at:
        return _show_planned(ctx, call)
    name = Strong(cards.name_call(ctx.tx, call, ctx.speech))
    was, at = before.starts_at, call.starts_at
    if ctx.tx.deliveries.planned:
        ctx.confirm(
            ctx.speech.words("Move the call?"),
            ctx.speech.text("{name} would begin {at} instead of {was}.", name=name, was=was, at=at),
            yes=ctx.speech.words("Move the call"),
        )
    return _show_planned(ctx, call, ctx.muted("Before, it was {was}.", was=was))


def _read_change(ctx: Context, before: Call) -> Call:
    """The call with the given values. A form can empty the link and the topic; a typed line keeps them."""
    starts_at, zone, fields = before.starts_at, ctx.member.zone, ctx.request.args.fields
    if ctx.text("date") not in ("", write_moment(starts_at, zone)):
        with name_parameter("date"):
            words = read_move(ctx, "date", starts_at, zone)
            starts_at = shift(words, starts_at, ctx.now, zone, to_local(starts_at, zone).time())
    link, topic = (
        ctx.text(name) if name in ctx.words or name in fields else kept
        for name, kept in (("link", before.link), ("topic", before.topic))
    )
    with name_parameter("link"):
        link = check_link(link)
    ends_at = starts_at + _read_length(ctx, before.length)
    return replace(before, starts_at=starts_at, ends_at=ends_at, link=link, topic=check_topic(topic))


@router.command(
    "cancel call",
    Action.RUN_GROUP,
    summary="Cancel a call of a group",
    example="cancel call 1",
    params=(CALL,),
    title="Cancel the call",
)
def cancel_call(ctx: Context) -> Reply:
    before = _lock_coming(ctx)
    call = _change_call(ctx, before, replace(before, cancelled_at=ctx.now))
    name = Strong(cards.name_call(ctx.tx, call, ctx.speech))
    ctx.confirm(
        ctx.speech.words("Cancel the call?"),
        ctx.speech.text("{name} on {at} would be cancelled.", name=name, at=call.starts_at),
        yes=ctx.speech.words("Cancel the call"),
    )
    return Reply(cards.render_call(ctx.tx, call, ctx.speech))


@router.command(
    "repeat call",
    Action.RUN_GROUP,
    summary="Plan a call again four weeks later",
    example="repeat call 1",
    params=(CALL,),
    title="Plan a call",
    hidden=True,
)
def repeat_call(ctx: Context) -> Reply:
    last = _find_call(ctx)
    ctx.authorise(Action.RUN_GROUP, Target(group_id=last.group_id))
    group = ctx.tx.groups.get(last.group_id)
    if last.repeated_at <= ctx.now:
        raise Refusal("This time is in the past. I read {at}.", at=last.repeated_at).offer(
            "Plan a call", "call", group.slug
        )
    return _show_planned(ctx, _add_call(ctx, group, last.repeated_at, last.length, last.link, "", last.zone))


@router.command(
    "in call",
    Action.TAKE_PART,
    summary="Say that you are in a call",
    example="in call 1",
    params=(replace(CALL, options=None),),
    title="I am here",
    effect=Effect.REPEATS,
    hidden=True,
)
def check_in(ctx: Context) -> Reply:
    call = _find_call(ctx)
    group = ctx.tx.groups.get(call.group_id)
    if not call.is_live(ctx.now):
        raise Refusal("This call is not under way.").offer("See calls", "calls", group.slug)
    if group.id not in list_own_groups(ctx):
        raise Refusal("You are not in {group}.", group=group, remedy="Join it first.").offer(
            "Join", "join", group.slug
        )
    ctx.tx.calls.add_presence(call.id, ctx.member.id, ctx.own_organisation().id)
    return ctx.show(
        ctx.speech.words("You are in the {group} call", group=group),
        ctx.muted("This counts as taking part for {organisation}.", organisation=ctx.own_organisation().name),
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
    group = ctx.optional_group()
    own = list_own_groups(ctx) or {listed.id for listed in ctx.tx.groups.all()}
    coming = ctx.tx.calls.list_coming([group.id] if group else own)
    body: list[Element] = [] if coming else [ctx.speech.text("No call is planned.")]
    for call in coming[: MOST_LISTED if ctx.in_chat else None]:
        body += [
            ctx.speech.paragraph(
                f"{call.id}. {cards.name_call(ctx.tx, call, ctx.speech)}", style=Style.HEADING
            ),
            cards.describe_call(call, ctx.speech),
            Actions((*cards.list_buttons(call, ctx.now, ctx.speech), *_list_changes(ctx, call))),
        ]
    if ctx.in_chat:
        body += ctx.speech.count_more(len(coming) - MOST_LISTED)
    plan = ctx.button("Plan a call", "call", *([group.slug] if group else []), form=True)
    return ctx.done("Calls", *body, plan if (ctx.may_run(group.id) if group else _list_led(ctx)) else None)
