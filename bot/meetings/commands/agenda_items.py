"""Proposes, accepts, orders and drops agenda items (RULES §3)."""

from __future__ import annotations

import re
from dataclasses import replace

from bot.commands.command import Param, Takes
from bot.commands.context import Context
from bot.commands.params import offer_names
from bot.commands.registry import Router
from bot.domain.groups.groups import Group
from bot.domain.keys import Key
from bot.domain.meetings import agenda as rules
from bot.domain.meetings.meetings import Meeting
from bot.domain.policy import Action, Target
from bot.domain.refusal import Refusal
from bot.domain.spelling import read_number
from bot.facts.agenda import can_handle, list_agenda_items
from bot.facts.meetings import find_current_meeting, read_meeting
from bot.meetings.cards import agenda as cards
from bot.meetings.commands.agenda import show_agenda, show_item
from bot.meetings.meeting_choice import MEETING, find_meeting, require_planned
from bot.phrases import marked
from bot.requests import Reply
from bot.views import Text

router = Router()

STEPS = ("accept", "order", "drop", "now")
_STEP = re.compile(r"#?(\d{1,9}(?:,\d{1,9})*)\s+(\S+)(?:\s+(\d{1,4}))?")


@router.command(
    "item",
    Action.SEE,
    Action.TAKE_PART,
    Action.RUN_GROUP,
    Action.ADMINISTER,
    Action.DECIDE,
    summary="Propose an item for the next meeting",
    example="item “Sharing warehouses” of {group} lasts 20 for discussion",
    params=(
        Param("title", Takes.LINE, "Title"),
        Param("group", Takes.GROUP, "Group", optional=True, after="of"),
        Param("minutes", Takes.WORD, "Minutes needed", optional=True, after="lasts"),
        Param(
            "kind",
            Takes.WORD,
            "Purpose",
            optional=True,
            after="for",
            options=offer_names("item kind", rules.ItemKind),
        ),
        replace(MEETING, optional=True, after="at", hint="The next one, if left out"),
    ),
    title="Propose an item",
)
def item(ctx: Context) -> Reply:
    if step := _STEP.fullmatch(ctx.text("title").strip()):
        numbers, word, position = step.groups()
        known = ctx.find_spelled("item step", STEPS, word)
        if known == "accept" or (known and "," not in numbers):
            *others, last = numbers.split(",")
            for number in others:
                _set_state(ctx, *_find_to_handle(ctx, number), rules.ItemState.ACCEPTED)
            return _take_step(ctx, last, known, position)
    fields = ctx.request.args.fields
    if read_number(ctx.text("title")) and ("change" in fields or (not fields and ctx.text("minutes"))):
        return _set_minutes(ctx)
    if read_number(ctx.text("title")) and not fields:
        named, meeting = _find_with_meeting(ctx, ctx.text("title"), find_current_meeting(ctx.tx))
        return show_item(ctx, named, meeting)
    return _propose(ctx)


def _set_minutes(ctx: Context) -> Reply:
    item, meeting = _find_to_handle(ctx, ctx.text("title"))
    item = ctx.tx.agenda.change(item.id, minutes=rules.check_minutes(ctx.text("minutes")))
    ctx.tx.slots.touch(Key.AGENDA.of(meeting.id))
    return _confirm_change(ctx, item) if ctx.request.args.fields else show_item(ctx, item, meeting)


