"""Counts a motion (a yes-or-no vote), and applies its quorum, its threshold and the rule for ties.

The numbers count units. The `Threshold` says which `share` of a `base` must vote yes, such as 2/3 of those
present, and may add further conditions.
"""

from collections import Counter
from collections.abc import Iterable
from dataclasses import dataclass
from fractions import Fraction

from bot.domain.profiles import Base, Share, Threshold
from bot.domain.votes.quorum import is_quorum_met
from bot.domain.votes.rule import Rule
from bot.domain.votes.votes import Result

YES = "yes"
NO = "no"
ABSTAIN = "abstain"
MOTION_CHOICES = (YES, NO, ABSTAIN)


@dataclass(frozen=True, slots=True)
class Tally:
    """The numbers of units in a motion."""

    eligible: int
    """The units that may vote, without those that recused themselves."""
    yes: int
    no: int
    abstain: int
    recused: int = 0
    present: int = 0
    """The units at the meeting."""

    @property
    def cast(self) -> int:
        """The number of units with a ballot."""
        return self.yes + self.no + self.abstain

    @property
    def decided(self) -> int:
        """The number of units that voted yes or no."""
        return self.yes + self.no


def tally_choices(choices: Iterable[str], eligible: int, *, recused: int = 0, present: int = 0) -> Tally:
    """Counts the choices. Raises ValueError for an unknown one."""
    counts = Counter(choices)
    if unknown := counts.keys() - set(MOTION_CHOICES):
        raise ValueError(f"not a choice: {sorted(unknown)}")
    return Tally(eligible, counts[YES], counts[NO], counts[ABSTAIN], recused, present)


def count_base(threshold: Threshold, tally: Tally) -> int:
    """Returns the total of which the yes votes must reach the threshold's share."""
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
    """Returns the result of a motion. Without any yes or no it never passes, whatever the rule says.

    The result is `TIED` only if the rule lets the chair decide a tie (`tie_break`). Otherwise a tied motion
    fails.
    """
    if not is_quorum_met(rule.quorum, tally):
        return Result.NO_QUORUM
    if _passes(rule.threshold, tally):
        return Result.PASSED
    if rule.tie_break and _is_tie(rule.threshold, tally):
        return Result.TIED
    return Result.NOT_PASSED


def _passes(threshold: Threshold, tally: Tally) -> bool:
    if not _meets_other_conditions(threshold, tally):
        return False
    return threshold.share.is_met(tally.yes, count_base(threshold, tally))


def _meets_other_conditions(threshold: Threshold, tally: Tally) -> bool:
    """Whether all conditions except the share are met.

    - `minimum_for` is the smallest number of yes votes.
    - With `veto`, a single no rejects the motion.
    - With `unanimous`, the whole base must vote yes.
    - `at_most_against` is the largest share of the eligible units that may vote no; its `of` is the fraction.
    """
    if tally.decided == 0 or tally.yes < threshold.minimum_for:
        return False
    if threshold.veto and tally.no:
        return False
    if threshold.unanimous and tally.yes != count_base(threshold, tally):
        return False
    if threshold.at_most_against is None:
        return True
    max_no_votes = threshold.at_most_against.of * tally.eligible
    return tally.no <= max_no_votes


def _is_tie(threshold: Threshold, tally: Tally) -> bool:
    """Whether there is a tie that the chair may break. That is possible only with a simple majority."""
    is_simple_majority = (
        threshold.share == Share(Fraction(1, 2), at_least=False) and threshold.base is Base.DECIDED
    )
    return is_simple_majority and tally.yes == tally.no and _meets_other_conditions(threshold, tally)
