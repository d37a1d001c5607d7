"""Renders the message that says what has changed about a meeting, for one reader or for a channel.

`Facts` maps names such as "start", "site:Rome" and "session:7" to texts. `old_facts` has the values that the
reader received, and `changed` has those of them that are out of date. Both have the old values, and "" means
that the thing did not exist.

A meeting has a location (`place`), which is a free text such as “FAO, Rome”, and can also have venues
(“sites”). The value of a venue's fact is its time zone, and that of a session's fact is its start. A change
“affects travel” if it concerns the date or the location.
"""

from collections.abc import Iterator, Sequence
from datetime import datetime

from bot.domain.expecting import expect
from bot.domain.keys import Key
from bot.domain.meetings.meetings import Meeting, shift_instant
from bot.domain.meetings.sessions import Session, is_named_in, list_places
from bot.domain.people.people import Member
from bot.facts.calendar_buttons import add_to_calendar_button
from bot.facts.changes import Facts, find_outdated_facts
from bot.facts.meeting_changes import Fact, affects_travel, collect_meeting_facts
from bot.facts.meetings import find_own_answer, list_unopened_votes, read_meeting
from bot.meetings.cards.meetings import render_meeting_line, render_meeting_times
from bot.meetings.cards.rescheduling import (
    describe_cancelled_session,
    describe_completed_move,
    format_session_with_meeting,
)
from bot.meetings.cards.sign_ups import render_registration
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.views import Button, Card, Element, Link, Strong, Style, Text, link_button

MAX_LISTED_SESSIONS = 5
"""How many changed sessions to name. The others are behind the button."""

ChangeLine = tuple[str, Text]
"""One change: the title that the message gets if this change is its first, and the sentence about it."""


def render_meeting_change(
    tx: Transaction, meeting: Meeting, old_facts: Facts, reader: Member | None, l10n: Localizer
) -> Card | None:
    """Renders what differs from `old_facts`, or returns None if nothing does. A channel has no `reader`."""
    if meeting.cancelled_at:
        is_news = Fact.CANCELLED in old_facts
        return _render_cancellation(tx, meeting, old_facts, reader, l10n) if is_news else None
    changed = find_outdated_facts(old_facts, collect_meeting_facts(tx, meeting))
    session_changes = [*_describe_sessions(tx, meeting, changed, l10n)]
    if meeting.ends_at <= tx.now:
        # Once a meeting is over, the only news is that it was ended early (`adjourned_at`), which has changed
        # its sessions.
        has_ended_early = meeting.adjourned_at and session_changes and Fact.START not in changed
        return _render_early_end(meeting, session_changes, l10n) if has_ended_early else None
    start_changes = [*_describe_start(meeting, changed, l10n)]
    site_changes = [*_describe_sites(tx, meeting, changed, l10n)]
    changes = [
        *start_changes,
        *site_changes,
        *session_changes[:MAX_LISTED_SESSIONS],
        *_describe_end(meeting, changed, l10n),
        *_describe_link(meeting, changed, reader, l10n),
    ]
    if not changes:
        return None
    if start_changes and site_changes:
        title = l10n.words("New date and location for the meeting")
    else:
        title, _ = changes[0]
    body: list[Element] = [sentence for _, sentence in changes]
    body += l10n.count_more(len(session_changes) - MAX_LISTED_SESSIONS)
    if reader and affects_travel(changed):
        body += _render_own_part(tx, meeting, changed, reader, l10n)
        return l10n.card(title, *body, _view_meeting_button(meeting, l10n))
    calendar_button = add_to_calendar_button(meeting, tx.now, l10n) if reader and session_changes else None
    return l10n.card(title, *body, calendar_button, _view_meeting_button(meeting, l10n))


def _render_early_end(meeting: Meeting, sessions: Sequence[ChangeLine], l10n: Localizer) -> Card:
    return l10n.card(
        l10n.words("The meeting has ended"),
        *(sentence for _, sentence in sessions[:MAX_LISTED_SESSIONS]),
        *l10n.count_more(len(sessions) - MAX_LISTED_SESSIONS),
        _view_meeting_button(meeting, l10n),
    )


def render_current_times(meeting: Meeting, l10n: Localizer) -> Card:
    """Renders a message whose change is out of date: the meeting's times, and whether it is cancelled."""
    times = render_meeting_times(meeting, l10n)
    return l10n.card(l10n.title(meeting), *times, _view_meeting_button(meeting, l10n))


