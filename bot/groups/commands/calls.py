"""Commands to plan, move and cancel a group's calls."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping
from contextlib import suppress
from dataclasses import replace
from datetime import datetime, timedelta

from bot.commands.addresses import complete_address
from bot.commands.command import Param, Saved, Takes
from bot.commands.context import Context
from bot.commands.forms import build_form, open_form
from bot.commands.periods import write_period
from bot.commands.registry import Router
from bot.commands.values import read_period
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
from bot.groups.forms import RUN_GROUP, build_group_form, find_named_group
from bot.groups.lifecycle import wake_group
from bot.requests import Reply
from bot.views import Button, Form, Strong

router = Router()

_HAS_HOUR = re.compile(r"\d:\d\d|^\D+\d+ ?(?:h|min)")
"""An hour of the day, or hours from now. “15h” alone could be either."""


def describe_calls(ctx: Context, calls: Iterable[Call]) -> list[tuple[str, str]]:
    """Calls as the options of a form."""
    return [
        (str(call.id), cards.name_dated_call(ctx.tx, call, ctx.member.zone, ctx.speech)) for call in calls
    ]


def _list_changeable(ctx: Context) -> list[tuple[str, str]]:
    groups = [group.id for group in ctx.tx.groups.all() if ctx.may_run(group.id)]
    return describe_calls(ctx, ctx.tx.calls.list_coming(groups))


CALL = Param("call", Takes.NUMBER, "Call", options=_list_changeable, key=True)
DATE = Param("date", Takes.PERIOD, "When", optional=True, hint="By your own clock", moves=True)
LINK = Param("link", Takes.LINK, "Link to join", optional=True)
TOPIC = Param("topic", Takes.LINE, "Topic", optional=True)
LASTS = Param(
    "lasts", Takes.LINE, "How long", optional=True, after="lasts", hint="“4h” or “90 min”", typed_only=True
)


def _build_plan_form(ctx: Context, values: Mapping[str, str]) -> Form:
    """It begins with the link of the group's latest call."""
    group = find_named_group(ctx, values) if values.get("group") else _guess_group(ctx)
    _authorise_planning(ctx, group)
    held = ctx.tx.calls.list_held(group.id, group.founded_at) if group else ()
    shown = {"link": held[-1].link if held else "", **_prepare_pickers(ctx, values, None)}
    params = (replace(p, optional=False) if p is DATE else p for p in ctx.command.params)
    title = ctx.speech.words("Plan a call of {group}", group=group) if group else ""
    return build_group_form(ctx, group, params, shown, title=title)


def _prepare_pickers(ctx: Context, values: Mapping[str, str], before: Call | None) -> Mapping[str, str]:
    """The values with an exact day and two hours. Words that are no such time stay as they were typed."""
    shown = {name: complete_address(text) if name == "link" else text for name, text in values.items()}
    typed = ctx.with_values(date=values.get("date", ""), lasts=values.get("lasts", ""))
    if values.get("date"):
        with suppress(Refusal):
            starts_at, length = _read_time(replace(typed, words=values), before)
            usual = before.length if before else USUAL
            shown["date"] = write_period(starts_at, starts_at + (length or usual), ctx.member.zone)
            shown.pop("lasts", None)
    return shown


@router.command(
    "call",
    Action.RUN_GROUP,
    summary="Plan a call of a group",
    example="call {group} 2027-05-14 15:00 https://meet.example.org/abc",
    params=(replace(RUN_GROUP, optional=True), DATE, LINK, TOPIC, LASTS),
    title="Plan a call",
    submit="Plan the call",
    form=_build_plan_form,
)
def plan_call(ctx: Context) -> Reply:
    """A poll's button has a time but no link, and opens the form."""
    group = ctx.optional_group() or _guess_group(ctx)
    _authorise_planning(ctx, group)
    time = _read_time(ctx, None) if ctx.text("date") else None
    if not (group and time) or (ctx.request.args.pressed and not ctx.text("link")):
        return Reply(open_form(ctx, ctx.words))
    starts_at, length = time
    with name_parameter("link"):
        link = check_link(ctx.text("link"))
    call = _add_call(ctx, group, starts_at, length, link, ctx.text("topic"), ctx.member.zone)
    return _show_planned(ctx, call)


def _guess_group(ctx: Context) -> Group | None:
    """The group of this channel, or the only one that the reader leads."""
    if followed := ctx.followed_group():
        return followed
    return ctx.tx.groups.get(*ctx.actor.leads) if len(ctx.actor.leads) == 1 else None


def _authorise_planning(ctx: Context, group: Group | None) -> None:
    any_led = min(ctx.actor.leads, default=None)
    ctx.authorise(Action.RUN_GROUP, Target(group_id=group.id if group else any_led))


