"""What became of a request, for the kinds that have no card of their own to say it."""

from __future__ import annotations

from collections.abc import Callable, Mapping

from bot.domain.elections.candidates import Consent
from bot.domain.groups.groups import ACTIVE_STATES
from bot.domain.people.people import Member
from bot.domain.prompts.prompts import Prompt
from bot.domain.votes.votes import COUNTED_STATES, VoteState
from bot.facts.meetings import find_meeting_at, read_meeting
from bot.facts.votes import read_vote
from bot.meetings.cards.announcements import describe_start
from bot.phrases import Speech, marked
from bot.ports import Transaction
from bot.views import Card
from bot.votes.cards import questions
from bot.votes.cards.results import say_outcome

Ending = Callable[[Transaction, Prompt, Member, Speech], Card | None]


def _end_sign_up(tx: Transaction, prompt: Prompt, member: Member, speech: Speech) -> Card:
    meeting = read_meeting(tx, prompt.subject_id)
    if meeting.dropped_at:
        return speech.card(speech.words("The meeting is cancelled"))
    if meeting.starts_at != prompt.deadline:
        return speech.card(
            speech.words("New date for the meeting"),
            speech.text("{meeting} begins {at}.", meeting=meeting, at=meeting.starts_at),
            speech.button("See the meeting", "meeting", str(meeting.id)),
        )
    name = tx.organisations.get(member.organisation_id).name if member.organisation_id else member.name
    return speech.card(
        speech.words("{organisation} did not sign up", organisation=name),
        speech.text("{meeting} began {at}.", meeting=meeting, at=meeting.starts_at),
        speech.button("See the meeting", "meeting", str(meeting.id)),
    )


def _end_report(tx: Transaction, prompt: Prompt, _: Member, speech: Speech) -> Card:
    title = speech.words("{group}’s report", group=tx.groups.get(prompt.subject_id))
    if prompt.deadline <= tx.now:
        return speech.card(title, speech.text("The meeting began without it."))
    return speech.card(
        title, speech.text("I no longer ask you for it, because the meeting or the group has changed.")
    )


def _end_missing(tx: Transaction, prompt: Prompt, _: Member, speech: Speech) -> Card:
    is_coming = find_meeting_at(tx, prompt.deadline) is not None
    return speech.card(
        speech.words("Missing before the meeting"),
        speech.text("Nothing is missing any more.")
        if is_coming
        else speech.text("That date has passed or moved."),
    )


def _end_action(tx: Transaction, prompt: Prompt, _: Member, speech: Speech) -> Card | None:
    action = tx.actions.get(prompt.subject_id)
    if action is None:
        return None
    fate = (
        speech.text("It was done {at}.", at=action.done_at)
        if action.done_at
        else speech.text("It is no longer yours.")
    )
    return speech.card(
        speech.words("Your action {number}", number=action.id), speech.paragraph(action.text), fate
    )


def _end_mandate(tx: Transaction, prompt: Prompt, _: Member, speech: Speech) -> Card | None:
    group, mandate = tx.groups.get(prompt.subject_id), tx.mandates.get_current(prompt.subject_id)
    if mandate is None:
        return None
    is_active = group.state in ACTIVE_STATES
    return speech.card(
        speech.words("The mandate of {group} needs nothing now", group=group),
        speech.text("The mandate of {group} ends on {day}.", group=group, day=mandate.charter.end)
        if is_active
        else speech.text("The group no longer works."),
        speech.button("Show the mandate", "mandate", group.slug),
    )


def _end_vacancy(tx: Transaction, prompt: Prompt, _: Member, speech: Speech) -> Card:
    group = tx.groups.get(prompt.subject_id)
    title = speech.words("No role is vacant in {group} any more", group=group)
    return speech.card(title, speech.button("Show the group", "show", group.slug))


def _end_vote(tx: Transaction, prompt: Prompt, _: Member, speech: Speech) -> Card:
    vote = read_vote(tx, prompt.subject_id)
    if vote.state in COUNTED_STATES:
        fate = speech.paragraph(*say_outcome(tx, vote, speech))
    elif vote.state is VoteState.VOID:
        fate = speech.text("Cancelled.")
    else:
        fate = speech.text("It needs nothing from you now, and closes {at}.", at=vote.closes_at)
    return speech.card(
        questions.name_question(vote.rule, speech), fate, questions.build_details_button(vote, speech)
    )


_CONSENTS = {
    Consent.ASKED: marked("The time to answer has passed."),
    Consent.ACCEPTED: marked("You have accepted."),
    Consent.DECLINED: marked("You have declined."),
    Consent.WITHDRAWN: marked("You have withdrawn."),
}


def _end_nomination(tx: Transaction, prompt: Prompt, _: Member, speech: Speech) -> Card:
    consent = tx.elections.candidate(prompt.subject_id).consent
    return speech.card(speech.words("Your nomination"), speech.text(_CONSENTS[consent]))


def _end_eve(tx: Transaction, prompt: Prompt, _: Member, speech: Speech) -> Card:
    meeting = read_meeting(tx, prompt.subject_id)
    title = speech.title(meeting)
    if meeting.dropped_at:
        return speech.card(title, speech.text("This meeting is cancelled."))
    return speech.card(title, describe_start(tx, meeting, title, speech))


def _end_news(tx: Transaction, prompt: Prompt, _: Member, speech: Speech) -> Card:
    return speech.card(
        speech.words("Request for news"),
        speech.text("Your organisation has answered, or the report no longer needs it.")
        if tx.now < prompt.deadline
        else speech.text("The time to answer has passed."),
        speech.button("Write an update", "update"),
    )


def _end_enquiry(tx: Transaction, prompt: Prompt, _: Member, speech: Speech) -> Card:
    enquiry, fate = tx.enquiries.get(prompt.subject_id), speech.text("I do not have this message any more.")
    if enquiry and enquiry.replied_by:
        fate = speech.text("{person} has already replied.", person=tx.people.member(enquiry.replied_by).name)
    return speech.card(speech.words("A message to the secretariat"), fate)


def _end_same_person(_: Transaction, __: Prompt, ___: Member, speech: Speech) -> Card:
    return speech.card(speech.words("Is this one person?"), speech.text("The two accounts are joined now."))


ENDINGS: Mapping[str, Ending] = {
    "registration": _end_sign_up,
    "last-call": _end_sign_up,
    "eve": _end_eve,
    "update": _end_report,
    "any-news": _end_news,
    "news-asked": _end_news,
    "enquiry": _end_enquiry,
    "same-person": _end_same_person,
    "missing": _end_missing,
    "action-given": _end_action,
    "action-due": _end_action,
    "review-due": _end_mandate,
    "mandate-expiring": _end_mandate,
    "role-vacant": _end_vacancy,
    "nominated": _end_nomination,
    "seat-offered": _end_nomination,
    **dict.fromkeys(
        ("forecast", "tie", "lot", "extended", "reserve", "called", "objected", "retracted", "suspended"),
        _end_vote,
    ),
}
