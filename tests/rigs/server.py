"""A running `plenary serve`, which a test can start, kill, stop and restart. Its output is in a file."""

import itertools
import os
import random
import signal
import socket
import subprocess
import sys
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from http.client import HTTPConnection, HTTPException
from pathlib import Path
from types import TracebackType
from typing import Self

from tests.rigs.waiting import PATIENCE, until

ROOT = Path(__file__).parents[2]
SERVE = (sys.executable, "-m", "bot", "serve")
_NAMES = ("PATH", "SYSTEMROOT", "LD_PRELOAD", "FAKETIME", "FAKETIME_DONT_FAKE_MONOTONIC")
INHERITED = {name: os.environ[name] for name in _NAMES if name in os.environ}
"""The only variables that started programs get. Under `faketime` they have the same date as the tests."""

PROCESSES = 16
"""Processes of a test run, each with its own ports."""


def _ports() -> Iterator[int]:
    """The ports of this process. They are outside the range that systems use for outgoing connections."""
    process = int(os.environ.get("PYTEST_XDIST_WORKER", "gw0").removeprefix("gw"))
    own = range(20_000 + process % PROCESSES, 32_000, PROCESSES)
    start = random.randrange(len(own))
    return itertools.cycle((*own[start:], *own[:start]))


PORTS = _ports()


def free_port() -> int:
    """A free port that was not returned recently, because its server may start later."""
    for port in itertools.islice(PORTS, 100):
        with socket.socket() as probe:
            probe.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
            try:
                probe.bind(("127.0.0.1", port))
            except OSError:
                continue
            return port
    raise AssertionError("no port is free")


@dataclass
class Server:
    """A process on a port of 127.0.0.1. Within the `with` block it is ready, and afterwards stopped.

    `folder` contains the log and the process's data. The process only gets `settings` and
    PLENARY_DATABASE_URL, and nothing from the developer's environment that could change its behaviour.
    """

    folder: Path
    database_url: str
    settings: Mapping[str, str] = field(default_factory=dict)
    command: Sequence[str] = SERVE
    port: int = field(default_factory=free_port)
    metrics_port: int = field(default_factory=free_port)
    inherits: Sequence[int] = ()
    """file descriptors that the process may use"""
    _process: subprocess.Popen[bytes] | None = field(default=None, init=False)

    @property
    def url(self) -> str:
        """The address without a slash at the end."""
        return f"http://127.0.0.1:{self.port}"

    @property
    def pid(self) -> int:
        assert self._process, "not started"
        return self._process.pid

    def start(self) -> Self:
        """Starts it and waits until it is ready.

        Raises AssertionError with its log if it ends.
        """
        self.launch()
        self.wait_ready()
        return self

    def launch(self) -> None:
        """Starts it without waiting."""
        assert self._process is None, "already started"
        with self.log.open("ab") as log:
            self._process = subprocess.Popen(
                [*self.command, "--host", "127.0.0.1", "--port", str(self.port)],
                cwd=self.folder,
                env=self._environment(),
                stdin=subprocess.DEVNULL,
                stdout=log,
                stderr=subprocess.STDOUT,
                start_new_session=True,
                pass_fds=self.inherits,
            )

    def wait_ready(self) -> None:
        """Waits until /readyz answers 200, as long as the process runs."""
        until(lambda: self.status("/readyz") == 200 or not self.running())
        assert self.running(), f"the server ended:\n{self.log_text()}"

    def running(self) -> bool:
        """Whether the process is running."""
        return self._process is not None and self._process.poll() is None

    def status(self, path: str) -> int | None:
        """The status for a GET request; None without an answer."""
        connection = HTTPConnection("127.0.0.1", self.port, timeout=PATIENCE)
        try:
            connection.request("GET", path)
            return connection.getresponse().status
        except OSError, HTTPException:
            return None
        finally:
            connection.close()

    def kill(self) -> None:
        """Ends it and its children at once (SIGKILL), like a power failure."""
        if self._process:
            if self.running():
                os.killpg(self._process.pid, signal.SIGKILL)
            self._process.wait()
            self._process = None

    def stop(self, seconds: float = PATIENCE) -> int:
        """Stops it (SIGTERM) and returns its exit code.

        Raises AssertionError if it takes too long; it is then killed.
        """
        assert self._process, "not started"
        self._process.terminate()
        try:
            code = self._process.wait(seconds)
        except subprocess.TimeoutExpired:
            self.kill()
            raise AssertionError(
                f"the server went on for {seconds} s after SIGTERM:\n{self.log_text()}"
            ) from None
        self._process = None
        return code

    def restart(self) -> None:
        """Stops it if it is running, and starts it on the same port."""
        if self.running():
            self.stop()
        self.kill()
        self.start()

    def cli(self, *arguments: str) -> str:
        """Runs `plenary ARGUMENTS` with its settings; returns the output or raises AssertionError."""
        done = subprocess.run(
            [*self.cli_command, *arguments],
            cwd=self.folder, env=self._environment(), stdin=subprocess.DEVNULL, capture_output=True,
            text=True, timeout=PATIENCE, check=False,
        )  # fmt: skip
        assert done.returncode == 0, f"exit {done.returncode}: {done.stdout}{done.stderr}"
        return done.stdout

    @property
    def cli_command(self) -> tuple[str, ...]:
        return (sys.executable, *self.program)

    @property
    def program(self) -> tuple[str, ...]:
        """Python's arguments for `plenary`, with the server's clock."""
        return (
            (str(ROOT / "tests" / "rigs" / "dated.py"),) if "CLOCK_OFFSET" in self.settings else ("-m", "bot")
        )

    @property
    def log(self) -> Path:
        """The file with the output of all its starts."""
        return self.folder / "server.log"

    def log_text(self) -> str:
        return self.log.read_text(errors="replace") if self.log.exists() else ""

    def _environment(self) -> dict[str, str]:
        return {
            **INHERITED,
            "HOME": str(self.folder),
            "PYTHONPATH": str(ROOT),
            "PYTHONUNBUFFERED": "1",
            "PLENARY_DATA": str(self.folder / "data"),
            "PLENARY_BACKUPS": "off",  # each jump of a test's clock would cause one
            "PLENARY_DATABASE_URL": self.database_url,
            "PLENARY_METRICS": f"127.0.0.1:{self.metrics_port}",
            **self.settings,
        }

    def __enter__(self) -> Self:
        try:
            return self.start()
        except BaseException:
            self.kill()
            raise

    def __exit__(
        self, kind: type[BaseException] | None, error: BaseException | None, trace: TracebackType | None
    ) -> None:
        self.kill()
