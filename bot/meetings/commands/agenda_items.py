"""Commands that show, accept, reorder, drop and start agenda items (RULES §3).

People reach them through the command `item`, which otherwise proposes a new item. A `Redirect` below runs
another command if the arguments match its patterns: “item 3” runs `show-item`, and “item 3 accept” runs
`item-step` with the step “accept”. A typed number is a position on the agenda, but buttons and forms send the
item's id.

The code calls the closing of an agenda its “freeze”. “Routine steps” are unrelated to the steps of an item.
Plenary takes them automatically, such as opening a vote, and plans them again after a change.
"""

from collections.abc import Sequence
from dataclasses import replace

from bot.commands.command import Effect, Param, Takes
from bot.commands.context import Context
from bot.commands.params import build_translated_options
from bot.commands.redirects import OneOf, Redirect
from bot.commands.registry import Router
from bot.domain.expecting import expect
from bot.domain.keys import Key, join_key
from bot.domain.meetings import agenda as rules
from bot.domain.meetings import meeting_progress
from bot.domain.meetings.meetings import Meeting
from bot.domain.meetings.sessions import CHECK_IN_WINDOW
from bot.domain.policy import Action, Target
from bot.domain.refusal import Refusal, blame_parameter
from bot.elections.stages import close_nominations_at_item
from bot.facts.agenda import can_edit_agenda, find_series, list_agenda_items
from bot.facts.meetings import find_current_meeting
from bot.facts.proceedings import read_progress
from bot.facts.routine import replan_routine_steps
from bot.meetings.agenda import save_manual_order
from bot.meetings.cards import agenda as cards
from bot.meetings.cards.chairing import build_start_button
from bot.meetings.cards.declined_items import ItemDeclined
from bot.meetings.chairing import show_progress
from bot.meetings.commands.agenda import show_agenda, show_item
from bot.meetings.item_choice import require_item_and_meeting
from bot.meetings.meeting_choice import MEETING_PARAM
from bot.meetings.routine import open_vote_at_item
from bot.minutes.cards.item_names import name_item
from bot.phrases import gettext_noop
from bot.requests import Reply

router = Router()

ITEM_STEPS = ("accept", "order", "drop", "now")
"""The steps that people can type. “order” moves the item, and “now” starts it."""
_BUTTON_STEPS = ("start", "next")
"""Steps that only buttons send. “start” starts any item, and “next” only works while its item is next."""
_START_STEPS = (*_BUTTON_STEPS, "now")
_NUMBER_PATTERN = r"#?\d{1,9}"
"""Matches “3” or “#3”."""
AT_MEETING_PARAM = replace(
    MEETING_PARAM, optional=True, keyword="at", hint="Leave empty for the next meeting"
)

router.redirects += (
    # “item 3”
    Redirect("item", "show-item", {"item": _NUMBER_PATTERN}),
    # “item 3 drop” or “item 3 order 1”. The buttons on pages send these words in a form's field “title”. The
    # form that proposes an item is not redirected; it is recognised by its field “kind”.
    Redirect(
        "item",
        "item-step",
        {"item": _NUMBER_PATTERN, "step": OneOf("item step", ITEM_STEPS), "place": r"\d{0,4}"},
        field="title",
        unless_field="kind",
    ),
    # “item 3,4,7 accept”
    Redirect(
        "item",
        "item-step",
        {"item": rf"{_NUMBER_PATTERN}(,\d{{1,9}})+", "step": OneOf("item step", ("accept",)), "place": ""},
        field="title",
        unless_field="kind",
    ),
    # “item 3 lasts 20” edits the item.
    Redirect("item", "time-item", {"item": _NUMBER_PATTERN}),
)


def require_open_agenda(ctx: Context, meeting: Meeting) -> None:
    closure = ctx.tx.agenda.get_freeze(meeting.id)
    if closure is None:
        return
    raise Refusal(
        "It is too late to change the agenda for {meeting}. The agenda closed on {at}.",
        meeting=meeting,
        at=closure.at,
        remedy="Ask the secretariat, or choose a later meeting.",
    ).offer("Meetings", "meetings")


