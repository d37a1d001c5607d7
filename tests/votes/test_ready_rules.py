"""The default rules of every assembly: in a meeting, between options, and by mail."""

from datetime import timedelta
from functools import partial
from pathlib import Path

import pytest

from bot.domain.votes.votes import Result, VoteState
from tests.meetings.planning import DAY
from tests.rigs.office import HOME, add_delegate
from tests.rigs.timely import Timely
from tests.votes.conftest import PLAIN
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
def test_each_built_in_rule_set_gives_a_result_after_its_voting_period(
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

    assert bool(assembly.do(lambda tx: tx.ballots.list_current(1))) is counts


def test_own_rules_for_a_vote_by_mail_warn_of_organisations_that_have_not_signed_up(tmp_path: Path) -> None:
    file = tmp_path / "assembly.yaml"
    file.write_text(PLAIN + "more_profiles: {by-mail: {roll: signed-up}}\n")
    with Timely(tmp_path, str(file)) as assembly:
        assembly.member("ana", "secretary")
        assembly.appoints("ana")
        assembly.do(lambda tx: tx.meetings.add("Meeting", tx.now + DAY, tx.now + 2 * DAY, "UTC", "key"))
        assembly.signs_up("ana")
        assert "Only organisations" not in assembly.reads("ana", "motion plenary “A new logo?” as by-mail")

        assembly.do(lambda tx: add_delegate(tx, "bob", "Harbour Aid"))

        preview = assembly.reads("ana", "motion plenary “A new name?” as by-mail")
        assert "have signed up for the next meeting can vote (currently 1 of 2)." in preview


def test_the_secretary_reads_which_answer_on_paper_was_recorded(assembly: Timely) -> None:
    assembly.open_motion("ana", "plenary “A new logo?” as by-mail")

    recorded = assembly.reads("ana", f"ballot 1 “{HOME}” no letter “mail of 3 May”")

    assert "Recorded choice: No" in recorded


def test_a_file_can_ask_all_organisations_by_mail(tmp_path: Path) -> None:
    file = tmp_path / "assembly.yaml"
    file.write_text(f"{PLAIN}\nmore_profiles:\n  by-mail: {{roll: everybody}}\n")
    with Timely(tmp_path, str(file)) as office:
        office.member("ana", "secretary")
        office.appoints("ana")
        office.do(lambda tx: add_delegate(tx, "bob", "Harbour Aid"))

        office.open_motion("ana", "plenary “A new logo?” as by-mail")

        assert len(office.do(lambda tx: tx.rolls.of_vote(1))) == 2


def test_a_secret_answer_on_paper_is_not_repeated(tmp_path: Path) -> None:
    file = tmp_path / "assembly.yaml"
    file.write_text(f"{PLAIN}\nmore_profiles:\n  by-mail: {{roll: everybody, secrecy: confidential}}\n")
    with Timely(tmp_path, str(file)) as office:
        office.member("ana", "secretary")
        office.appoints("ana")
        for name in ("bob", "cleo"):
            office.do(partial(add_delegate, name=name, organisation=f"{name} Aid"))
        office.open_motion("ana", "plenary “A new logo?” as by-mail")

        recorded = office.reads("ana", f"ballot 1 “{HOME}” no letter “mail of 3 May”")

    assert "Vote recorded" in recorded
    assert "Recorded choice" not in recorded
