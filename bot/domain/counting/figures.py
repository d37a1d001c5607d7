"""Counts the choices in a vote of any kind, and determines its result.

The figures of a vote are its numbers: a `Tally` for a yes-or-no motion, and a `Contest` for a vote between
options. The `Rule` has the vote's options, units, quorum and counting method.

The counting method returns a `Count`, in which options are called candidates. It has the `winners`, the
`totals` of each of its `stages`, and the `ties`. A tie is `settled` by an earlier stage, by a random draw
(`LOT`), or not at all (`OPEN`). Its `over` says what depends on it, such as the last winning places (`SEAT`)
or only an `ORDER`.
"""

from collections import Counter
from collections.abc import Mapping
from dataclasses import dataclass, field

from bot.domain.counting import methods
from bot.domain.counting.choices import read_ranking
from bot.domain.counting.count import Ballots, Count, SettledBy, TieSubject, gather_ballots, remove_candidates
from bot.domain.counting.motion import ABSTAIN, Tally, determine_motion_result, tally_choices
from bot.domain.counting.random_draw import RandomDraw, build_draw_key
from bot.domain.profiles import Kind
from bot.domain.votes.history import Withdrawals
from bot.domain.votes.quorum import is_quorum_met
from bot.domain.votes.rule import Rule
from bot.domain.votes.votes import Result

ChoiceCounts = Mapping[str, int]
"""For each distinct choice, such as "yes" or "b>a", the number of units that made it."""


@dataclass(frozen=True, slots=True)
class Contest:
    """The figures of a vote between options. The numbers count units."""

    eligible: int
    """The units that may vote, without those that recused themselves."""
    cast: int
    """The units with a ballot, including abstentions."""
    abstain: int
    count: Count
    recused: int = 0
    present: int = 0
    withdrawn: tuple[str, ...] = ()
    """The candidates who were removed from the ballots."""
    protected_winners: tuple[str, ...] = ()
    """In a recount after a withdrawal, the earlier winners, who could not lose their seats."""

    @property
    def decided(self) -> int:
        """The number of units that chose an option."""
        return self.cast - self.abstain

    @property
    def unusable(self) -> int:
        """The number of ballots that cannot be counted.

        Unlike `count.invalid`, it does not include the abstentions.
        """
        return self.count.invalid - self.abstain

    @property
    def is_ordered(self) -> bool:
        """Whether the order of the winners is certain."""
        open_ties = (set(tie.candidates) for tie in self.count.ties if tie.settled is SettledBy.OPEN)
        return all(tie.isdisjoint(self.count.winners) for tie in open_ties)

    @property
    def needs_draw(self) -> bool:
        """Whether a random draw affects who is elected."""
        return bool(self.drawn_options)

    @property
    def drawn_options(self) -> tuple[str, ...]:
        """The options in the first random draw that matters, or none.

        A draw does not matter if it only decides an order. Nor does one between options without votes, unless
        one of them is elected in the end.
        """
        winners = set(self.count.winners)
        for tie in self.count.ties:
            if tie.settled is not SettledBy.LOT or tie.over is TieSubject.ORDER:
                continue
            votes_of_each = self.count.stages[tie.stage - 1].totals[tie.candidates[0]]
            if votes_of_each or not winners.isdisjoint(tie.candidates):
                return tie.candidates
        return ()

    @property
    def tied_options(self) -> tuple[str, ...]:
        """The options that are tied for the last place among the winners."""
        return next((t.candidates for t in self.count.ties if t.over is TieSubject.SEAT), ())


Figures = Tally | Contest


@dataclass(frozen=True, slots=True)
class Circumstances:
    """What a count depends on besides the rule and the choices."""

    recused: int = 0
    """The number of units that recused themselves because of a conflict of interest."""
    present: int = 0
    """The number of units at the meeting that have not recused themselves."""
    draw_numbers: tuple[int, ...] = ()
    """The numbers that seed the random draw.

    Plenary chooses the first when the vote opens, and shows only its hash. The second is the chair's.
    """
    withdrawals: Withdrawals = field(default_factory=Withdrawals)
    """The candidates who withdrew.

    They are divided into those who did so `before` the winners were announced, and those who did so `after`
    that.
    """
    merged: int = 0
    """The number of units that were removed because they were a second profile of another voter."""


def count_figures(rule: Rule, choices: ChoiceCounts, circumstances: Circumstances) -> Figures:
    """Counts the choices of a vote. It is not for consensus calls, which have no ballots."""
    eligible = len(rule.units) - circumstances.recused - circumstances.merged
    if rule.kind is Kind.MOTION:
        answers = Counter(choices).elements()
        return tally_choices(answers, eligible, recused=circumstances.recused, present=circumstances.present)
    candidates = (option.key for option in rule.options)
    rankings = ((read_ranking(choice), number) for choice, number in choices.items())
    ballots = gather_ballots(candidates, rankings)
    count, protected_winners = _count_without_withdrawn(rule, ballots, circumstances)
    return Contest(
        eligible=eligible,
        cast=sum(choices.values()),
        abstain=choices.get(ABSTAIN, 0),
        count=count,
        recused=circumstances.recused,
        present=circumstances.present,
        withdrawn=circumstances.withdrawals.keys,
        protected_winners=protected_winners,
    )


def _count_without_withdrawn(
    rule: Rule, ballots: Ballots, circumstances: Circumstances
) -> tuple[Count, tuple[str, ...]]:
    """Counts without the withdrawn candidates, and returns the last count and its protected winners.

    Those who withdrew before the winners were announced are simply removed. Each later withdrawal causes a
    recount, in which the other winners keep their seats.
    """
    method = methods.Method(rule.kind.value)
    withdrawals = circumstances.withdrawals
    draw = RandomDraw(build_draw_key([number] for number in circumstances.draw_numbers))
    if withdrawals.before:
        ballots = remove_candidates(ballots, withdrawals.before)
    count = methods.count_ballots(ballots, rule.seats, method, draw)
    protected_winners: tuple[str, ...] = ()
    for withdrawn in withdrawals.after:  # the candidates who are removed in each recount
        ballots = remove_candidates(ballots, withdrawn)
        protected_winners = tuple(winner for winner in count.winners if winner not in withdrawn)
        count = methods.count_ballots(ballots, rule.seats, method, draw, protected_winners)
    return count, protected_winners


def determine_result(rule: Rule, figures: Figures) -> Result:
    """Returns the result of a vote.

    A straw poll decides nothing, and its result is always `POLLED`. A vote in which nobody chose an option
    never passes.
    """
    if rule.straw:
        return Result.POLLED
    if isinstance(figures, Tally):
        return determine_motion_result(rule, figures)
    if not is_quorum_met(rule.quorum, figures):
        return Result.NO_QUORUM
    if figures.decided == 0:
        return Result.NOT_PASSED
    return Result.TIED if figures.tied_options else Result.DECIDED
