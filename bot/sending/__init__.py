"""Sends messages: within the platform's limits, and without sending anything twice."""

from bot.sending.courier import Couriers, Job
from bot.sending.patient_store import PatientStore, log_failure
from bot.sending.sender import BEGINS, LEASE, Messengers, Parcel, Sender

__all__ = [
    "BEGINS", "LEASE", "Couriers", "Job", "Messengers", "Parcel", "PatientStore", "Sender", "log_failure",
]  # fmt: skip
