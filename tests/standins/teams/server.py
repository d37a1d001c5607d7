"""The HTTP server with all endpoints of the stand-in, its counters and faults, in a separate thread."""

import asyncio
import json
from collections import Counter
from collections.abc import Awaitable, Callable
from contextlib import AbstractAsyncContextManager, ExitStack
from datetime import datetime

from aiohttp import web

from tests.rigs.background import in_background
from tests.standins.serving import serve_application

from .connector import Answer, Call
from .files import Files
from .limits import Fault, Faults
from .refusal import Refused

Work = Callable[[Call], Answer]
Route = tuple[str, str, str, Work]  # method, path, endpoint, handler

# Errors that a careful client never causes. Others can happen to everybody.
CARELESS = {
    "BadSyntax",
    "BadArgument",
    "MessageSizeTooBig",
    "UnsupportedMediaType",
    "NotFound",
    "ForbiddenOperationException",
}


class Server:
    """Serves routes on a free loopback port between start() and stop()."""

    def __init__(
        self,
        routes: Callable[[], list[Route]],
        faults: Faults,
        clock: Callable[[], datetime],
        violation: Callable[[str], None],
        files: Files,
    ) -> None:
        self._files = files
        self._routes = routes
        self._faults = faults
        self._clock = clock
        self._violation = violation
        self._running = ExitStack()
        self._updating: set[str] = set()
        self.port = 0
        self.hits: Counter[str] = Counter()
        self.calls: list[Call] = []

    def start(self) -> None:
        self.port = self._running.enter_context(in_background(self._serve()))

    def stop(self) -> None:
        self._running.close()

    def _serve(self) -> AbstractAsyncContextManager[int]:
        application = web.Application(client_max_size=4 * 1024 * 1024)
        for method, path, endpoint, work in self._routes():
            application.router.add_route(method, path, self._handler(endpoint, work))
        application.router.add_get("/personal/{owner}/_layouts/15/download.aspx", self._files.send_document)
        application.router.add_get("/emea/v3/attachments/{picture}/views/original", self._files.send_picture)
        application.router.add_route("*", "/{rest:.*}", self._handler("unknown", _nowhere))
        return serve_application(application)

    def _handler(self, endpoint: str, work: Work) -> Callable[[web.Request], Awaitable[web.StreamResponse]]:
        async def handle(request: web.Request) -> web.StreamResponse:
            call = Call(
                endpoint,
                request.method,
                request.path_qs,
                self._clock(),
                request.headers,
                request.query,
                request.match_info,
                await request.read(),
            )
            self.hits[endpoint] += 1
            self.calls.append(call)
            message = call.named.get("activity", "") if endpoint == "update" else ""
            if message and message in self._updating:
                return self._refusal(call, Refused(412, "PreconditionFailed", "Another update is under way."))
            if message:
                self._updating.add(message)
            try:
                return await self._answer(request, call, work)
            finally:
                self._updating.discard(message)

        return handle

    async def _answer(self, request: web.Request, call: Call, work: Work) -> web.StreamResponse:
        """Does the work, unless there is a fault. Some faults only affect the answer."""
        fault = self._faults.take(call.endpoint, call.conversation)
        if fault is None:
            return self._done(call, work)
        response = self._done(call, work) if fault.after else None
        await asyncio.sleep(fault.hang)
        if fault.drop and request.transport is not None:
            request.transport.abort()
        if fault.status is not None or fault.drop:
            return self._refusal(call, _as_refusal(fault), injected=True)
        return response or self._done(call, work)

    def _done(self, call: Call, work: Work) -> web.Response:
        try:
            status, body = work(call)
        except Refused as refused:
            return self._refusal(call, refused)
        call.status = status
        return web.json_response(body, status=status)

    def _refusal(self, call: Call, refused: Refused, *, injected: bool = False) -> web.Response:
        call.status, call.code = refused.status, refused.code
        if not injected and refused.code in CARELESS:
            self._violation(f"{call.endpoint} {call.method} {call.path}: {refused}")
        headers = {} if refused.retry_after is None else {"Retry-After": str(-int(-refused.retry_after // 1))}
        return web.json_response(_write_error(call, refused), status=refused.status, headers=headers)


def _write_error(call: Call, refused: Refused) -> dict[str, object]:
    if call.endpoint == "token":
        return {"error": refused.code, "error_description": refused.message}
    if refused.code == "MessageWritesBlocked":  # “Proactive messages” shows it as JSON within JSON
        inner = {"subCode": refused.code, "details": refused.message, "errorCode": None}
        return {"errorCode": 209, "message": json.dumps(inner, indent=2)}
    return {"error": {"code": refused.code, "message": refused.message}}


def _as_refusal(fault: Fault) -> Refused:
    return Refused(fault.status or 504, fault.code, "A fault of the test.", retry_after=fault.retry_after)


def _nowhere(call: Call) -> Answer:
    raise Refused(404, "NotFound", f"Nothing is at {call.path}.")