def _list_item_options(ctx: Context) -> list[tuple[str, str]]:
    meeting = ctx.tx.meetings.current_or_next()
    items = list_agenda_items(ctx.tx, meeting) if meeting else []
    return [(str(item.id), name_item(ctx.tx, item, ctx.l10n)) for item in items]


AGENDA_ITEM_PARAM = Param(
    "item", Takes.NUMBER, "Item", key=True, options=_list_item_options, comes_from="item"
)


@router.command(
    "show-item",
    Action.SEE,
    effect=Effect.READS,
    hidden=True,
    summary="View agenda item",
    example="show-item 1",
    params=(AGENDA_ITEM_PARAM, AT_MEETING_PARAM),
)
def show_one_item(ctx: Context) -> Reply:
    return show_item(ctx, *require_item_and_meeting(ctx, ctx.text("item"), find_current_meeting(ctx.tx)))


def propose_item_change(ctx: Context, items: Sequence[rules.Item], step: str = "") -> None:
    """Prepares the question to ask if the command was guessed. Without `step`, it is “Save item?”.

    Asking rolls back the command's changes. The question's button runs the command again with
    `ctx.pinned_values`, which has the items' ids instead of their positions.
    """
    ctx.pinned_values["item"] = ",".join(str(item.id) for item in items)
    label = ctx.l10n.words(_STEP_LABELS[step])
    lines = (cards.summarise_item(ctx.tx, item, ctx.l10n) for item in items)
    ctx.propose(ctx.l10n.words("{act}?", act=label), *lines, yes=label)


_STEP_LABELS = {
    "": gettext_noop("Save item"),
    "accept": gettext_noop("Accept item"),
    "order": gettext_noop("Move item"),
    "drop": gettext_noop("Remove item"),
}


def _read_step(ctx: Context) -> str:
    step = ctx.text("step")
    if step in _BUTTON_STEPS:
        return step
    return ctx.require_choice(
        "item step", ITEM_STEPS, step, gettext_noop("“{word}” is not a valid option for this command.")
    )


def _find_item_to_start(ctx: Context) -> tuple[rules.Item, Meeting]:
    item, meeting = require_item_and_meeting(ctx, ctx.text("item"), find_current_meeting(ctx.tx))
    ctx.authorise(Action.DECIDE)
    if not meeting_progress.is_under_way(meeting, ctx.now):
        raise Refusal(
            "{meeting} is not in progress.",
            meeting=meeting,
            remedy="You can start agenda items once the first session has started.",
        ).offer("Agenda", "agenda", str(meeting.id))
    return item, meeting


def _find_items_to_change(ctx: Context, step: str) -> list[tuple[rules.Item, Meeting]]:
    """Returns the named items with their meetings. Only “accept” takes several, separated by commas."""
    numbers = ctx.text("item").split(",") if step == "accept" else [ctx.text("item")]
    return [find_editable_item(ctx, number) for number in numbers]


def _require_possible_step(ctx: Context) -> None:
    step = _read_step(ctx) if ctx.text("step") else ""
    if step in _START_STEPS:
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
        Param(
            "step", Takes.WORD, "Step", key=True, options=build_translated_options("item step", ITEM_STEPS)
        ),
        Param("place", Takes.NUMBER, "Number", optional=True, key=True),
        replace(AT_MEETING_PARAM, key=True),
    ),
    submit="Edit agenda",
    requires=_require_possible_step,
)
def take_item_step(ctx: Context) -> Reply:
    """Accepts, moves, drops or starts an item, or accepts several. Repeating a step does no harm."""
    step = _read_step(ctx)
    if step in _START_STEPS:
        return _start_item(ctx, step)
    items_with_meetings = _find_items_to_change(ctx, step)
    propose_item_change(ctx, [item for item, _ in items_with_meetings], step)
    for item, meeting in items_with_meetings:
        if step == "order":
            _move_item(ctx, item, meeting)
        elif step == "accept":
            _set_state(ctx, item, meeting, rules.ItemState.ACCEPTED)
        else:
            _set_state(ctx, item, meeting, rules.ItemState.DROPPED)
    last_item, last_meeting = items_with_meetings[-1]  # only “accept” can have several
    if step == "drop":
        return _show_dropped_item(ctx, last_item, last_meeting)
    is_from_form = bool(ctx.request.args.fields)
    if is_from_form:
        return show_agenda_updated(ctx, last_item)
    return show_agenda(ctx, last_meeting, in_full=step == "order")


