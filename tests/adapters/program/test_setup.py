"""`plenary setup` with options, with typed answers, and interrupted."""

from __future__ import annotations

import os
import pty
import signal
import stat
import subprocess
import sys
import time
import tomllib
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import pytest

from adapters.program.settings import read_settings
from tests.rigs.forker import Forker
from tests.rigs.server import INHERITED, ROOT
from tests.rigs.waiting import PATIENCE
from tests.scenarios.people import tidy
from tests.standins.slack import FakeSlack

COMMAND = ("-m", "bot", "setup")
SECRETARY = "--secretary=sol@example.org"


def environment(folder: Path) -> dict[str, str]:
    return {**INHERITED, "HOME": str(folder), "PYTHONPATH": str(ROOT), "TERM": "dumb"}


def run_setup(forker: Forker, folder: Path, *options: str, **variables: str) -> tuple[int, str]:
    """Runs the command without a terminal; returns its exit code and output."""
    given = environment(folder) | variables
    return forker.run([*COMMAND, *options], folder, given, folder.with_suffix(".log"))


@dataclass
class Terminal:
    """A run that asks questions on a terminal."""

    process: subprocess.Popen[bytes]
    screen: int
    read: str = ""

    def answers(self, question: str, answer: str) -> None:
        """Waits for the question and the space after it, and then types a line."""
        self.sees(question)
        while not self.read.endswith(" "):
            self._look()
        self.read = ""
        os.write(self.screen, f"{answer}\n".encode())

    def sees(self, words: str) -> str:
        """Waits for the words; returns the output since the last answer."""
        while words not in tidy(self.read):
            self._look()
        return tidy(self.read)

    def _look(self) -> None:
        try:
            self.read += os.read(self.screen, 10_000).decode(errors="replace")
        except OSError:  # the program has ended
            raise AssertionError(self.read) from None


@contextmanager
def terminal(folder: Path, *options: str) -> Iterator[Terminal]:
    signal.signal(
        signal.SIGINT, signal.default_int_handler
    )  # shells start background jobs without this handler
    screen, end = pty.openpty()
    command = [sys.executable, *COMMAND, *options]
    with subprocess.Popen(
        command, cwd=folder, env=environment(folder), stdin=end, stdout=end, stderr=end,
        start_new_session=True,
    ) as process:  # fmt: skip
        os.close(end)
        try:
            yield Terminal(process, screen)
        finally:
            process.kill()
            os.close(screen)


def settings(folder: Path) -> dict[str, Any]:
    return tomllib.loads((folder / "plenary.toml").read_text("utf-8"))


def test_with_options_it_writes_the_file_makes_the_database_and_ends_green(
    forker: Forker, tmp_path: Path
) -> None:
    code, said = run_setup(forker, tmp_path, SECRETARY, "--url=https://plenary.example.org/", "--yes")

    assert code == 0, said
    # From 2027 on, a note about the built-in community's mandates follows.
    assert "All is well." in said or "Everything works.\nThese mandates had already ended" in said
    assert f"export PLENARY_SETTINGS={tmp_path}/plenary.toml\n  plenary serve" in said
    assert "https://plenary.example.org/sign-in?code=" in said
    file = tmp_path / "plenary.toml"
    assert stat.S_IMODE(file.stat().st_mode) == 0o600
    read = read_settings({"PLENARY_SETTINGS": str(file)})
    assert (read.community, read.secretaries) == ("logistics", ("web:sol@example.org",))
    assert (read.data / "plenary.sqlite").exists()

    _, again = run_setup(forker, tmp_path, SECRETARY, "--yes")
    assert "plenary invite-secretary NAME" in again  # the first link is shown only once


def test_without_a_terminal_it_names_the_options_that_are_missing_and_writes_nothing(
    forker: Forker, tmp_path: Path
) -> None:
    code, said = run_setup(
        forker, tmp_path, "--url=plenary.example.org", "--teams-app-id=app", SLACK_SIGNING_SECRET="a"
    )

    assert code == 2
    for line in (
        "--community: is missing, and --yes takes logistics.",
        "--url: write the whole address members use",
        "--secretary: is missing.",
        "--slack-bot-token: is missing.",
        "--teams-password: is missing.",
    ):
        assert line in said
    assert "smtp" not in said
    assert not [*tmp_path.iterdir()]


