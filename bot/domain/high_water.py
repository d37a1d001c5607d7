"""High-water marks: how far a database has come, so that an older copy of it is recognised."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from datetime import datetime


@dataclass(frozen=True, slots=True)
class HighWater:
    """How far a database has come, now or when this was noted."""

    life: str
    """the same in every copy, and new after each restore; empty while the record is empty"""
    entries: int
    """entries of the record, which only grows"""
    at: datetime | None
    """time of the last entry"""
    numbers: Mapping[str, int]
    """the highest id of each table"""
    birth: str = ""
    """the same in every copy and in everything restored from one"""
    forgotten: frozenset[int] = frozenset()
    """ids of members who stay erased, whatever a copy or backup contains"""


def find_highest(several: Iterable[HighWater]) -> Mapping[str, int]:
    """The highest id of each table in any of these."""
    highest: dict[str, int] = {}
    for reached in several:
        for name, number in reached.numbers.items():
            highest[name] = max(number, highest.get(name, 0))
    return highest


def list_forgotten(several: Iterable[HighWater], birth: str) -> frozenset[int]:
    """The members who were erased in any life of this database."""
    return frozenset(
        number for reached in several if birth and reached.birth == birth for number in reached.forgotten
    )


def join_marks(one: HighWater, other: HighWater) -> HighWater:
    """Joins two notes, because either of two replicas may have noted more."""
    newest = max(one, other, key=lambda reached: reached.entries)
    gone = one.forgotten | other.forgotten
    return HighWater(newest.life, newest.entries, newest.at, find_highest((one, other)), newest.birth, gone)


def is_older(database: HighWater, before: HighWater) -> bool:
    """Whether the database lacks entries that it had before. Clocks are ignored: they may be set back."""
    return database.entries < before.entries
