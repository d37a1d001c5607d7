"""Collects what a member has to do: votes, action items, reports, signing up and claims to confirm.

A member votes for a `Unit`, with the rank of delegate or alternate.
"""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from bot.domain.groups.groups import LEAD_ROLES, Group
from bot.domain.meetings.actions import ActionPoint
from bot.domain.meetings.meetings import Meeting
from bot.domain.people.delegations import Rank
from bot.domain.people.organisations import Claim
from bot.domain.people.people import Member
from bot.domain.profiles import Kind
from bot.domain.votes.votes import MAX_OPEN_VOTES, Unit, Vote, VoteState
from bot.facts.groups import list_groups_owing_reports, list_lead_ids, list_member_ids
from bot.facts.meetings import find_own_answer, have_reminders_begun
from bot.facts.votes import find_own_ballot, is_unit_recused
from bot.ports import Transaction


def list_own_votes(
    tx: Transaction, member: Member, limit: int = MAX_OPEN_VOTES
) -> Iterator[tuple[Vote, Unit, Rank]]:
    """Yields each open vote in which the member can vote, with their unit and rank."""
    for vote in tx.votes.list_in_state(states=(VoteState.OPEN,), limit=limit):
        if unit_and_rank := tx.voters.find_unit_of(vote, member.id):
            yield vote, *unit_and_rank


def list_votes_awaiting_ballot(tx: Transaction, member: Member) -> list[Vote]:
    """Returns the open votes in which a member has not voted yet.

    Consensus calls need no ballot and are left out, as are votes from which the member's unit is recused.
    """
    return [
        vote
        for vote, unit, rank in list_own_votes(tx, member)
        if vote.rule.kind is not Kind.CONSENSUS and find_own_ballot(tx, vote, unit, rank) is None
        if not is_unit_recused(tx, vote, unit)
    ]


@dataclass(frozen=True, slots=True)
class OpenDuties:
    """What a member has to do, apart from voting."""

    registration: Meeting | None
    """The next meeting, if they have not said whether they come."""
    updates: Sequence[Group]
    """The groups that they lead and that have no report for the next meeting."""
    actions: Sequence[ActionPoint]
    claims: Sequence[Claim]
    """Newcomers' claims to work for an organisation whose delegate the member is."""


def find_open_duties(tx: Transaction, member: Member) -> OpenDuties:
    """Returns what a member has to do. Duties for the next meeting count once their reminders have begun."""
    meeting = tx.meetings.current_or_next()
    is_sign_up_due = (
        meeting and member.organisation_id is not None and have_reminders_begun(tx, meeting, "registration")
    )
    are_reports_due = meeting and have_reminders_begun(tx, meeting, "update")
    led_group_ids: set[int] = set()
    if are_reports_due:
        led_group_ids = {m.group_id for m in tx.memberships.of_member(member.id) if m.role in LEAD_ROLES}
    delegations = (d for d in tx.delegations.of_member(member.id) if d.is_plenary_delegate)
    must_sign_up = meeting and is_sign_up_due and not find_own_answer(tx, meeting, member)
    groups_without_report = [
        group
        for group in list_groups_owing_reports(tx)
        if meeting and group.id in led_group_ids and not tx.updates.find_report(group.id, meeting.id)
    ]
    return OpenDuties(
        registration=meeting if must_sign_up else None,
        updates=groups_without_report,
        actions=list_own_actions(tx, member),
        claims=[claim for d in delegations for claim in tx.claims.list_open(d.organisation_id)],
    )


def has_owner(tx: Transaction, action: ActionPoint) -> bool:
    """Whether an action item's assignee can still read it, and still works for the same organisation.

    That is the organisation that they had when the item was assigned.
    """
    group_id = action.group_id
    if group_id and group_id in tx.groups.list_private_ids():
        can_read = action.member_id in list_member_ids(tx, group_id)
    else:
        can_read = True
    return can_read and action.organisation_id in (None, tx.people.member(action.member_id).organisation_id)


def list_ownerless_private_actions(tx: Transaction, lead: Member) -> list[ActionPoint]:
    """Returns the action items without an owner in the private groups that a member leads."""
    led_ids = {
        group_id for group_id in tx.groups.list_private_ids() if lead.id in list_lead_ids(tx, group_id)
    }
    actions = tx.actions.list_open() if led_ids else ()
    return [action for action in actions if action.group_id in led_ids and not has_owner(tx, action)]


def list_own_actions(tx: Transaction, member: Member) -> list[ActionPoint]:
    return [
        action for action in tx.actions.list_open() if action.member_id == member.id and has_owner(tx, action)
    ]
