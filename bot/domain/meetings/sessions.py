"""The sessions of a meeting, its venues, and the hours at which it is night for participants (RULES §3).

A meeting has one or more sessions, and can take place at several sites (venues) in different time zones. A
`Sitting` describes when and where a session is, and a `Session` is a sitting that has been stored. The
calendar rule in the community file says when the regular meetings are.
"""

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date, datetime, time, timedelta

from bot.domain.instants import from_local, to_local
from bot.domain.meetings.meetings import Meeting, shift_instant
from bot.domain.refusal import Refusal, phrase
from bot.domain.spelling import fold_text, read_number
from bot.domain.text_limits import check_length

DAYTIME_START, DAYTIME_END = time(7), time(22)
"""Local times between which it is daytime."""
CHECK_IN_WINDOW = timedelta(minutes=30)
"""How long before a session people can check in."""
DEFAULT_SESSION_LENGTH = timedelta(hours=4)
MAX_SESSIONS = 40
MAX_SITES = 20
MAX_MEETING_DAYS = 14
MAX_MEETING_TITLE_LENGTH = 120
"""In code points. It also applies to sessions, sites and the meeting's location."""
_DAY = timedelta(days=1)

Span = tuple[datetime, datetime]
"""From one instant to another (aware UTC)."""


@dataclass(frozen=True, slots=True)
class Site:
    """A venue of a meeting."""

    id: int
    meeting_id: int
    name: str
    zone: str


@dataclass(frozen=True, slots=True)
class ParticipantZone:
    """A time zone from which people take part, with the meeting's sites in it."""

    zone: str
    sites: tuple[Site, ...]
    organisation_count: int
    """How many of the organisations that have signed up have people in this zone."""


def list_participant_zones(
    meeting: Meeting, sites: Sequence[Site], home_zones: Mapping[str, int]
) -> tuple[ParticipantZone, ...]:
    """Returns the time zones from which people take part.

    The zones of the sites come first, or the meeting's own zone if it has no sites. The other zones follow
    from west to east. `home_zones` has the number of organisations in each zone where participants live.
    """
    site_zones = dict.fromkeys([site.zone for site in sites] or [meeting.zone])
    # The further west a zone is, the earlier its local time.
    other_zones = sorted(
        home_zones.keys() - site_zones.keys(), key=lambda zone: (to_local(meeting.starts_at, zone), zone)
    )
    return tuple(
        ParticipantZone(zone, tuple(s for s in sites if s.zone == zone), home_zones.get(zone, 0))
        for zone in (*site_zones, *other_zones)
    )


@dataclass(frozen=True, slots=True)
class Sitting:
    """The time of a session, and the IANA zone in which it is announced."""

    starts_at: datetime
    ends_at: datetime
    zone: str
    title: str = ""
    """Empty if the session's number is enough."""
    sites: tuple[int, ...] = ()
    """The ids of its sites. Empty means all sites of the meeting."""

    @property
    def times(self) -> tuple[datetime, datetime, str]:
        return self.starts_at, self.ends_at, self.zone


CALENDAR_KEY_PREFIX = "calendar:"
"""Begins the key of a meeting that the calendar rule has created, such as "calendar:2027-05-14"."""


def read_planned_day(key: str) -> date | None:
    """Returns the day in the key of a meeting from the calendar rule, or None for any other key."""
    match = re.fullmatch(rf"{CALENDAR_KEY_PREFIX}(\d{{4}}-\d\d-\d\d)", key)
    return date.fromisoformat(match[1]) if match else None


@dataclass(frozen=True, slots=True)
class Occurrence:
    """A meeting that the community's calendar rule calls for. Its `key` prevents creating it twice."""

    key: str
    title: str
    sittings: tuple[Sitting, ...]
    """At least one, in order."""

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
    cancelled_at: datetime | None = None

    @property
    def starts_at(self) -> datetime:
        return self.sitting.starts_at

    @property
    def ends_at(self) -> datetime:
        return self.sitting.ends_at

    def is_open_for_check_in(self, now: datetime) -> bool:
        return self.starts_at - CHECK_IN_WINDOW <= now < self.ends_at

    def has_begun(self, now: datetime) -> bool:
        """Whether attendance can be taken: from check-in on, and also after the session, for corrections."""
        return self.starts_at - CHECK_IN_WINDOW <= now

    def takes_place_at(self, site: Site) -> bool:
        return not self.sitting.sites or site.id in self.sitting.sites


