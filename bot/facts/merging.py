"""Checks whether two member profiles of the same person can be merged."""

from bot.domain.people.people import Member, have_two_organisations
from bot.domain.refusal import Refusal
from bot.ports import Transaction


def find_merging_obstacle(tx: Transaction, one: Member, other: Member) -> Refusal | None:
    """Returns a refusal if the merged member would belong to two organisations, and otherwise None."""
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
    return None
