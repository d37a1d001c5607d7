"""12 of 60 people are erased. No table or backup contains them, but their decisions stay valid."""

import sqlite3
from contextlib import closing
from datetime import timedelta
from pathlib import Path

import pytest
from sqlalchemy import Text, create_engine, select, type_coerce

from bot.domain.groups.groups import Role
from bot.domain.people.retention import ERASURE_DELAY
from store import back_up
from store.schema import metadata
from store.schema.types import Json
from tests.rigs.office import Office
from tests.scenarios.names import PEOPLE

pytestmark = pytest.mark.slow

PRESENT = PEOPLE[:60]
GONE = PRESENT[2::5]  # without Ana and Leo, whose names are also part of Hana and Cleo


def add_people(office: Office) -> None:
    """The people to erase have written in a group, and others have written about them."""
    office.member(PEOPLE[0], "secretary")
    for name in PRESENT[1:]:
        office.member(name)
    office.says(PEOPLE[0], "join training")
    for number, name in enumerate(GONE):
        office.says(name, "join training")
        office.says(name, f"update training “{name} has counted the tents of {GONE[number - 1]}.”")
        office.says(PEOPLE[0], f"role training {name} as observer")
        office.says(PEOPLE[0], f"motion training “Does {name} lead the workshop?” closes in 5d")
    office.do(lambda tx: tx.log.number_events(10_000))


def written(url: str) -> str:
    """All texts in all tables."""
    engine = create_engine(url)
    with engine.connect() as connection:
        found = [
            str(row)
            for table in metadata.sorted_tables
            for column in table.columns
            if isinstance(column.type, Text | Json)
            for row in connection.execute(select(type_coerce(column, Text)))
        ]
    engine.dispose()
    return "\n".join(found)


@pytest.mark.parametrize(
    "database_url", ["sqlite", pytest.param("postgres", marks=pytest.mark.lab)], indirect=True
)
def test_nothing_is_left_of_their_names(database_url: str, tmp_path: Path) -> None:
    with Office(tmp_path, url=database_url) as crowded:
        add_people(crowded)
        before = written(crowded.url)
        assert [name for name in GONE if name not in before] == []

        for name in GONE:
            crowded.says(name, "forget me yes")
        crowded.now += ERASURE_DELAY
        crowded.forget()

        after = written(crowded.url)
        assert [name for name in GONE if name.casefold() in after.casefold()] == []
        assert [name for name in PRESENT if name not in GONE and name not in after] == []
        assert crowded.do(lambda tx: len(tx.updates.list_latest(None, 100))) == len(GONE)

        back_up(crowded.url, tmp_path / "backup", lambda *_: None)
        content = (tmp_path / "backup").read_bytes().lower()
        assert [name for name in GONE if name.lower().encode() in content] == []


def test_cancelling_an_erasure_keeps_the_member(office: Office) -> None:
    for name in PEOPLE[:2]:
        office.member(name, "secretary")
    office.says(PEOPLE[1], "forget me yes")
    office.says(PEOPLE[1], "keep me")
    office.now += ERASURE_DELAY
    office.forget()

    assert office.do(lambda tx: [one.name for one in tx.people.find_by_name(PEOPLE[1])]) == [PEOPLE[1]]


def test_the_last_secretary_stays(office: Office) -> None:
    office.member(PEOPLE[0], "secretary")

    assert "only remaining secretary" in office.says(PEOPLE[0], "forget me yes")


def _erase(office: Office, name: str) -> None:
    office.says(name, "forget me yes")
    office.now += timedelta(days=8)
    office.forget()
    assert not office.do(lambda tx: tx.people.find_by_name(name))


def _found(office: Office, name: str) -> None:
    office.member("Sol Vega", "secretary")
    office.members(name, "Bo Lind")
    office.joins("Bo Lind", Role.REPRESENTATIVE)


def test_a_search_for_a_name_with_a_hyphen_finds_nothing(tmp_path: Path) -> None:
    with Office(tmp_path) as office:
        _found(office, "Jean-Marc Diallo")
        office.says("Bo Lind", "update training We had to send Jean-Marc Diallo home from the depot.")

        _erase(office, "Jean-Marc Diallo")

        assert "depot" not in office.says("Bo Lind", "find Jean-Marc Diallo")


def test_a_name_in_a_purpose_that_was_set_in_chat_goes(tmp_path: Path) -> None:
    with Office(tmp_path) as office:
        _found(office, "Cleo Novak")
        office.does("Sol Vega", "edit group training purpose “Go on with the work of Cleo Novak”")

        _erase(office, "Cleo Novak")

        shown = office.says("Bo Lind", "show training")
        assert "Go on with the work of" in shown
        assert "Cleo Novak" not in shown


def test_a_name_in_italics_goes(tmp_path: Path) -> None:
    with Office(tmp_path) as office:
        _found(office, "Cleo Novak")
        office.says("Bo Lind", "update training We thank _Cleo Novak_ for the course.")

        _erase(office, "Cleo Novak")

        assert "Cleo Novak" not in office.says("Bo Lind", "updates training")


def test_a_name_with_an_accent_is_not_kept_for_the_record(tmp_path: Path) -> None:
    with Office(tmp_path) as office:
        _found(office, "José Muñoz")
        office.says("Sol Vega", "action “Ask José Muñoz for the keys” “Bo Lind” in 30d")

        _erase(office, "José Muñoz")

    with closing(sqlite3.connect(tmp_path / "plenary.db")) as database:
        assert [line for line in database.iterdump() if "Muñoz" in line] == []


def test_a_vote_says_why_its_code_has_changed(office: Office) -> None:
    _found(office, "Cleo Novak")
    office.add_voting_lead("Ida Berg")
    about_her = office.open_motion("Ida Berg", "training “Does Cleo Novak lead the workshop?”")
    other = office.open_motion("Ida Berg", "training “Buy tents?”")

    office.pass_time(timedelta(days=8))
    _erase(office, "Cleo Novak")

    assert "A name was erased" in office.says("Bo Lind", f"result {about_her}")
    assert "A name was erased" in office.says("Bo Lind", f"vote {about_her}")
    assert "A name was erased" not in office.says("Bo Lind", f"result {other}")
