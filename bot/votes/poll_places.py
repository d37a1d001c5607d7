"""Frees the places of somebody who has left a group, because they can no longer withdraw their answer."""

from bot.domain.expecting import expect
from bot.facts.groups import is_in_poll
from bot.ports import Transaction
from bot.ports.viewers import EVERYTHING


def free_places(tx: Transaction, group_id: int, member_id: int) -> None:
    """Withdraws the member's answers to the group's open polls with places. Call it after they have left."""
    with tx.viewed_by(EVERYTHING):  # they no longer see a private group's polls
        for found in tx.quick_polls.list_of_groups([group_id], tx.now):
            if not (found.places and tx.quick_polls.get_answer(found.id, member_id)):
                continue
            tx.quick_polls.lock(found.id)
            poll = expect(tx.quick_polls.get(found.id))
            if not is_in_poll(tx, poll, tx.people.member(member_id)):  # they may still have a seat there
                tx.quick_polls.set_answer(poll.id, member_id, ())
