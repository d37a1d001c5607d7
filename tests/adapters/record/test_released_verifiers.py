"""The verifiers that people have downloaded from released versions accept the records of newer features."""

import subprocess
import sys
from datetime import timedelta
from pathlib import Path

import pytest
from playwright.sync_api import Browser

from adapters.files import write_zip
from bot.domain.votes.votes import Result
from tests.adapters.record.years import export_record
from tests.meetings.objecting import ReviewingClub
from tests.released.versions import NEWEST, OLDER, read_released
from tests.rigs.makers import PEOPLE, Makers
from tests.rigs.timely import Timely
from tests.votes.versions import endorse_switched_version

Exported = dict[str, bytes]
RELEASES = (*OLDER[1:], NEWEST)
"""The first one had no verifier."""


@pytest.fixture(scope="session")
def endorsement(tmp_path_factory: pytest.TempPathFactory) -> Exported:
    with Timely(tmp_path_factory.mktemp("endorsement")) as office:
        assert isinstance(office, Timely)
        endorse_switched_version(office)
        office.do(lambda tx: tx.log.number_events(1000))
        exported = export_record(office, "vote", 1)
    for word in (b'"file":', b'"papers":', b"version-kept", b"version-switched", b"vote-closed"):
        assert word in exported["log.jsonl"]
    return exported


@pytest.fixture(scope="session")
def entered_ballots(tmp_path_factory: pytest.TempPathFactory) -> Exported:
    """A vote in a club's room with two entered ballots, one of which its member has replaced."""
    with Makers(tmp_path_factory.mktemp("entered")) as club:
        club.does("Sam", "invite Maud")
        club.now = club.meeting.starts_at
        for line in ("item 1 now", f"attendance 1 {', '.join(PEOPLE)}, Maud in", "ask the room “Sell it?”"):
            club.does("Sam", line)
        for name in ("Maud", "Eli"):
            club.does("Sam", f"ballot 1 {name} yes")
        for name in ("Ana", "Ben", "Eli"):
            club.does(name, "vote 1 no")
        club.does("Sam", "close 1 The meeting goes on.")
        club.later(minutes=1)
        club.do(lambda tx: tx.log.number_events(1000))
        exported = export_record(club, "vote", 1)
    for word in (b"ballot-recorded", b"entered_in_room", b"vote-closed"):
        assert word in exported["log.jsonl"]
    return exported


@pytest.fixture(scope="session")
def lapse(tmp_path_factory: pytest.TempPathFactory) -> Exported:
    """Minutes that were agreed after their first deadline, because an objection has lapsed."""
    with ReviewingClub(tmp_path_factory.mktemp("lapse")) as club:
        assert isinstance(club, ReviewingClub)
        first_deadline = club.call.ends_at
        club.wait(days=9)
        club.does("Lee", "object 1 I was there too")
        club.wait(days=6)
        club.answer_objections("Lee")
        club.wait(days=8)
        assert club.result is Result.AGREED
        assert club.call.ends_at > first_deadline
        club.do(lambda tx: tx.log.number_events(1000))
        exported = export_record(club, "vote", 1)
    (withdrawal,) = (line for line in exported["log.jsonl"].splitlines() if b"objection-withdrawn" in line)
    assert b'"actor"' not in withdrawal
    return exported


@pytest.fixture(scope="session")
def outage(tmp_path_factory: pytest.TempPathFactory) -> Exported:
    """A vote with ballots from after its first deadline, at which Plenary was down."""
    with Makers(tmp_path_factory.mktemp("outage")) as club:
        club.open_motion("Sam", "plenary “Sell the tent?”")
        club.does("Sam", "vote 1 yes")
        club.now += timedelta(days=21)
        club.fire()
        for name in ("Ana", "Ben", "Cleo", "Dev"):
            assert "You voted No" in club.reads(name, "vote 1 no")
        club.later(days=3)
        club.do(lambda tx: tx.log.number_events(1000))
        exported = export_record(club, "vote", 1)
    for word in (b"vote-extended", b"vote-closed"):
        assert word in exported["log.jsonl"]
    return exported


@pytest.fixture(
    scope="session", autouse=True, params=range(4), ids=["endorsement", "entered", "lapse", "outage"]
)
def exported(
    request: pytest.FixtureRequest,
    endorsement: Exported,
    entered_ballots: Exported,
    lapse: Exported,
    outage: Exported,
) -> Exported:
    """Every test asks for it, so the records exist before the browser's event loop runs."""
    return (endorsement, entered_ballots, lapse, outage)[request.param]


@pytest.mark.parametrize("commit", [*RELEASES, "HEAD"])
def test_a_released_program_accepts_it(exported: Exported, commit: str, tmp_path: Path) -> None:
    program = tmp_path / "verify.py"
    program.write_text(read_released(commit, "manifest/verify.py"), "utf-8")
    record = tmp_path / "vote-1.zip"
    record.write_bytes(write_zip(exported))

    done = subprocess.run(
        [sys.executable, "-I", program, record], capture_output=True, text=True, check=False
    )

    assert (done.returncode, done.stderr) == (0, ""), done.stdout


@pytest.mark.lab
@pytest.mark.parametrize("commit", [*RELEASES, "HEAD"])
def test_a_released_page_accepts_it(exported: Exported, commit: str, chromium: Browser) -> None:
    with chromium.new_context() as context:
        page = context.new_page()
        page.route(
            "http://localhost/", lambda route: route.fulfill(body="<!doctype html>", content_type="text/html")
        )
        page.goto("http://localhost/")
        page.add_script_tag(content=read_released(commit, "adapters/web/static/check.js"))

        answer = page.evaluate("(files) => check(files)", {k: v.decode() for k, v in exported.items()})

    assert answer["wrong"] == []
