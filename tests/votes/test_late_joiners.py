"""A member who joins during a vote learns why they cannot take part in it."""

from collections.abc import Iterator
from datetime import timedelta
from pathlib import Path

import pytest

from tests.crowd.screens import read_view
from tests.rigs.club import Club


@pytest.fixture
def club(tmp_path: Path) -> Iterator[Club]:
    """Woodwork has opened vote 1 and the whole club vote 2, an hour before Jo became a member."""
    with Club(tmp_path) as club:
        club.member("Sam", "secretary")
        for name in ("Al", "Bo"):
            club.member(name)
            club.does(name, "join woodwork")
        club.open_motion("Sam", "woodwork “Buy a lathe?”")
        club.open_motion("Sam", f"{club.do(lambda tx: tx.groups.plenary.slug)} “Raise the fee?”")
        club.now += timedelta(hours=1)
        club.member("Jo")
        yield club


def test_the_welcome_names_the_groups_open_vote(club: Club) -> None:
    welcome = read_view(club.chats("Jo", "join woodwork"))

    assert welcome.endswith("Vote 1 opened before you joined, so you cannot take part in it.")


def test_the_refusal_of_a_ballot_gives_the_reason(club: Club) -> None:
    club.does("Jo", "join woodwork")

    assert "This vote opened before you joined Woodwork." in read_view(club.chats("Jo", "vote 1 yes"))
    assert "This vote opened before you joined as a voting" in read_view(club.chats("Jo", "vote 2 yes"))


def test_somebody_who_leaves_and_returns_keeps_their_place(club: Club) -> None:
    club.does("Al", "leave woodwork")

    assert "opened before" not in read_view(club.chats("Al", "join woodwork"))
    assert "You voted" in club.does("Al", "vote 1 yes")
