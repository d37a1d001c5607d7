"""Two profiles of one person are merged during a vote, and the person keeps one place in it."""

import asyncio
import threading
import time
from collections.abc import Iterator
from dataclasses import replace
from datetime import timedelta
from pathlib import Path

import pytest

from adapters.encryption.signer import Signer
from adapters.formats.record import files
from bot.args import Args, split_command
from bot.domain.expecting import expect
from bot.domain.people.delegations import Rank
from bot.domain.votes.ballots import CastOutcome
from bot.domain.votes.stamps import format_stamped_number
from bot.domain.votes.votes import Ballot, VoteState
from bot.facts.vote_figures import find_circumstances
from bot.facts.votes import read_consensus_call, read_vote
from bot.people.merging import merge_members
from bot.ports import Transaction
from bot.ports.viewed_store import viewed_by
from bot.ports.viewers import EVERYTHING
from bot.ports.votes import Turnout
from bot.views import plain
from bot.votes.cards.questions import describe_who_decides
from manifest import verify
from tests.rigs.makers import Makers
from tests.rigs.office import WORDS
from tests.rigs.outgoing import deliver
from tests.rigs.timely import Timely
from tests.votes.two_profiles import (
    ALL_KINDS,
    CLUB_FILE,
    MOTION,
    PERSONAL,
    SEALED,
    add_profile,
    count,
    find,
    merge,
    vote,
)

SIGNER = Signer(bytes(32))
NOTE = "1 duplicate profile was merged during the vote, so that person was counted once."


@pytest.fixture
def club(tmp_path: Path) -> Iterator[Makers]:
    """Seven profiles, all in Woodwork. Quill is Ana's second one."""
    with Makers(tmp_path, CLUB_FILE) as makers:
        for name in ("Sam", "Ana", "Ben", "Cleo", "Dev", "Eli"):
            makers.does(name, "join woodwork")
        add_profile(makers, "Quill")
        yield makers


def read_verified_result(club: Makers, number: int) -> str:
    """Closes the vote, lets `verify.py` count it again, and returns the result sheet."""

    def write(tx: Transaction) -> files.Files:
        return files.write_record(tx, expect(files.find_export_scope(tx, "community")), SIGNER.public_key)

    club.later(days=11)
    club.do(lambda tx: tx.log.number_events(1000))
    record, _ = verify.check(dict(files.sign_files(club.do(write), SIGNER)))
    assert record.wrong == []
    return club.reads("Ben", f"result {number}")


@ALL_KINDS
@pytest.mark.parametrize(("first", "second"), [("Ana", "Quill"), ("Quill", "Ana")])
def test_the_later_ballot_counts_and_the_result_says_so(
    club: Makers, motion: str, first: str, second: str
) -> None:
    number = club.open_motion("Sam", motion)
    vote(club, number, **{first: "yes", second: "no"}, Ben="yes", Cleo="yes", Dev="no", Sam="no")

    merge(club)

    result = read_verified_result(club, number)
    assert "2 for, 3 against" in result
    assert "5 of 6 voted" in result
    assert NOTE in result
    assert "recused" not in result.replace("cannot recuse", "")


@ALL_KINDS
@pytest.mark.parametrize("voters", [(), ("Ana", "Quill"), ("Quill", "Ana")])
def test_both_accounts_change_the_one_ballot(club: Makers, motion: str, voters: tuple[str, ...]) -> None:
    number = club.open_motion("Sam", motion)
    vote(club, number, **dict.fromkeys(voters, "abstain"))
    merge(club)

    vote(club, number, Ana="no", Quill="yes")

    assert count(club, number) == Turnout(cast=1, eligible=6)
    for account in ("Ana", "Quill"):
        shown = club.reads(account, f"vote {number}")
        assert ("Your vote was received" if motion == SEALED else "You voted Yes") in shown
        assert "recused" not in shown
    vote(club, number, Ben="yes", Cleo="yes", Dev="yes", Sam="yes")
    assert "5 for, 0 against" in read_verified_result(club, number)


def test_a_press_from_the_removed_profile_changes_a_sealed_ballot(club: Makers) -> None:
    """The platform's clock is ahead, so the press is compared with the account's superseded ballots."""
    number = club.open_motion("Sam", SEALED)
    vote(club, number, Quill="yes", Ana="yes")
    merge(club)
    club.asks("Quill", *split_command(f"vote {number}"))
    args = Args.from_button(club.do(lambda tx: format_stamped_number(read_vote(tx, number))), "no")

    reply = club.replies(replace(club.last, args=args, clicked_at=club.now + timedelta(seconds=5)))

    assert not reply.refused
    assert club.do(lambda tx: tx.ballots.count_including_superseded(number)) == 3


def test_the_quorum_leaves_out_the_removed_place(club: Makers) -> None:
    add_profile(club, "Annie")
    number = club.open_motion("Sam", MOTION)
    vote(club, number, Quill="yes", Ben="yes", Cleo="yes", Dev="yes")

    merge(club, "Quill", "Annie")
    merge(club, "Annie", "Ana")

    vote(club, number, Ana="no")
    deciders = club.do(lambda tx: describe_who_decides(tx, read_vote(tx, number), WORDS("en")))
    assert plain(deciders) == "All 6 members can vote"
    result = read_verified_result(club, number)
    assert "Passed. 3 for, 1 against" in result
    assert "2 duplicate profiles were merged" in result


