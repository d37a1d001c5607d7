"""The command `attend`, with which people sign up for a meeting, decline, or check in (RULES §3).

Each person gives an “answer”, an `Attendance`: in person, online or no. As soon as one person is coming,
their organisation is signed up. If the community `needs_sign_up`, it can only vote then;
`bot/meetings/registrations.py` has those rules. The sender can also name the organisation's delegate, who
votes for it.

While a session is open for check-in, `attend` also stores a “mark”, which records the sender's `Presence` at
that session.

The answer is stored before `ctx.propose` is called. If Plenary asks the sender, for example after a guessed
command, the answer is rolled back. The question's button runs the command again, with `ctx.pinned_values`.
"""

from collections.abc import Mapping
from dataclasses import replace

from bot.commands.command import Command, Param, StoredValues, Takes
from bot.commands.context import Context
from bot.commands.forms import build_form
from bot.commands.params import build_translated_options
from bot.commands.registry import Router
from bot.domain.keys import Key
from bot.domain.meetings.attendance import PRESENCE_BY_ANSWER
from bot.domain.meetings.meeting_progress import is_under_way
from bot.domain.meetings.meetings import Attendance, Meeting
from bot.domain.meetings.sessions import Session
from bot.domain.people.delegations import Rank
from bot.domain.people.organisations import Organisation
from bot.domain.policy import Action
from bot.domain.refusal import Refusal, phrase
from bot.facts.meetings import find_own_answer, find_session_number, is_signed_up, list_attendees
from bot.facts.organisations import has_organisations, list_related_organisations
from bot.meetings.cards import meetings
from bot.meetings.cards.proxies import render_own_proxies
from bot.meetings.cards.sessions import format_session_name
from bot.meetings.cards.sign_ups import format_decline_label, render_answers
from bot.meetings.commands.check_out import leave_meeting
from bot.meetings.commands.sign_off import offer_signing_off
from bot.meetings.meeting_choice import (
    MEETING_PARAM,
    SESSION_PARAM,
    choose_session,
    require_coming_meeting,
    require_planned,
)
from bot.meetings.online import drop_online_option, list_attendance_options
from bot.meetings.registrations import list_voter_ids, store_answer
from bot.meetings.sign_up_reminders import is_sign_up_request
from bot.people.cards.delegates import render_limited_vote
from bot.people.commands.delegates import appoint_delegate, can_appoint_delegate
from bot.placements import UntilRedrawn
from bot.ports import Transaction
from bot.requests import Reply
from bot.views import Button, Element, Form, Strong, Style, Text, join_facts, plain

router = Router()
MAX_OTHER_MEETINGS = 2
"""How many other meetings the form has a button for."""


def _list_delegate_options(ctx: Context) -> list[tuple[str, str]]:
    """Returns options for the colleagues whom the sender may appoint or keep as delegate."""
    if ctx.member.organisation_id is None:
        return []
    voter_ids = set(list_voter_ids(ctx, ctx.own_organisation()))
    may_name_another = can_appoint_delegate(ctx, ctx.own_organisation())
    options = []
    for member in ctx.tx.people.list_confirmed(ctx.member.organisation_id):
        if member.id in voter_ids:
            label = ctx.l10n.words("{name} (currently votes for your organisation)", name=member.name)
            options.append((f"#{member.id}", label))
        elif may_name_another:
            options.append((f"#{member.id}", member.name))
    return options


_DELEGATE_PARAM = Param(
    "person",
    Takes.PERSON,
    "Who will vote for your organisation?",
    optional=True,
    keyword="delegate",
    hint=(
        "Leave empty to keep the person who votes now. "
        "Your delegate or the secretariat can appoint someone else."
    ),
    options=_list_delegate_options,
)


def drop_delegate_param(tx: Transaction, command: Command) -> Command:
    """Returns the command without its delegate parameter if people vote for themselves."""
    if has_organisations(tx):
        return command
    return replace(command, params=tuple(param for param in command.params if param is not _DELEGATE_PARAM))