def _read_time(ctx: Context, before: Call | None) -> tuple[datetime, timedelta | None]:
    """When a call begins, and its length if the request gives one."""
    zone = ctx.member.zone
    with name_parameter("lasts"):
        words = shorten_units(ctx.text("lasts"), ctx.speech.vocabulary)
        lasts = read_length(words) if words else None
    if before and ctx.text("date") in ("", write_period(before.starts_at, before.ends_at, zone)):
        return before.starts_at, lasts
    with name_parameter("date"):
        period = read_period(ctx, "date", before.starts_at if before else None, zone)
        if period.length == timedelta(0):
            raise Refusal("The call would end when it begins.", remedy="Choose a later time.")
        starts_at = _read_later_start(ctx, period.start, before) if before else _read_start(ctx, period.start)
    return starts_at, period.length or lasts


def _read_start(ctx: Context, words: str) -> datetime:
    if not is_exact(words):
        remedy = None if ctx.request.args.fields else phrase("Put a topic in quotation marks.")
        refusal = Refusal("I cannot read “{words}” as a time.", words=words, remedy=remedy)
        raise refusal.offer("Plan a call", "call")
    if not _HAS_HOUR.search(words):
        raise Refusal(
            "At what time does the call begin?", remedy="For example Friday 15:00, by your own clock"
        )
    return read_instant(words, ctx.now, ctx.member.zone)


def _read_later_start(ctx: Context, words: str, before: Call) -> datetime:
    """The start of a planned call. It may stay in the past, so that a running call can last longer."""
    zone = ctx.member.zone
    if words == write_moment(before.starts_at, zone):
        return before.starts_at
    return shift(words, before.starts_at, ctx.now, zone, to_local(before.starts_at, zone).time())


def _add_call(
    ctx: Context, group: Group, starts_at: datetime, lasts: timedelta | None, link: str, topic: str, zone: str
) -> Call:
    """Adds a call. If the group has one at that time, that one gets the given values."""
    if group.kind is GroupKind.PLENARY:
        raise Refusal("Calls belong to a group.").offer("See groups", "groups")
    if group.state is not GroupState.DORMANT:
        require_active(group, ctx.language)
    wake_group(ctx.tx, group.id)
    with name_parameter("topic"):
        topic = check_topic(topic)
    coming = ctx.tx.calls.list_coming([group.id])
    ctx.exact["group"] = group.slug
    if same := next((call for call in coming if call.starts_at == starts_at), None):
        ends_at = starts_at + (lasts or same.length)
        wanted = replace(same, ends_at=ends_at, link=link or same.link, topic=topic or same.topic)
        return _complete_call(ctx, same, wanted)
    if len(coming) >= MOST_AHEAD:
        raise Refusal("A group can plan at most {count} calls ahead.", count=MOST_AHEAD)
    ends_at = starts_at + (lasts or USUAL)
    call = ctx.tx.calls.add(
        group.id, ctx.member.id, starts_at=starts_at, ends_at=ends_at, zone=zone, link=link, topic=topic
    )
    ctx.log("call-planned", Key.CALL.of(call.id), group=group.slug, at=starts_at.isoformat())
    announce_call(ctx, call)
    title = ctx.speech.words("Plan a call of {group}?", group=group)
    _propose_call(ctx, call, title, ctx.speech.words("Plan the call"))
    return call


def _complete_call(ctx: Context, before: Call, wanted: Call) -> Call:
    """Changes a call that is planned again. It asks first, unless a typed line only fills a gap."""
    call = _change_call(ctx, before, wanted)
    overwrites = before.link not in ("", call.link) or before.topic not in ("", call.topic)
    if overwrites or call.ends_at < before.ends_at or (call != before and ctx.request.args.fields):
        ctx.confirm(
            ctx.speech.words("Change the call?"),
            ctx.speech.text(
                "{group} has a call at this time already:", group=ctx.tx.groups.get(call.group_id)
            ),
            cards.describe_with_link(before, ctx.speech),
            ctx.speech.text("It would become:"),
            cards.describe_with_link(call, ctx.speech),
            yes=ctx.speech.words("Change the call"),
        )
    return call


def _change_call(ctx: Context, before: Call, wanted: Call) -> Call:
    if wanted == before:
        return before
    call = ctx.tx.calls.change(wanted)
    kind = "call-cancelled" if call.cancelled_at else "call-changed"
    ctx.log(kind, Key.CALL.of(call.id), at=call.starts_at.isoformat())
    announce_call(ctx, call, before)
    _propose_call(ctx, call, ctx.speech.words("Change the call?"), ctx.speech.words("Change the call"))
    return call


def _propose_call(ctx: Context, call: Call, title: str, yes: str) -> None:
    if ctx.text("date"):
        ctx.exact["date"] = write_period(call.starts_at, call.ends_at, ctx.member.zone)
    facts = cards.describe_with_link(call, ctx.speech)
    ctx.propose(title, facts, cards.render_channels(ctx.tx, call, ctx.speech), yes=yes)


def _show_planned(ctx: Context, call: Call, before: Call | None = None) -> Reply:
    group = ctx.tx.groups.get(call.group_id)
    was = (before or call).starts_at
    return ctx.show(
        ctx.speech.words("Changed: {group} call", group=group)
        if before and before != call
        else ctx.speech.words("Planned: {group} call", group=group),
        cards.describe_call(call, ctx.speech),
        ctx.muted("Before, it was {was}.", was=was) if was != call.starts_at else None,
        None if call.link else ctx.muted("It has no link yet."),
        *cards.list_buttons(call, ctx.now, ctx.speech)[:1],
        *list_changes(ctx, call),
    )


