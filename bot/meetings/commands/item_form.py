"""Changes the title, length, session and repetition of one agenda item (RULES §3)."""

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
from bot.meetings.agenda import keep_in_sessions
from bot.meetings.agenda_edits import write_title
from bot.meetings.commands.agenda import show_item
from bot.meetings.commands.agenda_items import AT, ITEM, confirm_change, find_to_handle, propose_change
from bot.meetings.commands.session_changes import name_with_day
from bot.meetings.item_choice import find_with_meeting
from bot.meetings.item_series import REPEAT, start_series, stop_series
from bot.meetings.meeting_choice import SESSION, choose_session
from bot.requests import Reply
from bot.views import Form

router = Router()


def _read_saved(ctx: Context) -> StoredValues:
    item, meeting = find_to_handle(ctx, ctx.text("item"))
    values = {"name": write_title(ctx.tx, item, ctx.l10n), "minutes": str(item.minutes or "")}
    sessions = {session.id: session.uid for session in ctx.tx.sessions.of_meeting(meeting.id)}
    if len(sessions) > 1:
        listed = (other for other in list_agenda_items(ctx.tx, meeting) if other.id == item.id)
        values["session"] = sessions.get(next(listed, item).session_id or 0, "")
    if _has_repeat_box(ctx, item):
        values[REPEAT.name] = REPEAT.keyword if find_series(ctx.tx, item) else ""
    return StoredValues(values)


def _has_repeat_box(ctx: Context, item: Item) -> bool:
    is_possible = find_series(ctx.tx, item) is not None or can_repeat(ctx.tx, item)
    return is_possible and can_edit_agenda(ctx.tx, ctx.actor, item.meeting_id)


def _build_form(ctx: Context, values: Mapping[str, str]) -> Form:
    if not ctx.text("item"):
        return build_form(ctx, ctx.command, values)
    item, meeting = find_to_handle(ctx, ctx.text("item"))
    sessions = [(s.uid, name_with_day(ctx, s, number)) for number, s in number_sessions(ctx.tx, meeting)]
    params = [param for param in ctx.command.params if param not in (SESSION, REPEAT)]
    if len(sessions) > 1:
        params.append(replace(SESSION, options=lambda _: sessions))
    if _has_repeat_box(ctx, item):
        params.append(REPEAT)
    return build_form(ctx, replace(ctx.command, params=tuple(params)), {**values, "item": str(item.id)})


def _require_changeable_item(ctx: Context) -> None:
    find_to_handle(ctx, ctx.text("item"))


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
        ITEM,
        Param("name", Takes.LINE, "Title", optional=True, keyword="titled"),
        Param("minutes", Takes.WORD, "Duration (minutes)", optional=True, keyword="lasts"),
        SESSION,
        REPEAT,
        replace(AT, key=True),
    ),
    submit="Save item",
    stored=_read_saved,
    form=_build_form,
    requires=_require_changeable_item,
)
def change_item(ctx: Context) -> Reply:
    fields = ctx.request.args.fields
    if not (fields or any(ctx.text(name) for name in ("name", "minutes", "session", REPEAT.name))):
        return Reply(open_form(ctx, {name: words for name, words in ctx.raw_values.items() if words}))
    item, meeting = find_to_handle(ctx, ctx.text("item"))
    shown_minutes = item.minutes
    title = " ".join(ctx.text("name").split())
    if (title or "name" in fields) and title != write_title(ctx.tx, item, ctx.l10n):
        with blame_parameter("name"):
            item = rename_item(ctx, item, check_item_title(title) if title or item.source is None else "")
    if ctx.text("session"):
        _put_on_session(ctx, item, meeting)
    minutes = check_item_duration(ctx.text("minutes"))
    if (minutes or "minutes" in fields) and minutes != shown_minutes:
        item = ctx.tx.agenda.set_length(item.id, minutes)
    if ctx.text(REPEAT.name):
        item = start_series(ctx, item)
    elif REPEAT.name in fields:
        stop_series(ctx, item)
    replan_routine_steps(ctx.tx)
    propose_change(ctx, [item])
    return confirm_change(ctx, item) if fields else show_item(ctx, item, meeting)


def _require_leader(ctx: Context) -> None:
    _, meeting = find_with_meeting(ctx, ctx.text("item"), None)
    ctx.authorise(choose_editing_right(meeting, ctx.now))


@router.command(
    "stop-repeating",
    Action.ADMINISTER,
    Action.DECIDE,
    hidden=True,
    summary="Stop repeating an item",
    example="stop-repeating 1",
    params=(ITEM, replace(AT, key=True)),
    submit="Stop repeating",
    requires=_require_leader,
)
def stop_repeating(ctx: Context) -> Reply:
    item, meeting = find_with_meeting(ctx, ctx.text("item"), None)
    stop_series(ctx, item)
    ctx.pinned_values["item"] = str(item.id)
    title = write_title(ctx.tx, item, ctx.l10n)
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
    """Without a title, an item is named after its source again."""
    ctx.log("item-renamed", Key.ITEM.of(item.id), meeting=item.meeting_id, title=ctx.quote_for_log(title))
    return ctx.tx.agenda.change(item.id, title=title)


def _put_on_session(ctx: Context, item: Item, meeting: Meeting) -> None:
    with blame_parameter("session"):
        session = choose_session(ctx, meeting, ctx.tx.sessions.of_meeting(meeting.id))
    ctx.pinned_values["session"] = session.uid
    sessions = {other.id: other.session_id for other in list_agenda_items(ctx.tx, meeting)}
    keep_in_sessions(ctx.tx, meeting, sessions | {item.id: session.id})
