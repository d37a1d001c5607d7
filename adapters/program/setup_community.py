"""Writes the first file of a new community."""

from __future__ import annotations

import calendar
import json
import os
import re
from dataclasses import dataclass
from datetime import date, timedelta

from adapters.formats.community.values import find_first_day
from bot.domain import zones
from bot.domain.rhythms import LAST_IN_MONTH
from bot.domain.spelling import fold_text

FILE = "community.yaml"
RHYTHMS = {
    "monthly": ("FREQ=MONTHLY", "every month"),
    "quarterly": ("FREQ=YEARLY;BYMONTH=3,6,9,12", "March, June, September and December"),
    "twice a year": ("FREQ=YEARLY;BYMONTH=4,10", "April and October"),
}
"""The rule of each rhythm without its day, and its months in words."""
IRREGULAR = "not regularly"
NOTICE = timedelta(weeks=3)
"""The first meeting is at least this far away, so that people have time to join and to prepare it."""
LONGEST_SLUG = 30

_COMMUNITY = """\
# Your community. Edit this file, check it with “plenary community check {file}”, and restart Plenary.
# docs/community-file.md describes all keys. In chat, “settings” sets the meeting day, reminders and quorum.
community: "{slug}"
name: {name}
zone: {zone}

# Who votes: people or organisations. You can change this until the first vote.
members: {members}
runs_itself: yes  # Plenary opens accepted votes, makes results final, and drafts and publishes the minutes.
record: {{series: "No."}}  # Published minutes are called “Minutes No. 2027/1”.

# The meeting of all members. Its name is used in sentences. The secretary creates other groups in Plenary.
groups:
  assembly:
    kind: plenary
    name: {plenary}
"""
_CALENDAR = """
# You meet on the {day_name} ({day}) of {months}. “first” must be one of these dates.
calendar:
  name: {title}
  rule: {rule}
  first: {first}
  at: "{at}"
  lasts: 2h
"""
MEETINGS = {"people": ("members’ meeting", "18:00"), "organisations": ("general meeting", "14:00")}
"""The name and the hour of the meeting of all, by who votes."""
_PLACES = {"1": "first", "2": "second", "3": "third", "4": "fourth", "-1": "last"}
_WEEKDAYS = {name[:2].upper(): name for name in calendar.day_name}


@dataclass(frozen=True, slots=True)
class NewCommunity:
    name: str
    members: str = "people"
    rhythm: str = IRREGULAR
    zone: str = "UTC"
    day: str = "2TH"
    """the day of the month, as a rule has it"""
    hour: str = ""
    """empty for the usual one"""

    @property
    def at(self) -> str:
        return self.hour or MEETINGS[self.members][1]

    @property
    def day_name(self) -> str:
        return f"{_PLACES[self.day[:-2]]} {_WEEKDAYS[self.day[-2:]]}"

    def _write_rule(self) -> str:
        return f"{RHYTHMS[self.rhythm][0]};BYDAY={self.day}"

    def find_first_meeting(self, today: date) -> date | None:
        return find_first_day(self._write_rule(), today + NOTICE) if self.rhythm in RHYTHMS else None

    def write(self, today: date) -> str:
        meeting, _ = MEETINGS[self.members]
        text = _COMMUNITY.format(
            file=FILE,
            slug=_make_slug(self.name),
            name=json.dumps(self.name, ensure_ascii=False),
            zone=self.zone,
            members=self.members,
            plenary=f"the {meeting}",
        )
        if first := self.find_first_meeting(today):
            text += _CALENDAR.format(
                day_name=self.day_name,
                day=self.day,
                months=RHYTHMS[self.rhythm][1],
                title=meeting.capitalize(),
                rule=self._write_rule(),
                first=first,
                at=self.at,
            )
        return text


def write_day(place: int, weekday: int) -> str:
    """A weekday (0 for Monday) with its place in the month, as a rule has it."""
    return f"{-1 if place == LAST_IN_MONTH else place}{[*_WEEKDAYS][weekday]}"


def _make_slug(name: str) -> str:
    words = "-".join(re.findall("[a-z0-9]+", fold_text(name)))
    return words.lstrip("-0123456789")[:LONGEST_SLUG].rstrip("-") or "community"


def find_local_zone() -> str:
    """The time zone of this machine; UTC if it has no name."""
    named = os.environ.get("TZ", "").removeprefix(":") or "/etc/localtime"
    zone = os.path.realpath(named).rpartition("/zoneinfo/")[2] if named.startswith("/") else named
    return zone if zones.is_iana_zone(zone) and not zone.startswith("Etc/") else "UTC"
