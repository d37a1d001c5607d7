"""What merges of profiles have changed on the roll of a vote (RULES §4).

A place is a unit on the roll that belongs to one person: their membership of a club ("o12"), their seat
("s3"), or the person themselves ("m7"). The roll is fixed when the vote opens. So if two profiles become one
person after that, the vote's history says which place is removed, and who votes for the other.
"""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace

from bot.domain.people.delegations import Voter
from bot.domain.votes.history import Step, StepKind


@dataclass(frozen=True, slots=True)
class MergedPlaces:
    removed: frozenset[str] = frozenset()
    """The units that no longer count, because their person has another place."""
    inherited: Mapping[int, str] = field(default_factory=dict)
    """By member id, the unit for which a member votes instead of their own."""

    def find_heir_id(self, unit: str) -> int | None:
        return next((member_id for member_id, place in self.inherited.items() if place == unit), None)

    def apply(self, voters: Sequence[Voter]) -> tuple[Voter, ...]:
        """Returns the voters after the merges: heirs have their inherited unit, and removed units nobody."""
        return tuple(
            replace(voter, unit=unit)
            for voter in voters
            if (unit := self.inherited.get(voter.member_id, voter.unit)) not in self.removed
            and self.find_heir_id(unit) in (None, voter.member_id)
        )


def read_merged_places(steps: Iterable[Step]) -> MergedPlaces:
    """Returns the changes after these steps, which are oldest first."""
    all_steps = tuple(steps)
    removed = frozenset(step.unit for step in all_steps if step.kind is StepKind.MERGED)
    inherited = {
        step.member_id: step.unit
        for step in all_steps
        if step.kind is StepKind.INHERITED and step.member_id and step.unit not in removed
    }
    return MergedPlaces(removed, inherited)