def _show_dropped_item(ctx: Context, item: rules.Item, meeting: Meeting) -> Reply:
    repeats = find_series(ctx.tx, item) is not None
    can_stop = repeats and can_edit_agenda(ctx.tx, ctx.actor, meeting.id)
    title = name_item(ctx.tx, item, ctx.l10n)
    return ctx.done(
        "Removed from the agenda",
        ctx.l10n.text("This item is no longer on the agenda: {title}", title=title),
        ctx.muted("This item will still repeat at other meetings.") if repeats else None,
        ctx.button("Restore item", "item", str(item.id), "accept"),
        ctx.button("Stop repeating", "stop-repeating", str(item.id)) if can_stop else None,
        ctx.button("Agenda", "agenda", str(meeting.id)),
    )


def _start_item(ctx: Context, step: str) -> Reply:
    """Makes an item the current one, and begins any vote or election that is waiting for it.

    Starting the current item again does not change its start time.
    """
    item, meeting = _find_item_to_start(ctx)
    ctx.pinned_values["item"] = str(item.id)
    label = build_start_button(ctx.tx, item, ctx.l10n).label
    ctx.propose(ctx.l10n.words("{act}?", act=label), cards.summarise_item(ctx.tx, item, ctx.l10n), yes=label)
    progress = read_progress(ctx.tx, meeting)
    current_item = progress.current
    is_already_current = current_item is not None and current_item.id == item.id
    if is_already_current or _is_outdated(ctx, step, item, progress):
        return show_progress(ctx, meeting)
    if current_item and step != "next" and _is_left_unfinished(ctx, meeting, current_item, item):
        ctx.tx.agenda.change(current_item.id, begun_at=None)  # so that it no longer counts as started
    ctx.tx.agenda.change(item.id, begun_at=ctx.now)
    replan_routine_steps(ctx.tx)
    ctx.log("item-begun", Key.ITEM.of(item.id), meeting=meeting.id)
    open_vote_at_item(ctx.tx, item, ctx.seals)
    close_nominations_at_item(ctx.tx, item, ctx.localizers, ctx.seals)
    return show_progress(ctx, meeting)


def _is_outdated(ctx: Context, step: str, item: rules.Item, progress: meeting_progress.Progress) -> bool:
    """Whether the pressed button no longer fits the meeting's progress, and so must be ignored.

    Buttons from earlier releases send “now” for both “Next item” and “Start this item”. Such a button may
    therefore only start an item that is still to come.
    """
    if step == "next":
        return progress.next is None or progress.next.id != item.id
    is_legacy_button = step == "now" and ctx.request.args.pressed
    return is_legacy_button and all(other.id != item.id for other in progress.upcoming)


def _is_left_unfinished(ctx: Context, meeting: Meeting, from_item: rules.Item, to_item: rules.Item) -> bool:
    """Whether `from_item` is unfinished when the meeting moves on to `to_item`.

    It is if it began less than a minute ago (a “false start”), or if the meeting goes back to an earlier
    item.
    """
    if meeting_progress.is_false_start(from_item, ctx.now):
        return True
    # An item loses its `begun_at` after a false start, so only the log shows whether the meeting has been at
    # `to_item`. Items can be started from the beginning of check-in.
    start_events = ctx.tx.log.list_since(meeting.starts_at - CHECK_IN_WINDOW, "item-begun")
    was_visited = any(event.subject == Key.ITEM.of(to_item.id) for event in start_events)
    return meeting_progress.is_going_back(
        list_agenda_items(ctx.tx, meeting), from_item, to_item, was_visited=was_visited
    )


