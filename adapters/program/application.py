"""Wires Plenary together: store, command handler, platforms, web pages and scheduler.

The demo opens the same application with a stage, which plays the story of a fictional community and takes
the place of the real messengers. Outside the demo, `stage` is None.

A *round* runs each scheduled job once, and only queues messages. A *tick* is a round that also waits until
they are sent. The server repeats rounds, while `plenary tick` and the demo's stage run ticks.

Several parts get the same dependencies:

- `key_folder` holds the keys that encrypt secret ballots and sign the voting record.
- `registry` has all commands, and `localizers` the translations.
- `list_occurrences` lists the dates of recurring meetings.
- `without_pages` names the platforms whose users cannot reach our web pages.
- `find_refused` finds the buttons whose command would refuse the reader, so that they can be left out.
- `RetryingStore` repeats a transaction while the database is busy or briefly down.
"""

import time
from collections.abc import AsyncIterator, Awaitable, Callable
from contextlib import AsyncExitStack, asynccontextmanager
from dataclasses import dataclass
from functools import partial
from typing import TYPE_CHECKING

from adapters.chat.asgi import AsgiApp
from adapters.clock import Clock, list_occurrences
from adapters.encryption.key_folder import KeyFolder
from adapters.encryption.vault import Vault
from adapters.program import client_secrets, metrics
from adapters.program.community_loading import set_up_community
from adapters.program.connections import Platforms, open_platforms
from adapters.program.database import open_checked_store
from adapters.program.hourly_backups import CHECK_INTERVAL_SECONDS, HourlyBackups
from adapters.program.page_access import has_chat_with_pages, list_platforms_without_pages
from adapters.program.readiness import Readiness
from adapters.program.scheduler import Scheduler, Step
from adapters.program.server import RootApp
from adapters.program.settings import Settings
from adapters.text.catalogues import list_shipped_languages, load_localizers
from adapters.uploads.storage import DISCARD_INTERVAL_SECONDS, DatabaseFiles
from adapters.web.app import WebApp
from adapters.webhooks import HttpWebhookCaller
from bot.domain.files import MEGABYTE
from bot.files import downloads
from bot.files.downloads import FileDownloader
from bot.phrases import Localizers
from bot.ports import Store
from bot.ports.messenger import Connection, Messenger
from bot.ports.viewed_store import ViewedStore
from bot.ports.viewers import EVERYTHING
from bot.sending import RetryingStore, Sender
from bot.service.all_commands import all_commands
from bot.service.dispatch import Dispatch, Dispatcher
from bot.service.messages.button_check import ButtonCheck
from bot.service.scheduling.erasure import erase_due_people
from bot.service.scheduling.jobs import ScheduledJobs
from bot.tools.webhook_calls import WebhookSender
from store.engine.inline import InlineStore

if TYPE_CHECKING:
    from adapters.demo.pages import Demo
    from adapters.demo.steps import TourPlan
    from adapters.demo.web_stage import WebStage


@dataclass(frozen=True, slots=True)
class Application:
    """One community's Plenary, ready to be served."""

    store: Store
    asgi: AsgiApp
    start: Callable[[], Awaitable[None]]
    """Starts the background work. Call it once the HTTP server accepts connections."""
    close_pages: Callable[[], None]
    """Closes the connections to open pages. Call it when the HTTP server begins to stop."""


