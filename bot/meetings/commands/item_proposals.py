"""Proposes an item for the agenda of a meeting (RULES §3).

A proposed item has to be accepted by the lead of its group or by the secretariat. Once an agenda is closed
(it has a “freeze”), only its editors can add items: the secretaries and, during the meeting, the chair. An
editor can also repeat an item at every meeting, which starts a “series”.

In this file, `minutes` is always a duration.
"""

from collections.abc import Mapping
from dataclasses import replace

from bot.commands.command import Param, Takes
from bot.commands.context import Context
from bot.commands.forms import build_form
from bot.commands.params import build_translated_options
from bot.commands.registry import Router
from bot.domain.groups.groups import Group
from bot.domain.keys import Key
from bot.domain.meetings import agenda as rules
from bot.domain.meetings.meetings import Meeting
from bot.domain.policy import Action
from bot.domain.refusal import Refusal
from bot.domain.spelling import read_number
from bot.facts.agenda import can_edit_agenda, list_agenda_items
from bot.files.cards import upload_button
from bot.meetings.cards import agenda as cards
from bot.meetings.commands.agenda_items import AT_MEETING_PARAM, require_open_agenda
from bot.meetings.item_series import REPEAT_PARAM, start_series
from bot.meetings.meeting_choice import MEETING_PARAM, require_named_meeting, require_planned
from bot.phrases import gettext_noop
from bot.requests import Reply
from bot.views import Form, Text

router = Router()


def can_add_items(ctx: Context, meeting: Meeting) -> bool:
    """Whether the meeting's agenda is open, or the sender may edit it even though it is closed."""
    return ctx.tx.agenda.get_freeze(meeting.id) is None or can_edit_agenda(ctx.tx, ctx.actor, meeting.id)


def _build_proposal_form(ctx: Context, values: Mapping[str, str]) -> Form:
    """Builds the form. If the next meeting's agenda is closed, the sender must choose another meeting."""
    meeting = ctx.tx.meetings.current_or_next()
    is_next_closed = meeting is not None and not can_add_items(ctx, meeting)
    can_edit = meeting is not None and can_edit_agenda(ctx.tx, ctx.actor, meeting.id)
    params = ctx.command.params
    if not can_edit:
        params = tuple(param for param in params if param is not REPEAT_PARAM)
    if is_next_closed and _has_open_agenda(ctx):
        # The optional parameter “meeting”, the only one with `is_subject`, becomes a required input.
        params = tuple(MEETING_PARAM if param.is_subject else param for param in params)
    elif len(ctx.tx.meetings.upcoming()) > 1:
        params = tuple(replace(param, is_rare=False) if param.is_subject else param for param in params)
    return build_form(ctx, replace(ctx.command, params=params), values)


def _has_open_agenda(ctx: Context) -> bool:
    """Whether the sender can add an item to any upcoming meeting."""
    return any(can_add_items(ctx, meeting) for meeting in ctx.tx.meetings.upcoming())


def _require_open_agenda(ctx: Context) -> None:
    ctx.authorise(Action.ADMINISTER if ctx.is_allowed(Action.ADMINISTER) else Action.TAKE_PART)
    # If the sender has named no meeting, any open agenda is enough, because the form lets them choose it.
    if ctx.text("meeting") or not _has_open_agenda(ctx):
        _find_meeting(ctx)  # refuses if its agenda is closed


