"""Decides what a meeting's briefing contains, and when it is sent.

The briefing is what members get to read before a meeting: the agenda, the groups' reports and the votes. It
is usually sent when the agenda closes, which the code calls the freeze. A secretary can also send it early or
again.

A meeting's "preparation" starts shortly after the previous meeting has ended; no reminder about it is sent
before then. The `source` of an agenda item is the vote or group for which Plenary added it.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from operator import attrgetter

from bot.domain.elections.elections import Election, ElectionState
from bot.domain.groups.groups import LEAD_ROLES, Group
from bot.domain.groups.updates import Update
from bot.domain.meetings.agenda import Source, SourceKind
from bot.domain.meetings.meetings import Meeting, Phase, schedule_phases
from bot.domain.people.people import Member
from bot.domain.votes.votes import Vote, VoteState
from bot.facts.agenda import build_timetable, list_agenda_items
from bot.facts.meetings import find_phases, find_preparation_start
from bot.ports import Transaction

FALLBACK_LEAD_TIME = timedelta(days=2)
"""How long before a meeting its briefing is sent, if it cannot be sent when the agenda closes."""
LATE_BRIEFING_KIND = "briefing-now"
"""The name of the notification that brings the briefing to somebody who signs up late."""
BRIEFING_COPY_KIND = "briefing-again"
"""The name of the secretary's own copy, which also records when they sent the briefing."""
RESEND_THRESHOLD = timedelta(days=1)
"""A message whose planned time moves by less than this is not sent again."""


def list_visible_votes(tx: Transaction, meeting: Meeting) -> list[Vote]:
    """Returns the votes of a meeting that members may see.

    A draft is included only while it is on the agenda. Cancelled votes and consensus calls about minutes are
    left out.
    """
    on_agenda = {item.source for item in list_agenda_items(tx, meeting)}
    return [
        vote
        for vote in tx.votes.of_meeting(meeting.id)
        if vote.state is not VoteState.VOID and tx.minutes.find_by_consensus_call(vote.id) is None
        if vote.state is not VoteState.DRAFT or Source(SourceKind.VOTE, vote.id) in on_agenda
    ]


def list_nominating_elections(tx: Transaction, meeting: Meeting) -> list[Election]:
    """Returns the elections of a meeting that still take nominations, and so have no vote yet."""
    return [e for e in tx.elections.list_in_state(ElectionState.NOMINATING) if e.meeting_id == meeting.id]


def list_meeting_updates(tx: Transaction, meeting: Meeting) -> Mapping[int, Sequence[Update]]:
    """Returns the updates that were posted for a meeting, by group id. They replace a missing report."""
    updates_by_group: dict[int, list[Update]] = {}
    for update in tx.updates.of_meeting(meeting.id):
        updates_by_group.setdefault(update.group_id, []).append(update)
    return updates_by_group


def list_presentations(
    tx: Transaction, meeting: Meeting, member: Member
) -> list[tuple[Group, datetime | None]]:
    """Returns the groups on the agenda that the member leads, each with its item's planned start."""
    led_sources = {
        Source(SourceKind.GROUP, m.group_id)
        for m in tx.memberships.of_member(member.id)
        if m.role in LEAD_ROLES
    }
    timetable = build_timetable(tx, meeting) if led_sources else ()
    return [
        (tx.groups.get(item.source.id), at)
        for item, at in timetable
        if item.source and item.source in led_sources
    ]


@dataclass(frozen=True, slots=True)
class BriefingRound:
    """One occasion on which the briefing is sent."""

    at: datetime
    since: datetime
    """People who have received a briefing since this time are skipped."""


def list_manual_briefing_times(tx: Transaction, meeting: Meeting) -> list[datetime]:
    """Returns the times at which a secretary has sent the briefing."""
    return [delivery.prompt.due_at for delivery in tx.deliveries.list_about([BRIEFING_COPY_KIND], meeting.id)]


def find_latest_round(tx: Transaction, meeting: Meeting) -> BriefingRound | None:
    """Returns the latest round that is due, whether planned or manual, or None before the first."""
    planned_at = find_briefing_time(tx, meeting)
    rounds = [
        BriefingRound(planned_at, since=planned_at - RESEND_THRESHOLD),
        *(BriefingRound(at, since=at) for at in list_manual_briefing_times(tx, meeting)),
    ]
    return max((round_ for round_ in rounds if round_.at <= tx.now), key=attrgetter("at"), default=None)


def find_briefing_time(tx: Transaction, meeting: Meeting) -> datetime:
    """Returns when the briefing is due.

    This is when the agenda closes, if that falls between the start of the meeting's preparation and the
    meeting. If the agenda has closed earlier than planned, the briefing moves forward too. A notice closes
    the agenda without moving the briefing.
    """
    phases = (
        schedule_phases(tx.community.phases, meeting, {}) if meeting.notice_days else find_phases(tx, meeting)
    )
    planned_closing_at = phases[Phase.FREEZE]
    preparation_start = find_preparation_start(tx, meeting)
    if preparation_start <= planned_closing_at < meeting.starts_at:
        planned_at = planned_closing_at
    else:
        planned_at = max(meeting.starts_at - FALLBACK_LEAD_TIME, preparation_start)
    # When the agenda actually closed, and who closed it. None while it is open.
    actual_closing = tx.agenda.get_freeze(meeting.id)
    if actual_closing is None or meeting.notice_days:
        return planned_at
    # An agenda that closed automatically before the preparation began does not move the briefing.
    has_closed_automatically = actual_closing.member_id is None
    if has_closed_automatically and actual_closing.at < preparation_start:
        return planned_at
    return min(planned_at, actual_closing.at)


def list_announced_votes(tx: Transaction, meeting: Meeting) -> list[Vote]:
    """Returns the visible votes that were drafted before the meeting began.

    A vote is left out while its agenda item is only proposed.
    """
    pending_sources = {item.source for item in list_agenda_items(tx, meeting) if item.is_pending}
    votes = (vote for vote in list_visible_votes(tx, meeting) if vote.drafted_at < meeting.starts_at)
    return [vote for vote in votes if Source(SourceKind.VOTE, vote.id) not in pending_sources]
