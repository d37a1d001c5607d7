"""Questions about the briefing of a meeting: what is in it, and when it is sent."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from operator import attrgetter

from bot.domain.elections.elections import Election, ElectionState
from bot.domain.groups.groups import LEAD_ROLES, Group
from bot.domain.groups.updates import Update
from bot.domain.meetings.agenda import Source, SourceKind
from bot.domain.meetings.meetings import Meeting, Phase
from bot.domain.people.people import Member
from bot.domain.votes.votes import Vote, VoteState
from bot.facts.agenda import find_timetable, list_agenda_items
from bot.facts.meetings import find_phases, find_preparation_start
from bot.ports import Transaction

SHORT_NOTICE = timedelta(days=2)
"""How long before a meeting its briefing is sent, if the agenda stays open until it begins."""
NOW = "briefing-now"
"""The kind of the briefing for somebody who signs up late."""
AGAIN = "briefing-again"
"""The kind of the secretary's own copy, which also records when they sent the briefing."""
NOT_RESENT_WITHIN = timedelta(days=1)
"""News whose time moves by less than this is not sent again."""


def list_votes_to_read(tx: Transaction, meeting: Meeting) -> list[Vote]:
    """The votes of a meeting that members may see: a draft only while it is on the agenda."""
    on_agenda = {item.source for item in list_agenda_items(tx, meeting)}
    return [
        vote
        for vote in tx.votes.of_meeting(meeting.id)
        if vote.state is not VoteState.VOID and tx.minutes.find_by_consensus_call(vote.id) is None
        if vote.state is not VoteState.DRAFT or Source(SourceKind.VOTE, vote.id) in on_agenda
    ]


def list_nominating(tx: Transaction, meeting: Meeting) -> list[Election]:
    """The elections of a meeting that have no vote yet."""
    return [e for e in tx.elections.list_in_state(ElectionState.NOMINATING) if e.meeting_id == meeting.id]


def list_news_for(tx: Transaction, meeting: Meeting) -> Mapping[int, Sequence[Update]]:
    """What was posted for a meeting, by group. It takes the place of a missing report."""
    news: dict[int, list[Update]] = {}
    for update in tx.updates.of_meeting(meeting.id):
        news.setdefault(update.group_id, []).append(update)
    return news


def list_presentations(
    tx: Transaction, meeting: Meeting, member: Member
) -> list[tuple[Group, datetime | None]]:
    """The groups whose report a member presents, and when."""
    led = {
        Source(SourceKind.GROUP, m.group_id)
        for m in tx.memberships.of_member(member.id)
        if m.role in LEAD_ROLES
    }
    timetable = find_timetable(tx, meeting) if led else ()
    return [
        (tx.groups.get(item.source.id), at) for item, at in timetable if item.source and item.source in led
    ]


@dataclass(frozen=True, slots=True)
class Round:
    """One sending of a briefing. People who have got one `since` then do not get it."""

    at: datetime
    since: datetime


def list_manual_briefings(tx: Transaction, meeting: Meeting) -> list[datetime]:
    return [posted.prompt.due_at for posted in tx.deliveries.list_about([AGAIN], meeting.id)]


def find_round(tx: Transaction, meeting: Meeting) -> Round | None:
    """The latest sending of the briefing; None before the first."""
    planned = find_briefing_time(tx, meeting)
    rounds = [
        Round(planned, planned - NOT_RESENT_WITHIN),
        *(Round(at, at) for at in list_manual_briefings(tx, meeting)),
    ]
    return max((past for past in rounds if past.at <= tx.now), key=attrgetter("at"), default=None)


def find_briefing_time(tx: Transaction, meeting: Meeting) -> datetime:
    closes_at = find_phases(tx, meeting)[Phase.FREEZE]
    earliest = find_preparation_start(tx, meeting)
    is_usual = earliest <= closes_at < meeting.starts_at
    planned = closes_at if is_usual else max(meeting.starts_at - SHORT_NOTICE, earliest)
    closed = tx.agenda.get_freeze(meeting.id)
    if closed is None or (closed.member_id is None and closed.at < earliest):
        return planned
    return min(planned, closed.at)


def list_votes_to_hold(tx: Transaction, meeting: Meeting) -> list[Vote]:
    """The votes to read, except drafts that wait for the agenda, and those made in the meeting."""
    proposed = {item.source for item in list_agenda_items(tx, meeting) if item.is_pending}
    votes = (vote for vote in list_votes_to_read(tx, meeting) if vote.drafted_at < meeting.starts_at)
    return [vote for vote in votes if Source(SourceKind.VOTE, vote.id) not in proposed]
