"""Sealed votes: everybody can see who has voted, but nobody can see how, before or after the close."""

import json
import re
import sqlite3
import urllib.request
from collections.abc import Iterator
from contextlib import closing, contextmanager
from dataclasses import dataclass
from pathlib import Path

import pytest

from tests.rigs.databases import PostgresServer
from tests.rigs.evidence import Evidence, Row, seized, wal_file
from tests.rigs.forensics import Secret, links, mentions
from tests.rigs.server import ROOT, Server
from tests.rigs.waiting import PATIENCE, until
from tests.scenarios.people import Person, counted, tidy, told
from tests.scenarios.town import CHANNEL, CLOCKED, Town
from tests.scenarios.web_person import WebPerson
from tests.standins.teams import User

pytestmark = pytest.mark.lab
DATABASES = ("sqlite", "postgres")
COMMUNITY = str(ROOT / "tests" / "fixtures" / "communities" / "sealed.yaml")
OPTIONS = (
    "Acacias along the quay", "Beeches behind the hall", "Chestnuts in the court",
    "Dogwoods by the gates", "Elders on the islands", "Firs above the harbour",
)  # fmt: skip
AMONG = " ".join(f"“{option}”" for option in OPTIONS) + " as choice"
BEECH, DOGWOOD, ELDER = "Beeches behind the hall", "Dogwoods by the gates", "Elders on the islands"
CHOSEN = (BEECH, DOGWOOD, ELDER)
NEVER = tuple(sorted({*OPTIONS} - {*CHOSEN}))


def keys(town: Town) -> list[str]:
    """The keys of votes, including remains of a crash. Other files belong to no vote."""
    names = (file.name for file in (town.server.folder / "data" / "keys").iterdir())
    return sorted(name for name in names if not name.startswith(("numbers-", "record")))


def rows(evidence: Evidence, table: str, number: int) -> list[Row]:
    return [row for row in evidence.tables[table] if row["vote_id"] == number]


def notices(town: Town, containing: str) -> list[str]:
    """Everything with these words that the channel has shown, including edits."""
    shown = (tidy(town.slack.text_of(s)) for s in town.slack.shown if s.where == CHANNEL)
    return [text for text in shown if containing in text]


def everything(town: Town, since: str, *web: WebPerson) -> Evidence:
    """The database, the log, all data sent to platforms and browsers, and the metrics."""
    with urllib.request.urlopen(
        f"http://127.0.0.1:{town.server.metrics_port}/metrics", timeout=PATIENCE
    ) as page:
        metrics = page.read()
    return seized(town.server.database_url, since).also(
        log=town.server.log.read_bytes(),
        slack=json.dumps([s.content for s in town.slack.shown]).encode(),
        teams=repr([m for m in town.teams.log.all() if not isinstance(m.by, User)]).encode(),
        web="\n".join(person.opens("/chat").whole.text for person in web).encode(),
        metrics=metrics,
    )


@dataclass
class Ballots:
    """A vote of seven units on three platforms in which everybody has voted, with their choices."""

    number: int
    question: str
    voters: list[Person]
    truth: dict[str, str]

    @property
    def secret(self) -> Secret:
        """All option labels occur equally often. In the database an option is a letter."""
        units = {unit: (unit,) for unit in self.truth}
        return Secret(self.truth, units, {option: (option,) for option in OPTIONS})

    @property
    def web(self) -> list[WebPerson]:
        return [voter for voter in self.voters if isinstance(voter, WebPerson)]


def voted(town: Town, group: str, question: str) -> Ballots:
    """Six delegates vote, three of them twice, at last with a button. An alternate votes for the seventh."""
    voters = [town.delegate(platform) for platform in ("slack", "teams", "web", "slack", "teams", "web")]
    silent = next(town.organisations)
    absent, alternate = town.delegate("slack", silent), town.member("teams", silent, "alternate")
    number = town.opens(group, question, *voters, absent, among=AMONG)
    for voter, first in zip(voters[:3], (DOGWOOD, ELDER, BEECH), strict=True):
        assert counted(voter.says(f"vote {number} {first}"))
    town.later(seconds=200)  # on Teams an earlier choice within two minutes is taken for a resend
    choices = (BEECH, BEECH, DOGWOOD, BEECH, DOGWOOD, ELDER)
    for voter, choice in zip(voters[:3], choices, strict=False):
        voter.says(f"vote {number}")
        answer = voter.presses(choice, question if voter.platform != "web" else "")
        assert "has been recorded." in answer, answer
    for voter, choice in zip(voters[3:], choices[3:], strict=True):
        assert "has been recorded." in voter.says(f"vote {number} {choice}")
    assert "As the alternate" in alternate.says(f"vote {number} {BEECH}")
    evidence = seized(town.server.database_url, wal_file(town.server.database_url))
    units = sorted((str(row["unit"]) for row in rows(evidence, "ballots", number)), key=lambda u: int(u[1:]))
    return Ballots(number, question, voters, dict(zip(units, (*choices, BEECH), strict=True)))


