"""The roll-call: the secretariat marks who is at a session (RULES §3)."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import replace

from bot.commands.command import Param, Takes
from bot.commands.context import Context
from bot.commands.forms import build_form
from bot.commands.registry import Router
from bot.commands.values import list_similar_organisations, resolve_values
from bot.domain.meetings.attendance import Presence
from bot.domain.meetings.meetings import Meeting
from bot.domain.meetings.sessions import Session
from bot.domain.people.organisations import Organisation
from bot.domain.policy import Action
from bot.domain.refusal import Refusal, phrase
from bot.facts.entered_ballots import find_entered_votes
from bot.facts.meetings import find_current_meeting, find_session_number
from bot.facts.roll_call import Entry, list_roll_call_entries
from bot.meetings.attendance_form import (
    AS_SIGNED_UP,
    CALLED,
    HOW,
    LEAVING,
    MOST_IN_FORM,
    PEOPLE,
    AttendanceForm,
    group_by_presence,
    is_submitted,
    read_part,
    read_ticks,
    write_ticks,
)
from bot.meetings.cards.attendance import render_roll
from bot.meetings.cards.sessions import name_session
from bot.meetings.commands.marking import mark_entries, mark_guests, mark_leavers
from bot.meetings.leaving import list_sessions_to_leave
from bot.meetings.meeting_choice import ANY_MEETING, SESSION, choose_session, find_meeting
from bot.meetings.room_questions import carry_question, return_to_question
from bot.requests import Reply
from bot.views import Button, Form, Style, Text, plain

router = Router()


LONGEST_WORD = 3
"""Most words for how an organisation is present, in any language: “in the room”."""
_AROUND_NAME = ' \t\n"“”«»\u00a0'
_NEVER = "never"
"""The hidden field with which “absent” removes a mark as present, instead of meaning “has left”."""

_CALLED = Param(CALLED, Takes.TEXT, "Organisations", optional=True)


def _build_form(ctx: Context, values: Mapping[str, str]) -> Form:
    if not values.get("meeting") and (running := find_current_meeting(ctx.tx)):
        values = {**values, "meeting": str(running.id)}
    if not values.get("meeting"):
        choice = build_form(ctx, replace(ctx.command, params=(ANY_MEETING,)), values)
        return replace(choice, submit=ctx.l10n.words("Continue"))
    typed = ctx.with_values(**resolve_values(ctx, values))
    typed.authorise(Action.ADMINISTER)
    meeting = find_meeting(typed)
    named: list[Organisation] = []
    how = None
    with suppress(Refusal):
        names, how = _read_marks(typed)
        named = _find_organisations(typed, names)
    return _ask_for_marks(ctx, meeting, _find_session(typed, meeting), named, how or AS_SIGNED_UP)


def _require_begun_meeting(ctx: Context) -> None:
    list_begun_sessions(ctx, find_meeting(ctx))


@router.command(
    "attendance",
    Action.ADMINISTER,
    summary="Take attendance at a session",
    example="attendance 1 Blue Ridge Relief, Harbour Aid in",
    params=(ANY_MEETING, _CALLED, Param(HOW, Takes.WORD, "Attending", optional=True, keyword="as"), SESSION),
    title="Take attendance",
    submit="Save attendance",
    form=_build_form,
    requires=_require_begun_meeting,
)
def attendance(ctx: Context) -> Reply:
    meeting = find_meeting(ctx)
    session = _find_session(ctx, meeting)
    is_button = ctx.request.args.pressed and not ctx.text(CALLED)
    if is_button or ctx.is_word_for("choice", "form", ctx.text(CALLED)):
        return Reply(_ask_for_marks(ctx, meeting, session))
    if not (ctx.text(CALLED) or is_submitted(ctx)):
        return _show_roll(ctx, meeting, session)
    marks, notes = _take_attendance(ctx, meeting, session)
    ctx.pinned_values["session"] = str(find_session_number(ctx.tx, session))
    return return_to_question(ctx, meeting, marks) or _show_roll(ctx, meeting, session, marks, notes)


def _take_attendance(
    ctx: Context, meeting: Meeting, session: Session
) -> tuple[list[Text], list[Text | Button]]:
    """Stores what was typed or ticked. Returns a line for each kind of mark, and the notes on them."""
    entries = list_roll_call_entries(ctx.tx, meeting, session)
    ticks = read_ticks(ctx, meeting, entries, PEOPLE)
    names, how = _read_marks(ctx)
    by_key = {entry.key: entry for entry in entries}
    called = [by_key[f"#{organisation.id}"] for organisation in _find_organisations(ctx, names)]
    groups = group_by_presence(replace(ticks, ticked=[*called, *ticks.ticked]), how)
    absent = groups[Presence.ABSENT]
    leavers = [entry for entry in absent if entry.has_come] if _means_leaving(ctx, meeting, session) else []
    groups[Presence.ABSENT] = [entry for entry in absent if entry not in leavers]
    marks: list[Text] = []
    notes: list[Text | Button] = []
    if leavers:
        marks.append(mark_leavers(ctx, meeting, session, leavers))
        notes += _explain_leaving(ctx, meeting, session, leavers)
    for presence, group in groups.items():
        if group:
            marked, *more = mark_entries(ctx, meeting, session, group, presence)
            marks.append(marked)
            notes += more
    return [*marks, *mark_guests(ctx, meeting, ticks.guests, how or Presence.IN)], notes


def _means_leaving(ctx: Context, meeting: Meeting, session: Session) -> bool:
    """Whether “absent” after a mark as present means that somebody has left."""
    fields = ctx.request.args.by_name
    is_running = LEAVING in fields or session in list_sessions_to_leave(ctx.tx, meeting)
    return is_running and _NEVER not in fields


def _explain_leaving(
    ctx: Context, meeting: Meeting, session: Session, leavers: Sequence[Entry]
) -> Iterator[Text | Button]:
    """Offers to remove the leavers altogether, except those whose vote shows that they were there."""
    yield ctx.l10n.text(
        "Anyone who has left no longer counts towards the quorum. "
        "The minutes will still list them as present."
    )
    entered = find_entered_votes(ctx.tx, meeting, session)
    mistaken = [entry for entry in leavers if not (entry.has_voted or entry.organisation.id in entered)]
    if 0 < len(mistaken) <= MOST_IN_FORM:
        label = (
            ctx.l10n.words("Remove these attendance records")
            if mistaken[1:]
            else ctx.l10n.words("Remove from attendance")
        )
        values = {**write_ticks(mistaken), HOW: Presence.ABSENT.value, _NEVER: "yes"}
        yield _open_form(ctx, meeting, session).build_button(label, read_part(ctx), **values)


def _open_form(ctx: Context, meeting: Meeting, session: Session) -> AttendanceForm:
    number = find_session_number(ctx.tx, session)
    carried = {"meeting": str(meeting.id), CALLED: "form", "session": str(number), **carry_question(ctx)}
    return AttendanceForm(ctx, meeting, session, carried)


def _ask_for_marks(
    ctx: Context,
    meeting: Meeting,
    session: Session,
    named: Sequence[Organisation] = (),
    how: str = AS_SIGNED_UP,
) -> Form:
    name = name_session(ctx.tx, session, find_session_number(ctx.tx, session), ctx.l10n)
    title = ctx.l10n.words("Attendance: {session}", session=name)
    return _open_form(ctx, meeting, session).build(title, [f"#{one.id}" for one in named], how)


def list_begun_sessions(ctx: Context, meeting: Meeting) -> list[Session]:
    """Refuses if there is none."""
    begun = [s for s in ctx.tx.sessions.of_meeting(meeting.id) if s.has_begun(ctx.now)]
    if not begun:
        raise Refusal(
            "{meeting} has not started yet. You can take attendance from {at}.",
            meeting=meeting,
            at=meeting.starts_at,
            remedy="Organisations can sign up until the meeting starts.",
        ).offer("View meeting", "meeting", str(meeting.id))
    return begun


def _find_session(ctx: Context, meeting: Meeting) -> Session:
    """The given session; otherwise the current or the last one."""
    begun = list_begun_sessions(ctx, meeting)
    if ctx.text("session"):
        return choose_session(ctx, meeting, begun)
    return choose_session(ctx, meeting, [s for s in begun if s.is_open_for_check_in(ctx.now)] or begun[-1:])


def _show_roll(
    ctx: Context,
    meeting: Meeting,
    session: Session,
    marks: Sequence[Text] = (),
    notes: Sequence[Text | Button] = (),
) -> Reply:
    """The roll under its news. A page shows only the title, so that has all new `marks`."""
    number = find_session_number(ctx.tx, session)
    more = _open_form(ctx, meeting, session).build_button(ctx.l10n.words("Take attendance"), read_part(ctx))
    heading = ctx.l10n.text(
        "Attendance: {session}", Style.HEADING, session=name_session(ctx.tx, session, number, ctx.l10n)
    )
    return ctx.show(
        " ".join(plain(line.spans) for line in marks or [heading]).removesuffix("."),
        *notes,
        heading if marks else None,
        *render_roll(ctx.tx, meeting, session, ctx.l10n),
        ctx.muted(
            "To mark several attendees at once, type: {example}",
            example=f"attendance {meeting.id} A, B, C in",
        ),
        replace(more, style=Style.PRIMARY),
        ctx.button("View meeting", "meeting", str(meeting.id)),
    ).as_step()


def _read_marks(ctx: Context) -> tuple[str, Presence | None]:
    """The names of the organisations, and how they are present; None for as they have signed up.

    The way is a parameter, or the last words.
    """
    words = ctx.text(CALLED).split()
    if ctx.text(HOW) == AS_SIGNED_UP or not (words or ctx.text(HOW)):
        return ctx.text(CALLED), None
    for last in range(LONGEST_WORD, 0, -1):
        if how := ctx.find_choice("presence", Presence, ctx.text("how") or " ".join(words[-last:])):
            return ctx.text("called") if ctx.text("how") else " ".join(words[:-last]), how
    raise Refusal(
        "“{word}” is not an attendance status.",
        word=ctx.text("how") or words[-1],
        remedy="End the command with “in”, “online” or “absent”.",
    )


def _find_organisations(ctx: Context, names: str) -> list[Organisation]:
    """The organisations in a list. A name may contain a comma."""
    parts = [part.strip(_AROUND_NAME) for part in names.split(",")] if names or not is_submitted(ctx) else []
    organisations = []
    numbered = {f"#{o.id}": o for o in ctx.tx.organisations.all_listed()}
    while parts:
        longest = 1 if parts[0] in numbered else len(parts)
        for length in range(longest, 0, -1):
            words = ", ".join(parts[:length])
            if organisation := numbered.get(words) or ctx.tx.organisations.find_by_name(words):
                organisations.append(organisation)
                parts = parts[length:]
                break
        else:
            raise _refuse_unknown(ctx, parts[0])
    return list(dict.fromkeys(organisations))


def _refuse_unknown(ctx: Context, words: str) -> Refusal:
    close = ", ".join(similar.name for similar in list_similar_organisations(ctx.tx, words))
    return Refusal(
        "No organisation called “{words}” is on the list. Attendance was not saved.",
        words=words,
        remedy=phrase("Did you mean: {names}?", names=close)
        if close
        else phrase("Separate names with commas, and end the command with “in”, “online” or “absent”."),
    )
