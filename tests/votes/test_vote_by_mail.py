"""A coalition's vote between meetings asks all organisations that have a vote."""

from datetime import timedelta
from pathlib import Path

from tests.rigs.office import NOW, add_delegate
from tests.rigs.timely import Timely


def test_two_early_sign_ups_do_not_decide_for_twelve(tmp_path: Path) -> None:
    with Timely(tmp_path) as office:
        office.member("clerk", "secretary")
        for letter in "ABCDEFGHIJKL":
            office.do(
                lambda tx, letter=letter: add_delegate(tx, f"Delegate {letter}", f"Relief {letter}", "ngo")
            )
        starts = NOW + timedelta(days=60)
        office.do(
            lambda tx: tx.meetings.add("Rome", starts, starts + timedelta(days=2), "Europe/Rome", "rome")
        )
        for letter in "AB":
            office.does(f"Delegate {letter}", "attend 1 in")

        office.open_motion("clerk", "plenary “Adopt the strategy?” as by-mail")

        answer = office.reads("Delegate F", "vote 1 no")
        assert "You voted" in answer or "voted No" in answer


def test_it_needs_no_planned_meeting(tmp_path: Path) -> None:
    with Timely(tmp_path) as office:
        office.member("clerk", "secretary")
        office.do(lambda tx: add_delegate(tx, "Ana", "Relief A", "ngo"))
        assert not office.do(lambda tx: tx.meetings.upcoming())

        office.open_motion("clerk", "plenary “Adopt the strategy?” as by-mail")

        assert "You voted" in office.reads("Ana", "vote 1 no")
