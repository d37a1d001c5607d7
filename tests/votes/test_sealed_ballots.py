"""Forty sealed ballots, and an attacker with the database, its log and every answer."""

import random
import secrets
from collections import Counter
from datetime import timedelta
from pathlib import Path

import pytest

from bot.args import Args
from bot.domain.groups.groups import Role
from bot.domain.people.delegations import Rank
from bot.domain.votes.votes import VoteState
from bot.ports import Transaction
from bot.reply_json import encode_reply
from bot.service.diagnosis.findings import Problem
from bot.service.diagnosis.problems import find_problems
from tests.rigs.communities import described
from tests.rigs.evidence import Evidence, seized, wal_file
from tests.rigs.forensics import Secret, links, mentions
from tests.rigs.office import Office, add_person, find_group
from tests.rigs.server import ROOT
from tests.votes.voters import get_vote

pytestmark = pytest.mark.slow

COMMUNITY = ROOT / "tests" / "fixtures" / "communities" / "sealed.yaml"
UNITS = 40
OPTIONS = ("Alder", "Birch", "Cedar", "Douglas fir", "Elm", "Fig", "Ginkgo", "Hazel")
RANKINGS = (
    "h>e>g>b>a>f>d>c",
    "c>g>e>a>h",
    "d>c=f>e>h>b>a",
    "b>h>d>e>g>c>f>a",
    "f>c>a>d=g>e>b>h",
    "g>e>d>h>a>c>b",
)
"""Their lengths are very different."""
NEVER = ("d>a>h>e>b>g>c>f", "b>f>e>g>d>a>c")
"""Rankings that nobody chooses."""


class Scene(Office):
    """Forty delegates and forty alternates use the browser."""

    def __init__(self, folder: Path, url: str) -> None:
        super().__init__(folder, str(COMMUNITY), url)
        self.answers: list[str] = []

    def _found(self, tx: Transaction) -> None:
        source = COMMUNITY.read_text("utf-8")
        tx.load_community(described(source), source)
        tx.people.grant_role(add_person(tx, "clerk", None).id, "secretary")
        for number in range(1, UNITS + 1):
            own = tx.organisations.add(f"Organisation {number:02}", "member", votes=True)
            for rank in (Rank.DELEGATE, Rank.ALTERNATE):
                member = add_person(tx, f"{rank.value}-{own.id}", own.id)
                tx.delegations.appoint(own.id, member.id, rank, None)
                tx.memberships.join(find_group(tx).id, member.id, own.id, Role.REPRESENTATIVE, founder=True)

    def sends(self, who: str, command: str, *args: str) -> None:
        """Sends somebody's command, one second after the previous one."""
        self.now += timedelta(seconds=1)
        reply = self.agrees(who, self.asks(who, command, Args.from_text(" ".join(args))))
        self.answers.append(encode_reply(reply))
        assert not reply.refused, self.answers[-1]

    def troubles(self) -> list[Problem]:
        return self.do(lambda tx: find_problems(tx, self.seals))

    def evidence(self, since: str) -> Evidence:
        return seized(self.url, since).also(answers="\n".join(self.answers).encode())


def opened(scene: Scene, number: int = 1) -> None:
    """Opens another vote, which gets this number."""
    listed = " ".join(f"“{option}”" for option in OPTIONS)
    scene.sends("clerk", "motion", f"training “Which trees?” {listed} as ranking closes in 5d")
    scene.sends("clerk", "open", str(number))


def cast(scene: Scene) -> Secret:
    """Opens a vote in which everybody votes, some twice and some through their alternates."""
    lots = random.Random(secrets.randbits(32))
    opened(scene)
    truth: dict[str, str] = {}
    for number in lots.sample(range(1, UNITS + 1), UNITS):
        truth[f"o{number}"] = chosen = lots.choice(RANKINGS)
        who = lots.choice(("delegate", "delegate", "alternate"))
        if lots.random() < 0.3:
            scene.sends(f"{who}-{number}", "vote", "1", lots.choice(RANKINGS))
            scene.ticks()
        scene.sends(f"{who}-{number}", "vote", "1", chosen)
    units = {unit: (unit, f"Organisation {int(unit[1:]):02}") for unit in truth}
    return Secret(truth, units, {choice: (choice,) for choice in (*RANKINGS, *NEVER)})


@pytest.mark.lab
@pytest.mark.parametrize("database_url", ["sqlite", "postgres"], indirect=True)
def test_no_ballot_can_be_told_before_or_after_the_close_by_who_holds_all_but_the_key(
    tmp_path: Path, database_url: str
) -> None:
    with Scene(tmp_path, database_url) as scene:
        since = wal_file(scene.url)
        secret = cast(scene)
        scene.ticks()
        before = scene.evidence(since)
        assert set(mentions(before, secret).values()) == {0}
        assert links(before, secret) == []
        sealed = [row["choice"] for table in ("ballots", "superseded") for row in before.tables[table]]
        assert len(sealed) > UNITS
        assert len({len(str(text)) for text in sealed}) == 1
        assert scene.seals.list_votes() == {1}

        scene.now = get_vote(scene, 1).closes_at
        scene.ticks()
        after = scene.evidence(since)
        assert scene.seals.list_votes() == frozenset()
        counted = {row["choice"]: row["number"] for row in after.tables["counted"]}
        assert counted == Counter(secret.truth.values())
        assert list(counted) == sorted(counted), "stored in the order in which the ballots were opened"
        assert {row["choice"] for row in after.tables["ballots"]} == {""}
        assert after.tables["superseded"] == []
        assert links(after, secret) == []
        named = mentions(after, secret)
        assert all(named[choice] == 0 for choice in NEVER)


def test_the_doctor_says_that_the_key_of_an_open_vote_is_gone(tmp_path: Path, database_url: str) -> None:
    with Scene(tmp_path, database_url) as scene:
        opened(scene)
        assert scene.troubles() == []
        scene.seals.destroy(1)
        (trouble,) = scene.troubles()
        assert trouble.what.startswith("The key for encrypted vote 1 is missing")
        assert "before 2026-09-06" in trouble.remedy

        scene.now = get_vote(scene, 1).closes_at
        scene.ticks()
        assert "key-lost" not in {trouble.code for trouble in scene.troubles()}


def test_a_close_that_cannot_read_its_key_waits_for_it_and_keeps_no_other_waiting(
    database_url: str, tmp_path: Path
) -> None:
    with Scene(tmp_path, database_url) as scene:
        key = tmp_path / "keys" / "vote-1.key"
        for number in (1, 2):
            opened(scene, number)
            for voter in range(1, 6):
                scene.sends(f"delegate-{voter}", "vote", str(number), RANKINGS[0])
        key.rename(tmp_path / "away")
        key.mkdir()
        scene.now = get_vote(scene, 2).closes_at
        scene.ticks()
        assert [get_vote(scene, number).state for number in (1, 2)] == [VoteState.OPEN, VoteState.CLOSED]

        key.rmdir()
        (tmp_path / "away").rename(key)
        scene.ticks()
        assert get_vote(scene, 1).state is VoteState.OPEN
        scene.now += timedelta(minutes=1)
        scene.ticks()
        assert get_vote(scene, 1).state is VoteState.CLOSED
        assert scene.seals.list_votes() == frozenset()
