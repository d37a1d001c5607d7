"""What Plenary says about a meeting, its votes and its open tasks is what really happens."""

from collections.abc import Iterator
from datetime import timedelta
from pathlib import Path

import pytest

from bot.args import Args, split_command
from bot.domain.votes.votes import VoteState
from bot.facts.votes import read_vote
from bot.views import Several
from tests.meetings.noting import read, read_answer
from tests.rigs.makers import Makers
from tests.rigs.office import as_form, read_untouched


@pytest.fixture
def club(tmp_path: Path) -> Iterator[Makers]:
    with Makers(tmp_path) as makers:
        yield makers


def decline_motion(club: Makers) -> None:
    """Ana leads a group, and so may propose a vote for the agenda."""
    club.does("Sam", "new group Choir with Ana")
    club.does("Ana", "motion plenary “Sell the tent?”")
    assert "proposed" in club.does("Ana", "hand in 1")
    club.headlines("Ana")
    assert "Sell the tent" in club.reads("Sam", "item 3 drop", is_sure=True)


def read_state(club: Makers) -> VoteState:
    return club.do(lambda tx: read_vote(tx, 1).state)


def test_the_proposer_of_a_declined_vote_is_told(club: Makers) -> None:
    decline_motion(club)

    club.later(hours=1)

    assert "Your proposal will not be on the agenda" in " ".join(club.headlines("Ana"))
    assert "declined for the agenda" in club.reads("Ana", "drafts 1")
    assert "was declined" in club.reads("Ana", "hand in 1")


def test_a_declined_vote_does_not_come_back_on_the_day_and_one_press_does_not_open_it(club: Makers) -> None:
    decline_motion(club)
    club.go_to(club.meeting.starts_at)
    club.does("Sam", "item 1 now")

    assert "(on the agenda)" not in club.reads("Sam", "drafts 1")
    assert "Sell the tent" not in club.reads("Sam", "missing 1")
    question = club.asks("Sam", "open", Args.from_button("1"))

    assert "although it was declined" in question.view.title
    assert read_state(club) is VoteState.DRAFT
    club.agrees("Sam", question)
    assert read_state(club) is VoteState.OPEN
    assert "Sell the tent" in club.reads("Ben", "agenda 1")


def test_the_chair_can_end_the_meeting_before_its_last_item(club: Makers) -> None:
    club.does("Sam", "office Ana as chair")
    club.does("Sam", "item “Dogs” for discussion")
    club.now = club.meeting.starts_at + timedelta(minutes=1)

    question = club.presses("Ana", club.chats("Ana", "item 1 now"), "End meeting")

    assert "2 agenda items have not been reached" in read(question)
    assert "The meeting has ended" in club.presses("Ana", question, "End meeting").title


def test_a_secretary_corrects_the_hours_and_can_discard_that_correction(club: Makers) -> None:
    club.go_to(club.meeting.starts_at)
    club.does("Sam", "attendance 1 Sam, Ana, Ben, Cleo in")
    club.later(days=1)
    assert club.asks("Ana", *split_command("correct-hours 1 18:10 19:40")).refused
    assert "must be later than the start" in club.does("Sam", "correct-hours 1 19:40 18:10")
    club.does("Sam", "correct-hours 1 18:10 19:40")
    club.does("Sam", "note 1 draft")
    club.does("Sam", "note 1 circulate")
    assert "Start: 18:10. End: 19:40" in read_answer(club, "read-minutes 1", "Ana")

    club.does("Sam", "correct-hours 1 18:15 21:00")
    club.confirms("Sam", "discard-corrections 1")

    assert "Nothing has changed" in club.does("Sam", "note 1 draft")
    club.does("Sam", "correct-hours 1 18:15 21:00")
    club.does("Sam", "note 1 draft")
    assert "Start: 18:15. End: 21:00" in read_answer(club, "read-minutes 1", "Ana")


def test_discarding_the_first_correction_of_the_hours_restores_the_scheduled_ones(club: Makers) -> None:
    club.go_to(club.meeting.ends_at + timedelta(days=1))
    club.does("Sam", "note 1 draft")
    club.does("Sam", "note 1 circulate")
    club.does("Sam", "correct-hours 1 18:10 19:40")

    club.confirms("Sam", "discard-corrections 1")

    assert "Nothing has changed" in club.does("Sam", "note 1 draft")
    assert "18:10" not in read_answer(club, "read-minutes 1", "Ana")


def test_somebody_who_is_unticked_in_the_roll_call_is_no_longer_expected(club: Makers) -> None:
    for name in ("Ben", "Dev", "Eli"):
        club.does(name, "attend 1 in")
    club.now = club.meeting.starts_at
    form = as_form(club.asks("Sam", *split_command("attendance 1 form")).view)
    boxes = next(field for field in form.inputs if isinstance(field, Several))
    ben = next(key for key, label in boxes.options if label.startswith("Ben"))
    club.does("Eli", "attend 1 in")  # a check-in while the form is open

    club.asks("Sam", form.command, Args.from_form(read_untouched(form) | {boxes.name: ben}))

    participants = club.reads("Sam", "participants 1")
    assert "Expected" not in participants
    assert "In the room (2): Ben, Eli Absent (1): Dev" in participants


def test_a_members_question_is_a_task_of_the_secretariat_until_it_is_answered(club: Makers) -> None:
    club.does("Ana", "contact May I bring my dog?")

    tasks = club.reads("Sam", "secretariat")

    assert "1 message is waiting for a reply" in tasks
    assert "May I bring my dog?" in tasks
    assert "[reply 1]" in tasks
    club.does("Sam", "reply 1 On a lead, yes.")
    assert "waiting for a reply" not in club.reads("Sam", "secretariat")
