"""Runs `plenary chat`: connects the terminal to one of the demo's communities, in a temporary folder.

The `Stage` first plays the community's story, moving the clock from its founding to the visitor's arrival.
The `Shell` then reads the user's lines and shows the replies on a `Screen`. The `CardMessenger` takes the
place of Slack and Teams for all other messages.
"""

import io
import logging
import signal
import sys
from pathlib import Path
from tempfile import TemporaryDirectory

from adapters.clock import list_occurrences
from adapters.demo.stage import Stage
from adapters.demo.story import Story
from adapters.encryption.key_folder import KeyFolder
from adapters.program.community_loading import set_up_community
from adapters.program.database import open_checked_store
from adapters.program.logs import configure_logging
from adapters.program.server import run_async
from adapters.program.settings import Settings
from adapters.terminal.entries import Screen
from adapters.terminal.messenger import CardMessenger
from adapters.terminal.progress import ProgressBar
from adapters.terminal.screen import InteractiveScreen
from adapters.terminal.script import ScriptScreen
from adapters.terminal.shell import Shell
from adapters.text.catalogues import list_shipped_languages, load_localizers
from bot.domain.people.people import Platform
from bot.ports.viewed_store import viewed_by
from bot.ports.viewers import EVERYTHING
from bot.sending import RetryingStore, Sender
from bot.service.all_commands import all_commands
from bot.service.dispatch import Dispatcher
from bot.service.messages.button_check import ButtonCheck
from bot.service.scheduling.erasure import erase_due_people
from bot.service.scheduling.jobs import ScheduledJobs

PLACEHOLDER_URL = "https://plenary.invalid"
"""No server runs, so messages leave out the links to this URL."""


def run_chat(story: Story, *, as_json: bool) -> int:
    """Runs the chat, and returns the exit code: 1 if a line of a script was refused, and otherwise 0."""
    configure_logging(logging.WARNING, is_plain=True, stream=sys.stderr)
    for signal_number in (signal.SIGHUP, signal.SIGTERM):  # exit normally, so that the folder is deleted
        signal.signal(signal_number, lambda received, _: sys.exit(128 + received))
    if isinstance(sys.stdout, io.TextIOWrapper):
        sys.stdout.reconfigure(errors="replace")
    is_interactive = sys.stdin.isatty() and sys.stdout.isatty() and not as_json
    screen = (
        InteractiveScreen() if is_interactive else ScriptScreen(sys.stdin.buffer, sys.stdout, as_json=as_json)
    )
    with TemporaryDirectory(prefix="plenary-chat-") as folder:
        are_all_accepted = run_async(chat(story, Path(folder), screen, should_greet=is_interactive))
    return 0 if are_all_accepted or is_interactive else 1


async def chat(story: Story, folder: Path, screen: Screen, *, should_greet: bool) -> bool:
    """Plays the story up to its present, and runs the shell. Returns True if no line was refused."""
    settings = Settings(data=folder, community=story.community)
    clock = story.make_clock()
    key_folder = KeyFolder(settings.keys_folder)
    localizers = load_localizers()
    registry = all_commands(map(localizers, list_shipped_languages()))
    all_platforms = frozenset(Platform)  # no server runs, so no platform has web pages
    messenger = CardMessenger(story.cast, clock.now)
    progress = ProgressBar(sys.stderr, clock.now)
    async with open_checked_store(settings, clock, is_demo=True) as store:
        dispatcher = Dispatcher(
            store, key_folder, registry, localizers, PLACEHOLDER_URL, wake=lambda: None,
            without_pages=all_platforms, occurrences=list_occurrences,
        )  # fmt: skip
        stage = Stage(story, store, dispatcher, clock, messenger)
        sender = Sender(RetryingStore(store), stage.messengers, stage.read_rate_limit_clock)
        jobs = ScheduledJobs(
            store,
            key_folder,
            sender,
            localizers,
            list_occurrences,
            PLACEHOLDER_URL,
            on_change=lambda: None,
            without_pages=all_platforms,
            find_refused=ButtonCheck(registry, key_folder, localizers).find_refused,
        )

        async def tick() -> None:
            await erase_due_people(store, key_folder, localizers)
            await jobs.tick()
            progress.refresh()

        label = localizers(story.newcomer.language).words("Preparing the demo")
        with progress.track(label, story.visitor_arrives_at):
            await store.run(
                viewed_by(
                    EVERYTHING,
                    lambda tx: set_up_community(
                        tx, settings, localizers, PLACEHOLDER_URL, key_folder.signer.public_key
                    ),
                )
            )
            # This plays the story, and calls `tick` to do the work that is due as the clock moves.
            await stage.open(tick)
        return await Shell(dispatcher, stage, messenger, screen, progress).run(greets=should_greet)
