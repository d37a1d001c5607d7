"""A server that was set up with the defaults comes back from its own backup, on both databases."""

import re
import shlex
from contextlib import ExitStack
from datetime import UTC, datetime, timedelta
from pathlib import Path

import psycopg
import pytest

from tests.rigs.databases import libpq_url
from tests.rigs.finding import find_in
from tests.rigs.forker import ForkedServer, Forker
from tests.rigs.waiting import until
from tests.scenarios.people import do
from tests.scenarios.town import CLOCKED
from tests.scenarios.web_person import WebPerson

SECRETARY = "sam@example.org"


def build_server(forker: Forker, folder: Path, url: str) -> ForkedServer:
    """An empty variable leaves its setting to `plenary.toml`, or to the default."""
    settings = {"PLENARY_DATA": "", "PLENARY_BACKUPS": "", "CLOCK_OFFSET": str(folder / "clock")}
    return ForkedServer(folder, url, settings, CLOCKED, forker=forker)


def set_clock(folder: Path, hours: int, minute: int) -> None:
    now = datetime.now(UTC)
    offset = (now + timedelta(hours=hours)).replace(minute=minute, second=0) - now
    (folder / "clock.new").write_text(str(offset.total_seconds()))
    (folder / "clock.new").replace(folder / "clock")


def sign_in(server: ForkedServer, said: str, pattern: str) -> WebPerson:
    sam = WebPerson(server.url, "Sam", SECRETARY)
    sam.signs_in(find_in(said, pattern))
    return sam


def destroy_database(folder: Path, url: str) -> None:
    if url:
        with psycopg.connect(libpq_url(url), autocommit=True) as connection:
            connection.execute("DROP SCHEMA public CASCADE; CREATE SCHEMA public")
    else:
        (folder / "data" / "plenary.sqlite").unlink()
        assert (folder / "data" / "plenary.sqlite-wal").stat().st_size, "it belongs to the lost database"


def work_until_killed(server: ForkedServer, others: list[ForkedServer], setup_output: str) -> None:
    """Creates a group before the hourly backup, and posts updates after it."""
    with ExitStack() as running:
        for replica in (server, *others):
            running.enter_context(replica)
        sam = sign_in(server, setup_output, r"code=([\w-]+)")
        sam.says("new group “Choir” purpose “Sings” visibility open")
        sam.fills()
        set_clock(server.folder, hours=1, minute=10)
        until(lambda: "backup written" in server.log_text())
        assert re.search(r"The newest backup is \d+ minutes? old", server.run("doctor")[1])
        for number in range(10):
            assert "Posted" in do(sam, f"update choir: Rehearsal {number} was after the backup.")
    assert len(list((server.folder / "data" / "backups").iterdir())) == 1
    assert server.log_text().count("backup written") == 1


@pytest.mark.parametrize("kind", ["sqlite", pytest.param("postgres", marks=pytest.mark.lab)])
def test_it_refuses_to_start_and_its_line_brings_the_last_hour_back(
    forker: Forker, tmp_path: Path, request: pytest.FixtureRequest, kind: str
) -> None:
    url = request.getfixturevalue("postgres_server").create() if kind == "postgres" else ""
    server = build_server(forker, tmp_path, url)
    set_clock(tmp_path, hours=1, minute=1)
    options = (
        "--name=Riverside Makers",
        "--members=people",
        f"--secretary={SECRETARY}",
        f"--url={server.url}",
    )
    other_replicas = [build_server(forker, tmp_path, url)] if url else []
    work_until_killed(server, other_replicas, server.cli("setup", "--yes", *options))
    destroy_database(tmp_path, url)

    for command in (("setup", "--yes", *options), ("migrate",), ("serve", "--port", str(server.port))):
        code, refusal = server.run(*command)
        assert code == 2, refusal
    server.cli(*shlex.split(find_in(refusal, r"(?m)^plenary (restore .*)$")))
    invitation = server.cli("invite-secretary", SECRETARY)

    with server:
        sam = sign_in(server, invitation, r"link (\w+-\w+)")
        assert "Sings" in sam.says("show choir")
        assert "Rehearsal" not in sam.says("updates choir")


def test_nothing_is_acknowledged_once_the_file_is_deleted(forker: Forker, tmp_path: Path) -> None:
    server = build_server(forker, tmp_path, "")
    set_clock(tmp_path, hours=1, minute=1)
    said = server.cli(
        "setup",
        "--yes",
        "--name=Riverside Makers",
        "--members=people",
        f"--secretary={SECRETARY}",
        f"--url={server.url}",
    )
    with server:
        sam = sign_in(server, said, r"code=([\w-]+)")

        (tmp_path / "data" / "plenary.sqlite").unlink()

        assert "could not be saved" in sam.says("away for 2 weeks")
        until(lambda: server.status("/readyz") == 503)
    assert "has been deleted or replaced" in server.log_text()
    assert server.log_text().count("\n") < 20
