"""Helpers for the commands about calls: finding the call, reading its details and rendering the reply.

Only the next few calls of a series are stored. The others are its "later calls". They all have the id
`UNPLANNED_CALL_ID`, so the reference to one is its series and day, such as “7/2027-05-14”. Commands can name
a later call too; `store_upcoming_call` then stores the series up to that call.
"""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from typing import NamedTuple

from bot.args import Args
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
from bot.groups.call_series import top_up_series
from bot.groups.call_times import prepare_call_inputs
from bot.groups.cards import call_titles
from bot.groups.cards import calls as cards
from bot.groups.cards.call_notifications import build_call_facts, describe_changes
from bot.groups.cards.call_papers import list_paper_buttons
from bot.groups.cards.call_series import render_pattern
from bot.groups.cards.call_titles import format_call_title
from bot.groups.later_calls import find_call_by_reference, format_call_reference, list_later_calls
from bot.requests import Reply
from bot.views import Actions, Button, Element, Form

MAX_CALL_OPTIONS = 60
"""A form lists all stored calls, and adds later calls of series until it has this many options."""


def build_call_options(ctx: Context, calls: Iterable[Call]) -> list[tuple[str, str]]:
    """Returns the calls as a form's options: pairs of value and label."""
    return [
        (format_call_reference(call), cards.name_call_with_time(ctx.tx, call, ctx.member.zone, ctx.l10n))
        for call in calls
    ]


def _list_managed_group_ids(ctx: Context) -> list[int]:
    """Returns the ids of the groups that the sender may run, as leads and secretaries may."""
    return [group.id for group in ctx.tx.groups.all() if ctx.may_run_group(group.id)]


def list_changeable_calls(ctx: Context) -> Sequence[Call]:
    """Returns the upcoming calls that the sender may change, the earliest first."""
    group_ids = _list_managed_group_ids(ctx)
    stored_calls = ctx.tx.calls.list_upcoming(group_ids)
    free_option_count = max(MAX_CALL_OPTIONS - len(stored_calls), 0)
    later_calls = list_later_calls(ctx.tx, group_ids)[:free_option_count]
    return sorted((*stored_calls, *later_calls), key=lambda call: call.starts_at)


CALL_PARAM = Param(
    "call",
    Takes.NUMBER,
    "Call",
    options=lambda ctx: build_call_options(ctx, list_changeable_calls(ctx)),
    key=True,  # once the call is known, a form carries it as a hidden field
    can_name_by_day=True,
    comes_from="call",  # the command to suggest if there is no call to choose
)


def _find_call_of_day(ctx: Context) -> Call | None:
    """Returns the upcoming call on the day that the `call` parameter names, or None.

    If there are several, it raises a refusal with a button for each. For a sender who runs no group, it
    searches the calls to which they are invited, so that the permission check can refuse them afterwards.
    """
    days = find_days(ctx, ctx.text("call"))
    group_ids = _list_managed_group_ids(ctx) or list_call_group_ids(ctx.tx, ctx.member)
    upcoming_calls = (*ctx.tx.calls.list_upcoming(group_ids), *list_later_calls(ctx.tx, group_ids))
    calls = [call for call in upcoming_calls if str(to_local(call.starts_at, ctx.member.zone).date()) in days]
    if len(calls) <= 1:
        return calls[0] if calls else None
    refusal = Refusal(
        "“{words}” matches more than one call.", words=ctx.text("call"), remedy="Which one do you mean?"
    )
    for reference, label in build_call_options(ctx, calls):
        values = Args.from_names({**ctx.raw_values, "call": reference})
        refusal.offer(phrase("{name}", name=label), ctx.command.name, *values.to_button())
    raise refusal


def resolve_call(ctx: Context) -> Call:
    """Returns the call that the `call` parameter names by its reference or its day, or raises `Refusal`.

    It may be a later call of a series that is not stored yet. The reference is added to `ctx.pinned_values`,
    which the button of a confirmation question sends instead of the typed words. That button therefore means
    the same call even if the sender typed “tomorrow”.
    """
    reference = ctx.pinned_values.get("call", ctx.text("call"))
    call = find_call_by_reference(ctx.tx, reference) or _find_call_of_day(ctx)
    if call is None:
        refusal = Refusal("Call {word} was not found.", word=ctx.text("call")).offer("See calls", "calls")
        vote = ctx.tx.votes.get(ctx.number("call"))
        # The sender may mean a consensus call, which is a kind of vote.
        if vote and vote.state is VoteState.OPEN and ctx.command.name == "cancel call":
            refusal.offer(phrase("Cancel vote {number}", number=vote.id), "void", str(vote.id))
        raise refusal
    ctx.pinned_values.setdefault("call", format_call_reference(call))
    return call


def resolve_upcoming_call(ctx: Context) -> Call:
    """Returns the call that the request names. Refuses if it has ended or been cancelled."""
    call = resolve_call(ctx)
    if not call.is_ahead(ctx.now):
        raise Refusal("This call has ended or been cancelled.").offer("See calls", "calls")
    return call


def require_changeable_call(ctx: Context) -> None:
    """Refuses unless the sender may run the call's group, and the call is neither over nor cancelled."""
    ctx.authorise(Action.RUN_GROUP, Target(group_id=resolve_call(ctx).group_id))
    resolve_upcoming_call(ctx)  # called only for its refusal


def lock_upcoming_call(ctx: Context) -> Call:
    """Locks the call's group, and then returns the call as `store_upcoming_call` does."""
    ctx.tx.groups.lock(resolve_call(ctx).group_id)
    return store_upcoming_call(ctx)


