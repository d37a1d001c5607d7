"""The quorum of a running meeting. The screen and the votes of a club's room both use `count_present`."""

from __future__ import annotations

from dataclasses import replace
from datetime import timedelta

from bot.domain.meetings.agenda import find_latest_end
from bot.domain.meetings.attendance import list_present
from bot.domain.meetings.hands import Headcount
from bot.domain.meetings.meetings import Meeting
from bot.domain.profiles import Roll
from bot.domain.votes.quorum import Gathering, count_needed
from bot.domain.votes.rolls import as_unit, find_top_organisation
from bot.facts.closed_accounts import list_locked_out_units
from bot.facts.hall import is_show_of_hands, list_early_leavers, list_in_room, list_marks_with_voters
from bot.facts.meeting_quorum import count_quorum
from bot.facts.meetings import list_votes_held
from bot.facts.votes import list_plenary_units
from bot.ports import Transaction

_RECENT = timedelta(hours=1)


def count_present(tx: Transaction, meeting: Meeting) -> Gathering:
    """How many voters are there now, and how many the meeting needs. A club counts against all members."""
    usual = next(iter(tx.community.plenary_profiles), None)
    roll = _list_roll(tx, meeting)
    if tx.community.is_club and tx.attendance.of_meeting(meeting.id):
        here = _count_on_roll(tx, list_in_room(tx, meeting), roll)
    else:
        here = _estimate_present(tx, meeting, roll)
    return Gathering(here, len(roll), count_needed(usual.quorum, len(roll)) if usual else 0)


def take_headcount(tx: Transaction, meeting: Meeting) -> Headcount | None:
    """The numbers for a decision that is recorded now; None if attendance was not taken.

    After the meeting it counts everybody who attended, because those who left may have been there for it.
    """
    if not tx.attendance.of_meeting(meeting.id):
        return None
    is_late = tx.now >= find_latest_end(meeting)
    gathering = _count_attendees(tx, meeting) if is_late else count_present(tx, meeting)
    quorum = gathering.needed if tx.community.is_club else 0
    return Headcount(gathering.present, quorum, is_late) if gathering.present else None


def _count_attendees(tx: Transaction, meeting: Meeting) -> Gathering:
    """A club counts its fullest session by the rule and the members of that day, as its minutes do."""
    if held := count_quorum(tx, meeting):
        most = max((session.present for session in held.sessions if session), default=0)
        return Gathering(most, held.eligible, held.needed)
    attendees = list_present(list_marks_with_voters(tx, meeting))
    return replace(count_present(tx, meeting), present=_count_on_roll(tx, attendees, _list_roll(tx, meeting)))


def _list_roll(tx: Transaction, meeting: Meeting) -> set[str]:
    usual = next(iter(tx.community.plenary_profiles), None)
    kind = usual.roll if usual else Roll.SIGNED_UP
    units = list_plenary_units(tx, Roll.EVERYBODY if tx.community.is_club else kind, meeting.id)
    return {unit.id for unit in units} - list_locked_out_units(tx)


def _estimate_present(tx: Transaction, meeting: Meeting, roll: set[str]) -> int:
    """Counts who was marked or has voted at the current session; during a break, at any session.

    Those who have left do not count.
    """
    running = {
        session.id for session in tx.sessions.of_meeting(meeting.id) if session.is_open_for_check_in(tx.now)
    }
    marks = list_marks_with_voters(tx, meeting)
    present = list_present(mark for mark in marks if not running or mark.session_id in running)
    gone = list_early_leavers(tx, meeting)
    # A secret vote does not say who has voted, but at least so many are here.
    turnouts = (
        tx.ballots.count_turnout(vote.id).cast - _count_on_roll(tx, gone, set(vote.rule.units))
        for vote in list_votes_held(tx, meeting)
        if is_show_of_hands(tx, vote) and vote.ended_at > tx.now - _RECENT
    )
    return max([_count_on_roll(tx, present - gone, roll), *turnouts])


def _count_on_roll(tx: Transaction, organisation_ids: frozenset[int], roll: set[str]) -> int:
    organisations = tx.organisations.by_id()
    return len({as_unit(find_top_organisation(one, organisations)).id for one in organisation_ids} & roll)
