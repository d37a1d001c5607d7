"""The gate in front of Bolt. It checks the signature before anything is parsed, logged or routed."""

from __future__ import annotations

import hmac
import logging
from collections.abc import Awaitable, Callable, Mapping, Sequence
from datetime import datetime
from typing import Any

from adapters.chat.asgi import (
    EMPTY_OK_RESPONSE,
    HttpResponse,
    Receive,
    RequestRejected,
    Scope,
    Send,
    decode_form,
    parse_json_object,
    read_body,
    send_response,
)
from adapters.slack import SlackConnection

log = logging.getLogger("plenary.slack")

MOST_BYTES = 1024 * 1024
MOST_FIELDS = 64
MOST_CHALLENGE = 1024
FRESH_SECONDS = 300
BAD_SIGNATURE = "bad signature"
STALE = "stale timestamp"
OTHER_WORKSPACE = "workspace not connected"

Payload = dict[str, Any]
SlackConnections = Mapping[str, SlackConnection]
"""The connections of one app by team. Its signature is valid for all of them."""
Route = Callable[[SlackConnections, Payload], Awaitable[HttpResponse]]


class Gate:
    """The ASGI application for POST /slack/events.

    `now` must be the real time in UTC, because signatures are valid for five minutes.
    """

    def __init__(
        self, connections: Sequence[SlackConnection], now: Callable[[], datetime], route: Route
    ) -> None:
        self._apps: dict[bytes, dict[str, SlackConnection]] = {}
        for connection in connections:
            self.get_connections(connection.signing_secret)[connection.team] = connection
        self._now = now
        self._route = route

    def get_connections(self, signing_secret: str) -> dict[str, SlackConnection]:
        """The workspaces of the app with this signing secret. More can be added at any time."""
        return self._apps.setdefault(signing_secret.encode(), {})

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        await send_response(self._answer(scope, receive), send, log)

    async def _answer(self, scope: Scope, receive: Receive) -> HttpResponse:
        if scope["method"] != "POST":
            return _answer_certificate_check(scope)
        headers = dict(scope["headers"])
        body = await read_body(scope, receive, MOST_BYTES)
        teams = self._verify(headers, body)
        payload = decode_payload(headers.get(b"content-type", b""), body)
        if payload.get("ssl_check") == "1":
            return EMPTY_OK_RESPONSE
        if payload.get("type") == "url_verification":
            return _repeat_challenge(payload)
        return await self._route(teams, payload)

    def _verify(self, headers: Mapping[bytes, bytes], body: bytes) -> SlackConnections:
        """Returns the connections of the app that signed `body`. Headers may be any bytes, not only text."""
        stamp = headers.get(b"x-slack-request-timestamp", b"")
        if not stamp.isdigit() or len(stamp) > 12:
            raise RequestRejected(401, "no timestamp")
        if abs(self._now().timestamp() - int(stamp)) > FRESH_SECONDS:
            raise RequestRejected(401, STALE)
        given = headers.get(b"x-slack-signature", b"")
        signed = b"v0:%b:%b" % (stamp, body)
        for secret, teams in self._apps.items():
            expected = "v0=" + hmac.digest(secret, signed, "sha256").hex()
            if hmac.compare_digest(expected.encode(), given):
                return teams
        raise RequestRejected(401, BAD_SIGNATURE)


async def answer_challenges(scope: Scope, receive: Receive, send: Send) -> None:
    """Answers only Slack's check of our address. Slack sends it before we have a secret to verify it."""
    await send_response(_answer_challenge(scope, receive), send, log)


async def _answer_challenge(scope: Scope, receive: Receive) -> HttpResponse:
    payload = decode_payload(
        dict(scope["headers"]).get(b"content-type", b""), await read_body(scope, receive, MOST_BYTES)
    )
    if payload.get("type") != "url_verification":
        raise RequestRejected(404, "Slack is not connected")
    return _repeat_challenge(payload)


def _answer_certificate_check(scope: Scope) -> HttpResponse:
    """Answers the GET request with which Slack sometimes checks our certificate."""
    if scope["method"] == "GET" and b"ssl_check=1" in scope.get("query_string", b"").split(b"&"):
        return EMPTY_OK_RESPONSE
    raise RequestRejected(405, "only POST")


def _repeat_challenge(payload: Payload) -> HttpResponse:
    challenge = payload.get("challenge")
    if not isinstance(challenge, str) or len(challenge) > MOST_CHALLENGE:
        raise RequestRejected(400, "no challenge")
    return HttpResponse.json({"challenge": challenge})


def decode_payload(content_type: bytes, body: bytes) -> Payload:
    """Returns the JSON object of an event or interaction, or the fields of a command."""
    kind = content_type.partition(b";")[0].strip().lower()
    if kind == b"application/json":
        return parse_json_object(body)
    if kind != b"application/x-www-form-urlencoded":
        raise RequestRejected(415, "neither a form nor JSON")
    fields = parse_form(body)
    return parse_json_object(fields["payload"]) if "payload" in fields else fields


def parse_form(body: bytes) -> dict[str, str]:
    """Returns the fields of a form. If a name occurs twice, the last value counts."""
    return dict(decode_form(body, MOST_FIELDS))
