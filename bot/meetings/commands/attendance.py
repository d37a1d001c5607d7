"""The command with which the secretariat takes attendance at a session (RULES §3).

A secretary types names (“attendance 1 Harbour Aid, Blue Ridge Relief online”), or ticks boxes in the
`AttendanceForm`. The attendance list is also called the “roll-call”, and each `Entry` of it is an
organisation or one of its people. A “mark” records an entry's `Presence`: in the room, online or absent.
`marking.py` stores the marks.

A long list is split into “parts”, of which the form shows one at a time.

While a session runs, marking somebody who was present as absent means that they have left early.

*Ask the room* opens a short vote among those present. Its preview can lead here, so that the attendance is
taken first. The form then carries that vote's question, and saving returns to the preview.
"""

from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import replace

from bot.commands.command import Param, Takes
from bot.commands.context import Context
from bot.commands.forms import build_form
from bot.commands.registry import Router
from bot.commands.values import list_similar_organisations, resolve_values
from bot.domain.keys import join_key
from bot.domain.meetings.attendance import Presence, find_overruled_check_ins
from bot.domain.meetings.meetings import Meeting
from bot.domain.meetings.sessions import Session
from bot.domain.people.organisations import Organisation
from bot.domain.policy import Action
from bot.domain.refusal import Refusal, phrase
from bot.facts.entered_ballots import find_entered_votes
from bot.facts.hall import list_current_marks
from bot.facts.meetings import find_current_meeting, find_session_number
from bot.facts.roll_call import Entry, list_roll_call_entries
from bot.meetings.attendance_form import (
    AS_SIGNED_UP,
    LEAVING_FIELD,
    MAX_ORGANISATIONS_PER_FORM,
    ORGANISATIONS_FIELD,
    PEOPLE_FIELD,
    PRESENCE_FIELD,
    AttendanceForm,
    build_tick_args,
    group_by_presence,
    is_attendance_submitted,
    read_attendance_changes,
    read_part_index,
)
from bot.meetings.cards.attendance import render_roll_call
from bot.meetings.cards.check_ins import CheckInOverruled
from bot.meetings.cards.proxies import render_uncounted_proxies
from bot.meetings.cards.sessions import format_session_name
from bot.meetings.commands.marking import mark_entries, mark_guests, mark_leavers
from bot.meetings.leaving import list_sessions_to_leave
from bot.meetings.meeting_choice import (
    ANY_MEETING_PARAM,
    SESSION_PARAM,
    choose_session,
    require_named_meeting,
)
from bot.meetings.room_questions import read_carried_question, return_to_question
from bot.requests import Reply
from bot.views import Button, Form, Style, Text, plain

router = Router()


MAX_PRESENCE_WORDS = 3
"""The most words that the name of a `Presence` has in any language, as in “in the room”."""
_SPACES_AND_QUOTES = ' \t\n"“”«»\u00a0'
_NEVER_CAME_FIELD = "never"
"""A hidden field. With it, “absent” means “was never there” instead of “has left”."""

_ORGANISATIONS_PARAM = Param(ORGANISATIONS_FIELD, Takes.TEXT, "Organisations", optional=True)


def _build_form(ctx: Context, values: Mapping[str, str]) -> Form:
    """Builds the attendance form with typed names ticked, or first asks for the meeting."""
    if not values.get("meeting"):
        current_meeting = find_current_meeting(ctx.tx)
        if current_meeting is None:
            meeting_form = build_form(ctx, replace(ctx.command, params=(ANY_MEETING_PARAM,)), values)
            return replace(meeting_form, submit=ctx.l10n.words("Continue"))
        values = {**values, "meeting": str(current_meeting.id)}
    form_ctx = ctx.with_values(**resolve_values(ctx, values))
    form_ctx.authorise(Action.ADMINISTER)
    meeting = require_named_meeting(form_ctx)
    organisations: list[Organisation] = []
    presence = None
    with suppress(Refusal):  # if the typed words cannot be read, the form opens with nobody ticked
        names, presence = _read_names_and_presence(form_ctx)
        organisations = _find_organisations(form_ctx, names)
    return _build_marks_form(
        ctx, meeting, _find_session(form_ctx, meeting), organisations, presence or AS_SIGNED_UP
    )


