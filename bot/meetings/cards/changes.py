"""The message that says what has changed about a meeting, for one reader or for a channel."""

from __future__ import annotations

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
from bot.meetings.cards.meetings import render_line, render_times
from bot.meetings.cards.rescheduling import describe_cancelled, describe_moved, name_with_meeting
from bot.meetings.cards.sign_ups import render_registration
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.views import Button, Card, Element, Link, Strong, Style, Text, link_button

MOST_SESSIONS = 5
"""How many changed sessions to name. The others are behind the button."""

News = tuple[str, Text]
"""One change: the title of a message that begins with it, and its sentence."""


def render_change(
    tx: Transaction, meeting: Meeting, heard: Facts, reader: Member | None, l10n: Localizer
) -> Card | None:
    """What differs from the heard facts; None if nothing does. A channel has no `reader`."""
    if meeting.dropped_at:
        return _render_cancellation(tx, meeting, heard, reader, l10n) if Fact.CANCELLED in heard else None
    changed = find_outdated_facts(heard, collect_meeting_facts(tx, meeting))
    sessions = [*_describe_sessions(tx, meeting, changed, l10n)]
    if meeting.ends_at <= tx.now:
        is_about_end = meeting.adjourned_at and sessions and Fact.START not in changed
        return _render_early_end(meeting, sessions, l10n) if is_about_end else None
    start = [*_describe_start(meeting, changed, l10n)]
    sites = [*_describe_sites(tx, meeting, changed, l10n)]
    news = [
        *start,
        *sites,
        *sessions[:MOST_SESSIONS],
        *_describe_end(meeting, changed, l10n),
        *_describe_link(meeting, changed, reader, l10n),
    ]
    if not news:
        return None
    title = l10n.words("New date and location for the meeting") if start and sites else news[0][0]
    body: list[Element] = [sentence for _, sentence in news]
    body += l10n.count_more(len(sessions) - MOST_SESSIONS)
    if reader and affects_travel(changed):
        body += _render_own_part(tx, meeting, changed, reader, l10n)
        return l10n.card(title, *body, _build_button(meeting, l10n))
    calendar = add_to_calendar_button(meeting, tx.now, l10n) if reader and sessions else None
    return l10n.card(title, *body, calendar, _build_button(meeting, l10n))


def _render_early_end(meeting: Meeting, sessions: Sequence[News], l10n: Localizer) -> Card:
    return l10n.card(
        l10n.words("The meeting has ended"),
        *(sentence for _, sentence in sessions[:MOST_SESSIONS]),
        *l10n.count_more(len(sessions) - MOST_SESSIONS),
        _build_button(meeting, l10n),
    )


def render_current(meeting: Meeting, l10n: Localizer) -> Card:
    """What a message shows once its news is out of date: the times, and whether the meeting is cancelled."""
    times = render_times(meeting, l10n)
    return l10n.card(l10n.title(meeting), *times, _build_button(meeting, l10n))


def render_invited_change(
    tx: Transaction, meeting: Meeting, heard: Facts, l10n: Localizer, invitation: str
) -> Card | None:
    """For somebody who has never come: what a channel reads, with their invitation as the only button."""
    card = render_change(tx, meeting, heard, None, l10n)
    if card is None:
        return None
    sentences = (part for part in card.body if isinstance(part, Text))
    button = link_button(l10n.words("View meeting"), f"{invitation}/meetings/{meeting.id}")
    return l10n.card(card.title, *sentences, button)


def render_channel_change(tx: Transaction, change_id: int, l10n: Localizer) -> Card | None:
    change = tx.meeting_changes.get(change_id)
    if change is None:
        return None
    meeting = read_meeting(tx, change.meeting_id)
    return render_change(tx, meeting, change.heard, None, l10n) or render_current(meeting, l10n)


def _render_cancellation(
    tx: Transaction, meeting: Meeting, heard: Facts, reader: Member | None, l10n: Localizer
) -> Card:
    was = datetime.fromisoformat(heard[Fact.START]) if Fact.START in heard else meeting.starts_at
    name = Strong(l10n.title(meeting))
    body: list[Element] = [
        l10n.text("{meeting} has been cancelled. It was due to start on {at}.", meeting=name, at=was)
    ]
    may_read_reason = reader is not None and reader.is_in_community
    if may_read_reason and (reason := tx.log.find_reason("meeting-dropped", Key.MEETING.of(meeting.id))):
        body.append(l10n.text("Reason: {reason}", reason=reason))
    title = l10n.words("The meeting has been cancelled")
    following = _find_following(tx, meeting)
    if following is None:
        return l10n.card(title, *body)
    body += [l10n.text("Next meeting:"), render_line(following, l10n)]
    return l10n.card(title, *body, l10n.button("View next meeting", "meeting", str(following.id)))


