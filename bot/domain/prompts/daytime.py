"""The hours at which a reader wants messages, and the weekend in each time zone (RULES §3)."""

from __future__ import annotations

import itertools
from collections.abc import Iterator
from datetime import UTC, datetime, time, timedelta
from zoneinfo import ZoneInfo

from bot.domain.people.hours import Hours

THURSDAY, FRIDAY, SATURDAY, SUNDAY = range(3, 7)
"""As in `date.weekday`."""
_WEEKENDS = {
    zone: days
    for zones, days in {
        "Asia/Amman Africa/Cairo Asia/Riyadh Asia/Baghdad Asia/Damascus Asia/Aden Asia/Kuwait Asia/Bahrain "
        "Asia/Qatar Asia/Muscat Asia/Gaza Asia/Hebron Asia/Jerusalem Asia/Tel_Aviv Asia/Dhaka "
        "Africa/Khartoum Africa/Tripoli Africa/Algiers Africa/Djibouti Indian/Maldives "
        "Egypt Israel Libya Asia/Dacca": (FRIDAY, SATURDAY),
        "Asia/Kabul": (THURSDAY, FRIDAY),
        "Asia/Tehran Iran Africa/Mogadishu": (FRIDAY,),
        "Asia/Kathmandu Asia/Katmandu": (SATURDAY,),
        "Asia/Brunei": (FRIDAY, SUNDAY),
    }.items()
    for zone in zones.split()
}
MIDNIGHT = time(0)
TIME_TO_ACT = timedelta(minutes=30)
"""A prompt must leave at least this long before the deadline."""
DAYS = 5
"""Days to search: there may be a weekend, and a day on which the clocks skip the wanted hour."""


def find_weekend(zone: str) -> tuple[int, ...]:
    """The days of the weekend where an IANA zone is used."""
    return _WEEKENDS.get(zone, (SATURDAY, SUNDAY))


def is_decent(at: datetime, zone: str, hours: Hours) -> bool:
    """Whether an instant is within the person's hours, which may cross midnight."""
    here = at.astimezone(ZoneInfo(zone))
    if not hours.weekends and here.weekday() in find_weekend(zone):
        return False
    if hours.start <= hours.end:
        return hours.start <= here.time() < hours.end
    return here.time() >= hours.start or here.time() < hours.end


def find_latest_decent(at: datetime, zone: str, hours: Hours) -> datetime:
    """The last suitable minute up to `at`. A prompt with a deadline moves earlier, never later."""
    if is_decent(at, zone, hours):
        return at
    for day in range(0, -DAYS, -1):
        ends = (wall - timedelta(minutes=1) for wall in _list_instants((hours.end, MIDNIGHT), at, zone, day))
        if decent := [end for end in ends if end <= at and is_decent(end, zone, hours)]:
            return max(decent)
    return at


def find_next_decent(at: datetime, zone: str, hours: Hours) -> datetime:
    """The first suitable instant from `at` on."""
    if is_decent(at, zone, hours):
        return at
    for day in range(DAYS):
        starts = _list_instants((hours.start, MIDNIGHT), at, zone, day)
        if decent := [start for start in starts if start >= at and is_decent(start, zone, hours)]:
            return min(decent)
    return at


def find_first_decent_of_day(at: datetime, zone: str, hours: Hours) -> datetime:
    """The first suitable instant of the last day that has one up to `at`."""
    latest = find_latest_decent(at, zone, hours)
    midnight = min(_list_instants((MIDNIGHT,), latest, zone, 0))
    return min(find_next_decent(midnight, zone, hours), latest)


def _list_instants(walls: tuple[time, ...], at: datetime, zone: str, day: int) -> Iterator[datetime]:
    """The UTC instants of local times, `day` days after `at`. When clocks change, a time can have two."""
    here = ZoneInfo(zone)
    date = at.astimezone(here).date() + timedelta(days=day)
    for wall, fold in itertools.product(walls, (0, 1)):
        local = datetime.combine(date, wall.replace(fold=fold), tzinfo=here)
        yield local.astimezone(UTC)


def choose_send_time(now: datetime, prompt_deadline: datetime, zone: str, hours: Hours) -> datetime:
    """When to send a due prompt: in its reader's next suitable hour, or now if that is too late."""
    decent = find_next_decent(now, zone, hours)
    return decent if decent <= prompt_deadline - TIME_TO_ACT else now
