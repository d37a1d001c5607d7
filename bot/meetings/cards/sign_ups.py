"""Asks people to sign up for a meeting or to check in, and shows their answers (RULES §3)."""

from __future__ import annotations

from bot.domain.meetings.attendance import Presence, find_own_presence
from bot.domain.meetings.meetings import Attendance, Meeting, Registration
from bot.domain.people.organisations import Organisation
from bot.domain.people.people import Member
from bot.facts import meetings as meeting_facts
from bot.facts.meetings import find_own_answer, is_signed_up, number_sessions
from bot.facts.organisations import list_related_organisations
from bot.meetings.cards import sessions
from bot.meetings.online import can_join_online, list_answers
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.views import Actions, Button, Element, Strong, Style, Text


def render_participation(
    tx: Transaction, member: Member, meeting: Meeting, l10n: Localizer, *, is_subject: bool = False
) -> list[Element]:
    """Buttons to sign up or check in. `is_subject` says that the message is about this meeting alone."""
    if member.organisation_id is None or not meeting.is_ahead(tx.now):
        return []
    current = [(n, s) for n, s in number_sessions(tx, meeting) if s.is_open_for_check_in(tx.now)]
    if not current:
        return render_registration(tx, member, meeting, l10n, is_subject=is_subject)
    marks = tx.attendance.of_organisation(meeting.id, member.organisation_id)
    elements: list[Element] = []
    for number, session in current:
        name = sessions.name_session(tx, session, number, l10n)
        session_args = ("session", str(number)) if len(current) > 1 else ()
        presence = find_own_presence(marks, session.id, member.id)
        elements.append(_render_presence(name, presence, l10n))
        check_in = _build_check_in_buttons(tx, meeting, session_args, presence, l10n)
        if check_in.buttons:
            elements.append(check_in)
    return elements


def _render_presence(name: str, presence: Presence | None, l10n: Localizer) -> Text:
    if presence is None:
        return l10n.text("{session} is in progress. Check in now.", session=Strong(name))
    how = l10n.name("presence", presence.value)
    return l10n.text("You are checked in to {session} ({how}).", session=Strong(name), how=how)


def _build_check_in_buttons(
    tx: Transaction,
    meeting: Meeting,
    session_args: tuple[str, ...],
    presence: Presence | None,
    l10n: Localizer,
) -> Actions:
    """Buttons for checking in, without the way in which the member is present already."""
    style = Style.NORMAL if presence else Style.PRIMARY
    ways = [(Presence.IN, l10n.words("In the room"), style)]
    if can_join_online(tx, meeting):
        ways.append((Presence.ONLINE, l10n.words("Online"), Style.NORMAL))
    return Actions(
        tuple(
            Button(label, "attend", (str(meeting.id), how.value, *session_args), style)
            for how, label, style in ways
            if how is not presence
        )
    )


def render_registration(
    tx: Transaction, member: Member, meeting: Meeting, l10n: Localizer, *, is_subject: bool = True
) -> list[Element]:
    """The reader's answer and that of their organisation, with buttons to answer."""
    if member.organisation_id is None:
        return []
    own = find_own_answer(tx, meeting, member)
    lines = [describe_own_answer(own, l10n) if own else l10n.text("Are you coming?")]
    organisation = tx.organisations.get(member.organisation_id)
    registration = tx.sign_ups.registration(meeting.id, organisation.id)
    if registration and not organisation.is_person:
        how = l10n.name("attendance", registration.attendance.value)
        said = l10n.text("Your organisation’s response: {how}.", Style.MUTED, how=how)
        lines.append(_describe_unattended(tx, registration, l10n) or said)
    elif registration is None and organisation.votes and tx.community.needs_sign_up:
        lines.append(l10n.text("Only organisations that sign up can vote.", Style.MUTED))
    not_coming = "" if is_subject else name_not_coming(tx, l10n)
    return [*lines, build_registration_buttons(tx, meeting, l10n, not_coming)]


def name_not_coming(tx: Transaction, l10n: Localizer) -> str:
    """The label in a message that is also about other things: “Not coming to the global meeting”."""
    return l10n.words("Send apologies for {meeting}", meeting=tx.groups.plenary)


def build_registration_buttons(
    tx: Transaction, meeting: Meeting, l10n: Localizer, not_coming: str = ""
) -> Actions:
    labels = {how: l10n.name("attendance", how.value).capitalize() for how in list_answers(tx, meeting)}
    labels[Attendance.NO] = not_coming or l10n.words("Not coming")
    return Actions(tuple(Button(labels[how], "attend", (str(meeting.id), how.value)) for how in labels))


def must_sign_up(tx: Transaction, meeting: Meeting, organisation: Organisation) -> bool:
    """Whether an organisation has a vote that it would lose without a sign-up."""
    related = list_related_organisations(tx, organisation)
    is_at_stake = organisation.votes and tx.community.needs_sign_up
    return is_at_stake and not any(is_signed_up(tx, meeting, other.id) for other in related)


def render_answers(tx: Transaction, member: Member, meeting: Meeting, l10n: Localizer) -> list[Text]:
    """What the reader and their organisation have answered, as far as they have."""
    own = find_own_answer(tx, meeting, member)
    answers = [describe_own_answer(own, l10n)] if own else []
    if own and tx.community.is_club:
        return answers
    if registration := tx.sign_ups.registration(meeting.id, member.organisation_id or 0):
        organisation = tx.organisations.get(registration.organisation_id)
        how = Strong(l10n.name("attendance", registration.attendance.value))
        said = l10n.text("Response from {organisation}: {how}.", organisation=organisation.name, how=how)
        answers.append(_describe_unattended(tx, registration, l10n) or said)
    return answers


def _describe_unattended(tx: Transaction, registration: Registration, l10n: Localizer) -> Text | None:
    if not meeting_facts.is_unattended(tx, registration):
        return None
    name = tx.organisations.get(registration.organisation_id).name
    return l10n.text(
        "{organisation} is signed up, but no one is expected to attend on its behalf.", organisation=name
    )


def ask_whether_coming(tx: Transaction, l10n: Localizer) -> str:
    return l10n.words("Are you coming to {meeting}?", meeting=tx.groups.plenary)


def describe_own_answer(how: Attendance, l10n: Localizer) -> Text:
    match how:
        case Attendance.IN:
            return l10n.text("You are attending in person.")
        case Attendance.ONLINE:
            return l10n.text("You are attending online.")
        case Attendance.NO:
            return l10n.text("You are not attending.")
