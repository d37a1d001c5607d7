"""The messages around a meeting: last call, the day before, each session, its outcome and its minutes."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import date, datetime

from bot.domain.instants import to_local
from bot.domain.meetings.meetings import Attendance, Meeting
from bot.domain.meetings.sessions import Session, Site, is_named_in
from bot.domain.people.people import Member
from bot.domain.prompts.prompts import Prompt
from bot.domain.votes.history import is_final
from bot.domain.votes.votes import COUNTED_STATES, Vote
from bot.domain.zones import name_zone
from bot.facts import decisions as facts
from bot.facts.agenda import list_agenda_items
from bot.facts.meetings import find_own_answer, find_session_number, read_meeting
from bot.meetings.cards.briefing_message import build_briefing_button, describe_own_part
from bot.meetings.cards.sessions import name_session
from bot.meetings.cards.sign_ups import ask_whether_coming, build_registration_buttons, must_sign_up
from bot.minutes.cards import minutes as minutes_cards
from bot.minutes.cards.item_names import name_item
from bot.phrases import Speech, marked
from bot.ports import Transaction
from bot.views import Button, Card, Strong, Style, Text, join_sentences, link_button
from bot.votes.cards import endorsements, questions
from bot.votes.cards.results import say_outcome
from bot.votes.cards.winners import say_seat

MOST_OUTCOMES = 5
"""How many results and decisions to name. The others are behind the button."""

_BEGINS = {
    0: marked("{meeting} begins today at {hour}"),
    1: marked("{meeting} begins tomorrow at {hour}"),
}
"""By the number of days until then."""
_BEGINS_LATER = marked("{meeting} begins on {day} at {hour}")


def _count_days(tx: Transaction, at: datetime, zone: str) -> int:
    return (_find_day(at, zone) - _find_day(tx.now, zone)).days


def _find_day(at: datetime, zone: str) -> date:
    return to_local(at, zone).date()


def render_last_call(
    tx: Transaction, prompt: Prompt, member: Member, speech: Speech, _url: str
) -> Card | None:
    """Asks until the reader has answered, also while the meeting takes place."""
    meeting = read_meeting(tx, prompt.subject_id)
    if not meeting.is_ahead(tx.now) or meeting.starts_at != prompt.deadline or not member.organisation_id:
        return None
    if find_own_answer(tx, meeting, member):
        return None
    own = tx.organisations.get(member.organisation_id)
    if not must_sign_up(tx, meeting, own):
        title = ask_whether_coming(tx, speech)
    elif _count_days(tx, meeting.starts_at, member.zone) == 1:
        title = speech.words("{organisation} cannot vote tomorrow unless it signs up", organisation=own.name)
    else:
        title = speech.words("{organisation} cannot vote unless it signs up", organisation=own.name)
    return speech.card(
        title,
        describe_start(tx, meeting, tx.groups.plenary.title_in(speech.language), speech),
        build_registration_buttons(meeting, speech),
    )


def describe_start(tx: Transaction, meeting: Meeting, name: str, speech: Speech) -> Text:
    if tx.now < meeting.starts_at:
        return speech.text("{meeting} begins {at}.", meeting=name, at=meeting.starts_at)
    return speech.text("{meeting} began {at}.", meeting=name, at=meeting.starts_at)


def render_eve(tx: Transaction, meeting: Meeting, member: Member, speech: Speech) -> Card | None:
    """When the meeting begins, and what the reader does there. None unless they come."""
    how = find_own_answer(tx, meeting, member)
    if how is None or how is Attendance.NO:
        return None
    if how is Attendance.ONLINE:
        zone = member.zone
        hour = speech.hour(to_local(meeting.starts_at, zone), zone)
    else:
        room = _find_room(tx, meeting, member)
        zone = room.zone if room else meeting.zone
        hour = _name_hour_of_room(meeting, room, zone, speech)
    begins = _BEGINS.get(_count_days(tx, meeting.starts_at, zone), _BEGINS_LATER)
    title = speech.words(
        begins,
        meeting=tx.groups.plenary.title_in(speech.language),
        day=speech.day(_find_day(meeting.starts_at, zone)),
        hour=hour,
    )
    return speech.card(
        title,
        describe_own_part(tx, meeting, member, how, speech),
        build_briefing_button(meeting, speech, Style.PRIMARY),
    )


def _name_hour_of_room(meeting: Meeting, room: Site | None, zone: str, speech: Speech) -> str:
    """“14:00 in Rome”. A room in Geneva is not said to be in Zurich, after which its zone is named."""
    start = to_local(meeting.starts_at, zone)
    is_elsewhere = bool(meeting.place) and not is_named_in(name_zone(zone), meeting.place)
    if room is None and (is_elsewhere or name_zone(zone).startswith("UTC")):
        return speech.hour(start, zone)
    place = room.name if room else speech.place(zone)
    return speech.words("{hour} in {place}", hour=f"{start:%H:%M}", place=place)


def _find_room(tx: Transaction, meeting: Meeting, member: Member) -> Site | None:
    """The site in the reader's zone, otherwise the one in the meeting's, otherwise the first."""
    sites = tx.sites.of_meeting(meeting.id)
    return min(sites, key=lambda site: (site.zone != member.zone, site.zone != meeting.zone), default=None)


def render_eve_over(tx: Transaction, prompt: Prompt, _member: Member, speech: Speech, _url: str) -> Card:
    meeting = read_meeting(tx, prompt.subject_id)
    title = speech.title(meeting)
    if meeting.dropped_at:
        return speech.card(title, speech.text("This meeting is cancelled."))
    return speech.card(title, describe_start(tx, meeting, title, speech))


def render_session(
    tx: Transaction, session: Session, reader: Member | None, speech: Speech, *, has_moved: bool
) -> Card:
    """The call to a session, for one reader who joins online or for a channel. A moved one gets another."""
    meeting = read_meeting(tx, session.meeting_id)
    see_agenda = speech.button("Agenda", "agenda", str(meeting.id))
    if session.dropped_at or meeting.dropped_at:
        return speech.card(speech.words("This session is cancelled"), see_agenda)
    number = find_session_number(tx, session)
    name = name_session(tx, session, number, speech)
    if session.ends_at <= tx.now:
        return speech.card(speech.words("{session} is over", session=name), see_agenda)
    if has_moved:
        begins = speech.text("{meeting} begins {at}.", meeting=name, at=session.starts_at)
        return speech.card(speech.words("A session has a new time"), begins, see_agenda)
    zone = reader.zone if reader else session.sitting.zone
    hour = speech.hour(to_local(session.starts_at, zone), zone)
    items = list_agenda_items(tx, meeting)
    coming = [item for item in items if item.begun_at is None or item.begun_at >= session.starts_at]
    is_known = number == 1 or len(coming) < len(items)
    titles = " · ".join(name_item(tx, item, speech) for item in coming[:2]) if is_known else ""
    ways = {"online": speech.words("I am here")}
    if reader is None:
        ways = {"in": speech.words("In the room"), "online": speech.words("Online")}
    return speech.card(
        speech.words("{session} begins at {hour}", session=name, hour=hour),
        speech.text("First: {items}", items=titles) if titles else None,
        link_button(speech.words("Join the call"), meeting.link, Style.PRIMARY) if meeting.link else None,
        *(
            Button(label, "attend", (str(meeting.id), how, "session", str(number)))
            for how, label in ways.items()
        ),
        see_agenda,
    )


def render_outcome(tx: Transaction, meeting: Meeting, member: Member, speech: Speech) -> Card | None:
    """The results and decisions of a meeting with the reader's actions. None if there are none."""
    counted = [vote for vote in facts.list_motions(tx, meeting) if vote.state in COUNTED_STATES]
    agreed = Strong(speech.words("Agreed:"))
    lines = [
        *(_describe_result(tx, vote, speech) for vote in counted),
        *(speech.paragraph(*say_seat(tx, winner, speech)) for winner in facts.list_unopposed(tx, meeting)),
        *(speech.paragraph(agreed, " ", entry.text) for entry in facts.list_decisions(tx, meeting)),
    ]
    if not lines:
        return None
    return speech.card(
        speech.words("What {meeting} decided", meeting=tx.groups.plenary),
        *lines[:MOST_OUTCOMES],
        *speech.count_more(len(lines) - MOST_OUTCOMES),
        *_list_own_actions(tx, meeting, member, speech),
        speech.button("Decisions", "web", "decisions"),
    )


def _describe_result(tx: Transaction, vote: Vote, speech: Speech) -> Text:
    pending = () if is_final(vote) else speech.say("Not final yet.")
    result = join_sentences(say_outcome(tx, vote, speech), pending)
    question = questions.name_question(vote.rule, speech)
    return speech.paragraph(*(endorsements.say_endorsed(tx, vote, speech) or (question, " ", *result)))


def _list_own_actions(tx: Transaction, meeting: Meeting, member: Member, speech: Speech) -> Iterator[Text]:
    for action in tx.actions.of_meeting(meeting.id):
        if action.member_id == member.id and action.done_at is None:
            day = _find_day(action.due_at, member.zone)
            yield speech.text("Your action: {text}, by {day}.", text=action.text.rstrip("."), day=day)


def render_published(
    tx: Transaction, prompt: Prompt, _member: Member, speech: Speech, _url: str
) -> Card | None:
    minutes = tx.minutes.get(prompt.subject_id)
    if minutes is None or minutes.published_at is None:
        return None
    read = speech.button("Read the minutes", "web", f"notes/{minutes.meeting_id}", style=Style.PRIMARY)
    return minutes_cards.render_published(tx, minutes, speech, read)