def _find_following(tx: Transaction, cancelled: Meeting) -> Meeting | None:
    """The next meeting at the time of the cancellation, so that later ones do not change its message."""
    since = expect(cancelled.dropped_at)
    later = (one for one in tx.meetings.all() if one.dropped_at is None and one.ends_at > since)
    return min(later, key=lambda one: one.starts_at, default=None)


def _build_button(meeting: Meeting, l10n: Localizer) -> Button:
    return l10n.button("View meeting", "meeting", str(meeting.id))


def _describe_start(meeting: Meeting, changed: Facts, l10n: Localizer) -> Iterator[News]:
    if Fact.START in changed:
        was = datetime.fromisoformat(changed[Fact.START])
        moved = describe_moved(l10n.title(meeting), was, meeting.starts_at, l10n)
        yield l10n.words("New date for the meeting"), moved


def _describe_end(meeting: Meeting, changed: Facts, l10n: Localizer) -> Iterator[News]:
    if Fact.LAST_DAY in changed and Fact.START not in changed:
        ends = l10n.text("{meeting} now ends on {at}.", meeting=meeting, at=meeting.ends_at)
        yield l10n.words("The meeting’s end date has changed"), ends


def _describe_sites(tx: Transaction, meeting: Meeting, changed: Facts, l10n: Localizer) -> Iterator[News]:
    current = tx.sites.of_meeting(meeting.id)
    zones = {site.name: site.zone for site in current}
    places = list_places(meeting, current)
    earlier = dict(Fact.SITE.select(changed))
    left = dict.fromkeys((changed.get(Fact.PLACE, ""), *earlier))
    gone = [name for name in left if name and name not in zones and not is_named_in(name, meeting.place)]
    title = l10n.words("The meeting location has changed")
    has_new_place = Fact.PLACE in changed and bool(meeting.place)
    if has_new_place or "" in earlier.values():
        sites = Strong(", ".join(places))
        if not (gone or changed.get(Fact.PLACE)) and has_new_place:
            title = l10n.words("The meeting location has been set")
        yield (
            title if gone or has_new_place else l10n.words("A venue has been added to the meeting"),
            l10n.text("{meeting} will now take place in {sites}.", meeting=meeting, sites=sites),
        )
    if gone:
        sites = Strong(", ".join(gone))
        yield (
            title,
            l10n.text("{meeting} will no longer take place in {sites}.", meeting=meeting, sites=sites),
        )
    for name, was in earlier.items():
        if was and name in zones:
            moved = l10n.text(
                "The time zone for {site} has changed from {was} to {zone}.",
                site=Strong(name),
                zone=zones[name],
                was=was,
            )
            yield title, moved


def _describe_sessions(tx: Transaction, meeting: Meeting, changed: Facts, l10n: Localizer) -> Iterator[News]:
    for session in tx.sessions.of_meeting(meeting.id, with_cancelled=True):
        heard = changed.get(Fact.SESSION.of(session.id))
        was = datetime.fromisoformat(heard) if heard else session.starts_at
        if max(was, session.ends_at) <= tx.now:
            continue
        if heard == "":
            name = Strong(name_with_meeting(tx, session, l10n))
            added = l10n.text("New session: {name}, starting on {at}.", name=name, at=session.starts_at)
            yield l10n.words("A session has been added to the meeting"), added
        elif heard and session.dropped_at:
            loss = describe_cancelled(name_with_meeting(tx, session, l10n), was, l10n)
            yield l10n.words("A session has been cancelled"), loss
        elif heard and not _has_moved_along(session, was, meeting, changed):
            moved = describe_moved(name_with_meeting(tx, session, l10n), was, session.starts_at, l10n)
            yield l10n.words("A session has been rescheduled"), moved
        if Fact.SESSION_SITES.of(session.id) in changed and not session.dropped_at:
            yield from _describe_session_sites(tx, session, l10n)


def _has_moved_along(session: Session, was: datetime, meeting: Meeting, changed: Facts) -> bool:
    """Whether the meeting's new start says everything about a session's new time."""
    if Fact.START not in changed:
        return False
    start = datetime.fromisoformat(changed[Fact.START])
    return shift_instant(was, meeting.zone, start, meeting.starts_at) == session.starts_at


def _describe_session_sites(tx: Transaction, session: Session, l10n: Localizer) -> Iterator[News]:
    sites = [site.name for site in tx.sites.of_meeting(session.meeting_id) if session.takes_place_at(site)]
    if sites:
        name = Strong(name_with_meeting(tx, session, l10n))
        moved = l10n.text("{meeting} will now take place in {sites}.", meeting=name, sites=", ".join(sites))
        yield l10n.words("The venue for a session has changed"), moved


def _describe_link(
    meeting: Meeting, changed: Facts, reader: Member | None, l10n: Localizer
) -> Iterator[News]:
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
    """What a new date or place means for the reader, with buttons to answer again."""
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
