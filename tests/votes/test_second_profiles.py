"""A new vote gives one place to the profiles that may belong to one person."""

from collections.abc import Iterator
from contextlib import closing
from pathlib import Path

import pytest

from adapters.web import session
from bot.args import split_command
from bot.domain.people.people import IdentityKey, Platform
from bot.requests import Hints
from tests.crowd.screens import read_view
from tests.rights.web_client import Request, WebClient
from tests.rights.web_world import Credentials
from tests.rigs.makers import Makers
from tests.rigs.outgoing import deliver
from tests.votes.two_profiles import ALL_KINDS, CLUB_FILE, MOTION, add_profile, count, find, merge, vote

KNOWN = "Mia Park"
NEWCOMER = "Park Mia"
NOTE = "Two profiles may belong to the same person, so only the first can vote: Mia Park / Park Mia."
REFUSAL = "another voter seemed to be the same person as you"


@pytest.fixture
def club(tmp_path: Path) -> Iterator[Makers]:
    """Eight profiles, of which two are lookalikes. Those two and Sam are in Woodwork."""
    with Makers(tmp_path, CLUB_FILE) as makers:
        makers.does("Sam", "join woodwork")
        for name in (KNOWN, NEWCOMER):
            add_profile(makers, name)
        yield makers


def list_mias(club: Makers, motion: str = MOTION) -> list[str]:
    """Opens a vote, and returns the lookalikes on its voter list."""
    number = club.open_motion("Sam", motion)
    return [unit.name for unit in club.do(lambda tx: tx.rolls.of_vote(number)) if "Mia" in unit.name]


def declare_different(club: Makers, one: str, other: str) -> None:
    club.do(lambda tx: tx.people.mark_different(find(tx, one).id, find(tx, other).id))


@ALL_KINDS
def test_only_the_known_profile_votes_and_the_other_learns_why(club: Makers, motion: str) -> None:
    assert list_mias(club, motion) == [KNOWN]

    vote(club, 1, **{KNOWN: "yes"})
    assert REFUSAL in club.does(NEWCOMER, "vote 1 yes")
    assert REFUSAL in club.reads(NEWCOMER, "why 1")
    assert count(club, 1).cast == 1


def test_the_other_profile_cannot_object(club: Makers) -> None:
    assert list_mias(club, f"{MOTION} as record-call") == [KNOWN]
    assert REFUSAL in club.does(NEWCOMER, "object 1 Too dear")


def test_the_preview_names_the_pair_and_counts_those_who_are_asked(club: Makers) -> None:
    preview = club.reads("Sam", f"motion {MOTION}")

    assert NOTE in preview
    assert "[desk]" in preview
    assert "Currently eligible to vote (7)" in preview
    assert "All 7 members can vote" in read_view(club.chats("Sam", "drafts 1"))
    question = club.reads("Sam", "open 1")
    assert NOTE in question
    assert "7 people" in question
    club.does("Sam", "open 1")
    club.later(minutes=1)
    asked = [name for kind, name, _ in club.do(deliver) if kind == "opening"]
    assert (len(asked), NEWCOMER in asked) == (7, False)


@pytest.mark.slow
def test_the_page_of_the_draft_names_the_pair(club: Makers) -> None:
    club.does("Sam", f"motion {MOTION}")
    account = session.Session.for_web_account(IdentityKey(Platform.WEB, "web", "Sam"))
    reader = Credentials(club.do(lambda tx: session.begin(tx, account)))

    with closing(WebClient(club)) as client:
        page = client.send(Request("GET", "/drafts/1"), reader, "members").text

    assert NOTE in page
    assert "Open secretariat to-do list" in page


def test_only_a_secretary_gets_the_button(club: Makers) -> None:
    club.does("Sam", "role woodwork Ben as lead")

    preview = club.reads("Ben", "motion woodwork “Buy a kiln?”")

    assert NOTE in preview
    assert "[desk]" not in preview


def test_different_people_both_vote_from_the_next_vote_on(club: Makers) -> None:
    list_mias(club)

    declare_different(club, KNOWN, NEWCOMER)

    assert REFUSAL in club.does(NEWCOMER, "vote 1 yes")
    assert list_mias(club, "plenary “Buy a lathe?”") == [KNOWN, NEWCOMER]


@pytest.mark.parametrize(("duplicate", "survivor"), [(NEWCOMER, KNOWN), (KNOWN, NEWCOMER)])
def test_after_a_merge_both_accounts_vote(club: Makers, duplicate: str, survivor: str) -> None:
    list_mias(club)

    merge(club, duplicate, survivor)

    vote(club, 1, **{KNOWN: "yes", NEWCOMER: "no"})
    assert club.do(lambda tx: tx.ballots.count_choices(1)) == {"no": 1}


def test_the_newcomer_votes_if_only_their_account_works(club: Makers) -> None:
    key = IdentityKey(Platform.SLACK, "T1", "U1")
    club.do(lambda tx: tx.accounts.add(key, find(tx, NEWCOMER).id, Hints()))

    assert list_mias(club) == [NEWCOMER]


def test_the_newcomer_votes_if_only_they_are_eligible(club: Makers) -> None:
    club.does(KNOWN, "leave woodwork")

    assert list_mias(club, "woodwork “Buy a kiln?”") == [NEWCOMER]


def test_three_lookalikes_get_one_place_until_some_are_told_apart(club: Makers) -> None:
    club.member("Mia Park (Guest)")
    assert list_mias(club) == [KNOWN]

    declare_different(club, KNOWN, NEWCOMER)

    assert list_mias(club, "plenary “Buy a lathe?”") == [KNOWN, NEWCOMER]


def test_an_election_names_the_pair_and_gives_it_one_place(club: Makers) -> None:
    election = club.call("Treasurer", "Ben", "Cleo")
    club.does("Ben", f"nominate {election} Dev")

    assert NOTE in club.reads("Sam", f"close-nominations {election}")

    club.does("Sam", f"close-nominations {election}")
    (ballot,) = club.votes(election)
    assert count(club, ballot.id).eligible == 7


def test_the_question_to_the_room_names_the_pair(club: Makers) -> None:
    club.now = club.meeting.starts_at
    club.does("Sam", "item 1 now")
    club.does("Sam", f"attendance 1 Sam, Ana, Ben, Cleo, Dev, {KNOWN}, {NEWCOMER} in")

    preview = club.reads("Sam", "ask the room “Sell the tent?”")

    assert "Send the question to 6 voters?" in preview
    assert NOTE in preview


def test_a_room_without_quorum_can_still_ask_all_members(club: Makers) -> None:
    club.now = club.meeting.starts_at
    club.does("Sam", "item 1 now")
    club.does("Sam", f"motion {MOTION} as show-of-hands")

    assert not club.agrees("Sam", club.asks("Sam", *split_command("open 1"))).refused
    assert count(club, 1).eligible == 7
