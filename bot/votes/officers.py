"""Finds the members who must act on a vote: chairs, leads and the secretariat.

A group with elected seats, such as a board, can have a chair's seat. The community's chair is a role of its
own. A vote's mover is the member who proposed it. `Body` says who votes: the holders of a group's seats, the
whole community (the plenary), or a group's organisations or people.

Officers outside a private group cannot see its votes, so its leads act too.
"""

from collections.abc import Iterable

from bot.domain.community import GroupKind
from bot.domain.groups.groups import LEAD_ROLES
from bot.domain.people.people import Member
from bot.domain.profiles import Body
from bot.domain.votes.votes import Vote, VoteState
from bot.facts.groups import list_lead_ids, list_member_ids
from bot.facts.privacy import find_private_group_id
from bot.facts.routine import MAX_RESULTS_SEARCHED
from bot.facts.votes import is_challenged
from bot.ports import Transaction


def is_among(member: Member, officers: Iterable[Member]) -> bool:
    return any(officer.id == member.id for officer in officers)


def list_chairs(tx: Transaction, group_id: int) -> list[Member]:
    """Returns the members who hold a chair's seat in this group."""
    return [tx.people.member(member_id) for member_id in tx.seats.list_chair_ids(group_id)]


def _limit_to_readers(tx: Transaction, vote: Vote, officers: Iterable[Member]) -> list[Member]:
    """Returns the officers. For a private group's vote, it returns those who are in it, and its leads."""
    group_id = find_private_group_id(tx, vote)
    if group_id is None:
        return list(officers)
    member_ids = list_member_ids(tx, group_id)
    reader_ids = [officer.id for officer in officers if officer.id in member_ids]
    return list(map(tx.people.member, dict.fromkeys([*reader_ids, *sorted(list_lead_ids(tx, group_id))])))


def list_lot_drawers(tx: Transaction, vote: Vote) -> list[Member]:
    """Returns who enters a number for a random draw: the chairs of the vote's group, or of the community."""
    return list_chairs(tx, vote.group_id) or _limit_to_readers(tx, vote, tx.people.list_with_role("chair"))


def list_judges(tx: Transaction, vote: Vote) -> list[Member]:
    """Returns who decides on challenges to a result: the advisory group's chairs, or else the community's.

    The vote's mover never decides.
    """
    group_id = find_judging_body(tx, vote)
    if group_id is None:
        chairs = _limit_to_readers(tx, vote, tx.people.list_with_role("chair"))
    else:
        chairs = list_chairs(tx, group_id)
    return [member for member in chairs if member.id != vote.mover_id]


def find_judging_body(tx: Transaction, vote: Vote) -> int | None:
    """Returns the id of the advisory group that decides on challenges.

    None if no advisory group has a chair other than the vote's mover, or if the vote is private.
    """
    if find_private_group_id(tx, vote):
        return None
    advisory_ids = (group.id for group in tx.groups.all() if group.kind is GroupKind.ADVISORY)
    for group_id in advisory_ids:
        if any(chair.id != vote.mover_id for chair in list_chairs(tx, group_id)):
            return group_id
    return None


def list_certifiers(tx: Transaction) -> list[Member]:
    """Returns who certifies results: the secretaries, or the chair if there are none."""
    return list(tx.people.list_with_role("secretary")) or list(tx.people.list_with_role("chair"))


def list_certifiers_of(tx: Transaction, vote: Vote) -> list[Member]:
    return _limit_to_readers(tx, vote, list_certifiers(tx))


def list_openers(tx: Transaction, vote: Vote) -> list[Member]:
    """Returns who may open a vote like this one, and therefore run it again."""
    match Body(vote.rule.body):
        case Body.SEATS:
            return list_chairs(tx, vote.group_id)
        case Body.PLENARY:
            return [*tx.people.list_with_role("chair"), *tx.people.list_with_role("secretary")]
        case Body.GROUP | Body.PERSONS:
            leads = (m for m in tx.memberships.of_group(vote.group_id) if m.role in LEAD_ROLES)
            return [*(tx.people.member(m.member_id) for m in leads), *tx.people.list_with_role("secretary")]


def list_challenged_votes(tx: Transaction) -> list[Vote]:
    """Returns the closed votes that have a pending challenge."""
    closed = tx.votes.list_in_state(states=(VoteState.CLOSED,), limit=MAX_RESULTS_SEARCHED, latest=True)
    return [vote for vote in closed if is_challenged(tx, vote)]