def _require_begun_meeting(ctx: Context) -> None:
    require_begun_sessions(ctx, require_named_meeting(ctx))


@router.command(
    "attendance",
    Action.ADMINISTER,
    summary="Take attendance at a session",
    example="attendance 1 Blue Ridge Relief, Harbour Aid in",
    params=(
        ANY_MEETING_PARAM,
        _ORGANISATIONS_PARAM,
        Param(PRESENCE_FIELD, Takes.WORD, "Attending", optional=True, keyword="as"),
        SESSION_PARAM,
    ),
    title="Take attendance",
    submit="Save attendance",
    form=_build_form,
    requires=_require_begun_meeting,
)
def attendance(ctx: Context) -> Reply:
    """Opens the form, shows who is present, or stores the marks that were typed or ticked."""
    meeting = require_named_meeting(ctx)
    session = _find_session(ctx, meeting)
    names = ctx.text(ORGANISATIONS_FIELD)
    is_button_without_names = ctx.request.args.pressed and not names
    # The word “form” in place of the names also opens the form, and so does a presence such as “in”.
    is_only_presence = bool(names) and ctx.find_choice("presence", Presence, names) is not None
    if is_button_without_names or is_only_presence or ctx.is_word_for("choice", "form", names):
        return Reply(_build_marks_form(ctx, meeting, session))
    if not (names or is_attendance_submitted(ctx)):
        return _show_attendance(ctx, meeting, session)
    mark_lines, notes = _take_attendance(ctx, meeting, session)
    # If the sender has to confirm, the button names this session, even if the next one has begun by then.
    ctx.pinned_values["session"] = str(find_session_number(ctx.tx, session))
    # If *Ask the room* has led here, the reply is the preview of its question.
    return return_to_question(ctx, meeting, mark_lines) or _show_attendance(
        ctx, meeting, session, mark_lines, notes
    )


def _take_attendance(
    ctx: Context, meeting: Meeting, session: Session
) -> tuple[list[Text], list[Text | Button]]:
    """Stores what was typed or ticked.

    Returns a line for each kind of mark, and the notes and buttons that go below these lines.
    """
    entries = list_roll_call_entries(ctx.tx, meeting, session)
    # This reads the ticked people and guests, and the entries that were unticked. Ticked organisations arrive
    # as "#ID" in the argument for typed names, so `_find_organisations` reads them below.
    ticks = read_attendance_changes(ctx, meeting, entries, PEOPLE_FIELD)
    names, chosen_presence = _read_names_and_presence(ctx)
    entries_by_key = {entry.key: entry for entry in entries}
    named_entries = [
        entries_by_key[f"#{organisation.id}"] for organisation in _find_organisations(ctx, names)
    ]
    changes = replace(ticks, ticked=[*named_entries, *ticks.ticked])
    # Unticked entries are absent. Ticked ones get `chosen_presence`, or else the one of their sign-up.
    entries_by_presence = group_by_presence(changes, chosen_presence)
    absent_entries = entries_by_presence[Presence.ABSENT]
    leavers: list[Entry] = []
    if _means_leaving(ctx, meeting, session):
        leavers = [entry for entry in absent_entries if entry.has_come]
    entries_by_presence[Presence.ABSENT] = [entry for entry in absent_entries if entry not in leavers]
    mark_lines: list[Text] = []
    notes: list[Text | Button] = []
    if leavers:
        mark_lines.append(mark_leavers(ctx, meeting, session, leavers))
        notes += _explain_leaving(ctx, meeting, session, leavers)
    for presence, marked_entries in entries_by_presence.items():
        if marked_entries:
            summary, *mark_notes = mark_entries(ctx, meeting, session, marked_entries, presence)
            mark_lines.append(summary)
            notes += mark_notes
    _tell_overruled(ctx, meeting)
    notes += render_uncounted_proxies(ctx.tx, meeting, ctx.l10n)
    mark_lines += mark_guests(ctx, meeting, ticks.guests, chosen_presence or Presence.IN)
    return mark_lines, notes


