"""A club with the default rules: who votes, when a vote closes, and what its messages say."""

from collections.abc import Iterator
from datetime import timedelta
from pathlib import Path

import pytest

from adapters.formats.community import read_community
from bot.domain.expecting import expect
from bot.domain.votes.history import is_final
from bot.domain.votes.votes import Result, Vote, VoteState
from bot.facts.agenda import was_on_agenda
from bot.facts.routine import find_vote_item
from bot.facts.votes import read_vote
from bot.people.founding import load_community
from bot.votes.cards.channel_message import render_channel_message
from tests.people.club_life import list_lines
from tests.rigs.club import Club
from tests.rigs.office import WORDS, Office
from tests.votes.garden_club import FILE

pytestmark = pytest.mark.slow

NAMES = ("Sam", "Ana", "Ben", "Cleo", "Dev")


@pytest.fixture
def club(tmp_path: Path) -> Iterator[Office]:
    (tmp_path / "community.yaml").write_text(FILE, "utf-8")
    with Office(tmp_path, str(tmp_path / "community.yaml")) as office:
        Club.member(office, "Sam", "secretary")
        for name in NAMES[1:]:
            Club.member(office, name)
        yield office


def plan_meeting(club: Office) -> None:
    club.does("Sam", f"meeting new “Autumn meeting” date {club.now + timedelta(days=20):%Y-%m-%d} 14:00")


def begin_meeting(club: Office) -> None:
    club.now = club.do(lambda tx: expect(tx.meetings.get(1)).starts_at) + timedelta(minutes=1)


def read(club: Office) -> Vote:
    """The first vote, once everything that is due has happened."""
    club.ticks()
    return club.do(lambda tx: read_vote(tx, 1))


def list_roll(club: Office) -> list[str]:
    return club.do(lambda tx: [unit.name for unit in tx.rolls.of_vote(1)])


def vote_yes(club: Office, *names: str) -> None:
    for name in names:
        club.says(name, "vote 1 yes")


def load(club: Office, source: str) -> None:
    club.do(lambda tx: load_community(tx, read_community(source, "community.yaml"), source))


@pytest.mark.parametrize("rules", ["plenary-motion", "plenary-secret-motion", "by-mail"])
def test_all_members_vote_without_a_meeting_and_the_last_ballot_ends_it(club: Office, rules: str) -> None:
    club.open_motion("Sam", f"plenary “Renew the lease?” as {rules}")
    vote_yes(club, *NAMES[:-1])
    assert read(club).state is VoteState.OPEN

    vote_yes(club, "Dev")

    vote = read(club)
    assert (vote.result, vote.closed_at) == (Result.PASSED, club.now)
    assert is_final(vote)


@pytest.mark.parametrize(("name", "words"), [("Dev", "recuse 1"), ("Sam", "left Dev")])
def test_a_vote_closes_when_the_last_voter_stays_out_or_leaves(club: Office, name: str, words: str) -> None:
    club.open_motion("Sam", "plenary “Renew the lease?”")
    vote_yes(club, *NAMES[:-1])

    club.does(name, words)

    assert read(club).result is Result.PASSED


def test_a_vote_between_meetings_ignores_sign_ups_and_stays_off_the_agenda(club: Office) -> None:
    plan_meeting(club)
    club.does("Ana", "attend 1 in")

    club.open_motion("Sam", "plenary “Renew the lease?”")

    assert list_roll(club) == sorted(NAMES)
    assert read(club).meeting_id is None
    assert club.do(lambda tx: find_vote_item(list(tx.agenda.of_meeting(1)), read_vote(tx, 1))) is None


def test_a_vote_that_is_handed_in_opens_at_its_item(club: Office) -> None:
    load(club, FILE + "runs_itself: yes\n")
    plan_meeting(club)
    club.says("Sam", "motion plenary “Renew the lease?”")
    club.does("Sam", "hand in 1")
    begin_meeting(club)
    assert read(club).state is VoteState.DRAFT

    club.does("Sam", "item 3 now")

    assert read(club).state is VoteState.OPEN
    assert club.do(lambda tx: was_on_agenda(tx, read_vote(tx, 1)))
    assert list_roll(club) == sorted(NAMES)