def test_a_sealed_vote_reveals_only_who_voted_and_the_final_tally(town: Town) -> None:
    since = wal_file(town.server.database_url)
    town.secretary.says("follow training in en", channel=CHANNEL)
    made = voted(town, "training", "Which trees are planted?")
    number, secret = made.number, made.secret
    assert keys(town) == [f"vote-{number}.key"]
    until(lambda: any("7 of 7 have voted" in text for text in notices(town, made.question)))
    assert "has no result yet" in town.secretary.says(f"result {number}")
    assert len({re.sub(r"\d of 7 have", "N of 7 have", text) for text in notices(town, made.question)}) == 1

    before = everything(town, since, *made.web)
    places = ("ballots", "superseded")
    sealed = [str(row["choice"]) for table in places for row in rows(before, table, number)]
    assert (len(sealed), len({len(text) for text in sealed})) == (10, 1)
    named = mentions(before, secret)
    assert max(named[option] for option in CHOSEN) <= max(named[option] for option in NEVER), named
    assert set(mentions(Evidence({}, {"log": before.raw["log"]}), secret).values()) == {0}
    assert links(before, secret) == []

    town.later(days=6)
    until(lambda: any("have voted" not in text for text in notices(town, made.question)))
    assert "7 of 7 voted" in town.secretary.says(f"result {number}")
    until(lambda: keys(town) == [])
    after = everything(town, since, *made.web)
    assert {row["choice"] for row in rows(after, "ballots", number)} == {""}
    assert rows(after, "superseded", number) == []
    counted = {row["choice"]: row["number"] for row in rows(after, "counted", number)}
    assert counted == {"b": 4, "d": 2, "e": 1}
    assert links(after, secret) == []


@contextmanager
def backup(town: Town, folder: Path, request: pytest.FixtureRequest) -> Iterator[Server]:
    """A server with a copy of the database, but without platforms and keys. Backups contain no keys."""
    url = town.server.database_url
    settings = {k: v for k, v in town.server.settings.items() if k in ("CLOCK_OFFSET", "PLENARY_COMMUNITY")}
    if url.startswith("sqlite:"):
        with (
            closing(sqlite3.connect(url.removeprefix("sqlite:///"))) as running,
            closing(sqlite3.connect(folder / "copy.db")) as copied,
        ):
            running.backup(copied)
        yield Server(folder, f"sqlite:///{folder / 'copy.db'}", settings, CLOCKED)
        return
    databases: PostgresServer = request.getfixturevalue("postgres_server")
    town.server.stop()
    copy = databases.create(url)
    town.server.start()
    yield Server(folder, copy, settings, CLOCKED)
    databases.drop(copy)


def test_a_backup_opens_no_ballot(town: Town, tmp_path: Path, request: pytest.FixtureRequest) -> None:
    made = voted(town, "backups", "Who can read a backup?")
    with backup(town, tmp_path, request) as server:
        evidence = seized(server.database_url, wal_file(server.database_url))
        assert links(evidence, made.secret) == []
        with server:  # it runs at the deadline, or it would extend the vote
            town.later(days=6)
            until(lambda: keys(town) == [])
            voter = made.web[0]
            there = WebPerson(server.url, voter.name, voter.mail, jar=voter.jar)
            until(lambda: "key for this vote was lost" in there.says(f"vote {made.number}"))
        after = seized(server.database_url, wal_file(server.database_url))
        assert rows(after, "counted", made.number) == []
        assert links(after, made.secret) == []
    assert "7 of 7 voted" in made.voters[0].says(f"result {made.number}")


@pytest.mark.parametrize(
    ("cast", "said"),
    [
        (5, "5 for, 0 against"),
        (4, "Passed. Because so few votes were cast, the outcome is shown without the vote counts."),
        (3, "Passed. Because so few votes were cast, the outcome is shown without the vote counts."),
        (
            2,
            "Cancelled because fewer than three votes were cast, which could have revealed how people voted.",
        ),
    ],
)
def test_fewer_than_five_ballots_hide_the_counts_and_fewer_than_three_cancel_the_vote(
    town: Town, cast: int, said: str
) -> None:
    voters = [town.delegate("slack") for _ in range(5)]
    number = town.opens("training", f"Are {cast} enough?", *voters)
    for voter in voters[:cast]:
        voter.says(f"vote {number} yes")
    town.later(days=6)
    result = until(lambda: _result(voters[0], number))
    assert said in result
    assert ("for, " in result) == (cast == 5)
    evidence = seized(town.server.database_url, wal_file(town.server.database_url))
    assert len(rows(evidence, "counted", number)) == (cast == 5)
    assert {row["choice"] for row in rows(evidence, "ballots", number)} == {""}


def _result(person: Person, number: int) -> str:
    answer = person.says(f"result {number}")
    return "" if "is open until" in answer else answer


def test_a_lost_key_voids_the_vote_and_the_secretariat_is_told(town: Town) -> None:
    voters = [town.delegate(platform) for platform in ("slack", "teams", "web")]
    number = town.opens("locksmiths", "Who has the key?", *voters)
    assert counted(voters[0].says(f"vote {number} yes"))
    (town.server.folder / "data" / "keys" / f"vote-{number}.key").unlink()
    for voter in voters:
        answer = voter.says(f"vote {number} no")
        assert "Your vote cannot be encrypted" in answer
        assert "Tell the secretariat" in answer

    town.later(days=6)
    told(town.secretary, "folder for keys")
    for voter in voters:
        assert "key for this vote was lost" in voter.says(f"vote {number}")


def test_a_key_that_outlived_the_close_in_a_crash_is_destroyed_at_the_next_start(town: Town) -> None:
    voter = town.delegate("slack")
    number = town.opens("crashes", "Does the key die?", voter)
    voter.says(f"vote {number} yes")
    file = town.server.folder / "data" / "keys" / f"vote-{number}.key"
    key = file.read_bytes()
    town.later(days=6)
    until(lambda: "Cancelled" in voter.says(f"result {number}"))
    town.server.kill()
    file.write_bytes(key)  # the state after a kill between commit and deletion
    town.server.start()
    until(lambda: not file.exists())
