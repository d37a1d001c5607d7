"""The message that says what has changed about a meeting, for one reader or for a channel."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from datetime import datetime

from bot.domain.expecting import expect
from bot.domain.keys import Key
from bot.domain.meetings.meetings import Meeting, shift_instant
from bot.domain.meetings.sessions import Session, is_named_in, list_places
from bot.domain.people.people import Member
from bot.facts.calendar_buttons import offer_calendar
from bot.facts.changes import Facts, find_outdated
from bot.facts.meeting_changes import Fact, affects_travel, collect_facts
from bot.facts.meetings import find_own_answer, list_unopened_votes, read_meeting
from bot.meetings.cards.meetings import render_line, render_times
from bot.meetings.cards.rescheduling import describe_cancelled, describe_moved, name_with_meeting
from bot.meetings.cards.sign_ups import render_registration
from bot.phrases import Speech
from bot.ports import Transaction
from bot.views import Button, Card, Element, Link, Strong, Style, Text, link_button

MOST_SESSIONS = 5
"""How many changed sessions to name. The others are behind the button."""

News = tuple[str, Text]
"""One change: the title of a message that begins with it, and its sentence."""


def render_change(
    tx: Transaction, meeting: Meeting, heard: Facts, reader: Member | None, speech: Speech
) -> Card | None:
    """What differs from the heard facts; None if nothing does. A channel has no `reader`."""
    if meeting.dropped_at:
        return _render_cancellation(tx, meeting, heard, reader, speech) if Fact.CANCELLED in heard else None
    changed = find_outdated(heard, collect_facts(tx, meeting))
    sessions = [*_describe_sessions(tx, meeting, changed, speech)]
    if meeting.ends_at <= tx.now:
        is_about_end = meeting.adjourned_at and sessions and Fact.START not in changed
        return _render_early_end(meeting, sessions, speech) if is_about_end else None
    start = [*_describe_start(meeting, changed, speech)]
    sites = [*_describe_sites(tx, meeting, changed, speech)]
    news = [
        *start,
        *sites,
        *sessions[:MOST_SESSIONS],
        *_describe_end(meeting, changed, speech),
        *_describe_link(meeting, changed, reader, speech),
    ]
    if not news:
        return None
    title = speech.words("New date and place for the meeting") if start and sites else news[0][0]
    body: list[Element] = [sentence for _, sentence in news]
    body += speech.count_more(len(sessions) - MOST_SESSIONS)
    if reader and affects_travel(changed):
        body += _render_own_part(tx, meeting, changed, reader, speech)
        return speech.card(title, *body, _build_button(meeting, speech))
    calendar = offer_calendar(meeting, tx.now, speech) if reader and sessions else None
    return speech.card(title, *body, calendar, _build_button(meeting, speech))


def _render_early_end(meeting: Meeting, sessions: Sequence[News], speech: Speech) -> Card:
    return speech.card(
        speech.words("The meeting has ended"),
        *(sentence for _, sentence in sessions[:MOST_SESSIONS]),
        *speech.count_more(len(sessions) - MOST_SESSIONS),
        _build_button(meeting, speech),
    )


def render_current(meeting: Meeting, speech: Speech) -> Card:
    """What a message shows once its news is out of date: the times, and whether the meeting is cancelled."""
    times = render_times(meeting, speech)
    return speech.card(speech.title(meeting), *times, _build_button(meeting, speech))


def render_invited_change(
    tx: Transaction, meeting: Meeting, heard: Facts, speech: Speech, invitation: str
) -> Card | None:
    """For somebody who has never come: what a channel reads, with their invitation as the only button."""
    card = render_change(tx, meeting, heard, None, speech)
    if card is None:
        return None
    sentences = (part for part in card.body if isinstance(part, Text))
    button = link_button(speech.words("See the meeting"), f"{invitation}/meetings/{meeting.id}")
    return speech.card(card.title, *sentences, button)


def render_channel_change(tx: Transaction, change_id: int, speech: Speech) -> Card | None:
    change = tx.meeting_changes.get(change_id)
    if change is None:
        return None
    meeting = read_meeting(tx, change.meeting_id)
    return render_change(tx, meeting, change.heard, None, speech) or render_current(meeting, speech)


def _render_cancellation(
    tx: Transaction, meeting: Meeting, heard: Facts, reader: Member | None, speech: Speech
) -> Card:
    was = datetime.fromisoformat(heard[Fact.START]) if Fact.START in heard else meeting.starts_at
    name = Strong(speech.title(meeting))
    body: list[Element] = [speech.text("{meeting} is cancelled. It was to begin {at}.", meeting=name, at=was)]
    may_read_reason = reader is not None and reader.is_in_community
    if may_read_reason and (reason := tx.log.find_reason("meeting-dropped", Key.MEETING.of(meeting.id))):
        body.append(speech.text("Reason: {reason}", reason=reason))
    title = speech.words("The meeting is cancelled")
    following = _find_following(tx, meeting)
    if following is None:
        return speech.card(title, *body)
    body += [speech.text("The next one:"), render_line(following, speech)]
    return speech.card(title, *body, speech.button("See the next meeting", "meeting", str(following.id)))


def _find_following(tx: Transaction, cancelled: Meeting) -> Meeting | None:
    """The next meeting at the time of the cancellation, so that later ones do not change its message."""
    since = expect(cancelled.dropped_at)
    later = (one for one in tx.meetings.all() if one.dropped_at is None and one.ends_at > since)
    return min(later, key=lambda one: one.starts_at, default=None)


def _build_button(meeting: Meeting, speech: Speech) -> Button:
    return speech.button("See the meeting", "meeting", str(meeting.id))


def _describe_start(meeting: Meeting, changed: Facts, speech: Speech) -> Iterator[News]:
    if Fact.START in changed:
        was = datetime.fromisoformat(changed[Fact.START])
        moved = describe_moved(speech.title(meeting), was, meeting.starts_at, speech)
        yield speech.words("New date for the meeting"), moved


def _describe_end(meeting: Meeting, changed: Facts, speech: Speech) -> Iterator[News]:
    if Fact.LAST_DAY in changed and Fact.START not in changed:
        ends = speech.text("{meeting} now ends {at}.", meeting=meeting, at=meeting.ends_at)
        yield speech.words("The meeting ends on another day"), ends


def _describe_sites(tx: Transaction, meeting: Meeting, changed: Facts, speech: Speech) -> Iterator[News]:
    current = tx.sites.of_meeting(meeting.id)
    zones = {site.name: site.zone for site in current}
    places = list_places(meeting, current)
    earlier = dict(Fact.SITE.select(changed))
    left = dict.fromkeys((changed.get(Fact.PLACE, ""), *earlier))
    gone = [name for name in left if name and name not in zones and not is_named_in(name, meeting.place)]
    title = speech.words("The place of the meeting has changed")
    has_new_place = Fact.PLACE in changed and bool(meeting.place)
    if has_new_place or "" in earlier.values():
        sites = Strong(", ".join(places))
        if not (gone or changed.get(Fact.PLACE)) and has_new_place:
            title = speech.words("The meeting has a place")
        yield (
            title if gone or has_new_place else speech.words("The meeting has a new site"),
            speech.text("{meeting} now takes place in {sites}.", meeting=meeting, sites=sites),
        )
    if gone:
        sites = Strong(", ".join(gone))
        yield title, speech.text("{meeting} no longer takes place in {sites}.", meeting=meeting, sites=sites)
    for name, was in earlier.items():
        if was and name in zones:
            moved = speech.text(
                "The time zone of {site} is {zone}, not {was}.", site=Strong(name), zone=zones[name], was=was
            )
            yield title, moved


def _describe_sessions(tx: Transaction, meeting: Meeting, changed: Facts, speech: Speech) -> Iterator[News]:
    for session in tx.sessions.of_meeting(meeting.id, dropped=True):
        heard = changed.get(Fact.SESSION.of(session.id))
        was = datetime.fromisoformat(heard) if heard else session.starts_at
        if max(was, session.ends_at) <= tx.now:
            continue
        if heard == "":
            name = Strong(name_with_meeting(tx, session, speech))
            added = speech.text("{name} is new and begins {at}.", name=name, at=session.starts_at)
            yield speech.words("The meeting has a new session"), added
        elif heard and session.dropped_at:
            loss = describe_cancelled(name_with_meeting(tx, session, speech), was, speech)
            yield speech.words("A session is cancelled"), loss
        elif heard and not _has_moved_along(session, was, meeting, changed):
            moved = describe_moved(name_with_meeting(tx, session, speech), was, session.starts_at, speech)
            yield speech.words("A session has a new time"), moved
        if Fact.SESSION_SITES.of(session.id) in changed and not session.dropped_at:
            yield from _describe_session_sites(tx, session, speech)


def _has_moved_along(session: Session, was: datetime, meeting: Meeting, changed: Facts) -> bool:
    """Whether the meeting's new start says everything about a session's new time."""
    if Fact.START not in changed:
        return False
    start = datetime.fromisoformat(changed[Fact.START])
    return shift_instant(was, meeting.zone, start, meeting.starts_at) == session.starts_at


def _describe_session_sites(tx: Transaction, session: Session, speech: Speech) -> Iterator[News]:
    sites = [site.name for site in tx.sites.of_meeting(session.meeting_id) if session.takes_place_at(site)]
    if sites:
        name = Strong(name_with_meeting(tx, session, speech))
        moved = speech.text("{meeting} now takes place in {sites}.", meeting=name, sites=", ".join(sites))
        yield speech.words("A session has a new place"), moved


def _describe_link(meeting: Meeting, changed: Facts, reader: Member | None, speech: Speech) -> Iterator[News]:
    if Fact.LINK not in changed:
        return
    title = speech.words("New link for {meeting}", meeting=meeting)
    if not meeting.link:
        yield speech.title(meeting), speech.text("The link is no longer valid.")
    elif reader:
        yield title, speech.text("Join online: {link}", link=Link(meeting.link, meeting.link))
    else:
        yield title, speech.text("The link has changed. Members find it with the meeting.")


def _render_own_part(
    tx: Transaction, meeting: Meeting, changed: Facts, reader: Member, speech: Speech
) -> Iterator[Element]:
    """What a new date or place means for the reader, with buttons to answer again."""
    drafts = [str(vote.id) for vote in list_unopened_votes(tx, meeting) if vote.mover_id == reader.id]
    if drafts and Fact.START in changed:
        yield speech.text(
            "Your drafts for it: {numbers}. What opens with the meeting opens on the new date.",
            numbers=", ".join(drafts),
        )
    yield from render_registration(tx, reader, meeting, speech)
    if find_own_answer(tx, meeting, reader):
        yield speech.text("Your answer stays valid until you change it.", Style.MUTED)
