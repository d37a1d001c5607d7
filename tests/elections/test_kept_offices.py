"""An office that no file names survives what happens to the database, the file and its holder."""

from collections.abc import Iterator
from pathlib import Path

import pytest

from adapters.formats.community import read_stored_community, write_community
from adapters.program.community_changes import describe_changes
from bot.people.enrolment import enrol
from bot.ports import Transaction
from store import open_store
from store.engine.backup import back_up
from store.engine.restoring import restore_into
from tests.rigs.club import CLUB, Club
from tests.rigs.timely import Timely

pytestmark = pytest.mark.slow

FILE = Path(CLUB).read_text("utf-8")


class Makers(Timely, Club):
    def read_offices(self) -> dict[str, str | None]:
        """Each office with the name of its holder."""

        def read(tx: Transaction) -> dict[str, str | None]:
            held = {
                seat.slug: tx.people.member(seat.holder_id).name for seat in tx.seats.all() if seat.holder_id
            }
            return {entry.office: held.get(entry.slug) for entry in tx.seats.list_entries() if entry.office}

        return self.do(read)


@pytest.fixture
def club(tmp_path: Path) -> Iterator[Makers]:
    with Makers(tmp_path) as office:
        office.member("Sam", "secretary")
        office.members("Ana", "Ben")
        office.does("Sam", "elect Treasurer at now")
        office.does("Ana", "nominate 1 me")
        office.later(hours=1)
        yield office


def test_it_is_in_a_backup(club: Makers, tmp_path: Path) -> None:
    back_up(club.url, tmp_path / "backup", lambda *_: None)
    url = f"sqlite:///{tmp_path / 'restored.db'}"
    with restore_into(url, tmp_path / "backup", replace=False, progress=lambda *_: None):
        pass
    club._runner.run(club.store.close())

    club.store = open_store(url, parse=read_stored_community, clock=club.clock)

    assert club.read_offices() == {"Treasurer": "Ana"}


def test_it_stays_when_the_exported_file_is_loaded(club: Makers) -> None:
    exported = write_community(read_stored_community(FILE))

    club.do(lambda tx: tx.load_community(read_stored_community(exported), exported))

    assert club.read_offices() == {"Treasurer": "Ana"}


def test_the_check_says_that_a_file_takes_it_over(club: Makers) -> None:
    file = read_stored_community(
        FILE + "  treasurer: {body: meeting, name: {en: Treasurer, fr: Trésor, es: Tesorería}}\n"
    )

    assert club.do(lambda tx: describe_changes(tx, file)) == [
        "The office Treasurer becomes the seat treasurer, and its holder stays."
    ]


def test_it_is_vacant_once_its_holder_is_erased(club: Makers) -> None:
    club.says("Ana", "forget me yes")
    club.later(days=7)
    club.forget()

    assert club.read_offices() == {"Treasurer": None}
    assert "Ana" not in club.reads("Ben", "election 1") + club.reads("Ben", "show meeting")


@pytest.mark.parametrize("line", ["same Ana as Hannah", "same Hannah as Ana"])
def test_its_holder_keeps_it_when_two_entries_are_joined(club: Makers, line: str) -> None:
    club.do(lambda tx: enrol(tx, tx.people.add("Hannah", "en", "UTC")))

    club.does("Sam", line)
    yes = club.types("Ana", "link pending").buttons[0]

    assert "Accounts linked" in club.says("Ana", " ".join((yes.command, *yes.args)))
    assert club.read_offices()["Treasurer"] in ("Ana", "Hannah")
