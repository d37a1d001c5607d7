"""Counts the requests of Slack and Teams that were refused today, for `plenary doctor --try`.

Anybody can send such a request, so it must not cause work in the database. Each process writes its counts
to a file in the keys folder, which the replicas share.
"""

from __future__ import annotations

import asyncio
import json
import logging
import secrets
from collections import Counter
from collections.abc import AsyncIterator, Callable, MutableMapping
from contextlib import asynccontextmanager, suppress
from datetime import date, datetime
from pathlib import Path
from typing import Any

from adapters.chat.asgi import AsgiApp, Receive, Scope, Send
from adapters.chat.platform import ChatPlatform, RejectionCause, real_now
from adapters.files import replace_private_file
from adapters.program.scheduler import Scheduler
from bot.domain.keys import join_key

log = logging.getLogger("plenary")

REFUSALS = frozenset({401, 403})


class RefusedRequests:
    """The counts of this process, by platform and reason. A day is a day in UTC."""

    def __init__(self, folder: Path, now: Callable[[], datetime] = real_now) -> None:
        self._folder = folder
        self._now = now
        self._process = secrets.token_hex(4)
        self._day = now().date()
        self._counts: Counter[str] = Counter()
        self._is_saved = True

    def watch(self, chat: ChatPlatform[Any], gate: AsgiApp) -> AsgiApp:
        """Wraps a gate, and reads the reason of each refusal from its answer."""

        async def watched(scope: Scope, receive: Receive, send: Send) -> None:
            is_refused = False

            async def send_and_count(message: MutableMapping[str, Any]) -> None:
                nonlocal is_refused
                if is_refused:
                    self._count(chat, message["body"])
                is_refused = message.get("status") in REFUSALS
                await send(message)

            await gate(scope, receive, send_and_count)

        return watched

    def _count(self, chat: ChatPlatform[Any], answer: bytes) -> None:
        if self._day != self._now().date():
            self._day = self._now().date()
            self._counts.clear()
        for reason in chat.causes:
            if reason.encode() in answer:
                self._counts[join_key(chat.platform.value, reason)] += 1
                self._is_saved = False

    async def save(self) -> None:
        if self._is_saved:
            return
        self._is_saved = True
        try:
            await asyncio.to_thread(self._write, self._day, json.dumps(self._counts))
        except OSError as error:
            log.warning("refused requests cannot be counted in %s: %s", self._folder, error.strerror)

    def _write(self, day: date, counts: str) -> None:
        replace_private_file(self._folder / f"refused-{day}-{self._process}.json", counts.encode())
        for file in self._folder.glob("refused-*.json"):
            if file.name < f"refused-{day}":
                file.unlink(missing_ok=True)


@asynccontextmanager
async def keep_counting(folder: Path) -> AsyncIterator[RefusedRequests]:
    """Saves new counts every second, and once more at the end of the block."""
    refused = RefusedRequests(folder)
    scheduler = Scheduler()
    scheduler.repeat(refused.save)
    scheduler.start()
    try:
        yield refused
    finally:
        await scheduler.stop()
        await refused.save()


def count_refused(folder: Path, chat: ChatPlatform[Any], day: date) -> Counter[RejectionCause]:
    """Adds up what all processes have refused on a day. It leaves out damaged files."""
    total: Counter[RejectionCause] = Counter()
    for file in sorted(folder.glob(f"refused-{day}-*.json")):
        with suppress(OSError, ValueError, TypeError, AttributeError):
            counts = json.loads(file.read_bytes())
            for reason, cause in chat.causes.items():
                total[cause] += counts.get(join_key(chat.platform.value, reason), 0)
    return +total
