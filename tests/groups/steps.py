"""Steps that tests of groups share."""

from __future__ import annotations

from datetime import timedelta

from adapters import community
from bot.people import founding
from bot.ports import Transaction
from bot.prompts.kinds import render_prompt
from bot.views import Card
from tests.rigs.office import WORDS
from tests.rigs.outgoing import claimed
from tests.rigs.timely import Timely


def receive(timely: Timely, *kinds: str) -> dict[str, Card]:
    """Sends all due messages, and returns those of these kinds by reader."""

    def send(tx: Transaction) -> dict[str, Card]:
        cards = {}
        for delivery in claimed(tx, 1000, timedelta(0)):
            member = tx.people.member(delivery.prompt.member_id or 0)
            tx.deliveries.mark_sent(delivery, member.id, "")
            card = render_prompt(tx, delivery.prompt, member, WORDS("en"), "")
            if card and delivery.prompt.kind in kinds:
                cards[member.name] = card
        return cards

    timely.later(seconds=1)
    return timely.do(send)


def founding_again(tx: Transaction) -> None:
    """Does the same as a start."""
    source, label = community.find("logistics")
    founding.load_community(tx, community.read_community(source, label), source)
