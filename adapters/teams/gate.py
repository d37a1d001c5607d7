"""The gate in front of the SDK. It checks the token before it reads anything, and parses only what we use."""

from __future__ import annotations

import logging
from collections.abc import Awaitable, Callable
from typing import Any, Protocol

from adapters.chat.asgi import (
    HttpResponse,
    Receive,
    RequestRejected,
    Scope,
    Send,
    is_deeper_than,
    parse_json_object,
    read_body,
    send_response,
)
from adapters.chat.rate_limits import RateLimits
from adapters.teams import extension, payloads
from adapters.teams.handlers import Handlers
from adapters.teams.invokes import answer_invoke
from adapters.teams.payloads import Arrival
from adapters.teams.tokens import Tokens, Unauthorised, Verified
from bot.ports import Overloaded

MOST_BYTES = 256 * 1024
DEEPEST = 32  # levels of objects and lists; Teams' own activities have about ten
BUSY_SECONDS = 1.0
BY_PEOPLE = frozenset({"invoke", "message", "messageDelete", "messageUpdate"})
"""Types of activities that people cause by what they write or press."""

log = logging.getLogger("plenary.teams")


class Turns(Protocol):
    """Handles activities that need no immediate answer."""

    async def process(self, arrival: Arrival) -> HttpResponse:
        """Returns the answer to one activity."""


class Gate:
    """The ASGI application for POST /api/messages."""

    def __init__(
        self, tokens: Tokens, limits: RateLimits, handlers: Handlers, turns: Callable[[], Awaitable[Turns]]
    ) -> None:
        self._tokens = tokens
        self._limits = limits
        self._handlers = handlers
        self._turns = turns

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        await send_response(self._answer(scope, receive), send, log)

    async def _answer(self, scope: Scope, receive: Receive) -> HttpResponse:
        try:
            return await self._process(scope, receive)
        except Overloaded:
            raise RequestRejected(503, "too busy, try again", BUSY_SECONDS) from None

    async def _process(self, scope: Scope, receive: Receive) -> HttpResponse:
        if scope["method"] != "POST":
            raise RequestRejected(405, "only POST", headers=((b"allow", b"POST"),))
        verified = await self._tokens.check(_read_authorization(scope))
        arrival = _read_arrival(verified, await read_body(scope, receive, MOST_BYTES))
        # Automatic requests of a client must not use up the limit of its person.
        is_automatic = arrival.is_refresh or arrival.name == extension.QUERY
        who = (arrival.identity.tenant, arrival.identity.user, is_automatic)
        wait = self._limits.count_request(who, arrival.thread.tenant)
        if wait:
            raise RequestRejected(429, "too many requests", wait)
        if arrival.type in BY_PEOPLE:
            arrival = await self._handlers.recognise(arrival)
        if arrival.type == "invoke" and arrival.name.startswith(extension.PREFIX):
            return await extension.answer_invoke(arrival, self._handlers)
        if arrival.type == "invoke":
            return await answer_invoke(arrival, self._handlers)
        turns = await self._turns()
        return await turns.process(arrival)


def _read_authorization(scope: Scope) -> str:
    values = [value for name, value in scope["headers"] if name == b"authorization"]
    if len(values) != 1:
        raise Unauthorised("there is not one Authorization header")
    return str(values[0], "latin-1")


def _read_arrival(verified: Verified, body: bytes) -> Arrival:
    raw = _parse_activity(body)
    verified.require(raw.get("channelId"), raw.get("serviceUrl"))
    return payloads.read_activity(raw, verified.connection)


def _parse_activity(body: bytes) -> dict[str, Any]:
    """Parses strict JSON of limited depth that has a type."""
    raw = parse_json_object(body)
    if not isinstance(raw.get("type"), str) or not raw["type"]:
        raise RequestRejected(400, "no activity")
    # The number of brackets limits the depth, and most bodies have too few to need the check.
    if body.count(b"{") + body.count(b"[") > DEEPEST and is_deeper_than(raw, DEEPEST):
        raise RequestRejected(400, "nested too deeply")
    return raw
