"""The hours of the day in which a person gets reminders, and their default."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import time


@dataclass(frozen=True, slots=True)
class Hours:
    """The hours in which somebody wants messages, in their own zone. The end is not included."""

    start: time = time(8)
    end: time = time(19)
    weekends: bool = True
    """whether messages may come on Saturdays and Sundays"""


DEFAULT_HOURS = Hours()