def _find_meeting(ctx: Context) -> Meeting:
    """Returns the named meeting, or else the next one.

    In “attend online”, the argument “meeting” has the answer instead of a meeting.
    """
    text = ctx.text("meeting")
    is_number = text.isdecimal()
    is_name = bool(text) and not is_number and not ctx.find_choice("attendance", Attendance, text)
    named_meeting = ctx.tx.meetings.get(ctx.number("meeting")) if is_number else None
    if named_meeting and is_under_way(named_meeting, ctx.now):  # it may be overrunning
        return named_meeting
    if is_number or is_name:
        return require_coming_meeting(ctx)
    next_meeting = next(iter(ctx.tx.meetings.upcoming()), None)
    return require_planned(next_meeting)


def _list_open_sessions(ctx: Context, meeting: Meeting) -> list[Session]:
    """Returns the sessions that are open for check-in. While the meeting overruns, the last one is."""
    sessions = ctx.tx.sessions.of_meeting(meeting.id)
    if meeting.ends_at <= ctx.now:
        return [*sessions[-1:]]
    return [session for session in sessions if session.is_open_for_check_in(ctx.now)]


def _read_saved_answer(ctx: Context) -> StoredValues:
    ctx.authorise(Action.TAKE_PART)
    meeting = _find_meeting(ctx)
    answer = find_own_answer(ctx.tx, meeting, ctx.member)
    is_check_in_open = bool(_list_open_sessions(ctx, meeting))
    # Normally a form that is submitted unchanged does nothing. With `is_draft` the command still runs, and so
    # checks the sender in.
    return StoredValues({"how": answer.value if answer else ""}, is_draft=is_check_in_open)


def _build_form(ctx: Context, values: Mapping[str, str]) -> Form:
    """Builds the form for one meeting, with buttons for other upcoming ones."""
    meeting = _find_meeting(ctx)
    intro = (meetings.render_meeting_line(meeting, ctx.l10n),)
    # In “attend online”, the answer is in the argument “meeting”.
    attendance = ctx.find_choice("attendance", Attendance, ctx.text("meeting")) or values["how"]
    command = drop_delegate_param(ctx.tx, ctx.command)
    form = build_form(ctx, command, {**values, "meeting": str(meeting.id), "how": attendance}, intro)
    form = drop_online_option(ctx.tx, meeting, form, "how")
    if not (values.get(_DELEGATE_PARAM.name) or _list_delegate_options(ctx)):
        other_inputs = tuple(field for field in form.inputs if field.name != _DELEGATE_PARAM.name)
        form = replace(form, inputs=other_inputs)
    others = [other for other in ctx.tx.meetings.upcoming() if other.id != meeting.id][:MAX_OTHER_MEETINGS]
    buttons = (Button(ctx.l10n.title(other), "attend", (str(other.id),), form=True) for other in others)
    if _list_open_sessions(ctx, meeting):
        check_in = ctx.l10n.words("Check in")
        form = replace(form, title=check_in, submit=check_in)
    return replace(form, others=tuple(buttons))


def _require_meeting_to_attend(ctx: Context) -> None:
    ctx.authorise(Action.TAKE_PART)
    _find_meeting(ctx)


@router.command(
    "attend",
    Action.TAKE_PART,
    Action.NAME_DELEGATE,
    summary="Say whether you will attend a meeting, or check in once it has started",
    example="attend 1 online",
    params=(
        replace(MEETING_PARAM, optional=True, key=True),
        Param("how", Takes.LINE, "Attending", options=build_translated_options("attendance", Attendance)),
        _DELEGATE_PARAM,
        replace(SESSION_PARAM, typed_only=True),
    ),
    title="Sign up",
    submit="Save response",
    stored=_read_saved_answer,
    form=_build_form,
    requires=_require_meeting_to_attend,
)
def attend(ctx: Context) -> Reply:
    """Stores the sender's answer. During a session it checks them in, or for “no” marks them as having left.

    A check-in also signs up their organisation, because only organisations that have signed up can vote.
    """
    meeting = _find_meeting(ctx)
    attendance = _read_attendance(ctx, meeting)
    organisation = ctx.own_organisation()
    ctx.pinned_values["meeting"] = str(meeting.id)
    if "person" in ctx.values:
        _appoint_chosen_delegate(ctx, organisation)
    is_attending = attendance is not Attendance.NO
    if not is_attending:
        leaving_reply = leave_meeting(ctx, meeting)  # None unless they are at a session
        if leaving_reply:
            return leaving_reply
    open_sessions = _list_open_sessions(ctx, meeting)
    # A “no” from somebody who has checked in before marks them as absent from this session.
    if open_sessions and (is_attending or _has_checked_in(ctx, meeting)):
        return _check_in(ctx, meeting, choose_session(ctx, meeting, open_sessions), attendance)
    store_answer(ctx, meeting, ctx.member, attendance)
    _propose_answer(ctx, meeting, attendance)
    return _show_answer(ctx, meeting, organisation, attendance)


