"""Commands with which a secretary adds guests to a meeting, and erases their names (RULES §3).

Guests are not members: they do not vote or count towards the quorum. An erased guest stays in the store with
an empty name, so that the minutes still count them.
"""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace

from bot.commands.command import Param, Takes
from bot.commands.context import Context
from bot.commands.forms import build_form
from bot.commands.params import build_translated_options
from bot.commands.registry import Router
from bot.domain.keys import Key
from bot.domain.markdown_writing import escape_plain_text
from bot.domain.meetings.attendance import Presence
from bot.domain.meetings.guests import MAX_GUESTS, Guest, read_guest_names
from bot.domain.meetings.meetings import Meeting
from bot.domain.name_lists import has_separating_comma, split_names
from bot.domain.people.names import is_same_name, split_full_name
from bot.domain.policy import Action
from bot.domain.refusal import Refusal
from bot.domain.spelling import fold_text
from bot.facts.minutes import can_be_corrected, schedule_minutes_indexing
from bot.meetings.cards.meetings import MAX_LISTED_NAMES
from bot.meetings.commands.participants import (
    MAX_CHECKBOXES,
    require_editable_participants,
    show_changed_list,
    split_off_attendance,
)
from bot.meetings.meeting_choice import ANY_MEETING_PARAM, require_named_meeting, require_uncancelled_meeting
from bot.meetings.online import drop_online_option
from bot.phrases import gettext_noop
from bot.requests import Reply
from bot.views import Form

router = Router()