def list_places(meeting: Meeting, sites: Sequence[Site], session: Session | None = None) -> list[str]:
    """Returns where people meet in person: the meeting's location, then the sites that it does not name.

    For a session that is held at only some of the sites, returns only those.
    """
    if session and session.sitting.sites:
        return [site.name for site in sites if session.takes_place_at(site)]
    if not meeting.place:
        return [site.name for site in sites]
    others = (site.name for site in sites if not is_named_in(site.name, meeting.place))
    return [meeting.place, *others]


def is_named_in(name: str, place: str) -> bool:
    """Whether a location such as “FAO, Rome” contains the name of a site such as “Rome”."""
    return re.search(rf"(?<!\w){re.escape(fold_text(name))}(?!\w)", fold_text(place)) is not None


def check_session_title(text: str) -> str:
    """Returns the title or name to store. Refuses one that is empty or too long."""
    title = " ".join(text.split())
    if not title:
        raise Refusal("A name is required.")
    return check_length(
        title,
        MAX_MEETING_TITLE_LENGTH,
        phrase("The name is too long ({length} characters, maximum {limit})."),
    )


def check_place(text: str) -> str:
    """Returns a meeting's location on one line. Refuses one that is too long."""
    too_long = phrase("The location is too long ({length} characters, maximum {limit}).")
    return check_length(" ".join(text.split()), MAX_MEETING_TITLE_LENGTH, too_long)


def move_sitting(sitting: Sitting, zone: str, old_start: datetime, new_start: datetime) -> Sitting:
    """Returns the sitting after the start of its meeting has moved. `zone` is the meeting's time zone.

    The sitting keeps its distance from the meeting's start in local time, even if the clocks change.
    """
    starts_at = shift_instant(sitting.starts_at, zone, old_start, new_start)
    ends_at = shift_instant(sitting.ends_at, zone, old_start, new_start)
    if ends_at <= starts_at:  # a change of the clocks can leave no time between its local start and end
        ends_at = starts_at + (sitting.ends_at - sitting.starts_at)
    return replace(sitting, starts_at=starts_at, ends_at=ends_at)


def repeat_sitting(sitting: Sitting, days: int) -> Sitting:
    """Returns an untitled sitting at the same local hours `days` later, even if the clocks change."""
    later = from_local(to_local(sitting.starts_at, sitting.zone) + days * _DAY, sitting.zone)
    return replace(move_sitting(sitting, sitting.zone, sitting.starts_at, later), title="")


def check_days(text: str, first: Sitting) -> int:
    """Parses on how many consecutive days a meeting has a session like `first`. An empty text means 1."""
    days = read_number(text) if text.strip() else 1
    if not 1 <= days <= MAX_MEETING_DAYS:
        remedy = phrase("Enter a number from 1 to {limit}.", limit=MAX_MEETING_DAYS)
        raise Refusal("“{words}” is not a valid number of days.", words=text, remedy=remedy)
    if days > 1 and first.ends_at - first.starts_at > _DAY:
        raise Refusal("A session that is longer than a day cannot repeat every day.")
    return days


def find_nights(starts_at: datetime, ends_at: datetime, zone: str) -> tuple[Span, ...]:
    """Returns the parts of a period that are at night (before 07:00 or after 22:00) in an IANA zone."""
    nights = _iterate_nights(starts_at, ends_at, zone)
    overlaps = ((max(evening, starts_at), min(morning, ends_at)) for evening, morning in nights)
    return tuple((begins, ends) for begins, ends in overlaps if begins < ends)


def _iterate_nights(starts_at: datetime, ends_at: datetime, zone: str) -> Iterator[Span]:
    """Yields the nights in and around a period, each from evening to morning."""
    evening = datetime.combine(to_local(starts_at, zone).date() - _DAY, DAYTIME_END)
    last = to_local(ends_at, zone)
    while evening <= last:
        morning = datetime.combine(evening.date() + _DAY, DAYTIME_START)
        yield from_local(evening, zone), from_local(morning, zone)
        evening += _DAY
