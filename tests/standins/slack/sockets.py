"""Socket Mode: the web socket over which Slack reaches apps without a public address."""

import asyncio
import itertools
import json
import secrets

from aiohttp import WSMsgType, web

from .delivery import Delivery
from .shapes import Json


class Sockets:
    """Runs on the server's event loop. Each payload goes to one socket, in turn."""

    def __init__(self, app_id: str) -> None:
        self._app_id = app_id
        self._tickets: set[str] = set()
        self._open: list[web.WebSocketResponse] = []
        self._acks: dict[str, asyncio.Future[Json]] = {}
        self._turn = itertools.count()

    @property
    def count(self) -> int:
        return len(self._open)

    def ticket(self) -> str:
        ticket = secrets.token_hex(8)
        self._tickets.add(ticket)
        return ticket

    async def link(self, request: web.Request) -> web.StreamResponse:
        """Serves an app's socket from its single-use ticket to its end."""
        if request.query.get("ticket") not in self._tickets:
            return web.Response(status=404, text="no such ticket")
        self._tickets.discard(request.query["ticket"])
        socket = web.WebSocketResponse()
        await socket.prepare(request)
        self._open.append(socket)
        try:
            await socket.send_json(self._hello())
            async for frame in socket:
                if frame.type == WSMsgType.TEXT:
                    self._acknowledge(json.loads(frame.data))
        finally:
            self._open.remove(socket)
        return socket

    def _hello(self) -> Json:
        info = {"app_id": self._app_id}
        return {"type": "hello", "num_connections": self.count, "connection_info": info, "debug_info": {}}

    def _acknowledge(self, ack: Json) -> None:
        waiting = self._acks.pop(str(ack.get("envelope_id")), None)
        if waiting is not None and not waiting.done():
            waiting.set_result(ack)

    async def deliver(self, kind: str, payload: Json, patience: float) -> Delivery:
        """Sends a payload and waits for the acknowledgement. The status is 200, or 0 without one."""
        if not self._open:
            return Delivery(0, b"", {}, None, "no socket is open")
        name = secrets.token_hex(8)
        envelope: Json = {"envelope_id": name, "type": kind, "payload": payload}
        envelope["accepts_response_payload"] = kind != "events_api"
        if kind == "events_api":
            envelope |= {"retry_attempt": 0, "retry_reason": ""}
        waiting = self._acks[name] = asyncio.get_running_loop().create_future()
        await self._open[next(self._turn) % self.count].send_json(envelope)
        try:
            ack = await asyncio.wait_for(waiting, patience)
        except TimeoutError:
            return Delivery(0, b"", {}, None, "timed out")
        answer = ack.get("payload")
        body = b"" if answer is None else json.dumps(answer).encode()
        return Delivery(200, body, {"content-type": "application/json"}, None)

    async def disconnect(self) -> None:
        """Asks every socket to reconnect and then closes it."""
        for socket in list(self._open):
            await socket.send_json({"type": "disconnect", "reason": "refresh_requested", "debug_info": {}})
            await socket.close()