def show_agenda_updated(ctx: Context, item: rules.Item) -> Reply:
    """Returns a short reply to a form, because the meeting's page already shows the agenda."""
    agenda_button = ctx.button("Agenda", "agenda", str(item.meeting_id)) if ctx.in_chat else None
    return ctx.show(ctx.l10n.words("Agenda updated"), agenda_button)


def find_editable_item(ctx: Context, number: str) -> tuple[rules.Item, Meeting]:
    """Returns an item with its meeting, and refuses unless the sender may change it.

    The secretaries may always change it, and so may the chair while the meeting is under way. The leads of
    the item's group may change it until the agenda closes.
    """
    item, meeting = require_item_and_meeting(ctx, number, default_meeting=None)
    if can_edit_agenda(ctx.tx, ctx.actor, meeting.id):
        ctx.authorise(Action.DECIDE)
    else:
        ctx.authorise(Action.RUN_GROUP, Target(group_id=item.group_id))
        require_open_agenda(ctx, meeting)
    return item, meeting


def _set_state(ctx: Context, item: rules.Item, meeting: Meeting, state: rules.ItemState) -> None:
    """Accepts or drops an item. Its proposer gets a message if somebody else drops it.

    A dropped item that is accepted again goes to the end of the agenda, but before the item “other business”.
    If it is the item that opens the meeting, it goes to the top instead.
    """
    if item.state is state:
        return
    if item.state is rules.ItemState.DROPPED:
        order = [*list_agenda_items(ctx.tx, meeting), item]
        # Each sort moves the items for which its key is true to the end, and keeps the order otherwise.
        order.sort(key=lambda other: other.source_kind is rules.SourceKind.OTHER_BUSINESS)
        if item.source_kind is rules.SourceKind.OPENING:
            order.sort(key=lambda other: other is not item)
        ctx.tx.agenda.set_order([other.id for other in order])
    ctx.tx.agenda.change(item.id, state=state.value)
    replan_routine_steps(ctx.tx)
    if state is rules.ItemState.DROPPED and item.member_id not in (None, ctx.member.id):
        key = join_key(ItemDeclined.name, item.id, ctx.now)
        ItemDeclined(item.id).send(ctx.tx, [expect(item.member_id)], key=key, deadline=meeting.ends_at)
    ctx.log(f"item-{state.value}", Key.ITEM.of(item.id), meeting=meeting.id)


def _move_item(ctx: Context, item: rules.Item, meeting: Meeting) -> None:
    """Moves an item to the position in the argument “place”, and into that position's session."""
    items = list_agenda_items(ctx.tx, meeting)
    if item.id not in {other.id for other in items}:
        raise Refusal(
            "This item is not on the agenda: {title}",
            title=name_item(ctx.tx, item, ctx.l10n),
            remedy="Accept the item first.",
        ).offer("Add to agenda", "item", str(item.id), "accept")
    place = ctx.number("place")
    with blame_parameter("place"):
        if not ctx.text("place"):
            raise Refusal(
                "Enter the new position for this item: {title}",
                title=name_item(ctx.tx, item, ctx.l10n),
                remedy="Add the position number at the end of the command. The first item is number 1.",
            )
        order = rules.reorder_items(items, item, place)
    if order != tuple(other.id for other in items):
        session_id_by_item = {other.id: other.session_id for other in items}
        session_id_by_item[item.id] = items[place - 1].session_id
        save_manual_order(ctx.tx, meeting, {item_id: session_id_by_item[item_id] for item_id in order})
        ctx.log("item-ordered", Key.ITEM.of(item.id), meeting=meeting.id, place=place)