def test_a_vote_closes_when_everybody_else_has_voted(club: Makers) -> None:
    number = club.open_motion("Sam", MOTION)
    vote(club, number, **dict.fromkeys(("Sam", "Quill", "Ben", "Cleo", "Dev", "Eli"), "yes"))

    merge(club)

    club.ticks()
    club.later(minutes=1)
    assert club.do(lambda tx: read_vote(tx, number)).state is VoteState.CLOSED


def test_a_secret_result_without_figures_has_the_note(club: Makers) -> None:
    number = club.open_motion("Sam", SEALED)
    vote(club, number, Ana="yes", Quill="no", Ben="yes", Cleo="yes", Dev="yes")

    merge(club)

    result = read_verified_result(club, number)
    assert NOTE in result
    assert "against" not in result.partition("Voting rules")[0]


@ALL_KINDS
def test_the_survivor_takes_over_a_place_that_only_the_duplicate_has(club: Makers, motion: str) -> None:
    earlier = club.open_motion("Sam", motion)
    vote(club, earlier, Quill="no")
    add_profile(club, "Annie")

    merge(club, "Quill", "Annie")

    vote(club, earlier, Annie="yes", Ben="yes", Cleo="yes", Dev="yes", Sam="yes")
    accounts = club.do(lambda tx: tx.voters.list_accounts(read_vote(tx, earlier)))
    assert {"Annie", "Quill"} <= {account.user for account in accounts}
    result = read_verified_result(club, earlier)
    assert "5 for, 0 against" in result
    assert "5 of 7 voted" in result
    assert "duplicate" not in result


def test_each_profile_brings_its_place_in_another_vote(club: Makers) -> None:
    club.does("Ana", "leave woodwork")
    first = club.open_motion("Sam", PERSONAL)
    club.does("Ana", "join woodwork")
    club.does("Quill", "leave woodwork")
    second = club.open_motion("Sam", PERSONAL.replace("kiln", "lathe"))

    merge(club)

    for number in (first, second):
        vote(club, number, Ana="no", Quill="yes")
        assert count(club, number) == Turnout(cast=1, eligible=6)


def test_a_paused_vote_loses_the_second_place_too(club: Makers) -> None:
    number = club.open_motion("Sam", MOTION)
    vote(club, number, Ana="yes", Quill="yes")
    club.do(lambda tx: tx.votes.set_state(number, VoteState.SUSPENDED, None))

    merge(club)

    assert count(club, number) == Turnout(cast=1, eligible=6)


@pytest.mark.parametrize("was_asked", [False, True])
@pytest.mark.parametrize("survivor", ["Ana", "Annie"])
def test_the_person_is_asked_and_reminded_once(club: Makers, survivor: str, was_asked: bool) -> None:
    def list_requests() -> list[str]:
        club.later(minutes=1)
        messages = club.do(deliver)
        return [kind for kind, name, _ in messages if name == survivor and kind in ("opening", "vote")]

    club.open_motion("Sam", MOTION)
    club.later(minutes=1)
    if was_asked:
        list_requests()
    club.member("Annie")

    merge(club, "Quill", survivor)

    requests = list_requests()
    for _ in range(5 * 8):
        club.later(hours=3)
        requests += list_requests()
    assert requests == (["vote"] if was_asked else ["opening", "vote"])


@pytest.mark.parametrize(("recused", "voter"), [("Ana", "Quill"), ("Quill", "Ana")])
def test_a_recusal_outlasts_the_merge(club: Makers, recused: str, voter: str) -> None:
    number = club.open_motion("Sam", MOTION)
    club.does(recused, f"recuse {number}")
    vote(club, number, **{voter: "yes"})

    merge(club)

    assert count(club, number) == Turnout(cast=0, eligible=5, recused=1)
    assert "You have recused yourself" in club.does(voter, f"vote {number} yes")


def test_an_election_counts_the_person_once(club: Makers) -> None:
    election = club.call("Treasurer", "Ben", "Cleo")
    club.does("Sam", f"close-nominations {election}")
    (ballot,) = club.votes(election)
    vote(club, ballot.id, Ana="Ben", Quill="Ben", Ben="Ben", Cleo="Cleo", Dev="Cleo", Eli="Cleo")

    merge(club)

    result = read_verified_result(club, ballot.id)
    assert "Selected: Cleo" in result
    assert NOTE in result


@pytest.mark.parametrize("objectors", [("Quill",), ("Quill", "Ana"), ("Ana", "Quill")])
def test_one_objection_stays_and_can_be_withdrawn(club: Makers, objectors: tuple[str, ...]) -> None:
    number = club.open_motion("Sam", f"{MOTION} as record-call")
    for name in objectors:
        club.later(hours=1)
        club.does(name, f"object {number} Too dear")
    before = club.do(lambda tx: read_consensus_call(tx, read_vote(tx, number)))

    merge(club)

    after = club.do(lambda tx: read_consensus_call(tx, read_vote(tx, number)))
    assert (len(after.objections), after.ends_at) == (1, before.ends_at)
    club.does("Ana", f"retract {number}")
    result = read_verified_result(club, number)
    assert "Agreed with no objections" in result
    assert NOTE in result


