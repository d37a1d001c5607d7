"""The messages around a meeting: the day before, each session, and its outcome."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import date, datetime

from bot.domain.instants import to_local
from bot.domain.meetings.decisions import Entry
from bot.domain.meetings.meetings import Attendance, Meeting
from bot.domain.meetings.sessions import Session, Site, is_named_in
from bot.domain.people.people import Member
from bot.domain.votes.history import is_final
from bot.domain.votes.votes import COUNTED_STATES, Vote
from bot.domain.zones import describe_zone
from bot.facts import decisions as facts
from bot.facts.agenda import list_agenda_items
from bot.facts.meetings import find_own_answer, find_session_number, read_meeting
from bot.meetings.cards.briefing_message import build_briefing_button, describe_own_part
from bot.meetings.cards.fates import say_session_fate
from bot.meetings.cards.sessions import name_session
from bot.meetings.cards.whereabouts import name_place
from bot.meetings.online import can_join_online
from bot.minutes.cards.decisions import format_decision_outcome, label_with_outcome
from bot.minutes.cards.item_names import name_item
from bot.notifications.overtaken import mark_outdated
from bot.phrases import Localizer, gettext_noop
from bot.ports import Transaction
from bot.views import Button, Card, Moment, Strong, Style, Text, join_sentences, link_button
from bot.votes.cards import endorsements, questions
from bot.votes.cards.results import describe_outcome
from bot.votes.cards.winners import describe_seat_outcome

MOST_OUTCOMES = 5
"""How many results and decisions to name. The others are behind the button."""

_BEGINS = {
    0: gettext_noop("{meeting} starts today at {hour}"),
    1: gettext_noop("{meeting} starts tomorrow at {hour}"),
}
"""By the number of days until then."""
_BEGINS_LATER = gettext_noop("{meeting} starts on {day} at {hour}")
_TAKES_PLACE = {0: gettext_noop("{meeting} is today"), 1: gettext_noop("{meeting} is tomorrow")}
_TAKES_PLACE_LATER = gettext_noop("{meeting} is on {day}")
_COMING = (Attendance.IN, Attendance.ONLINE)


def count_days(since: datetime, until: datetime, zone: str) -> int:
    return (_find_day(until, zone) - _find_day(since, zone)).days


def _find_day(at: datetime, zone: str) -> date:
    return to_local(at, zone).date()


def describe_start(meeting: Meeting, name: str, sent_at: datetime, l10n: Localizer) -> Text:
    if sent_at < meeting.starts_at:
        return l10n.text("{meeting} starts on {at}.", meeting=name, at=meeting.starts_at)
    return l10n.text("{meeting} started on {at}.", meeting=name, at=meeting.starts_at)


def render_eve(tx: Transaction, meeting: Meeting, member: Member, sent_at: datetime, l10n: Localizer) -> Card:
    """When the meeting begins, and what the reader does there."""
    if tx.community.is_club:
        return _render_club_eve(tx, meeting, member, sent_at, l10n)
    how = find_own_answer(tx, meeting, member)
    if how is Attendance.ONLINE:
        zone = member.zone
        hour = l10n.hour(to_local(meeting.starts_at, zone), zone)
    else:
        room = _find_room(tx, meeting, member)
        zone = room.zone if room else meeting.zone
        hour = _name_hour_of_room(meeting, room, zone, l10n)
    begins = _BEGINS.get(count_days(sent_at, meeting.starts_at, zone), _BEGINS_LATER)
    title = l10n.words(
        begins,
        meeting=tx.groups.plenary.title_in(l10n.language),
        day=l10n.day(_find_day(meeting.starts_at, zone)),
        hour=hour,
    )
    return l10n.card(
        title,
        describe_own_part(tx, meeting, member, how, l10n) if how in _COMING else None,
        build_briefing_button(meeting, l10n, Style.PRIMARY),
    )


def _render_club_eve(
    tx: Transaction, meeting: Meeting, member: Member, sent_at: datetime, l10n: Localizer
) -> Card:
    takes_place = _TAKES_PLACE.get(count_days(sent_at, meeting.starts_at, member.zone), _TAKES_PLACE_LATER)
    title = l10n.words(
        takes_place,
        meeting=tx.groups.plenary.title_in(l10n.language),
        day=l10n.weekday(_find_day(meeting.starts_at, member.zone)),
    )
    place = name_place(tx, meeting, l10n)
    return l10n.card(
        title,
        l10n.paragraph(Moment(meeting.starts_at), *((f", {place}",) if place else ())),
        l10n.button("Agenda", "agenda", str(meeting.id)),
        l10n.button("I can’t come", "attend", str(meeting.id), Attendance.NO.value),
    )


def _name_hour_of_room(meeting: Meeting, room: Site | None, zone: str, l10n: Localizer) -> str:
    """“14:00 in Rome”. A room in Geneva is not said to be in Zurich, after which its zone is named."""
    start = to_local(meeting.starts_at, zone)
    is_elsewhere = bool(meeting.place) and not is_named_in(describe_zone(zone), meeting.place)
    if room is None and (is_elsewhere or describe_zone(zone).startswith("UTC")):
        return l10n.hour(start, zone)
    place = room.name if room else l10n.place(zone)
    return l10n.words("{hour} in {place}", hour=f"{start:%H:%M}", place=place)


def _find_room(tx: Transaction, meeting: Meeting, member: Member) -> Site | None:
    """The site in the reader's zone, otherwise the one in the meeting's, otherwise the first."""
    sites = tx.sites.of_meeting(meeting.id)
    return min(sites, key=lambda site: (site.zone != member.zone, site.zone != meeting.zone), default=None)


def render_session(
    tx: Transaction, session: Session, reader: Member | None, l10n: Localizer, *, has_moved: bool
) -> Card:
    """The call to a session, for one reader who joins online or for a channel. A moved one gets another."""
    meeting = read_meeting(tx, session.meeting_id)
    see_agenda = l10n.button("Agenda", "agenda", str(meeting.id))
    number = _find_number(tx, session)
    name = name_session(tx, session, number, l10n)
    zone = reader.zone if reader else session.sitting.zone
    hour = l10n.hour(to_local(session.starts_at, zone), zone)
    items = list_agenda_items(tx, meeting)
    coming = [item for item in items if item.begun_at is None or item.begun_at >= session.starts_at]
    is_known = number == 1 or len(coming) < len(items)
    titles = " · ".join(name_item(tx, item, l10n) for item in coming[:2]) if is_known else ""
    ways = {"online": l10n.words("I am here")}
    if reader is None:
        ways = {"in": l10n.words("In the room")}
        if can_join_online(tx, meeting):
            ways["online"] = l10n.words("Online")
    card = l10n.card(
        l10n.words("{session} starts at {hour}", session=name, hour=hour),
        l10n.text("First on the agenda: {items}", items=titles) if titles else None,
        link_button(l10n.words("Join the call"), meeting.link, Style.PRIMARY) if meeting.link else None,
        *(
            Button(label, "attend", (str(meeting.id), how, "session", str(number)))
            for how, label in ways.items()
        ),
        see_agenda,
    )
    fate = say_session_fate(tx, meeting, session, l10n, has_moved=has_moved)
    return mark_outdated(card, fate, see_agenda) if fate else card


def _find_number(tx: Transaction, session: Session) -> int:
    """Its place among the sessions. A cancelled one keeps the place that it would have."""
    if session.dropped_at is None:
        return find_session_number(tx, session)
    return 1 + sum(
        other.starts_at < session.starts_at for other in tx.sessions.of_meeting(session.meeting_id)
    )


def render_outcome(tx: Transaction, meeting: Meeting, member: Member, l10n: Localizer) -> Card | None:
    """The results and decisions of a meeting with the reader's actions. None if there are none."""
    counted = [vote for vote in facts.list_motions(tx, meeting) if vote.state in COUNTED_STATES]
    lines = [
        *(_describe_result(tx, vote, l10n) for vote in counted),
        *(
            l10n.paragraph(*describe_seat_outcome(tx, winner, l10n))
            for winner in facts.list_unopposed_winners(tx, meeting)
        ),
        *(_describe_decision(entry, l10n) for entry in facts.list_decisions(tx, meeting)),
    ]
    if not lines:
        return None
    return l10n.card(
        l10n.words("Decisions made at {meeting}", meeting=tx.groups.plenary),
        *lines[:MOST_OUTCOMES],
        *l10n.count_more(len(lines) - MOST_OUTCOMES),
        *_list_own_actions(tx, meeting, member, l10n),
        l10n.button("Decisions", "web", "decisions"),
    )


def _describe_result(tx: Transaction, vote: Vote, l10n: Localizer) -> Text:
    pending = () if is_final(vote) else l10n.say("The result is not final yet.")
    result = join_sentences(describe_outcome(tx, vote, l10n), pending)
    question = questions.name_question(vote.rule, l10n)
    return l10n.paragraph(
        *(endorsements.describe_passed_endorsement(tx, vote, l10n) or (question, " ", *result))
    )


def _describe_decision(decision: Entry, l10n: Localizer) -> Text:
    if format_decision_outcome(decision, l10n):
        return l10n.paragraph(*label_with_outcome(decision, (decision.text,), l10n))
    return l10n.paragraph(Strong(l10n.words("Agreed:")), " ", decision.text)


def _list_own_actions(tx: Transaction, meeting: Meeting, member: Member, l10n: Localizer) -> Iterator[Text]:
    for action in tx.actions.of_meeting(meeting.id):
        if action.member_id == member.id and action.done_at is None:
            day = _find_day(action.due_at, member.zone)
            yield l10n.text("Your action item: {text} (due {day}).", text=action.text.rstrip("."), day=day)
