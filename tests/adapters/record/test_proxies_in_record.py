"""The signed record names each proxy of a vote, and the verifiers of released versions accept it."""

import json
import subprocess
import sys
from dataclasses import dataclass
from pathlib import Path

import pytest
from playwright.sync_api import Browser

from adapters.files import write_zip
from bot.domain.votes.votes import Result
from bot.facts.vote_figures import count_choices
from bot.facts.votes import read_vote
from tests.adapters.record.years import export_record
from tests.released.versions import NEWEST, OLDER, read_released
from tests.rigs.makers import Makers

COMMITS = (*OLDER[1:], NEWEST, "HEAD")
"""The first release had no verifier."""
HOLDERS = {"Dev": "Ana", "Eli": "Ana", "Fay": "Ben"}
"""The holder of each proxy, by its giver."""


@dataclass
class Record:
    files: dict[str, bytes]
    units: dict[str, str]
    """The id of each voter in the record, by name."""


def hold_vote(folder: Path, options: str) -> Record:
    """Fay's proxy is a paper form. Ana changes her ballot for Dev, and Eli replaces the one cast for him."""
    with Makers(folder) as club:
        for name in ("Fay", "Gus"):
            club.member(name)
        club.confirms("Sam", "set-proxies 2")
        club.does("Dev", "proxy Ana")
        club.does("Eli", "proxy Ana")
        club.does("Sam", "enter-proxy Fay to Ben")
        club.does("Sam", f"motion plenary “Sell the tent?” {options}")
        club.does("Sam", "hand in 1")
        club.now = club.meeting.starts_at
        for line in ("item 1 now", "attendance 1 Sam, Ana, Ben, Cleo, Gus in", "item 2 now"):
            club.does("Sam", line)
        club.later(minutes=1)
        units = {unit.name: unit.id for unit in club.do(lambda tx: tx.rolls.of_vote(1))}
        for holder, choices in (
            ("Ana", {"Dev": "no", "Eli": "yes"}),
            ("Ana", {"Dev": "yes"}),
            ("Ben", {"Fay": "no"}),
        ):
            fields = {f"for_{units[giver]}": choice for giver, choice in choices.items()}
            club.fills(holder, "cast-proxies", {"vote": "1", **fields})
        club.does("Eli", "vote 1 no")
        for name in ("Sam", "Ana", "Ben", "Cleo", "Gus"):
            club.does(name, "vote 1 yes")
        club.fire()
        vote = club.do(lambda tx: read_vote(tx, 1))
        counts = dict(club.do(lambda tx: count_choices(tx, vote)))
        assert (vote.result, counts["yes"], counts["no"]) == (Result.PASSED, 6, 2)
        club.do(lambda tx: tx.log.number_events(1000))
        return Record(export_record(club, "vote", 1), units)


@pytest.fixture(scope="session")
def records(tmp_path_factory: pytest.TempPathFactory) -> dict[str, Record]:
    """Both are created before the browser's event loop runs."""
    kinds = {"open": "", "secret": "secret"}
    return {kind: hold_vote(tmp_path_factory.mktemp(kind), options) for kind, options in kinds.items()}


@pytest.fixture(scope="session", autouse=True, params=["open", "secret"])
def record(request: pytest.FixtureRequest, records: dict[str, Record]) -> Record:
    return records[request.param]


def test_it_names_the_giver_and_the_holder_of_each_proxy(record: Record) -> None:
    entries = [json.loads(line).get("entry", {}) for line in record.files["log.jsonl"].splitlines()]

    logged = [entry["payload"] for entry in entries if entry.get("kind") == "proxy-applied"]

    assert sorted((proxy["unit"], proxy["holder"]) for proxy in logged) == sorted(
        (record.units[giver], record.units[holder]) for giver, holder in HOLDERS.items()
    )
    (closing,) = (entry["payload"] for entry in entries if entry.get("kind") == "vote-closed")
    assert (closing["present"], closing["cast"]) == (8, 8)


@pytest.mark.parametrize("commit", COMMITS)
def test_a_released_program_accepts_it(record: Record, commit: str, tmp_path: Path) -> None:
    (tmp_path / "verify.py").write_text(read_released(commit, "manifest/verify.py"), "utf-8")
    (tmp_path / "vote-1.zip").write_bytes(write_zip(record.files))
    command = [sys.executable, "-I", "verify.py", "vote-1.zip"]

    done = subprocess.run(command, cwd=tmp_path, capture_output=True, text=True, check=False)

    assert (done.returncode, done.stderr) == (0, ""), done.stdout


@pytest.mark.lab
@pytest.mark.parametrize("commit", COMMITS)
def test_a_released_page_accepts_it(record: Record, commit: str, chromium: Browser) -> None:
    files = {name: content.decode() for name, content in record.files.items()}
    with chromium.new_context() as context:
        page = context.new_page()
        page.route("http://localhost/", lambda route: route.fulfill(body="<p>", content_type="text/html"))
        page.goto("http://localhost/")
        page.add_script_tag(content=read_released(commit, "adapters/web/static/check.js"))

        assert page.evaluate("(files) => check(files)", files)["wrong"] == []
