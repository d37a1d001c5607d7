"""Calculates an organisation's standing: whether it takes part enough to keep its vote in a group.

An organisation stays active through acts: updates, ballots, calls and attendance at meetings. The community's
`StandingRule` says how many it needs in what time. One that falls short is at risk and is warned before a
meeting. If it still does nothing, it becomes inactive after that meeting (RULES §2). An override is a
standing that a person has set by hand for a limited time.
"""

from collections.abc import Container, Iterable, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from enum import StrEnum

from bot.domain.community import GroupKind, StandingRule
from bot.domain.groups.groups import ACTIVE_STATES, Group
from bot.domain.meetings.meetings import Meeting
from bot.domain.people.people import Member

DEFAULT_OVERRIDE_DURATION = timedelta(weeks=26)


class Standing(StrEnum):
    """An organisation's standing. Inactive organisations are not on the roll (voter list) of the group."""

    ACTIVE = "active"
    AT_RISK = "at-risk"
    INACTIVE = "inactive"


def has_standing(group: Group) -> bool:
    """Whether organisations have a standing in this group. Only active working groups count it.

    A private group does not, because its figures would show outsiders what happens in it.
    """
    return group.kind is GroupKind.WORKING and group.state in ACTIVE_STATES and not group.is_private


class ActKind(StrEnum):
    """The kinds of act that count as participation."""

    UPDATE = "update"
    BALLOT = "ballot"
    ATTENDANCE = "attendance"
    CALL = "call"


@dataclass(frozen=True, slots=True)
class Act:
    """Something that an organisation or person did in a group, or their attendance at the global meeting."""

    unit: str
    """The id of an organisation or voting unit ("o5"), or of a person ("m7")."""
    kind: ActKind
    at: datetime
    vote_id: int | None = None
    """Set only for a ballot."""


@dataclass(frozen=True, slots=True)
class Absence:
    """A period during which a member is away."""

    member_id: int
    since: datetime
    until: datetime


@dataclass(frozen=True, slots=True)
class StandingStep:
    """A change of standing, automatic or set by hand. A step to `AT_RISK` is a warning."""

    organisation_id: int
    standing: Standing
    at: datetime
    meeting_id: int | None = None
    """The meeting after which the standing changes automatically."""
    member_id: int | None = None
    """The member who set it, or None if it was automatic."""
    until: datetime | None = None
    """When an override ends."""
    reason: str = ""


Span = tuple[datetime, datetime]


@dataclass(frozen=True, slots=True)
class Engagement:
    """An organisation's history in one group, from which its standing is calculated."""

    organisation_id: int
    since: datetime
    """When it joined the group."""
    acts: tuple[Act, ...] = ()
    steps: tuple[StandingStep, ...] = ()
    """Oldest first."""
    pauses: tuple[Span, ...] = ()
    """The periods during which all its representatives were away, oldest first and without overlaps."""

    def has_acted_since(self, at: datetime) -> bool:
        return any(act.at > at for act in self.acts)


def find_lapse_time(engagement: Engagement, rule: StandingRule) -> datetime:
    """Returns when the organisation will have done too little, if it does nothing more.

    It needs `rule.acts` acts in any period of length `rule.within`. With two acts a year, for example, it
    lapses a year after its last act but one. With fewer acts than it needs, the period counts from when it
    joined. The clock stops during pauses.
    """
    latest_times = sorted(act.at for act in engagement.acts)[-rule.acts :]
    has_enough_acts = len(latest_times) == rule.acts
    counted_from = max(latest_times[0], engagement.since) if has_enough_acts else engagement.since
    time_left = rule.within
    for pause_start, pause_end in engagement.pauses:
        if pause_end <= counted_from:
            continue
        if pause_start >= counted_from + time_left:
            break
        # The time up to the pause is used, and the count continues after it.
        time_left -= max(pause_start - counted_from, timedelta(0))
        counted_from = pause_end
    return counted_from + time_left


def find_override(engagement: Engagement, now: datetime) -> StandingStep | None:
    """Returns the override that applies now, or None. An override to inactive ends with the next act."""
    last = _find_last_change(engagement)
    if last is None or last.until is None or last.until <= now:
        return None
    has_ended = last.standing is Standing.INACTIVE and engagement.has_acted_since(last.at)
    return None if has_ended else last


