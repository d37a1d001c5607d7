"""A secretary adds the guests of a meeting, and erases their names (RULES §3)."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace

from bot.commands.command import Param, Takes
from bot.commands.context import Context
from bot.commands.forms import build_form
from bot.commands.params import build_translated_options
from bot.commands.registry import Router
from bot.domain.keys import Key
from bot.domain.meetings.attendance import Presence
from bot.domain.meetings.guests import MAX_GUESTS, Guest, read_guest_names
from bot.domain.meetings.meetings import Meeting
from bot.domain.name_lists import split_names
from bot.domain.policy import Action
from bot.domain.refusal import Refusal
from bot.domain.spelling import fold_text
from bot.facts.minutes import can_be_corrected, schedule_minutes_indexing
from bot.meetings.cards.meetings import MOST_NAMED
from bot.meetings.commands.participants import MOST_BOXES, require_open_list, show_changed_list, split_off_way
from bot.meetings.meeting_choice import ANY_MEETING, find_held_meeting, find_meeting
from bot.meetings.online import drop_online
from bot.phrases import gettext_noop
from bot.requests import Reply
from bot.views import Form

router = Router()

_MEETING = replace(ANY_MEETING, key=True)
_HOW = Param(
    "how",
    Takes.LINE,
    "Attending",
    optional=True,
    keyword="as",
    options=build_translated_options("presence", Presence),
)


def _has_begun(ctx: Context, meeting: Meeting) -> bool:
    return any(session.has_begun(ctx.now) for session in ctx.tx.sessions.of_meeting(meeting.id))


def _build_form(ctx: Context, values: Mapping[str, str]) -> Form:
    """Asks for the attendance only once the meeting has begun."""
    if ctx.text("meeting") and _has_begun(ctx, find_meeting(ctx)):
        form = build_form(ctx, ctx.command, {**values, "how": values.get("how") or Presence.IN.value})
        return drop_online(ctx.tx, find_meeting(ctx), form, _HOW.name)
    params = tuple(param for param in ctx.command.params if param is not _HOW or values.get("how"))
    return build_form(ctx, replace(ctx.command, params=params), values)


@router.command(
    "add-guests",
    Action.ADMINISTER,
    summary="Add guests to a meeting",
    example="add-guests 1 Jane Doe (City Bank), Omar Said",
    params=(
        _MEETING,
        Param(
            "names",
            Takes.TEXT,
            "Names",
            hint="One per line or separated by commas. For example: Jane Doe (City Bank)",
        ),
        _HOW,
    ),
    title="Add guests",
    submit="Add guests",
    form=_build_form,
    requires=require_open_list,
)
def add_guests(ctx: Context) -> Reply:
    """A name that is already on the list only gets the new attendance."""
    ctx = split_off_way(ctx, "names", "presence", Presence)
    meeting = find_held_meeting(ctx)
    names = read_guest_names(ctx.text("names"))
    presence = _read_presence(ctx, meeting)
    _refuse_members(ctx, names)
    known = {fold_text(guest.name): guest for guest in _list_named(ctx, meeting)}
    if len({*known, *map(fold_text, names)}) > MAX_GUESTS:
        raise Refusal("A meeting can have at most {limit} guests.", limit=MAX_GUESTS)
    for name in names:
        if guest := known.get(fold_text(name)):
            ctx.tx.guests.set_presence(guest.id, presence or guest.presence)
        else:
            ctx.tx.guests.add(meeting.id, name, presence)
    ctx.log("guests-added", Key.MEETING.of(meeting.id), count=len(names))
    l10n = ctx.l10n
    title = l10n.count_words(
        "{count} guest: {names}", "{count} guests: {names}", len(names), names=_join_names(ctx, names)
    )
    if presence:
        state = l10n.text("Attendance recorded: {how}.", how=l10n.name("presence", presence.value))
    else:
        state = l10n.text("Guests will be listed in the minutes once you mark them as present.")
    return show_changed_list(
        ctx, meeting, title, state, ctx.muted("Guests do not vote or count towards the quorum.")
    )


def _read_presence(ctx: Context, meeting: Meeting) -> Presence | None:
    if _has_begun(ctx, meeting):
        unknown = gettext_noop("“{word}” is not an attendance status.")
        return ctx.require_choice("presence", Presence, ctx.text("how") or Presence.IN, unknown)
    if ctx.text("how"):
        raise Refusal(
            "You can mark guests as present once the meeting has started.",
            remedy="Until the meeting starts, enter only the guests’ names.",
        )
    return None


def _refuse_members(ctx: Context, names: Sequence[str]) -> None:
    """A member who is entered as a guest would be missing from the quorum."""
    members = {fold_text(member.name) for member in ctx.tx.people.list_all_confirmed()}
    for name in names:
        if fold_text(name) in members:
            raise Refusal(
                "{person} is a member and cannot be added as a guest. No guests were added.",
                person=name,
                remedy=(
                    "If a guest has the same name as a member, add a detail in brackets to tell them apart."
                ),
            )


def _list_named(ctx: Context, meeting: Meeting) -> list[Guest]:
    return [guest for guest in ctx.tx.guests.of_meeting(meeting.id) if guest.name]


def _list_guests(ctx: Context) -> list[tuple[str, str]]:
    if not (ctx.text("meeting") and ctx.is_allowed(Action.ADMINISTER)):
        return []
    guests = _list_named(ctx, find_meeting(ctx))
    return [(f"#{guest.id}", guest.name) for guest in guests] if len(guests) <= MOST_BOXES else []


def _require_guests(ctx: Context) -> None:
    meeting = find_meeting(ctx)
    if not _list_named(ctx, meeting):
        raise Refusal("No guest names are stored for {meeting}.", meeting=meeting)


@router.command(
    "erase-guests",
    Action.ADMINISTER,
    summary="Erase guests’ names from a meeting",
    example="erase-guests 1 Omar Said",
    params=(_MEETING, Param("names", Takes.TEXT, "Guests", options=_list_guests, allows_several=True)),
    title="Erase guest names",
    submit="Erase names",
    requires=_require_guests,
)
def erase_guests(ctx: Context) -> Reply:
    """The minutes store a guest by id, so their hash only changes if somebody has typed the name."""
    meeting = find_meeting(ctx)
    guests = _find_guests(ctx, meeting)
    ctx.pinned_values["names"] = ",".join(f"#{guest.id}" for guest in guests)
    label = ctx.localizers(ctx.tx.community.languages[0]).words("a guest")
    mention_count = sum(ctx.tx.guests.erase_name(guest, label) for guest in guests)
    minutes = ctx.tx.minutes.get(meeting.id)
    is_counted = any(guest.has_come for guest in guests)
    can_uncount = is_counted and (minutes is None or can_be_corrected(ctx.tx, minutes))
    l10n = ctx.l10n
    ctx.confirm(
        l10n.words("Erase these names?"),
        l10n.paragraph(_join_names(ctx, [guest.name for guest in guests])),
        l10n.text("Guests who attended will still be counted in the minutes.") if is_counted else None,
        l10n.text(
            "A guest’s name also appears in the meeting notes. It will be replaced with “{label}”.",
            label=label,
        )
        if mention_count
        else None,
        yes=l10n.words("Erase names"),
        erases=True,
        variant=l10n.words("Erase and mark as absent") if can_uncount else "",
    )
    if ctx.has_chosen_variant:
        require_open_list(ctx)
        for guest in guests:
            ctx.tx.guests.set_presence(guest.id, Presence.ABSENT)
    schedule_minutes_indexing(ctx.tx)
    ctx.log("guests-erased", Key.MEETING.of(meeting.id), count=len(guests))
    title = l10n.count_words("{count} name erased", "{count} names erased", len(guests))
    return show_changed_list(ctx, meeting, title)


def _find_guests(ctx: Context, meeting: Meeting) -> list[Guest]:
    named = _list_named(ctx, meeting)
    known = {key: guest for guest in named for key in (f"#{guest.id}", fold_text(guest.name))}
    found = []
    for words in split_names(ctx.text("names")):
        guest = known.get(words) or known.get(fold_text(words))
        if guest is None:
            refusal = Refusal(
                "No guest called “{words}” was found for {meeting}.", meeting=meeting, words=words
            )
            raise refusal.offer("Participants", "participants", str(meeting.id))
        found.append(guest)
    return list(dict.fromkeys(found))


def _join_names(ctx: Context, names: Sequence[str]) -> str:
    return ctx.l10n.join_some(names[:MOST_NAMED], len(names))
