"""Mandates: their versions, and the progress of their deliverables."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime, timedelta

from bot.domain.community import Charter, Deliverable
from bot.domain.groups.updates import Update
from bot.domain.instants import find_end_of_day

EXPIRES_SOON = timedelta(weeks=26)
"""Ask to renew a mandate this long before its end, because meetings are only twice a year."""


@dataclass(frozen=True, slots=True)
class Mandate:
    """One version of a group's mandate. The first may come from the community's file."""

    group_id: int
    version: int
    charter: Charter
    since: datetime
    until: datetime | None = None
    """None while it is in force"""
    decision: str = ""
    """empty if it comes from the community's file"""
    delivered: Mapping[int, datetime] = field(default_factory=dict)
    """when each finished deliverable was done, by number"""


@dataclass(frozen=True, slots=True)
class MandateDraft:
    """A version without a decision. A group has at most one."""

    group_id: int
    charter: Charter
    member_id: int
    at: datetime
    """last change"""


def find_mandate_end(charter: Charter, zone: str) -> datetime:
    """The end of the last day in the community's time zone."""
    return find_end_of_day(charter.end, zone)


def is_outdated(mandate: Mandate, zone: str) -> bool:
    """Whether it had ended when it was loaded. Nobody could renew it in time, so it hinders nobody."""
    return find_mandate_end(mandate.charter, zone) <= mandate.since


@dataclass(frozen=True, slots=True)
class DeliverableProgress:
    """The deliverables of a mandate by state, the earliest due first."""

    done: tuple[Deliverable, ...]
    overdue: tuple[Deliverable, ...]
    to_come: tuple[Deliverable, ...]

    @property
    def total(self) -> int:
        return len(self.done) + len(self.overdue) + len(self.to_come)


def sort_deliverables(mandate: Mandate, now: datetime, zone: str) -> DeliverableProgress:
    """The progress now; a deliverable is overdue after the end of its day in the community's time zone."""
    deliverables = sorted(mandate.charter.deliverables, key=lambda d: (d.due, d.number))
    undelivered = [d for d in deliverables if d.number not in mandate.delivered]
    late = [d for d in undelivered if now >= find_end_of_day(d.due, zone)]
    return DeliverableProgress(
        done=tuple(d for d in deliverables if d.number in mandate.delivered),
        overdue=tuple(late),
        to_come=tuple(d for d in undelivered if d not in late),
    )


def find_version_at(versions: Sequence[Mandate], at: datetime) -> Mandate | None:
    """The version in force at a time, from all, oldest first. The first also counts for older updates."""
    began = [version for version in versions if version.since <= at] or versions[:1]
    return began[-1] if began else None


def find_latest_updates(updates: Iterable[Update]) -> dict[int, Update]:
    """The latest valid update on each objective. `updates` are newest first."""
    latest: dict[int, Update] = {}
    for update in updates:
        if update.objective is not None and update.withdrawn_at is None:
            latest.setdefault(update.objective, update)
    return latest
