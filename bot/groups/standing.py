"""Warns organisations that take too little part in a group, and makes them inactive after a meeting.

An organisation's standing in a group is active, at risk or inactive, and an inactive one has no vote there.
The standing is calculated from an `Engagement`, the organisation's history of activity in that group. Its
lapse time is when it will have done too little, if it does nothing more. A `StandingStep` records a warning
or a change of standing.

Each meeting has two timers: one before it for the warnings, and one at its end for the changes.
"""

from collections.abc import Iterator

from bot.domain.groups.groups import Group
from bot.domain.groups.standing import (
    Engagement,
    Standing,
    StandingStep,
    becomes_inactive,
    find_lapse_time,
    is_warned,
)
from bot.domain.keys import Key, join_key
from bot.domain.meetings.meetings import Meeting
from bot.facts.groups import list_lead_ids, list_representative_ids
from bot.facts.standing import find_group_engagements, find_standing, list_groups_with_standing
from bot.groups.cards.standing import StandingAtRisk, StandingLost
from bot.groups.notices import MAX_NOTICE_DELAY
from bot.ports import Transaction
from bot.ports.timers import TimerKind


def plan_standing(tx: Transaction, meeting: Meeting) -> None:
    """Sets the timers for the warnings before a meeting and for the changes after it. It is idempotent."""
    occurrence = join_key("standing", meeting.id, f"{meeting.starts_at:%Y-%m-%dT%H:%M}")
    warn_at = meeting.starts_at - tx.community.standing.warning
    tx.timers.set(join_key(occurrence, "warn"), TimerKind.STANDING_WARN, meeting.id, warn_at)
    tx.timers.set(join_key(occurrence, "settle"), TimerKind.STANDING_SETTLE, meeting.id, meeting.ends_at)


def warn_organisations(tx: Transaction, meeting_id: int) -> None:
    """Warns the organisations that would become inactive after the meeting.

    It does nothing if the meeting was cancelled, or was moved so that the warning is not due.
    """
    meeting = tx.meetings.get(meeting_id)
    rule = tx.community.standing
    if meeting is None or meeting.cancelled_at:
        return
    is_warning_due = meeting.starts_at - rule.warning <= tx.now < meeting.starts_at
    if not is_warning_due:
        return
    for group, engagement in _list_engagements(tx):
        if find_standing(tx, engagement) is not Standing.AT_RISK:
            continue
        would_become_inactive = find_lapse_time(engagement, rule) <= meeting.ends_at
        if would_become_inactive and not is_warned(engagement, meeting):
            step = StandingStep(engagement.organisation_id, Standing.AT_RISK, tx.now, meeting.id)
            _record_step(tx, group, step)
            key = join_key("standing-risk", group.id, step.organisation_id, meeting.id)
            readers = list_representative_ids(tx, group.id, step.organisation_id)
            notice = StandingAtRisk(group.id, step.organisation_id)
            notice.send(tx, readers, key=key, deadline=meeting.starts_at)


def settle_standings(tx: Transaction, meeting_id: int) -> None:
    """Makes the organisations inactive that were warned before this meeting and are still at risk.

    It does nothing if the meeting was cancelled or has not ended. If another meeting is under way, it sets a
    timer to run again when that one ends.
    """
    meeting = tx.meetings.get(meeting_id)
    if meeting is None or meeting.cancelled_at or tx.now < meeting.ends_at:
        return
    next_meeting = tx.meetings.current_or_next()
    if next_meeting and next_meeting.starts_at <= tx.now:
        key = join_key(
            "standing", meeting_id, "settle", next_meeting.id, f"{next_meeting.ends_at:%Y-%m-%dT%H:%M}"
        )
        tx.timers.set(key, TimerKind.STANDING_SETTLE, meeting_id, next_meeting.ends_at)
        return
    for group, engagement in _list_engagements(tx):
        if becomes_inactive(engagement, tx.community.standing, meeting, tx.now):
            step = StandingStep(engagement.organisation_id, Standing.INACTIVE, tx.now, meeting.id)
            _record_step(tx, group, step)
            key = join_key("standing-inactive", group.id, step.organisation_id, meeting.id)
            leads = list_lead_ids(tx, group.id)
            readers = leads | list_representative_ids(tx, group.id, step.organisation_id)
            deadline = tx.now + MAX_NOTICE_DELAY
            StandingLost(group.id, step.organisation_id).send(tx, readers, key=key, deadline=deadline)


def _list_engagements(tx: Transaction) -> Iterator[tuple[Group, Engagement]]:
    """Yields each group with the engagement of each of its organisations that has a vote to lose."""
    for group in list_groups_with_standing(tx):
        for engagement in find_group_engagements(tx, group.id).values():
            if tx.community.has_group_vote(tx.organisations.get(engagement.organisation_id)):
                yield group, engagement


def _record_step(tx: Transaction, group: Group, step: StandingStep) -> None:
    tx.standings.add_step(group.id, step)
    payload = {"organisation": step.organisation_id, "standing": step.standing.value}
    tx.log.append("standing", Key.GROUP.of(group.id), payload)
