"""Commands that save the notes, decisions and action items of an agenda item (RULES §3).

People use them on the chair's desk, the page from which a meeting is run. Their forms carry the id of their
agenda item, because the meeting may move on while somebody fills one in.
"""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import timedelta

from bot.commands.command import Effect
from bot.commands.context import Context
from bot.commands.forms import build_form
from bot.commands.registry import Router
from bot.domain.meetings.agenda import Item
from bot.domain.meetings.decisions import Entry, join_notes
from bot.domain.meetings.meeting_progress import is_under_way
from bot.domain.meetings.notes import MAX_NOTES_LENGTH, merge_notes
from bot.domain.policy import Action
from bot.domain.refusal import Refusal
from bot.domain.text_limits import check_text
from bot.facts.meetings import find_current_meeting, read_meeting
from bot.meetings.chairing import offer_cancelling_motions
from bot.meetings.commands import actions, decisions
from bot.meetings.hands import adapt_decision_form, render_meeting_quorum
from bot.meetings.outcomes import OUTCOME_PARAMS
from bot.minutes.cards.item_names import name_item
from bot.minutes.item_notes import save_item_notes
from bot.requests import Reply
from bot.views import Form

router = Router()

ITEM_PARAM = replace(decisions.ITEM_PARAM, key=True)
NOTES_PARAM = replace(decisions.NOTE_PARAM, optional=True, limit=MAX_NOTES_LENGTH)
CORRECTION_PAUSE = timedelta(minutes=10)
"""After the meeting, a change of the notes counts as a correction if nobody has saved them for this long."""


def find_item(ctx: Context) -> Item:
    """Returns the item that the request names, or else the current one. Refuses if none has been started."""
    meeting = find_current_meeting(ctx.tx) or ctx.tx.meetings.current_or_last()
    item = decisions.find_named_or_current_item(ctx, ctx.text("item"), meeting)
    if item is None:
        raise Refusal("No agenda item has been started yet.").offer("Agenda", "agenda")
    ctx.pinned_values["item"] = str(item.id)  # if the sender has to confirm, the button names this item
    return item


def build_item_form(ctx: Context, values: Mapping[str, str]) -> Form:
    if not ctx.text("item"):
        return build_form(ctx, ctx.command, values)
    item = find_item(ctx)
    intro = (ctx.l10n.paragraph(name_item(ctx.tx, item, ctx.l10n)),)
    return build_form(ctx, ctx.command, {**values, "item": str(item.id)}, intro)


def _refuse_published(ctx: Context) -> None:
    minutes = ctx.tx.minutes.get(find_item(ctx).meeting_id)
    # Only published minutes have a number.
    if minutes and minutes.number is not None:
        raise Refusal("The minutes have been published, so the notes can no longer be edited.")


@router.command(
    "save-notes",
    Action.DECIDE,
    # A retried request may simply run again, so its reply is not stored.
    effect=Effect.REPEATS,
    hidden=True,
    summary="Save notes",
    example="save-notes 1 Costs differ.",
    params=(ITEM_PARAM, NOTES_PARAM, replace(NOTES_PARAM, name="base", keyword="base", key=True)),
    form=build_item_form,
    requires=_refuse_published,
)
def save_notes(ctx: Context) -> Reply:
    """Saves an edit of an item's notes, merged with what others have saved in the meantime.

    The argument “base” is the text from which the writer began.
    """
    item = find_item(ctx)
    # Usually one `Entry` has all the notes of an item. Earlier releases stored one for each point.
    notes = ctx.tx.decisions.lock_notes(item)
    stored = join_notes(notes)
    text = merge_notes(stored, ctx.text("base"), ctx.text("text"))
    if text != stored:
        checked_text = check_text(text, MAX_NOTES_LENGTH) if text else ""
        _store_notes(ctx, item, notes, checked_text)
    return ctx.done("Notes saved")


def _store_notes(ctx: Context, item: Item, notes: Sequence[Entry], text: str) -> None:
    """Stores the notes.

    The page saves every few seconds, so most saves simply overwrite the text. Only a correction keeps the
    earlier text in the history. Only the first save and corrections are logged.
    """
    is_over = not is_under_way(read_meeting(ctx.tx, item.meeting_id), ctx.now)
    has_paused = all(ctx.now - (entry.saved_at or entry.at) > CORRECTION_PAUSE for entry in notes)
    save_item_notes(ctx.tx, item, text, ctx.member.id, is_correction=is_over and has_paused)


def _build_decision_form(ctx: Context, values: Mapping[str, str]) -> Form:
    form = build_item_form(ctx, values)
    if not ctx.text("item"):
        return form
    meeting = read_meeting(ctx.tx, find_item(ctx).meeting_id)
    return adapt_decision_form(ctx, form, render_meeting_quorum(ctx, meeting))


@router.command(
    "item-decision",
    Action.DECIDE,
    hidden=True,
    summary="Record a decision",
    example="item-decision 1 The next meeting is in Nairobi.",
    params=(ITEM_PARAM, decisions.PROPOSAL_PARAM, *OUTCOME_PARAMS),
    submit="Record decision",
    form=_build_decision_form,
    requires=find_item,
)
def record_item_decision(ctx: Context) -> Reply:
    item = find_item(ctx)
    decision = decisions.record_decision(ctx, read_meeting(ctx.tx, item.meeting_id), item)
    if ctx.in_chat:
        return decisions.show_entry(ctx, decision)
    # The page already shows the decision and its outcome. The reply only offers to cancel any vote on this
    # item in which nobody has voted, because the decision has replaced it.
    return ctx.done("Decision recorded", *offer_cancelling_motions(ctx, decision))


@router.command(
    "item-action",
    Action.DECIDE,
    hidden=True,
    summary="Assign action item",
    example="item-action 1 “Share the list of warehouses” “Ana Reyes” 2027-05-14",
    params=(ITEM_PARAM, *actions.ACTION_ITEM_PARAMS),
    submit="Assign",
    form=build_item_form,
    requires=find_item,
)
def assign_item_action(ctx: Context) -> Reply:
    item = find_item(ctx)
    return actions.create_action(ctx, item.meeting_id, item)
