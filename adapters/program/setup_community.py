"""Writes the first file of a new community."""

from __future__ import annotations

import json
import os
import re
from dataclasses import dataclass
from datetime import date, timedelta

from adapters.community.values import find_first_day
from bot.domain import zones
from bot.domain.spelling import fold_text

FILE = "community.yaml"
RHYTHMS = {
    "monthly": ("FREQ=MONTHLY;BYDAY=2TH", "every month"),
    "quarterly": ("FREQ=YEARLY;BYMONTH=3,6,9,12;BYDAY=2TH", "March, June, September and December"),
    "twice a year": ("FREQ=YEARLY;BYMONTH=4,10;BYDAY=2TH", "April and October"),
}
"""The rule of each rhythm, and its months in words."""
IRREGULAR = "not regularly"
NOTICE = timedelta(weeks=3)
"""The first meeting is at least this far away, because reports are due two weeks before it."""
LONGEST_SLUG = 30

_COMMUNITY = """\
# Your community. Edit this file, check it with “plenary community check {file}”, and restart Plenary.
# docs/community-file.md describes all keys: more languages, seats, and rules for votes, such as secret ones.
community: "{slug}"
name: {name}
zone: {zone}

# Who votes: people or organisations. You can change this until the first vote.
members: {members}
runs_itself: yes  # Plenary opens accepted votes, makes results final, and drafts and publishes the minutes.
record: {{series: "No."}}  # Published minutes are called “Minutes No. 2027/1”.

# The meeting of all. Its name appears in sentences. The secretary creates the other groups in Plenary.
groups:
  assembly:
    kind: plenary
    name: {plenary}
"""
_CALENDAR = """
# You meet on the second Thursday (2TH) of {months}. “first” must be such a day.
calendar:
  name: {title}
  rule: {rule}
  first: {first}
  at: "{at}"
  lasts: 2h
"""
_MEETINGS = {"people": ("members’ meeting", "18:00"), "organisations": ("general meeting", "14:00")}
"""The name and the hour of the meeting of all, by who votes."""


@dataclass(frozen=True, slots=True)
class NewCommunity:
    name: str
    members: str = "people"
    rhythm: str = IRREGULAR
    zone: str = "UTC"

    def find_first_meeting(self, today: date) -> date | None:
        return find_first_day(RHYTHMS[self.rhythm][0], today + NOTICE) if self.rhythm in RHYTHMS else None

    def write(self, today: date) -> str:
        meeting, hour = _MEETINGS[self.members]
        text = _COMMUNITY.format(
            file=FILE,
            slug=_make_slug(self.name),
            name=json.dumps(self.name, ensure_ascii=False),
            zone=self.zone,
            members=self.members,
            plenary=f"the {meeting}",
        )
        if first := self.find_first_meeting(today):
            rule, months = RHYTHMS[self.rhythm]
            text += _CALENDAR.format(
                months=months, title=meeting.capitalize(), rule=rule, first=first, at=hour
            )
        return text


def _make_slug(name: str) -> str:
    words = "-".join(re.findall("[a-z0-9]+", fold_text(name)))
    return words.lstrip("-0123456789")[:LONGEST_SLUG].rstrip("-") or "community"


def find_local_zone() -> str:
    """The time zone of this machine; UTC if it has no name."""
    named = os.environ.get("TZ", "").removeprefix(":") or "/etc/localtime"
    zone = os.path.realpath(named).rpartition("/zoneinfo/")[2] if named.startswith("/") else named
    return zone if zones.is_known(zone) and not zone.startswith("Etc/") else "UTC"
