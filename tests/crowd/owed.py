"""Who is owed which reminder before a meeting, by the table in docs/reminders.md.

It reads the store and the community file, and asks nothing of Plenary's planner.
"""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from zoneinfo import ZoneInfo

from bot.domain.community import GroupKind
from bot.domain.groups.groups import ACTIVE_STATES, ENDED_STATES, LEAD_ROLES, Group, Role
from bot.domain.meetings.meetings import Attendance, Meeting, Phase
from bot.domain.meetings.notices import find_notice_time
from bot.domain.people.hours import Hours
from bot.domain.people.people import Member, Platform
from bot.ports import Transaction
from tests.simulation.reckoning import list_moments
from tests.simulation.script import DAY
from tests.simulation.society import Person
from tests.simulation.timing import LONG_AGO, first_after, last_before

SIGN_UP = "registration"
NEWS = "any-news"
REPORT = "update"
BRIEFING = "briefing"
EVE = "eve"
BRIEFINGS = (BRIEFING, "briefing-now", "briefing-again")


@dataclass(frozen=True)
class Owed:
    """The reminders of one kind that a member must get before one meeting."""

    kind: str
    subject_id: int
    """the group for a report, otherwise the meeting"""
    member_id: int
    zone: str
    hours: Hours
    moments: tuple[datetime, ...]
    """the planned times, before they move into the member's hours"""
    earliest: datetime
    latest: datetime
    meeting_start: datetime
    has_notice: bool
    """whether the first time is a notice that the community has set"""

    def build_person(self) -> Person:
        """The member as `tests/simulation` describes them."""
        hours = self.hours
        return Person("", "", "", Platform.WEB, "", self.zone, hours.start, hours.end, hours.weekends)


def list_owed(tx: Transaction, member_ids: set[int]) -> list[Owed]:
    """What these members are owed as things are now."""
    accepts_messages = tx.accounts.map_reachability(member_ids)
    readers = {
        member.id: member
        for member in tx.people.list_by_ids(member_ids)
        if accepts_messages.get(member.id) and _wants_reminders(member, tx.now)
    }
    meetings = [meeting for meeting in tx.meetings.all() if meeting.cancelled_at is None]
    owed: list[Owed] = []
    for meeting in meetings:
        if meeting.starts_at > tx.now:
            earlier = [one for one in meetings if one.starts_at < meeting.starts_at]
            owed += _Preparation(tx, meeting, earlier, readers).list_owed()
    return owed


def _wants_reminders(member: Member, now: datetime) -> bool:
    has_break = any(end and end > now for end in (member.away_until, member.snoozed_until))
    return member.is_in_community and not has_break and not member.has_stopped_mail


