"""Steps that tests of groups share."""

from __future__ import annotations

from adapters import community
from bot.people import founding
from bot.ports import Transaction
from bot.views import Card
from tests.rigs.outgoing import deliver
from tests.rigs.reading import lines
from tests.rigs.timely import Timely


def receive(timely: Timely, *kinds: str) -> dict[str, Card]:
    """Sends all due messages, and returns those of these kinds by reader."""
    timely.later(seconds=1)
    return {name: card for kind, name, card in timely.do(deliver) if kind in kinds}


def founding_again(tx: Transaction) -> None:
    """Does the same as a start."""
    source, label = community.find("logistics")
    founding.load_community(tx, community.read_community(source, label), source)


def pass_week(timely: Timely) -> list[tuple[str, str]]:
    """The readers and texts of the news of the next seven days."""
    news = []
    for _ in range(14):
        timely.later(hours=12)
        news += [(name, lines(card)) for name, card in receive(timely, "news").items()]
    return news