def _tell_overruled(ctx: Context, meeting: Meeting) -> None:
    """Tells a club's members whose own check-in has just been overruled, so that they can still vote."""
    marks = list_current_marks(ctx.tx, meeting) if ctx.tx.community.is_club else []
    for member_id, mark in find_overruled_check_ins(marks).items():
        key = join_key(CheckInOverruled.name, mark.session_id, mark.at)
        CheckInOverruled(meeting.id).send(ctx.tx, [member_id], key=key)


def _means_leaving(ctx: Context, meeting: Meeting, session: Session) -> bool:
    """Whether “absent” means “has left early” for those who are marked as present."""
    fields = ctx.request.args.by_name
    # A form has `LEAVING_FIELD` if it was opened while the session ran, which may have ended since.
    is_running = LEAVING_FIELD in fields or session in list_sessions_to_leave(ctx.tx, meeting)
    return is_running and _NEVER_CAME_FIELD not in fields


def _explain_leaving(
    ctx: Context, meeting: Meeting, session: Session, leavers: Sequence[Entry]
) -> Iterator[Text | Button]:
    """Explains what leaving means, and offers to remove the leavers from the attendance altogether.

    The offer leaves out those for whom a ballot was entered in the room.
    """
    yield ctx.l10n.text(
        "Anyone who has left no longer counts towards the quorum. "
        "The minutes will still list them as present."
    )
    # By organisation id, a vote in which somebody in the room has entered a ballot on its behalf.
    entered_votes = find_entered_votes(ctx.tx, meeting, session)
    removable_entries = [entry for entry in leavers if entry.organisation.id not in entered_votes]
    if 0 < len(removable_entries) <= MAX_ORGANISATIONS_PER_FORM:
        if len(removable_entries) > 1:
            label = ctx.l10n.words("Remove these attendance records")
        else:
            label = ctx.l10n.words("Remove from attendance")
        values = {
            **build_tick_args(removable_entries),
            PRESENCE_FIELD: Presence.ABSENT.value,
            _NEVER_CAME_FIELD: "yes",
        }
        form = _prepare_attendance_form(ctx, meeting, session)
        yield form.build_button(label, read_part_index(ctx), **values)


def _prepare_attendance_form(ctx: Context, meeting: Meeting, session: Session) -> AttendanceForm:
    number = find_session_number(ctx.tx, session)
    reopen_args = {
        "meeting": str(meeting.id),
        ORGANISATIONS_FIELD: "form",
        "session": str(number),
        **read_carried_question(ctx),  # the question of *Ask the room*, if that has led here
    }
    return AttendanceForm(ctx, meeting, session, reopen_args)


def _build_marks_form(
    ctx: Context,
    meeting: Meeting,
    session: Session,
    organisations: Sequence[Organisation] = (),
    presence: str = AS_SIGNED_UP,
) -> Form:
    """Builds the attendance form, with `organisations` ticked and `presence` selected."""
    name = format_session_name(ctx.tx, session, find_session_number(ctx.tx, session), ctx.l10n)
    title = ctx.l10n.words("Attendance: {session}", session=name)
    ticked_keys = [f"#{organisation.id}" for organisation in organisations]
    return _prepare_attendance_form(ctx, meeting, session).build(title, ticked_keys, presence)


def require_begun_sessions(ctx: Context, meeting: Meeting) -> list[Session]:
    """Returns the sessions whose check-in has opened, including past ones. Refuses if there are none."""
    begun_sessions = [s for s in ctx.tx.sessions.of_meeting(meeting.id) if s.has_begun(ctx.now)]
    if not begun_sessions:
        raise Refusal(
            "{meeting} has not started yet. You can take attendance from {at}.",
            meeting=meeting,
            at=meeting.starts_at,
            remedy="Organisations can sign up until the meeting starts.",
        ).offer("View meeting", "meeting", str(meeting.id))
    return begun_sessions


def _find_session(ctx: Context, meeting: Meeting) -> Session:
    """Returns the session that the sender names; otherwise the current or the last one."""
    begun_sessions = require_begun_sessions(ctx, meeting)
    if ctx.text("session"):
        return choose_session(ctx, meeting, begun_sessions)
    current_sessions = [session for session in begun_sessions if session.is_open_for_check_in(ctx.now)]
    return choose_session(ctx, meeting, current_sessions or [begun_sessions[-1]])


