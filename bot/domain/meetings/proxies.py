"""Proxies: one member of a club votes for another at one meeting (RULES §3).

The giver names the holder. A proxy is “entered” if a secretary has copied it from a paper form, and its giver
has not confirmed it. A giver is “represented” while her proxy applies.
"""

from collections import Counter
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from datetime import datetime

MAX_PROXIES_PER_HOLDER = 5
SUGGESTED_PROXIES_PER_HOLDER = 2


@dataclass(frozen=True, slots=True)
class ProxyRule:
    per_holder: int = 0
    """How many proxies one member may hold. With 0, there are none."""
    counts_for_quorum: bool = True


NO_PROXIES = ProxyRule()


@dataclass(frozen=True, slots=True)
class Proxy:
    id: int
    meeting_id: int
    giver_id: int
    holder_id: int
    given_at: datetime
    secretary_id: int | None = None
    """Who has entered it, or None if the giver has named the holder herself."""
    confirmed_at: datetime | None = None
    ended_at: datetime | None = None
    """When it was revoked, declined or replaced."""
    was_used: bool = False
    """Whether it has applied in a vote."""

    @property
    def is_entered(self) -> bool:
        return self.secretary_id is not None and self.confirmed_at is None


@dataclass(frozen=True, slots=True)
class Room:
    """Who could vote at one moment. The sets have member ids."""

    voters: frozenset[int]
    """All members with a vote."""
    present: frozenset[int]
    """The voters who are present."""
    unable: frozenset[int] = frozenset()
    """Those present who cannot cast this ballot themselves, and so may have a proxy."""


@dataclass(frozen=True, slots=True)
class Representation:
    applying: Sequence[Proxy] = ()
    beyond_limit: Sequence[Proxy] = ()
    """The entered proxies that would apply, but would give the secretaries too many votes."""


def select_proxies(proxies: Iterable[Proxy], room: Room, rule: ProxyRule) -> Representation:
    """Returns which of the proxies apply in this room. They must be sorted by time, the oldest first.

    The entered proxies and the ballots of those who entered them must be fewer than half of those present.
    """
    latest_by_giver = {proxy.giver_id: proxy for proxy in proxies}  # merged profiles may have two
    candidates = sorted(
        (proxy for proxy in latest_by_giver.values() if _can_apply(proxy, room)), key=lambda proxy: proxy.id
    )
    on_roll = {*room.present, *(proxy.giver_id for proxy in candidates)}
    applying, beyond_limit = [], []
    held: Counter[int] = Counter()
    controlled: set[int] = set()
    for proxy in candidates:
        if held[proxy.holder_id] >= rule.per_holder:
            continue
        if proxy.is_entered:
            with_this = controlled | {proxy.giver_id} | (on_roll & {proxy.secretary_id})
            if 2 * len(with_this) >= len(room.present):
                beyond_limit.append(proxy)
                continue
            controlled = with_this
        held[proxy.holder_id] += 1
        applying.append(proxy)
    return Representation(applying, beyond_limit)


def _can_apply(proxy: Proxy, room: Room) -> bool:
    is_needed = proxy.giver_id not in room.present or proxy.giver_id in room.unable
    can_be_used = proxy.holder_id in room.present and proxy.holder_id != proxy.giver_id
    return proxy.giver_id in room.voters and is_needed and can_be_used


def count_attendance_needed(proxies: Iterable[Proxy]) -> int:
    """Returns how many must be present so that all entered proxies count, if their secretaries are there."""
    entered = [proxy for proxy in proxies if proxy.is_entered]
    return 2 * len({member_id for proxy in entered for member_id in (proxy.giver_id, proxy.secretary_id)}) + 1