@asynccontextmanager
async def open_application(
    settings: Settings, clock: Clock, url: str, tour: TourPlan | None = None
) -> AsyncIterator[Application]:
    """Connects all parts, and stops them at the end of the block. Only the demo has a `tour`."""
    key_folder = KeyFolder(settings.keys_folder)
    localizers = load_localizers()
    scheduler = Scheduler()
    async with AsyncExitStack() as stack:
        store = await stack.enter_async_context(open_checked_store(settings, clock, is_demo=bool(tour)))
        await RetryingStore(ViewedStore(store, EVERYTHING)).run(  # another replica may be starting too
            lambda tx: set_up_community(tx, settings, localizers, url, key_folder.signer.public_key)
        )

        # There is a cycle here. The command handler needs `downloader` and `round_job`. These need
        # `platforms`, `stage` and `jobs`, which in turn need the command handler. The two functions below
        # therefore use names that are assigned further down. Neither is called before then.
        files = DatabaseFiles(store, settings.file_quota * MEGABYTE, settings.database_folder)

        def find_messenger(connection: Connection) -> Messenger | None:
            return (stage or platforms).messengers.get(connection)

        downloader = FileDownloader(store, files, find_messenger)
        # A round can close votes. Such irreversible work pauses after the clock has jumped ahead.
        round_job = scheduler.repeat(lambda: stage.tick() if stage else _run_jobs(jobs), is_irreversible=True)

        webhooks = build_webhook_sender(store, settings, url)
        registry = all_commands(map(localizers, list_shipped_languages()))
        button_check = ButtonCheck(registry, key_folder, localizers)
        dispatch = metrics.measure_dispatch(
            Dispatcher(
                store, key_folder, registry, localizers, url,
                wake=round_job.wake,
                mails=settings.sends_email,
                caller=webhooks.caller,
                without_pages=list_platforms_without_pages(settings, url),
                occurrences=list_occurrences,
                downloader=downloader if settings.stores_files else None,
                find_messenger=find_messenger,
                # The board is the web page with the recent decisions, the groups and the next meeting.
                has_public_board=settings.board == "public",
            )
        )  # fmt: skip

        stage, demo_pages = _build_demo(tour, store, dispatch, localizers, clock)
        platforms = await open_platforms(settings, store, dispatch, localizers, stack, clock.now)
        # `platforms.installing` lets other workspaces install our app, and is None if they cannot.
        web = WebApp(
            store, dispatch, localizers, url, settings.board, demo_pages,
            can_send_email=settings.sends_email, installs=platforms.installing, signer=key_folder.signer,
            find_refused=button_check.find_refused, storage=files, stores_files=settings.stores_files,
            has_chat=has_chat_with_pages(settings, url),
        )  # fmt: skip

        sender = _build_sender(store, platforms, stage)
        jobs = ScheduledJobs(
            store, key_folder, sender, localizers, list_occurrences, url,
            on_change=web.notify_change,
            webhooks=webhooks,
            without_pages=list_platforms_without_pages(settings, url),
            find_refused=button_check.find_refused,
        )  # fmt: skip
        store.listen(web.notify_change)  # for the changes that other processes make
        _repeat_background_work(
            scheduler,
            store,
            platforms,
            partial(erase_due_people, store, key_folder, localizers),
            files,
            downloader,
        )
        # The stage plays its story up to the visitor's arrival, or resumes a saved demo.
        if stage:
            await stack.enter_async_context(stage.running(jobs.tick))

        # The stack unwinds in reverse, so these services stop first, while the store and the platforms are
        # still open. `jobs.rosters` fetches the member lists of channels, and `jobs.workers` send the outbox.
        for service in (downloader, webhooks, jobs.rosters, jobs.workers, scheduler):
            stack.push_async_callback(service.stop)
        _repeat_backups(scheduler, stack, store, settings, clock)
        # `platforms.gates` are the platforms' HTTP endpoints, by URL path.
        asgi = RootApp(platforms.gates, web.asgi, Readiness(store))
        start = partial(_start_background_work, scheduler, jobs, platforms, is_demo=bool(stage))
        yield Application(store, asgi, start, web.close)


async def _start_background_work(
    scheduler: Scheduler, jobs: ScheduledJobs, platforms: Platforms, *, is_demo: bool
) -> None:
    """Starts the work that can begin after the server is accepting requests."""
    scheduler.start()
    # The demo needs no workers, because its stage sends the messages between the steps of its clock.
    if not is_demo:
        await jobs.workers.start()
        await platforms.warm()  # the slow part of each platform's start, such as loading its SDK


def _build_demo(
    tour: TourPlan | None, store: Store, dispatch: Dispatch, localizers: Localizers, clock: Clock
) -> tuple[WebStage | None, Demo | None]:
    """Returns the demo's stage and pages, or (None, None) outside the demo."""
    # Only the demo uses this kind of store.
    if tour is None or not isinstance(store, InlineStore):
        return None, None
    from adapters.demo import pages, web_stage  # noqa: PLC0415 - a real server does without them

    stage = web_stage.WebStage(tour.story, store, dispatch, localizers, clock)
    return stage, pages.Demo(tour, stage)


def _build_sender(store: Store, platforms: Platforms, stage: WebStage | None) -> Sender:
    """Returns the sender of the outbox. The last argument of `Sender` is the clock for its rate limits."""
    if stage:
        return Sender(RetryingStore(store), stage.messengers, stage.read_rate_limit_clock)
    return Sender(RetryingStore(store), metrics.count_messages(platforms.messengers), time.monotonic)


def build_webhook_sender(store: Store, settings: Settings, url: str) -> WebhookSender:
    caller = HttpWebhookCaller(settings.webhook_hosts, Vault(settings.secret_keys))
    return WebhookSender(store, caller, url)


async def _run_jobs(jobs: ScheduledJobs) -> None:
    await jobs.round()
    metrics.LAST_ROUND_GAUGE.set_to_current_time()


def _repeat_background_work(
    scheduler: Scheduler,
    store: Store,
    platforms: Platforms,
    erase_people: Step,
    files: DatabaseFiles,
    downloader: FileDownloader,
) -> None:
    scheduler.repeat(erase_people, is_irreversible=True)
    scheduler.repeat(platforms.refresh)
    scheduler.repeat(
        partial(client_secrets.check_logins, store, platforms.logins), client_secrets.LOGIN_CHECK_SECONDS
    )
    scheduler.repeat(partial(metrics.measure_backlog, store), metrics.BACKLOG_CHECK_SECONDS)
    scheduler.repeat(downloader.round, downloads.ROUND_INTERVAL_SECONDS)
    scheduler.repeat(files.discard_abandoned, DISCARD_INTERVAL_SECONDS)


def _repeat_backups(
    scheduler: Scheduler, stack: AsyncExitStack, store: Store, settings: Settings, clock: Clock
) -> None:
    if settings.backup_folder:
        backups = HourlyBackups(store, settings, settings.backup_folder, clock)
        scheduler.repeat(backups.round, CHECK_INTERVAL_SECONDS, is_irreversible=True)  # it deletes old ones
        stack.callback(backups.interrupt)  # this runs before the scheduler waits for its jobs
