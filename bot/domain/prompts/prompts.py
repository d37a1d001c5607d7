"""Prompts, and the hours at which their readers want them (RULES §3)."""

from __future__ import annotations

import itertools
from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import UTC, datetime, time, timedelta
from enum import Enum
from functools import lru_cache
from zoneinfo import ZoneInfo

from bot.domain.community import Milestone, PromptRule
from bot.domain.keys import join_key
from bot.domain.people.hours import Hours
from bot.domain.people.people import Unreachable


@dataclass(frozen=True, slots=True)
class Prompt:
    """A message that asks a member, or somebody who acts for a unit, to do something before `deadline`."""

    key: str
    """unique: the subject, the rule and the reader"""
    kind: str
    subject_id: int
    due_at: datetime
    deadline: datetime
    unit: str = ""
    member_id: int | None = None


ASKED = "asked"
"""The `unit` of a prompt whose reader has to act, while others are only informed."""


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


def weekend(zone: str) -> tuple[int, ...]:
    """The days of the weekend where an IANA zone is used."""
    return _WEEKENDS.get(zone, (SATURDAY, SUNDAY))


def is_decent(at: datetime, zone: str, hours: Hours) -> bool:
    """Whether an instant is within the person's hours, which may cross midnight."""
    here = at.astimezone(ZoneInfo(zone))
    if not hours.weekends and here.weekday() in weekend(zone):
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


class Stage(Enum):
    DELIVERED = "delivered"
    UNDER_WAY = "under way"
    WAITS = "waits"
    """until its reader's hours begin or their pause ends"""
    UNREACHED = "unreached"


@dataclass(frozen=True, slots=True)
class Arrival:
    """How far a message has come. `at` is when it was sent, will be sent or failed."""

    stage: Stage
    at: datetime
    why: Unreachable | None = None
    """why its reader cannot be reached; None if only this message failed"""


@dataclass(frozen=True, slots=True)
class SendingProgress:
    """How far messages to several people have come. Each person counts once."""

    people: int = 0
    sent: int = 0
    waiting: int = 0
    """wait for their daytime"""
    unreached: int = 0

    @property
    def under_way(self) -> bool:
        return self.sent + self.waiting + self.unreached < self.people


def count_arrivals(arrivals: Iterable[Arrival]) -> SendingProgress:
    stages = Counter(arrival.stage for arrival in arrivals)
    return SendingProgress(
        stages.total(), stages[Stage.DELIVERED], stages[Stage.WAITS], stages[Stage.UNREACHED]
    )


EVER = datetime.min.replace(tzinfo=UTC)
"""The beginning of matters without one."""
AHEAD = timedelta(days=6)
"""The longest time by which a reminder may be moved forward."""
LAST_DAY = timedelta(hours=24)
"""The last day before a close. Alternates are asked too, and no pause delays reminders."""
MOST_UNANSWERED = 2
"""How many reminders may go unanswered before somebody else is asked too."""


@dataclass(frozen=True, slots=True)
class Matter:
    """Something to do between two instants. The same subject may come again with another deadline."""

    subject_id: int
    begins: datetime
    deadline: datetime


@dataclass(frozen=True, slots=True)
class Occasion:
    """A time at which a rule sends reminders. `name` identifies it within the rule."""

    name: str
    at: datetime

    @property
    def is_opening(self) -> bool:
        """Whether it is the beginning. This message is a notice, and a pause does not stop it."""
        return self.name == Milestone.OPENING


@dataclass(frozen=True, slots=True)
class Due:
    """When one reader gets the reminder of an occasion."""

    occasion: Occasion
    at: datetime
    last: bool
    """the last one, which needs no distance from the one before"""


def list_occasions(rule: PromptRule, matter: Matter) -> tuple[Occasion, ...]:
    """The times at which a rule sends reminders about a matter, in order."""
    return tuple(
        sorted(_iterate_occasions(rule, matter), key=lambda occasion: (occasion.at, not occasion.is_opening))
    )


