"""Whether two members can become one."""

from __future__ import annotations

from bot.domain.people.delegations import build_personal_voter, organisation_unit
from bot.domain.people.people import Member, have_two_organisations
from bot.domain.refusal import Refusal, phrase
from bot.domain.votes.votes import LIVE_STATES, Vote
from bot.ports import Transaction

_EVERY = 1_000
"""More votes than are ever open at the same time."""


def find_personal_vote(tx: Transaction, member: Member) -> Vote | None:
    """An open vote in which people vote for themselves and this member is on the roll."""
    live = tx.votes.list_in_state(states=LIVE_STATES, limit=_EVERY)
    units = {build_personal_voter(member.id).unit}
    if tx.community.is_club and member.organisation_id is not None:
        units.add(organisation_unit(member.organisation_id))
    return next((vote for vote in live if not units.isdisjoint(vote.rule.units)), None)


def find_merging_obstacle(tx: Transaction, one: Member, other: Member) -> Refusal | None:
    """Why two members cannot become one. Nobody may belong to two organisations, or vote twice."""
    if have_two_organisations(one, other) and not tx.community.is_club:
        return Refusal(
            "{one} and {other} belong to different organisations.",
            one=one.name,
            other=other.name,
            remedy=(
                "If both profiles belong to the same person, first record which organisation "
                "that person has left."
            ),
        )
    if find_personal_vote(tx, one) and (vote := find_personal_vote(tx, other)):
        return Refusal(
            "These two profiles cannot be merged yet, because each has its own ballot in vote {number}.",
            number=vote.id,
            remedy=phrase("Try again after the vote closes on {at}.", at=vote.closes_at),
        )
    return None
