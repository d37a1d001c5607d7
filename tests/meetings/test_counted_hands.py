"""*Record a decision* in a club: counted hands, those present, and the quorum."""

from collections.abc import Iterator
from dataclasses import replace
from datetime import timedelta
from pathlib import Path

import pytest

from bot.args import split_command
from bot.domain.expecting import expect
from bot.domain.meetings.agenda import Source, SourceKind
from bot.domain.meetings.hands import Headcount
from bot.domain.votes.votes import VoteState
from bot.facts.meetings import read_meeting
from bot.facts.votes import read_vote
from bot.meetings.cards.announcements import render_meeting_outcome
from bot.meetings.cards.decisions import render_decision
from bot.ports import Transaction
from tests.crowd.screens import read_view
from tests.meetings.hands import TOUR, correct, list_recorded, open_form, read_reply, record, submit
from tests.meetings.noting import read, read_answer
from tests.rigs.makers import FILE, Makers
from tests.rigs.office import WORDS, as_card, as_form, read_untouched

pytestmark = pytest.mark.slow

FIVE = "Sam, Ana, Ben, Cleo, Dev"
REJECTED = f"Rejected: {TOUR}"


@pytest.fixture
def club(tmp_path: Path) -> Iterator[Makers]:
    """Six members at their first item. The quorum is 4."""
    with Makers(tmp_path) as makers:
        makers.now = makers.meeting.starts_at
        makers.does("Sam", "item 1 now")
        yield makers


def mark(club: Makers, names: str = FIVE, how: str = "in") -> None:
    club.does("Sam", f"attendance 1 {names} {how}")


def read_minutes(club: Makers) -> str:
    club.later(hours=6)
    club.does("Sam", "note 1 draft")
    return read_answer(club, "read-minutes 1", "Sam")


def test_the_form_says_who_is_present_and_what_the_quorum_is(club: Makers) -> None:
    assert "Attendance was not taken. A show of hands needs at least 4 votes to reach quorum." in read_view(
        open_form(club, "Sam")
    )
    mark(club)

    for line in ("decide 1", "item-decision 1"):
        form = open_form(club, "Sam", line)
        assert "5 members are present. The quorum is 4." in read_view(form)
        assert [field.label for field in form.inputs][-6:] == [
            "Proposal", "Outcome", "Votes for (show of hands)", "Votes against (show of hands)",
            "Abstentions", "Two-thirds majority required",
        ]  # fmt: skip


@pytest.mark.parametrize(
    ("hands", "box", "outcome"),
    [
        ("3/2/0", "", "Passed"),
        ("1/0/4", "", "Passed"),
        ("2/2/1", "", "Rejected"),
        ("0/0/5", "", "Rejected"),
        ("3/2/0", "yes", "Rejected"),
        ("2/1/2", "yes", "Passed"),
    ],
)
def test_hands_are_counted_like_a_vote_of_the_room(club: Makers, hands: str, box: str, outcome: str) -> None:
    mark(club)

    answer = read_reply(record(club, "Sam", hands, two_thirds=box))

    assert f"{outcome}: {TOUR}" in answer
    assert ("A two-thirds majority was required." in answer) is bool(box)
    assert read_minutes(club).count("It needed two thirds.") == (2 if box else 0)
    assert "without a vote" not in answer


def test_a_rejected_proposal_reads_rejected_everywhere(club: Makers) -> None:
    mark(club)
    record(club, "Sam", "1/3/1")

    def render_messages(tx: Transaction) -> list[str]:
        (ana,) = tx.people.find_by_name("Ana")
        (decision,) = tx.decisions.of_meeting(1)
        outcome = expect(render_meeting_outcome(tx, read_meeting(tx, 1), ana, WORDS("en")))
        return [read(outcome), read(render_decision(tx, decision, WORDS("en")))]

    for message in club.do(render_messages):
        assert REJECTED in message
    for line in ("decisions", "search Bruges", "catch up 2"):
        assert REJECTED in club.reads("Ana", line), line
    assert REJECTED in club.reads("Sam", "withdraw-decision 1.1")
    minutes = read_minutes(club)
    assert f"{TOUR} | Rejected by counted hands: 1 for, 3 against, 1 abstained." in minutes
    assert (
        f"{REJECTED}\nVote by counted hands: 1 for, 3 against, 1 abstained. 5 members were present. "
        "The quorum was 4.\n"
    ) in minutes
    assert "Agreed" not in minutes


