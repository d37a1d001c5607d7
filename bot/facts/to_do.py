"""What a member has to do: votes, actions, reports, signing up and claims to confirm."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from bot.domain.groups.groups import LEAD_ROLES, Group
from bot.domain.meetings.actions import ActionPoint
from bot.domain.meetings.meetings import Meeting
from bot.domain.people.delegations import Rank
from bot.domain.people.organisations import Claim
from bot.domain.people.people import Member
from bot.domain.profiles import Kind
from bot.domain.votes.votes import Unit, Vote, VoteState
from bot.facts.groups import list_reporting_groups
from bot.facts.meetings import find_own_answer, is_asked_for
from bot.facts.votes import find_own_ballot, stays_out
from bot.ports import Transaction


def list_own_votes(tx: Transaction, member: Member, most: int = 50) -> Iterator[tuple[Vote, Unit, Rank]]:
    for vote in tx.votes.list_in_state(states=(VoteState.OPEN,), limit=most):
        if acting := tx.voters.find_unit_of(vote, member.id):
            yield vote, *acting


def list_waiting_votes(tx: Transaction, member: Member) -> list[Vote]:
    """The open votes in which a member has not voted yet for their unit."""
    return [
        vote
        for vote, unit, rank in list_own_votes(tx, member)
        if vote.rule.kind is not Kind.CONSENSUS and find_own_ballot(tx, vote, unit, rank) is None
        if not stays_out(tx, vote, unit)
    ]


@dataclass(frozen=True, slots=True)
class OpenDuties:
    registration: Meeting | None
    """the next meeting, if they have not said whether they come"""
    updates: Sequence[Group]
    actions: Sequence[ActionPoint]
    claims: Sequence[Claim]
    """claims to work for an organisation whose delegate the member is"""


def find_open_duties(tx: Transaction, member: Member) -> OpenDuties:
    """What a member has to do. For the next meeting only things about which reminders have begun."""
    meeting = tx.meetings.current_or_next()
    registers = meeting and member.organisation_id is not None and is_asked_for(tx, meeting, "registration")
    reports = meeting and is_asked_for(tx, meeting, "update")
    led = {m.group_id for m in tx.memberships.of_member(member.id) if m.role in LEAD_ROLES} if reports else ()
    own = (d for d in tx.delegations.of_member(member.id) if d.is_plenary_delegate)
    return OpenDuties(
        meeting if meeting and registers and not find_own_answer(tx, meeting, member) else None,
        [
            g
            for g in list_reporting_groups(tx)
            if meeting and g.id in led and not tx.updates.find_report(g.id, meeting.id)
        ],
        list_own_actions(tx, member),
        [claim for d in own for claim in tx.claims.list_open(d.organisation_id)],
    )


def has_owner(tx: Transaction, action: ActionPoint) -> bool:
    """Whether the person who got an action still works for the organisation for which they got it."""
    return action.organisation_id in (None, tx.people.member(action.member_id).organisation_id)


def list_own_actions(tx: Transaction, member: Member) -> list[ActionPoint]:
    return [
        action for action in tx.actions.list_open() if action.member_id == member.id and has_owner(tx, action)
    ]
