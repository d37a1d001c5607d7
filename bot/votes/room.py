"""Checks that the room is ready for a club's vote of those present (RULES §4).

Such a vote needs the meeting's quorum. A secretary takes the attendance, and must not be able to choose the
voters with it. So whoever she marks as absent after their own check-in gets time to check in again, and the
vote names them.
"""

from collections.abc import Collection
from datetime import timedelta

from bot.domain.keys import Key
from bot.domain.meetings.attendance import Mark, find_overruled_check_ins
from bot.domain.meetings.meetings import Meeting
from bot.domain.profiles import Profile, Roll
from bot.domain.refusal import Phrase, Refusal, phrase
from bot.domain.votes.history import StepKind
from bot.domain.votes.quorum import Gathering
from bot.domain.votes.votes import Unit, Vote
from bot.facts.hall import is_room_profile, list_current_marks
from bot.facts.item_votes import is_for_those_present
from bot.facts.meetings import find_current_meeting
from bot.facts.proxies import find_member_unit, find_profile_representation
from bot.facts.quorum import count_present
from bot.facts.votes import count_voting_members
from bot.ports import Transaction

ASK_CHECK_INS_COMMAND = "ask-check-ins"
ASK_ALL_COMMAND = "ask-all-members"
ELECT_BY_ALL_COMMAND = "elect-by-all"
TIME_TO_CHECK_IN_AGAIN = timedelta(minutes=1)


class RoomNotReady(Refusal):
    """A vote of those present cannot open yet, but may soon."""


class QuorumMissing(RoomNotReady):
    """Too few members are present."""


def require_ready_room(tx: Transaction, draft: Vote, units: Collection[Unit], profile: Profile) -> None:
    """Refuses a club's vote in the room without the quorum, or right after a check-in was overruled.

    Only a meeting with its quorum can decide for a club without asking all members.
    """
    meeting = _find_deciding_meeting(tx, profile)
    if meeting is None:
        return
    attendance = count_present(tx, meeting)
    if len(units) - attendance.represented >= count_voting_members(tx):  # everybody is asked
        return
    if attendance.missing:
        raise _explain_missing_quorum(tx, draft, meeting, attendance)
    for member_id, mark in _find_overruled_voters(tx, meeting).items():
        if tx.now < mark.at + TIME_TO_CHECK_IN_AGAIN:
            raise RoomNotReady(
                "{person} had checked in, and has just been marked as absent.",
                person=tx.people.member(member_id).name,
                remedy="They have one minute to check in again. The vote can open after that.",
            )


def note_overruled_voters(tx: Transaction, vote: Vote, profile: Profile) -> None:
    """Stores who is missing from the roll of a vote that opens now, although they had checked in."""
    meeting = _find_deciding_meeting(tx, profile) if profile.roll is Roll.PRESENT else None
    for member_id in _find_overruled_voters(tx, meeting) if meeting else ():
        tx.vote_history.add_step(vote.id, StepKind.MARKED_ABSENT, member_id)


def note_proxies(tx: Transaction, vote: Vote, profile: Profile) -> None:
    """Stores and logs which proxies apply in a vote that has just opened, and which are beyond the limit."""
    representation = find_profile_representation(tx, profile)
    for proxy in representation.applying:
        giver, holder = (find_member_unit(tx, member_id) for member_id in (proxy.giver_id, proxy.holder_id))
        if giver in vote.rule.units and holder in vote.rule.units:
            tx.vote_history.add_step(vote.id, StepKind.REPRESENTED, proxy.holder_id, giver)
            tx.proxies.mark_used(proxy.id)
            source = "entered" if proxy.is_entered else "giver"
            details: dict[str, str | int] = {
                "proxy": proxy.id,
                "unit": giver,
                "holder": holder,
                "source": source,
            }
            tx.log.append("proxy-applied", Key.VOTE.of(vote.id), details)
    for proxy in representation.beyond_limit:
        tx.vote_history.add_step(vote.id, StepKind.PROXY_NOT_COUNTED, proxy.giver_id)


def _find_deciding_meeting(tx: Transaction, profile: Profile) -> Meeting | None:
    """Returns the club's meeting in whose room a vote with this profile is held now, if any."""
    is_vote_in_room = profile.roll is Roll.PRESENT or is_room_profile(profile)
    # `profile.people` is true in a club.
    is_club_decision = profile.people and not profile.straw  # a straw poll decides nothing
    return find_current_meeting(tx) if is_club_decision and is_vote_in_room else None


def _find_overruled_voters(tx: Transaction, meeting: Meeting) -> dict[int, Mark]:
    overruled = find_overruled_check_ins(list_current_marks(tx, meeting))
    return {
        member_id: mark
        for member_id, mark in overruled.items()
        if tx.organisations.get(mark.organisation_id).votes
    }


def _explain_missing_quorum(tx: Transaction, draft: Vote, meeting: Meeting, attendance: Gathering) -> Refusal:
    refusal = build_quorum_refusal(meeting, attendance)
    refusal.remedy = phrase("Take attendance, or start a vote of all members.")
    refusal.offer("Ask for check-ins", ASK_CHECK_INS_COMMAND, str(meeting.id))
    if is_for_those_present(tx, draft):
        refusal.remedy = phrase("Take attendance, or ask all members instead.")
        refusal.offer("Ask all members instead", ASK_ALL_COMMAND, str(draft.id))
    return refusal


def describe_missing_quorum(gathering: Gathering) -> Phrase:
    numbers = {"here": gathering.counted, "needed": gathering.needed}
    if gathering.counted > gathering.present:
        return phrase(
            "Too few members are present or represented ({here} of the {needed} needed).", **numbers
        )
    return phrase("Too few members are marked as present ({here} of the {needed} needed).", **numbers)


def build_quorum_refusal(meeting: Meeting, gathering: Gathering) -> Refusal:
    reason = describe_missing_quorum(gathering)
    refusal = QuorumMissing(reason.message, **reason.values)
    return refusal.offer("Take attendance", "attendance", str(meeting.id))


def build_waiting_key(draft: Vote) -> str:
    """Returns the key of the timer with which a draft waits for the room."""
    return Key.VOTE.of(draft.id, "room")


def is_waiting_for_room(tx: Transaction, draft: Vote) -> bool:
    return tx.timers.get_due_time(build_waiting_key(draft)) is not None
