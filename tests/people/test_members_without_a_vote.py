"""A club's member can take part without a vote, and a secretary cannot remove one in a hurry."""

from collections.abc import Iterator
from pathlib import Path

import pytest

from bot.args import Args, split_command
from bot.domain.votes.votes import Result
from bot.facts.votes import count_voting_members, read_vote
from bot.people.merging import merge_members
from tests.meetings.noting import read_answer
from tests.rigs.makers import Makers
from tests.rigs.office import as_form, read_untouched


@pytest.fixture
def club(tmp_path: Path) -> Iterator[Makers]:
    """Six members who have been there for some days."""
    with Makers(tmp_path) as makers:
        makers.later(days=2)
        yield makers


def add_associate(club: Makers, name: str = "Wyn") -> None:
    club.member(name)
    assert "observer" in club.does("Sam", f"role plenary {name} as observer")


def count_voters(club: Makers) -> int:
    return club.do(count_voting_members)


def test_a_newcomer_loses_the_vote_at_once_is_told_and_votes_in_a_group(club: Makers) -> None:
    add_associate(club)
    club.does("Sam", "new group Choir with Wyn")
    everybody = club.open_motion("Sam", "plenary “Amend rule 12?”")
    choir = club.open_motion("Wyn", "choir “Sing on Sunday?”")

    assert "You are a member without a vote" in club.headlines("Wyn")
    assert "You are a member without a vote" in club.reads("Wyn", f"vote {everybody} no")
    assert "You voted" in club.says("Wyn", f"vote {choir} yes")
    assert "Wyn · no vote" in club.reads("Ana", "people")
    assert "delegate" not in club.reads("Wyn", "me")
    assert "without agreeing" not in club.reads("Ana", f"vote {everybody}")


def test_the_profile_has_a_checkbox_and_a_removal_waits_for_seven_days(club: Makers) -> None:
    form = as_form(club.asks("Sam", *split_command("person Eli")).view)
    assert read_untouched(form)["votes"] == "yes"
    club.asks("Sam", form.command, Args.from_form(read_untouched(form) | {"votes": ""}))
    assert "The secretariat is removing your vote" in club.headlines("Eli")
    club.later(days=6, hours=23)
    earlier = club.open_motion("Sam", "plenary “Buy a lathe?”")

    club.later(hours=1)

    later = club.open_motion("Sam", "plenary “Amend rule 12?”")
    assert "You voted" in club.says("Eli", f"vote {earlier} yes")
    assert "You voted" not in club.says("Eli", f"vote {later} yes")
    assert "Lost their vote in the last 60 days without agreeing: Eli" in club.reads("Ana", f"vote {later}")
    club.later(days=61)
    assert "without agreeing" not in club.reads("Ana", f"vote {club.open_motion('Sam', 'plenary “Paint?”')}")


def test_saving_a_profile_unchanged_keeps_the_vote(club: Makers) -> None:
    form = as_form(club.asks("Sam", *split_command("person Eli")).view)

    club.asks("Sam", form.command, Args.from_form(read_untouched(form) | {"name": "Eli Marsh"}))

    club.later(days=8)
    assert count_voters(club) == 6


def test_a_member_who_agrees_loses_it_at_once_and_is_not_named(club: Makers) -> None:
    assert "You have not been asked" in club.reads("Eli", "give-up-vote")
    assert "Eli keeps their vote until" in club.reads("Sam", "person Eli votes no")

    club.confirms("Eli", "give-up-vote")

    assert count_voters(club) == 5
    assert "without agreeing" not in club.reads("Ana", f"vote {club.open_motion('Sam', 'plenary “Paint?”')}")


@pytest.mark.parametrize("line", ["person Eli votes yes", "role plenary Eli as member"])
@pytest.mark.parametrize("days", [1, 8])
def test_a_secretary_can_give_it_back(club: Makers, line: str, days: int) -> None:
    club.does("Sam", "person Eli votes no")
    club.later(days=days)

    assert "Eli can vote" in club.reads("Sam", line)

    club.later(days=8)
    assert count_voters(club) == 6


def test_associates_make_no_quorum_and_the_minutes_say_who_had_no_vote(club: Makers) -> None:
    add_associate(club)
    club.does("Sam", "person Eli votes no")
    club.later(days=8)
    club.go_to(club.meeting.starts_at)
    add_associate(club, "Zoe")  # during the meeting
    club.does("Sam", "attendance 1 Sam, Ana, Eli, Wyn, Zoe in")
    club.later(days=1)

    minutes = read_answer(club, "read-minutes 1", "Sam")

    assert "Quorum: 3 of 5 members. It was not met, with 2 present" in minutes
    assert "In the room: Ana, Sam" in minutes
    assert "In the room (no vote): Eli, Wyn, Zoe" in minutes
    assert "Lost their vote in the last 60 days without agreeing: Eli" in minutes


def test_an_associate_can_object_to_the_minutes(club: Makers) -> None:
    add_associate(club)
    club.go_to(club.meeting.ends_at)
    club.later(hours=2)
    club.does("Sam", "note 1 circulate")

    club.does("Wyn", "object 1 I was there too")

    club.later(days=11)
    assert club.do(lambda tx: read_vote(tx, 1)).result is not Result.AGREED


@pytest.mark.parametrize("survivor", ["Wyn", "Wynne"])
def test_a_merge_does_not_restore_a_vote(club: Makers, survivor: str) -> None:
    add_associate(club)
    club.member("Wynne")

    merge(club, "Wynne" if survivor == "Wyn" else "Wyn", survivor)

    assert count_voters(club) == 6


@pytest.mark.parametrize("survivor", ["Eli", "Wyn"])
def test_a_merge_removes_no_vote_at_once(club: Makers, survivor: str) -> None:
    add_associate(club)

    merge(club, "Eli" if survivor == "Wyn" else "Wyn", survivor)

    assert count_voters(club) == 6
    club.later(days=7)
    assert count_voters(club) == 5


def merge(club: Makers, duplicate: str, survivor: str) -> None:
    one, other = (
        club.do(lambda tx, name=name: tx.people.find_by_name(name))[0] for name in (duplicate, survivor)
    )
    club.do(lambda tx: merge_members(tx, one, other, 1))


def test_a_list_adds_members_without_a_vote_and_changes_nobody_elses(club: Makers) -> None:
    rows = "Name,Email,Can vote\nWyn Price,wyn@example.org,no\nZoe Hill,zoe@example.org,yes\nEli,,no"

    preview = club.asks("Sam", *split_command(f"import {rows}"))
    club.asks("Sam", "load", Args.from_form(read_untouched(as_form(preview.view))))

    assert "is listed without a vote" in repr(preview)
    club.later(days=8)
    assert "Wyn Price · no vote" in club.reads("Sam", "people")
    assert count_voters(club) == 7
