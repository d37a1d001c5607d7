"""Standing and meetings: organisations are warned before a meeting, and may become inactive after it."""

from __future__ import annotations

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
from bot.groups.notices import TOLD_WITHIN
from bot.ports import Transaction
from bot.ports.timers import TimerKind


def plan_standing(tx: Transaction, meeting: Meeting) -> None:
    """Sets the timers for warnings before a meeting and for changes after it. Harmless if called again."""
    occurrence = join_key("standing", meeting.id, f"{meeting.starts_at:%Y-%m-%dT%H:%M}")
    warn_at = meeting.starts_at - tx.community.standing.warning
    tx.timers.set(join_key(occurrence, "warn"), TimerKind.STANDING_WARN, meeting.id, warn_at)
    tx.timers.set(join_key(occurrence, "settle"), TimerKind.STANDING_SETTLE, meeting.id, meeting.ends_at)


def warn_organisations(tx: Transaction, meeting_id: int) -> None:
    """Warns organisations that would become inactive after the meeting, unless the meeting has moved."""
    meeting = tx.meetings.get(meeting_id)
    rule = tx.community.standing
    if meeting is None or meeting.dropped_at:
        return
    if not meeting.starts_at - rule.warning <= tx.now < meeting.starts_at:
        return
    for group, engagement in _list_engagements(tx):
        at_risk = find_standing(tx, engagement) is Standing.AT_RISK
        if (
            at_risk
            and find_lapse_time(engagement, rule) <= meeting.ends_at
            and not is_warned(engagement, meeting)
        ):
            step = StandingStep(engagement.organisation_id, Standing.AT_RISK, tx.now, meeting.id)
            _record_step(tx, group, step)
            key = join_key("standing-risk", group.id, step.organisation_id, meeting.id)
            readers = list_representative_ids(tx, group.id, step.organisation_id)
            notice = StandingAtRisk(group.id, step.organisation_id)
            notice.send(tx, readers, key=key, deadline=meeting.starts_at)


def settle_standings(tx: Transaction, meeting_id: int) -> None:
    """Makes organisations inactive that were warned and did nothing, but never during another meeting."""
    meeting = tx.meetings.get(meeting_id)
    if meeting is None or meeting.dropped_at or tx.now < meeting.ends_at:
        return
    other = tx.meetings.current_or_next()
    if other and other.starts_at <= tx.now:
        key = join_key("standing", meeting_id, "settle", other.id, f"{other.ends_at:%Y-%m-%dT%H:%M}")
        tx.timers.set(key, TimerKind.STANDING_SETTLE, meeting_id, other.ends_at)
        return
    for group, engagement in _list_engagements(tx):
        if becomes_inactive(engagement, tx.community.standing, meeting, tx.now):
            step = StandingStep(engagement.organisation_id, Standing.INACTIVE, tx.now, meeting.id)
            _record_step(tx, group, step)
            key = join_key("standing-inactive", group.id, step.organisation_id, meeting.id)
            leads = list_lead_ids(tx, group.id)
            readers = leads | list_representative_ids(tx, group.id, step.organisation_id)
            until = tx.now + TOLD_WITHIN
            StandingLost(group.id, step.organisation_id).send(tx, readers, key=key, deadline=until)


def _list_engagements(tx: Transaction) -> Iterator[tuple[Group, Engagement]]:
    """The engagements of organisations that have a vote to lose."""
    for group in list_groups_with_standing(tx):
        for engagement in find_group_engagements(tx, group.id).values():
            if tx.community.has_group_vote(tx.organisations.get(engagement.organisation_id)):
                yield group, engagement


def _record_step(tx: Transaction, group: Group, step: StandingStep) -> None:
    tx.standings.add_step(group.id, step)
    payload = {"organisation": step.organisation_id, "standing": step.standing.value}
    tx.log.append("standing", Key.GROUP.of(group.id), payload)
