"""Writes documents (PDF, DOCX, Markdown) for the web server in subprocesses, and caches the files.

A page builds a `DocumentJob` and passes it to `DocumentWriter.fetch`. Jobs run one at a time, each in a
process that gives its memory back when it ends. A "reader" is a web request that waits for a file.
"""

import asyncio
import hashlib
import io
import logging
import os
import pickle
import subprocess
import sys
from collections.abc import Sequence
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path

from cachetools import LRUCache

from adapters.formats.documents import Document
from adapters.formats.documents.pdf import write_typst_source

log = logging.getLogger("plenary.documents")

MAX_CACHE_BYTES = 24_000_000
WAIT_TIMEOUT = 50.0
"""Seconds that a reader waits for a file. Many proxies give up after 60."""
PROCESS_TIMEOUT = 180.0
"""Seconds after which the process is ended."""
MAX_PENDING_JOBS = 32
NICENESS = 10
"""With this lower priority, the process gets a tenth of a core that the server also needs."""
WRITER_COMMAND = (sys.executable, "-P", "-m", "adapters.formats.documents")
TYPESETTER_COMMAND = (sys.executable, "-P", str(Path(__file__).with_name("typesetter.py")))
_MALLOC_SETTINGS = {"MALLOC_ARENA_MAX": "1", "MALLOC_MMAP_THRESHOLD_": "65536"}
"""With these settings, glibc reuses or returns the memory that Typst frees."""


class DocumentNotReady(Exception):
    """The queue is full, or the file was not finished in time. The reader should ask again."""


class DocumentFailed(Exception):
    """The process has failed or has taken too long."""


@dataclass(frozen=True, slots=True)
class DocumentJob:
    """A request to write one document in one format."""

    key: bytes
    """The cache key: a hash of the document and the format, so any other content has another key."""
    source: bytes
    """The input for the subprocess: the Typst source of a PDF, or else the pickled document and extension."""
    extension: str


def build_document_job(document: Document, extension: str) -> DocumentJob:
    if extension == "pdf":
        # Writing the source takes no longer than pickling the document, and it saves a process.
        source = write_typst_source(document).encode()
        return DocumentJob(hashlib.sha256(source).digest(), source, extension)
    hashed_bytes = io.BytesIO()
    pickler = pickle.Pickler(hashed_bytes)
    pickler.fast = True  # otherwise the bytes depend on which equal values are the same object
    pickler.dump((document, extension))
    return DocumentJob(
        hashlib.sha256(hashed_bytes.getbuffer()).digest(), pickle.dumps((document, extension)), extension
    )


class DocumentWriter:
    """Runs the jobs, and caches the most recently used files.

    Readers who want the same file share one job.
    """

    def __init__(self) -> None:
        # A file that is larger than the cache replaces all others, because its reader may come back for it.
        self._cache = LRUCache[bytes, bytes](MAX_CACHE_BYTES, lambda file: min(len(file), MAX_CACHE_BYTES))
        self._pending_jobs: dict[bytes, asyncio.Task[bytes | None]] = {}
        self._lock = asyncio.Lock()

    async def fetch(self, job: DocumentJob) -> bytes:
        """Returns the file, or raises `DocumentNotReady` or `DocumentFailed`.

        The job goes on if the reader leaves.
        """
        if job.key in self._cache:
            return self._cache[job.key]
        if job.key not in self._pending_jobs:
            if len(self._pending_jobs) >= MAX_PENDING_JOBS:
                raise DocumentNotReady
            self._pending_jobs[job.key] = asyncio.create_task(self._run_job(job))
        done, _ = await asyncio.wait([self._pending_jobs[job.key]], timeout=WAIT_TIMEOUT)
        if not done:
            raise DocumentNotReady
        file = done.pop().result()
        if file is None:
            raise DocumentFailed
        return file

    async def _run_job(self, job: DocumentJob) -> bytes | None:
        """Waits for its turn, then writes and caches the file. Returns None if that fails."""
        try:
            async with self._lock:
                file = await write_file(job)
        except (OSError, subprocess.TimeoutExpired, DocumentFailed) as error:
            log.error("a file was not written: %s", error)  # noqa: TRY400 - the cause is in another process
            return None
        finally:
            del self._pending_jobs[job.key]
        self._cache[job.key] = file
        return file


async def write_file(job: DocumentJob) -> bytes:
    """Writes the file in a subprocess."""
    return await _run_process(TYPESETTER_COMMAND if job.extension == "pdf" else WRITER_COMMAND, job.source)


async def _run_process(command: Sequence[str], stdin_bytes: bytes) -> bytes:
    """Runs a command and returns its output.

    It avoids asyncio's own subprocesses, because uvloop would fork the server.
    """
    environment = os.environ | _MALLOC_SETTINGS | {"PYTHONPATH": os.pathsep.join(sys.path)}
    pipe = subprocess.PIPE
    process = subprocess.Popen(command, stdin=pipe, stdout=pipe, stderr=pipe, env=environment)  # noqa: S603, ASYNC220
    _protect_server(process.pid)
    try:
        return await asyncio.to_thread(_read_output, process, stdin_bytes)
    finally:
        process.kill()  # if the server stops in the meantime


def _protect_server(child_pid: int) -> None:
    """Makes Linux prefer the server when the processor is busy, and end the child when memory runs out."""
    with suppress(OSError):  # other systems have no such file
        Path(f"/proc/{child_pid}/oom_score_adj").write_text("1000", "ascii")
        os.setpriority(os.PRIO_PROCESS, child_pid, os.getpriority(os.PRIO_PROCESS, 0) + NICENESS)


def _read_output(process: subprocess.Popen[bytes], stdin_bytes: bytes) -> bytes:
    with process:
        try:
            output, stderr = process.communicate(stdin_bytes, PROCESS_TIMEOUT)
        finally:
            process.kill()
    if process.returncode:
        raise DocumentFailed(f"exit code {process.returncode}\n{stderr.decode(errors='replace')[-2000:]}")
    return output
