"""People sign up for a meeting, which signs up their organisation, and check in (RULES §3)."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace

from bot.commands.command import Command, Param, StoredValues, Takes
from bot.commands.context import Context
from bot.commands.forms import build_form
from bot.commands.params import build_translated_options, list_organisation_options
from bot.commands.registry import Router
from bot.domain.expecting import expect
from bot.domain.keys import Key, join_key
from bot.domain.meetings.attendance import PRESENCE_BY_ANSWER
from bot.domain.meetings.meetings import Attendance, Meeting
from bot.domain.meetings.sessions import Session
from bot.domain.people.delegations import Rank
from bot.domain.people.organisations import Organisation
from bot.domain.people.people import Member
from bot.domain.policy import Action, Target
from bot.domain.refusal import NotAllowed, Refusal, phrase
from bot.facts.meetings import (
    find_own_answer,
    find_session_number,
    is_signed_up,
    list_attendees,
    list_delegates,
)
from bot.facts.organisations import has_organisations, list_related_organisations
from bot.meetings.announcements import follow_answer
from bot.meetings.cards import meetings
from bot.meetings.cards.meetings import MOST_NAMED
from bot.meetings.cards.sessions import name_session
from bot.meetings.cards.sign_ups import name_not_coming, render_answers
from bot.meetings.commands.check_out import leave_meeting
from bot.meetings.meeting_choice import MEETING, SESSION, choose_session, find_coming_meeting, require_planned
from bot.meetings.online import drop_online, list_answers
from bot.meetings.sign_up_reminders import SignUpWithdrawn, is_sign_up_request
from bot.people.cards.delegates import render_limited_vote
from bot.people.commands.delegates import appoint_delegate, can_appoint_delegate
from bot.phrases import gettext_noop
from bot.ports import Transaction
from bot.requests import Reply
from bot.views import Button, Element, Form, Strong, Style, Text, join_facts, plain

router = Router()

REGISTERED = "registered"
MOST_OTHERS = 2
"""How many other meetings the form offers."""


def _list_own_people(ctx: Context) -> list[tuple[str, str]]:
    """The colleagues whom the reader may name or keep as delegate. The current delegate is marked."""
    if ctx.member.organisation_id is None:
        return []
    voting = set(_list_voters(ctx, ctx.own_organisation()))
    may_name_another = can_appoint_delegate(ctx, ctx.own_organisation())
    offered = []
    for member in ctx.tx.people.list_confirmed(ctx.member.organisation_id):
        if member.id in voting:
            offered.append(
                (
                    f"#{member.id}",
                    ctx.l10n.words("{name} (currently votes for your organisation)", name=member.name),
                )
            )
        elif may_name_another:
            offered.append((f"#{member.id}", member.name))
    return offered


_DELEGATE = Param(
    "person",
    Takes.PERSON,
    "Who will vote for your organisation?",
    optional=True,
    keyword="delegate",
    hint=(
        "Leave empty to keep the person who votes now. "
        "Your delegate or the secretariat can appoint someone else."
    ),
    options=_list_own_people,
)


def drop_delegate(tx: Transaction, command: Command) -> Command:
    """The command without the question who votes, in a community whose people vote for themselves."""
    if has_organisations(tx):
        return command
    return replace(command, params=tuple(param for param in command.params if param is not _DELEGATE))


def _find_meeting(ctx: Context) -> Meeting:
    """The given meeting, or the next. In “attend online” the word in its place is the answer."""
    words = ctx.text("meeting")
    if words.isdecimal() or (words and not ctx.find_choice("attendance", Attendance, words)):
        return find_coming_meeting(ctx)
    return require_planned(next(iter(ctx.tx.meetings.upcoming()), None))


def _read_saved_answer(ctx: Context) -> StoredValues:
    ctx.authorise(Action.TAKE_PART)
    meeting = _find_meeting(ctx)
    answer = find_own_answer(ctx.tx, meeting, ctx.member)
    checks_in = any(
        session.is_open_for_check_in(ctx.now) for session in ctx.tx.sessions.of_meeting(meeting.id)
    )
    return StoredValues({"how": answer.value if answer else ""}, is_draft=checks_in)


def _build_form(ctx: Context, values: Mapping[str, str]) -> Form:
    """The form for one meeting, with a button for the other coming ones."""
    meeting = _find_meeting(ctx)
    intro = (meetings.render_line(meeting, ctx.l10n),)
    how = ctx.find_choice("attendance", Attendance, ctx.text("meeting")) or values["how"]
    command = drop_delegate(ctx.tx, ctx.command)
    form = build_form(ctx, command, {**values, "meeting": str(meeting.id), "how": how}, intro)
    form = drop_online(ctx.tx, meeting, form, "how")
    if not (values.get(_DELEGATE.name) or _list_own_people(ctx)):
        form = replace(form, inputs=tuple(field for field in form.inputs if field.name != _DELEGATE.name))
    others = [other for other in ctx.tx.meetings.upcoming() if other.id != meeting.id][:MOST_OTHERS]
    buttons = (Button(ctx.l10n.title(other), "attend", (str(other.id),), form=True) for other in others)
    if any(session.is_open_for_check_in(ctx.now) for session in ctx.tx.sessions.of_meeting(meeting.id)):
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
        replace(MEETING, optional=True, key=True),
        Param("how", Takes.LINE, "Attending", options=build_translated_options("attendance", Attendance)),
        _DELEGATE,
        replace(SESSION, typed_only=True),
    ),
    title="Sign up",
    submit="Save response",
    stored=_read_saved_answer,
    form=_build_form,
    requires=_require_meeting_to_attend,
)
def attend(ctx: Context) -> Reply:
    """During a session it checks the reader in, and registers too: only those organisations can vote."""
    meeting = _find_meeting(ctx)
    how = _read_attendance(ctx, meeting)
    organisation = ctx.own_organisation()
    ctx.pinned_values["meeting"] = str(meeting.id)
    if "person" in ctx.values:
        _name_delegate(ctx, organisation)
    if how is Attendance.NO and (left := leave_meeting(ctx, meeting)):
        return left
    current = [
        session for session in ctx.tx.sessions.of_meeting(meeting.id) if session.is_open_for_check_in(ctx.now)
    ]
    if current and (how is not Attendance.NO or _has_checked_in(ctx, meeting)):
        return _check_in(ctx, meeting, choose_session(ctx, meeting, current), how)
    store_answer(ctx, meeting, ctx.member, how)
    _propose_answer(ctx, meeting, how)
    own, *others = render_answers(ctx.tx, ctx.member, meeting, ctx.l10n)
    signing_off = _offer_signing_off(ctx, meeting, organisation) if how is Attendance.NO else []
    voting = _say_who_votes(ctx, organisation)
    reply = ctx.show(
        plain(own.spans),
        *others,
        meetings.render_line(meeting, ctx.l10n),
        *signing_off,
        *voting,
        ctx.button("View meeting", "meeting", str(meeting.id)),
    )
    if signing_off or any(isinstance(line, Text) and line.style is Style.NOTICE for line in voting):
        return reply  # the redrawn request would not show these warnings
    return replace(reply, is_redrawn=is_sign_up_request(ctx.tx, ctx.request.pressed, ctx.member.id))


def _propose_answer(ctx: Context, meeting: Meeting, how: Attendance) -> None:
    l10n = ctx.l10n
    title = l10n.words("Sign up for {meeting}?", meeting=meeting)
    yes = l10n.words("Sign up")
    if how is Attendance.NO:
        title = l10n.words("Not coming to {meeting}?", meeting=meeting)
        yes = name_not_coming(ctx.tx, l10n)
    facts = join_facts(l10n.say("{at}", at=meeting.starts_at), (l10n.name("attendance", how.value),))
    ctx.propose(title, l10n.paragraph(*facts), _name_given_delegate(ctx), yes=yes)


def _name_given_delegate(ctx: Context) -> Text | None:
    if "person" not in ctx.values:
        return None
    return ctx.muted("Voting on behalf of your organisation: {names}.", names=ctx.person().name)


def store_answer(
    ctx: Context, meeting: Meeting, person: Member, how: Attendance, *, is_entered: bool = False
) -> None:
    """Stores a person's answer, and what follows from it for their organisation.

    An apology that a secretary has entered never declines for the organisation.
    """
    organisation = ctx.tx.organisations.get(expect(person.organisation_id))
    store = ctx.tx.sign_ups
    registration = store.registration(meeting.id, organisation.id)
    answers = dict(store.answers(meeting.id, organisation.id))
    if registration and registration.member_id in answers:  # earlier versions stored it nowhere else
        store.set_answer(meeting.id, organisation.id, answers[registration.member_id], registration.member_id)
    store.set_answer(meeting.id, organisation.id, how, person.id)
    answers[person.id] = how
    together = min(answers.values(), key=list(Attendance).index)
    if together is not Attendance.NO or organisation.is_person:
        is_changed = registration is None or registration.attendance is not together
    else:
        is_changed = (
            registration is None
            and not is_entered
            and _has_everybody_declined(ctx, organisation, set(answers))
        )
    if is_changed:
        register_organisation(ctx, meeting, organisation, together, person)
    follow_answer(ctx.tx, meeting, person)


def _has_everybody_declined(ctx: Context, organisation: Organisation, declined: set[int]) -> bool:
    """Whether nobody is left to ask: of the people who vote for it, or of all if none of its own does."""
    people = {member.id for member in ctx.tx.people.list_confirmed(organisation.id)}
    return (people.intersection(_list_voters(ctx, organisation)) or people) <= declined


def register_organisation(
    ctx: Context,
    meeting: Meeting,
    organisation: Organisation,
    how: Attendance,
    person: Member | None = None,
    **facts: str,
) -> None:
    """Registers it in the name of `person`; by default in that of the sender."""
    ctx.tx.sign_ups.register(meeting.id, organisation.id, how, (person or ctx.member).id)
    ctx.log(REGISTERED, Key.MEETING.of(meeting.id), organisation=organisation.id, how=how.value, **facts)


def _offer_signing_off(ctx: Context, meeting: Meeting, organisation: Organisation) -> list[Text | Button]:
    """Tells somebody who does not come that their organisation stays signed up."""
    if not is_signed_up(ctx.tx, meeting, organisation.id):
        return []
    stays = ctx.l10n.text(
        gettext_noop(
            "{organisation} is still signed up, so it can vote. "
            "Its delegate or alternate can cancel the sign-up."
        )
        if organisation.votes and ctx.tx.community.needs_sign_up
        else gettext_noop(
            "{organisation} is still signed up. Its delegate or alternate can cancel the sign-up."
        ),
        organisation=organisation.name,
    )
    if not ctx.is_allowed(Action.SIGN_OFF, _build_target(ctx, organisation)):
        return [stays]
    return [stays, ctx.button("Cancel sign-up", "signoff", str(meeting.id), organisation.name)]


def _build_target(ctx: Context, organisation: Organisation) -> Target:
    own = list_delegates(ctx.tx, organisation.id, *Rank)
    return Target(voters=frozenset((*own, *_list_voters(ctx, organisation))))


def _explain_signing_off(ctx: Context, refusal: Refusal) -> Refusal:
    if ctx.member.organisation_id is None:
        return refusal
    only = NotAllowed(
        "Only an organisation’s delegate, its alternate or the secretariat can cancel its sign-up."
    )
    return only.offer("Respond for myself only", "attend")


def _list_organisations_to_sign_off(ctx: Context) -> list[tuple[str, str]]:
    if ctx.is_allowed(Action.SIGN_OFF):  # the secretariat
        return list_organisation_options(ctx)
    related = list_related_organisations(ctx.tx, ctx.own_organisation()) if ctx.member.organisation_id else ()
    return [
        (organisation.name, organisation.name)
        for organisation in related
        if ctx.is_allowed(Action.SIGN_OFF, _build_target(ctx, organisation))
    ]


def _require_right_to_sign_off(ctx: Context) -> None:
    if organisation := ctx.organisation():
        ctx.authorise(Action.SIGN_OFF, _build_target(ctx, organisation))
    elif not ctx.tx.delegations.of_member(ctx.member.id):  # they vote for no organisation
        ctx.authorise(Action.SIGN_OFF)
    find_coming_meeting(ctx)


@router.command(
    "signoff",
    Action.SIGN_OFF,
    summary="Cancel an organisation’s sign-up for a meeting",
    example="signoff 1 “Blue Ridge Relief”",
    params=(
        MEETING,
        Param("organisation", Takes.ORGANISATION, "Organisation", options=_list_organisations_to_sign_off),
    ),
    title="Cancel sign-up",
    submit="Cancel sign-up",
    helps=_explain_signing_off,
    requires=_require_right_to_sign_off,
)
def sign_off(ctx: Context) -> Reply:
    organisation = expect(ctx.organisation())
    meeting = find_coming_meeting(ctx)
    was_signed_up = is_signed_up(ctx.tx, meeting, organisation.id)
    attendees = list_attendees(ctx.tx, meeting, organisation.id)
    for member_id in attendees:
        ctx.tx.sign_ups.set_answer(meeting.id, organisation.id, Attendance.NO, member_id)
    register_organisation(ctx, meeting, organisation, Attendance.NO)
    if was_signed_up:
        readers = {*attendees, *_build_target(ctx, organisation).voters} - {ctx.member.id}
        SignUpWithdrawn(meeting.id).send(ctx.tx, readers, key=join_key("signed-off", ctx.request_key))
        _confirm_signing_off(ctx, meeting, organisation, list(attendees))
    return ctx.show(
        ctx.l10n.words("{organisation} is no longer signed up", organisation=organisation.name),
        ctx.muted(
            "The organisation will be signed up again as soon as one of its members says "
            "that they will attend."
        ),
        ctx.button("View meeting", "meeting", str(meeting.id)),
    )


def _confirm_signing_off(
    ctx: Context, meeting: Meeting, organisation: Organisation, attendees: list[int]
) -> None:
    l10n = ctx.l10n
    names = [ctx.tx.people.member(member).name for member in attendees[:MOST_NAMED]]
    intro = [
        l10n.text(
            "{organisation} will not be able to vote at {meeting}, and no one will be expected to "
            "attend on its behalf.",
            Style.NOTICE,
            organisation=Strong(organisation.name),
            meeting=meeting,
        )
    ]
    if attendees and not organisation.is_person:
        intro.append(l10n.text("Currently signed up: {names}.", names=l10n.join_some(names, len(attendees))))
    title = l10n.words("Cancel the sign-up for {organisation}?", organisation=organisation.name)
    ctx.confirm(title, *intro, yes=l10n.words("Cancel sign-up"), erases=True)


def _has_checked_in(ctx: Context, meeting: Meeting) -> bool:
    return any(mark.member_id == ctx.member.id for mark in ctx.tx.attendance.of_meeting(meeting.id))


def _check_in(ctx: Context, meeting: Meeting, session: Session, how: Attendance) -> Reply:
    organisation = ctx.own_organisation()
    presence = PRESENCE_BY_ANSWER[how]
    name = name_session(ctx.tx, session, find_session_number(ctx.tx, session), ctx.l10n)
    comes = how is not Attendance.NO
    is_new = comes and not is_signed_up(ctx.tx, meeting, organisation.id)
    if is_new or (comes and ctx.member.id not in list_attendees(ctx.tx, meeting, organisation.id)):
        store_answer(ctx, meeting, ctx.member, how)
    ctx.tx.attendance.mark(session.id, organisation.id, presence, ctx.member.id, member_id=ctx.member.id)
    ctx.log(
        "checked-in",
        Key.MEETING.of(meeting.id),
        organisation=organisation.id,
        session=session.id,
        how=presence.value,
    )
    ctx.propose(
        ctx.l10n.words("Check in to {meeting}?", meeting=meeting),
        ctx.l10n.paragraph(*join_facts((name,), (ctx.l10n.name("presence", presence.value),))),
        _name_given_delegate(ctx),
        yes=ctx.l10n.words("Check in") if comes else name_not_coming(ctx.tx, ctx.l10n),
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
    if is_new and ctx.tx.community.needs_sign_up:
        lines.append(
            ctx.l10n.text(
                "{organisation} is now signed up and can take part in votes that open from now on.",
                organisation=Strong(organisation.name),
            )
        )
    return ctx.done(
        "Saved",
        *lines,
        *_say_who_votes(ctx, organisation),
        ctx.button("View meeting", "meeting", str(meeting.id)),
    )


def _list_voters(ctx: Context, organisation: Organisation) -> list[int]:
    """The people who vote for an organisation at the global meeting, the delegate first."""
    unit = list_related_organisations(ctx.tx, organisation)[0]
    held = [d for d in ctx.tx.delegations.of_organisation(unit.id) if d.group_id is None]
    return [d.member_id for d in sorted(held, key=lambda d: d.rank is not Rank.DELEGATE)]


def _name_delegate(ctx: Context, organisation: Organisation) -> None:
    """Names the delegate given with the registration. Keeping the current one needs no permission."""
    person = ctx.person()
    if organisation.is_person and person.id != ctx.member.id:
        raise Refusal("In this community, everyone votes on their own behalf.").offer(
            "Respond for myself only", "attend"
        )
    if person.id not in _list_voters(ctx, organisation):
        appoint_delegate(ctx, organisation, Rank.DELEGATE)


def _say_who_votes(ctx: Context, organisation: Organisation) -> list[Element | Button]:
    if organisation.is_person:
        return []
    if not any(related.votes for related in list_related_organisations(ctx.tx, organisation)):
        return [render_limited_vote(ctx.tx, organisation, ctx.l10n)]
    voters = _list_voters(ctx, organisation)
    if voters == [ctx.member.id]:
        return [ctx.muted("You vote on behalf of {organisation}.", organisation=organisation.name)]
    rename = ctx.button("Appoint delegate", "delegate", organisation.name)
    able = [rename] if can_appoint_delegate(ctx, organisation) else []
    if names := [ctx.tx.people.member(member).name for member in voters]:
        return [ctx.muted("Voting on behalf of your organisation: {names}.", names=", ".join(names)), *able]
    nobody = (
        ctx.l10n.text("No one has been appointed to vote for your organisation yet.", Style.NOTICE)
        if able
        else ctx.l10n.text(
            "No one can vote for your organisation yet. Ask the secretariat to appoint someone.", Style.NOTICE
        )
    )
    return [nobody, *able]


def _read_attendance(ctx: Context, meeting: Meeting) -> Attendance:
    if how := ctx.find_choice("attendance", Attendance, ctx.text("how")):
        return how
    refusal = Refusal(
        "“{word}” is not one of the attendance options.", word=ctx.text("how"), remedy="Choose one:"
    )
    for how in list_answers(ctx.tx, meeting):
        refusal.offer(phrase("{name}", name=ctx.l10n.name("attendance", how)), "attend", str(meeting.id), how)
    raise refusal
