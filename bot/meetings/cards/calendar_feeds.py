"""Events in calendars: sessions of meetings, and deadlines of a member (RULES §3)."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import timedelta

from bot.domain.calendar_events import Event
from bot.domain.meetings.meetings import Meeting
from bot.domain.meetings.sessions import Session, list_places
from bot.domain.people.people import Member
from bot.facts.calls import list_call_group_ids
from bot.facts.meetings import has_declined, number_sessions, read_meeting
from bot.facts.to_do import list_own_actions, list_own_votes
from bot.facts.votes import list_extensions
from bot.groups.cards import calls
from bot.meetings.cards import sessions
from bot.notifications.notification import RenderContext
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.views import plain
from bot.votes.cards import questions

KEPT = timedelta(days=400)
"""How long past events stay in a calendar."""
MOST_VOTES = 200


def list_public(tx: Transaction, l10n: Localizer, url: str) -> list[Event]:
    """The sessions of all global meetings, without people and links. Cancelled ones are marked."""
    return [
        event for meeting in _list_recent(tx) for event in list_events(tx, meeting, l10n, url, link=False)
    ]


def list_own(tx: Transaction, member: Member, l10n: Localizer, url: str, *, sees: bool) -> list[Event]:
    """The sessions that they may attend, their calls and deadlines. Without `sees`, only public events."""
    if not sees:
        return list_public(tx, l10n, url)
    events = [
        event
        for meeting in _list_recent(tx)
        if not has_declined(tx, meeting, member)
        for event in list_events(tx, meeting, l10n, url, link=True)
    ]
    groups = list_call_group_ids(tx, member)
    events += [
        calls.build_calendar_event(tx, call, l10n, url)
        for call in tx.calls.list_ending_after(groups, tx.now - KEPT)
    ]
    return [*events, *_list_votes(tx, member, l10n, url), *_list_actions(tx, member, l10n, url)]


def _list_recent(tx: Transaction) -> Iterator[Meeting]:
    return (meeting for meeting in tx.meetings.all() if meeting.ends_at > tx.now - KEPT)


def list_events(tx: Transaction, meeting: Meeting, l10n: Localizer, url: str, *, link: bool) -> list[Event]:
    """An event for each session, with the link for taking part if `link` is set."""
    numbers = {session.id: number for number, session in number_sessions(tx, meeting)}
    title = l10n.title(meeting)
    sites = tx.sites.of_meeting(meeting.id)
    online = meeting.link if link else ""

    def build_event(session: Session) -> Event:
        number = numbers.get(session.id)
        name = sessions.name_session(tx, session, number, l10n) if number else session.sitting.title
        if not name and session.dropped_at and not meeting.dropped_at:  # the meeting itself takes place
            name = l10n.words("Session")
        return Event(
            session.uid,
            session.revision,
            session.changed_at,
            title if name in ("", title) else f"{title}: {name}",
            session.starts_at,
            session.ends_at,
            ", ".join(list_places(meeting, sites, session)) or online,
            l10n.words("Join online: {link}", link=online) if online else "",
            f"{url}/meetings/{meeting.id}",
            session.dropped_at is not None,
        )

    return [build_event(session) for session in tx.sessions.of_meeting(meeting.id, with_cancelled=True)]


def _list_votes(tx: Transaction, member: Member, l10n: Localizer, url: str) -> Iterator[Event]:
    """The closes of open votes in which the member can vote."""
    for vote, _, _ in list_own_votes(tx, member, MOST_VOTES):
        if vote.opened_at is None:
            continue
        question = plain(questions.describe_question(vote.rule, l10n))
        extended = list_extensions(tx, vote)
        yield Event(
            f"vote-{vote.id}-{vote.opened_at:%Y%m%dT%H%M%SZ}",
            len(extended),
            extended[-1].at if extended else vote.opened_at,
            l10n.words("Vote {number} closes: {question}", number=vote.id, question=question),
            vote.closes_at,
            url=f"{url}/votes/{vote.id}",
        )


def _list_actions(tx: Transaction, member: Member, l10n: Localizer, url: str) -> Iterator[Event]:
    for action in list_own_actions(tx, member):
        yield Event(
            f"action-{action.id}-{action.given_at:%Y%m%dT%H%M%SZ}",
            0,
            action.given_at,
            l10n.words("Action item due: {text}", text=action.text),
            action.due_at,
            url=f"{url}/chat",
        )


def list_meeting_events(ctx: RenderContext, meeting_id: int) -> list[Event]:
    """The events of a meeting for a private message, with the link for taking part."""
    return list_events(ctx.tx, read_meeting(ctx.tx, meeting_id), ctx.l10n, ctx.url, link=True)