@pytest.mark.parametrize(
    ("hands", "box", "reason"),
    [
        ("3//", "", "needs all three numbers"),
        ("3/1/", "", "needs all three numbers"),
        ("//", "yes", "needs all three numbers"),
        ("0/0/0", "", "The three vote counts cannot all be 0."),
        *(
            (f"{word}/1/0", "", "is not a valid number of votes")
            for word in ("-1", "2.5", "all", "3 1", "²", "9" * 40)
        ),
        ("3/2/1", "", "more votes (6) than there are voters present (5)"),
    ],
)
def test_wrong_numbers_are_refused_and_the_text_is_kept(
    club: Makers, hands: str, box: str, reason: str
) -> None:
    mark(club)
    record(club, "Sam", hands, two_thirds=box)

    answer = club.replies(replace(club.last, id="again", in_chat=True, form="form"))

    assert reason in read_reply(answer)
    kept = read_untouched(as_form(answer.view))
    assert (kept["text"], kept["hands_for"]) == (TOUR, hands.partition("/")[0])
    assert list_recorded(club) == []


@pytest.mark.parametrize(
    "text", ["4 9 2", "Dues rise for 3 years against 2 abstentions 1", "Rule changes need two thirds"]
)
def test_typed_numbers_stay_text(club: Makers, text: str) -> None:
    club.does("Sam", f"decide 1 {text}")

    assert [(entry.text, entry.count) for entry in list_recorded(club)] == [(text, None)]


def test_without_attendance_the_hands_count_against_all_members(club: Makers) -> None:
    assert "more votes (7) than there are members who can vote (6)" in read_reply(
        record(club, "Sam", "7/0/0")
    )
    assert "Record this result even though too few people voted?" in read_reply(record(club, "Sam", "2/0/0"))

    answer = read_reply(record(club, "Sam", "3/1/0"))

    assert f"Passed: {TOUR}" in answer
    assert "present" not in answer


@pytest.mark.parametrize(
    ("profile", "outcome"),
    [
        ("body: plenary, roll: everybody, threshold: {share: at least 3/4}", "Rejected"),
        ("body: group", "Passed"),
    ],
)
def test_without_rules_for_the_room_the_usual_motion_or_a_simple_majority_applies(
    tmp_path: Path, profile: str, outcome: str
) -> None:
    with Makers(tmp_path, f"{FILE}\nprofiles:\n  motion: {{name: Motion, {profile}}}\n") as club:
        club.now = club.meeting.starts_at
        mark(club)

        assert f"{outcome}: {TOUR}" in read_reply(record(club, "Sam", "3/2/0"))


def test_too_few_hands_of_those_present_decide_nothing(club: Makers) -> None:
    mark(club)
    question = record(club, "Sam", "2/0/0")
    assert "At least 3 votes were needed in total." in read_reply(question)
    assert list_recorded(club) == []

    assert f"Not decided: {TOUR}" in read_reply(club.agrees("Sam", question))


def test_two_of_six_are_warned_and_the_minutes_say_so(club: Makers) -> None:
    mark(club, "Sam, Ana")
    short = "2 members were present. The quorum of 4 was not met."

    question = club.agrees("Sam", club.asks("Sam", *split_command("decide 1 “The fee rises to 50 euros.”")))
    assert short in read_reply(question)
    assert list_recorded(club) == []
    club.agrees("Sam", question)
    club.agrees("Sam", question)
    club.agrees("Sam", record(club, "Sam", "2/0/0"))
    mark(club)

    minutes = read_minutes(club)
    assert len(list_recorded(club)) == 2
    assert f"Agreed without a quorum: The fee rises to 50 euros.\n{short}" in minutes
    assert f"Not decided: {TOUR}\nVote by counted hands: 2 for, 0 against, 0 abstained. {short}" in minutes


