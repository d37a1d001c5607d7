"""Counting yes, no and abstain: threshold, quorum and ties."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable
from dataclasses import dataclass
from fractions import Fraction

from bot.domain.profiles import Base, Share, Threshold
from bot.domain.votes.quorum import is_quorum_met
from bot.domain.votes.rule import Rule
from bot.domain.votes.votes import Result

YES, NO, ABSTAIN = "yes", "no", "abstain"
CHOICES = (YES, NO, ABSTAIN)


@dataclass(frozen=True, slots=True)
class Tally:
    """Numbers of units. `eligible` excludes those that recused themselves, `present` are at the meeting."""

    eligible: int
    yes: int
    no: int
    abstain: int
    recused: int = 0
    present: int = 0

    @property
    def cast(self) -> int:
        """Units with a ballot."""
        return self.yes + self.no + self.abstain

    @property
    def decided(self) -> int:
        """Units with yes or no."""
        return self.yes + self.no


def tally_choices(choices: Iterable[str], eligible: int, *, recused: int = 0, present: int = 0) -> Tally:
    """Counts the choices. Raises ValueError for an unknown one."""
    counts = Counter(choices)
    if unknown := counts.keys() - set(CHOICES):
        raise ValueError(f"not a choice: {sorted(unknown)}")
    return Tally(eligible, counts[YES], counts[NO], counts[ABSTAIN], recused, present)


def count_base(threshold: Threshold, tally: Tally) -> int:
    """The number that the threshold's share refers to."""
    match threshold.base:
        case Base.DECIDED:
            return tally.decided
        case Base.CAST:
            return tally.cast
        case Base.PRESENT:
            return tally.present
        case Base.ELIGIBLE:
            return tally.eligible


def determine_motion_result(rule: Rule, tally: Tally) -> Result:
    """The result of a motion. Without any yes or no it never passes, whatever the rule says."""
    if not is_quorum_met(rule.quorum, tally):
        return Result.NO_QUORUM
    if _passes(rule.threshold, tally):
        return Result.PASSED
    if rule.tie_break and _is_tie(rule.threshold, tally):
        return Result.TIED
    return Result.NOT_PASSED


def _passes(threshold: Threshold, tally: Tally) -> bool:
    return _may_pass(threshold, tally) and threshold.share.is_met(tally.yes, count_base(threshold, tally))


def _may_pass(threshold: Threshold, tally: Tally) -> bool:
    """Whether all conditions except the share are met."""
    if tally.decided == 0 or tally.yes < threshold.minimum_for:
        return False
    if threshold.veto and tally.no:
        return False
    if threshold.unanimous and tally.yes != count_base(threshold, tally):
        return False
    return threshold.at_most_against is None or tally.no <= threshold.at_most_against.of * tally.eligible


def _is_tie(threshold: Threshold, tally: Tally) -> bool:
    """Whether the chair may break a tie. This needs a threshold of more than half of yes and no."""
    simple = threshold.share == Share(Fraction(1, 2), at_least=False) and threshold.base is Base.DECIDED
    return simple and tally.yes == tally.no and _may_pass(threshold, tally)
