"""Accepts, orders, drops and starts agenda items (RULES §3)."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from bot.commands.command import Effect, Param, Takes
from bot.commands.context import Context
from bot.commands.params import build_translated_options
from bot.commands.redirects import OneOf, Redirect
from bot.commands.registry import Router
from bot.domain.keys import Key
from bot.domain.meetings import agenda as rules
from bot.domain.meetings.meetings import Meeting
from bot.domain.meetings.sessions import CHECK_IN_WINDOW
from bot.domain.policy import Action, Target
from bot.domain.refusal import Refusal, blame_parameter
from bot.elections.stages import close_nominations_at_item
from bot.facts.agenda import can_edit_agenda, find_series, list_agenda_items
from bot.facts.meetings import find_current_meeting
from bot.facts.proceedings import read_progress
from bot.facts.routine import replan_routine_steps
from bot.meetings.agenda import place_items
from bot.meetings.cards import agenda as cards
from bot.meetings.cards.course import build_start_button
from bot.meetings.commands.agenda import show_agenda, show_item
from bot.meetings.course import show_progress
from bot.meetings.item_choice import find_with_meeting
from bot.meetings.meeting_choice import MEETING
from bot.meetings.routine import open_at_item
from bot.minutes.cards.item_names import name_item
from bot.phrases import gettext_noop
from bot.requests import Reply

router = Router()

STEPS = ("accept", "order", "drop", "now")
_MOVES = ("start", "next")
"""Steps that only buttons send. “Start this item” goes anywhere; “Next” only works while its item is next."""
_NUMBER = r"#?\d{1,9}"
AT = replace(MEETING, optional=True, keyword="at", hint="Leave empty for the next meeting")

router.redirects += (
    Redirect("item", "show-item", {"item": _NUMBER}),
    Redirect(
        "item",
        "item-step",
        {"item": _NUMBER, "step": OneOf("item step", STEPS), "place": r"\d{0,4}"},
        field="title",
        unless_field="kind",
    ),
    Redirect(
        "item",
        "item-step",
        {"item": rf"{_NUMBER}(,\d{{1,9}})+", "step": OneOf("item step", ("accept",)), "place": ""},
        field="title",
        unless_field="kind",
    ),
    Redirect("item", "time-item", {"item": _NUMBER}, field="title", if_field="change"),
)


def refuse_closed(ctx: Context, meeting: Meeting) -> None:
    closed = ctx.tx.agenda.get_freeze(meeting.id)
    if closed is None:
        return
    raise Refusal(
        "It is too late to change the agenda for {meeting}. The agenda closed on {at}.",
        meeting=meeting,
        at=closed.at,
        remedy="Ask the secretariat, or choose a later meeting.",
    ).offer("Meetings", "meetings")


def _list_items(ctx: Context) -> list[tuple[str, str]]:
    meeting = ctx.tx.meetings.current_or_next()
    items = list_agenda_items(ctx.tx, meeting) if meeting else []
    return [(str(item.id), name_item(ctx.tx, item, ctx.l10n)) for item in items]


ITEM = Param("item", Takes.NUMBER, "Item", key=True, options=_list_items, comes_from="item")


@router.command(
    "show-item",
    Action.SEE,
    effect=Effect.READS,
    hidden=True,
    summary="View agenda item",
    example="show-item 1",
    params=(ITEM, AT),
)
def show_one_item(ctx: Context) -> Reply:
    return show_item(ctx, *find_with_meeting(ctx, ctx.text("item"), find_current_meeting(ctx.tx)))


def propose_change(ctx: Context, items: Sequence[rules.Item], step: str = "") -> None:
    ctx.pinned_values["item"] = ",".join(str(item.id) for item in items)
    act = ctx.l10n.words(_ACTS[step])
    lines = (cards.summarise_item(ctx.tx, item, ctx.l10n) for item in items)
    ctx.propose(ctx.l10n.words("{act}?", act=act), *lines, yes=act)


_ACTS = {
    "": gettext_noop("Save item"),
    "accept": gettext_noop("Accept item"),
    "order": gettext_noop("Move item"),
    "drop": gettext_noop("Remove item"),
}


def _read_step(ctx: Context) -> str:
    step = ctx.text("step")
    if step in _MOVES:
        return step
    return ctx.require_choice(
        "item step", STEPS, step, gettext_noop("“{word}” is not a valid option for this command.")
    )


def _find_item_to_start(ctx: Context) -> tuple[rules.Item, Meeting]:
    item, meeting = find_with_meeting(ctx, ctx.text("item"), find_current_meeting(ctx.tx))
    ctx.authorise(Action.DECIDE)
    if not rules.is_under_way(meeting, ctx.now):
        raise Refusal(
            "{meeting} is not in progress.",
            meeting=meeting,
            remedy="You can start agenda items once the first session has started.",
        ).offer("Agenda", "agenda", str(meeting.id))
    return item, meeting


def _find_items_to_change(ctx: Context, step: str) -> list[tuple[rules.Item, Meeting]]:
    numbers = ctx.text("item").split(",") if step == "accept" else [ctx.text("item")]
    return [find_to_handle(ctx, number) for number in numbers]


def _require_possible_step(ctx: Context) -> None:
    step = _read_step(ctx) if ctx.text("step") else ""
    if step in (*_MOVES, "now"):
        _find_item_to_start(ctx)
    else:
        _find_items_to_change(ctx, step)


@router.command(
    "item-step",
    Action.SEE,
    Action.RUN_GROUP,
    Action.DECIDE,
    hidden=True,
    summary="Edit agenda",
    example="item-step 1 accept",
    params=(
        Param("item", Takes.WORD, "Item", key=True, comes_from="agenda"),
        Param("step", Takes.WORD, "Step", key=True, options=build_translated_options("item step", STEPS)),
        Param("place", Takes.NUMBER, "Number", optional=True, key=True),
        replace(AT, key=True),
    ),
    submit="Edit agenda",
    requires=_require_possible_step,
)
def take_step(ctx: Context) -> Reply:
    """Accepts, orders, drops or starts an item, or accepts several. Repeating a step does no harm."""
    step = _read_step(ctx)
    if step in (*_MOVES, "now"):
        return _go_to_item(ctx, step)
    found = _find_items_to_change(ctx, step)
    propose_change(ctx, [item for item, _ in found], step)
    for item, meeting in found:
        if step == "order":
            _move_item(ctx, item, meeting)
        else:
            state = rules.ItemState.ACCEPTED if step == "accept" else rules.ItemState.DROPPED
            _set_state(ctx, item, meeting, state)
    if step == "drop":
        repeats = find_series(ctx.tx, item) is not None
        can_stop = repeats and can_edit_agenda(ctx.tx, ctx.actor, meeting.id)
        return ctx.done(
            "Removed from the agenda",
            ctx.l10n.text(
                "This item is no longer on the agenda: {title}", title=name_item(ctx.tx, item, ctx.l10n)
            ),
            ctx.muted("This item will still repeat at other meetings.") if repeats else None,
            ctx.button("Restore item", "item", str(item.id), "accept"),
            ctx.button("Stop repeating", "stop-repeating", str(item.id)) if can_stop else None,
            ctx.button("Agenda", "agenda", str(meeting.id)),
        )
    if ctx.request.args.fields:
        return confirm_change(ctx, item)
    return show_agenda(ctx, meeting, whole=step == "order")


def _go_to_item(ctx: Context, step: str) -> Reply:
    """Makes an item the current one. Starting it again does not change its start."""
    item, meeting = _find_item_to_start(ctx)
    ctx.pinned_values["item"] = str(item.id)
    act = build_start_button(ctx.tx, item, ctx.l10n).label
    ctx.propose(ctx.l10n.words("{act}?", act=act), cards.summarise_item(ctx.tx, item, ctx.l10n), yes=act)
    progress = read_progress(ctx.tx, meeting)
    before = progress.current
    if (before and before.id == item.id) or _is_outdated(ctx, step, item, progress):
        return show_progress(ctx, meeting)
    if before and step != "next" and _comes_again(ctx, meeting, before, item):
        ctx.tx.agenda.change(before.id, begun_at=None)
    ctx.tx.agenda.change(item.id, begun_at=ctx.now)
    replan_routine_steps(ctx.tx)
    ctx.log("item-begun", Key.ITEM.of(item.id), meeting=meeting.id)
    open_at_item(ctx.tx, item, ctx.seals)
    close_nominations_at_item(ctx.tx, item, ctx.localizers, ctx.seals)
    return show_progress(ctx, meeting)


def _is_outdated(ctx: Context, step: str, item: rules.Item, progress: rules.Progress) -> bool:
    """Released buttons send “now” for both “Next item” and “Start this item”, so they only go forward."""
    if step == "next":
        return progress.next is None or progress.next.id != item.id
    is_released = step == "now" and ctx.request.args.pressed
    return is_released and all(other.id != item.id for other in progress.upcoming)


def _comes_again(ctx: Context, meeting: Meeting, left: rules.Item, begun: rules.Item) -> bool:
    """Whether the item that the meeting leaves is not finished."""
    if rules.is_false_start(left, ctx.now):
        return True
    # Only the log remembers an item that was left within a minute.
    starts = ctx.tx.log.list_since(meeting.starts_at - CHECK_IN_WINDOW, "item-begun")
    was_visited = any(event.subject == Key.ITEM.of(begun.id) for event in starts)
    return rules.is_going_back(list_agenda_items(ctx.tx, meeting), left, begun, was_visited=was_visited)


def confirm_change(ctx: Context, item: rules.Item) -> Reply:
    """The answer to a form on the meeting's page, which shows the agenda itself."""
    see = ctx.button("Agenda", "agenda", str(item.meeting_id)) if ctx.in_chat else None
    return ctx.show(ctx.l10n.words("Agenda updated"), see)