def test_a_decision_keeps_its_count_when_people_leave(club: Makers) -> None:
    mark(club)
    record(club, "Sam", "3/2/0")
    mark(club, "Cleo, Dev", "absent")

    assert "than there are voters present (3)" in read_reply(record(club, "Sam", "3/2/0"))
    assert "Record this decision without a quorum?" in read_reply(record(club, "Sam", None, outcome="agreed"))
    assert REJECTED in read_reply(correct(club, "Sam", "1.1", "2/3/0"))
    assert [entry.headcount for entry in list_recorded(club)] == [Headcount(5, 4)]


def test_after_the_meeting_everybody_counts_who_attended(club: Makers) -> None:
    mark(club)
    club.now += timedelta(minutes=30)
    mark(club, "Cleo, Dev", "absent")
    club.later(days=1)

    answer = read_reply(record(club, "Sam", "3/2/0"))

    assert f"Passed: {TOUR}" in answer
    assert "5 members attended the meeting. The quorum was 4." in answer


def test_a_decision_without_a_count_gets_no_remark(club: Makers) -> None:
    club.does("Sam", "decide 1 “Dues rise.”")
    mark(club, "Sam, Ana")
    correct(club, "Sam", "1.1", None, text="Dues rise by 5.")

    minutes = read_minutes(club)

    assert "Dues rise by 5. | Agreed in the room" in minutes
    assert "Decision: Dues rise by 5." in minutes
    assert "were present" not in minutes


def test_hands_are_corrected_added_and_removed_like_the_text(club: Makers) -> None:
    club.does("Sam", f"decide 1 “{TOUR}”")
    mark(club)
    assert "than there are voters present (5)" in read_reply(correct(club, "Sam", "1.1", "6/0/0"))
    assert correct(club, "Sam", "1.1", "1/0/0").is_question
    assert "5 members were present." in read_reply(correct(club, "Sam", "1.1", "3/2/0", two_thirds="yes"))

    assert "Rejected: We go to Ghent" in club.reads("Sam", "decide 1.1 We go to Ghent")
    answer = read_reply(correct(club, "Sam", "1.1", None, two_thirds=""))
    assert "Passed: We go to Ghent" in answer
    assert "Previous text: We go to Ghent · Vote by show of hands: 3 for, 2 against" in answer
    club.does("Sam", "withdraw-decision 1.1")
    assert f"Passed: {TOUR}" in club.reads("Sam", f"decide 1.1 {TOUR}")

    correct(club, "Sam", "1.1", "//", outcome="agreed")
    assert [(entry.count, entry.headcount) for entry in list_recorded(club)] == [(None, None)]


@pytest.mark.parametrize("is_open", [False, True])
def test_it_offers_to_cancel_the_motion_in_which_nobody_has_voted(tmp_path: Path, is_open: bool) -> None:
    with Makers(tmp_path) as club:
        club.does("Sam", "motion plenary “Go on tour?”")
        club.does("Sam", "hand in 1")
        number = [item.source for item, _ in club.timetable()].index(Source(SourceKind.VOTE, 1)) + 1
        club.now = club.meeting.starts_at
        mark(club)
        if is_open:
            club.does("Sam", f"item {number} now")

        answer = submit(club, "Sam", open_form(club, "Sam", f"item-decision {number}"), "1/4/0", text=TOUR)

        assert "No one has taken part in vote 1: Go on tour?" in read_reply(answer)
        assert club.do(lambda tx: read_vote(tx, 1)).state is (VoteState.OPEN if is_open else VoteState.DRAFT)
        question = club.presses("Sam", as_card(answer.view), "Cancel vote 1")
        club.presses("Sam", question, "Cancel vote")
        assert club.do(lambda tx: read_vote(tx, 1)).state is VoteState.VOID
        assert REJECTED in read_minutes(club)


def test_a_motion_with_a_ballot_is_left_alone(club: Makers) -> None:
    mark(club)
    club.does("Sam", "ask the room “Go on tour?”")
    assert "Cancel vote 1" in read_reply(record(club, "Sam", "1/4/0"))

    club.does("Ana", "vote 1 yes")

    assert "Cancel vote 1" not in read_reply(record(club, "Sam", "1/4/0"))