def _propose(ctx: Context) -> Reply:
    ctx.authorise(Action.ADMINISTER if ctx.is_allowed(Action.ADMINISTER) else Action.TAKE_PART)
    meeting, title = _find_meeting(ctx), rules.check_item_title(ctx.text("title"))
    minutes = rules.check_minutes(ctx.text("minutes"))
    proposed = add_item(ctx, meeting, title, _read_kind(ctx), ctx.optional_group(), minutes)
    item_ids = [other.id for other in list_agenda_items(ctx.tx, meeting)]
    return ctx.done(
        marked("On the agenda") if proposed.state is rules.ItemState.ACCEPTED else marked("Item proposed"),
        cards.render_item(ctx.tx, proposed, item_ids.index(proposed.id) + 1, ctx.speech, ctx.url),
        *_say_who_accepts(ctx, proposed),
        ctx.button("Add background", "background", "item", str(proposed.id), form=True),
        ctx.button("See agenda", "agenda", str(meeting.id)),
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
    if ctx.may_run(item.group_id):
        item = ctx.tx.agenda.change(item.id, state=rules.ItemState.ACCEPTED.value)
    ctx.tx.slots.touch(Key.AGENDA.of(meeting.id))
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
    if not ctx.is_allowed(Action.ADMINISTER):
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
    unknown = marked("“{word}” is not a purpose of an item.")
    return ctx.choose("item kind", rules.ItemKind, ctx.text("kind"), unknown)


def _take_step(ctx: Context, number: str, step: str, position: str | None) -> Reply:
    """Accepts, orders, drops or starts an item. Repeating a step does no harm."""
    if step == "now":
        return _begin_item(ctx, *_find_with_meeting(ctx, number, find_current_meeting(ctx.tx)))
    item, meeting = _find_to_handle(ctx, number)
    if step == "order":
        _move_item(ctx, item, meeting, position)
    else:
        _set_state(
            ctx, item, meeting, rules.ItemState.ACCEPTED if step == "accept" else rules.ItemState.DROPPED
        )
    ctx.tx.slots.touch(Key.AGENDA.of(meeting.id))
    if step == "drop":
        return ctx.done(
            "Taken off the agenda",
            ctx.speech.text(
                "It is not on the agenda any more: {title}", title=cards.name_item(ctx.tx, item, ctx.speech)
            ),
            ctx.button("Put it back", "item", str(item.id), "accept"),
            ctx.button("See agenda", "agenda", str(meeting.id)),
        )
    if ctx.request.args.fields:
        return _confirm_change(ctx, item)
    return show_agenda(ctx, meeting, whole=step == "order")


def _begin_item(ctx: Context, item: rules.Item, meeting: Meeting) -> Reply:
    """Makes an item the current one. Starting it again does not change its start."""
    ctx.authorise(Action.DECIDE)
    if not rules.is_under_way(meeting, ctx.now):
        raise Refusal(
            "{meeting} is not under way.",
            meeting=meeting,
            remedy="Its items begin with its first session.",
        ).offer("Agenda", "agenda", str(meeting.id))
    before = rules.find_progress(list_agenda_items(ctx.tx, meeting)).now
    if before is None or before.id != item.id:
        if before and rules.is_slip(before, ctx.now):
            ctx.tx.agenda.change(before.id, begun_at=None)
        ctx.tx.agenda.change(item.id, begun_at=ctx.now)
        ctx.tx.slots.touch(Key.AGENDA.of(meeting.id))
        ctx.log("item-begun", Key.ITEM.of(item.id), meeting=meeting.id)
    return ctx.done(
        "Now in the room",
        *cards.render_progress(ctx.tx, meeting, ctx.speech),
        *cards.build_next_buttons(ctx.tx, meeting, ctx.speech),
        ctx.button("Record a decision", "decide", str(meeting.id)),
        ctx.button("See agenda", "agenda", str(meeting.id)),
    )


def _confirm_change(ctx: Context, item: rules.Item) -> Reply:
    """The answer to a form on the meeting's page, which shows the agenda itself."""
    see = ctx.button("See agenda", "agenda", str(item.meeting_id)) if ctx.in_chat else None
    return ctx.show(ctx.speech.words("The agenda is changed"), see)


def _find_to_handle(ctx: Context, number: str) -> tuple[rules.Item, Meeting]:
    """An item that the reader may change, with its meeting."""
    item, meeting = _find_with_meeting(ctx, number, None)
    ctx.authorise(Action.RUN_GROUP, Target(group_id=item.group_id))
    if not can_handle(ctx.tx, ctx.actor, item):
        refuse_closed(ctx, meeting)
    return item, meeting


def _find_with_meeting(ctx: Context, number: str, at_hand: Meeting | None) -> tuple[rules.Item, Meeting]:
    """An item of the meeting that was named, of the one `at_hand`, or of the next."""
    at_hand = at_hand or ctx.tx.meetings.next() or ctx.tx.meetings.last()
    item = find_item(ctx, number, find_meeting(ctx) if ctx.text("meeting") else at_hand)
    return item, read_meeting(ctx.tx, item.meeting_id)


def _set_state(ctx: Context, item: rules.Item, meeting: Meeting, state: rules.ItemState) -> None:
    """Accepts or drops an item. A dropped one comes back at the end."""
    if item.state is state:
        return
    if item.state is rules.ItemState.DROPPED:
        ctx.tx.agenda.set_order([*(other.id for other in list_agenda_items(ctx.tx, meeting)), item.id])
    ctx.tx.agenda.change(item.id, state=state.value)
    ctx.log(f"item-{state.value}", Key.ITEM.of(item.id), meeting=meeting.id)


def _move_item(ctx: Context, item: rules.Item, meeting: Meeting, position: str | None) -> None:
    items = list_agenda_items(ctx.tx, meeting)
    if item.id not in {other.id for other in items}:
        raise Refusal(
            "It is not on the agenda: {title}",
            title=cards.name_item(ctx.tx, item, ctx.speech),
            remedy="Accept it first.",
        ).offer("Accept", "item", str(item.id), "accept")
    if position is None:
        raise Refusal(
            "Say which place it should have: {title}",
            title=cards.name_item(ctx.tx, item, ctx.speech),
            remedy="Write the place after the word, counted from 1.",
        )
    order = rules.place_item(items, item, int(position))
    if order != tuple(other.id for other in items):
        ctx.tx.agenda.set_order(order)
        ctx.log("item-ordered", Key.ITEM.of(item.id), meeting=meeting.id, place=int(position))


def find_item(ctx: Context, words: str, meeting: Meeting | None) -> rules.Item:
    """Typed numbers are places on the agenda of `meeting`. Buttons and forms send the item's id."""
    number = read_number(words)
    if ctx.request.args.line:
        items = list_agenda_items(ctx.tx, meeting) if meeting else []
        item = items[number - 1] if 0 < number <= len(items) else None
    else:
        item = ctx.tx.agenda.get(number)
    if item is None:
        raise Refusal("I cannot find item {number}.", number=words).offer("Agenda", "agenda")
    return item
