"""Counts the voters who are present at a running meeting, and how many its quorum needs.

The meeting's screen and the votes in a club's room both use `count_present`. The roll is the set of eligible
voting units; related organisations count as one unit, and in a club each person is stored as an organisation.
Club members who are locked out, because their account was closed, are not on the roll.

A mark is one record of attendance, from a check-in or a roll-call. The "usual profile" is the plenary's
default type of vote, which sets the quorum.
"""

from dataclasses import replace

from bot.domain.meetings.attendance import list_present
from bot.domain.meetings.hands import Headcount
from bot.domain.meetings.meeting_progress import find_latest_end
from bot.domain.meetings.meetings import Meeting
from bot.domain.profiles import Roll
from bot.domain.votes.quorum import Gathering, count_needed
from bot.domain.votes.rolls import as_unit, find_top_organisation
from bot.facts.closed_accounts import list_locked_out_units
from bot.facts.hall import list_early_leavers, list_present_now
from bot.facts.meeting_quorum import count_quorum
from bot.facts.proxies import find_representation
from bot.facts.votes import list_plenary_units
from bot.ports import Transaction


def count_present(tx: Transaction, meeting: Meeting) -> Gathering:
    """Returns how many voters are present now, how many are eligible, and how many the meeting needs.

    In a club all members are eligible, whether or not they have signed up.
    """
    usual_profile = next(iter(tx.community.plenary_profiles), None)
    roll = _list_roll(tx, meeting)
    present_ids = list_present_now(tx, meeting) if tx.community.is_club else _list_in_session(tx, meeting)
    present_count = _count_on_roll(tx, present_ids, roll)
    needed = count_needed(usual_profile.quorum, len(roll)) if usual_profile else 0
    represented = len(find_representation(tx, meeting).applying)
    return Gathering(present_count, len(roll), needed, represented, tx.community.proxies.counts_for_quorum)


def take_headcount(tx: Transaction, meeting: Meeting) -> Headcount | None:
    """Returns the numbers for a decision that is recorded now, or None if attendance was not taken.

    After the meeting it counts everybody who attended, because those who left may have been present for the
    decision.
    """
    if not tx.attendance.of_meeting(meeting.id):
        return None
    is_after_meeting = tx.now >= find_latest_end(meeting)
    gathering = _count_attendees(tx, meeting) if is_after_meeting else count_present(tx, meeting)
    quorum = gathering.needed if tx.community.is_club else 0
    if not gathering.present:
        return None
    counts_represented = gathering.counts_represented or not gathering.represented
    return Headcount(gathering.present, quorum, is_after_meeting, gathering.represented, counts_represented)


def _count_attendees(tx: Transaction, meeting: Meeting) -> Gathering:
    """Counts everybody who attended a meeting that is over.

    A club counts its fullest session, by the rule and the members of that day, as its minutes do.
    """
    # `count_quorum` has a result only in a club.
    if quorum_count := count_quorum(tx, meeting):
        nobody = Gathering(0, quorum_count.eligible, quorum_count.needed)
        gatherings = (session.total for session in quorum_count.sessions if session)
        return max(gatherings, key=lambda gathering: gathering.counted, default=nobody)
    attendees = list_present(tx.attendance.of_meeting(meeting.id))
    gathering = count_present(tx, meeting)
    attendee_count = _count_on_roll(tx, attendees, _list_roll(tx, meeting))
    return replace(gathering, present=attendee_count)


def _list_roll(tx: Transaction, meeting: Meeting) -> set[str]:
    """Returns the ids of the units that count for the meeting's quorum."""
    usual_profile = next(iter(tx.community.plenary_profiles), None)
    roll_kind = usual_profile.roll if usual_profile else Roll.SIGNED_UP
    if tx.community.is_club:
        roll_kind = Roll.EVERYBODY
    units = list_plenary_units(tx, roll_kind, meeting.id)
    return {unit.id for unit in units} - list_locked_out_units(tx)


def _list_in_session(tx: Transaction, meeting: Meeting) -> frozenset[int]:
    """Returns the ids of the organisations at the running sessions, or during a break at any session.

    Those that have left do not count.
    """
    running_ids = {
        session.id for session in tx.sessions.of_meeting(meeting.id) if session.is_open_for_check_in(tx.now)
    }
    marks = tx.attendance.of_meeting(meeting.id)
    present = list_present(mark for mark in marks if not running_ids or mark.session_id in running_ids)
    return present - list_early_leavers(tx, meeting)


def _count_on_roll(tx: Transaction, organisation_ids: frozenset[int], roll: set[str]) -> int:
    """Counts the distinct voting units of these organisations that are on the roll."""
    organisations = tx.organisations.by_id()
    tops = (find_top_organisation(organisation_id, organisations) for organisation_id in organisation_ids)
    unit_ids = {as_unit(top).id for top in tops}
    return len(unit_ids & roll)
