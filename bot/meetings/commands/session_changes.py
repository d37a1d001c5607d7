"""Commands with which a secretary adds, changes and cancels a session of a meeting (RULES §3).

They are hidden, and buttons and forms use them. The typed command `session` in `sessions.py` shares their
code. A `Session` is the stored record, and its `Sitting` is the part that people edit: times, time zone,
title and venues (“sites”). A cancelled session is “dropped”.

`announce_changes` notifies people of whatever its block changes about the meeting. `confirm_move` asks the
sender to confirm a new start if anybody has signed up.

The commands store a change before they propose or confirm it. If Plenary asks the sender, the change is
rolled back, and the question's button runs the command again.
"""

from collections.abc import Mapping
from dataclasses import replace

from bot.commands.command import Param, StoredValues, Takes
from bot.commands.context import Context
from bot.commands.forms import build_form
from bot.commands.job_forms import open_subcommand_form
from bot.commands.periods import format_period
from bot.commands.registry import Router
from bot.domain.instants import to_local
from bot.domain.keys import Key
from bot.domain.meetings import sessions as rules
from bot.domain.meetings.meetings import Meeting
from bot.domain.meetings.sessions import Session, Sitting
from bot.domain.policy import Action
from bot.domain.refusal import Refusal
from bot.facts.meetings import find_session_number, number_sessions, read_meeting
from bot.meetings.cards import rescheduling
from bot.meetings.cards import sessions as cards
from bot.meetings.changes import list_informed
from bot.meetings.meeting_choice import MEETING_PARAM, require_coming_meeting
from bot.meetings.rescheduling import announce_changes, apply_session_changes, confirm_move
from bot.meetings.sittings import PERIOD_PARAM, ZONE_PARAM, read_session_times, read_site_ids
from bot.requests import Reply
from bot.views import Button, Form, Spans, Strong, Style, Text, join_sentences

router = Router()


def _list_session_options(ctx: Context) -> list[tuple[str, str]]:
    """Returns options for the sessions of the named meeting, or else of all upcoming meetings."""
    named_meeting_id = ctx.number("meeting")
    return [
        (str(session.id), format_session_with_day(ctx, session, number))
        for meeting in ctx.tx.meetings.upcoming()
        if not named_meeting_id or meeting.id == named_meeting_id
        for number, session in number_sessions(ctx.tx, meeting)
    ]


def format_session_with_day(ctx: Context, session: Session, number: int) -> str:
    day = to_local(session.starts_at, session.sitting.zone).date()
    return f"{cards.format_session_name(ctx.tx, session, number, ctx.l10n)} · {ctx.l10n.weekday(day)}"


_SESSION_PARAM = Param(
    "session", Takes.NUMBER, "Session", key=True, options=_list_session_options, comes_from="add-session"
)
"""Takes the session's id, because its number changes with the order of the sessions."""
_TITLE_PARAM = Param("title", Takes.LINE, "Title", optional=True, keyword="titled")
_SITES_PARAM = Param(
    "sites",
    Takes.LINE,
    "Venues",
    optional=True,
    keyword="at",
    hint="Leave empty to hold the session at all venues",
    allows_several=True,
    is_rare=True,
)
_SITTING_PARAMS = (_TITLE_PARAM, PERIOD_PARAM, replace(ZONE_PARAM, is_rare=True), _SITES_PARAM)


def _build_session_form(ctx: Context, meeting: Meeting, values: Mapping[str, str], note: Text) -> Form:
    """Builds the form for a new or changed session. It asks for venues only if the meeting has any."""
    site_options = [(site.name, site.name) for site in ctx.tx.sites.of_meeting(meeting.id)]
    params = [param for param in ctx.command.params if param is not _SITES_PARAM]
    if site_options:
        params.append(replace(_SITES_PARAM, options=lambda _: site_options))
    form = build_form(ctx, replace(ctx.command, params=tuple(params)), values, (note,))
    return replace(form, folded=("zone", *form.folded))  # collapses the time zone, although it has a value


