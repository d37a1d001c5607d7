"""Decides whose ballots a club's secretary can enter during a meeting, and how many (RULES §4).

If a vote's rule says `entered_in_room`, a secretary can enter the ballot of a member who is present. The
member can replace it with their own. The store calls an entered ballot "recorded".

In a club, each member is stored as an organisation, and is one voting unit with an id such as "o12". A mark
is one record of attendance, from a member's own check-in or a secretary's roll-call.
"""

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import datetime

from bot.domain.expecting import expect
from bot.domain.meetings.attendance import list_departed, list_present
from bot.domain.meetings.meetings import Meeting
from bot.domain.meetings.sessions import Session
from bot.domain.people.delegations import Rank, read_unit_id
from bot.domain.votes.history import StepKind
from bot.domain.votes.votes import Vote, VoteState
from bot.facts.hall import find_current_session_id, list_present_now
from bot.facts.meetings import list_votes_held
from bot.facts.proxies import map_holders
from bot.facts.votes import list_excluded_units, map_organisation_units
from bot.ports import Transaction


@dataclass(frozen=True, slots=True)
class EntryLimit:
    """Prevents a secretary from deciding a vote alone. The sets contain the ids of units."""

    present: frozenset[str]
    """The voters who are present now."""
    headcount: int
    """How many of those present count for the limit.

    They count if they were present when the vote opened, have checked in themselves, or have voted
    themselves.
    """
    voted: frozenset[str]
    """The voters who have cast their own ballot, or whose proxy has."""
    entered: frozenset[str]
    """The voters whose ballot or proxy a secretary has entered."""
    secretaries: frozenset[str]
    """The units of this secretary and of everybody else who has entered a ballot or a proxy.

    Their own ballots count as controlled by the secretaries, even before they are cast.
    """
    entered_proxy_count: int = 0

    @property
    def candidates(self) -> frozenset[str]:
        """The units whose ballots the secretary could enter or correct, if there were no limit."""
        return self.present - self.voted - self.secretaries

    def allows(self, unit_id: str) -> bool:
        """Whether the secretaries still control fewer than half of the headcount.

        The calculation includes this unit's ballot.
        """
        controlled = self.entered | self.secretaries | {unit_id}
        return 2 * len(controlled) < self.headcount

    def list_enterable(self) -> frozenset[str]:
        return frozenset(filter(self.allows, self.candidates))


def count_entered_ballots(tx: Transaction, vote: Vote) -> int:
    """Returns how many ballots were entered in the room and not replaced by their members."""
    return tx.ballots.count_recorded(vote.id) if vote.rule.entered_in_room else 0


def find_entered_votes(tx: Transaction, meeting: Meeting, session: Session | None = None) -> dict[int, int]:
    """Maps each organisation's id to the id of a vote in which a ballot was entered for it.

    It covers one session, or the whole meeting if `session` is None.
    """
    votes = (vote for vote in list_votes_held(tx, meeting) if vote.state is not VoteState.VOID)
    entered = {
        read_unit_id(ballot.unit): vote.id
        for vote in votes
        if vote.rule.entered_in_room
        for ballot in tx.ballots.list_current(vote.id)
        if ballot.is_recorded
        and (session is None or session == _find_session_at(tx, meeting, ballot.cast_at))
    }
    merged = tx.organisations.map_merged()  # a ballot keeps its unit when two profiles are merged
    return {merged.get(voter_id, voter_id): vote_id for voter_id, vote_id in entered.items()}


def _find_session_at(tx: Transaction, meeting: Meeting, at: datetime) -> Session | None:
    """Returns the last session that had begun at that time.

    Its end is ignored, because a meeting may overrun.
    """
    begun = [session for session in tx.sessions.of_meeting(meeting.id) if session.has_begun(at)]
    return begun[-1] if begun else None


def read_entry_limit(tx: Transaction, vote: Vote, meeting: Meeting, secretary_id: int) -> EntryLimit:
    eligible = frozenset(vote.rule.units) - list_excluded_units(tx, vote)
    present = _to_units(tx, vote, list_present_now(tx, meeting)) & eligible
    ballots = tx.ballots.list_current(vote.id)
    voted = frozenset(ballot.unit for ballot in ballots if not ballot.is_recorded)
    own = frozenset(b.unit for b in ballots if b.rank is Rank.DELEGATE and not b.is_recorded)
    proxies = _map_entered_proxies(tx, vote, own)
    confirmed = own | _list_confirmed_present(tx, vote, meeting)
    return EntryLimit(
        present=present,
        headcount=len(present & confirmed),
        voted=voted,
        entered=frozenset(ballot.unit for ballot in ballots if ballot.is_recorded).union(proxies),
        secretaries=_list_secretaries(tx, vote, {secretary_id, *proxies.values()}) & eligible,
        entered_proxy_count=len(proxies),
    )


def _map_entered_proxies(tx: Transaction, vote: Vote, own: frozenset[str]) -> dict[str, int]:
    """Returns who has entered the proxy of each unit that is represented by one and is not in `own`.

    A proxy that has ended since the vote opened still counts, because its ballot does.
    """
    holders = map_holders(tx, vote)
    if not holders:
        return {}
    opened_at = expect(vote.opened_at)
    at_opening = {
        proxy.giver_id: proxy
        for proxy in tx.proxies.of_meeting(expect(vote.meeting_id))
        if proxy.was_used and proxy.given_at <= opened_at
    }
    proxies = {
        u: at_opening.get(tx.organisations.get(read_unit_id(u)).person_id or 0) for u in holders.keys() - own
    }
    return {unit: expect(proxy.secretary_id) for unit, proxy in proxies.items() if proxy and proxy.is_entered}


def _list_confirmed_present(tx: Transaction, vote: Vote, meeting: Meeting) -> frozenset[str]:
    """Returns the units that were present when the vote opened, or have checked in themselves.

    A secretary's later roll-calls are ignored, because they must not raise the limit.
    """
    marks = tx.attendance.of_meeting(meeting.id)
    if not marks:
        return frozenset()
    session_id = find_current_session_id(tx, meeting, marks)
    opened_at = expect(vote.opened_at)
    session_marks = (mark for mark in marks if mark.session_id == session_id)
    # `said_by` is who entered the mark, so it is the same as `member_id` if they checked in themselves.
    trusted_marks = [mark for mark in session_marks if mark.at <= opened_at or mark.member_id == mark.said_by]
    return _to_units(tx, vote, list_present(trusted_marks) - list_departed(trusted_marks))


def _list_secretaries(tx: Transaction, vote: Vote, secretary_ids: set[int]) -> frozenset[str]:
    """Returns the units of these secretaries and of everybody who has entered a ballot in the vote."""
    steps = (step for step in tx.vote_history.steps(vote.id) if step.kind is StepKind.RECORDED)
    member_ids = {*secretary_ids, *(step.member_id for step in steps if step.member_id)}
    members = tx.people.list_by_ids(member_ids)
    return _to_units(tx, vote, (member.organisation_id for member in members if member.organisation_id))


def _to_units(tx: Transaction, vote: Vote, organisation_ids: Iterable[int]) -> frozenset[str]:
    return frozenset(map_organisation_units(tx, vote, organisation_ids).values())
