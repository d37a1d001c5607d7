"""A club's vote at its agenda item is for those present, and only a check-in or a mark makes them so."""

from collections.abc import Iterator
from datetime import timedelta
from pathlib import Path

import pytest

from bot.domain.profiles import Roll
from bot.domain.votes.votes import Result, Vote, VoteState
from bot.facts.votes import read_vote
from tests.meetings.noting import read_answer
from tests.rigs.makers import PEOPLE, Makers

QUORUM = "Sam, Ana, Ben, Cleo"


@pytest.fixture
def club(tmp_path: Path) -> Iterator[Makers]:
    """The club with a motion as the second item of its meeting."""
    with Makers(tmp_path) as makers:
        makers.does("Sam", "motion plenary “Sell the tent?”")
        makers.does("Sam", "hand in 1")
        yield makers


def begin(club: Makers, present: str = "") -> None:
    club.now = club.meeting.starts_at
    club.does("Sam", "item 1 now")
    if present:
        club.does("Sam", f"attendance 1 {present} in")


def reach_item(club: Makers) -> Vote:
    club.later(minutes=2)
    club.does("Sam", "item 2 now")
    return read(club)


def read(club: Makers) -> Vote:
    return club.do(lambda tx: read_vote(tx, 1))


def test_the_preview_says_that_the_vote_opens_at_its_item_and_names_no_earlier_deadline(club: Makers) -> None:
    for preview in (club.reads("Sam", "drafts 1"), repr(club.chats("Sam", "drafts 1"))):
        assert "Voting will open at its agenda item and close at the meeting’s scheduled end" in preview
        assert "open until" not in preview
    assert "Those at the meeting will vote on: Sell the tent?" in club.reads("Eli", "briefing")


def test_those_present_decide_until_the_end_of_the_meeting(club: Makers) -> None:
    begin(club, QUORUM)

    vote = reach_item(club)

    assert (vote.rule.roll, len(vote.rule.units), vote.closes_at) == (Roll.PRESENT, 4, club.meeting.ends_at)
    assert "Only people who were marked as present" in club.reads("Eli", "vote 1 no")
    for name in PEOPLE[:4]:
        club.does(name, "vote 1 yes")
    club.fire()
    assert read(club).result is Result.PASSED


def test_a_late_item_still_gets_its_minutes(club: Makers) -> None:
    begin(club, QUORUM)
    club.now = club.meeting.ends_at - timedelta(minutes=5)

    assert reach_item(club).closes_at == club.now + timedelta(minutes=15)


@pytest.mark.parametrize("is_chosen", [True, False])
def test_all_members_are_asked_by_choice_or_if_nobody_is_marked(club: Makers, is_chosen: bool) -> None:
    if is_chosen:
        assert "stay open for 5 days" in club.reads("Sam", "ask-all-members 1", is_sure=True)
    begin(club, QUORUM if is_chosen else "")

    vote = reach_item(club)

    assert (vote.rule.roll, len(vote.rule.units)) == (Roll.EVERYBODY, 6)
    assert vote.closes_at == club.now + timedelta(days=5)


def test_opening_it_early_says_that_all_members_will_vote(club: Makers) -> None:
    assert "All members will be able to vote from now on" in club.reads("Sam", "open 1")
    assert read(club).state is VoteState.DRAFT


def test_with_too_few_it_waits_and_opens_once_enough_have_checked_in(club: Makers) -> None:
    club.does("Sam", "office Ana as chair")
    club.does("Eli", "attend 1 no")
    begin(club, "Sam, Ana, Ben")
    assert reach_item(club).state is VoteState.DRAFT
    club.later(minutes=1)
    assert "3 of the 4 needed" in (to_secretary := club.told("Sam"))
    assert "[attendance 1]" in to_secretary
    assert "[ask-check-ins 1]" in (to_chair := club.told("Ana"))
    assert "[ask-all-members 1]" in to_chair
    assert "[attendance 1]" not in to_chair

    club.does("Ana", "ask-check-ins 1")
    assert [name for name in PEOPLE if "check in now" in club.told(name)] == ["Cleo", "Dev"]
    club.does("Cleo", "attend 1 in")
    club.later(seconds=10)

    assert len(read(club).rule.units) == 4


def test_a_waiting_vote_can_ask_all_members_instead(club: Makers) -> None:
    begin(club, "Sam")
    reach_item(club)

    assert "Vote 1 is open until" in club.reads("Sam", "ask-all-members 1", is_sure=True)
    assert len(read(club).rule.units) == 6