def test_it_asks_one_thing_at_a_time_and_again_where_an_answer_is_wrong(tmp_path: Path) -> None:
    with terminal(tmp_path) as operator:
        operator.answers("Community [logistics]:", "logistic")
        assert "did you mean" in operator.sees("Community [logistics]:")
        operator.answers("Community [logistics]:", "steering")
        operator.answers("Address [http://127.0.0.1:3978]:", "")
        operator.answers("Secretary:", "Sol")
        assert "'Sol' is not a mail address" in operator.sees("Secretary:")
        operator.answers("Secretary:", "sol@example.org")
        operator.answers("Mail server:", "")
        operator.answers("Slack signing secret:", "")
        operator.answers("Teams app id:", "")
        operator.sees("sign-in?code=")
        assert operator.process.wait(PATIENCE) == 0

    assert settings(tmp_path) == {
        "data": f"{tmp_path}/data",
        "community": "steering",
        "secretaries": ["sol@example.org"],
        "url": "http://127.0.0.1:3978",
    }


def test_for_a_trial_it_names_the_port_and_offers_no_sender_that_mail_refuses(
    forker: Forker, tmp_path: Path, closed_port: int
) -> None:
    given = (SECRETARY, "--url=http://127.0.0.1:4100", f"--smtp-url=smtp://127.0.0.1:{closed_port}", "--yes")
    code, said = run_setup(forker, tmp_path, *given)

    assert code == 2
    assert "--mail-from: is missing. " in said
    assert (
        "plenary serve --port 4100\n"
        in run_setup(forker, tmp_path, SECRETARY, "--url=http://127.0.0.1:4100", "--yes")[1]
    )


def test_stopped_half_way_it_leaves_nothing(tmp_path: Path) -> None:
    with terminal(tmp_path) as operator:
        operator.answers("Community [logistics]:", "")
        operator.sees("Address")
        while (
            operator.process.poll() is None
        ):  # repeated, because the program misses a signal that comes before it reads
            os.killpg(operator.process.pid, signal.SIGINT)
            time.sleep(1)
        assert operator.process.returncode != 0

    assert not [*tmp_path.iterdir()]


def test_a_file_that_is_there_is_shown_without_secrets_and_kept_unless_told_otherwise(
    forker: Forker, tmp_path: Path
) -> None:
    file = tmp_path / "plenary.toml"
    file.write_text('url = "https://a.org"\n\n[[slack]]\nsigning_secret = "canary"\nbot_token = "canary"\n')
    before = file.read_text()

    with terminal(tmp_path) as operator:
        shown = operator.sees("Overwrite it?")
        assert 'url = "https://a.org"' in shown
        assert "canary" not in shown
        operator.answers("Overwrite it?", "n")
        assert operator.process.wait(PATIENCE) != 0
    code, said = run_setup(forker, tmp_path, SECRETARY)

    assert (code, file.read_text()) == (2, before)
    assert "--yes overwrites it" in said


def test_without_a_database_it_keeps_the_earlier_settings(forker: Forker, tmp_path: Path) -> None:
    file = tmp_path / "plenary.toml"
    file.write_text('url = "https://a.org"\n')

    code, said = run_setup(
        forker, tmp_path, SECRETARY, "--yes", PLENARY_DATABASE_URL=f"sqlite:///{file}/none.sqlite"
    )

    assert code == 2, said
    assert "Wrote" not in said
    assert file.read_text() == 'url = "https://a.org"\n'


@pytest.mark.parametrize(("token", "code"), [("xoxb-1", 0), ("xoxb-2", 1)])
def test_it_says_what_is_wrong_with_credentials_and_what_to_do(
    forker: Forker, tmp_path: Path, token: str, code: int
) -> None:
    with FakeSlack() as slack:
        slack.add_workspace("T1", "xoxb-1")
        given = {"SLACK_API_URL": slack.api_url, "SLACK_SIGNING_SECRET": "a", "SLACK_BOT_TOKEN": token}
        ended, said = run_setup(forker, tmp_path, SECRETARY, "--yes", **given)

    assert ended == code, said
    assert ("Check SLACK_BOT_TOKEN." in said) == (code == 1)
    (workspace,) = settings(tmp_path)["slack"]
    assert workspace["bot_token"] == token
    with_both = read_settings({**given, "PLENARY_SETTINGS": str(tmp_path / "plenary.toml")})
    assert len(with_both.slack) == 1  # type: ignore[attr-defined]
