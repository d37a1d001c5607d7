"""The numbers behind a decision that a meeting takes without ballots: headcount and hands (RULES §3)."""

import json
from dataclasses import asdict, dataclass

from bot.domain.spelling import canonical_json
from bot.domain.votes.votes import Result


@dataclass(frozen=True, slots=True)
class Headcount:
    """How many voters were present when a decision was recorded."""

    present: int
    quorum: int
    """How many had to be present. It is 0 in a coalition, where each vote has its own quorum."""
    is_late: bool = False
    """Whether it was recorded after the meeting. `present` then counts everybody who attended."""
    represented: int = 0
    """How many more had a proxy there."""
    counts_represented: bool = True

    @property
    def voters(self) -> int:
        return self.present + self.represented

    @property
    def lacks_quorum(self) -> bool:
        return (self.voters if self.counts_represented else self.present) < self.quorum


@dataclass(frozen=True, slots=True)
class RaisedHands:
    """What a secretary enters after a show of hands."""

    yes: int
    no: int
    abstain: int
    needs_two_thirds: bool = False

    @property
    def total(self) -> int:
        return self.yes + self.no + self.abstain


@dataclass(frozen=True, slots=True)
class HandCount:
    """A show of hands with its result. The result is stored, because the rules and the members can change."""

    hands: RaisedHands
    result: Result
    needed: int
    """How many had to take part, or 0 if the rules require no quorum."""
    headcount: Headcount | None
    """The headcount that the result is based on, or None if attendance was not taken."""

    def to_json(self) -> str:
        """Proxies get a key of their own, because a replica of an earlier release refuses new fields."""
        stored = asdict(self)
        if self.headcount:
            proxies = {name: stored["headcount"].pop(name) for name in ("represented", "counts_represented")}
            stored |= {"proxies": proxies} if self.headcount.represented else {}
        return canonical_json(stored)

    @classmethod
    def from_json(cls, text: str) -> HandCount:
        stored = json.loads(text)
        headcount = (
            Headcount(**stored["headcount"], **stored.get("proxies", {})) if stored["headcount"] else None
        )
        return cls(RaisedHands(**stored["hands"]), Result(stored["result"]), stored["needed"], headcount)
