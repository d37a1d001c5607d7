"""Renders the reminders of a meeting and of each session, and the message about its outcome.

A coalition of organisations and a club of individuals (`is_club`) get different reminders. A “site” is a
venue; a meeting can have several, in different time zones. A meeting's `place` is its location as free text.
A session's `sitting` has its times and its time zone.
"""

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
from bot.meetings.cards.sessions import format_session_name
from bot.meetings.cards.status_lines import describe_session_status
from bot.meetings.cards.whereabouts import format_meeting_place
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

MAX_LISTED_OUTCOMES = 5
"""How many results and decisions to name. The others are behind the button."""

_STARTS_TITLES = {
    0: gettext_noop("{meeting} starts today at {hour}"),
    1: gettext_noop("{meeting} starts tomorrow at {hour}"),
}
"""The reminder's title, by the number of days until the meeting."""
_STARTS_LATER_TITLE = gettext_noop("{meeting} starts on {day} at {hour}")
_CLUB_TITLES = {0: gettext_noop("{meeting} is today"), 1: gettext_noop("{meeting} is tomorrow")}
_CLUB_LATER_TITLE = gettext_noop("{meeting} is on {day}")
_COMING = (Attendance.IN, Attendance.ONLINE)


def count_calendar_days(since: datetime, until: datetime, zone: str) -> int:
    """Returns the difference between the local dates of two times: 0 for the same day, 1 for the next."""
    return (_to_local_date(until, zone) - _to_local_date(since, zone)).days


def _to_local_date(at: datetime, zone: str) -> date:
    return to_local(at, zone).date()


def describe_start(meeting: Meeting, name: str, sent_at: datetime, l10n: Localizer) -> Text:
    if sent_at < meeting.starts_at:
        return l10n.text("{meeting} starts on {at}.", meeting=name, at=meeting.starts_at)
    return l10n.text("{meeting} started on {at}.", meeting=name, at=meeting.starts_at)


def render_start_reminder(
    tx: Transaction, meeting: Meeting, member: Member, sent_at: datetime, l10n: Localizer
) -> Card:
    """Renders the reminder that says when the meeting begins, and what the reader does there."""
    if tx.community.is_club:
        return _render_club_reminder(tx, meeting, member, sent_at, l10n)
    answer = find_own_answer(tx, meeting, member)
    if answer is Attendance.ONLINE:
        zone = member.zone
        hour = l10n.hour(to_local(meeting.starts_at, zone), zone)
    else:
        site = _choose_site(tx, meeting, member)
        zone = site.zone if site else meeting.zone
        hour = _format_venue_time(meeting, site, zone, l10n)
    template = _STARTS_TITLES.get(count_calendar_days(sent_at, meeting.starts_at, zone), _STARTS_LATER_TITLE)
    title = l10n.words(
        template,
        meeting=tx.groups.plenary.title_in(l10n.language),
        day=l10n.day(_to_local_date(meeting.starts_at, zone)),
        hour=hour,
    )
    return l10n.card(
        title,
        describe_own_part(tx, meeting, member, answer, l10n) if answer in _COMING else None,
        build_briefing_button(meeting, l10n, Style.PRIMARY),
    )


def _render_club_reminder(
    tx: Transaction, meeting: Meeting, member: Member, sent_at: datetime, l10n: Localizer
) -> Card:
    days_left = count_calendar_days(sent_at, meeting.starts_at, member.zone)
    template = _CLUB_TITLES.get(days_left, _CLUB_LATER_TITLE)
    title = l10n.words(
        template,
        meeting=tx.groups.plenary.title_in(l10n.language),
        day=l10n.weekday(_to_local_date(meeting.starts_at, member.zone)),
    )
    place = format_meeting_place(tx, meeting, l10n)
    where = (f", {place}",) if place else ()
    return l10n.card(
        title,
        l10n.paragraph(Moment(meeting.starts_at), *where),
        l10n.button("Agenda", "agenda", str(meeting.id)),
        l10n.button("I can’t come", "attend", str(meeting.id), Attendance.NO.value),
    )


def _format_venue_time(meeting: Meeting, site: Site | None, zone: str, l10n: Localizer) -> str:
    """Formats the meeting's start in the venue's time, such as “14:00 in Rome”.

    Without a `site`, it names the city after which the time zone is named. It leaves the city out if the
    meeting's location is elsewhere: a meeting in Geneva must not be said to be in Zurich.
    """
    start = to_local(meeting.starts_at, zone)
    zone_city = describe_zone(zone)
    is_elsewhere = bool(meeting.place) and not is_named_in(zone_city, meeting.place)
    has_no_city = zone_city.startswith("UTC")
    if site is None and (is_elsewhere or has_no_city):
        return l10n.hour(start, zone)
    place = site.name if site else l10n.place(zone)
    return l10n.words("{hour} in {place}", hour=f"{start:%H:%M}", place=place)