def render_invited_change(
    tx: Transaction, meeting: Meeting, old_facts: Facts, l10n: Localizer, invitation_url: str
) -> Card | None:
    """Renders the change for somebody who has not accepted their invitation yet.

    It has the text for a channel, and their invitation as the only button.
    """
    card = render_meeting_change(tx, meeting, old_facts, reader=None, l10n=l10n)
    if card is None:
        return None
    sentences = (part for part in card.body if isinstance(part, Text))
    button = link_button(l10n.words("View meeting"), f"{invitation_url}/meetings/{meeting.id}")
    return l10n.card(card.title, *sentences, button)


def render_channel_change(tx: Transaction, change_id: int, l10n: Localizer) -> Card | None:
    """Renders a stored change for a channel."""
    change = tx.meeting_changes.get(change_id)
    if change is None:
        return None
    meeting = read_meeting(tx, change.meeting_id)
    card = render_meeting_change(tx, meeting, old_facts=change.old_facts, reader=None, l10n=l10n)
    return card or render_current_times(meeting, l10n)


def _render_cancellation(
    tx: Transaction, meeting: Meeting, old_facts: Facts, reader: Member | None, l10n: Localizer
) -> Card:
    old_start = (
        datetime.fromisoformat(old_facts[Fact.START]) if Fact.START in old_facts else meeting.starts_at
    )
    name = Strong(l10n.title(meeting))
    body: list[Element] = [
        l10n.text("{meeting} has been cancelled. It was due to start on {at}.", meeting=name, at=old_start)
    ]
    if reader is not None and reader.is_in_community:
        reason = tx.log.find_reason("meeting-dropped", Key.MEETING.of(meeting.id))
        if reason:
            body.append(l10n.text("Reason: {reason}", reason=reason))
    title = l10n.words("The meeting has been cancelled")
    next_meeting = _find_next_meeting(tx, meeting)
    if next_meeting is None:
        return l10n.card(title, *body)
    body += [l10n.text("Next meeting:"), render_meeting_line(next_meeting, l10n)]
    return l10n.card(title, *body, l10n.button("View next meeting", "meeting", str(next_meeting.id)))


def _find_next_meeting(tx: Transaction, cancelled: Meeting) -> Meeting | None:
    """Returns the meeting that was next at the time of the cancellation, to keep the message stable."""
    cancelled_at = expect(cancelled.cancelled_at)
    later_meetings = (
        meeting
        for meeting in tx.meetings.all()
        if meeting.cancelled_at is None and meeting.ends_at > cancelled_at
    )
    return min(later_meetings, key=lambda meeting: meeting.starts_at, default=None)


def _view_meeting_button(meeting: Meeting, l10n: Localizer) -> Button:
    return l10n.button("View meeting", "meeting", str(meeting.id))


def _describe_start(meeting: Meeting, changed: Facts, l10n: Localizer) -> Iterator[ChangeLine]:
    if Fact.START in changed:
        old_start = datetime.fromisoformat(changed[Fact.START])
        sentence = describe_completed_move(l10n.title(meeting), old_start, meeting.starts_at, l10n)
        yield l10n.words("New date for the meeting"), sentence


def _describe_end(meeting: Meeting, changed: Facts, l10n: Localizer) -> Iterator[ChangeLine]:
    if Fact.LAST_DAY in changed and Fact.START not in changed:
        sentence = l10n.text("{meeting} now ends on {at}.", meeting=meeting, at=meeting.ends_at)
        yield l10n.words("The meeting’s end date has changed"), sentence


def _describe_sites(
    tx: Transaction, meeting: Meeting, changed: Facts, l10n: Localizer
) -> Iterator[ChangeLine]:
    """Yields the changes of the location and the venues, in up to three kinds of sentence.

    They say where the meeting now takes place, where it no longer does, and which venues have a new time
    zone.
    """
    current_sites = tx.sites.of_meeting(meeting.id)
    current_zones = {site.name: site.zone for site in current_sites}
    old_zones = dict(Fact.SITE.select(changed))  # of the venues that have changed, by name
    old_place = changed.get(Fact.PLACE, "")
    old_names = dict.fromkeys((old_place, *old_zones))  # without duplicates
    # An old name is not removed if it is still a venue, or is part of the new location.
    removed_names = [
        name
        for name in old_names
        if name and name not in current_zones and not is_named_in(name, meeting.place)
    ]
    has_new_place = Fact.PLACE in changed and bool(meeting.place)
    # A venue that did not exist had no time zone.
    has_new_venue = "" in old_zones.values()
    if has_new_place and not old_place and not removed_names:
        title = l10n.words("The meeting location has been set")
    else:
        title = l10n.words("The meeting location has changed")

    if has_new_place or has_new_venue:
        places = Strong(", ".join(list_places(meeting, current_sites)))
        added_sentence = l10n.text("{meeting} will now take place in {sites}.", meeting=meeting, sites=places)
        if has_new_place or removed_names:
            yield title, added_sentence
        else:
            yield l10n.words("A venue has been added to the meeting"), added_sentence
    if removed_names:
        names = Strong(", ".join(removed_names))
        removed_sentence = l10n.text(
            "{meeting} will no longer take place in {sites}.", meeting=meeting, sites=names
        )
        yield title, removed_sentence
    for name, old_zone in old_zones.items():
        if old_zone and name in current_zones:
            sentence = l10n.text(
                "The time zone for {site} has changed from {was} to {zone}.",
                site=Strong(name),
                zone=current_zones[name],
                was=old_zone,
            )
            yield title, sentence


