"""Messages about a meeting or session that is moved or cancelled, and about a new link."""

from __future__ import annotations

from datetime import datetime

from bot.domain.meetings.meetings import Meeting, Move
from bot.domain.meetings.sessions import Session
from bot.domain.people.people import Member
from bot.domain.prompts.prompts import Prompt
from bot.domain.votes.meetings import ends_too_early
from bot.domain.votes.votes import Vote, VoteState
from bot.facts.meetings import find_session_number, list_unopened_votes, read_meeting
from bot.meetings.cards import sessions
from bot.meetings.cards.meetings import render_line
from bot.meetings.cards.sessions import name_session
from bot.meetings.cards.sign_ups import render_registration
from bot.phrases import Speech
from bot.ports import Transaction
from bot.views import Actions, Button, Card, Element, Link, Strong, Style, Text
from bot.votes.cards import questions


def describe_move(name: str, was: datetime, at: datetime, speech: Speech) -> Text:
    """A move that is not confirmed yet."""
    return speech.text("{name} would begin {at} instead of {was}.", name=Strong(name), was=was, at=at)


def describe_moved(name: str, was: datetime, at: datetime, speech: Speech) -> Text:
    return speech.text(
        "{meeting} was to begin {was}; now it begins {at}.", meeting=Strong(name), was=was, at=at
    )


def describe_cancelled(name: str, was: datetime, speech: Speech) -> Text:
    return speech.text("{name}: the session of {at} does not take place.", name=Strong(name), at=was)


def name_with_meeting(tx: Transaction, session: Session, speech: Speech) -> str:
    """A cancelled session has no number any more, so it may have only the meeting's name."""
    name = session.sitting.title
    if not name and not session.dropped_at:
        name = name_session(session, find_session_number(tx, session), speech)
    return ", ".join(filter(None, (speech.title(read_meeting(tx, session.meeting_id)), name)))


def render_session_change(
    tx: Transaction, prompt: Prompt, _member: Member, speech: Speech, _url: str
) -> Card | None:
    """The prompt's `unit` is the time at which the session was to begin."""
    session = tx.sessions.get(prompt.subject_id)
    was = datetime.fromisoformat(prompt.unit)
    if session is None or max(was, session.ends_at) <= tx.now:
        return None
    meeting = read_meeting(tx, session.meeting_id)
    name = name_with_meeting(tx, session, speech)
    if meeting.dropped_at or (session.starts_at == was and not session.dropped_at):
        return None
    button = speech.button("See the meeting", "meeting", str(meeting.id))
    if session.dropped_at:
        loss = describe_cancelled(name, was, speech)
        return speech.card(speech.words("A session is cancelled"), loss, button)
    return speech.card(
        speech.words("A session has a new time"),
        describe_moved(name, was, session.starts_at, speech),
        speech.button("Add to calendar", "web", f"calendar/sessions/{session.id}.ics"),
        button,
    )


def render_new_link(
    tx: Transaction, prompt: Prompt, _member: Member, speech: Speech, _url: str
) -> Card | None:
    meeting = read_meeting(tx, prompt.subject_id)
    if not (meeting.link and meeting.is_ahead(tx.now)):
        return None
    return speech.card(
        speech.words("New link for {meeting}", meeting=meeting),
        speech.text("Join online: {link}", link=Link(meeting.link, meeting.link)),
        speech.button("See the meeting", "meeting", str(meeting.id)),
    )


def render_open_votes(tx: Transaction, meeting: Meeting, speech: Speech) -> list[Element]:
    """The open votes of a meeting that has moved, and which of them close too early."""
    elements: list[Element] = []
    for vote in (v for v in tx.votes.of_meeting(meeting.id) if v.state is VoteState.OPEN):
        elements.append(speech.paragraph(*questions.say_question(vote.rule, speech)))
        elements += _render_kept_close(vote, meeting, speech)
    return elements


def _render_kept_close(vote: Vote, meeting: Meeting, speech: Speech) -> list[Element]:
    if not ends_too_early(vote, meeting):
        return [
            speech.text("Vote {number} is open and still closes {at}.", number=vote.id, at=vote.closes_at)
        ]
    label = speech.words("Cancel vote {number}", number=vote.id)
    return [
        speech.text(
            "Vote {number} is open and still closes {at}, before the meeting begins. If that is too "
            "early, extend it.",
            Style.NOTICE,
            number=vote.id,
            at=vote.closes_at,
        ),
        Actions(
            (
                speech.button("Extend the vote", "extend", str(vote.id), style=Style.PRIMARY),
                Button(label, "void", (str(vote.id),), Style.DANGER),
            )
        ),
    ]


def render_moved(tx: Transaction, prompt: Prompt, member: Member, speech: Speech, _url: str) -> Card | None:
    move, meeting = _find_move(tx, prompt)
    if meeting.ends_at <= tx.now:
        return None
    drafts = [str(vote.id) for vote in list_unopened_votes(tx, meeting) if vote.mover_id == member.id]
    own = speech.text(
        "Your drafts for it: {numbers}. What opens with the meeting opens on the new date.",
        numbers=", ".join(drafts),
    )
    return speech.card(
        speech.words("New date for the meeting"),
        describe_moved(speech.title(meeting), move.was, meeting.starts_at, speech),
        own if drafts else None,
        *sessions.render_local_times(tx, meeting, speech),
        *render_registration(tx, member, meeting, speech),
        speech.text("Answers for the old date stay valid until somebody changes them.", Style.MUTED),
    )


def render_dropped(tx: Transaction, prompt: Prompt, member: Member, speech: Speech, _url: str) -> Card | None:
    meeting = tx.meetings.get(prompt.subject_id)
    if meeting is None or meeting.dropped_at is None:
        return None
    body: list[Element] = [
        speech.text(
            "{meeting} is cancelled. It was to begin {at}.",
            meeting=Strong(speech.title(meeting)),
            at=meeting.starts_at,
        )
    ]
    if following := tx.meetings.next():
        body += [speech.text("The next one:"), render_line(following, speech)]
        body += render_registration(tx, member, following, speech, is_subject=False)
    return speech.card(speech.words("The meeting is cancelled"), *body)


def render_open_at_move(
    tx: Transaction, prompt: Prompt, _member: Member, speech: Speech, _url: str
) -> Card | None:
    _, meeting = _find_move(tx, prompt)
    open_votes = render_open_votes(tx, meeting, speech)
    title = speech.words("The meeting has moved while votes are open")
    return speech.card(title, render_line(meeting, speech), *open_votes) if open_votes else None


def _find_move(tx: Transaction, prompt: Prompt) -> tuple[Move, Meeting]:
    move = tx.meetings.get_move(prompt.subject_id)
    return move, read_meeting(tx, move.meeting_id)
