"""Finds the agenda item that a request is about."""

from dataclasses import replace

from bot.commands.context import Context
from bot.domain.meetings import agenda as rules
from bot.domain.meetings.meetings import Meeting
from bot.domain.refusal import Refusal
from bot.domain.spelling import read_number
from bot.facts.agenda import list_agenda_items, read_item_as_listed
from bot.facts.meetings import read_meeting
from bot.facts.proceedings import find_current_item
from bot.meetings.meeting_choice import require_named_meeting
from bot.views import Form

_ITEM_AT_HAND_FIELD = "at-item"
"""The hidden field in which a confirmation's button carries the id of the item."""


def is_typed_request(ctx: Context) -> bool:
    """Whether the sender has typed the arguments, and they do not come from a button or a form."""
    # `line` has the typed words after a command's name. A guess is a command that was read from a typed
    # sentence.
    return bool(ctx.request.args.line) or ctx.request.is_guess


def find_item_at_hand(
    ctx: Context, meeting_id: int | None, named_item: rules.Item | None = None
) -> rules.Item | None:
    """Returns `named_item` if it belongs to the meeting, and otherwise the meeting's current item, if any.

    If the sender is asked to confirm, the button remembers the item, because the chair may move on in the
    meantime.
    """
    remembered_id = ctx.request.args.by_name.get(_ITEM_AT_HAND_FIELD)
    item = ctx.tx.agenda.get(read_number(remembered_id)) if remembered_id else named_item
    if item is None or item.meeting_id != meeting_id:
        item = find_current_item(ctx.tx, meeting_id)
    if item:
        ctx.pinned_values[_ITEM_AT_HAND_FIELD] = str(item.id)  # the confirmation's button sends these values
    return item


def carry_item_at_hand(ctx: Context, form: Form) -> Form:
    """Passes the item that a question has remembered on to the form that its button opens."""
    item_id = ctx.pinned_values.get(_ITEM_AT_HAND_FIELD) or ctx.request.args.by_name.get(_ITEM_AT_HAND_FIELD)
    return replace(form, args=(*form.args, (_ITEM_AT_HAND_FIELD, item_id))) if item_id else form


def require_agenda_item(ctx: Context, text: str, meeting: Meeting | None) -> rules.Item:
    """Returns the item with the number in `text`, or refuses.

    A typed number is a position on the agenda of `meeting`. Buttons and forms send the item's id. The item
    has the state and the duration that its agenda shows, which can differ from the stored ones.
    """
    number = read_number(text)
    if is_typed_request(ctx):
        items = list_agenda_items(ctx.tx, meeting) if meeting else []
        item = items[number - 1] if 0 < number <= len(items) else None
    else:
        item = ctx.tx.agenda.get(number)
    if item is None:
        raise Refusal("Agenda item {number} was not found.", number=text).offer("Agenda", "agenda")
    return read_item_as_listed(ctx.tx, item)


def require_item_and_meeting(
    ctx: Context, number: str, default_meeting: Meeting | None
) -> tuple[rules.Item, Meeting]:
    """Returns an item and its meeting, or refuses.

    A typed number refers to the meeting that the request names. Otherwise it refers to `default_meeting`, the
    next meeting or the last one.
    """
    meeting = default_meeting or ctx.tx.meetings.current_or_next() or ctx.tx.meetings.current_or_last()
    if ctx.text("meeting"):
        meeting = require_named_meeting(ctx)
    item = require_agenda_item(ctx, number, meeting)
    return item, read_meeting(ctx.tx, item.meeting_id)
