"""The progress bar follows the demo's clock, and appears only in a terminal."""

from datetime import UTC, datetime, timedelta
from io import StringIO

import pytest

from adapters.terminal.progress import ProgressBar

START = datetime(2027, 1, 1, tzinfo=UTC)
DAY = timedelta(days=1)


class Terminal(StringIO):
    def isatty(self) -> bool:
        return True


def move_clock(stream: StringIO) -> str:
    """Moves the clock by one day before the bar appears, and then by one of the bar's four days."""
    times = [START]
    bar = ProgressBar(stream, lambda: times[-1])
    times.append(START + DAY)
    bar.refresh()
    with bar.track("Moving", START + 5 * DAY):
        times.append(START + 2 * DAY)
        bar.refresh()
    return stream.getvalue()


def test_the_bar_shows_how_far_the_clock_has_moved(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("TERM", "xterm")

    assert " 25%" in move_clock(Terminal())


@pytest.mark.parametrize(("stream_type", "term"), [(StringIO, "xterm"), (Terminal, "dumb")])
def test_a_pipe_and_a_dumb_terminal_get_nothing(
    stream_type: type[StringIO], term: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("TERM", term)
    monkeypatch.setenv("FORCE_COLOR", "1")

    assert move_clock(stream_type()) == ""