def test_a_secretary_enters_a_ballot_for_the_kept_place(club: Makers) -> None:
    club.now = club.meeting.starts_at
    club.does("Sam", "item 1 now")
    club.does("Sam", "attendance 1 Sam, Ana, Ben, Cleo, Dev, Eli, Quill in")
    club.does("Sam", "ask the room “Sell the tent?”")
    club.later(minutes=1)
    club.does("Sam", "ballot 1 Quill yes")
    merge(club)

    assert "Ballot entered" in club.does("Sam", "ballot 1 Ana no")

    assert club.do(lambda tx: tx.ballots.count_choices(1)) == {"no": 1}
    assert club.do(lambda tx: find_circumstances(tx, read_vote(tx, 1))).present == 6


def test_an_own_ballot_beats_a_later_entered_one(club: Makers) -> None:
    club.now = club.meeting.starts_at
    club.does("Sam", "item 1 now")
    club.does("Sam", "attendance 1 Sam, Ana, Ben, Cleo, Dev, Eli, Quill in")
    club.does("Sam", "ask the room “Sell the tent?”")
    vote(club, 1, Quill="no")
    club.later(minutes=1)
    assert "Ballot entered" in club.does("Sam", "ballot 1 Ana yes")

    merge(club)

    assert club.do(lambda tx: tx.ballots.count_choices(1)) == {"no": 1}


@pytest.mark.parametrize(("first", "second"), [("Ana", "Quill"), ("Quill", "Ana")])
def test_the_holder_of_two_seats_votes_for_one(club: Makers, first: str, second: str) -> None:
    def fill_seats(tx: Transaction) -> None:
        trustees = (seat for seat in tx.seats.all() if seat.slug != "president")
        tx.seats.fill("president", find(tx, "Sam").id)
        for seat, name in zip(trustees, ("Ana", "Quill", "Ben"), strict=True):
            tx.seats.fill(seat.slug, find(tx, name).id)

    club.do(fill_seats)
    number = club.open_motion("Sam", "board “Buy a kiln?” as by-seat")
    vote(club, number, **{first: "yes", second: "no"})

    merge(club)

    assert club.do(lambda tx: tx.ballots.count_choices(number)) == {"no": 1}
    vote(club, number, Ana="yes", Ben="yes")
    assert "2 of 2 voted" in read_verified_result(club, number)


def test_an_organisation_keeps_its_vote_if_delegate_and_alternate_are_one_person(tmp_path: Path) -> None:
    with Timely(tmp_path) as office:
        office.add_voting_lead("Ana", "secretary")
        office.delegate("Quill", Rank.ALTERNATE)
        number = office.open_motion("Ana", "training “Buy a kiln?”")
        vote(office, number, Ana="yes", Quill="no")

        merge(office, "Ana", "Quill")

        vote(office, number, Quill="abstain")
        assert count(office, number) == Turnout(cast=1, eligible=1)
        assert office.do(lambda tx: tx.ballots.count_choices(number)) == {"abstain": 1}


@pytest.mark.parametrize("database_url", ["postgres"], indirect=True)
@pytest.mark.parametrize("motion", [MOTION, PERSONAL], ids=["club", "personal"])
def test_a_ballot_during_the_merge_is_the_later_one(tmp_path: Path, database_url: str, motion: str) -> None:
    with Makers(tmp_path, CLUB_FILE, database_url) as club:
        club.member("Quill")
        for name in ("Ana", "Quill"):
            club.does(name, "join woodwork")
        number = club.open_motion("Sam", motion)
        vote(club, number, Ana="yes")
        club.later(minutes=1)
        has_cast = threading.Event()

        def cast_slowly(tx: Transaction) -> None:
            quill = find(tx, "Quill")
            (account,) = tx.accounts.of_member(quill.id)
            unit = expect(expect(tx.casting.read_facts(number, quill.id, account.id)).unit)
            ballot = Ballot(unit.id, Rank.DELEGATE, "no", account.id, quill.id, tx.now)
            tx.casting.cast(number, ballot, CastOutcome.COUNTED)
            has_cast.set()
            time.sleep(0.5)

        async def merge_after_cast() -> None:
            await asyncio.to_thread(has_cast.wait, 30)
            await club.store.run(
                viewed_by(
                    EVERYTHING,
                    lambda tx: merge_members(tx, find(tx, "Quill"), find(tx, "Ana"), find(tx, "Sam").id),
                )
            )

        async def run_both() -> None:
            await asyncio.gather(club.store.run(viewed_by(EVERYTHING, cast_slowly)), merge_after_cast())

        club.run(run_both())

        assert club.do(lambda tx: tx.ballots.count_choices(number)) == {"no": 1}
