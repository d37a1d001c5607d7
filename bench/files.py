"""Measures ballots and memory while members upload and download files, and during a backup."""

import asyncio
import hashlib
import os
import signal
import sys
import time
from collections.abc import Awaitable, Mapping
from contextlib import suppress
from dataclasses import dataclass, field
from datetime import UTC, datetime
from io import BytesIO
from itertools import count
from pathlib import Path

import aiohttp
from PIL import Image

from adapters.uploads.storage import CHUNK_BYTES, DatabaseFiles
from adapters.web import session
from bench import load
from bench.ballots import TEAM, Press, SlackBallots, name_voter
from bench.bench import VOTERS, Bench, Figure, require, reserve_core
from bench.processes import LONGEST_START, ROOT, Server, read_memory
from bench.product import build_server, count_rows, find_database
from bench.seeding import OpenVote, opened, render_notice, seed_slack
from bench.sink import Sink
from bot.args import Args
from bot.commands.proposals import AGREEMENT_FIELD, WARNING_ACCEPTED
from bot.domain.expecting import expect
from bot.domain.files import MAX_ATTACHED_FILES, MAX_FILE_BYTES, MEGABYTE, StoredFile
from bot.domain.keys import Key
from bot.domain.people.people import IdentityKey, Platform
from bot.ports import Store, Transaction
from bot.requests import ConversationKey
from bot.views import Button
from tests.rigs.databases import postgres
from tests.rigs.sample_files import encode_picture, make_pdf, make_png, stream
from tests.scenarios.pages import Page

UPLOADS = 10
DOWNLOADS = 30
STORED = 15
"""Files of 20 MB. The stored ones and the uploads together are the usual quota."""
PAUSE = 0.05
"""Seconds between a receipt and the next ballot."""
MEGABYTES = 300
SERVER_MODULE = "bench.serve_with_backup_signal"
PHOTO_SIZES = ((4032, 3024), (8160, 6120))
"""Those of phones, in pixels."""


@dataclass(frozen=True, slots=True)
class Author:
    """A signed-in member with an update."""

    member_id: int
    token: str
    update_id: int


async def measure(bench: Bench) -> list[Figure]:
    figures = await _measure_database(bench, "SQLite", find_database(bench.folder / "SQLite"))
    with postgres({}, durable=True) as database:
        return figures + await _measure_database(bench, "PostgreSQL", database.create())


async def _measure_database(bench: Bench, name: str, url: str) -> list[Figure]:
    folder = bench.folder / name
    uploads, downloads, stored = map(bench.scale, (UPLOADS, DOWNLOADS, STORED))
    quota = (stored + uploads) * MAX_FILE_BYTES // MEGABYTE
    settings = {
        "PLENARY_DATA": str(folder),
        "PLENARY_DATABASE_URL": url,
        "PLENARY_BACKUPS": str(folder / "backups"),
        "PLENARY_FILE_QUOTA": str(quota + 1),  # a form is a little larger than its file
        "PLENARY_URL": "http://plenary.example.org",
    }
    voters = max(bench.voters, VOTERS)  # fewer would reach the limit on presses per person
    bench.say(f"Files on {name}: seeding")
    (vote,) = (await seed_slack(url, folder, voters, 1)).votes
    authors, files = await _prepare(url, voters, stored)
    contents = [make_pdf(f"Upload {number}", size=MAX_FILE_BYTES) for number in range(uploads)]

    with reserve_core() as core:
        async with Sink(TEAM) as sink:
            slack = SlackBallots(voters, sink)
            with build_server(folder, core, slack.settings, settings, module=SERVER_MODULE) as server:
                await server.settle()
                hall = Hall(server, slack, sink, vote)
                await hall.cast()  # the first answer of a server takes longer, also without files
                bench.say("Members upload and download")
                transfers = await hall.vote_during(
                    *(hall.upload(*pair) for pair in zip(reversed(authors), contents, strict=False)),
                    *(hall.download(authors[n], files[n % stored]) for n in range(downloads)),
                )
                require(count_rows(url, "attachments") == stored + uploads, "uploads are missing")
                memory = server.read_memory("VmHWM")

                await _start_backup(server, folder / "backups")
                during_backup = await hall.vote_during(_wait_for_file(folder / "backups", "*.plenary"))
                memory_with_backup = server.read_memory("VmHWM")
                withdrawal = await hall.vote_during(hall.withdraw(authors[0], stored, url))
                pictures = await _measure_pictures(hall, authors[-1], name)
    restoring = await _run_command(
        folder, settings, "restore", str(max(folder.glob("backups/*"))), "--replace"
    )
    kept = uploads + max(stored - MAX_ATTACHED_FILES, 0)  # the withdrawal survives the restore
    require(count_rows(url, "attachments") == kept, "restored files are missing")

    heading = f"{uploads} people upload 20 MB each and {downloads} download, on {name}"
    full = f"At a full quota of {quota} MB, on {name}"
    return [
        Figure(heading, "slowest answer to a ballot, s", [transfers.slowest], at_most=1),
        Figure(heading, "ballots in that time", [transfers.ballots]),
        Figure(heading, "until the last file has arrived, s", [transfers.seconds]),
        Figure(heading, "memory at the peak, MB", [memory], at_most=MEGABYTES),
        Figure(heading, "load of the machine then", [transfers.load]),
        Figure(
            full, "memory at the peak after the server’s backup, MB", [memory_with_backup], at_most=MEGABYTES
        ),
        Figure(full, "time of a backup, s", [during_backup.seconds]),
        Figure(full, "slowest ballot during the backup, s", [during_backup.slowest], at_most=1),
        Figure(full, "slowest ballot while five files are deleted, s", [withdrawal.slowest], at_most=1),
        Figure(full, "memory of a restore, MB", [restoring], at_most=MEGABYTES),
        *pictures,
    ]


