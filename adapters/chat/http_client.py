"""The session for calls to platforms, and what it means when a call gets no answer."""

from __future__ import annotations

from aiohttp import (
    ClientConnectorError,
    ClientSession,
    ClientTimeout,
    ConnectionTimeoutError,
    DummyCookieJar,
    TraceConfig,
)

from bot.ports import Throttled, Uncertain, Undelivered

CONNECT_SECONDS = 2.0
TOTAL_SECONDS = 10.0
UNREACHABLE_SECONDS = 10.0  # until the next attempt to reach a host


def new_session(*traces: TraceConfig) -> ClientSession:
    """Returns the session for all outgoing calls. SDKs rely on its time-outs; it keeps no cookies."""
    timeout = ClientTimeout(total=TOTAL_SECONDS, sock_connect=CONNECT_SECONDS)
    return ClientSession(timeout=timeout, cookie_jar=DummyCookieJar(), trace_configs=[*traces])


def explain_outage(error: Exception) -> Undelivered:
    """Converts the error of a call without an answer. If we could not connect, nothing was sent."""
    if isinstance(error, ClientConnectorError | ConnectionTimeoutError):
        return Throttled(UNREACHABLE_SECONDS, f"unreachable: {type(error).__name__}")
    return Uncertain(type(error).__name__)