def test_a_vote_stops_waiting_once_the_meeting_has_moved_on(club: Makers) -> None:
    begin(club, "Sam")
    reach_item(club)
    club.later(minutes=2)
    club.does("Sam", "item 3 now")
    club.does("Sam", f"attendance 1 {QUORUM} in")

    club.later(minutes=1)

    assert read(club).state is VoteState.DRAFT
    assert "Vote 1 could not be opened automatically" in club.headlines("Sam")


def test_an_election_waits_for_the_quorum_too(tmp_path: Path) -> None:
    with Makers(tmp_path) as club:
        election = club.call("Treasurer", "Ana", "Ben", when=1)
        begin(club, "Sam, Ana")
        reach_item(club)
        assert club.votes(election)[0].state is VoteState.DRAFT

        club.does("Sam", "attendance 1 Ben, Cleo in")
        club.later(seconds=10)

        assert len(club.votes(election)[0].rule.units) == 4


def test_a_vote_that_the_meeting_can_end_asks_those_at_home_at_once(club: Makers) -> None:
    club.confirms("Sam", "ask-all-members 1")
    club.does("Eli", "quiet 12:00 to 08:00")
    begin(club, QUORUM)

    reach_item(club)

    club.later(minutes=1)
    assert any("Sell the tent?" in title for title in club.headlines("Eli")[-1:])


def test_an_election_can_ask_all_members_before_it_has_a_draft(tmp_path: Path) -> None:
    with Makers(tmp_path) as club:
        election = club.call("Treasurer", "Ana", "Ben", when=1)
        assert f"[elect-by-all {election}]" in club.reads("Sam", f"election {election}")
        assert "elect-by-all" not in club.reads("Eli", f"election {election}")

        club.confirms("Sam", f"elect-by-all {election}")

        begin(club, QUORUM)
        reach_item(club)
        assert len(club.votes(election)[0].rule.units) == len(PEOPLE)


def test_ending_the_meeting_says_that_an_election_will_go_to_all_members(tmp_path: Path) -> None:
    with Makers(tmp_path) as club:
        election = club.call("Treasurer", "Ana", "Ben", when=1)
        begin(club, QUORUM)
        club.later(minutes=1)

        assert "Its vote will open after the meeting, for all voters" in club.reads("Sam", "end-meeting 1")

        club.confirms("Sam", "end-meeting 1")
        club.later(hours=12)
        assert len(club.votes(election)[0].rule.units) == len(PEOPLE)


@pytest.mark.parametrize("comes_back", [True, False])
@pytest.mark.parametrize("is_overrunning", [True, False])
def test_a_secretary_cannot_choose_the_voters(club: Makers, comes_back: bool, is_overrunning: bool) -> None:
    begin(club, QUORUM)
    club.does("Dev", "attend 1 in")
    club.now = club.meeting.ends_at if is_overrunning else club.now + timedelta(minutes=2)
    club.does("Sam", "attendance 1 Dev absent")
    club.does("Sam", "item 2 now")
    assert "Dev had checked in" in club.reads("Sam", "open 1")
    assert "Sam has marked you as absent" in " ".join(club.headlines("Dev"))
    club.later(seconds=50)
    assert read(club).state is VoteState.DRAFT

    if comes_back:
        club.does("Dev", "attend 1 in")
    club.later(seconds=10)

    assert len(read(club).rule.units) == (5 if comes_back else 4)
    assert ("and so not asked: Dev" in club.reads("Ana", "vote 1")) != comes_back


def test_somebody_who_has_left_by_their_own_word_delays_nothing(club: Makers) -> None:
    begin(club, QUORUM)
    club.does("Dev", "attend 1 in")
    club.does("Dev", "attend 1 no")

    club.does("Sam", "item 2 now")

    assert read(club).state is VoteState.OPEN


def test_a_voter_at_home_is_not_in_the_minutes_and_makes_no_quorum(club: Makers) -> None:
    club.does("Sam", "ask-all-members 1")
    begin(club, "Sam, Ana, Ben")
    reach_item(club)
    for name in PEOPLE:
        club.does(name, "vote 1 yes")
    club.later(days=1)

    minutes = read_answer(club, "read-minutes 1", "Sam")

    assert "In the room: Ana, Ben, Sam" in minutes
    assert "Online" not in minutes
    assert "It was not met, with 3 present" in minutes
