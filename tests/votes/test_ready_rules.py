"""The default rules of every assembly: in a meeting, between options, and by mail."""

from __future__ import annotations

from datetime import timedelta

import pytest

from bot.domain.votes.votes import Result, VoteState
from tests.rigs.office import HOME
from tests.rigs.timely import Timely
from tests.votes.voters import get_vote


@pytest.mark.parametrize(
    ("motion", "ballot", "lasts", "result"),
    [
        ("“Shall we begin?” as show-of-hands", "yes", timedelta(minutes=10), Result.PASSED),
        ("“Shall we begin?” as show-of-hands closes in 2min", "yes", timedelta(minutes=2), Result.PASSED),
        ("“Where next?” “Dakar” “Nairobi” as plenary-choice", "Dakar", timedelta(days=5), Result.DECIDED),
        ("“A new logo?” as by-mail", "yes", timedelta(days=7), Result.PASSED),
    ],
)
def test_they_decide_in_their_time(
    assembly: Timely, motion: str, ballot: str, lasts: timedelta, result: Result
) -> None:
    assembly.open_motion("ana", f"plenary {motion}")
    opened = get_vote(assembly)
    assert (opened.state, opened.closes_at - assembly.now) == (VoteState.OPEN, lasts)
    assembly.says("ana", f"vote 1 {ballot}")

    assembly.now += lasts
    assembly.fire()

    closed = get_vote(assembly)
    assert closed.result is result
    in_the_hall = opened.rule.profile == "show-of-hands"
    assert ("can be challenged" not in assembly.reads("ana", "result 1")) == in_the_hall


@pytest.mark.parametrize(("rules", "counts"), [("by-mail", True), ("show-of-hands", False)])
def test_an_answer_on_paper_counts_by_mail_and_not_in_the_hall(
    assembly: Timely, rules: str, counts: bool
) -> None:
    assembly.open_motion("ana", f"plenary “A new logo?” as {rules}")

    assembly.says("ana", f"ballot 1 “{HOME}” yes letter “mail of 3 May”")

    assert bool(assembly.do(lambda tx: tx.ballots.current_ballots(1))) is counts
