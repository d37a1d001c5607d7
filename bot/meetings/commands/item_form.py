"""Commands that change the title, length, session and repetition of one agenda item (RULES §3).

An item that repeats at every meeting belongs to a “series”. In this file, `minutes` is always a duration. An
empty input in the form clears its value, but a value that a typed command leaves out stays as it is.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace

from bot.commands.command import Param, StoredValues, Takes
from bot.commands.context import Context
from bot.commands.forms import build_form, open_form
from bot.commands.registry import Router
from bot.domain.keys import Key
from bot.domain.meetings.agenda import Item, check_item_duration, check_item_title
from bot.domain.meetings.meetings import Meeting
from bot.domain.policy import Action
from bot.domain.refusal import blame_parameter
from bot.facts.agenda import can_edit_agenda, can_repeat, choose_editing_right, find_series, list_agenda_items
from bot.facts.meetings import number_sessions
from bot.facts.routine import replan_routine_steps
from bot.meetings.agenda import pin_items_to_sessions
from bot.meetings.agenda_edits import format_title_input
from bot.meetings.commands.agenda import show_item
from bot.meetings.commands.agenda_items import (
    AGENDA_ITEM_PARAM,
    AT_MEETING_PARAM,
    find_editable_item,
    propose_item_change,
    show_agenda_updated,
)
from bot.meetings.commands.session_changes import format_session_with_day
from bot.meetings.item_choice import require_item_and_meeting
from bot.meetings.item_series import REPEAT_PARAM, start_series, stop_series
from bot.meetings.meeting_choice import SESSION_PARAM, choose_session
from bot.requests import Reply
from bot.views import Form

router = Router()


def _read_saved(ctx: Context) -> StoredValues:
    item, meeting = find_editable_item(ctx, ctx.text("item"))
    values = {"name": format_title_input(ctx.tx, item, ctx.l10n), "minutes": str(item.minutes or "")}
    session_uids = {session.id: session.uid for session in ctx.tx.sessions.of_meeting(meeting.id)}
    if len(session_uids) > 1:
        # The stored item may have no session, but `list_agenda_items` assigns one.
        listed_items = (other for other in list_agenda_items(ctx.tx, meeting) if other.id == item.id)
        values["session"] = session_uids.get(next(listed_items, item).session_id or 0, "")
    if _has_repeat_box(ctx, item):
        values[REPEAT_PARAM.name] = REPEAT_PARAM.keyword if find_series(ctx.tx, item) else ""
    return StoredValues(values)


def _has_repeat_box(ctx: Context, item: Item) -> bool:
    """Whether the sender's form gets the checkbox that repeats the item at every meeting."""
    is_possible = find_series(ctx.tx, item) is not None or can_repeat(ctx.tx, item)
    return is_possible and can_edit_agenda(ctx.tx, ctx.actor, item.meeting_id)


def _build_form(ctx: Context, values: Mapping[str, str]) -> Form:
    if not ctx.text("item"):
        return build_form(ctx, ctx.command, values)
    item, meeting = find_editable_item(ctx, ctx.text("item"))
    session_options = [
        (s.uid, format_session_with_day(ctx, s, number)) for number, s in number_sessions(ctx.tx, meeting)
    ]
    params = [param for param in ctx.command.params if param not in (SESSION_PARAM, REPEAT_PARAM)]
    if len(session_options) > 1:
        params.append(replace(SESSION_PARAM, options=lambda _: session_options))
    if _has_repeat_box(ctx, item):
        params.append(REPEAT_PARAM)
    return build_form(ctx, replace(ctx.command, params=tuple(params)), {**values, "item": str(item.id)})


def _require_changeable_item(ctx: Context) -> None:
    find_editable_item(ctx, ctx.text("item"))