@router.command(
    "item",
    Action.TAKE_PART,
    Action.ADMINISTER,
    summary="Propose an agenda item for the next meeting",
    example="item “Sharing warehouses” of {group} lasts 20 for discussion",
    params=(
        Param("title", Takes.LINE, "Title"),
        Param("group", Takes.GROUP, "Group", optional=True, keyword="of", is_preposition=True),
        Param("minutes", Takes.WORD, "Duration (minutes)", optional=True, keyword="lasts"),
        Param(
            "kind",
            Takes.WORD,
            "Purpose",
            optional=True,
            keyword="for",
            is_preposition=True,
            options=build_translated_options("item kind", rules.ItemKind),
        ),
        REPEAT_PARAM,
        replace(AT_MEETING_PARAM, is_rare=True, is_subject=True),
    ),
    form=_build_proposal_form,
    title="Propose an item",
    submit="Propose item",
    requires=_require_open_agenda,
    admits_outsiders=True,
)
def propose_item(ctx: Context) -> Reply:
    meeting = _find_meeting(ctx)
    title = rules.check_item_title(ctx.text("title"))
    is_from_form = bool(ctx.request.args.fields)
    # “item 3” refers to an existing item, so a typed number is not taken as a title.
    if read_number(title) and not is_from_form:
        raise Refusal("A new agenda item needs a title, not a number.").offer(
            "Agenda", "agenda", str(meeting.id)
        )
    minutes = rules.check_item_duration(ctx.text("minutes"))
    new_item = add_item(ctx, meeting, title, _read_kind(ctx), ctx.optional_group(), minutes)
    if ctx.text(REPEAT_PARAM.name):
        new_item = start_series(ctx, new_item)
    # If Plenary has to ask, for example after a guessed command, it rolls back the new item. The question's
    # button runs the command again, with this meeting.
    ctx.pinned_values["meeting"] = str(meeting.id)
    ctx.propose(
        ctx.l10n.words("Propose this item for {meeting}?", meeting=meeting),
        cards.summarise_item(ctx.tx, new_item, ctx.l10n),
        yes=ctx.l10n.words("Propose item"),
    )
    item_ids = [other.id for other in list_agenda_items(ctx.tx, meeting)]
    position = item_ids.index(new_item.id) + 1
    is_accepted = new_item.state is rules.ItemState.ACCEPTED
    return ctx.done(
        gettext_noop("On the agenda") if is_accepted else gettext_noop("Item proposed"),
        cards.render_item(ctx.tx, new_item, position, ctx.l10n, ctx.url),
        *_render_who_accepts(ctx, new_item),
        ctx.button("Add background", "background", "item", str(new_item.id), form=True),
        upload_button(Key.ITEM.of(new_item.id), ctx.l10n) if ctx.stores_files else None,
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
    """Proposes an item, and accepts it at once if the sender may do so.

    If the sender has already proposed this title for the same group, it returns that item instead.
    """
    group_id = group.id if group else None
    for existing in list_agenda_items(ctx.tx, meeting):
        if (existing.title, existing.member_id, existing.group_id) == (title, ctx.member.id, group_id):
            return existing
    item = ctx.tx.agenda.propose(meeting.id, title, kind, ctx.member.id, group_id, minutes)
    if ctx.may_run_group(item.group_id) or can_edit_agenda(ctx.tx, ctx.actor, meeting.id):
        item = ctx.tx.agenda.change(item.id, state=rules.ItemState.ACCEPTED.value)
    slug = group.slug if group else ""
    ctx.log(
        "item-proposed", Key.ITEM.of(item.id), meeting=meeting.id, title=ctx.quote_for_log(title), group=slug
    )
    return item


def _render_who_accepts(ctx: Context, new_item: rules.Item) -> tuple[Text, ...]:
    if new_item.state is rules.ItemState.ACCEPTED:
        return ()
    if new_item.group_id is None:
        return (ctx.muted("The secretariat still needs to accept this item and place it on the agenda."),)
    group = ctx.tx.groups.get(new_item.group_id).name_in(ctx.language)
    return (
        ctx.muted(
            "The lead of {group} or the secretariat still needs to accept this item and "
            "place it on the agenda.",
            group=group,
        ),
    )


def _find_meeting(ctx: Context) -> Meeting:
    """Returns the named or the next meeting. Refuses if the sender can no longer add items to it."""
    if ctx.text("meeting"):
        meeting = require_named_meeting(ctx)
    else:
        meeting = require_planned(ctx.tx.meetings.current_or_next())
    if not meeting.is_ahead(ctx.now):
        raise Refusal(
            "{meeting} has ended or been cancelled.", meeting=meeting, remedy="Choose an upcoming meeting."
        )
    if not can_edit_agenda(ctx.tx, ctx.actor, meeting.id):
        require_open_agenda(ctx, meeting)
    return meeting


def _read_kind(ctx: Context) -> rules.ItemKind:
    if not ctx.text("kind"):
        return rules.ItemKind.DISCUSSION
    unknown_message = gettext_noop("“{word}” is not a valid purpose for an agenda item.")
    return ctx.require_choice("item kind", rules.ItemKind, ctx.text("kind"), unknown_message)
