"""Data from released versions stays valid, in its own database and from its backup."""

import hashlib
import json
import sqlite3
from contextlib import closing
from pathlib import Path

from sqlalchemy import NullPool, create_engine

from bot.prompts.kinds import KINDS_BY_NAME
from tests.released.mailed import Mailed, words_of
from tests.released.opening import DATABASE, MINUTES, Opened
from tests.rigs.waiting import until
from tests.scenarios.people import sure
from tests.scenarios.town import CHANNEL, TEAM
from tests.standins.teams import text_of

_PRINTED_UPDATES = frozenset({"c150c18", "5c10c10", "846aba2", "dc8d765"})
"""The versions that printed updates in the minutes."""


def test_everybody_is_still_reached_where_they_were(upgraded: Opened) -> None:
    """Includes people who have not written since the upgrade, and channels that follow a group."""
    for name in ("Joan Pike", "Luc Ferrand", "Tomas Reed", "Wanda Poll"):
        upgraded.people["Sol"].says(f"action “Feed the cat of {name}” “{name}” in 5d")
    upgraded.people["Ines"].says("update lamps A cat came.")
    upgraded.people["Otto"].says("update charts A reef is gone.")

    for name in ("Joan", "Luc", "Tomas"):
        until(lambda who=name: any("Feed the cat" in text for text in upgraded.people[who].reads()))
    until(lambda: any("Feed the cat" in words_of(m) for m in upgraded.letters.received if "wanda" in m["To"]))
    until(
        lambda: any(
            "A cat came." in upgraded.slack.text_of(m) for m in upgraded.slack.messages(TEAM, CHANNEL)
        )
    )
    until(lambda: any("A reef is gone." in text_of(m) for m in upgraded.teams.log.all() if m.place.channel))


def test_the_upgrade_edits_no_message(community: Opened) -> None:
    community.settle()

    with closing(sqlite3.connect(community.server.folder / DATABASE)) as database:
        (known,) = database.execute("SELECT count(*) FROM drawings WHERE digest != ''").fetchone()
    assert known > 5
    assert [call.args["text"] for call in community.slack.calls if call.method == "chat.update"] == []


def test_every_stored_notification_is_read_and_written_back_unchanged(upgraded: Opened) -> None:
    """Keys contain the stored data, so another format would send a reminder twice."""
    with create_engine(upgraded.server.database_url, poolclass=NullPool).connect() as database:
        rows = [
            tuple(row) for row in database.exec_driver_sql("SELECT kind, subject_id, unit FROM deliveries")
        ]

    assert rows
    assert [(kind, *KINDS_BY_NAME[kind].load(*stored).dump()) for kind, *stored in rows] == rows


def test_the_recorded_facts_are_still_shown_after_the_upgrade(upgraded: Opened, version: Path) -> None:
    upgraded.stage.plays((version / "facts.txt").read_text("utf-8"))


def test_a_published_note_has_the_hash_it_had(upgraded: Opened, version: Path) -> None:
    reader = upgraded.people["Maeve"]
    assert isinstance(reader, Mailed)
    known = json.loads((version / "scene.json").read_text("utf-8"))["note"]

    assert known in reader.says("note 1")
    content = reader.opens(f"{MINUTES}/content.json").html
    assert hashlib.sha256(content.encode()).hexdigest() == known


def test_a_decision_keeps_its_outcome_also_after_its_text_is_corrected(
    community: Opened, version: Path
) -> None:
    """The story has a show of hands only in the later versions."""
    sol = community.people["Sol"]

    assert "Rejected: The next meeting" not in sol.says("decisions 1")
    agreed = sure(sol, sol.says("decide 1.1 “We meet on High Isle.”"))
    assert "We meet on High Isle." in agreed
    assert "Decided at the meeting without a vote." in agreed
    if "The bells ring at night." in (version / "facts.txt").read_text("utf-8"):
        assert "Rejected: The bells ring at night." in sol.says("decisions 2")
        assert "Rejected: The bells ring." in sure(sol, sol.says("decide 2.2 “The bells ring.”"))
    assert json.loads((version / "scene.json").read_text("utf-8"))["note"] in sol.says("note 1")


def test_a_search_finds_published_minutes(upgraded: Opened) -> None:
    reader = upgraded.people["Maeve"]
    assert isinstance(reader, Mailed)
    reader.says("note 1")

    assert "NR 2026/1" in reader.opens("/decisions?q=Low+Isle").whole.text


def test_published_minutes_read_as_they_did_in_each_edition_and_language(
    upgraded: Opened, version: Path
) -> None:
    """Versions before 271ebfa have not kept these files."""
    reader = upgraded.people["Maeve"]
    assert isinstance(reader, Mailed)
    reader.says("note 1")

    for file in version.glob("minutes/*.md"):
        assert reader.opens(f"{MINUTES}/{file.name}").html == file.read_text("utf-8"), file.name


def test_only_the_members_edition_of_published_minutes_has_their_updates(
    upgraded: Opened, version: Path
) -> None:
    reader = upgraded.people["Maeve"]
    assert isinstance(reader, Mailed)
    reader.says("note 1")

    members, public = (reader.opens(f"{MINUTES}/{edition}.en.md").html for edition in ("members", "public"))

    for update in ("Four reefs are drawn", "but a kettle"):
        assert (update in members) == (version.name in _PRINTED_UPDATES)
        assert update not in public


def test_a_sealed_vote_is_counted_at_its_close_with_its_key(upgraded: Opened, version: Path) -> None:
    (vote,) = (key.stem.removeprefix("vote-") for key in version.glob("keys/vote-*.key"))

    upgraded.stage.plays(
        f"Luc: voter {vote} b\nTomas: vote {vote} a\n2027-03-07 10:00\n"
        f"Ines: result {vote} ⇢ The cook ██████░░░░ 3 | The cat ████░░░░░░ 2"
    )
