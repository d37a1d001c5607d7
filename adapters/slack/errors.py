"""Explains errors of Slack's Web API."""

from __future__ import annotations

from collections.abc import Mapping

from slack_sdk.errors import SlackApiError
from slack_sdk.web.async_slack_response import AsyncSlackResponse

from bot.domain.people.people import UnreachableReason
from bot.ports import (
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
from bot.ports.messenger import MessengerCall

UNABLE = frozenset(
    {
        "deprecated_endpoint", "enterprise_is_restricted", "is_bot", "method_deprecated", "missing_scope",
        "not_allowed_token_type", "unknown_method",
    }
)  # fmt: skip
"""Our app may not call this method, but perhaps others."""
SEVERED = UNABLE | {
    "accesslimited", "account_inactive", "invalid_auth", "messages_tab_disabled", "not_authed",
    "org_login_required", "team_access_not_granted", "team_added_to_org", "token_expired", "token_revoked",
    "two_factor_setup_required",
}  # fmt: skip
"""The workspace blocks our app until somebody repairs that. All messages wait."""
GONE = frozenset(
    {
        "channel_not_found", "invalid_user_combination", "is_archived", "is_inactive",
        "method_not_supported_for_channel_type", "not_in_channel", "restricted_action",
        "restricted_action_non_threadable_channel", "restricted_action_read_only_channel",
        "restricted_action_thread_locked", "restricted_action_thread_only_channel", "user_not_found",
        "user_not_in_channel", "user_not_visible",
    }
)  # fmt: skip
"""This conversation cannot be reached, but others can."""
BARRED = frozenset({"access_denied", "app_access_restricted", "ekm_access_denied", "no_permission"})
"""The workspace's administrators forbid this."""
CLOSED = "user_disabled"
"""The account is deactivated. One that Slack does not find may only be hidden from us."""
MISSING = frozenset({"block_mismatch", "cant_update_message", "edit_window_closed", "message_not_found"})
"""The message to edit no longer exists or cannot be edited. Its conversation still exists."""
UNSURE = frozenset(
    {
        "external_channel_migrating", "fatal_error", "fetch_members_failed", "internal_error",
        "request_timeout", "service_unavailable", "streaming_state_conflict", "update_failed",
    }
)  # fmt: skip
"""According to Slack's documentation, part of the work may have been done."""
FULL, HOUR = "message_limit_exceeded", 3600.0
"""The workspace accepts no more messages for now, from anybody."""
CROWDED, MINUTE = "rate_limited", 60.0
"""Too many messages in one conversation. This error has an underscore and no status 429."""


def explain_error_code(word: str) -> Undelivered:
    """Converts Slack's error code to an exception. Unknown codes only affect the message itself."""
    if word == FULL:
        return Throttled(HOUR, word)
    if word == CROWDED:
        return Deferred(MINUTE, word)
    if word == CLOSED:
        return Gone(word, UnreachableReason.CLOSED)
    kinds = (
        (SEVERED, ConnectionBroken),
        (GONE, Gone),
        (BARRED, Forbidden),
        (MISSING, Missing),
        (UNSURE, Uncertain),
    )
    return next((kind(word) for words, kind in kinds if word in words), ContentRejected(word))


PAUSE_SECONDS = 30.0  # if Slack asks for a pause without a duration
LONGEST_PAUSE_SECONDS = 3600.0
CALLS: Mapping[str, MessengerCall] = {"chat.postMessage": "post", "chat.update": "edit"}
"""Slack limits each method separately. Only these two delay messages."""


def explain_error(error: SlackApiError) -> Undelivered:
    answer = error.response
    if not isinstance(answer, AsyncSlackResponse):
        return Uncertain("no answer of Slack's")
    word = str(answer.data.get("error") or "") if isinstance(answer.data, dict) else ""
    if answer.status_code == 429 or word == "ratelimited":
        method = answer.api_url.rpartition("/")[2]
        seconds = retry_after(answer.headers)
        return Throttled(seconds, call=CALLS[method]) if method in CALLS else Deferred(seconds, method)
    return (
        explain_error_code(word)
        if word and answer.status_code < 500
        else Uncertain(word or str(answer.status_code))
    )


def retry_after(headers: Mapping[str, str]) -> float:
    """The pause in seconds that Retry-After asks for."""
    seconds = headers.get("Retry-After", "")
    return min(float(seconds), LONGEST_PAUSE_SECONDS) if seconds.isdigit() else PAUSE_SECONDS
