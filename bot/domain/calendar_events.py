"""Events for calendar files."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import datetime


@dataclass(frozen=True, slots=True)
class Event:
    """An event in a calendar. `uid` never changes, and a higher `revision` replaces a lower one."""

    uid: str
    revision: int
    changed_at: datetime
    title: str
    starts_at: datetime
    ends_at: datetime | None = None
    """None for a deadline"""
    place: str = ""
    about: str = ""
    url: str = ""
    cancelled: bool = False
