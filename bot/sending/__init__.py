"""Sends messages: within the platform's limits, and without sending anything twice."""

from bot.sending.retrying_store import RetryingStore, log_failure
from bot.sending.sender import BEGINS, LEASE, Messengers, OutgoingMessage, Sender
from bot.sending.workers import SendTask, Workers

__all__ = [
    "BEGINS",
    "LEASE",
    "Messengers",
    "OutgoingMessage",
    "RetryingStore",
    "SendTask",
    "Sender",
    "Workers",
    "log_failure",
]  # fmt: skip
