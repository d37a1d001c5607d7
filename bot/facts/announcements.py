"""When the briefing and the decisions of a meeting are sent, and to whom."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import datetime, timedelta

from bot.domain.meetings.agenda import OVERRUN, Entry, EntryKind
from bot.domain.meetings.meetings import Meeting, Phase
from bot.domain.people.delegations import Rank
from bot.domain.profiles import Body
from bot.domain.votes.history import chair_decides_until
from bot.domain.votes.votes import COUNTED_STATES, Vote, VoteState
from bot.facts.meetings import find_phases
from bot.facts.minutes import find_minutes_of
from bot.ports import Transaction

SHORT_NOTICE = timedelta(days=2)
"""How long before a meeting its briefing is sent, if the agenda stays open until it begins."""
AGAIN = "briefing-again"
"""The kind of the secretary's own copy, which also records when they sent the briefing."""
SAME = timedelta(days=1)
"""News whose time moves by less than this is not sent again."""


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
    rounds = [Round(planned, planned - SAME), *(Round(at, at) for at in list_manual_briefings(tx, meeting))]
    return max(
        (announcement for announcement in rounds if announcement.at <= tx.now),
        key=lambda announcement: announcement.at,
        default=None,
    )


def find_briefing_time(tx: Transaction, meeting: Meeting) -> datetime:
    closes_at = find_phases(tx, meeting)[Phase.FREEZE]
    planned = closes_at if closes_at < meeting.starts_at else meeting.starts_at - SHORT_NOTICE
    closed = tx.agenda.get_freeze(meeting.id)
    return min(planned, closed.at) if closed else planned


def list_motions(tx: Transaction, meeting: Meeting) -> list[Vote]:
    """The votes of the whole meeting that are planned, open or counted, without those about its minutes."""
    return [
        vote
        for vote in tx.votes.of_meeting(meeting.id)
        if vote.rule.body == Body.PLENARY
        and vote.state not in (VoteState.DRAFT, VoteState.VOID)
        and find_minutes_of(tx, vote) is None
    ]


def list_decisions(tx: Transaction, meeting: Meeting) -> list[Entry]:
    return [entry for entry in tx.decisions.of_meeting(meeting.id) if entry.kind is EntryKind.DECISION]


def find_outcome_time(tx: Transaction, meeting: Meeting) -> datetime:
    """When the meeting is over, its last vote has a result, and something is recorded."""
    ends = [_find_result_time(vote) for vote in list_motions(tx, meeting)]
    recorded = ends or [entry.at for entry in list_decisions(tx, meeting)[:1]]
    return max([meeting.ends_at + OVERRUN, *recorded])


def _find_result_time(vote: Vote) -> datetime:
    if vote.state not in COUNTED_STATES:
        return vote.closes_at
    return chair_decides_until(vote) or vote.ended_at


def list_delegates(tx: Transaction, organisation_id: int, *ranks: Rank) -> list[int]:
    """The ids of the people who hold these ranks for an organisation at the global meeting."""
    held = tx.delegations.of_organisation(organisation_id)
    return [mandate.member_id for mandate in held if mandate.group_id is None and mandate.rank in ranks]


def list_all_delegates(tx: Transaction) -> set[int]:
    organisations = tx.organisations.all()
    tx.read_people(organisations)
    return {member for own in organisations for member in list_delegates(tx, own.id, Rank.DELEGATE)}