def _build_new_form(ctx: Context, values: Mapping[str, str]) -> Form:
    if not ctx.text("meeting"):
        return build_form(ctx, ctx.command, values)
    meeting = require_coming_meeting(ctx)
    form_values = {"zone": meeting.zone, **values, "meeting": str(meeting.id)}
    if not form_values.get("date"):
        # Suggest the hours of the last session, one day later.
        last_session = ctx.tx.sessions.of_meeting(meeting.id)[-1]
        suggested_sitting = rules.repeat_sitting(last_session.sitting, 1)
        form_values["date"] = format_period(
            suggested_sitting.starts_at, suggested_sitting.ends_at, meeting.zone
        )
    note = ctx.l10n.paragraph(
        f"{ctx.l10n.title(meeting)}. ", *cards.describe_time_zone(form_values["zone"], ctx.l10n)
    )
    edit_button = ctx.button("Edit session", "change-session", str(meeting.id), form=True)
    return replace(_build_session_form(ctx, meeting, form_values, note), others=(edit_button,))


@router.command(
    "add-session",
    Action.ADMINISTER,
    hidden=True,
    summary="Add a session",
    example="add-session 1 date 2027-04-20 14:00",
    params=(replace(MEETING_PARAM, key=True), *_SITTING_PARAMS),
    submit="Add session",
    form=_build_new_form,
    requires=lambda ctx: _require_room_for_session(ctx, require_coming_meeting(ctx)),
)
def add_session(ctx: Context) -> Reply:
    meeting = require_coming_meeting(ctx)
    return add_sitting(ctx, meeting, read_new_sitting(ctx, meeting, ctx.text("title")))


def read_new_sitting(ctx: Context, meeting: Meeting, title: str) -> Sitting:
    usual = Sitting(meeting.starts_at, meeting.starts_at + rules.DEFAULT_SESSION_LENGTH, meeting.zone)
    return replace(
        read_session_times(ctx, usual, is_new=True),
        title=rules.check_session_title(title) if title else "",
        sites=read_site_ids(ctx, meeting),
    )


def _require_room_for_session(ctx: Context, meeting: Meeting) -> None:
    if len(ctx.tx.sessions.of_meeting(meeting.id)) >= rules.MAX_SESSIONS:
        raise Refusal("A meeting can have at most {count} sessions.", count=rules.MAX_SESSIONS)


def add_sitting(ctx: Context, old_meeting: Meeting, sitting: Sitting) -> Reply:
    """Adds a session with these times to the meeting, and returns the reply."""
    _require_room_for_session(ctx, old_meeting)
    with announce_changes(ctx, old_meeting):
        added = ctx.tx.sessions.add(old_meeting.id, sitting)
    meeting = _log_and_replan(ctx, old_meeting, added)
    title = ctx.l10n.words("Add a session to {meeting}?", meeting=meeting)
    yes = ctx.l10n.words("Add session")
    ctx.propose(title, cards.describe_sitting(sitting, ctx.l10n), yes=yes)
    if meeting.starts_at != old_meeting.starts_at:
        confirm_move(
            ctx, meeting, title, ctx.l10n.title(meeting), old_meeting.starts_at, meeting.starts_at, yes
        )
    return _show_changes(ctx, meeting)


def _find_session(ctx: Context) -> tuple[Meeting, Session]:
    session = ctx.tx.sessions.get(ctx.number("session"))
    meeting = read_meeting(ctx.tx, session.meeting_id) if session else None
    if session is None or meeting is None or session.cancelled_at or not meeting.is_ahead(ctx.now):
        raise Refusal("This session has ended or been cancelled.").offer("Meetings", "meetings")
    return meeting, session


def _read_saved(ctx: Context) -> StoredValues:
    ctx.authorise(Action.ADMINISTER)
    meeting, session = _find_session(ctx)
    sitting = session.sitting
    return StoredValues(
        {
            "title": _format_title(ctx, session),
            "date": format_period(sitting.starts_at, sitting.ends_at, sitting.zone),
            "zone": sitting.zone,
            "sites": ",".join(s.name for s in ctx.tx.sites.of_meeting(meeting.id) if s.id in sitting.sites),
        }
    )


