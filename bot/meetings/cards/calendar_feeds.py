"""Builds the events for calendar feeds and files: sessions, calls and a member's deadlines (RULES §3)."""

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

PAST_EVENTS_PERIOD = timedelta(days=400)
"""How long past events stay in a calendar."""
MAX_VOTE_DEADLINES = 200


def list_public_events(tx: Transaction, l10n: Localizer, url: str) -> list[Event]:
    """Returns the sessions of all meetings, without people and links to join. Cancelled ones are marked."""
    return [
        event
        for meeting in _list_recent_meetings(tx)
        for event in list_session_events(tx, meeting, l10n, url, with_link=False)
    ]


def list_member_events(
    tx: Transaction, member: Member, l10n: Localizer, url: str, *, has_member_access: bool
) -> list[Event]:
    """Returns a member's calls and deadlines, and the sessions of the meetings that they have not declined.

    Unless `has_member_access`, which says that they may see what confirmed members see, it returns only the
    public events.
    """
    if not has_member_access:
        return list_public_events(tx, l10n, url)
    events = [
        event
        for meeting in _list_recent_meetings(tx)
        if not has_declined(tx, meeting, member)
        for event in list_session_events(tx, meeting, l10n, url, with_link=True)
    ]
    group_ids = list_call_group_ids(tx, member)
    events += [
        calls.build_calendar_event(tx, call, l10n, url)
        for call in tx.calls.list_ending_after(group_ids, tx.now - PAST_EVENTS_PERIOD)
    ]
    return [
        *events,
        *_list_vote_deadlines(tx, member, l10n, url),
        *_list_action_deadlines(tx, member, l10n, url),
    ]


def _list_recent_meetings(tx: Transaction) -> Iterator[Meeting]:
    return (meeting for meeting in tx.meetings.all() if meeting.ends_at > tx.now - PAST_EVENTS_PERIOD)


def list_session_events(
    tx: Transaction, meeting: Meeting, l10n: Localizer, url: str, *, with_link: bool
) -> list[Event]:
    """Returns an event for each session, including cancelled ones. `with_link` adds the link for joining."""
    numbers = {session.id: number for number, session in number_sessions(tx, meeting)}
    title = l10n.title(meeting)
    sites = tx.sites.of_meeting(meeting.id)
    join_url = meeting.link if with_link else ""

    def build_event(session: Session) -> Event:
        number = numbers.get(session.id)  # a cancelled session has none
        name = sessions.format_session_name(tx, session, number, l10n) if number else session.sitting.title
        if not name and session.cancelled_at and not meeting.cancelled_at:  # the meeting itself takes place
            name = l10n.words("Session")
        return Event(
            uid=session.uid,
            revision=session.revision,
            changed_at=session.changed_at,
            title=title if name in ("", title) else f"{title}: {name}",
            starts_at=session.starts_at,
            ends_at=session.ends_at,
            place=", ".join(list_places(meeting, sites, session)) or join_url,
            description=l10n.words("Join online: {link}", link=join_url) if join_url else "",
            url=f"{url}/meetings/{meeting.id}",
            cancelled=session.cancelled_at is not None,
        )

    return [build_event(session) for session in tx.sessions.of_meeting(meeting.id, with_cancelled=True)]


def _list_vote_deadlines(tx: Transaction, member: Member, l10n: Localizer, url: str) -> Iterator[Event]:
    """Yields the deadlines of the open votes in which the member can vote."""
    for vote, _, _ in list_own_votes(tx, member, MAX_VOTE_DEADLINES):
        if vote.opened_at is None:
            continue
        question = plain(questions.describe_question(vote.rule, l10n))
        extensions = list_extensions(tx, vote)
        yield Event(
            uid=f"vote-{vote.id}-{vote.opened_at:%Y%m%dT%H%M%SZ}",
            revision=len(extensions),
            changed_at=extensions[-1].at if extensions else vote.opened_at,
            title=l10n.words("Vote {number} closes: {question}", number=vote.id, question=question),
            starts_at=vote.closes_at,
            url=f"{url}/votes/{vote.id}",
        )


def _list_action_deadlines(tx: Transaction, member: Member, l10n: Localizer, url: str) -> Iterator[Event]:
    for action in list_own_actions(tx, member):
        yield Event(
            uid=f"action-{action.id}-{action.given_at:%Y%m%dT%H%M%SZ}",
            revision=0,
            changed_at=action.given_at,
            title=l10n.words("Action item due: {text}", text=action.text),
            starts_at=action.due_at,
            url=f"{url}/chat",
        )


def list_meeting_events(ctx: RenderContext, meeting_id: int) -> list[Event]:
    """Returns the events of a meeting for a private message, with the link for joining."""
    return list_session_events(ctx.tx, read_meeting(ctx.tx, meeting_id), ctx.l10n, ctx.url, with_link=True)
