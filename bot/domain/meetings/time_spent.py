"""How long a meeting has spent on an item."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from datetime import datetime, timedelta

from bot.domain.meetings.agenda import OVERRUN
from bot.domain.meetings.sessions import Session, Span

NIGHT = timedelta(hours=4)
"""After so long a break the room has gone home, even if nobody has ended its last item."""


def measure_time_spent(begun_at: datetime, now: datetime, sessions: Sequence[Session]) -> timedelta | None:
    """The time since an item began, without the breaks between the sessions; None after a night.

    If it began in a break, the room is running late or has started early. Up to `OVERRUN` of that counts.
    """
    if has_night_passed(begun_at, now, sessions):
        return None
    spent = now - begun_at
    for starts_at, ends_at in _list_breaks(sessions):
        overlap = max(min(ends_at, now) - max(starts_at, begun_at), timedelta(0))
        is_working = starts_at <= begun_at and overlap <= OVERRUN
        if not is_working:
            spent -= overlap
    return spent


def has_night_passed(since: datetime, now: datetime, sessions: Sequence[Session]) -> bool:
    breaks = _list_breaks(sessions)
    return any(max(starts_at, since) + NIGHT < min(ends_at, now) for starts_at, ends_at in breaks)


def _list_breaks(sessions: Sequence[Session]) -> Iterator[Span]:
    """The periods between sessions. Sessions in different rooms can overlap."""
    busy_until = None
    for session in sorted(sessions, key=lambda session: session.starts_at):
        if busy_until and busy_until < session.starts_at:
            yield busy_until, session.starts_at
        busy_until = max(busy_until or session.ends_at, session.ends_at)
