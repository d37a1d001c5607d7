"""Saves the form in which the secretariat changes a whole agenda (RULES §3)."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from bot.commands.context import Context
from bot.commands.registry import Router
from bot.domain.expecting import expect
from bot.domain.keys import Key
from bot.domain.meetings.agenda import Item, ItemKind, ItemState, can_be_edited
from bot.domain.meetings.meetings import Meeting
from bot.domain.policy import Action
from bot.domain.refusal import Refusal
from bot.domain.spelling import read_number
from bot.facts.agenda import choose_editing_right, list_agenda_items
from bot.facts.routine import replan_routine_steps
from bot.meetings.agenda import keep_in_sessions, place_items
from bot.meetings.agenda_edits import NewItem, Row, read_edits, read_rows
from bot.meetings.commands.item_form import rename_item
from bot.meetings.item_series import start_series, stop_series
from bot.meetings.meeting_choice import MEETING, find_meeting
from bot.requests import Reply

router = Router()

MOST_ITEMS = 200
"""A form with more rows would have more fields than a page may send."""


def _require_editable_agenda(ctx: Context) -> None:
    meeting = find_meeting(ctx)
    ctx.authorise(choose_editing_right(meeting, ctx.now))
    if not can_be_edited(meeting, ctx.now):
        raise Refusal(
            "{meeting} has ended or been cancelled.", meeting=meeting, remedy="Choose an upcoming meeting."
        )


@router.command(
    "save-agenda",
    Action.ADMINISTER,
    Action.DECIDE,
    hidden=True,
    summary="Save agenda",
    example="save-agenda 1",
    params=(replace(MEETING, key=True),),
    requires=_require_editable_agenda,
)
def save_agenda(ctx: Context) -> Reply:
    """Saves the inputs that were touched, adds the new rows, and then moves an item if that was asked for."""
    meeting = find_meeting(ctx)
    fields = ctx.request.args.fields
    before = list_agenda_items(ctx.tx, meeting)
    series_before = ctx.tx.agenda.list_series()
    rows = read_rows(fields)
    edits = read_edits(ctx.tx, before, fields, ctx.l10n)
    if edits.faults:
        raise next(iter(edits.faults.values()))
    if edits.minutes or edits.new:  # otherwise a longer item would push others into the next session
        keep_in_sessions(ctx.tx, meeting, {item.id: item.session_id for item in before})
    for item in before:
        if item.id in edits.titles:
            rename_item(ctx, item, edits.titles[item.id])
        if item.id in edits.minutes:
            ctx.tx.agenda.set_length(item.id, edits.minutes[item.id])
    for item_id, repeats in edits.repeats.items():
        change = start_series if repeats else stop_series
        change(ctx, expect(ctx.tx.agenda.get(item_id)))
    _add_items(ctx, meeting, _drop_repeated(edits.new, before, rows))
    for row in rows:
        if place := fields.get(f"p{row.id}"):
            session, _, anchor = place.partition(".")
            _move_item(ctx, meeting, row.id, read_number(session), after=read_number(anchor))
    step, _, number = fields.get("do", "").partition("-")
    if step in ("up", "down"):
        _take_step(ctx, meeting, rows, read_number(number), -1 if step == "up" else 1)
    if list_agenda_items(ctx.tx, meeting) == before and ctx.tx.agenda.list_series() == series_before:
        return ctx.done("No changes were made")
    replan_routine_steps(ctx.tx)
    ctx.log("agenda-saved", Key.MEETING.of(meeting.id))
    return ctx.done("Agenda saved")


def _drop_repeated(new: Sequence[NewItem], items: Sequence[Item], rows: Sequence[Row]) -> list[NewItem]:
    """Leaves out the rows that an earlier press of the same form has added."""
    shown = {row.id for row in rows}
    added = [item.title for item in items if item.id not in shown and not item.is_pending]
    left = []
    for row in new:
        if row.title in added:
            added.remove(row.title)
        else:
            left.append(row)
    return left


def _add_items(ctx: Context, meeting: Meeting, new: Sequence[NewItem]) -> None:
    if new and len(list_agenda_items(ctx.tx, meeting)) + len(new) > MOST_ITEMS:
        raise Refusal("An agenda can have at most {count} items.", count=MOST_ITEMS)
    sessions = {session.id for session in ctx.tx.sessions.of_meeting(meeting.id)}
    for row in new:
        item = ctx.tx.agenda.propose(
            meeting.id, row.title, ItemKind.DISCUSSION, ctx.member.id, minutes=row.minutes
        )
        ctx.tx.agenda.change(item.id, state=ItemState.ACCEPTED.value)
        if row.session_id in sessions:
            keep_in_sessions(ctx.tx, meeting, {item.id: row.session_id})
        ctx.log(
            "item-proposed",
            Key.ITEM.of(item.id),
            meeting=meeting.id,
            title=ctx.quote_for_log(row.title),
            group="",
        )


def _take_step(ctx: Context, meeting: Meeting, rows: Sequence[Row], item_id: int, step: int) -> None:
    """Moves an item past its neighbour in the form, so that a repeated press does not move it further."""
    sessions = [session.id for session in ctx.tx.sessions.of_meeting(meeting.id)]
    items = list_agenda_items(ctx.tx, meeting)
    stored = {item.id: item for item in items}
    row = next((row for row in rows if row.id == item_id), None)
    if row is None or row.id not in stored or row.session_id not in sessions:
        raise Refusal("Someone else has made changes since you opened this form.")
    mates = [other.id for other in rows if other.session_id == row.session_id and other.id in stored]
    place = mates.index(item_id) + step
    session = sessions.index(row.session_id) + step
    others = [item for item in items if item.id != item_id]
    if 0 <= place < len(mates):
        neighbour = stored[mates[place]]
        earlier = others[: others.index(neighbour) + (step > 0)]
        _move_item(ctx, meeting, item_id, neighbour.session_id or 0, after=earlier[-1].id if earlier else 0)
    elif 0 <= session < len(sessions):
        there = [item for item in others if item.session_id == sessions[session]]
        last = there[-1].id if there and step < 0 else 0
        _move_item(ctx, meeting, item_id, sessions[session], after=last)


def _move_item(ctx: Context, meeting: Meeting, item_id: int, session_id: int, *, after: int) -> None:
    """Puts an item after another one of a session, or at the session's beginning."""
    items = list_agenda_items(ctx.tx, meeting)
    sessions = {session.id for session in ctx.tx.sessions.of_meeting(meeting.id)}
    if session_id not in sessions or item_id not in {item.id for item in items}:
        raise Refusal("Someone else has made changes since you opened this form.")
    order = [(item.id, item.session_id) for item in items if item.id != item_id]
    anchor = (after, session_id)
    order.insert(order.index(anchor) + 1 if anchor in order else 0, (item_id, session_id))
    place_items(ctx.tx, meeting, dict(order))
    ctx.log("item-ordered", Key.ITEM.of(item_id), meeting=meeting.id)
