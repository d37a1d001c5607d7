"""The ASGI application in front of all platforms, and the server that runs it."""

from __future__ import annotations

import asyncio
import logging
import os
import signal
import socket
from collections.abc import Awaitable, Callable, Coroutine, Iterator, Mapping
from contextlib import contextmanager
from typing import Any, TypeVar

import uvicorn
import uvloop

from adapters.chat.asgi import AsgiApp, HttpResponse, Receive, Scope, Send
from adapters.program.settings import SettingsErrors

log = logging.getLogger("plenary.server")

T = TypeVar("T")
GRACE = 10
"""Seconds that running requests get when the server stops."""
LINGER = 0.3
"""Seconds in which new connections may still send a request when the server stops."""
FIRST_INHERITED = 3
"""The first file descriptor that systemd passes on (sd_listen_fds)."""


class Front:
    """Passes each request to the gate for its path, and everything else to the web.

    `unready` returns the reason why this process should not get requests, or an empty text.
    """

    def __init__(
        self, gates: Mapping[str, AsgiApp], web: AsgiApp, unready: Callable[[], Awaitable[str]]
    ) -> None:
        self._gates = gates
        self._web = web
        self._unready = unready

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        if scope["type"] != "http":
            return
        path = scope["path"]
        if path == "/healthz":
            await HttpResponse.json({"status": "alive"}).send(send)
        elif path == "/readyz":
            reason = await self._unready()
            await HttpResponse.json({"status": reason or "ready"}, 503 if reason else 200).send(send)
        else:
            await self._gates.get(path, self._web)(scope, receive, send)


def run(main: Coroutine[Any, Any, T]) -> T:
    with asyncio.Runner(loop_factory=uvloop.new_event_loop) as runner:
        return runner.run(main)


class _Server(uvicorn.Server):
    """Calls `stopping` before it waits for open connections, so that the application can end streams."""

    def __init__(self, config: uvicorn.Config, stopping: Callable[[], None]) -> None:
        super().__init__(config)
        self._stopping = stopping

    @contextmanager
    def capture_signals(self) -> Iterator[None]:
        """Stops at a signal without raising it again, because the store must still be closed.

        Until then, a second SIGTERM has no effect, but a second Ctrl+C ends the process.
        """
        loop = asyncio.get_running_loop()
        for number in (signal.SIGINT, signal.SIGTERM):
            loop.add_signal_handler(number, self.handle_exit, number, None)
        try:
            yield
        finally:
            loop.remove_signal_handler(signal.SIGINT)

    async def shutdown(self, sockets: list[socket.socket] | None = None) -> None:
        """Accepts no more connections, and gives those just accepted time to send their request.

        Open connections end with their next answer. Closing them at once could cut off a request.
        """
        self._stopping()
        self.server_state.default_headers.append((b"connection", b"close"))
        for listening in self.servers:
            listening.close()
        await asyncio.sleep(LINGER)
        await super().shutdown(sockets)


def count_inherited() -> int:
    """The number of listening sockets that systemd keeps open while we restart.

    Clients that connect in the meantime wait in the queue instead of being refused.
    """
    return int(os.getenv("LISTEN_FDS", "0")) if os.getenv("LISTEN_PID") == str(os.getpid()) else 0


def tell_ready() -> None:
    """Tells systemd that we serve (sd_notify), so that it can restart the next replica."""
    if where := os.getenv("NOTIFY_SOCKET"):
        with socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM) as out:
            out.sendto(b"READY=1", where.replace("@", "\0", 1) if where[0] == "@" else where)


def require_free(setting: str, host: str, port: int) -> None:
    """Refuses an address that another program uses, before anything has started."""
    family = socket.AF_INET6 if ":" in host else socket.AF_INET
    try:
        socket.create_server((host.strip("[]"), port), family=family).close()
    except OSError as error:
        why = os.strerror(error.errno) if error.errno and error.errno > 0 else str(error)
        raise SettingsErrors(
            [f"{setting}: cannot listen on {host}:{port} ({why}); stop the other program or change the port"]
        ) from None


def describe_address(listening: socket.socket) -> str:
    name = listening.getsockname()
    return name if isinstance(name, str) else f"http://{name[0]}:{name[1]}"


async def serve(
    app: AsgiApp,
    host: str,
    port: int,
    started: Callable[[], Awaitable[None]],
    stopping: Callable[[], None],
) -> None:
    """Serves until stopped. Calls `started` once it accepts connections, and `stopping` at the end.

    If systemd has passed sockets, it serves on these and ignores `host` and `port`.
    """
    config = uvicorn.Config(
        app, host, port, http="httptools", loop="none", lifespan="off", log_config=None, access_log=False,
        server_header=False, timeout_graceful_shutdown=GRACE, timeout_keep_alive=30,
    )  # fmt: skip
    server = _Server(config, stopping)
    sockets = [socket.socket(fileno=FIRST_INHERITED + offset) for offset in range(count_inherited())]
    serving = asyncio.create_task(server.serve(sockets or None))
    while not server.started and not serving.done():  # noqa: ASYNC110 - uvicorn has no event for it
        await asyncio.sleep(0.01)
    if server.started:
        where = [describe_address(held) for held in sockets] or [f"http://{host}:{port}"]
        log.info("serving", extra={"address": ", ".join(where)})
        tell_ready()
        await started()
    await serving
