"""Where an organisation votes: everywhere, in groups only, or nowhere."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path

import pytest

from adapters.community import read_community
from bot.domain.people.delegations import Rank
from bot.ports import Transaction
from tests.rigs.timely import Timely

FILE = """
community: quay
name: Quay
groups:
  all: {kind: plenary, name: everybody}
  docks: {kind: working, name: Docks}
"""
CLASSES = "organisations: {member: {name: Member}, observer: {name: Observer, votes: %s}}"


@pytest.fixture
def town(tmp_path: Path) -> Iterator[Timely]:
    """The delegates “ana” of a member and “olga” of an observer, from a file in which it has `votes: no`."""
    (tmp_path / "quay.yaml").write_text(FILE + CLASSES % "no")
    town = Timely(tmp_path, str(tmp_path / "quay.yaml"))
    town.member("clerk", "secretary")
    ana, olga = town.member("ana"), town.member("olga")

    def arrange(tx: Transaction) -> None:
        watch = tx.organisations.add("Watch", "observer", votes=False)
        tx.people.set(olga.id, organisation_id=watch.id)
        tx.delegations.appoint(watch.id, olga.id, Rank.DELEGATE, None)
        tx.delegations.appoint(town.home(tx).id, ana.id, Rank.DELEGATE, None)

    town.do(arrange)
    town.says("ana", "join docks")
    yield town
    town.close()


def _open(town: Timely, number: int) -> None:
    town.says("clerk", f"motion docks “Question {number}?”")
    assert "is open" in town.says("clerk", f"open {number}")


def test_the_default_observer_votes_nowhere_but_open_votes_keep_their_voters(town: Timely) -> None:
    assert "Watch, which can vote here" in town.reads("olga", "join docks")
    assert "votes in groups only" in town.reads("olga", "me")
    _open(town, 1)

    town.do(lambda tx: tx.load_community(read_community(FILE, "quay.yaml"), FILE))
    _open(town, 2)

    assert "You voted" in town.reads("olga", "vote 1 yes")
    assert "Watch has no vote" in town.reads("olga", "vote 2 yes")
    assert "Watch has no vote" in town.reads("olga", "why 2")
    assert "You vote for" not in town.reads("olga", "help") + town.reads("olga", "welcome")
    assert "has no vote" in town.says("clerk", "load name,class\nLook,observer")

    town.says("clerk", "rename Watch as member")
    _open(town, 3)
    assert "You voted" in town.reads("olga", "vote 3 yes")
