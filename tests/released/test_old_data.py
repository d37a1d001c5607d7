"""Data from released versions stays valid, in its own database and from its backup."""

from __future__ import annotations

import hashlib
import json
from collections.abc import Iterator
from pathlib import Path

import pytest

from tests.released.mailed import Mailed, words_of
from tests.released.opening import BACKUP, Opened, Serve, opened
from tests.rigs.databases import PostgresServer
from tests.rigs.server import Server
from tests.rigs.waiting import until
from tests.scenarios.town import CHANNEL, TEAM
from tests.standins.teams import text_of

RESTORED = [pytest.param(kind, marks=pytest.mark.lab) for kind in ("backup", "postgres")]


@pytest.fixture(scope="module", params=["database", *RESTORED])
def left(
    request: pytest.FixtureRequest, version: Path, tmp_path_factory: pytest.TempPathFactory, serve: Serve
) -> Iterator[Opened]:
    """The community in its original file, and restored from its backup to SQLite and PostgreSQL."""
    folder = tmp_path_factory.mktemp("released")
    if request.param == "database":
        with opened(version, folder, serve) as community:
            yield community
        return
    databases: PostgresServer | None = None
    url = f"sqlite:///{folder / 'restored.db'}"
    if request.param == "postgres":
        databases = request.getfixturevalue("postgres_server")
        url = databases.create()

    def restored(folder: Path, settings: dict[str, str]) -> Server:
        server = serve(folder, settings)
        server.database_url = url
        server.cli("restore", BACKUP)
        return server

    with opened(version, folder, restored) as community:
        community.people["Maeve"].opens("/chat")  # get this link before the limit for mails is reached
        community.stage.plays((version / "restored.txt").read_text("utf-8"))
        yield community
    if databases:
        databases.drop(url)


def test_everybody_is_still_reached_where_they_were(left: Opened) -> None:
    """Includes people who have not written since the upgrade, and channels that follow a group."""
    for name in ("Joan Pike", "Luc Ferrand", "Tomas Reed", "Wanda Poll"):
        left.people["Sol"].says(f"action “Feed the cat of {name}” “{name}” in 5d")
    left.people["Ines"].says("update lamps A cat came.")
    left.people["Otto"].says("update charts A reef is gone.")

    for name in ("Joan", "Luc", "Tomas"):
        until(lambda who=name: any("Feed the cat" in text for text in left.people[who].reads()))
    until(lambda: any("Feed the cat" in words_of(m) for m in left.letters.received if "wanda" in m["To"]))
    until(lambda: any("A cat came." in left.slack.text_of(m) for m in left.slack.messages(TEAM, CHANNEL)))
    until(lambda: any("A reef is gone." in text_of(m) for m in left.teams.log.all() if m.place.channel))


def test_every_fact_still_shows(left: Opened, version: Path) -> None:
    left.stage.plays((version / "facts.txt").read_text("utf-8"))


def test_a_published_note_has_the_hash_it_had(left: Opened, version: Path) -> None:
    reader = left.people["Maeve"]
    assert isinstance(reader, Mailed)
    known = json.loads((version / "scene.json").read_text("utf-8"))["note"]

    assert known in reader.says("note 1")
    content = reader.opens("/notes/1/2/content.json").html
    assert hashlib.sha256(content.encode()).hexdigest() == known


def test_a_sealed_vote_is_counted_at_its_close_with_its_key(left: Opened) -> None:
    left.stage.plays(
        "Luc: voter 19 b\nTomas: vote 19 a\n2027-03-07 10:00\nInes: result 19 ⇢ The cook: 3 | The cat: 2"
    )