def _choose_site(tx: Transaction, meeting: Meeting, member: Member) -> Site | None:
    """Returns the venue in the reader's time zone, or else in the meeting's, or else the first."""
    sites = tx.sites.of_meeting(meeting.id)
    return min(sites, key=lambda site: (site.zone != member.zone, site.zone != meeting.zone), default=None)


def render_session_reminder(
    tx: Transaction, session: Session, reader: Member | None, l10n: Localizer, *, has_moved: bool
) -> Card:
    """Renders the reminder that a session is about to start, with buttons to check in.

    `reader` joins online, or is None for a channel. If the session `has_moved`, the card says so and loses
    those buttons, because the new time gets its own reminder.
    """
    meeting = read_meeting(tx, session.meeting_id)
    agenda_button = l10n.button("Agenda", "agenda", str(meeting.id))
    number = _find_session_position(tx, session)
    name = format_session_name(tx, session, number, l10n)
    zone = reader.zone if reader else session.sitting.zone
    hour = l10n.hour(to_local(session.starts_at, zone), zone)
    titles = _format_first_items(tx, meeting, session, number, l10n)
    check_in_buttons = [
        Button(label, "attend", (str(meeting.id), presence, "session", str(number)))
        for presence, label in _choose_check_in_labels(tx, meeting, reader, l10n).items()
    ]
    card = l10n.card(
        l10n.words("{session} starts at {hour}", session=name, hour=hour),
        l10n.text("First on the agenda: {items}", items=titles) if titles else None,
        link_button(l10n.words("Join the call"), meeting.link, Style.PRIMARY) if meeting.link else None,
        *check_in_buttons,
        agenda_button,
    )
    status = describe_session_status(tx, meeting, session, l10n, has_moved=has_moved)
    return mark_outdated(card, status, agenda_button) if status else card


def _format_first_items(
    tx: Transaction, meeting: Meeting, session: Session, number: int, l10n: Localizer
) -> str:
    """Returns the titles of a session's first two agenda items, or "" if they are not known."""
    items = list_agenda_items(tx, meeting)
    remaining_items = [item for item in items if item.begun_at is None or item.begun_at >= session.starts_at]
    # The first session begins with the first item. Where a later one resumes is known only if the chair has
    # started items before it.
    is_first_item_known = number == 1 or len(remaining_items) < len(items)
    if not is_first_item_known:
        return ""
    return " · ".join(name_item(tx, item, l10n) for item in remaining_items[:2])


def _choose_check_in_labels(
    tx: Transaction, meeting: Meeting, reader: Member | None, l10n: Localizer
) -> dict[str, str]:
    """Returns the label of each button to check in, by the presence that it records."""
    if reader is not None:
        return {"online": l10n.words("I am here")}
    labels = {"in": l10n.words("In the room")}
    if can_join_online(tx, meeting):
        labels["online"] = l10n.words("Online")
    return labels


def _find_session_position(tx: Transaction, session: Session) -> int:
    """Returns the session's number. A cancelled session gets the number that it would have had."""
    if session.cancelled_at is None:
        return find_session_number(tx, session)
    return 1 + sum(
        other.starts_at < session.starts_at for other in tx.sessions.of_meeting(session.meeting_id)
    )


def render_meeting_outcome(tx: Transaction, meeting: Meeting, member: Member, l10n: Localizer) -> Card | None:
    """Renders a meeting's results and decisions with the reader's action items.

    Returns None if nothing was decided.
    """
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
        *lines[:MAX_LISTED_OUTCOMES],
        *l10n.count_more(len(lines) - MAX_LISTED_OUTCOMES),
        *_render_own_actions(tx, meeting, member, l10n),
        l10n.button("Decisions", "web", "decisions"),
    )


def _describe_result(tx: Transaction, vote: Vote, l10n: Localizer) -> Text:
    pending = () if is_final(vote) else l10n.say("The result is not final yet.")
    result = join_sentences(describe_outcome(tx, vote, l10n), pending)
    question = questions.name_question(vote.rule, l10n)
    # A vote that has endorsed a document gets one sentence in place of its question and result.
    if endorsement := endorsements.describe_passed_endorsement(tx, vote, l10n):
        return l10n.paragraph(*endorsement)
    return l10n.paragraph(question, " ", *result)


def _describe_decision(decision: Entry, l10n: Localizer) -> Text:
    # An outcome is a label such as “Rejected”. A decision to which the room simply agreed has none.
    if format_decision_outcome(decision, l10n):
        return l10n.paragraph(*label_with_outcome(decision, (decision.text,), l10n))
    return l10n.paragraph(Strong(l10n.words("Agreed:")), " ", decision.text)


def _render_own_actions(tx: Transaction, meeting: Meeting, member: Member, l10n: Localizer) -> Iterator[Text]:
    for action in tx.actions.of_meeting(meeting.id):
        if action.member_id == member.id and action.done_at is None:
            day = _to_local_date(action.due_at, member.zone)
            yield l10n.text("Your action item: {text} (due {day}).", text=action.text.rstrip("."), day=day)
