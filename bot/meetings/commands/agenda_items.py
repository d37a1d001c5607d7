"""Proposes, accepts, orders and drops agenda items (RULES §3)."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace

from bot.commands.command import Effect, Param, Takes
from bot.commands.context import Context
from bot.commands.forms import build_form
from bot.commands.meanings import Meaning, OneOf
from bot.commands.params import offer_names
from bot.commands.registry import Router
from bot.domain.groups.groups import Group
from bot.domain.keys import Key
from bot.domain.meetings import agenda as rules
from bot.domain.meetings.meetings import Meeting
from bot.domain.meetings.sessions import EARLY
from bot.domain.policy import Action, Target
from bot.domain.refusal import Refusal, name_parameter
from bot.domain.spelling import read_number
from bot.elections.stages import hold_at_item
from bot.facts.agenda import can_edit_agenda, list_agenda_items
from bot.facts.meetings import find_current_meeting
from bot.facts.proceedings import read_progress
from bot.facts.routine import wake_routine
from bot.files.cards import offer_upload
from bot.meetings.agenda import place_items
from bot.meetings.cards import agenda as cards
from bot.meetings.cards.course import build_start_button
from bot.meetings.commands.agenda import show_agenda, show_item
from bot.meetings.course import show_progress
from bot.meetings.item_choice import find_with_meeting
from bot.meetings.meeting_choice import MEETING, find_meeting, require_planned
from bot.meetings.routine import open_at_item
from bot.minutes.cards.item_names import name_item
from bot.phrases import gettext_noop
from bot.requests import Reply
from bot.views import Form, Text

router = Router()

STEPS = ("accept", "order", "drop", "now")
_MOVES = ("start", "next")
"""Steps that only buttons send. “Start this item” goes anywhere; “Next” only works while its item is next."""
_NUMBER = r"#?\d{1,9}"
AT = replace(MEETING, optional=True, after="at", hint="The next one, if left out")

router.meanings += (
    Meaning("item", "show-item", {"item": _NUMBER}),
    Meaning(
        "item",
        "item-step",
        {"item": _NUMBER, "step": OneOf("item step", STEPS), "place": r"\d{0,4}"},
        field="title",
        unless_field="kind",
    ),
    Meaning(
        "item",
        "item-step",
        {"item": rf"{_NUMBER}(,\d{{1,9}})+", "step": OneOf("item step", ("accept",)), "place": ""},
        field="title",
        unless_field="kind",
    ),
    Meaning("item", "time-item", {"item": _NUMBER}, field="title", if_field="change"),
)


def _takes_items(ctx: Context, meeting: Meeting) -> bool:
    return ctx.tx.agenda.get_freeze(meeting.id) is None or can_edit_agenda(ctx.tx, ctx.actor, meeting.id)


def _build_proposal_form(ctx: Context, values: Mapping[str, str]) -> Form:
    """If the next meeting's agenda is closed, the reader must choose another meeting."""
    meeting = ctx.tx.meetings.next()
    is_next_closed = meeting is not None and not _takes_items(ctx, meeting)
    if not (is_next_closed and _has_open_agenda(ctx)):
        return build_form(ctx, ctx.command, values)
    params = tuple(MEETING if param.is_subject else param for param in ctx.command.params)
    return build_form(ctx, replace(ctx.command, params=params), values)


def _has_open_agenda(ctx: Context) -> bool:
    return any(_takes_items(ctx, meeting) for meeting in ctx.tx.meetings.upcoming())


def _require_open_agenda(ctx: Context) -> None:
    ctx.authorise(Action.ADMINISTER if ctx.is_allowed(Action.ADMINISTER) else Action.TAKE_PART)
    if ctx.text("meeting") or not _has_open_agenda(ctx):
        _find_meeting(ctx)


@router.command(
    "item",
    Action.TAKE_PART,
    Action.ADMINISTER,
    summary="Propose an item for the next meeting",
    example="item “Sharing warehouses” of {group} lasts 20 for discussion",
    params=(
        Param("title", Takes.LINE, "Title"),
        Param("group", Takes.GROUP, "Group", optional=True, after="of", is_preposition=True),
        Param("minutes", Takes.WORD, "Minutes needed", optional=True, after="lasts"),
        Param(
            "kind",
            Takes.WORD,
            "Purpose",
            optional=True,
            after="for",
            is_preposition=True,
            options=offer_names("item kind", rules.ItemKind),
        ),
        replace(AT, rare=True, is_subject=True),
    ),
    form=_build_proposal_form,
    title="Propose an item",
    submit="Propose the item",
    requires=_require_open_agenda,
)
def item(ctx: Context) -> Reply:
    meeting = _find_meeting(ctx)
    title = rules.check_item_title(ctx.text("title"))
    if read_number(title) and not ctx.request.args.fields:
        raise Refusal("A new item needs a title, not a number.").offer("Agenda", "agenda", str(meeting.id))
    minutes = rules.check_minutes(ctx.text("minutes"))
    proposed = add_item(ctx, meeting, title, _read_kind(ctx), ctx.optional_group(), minutes)
    ctx.exact["meeting"] = str(meeting.id)
    ctx.propose(
        ctx.l10n.words("Propose this for {meeting}?", meeting=meeting),
        cards.summarise_item(ctx.tx, proposed, ctx.l10n),
        yes=ctx.l10n.words("Propose the item"),
    )
    item_ids = [other.id for other in list_agenda_items(ctx.tx, meeting)]
    return ctx.done(
        gettext_noop("On the agenda")
        if proposed.state is rules.ItemState.ACCEPTED
        else gettext_noop("Item proposed"),
        cards.render_item(ctx.tx, proposed, item_ids.index(proposed.id) + 1, ctx.l10n, ctx.url),
        *_say_who_accepts(ctx, proposed),
        ctx.button("Add background", "background", "item", str(proposed.id), form=True),
        offer_upload(Key.ITEM.of(proposed.id), ctx.l10n) if ctx.stores_files else None,
        ctx.button("Agenda", "agenda", str(meeting.id)),
    )