def _format_title(ctx: Context, session: Session) -> str:
    number = find_session_number(ctx.tx, session)
    return session.sitting.title or cards.format_session_name(ctx.tx, session, number, ctx.l10n)


def _build_change_form(ctx: Context, values: Mapping[str, str]) -> Form:
    if not ctx.text("session"):
        options = _list_session_options(ctx)
        if len(options) == 1:
            # There is only one session to choose, so its form opens at once.
            session_id, _ = options[0]
            return open_subcommand_form(ctx, ctx.command.name, {**values, "session": session_id})
        return build_form(ctx, ctx.command, values)
    meeting, session = _find_session(ctx)
    warning = _warn_of_notifications(ctx, meeting, session)
    zone_note = cards.describe_time_zone(values.get("zone") or session.sitting.zone, ctx.l10n)
    note = ctx.l10n.paragraph(*join_sentences(zone_note, warning), style=Style.MUTED)
    cancel = ctx.button("Cancel session", "cancel-session", str(session.id), style=Style.MUTED)
    return replace(
        _build_session_form(ctx, meeting, values, note),
        title=cards.format_edit_title(session, ctx.l10n),
        others=(cancel,) if len(ctx.tx.sessions.of_meeting(meeting.id)) > 1 else (),
    )


def _warn_of_notifications(ctx: Context, meeting: Meeting, session: Session) -> Spans:
    """Returns a sentence on how many people would be notified of a new start time; empty for nobody."""
    # Moving the first session moves the meeting's start, which concerns even those who have declined.
    is_first_session = session.starts_at == meeting.starts_at
    informed_ids = list_informed(ctx.tx, meeting, with_declined=is_first_session)
    recipient_count = len(informed_ids - {ctx.member.id})
    if not recipient_count:
        return ()
    return ctx.l10n.count(
        "{count} person will be notified if you change the start time.",
        "{count} people will be notified if you change the start time.",
        recipient_count,
    )


@router.command(
    "change-session",
    Action.ADMINISTER,
    hidden=True,
    summary="Edit session",
    example="change-session 1 1 date 2027-04-20 14:00",
    params=(
        replace(MEETING_PARAM, key=True, optional=True),
        replace(_SESSION_PARAM, is_subject=True),
        *_SITTING_PARAMS,
    ),
    submit="Save session",
    stored=_read_saved,
    form=_build_change_form,
    requires=_find_session,
)
def change_session(ctx: Context) -> Reply:
    meeting, session = _find_session(ctx)
    sitting = read_changed_sitting(ctx, meeting, session, ctx.text("title"))
    # `read_changed_sitting` keeps what is missing, but an empty input in the form clears its value.
    emptied_fields = {name for name, text in ctx.request.args.fields.items() if not text.strip()}
    if "title" in emptied_fields:
        sitting = replace(sitting, title="")
    if "sites" in emptied_fields:
        sitting = replace(sitting, sites=())
    return change_sitting(ctx, meeting, session, sitting)


def read_changed_sitting(ctx: Context, meeting: Meeting, session: Session, title: str) -> Sitting:
    """Returns the session's sitting with the values of the request. Missing ones stay as they are."""
    sitting = read_session_times(ctx, session.sitting, is_new=False)
    # The form shows an untitled session with a default name, which must not become its title.
    if title and title != _format_title(ctx, session):
        sitting = replace(sitting, title=rules.check_session_title(title))
    return replace(sitting, sites=read_site_ids(ctx, meeting)) if ctx.text("sites") else sitting


