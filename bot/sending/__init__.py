"""Sends messages: within the platform's limits, and without sending anything twice."""

from bot.sending.courier import Couriers, Job
from bot.sending.retrying_store import RetryingStore, log_failure
from bot.sending.sender import BEGINS, LEASE, Messengers, Parcel, Sender

__all__ = [
    "BEGINS", "LEASE", "Couriers", "Job", "Messengers", "Parcel", "RetryingStore", "Sender", "log_failure",
]  # fmt: skip