def add_item(
    ctx: Context,
    meeting: Meeting,
    title: str,
    kind: rules.ItemKind,
    group: Group | None = None,
    minutes: int | None = None,
) -> rules.Item:
    """Proposes an item, or returns the one that the reader has proposed with the same title."""
    fields = title, ctx.member.id, group.id if group else None
    for item in list_agenda_items(ctx.tx, meeting):
        if (item.title, item.member_id, item.group_id) == fields:
            return item
    item = ctx.tx.agenda.propose(meeting.id, title, kind, *fields[1:], minutes)
    if ctx.may_run(item.group_id) or can_edit_agenda(ctx.tx, ctx.actor, meeting.id):
        item = ctx.tx.agenda.change(item.id, state=rules.ItemState.ACCEPTED.value)
    slug = group.slug if group else ""
    ctx.log("item-proposed", Key.ITEM.of(item.id), meeting=meeting.id, title=ctx.quote(title), group=slug)
    return item


def _say_who_accepts(ctx: Context, proposed: rules.Item) -> tuple[Text, ...]:
    if proposed.state is rules.ItemState.ACCEPTED:
        return ()
    if proposed.group_id is None:
        return (ctx.muted("The secretariat accepts it and sets its place."),)
    group = ctx.tx.groups.get(proposed.group_id).name_in(ctx.language)
    return (ctx.muted("The lead of {group} or the secretariat accepts it and sets its place.", group=group),)


def _find_meeting(ctx: Context) -> Meeting:
    """The coming meeting for which an item is proposed. Refuses if its agenda is closed."""
    meeting = find_meeting(ctx) if ctx.text("meeting") else require_planned(ctx.tx.meetings.next())
    if not meeting.is_ahead(ctx.now):
        raise Refusal("{meeting} is over or cancelled.", meeting=meeting, remedy="Choose a coming meeting.")
    if not can_edit_agenda(ctx.tx, ctx.actor, meeting.id):
        refuse_closed(ctx, meeting)
    return meeting


def refuse_closed(ctx: Context, meeting: Meeting) -> None:
    closed = ctx.tx.agenda.get_freeze(meeting.id)
    if closed is None:
        return
    raise Refusal(
        "Too late: the agenda of {meeting} is closed. It closed {at}.",
        meeting=meeting,
        at=closed.at,
        remedy="Ask the secretariat, or choose a later meeting.",
    ).offer("Meetings", "meetings")


def _read_kind(ctx: Context) -> rules.ItemKind:
    if not ctx.text("kind"):
        return rules.ItemKind.DISCUSSION
    unknown = gettext_noop("“{word}” is not a purpose of an item.")
    return ctx.choose("item kind", rules.ItemKind, ctx.text("kind"), unknown)


def _list_items(ctx: Context) -> list[tuple[str, str]]:
    meeting = ctx.tx.meetings.next()
    items = list_agenda_items(ctx.tx, meeting) if meeting else []
    return [(str(item.id), name_item(ctx.tx, item, ctx.l10n)) for item in items]


ITEM = Param("item", Takes.NUMBER, "Item", key=True, options=_list_items, comes_from="item")


@router.command(
    "show-item",
    Action.SEE,
    effect=Effect.READS,
    hidden=True,
    summary="See an item",
    example="show-item 1",
    params=(ITEM, AT),
)
def show_one_item(ctx: Context) -> Reply:
    return show_item(ctx, *find_with_meeting(ctx, ctx.text("item"), find_current_meeting(ctx.tx)))


def propose_change(ctx: Context, items: Sequence[rules.Item], step: str = "") -> None:
    ctx.exact["item"] = ",".join(str(item.id) for item in items)
    act = ctx.l10n.words(_ACTS[step])
    lines = (cards.summarise_item(ctx.tx, item, ctx.l10n) for item in items)
    ctx.propose(ctx.l10n.words("{act}?", act=act), *lines, yes=act)


_ACTS = {
    "": gettext_noop("Save the item"),
    "accept": gettext_noop("Accept the item"),
    "order": gettext_noop("Move the item"),
    "drop": gettext_noop("Take the item off"),
}


