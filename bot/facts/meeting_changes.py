"""Collects the facts of a meeting whose changes are announced: its times, venues and link.

`Facts` maps names to texts, such as "start" or "session:7" to a time. Comparing two such maps shows what has
changed.
"""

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
    """Followed by the venue's name. The value is its time zone."""
    SESSION = "session"
    """Followed by the session's id. The value is its start."""
    SESSION_SITES = "session-sites"
    """Followed by the session's id. The value is the ids of its venues, or "" if it is at all of them."""

    def of(self, part: str | int) -> str:
        """Returns the full name of a fact, such as "session:7"."""
        return join_key(self, part)

    def select(self, facts: Facts) -> Iterator[tuple[str, str]]:
        """Yields the facts of this kind, each as the rest of its name and its value."""
        for name, value in facts.items():
            kind, _, rest = name.partition(":")
            if kind == self:
                yield rest, value


_TRAVEL_FACTS = (Fact.CANCELLED, Fact.START, Fact.PLACE, Fact.SITE)


def collect_meeting_facts(tx: Transaction, meeting: Meeting) -> Facts:
    facts: dict[str, str] = {
        Fact.CANCELLED: "yes" if meeting.cancelled_at else "",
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
    """Whether a change concerns the date or the location, so that people may reconsider whether they come."""
    return any(name.partition(":")[0] in _TRAVEL_FACTS for name in changed)
