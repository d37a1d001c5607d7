"""The secretary adds, changes and cancels a session, each with a command of its own (RULES §3)."""

from __future__ import annotations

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
from bot.meetings.meeting_choice import MEETING, find_coming_meeting
from bot.meetings.rescheduling import announce_changes, confirm_move, follow_sessions
from bot.meetings.sittings import PERIOD, ZONE, read_sites, read_times
from bot.requests import Reply
from bot.views import Button, Form, Strong, Style, Text, join_sentences

router = Router()


def _list_sessions(ctx: Context) -> list[tuple[str, str]]:
    """The sessions of the given meeting, or else of all coming ones."""
    return [
        (str(session.id), name_with_day(ctx, session, number))
        for meeting in ctx.tx.meetings.upcoming()
        if ctx.number("meeting") in (0, meeting.id)
        for number, session in number_sessions(ctx.tx, meeting)
    ]


def name_with_day(ctx: Context, session: Session, number: int) -> str:
    day = to_local(session.starts_at, session.sitting.zone).date()
    return f"{cards.name_session(ctx.tx, session, number, ctx.l10n)} · {ctx.l10n.weekday(day)}"


_SESSION = Param(
    "session", Takes.NUMBER, "Session", key=True, options=_list_sessions, comes_from="add-session"
)
"""Its id, because its number changes with the order of the sessions."""
_TITLE = Param("title", Takes.LINE, "Title", optional=True, keyword="titled")
_SITES = Param(
    "sites",
    Takes.LINE,
    "Venues",
    optional=True,
    keyword="at",
    hint="Leave empty to hold the session at all venues",
    allows_several=True,
    is_rare=True,
)
_FIELDS = (_TITLE, PERIOD, replace(ZONE, is_rare=True), _SITES)


def _build_fields(ctx: Context, meeting: Meeting, values: Mapping[str, str], note: Text) -> Form:
    names = [(site.name, site.name) for site in ctx.tx.sites.of_meeting(meeting.id)]
    params = [param for param in ctx.command.params if param is not _SITES]
    if names:
        params.append(replace(_SITES, options=lambda _: names))
    form = build_form(ctx, replace(ctx.command, params=tuple(params)), values, (note,))
    return replace(form, folded=("zone", *form.folded))


def _build_new_form(ctx: Context, values: Mapping[str, str]) -> Form:
    if not ctx.text("meeting"):
        return build_form(ctx, ctx.command, values)
    meeting = find_coming_meeting(ctx)
    shown = {"zone": meeting.zone, **values, "meeting": str(meeting.id)}
    if not shown.get("date"):
        usual = rules.repeat_sitting(ctx.tx.sessions.of_meeting(meeting.id)[-1].sitting, 1)
        shown["date"] = format_period(usual.starts_at, usual.ends_at, meeting.zone)
    note = ctx.l10n.paragraph(f"{ctx.l10n.title(meeting)}. ", *cards.say_clock(shown["zone"], ctx.l10n))
    change = ctx.button("Edit session", "change-session", str(meeting.id), form=True)
    return replace(_build_fields(ctx, meeting, shown, note), others=(change,))


@router.command(
    "add-session",
    Action.ADMINISTER,
    hidden=True,
    summary="Add a session",
    example="add-session 1 date 2027-04-20 14:00",
    params=(replace(MEETING, key=True), *_FIELDS),
    submit="Add session",
    form=_build_new_form,
    requires=lambda ctx: _refuse_full(ctx, find_coming_meeting(ctx)),
)
def add_session(ctx: Context) -> Reply:
    meeting = find_coming_meeting(ctx)
    return add_sitting(ctx, meeting, read_new_sitting(ctx, meeting, ctx.text("title")))


def read_new_sitting(ctx: Context, meeting: Meeting, title: str) -> Sitting:
    usual = Sitting(meeting.starts_at, meeting.starts_at + rules.DEFAULT_SESSION_LENGTH, meeting.zone)
    return replace(
        read_times(ctx, usual, is_new=True),
        title=rules.check_session_title(title) if title else "",
        sites=read_sites(ctx, meeting),
    )


def _refuse_full(ctx: Context, meeting: Meeting) -> None:
    if len(ctx.tx.sessions.of_meeting(meeting.id)) >= rules.MAX_SESSIONS:
        raise Refusal("A meeting can have at most {count} sessions.", count=rules.MAX_SESSIONS)


def add_sitting(ctx: Context, before: Meeting, sitting: Sitting) -> Reply:
    _refuse_full(ctx, before)
    with announce_changes(ctx, before):
        added = ctx.tx.sessions.add(before.id, sitting)
    meeting = _follow_change(ctx, before, added)
    title = ctx.l10n.words("Add a session to {meeting}?", meeting=meeting)
    yes = ctx.l10n.words("Add session")
    ctx.propose(title, cards.describe_sitting(sitting, ctx.l10n), yes=yes)
    if meeting.starts_at != before.starts_at:
        confirm_move(ctx, meeting, title, ctx.l10n.title(meeting), before.starts_at, meeting.starts_at, yes)
    return _show_changes(ctx, meeting)


def _find_session(ctx: Context) -> tuple[Meeting, Session]:
    session = ctx.tx.sessions.get(ctx.number("session"))
    meeting = read_meeting(ctx.tx, session.meeting_id) if session else None
    if session is None or meeting is None or session.dropped_at or not meeting.is_ahead(ctx.now):
        raise Refusal("This session has ended or been cancelled.").offer("Meetings", "meetings")
    return meeting, session


