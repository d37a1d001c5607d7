"""The default rules of every assembly: in a meeting, between options, and by mail."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import timedelta
from pathlib import Path

import pytest

from bot.domain.meetings.meetings import Attendance
from bot.domain.people.delegations import Rank
from bot.domain.votes.votes import Result, VoteState
from bot.ports import Transaction
from tests.rigs.office import HOME
from tests.rigs.timely import Timely
from tests.votes.voters import get_vote

PLAIN = """\
community: assembly
name: The Assembly
groups: {assembly: {kind: plenary, name: the assembly, aliases: [plenary]}}
"""


@pytest.fixture(params=["logistics", "a file without rules"])
def hall(request: pytest.FixtureRequest, tmp_path: Path) -> Iterator[Timely]:
    """A meeting for which the only organisation has registered. Its delegate is a secretary."""
    file = tmp_path / "assembly.yaml"
    file.write_text(PLAIN)
    made = Timely(tmp_path, "logistics" if request.param == "logistics" else str(file))
    ana = made.member("ana", "secretary")

    def founded(tx: Transaction) -> None:
        home = made.home(tx)
        tx.delegations.appoint(home.id, ana.id, Rank.DELEGATE, None)
        meeting = tx.meetings.add(
            "Meeting", tx.now + timedelta(hours=1), tx.now + timedelta(days=1), "UTC", "key"
        )
        tx.sign_ups.register(meeting.id, home.id, Attendance.IN, ana.id)

    made.do(founded)
    yield made
    made.close()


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
    hall: Timely, motion: str, ballot: str, lasts: timedelta, result: Result
) -> None:
    hall.says("ana", f"motion plenary {motion}")
    hall.says("ana", "open 1")
    opened = get_vote(hall)
    assert (opened.state, opened.closes_at - hall.now) == (VoteState.OPEN, lasts)
    hall.says("ana", f"vote 1 {ballot}")

    hall.now += lasts
    hall.fire()

    closed = get_vote(hall)
    assert closed.result is result
    in_the_hall = opened.rule.profile == "show-of-hands"
    assert ("can be challenged" not in hall.reads("ana", "result 1")) == in_the_hall


@pytest.mark.parametrize(("rules", "counts"), [("by-mail", True), ("show-of-hands", False)])
def test_an_answer_on_paper_counts_by_mail_and_not_in_the_hall(
    hall: Timely, rules: str, counts: bool
) -> None:
    hall.says("ana", f"motion plenary “A new logo?” as {rules}")
    hall.says("ana", "open 1")

    hall.says("ana", f"ballot 1 “{HOME}” yes letter “mail of 3 May”")

    assert bool(hall.do(lambda tx: tx.ballots.current_ballots(1))) is counts
