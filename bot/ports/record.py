"""Values that the store returns about the log, its numbered record and restored backups."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import datetime
from typing import Any

VOTE_CLOSED = "vote-closed"
"""The kind of event after which the vote's messages show the tree."""


@dataclass(frozen=True, slots=True)
class Event:
    at: datetime
    kind: str
    subject: str
    payload: Mapping[str, Any]
    actor_id: int | None = None


@dataclass(frozen=True, slots=True)
class Entry:
    number: int
    at: int
    """microseconds since 1970"""
    kind: str
    subject: str
    nonce: str
    leaf: str
    canonical: str | None
    """the text whose hash is the leaf; None if it was erased"""


@dataclass(frozen=True, slots=True)
class Witness:
    """The tree after the close of a vote, for the vote's messages."""

    size: int
    root: str
    key: str
    """the public key of the record; empty if there was none yet"""


@dataclass(frozen=True, slots=True)
class Quote:
    """A text that the record contains only as a salted digest."""

    words: str
    salt: str


@dataclass(frozen=True, slots=True)
class Epoch:
    """An epoch of the database: the first, or one that began with a restored backup."""

    number: int
    backed_up_at: datetime | None = None
    """the time of the backup; what happened after it is missing"""
    began_at: datetime | None = None


Place = tuple[int, int]
"""A position in a list that begins with the newest entry. New entries do not change it."""
