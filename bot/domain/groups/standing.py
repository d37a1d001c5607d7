"""The standing of organisations in a group: it depends on what they do, and they are warned first."""

from __future__ import annotations

from collections.abc import Container, Iterable, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from enum import StrEnum

from bot.domain.community import GroupKind, StandingRule
from bot.domain.groups.groups import ACTIVE_STATES, Group
from bot.domain.meetings.meetings import Meeting
from bot.domain.people.people import Member

OVERRIDDEN_FOR = timedelta(weeks=26)
"""Default duration of an override."""


class Standing(StrEnum):
    """The standing of an organisation. Inactive ones are not on the group's roll."""

    ACTIVE = "active"
    AT_RISK = "at-risk"
    INACTIVE = "inactive"


def has_standing(group: Group) -> bool:
    """Whether organisations have a standing in this group. Only active working groups count it."""
    return group.kind is GroupKind.WORKING and group.state in ACTIVE_STATES


class Deed(StrEnum):
    """What counts as taking part."""

    UPDATE = "update"
    BALLOT = "ballot"
    ATTENDANCE = "attendance"
    CALL = "call"


@dataclass(frozen=True, slots=True)
class Act:
    """Something that an organisation or person did in a group, or their attendance at the global meeting."""

    unit: str
    """an organisation or voting unit ("o5"), or a person ("m7")"""
    deed: Deed
    at: datetime
    vote_id: int | None = None
    """only for a ballot"""


@dataclass(frozen=True, slots=True)
class Absence:
    member_id: int
    since: datetime
    until: datetime


@dataclass(frozen=True, slots=True)
class StandingStep:
    """A change of standing or a warning, automatic or set by somebody."""

    organisation_id: int
    standing: Standing
    at: datetime
    meeting_id: int | None = None
    """the meeting after which it changes automatically"""
    member_id: int | None = None
    """who set it; None if automatic"""
    until: datetime | None = None
    """end of a standing that somebody set"""
    reason: str = ""


Span = tuple[datetime, datetime]


@dataclass(frozen=True, slots=True)
class Engagement:
    """What an organisation has done in a group."""

    organisation_id: int
    since: datetime
    """when it joined"""
    acts: tuple[Act, ...] = ()
    steps: tuple[StandingStep, ...] = ()
    """oldest first"""
    pauses: tuple[Span, ...] = ()
    """times during which all its representatives were away, oldest first, without overlaps"""

    def has_acted_since(self, at: datetime) -> bool:
        return any(act.at > at for act in self.acts)


def find_lapse_time(engagement: Engagement, rule: StandingRule) -> datetime:
    """When the organisation will have done too little if it does nothing more. Pauses do not count."""
    latest = sorted(act.at for act in engagement.acts)[-rule.acts :]
    enough = len(latest) == rule.acts
    at = max(latest[0], engagement.since) if enough else engagement.since
    left = rule.within
    for begins, ends in engagement.pauses:
        if ends <= at:
            continue
        if begins >= at + left:
            break
        left -= max(begins - at, timedelta(0))
        at = ends
    return at + left


def find_override(engagement: Engagement, now: datetime) -> StandingStep | None:
    """The override that is valid now. “Inactive” ends with the organisation's next act."""
    last = _find_last_change(engagement)
    if last is None or last.until is None or last.until <= now:
        return None
    ended = last.standing is Standing.INACTIVE and engagement.has_acted_since(last.at)
    return None if ended else last


def calculate_standing(
    engagement: Engagement, rule: StandingRule, coming: Meeting | None, now: datetime
) -> Standing:
    """The standing now. `coming` is the current or next meeting."""
    if override := find_override(engagement, now):
        return override.standing
    if _is_still_inactive(engagement, rule):
        return Standing.INACTIVE
    return Standing.AT_RISK if _is_at_risk(engagement, rule, coming, now) else Standing.ACTIVE


def _find_last_change(engagement: Engagement) -> StandingStep | None:
    """The last step except warnings."""
    return next((s for s in reversed(engagement.steps) if s.standing is not Standing.AT_RISK), None)


def _is_still_inactive(engagement: Engagement, rule: StandingRule) -> bool:
    """Whether it became inactive after a meeting and still is, considering acts that became known later."""
    last = _find_last_change(engagement)
    if last is None or last.standing is not Standing.INACTIVE or last.member_id is not None:
        return False
    return not engagement.has_acted_since(last.at) and find_lapse_time(engagement, rule) <= last.at


def _is_at_risk(engagement: Engagement, rule: StandingRule, coming: Meeting | None, now: datetime) -> bool:
    lapses = find_lapse_time(engagement, rule)
    if coming is None or now < coming.starts_at - rule.warning:
        return lapses <= now
    return lapses <= coming.ends_at


def is_warned(engagement: Engagement, meeting: Meeting) -> bool:
    return any(
        s.standing is Standing.AT_RISK and s.meeting_id == meeting.id and s.at < meeting.starts_at
        for s in engagement.steps
    )


def becomes_inactive(engagement: Engagement, rule: StandingRule, meeting: Meeting, now: datetime) -> bool:
    """Whether it becomes inactive after the meeting: it got a warning and has done nothing since."""
    at_risk = calculate_standing(engagement, rule, meeting, now) is Standing.AT_RISK
    return at_risk and is_warned(engagement, meeting)


def find_common_absences(absences: Iterable[Absence], members: Iterable[int]) -> tuple[Span, ...]:
    """The times during which all members were away; none without members."""
    known = tuple(absences)
    spans = [_join_spans((a.since, a.until) for a in known if a.member_id == member) for member in members]
    if not spans:
        return ()
    common = spans[0]
    for others in spans[1:]:
        both = ((max(a, c), min(b, d)) for a, b in common for c, d in others)
        common = [(begins, ends) for begins, ends in both if begins < ends]
    return tuple(common)


def _join_spans(spans: Iterable[Span]) -> list[Span]:
    """Sorts the times and joins those that overlap."""
    joined: list[Span] = []
    for begins, ends in sorted(spans):
        if joined and begins <= joined[-1][1]:
            joined[-1] = (joined[-1][0], max(ends, joined[-1][1]))
        else:
            joined.append((begins, ends))
    return joined


def select_visible_acts(member: Member, engagement: Engagement, disclosed: Container[int]) -> tuple[Act, ...]:
    """The acts that a member may see. Others' ballots only in `disclosed` votes, whose result shows them."""
    if "secretary" in member.community_roles or engagement.organisation_id == member.organisation_id:
        return engagement.acts
    return tuple(act for act in engagement.acts if act.vote_id is None or act.vote_id in disclosed)


def list_deeds_by_period(acts: Iterable[Act], ends: Sequence[datetime]) -> tuple[frozenset[Deed], ...]:
    """What was done in each period. `ends` are the ends of consecutive periods."""
    known = tuple(acts)
    return tuple(
        frozenset(act.deed for act in known if (begins is None or begins < act.at) and act.at <= until)
        for begins, until in zip((None, *ends), ends, strict=False)
    )