def _show_attendance(
    ctx: Context,
    meeting: Meeting,
    session: Session,
    mark_lines: Sequence[Text] = (),
    notes: Sequence[Text | Button] = (),
) -> Reply:
    """Returns the session's attendance, below the lines about what has just been marked.

    All of `mark_lines` go into the title, because a web page shows only the title.
    """
    number = find_session_number(ctx.tx, session)
    form_button = _prepare_attendance_form(ctx, meeting, session).build_button(
        ctx.l10n.words("Take attendance"), read_part_index(ctx)
    )
    heading = ctx.l10n.text(
        "Attendance: {session}", Style.HEADING, session=format_session_name(ctx.tx, session, number, ctx.l10n)
    )
    title_lines = mark_lines or [heading]
    title = " ".join(plain(line.spans) for line in title_lines).removesuffix(".")
    return ctx.show(
        title,
        *notes,
        heading if mark_lines else None,
        *render_roll_call(ctx.tx, meeting, session, ctx.l10n),
        ctx.muted(
            "To mark several attendees at once, type: {example}",
            example=f"attendance {meeting.id} A, B, C in",
        ),
        replace(form_button, style=Style.PRIMARY),
        ctx.button("View meeting", "meeting", str(meeting.id)),
    ).as_step()  # the result of a button replaces this card


def _read_names_and_presence(ctx: Context) -> tuple[str, Presence | None]:
    """Returns the text with the organisations' names, and the presence to store for them.

    The presence has its own parameter, or else is the last words of the text. None means “as they signed up”.
    """
    text = ctx.text(ORGANISATIONS_FIELD)
    presence_text = ctx.text(PRESENCE_FIELD)
    words = text.split()
    if presence_text == AS_SIGNED_UP or not (words or presence_text):
        return text, None
    if presence_text:
        if presence := ctx.find_choice("presence", Presence, presence_text):
            return text, presence
        raise _build_unknown_presence_refusal(presence_text)
    for word_count in range(MAX_PRESENCE_WORDS, 0, -1):
        if presence := ctx.find_choice("presence", Presence, " ".join(words[-word_count:])):
            return " ".join(words[:-word_count]), presence
    raise _build_unknown_presence_refusal(words[-1])


def _build_unknown_presence_refusal(word: str) -> Refusal:
    return Refusal(
        "“{word}” is not an attendance status.",
        word=word,
        remedy="End the command with “in”, “online” or “absent”.",
    )


def _find_organisations(ctx: Context, names: str) -> list[Organisation]:
    """Returns the organisations in a comma-separated list of names or "#ID" keys. Refuses an unknown name.

    A name may itself contain a comma, so the longest sequence of pieces that is a name wins.
    """
    # Only the form may name nobody. A typed command without names is refused below, for the name "".
    is_form_without_names = not names and is_attendance_submitted(ctx)
    pieces = [] if is_form_without_names else [piece.strip(_SPACES_AND_QUOTES) for piece in names.split(",")]
    organisations = []
    organisations_by_key = {f"#{o.id}": o for o in ctx.tx.organisations.all_listed()}
    while pieces:
        max_length = 1 if pieces[0] in organisations_by_key else len(pieces)
        for length in range(max_length, 0, -1):
            name = ", ".join(pieces[:length])
            if organisation := organisations_by_key.get(name) or ctx.tx.organisations.find_by_name(name):
                organisations.append(organisation)
                pieces = pieces[length:]
                break
        else:
            raise _build_unknown_name_refusal(ctx, pieces[0])
    return list(dict.fromkeys(organisations))


def _build_unknown_name_refusal(ctx: Context, name: str) -> Refusal:
    similar_names = ", ".join(similar.name for similar in list_similar_organisations(ctx.tx, name))
    if similar_names:
        remedy = phrase("Did you mean: {names}?", names=similar_names)
    else:
        remedy = phrase("Separate names with commas, and end the command with “in”, “online” or “absent”.")
    return Refusal(
        "No organisation called “{words}” is on the list. Attendance was not saved.",
        words=name,
        remedy=remedy,
    )