def _read_step(ctx: Context) -> str:
    step = ctx.text("step")
    if step in _MOVES:
        return step
    return ctx.choose("item step", STEPS, step, gettext_noop("I do not understand “{word}” here."))


def _find_item_to_start(ctx: Context) -> tuple[rules.Item, Meeting]:
    item, meeting = find_with_meeting(ctx, ctx.text("item"), find_current_meeting(ctx.tx))
    ctx.authorise(Action.DECIDE)
    if not rules.is_under_way(meeting, ctx.now):
        raise Refusal(
            "{meeting} is not under way.",
            meeting=meeting,
            remedy="Its items begin with its first session.",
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
    summary="Change the agenda",
    example="item-step 1 accept",
    params=(
        Param("item", Takes.WORD, "Item", key=True, comes_from="agenda"),
        Param("step", Takes.WORD, "Step", key=True, options=offer_names("item step", STEPS)),
        Param("place", Takes.NUMBER, "Number", optional=True, key=True),
        replace(AT, key=True),
    ),
    submit="Change the agenda",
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
        return ctx.done(
            "Taken off the agenda",
            ctx.l10n.text(
                "It is not on the agenda any more: {title}", title=name_item(ctx.tx, item, ctx.l10n)
            ),
            ctx.button("Put it back", "item", str(item.id), "accept"),
            ctx.button("Agenda", "agenda", str(meeting.id)),
        )
    if ctx.request.args.fields:
        return confirm_change(ctx, item)
    return show_agenda(ctx, meeting, whole=step == "order")


def _go_to_item(ctx: Context, step: str) -> Reply:
    """Makes an item the current one. Starting it again does not change its start."""
    item, meeting = _find_item_to_start(ctx)
    ctx.exact["item"] = str(item.id)
    act = build_start_button(ctx.tx, item, ctx.l10n).label
    ctx.propose(ctx.l10n.words("{act}?", act=act), cards.summarise_item(ctx.tx, item, ctx.l10n), yes=act)
    progress = read_progress(ctx.tx, meeting)
    before = progress.now
    if (before and before.id == item.id) or _is_outdated(ctx, step, item, progress):
        return show_progress(ctx, meeting)
    if before and step != "next" and _comes_again(ctx, meeting, before, item):
        ctx.tx.agenda.change(before.id, begun_at=None)
    ctx.tx.agenda.change(item.id, begun_at=ctx.now)
    wake_routine(ctx.tx)
    ctx.log("item-begun", Key.ITEM.of(item.id), meeting=meeting.id)
    open_at_item(ctx.tx, item, ctx.seals)
    hold_at_item(ctx.tx, item, ctx.localizers, ctx.seals)
    return show_progress(ctx, meeting)


def _is_outdated(ctx: Context, step: str, item: rules.Item, progress: rules.Progress) -> bool:
    """Released buttons send “now” for both “Next item” and “Start this item”, so they only go forward."""
    if step == "next":
        return progress.next is None or progress.next.id != item.id
    is_released = step == "now" and ctx.request.args.pressed
    return is_released and all(other.id != item.id for other in progress.ahead)


def _comes_again(ctx: Context, meeting: Meeting, left: rules.Item, begun: rules.Item) -> bool:
    """Whether the item that the meeting leaves is not finished."""
    if rules.is_slip(left, ctx.now):
        return True
    # Only the log remembers an item that was left within a minute.
    starts = ctx.tx.log.list_since(meeting.starts_at - EARLY, "item-begun")
    was_visited = any(event.subject == Key.ITEM.of(begun.id) for event in starts)
    return rules.is_going_back(list_agenda_items(ctx.tx, meeting), left, begun, was_visited=was_visited)


def confirm_change(ctx: Context, item: rules.Item) -> Reply:
    """The answer to a form on the meeting's page, which shows the agenda itself."""
    see = ctx.button("Agenda", "agenda", str(item.meeting_id)) if ctx.in_chat else None
    return ctx.show(ctx.l10n.words("The agenda is changed"), see)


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
    wake_routine(ctx.tx)
    ctx.log(f"item-{state.value}", Key.ITEM.of(item.id), meeting=meeting.id)


def _move_item(ctx: Context, item: rules.Item, meeting: Meeting) -> None:
    items = list_agenda_items(ctx.tx, meeting)
    if item.id not in {other.id for other in items}:
        raise Refusal(
            "It is not on the agenda: {title}",
            title=name_item(ctx.tx, item, ctx.l10n),
            remedy="Accept it first.",
        ).offer("Add it", "item", str(item.id), "accept")
    with name_parameter("place"):
        if not ctx.text("place"):
            raise Refusal(
                "Say which place it should have: {title}",
                title=name_item(ctx.tx, item, ctx.l10n),
                remedy="Write the place after the word, counted from 1.",
            )
        order = rules.place_item(items, item, ctx.number("place"))
    if order != tuple(other.id for other in items):
        sessions = {other.id: other.session_id for other in items}
        sessions[item.id] = items[ctx.number("place") - 1].session_id
        place_items(ctx.tx, meeting, {item_id: sessions[item_id] for item_id in order})
        ctx.log("item-ordered", Key.ITEM.of(item.id), meeting=meeting.id, place=ctx.number("place"))
