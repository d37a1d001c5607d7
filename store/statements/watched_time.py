"""The time for a card that is drawn again. It reports when the clock will change that card.

It cannot see a comparison in SQL, so a query for cards takes the time through `Sql.rows_since`. The crowd
reports every use that it cannot follow.
"""

from __future__ import annotations

from collections.abc import Callable
from datetime import UTC, datetime, time, timedelta, tzinfo
from typing import Any

Report = Callable[[timedelta | None], None]
"""Takes the time for which a result will stay the same, or None if that is unknown."""


def watch_time(at: datetime, report: Report) -> datetime:
    watched = _WatchedTime.combine(datetime.date(at), datetime.timetz(at))
    watched._report = report  # noqa: SLF001 - this is its constructor
    return watched


def unwatch_time(at: datetime) -> datetime:
    return datetime.combine(datetime.date(at), datetime.timetz(at))


def _watch_comparison(compare: Callable[[datetime, Any], bool]) -> Callable[[Any, Any], bool]:
    def compare_and_report(watched: _WatchedTime, other: datetime) -> bool:
        if type(other) is datetime and datetime.__le__(watched, other):
            watched._report(datetime.__sub__(other, watched))  # noqa: SLF001 - this is its method
        return compare(watched, other)

    return compare_and_report


class _WatchedTime(datetime):
    """A comparison holds until the other instant, and a local day until midnight. Other uses are unknown."""

    _report: Report

    __lt__ = _watch_comparison(datetime.__lt__)
    __le__ = _watch_comparison(datetime.__le__)
    __gt__ = _watch_comparison(datetime.__gt__)
    __ge__ = _watch_comparison(datetime.__ge__)

    def __add__(self, span: timedelta) -> Any:  # noqa: ANN401 - another one
        return watch_time(unwatch_time(self) + span, self._report)

    __radd__ = __add__

    def __sub__(self, other: Any) -> Any:  # noqa: ANN401 - a span or an instant
        return self + -other if isinstance(other, timedelta) else self._use() - other

    def __rsub__(self, other: Any) -> Any:  # noqa: ANN401 - an instant, and the span since
        return other - self._use()

    def astimezone(self, tz: tzinfo | None = None) -> Any:  # noqa: ANN401 - a plain one
        local = unwatch_time(self).astimezone(tz)
        midnight = datetime.combine(local.date() + timedelta(days=1), time(), tz)
        self._report(midnight.astimezone(UTC) - unwatch_time(self))
        return local

    def __getattribute__(self, name: str) -> Any:  # noqa: ANN401 - any attribute
        is_own = name.startswith("_") or name == "astimezone"
        return super().__getattribute__(name) if is_own else getattr(self._use(), name)

    def __hash__(self) -> int:
        """A cache would hide the comparisons of its function."""
        return hash(self._use())

    def __repr__(self) -> str:
        return repr(self._use())

    def _use(self) -> datetime:
        self._report(None)
        return unwatch_time(self)