@router.command(
    "time-item",
    Action.SEE,
    Action.RUN_GROUP,
    Action.ADMINISTER,
    Action.DECIDE,
    hidden=True,
    summary="Edit agenda item",
    example="time-item 1 lasts 20",
    params=(
        AGENDA_ITEM_PARAM,
        Param("name", Takes.LINE, "Title", optional=True, keyword="titled"),
        Param("minutes", Takes.WORD, "Duration (minutes)", optional=True, keyword="lasts"),
        SESSION_PARAM,
        REPEAT_PARAM,
        replace(AT_MEETING_PARAM, key=True),
    ),
    submit="Save item",
    stored=_read_saved,
    form=_build_form,
    requires=_require_changeable_item,
)
def change_item(ctx: Context) -> Reply:
    fields = ctx.request.args.fields
    if not (fields or any(ctx.text(name) for name in ("name", "minutes", "session", REPEAT_PARAM.name))):
        return Reply(open_form(ctx, {name: text for name, text in ctx.raw_values.items() if text}))
    item, meeting = find_editable_item(ctx, ctx.text("item"))
    shown_minutes = item.minutes
    title = " ".join(ctx.text("name").split())
    if (title or "name" in fields) and title != format_title_input(ctx.tx, item, ctx.l10n):
        with blame_parameter("name"):
            # Only an item that was added automatically may have an empty title.
            item = rename_item(ctx, item, check_item_title(title) if title or item.source is None else "")
    if ctx.text("session"):
        _move_to_session(ctx, item, meeting)
    minutes = check_item_duration(ctx.text("minutes"))
    if (minutes or "minutes" in fields) and minutes != shown_minutes:
        item = ctx.tx.agenda.set_length(item.id, minutes)
    if ctx.text(REPEAT_PARAM.name):
        item = start_series(ctx, item)
    elif REPEAT_PARAM.name in fields:
        stop_series(ctx, item)
    replan_routine_steps(ctx.tx)
    propose_item_change(ctx, [item])
    return show_agenda_updated(ctx, item) if fields else show_item(ctx, item, meeting)


def _require_agenda_editor(ctx: Context) -> None:
    _, meeting = require_item_and_meeting(ctx, ctx.text("item"), None)
    ctx.authorise(choose_editing_right(meeting, ctx.now))


@router.command(
    "stop-repeating",
    Action.ADMINISTER,
    Action.DECIDE,
    hidden=True,
    summary="Stop repeating an item",
    example="stop-repeating 1",
    params=(AGENDA_ITEM_PARAM, replace(AT_MEETING_PARAM, key=True)),
    submit="Stop repeating",
    requires=_require_agenda_editor,
)
def stop_repeating(ctx: Context) -> Reply:
    item, meeting = require_item_and_meeting(ctx, ctx.text("item"), None)
    stop_series(ctx, item)
    ctx.pinned_values["item"] = str(item.id)
    title = format_title_input(ctx.tx, item, ctx.l10n)
    ctx.propose(
        ctx.l10n.words("Stop repeating this item?"),
        ctx.l10n.paragraph(title),
        yes=ctx.l10n.words("Stop repeating"),
    )
    return ctx.show(
        ctx.l10n.words("This item does not repeat: {title}", title=title),
        ctx.muted(
            "The item will be removed from future agendas. "
            "It will stay on any agenda that is already closed or where someone has edited it."
        ),
        ctx.button("Agenda", "agenda", str(meeting.id)),
    )


def rename_item(ctx: Context, item: Item, title: str) -> Item:
    """Stores a new title. With an empty one, the item is named after its source again, such as its vote."""
    ctx.log("item-renamed", Key.ITEM.of(item.id), meeting=item.meeting_id, title=ctx.quote_for_log(title))
    return ctx.tx.agenda.change(item.id, title=title)


def _move_to_session(ctx: Context, item: Item, meeting: Meeting) -> None:
    with blame_parameter("session"):
        session = choose_session(ctx, meeting, ctx.tx.sessions.of_meeting(meeting.id))
    ctx.pinned_values["session"] = session.uid
    session_id_by_item = {other.id: other.session_id for other in list_agenda_items(ctx.tx, meeting)}
    pin_items_to_sessions(ctx.tx, meeting, session_id_by_item | {item.id: session.id})
