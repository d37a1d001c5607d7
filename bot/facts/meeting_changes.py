"""The facts of a meeting that people hear about when they change: its times, places and link."""

from __future__ import annotations

from collections.abc import Iterator
from enum import StrEnum

from bot.domain.instants import to_local
from bot.domain.keys import join_key
from bot.domain.meetings.meetings import Meeting
from bot.domain.spelling import hash_text
from bot.facts.changes import Facts
from bot.ports import Transaction


class Fact(StrEnum):
    """The first part of a fact's name. It is stored, so it must never change."""

    CANCELLED = "cancelled"
    START = "start"
    LAST_DAY = "last-day"
    LINK = "link"
    PLACE = "place"
    SITE = "site"
    """with the site's name: its time zone"""
    SESSION = "session"
    """with the session's id: its start"""
    SESSION_SITES = "session-sites"
    """with the session's id: the ids of its sites, unless it is at all of them"""

    def of(self, part: str | int) -> str:
        return join_key(self, part)

    def select(self, facts: Facts) -> Iterator[tuple[str, str]]:
        """The facts of this kind, each with the rest of its name."""
        for name, value in facts.items():
            kind, _, rest = name.partition(":")
            if kind == self:
                yield rest, value


_FOR_TRAVEL = (Fact.CANCELLED, Fact.START, Fact.PLACE, Fact.SITE)


def collect_facts(tx: Transaction, meeting: Meeting) -> Facts:
    facts: dict[str, str] = {
        Fact.CANCELLED: "yes" if meeting.dropped_at else "",
        Fact.START: meeting.starts_at.isoformat(),
        Fact.LAST_DAY: to_local(meeting.ends_at, meeting.zone).date().isoformat(),
        Fact.LINK: hash_text(meeting.link) if meeting.link else "",
        Fact.PLACE: meeting.place,
    }
    for site in tx.sites.of_meeting(meeting.id):
        facts[Fact.SITE.of(site.name)] = site.zone
    for session in tx.sessions.of_meeting(meeting.id):
        facts[Fact.SESSION.of(session.id)] = session.starts_at.isoformat()
        facts[Fact.SESSION_SITES.of(session.id)] = ",".join(map(str, sorted(session.sitting.sites)))
    return facts


def affects_travel(changed: Facts) -> bool:
    """Whether a change is about the date or the place, so that people may decide again whether they come."""
    return any(name.partition(":")[0] in _FOR_TRAVEL for name in changed)
