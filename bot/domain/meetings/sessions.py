"""Sessions of a meeting, their sites, and where they are at night (RULES §3)."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date, datetime, time, timedelta

from bot.domain.instants import from_local, to_local
from bot.domain.meetings.meetings import Meeting, shift_instant
from bot.domain.refusal import Refusal, phrase
from bot.domain.spelling import fold_text, read_number
from bot.domain.text_limits import check_length

MORNING, NIGHT = time(7), time(22)
"""Local times between which it is daytime."""
EARLY = timedelta(minutes=30)
"""How long before a session people can check in."""
USUAL = timedelta(hours=4)
MOST_SESSIONS, MOST_SITES = 40, 20
MOST_DAYS = 14
LONGEST_TITLE = 120
"""Of a meeting, session or site, in code points."""
_DAY = timedelta(days=1)

Span = tuple[datetime, datetime]
"""From one instant to another (aware UTC)."""


@dataclass(frozen=True, slots=True)
class Site:
    id: int
    meeting_id: int
    name: str
    zone: str


@dataclass(frozen=True, slots=True)
class Room:
    """A time zone from which people take part: its sites, and how many organisations are there otherwise."""

    zone: str
    sites: tuple[Site, ...]
    organisations: int


def list_rooms(meeting: Meeting, sites: Sequence[Site], homes: Mapping[str, int]) -> tuple[Room, ...]:
    """The zones of a meeting or its sites, then `homes` (with the organisations there) from west to east."""
    places = dict.fromkeys([site.zone for site in sites] or [meeting.zone])
    others = sorted(homes.keys() - places.keys(), key=lambda zone: (to_local(meeting.starts_at, zone), zone))
    return tuple(
        Room(zone, tuple(s for s in sites if s.zone == zone), homes.get(zone, 0))
        for zone in (*places, *others)
    )


@dataclass(frozen=True, slots=True)
class Sitting:
    """The time of a session, and the IANA zone in which it is announced."""

    starts_at: datetime
    ends_at: datetime
    zone: str
    title: str = ""
    """empty if the number is enough"""
    sites: tuple[int, ...] = ()
    """ids of its sites; all sites of the meeting if empty"""

    @property
    def times(self) -> tuple[datetime, datetime, str]:
        return self.starts_at, self.ends_at, self.zone


PLANNED = "calendar:"
"""How the key of a meeting from the calendar rule begins."""


def read_planned_day(key: str) -> date | None:
    """The day for which the calendar has planned the meeting with this key, if it has."""
    planned = re.fullmatch(rf"{PLANNED}(\d{{4}}-\d\d-\d\d)", key)
    return date.fromisoformat(planned[1]) if planned else None


@dataclass(frozen=True, slots=True)
class Occurrence:
    """A meeting from the calendar rule. `key` identifies it, so that it is never created twice."""

    key: str
    title: str
    sittings: tuple[Sitting, ...]
    """at least one, in order"""

    @property
    def starts_at(self) -> datetime:
        return self.sittings[0].starts_at

    @property
    def day(self) -> date:
        return to_local(self.starts_at, self.sittings[0].zone).date()


@dataclass(frozen=True, slots=True)
class Session:
    """A stored session. Calendars identify it by `uid` and `revision`."""

    id: int
    meeting_id: int
    sitting: Sitting
    uid: str
    revision: int
    changed_at: datetime
    dropped_at: datetime | None = None

    @property
    def starts_at(self) -> datetime:
        return self.sitting.starts_at

    @property
    def ends_at(self) -> datetime:
        return self.sitting.ends_at

    def admits(self, now: datetime) -> bool:
        return self.starts_at - EARLY <= now < self.ends_at

    def has_begun(self, now: datetime) -> bool:
        """Whether its roll may be called: from check-in on, and afterwards for corrections."""
        return self.starts_at - EARLY <= now

    def takes_place_at(self, site: Site) -> bool:
        return not self.sitting.sites or site.id in self.sitting.sites


def list_places(meeting: Meeting, sites: Sequence[Site], session: Session | None = None) -> list[str]:
    """Where people meet in person: the meeting's place, then the sites that it does not already name.

    A session that is only at some of the sites has only these.
    """
    if session and session.sitting.sites:
        return [site.name for site in sites if session.takes_place_at(site)]
    if not meeting.place:
        return [site.name for site in sites]
    others = (site.name for site in sites if not is_named_in(site.name, meeting.place))
    return [meeting.place, *others]


def is_named_in(name: str, place: str) -> bool:
    """Whether a place such as “FAO, Rome” names a site such as “Rome”."""
    return re.search(rf"(?<!\w){re.escape(fold_text(name))}(?!\w)", fold_text(place)) is not None


def check_session_title(text: str) -> str:
    """The title or name to store. Refuses one that is empty or too long."""
    title = " ".join(text.split())
    if not title:
        raise Refusal("A name is required.")
    return check_length(
        title, LONGEST_TITLE, phrase("The name is too long ({length} characters, maximum {limit}).")
    )


def check_place(text: str) -> str:
    """The place of a meeting, on one line. Refuses one that is too long."""
    too_long = phrase("The location is too long ({length} characters, maximum {limit}).")
    return check_length(" ".join(text.split()), LONGEST_TITLE, too_long)


def move_sitting(sitting: Sitting, zone: str, was: datetime, becomes: datetime) -> Sitting:
    """The session's time after its meeting, in the given zone, has moved from `was` to `becomes`."""
    starts_at = shift_instant(sitting.starts_at, zone, was, becomes)
    ends_at = shift_instant(sitting.ends_at, zone, was, becomes)
    if ends_at <= starts_at:  # a change of the clocks can leave no time between its local start and end
        ends_at = starts_at + (sitting.ends_at - sitting.starts_at)
    return replace(sitting, starts_at=starts_at, ends_at=ends_at)


def repeat_sitting(sitting: Sitting, days: int) -> Sitting:
    """The same hours some days later, also if the clocks change in between."""
    later = from_local(to_local(sitting.starts_at, sitting.zone) + days * _DAY, sitting.zone)
    return replace(move_sitting(sitting, sitting.zone, sitting.starts_at, later), title="")


def check_days(words: str, first: Sitting) -> int:
    """On how many days in a row a meeting has a session like `first`."""
    days = read_number(words) if words.strip() else 1
    if not 1 <= days <= MOST_DAYS:
        remedy = phrase("Enter a number from 1 to {limit}.", limit=MOST_DAYS)
        raise Refusal("“{words}” is not a valid number of days.", words=words, remedy=remedy)
    if days > 1 and first.ends_at - first.starts_at > _DAY:
        raise Refusal("A session that is longer than a day cannot repeat every day.")
    return days


def find_nights(starts_at: datetime, ends_at: datetime, zone: str) -> tuple[Span, ...]:
    """The parts of a period that are at night (before 07:00 or after 22:00) in an IANA zone."""
    nights = _iterate_nights(starts_at, ends_at, zone)
    overlaps = ((max(evening, starts_at), min(morning, ends_at)) for evening, morning in nights)
    return tuple((begins, ends) for begins, ends in overlaps if begins < ends)


def _iterate_nights(starts_at: datetime, ends_at: datetime, zone: str) -> Iterator[Span]:
    """The nights around a period, each from evening to morning."""
    evening = datetime.combine(to_local(starts_at, zone).date() - _DAY, NIGHT)
    last = to_local(ends_at, zone)
    while evening <= last:
        morning = datetime.combine(evening.date() + _DAY, MORNING)
        yield from_local(evening, zone), from_local(morning, zone)
        evening += _DAY
