"""Explains errors of the Bot Connector.

The codes and statuses are those in Microsoft's documentation for bots.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from datetime import datetime, timedelta

import orjson

from bot.domain.people.people import UnreachableReason
from bot.ports.messenger import (
    ConnectionBroken,
    ContentRejected,
    Deferred,
    Forbidden,
    Gone,
    Missing,
    Throttled,
    Uncertain,
    Undelivered,
)

PAUSE = 10.0  # seconds before we replace a refused token
USUAL_WAIT = 2.0  # seconds to wait if Teams names no duration
LONGEST_WAIT = 3600.0

CODES: Mapping[str, type[ConnectionBroken | Gone | Missing | ContentRejected | Uncertain]] = {
    "ActivityNotFoundInConversation": Missing,
    "Bad Argument": ContentRejected,
    "BadArgument": ContentRejected,
    "BotDisabledByAdmin": Forbidden,
    "BotNotInConversationRoster": Gone,
    "BotNotRegistered": ConnectionBroken,
    "ConversationNotFound": Gone,
    "ForbiddenOperationException": Gone,
    "InvalidBotApiHost": ConnectionBroken,
    "MessageSizeTooBig": ContentRejected,
    "NotEnoughPermissions": ContentRejected,
}
BLOCKED = frozenset({"ConversationBlockedByUser", "MessageWritesBlocked"})
"""The person has blocked or removed the app."""
STATUSES: Mapping[int, type[Gone | ContentRejected]] = {
    400: ContentRejected,
    403: Gone,
    404: Gone,
    405: ContentRejected,
    413: ContentRejected,
}
"""For answers without a code that we know."""
ELSEWHERE = "InvalidBotApiHost"
"""The tenant is in the community cloud of the US government, which has another host."""
LOST_CHAT = "ConversationNotFound"
"""Teams also says this about private chats that still exist. Creating them again finds them."""
NO_SUCH_USER = "Invalid user identity"
"""The tenant does not have this account. No code means only this, so we read the error's message."""


def explain_status(status: int, retry_after: str, body: bytes) -> Undelivered:
    """Converts an error to an exception."""
    known, codes = _read_codes(body)
    reason = f"status {status}{f' {codes}' if codes else ''}"
    if NO_SUCH_USER.encode() in body:
        return Gone(f"{reason}: {NO_SUCH_USER}")
    if status == 429:
        return Deferred(_read_wait(retry_after), reason)
    if status == 412:  # two calls at once on one conversation
        return Deferred(USUAL_WAIT, reason)
    if known in BLOCKED:
        return Gone(reason, UnreachableReason.BLOCKED)
    if known:
        return CODES[known](reason)
    if status == 401:
        return Throttled(PAUSE, "a fresh token was refused")
    return STATUSES.get(status, Uncertain)(reason)


class Pace:
    """Decides who must wait after “too many requests”: the conversation or its whole tenant.

    Microsoft limits both and does not say which limit was reached. If a second conversation is refused while
    the first is waiting, it is the tenant's.
    """

    def __init__(self, now: Callable[[], datetime]) -> None:
        self._now = now
        self._refused: dict[str, tuple[str, datetime]] = {}
        """the last refused conversation of each tenant, and how long it waits"""

    def apply(self, tenant: str, conversation: str, refusal: Deferred) -> Undelivered:
        """Returns the exception for a refused message."""
        now = self._now()
        last, until = self._refused.get(tenant, (conversation, now))
        self._refused[tenant] = conversation, now + timedelta(seconds=refusal.seconds)
        if last == conversation or until <= now:
            return refusal
        return Throttled(refusal.seconds, str(refusal))


def _read_codes(body: bytes) -> tuple[str, str]:
    """Returns the most specific code that we know, and all codes in the answer."""
    try:
        answer = orjson.loads(body)
        error = answer.get("error") or orjson.loads(answer["message"])  # a blocked app gets the second form
        codes = [str(error[key]) for key in ("subCode", "code") if error.get(key)]
    except (ValueError, TypeError, KeyError, AttributeError):
        return "", ""
    return next((code for code in codes if code in CODES or code in BLOCKED), ""), " ".join(codes)[:100]


def _read_wait(retry_after: str) -> float:
    try:
        seconds = float(retry_after)
    except ValueError:
        return USUAL_WAIT
    return min(seconds, LONGEST_WAIT) if seconds > 0 else USUAL_WAIT
