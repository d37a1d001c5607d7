"""What the commands about calls share: finding the call, its values, and the answer."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from typing import NamedTuple, TypeVar

from bot.commands.command import Param, Takes
from bot.commands.context import Context
from bot.commands.days import find_days
from bot.commands.forms import build_form
from bot.domain.groups.call_series import Series
from bot.domain.groups.calls import UNPLANNED_CALL_ID, Call, check_topic
from bot.domain.instants import to_local
from bot.domain.links import check_link
from bot.domain.meetings.sessions import check_place
from bot.domain.policy import Action, Target
from bot.domain.refusal import Refusal, blame_parameter, phrase
from bot.domain.votes.votes import VoteState
from bot.facts.calls import list_call_group_ids
from bot.facts.changes import find_differences
from bot.groups.call_series import top_up
from bot.groups.call_times import prepare_inputs
from bot.groups.cards import call_names
from bot.groups.cards import calls as cards
from bot.groups.cards.call_names import write_title
from bot.groups.cards.call_news import describe_changes, list_call_facts
from bot.groups.cards.call_series import describe_pattern
from bot.groups.later_calls import list_later_calls, read_call, write_call
from bot.requests import Args, Reply
from bot.views import Actions, Button, Form

_Subject = TypeVar("_Subject", Call, Series)

MOST_OFFERED = 60
"""Calls that are not planned yet fill a form's list up to this length."""


def describe_calls(ctx: Context, calls: Iterable[Call]) -> list[tuple[str, str]]:
    """Calls as the options of a form."""
    return [
        (write_call(call), cards.name_dated_call(ctx.tx, call, ctx.member.zone, ctx.l10n)) for call in calls
    ]


def _list_run_ids(ctx: Context) -> list[int]:
    return [group.id for group in ctx.tx.groups.all() if ctx.may_run_group(group.id)]


def list_changeable(ctx: Context) -> Sequence[Call]:
    """The calls that the reader may change, the earliest first."""
    group_ids = _list_run_ids(ctx)
    planned = ctx.tx.calls.list_upcoming(group_ids)
    later = list_later_calls(ctx.tx, group_ids)[: max(MOST_OFFERED - len(planned), 0)]
    return sorted((*planned, *later), key=lambda call: call.starts_at)


CALL = Param(
    "call",
    Takes.NUMBER,
    "Call",
    options=lambda ctx: describe_calls(ctx, list_changeable(ctx)),
    key=True,
    can_name_by_day=True,
    comes_from="call",
)


def _find_call_of_day(ctx: Context) -> Call | None:
    """Asks if the reader has several. Those who lead no group find a call of their own, and are refused."""
    days = find_days(ctx, ctx.text("call"))
    group_ids = _list_run_ids(ctx) or list_call_group_ids(ctx.tx, ctx.member)
    coming = (*ctx.tx.calls.list_upcoming(group_ids), *list_later_calls(ctx.tx, group_ids))
    calls = [call for call in coming if str(to_local(call.starts_at, ctx.member.zone).date()) in days]
    if len(calls) < 2:
        return next(iter(calls), None)
    refusal = Refusal(
        "“{words}” matches more than one call.", words=ctx.text("call"), remedy="Which one do you mean?"
    )
    for written, name in describe_calls(ctx, calls):
        values = Args.from_names({**ctx.raw_values, "call": written})
        refusal.offer(phrase("{name}", name=name), ctx.command.name, *values.to_button())
    raise refusal


def find_call(ctx: Context) -> Call:
    """It may be a later call of a series, which has no number yet. A question's button means the same one."""
    call = read_call(ctx.tx, ctx.pinned_values.get("call", ctx.text("call"))) or _find_call_of_day(ctx)
    if call is None:
        refusal = Refusal("Call {word} was not found.", word=ctx.text("call")).offer("See calls", "calls")
        vote = ctx.tx.votes.get(ctx.number("call"))
        if vote and vote.state is VoteState.OPEN and ctx.command.name == "cancel call":  # a consensus call
            refusal.offer(phrase("Cancel vote {number}", number=vote.id), "void", str(vote.id))
        raise refusal
    ctx.pinned_values.setdefault("call", write_call(call))
    return call


def find_coming_call(ctx: Context) -> Call:
    call = find_call(ctx)
    if not call.is_ahead(ctx.now):
        raise Refusal("This call has ended or been cancelled.").offer("See calls", "calls")
    return call


