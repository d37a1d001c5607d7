"""A withdrawn text leaves the database after 30 days, and no copy of it comes to light."""

import sqlite3
from collections.abc import Iterator
from contextlib import closing
from pathlib import Path

import pytest

from bot.groups.expiry import MAX_UPDATES_PER_TRANSACTION
from bot.people.erasure import erase_expired
from tests.rigs.makers import Makers

SECRET = "I live at 4 Zorblat Lane, behind the old mill"


@pytest.fixture
def club(tmp_path: Path) -> Iterator[Makers]:
    with Makers(tmp_path) as makers:
        assert isinstance(makers, Makers)
        makers.does("Sam", "new group “Choir” purpose “Sings” with Ana")
        makers.does("Ben", "join choir")
        makers.does("Ana", f"update choir: {SECRET}")
        makers.do(erase_expired)  # this sets its daily timer
        yield makers


def is_stored(club: Makers, word: str) -> bool:
    """It searches the file itself, which includes the search index and the unused pages."""
    file = Path(club.url.removeprefix("sqlite:///"))
    with closing(sqlite3.connect(file)) as database:
        database.execute("PRAGMA wal_checkpoint(TRUNCATE)")
    return word.lower().encode() in file.read_bytes().lower()


@pytest.mark.parametrize("removal", [("Ana", "withdraw 1"), ("Sam", "hide update 1 It is private.")], ids=str)
def test_its_text_versions_and_replies_are_deleted_after_30_days(
    club: Makers, removal: tuple[str, str]
) -> None:
    club.does("Ana", "edit 1 I have moved to Wuggle Street.")
    club.does("Ben", "reply update 1 I will bring Frobnitz cake.")
    club.does("Ben", "update choir: The Glimmer concert is on.")
    club.does(*removal)

    club.later(days=29)
    assert all(is_stored(club, word) for word in ("Zorblat", "Wuggle", "Frobnitz"))
    club.later(days=2)

    assert [word for word in ("Zorblat", "Wuggle", "Frobnitz", "Glimmer") if is_stored(club, word)] == [
        "Glimmer"
    ]
    assert "[…]" not in club.reads("Ben", "updates choir") + club.reads("Ben", "history 1")


def test_a_withdrawn_reply_is_deleted_too(club: Makers) -> None:
    club.does("Ben", "reply update 1 I will bring Frobnitz cake.")
    club.does("Ben", "unsay 1")

    club.later(days=31)

    assert not is_stored(club, "Frobnitz")
    assert is_stored(club, "Zorblat")


def test_many_are_deleted_in_several_transactions(club: Makers) -> None:
    for number in range(2, MAX_UPDATES_PER_TRANSACTION + 4):
        club.does("Ben", f"update choir: Wuggle {number}")
        club.does("Ben", f"withdraw {number}")

    club.later(days=31)

    assert not is_stored(club, "Wuggle")


def test_it_stays_while_a_report_repeats_it_and_then_takes_the_hidden_copy_with_it(club: Makers) -> None:
    club.does("Sam", f"report choir on track: {SECRET}")
    club.does("Ana", "withdraw 1")

    club.later(days=31)
    assert SECRET in club.do(lambda tx: tx.updates.get(1).text)

    club.do(lambda tx: tx.updates.edit(2, "All is well.", None, 1))
    assert "Zorblat" not in club.reads("Ben", "history 2")
    club.later(days=2)
    assert "Zorblat" not in club.reads("Ben", "history 2")
    assert not is_stored(club, "Zorblat")