@dataclass(frozen=True)
class _Preparation:
    """The time before one meeting."""

    tx: Transaction
    meeting: Meeting
    earlier: list[Meeting]
    readers: Mapping[int, Member]

    def list_owed(self) -> Iterator[Owed]:
        start = self.meeting.starts_at
        answers = self.tx.sign_ups.answers(self.meeting.id)
        confirmed = {member.id for member in self.readers.values() if member.organisation_id}
        declined = {member_id for member_id, answer in answers.items() if answer is Attendance.NO}
        reports_due = self._find_report_deadline()
        groups = self._list_groups_without_report() if self._takes_reports() else []

        yield from self._owe(SIGN_UP, self.meeting.id, confirmed - answers.keys(), start)
        yield from self._owe(NEWS, self.meeting.id, set(self._list_silent(groups)), reports_due)
        for group in groups:
            leads = {one.member_id for one in self.tx.memberships.of_group(group.id) if one.role is Role.LEAD}
            yield from self._owe(REPORT, group.id, leads, reports_due)
        yield from self._owe(BRIEFING, self.meeting.id, self.readers.keys() - declined, self._find_briefing())
        if self.tx.community.is_club:
            coming = (answers.keys() - declined) & confirmed
            yield from (
                one for one in self._owe(EVE, self.meeting.id, coming, start) if not self._is_briefed(one)
            )

    def _is_briefed(self, eve: Owed) -> bool:
        """Whether the briefing replaces the reminder on the day before."""
        person = eve.build_person()
        zone = ZoneInfo(eve.zone)
        day = max(last_before(eve.moments[-1], person), eve.earliest).astimezone(zone).date()
        posted = self.tx.deliveries.list_about(BRIEFINGS, self.meeting.id)
        times = [one.sent_at for one in posted if one.sent_at and one.prompt.member_id == eve.member_id]
        times.append(first_after(self._find_briefing(), person))
        return max(times).astimezone(zone).date() >= day

    def _owe(self, kind: str, subject_id: int, member_ids: set[int], due: datetime) -> Iterator[Owed]:
        rules = [rule for rule in self.tx.community.prompts if rule.about == kind]
        start = self.meeting.starts_at
        for rule in rules:
            if kind == BRIEFING:
                earliest = due
                moments = (due,)
            else:
                earliest = self._find_beginning()
                moments = tuple(list_moments(due, rule.before, earliest, has_notice=rule.is_notice))
            has_notice = rule.is_notice
            if kind == SIGN_UP and (notice_at := find_notice_time(self.meeting)):
                # The meeting's notice replaces the invitation.
                earliest = max(earliest, max(notice_at, *moments[:1], LONG_AGO) + DAY)
                moments = tuple(at for at in moments if at >= earliest)
                has_notice = False
                if not moments:
                    continue
            latest = min(start, moments[-1] + 6 * DAY) if kind == NEWS else start
            for member_id in sorted(member_ids & self.readers.keys()):
                member = self.readers[member_id]
                yield Owed(
                    kind,
                    subject_id,
                    member_id,
                    member.zone,
                    member.hours,
                    moments,
                    earliest,
                    latest,
                    start,
                    has_notice,
                )

    def _takes_reports(self) -> bool:
        """Reports go to the next meeting. Of two with the same start, only the first one is ever the next."""
        meetings = self.tx.meetings.upcoming()
        return self.meeting.id == min(one.id for one in meetings if one.starts_at == self.meeting.starts_at)

    def _list_groups_without_report(self) -> list[Group]:
        working = [one for one in self.tx.groups.all() if one.kind is GroupKind.WORKING]
        running = [one for one in working if one.state not in ENDED_STATES and not one.is_private]
        return [one for one in running if not self.tx.updates.find_report(one.id, self.meeting.id)]

    def _list_silent(self, groups: list[Group]) -> Iterator[int]:
        """The representatives whose organisation has not posted since the last meeting, except leads."""
        last_meeting = max((one.starts_at for one in self.earlier), default=None)
        if last_meeting and last_meeting > self.tx.now:
            return
        for group in (one for one in groups if one.state in ACTIVE_STATES):
            since = last_meeting or group.founded_at
            held = self.tx.memberships.of_group(group.id)
            leads = {one.member_id for one in held if one.role in LEAD_ROLES}
            for one in held:
                is_asked = one.role is Role.REPRESENTATIVE and one.member_id not in leads
                if is_asked and not self.tx.updates.has_written(group.id, one.organisation_id, since):
                    yield one.member_id

    def _find_beginning(self) -> datetime:
        """A day after the previous meeting, or its end if this one follows within three days."""
        ends = [one.ends_at for one in self.earlier if one.ends_at < self.meeting.starts_at]
        if not ends:
            return LONG_AGO
        is_close = self.meeting.starts_at - max(ends) <= 3 * DAY
        return max(ends) if is_close else max(ends) + DAY

    def _find_report_deadline(self) -> datetime:
        """If the usual deadline leaves less than three days, reports are due when the meeting begins."""
        if chosen := self.tx.phases.of_meeting(self.meeting.id).get(Phase.PAPERS):
            return chosen
        usual = self._count_back(self.tx.community.phases.papers)
        return usual if usual - self._find_beginning() >= 3 * DAY else self.meeting.starts_at

    def _find_briefing(self) -> datetime:
        """When the agenda closes, otherwise two days before the meeting. A notice does not move it."""
        beginning = self._find_beginning()
        usual = self._count_back(self.tx.community.phases.freeze)
        chosen = {} if self.meeting.notice_days else self.tx.phases.of_meeting(self.meeting.id)
        planned = chosen.get(Phase.FREEZE, usual)
        if not beginning <= planned < self.meeting.starts_at:
            planned = max(beginning, self.meeting.starts_at - 2 * DAY)
        closed = self.tx.agenda.get_freeze(self.meeting.id)
        if closed and not self.meeting.notice_days and (closed.member_id or closed.at >= beginning):
            return min(planned, closed.at)
        return planned

    def _count_back(self, period: timedelta) -> datetime:
        """A time before the meeting, by the clocks of its zone."""
        local_start = self.meeting.starts_at.astimezone(ZoneInfo(self.meeting.zone))
        return (local_start - period).astimezone(UTC)