async def _measure_pictures(hall: Hall, author: Author, name: str) -> list[Figure]:
    photos = [_make_photo(*size) for size in PHOTO_SIZES]
    voting = await hall.vote_during(*(hall.upload(author, photo) for photo in photos))
    with_photos = hall.server.read_memory("VmHWM")
    await hall.upload(author, make_png(4000, 4000))
    with_png = hall.server.read_memory("VmHWM")
    heading = f"Then a member uploads photos of 12 and 50 megapixels, on {name}"
    return [
        Figure(heading, "slowest answer to a ballot, s", [voting.slowest], at_most=1),
        Figure(heading, "until both are stored, s", [voting.seconds]),
        Figure(heading, "memory at the peak, MB", [with_photos], at_most=MEGABYTES),
        Figure(heading, "the same after a PNG of 16 megapixels, MB", [with_png], at_most=MEGABYTES),
    ]


def _make_photo(width: int, height: int) -> bytes:
    """A JPEG with enough grain to be as large as a phone's."""
    grain = Image.effect_noise((width // 3, height // 3), 40).resize((width, height))
    return encode_picture(grain.convert("RGB"), "JPEG", quality=85)


async def _prepare(url: str, voters: int, stored: int) -> tuple[list[Author], list[StoredFile]]:
    """Gives each voter an update. The first updates get as many files as they can have."""
    store = opened(url)
    try:
        authors = await store.run(lambda tx: [_add_author(tx, number) for number in range(voters)])
        return authors, [await _add_file(store, authors[n // MAX_ATTACHED_FILES], n) for n in range(stored)]
    finally:
        await store.close()


def _add_author(tx: Transaction, number: int) -> Author:
    account = IdentityKey(Platform.SLACK, TEAM, name_voter(number))
    member = tx.people.member(expect(tx.accounts.get(account)).member_id)
    group = next(group for group in tx.groups.all() if group != tx.groups.plenary)
    update = tx.updates.add(group.id, member.id, expect(member.organisation_id), "The survey is done.", None)
    private = ConversationKey(Platform.SLACK, TEAM, f"D{number}", personal=True)
    return Author(member.id, session.begin(tx, session.Session(account, private)), update.id)


async def _add_file(store: Store, author: Author, number: int) -> StoredFile:
    file = await store.run(lambda tx: tx.files.add(author.member_id, f"Survey {number}.pdf"))
    content = make_pdf(file.name, size=MAX_FILE_BYTES)
    await DatabaseFiles(store, STORED * MAX_FILE_BYTES).save(file, stream(content))
    await store.run(lambda tx: tx.files.attach(Key.UPDATE.of(author.update_id), file.id))
    return expect(await store.read(lambda tx: tx.files.get(file.id)))


@dataclass(frozen=True, slots=True)
class Voting:
    """The ballots during some other work."""

    ballots: int
    slowest: float
    seconds: float
    load: float
    """the machine's average of the last minute"""


@dataclass
class Hall:
    server: Server
    slack: SlackBallots
    sink: Sink
    vote: OpenVote
    _presses: count[int] = field(default_factory=count)

    async def vote_during(self, *work: Awaitable[object]) -> Voting:
        began = time.monotonic()
        working = asyncio.gather(*work)
        waits = []
        while not working.done():
            waits.append(await self.cast())
            await asyncio.sleep(PAUSE)
        await working
        return Voting(len(waits), max(waits), time.monotonic() - began, os.getloadavg()[0])

    async def cast(self) -> float:
        """Seconds until the receipt has arrived."""
        turn, voter = divmod(next(self._presses), len(self.slack.people))
        requests = self.slack.requests(self.vote.slack, [Press(voter, turn % 3, datetime.now(UTC))])
        before = self.sink.recorded
        began = time.monotonic()
        await load.send_at_once(self.server.port, requests)
        await self.sink.wait_until(lambda: self.sink.recorded > before)
        return time.monotonic() - began

    async def upload(self, author: Author, content: bytes) -> None:
        form = aiohttp.FormData({"token": session.make_csrf_token(author.token)})
        form.add_field("file", BytesIO(content), filename="Survey")
        path = f"/files/add/update-{author.update_id}"
        async with self._open_browser(author) as browser, browser.post(path, data=form) as answer:
            text = Page(await answer.text()).whole.text
        require("1 file added" in text, f"an upload was answered with: {text}")

    async def download(self, reader: Author, file: StoredFile) -> None:
        digest = hashlib.sha256()
        async with self._open_browser(reader) as browser, browser.get(file.path) as answer:
            async for piece in answer.content.iter_any():
                digest.update(piece)
        require(digest.hexdigest() == file.sha256, f"a download with status {answer.status} has other bytes")

    async def withdraw(self, first: Author, stored: int, url: str) -> None:
        """The first voter withdraws their update. Returns when the last chunk of its files is deleted."""
        args = Args.from_names(
            {"update": str(first.update_id), AGREEMENT_FIELD: WARNING_ACCEPTED}
        ).to_button()
        press = self.slack.requests(render_notice(Button("Yes", "withdraw", args)), Press.lot(1, 1))
        deleted = min(MAX_ATTACHED_FILES, stored) * MAX_FILE_BYTES // CHUNK_BYTES
        left = count_rows(url, "file_chunks") - deleted
        await load.send_at_once(self.server.port, press)
        async with asyncio.timeout(load.LONGEST_RUN):
            while await asyncio.to_thread(count_rows, url, "file_chunks") > left:  # noqa: ASYNC110 - another process
                await asyncio.sleep(0.5)

    def _open_browser(self, author: Author) -> aiohttp.ClientSession:
        headers = {"cookie": f"plenary={author.token}", "sec-fetch-site": "same-origin"}
        return aiohttp.ClientSession(f"http://127.0.0.1:{self.server.port}", headers=headers)


async def _start_backup(server: Server, folder: Path) -> None:
    """Returns when the server has begun to write its hourly backup."""
    os.kill(server.pid, signal.SIGUSR1)
    await _wait_for_file(folder, "*")


async def _wait_for_file(folder: Path, pattern: str) -> None:
    async with asyncio.timeout(LONGEST_START):
        while not any(folder.glob(pattern)):  # noqa: ASYNC110, ASYNC240 - another process writes it
            await asyncio.sleep(0.02)


async def _run_command(folder: Path, settings: Mapping[str, str], *words: str) -> float:
    """Runs a command of `plenary`, and returns its memory at the peak in megabytes."""
    environment = {"PYTHONPATH": str(ROOT), **settings}
    process = await asyncio.create_subprocess_exec(
        sys.executable, "-m", "bot", *words, cwd=folder, env=environment, stdout=asyncio.subprocess.DEVNULL
    )
    memory = 0.0
    while process.returncode is None:
        with suppress(OSError, IndexError):  # it has just ended
            memory = read_memory(process.pid, "VmHWM")
        await asyncio.sleep(0.02)
    require(process.returncode == 0, f"plenary {words[0]} has failed")
    return memory
