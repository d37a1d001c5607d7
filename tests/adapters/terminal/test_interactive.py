"""`plenary chat` in a pseudo-terminal."""

import os
import pty
import re
import select
import signal
import subprocess
import termios
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from tests.adapters.terminal.rig import COMMAND, make_environment
from tests.rigs.waiting import PATIENCE

TAB = "\t"
UP = "\x1b[A"
ENTER = "\r"
CTRL_C = "\x03"
CTRL_D = "\x04"
BRACKETED_PASTE_ON = "\x1b[?2004h"
"""Each new prompt begins with it."""
COLOUR = re.compile(r"\x1b\[[\d;]*\b(?:3[0-8]|9[0-7])\b[\d;]*m")


class Terminal:
    def __init__(self, descriptor: int, process: subprocess.Popen[bytes]) -> None:
        self._descriptor = descriptor
        self.process = process
        self._output = b""
        self._checked = 0

    @property
    def output(self) -> str:
        return self._output.decode(errors="replace")

    def expect(self, text: str) -> None:
        """Waits until the text appears after the one that was expected last."""
        while (at := self._output.find(text.encode(), self._checked)) < 0:
            assert select.select([self._descriptor], [], [], PATIENCE)[0], self.output
            self._output += os.read(self._descriptor, 65536)
        self._checked = at + len(text.encode())

    def expect_prompt(self) -> None:
        self.expect(BRACKETED_PASTE_ON)
        self.expect("#training>")

    def type(self, keys: str) -> None:
        os.write(self._descriptor, keys.encode())


@contextmanager
def open_terminal(folder: Path, **variables: str) -> Iterator[Terminal]:
    ours, theirs = pty.openpty()
    termios.tcsetwinsize(theirs, (40, 120))
    environment = make_environment(folder, TERM="xterm-256color", PROMPT_TOOLKIT_NO_CPR="1", **variables)
    with subprocess.Popen(COMMAND, stdin=theirs, stdout=theirs, stderr=theirs, env=environment) as process:
        try:
            yield Terminal(ours, process)
        finally:
            process.terminate()
            os.close(ours)
            os.close(theirs)


def test_it_has_progress_completion_history_and_colour(tmp_path: Path) -> None:
    with open_terminal(tmp_path) as terminal:
        terminal.expect("Preparing the demo")
        terminal.expect("100%")
        terminal.expect("You are Wei Lin Tan")
        terminal.expect_prompt()

        terminal.type(f":as ais{TAB}")
        terminal.expect("Aïssa")
        terminal.type(ENTER)
        terminal.expect("Aïssa #training>")

        terminal.type(f"/wg meet{TAB}")
        terminal.expect("/wg meetings")
        terminal.type(CTRL_C)
        terminal.expect_prompt()
        terminal.type(f"/wg vote 99 yes{ENTER}")
        terminal.expect_prompt()
        terminal.type("Z")
        terminal.expect("Z")  # the history is loaded after the prompt appears
        terminal.type(UP)
        terminal.expect("/wg vote 99 yes")

        terminal.type(CTRL_C)
        terminal.expect_prompt()
        terminal.type(CTRL_D)

        assert terminal.process.wait(PATIENCE) == 0
        assert COLOUR.search(terminal.output)
    assert list(tmp_path.iterdir()) == []


def test_ctrl_c_stops_the_clock_and_the_chat_goes_on(tmp_path: Path) -> None:
    with open_terminal(tmp_path) as terminal:
        terminal.expect_prompt()
        terminal.type(f":wait 2027-04-20{ENTER}")
        terminal.expect("Moving the clock forward")

        terminal.process.send_signal(signal.SIGINT)

        terminal.expect("It is now")
        terminal.expect_prompt()
        assert "Apr" not in terminal.output.rpartition("It is now")[2]


def test_the_no_color_variable_turns_colour_off(tmp_path: Path) -> None:
    with open_terminal(tmp_path, NO_COLOR="1") as terminal:
        terminal.expect_prompt()
        terminal.type(f"/wg meet{TAB}")
        terminal.expect("/wg meetings")
        terminal.type(CTRL_C)
        terminal.expect_prompt()
        terminal.type(f"/wg poll Lunch? Pizza, Curry{ENTER}")
        terminal.expect("More…")

        assert not COLOUR.search(terminal.output)
