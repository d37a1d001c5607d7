"""A community of a released version in its last state, opened with the current version."""

import json
import shutil
import sqlite3
import tarfile
from collections.abc import Callable, Iterator
from contextlib import closing, contextmanager
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from pathlib import Path

from tests.released import scene
from tests.released.play import Stage
from tests.rigs.server import Server
from tests.rigs.waiting import until
from tests.scenarios import town
from tests.scenarios.people import Person
from tests.scenarios.teams_person import TeamsPerson
from tests.scenarios.waiting import list_deadlines, until_done
from tests.standins.mail import MailHost, MailServerHere
from tests.standins.slack import FakeSlack
from tests.standins.teams import FakeTeams

URL = "http://plenary.example"
"""The address in messages. The tests' browsers connect to the server directly."""
DATABASE, BACKUP = "plenary.db", "backup.plenary"
PACKED = "stored.tar.xz"
"""Both files, which together take no more room than one."""
CALENDAR = "/calendar/meetings.ics"
MINUTES = "/notes/1"
"""The published minutes."""

Serve = Callable[[Path, dict[str, str]], Server]
"""Returns a server for the files in a folder with these settings."""


@dataclass
class Opened:
    """The server, the platforms and the people."""

    server: Server
    slack: FakeSlack
    teams: FakeTeams
    letters: MailHost
    people: dict[str, Person]

    def __post_init__(self) -> None:
        self.stage = Stage(self.people, self.pass_time)

    def pass_time(self, until: datetime) -> None:
        """Stops at the deadlines of votes, because a jump would be an outage."""
        for deadline in list_deadlines(self.server.database_url, until):
            clock(self.server.folder, deadline)
            self.settle(is_drawn=False)
        clock(self.server.folder, until)

    def settle(self, *, is_drawn: bool = True) -> None:
        """Waits until the server has done all that is due by its own clock."""
        ahead = timedelta(seconds=float((self.server.folder / "clock").read_text()))
        until_done(self.server.database_url, lambda: datetime.now(UTC) + ahead, is_drawn=is_drawn)

    def assert_nothing_went_wrong(self) -> None:
        """The log has no errors and no platform complains."""
        errors = [line for line in self.server.log_text().splitlines() if '"level": "error"' in line]
        wrong = [*errors, *self.slack.violations, *self.teams.violations]
        assert not wrong, "\n".join(wrong)


@contextmanager
def platforms(
    folder: Path, community: Path, own_settings: dict[str, str]
) -> Iterator[tuple[FakeSlack, FakeTeams, MailHost, dict[str, str]]]:
    """The stand-ins, and the settings of a server that uses them, including the community's own."""
    letters = MailHost()
    with town.stand_ins() as (slack, teams), MailServerHere(letters) as mail:
        settings = town.settings(folder, slack, teams, str(community)) | {
            "PLENARY_URL": URL,
            "PLENARY_SMTP_URL": f"smtp://127.0.0.1:{mail.port}",
            "PLENARY_MAIL_FROM": "Plenary <plenary@lanterns.example>",
        }
        yield slack, teams, letters, settings | own_settings


@contextmanager
def opened(version: Path, folder: Path, serve: Serve) -> Iterator[Opened]:
    """Serves a copy of the version's community from the time at which it was left."""
    known = json.loads((version / "scene.json").read_text("utf-8"))
    own_settings = known.get("settings", {})  # versions before 0.4.0 had none
    with platforms(folder, version / "community.yaml", own_settings) as (slack, teams, letters, settings):
        with tarfile.open(version / PACKED) as archive:
            archive.extractall(folder)
        for name in (DATABASE, BACKUP):
            _move(folder / name, known["service_url"], teams.service_url)
        shutil.copytree(version / "keys", folder / "data" / "keys")
        (folder / "data" / "keys").chmod(0o700)
        clock(folder, datetime.fromisoformat(known["at"]))
        scene.set_up(known, slack, teams)
        with serve(folder, settings) as server:
            people = scene.list_people(known, slack, teams, letters, server.url)
            hugo = people["Hugo"]
            assert isinstance(hugo, TeamsPerson)
            until(
                lambda: hugo.client.message(hugo.user, "help").accepted
            )  # the server first has to fetch the keys of Teams
            community = Opened(server, slack, teams, letters, people)
            yield community
            community.assert_nothing_went_wrong()


def clock(folder: Path, at: datetime) -> None:
    """Sets the server's clock atomically, because it may be read at any moment."""
    new = folder / "clock.new"
    new.write_text(str((at - datetime.now(UTC)) / timedelta(seconds=1)))
    new.replace(folder / "clock")


def _move(database: Path, before: str, now: str) -> None:
    """Gives Teams the address of the stand-in, because Microsoft's own never changes."""
    with closing(sqlite3.connect(database)) as connection, connection:
        connection.execute("UPDATE conversations SET reference = replace(reference, ?, ?)", (before, now))
