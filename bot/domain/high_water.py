"""High-water marks: how far a database has come, so that an older copy of it is recognised."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, replace
from datetime import datetime
from typing import NamedTuple


class Removal(NamedTuple):
    """A text that was withdrawn or hidden. It has no words, because it is kept outside the database."""

    kind: str
    """the first part of its key, such as `Key.UPDATE`"""
    number: int
    is_hidden: bool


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
    removed: frozenset[Removal] = frozenset()
    """texts that stay removed in the same way"""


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


def list_removed(several: Iterable[HighWater], birth: str) -> frozenset[Removal]:
    """The texts that were removed in any life of this database."""
    return frozenset(removal for reached in several if reached.birth == birth for removal in reached.removed)


def join_marks(one: HighWater, other: HighWater) -> HighWater:
    """Joins two notes, because either of two replicas may have noted more."""
    newest = max(one, other, key=lambda reached: reached.entries)
    gone = one.forgotten | other.forgotten
    return replace(newest, numbers=find_highest((one, other)), forgotten=gone)


def is_older(database: HighWater, before: HighWater) -> bool:
    """Whether the database lacks entries that it had before. Clocks are ignored: they may be set back."""
    return database.entries < before.entries