def require_changeable_call(ctx: Context) -> None:
    ctx.authorise(Action.RUN_GROUP, Target(group_id=find_call(ctx).group_id))
    find_coming_call(ctx)


def lock_coming_call(ctx: Context) -> Call:
    ctx.tx.groups.lock(find_call(ctx).group_id)
    return plan_coming_call(ctx)


def plan_coming_call(ctx: Context) -> Call:
    """The call with a number. If it has none, its series is planned up to it."""
    call = find_coming_call(ctx)
    if call.id != UNPLANNED_CALL_ID:
        return call
    ctx.tx.groups.lock(call.group_id)
    top_up(ctx.tx, call.series_id, until=call.starts_at)
    return find_coming_call(ctx)


class Details(NamedTuple):
    """What a call or a series has besides its times."""

    link: str = ""
    place: str = ""
    topic: str = ""

    @classmethod
    def of(cls, subject: Call | Series) -> Details:
        return cls(subject.link, subject.place, subject.topic)

    def fill_from(self, stored: Details) -> Details:
        """These details, with the stored ones where they are empty."""
        return Details(self.link or stored.link, self.place or stored.place, self.topic or stored.topic)

    def apply_to(self, subject: _Subject) -> _Subject:
        return replace(subject, link=self.link, place=self.place, topic=self.topic)


def read_details(ctx: Context, stored: Details) -> Details:
    """A form can empty these values. A typed line keeps those that it does not name."""
    given = {*ctx.raw_values, *ctx.request.args.fields}
    with blame_parameter("link"):
        link = check_link(ctx.text("link") if "link" in given else stored.link)
    with blame_parameter("place"):
        place = check_place(ctx.text("place") if "place" in given else stored.place)
    with blame_parameter("topic"):
        topic = check_topic(ctx.text("topic") if "topic" in given else stored.topic)
    if ctx.text("repeat"):  # “Course dates, every week”
        return Details(link, place.rstrip(" ,;"), topic.rstrip(" ,;"))
    return Details(link, place, topic)


def build_change_form(ctx: Context, values: Mapping[str, str]) -> Form:
    if "call" not in ctx.values:
        return build_form(ctx, ctx.command, values)
    call = find_call(ctx)
    name = cards.name_dated_call(ctx.tx, call, ctx.member.zone, ctx.l10n)
    params, shown = prepare_inputs(ctx, values, call)
    return build_form(ctx, replace(ctx.command, params=tuple(params)), shown, (ctx.l10n.paragraph(name),))


def show_planned(ctx: Context, call: Call, before: Call | None = None, *, is_changed: bool = False) -> Reply:
    series = ctx.tx.calls.get_series(call.series_id)
    was = (before or call).starts_at
    outdated = find_differences(list_call_facts(before or call), list_call_facts(call))
    buttons = (*cards.list_buttons(call, ctx.now, ctx.l10n)[:1], *list_changes(ctx, call))
    wording = call_names.CHANGED if is_changed or (before and before != call) else call_names.PLANNED
    return ctx.show(
        write_title(ctx.tx, call, wording, ctx.l10n),
        cards.describe_call(cards.omit_title(ctx.tx, call), ctx.l10n),
        ctx.muted("Previously scheduled for {was}.", was=was) if was != call.starts_at else None,
        *describe_changes(outdated, call, ctx.l10n),
        None if call.link or call.place else ctx.muted("This call does not have a link yet."),
        Actions(buttons),
        describe_pattern(series, ctx.l10n) if series else None,
        *(list_series_changes(ctx, call) if series else ()),
    )


def list_changes(ctx: Context, call: Call) -> list[Button]:
    if not ctx.may_run_group(call.group_id):
        return []
    return [
        ctx.button("Edit call", "move call", str(call.id), form=True),
        ctx.button("Cancel call", "cancel call", str(call.id)),
    ]


def list_series_changes(ctx: Context, first: Call) -> list[Button]:
    """The buttons for a call of a series and all later ones."""
    if not ctx.may_run_group(first.group_id):
        return []
    return [
        ctx.button("Edit series", "move calls", str(first.id), form=True),
        ctx.button("Cancel series", "cancel calls", str(first.id)),
    ]


def offer_call_for_everybody(ctx: Context) -> Button | None:
    plenary = ctx.tx.groups.plenary
    return (
        ctx.button("Schedule a call for everyone", "call", plenary.slug, form=True)
        if ctx.may_run_group(plenary.id)
        else None
    )
