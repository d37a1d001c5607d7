"""Shows a progress bar while the demo's clock moves forward, in one line that disappears afterwards."""

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from datetime import datetime
from typing import TextIO

from rich.console import Console
from rich.progress import BarColumn, Progress, TaskProgressColumn, TextColumn


class ProgressBar:
    """A progress bar that follows the demo's clock, `now`.

    It writes nothing unless the stream is a terminal that can redraw a line.
    """

    def __init__(self, stream: TextIO, now: Callable[[], datetime]) -> None:
        self._now = now
        self._start = now()
        console = Console(file=stream)
        self._progress = Progress(
            TextColumn("{task.description}", markup=False),
            BarColumn(),
            TaskProgressColumn(),
            console=console,
            transient=True,
            redirect_stdout=False,  # standard output may be a pipe, and must keep its lines
            # With FORCE_COLOR, Rich takes a pipe for a terminal.
            disable=not (stream.isatty() and console.is_interactive),
        )

    @contextmanager
    def track(self, label: str, end: datetime) -> Iterator[None]:
        """Shows the bar inside the `with` block. It is full when the clock reaches `end`."""
        self._start = self._now()
        task_id = self._progress.add_task(label, total=(end - self._start).total_seconds())
        try:
            with self._progress:
                yield
        finally:
            self._progress.remove_task(task_id)

    def refresh(self) -> None:
        """Updates the bar to the clock's time. Outside `track` it does nothing."""
        for task_id in self._progress.task_ids:
            self._progress.update(task_id, completed=(self._now() - self._start).total_seconds())