def _describe_sessions(
    tx: Transaction, meeting: Meeting, changed: Facts, l10n: Localizer
) -> Iterator[ChangeLine]:
    """Yields the sessions that were added, cancelled, moved or given other venues, unless they are past."""
    for session in tx.sessions.of_meeting(meeting.id, with_cancelled=True):
        # This is None if the session's start is unchanged, and "" if the session is new.
        old_value = changed.get(Fact.SESSION.of(session.id))
        old_start = datetime.fromisoformat(old_value) if old_value else session.starts_at
        if max(old_start, session.ends_at) <= tx.now:
            continue
        if old_value == "":
            name = format_session_with_meeting(tx, session, l10n)
            added = l10n.text(
                "New session: {name}, starting on {at}.", name=Strong(name), at=session.starts_at
            )
            yield l10n.words("A session has been added to the meeting"), added
        elif old_value and session.cancelled_at:
            name = format_session_with_meeting(tx, session, l10n)
            cancelled = describe_cancelled_session(name, old_start, l10n)
            yield l10n.words("A session has been cancelled"), cancelled
        elif old_value and not _has_moved_with_meeting(session, old_start, meeting, changed):
            name = format_session_with_meeting(tx, session, l10n)
            moved = describe_completed_move(name, old_start, session.starts_at, l10n)
            yield l10n.words("A session has been rescheduled"), moved
        if Fact.SESSION_SITES.of(session.id) in changed and not session.cancelled_at:
            yield from _describe_session_sites(tx, session, l10n)


def _has_moved_with_meeting(session: Session, old_start: datetime, meeting: Meeting, changed: Facts) -> bool:
    """Whether a session has only moved together with its meeting, so that it needs no sentence of its own."""
    if Fact.START not in changed:
        return False
    old_meeting_start = datetime.fromisoformat(changed[Fact.START])
    return shift_instant(old_start, meeting.zone, old_meeting_start, meeting.starts_at) == session.starts_at


def _describe_session_sites(tx: Transaction, session: Session, l10n: Localizer) -> Iterator[ChangeLine]:
    sites = [site.name for site in tx.sites.of_meeting(session.meeting_id) if session.takes_place_at(site)]
    if sites:
        name = Strong(format_session_with_meeting(tx, session, l10n))
        moved = l10n.text("{meeting} will now take place in {sites}.", meeting=name, sites=", ".join(sites))
        yield l10n.words("The venue for a session has changed"), moved


def _describe_link(
    meeting: Meeting, changed: Facts, reader: Member | None, l10n: Localizer
) -> Iterator[ChangeLine]:
    if Fact.LINK not in changed:
        return
    title = l10n.words("New link for {meeting}", meeting=meeting)
    if not meeting.link:
        yield l10n.title(meeting), l10n.text("The link to join the meeting online is no longer valid.")
    elif reader:
        yield title, l10n.text("Join online: {link}", link=Link(meeting.link, meeting.link))
    else:
        yield title, l10n.text("The link has changed. Members can find the new link in the meeting details.")


def _render_own_part(
    tx: Transaction, meeting: Meeting, changed: Facts, reader: Member, l10n: Localizer
) -> Iterator[Element]:
    """Renders what a new date or location means for the reader, with buttons to answer again."""
    drafts = [str(vote.id) for vote in list_unopened_votes(tx, meeting) if vote.mover_id == reader.id]
    if drafts and Fact.START in changed:
        yield l10n.text(
            "Your draft votes for this meeting: {numbers}. "
            "Votes that are set to open with the meeting will open on the new date.",
            numbers=", ".join(drafts),
        )
    yield from render_registration(tx, reader, meeting, l10n)
    if find_own_answer(tx, meeting, reader):
        yield l10n.text("Your response still applies unless you change it.", Style.MUTED)