def calculate_standing(
    engagement: Engagement, rule: StandingRule, next_meeting: Meeting | None, now: datetime
) -> Standing:
    """Returns the standing now. `next_meeting` is the meeting that is under way, or else the next one."""
    if override := find_override(engagement, now):
        return override.standing
    if _is_still_inactive(engagement, rule):
        return Standing.INACTIVE
    return Standing.AT_RISK if _is_at_risk(engagement, rule, next_meeting, now) else Standing.ACTIVE


def _find_last_change(engagement: Engagement) -> StandingStep | None:
    """Returns the last step that is not a warning."""
    return next((s for s in reversed(engagement.steps) if s.standing is not Standing.AT_RISK), None)


def _is_still_inactive(engagement: Engagement, rule: StandingRule) -> bool:
    """Whether the organisation became inactive automatically after a meeting, and still is.

    Its lapse time is calculated again, because earlier acts may have become known since.
    """
    last = _find_last_change(engagement)
    if last is None or last.standing is not Standing.INACTIVE:
        return False
    was_set_by_hand = last.member_id is not None
    if was_set_by_hand:
        return False
    return not engagement.has_acted_since(last.at) and find_lapse_time(engagement, rule) <= last.at


def _is_at_risk(
    engagement: Engagement, rule: StandingRule, next_meeting: Meeting | None, now: datetime
) -> bool:
    """Whether the organisation has done too little by now.

    From `rule.warning` before the next meeting, the question is instead whether it will have done too little
    by the end of that meeting.
    """
    lapses_at = find_lapse_time(engagement, rule)
    if next_meeting is None or now < next_meeting.starts_at - rule.warning:
        return lapses_at <= now
    return lapses_at <= next_meeting.ends_at


def is_warned(engagement: Engagement, meeting: Meeting) -> bool:
    """Whether the organisation was warned about this meeting before it began."""
    return any(
        s.standing is Standing.AT_RISK and s.meeting_id == meeting.id and s.at < meeting.starts_at
        for s in engagement.steps
    )


def becomes_inactive(engagement: Engagement, rule: StandingRule, meeting: Meeting, now: datetime) -> bool:
    """Whether the organisation becomes inactive after the meeting: it got a warning and is still at risk."""
    at_risk = calculate_standing(engagement, rule, meeting, now) is Standing.AT_RISK
    return at_risk and is_warned(engagement, meeting)


def find_common_absences(absences: Iterable[Absence], member_ids: Iterable[int]) -> tuple[Span, ...]:
    """Returns the periods during which all the members were away at once, or () if there are no members."""
    all_absences = tuple(absences)
    spans_of_each_member = [
        _merge_spans((a.since, a.until) for a in all_absences if a.member_id == member_id)
        for member_id in member_ids
    ]
    if not spans_of_each_member:
        return ()
    common = spans_of_each_member[0]
    for spans in spans_of_each_member[1:]:
        overlaps = (
            (max(common_start, start), min(common_end, end))
            for common_start, common_end in common
            for start, end in spans
        )
        common = [(begins, ends) for begins, ends in overlaps if begins < ends]
    return tuple(common)


def _merge_spans(spans: Iterable[Span]) -> list[Span]:
    """Sorts the periods and merges those that overlap."""
    merged: list[Span] = []
    for begins, ends in sorted(spans):
        if merged:
            last_begins, last_ends = merged[-1]
            if begins <= last_ends:
                merged[-1] = (last_begins, max(ends, last_ends))
                continue
        merged.append((begins, ends))
    return merged


def select_visible_acts(
    member: Member, engagement: Engagement, disclosed_vote_ids: Container[int]
) -> tuple[Act, ...]:
    """Returns the acts that a member may see.

    Secretaries and the organisation's own people see all of them. Others see a ballot only if its vote is
    among `disclosed_vote_ids`, the votes whose results show the ballots.
    """
    if "secretary" in member.community_roles or engagement.organisation_id == member.organisation_id:
        return engagement.acts
    return tuple(act for act in engagement.acts if act.vote_id is None or act.vote_id in disclosed_vote_ids)


def list_act_kinds_by_period(
    acts: Iterable[Act], period_ends: Sequence[datetime]
) -> tuple[frozenset[ActKind], ...]:
    """Returns the kinds of act in each of several consecutive periods. The first period has no beginning."""
    all_acts = tuple(acts)
    period_starts = (None, *period_ends)
    return tuple(
        frozenset(act.kind for act in all_acts if (begins is None or begins < act.at) and act.at <= until)
        for begins, until in zip(period_starts, period_ends, strict=False)
    )
