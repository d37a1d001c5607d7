"""The HTTP endpoint for Slack, which checks the signature before anything is parsed, logged or routed.

It runs before Bolt, Slack's framework. It answers Slack's checks of our URL and certificate itself, and
passes every other payload to `route`. To reject a request, it raises `RequestRejected` with an HTTP status.
"""

import logging
from collections.abc import Awaitable, Callable, Mapping, Sequence
from datetime import datetime
from typing import Any, override

from slack_sdk.signature import Clock, SignatureVerifier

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

MAX_BODY_BYTES = 1024 * 1024
MAX_FORM_FIELDS = 64
MAX_CHALLENGE_LENGTH = 1024
MAX_SIGNATURE_AGE_SECONDS = 300
"""The limit of `SignatureVerifier`, which does not say why it refuses a request."""
# Reasons for a rejection that point to a wrong setting. `platform.py` explains them to the operator.
BAD_SIGNATURE = "bad signature"
STALE_TIMESTAMP = "stale timestamp"
OTHER_WORKSPACE = "workspace not connected"

Payload = dict[str, Any]
SlackConnections = Mapping[str, SlackConnection]
"""The connections of one app, by workspace id. The app's signature is valid for all of them."""
Route = Callable[[SlackConnections, Payload], Awaitable[HttpResponse]]
"""Handles a verified payload for one of these connections, and returns the HTTP response."""


class _GateClock(Clock):
    """The gate's time, in the form that Slack's SDK needs."""

    def __init__(self, now: Callable[[], datetime]) -> None:
        self._now = now

    @override
    def now(self) -> float:
        return self._now().timestamp()


class Gate:
    """The ASGI application for POST /slack/events.

    `now` must be the real time in UTC, because signatures are valid for five minutes.
    """

    def __init__(
        self, connections: Sequence[SlackConnection], now: Callable[[], datetime], route: Route
    ) -> None:
        self._clock = _GateClock(now)
        self._apps: dict[str, tuple[SignatureVerifier, dict[str, SlackConnection]]] = {}
        """The verifier and the connections of each app, by signing secret."""
        for connection in connections:
            self.get_connections(connection.signing_secret)[connection.team] = connection
        self._route = route

    def get_connections(self, signing_secret: str) -> dict[str, SlackConnection]:
        """Returns the connections of the app with this signing secret, and registers the secret if it is new.

        Callers add workspaces to the returned dict at any time.
        """
        verifier = SignatureVerifier(signing_secret, self._clock)
        _, connections = self._apps.setdefault(signing_secret, (verifier, {}))
        return connections

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        await send_response(self._answer(scope, receive), send, log)

    async def _answer(self, scope: Scope, receive: Receive) -> HttpResponse:
        if scope["method"] != "POST":
            return _answer_certificate_check(scope)
        headers = dict(scope["headers"])
        body = await read_body(scope, receive, MAX_BODY_BYTES)
        connections = self._verify_signature(headers, body)
        payload = decode_payload(headers.get(b"content-type", b""), body)
        if payload.get("ssl_check") == "1":
            return EMPTY_OK_RESPONSE
        if payload.get("type") == "url_verification":
            return _repeat_challenge(payload)
        return await self._route(connections, payload)

    def _verify_signature(self, headers: Mapping[bytes, bytes], body: bytes) -> SlackConnections:
        """Returns the connections of the app that signed `body`. Headers may be any bytes, not only text."""
        timestamp = headers.get(b"x-slack-request-timestamp", b"")
        if not timestamp.isdigit() or len(timestamp) > 12:
            raise RequestRejected(401, "no timestamp")
        signature = headers.get(b"x-slack-signature", b"").decode("latin-1")
        for verifier, connections in self._apps.values():
            if verifier.is_valid(body, timestamp.decode(), signature):
                return connections
        is_stale = abs(self._clock.now() - int(timestamp)) > MAX_SIGNATURE_AGE_SECONDS
        raise RequestRejected(401, STALE_TIMESTAMP if is_stale else BAD_SIGNATURE)


async def answer_challenges(scope: Scope, receive: Receive, send: Send) -> None:
    """The ASGI application for the time before Slack is configured. It only answers Slack's check of our URL.

    Slack sends that check before we have a secret with which to verify it.
    """
    await send_response(_answer_challenge(scope, receive), send, log)


async def _answer_challenge(scope: Scope, receive: Receive) -> HttpResponse:
    content_type = dict(scope["headers"]).get(b"content-type", b"")
    payload = decode_payload(content_type, await read_body(scope, receive, MAX_BODY_BYTES))
    if payload.get("type") != "url_verification":
        raise RequestRejected(404, "Slack is not connected")
    return _repeat_challenge(payload)


def _answer_certificate_check(scope: Scope) -> HttpResponse:
    """Answers the GET request with which Slack sometimes checks our certificate."""
    if scope["method"] == "GET" and b"ssl_check=1" in scope.get("query_string", b"").split(b"&"):
        return EMPTY_OK_RESPONSE
    raise RequestRejected(405, "only POST")


def _repeat_challenge(payload: Payload) -> HttpResponse:
    """Answers Slack's check of our URL by sending its `challenge` back."""
    challenge = payload.get("challenge")
    if not isinstance(challenge, str) or len(challenge) > MAX_CHALLENGE_LENGTH:
        raise RequestRejected(400, "no challenge")
    return HttpResponse.json({"challenge": challenge})


def decode_payload(content_type: bytes, body: bytes) -> Payload:
    """Returns the JSON object of an event or interaction, or the fields of a command."""
    media_type = content_type.partition(b";")[0].strip().lower()
    if media_type == b"application/json":
        return parse_json_object(body)
    if media_type != b"application/x-www-form-urlencoded":
        raise RequestRejected(415, "neither a form nor JSON")
    fields = parse_form(body)
    return parse_json_object(fields["payload"]) if "payload" in fields else fields


def parse_form(body: bytes) -> dict[str, str]:
    """Returns the fields of a form. If a name occurs twice, the last value counts."""
    return dict(decode_form(body, MAX_FORM_FIELDS))
