"""The minutes of a meeting: versions, state, number and hash (RULES §3)."""

from __future__ import annotations

import json
from dataclasses import dataclass
from datetime import datetime
from enum import StrEnum

from bot.domain.meetings.corrections import Change, Correction
from bot.domain.spelling import hash_text


class Part(StrEnum):
    """The parts of the minutes, in the order of early versions."""

    MEETING = "meeting"
    ATTENDANCE = "attendance"
    AGENDA = "agenda"
    UPDATES = "updates"
    DECISIONS = "decisions"
    VOTES = "votes"
    ELECTIONS = "elections"
    ACTIONS = "actions"


class Edition(StrEnum):
    """Who reads the minutes. Only members see the names of people."""

    MEMBERS = "members"
    PUBLIC = "public"


class Erased(StrEnum):
    """What an erasure has changed in minutes after they were published."""

    PERSON = "person"
    """somebody who is stored by id. Only the members' edition changes, and the hash stays"""
    TEXT = "text"
    """the stored text, and so its hash"""


class MinutesState(StrEnum):
    DRAFT = "draft"
    CIRCULATED = "circulated"
    """its consensus call is open, or the vote that follows an objection"""
    AGREED = "agreed"
    PUBLISHED = "published"


class MinutesStep(StrEnum):
    """A step that the secretariat can take, as it is typed."""

    DRAFT = "draft"
    """also to send the corrections of minutes that were sent round"""
    CIRCULATE = "circulate"
    PUBLISH = "publish"


def can_take(step: MinutesStep, state: MinutesState) -> bool:
    match step:
        case MinutesStep.DRAFT:
            return state is not MinutesState.PUBLISHED
        case MinutesStep.CIRCULATE:
            return state is MinutesState.DRAFT
        case MinutesStep.PUBLISH:
            return state is MinutesState.AGREED


@dataclass(frozen=True, slots=True)
class Version:
    """One version of the minutes. `content` is canonical JSON with text, and member ids instead of names."""

    number: int
    content: str
    at: datetime
    member_id: int | None = None
    """None if it was drafted automatically"""

    @property
    def hash(self) -> str:
        """SHA-256 of the content in hexadecimal. It is the same in all editions, languages and formats."""
        return hash_text(self.content)

    @property
    def results(self) -> list[str] | None:
        """The results of votes and elections that it reports; None in early versions."""
        results: list[str] | None = json.loads(self.content).get("results")
        return results

    @property
    def entries(self) -> list[str] | None:
        """The versions of the decisions and notes that it reports; None in early versions."""
        entries: list[str] | None = json.loads(self.content).get("entries")
        return entries

    @property
    def changes(self) -> list[Correction]:
        """The corrections with which it was sent to the voters."""
        return [
            Correction(Change(change), item) for change, item in json.loads(self.content).get("changes", ())
        ]

    @property
    def has_overlay(self) -> bool:
        """Whether it stores corrections next to the drafted text, as earlier releases did."""
        return bool(json.loads(self.content).get("corrections"))

    @property
    def overturns(self) -> int | None:
        """The call whose agreement no longer holds, because the minutes were corrected after it."""
        call: int | None = json.loads(self.content).get("overturns")
        return call


@dataclass(frozen=True, slots=True)
class Number:
    """The number of published minutes. Each year of meetings has its own series."""

    year: int
    place: int

    def write(self, series: str) -> str:
        """The number as text: "NFR 2027/1"."""
        return f"{series} {self.year}/{self.place}"


@dataclass(frozen=True, slots=True)
class Minutes:
    """The minutes of a meeting, with their versions and consensus calls, oldest first."""

    meeting_id: int
    versions: tuple[Version, ...]
    calls: tuple[int, ...] = ()
    """ids of votes"""
    number: Number | None = None
    published_at: datetime | None = None
    erased: Erased | None = None
    says_representative: bool = True
    """False if an earlier release has published them: visitors then read only the organisation for a name"""

    @property
    def latest(self) -> Version:
        return self.versions[-1]

    def list_opening_changes(self, call: int) -> list[Correction]:
        """The corrections that have started a new round. Empty unless the round before it was agreed."""
        previous = self.calls[: self.calls.index(call)][-1:]
        if not previous:
            return []
        return next((version.changes for version in self.versions if version.overturns in previous), [])