def change_sitting(ctx: Context, old_meeting: Meeting, session: Session, sitting: Sitting) -> Reply:
    """Stores the session's new sitting, and returns the reply."""
    if sitting == session.sitting:
        return ctx.show(ctx.l10n.words("No changes were made"), *build_schedule_buttons(ctx, old_meeting))
    name = rescheduling.format_session_with_meeting(ctx.tx, session, ctx.l10n)
    title = _format_title(ctx, session)
    with announce_changes(ctx, old_meeting):
        ctx.tx.sessions.change(session, sitting)
    meeting = _log_and_replan(ctx, old_meeting, session)
    ctx.propose(
        ctx.l10n.words("Save changes to “{name}”?", name=title),
        cards.describe_sitting(sitting, ctx.l10n),
        yes=ctx.l10n.words("Save session"),
    )
    if sitting.starts_at == session.starts_at:
        return _show_changes(ctx, meeting)
    question = ctx.l10n.words("Reschedule “{name}”?", name=title)
    yes = ctx.l10n.words("Reschedule session")
    confirm_move(ctx, meeting, question, name, session.starts_at, sitting.starts_at, yes)
    move_line = rescheduling.describe_completed_move(name, session.starts_at, sitting.starts_at, ctx.l10n)
    return _show_changes(ctx, meeting, move_line)


def refuse_only_session(ctx: Context, meeting: Meeting) -> None:
    if len(ctx.tx.sessions.of_meeting(meeting.id)) == 1:
        raise Refusal(
            "You cannot cancel the only session of {meeting}.",
            meeting=meeting,
            remedy="You can cancel the whole meeting instead.",
        ).offer("View meeting", "meeting", str(meeting.id))


def _require_cancellable(ctx: Context) -> None:
    meeting, _ = _find_session(ctx)
    refuse_only_session(ctx, meeting)


@router.command(
    "cancel-session",
    Action.ADMINISTER,
    hidden=True,
    summary="Cancel session",
    example="cancel-session 2",
    params=(replace(_SESSION_PARAM, key=False),),
    submit="Cancel session",
    requires=_require_cancellable,
)
def cancel_session(ctx: Context) -> Reply:
    return drop_session(ctx, *_find_session(ctx))


def drop_session(ctx: Context, old_meeting: Meeting, session: Session) -> Reply:
    name = rescheduling.format_session_with_meeting(ctx.tx, session, ctx.l10n)
    title = _format_title(ctx, session)
    with announce_changes(ctx, old_meeting):
        ctx.tx.sessions.cancel(session)
    meeting = _log_and_replan(ctx, old_meeting, session)
    ctx.confirm(
        ctx.l10n.words("Cancel “{name}”?", name=title),
        ctx.l10n.text("{name} will be cancelled.", name=Strong(name)),
        yes=ctx.l10n.words("Cancel session"),
        erases=True,
    )
    return _show_changes(
        ctx, meeting, rescheduling.describe_cancelled_session(name, session.starts_at, ctx.l10n)
    )


def _log_and_replan(ctx: Context, old_meeting: Meeting, session: Session) -> Meeting:
    """Logs the change, updates everything that depends on the sessions, and returns the updated meeting."""
    ctx.log(
        "sessions-changed", Key.MEETING.of(old_meeting.id), session=ctx.quote_for_log(session.sitting.title)
    )
    return apply_session_changes(ctx, old_meeting)


def _show_changes(ctx: Context, meeting: Meeting, change: Text | None = None) -> Reply:
    return ctx.done(
        "Sessions updated",
        change,
        ctx.l10n.text("Updated details for {meeting}:", meeting=Strong(ctx.l10n.title(meeting))),
        *cards.render_sessions(ctx.tx, meeting, ctx.l10n, ctx.url),
        *cards.render_local_times(ctx.tx, meeting, ctx.l10n),
        *build_schedule_buttons(ctx, meeting),
    )


def build_schedule_buttons(ctx: Context, meeting: Meeting) -> tuple[Button, ...]:
    meeting_id = str(meeting.id)
    return (
        ctx.button("Add a session", "session", meeting_id),
        ctx.button("Edit session", "change-session", meeting_id, form=True),
        ctx.button("Add venue", "site", meeting_id),
        ctx.button("View meeting", "meeting", meeting_id),
    )
