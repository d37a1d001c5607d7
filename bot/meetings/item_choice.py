"""Finds the agenda item that a request is about."""

from __future__ import annotations

from bot.commands.context import Context
from bot.domain.meetings import agenda as rules
from bot.domain.meetings.meetings import Meeting
from bot.domain.refusal import Refusal
from bot.domain.spelling import read_number
from bot.facts.agenda import list_agenda_items, read_item_as_listed
from bot.facts.meetings import read_meeting
from bot.facts.proceedings import find_current_item
from bot.meetings.meeting_choice import find_meeting

_AT_ITEM = "at-item"


def is_typed(ctx: Context) -> bool:
    """Whether the values are a person's own words, and not those of a button or form."""
    return bool(ctx.request.args.line) or ctx.request.is_guess


def find_item_at_hand(
    ctx: Context, meeting_id: int | None, named: rules.Item | None = None
) -> rules.Item | None:
    """The `named` item, or the one that the room is at. A proposal keeps it, because the chair may go on."""
    proposed = ctx.request.args.by_name.get(_AT_ITEM)
    item = ctx.tx.agenda.get(read_number(proposed)) if proposed else named
    if item is None or item.meeting_id != meeting_id:
        item = find_current_item(ctx.tx, meeting_id)
    if item:
        ctx.pinned_values[_AT_ITEM] = str(item.id)
    return item


def find_item(ctx: Context, words: str, meeting: Meeting | None) -> rules.Item:
    """Typed numbers are places on the agenda of `meeting`. Buttons and forms send the item's id."""
    number = read_number(words)
    if is_typed(ctx):
        items = list_agenda_items(ctx.tx, meeting) if meeting else []
        item = items[number - 1] if 0 < number <= len(items) else None
    else:
        item = ctx.tx.agenda.get(number)
    if item is None:
        raise Refusal("Agenda item {number} was not found.", number=words).offer("Agenda", "agenda")
    return read_item_as_listed(ctx.tx, item)


def find_with_meeting(ctx: Context, number: str, at_hand: Meeting | None) -> tuple[rules.Item, Meeting]:
    """An item of the meeting that was named, of the one `at_hand`, or of the next."""
    at_hand = at_hand or ctx.tx.meetings.current_or_next() or ctx.tx.meetings.current_or_last()
    item = find_item(ctx, number, find_meeting(ctx) if ctx.text("meeting") else at_hand)
    return item, read_meeting(ctx.tx, item.meeting_id)
