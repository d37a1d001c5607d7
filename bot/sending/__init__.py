"""Sends messages within each platform's rate limits, and without sending anything twice."""

from bot.sending.retrying_store import RetryingStore, log_failure
from bot.sending.sender import CALL_START_WINDOW, LEASE_DURATION, Messengers, OutgoingMessage, Sender
from bot.sending.workers import SendTask, Workers

__all__ = [
    "CALL_START_WINDOW",
    "LEASE_DURATION",
    "Messengers",
    "OutgoingMessage",
    "RetryingStore",
    "SendTask",
    "Sender",
    "Workers",
    "log_failure",
]  # fmt: skip