def list_changes(ctx: Context, call: Call) -> list[Button]:
    if not ctx.may_run(call.group_id):
        return []
    return [
        ctx.button("Change the call", "move call", str(call.id), form=True),
        ctx.button("Cancel the call", "cancel call", str(call.id)),
    ]


def find_call(ctx: Context) -> Call:
    call = ctx.tx.calls.get(ctx.number("call"))
    if call is None:
        refusal = Refusal("I cannot find call {word}.", word=ctx.text("call")).offer("See calls", "calls")
        vote = ctx.tx.votes.get(ctx.number("call"))
        if vote and vote.state is VoteState.OPEN and ctx.command.name == "cancel call":  # a consensus call
            refusal.offer(phrase("Cancel vote {number}", number=vote.id), "void", str(vote.id))
        raise refusal
    return call


def find_coming_call(ctx: Context) -> Call:
    call = find_call(ctx)
    if not call.is_ahead(ctx.now):
        raise Refusal("This call is over or cancelled.").offer("See calls", "calls")
    return call


def _lock_coming(ctx: Context) -> Call:
    group_id = find_call(ctx).group_id
    ctx.authorise(Action.RUN_GROUP, Target(group_id=group_id))
    ctx.tx.groups.lock(group_id)
    return find_coming_call(ctx)


def _read_saved_call(ctx: Context) -> Saved:
    ctx.authorise(Action.RUN_GROUP, Target(group_id=find_call(ctx).group_id))
    call = find_coming_call(ctx)
    period = write_period(call.starts_at, call.ends_at, ctx.member.zone)
    return Saved({"date": period, "link": call.link, "topic": call.topic})


def _build_change_form(ctx: Context, values: Mapping[str, str]) -> Form:
    if "call" not in ctx.values:
        return build_form(ctx, ctx.command, values)
    call = find_call(ctx)
    name = ctx.speech.paragraph(cards.name_dated_call(ctx.tx, call, ctx.member.zone, ctx.speech))
    params = tuple(replace(p, optional=False) if p is DATE else p for p in ctx.command.params)
    return build_form(ctx, replace(ctx.command, params=params), _prepare_pickers(ctx, values, call), (name,))


@router.command(
    "move call",
    Action.RUN_GROUP,
    summary="Give a call another time, link or topic",
    example="move call 1 2027-05-21 16:00",
    params=(CALL, DATE, replace(LINK, after="link"), replace(TOPIC, after="titled"), LASTS),
    title="Change the call",
    submit="Save the call",
    stored=_read_saved_call,
    form=_build_change_form,
)
def move_call(ctx: Context) -> Reply:
    before = _lock_coming(ctx)
    if ctx.words.keys() == {"call"}:
        return Reply(open_form(ctx, ctx.words))
    call = _change_call(ctx, before, _read_change(ctx, before))
    if call.starts_at != before.starts_at and ctx.tx.deliveries.planned:
        ctx.confirm(
            ctx.speech.words("Move the call?"),
            cards.describe_with_link(call, ctx.speech),
            ctx.muted("So far it is planned for {at}.", at=before.starts_at),
            yes=ctx.speech.words("Move the call"),
        )
    return _show_planned(ctx, call, before)


def _read_change(ctx: Context, before: Call) -> Call:
    starts_at, length = _read_time(ctx, before)
    with name_parameter("link"):
        link = check_link(_read_or_keep(ctx, "link", before.link))
    with name_parameter("topic"):
        topic = check_topic(_read_or_keep(ctx, "topic", before.topic))
    ends_at = starts_at + (length or before.length)
    return replace(before, starts_at=starts_at, ends_at=ends_at, link=link, topic=topic)


def _read_or_keep(ctx: Context, name: str, stored: str) -> str:
    """A form can empty a value. A typed line keeps what it does not name."""
    return ctx.text(name) if name in ctx.words or name in ctx.request.args.fields else stored


@router.command(
    "cancel call",
    Action.RUN_GROUP,
    summary="Cancel a call of a group",
    example="cancel call 1",
    params=(CALL,),
    title="Cancel the call",
    submit="Cancel the call",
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
    params=(replace(CALL, options=None, key=False),),
    title="Plan a call",
    submit="Plan the call",
    hidden=True,
)
def repeat_call(ctx: Context) -> Reply:
    last = find_call(ctx)
    ctx.authorise(Action.RUN_GROUP, Target(group_id=last.group_id))
    group = ctx.tx.groups.get(last.group_id)
    if last.repeated_at <= ctx.now:
        raise Refusal("This time is in the past. I read {at}.", at=last.repeated_at).offer(
            "Plan a call", "call", group.slug
        )
    return _show_planned(ctx, _add_call(ctx, group, last.repeated_at, last.length, last.link, "", last.zone))
