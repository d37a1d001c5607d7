"""`plenary chat`: connects the terminal to the demonstration's community, in a temporary folder."""

from __future__ import annotations

import io
import logging
import signal
import sys
from pathlib import Path
from tempfile import TemporaryDirectory

from adapters.clock import list_occurrences
from adapters.demo.cast import NEWCOMER
from adapters.demo.stage import Stage, founding_clock
from adapters.demo.story import PRESENT
from adapters.encryption.key_folder import KeyFolder
from adapters.program.community_loading import set_up_community
from adapters.program.database import open_checked_store
from adapters.program.logs import configure_logging
from adapters.program.server import run
from adapters.program.settings import Settings
from adapters.terminal.entries import Screen
from adapters.terminal.messenger import CardMessenger
from adapters.terminal.progress import Progress
from adapters.terminal.screen import InteractiveScreen
from adapters.terminal.script import ScriptScreen
from adapters.terminal.shell import Shell
from adapters.text.catalogues import list_shipped_languages, load_localizers
from bot.domain.people.people import Platform
from bot.sending import RetryingStore, Sender
from bot.service.all_commands import all_commands
from bot.service.dispatch import Dispatcher
from bot.service.messages.button_check import ButtonCheck
from bot.service.scheduling.jobs import ScheduledJobs

URL = "https://plenary.invalid"
"""No server runs, so messages leave out the links to this URL."""


def run_chat(*, as_json: bool) -> int:
    """Returns the exit code: 1 if a line of a script was refused."""
    configure_logging(logging.WARNING, is_plain=True, stream=sys.stderr)
    for number in (signal.SIGHUP, signal.SIGTERM):  # otherwise the folder would stay
        signal.signal(number, lambda received, _: sys.exit(128 + received))
    if isinstance(sys.stdout, io.TextIOWrapper):
        sys.stdout.reconfigure(errors="replace")
    is_interactive = sys.stdin.isatty() and sys.stdout.isatty() and not as_json
    screen = (
        InteractiveScreen() if is_interactive else ScriptScreen(sys.stdin.buffer, sys.stdout, as_json=as_json)
    )
    with TemporaryDirectory(prefix="plenary-chat-") as folder:
        is_accepted = run(chat(Path(folder), screen, greets=is_interactive))
    return 0 if is_accepted or is_interactive else 1


async def chat(folder: Path, screen: Screen, *, greets: bool) -> bool:
    """Plays the story up to its present, and runs the shell. Returns whether no line was refused."""
    settings = Settings(data=folder)
    clock = founding_clock()
    seals = KeyFolder(settings.keys_folder)
    localizers = load_localizers()
    registry = all_commands(map(localizers, list_shipped_languages()))
    without_pages = frozenset(Platform)
    messenger = CardMessenger(clock.now)
    progress = Progress(sys.stderr, clock.now)
    async with open_checked_store(settings, clock, staged=True) as store:
        dispatcher = Dispatcher(
            store, seals, registry, localizers, URL, wake=lambda: None,
            without_pages=without_pages, occurrences=list_occurrences,
        )  # fmt: skip
        stage = Stage(store, dispatcher, clock, messenger)
        sender = Sender(RetryingStore(store), stage.messengers, stage.seconds)
        jobs = ScheduledJobs(
            store, seals, sender, localizers, list_occurrences, URL, on_change=lambda: None,
            without_pages=without_pages, find_refused=ButtonCheck(registry, seals, localizers).find_refused,
        )  # fmt: skip

        async def tick() -> None:
            await jobs.tick()
            progress.draw()

        with progress.measure(localizers(NEWCOMER.language).words("Preparing the demo"), PRESENT):
            await store.run(
                lambda tx: set_up_community(tx, settings, localizers, URL, seals.signer.public_key)
            )
            await stage.open(tick)
        return await Shell(dispatcher, stage, messenger, screen, progress).run(greets=greets)