def _read_saved(ctx: Context) -> StoredValues:
    ctx.authorise(Action.ADMINISTER)
    meeting, session = _find_session(ctx)
    sitting = session.sitting
    return StoredValues(
        {
            "title": _write_title(ctx, session),
            "date": format_period(sitting.starts_at, sitting.ends_at, sitting.zone),
            "zone": sitting.zone,
            "sites": ",".join(s.name for s in ctx.tx.sites.of_meeting(meeting.id) if s.id in sitting.sites),
        }
    )


def _write_title(ctx: Context, session: Session) -> str:
    number = find_session_number(ctx.tx, session)
    return session.sitting.title or cards.name_session(ctx.tx, session, number, ctx.l10n)


def _build_change_form(ctx: Context, values: Mapping[str, str]) -> Form:
    if not ctx.text("session"):
        offered = _list_sessions(ctx)
        if len(offered) == 1:
            return open_subcommand_form(ctx, ctx.command.name, {**values, "session": offered[0][0]})
        return build_form(ctx, ctx.command, values)
    meeting, session = _find_session(ctx)
    informed = list_informed(ctx.tx, meeting, with_declined=session.starts_at == meeting.starts_at)
    told = len(informed - {ctx.member.id})
    warning = ctx.l10n.count(
        "{count} person will be notified if you change the start time.",
        "{count} people will be notified if you change the start time.",
        told,
    )
    clock = cards.say_clock(values.get("zone") or session.sitting.zone, ctx.l10n)
    note = ctx.l10n.paragraph(*join_sentences(clock, warning if told else ()), style=Style.MUTED)
    cancel = ctx.button("Cancel session", "cancel-session", str(session.id), style=Style.MUTED)
    return replace(
        _build_fields(ctx, meeting, values, note),
        title=cards.name_change(session, ctx.l10n),
        others=(cancel,) if len(ctx.tx.sessions.of_meeting(meeting.id)) > 1 else (),
    )


@router.command(
    "change-session",
    Action.ADMINISTER,
    hidden=True,
    summary="Edit session",
    example="change-session 1 1 date 2027-04-20 14:00",
    params=(replace(MEETING, key=True, optional=True), replace(_SESSION, is_subject=True), *_FIELDS),
    submit="Save session",
    stored=_read_saved,
    form=_build_change_form,
    requires=_find_session,
)
def change_session(ctx: Context) -> Reply:
    meeting, session = _find_session(ctx)
    sitting = read_changed_sitting(ctx, meeting, session, ctx.text("title"))
    emptied = {name for name, text in ctx.request.args.fields.items() if not text.strip()}
    if "title" in emptied:
        sitting = replace(sitting, title="")
    if "sites" in emptied:
        sitting = replace(sitting, sites=())
    return change_sitting(ctx, meeting, session, sitting)


def read_changed_sitting(ctx: Context, meeting: Meeting, session: Session, title: str) -> Sitting:
    """The session with the given values. Missing ones stay as they are."""
    sitting = read_times(ctx, session.sitting, is_new=False)
    if title and title != _write_title(ctx, session):
        sitting = replace(sitting, title=rules.check_session_title(title))
    return replace(sitting, sites=read_sites(ctx, meeting)) if ctx.text("sites") else sitting


def change_sitting(ctx: Context, before: Meeting, session: Session, sitting: Sitting) -> Reply:
    if sitting == session.sitting:
        return ctx.show(ctx.l10n.words("No changes were made"), *list_next_steps(ctx, before))
    name = rescheduling.name_with_meeting(ctx.tx, session, ctx.l10n)
    title = _write_title(ctx, session)
    with announce_changes(ctx, before):
        ctx.tx.sessions.change(session, sitting)
    meeting = _follow_change(ctx, before, session)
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
    moved = rescheduling.describe_moved(name, session.starts_at, sitting.starts_at, ctx.l10n)
    return _show_changes(ctx, meeting, moved)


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
    params=(replace(_SESSION, key=False),),
    submit="Cancel session",
    requires=_require_cancellable,
)
def cancel_session(ctx: Context) -> Reply:
    return drop_session(ctx, *_find_session(ctx))


def drop_session(ctx: Context, before: Meeting, session: Session) -> Reply:
    name = rescheduling.name_with_meeting(ctx.tx, session, ctx.l10n)
    title = _write_title(ctx, session)
    with announce_changes(ctx, before):
        ctx.tx.sessions.cancel(session)
    meeting = _follow_change(ctx, before, session)
    ctx.confirm(
        ctx.l10n.words("Cancel “{name}”?", name=title),
        ctx.l10n.text("{name} will be cancelled.", name=Strong(name)),
        yes=ctx.l10n.words("Cancel session"),
        erases=True,
    )
    return _show_changes(ctx, meeting, rescheduling.describe_cancelled(name, session.starts_at, ctx.l10n))


def _follow_change(ctx: Context, before: Meeting, session: Session) -> Meeting:
    ctx.log("sessions-changed", Key.MEETING.of(before.id), session=ctx.quote_for_log(session.sitting.title))
    return follow_sessions(ctx, before)


def _show_changes(ctx: Context, meeting: Meeting, change: Text | None = None) -> Reply:
    return ctx.done(
        "Sessions updated",
        change,
        ctx.l10n.text("Updated details for {meeting}:", meeting=Strong(ctx.l10n.title(meeting))),
        *cards.render_sessions(ctx.tx, meeting, ctx.l10n, ctx.url),
        *cards.render_local_times(ctx.tx, meeting, ctx.l10n),
        *list_next_steps(ctx, meeting),
    )


def list_next_steps(ctx: Context, meeting: Meeting) -> tuple[Button, ...]:
    number = str(meeting.id)
    return (
        ctx.button("Add a session", "session", number),
        ctx.button("Edit session", "change-session", number, form=True),
        ctx.button("Add venue", "site", number),
        ctx.button("View meeting", "meeting", number),
    )