def store_upcoming_call(ctx: Context) -> Call:
    """Returns the call that the request names, as a stored call with an id.

    If it is a later call of a series, all calls of the series up to that one are stored first.
    """
    call = resolve_upcoming_call(ctx)
    if call.id != UNPLANNED_CALL_ID:
        return call
    ctx.tx.groups.lock(call.group_id)
    top_up_series(ctx.tx, call.series_id, until=call.starts_at)
    return resolve_upcoming_call(ctx)


class CallDetails(NamedTuple):
    """The link, location and topic of a call or a series."""

    link: str = ""
    place: str = ""
    topic: str = ""

    @classmethod
    def of(cls, subject: Call | Series) -> CallDetails:
        return cls(subject.link, subject.place, subject.topic)

    def fill_from(self, stored: CallDetails) -> CallDetails:
        """Returns these details, with each empty one taken from `stored`."""
        return CallDetails(self.link or stored.link, self.place or stored.place, self.topic or stored.topic)

    def apply_to[Subject: (Call, Series)](self, subject: Subject) -> Subject:
        return replace(subject, link=self.link, place=self.place, topic=self.topic)


def read_call_details(ctx: Context, stored: CallDetails) -> CallDetails:
    """Returns the request's validated link, location and topic, with defaults from `stored`.

    A form can clear a value by sending an empty field. A typed command keeps the values that it does not
    name.
    """
    form_fields = ctx.request.args.fields
    # The names of the arguments that were given, and of all the form's fields, even empty ones.
    given_names = {*ctx.raw_values, *form_fields}
    with blame_parameter("link"):
        link = check_link(ctx.text("link") if "link" in given_names else stored.link)
    with blame_parameter("place"):
        place = check_place(ctx.text("place") if "place" in given_names else stored.place)
    with blame_parameter("topic"):
        topic = check_topic(ctx.text("topic") if "topic" in given_names else stored.topic)
    if ctx.text("repeat"):  # drop the comma in “Course dates, every week”
        return CallDetails(link, place.rstrip(" ,;"), topic.rstrip(" ,;"))
    return CallDetails(link, place, topic)


def build_change_form(ctx: Context, values: Mapping[str, str]) -> Form:
    """Returns the form that edits a call. If the call is known, the form shows its name at the top."""
    if "call" not in ctx.values:
        return build_form(ctx, ctx.command, values)
    call = resolve_call(ctx)
    name = cards.name_call_with_time(ctx.tx, call, ctx.member.zone, ctx.l10n)
    params, initial_values = prepare_call_inputs(ctx, values, call)
    command = replace(ctx.command, params=tuple(params))
    intro = (ctx.l10n.paragraph(name),)
    return build_form(ctx, command, initial_values, intro)


def render_scheduled_call(
    ctx: Context, call: Call, before: Call | None = None, *, is_changed: bool = False
) -> Reply:
    """Returns the reply after a call was scheduled or changed.

    `before` is the call as it was before a change. `is_changed` makes the title say “changed” even if this
    call is the same as before, for a change to its series.
    """
    series = ctx.tx.calls.get_series(call.series_id)
    previous = before or call
    # The earlier value of each detail that has changed, such as the link.
    old_facts = find_differences(build_call_facts(previous), build_call_facts(call))
    # Of the call's usual buttons, the reply has only the first, which adds it to a calendar or joins it.
    buttons = (*cards.list_call_buttons(call, ctx.now, ctx.l10n)[:1], *list_call_edit_buttons(ctx, call))
    wording = call_titles.CHANGED_TITLE if is_changed or previous != call else call_titles.SCHEDULED_TITLE
    title = format_call_title(ctx.tx, call, wording, ctx.l10n)
    body: list[Element | Button | None] = [
        cards.describe_call(cards.drop_topic_if_in_title(ctx.tx, call), ctx.l10n)
    ]
    if previous.starts_at != call.starts_at:
        body.append(ctx.muted("Previously scheduled for {was}.", was=previous.starts_at))
    body += describe_changes(old_facts, call, ctx.l10n)
    if not (call.link or call.place):
        body.append(ctx.muted("This call does not have a link yet."))
    body.append(Actions(buttons))
    if series:
        body.append(render_pattern(series, ctx.l10n))
        body += list_series_edit_buttons(ctx, call)
    return ctx.show(title, *body)


def list_call_edit_buttons(ctx: Context, call: Call) -> list[Button]:
    """Returns the buttons that edit or cancel a call or add its agenda, if the sender may run its group."""
    if not ctx.may_run_group(call.group_id):
        return []
    return [
        ctx.button("Edit call", "move call", str(call.id), form=True),
        ctx.button("Cancel call", "cancel call", str(call.id)),
        *list_paper_buttons(ctx.tx, call, ctx.member, ctx.l10n),
    ]


def list_series_edit_buttons(ctx: Context, first: Call) -> list[Button]:
    """Returns the buttons that edit or cancel a series from `first` on, if the sender may run its group."""
    if not ctx.may_run_group(first.group_id):
        return []
    return [
        ctx.button("Edit series", "move calls", str(first.id), form=True),
        ctx.button("Cancel series", "cancel calls", str(first.id)),
    ]


def call_for_everybody_button(ctx: Context) -> Button | None:
    """Returns the button that schedules a call for the whole community, or None if the sender may not."""
    plenary = ctx.tx.groups.plenary
    return (
        ctx.button("Schedule a call for everyone", "call", plenary.slug, form=True)
        if ctx.may_run_group(plenary.id)
        else None
    )
