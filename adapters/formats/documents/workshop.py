"""Writes each file once, one at a time, in a process that gives its memory back when it ends."""

from __future__ import annotations

import asyncio
import hashlib
import io
import logging
import os
import pickle
import subprocess
import sys
from collections import OrderedDict
from collections.abc import Sequence
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path

from adapters.formats.documents import Document

log = logging.getLogger("plenary.documents")

KEPT_BYTES = 24_000_000
LONGEST_WAIT = 50.0
"""Seconds that a reader waits for a file. Many proxies give up after 60."""
LONGEST_WRITING = 180.0
"""Seconds after which the process is ended."""
MOST_ORDERS = 32
NICENESS = 10
"""The process gets a tenth of a core that the server also needs."""
COMMAND = (sys.executable, "-P", "-m", "adapters.formats.documents")
TYPESETTER = (sys.executable, "-P", str(Path(__file__).with_name("typesetter.py")))
_MALLOC = {"MALLOC_ARENA_MAX": "1", "MALLOC_MMAP_THRESHOLD_": "65536"}
"""With these settings, glibc reuses or returns the memory that Typst frees."""


class NotReady(Exception):
    """The file has to wait for others, or takes long. The reader should ask again."""


class NotWritten(Exception):
    """The process has failed or has taken too long."""


@dataclass(frozen=True, slots=True)
class Order:
    """A file to write. Its key is a hash of everything in it, so any other content has another key."""

    key: bytes
    pickled: bytes
    ending: str


def make_order(document: Document, ending: str) -> Order:
    values = io.BytesIO()
    pickler = pickle.Pickler(values)
    pickler.fast = True  # otherwise the bytes depend on which equal values are the same object
    pickler.dump((document, ending))
    return Order(hashlib.sha256(values.getbuffer()).digest(), pickle.dumps((document, ending)), ending)


class Workshop:
    """Keeps the latest files in memory. Readers who want the same file wait for the same process."""

    def __init__(self) -> None:
        self._files: OrderedDict[bytes, bytes] = OrderedDict()
        self._orders: dict[bytes, asyncio.Task[bytes | None]] = {}
        self._turn = asyncio.Lock()

    async def fetch(self, order: Order) -> bytes:
        """Returns the file, or raises `NotReady` or `NotWritten`. The work goes on if the reader leaves."""
        if order.key in self._files:
            self._files.move_to_end(order.key)
            return self._files[order.key]
        if order.key not in self._orders:
            if len(self._orders) >= MOST_ORDERS:
                raise NotReady
            self._orders[order.key] = asyncio.create_task(self._fill(order))
        done, _ = await asyncio.wait([self._orders[order.key]], timeout=LONGEST_WAIT)
        if not done:
            raise NotReady
        file = done.pop().result()
        if file is None:
            raise NotWritten
        return file

    async def _fill(self, order: Order) -> bytes | None:
        try:
            async with self._turn:
                file = await write_file(order)
        except (OSError, subprocess.TimeoutExpired, NotWritten) as error:
            log.error("a file was not written: %s", error)  # noqa: TRY400 - the cause is in another process
            return None
        finally:
            del self._orders[order.key]
        self._keep(order.key, file)
        return file

    def _keep(self, key: bytes, file: bytes) -> None:
        self._files[key] = file
        while len(self._files) > 1 and sum(map(len, self._files.values())) > KEPT_BYTES:
            self._files.popitem(last=False)


async def write_file(order: Order) -> bytes:
    """Typst gets a second process, so that the document and our modules have left the memory by then."""
    printed = await _run_process(COMMAND, order.pickled)
    return await _run_process(TYPESETTER, printed) if order.ending == "pdf" else printed


async def _run_process(command: Sequence[str], given: bytes) -> bytes:
    """Returns what the process prints. With asyncio's own processes, uvloop would fork the server."""
    environment = os.environ | _MALLOC | {"PYTHONPATH": os.pathsep.join(sys.path)}
    pipe = subprocess.PIPE
    process = subprocess.Popen(command, stdin=pipe, stdout=pipe, stderr=pipe, env=environment)  # noqa: S603, ASYNC220
    _protect_server(process.pid)
    try:
        return await asyncio.to_thread(_read_file, process, given)
    finally:
        process.kill()  # if the server stops in the meantime


def _protect_server(child: int) -> None:
    """Makes Linux prefer the server when the processor is busy, and end the child when memory runs out."""
    with suppress(OSError):  # other systems have no such file
        Path(f"/proc/{child}/oom_score_adj").write_text("1000", "ascii")
        os.setpriority(os.PRIO_PROCESS, child, os.getpriority(os.PRIO_PROCESS, 0) + NICENESS)


def _read_file(process: subprocess.Popen[bytes], given: bytes) -> bytes:
    with process:
        try:
            file, complaint = process.communicate(given, LONGEST_WRITING)
        finally:
            process.kill()
    if process.returncode:
        raise NotWritten(f"exit code {process.returncode}\n{complaint.decode(errors='replace')[-2000:]}")
    return file