def _iterate_occasions(rule: PromptRule, matter: Matter) -> Iterator[Occasion]:
    for milestone in rule.at:
        length = matter.deadline - matter.begins
        into = length / 2 if milestone is Milestone.HALF_WAY else timedelta(0)
        yield Occasion(milestone.value, matter.begins + into)
    for before in rule.before:
        if matter.deadline - before >= matter.begins:
            yield Occasion(f"{before // timedelta(minutes=1)}m", matter.deadline - before)


def build_key(rule: PromptRule, occasion: Occasion, matter: Matter) -> str:
    """The beginning of the keys of its prompts. It is the same each time it is calculated."""
    return join_key(rule.slug, occasion.name, matter.subject_id, f"{matter.deadline:%Y-%m-%dT%H:%M}")


def schedule_reader(
    among: Sequence[Occasion],
    matter: Matter,
    zone: str,
    hours: Hours | None,
    apart: timedelta,
    since: datetime,
) -> tuple[Due, ...]:
    """When one reader gets reminders, from `since` on. All but the last keep a distance of `apart`.

    Without `hours`, any time of the day suits.
    """
    moved = sorted(
        (
            (occasion, _find_decent(occasion.at, matter, zone, hours) if hours else occasion.at)
            for occasion in among
        ),
        key=lambda pair: (pair[1], pair[0].at),
    )
    kept: list[Due] = []
    for place, (occasion, at) in enumerate(moved):
        last = place == len(moved) - 1
        if at < since or (kept and at - kept[-1].at < (timedelta(minutes=1) if last else apart)):
            continue
        kept.append(Due(occasion, at, last))
    return tuple(kept)


@lru_cache(maxsize=10_000)
def _find_decent(at: datetime, matter: Matter, zone: str, hours: Hours) -> datetime:
    """The nearest hour that suits the reader, earlier if possible. At night only if no daytime is left."""
    earlier = find_latest_decent(at, zone, hours)
    if earlier >= matter.begins:
        return earlier
    later = find_next_decent(matter.begins, zone, hours)
    return later if later <= matter.deadline - TIME_TO_ACT else at


def find_wanted_time(snoozed_until: datetime | None, prompt_deadline: datetime, now: datetime) -> datetime:
    """When a reader wants reminders: after their pause, and at the latest a day before the deadline."""
    return max(now, min(snoozed_until, prompt_deadline - LAST_DAY)) if snoozed_until else now


CLOSING_SOON = timedelta(days=3)
"""An open vote with too few ballots needs the secretariat this long before its close."""


class Need(Enum):
    """Reasons for the secretariat to act. If two are equally urgent, the one listed first comes first."""

    VOTES = "open votes close soon and lack ballots"
    ADMISSION = "people or a workspace wait to be let in"
    UNREACHED = "people who act for others hear nothing from us"
    MEETING = "something is missing before the next meeting"
    ABSENT = "people who are listed have not come"
    RESULTS = "results can be made final"
    MINUTES = "minutes are not published"
    ROLES = "nobody holds a role"
    ACTIONS = "actions are late"
    TOOLS = "other tools hear nothing more, or cannot read much longer"
    CALENDAR = "no meeting is planned"


WITHIN: Mapping[Need, timedelta] = {
    Need.ADMISSION: timedelta(days=1),
    Need.UNREACHED: timedelta(days=3),
    Need.RESULTS: timedelta(days=7),
    Need.MINUTES: timedelta(days=7),
    Need.ACTIONS: timedelta(days=14),
    Need.TOOLS: timedelta(days=14),
}
"""How soon to act if there is no deadline. Everything else can wait for `LONG`."""
LONG = timedelta(days=28)


def rank_need(need: Need, until: datetime | None, now: datetime) -> tuple[datetime, int]:
    """The key for sorting: when it will be too late. What is too late already does not come first."""
    ends = until if until and until >= now else now + WITHIN.get(need, LONG)
    return ends, list(Need).index(need)