def test_the_room_is_those_who_are_there_now(club: Office) -> None:
    plan_meeting(club)
    club.does("Dev", "attend 1 in")
    begin_meeting(club)
    club.does("Ana", "attend 1 in")
    club.does("Sam", "attendance 1 Sam, Ben, Cleo in")
    club.now += timedelta(minutes=1)
    club.does("Sam", "attendance 1 Cleo absent")

    club.open_motion("Sam", "plenary “Take a break?” as show-of-hands")

    assert list_roll(club) == ["Ana", "Ben", "Sam"]
    assert "marked as present when the vote opened" in club.says("Dev", "vote 1 yes")
    vote_yes(club, "Ana", "Ben", "Sam")
    assert read(club).result is Result.PASSED


def test_everybody_can_answer_if_nobody_is_marked(club: Office) -> None:
    plan_meeting(club)
    club.does("Dev", "attend 1 in")
    begin_meeting(club)

    club.open_motion("Sam", "plenary “Take a break?” as show-of-hands")

    assert list_roll(club) == sorted(NAMES)


def test_a_member_is_not_sent_to_an_agenda_if_no_meeting_is_planned(club: Office) -> None:
    club.does("Sam", "role garden Ana as lead")

    assert "secretariat can open draft" in club.says("Ana", "motion plenary “Renew the lease?”")


def test_a_newcomer_is_not_told_to_sign_up(club: Office) -> None:
    club.open_motion("Sam", "plenary “Renew the lease?”")
    Club.member(club, "Eva")

    assert "opened before you joined" in club.says("Eva", "vote 1 yes")


def test_the_message_and_the_request_say_who_decides_and_until_when(club: Office) -> None:
    club.open_motion("Sam", "plenary “Buy a bandsaw?” as plenary-secret-motion")
    vote_yes(club, "Ana", "Ben")

    _, facts, *buttons = list_lines(
        club.do(lambda tx: render_channel_message(tx, read_vote(tx, 1), WORDS("en"), ""))
    )
    request = club.says("Cleo", "own 1")

    assert facts.startswith("All 5 members can vote (secret vote) · 2 of 5 have voted · open until ")
    assert facts.endswith(", or until everyone has voted")
    assert [*filter(None, buttons)] == ["Yes", "No", "Abstain", "Details"]
    assert "(secret vote)" in request
    assert "or until everyone has voted" in request


SIGNED_UP = FILE + "profiles:\n  plenary-motion: {name: Motion, body: plenary}\n"


def test_an_open_vote_keeps_its_voters_and_rules_and_a_draft_gets_the_new_ones(club: Office) -> None:
    load(club, SIGNED_UP)
    plan_meeting(club)
    club.does("Ana", "attend 1 in")
    club.open_motion("Sam", "plenary “Renew the lease?”")
    club.says("Sam", "motion plenary “Buy a bandsaw?”")
    before = read(club)

    load(club, FILE)
    vote_yes(club, "Ana")
    club.does("Sam", "open 2")

    assert read(club) == before
    assert "roll" not in before.rule.canonical()
    assert "signed up" in club.says("Ben", "vote 1 yes")
    rule = club.do(lambda tx: read_vote(tx, 2).rule)
    assert (len(rule.units), rule.closes_when_all_voted, rule.certified) == (5, True, False)


def test_only_the_author_gets_another_message_about_a_vote_without_a_result(club: Office) -> None:
    Club.member(club, "Sue", "secretary")
    club.does("Sam", "motion meeting “Buy a bandsaw?”")
    club.does("Sam", "open 1")
    club.pass_time(timedelta(days=6))

    assert read(club).result is Result.NO_QUORUM
    told = club.do(lambda tx: tx.deliveries.list_about(("no-result",), 1))
    assert [one.prompt.member_id for one in told] == [read(club).mover_id]