_MEETING_PARAM = replace(ANY_MEETING_PARAM, key=True)
_PRESENCE_PARAM = Param(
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
    """Builds the form, which asks how the guests attend only once the meeting has begun."""
    if ctx.text("meeting") and _has_begun(ctx, require_named_meeting(ctx)):
        form = build_form(ctx, ctx.command, {**values, "how": values.get("how") or Presence.IN.value})
        return drop_online_option(ctx.tx, require_named_meeting(ctx), form, _PRESENCE_PARAM.name)
    params = ctx.command.params
    if not values.get("how"):  # a presence that was already typed keeps its input
        params = tuple(param for param in params if param is not _PRESENCE_PARAM)
    return build_form(ctx, replace(ctx.command, params=params), values)


@router.command(
    "add-guests",
    Action.ADMINISTER,
    summary="Add guests to a meeting",
    example="add-guests 1 Jane Doe (City Bank), Omar Said",
    params=(
        _MEETING_PARAM,
        Param(
            "names",
            Takes.TEXT,
            "Names",
            hint="One per line. For example: Jane Doe (City Bank)",
        ),
        _PRESENCE_PARAM,
    ),
    title="Add guests",
    submit="Add guests",
    form=_build_form,
    requires=require_editable_participants,
)
def add_guests(ctx: Context) -> Reply:
    """Adds guests by name. For a name that is already on the list, it only updates the attendance."""
    # In “Omar Said online”, the last word becomes the argument “how”.
    ctx = split_off_attendance(ctx, "names", "presence", Presence)
    meeting = require_uncancelled_meeting(ctx)
    names = read_guest_names(ctx.text("names"))
    presence = _read_presence(ctx, meeting)
    member_names = [member.name for member in ctx.tx.people.list_all_confirmed()]
    # These are the names as they were typed, before “Jane Doe, City Bank” has got its brackets.
    _refuse_members(split_names(ctx.text("names")), member_names)
    guests_by_name = {fold_text(guest.name): guest for guest in _list_named_guests(ctx, meeting)}
    if len({*guests_by_name, *map(fold_text, names)}) > MAX_GUESTS:
        raise Refusal("A meeting can have at most {limit} guests.", limit=MAX_GUESTS)
    known_names = set(map(split_full_name, (*member_names, *guests_by_name)))
    for name in names:
        if guest := guests_by_name.get(fold_text(name)) or _find_by_bare_name(guests_by_name.values(), name):
            ctx.tx.guests.set_presence(guest.id, presence or guest.presence)
        else:
            words = split_full_name(name)
            ctx.tx.guests.add(meeting.id, name, presence, may_be_namesake=words in known_names)
            known_names.add(words)
    if has_separating_comma(ctx.text("names")):
        _confirm_names(ctx, names)
    ctx.log("guests-added", Key.MEETING.of(meeting.id), count=len(names))
    l10n = ctx.l10n
    title = l10n.count_words(
        "{count} guest: {names}", "{count} guests: {names}", len(names), names=_join_names(ctx, names)
    )
    if presence:
        attendance_line = l10n.text("Attendance recorded: {how}.", how=l10n.name("presence", presence.value))
    else:
        attendance_line = l10n.text("Guests will be listed in the minutes once you mark them as present.")
    return show_changed_list(
        ctx, meeting, title, attendance_line, ctx.muted("Guests do not vote or count towards the quorum.")
    )


def _confirm_names(ctx: Context, names: Sequence[str]) -> None:
    """Shows each guest on a line and asks, because a comma can begin another name or an employer."""
    l10n = ctx.l10n
    has_brackets = any(name.endswith(")") for name in names)
    hint = ctx.muted("To add a guest’s employer, put it in brackets: Jane Doe (City Bank).")
    ctx.confirm(
        l10n.count_words("Add {count} guest?", "Add {count} guests?", len(names)),
        l10n.prose("\n".join(f"- {escape_plain_text(name)}" for name in names)),
        None if has_brackets else hint,
        yes=l10n.words("Add guests"),
    )


def _read_presence(ctx: Context, meeting: Meeting) -> Presence | None:
    """Returns how the guests attend, by default in the room. Returns None before the meeting has begun."""
    if _has_begun(ctx, meeting):
        unknown = gettext_noop("“{word}” is not an attendance status.")
        return ctx.require_choice("presence", Presence, ctx.text("how") or Presence.IN, unknown)
    if ctx.text("how"):
        raise Refusal(
            "You can mark guests as present once the meeting has started.",
            remedy="Until the meeting starts, enter only the guests’ names.",
        )
    return None


def _refuse_members(names: Sequence[str], member_names: Sequence[str]) -> None:
    """Refuses the name of a member, who would be missing from the quorum if they were entered as a guest."""
    folded_names = set(map(fold_text, member_names))
    for name in names:
        if fold_text(name) in folded_names:
            raise Refusal(
                "{person} is a member and cannot be added as a guest. No guests were added.",
                person=name,
                remedy=(
                    "If a guest has the same name as a member, add a detail in brackets to tell them apart."
                ),
            )


def _list_named_guests(ctx: Context, meeting: Meeting) -> list[Guest]:
    """Returns the meeting's guests whose names have not been erased."""
    return [guest for guest in ctx.tx.guests.of_meeting(meeting.id) if guest.name]


def _list_guest_options(ctx: Context) -> list[tuple[str, str]]:
    """Returns an option for each guest, or none if there are too many for a form."""
    if not (ctx.text("meeting") and ctx.is_allowed(Action.ADMINISTER)):
        return []
    guests = _list_named_guests(ctx, require_named_meeting(ctx))
    return [(f"#{guest.id}", guest.name) for guest in guests] if len(guests) <= MAX_CHECKBOXES else []


def _require_guests(ctx: Context) -> None:
    meeting = require_named_meeting(ctx)
    if not _list_named_guests(ctx, meeting):
        raise Refusal("No guest names are stored for {meeting}.", meeting=meeting)


@router.command(
    "erase-guests",
    Action.ADMINISTER,
    summary="Erase guests’ names from a meeting",
    example="erase-guests 1 Omar Said",
    params=(
        _MEETING_PARAM,
        Param("names", Takes.TEXT, "Guests", options=_list_guest_options, allows_several=True),
    ),
    title="Erase guest names",
    submit="Erase names",
    requires=_require_guests,
)
def erase_guests(ctx: Context) -> Reply:
    """Erases guests' names, also where the meeting's texts mention them.

    The minutes refer to a guest by id. The hash that identifies a version of the minutes therefore changes
    only if somebody has typed the name into a text.
    """
    meeting = require_named_meeting(ctx)
    guests = _find_guests(ctx, meeting)
    # The confirmation's button sends ids instead of names.
    ctx.pinned_values["names"] = ",".join(f"#{guest.id}" for guest in guests)
    main_language = ctx.tx.community.languages[0]
    label = ctx.localizers(main_language).words("a guest")
    # `erase_name` puts `label` in place of the name, and returns how many of the meeting's texts had it.
    mention_count = sum(ctx.tx.guests.erase_name(guest, label) for guest in guests)
    minutes = ctx.tx.minutes.get(meeting.id)
    is_counted = any(guest.has_come for guest in guests)
    can_mark_absent = is_counted and (minutes is None or can_be_corrected(ctx.tx, minutes))
    l10n = ctx.l10n
    mention_note = l10n.text(
        "A guest’s name also appears in the meeting notes. It will be replaced with “{label}”.", label=label
    )
    # Until the sender has confirmed, this rolls back the erasure and asks. `variant` is a second button.
    ctx.confirm(
        l10n.words("Erase these names?"),
        l10n.paragraph(_join_names(ctx, [guest.name for guest in guests])),
        l10n.text("Guests who attended will still be counted in the minutes.") if is_counted else None,
        mention_note if mention_count else None,
        yes=l10n.words("Erase names"),
        erases=True,
        variant=l10n.words("Erase and mark as absent") if can_mark_absent else "",
    )
    # The sender has pressed “Erase and mark as absent”.
    if ctx.has_chosen_variant:
        require_editable_participants(ctx)
        for guest in guests:
            ctx.tx.guests.set_presence(guest.id, Presence.ABSENT)
    # The search index of the minutes has to be updated too.
    schedule_minutes_indexing(ctx.tx)
    ctx.log("guests-erased", Key.MEETING.of(meeting.id), count=len(guests))
    title = l10n.count_words("{count} name erased", "{count} names erased", len(guests))
    return show_changed_list(ctx, meeting, title)


def _find_by_bare_name(guests: Iterable[Guest], name: str) -> Guest | None:
    """Returns the guest “Jane Doe (City Bank)” for the name “Jane Doe”, unless several have that name."""
    if "(" in name:
        return None
    matches = [guest for guest in guests if is_same_name(guest.name, name)]
    return matches[0] if len(matches) == 1 else None


def _find_guests(ctx: Context, meeting: Meeting) -> list[Guest]:
    """Returns the guests that the argument “names” lists by name or as "#ID". Refuses an unknown one.

    The detail in brackets may be left out if only one guest has that name.
    """
    named_guests = _list_named_guests(ctx, meeting)
    guests_by_key = {key: guest for guest in named_guests for key in (f"#{guest.id}", fold_text(guest.name))}
    guests = []
    for name in split_names(ctx.text("names")):
        guest = guests_by_key.get(name) or guests_by_key.get(fold_text(name))
        guest = guest or _find_by_bare_name(named_guests, name)
        if guest is None:
            refusal = Refusal(
                "No guest called “{words}” was found for {meeting}.", meeting=meeting, words=name
            )
            raise refusal.offer("Participants", "participants", str(meeting.id))
        guests.append(guest)
    return list(dict.fromkeys(guests))


def _join_names(ctx: Context, names: Sequence[str]) -> str:
    return ctx.l10n.join_some(names[:MAX_LISTED_NAMES], len(names))