def find_to_handle(ctx: Context, number: str) -> tuple[rules.Item, Meeting]:
    """An item that the reader may change, with its meeting."""
    item, meeting = find_with_meeting(ctx, number, None)
    if can_edit_agenda(ctx.tx, ctx.actor, meeting.id):
        ctx.authorise(Action.DECIDE)
    else:
        ctx.authorise(Action.RUN_GROUP, Target(group_id=item.group_id))
        refuse_closed(ctx, meeting)
    return item, meeting


def _set_state(ctx: Context, item: rules.Item, meeting: Meeting, state: rules.ItemState) -> None:
    """Accepts or drops an item. A dropped one comes back before other business; the opening comes first."""
    if item.state is state:
        return
    if item.state is rules.ItemState.DROPPED:
        order = [*list_agenda_items(ctx.tx, meeting), item]
        order.sort(key=lambda other: other.source_kind is rules.SourceKind.OTHER_BUSINESS)
        if item.source_kind is rules.SourceKind.OPENING:
            order.sort(key=lambda other: other is not item)
        ctx.tx.agenda.set_order([other.id for other in order])
    ctx.tx.agenda.change(item.id, state=state.value)
    replan_routine_steps(ctx.tx)
    ctx.log(f"item-{state.value}", Key.ITEM.of(item.id), meeting=meeting.id)


def _move_item(ctx: Context, item: rules.Item, meeting: Meeting) -> None:
    items = list_agenda_items(ctx.tx, meeting)
    if item.id not in {other.id for other in items}:
        raise Refusal(
            "This item is not on the agenda: {title}",
            title=name_item(ctx.tx, item, ctx.l10n),
            remedy="Accept the item first.",
        ).offer("Add to agenda", "item", str(item.id), "accept")
    with blame_parameter("place"):
        if not ctx.text("place"):
            raise Refusal(
                "Enter the new position for this item: {title}",
                title=name_item(ctx.tx, item, ctx.l10n),
                remedy="Add the position number at the end of the command. The first item is number 1.",
            )
        order = rules.reorder_items(items, item, ctx.number("place"))
    if order != tuple(other.id for other in items):
        sessions = {other.id: other.session_id for other in items}
        sessions[item.id] = items[ctx.number("place") - 1].session_id
        place_items(ctx.tx, meeting, {item_id: sessions[item_id] for item_id in order})
        ctx.log("item-ordered", Key.ITEM.of(item.id), meeting=meeting.id, place=ctx.number("place"))
