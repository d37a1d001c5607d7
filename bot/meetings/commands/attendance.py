"""The roll-call: the secretariat marks who is at a session (RULES §3)."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from contextlib import suppress
from dataclasses import replace
from difflib import get_close_matches

from bot.commands.command import Param, Takes
from bot.commands.context import Context
from bot.commands.forms import build_form, name_act
from bot.commands.registry import Router
from bot.commands.values import resolve_values
from bot.domain.keys import Key
from bot.domain.meetings.attendance import Presence, list_coming, list_unmarked
from bot.domain.meetings.meetings import Meeting
from bot.domain.meetings.sessions import Session
from bot.domain.people.organisations import Organisation
from bot.domain.policy import Action
from bot.domain.refusal import Refusal, phrase, to_type
from bot.domain.spelling import fold_text
from bot.facts.meetings import find_session_number
from bot.meetings.cards.attendance import render_roll
from bot.meetings.cards.sessions import name_session
from bot.meetings.meeting_choice import ANY_MEETING, SESSION, choose_session, find_meeting
from bot.requests import Reply
from bot.views import Choice, Element, Form, Several, Strong, Style

router = Router()


LONGEST_WORD = 3
"""Most words for how an organisation is present, in any language: “in the room”."""


_CALLED = Param("called", Takes.TEXT, "Organisations", optional=True)


def _build_form(ctx: Context, values: Mapping[str, str]) -> Form:
    if not values.get("meeting"):
        choice = build_form(ctx, replace(ctx.command, params=(ANY_MEETING,)), values)
        return replace(choice, submit=ctx.speech.words("Go on"))
    typed = ctx.with_values(**resolve_values(ctx, values))
    typed.authorise(Action.ADMINISTER)
    meeting = find_meeting(typed)
    named: list[Organisation] = []
    how = ""
    with suppress(Refusal):
        if typed.text("called"):
            names, how = _read_marks(typed)
            named = _find_organisations(typed, names)
    return _ask_for_marks(ctx, meeting, _find_session(typed, meeting), [o.id for o in named], how)


@router.command(
    "attendance",
    Action.ADMINISTER,
    summary="Mark who is there at a session",
    example="attendance 1 Blue Ridge Relief, Harbour Aid in",
    params=(ANY_MEETING, _CALLED, Param("how", Takes.WORD, "How", optional=True, after="as"), SESSION),
    title="Mark who is there",
    submit="Mark them",
    form=_build_form,
)
def attendance(ctx: Context) -> Reply:
    meeting = find_meeting(ctx)
    session = _find_session(ctx, meeting)
    if ctx.means("choice", "form", ctx.text("called")):
        return Reply(_ask_for_marks(ctx, meeting, session, (), ""))
    if not ctx.text("called"):
        return _show_roll(ctx, meeting, session, [])
    names, how = _read_marks(ctx)
    organisations = _find_organisations(ctx, names)
    for organisation in organisations:
        ctx.tx.attendance.mark(session.id, organisation.id, how, ctx.member.id)
        ctx.log(
            "marked",
            Key.MEETING.of(meeting.id),
            organisation=organisation.id,
            session=session.id,
            how=how.value,
        )
    ctx.exact["session"] = str(find_session_number(ctx.tx, session))
    return _show_roll(ctx, meeting, session, _describe_marks(ctx, meeting, organisations, how))


def _find_session(ctx: Context, meeting: Meeting) -> Session:
    """The given session; otherwise the current or the last one."""
    begun = [s for s in ctx.tx.sessions.of_meeting(meeting.id) if s.has_begun(ctx.now)]
    if not begun:
        raise Refusal(
            "{meeting} has not begun. You can mark who is there from {at}.",
            meeting=meeting,
            at=meeting.starts_at,
            remedy="Until then organisations can sign up.",
        ).offer("See the meeting", "meeting", str(meeting.id))
    if ctx.text("session"):
        return choose_session(ctx, meeting, begun)
    return choose_session(ctx, meeting, [s for s in begun if s.admits(ctx.now)] or begun[-1:])


def _show_roll(ctx: Context, meeting: Meeting, session: Session, lines: list[Element]) -> Reply:
    number = find_session_number(ctx.tx, session)
    args = (str(meeting.id), ctx.speech.name("choice", "form"), "session", str(number))
    return ctx.show(
        ctx.speech.words("Who is there: {session}", session=name_session(session, number, ctx.speech)),
        *lines,
        *render_roll(ctx.tx, meeting, session, ctx.speech),
        ctx.muted("Typed, several at once: {example}", example=f"attendance {meeting.id} A, B, C in"),
        ctx.button("Mark who is here", "attendance", *args, style=Style.PRIMARY),
        ctx.button("See the meeting", "meeting", str(meeting.id)),
    )


def _ask_for_marks(
    ctx: Context, meeting: Meeting, session: Session, ticked: Sequence[int], chosen: str
) -> Form:
    """A form for marking organisations. Those without a mark come first."""
    number = find_session_number(ctx.tx, session)
    answers = ctx.tx.sign_ups.registrations(meeting.id)
    first = list_unmarked(answers, ctx.tx.attendance.of_meeting(meeting.id), session.id)
    others = [o for o in list_coming(answers) if o not in first]
    options = tuple(
        (f"#{o}", ctx.tx.organisations.get(o).name) for o in dict.fromkeys((*ticked, *first, *others))
    )
    if not options:
        raise Refusal(
            "No organisation has signed up yet.",
            remedy=phrase(
                "Mark who is there by name: {command}.",
                command=to_type("attendance", meeting.id, phrase("NAME in")),
            ),
        )
    how = tuple((p.value, ctx.speech.name("presence", p.value)) for p in Presence)
    return Form(
        ctx.speech.words("Who is there: {session}", session=name_session(session, number, ctx.speech)),
        ctx.command.name,
        (
            Several("called", ctx.speech.words("Organisations"), options, tuple(f"#{o}" for o in ticked)),
            Choice("how", ctx.speech.words("How"), how, chosen),
        ),
        name_act(ctx.command, ctx.speech),
        ctx.language,
        args=(("meeting", str(meeting.id)), ("session", str(number))),
    )


def _read_marks(ctx: Context) -> tuple[str, Presence]:
    """The names of the organisations, and how they are present. That is a parameter or the last words."""
    words = ctx.text("called").split()
    for last in range(min(len(words), LONGEST_WORD), 0, -1):
        if how := ctx.find_spelled("presence", Presence, ctx.text("how") or " ".join(words[-last:])):
            return ctx.text("called") if ctx.text("how") else " ".join(words[:-last]), how
    raise Refusal(
        "“{word}” does not say how they are there.",
        word=ctx.text("how") or words[-1],
        remedy="End with “in”, “online” or “absent”.",
    )


def _find_organisations(ctx: Context, names: str) -> list[Organisation]:
    """The organisations in a list. A name may contain a comma."""
    parts, organisations = [part.strip() for part in names.split(",")], []
    while parts:
        for length in range(len(parts), 0, -1):
            if organisation := _find_organisation(ctx, ", ".join(parts[:length])):
                organisations.append(organisation)
                parts = parts[length:]
                break
        else:
            raise _refuse_unknown(ctx, parts[0])
    return list(dict.fromkeys(organisations))


def _find_organisation(ctx: Context, words: str) -> Organisation | None:
    if words.startswith("#") and words[1:].isdecimal() and len(words) < 10:
        return next((o for o in ctx.tx.organisations.all() if o.id == int(words[1:])), None)
    return ctx.tx.organisations.find_by_name(words)


def _refuse_unknown(ctx: Context, words: str) -> Refusal:
    known = {fold_text(o.name): o.name for o in ctx.tx.organisations.all()}
    close = ", ".join(known[name] for name in get_close_matches(fold_text(words), known, 3, 0.5))
    return Refusal(
        "No organisation called “{words}” is on the list; nobody has been marked.",
        words=words,
        remedy=phrase("Did you mean: {names}?", names=close)
        if close
        else phrase("Separate several by commas, and end with “in”, “online” or “absent”."),
    )


def _describe_marks(
    ctx: Context, meeting: Meeting, organisations: list[Organisation], how: Presence
) -> list[Element]:
    lines: list[Element] = [
        ctx.speech.text(
            "Marked as {how}: {names}.",
            how=Strong(ctx.speech.name("presence", how.value)),
            names=", ".join(o.name for o in organisations),
        )
    ]
    registered = list_coming(ctx.tx.sign_ups.registrations(meeting.id))
    strangers = [o.name for o in organisations if o.id not in registered]
    if strangers and how is not Presence.ABSENT:
        lines.append(
            ctx.speech.text(
                "Not signed up, so they cannot vote until one of their people signs them up: {names}.",
                Style.NOTICE,
                names=", ".join(strangers),
            )
        )
    return lines