def _show_answer(ctx: Context, meeting: Meeting, organisation: Organisation, attendance: Attendance) -> Reply:
    """Returns the receipt for an answer, which also says who votes for the sender's organisation."""
    own_line, *other_lines = render_answers(ctx.tx, ctx.member, meeting, ctx.l10n)
    sign_off_offer = offer_signing_off(ctx, meeting, organisation) if attendance is Attendance.NO else []
    voter_lines = _render_who_votes(ctx, organisation)
    proxy_lines = render_own_proxies(ctx.tx, meeting, ctx.member, ctx.l10n)
    reply = ctx.show(
        plain(own_line.spans),
        *other_lines,
        meetings.render_meeting_line(meeting, ctx.l10n),
        *sign_off_offer,
        *voter_lines,
        *proxy_lines,
        ctx.button("View meeting", "meeting", str(meeting.id)),
    )
    # The sender may have pressed a button in a message that asks them to sign up. The redrawer will edit that
    # message to show their answer, and this reply is only shown until then. The edited
    # message has no warning and no offer to cancel the sign-up, so a reply with either must stay.
    has_voter_warning = any(isinstance(line, Text) and line.style is Style.NOTICE for line in voter_lines)
    if sign_off_offer or has_voter_warning:
        return reply
    is_redrawn = is_sign_up_request(ctx.tx, ctx.request.pressed, ctx.member.id)
    return replace(reply, placement=UntilRedrawn()) if is_redrawn else reply


def _propose_answer(ctx: Context, meeting: Meeting, attendance: Attendance) -> None:
    l10n = ctx.l10n
    if attendance is Attendance.NO:
        title = l10n.words("Not coming to {meeting}?", meeting=meeting)
        yes = format_decline_label(ctx.tx, l10n)
    else:
        title = l10n.words("Sign up for {meeting}?", meeting=meeting)
        yes = l10n.words("Sign up")
    facts = join_facts(l10n.say("{at}", at=meeting.starts_at), (l10n.name("attendance", attendance.value),))
    ctx.propose(title, l10n.paragraph(*facts), _render_chosen_delegate(ctx), yes=yes)


def _render_chosen_delegate(ctx: Context) -> Text | None:
    if "person" not in ctx.values:
        return None
    return ctx.muted("Voting on behalf of your organisation: {names}.", names=ctx.person().name)


def _has_checked_in(ctx: Context, meeting: Meeting) -> bool:
    return any(mark.member_id == ctx.member.id for mark in ctx.tx.attendance.of_meeting(meeting.id))


def _has_promised_to_attend(ctx: Context, meeting: Meeting, organisation: Organisation) -> bool:
    return ctx.member.id in list_attendees(ctx.tx, meeting, organisation.id)


