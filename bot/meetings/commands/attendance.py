"""The roll-call: the secretariat marks who is at a session (RULES §3)."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import replace

from bot.commands.command import Param, Takes
from bot.commands.context import Context
from bot.commands.forms import build_form, name_act
from bot.commands.registry import Router
from bot.commands.values import list_similar_organisations, resolve_values
from bot.domain.keys import Key
from bot.domain.meetings.attendance import PRESENCES, Presence, find_expected, list_coming, list_present
from bot.domain.meetings.meetings import Meeting
from bot.domain.meetings.sessions import EARLY, Session
from bot.domain.people.organisations import Organisation
from bot.domain.policy import Action
from bot.domain.refusal import Refusal, phrase
from bot.domain.spelling import fold_text, read_number
from bot.facts.hall import find_session_presences, list_marks_with_voters, list_session_voters
from bot.facts.meetings import find_session_number, list_attendees
from bot.facts.minutes import is_being_written
from bot.facts.votes import list_open_votes
from bot.meetings.cards.attendance import list_roll_options, render_roll
from bot.meetings.cards.meetings import MOST_NAMED
from bot.meetings.cards.room_votes import render_latecomers
from bot.meetings.cards.sessions import name_session
from bot.meetings.commands.sign_ups import REGISTERED, register_organisation
from bot.meetings.leaving import list_sessions_to_leave
from bot.meetings.meeting_choice import ANY_MEETING, SESSION, choose_session, find_meeting
from bot.meetings.room_questions import carry_question, return_to_question
from bot.minutes.versions import follow_changed_entry
from bot.requests import Args, Reply
from bot.views import Button, Choice, Form, Several, Strong, Style, Text, plain

router = Router()


LONGEST_WORD = 3
"""Most words for how an organisation is present, in any language: “in the room”."""
MOST_IN_FORM = 100
"""Organisations in one form. More would not fit into a card of Teams, or a light page."""
SPINE = 12
"""Characters of a name on the button for a part of the list."""
_AROUND_NAME = ' \t\n"“”«»\u00a0'
_ROLL_CALL = "roll-call"
_WAYS = {presence: way for way, presence in PRESENCES.items()}
_PART = "part"
"""The hidden field that says which part of the list a form shows."""
_TICK = "tick"
"""The hidden field of the button that ticks all who have signed up."""
_NEVER = "never"
"""The hidden field with which “absent” removes a mark as present, instead of meaning “has left”."""
_AS_SIGNED_UP = "signed-up"
"""Marks each organisation as in the room or online, as its sign-up says."""

_CALLED = Param("called", Takes.TEXT, "Organisations", optional=True)


def _build_form(ctx: Context, values: Mapping[str, str]) -> Form:
    if not values.get("meeting"):
        choice = build_form(ctx, replace(ctx.command, params=(ANY_MEETING,)), values)
        return replace(choice, submit=ctx.l10n.words("Go on"))
    typed = ctx.with_values(**resolve_values(ctx, values))
    typed.authorise(Action.ADMINISTER)
    meeting = find_meeting(typed)
    named: list[Organisation] = []
    how = ""
    with suppress(Refusal):
        if typed.text("called"):
            names, how = _read_marks(typed)
            named = _find_organisations(typed, names)
    return _ask_for_marks(ctx, meeting, _find_session(typed, meeting), named, how)


def _require_begun_meeting(ctx: Context) -> None:
    list_begun_sessions(ctx, find_meeting(ctx))


@router.command(
    "attendance",
    Action.ADMINISTER,
    summary="Mark who is there at a session",
    example="attendance 1 Blue Ridge Relief, Harbour Aid in",
    params=(ANY_MEETING, _CALLED, Param("how", Takes.WORD, "How", optional=True, after="as"), SESSION),
    title="Mark who is there",
    submit="Mark them",
    form=_build_form,
    requires=_require_begun_meeting,
)
def attendance(ctx: Context) -> Reply:
    meeting = find_meeting(ctx)
    session = _find_session(ctx, meeting)
    is_button = ctx.request.args.pressed and not ctx.text("called")
    if is_button or ctx.means("choice", "form", ctx.text("called")):
        return Reply(_ask_for_marks(ctx, meeting, session, (), Presence.IN.value))
    if not ctx.text("called"):
        return _show_roll(ctx, meeting, session)
    marks: list[Text] = []
    notes: list[Text | Button] = []
    for how, organisations in _group_by_presence(ctx, meeting).items():
        leavers = _find_leavers(ctx, meeting, session, organisations) if how is Presence.ABSENT else {}
        if leavers:
            marks.append(_mark_leavers(ctx, meeting, session, leavers))
            notes += _explain_leaving(ctx, meeting, session, list(leavers))
        if others := [one for one in organisations if one not in leavers]:
            marked, *more = _mark(ctx, meeting, session, others, how)
            marks.append(marked)
            notes += more
    ctx.exact["session"] = str(find_session_number(ctx.tx, session))
    return return_to_question(ctx, meeting, marks) or _show_roll(ctx, meeting, session, marks, notes)


def _group_by_presence(ctx: Context, meeting: Meeting) -> Mapping[Presence, list[Organisation]]:
    if ctx.text("how") != _AS_SIGNED_UP:
        names, how = _read_marks(ctx)
        return {how: _find_organisations(ctx, names)}
    expected = find_expected(ctx.tx.sign_ups.registrations(meeting.id))
    groups: defaultdict[Presence, list[Organisation]] = defaultdict(list)
    for organisation in _find_organisations(ctx, ctx.text("called")):
        groups[expected.get(organisation.id, Presence.IN)].append(organisation)
    return groups


def _mark(
    ctx: Context, meeting: Meeting, session: Session, organisations: Sequence[Organisation], how: Presence
) -> list[Text]:
    """Marks organisations, and returns what has happened."""
    for organisation in organisations:
        ctx.tx.attendance.mark(session.id, organisation.id, how, ctx.member.id)
        follow_changed_entry(ctx.tx, session.meeting_id)
        ctx.log(
            "marked",
            Key.MEETING.of(meeting.id),
            organisation=organisation.id,
            session=session.id,
            how=how.value,
        )
    changed = follow_marks(ctx, meeting, organisations, how)
    lines = _describe_marks(ctx, organisations, changed, how)
    present = [organisation.id for organisation in organisations if how is not Presence.ABSENT]
    for vote in list_open_votes(ctx.tx):
        lines += render_latecomers(ctx.tx, vote, present, ctx.l10n)
    return lines


def _find_leavers(
    ctx: Context, meeting: Meeting, session: Session, organisations: Sequence[Organisation]
) -> dict[Organisation, Presence]:
    """Those for whom “absent” means that they have left, with the place where they were."""
    if _NEVER in ctx.request.args.by_name or session not in list_sessions_to_leave(ctx.tx, meeting):
        return {}
    marked, voters = find_session_presences(ctx.tx, meeting, session)
    places = {one: how for one, how in {**marked, **voters}.items() if how is not Presence.ABSENT}
    return {one: places[one.id] for one in organisations if one.id in places}


def _mark_leavers(
    ctx: Context, meeting: Meeting, session: Session, leavers: Mapping[Organisation, Presence]
) -> Text:
    for organisation, place in leavers.items():
        ctx.tx.attendance.mark(session.id, organisation.id, place, ctx.member.id, has_left=True)
        ctx.log("checked-out", Key.MEETING.of(meeting.id), organisation=organisation.id, session=session.id)
    names = ctx.l10n.join_some([one.name for one in leavers][:MOST_NAMED], len(leavers))
    return ctx.l10n.text("Marked as absent from now on: {names}.", names=names)


def _explain_leaving(
    ctx: Context, meeting: Meeting, session: Session, leavers: Sequence[Organisation]
) -> Iterator[Text | Button]:
    """Offers to remove the leavers altogether, except those whose vote shows that they were there."""
    yield ctx.l10n.text("Those who have left do not count for the quorum. The minutes list them as present.")
    voters = list_session_voters(ctx.tx, meeting, session)
    mistaken = [f"#{one.id}" for one in leavers if one.id not in voters]
    if 0 < len(mistaken) <= MOST_IN_FORM:
        label = ctx.l10n.words("Were never here") if mistaken[1:] else ctx.l10n.words("Was never here")
        values = {"called": ",".join(mistaken), "how": Presence.ABSENT.value, _NEVER: "yes"}
        yield _build_form_button(ctx, label, meeting, session, _read_part(ctx), **values)


def follow_marks(
    ctx: Context, meeting: Meeting, organisations: Sequence[Organisation], how: Presence
) -> list[Organisation]:
    """Signs up those who are there, so that they can vote, or takes that back. Returns whom it changed."""
    if not is_being_written(ctx.tx, meeting.id):  # a correction of the minutes can still be discarded
        return []
    if how is Presence.ABSENT:
        mistaken = _list_mistaken_sign_ups(ctx, meeting)
        changed = [
            one for one in organisations if one.id in mistaken and not _expects_people(ctx, meeting, one)
        ]
    else:
        coming = set(list_coming(ctx.tx.sign_ups.registrations(meeting.id)))
        changed = [one for one in organisations if one.id not in coming]
    for organisation in changed:
        register_organisation(ctx, meeting, organisation, _WAYS[how], source=_ROLL_CALL)
        if organisation.person_id is not None:  # their own answer decides whether they get the meeting's news
            ctx.tx.sign_ups.follow_mark(meeting.id, organisation.id, _WAYS[how], organisation.person_id)
    return changed


def _list_mistaken_sign_ups(ctx: Context, meeting: Meeting) -> set[int]:
    """The organisations that a mark has signed up, and that were at no session."""
    events = ctx.tx.log.list_since(meeting.starts_at - EARLY, REGISTERED)
    own = (event.payload for event in events if event.payload and event.subject == Key.MEETING.of(meeting.id))
    sources = {int(facts["organisation"]): facts.get("source") for facts in own}
    coming = list_coming(ctx.tx.sign_ups.registrations(meeting.id))
    present = list_present(list_marks_with_voters(ctx.tx, meeting))
    return {one for one in coming if sources.get(one) == _ROLL_CALL} - present


def _expects_people(ctx: Context, meeting: Meeting, organisation: Organisation) -> bool:
    return not organisation.is_person and bool(list_attendees(ctx.tx, meeting, organisation.id))


def list_begun_sessions(ctx: Context, meeting: Meeting) -> list[Session]:
    """Refuses if there is none."""
    begun = [s for s in ctx.tx.sessions.of_meeting(meeting.id) if s.has_begun(ctx.now)]
    if not begun:
        raise Refusal(
            "{meeting} has not begun. You can mark who is there from {at}.",
            meeting=meeting,
            at=meeting.starts_at,
            remedy="Until then organisations can sign up.",
        ).offer("See the meeting", "meeting", str(meeting.id))
    return begun


def _find_session(ctx: Context, meeting: Meeting) -> Session:
    """The given session; otherwise the current or the last one."""
    begun = list_begun_sessions(ctx, meeting)
    if ctx.text("session"):
        return choose_session(ctx, meeting, begun)
    return choose_session(ctx, meeting, [s for s in begun if s.admits(ctx.now)] or begun[-1:])


def _show_roll(
    ctx: Context,
    meeting: Meeting,
    session: Session,
    marks: Sequence[Text] = (),
    notes: Sequence[Text | Button] = (),
) -> Reply:
    """The roll under its news. A page shows only the title, so that has all new `marks`."""
    number = find_session_number(ctx.tx, session)
    more = _build_form_button(ctx, ctx.l10n.words("Mark who is there"), meeting, session, _read_part(ctx))
    heading = ctx.l10n.text(
        "Who is there: {session}", Style.HEADING, session=name_session(ctx.tx, session, number, ctx.l10n)
    )
    return ctx.show(
        " ".join(plain(line.spans) for line in marks or [heading]).removesuffix("."),
        *notes,
        heading if marks else None,
        *render_roll(ctx.tx, meeting, session, ctx.l10n),
        ctx.muted("Typed, several at once: {example}", example=f"attendance {meeting.id} A, B, C in"),
        replace(more, style=Style.PRIMARY),
        ctx.button("See the meeting", "meeting", str(meeting.id)),
    ).as_step()


def _build_form_button(
    ctx: Context, label: str, meeting: Meeting, session: Session, part: int, **more: str
) -> Button:
    values = {
        "meeting": str(meeting.id),
        "called": "form",
        "session": str(find_session_number(ctx.tx, session)),
        _PART: str(part),
        **carry_question(ctx),
    }
    return Button(label, "attendance", Args.from_names(values | more).to_button())


def _read_part(ctx: Context) -> int:
    return read_number(ctx.request.args.by_name.get(_PART, ""))


def _ask_for_marks(
    ctx: Context, meeting: Meeting, session: Session, ticked: Sequence[Organisation], chosen: str
) -> Form:
    """A form for marking organisations. A long list has parts by the alphabet, with a button for each."""
    everybody = sorted(ctx.tx.organisations.all(), key=lambda o: (fold_text(o.name), o.id))
    if not everybody:
        raise Refusal("Nobody is on the list yet.").offer("People", "people")
    parts = [everybody[at : at + MOST_IN_FORM] for at in range(0, len(everybody), MOST_IN_FORM)]
    shown = min(_read_part(ctx), len(parts) - 1)
    awaited = _list_awaited(ctx, meeting, session, parts[shown])
    others = [
        _build_form_button(ctx, _name_part(part), meeting, session, index)
        for index, part in enumerate(parts)
        if index != shown
    ]
    if _TICK in ctx.request.args.by_name:
        ticked = awaited
        chosen = _AS_SIGNED_UP
    elif awaited:
        tick = ctx.l10n.words("Tick all signed up")
        others.insert(0, _build_form_button(ctx, tick, meeting, session, shown, tick="yes"))
    listed = list(dict.fromkeys((*ticked, *parts[shown])))
    options = list_roll_options(ctx.tx, meeting, session, listed, ctx.l10n)
    label = _name_part(parts[shown]) if len(parts) > 1 else ctx.l10n.words("Organisations")
    hint = ctx.l10n.words("If you mark somebody as there, I also sign them up.")
    how = tuple((p.value, ctx.l10n.name("presence", p.value)) for p in Presence)
    how += ((_AS_SIGNED_UP, ctx.l10n.words("as signed up")),)
    number = find_session_number(ctx.tx, session)
    return Form(
        ctx.l10n.words("Who is there: {session}", session=name_session(ctx.tx, session, number, ctx.l10n)),
        ctx.command.name,
        (
            Several("called", label, options, tuple(f"#{o.id}" for o in ticked), hint),
            Choice("how", ctx.l10n.words("How"), how, chosen),
        ),
        name_act(ctx.command, ctx.l10n),
        ctx.language,
        args=(
            ("meeting", str(meeting.id)),
            ("session", str(number)),
            (_PART, str(shown)),
            *carry_question(ctx).items(),
        ),
        others=tuple(others),
    )


def _list_awaited(
    ctx: Context, meeting: Meeting, session: Session, organisations: Sequence[Organisation]
) -> list[Organisation]:
    """Those that have signed up and have no mark yet. A mark or check-in says more than a sign-up."""
    marked, _ = find_session_presences(ctx.tx, meeting, session)
    awaited = set(list_coming(ctx.tx.sign_ups.registrations(meeting.id))) - set(marked)
    return [organisation for organisation in organisations if organisation.id in awaited]


def _name_part(part: Sequence[Organisation]) -> str:
    """The first and the last name of a part, as on the spine of a dictionary."""
    first, last = (part[at].name[:SPINE].strip() for at in (0, -1))
    return f"{first} – {last}"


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
    parts, organisations = [part.strip(_AROUND_NAME) for part in names.split(",")], []
    numbered = {f"#{o.id}": o for o in ctx.tx.organisations.all()}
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
        "No organisation called “{words}” is on the list; nobody has been marked.",
        words=words,
        remedy=phrase("Did you mean: {names}?", names=close)
        if close
        else phrase("Separate several by commas, and end with “in”, “online” or “absent”."),
    )


def _describe_marks(
    ctx: Context, marked: Sequence[Organisation], changed: Sequence[Organisation], how: Presence
) -> list[Text]:
    def join(organisations: Sequence[Organisation]) -> str:
        return ctx.l10n.join_some([o.name for o in organisations[:MOST_NAMED]], len(organisations))

    way = Strong(ctx.l10n.name("presence", how.value))
    lines = [ctx.l10n.text("Marked as {how}: {names}.", how=way, names=join(marked))]
    if not changed:
        return lines
    if how is Presence.ABSENT:
        lines.append(ctx.l10n.text("I have also taken back the sign-up of {names}.", names=join(changed)))
    else:
        lines.append(ctx.l10n.text("I have also signed up {names}.", names=join(changed)))
    return lines