def _check_in(ctx: Context, meeting: Meeting, session: Session, attendance: Attendance) -> Reply:
    """Marks the sender's presence at a session, and returns the reply.

    If they attend, it also signs up the sender and their organisation, unless both are signed up already.
    """
    organisation = ctx.own_organisation()
    presence = PRESENCE_BY_ANSWER[attendance]
    name = format_session_name(ctx.tx, session, find_session_number(ctx.tx, session), ctx.l10n)
    is_attending = attendance is not Attendance.NO
    is_new_sign_up = is_attending and not is_signed_up(ctx.tx, meeting, organisation.id)
    if is_new_sign_up or (is_attending and not _has_promised_to_attend(ctx, meeting, organisation)):
        store_answer(ctx, meeting, ctx.member, attendance)
    ctx.tx.attendance.mark(session.id, organisation.id, presence, ctx.member.id, member_id=ctx.member.id)
    ctx.log(
        "checked-in",
        Key.MEETING.of(meeting.id),
        organisation=organisation.id,
        session=session.id,
        how=presence.value,
    )
    meeting_button = ctx.button("View meeting", "meeting", str(meeting.id))
    mark_line = ctx.l10n.paragraph(*join_facts((name,), (ctx.l10n.name("presence", presence.value),)))
    if not is_attending:
        _propose_answer(ctx, meeting, attendance)
        return ctx.done("Saved", mark_line, *_render_who_votes(ctx, organisation), meeting_button)
    ctx.propose(
        ctx.l10n.words("Check in to {meeting}?", meeting=meeting),
        mark_line,
        _render_chosen_delegate(ctx),
        yes=ctx.l10n.words("Check in"),
    )
    lines: list[Element] = [
        ctx.l10n.text(
            "You are checked in to {session} at {meeting} ({how}).",
            session=Strong(name),
            meeting=meeting,
            how=ctx.l10n.name("presence", presence.value),
        ),
    ]
    if not organisation.is_person:
        lines.append(
            ctx.muted("Your organisation is counted once, no matter how many of its members attend.")
        )
    if is_new_sign_up and ctx.tx.community.needs_sign_up:
        lines.append(
            ctx.l10n.text(
                "{organisation} is now signed up and can take part in votes that open from now on.",
                organisation=Strong(organisation.name),
            )
        )
    return ctx.done("Saved", *lines, *_render_who_votes(ctx, organisation), meeting_button)


def _appoint_chosen_delegate(ctx: Context, organisation: Organisation) -> None:
    """Appoints the delegate who was chosen with the sign-up. Keeping the current one needs no permission."""
    person = ctx.person()
    if organisation.is_person and person.id != ctx.member.id:
        raise Refusal("In this community, everyone votes on their own behalf.").offer(
            "Respond for myself only", "attend"
        )
    if person.id not in list_voter_ids(ctx, organisation):
        appoint_delegate(ctx, organisation, Rank.DELEGATE)


def _render_who_votes(ctx: Context, organisation: Organisation) -> list[Element | Button]:
    if organisation.is_person:
        return []
    # Related organisations, such as a parent and its branches, share one vote. If none of them has a vote in
    # the plenary, there is no voter to name.
    if not any(related.votes for related in list_related_organisations(ctx.tx, organisation)):
        return [render_limited_vote(ctx.tx, organisation, ctx.l10n)]
    voter_ids = list_voter_ids(ctx, organisation)
    if voter_ids == [ctx.member.id]:
        return [ctx.muted("You vote on behalf of {organisation}.", organisation=organisation.name)]
    appoint_button = ctx.button("Appoint delegate", "delegate", organisation.name)
    buttons = [appoint_button] if can_appoint_delegate(ctx, organisation) else []
    if names := [ctx.tx.people.member(member_id).name for member_id in voter_ids]:
        return [
            ctx.muted("Voting on behalf of your organisation: {names}.", names=", ".join(names)),
            *buttons,
        ]
    if buttons:
        notice = ctx.l10n.text("No one has been appointed to vote for your organisation yet.", Style.NOTICE)
    else:
        notice = ctx.l10n.text(
            "No one can vote for your organisation yet. Ask the secretariat to appoint someone.", Style.NOTICE
        )
    return [notice, *buttons]


def _read_attendance(ctx: Context, meeting: Meeting) -> Attendance:
    if attendance := ctx.find_choice("attendance", Attendance, ctx.text("how")):
        return attendance
    refusal = Refusal(
        "“{word}” is not one of the attendance options.", word=ctx.text("how"), remedy="Choose one:"
    )
    for attendance in list_attendance_options(ctx.tx, meeting):
        refusal.offer(
            phrase("{name}", name=ctx.l10n.name("attendance", attendance)),
            "attend",
            str(meeting.id),
            attendance,
        )
    raise refusal
